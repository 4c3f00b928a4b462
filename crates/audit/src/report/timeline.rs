//! What happened: who came, who was inside, which seats were sold; and how a hall filled.

use usher_events::event::TicketState;
use usher_events::time::Timestamp;

use super::drawing::Drawing;
use super::plot::{Axis, area, label, line, plot, shape};
use super::{Page, text};
use crate::history::{How, Moment, Stock};
use crate::words::count;

/// As many points as a line has at most.
const POINTS: usize = 240;
/// So many pictures of one hall.
const FRAMES: i64 = 6;
/// A hall with more seats is too large for a small picture.
const SMALL: usize = 3_000;

/// How many people were what, from a moment on.
#[derive(Debug, Clone, Copy, Default)]
struct People {
    came: u32,
    /// Gave up, or had their turn without coming in.
    went: u32,
    /// Were called at least once.
    called: u32,
    /// Are called or inside.
    choosing: u32,
}

#[allow(clippy::cast_precision_loss, reason = "millions")]
fn float(count: i64) -> f64 {
    count as f64
}

/// Some of many points, with the first and the last one.
fn some<T: Copy>(all: &[T]) -> Vec<T> {
    let every = all.len().div_ceil(POINTS).max(1);
    let mut some: Vec<T> = all.iter().copied().step_by(every).collect();
    some.extend(all.last().copied().filter(|_| !(all.len() - 1).is_multiple_of(every)));
    some
}

impl Page<'_> {
    /// When nearly everything happened: a few who came days before are not drawn.
    pub(super) fn axis(&self) -> Axis {
        let steps = &self.history.steps;
        let at = |part: usize| steps.get((steps.len() * part / 1_000).min(steps.len().saturating_sub(1)));
        let (Some(first), Some(last)) = (at(3), at(997)) else {
            return Axis::new(self.opened, self.opened, self.history.last.0.at);
        };
        let from = first.when.at.min(self.opened);
        let last = last.when.at.max(self.figures.sold_out_at.unwrap_or_default());
        let margin = last.ms_since(from) / 30;
        Axis::new(self.opened, from, Timestamp(last.0 + margin))
    }

    fn people(&self) -> Vec<(Timestamp, People)> {
        let mut states = vec![(TicketState::Lobby, false); self.history.visitors.len()];
        let (mut now, mut series): (People, Vec<(Timestamp, People)>) = (People::default(), Vec::new());
        for step in &self.history.steps {
            let (before, called) = &mut states[step.visitor as usize];
            let chooses = |state: TicketState| matches!(state, TicketState::Admitted | TicketState::Inside);
            now.came += u32::from(step.how == How::Joined);
            if step.how == How::Admitted && !std::mem::replace(called, true) {
                now.called += 1;
            }
            now.went += u32::from(step.became.is_final() && !before.is_final() && !*called);
            now.choosing = now.choosing + u32::from(chooses(step.became)) - u32::from(chooses(*before));
            *before = step.became;
            match series.last_mut().filter(|(at, _)| *at == step.when.at) {
                Some((_, last)) => *last = now,
                None => series.push((step.when.at, now)),
            }
        }
        series
    }

    pub(super) fn timeline(&self) -> String {
        let axis = self.axis();
        let mut people: Vec<(Timestamp, People)> =
            self.people().into_iter().filter(|(at, _)| axis.has(*at)).collect();
        people.extend(people.last().map(|(_, last)| (axis.end(), *last)));
        let all = f64::from(people.last().map_or(0, |(_, now)| now.came));
        let line_of = |of: &dyn Fn(&People) -> u32, high: f64| -> Vec<(f64, f64)> {
            some(&people).iter().map(|(at, now)| (axis.at(*at), high - f64::from(of(now)))).collect()
        };
        let came = line_of(&|now| now.came, all);
        let shapes = [
            shape("went", &area(&came, all)),
            shape("wait", &area(&line_of(&|now| now.came.saturating_sub(now.went), all), all)),
            shape("in", &area(&line_of(&|now| now.called, all), all)),
            shape("line", &line(came)),
        ];
        let mut chart = axis.inner(62, 190, all, &shapes.concat());
        chart += &self.choosing(&axis, &people);
        chart += &self.sold(&axis);
        chart += &self.acts_on(&axis);
        let (came, called) = (count(self.figures.came as u64), count(self.figures.called as u64));
        for (x, y, class, anchor, says) in [
            ("0", 56, "strong", "start", say!(self, "People", "사람")),
            ("100%", 58, "strong halo", "end", say!(self, "{came} came", "{came}명이 옴")),
            ("100%", 243, "inverse left", "end", say!(self, "{called} let in", "{called}명 입장")),
        ] {
            chart += &label(x, y, class, anchor, &says);
        }
        chart += &axis.times(498, self.clock);
        let about =
            say!(self, "Arrivals, the line, the seat window and the seats", "도착, 대기열, 좌석 선택, 좌석");
        let zone = self.clock.offset(self.opened);
        let note = say!(
            self,
            "The dark area is who was let in, the grey one above who waited. Blue is what staff did by hand; \
             <a href=\"#hand\">each act</a> is below. All times are {zone}.",
            "짙은 부분은 입장한 사람, 그 위 회색은 기다린 사람입니다. 파란색은 직원이 직접 한 일이고, \
             <a href=\"#hand\">일마다</a> 아래에 있습니다. 시각은 모두 {zone}입니다."
        );
        let evidence = plot(522, &about, &chart) + &format!("<p class=\"note\">{note}</p>\n") + &self.film();
        let answer = match self.figures.sold_out_at {
            Some(_) => say!(
                self,
                "{came} people came, and {called} were let in.",
                "{came}명이 왔고, {called}명이 입장했습니다."
            ),
            None => {
                let left = count((self.figures.seats - self.figures.sold).unsigned_abs());
                say!(
                    self,
                    "{came} people came, {called} were let in, and {left} seats were left.",
                    "{came}명이 왔고, {called}명이 입장했으며, {left}석이 남았습니다."
                )
            }
        };
        self.section("evening", &say!(self, "What happened?", "무슨 일이 있었나?"), &answer, &evidence)
    }

    /// How many were called or inside, under the limit.
    fn choosing(&self, axis: &Axis, people: &[(Timestamp, People)]) -> String {
        let limits: Vec<(Timestamp, u32)> =
            self.history.policies().map(|(from, policy)| (from.at, policy.capacity)).collect();
        let most = people.iter().map(|(_, now)| now.choosing).max().unwrap_or(0);
        // A limit that is never near would leave nothing to see.
        let near = limits.iter().map(|(_, limit)| *limit).filter(|limit| *limit <= most * 4).max();
        let high = f64::from(near.unwrap_or(0).max(most).max(1));
        let inside: Vec<(f64, f64)> =
            some(people).iter().map(|(at, now)| (axis.at(*at), high - f64::from(now.choosing))).collect();
        let mut limit = Vec::new();
        for (at, (from, capacity)) in limits.iter().enumerate() {
            let until = limits.get(at + 1).map_or(axis.to, |(next, _)| axis.at(*next));
            let y = high - f64::from(*capacity);
            limit.extend([(axis.at(*from).max(axis.from), y), (until.clamp(axis.from, axis.to), y)]);
        }
        let limit = if near.is_some() { shape("limit", &line(limit)) } else { String::new() };
        let room = count(limits.last().map_or(0, |(_, limit)| *limit));
        let shapes = shape("wait", &area(&inside, high)) + &limit;
        axis.inner(288, 60, high, &shapes)
            + &label("0", 306, "strong halo", "start", &say!(self, "Choosing", "고르는 중"))
            + &label("0", 282, "soft", "start", &say!(self, "room for {room}", "정원 {room}명"))
    }

    /// Seats that were held and sold.
    fn sold(&self, axis: &Axis) -> String {
        let mut stock: Vec<Stock> =
            self.history.stock(None).into_iter().filter(|stock| axis.has(stock.when.at)).collect();
        let end = Moment { at: axis.end(), offset: 0 };
        stock.extend(stock.last().map(|last| Stock { when: end, ..*last }));
        let high = float(stock.iter().map(|stock| stock.for_sale).max().unwrap_or(1).max(1));
        let points = |of: &dyn Fn(&Stock) -> i64| -> Vec<(f64, f64)> {
            some(&stock).iter().map(|now| (axis.at(now.when.at), high - float(of(now)))).collect()
        };
        let held = shape("wait", &area(&points(&|now| now.sold + now.held), high));
        let sold = shape("in", &area(&points(&|now| now.sold), high));
        let mut chart = axis.inner(388, 110, high, &(held + &sold));
        chart += &label("0", 402, "strong halo", "start", &say!(self, "Seats", "좌석"));
        let (sold, seats) =
            (count(self.figures.sold.unsigned_abs()), count(self.figures.seats.unsigned_abs()));
        let says = match self.figures.sold_out_at {
            Some(at) => {
                let time = self.clock.minute(at);
                say!(self, "all {seats} sold at {time}", "{time} {seats}석 매진")
            }
            None => say!(self, "{sold} of {seats} sold", "{seats}석 중 {sold}석 판매"),
        };
        chart + &label("100%", 382, "strong halo", "end", &says)
    }

    /// The hall with most seats, filling.
    fn film(&self) -> String {
        let showings = (0..).zip(&self.history.halls.showings);
        let largest = showings.filter(|(_, shown)| shown.hall.seats.len() <= SMALL);
        let Some((at, shown)) =
            largest.max_by_key(|(at, shown)| (shown.hall.seats.len(), std::cmp::Reverse(*at)))
        else {
            return String::new();
        };
        let mut bookings: Vec<(Timestamp, Vec<u32>)> = Vec::new();
        for booking in &self.history.sales.bookings {
            if self.history.sales.hold_of(booking.hold).showing == at {
                bookings.push((booking.when.at, booking.kept().collect()));
            }
        }
        let (Some(first), Some(last)) = (bookings.first(), bookings.last()) else { return String::new() };
        let (begin, width) = (first.0.min(self.opened.max(first.0)), last.0.ms_since(first.0));
        let drawing = Drawing::of(&shown.hall);
        let (mut frames, mut sold, mut path, mut next) =
            (String::new(), 0, String::new(), bookings.iter().peekable());
        let mut free = String::new();
        let each: Vec<u32> = (0..).take(shown.hall.seats.len()).collect();
        each.iter().for_each(|seat| drawing.bars(&[*seat], &mut free));
        for frame in 1..=FRAMES {
            let until = Timestamp(begin.0 + width * frame / FRAMES);
            while let Some((_, seats)) = next.next_if(|(when, _)| *when <= until) {
                sold += seats.len();
                seats.iter().for_each(|seat| drawing.bars(&[*seat], &mut path));
            }
            // Frames of one minute are told apart by their seconds.
            let is_quick = width < FRAMES * 60_000;
            let time = if is_quick { self.clock.time(until) } else { self.clock.minute(until) };
            let number = count(sold as u64);
            let says = say!(self, "{number} sold", "{number}석");
            // What was drawn once is used again.
            let before: String = (1..frame).map(|nth| format!("<use href=\"#sold-{nth}\"/>")).collect();
            let ground = if frame == 1 {
                format!("<path id=\"free\" class=\"free\" d=\"{free}\"/>")
            } else {
                "<use href=\"#free\"/>".to_owned()
            };
            let new =
                format!("<path id=\"sold-{frame}\" class=\"sold\" d=\"{}\"/>", std::mem::take(&mut path));
            let picture = drawing.small(&says, &(ground + &before + &new));
            frames += &format!("<li>{picture} <b>{time}</b> <small>{says}</small></li>\n");
        }
        let name = text(shown.hall.name());
        let title = say!(self, "How one hall filled: {name}", "상영관 하나가 차는 모습: {name}");
        format!(
            "<figure>\n<figcaption><h3>{title}</h3></figcaption>\n<ol class=\"film\">\n{frames}</ol>\n</figure>\n"
        )
    }
}
