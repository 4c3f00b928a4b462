//! Every seat with its booking, how often each was wanted, and who had one when.

use usher_events::time::Timestamp;

use super::drawing::Drawing;
use super::plot::{Axis, label, number, plot, shape};
use super::{Page, text};
use crate::history::Holder;
use crate::referee::Rule;
use crate::words::count;

/// So many halls are drawn, and seats in all of them together.
const HALLS: usize = 12;
const SEATS: usize = 30_000;
/// How soon a seat went to the next one: in halves of a second, up to 30.
const HALVES: usize = 60;

impl Page<'_> {
    /// The showings that are drawn: the largest ones, in their order.
    fn drawn(&self) -> Vec<u32> {
        let showings = &self.history.halls.showings;
        let size = |at: u32| showings.get(at as usize).map_or(0, |shown| shown.hall.seats.len());
        let mut all: Vec<u32> = (0..).take(showings.len()).collect();
        all.sort_by_key(|at| (std::cmp::Reverse(size(*at)), *at));
        let (mut room, mut drawn) = (SEATS, Vec::new());
        for at in all.into_iter().take(HALLS) {
            if size(at) <= room {
                room -= size(at);
                drawn.push(at);
            }
        }
        drawn.sort_unstable();
        drawn
    }

    pub(super) fn halls(&self) -> String {
        let drawn = self.drawn();
        let mut halls = String::new();
        for at in &drawn {
            let Some(shown) = self.history.halls.shown(*at) else { continue };
            let drawing = Drawing::of(&shown.hall);
            let (mut sold, mut bookings, mut seats) = (String::new(), 0, 0);
            let mut house = Vec::new();
            for booking in &self.history.sales.bookings {
                let hold = self.history.sales.hold_of(booking.hold);
                let kept: Vec<u32> = booking.kept().collect();
                if hold.showing != *at || kept.is_empty() {
                    continue;
                }
                if hold.visitor.is_none() {
                    house.extend(kept);
                    continue;
                }
                (bookings, seats) = (bookings + 1, seats + kept.len());
                drawing.bars(&kept, &mut sold);
            }
            let held =
                self.history.sales.holds.iter().filter(|hold| hold.showing == *at && hold.visitor.is_none());
            house.extend(
                held.filter(|hold| hold.ended.is_none()).flat_map(|hold| hold.seats().iter().copied()),
            );
            let states = (0..).zip(self.history.seats_at(*at, self.history.last.0.offset + 1));
            let is_blocked = |state| state == usher_events::states::SeatState::Blocked;
            let blocked: Vec<u32> =
                states.filter(|(_, state)| is_blocked(*state)).map(|(seat, _)| seat).collect();
            let twice = self.twice(*at, &drawing);
            let (name, seats, bookings) = (self.showing(*at), count(seats as u64), count(bookings));
            let under = match twice.is_empty() {
                true => {
                    say!(self, "{seats} seats sold, {bookings} bookings", "{seats}석 판매, 예매 {bookings}건")
                }
                false => {
                    let says = say!(self, "a seat with two holders", "두 명이 가진 좌석");
                    format!("<b class=\"alarm\">{says}</b>")
                }
            };
            let shapes = shape("sold", &sold) + &shape("off", &drawing.off(&house, &blocked)) + &twice;
            let about = say!(self, "{seats} seats are sold", "{seats}석 판매됨");
            halls += &format!(
                "<li><h3>{name}</h3> <small>{under}</small>\n{}</li>\n",
                drawing.svg(&about, &shapes)
            );
        }
        let rest = self.history.halls.showings.len() - drawn.len();
        let others = match rest {
            0 => String::new(),
            _ => {
                let rest = count(rest as u64);
                say!(self, " {rest} more showings are not drawn.", " 그리지 않은 회차 {rest}개.")
            }
        };
        let title = say!(self, "Every seat and its booking", "모든 좌석과 예매");
        let says = say!(
            self,
            "Each bar is one booking, drawn over its seats. <span>□ kept by the house,</span> <span>× not sold.</span>",
            "막대 하나가 예매 한 건이고, 그 좌석들을 덮습니다. <span>□ 초대석,</span> <span>× 판매하지 않음.</span>"
        );
        format!(
            "<figure>\n<figcaption><h2 class=\"unseen\">{title}</h2><p>{says}{others}</p></figcaption>\n\
             <ul class=\"halls\">\n{halls}</ul>\n</figure>\n"
        )
    }

    /// Seats of a showing that had two holders.
    fn twice(&self, showing: u32, drawing: &Drawing) -> String {
        let Some(shown) = self.history.halls.shown(showing) else { return String::new() };
        let mut shapes = String::new();
        for violation in self.report.judge.referee.violations() {
            let crate::referee::Broken::SeatTwice { showing: of, seat, .. } = &violation.broken else {
                continue;
            };
            let place = shown.hall.find(seat).and_then(|seat| drawing.places.get(seat as usize));
            if let Some((x, y)) = place.filter(|_| *of == shown.showing.showing) {
                let (x, y) = (number(*x), number(*y));
                shapes.push_str(&format!("<circle class=\"twice\" cx=\"{x}\" cy=\"{y}\" r=\"8\"/>"));
                shapes.push_str(&format!("<circle class=\"ring\" cx=\"{x}\" cy=\"{y}\" r=\"30\"/>"));
            }
        }
        shapes
    }

    pub(super) fn seats(&self) -> String {
        if self.history.sales.holds.is_empty() {
            return String::new();
        }
        let holders: Vec<Vec<Vec<Holder>>> =
            self.drawn().into_iter().map(|showing| self.history.all_holders(showing)).collect();
        let mut evidence = self.wanted(&holders);
        evidence += &self.changed_hands(&holders);
        evidence += &self.how_soon(&holders);
        let answer = match self.report.judge.referee.broken_of(Rule::Seats) {
            0 => say!(self, "No seat had two holders.", "두 명이 함께 가진 좌석은 없습니다."),
            _ => say!(self, "Yes: see what broke.", "있습니다. 무엇이 깨졌는지 보세요."),
        };
        let question = say!(self, "Did two people have the same seat?", "한 좌석을 두 명이 가진 적이 있나?");
        self.section("seats", &question, &answer, &evidence)
    }

    /// How often each seat was held, or asked for in vain.
    fn wanted(&self, holders: &[Vec<Vec<Holder>>]) -> String {
        let mut halls = String::new();
        for (showing, holders) in self.drawn().into_iter().zip(holders) {
            let Some(shown) = self.history.halls.shown(showing) else { continue };
            let mut times: Vec<u64> = holders.iter().map(|holders| holders.len() as u64).collect();
            for (_, refused) in &self.history.refusals {
                let of = refused.by_seat.iter().filter(|refused| refused.showing == shown.showing.showing);
                for (seat, more) in of.filter_map(|it| Some((shown.hall.find(&it.seat)?, it.count))) {
                    times[seat as usize] += more;
                }
            }
            let Some((most, seat)) =
                times.iter().zip(0_u32..).max_by_key(|(times, seat)| (**times, u32::MAX - seat))
            else {
                continue;
            };
            let drawing = Drawing::of(&shown.hall);
            let mut sizes: Vec<u64> = times.iter().copied().filter(|times| *times > 0).collect();
            sizes.sort_unstable();
            sizes.dedup();
            let mut shapes = String::new();
            for size in sizes {
                // The dot's area is how often; a seat that nobody wanted has none.
                #[allow(clippy::cast_precision_loss, reason = "thousands")]
                let wide = (7.0 * (size as f64).sqrt()).min(28.0);
                let mut path = String::new();
                for ((x, y), _) in drawing.places.iter().zip(&times).filter(|(_, times)| **times == size) {
                    path.push_str(&format!("M{} {}h.1", number(*x), number(*y)));
                }
                shapes.push_str(&format!("<path stroke-width=\"{}\" d=\"{path}\"/>", number(wide)));
            }
            if let Some((x, y)) = drawing.places.get(seat as usize) {
                let (x, y) = (number(*x), number(*y));
                shapes.push_str(&format!("<circle class=\"ring\" cx=\"{x}\" cy=\"{y}\" r=\"21\"/>"));
            }
            let (name, most) = (self.showing(showing), count(*most));
            let seat = text(&self.history.halls.called(showing, &[seat]));
            let says = say!(self, "{seat} was wanted {most} times", "{seat}석을 {most}번 원함");
            let about = say!(self, "How often each seat was wanted", "좌석마다 원한 횟수");
            halls += &format!(
                "<li><h3>{name}</h3> <small>{says}</small>\n{}</li>\n",
                drawing.svg(&about, &shapes)
            );
        }
        let title = say!(self, "How often each seat was wanted", "좌석마다 원한 사람");
        let says = say!(
            self,
            "The larger the dot, the more often somebody held the seat or asked for it in vain.",
            "점이 클수록 그 좌석을 잡거나, 원했지만 갖지 못한 일이 많았습니다."
        );
        format!(
            "<figure>\n<figcaption><h3>{title}</h3> <p>{says}</p></figcaption>\n\
             <ul class=\"halls wanted\">\n{halls}</ul>\n</figure>\n"
        )
    }

    /// The seat that had most holders, and each of them.
    fn changed_hands(&self, holders: &[Vec<Vec<Holder>>]) -> String {
        let drawn = self.drawn();
        let seats = holders.iter().zip(&drawn).flat_map(|(seats, showing)| {
            seats.iter().zip(0_u32..).map(move |(holders, seat)| (holders, *showing, seat))
        });
        let most = seats
            .max_by_key(|(holders, showing, seat)| (holders.len(), std::cmp::Reverse((*showing, *seat))));
        let Some((holders, showing, seat)) = most.filter(|(holders, ..)| holders.len() > 1) else {
            return String::new();
        };
        let (Some(first), Some(last)) = (holders.first(), holders.last()) else { return String::new() };
        let end = last.until.map_or(last.from.at.0 + 60_000, |until| until.at.0);
        let axis = Axis::new(self.opened, first.from.at, Timestamp(end));
        let (mut kept, mut paid, mut names) = (String::new(), String::new(), String::new());
        for holder in holders {
            let until = holder.until.map_or(axis.to, |until| axis.at(until.at));
            let path = if holder.booked.is_some() { &mut paid } else { &mut kept };
            let (from, to) = (axis.at(holder.from.at), until);
            path.push_str(&format!("M{} 0H{}V34H{}z", number(from), number(to), number(from)));
            let visitor = self.history.sales.hold_of(holder.hold).visitor;
            let who = visitor.and_then(|at| self.history.visitors.get(at as usize)).map(|it| it.number);
            if (to - from) / axis.width() > 0.05 {
                let middle = format!("{:.2}%", ((from + to) / 2.0 - axis.from) * 100.0 / axis.width());
                let class = if holder.booked.is_some() { "inverse" } else { "" };
                let name = who.map_or_else(|| say!(self, "house", "초대"), count);
                names += &label(&middle, 22, class, "middle", &name);
            }
        }
        let shapes = shape("wait", &kept) + &shape("in", &paid);
        let chart = axis.inner(0, 34, 34.0, &shapes) + &names + &axis.times(44, self.clock);
        let (seat, people) = (self.seats_at(showing, &[seat]), count(holders.len() as u64));
        let title = say!(
            self,
            "Who had the seat that changed hands most often, {seat}",
            "주인이 가장 많이 바뀐 좌석, {seat}"
        );
        let says = say!(
            self,
            "{people} had it, one after the other; dark is paid for.",
            "{people}명이 차례로 잡았습니다. 짙은 부분은 결제한 뒤입니다."
        );
        let about = say!(self, "Who had the seat when", "좌석을 가진 사람과 시각");
        let chart = plot(70, &about, &chart);
        format!("<figure>\n<figcaption><h3>{title}</h3> <p>{says}</p></figcaption>\n{chart}</figure>\n")
    }

    /// The time between two holders of a seat: two at once would be left of zero.
    fn how_soon(&self, holders: &[Vec<Vec<Holder>>]) -> String {
        let pairs = holders.iter().flatten().flat_map(|holders| holders.windows(2));
        let gaps: Vec<i64> =
            pairs.filter_map(|pair| Some(pair[1].from.at.ms_since(pair[0].until?.at))).collect();
        if gaps.is_empty() {
            return String::new();
        }
        let mut halves = [0_u32; HALVES];
        for gap in &gaps {
            if let Some(half) = usize::try_from(gap / 500).ok().and_then(|half| halves.get_mut(half)) {
                *half += 1;
            }
        }
        let most = f64::from(halves.iter().copied().max().unwrap_or(0).max(1));
        let mut path = String::new();
        for (half, times) in (0_u32..).zip(halves).filter(|(_, times)| *times > 0) {
            let (x, y) = (number(f64::from(half) / 2.0 + 0.05), number(most - f64::from(times)));
            path.push_str(&format!("M{x} {}V{y}h.4V{}z", number(most), number(most)));
        }
        let shapes = shape("zone", &format!("M-5 0H0V{0}H-5z", number(most)))
            + &shape("in", &path)
            + &shape("mark", &format!("M0 0V{}", number(most)));
        let inner = format!(
            "<svg y=\"8\" width=\"100%\" height=\"117\" viewBox=\"-5 0 35 {}\" preserveAspectRatio=\"none\">{shapes}</svg>\n",
            number(most)
        );
        let mut chart = inner + "<line class=\"base\" x1=\"0\" x2=\"100%\" y1=\"125\" y2=\"125\"/>\n";
        for (x, anchor, says) in [
            ("14.29%", "middle", say!(self, "the seat falls free", "좌석이 풀림")),
            ("42.86%", "middle", say!(self, "10 s", "10초")),
            ("71.43%", "middle", say!(self, "20 s", "20초")),
            ("100%", "end", say!(self, "30 s later", "30초 뒤")),
        ] {
            chart += &label(x, 145, "soft", anchor, &says);
        }
        chart += &label("13.86%", 22, "left wide", "end", &say!(self, "two holders", "두 명"));
        let soon = gaps.iter().filter(|gap| **gap < 30_000).count();
        let (all, soon) = (count(gaps.len() as u64), count(soon as u64));
        let title = say!(
            self,
            "How soon a seat went from one holder to the next",
            "좌석이 풀린 뒤 다음 사람이 잡기까지"
        );
        let says = say!(
            self,
            "{all} times a seat changed hands, {soon} of them within 30 seconds. A seat with two holders would stand left \
             of the line.",
            "좌석이 다른 사람에게 넘어간 일은 {all}번, 그중 {soon}번은 30초 안이었습니다. 두 명이 함께 가졌다면 선 왼쪽에 나타납니다."
        );
        let about =
            say!(self, "Seconds between one holder and the next", "앞사람과 다음 사람 사이의 시간(초)");
        let chart = plot(149, &about, &chart);
        format!("<figure>\n<figcaption><h3>{title}</h3> <p>{says}</p></figcaption>\n{chart}</figure>\n")
    }
}
