//! Every seat with its booking, how often each was wanted, and who had one when.

use maud::{Markup, html};
use usher_events::states::SeatState;
use usher_events::time::Timestamp;

use super::drawing::Drawing;
use super::plot::{Axis, dots, label, number, plot, shape, stretched};
use super::{Page, figure};
use crate::halls::Shown;
use crate::history::Holder;
use crate::referee::{Broken, Rule};

/// So many halls are drawn, and seats in all of them together.
const HALLS: usize = 12;
const SEATS: usize = 30_000;
/// How soon a seat went to the next one: in halves of a second, up to 30.
const HALVES: usize = 60;

impl Page<'_> {
    /// The showings that are drawn: the largest ones, in their order.
    fn drawn(&self) -> Vec<(u32, &Shown)> {
        let mut all: Vec<(u32, &Shown)> = (0..).zip(&self.history.halls.showings).collect();
        all.sort_by_key(|(at, shown)| (std::cmp::Reverse(shown.hall.seats.len()), *at));
        all.truncate(HALLS);
        let mut room = SEATS;
        all.retain(|(_, shown)| room.checked_sub(shown.hall.seats.len()).map(|left| room = left).is_some());
        all.sort_by_key(|(at, _)| *at);
        all
    }

    pub(super) fn halls(&self) -> Markup {
        let drawn = self.drawn();
        let rest = self.history.halls.showings.len() - drawn.len();
        html! {
            @if !drawn.is_empty() {
                figure {
                    figcaption {
                        h2.unseen { (t!(self, "halls-title")) }
                        p { (t!(self, "halls-caption"))
                            @if rest > 0 { " " (t!(self, "halls-more", n = rest)) } }
                    }
                    ul.halls { @for (at, shown) in drawn { (self.hall(at, shown)) } }
                }
            }
        }
    }

    fn hall(&self, at: u32, shown: &Shown) -> Markup {
        let (sales, drawing) = (&self.history.sales, Drawing::of(&shown.hall));
        let (mut sold, mut bookings, mut seats, mut house) = (String::new(), 0_usize, 0, Vec::new());
        for booking in sales.bookings.iter().filter(|it| sales.hold_of(it.hold).showing == at) {
            let kept: Vec<u32> = booking.kept().collect();
            if sales.hold_of(booking.hold).visitor.is_none() {
                house.extend(kept);
            } else if !kept.is_empty() {
                (bookings, seats) = (bookings + 1, seats + kept.len());
                drawing.bars(&kept, &mut sold);
            }
        }
        let held =
            sales.holds.iter().filter(|it| it.showing == at && it.visitor.is_none() && it.ended.is_none());
        house.extend(held.flat_map(|hold| hold.seats().iter().copied()));
        let states = (0..).zip(self.history.seats_at(at, self.history.last.0.offset + 1));
        let blocked: Vec<u32> =
            states.filter(|(_, state)| *state == SeatState::Blocked).map(|(seat, _)| seat).collect();
        let twice = self.report.judge.referee.violations().iter().filter_map(|violation| {
            let Broken::SeatTwice { showing, seat, .. } = &violation.broken else { return None };
            shown.hall.find(seat).filter(|_| *showing == shown.showing.showing)
        });
        let twice: Vec<u32> = twice.collect();
        let says = match shown.showing.cancelled {
            true => t!(self, "hall-cancelled"),
            false => {
                t!(self, "hall-sold", seats = self.n("seats", seats), bookings = self.n("bookings", bookings))
            }
        };
        let shapes = html! {
            (shape("sold", &sold)) (shape("off", &drawing.off(&house, &blocked)))
            @for seat in &twice { (drawing.circle("twice", *seat, 8)) (drawing.circle("ring", *seat, 30)) }
        };
        html! {
            li {
                h3 { (self.showing(at)) } " "
                small { @if twice.is_empty() { (says) } @else { b.alarm { (t!(self, "hall-twice")) } } }
                (drawing.svg(&says, shapes))
            }
        }
    }

    pub(super) fn seats(&self) -> Markup {
        if self.history.sales.holds.is_empty() {
            return html! {};
        }
        let drawn = self.drawn();
        let holders: Vec<Vec<Vec<Holder>>> =
            drawn.iter().map(|(at, _)| self.history.all_holders(*at)).collect();
        let wanted: Vec<Markup> = drawn
            .iter()
            .zip(&holders)
            .filter_map(|((at, shown), holders)| self.wanted(*at, shown, holders))
            .collect();
        let seats = holders.iter().zip(&drawn).flat_map(|(seats, (showing, _))| {
            seats.iter().zip(0_u32..).map(move |(holders, seat)| (holders, *showing, seat))
        });
        // A late payment books with the same hold, which is no change of hands.
        let changes =
            |holders: &[Holder]| holders.windows(2).filter(|pair| pair[0].hold != pair[1].hold).count();
        let busiest = seats
            .filter(|(holders, ..)| changes(holders) > 0)
            .min_by_key(|(holders, ..)| std::cmp::Reverse(changes(holders)));
        self.section("seats", &self.answer(Rule::Seats), html! {
            @if !wanted.is_empty() {
                (figure(&t!(self, "wanted-title"), &t!(self, "wanted-caption"), html! {
                    ul.halls.wanted { @for hall in &wanted { (hall) } }
                }))
            }
            @if let Some((holders, showing, seat)) = busiest { (self.changed_hands(holders, showing, seat)) }
            (self.gaps(&holders))
        })
    }

    /// How often each seat was held or refused. None if no seat was.
    fn wanted(&self, at: u32, shown: &Shown, holders: &[Vec<Holder>]) -> Option<Markup> {
        let mut times: Vec<u64> = holders.iter().map(|holders| holders.len() as u64).collect();
        let refused = self.history.refusals.iter().flat_map(|(_, refused)| &refused.by_seat);
        let refused = refused.filter(|refused| refused.showing == shown.showing.showing);
        for (seat, more) in refused.filter_map(|it| Some((shown.hall.find(&it.seat)?, it.count))) {
            times[seat as usize] = times[seat as usize].saturating_add(more);
        }
        let (most, seat) =
            times.iter().copied().zip(0_u32..).min_by_key(|(times, _)| std::cmp::Reverse(*times))?;
        let drawing = Drawing::of(&shown.hall);
        // A dot's area is proportional to the count, up to the size of a seat.
        let dots_of = |size: u32| {
            let seats =
                drawing.places.iter().zip(&times).filter(|(_, times)| (**times).min(16) == u64::from(size));
            dots(seats.map(|(place, _)| *place))
        };
        let sizes = (1..=16).map(|size| (size, dots_of(size))).filter(|(_, path)| !path.is_empty());
        let shapes = html! {
            @for (size, path) in sizes {
                path stroke-width=(number(7.0 * f64::from(size).sqrt())) d=(path) {}
            }
            (drawing.circle("ring", seat, 21))
        };
        let says = t!(
            self,
            "wanted-most",
            seat = self.history.halls.called(at, &[seat]),
            times = self.n("times", most)
        );
        (most > 0).then(
            || html! { li { h3 { (self.showing(at)) } " " small { (says) } (drawing.svg(&says, shapes)) } },
        )
    }

    /// The successive holders of one seat.
    fn changed_hands(&self, holders: &[Holder], showing: u32, seat: u32) -> Markup {
        let [first, .., last] = holders else { return html! {} };
        let end = last.until.map_or(Timestamp(last.from.at.0 + 60_000), |until| until.at);
        let axis = Axis::new(self.opened, first.from.at, end);
        let (mut held, mut booked, mut names) = (String::new(), String::new(), Vec::new());
        for holder in holders {
            let until = holder.until.map_or(axis.end(), |until| until.at);
            let bar = |from| format!("M{0} 0H{1}V34H{0}z", number(axis.at(from)), number(axis.at(until)));
            held += &bar(holder.from.at);
            booked.extend(holder.booked.map(|booked| bar(booked.at.min(until))));
            let (from, to) = (axis.share(holder.from.at), axis.share(until));
            let name = match self.history.sales.hold_of(holder.hold).visitor {
                Some(visitor) => self.history.visitors[visitor as usize].number.to_string(),
                None => t!(self, "staff"),
            };
            // Only bars that are wider than their label get one.
            if to - from > 0.08 {
                let middle = f64::midpoint(from, to);
                let is_dark = holder.booked.is_some_and(|booked| axis.share(booked.at) < middle);
                let class =
                    [if is_dark { "inverse" } else { "" }, if to - from > 0.16 { "" } else { "wide" }];
                names.push(label(middle, 22, class.join(" ").trim(), "middle", &name));
            }
        }
        let title = t!(self, "holders-title", seat = self.seats_at(showing, &[seat]));
        figure(
            &title,
            &t!(self, "holders-caption", n = holders.chunk_by(|a, b| a.hold == b.hold).count()),
            plot(
                70,
                &title,
                html! {
                    (axis.inner(0, 34, 34.0, html! { (shape("wait", &held)) (shape("in", &booked)) }))
                    @for name in names { (name) }
                    (axis.times(44, self.clock))
                },
            ),
        )
    }

    /// A histogram of the time between two holders of a seat.
    fn gaps(&self, holders: &[Vec<Vec<Holder>>]) -> Markup {
        let pairs = holders.iter().flatten().flat_map(|holders| holders.windows(2));
        let pairs = pairs.filter(|pair| pair[0].hold != pair[1].hold);
        let gaps: Vec<i64> =
            pairs.filter_map(|pair| Some(pair[1].from.at.ms_since(pair[0].until?.at))).collect();
        if gaps.is_empty() {
            return html! {};
        }
        let mut halves = [0_u32; HALVES];
        for gap in &gaps {
            if let Some(half) = usize::try_from(gap / 500).ok().and_then(|half| halves.get_mut(half)) {
                *half += 1;
            }
        }
        let most = halves.iter().copied().max().unwrap_or(0).max(1);
        let bar = |(half, times): (u32, u32)| format!("M{half}.1 {most}V{}h.8V{most}z", most - times);
        let bars: String = (0..).zip(halves).filter(|(_, times)| *times > 0).map(bar).collect();
        let (title, soon) = (t!(self, "gaps-title"), halves.iter().sum::<u32>());
        let caption = t!(self, "gaps-caption", times = self.n("times", gaps.len()), soon = soon);
        figure(
            &title,
            &caption,
            plot(
                149,
                &title,
                html! {
                    (stretched(8, 117, [0.0, 60.0, f64::from(most)], shape("in", &bars)))
                    line.base x1="0" x2="100%" y1="125" y2="125" {}
                    @for (third, anchor) in (0_u32..).zip(["start", "middle", "middle", "end"]) {
                        (label(f64::from(third) / 3.0, 145, "soft", anchor,
                            &t!(self, "unit-s", n = third * 10)))
                    }
                },
            ),
        )
    }
}
