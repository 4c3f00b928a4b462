//! Whether the order was kept, and whether the draw was fair.

use usher_events::event::Event;
use usher_events::time::Timestamp;

use super::plot::{Axis, dots, label, number, plot, rules, shape};
use super::{Page, code, text};
use crate::history::How;
use crate::words::count;

/// More dots than these are one grey cloud.
const DOTS: usize = 2_000;

/// Every so many are drawn.
fn every(all: usize) -> usize {
    all.div_ceil(DOTS).max(1)
}

/// Somebody who was let in, and when their turn was.
struct Call {
    number: u32,
    at: Timestamp,
    turn: Timestamp,
    missed: bool,
}

#[allow(clippy::cast_precision_loss, reason = "millions")]
fn average(numbers: &[u32]) -> f64 {
    numbers.iter().map(|number| f64::from(*number)).sum::<f64>() / numbers.len().max(1) as f64
}

impl Page<'_> {
    /// Lines for round numbers, with what they are.
    fn numbers(&self, axis: &Axis, most: f64, top: u32, height: u32) -> (String, String) {
        let (mut lines, mut labels) = (String::new(), String::new());
        let rules = rules(most);
        for (nth, rule) in rules.iter().enumerate() {
            let y = most - rule;
            lines += &format!("M{} {}H{}", number(axis.from), number(y), number(axis.to));
            #[allow(clippy::cast_possible_truncation, clippy::cast_sign_loss, reason = "pixels")]
            let place = top + (y / most * f64::from(height)) as u32;
            #[allow(clippy::cast_possible_truncation, clippy::cast_sign_loss, reason = "a number in line")]
            let value = count(*rule as u64);
            let says = match nth + 1 == rules.len() {
                true => say!(self, "number {value}", "{value}번"),
                false => value,
            };
            labels += &label("0", place.saturating_sub(4), "soft halo", "start", &says);
        }
        (shape("rule", &lines), labels)
    }

    fn calls(&self) -> Vec<Call> {
        let mut missed = vec![false; self.history.visitors.len()];
        // When each number could be called first: once a greater one, or it, was.
        let (mut calls, mut reached): (Vec<Call>, Vec<(u32, Timestamp)>) = (Vec::new(), Vec::new());
        for step in &self.history.steps {
            let visitor = step.visitor as usize;
            missed[visitor] |= step.how == How::Missed;
            if step.how != How::Admitted {
                continue;
            }
            let (number, at) = (self.history.visitors[visitor].number, step.when.at);
            if reached.last().is_none_or(|(last, _)| *last < number) {
                reached.push((number, at));
            }
            let turn = reached.partition_point(|(last, _)| *last < number);
            let turn = reached.get(turn).map_or(at, |(_, turn)| *turn);
            calls.push(Call { number, at, turn, missed: missed[visitor] });
        }
        calls
    }

    pub(super) fn order(&self) -> String {
        let calls = self.calls();
        let (Some(first), Some(last)) = (calls.first(), calls.last()) else { return String::new() };
        let axis = Axis::new(self.opened, first.at.min(self.opened), last.at);
        let most = f64::from(calls.iter().map(|call| call.number).max().unwrap_or(1));
        let late = |call: &&Call| call.at > call.turn;
        let (lines, labels) = self.numbers(&axis, most, 10, 470);
        let point = |call: &Call| (axis.at(call.at), most - f64::from(call.number));
        let drawn = every(calls.len());
        let some = || calls.iter().step_by(drawn);
        let tail = |call: &Call| {
            let y = number(most - f64::from(call.number));
            format!("M{} {y}H{}", number(axis.at(call.turn)), number(axis.at(call.at)))
        };
        let tails =
            |missed: bool| some().filter(late).filter(|it| it.missed == missed).map(tail).collect::<String>();
        let shapes = [
            lines,
            shape("tail", &tails(false)),
            shape("tail missed", &tails(true)),
            shape("dot", &dots(some().map(point))),
        ];
        let mut chart = axis.inner(10, 470, most, &shapes.concat()) + &labels;
        let over = [
            say!(self, "Whoever overtook others would stand here,", "남을 앞지른 사람은"),
            match self.report.judge.referee.broken_of(crate::referee::Rule::Order) {
                0 => say!(self, "above the line. Nobody does.", "이 선 위에 나타납니다. 아무도 없습니다."),
                _ => say!(self, "above the line.", "이 선 위에 나타납니다."),
            },
        ];
        // On a phone it would stand on the line.
        chart += &label("0", 26, "strong halo wide", "start", &over[0]);
        chart += &label("0", 44, "strong halo wide", "start", &over[1]);
        chart += &axis.times(480, self.clock);
        let (all, in_turn) = (calls.len(), calls.iter().filter(|call| call.at <= call.turn).count());
        let missed = calls.iter().filter(late).filter(|call| call.missed).count();
        let (away, rest) = (count((all - in_turn - missed) as u64), count((all - in_turn) as u64));
        let (all, in_turn, missed) = (count(all as u64), count(in_turn as u64), count(missed as u64));
        let says = say!(
            self,
            "Each dot is one time that somebody was let in. {in_turn} of {all} stand on the line, exactly in turn. The \
             other {rest} came later, and the log knows why: {away} were not there when their turn came, and {missed} \
             were called, did not come in time, and were called again when they were back. The thin lines show how \
             long that took.",
            "점 하나가 입장 한 번입니다. {all}번 중 {in_turn}번은 선 위에, 곧 정확히 제 차례에 있습니다. 나머지 {rest}번은 \
             늦었고, 이유가 모두 기록에 있습니다. {away}명은 차례가 왔을 때 자리에 없었고, {missed}명은 불렀으나 제때 \
             들어오지 않아 돌아온 뒤 다시 불렀습니다. 가는 선은 그 사이의 시간입니다."
        );
        let about = say!(self, "Each number against the moment it was let in", "번호와 입장 시각");
        let evidence = format!("<p>{says}</p>\n{}{}", plot(504, &about, &chart), self.thinned(drawn));
        let answer = match self.report.judge.referee.broken_of(crate::referee::Rule::Order) {
            0 => say!(self, "Nobody was let in out of turn.", "차례를 앞지른 사람은 없습니다."),
            _ => {
                say!(self, "No: somebody was let in out of turn.", "아닙니다. 차례를 앞지른 사람이 있습니다.")
            }
        };
        self.section("order", &say!(self, "Was the order kept?", "순서가 지켜졌나?"), &answer, &evidence)
    }

    /// Says so where not everybody has a dot.
    fn thinned(&self, every: usize) -> String {
        if every == 1 {
            return String::new();
        }
        let says = say!(self, "One of {every} is drawn.", "{every}명에 한 명꼴로 그렸습니다.");
        format!("<p class=\"note\">{says}</p>\n")
    }

    pub(super) fn draw(&self) -> String {
        let (Some(Event::DrawHeld(draw)), Some(announced)) =
            (self.history.drawn.as_deref(), self.history.announced())
        else {
            return String::new();
        };
        let visitors: Vec<_> = self.history.visitors.iter().filter(|visitor| visitor.number > 0).collect();
        let axis = self.axis().until(visitors.iter().map(|visitor| visitor.joined.at));
        let most = f64::from(visitors.iter().map(|visitor| visitor.number).max().unwrap_or(1));
        let (lines, labels) = self.numbers(&axis, most, 10, 330);
        let drawn = every(visitors.len());
        let some = visitors.iter().step_by(drawn).filter(|visitor| axis.has(visitor.joined.at));
        let points = some.map(|visitor| (axis.at(visitor.joined.at), most - f64::from(visitor.number)));
        let shapes = lines + &shape("dot fine", &dots(points));
        let chart = axis.inner(10, 330, most, &shapes) + &labels + &axis.times(340, self.clock);
        let about = say!(self, "Each number against the moment of coming", "번호와 도착 시각");
        let mut evidence = format!("<p>{}</p>\n", self.by_chance());
        evidence += &plot(364, &about, &chart);
        evidence += &self.thinned(drawn);
        evidence += &self.published(draw, announced);
        let opening = &self.figures.opening;
        let again = say!(
            self,
            "Whoever was in the lobby has the first two values on their own device. Draw again from what is published:",
            "대기실에 있던 방문자의 기기에는 앞의 두 값이 남아 있습니다. 공개된 값으로 다시 추첨해 보세요."
        );
        evidence += &format!(
            "<p>{again}</p>\n<pre><code>usher verify-draw https://.../v1/openings/{opening}</code></pre>\n"
        );
        let answer = match self.report.judge.referee.broken_of(crate::referee::Rule::Draw) {
            0 => say!(
                self,
                "Coming early gave nobody a better number.",
                "일찍 왔다고 앞 번호를 받지는 않았습니다."
            ),
            _ => say!(self, "It is not what was promised.", "약속한 추첨이 아닙니다."),
        };
        self.section("draw", &say!(self, "Was the draw fair?", "추첨은 공정했나?"), &answer, &evidence)
    }

    /// What the first and the last to come got, against pure chance.
    fn by_chance(&self) -> String {
        let lobby = self.history.steps.iter().filter(|step| step.how == How::Drawn);
        let mut lobby: Vec<_> = lobby.map(|step| &self.history.visitors[step.visitor as usize]).collect();
        lobby.sort_by_key(|visitor| visitor.joined);
        let numbers: Vec<u32> = lobby.iter().map(|visitor| visitor.number).collect();
        let dots = say!(
            self,
            "Each dot is one visitor: how far right, when they came; how high, which number they got.",
            "점 하나가 방문자 한 명입니다. 오른쪽일수록 늦게 왔고, 위일수록 뒤 번호입니다."
        );
        let part = numbers.len() / 6;
        if part < 10 {
            return dots;
        }
        let (early, late) = (average(&numbers[..part]), average(&numbers[numbers.len() - part..]));
        #[allow(clippy::cast_precision_loss, reason = "millions")]
        let (all, some) = (numbers.len() as f64, part as f64);
        // The mean of `some` drawn of `all` without putting back.
        let spread = ((all + 1.0) * (all - some) / (12.0 * some)).sqrt() * 2.0;
        let round = |value: f64| format!("{value:.0}");
        let (early, late, chance, spread) =
            (round(early), round(late), round((all + 1.0) / 2.0), round(spread));
        let part = count(part as u64);
        dots + &say!(
            self,
            " The first {part} to come got number {early} on average, the last {part} got {late}; pure chance gives \
             {chance}, give or take {spread}.",
            " 먼저 온 {part}명은 평균 {early}번, 나중에 온 {part}명은 평균 {late}번을 받았습니다. 순수한 우연이면 {chance}번이고, \
             {spread}번쯤 차이 날 수 있습니다."
        )
    }

    fn published(
        &self,
        draw: &usher_events::event::DrawHeld,
        announced: &usher_events::event::OpeningScheduled,
    ) -> String {
        let lobby = self.history.acts.iter().find_map(|act| {
            let Event::LobbyClosed(event) = &*act.event else { return None };
            Some(event)
        });
        let day = |at: Timestamp| format!("{} {}", self.clock.day(at), self.time(at));
        let mut rows = vec![(
            day(announced.at),
            say!(
                self,
                "The sale is announced, with the fingerprint of a secret seed. The seed cannot be exchanged any more.",
                "판매를 공지하며 비밀 시드의 지문을 공개했습니다. 이때부터 시드는 바꿀 수 없습니다."
            ),
            code(&announced.seed_commitment),
        )];
        if let Some(lobby) = lobby {
            let tickets = count(lobby.count);
            let says = say!(
                self,
                "The lobby closes. The list of who is in it is published, {tickets} tickets, with its fingerprint.",
                "대기실을 닫고 추첨 대상 {tickets}명의 목록과 그 지문을 공개했습니다."
            );
            rows.push((day(lobby.at), says, code(&lobby.cohort_root)));
        }
        if let (Some(named), Some(value)) = (&announced.beacon, &draw.beacon) {
            let (round, source) = (count(value.round), text(&value.source));
            let says = say!(
                self,
                "A public random number comes out, round {round} of {source}. It was named when the sale was announced, \
                 and nobody could know it before.",
                "공개 난수가 나왔습니다({source} {round}회차). 공지할 때 지정한 회차이고, 나오기 전에는 누구도 알 수 없습니다."
            );
            rows.push((day(named.round_at), says, code(&value.randomness)));
        }
        let opened = say!(
            self,
            "The seed is opened. The order follows from these values, and from nothing else.",
            "시드를 공개했습니다. 순서는 이 값들만으로 정해집니다."
        );
        rows.push((day(draw.at), opened, code(&draw.seed)));
        let heads = [
            say!(self, "When", "시각"),
            say!(self, "What was fixed", "확정된 것"),
            say!(self, "Value", "값"),
        ];
        let heads: String = heads.iter().map(|head| format!("<th scope=\"col\">{head}</th>")).collect();
        let rows: String = rows
            .iter()
            .map(|(when, what, value)| {
                format!("<tr><th scope=\"row\">{when}</th><td>{what}</td><td>{value}</td></tr>\n")
            })
            .collect();
        format!("<table class=\"rows\"><thead><tr>{heads}</tr></thead>\n<tbody>{rows}</tbody></table>\n")
    }
}
