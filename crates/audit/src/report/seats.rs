//! Renders the report's seat maps: the bookings, the demand for each seat, and the successive holders of a
//! seat.

use std::cmp::Reverse;
use std::collections::BTreeSet;

use maud::{Markup, html};
use usher_events::ids::SeatId;
use usher_events::states::SeatState;
use usher_events::time::Timestamp;

use super::drawing::HallDrawing;
use super::plot::{TimeAxis, dots_path, format_coordinate, label, path_element, plot, stretched_svg};
use super::{ReportPage, figure};
use crate::halls::ShowingState;
use crate::history::SeatHolder;
use crate::rule_checker::{Rule, ViolationKind};

/// Maximum number of halls that the report draws.
const MAX_DRAWN_HALLS: usize = 12;
const MAX_DRAWN_SEATS: usize = 30_000;
/// Number of half-second buckets in the histogram of times between two holders of a seat.
const GAP_HISTOGRAM_BUCKET_COUNT: usize = 60;

impl ReportPage<'_> {
    /// Selects the `preferred` showings and then those with the most mentions in `activity`, up to the limits on drawn
    /// halls and seats. They are in order of their start.
    fn showings_to_draw(
        &self,
        preferred: &BTreeSet<u32>,
        activity: impl Iterator<Item = u32>,
    ) -> Vec<(u32, &ShowingState)> {
        let mut all: Vec<(u32, &ShowingState)> = (0..).zip(&self.history.halls.showings).collect();
        let mut counts = vec![0_usize; all.len()];
        activity.for_each(|showing| counts[showing as usize] += 1);
        all.retain(|(at, _)| counts[*at as usize] > 0 || preferred.contains(at));
        all.sort_by_key(|(at, shown)| {
            (Reverse((preferred.contains(at), counts[*at as usize])), shown.showing.starts_at)
        });
        all.truncate(MAX_DRAWN_HALLS);
        let mut room = MAX_DRAWN_SEATS;
        all.retain(|(_, shown)| room.checked_sub(shown.hall.seats.len()).map(|left| room = left).is_some());
        all.sort_by_key(|(at, shown)| (shown.showing.starts_at, *at));
        all
    }

    pub(super) fn halls_figure(&self) -> Markup {
        let sales = &self.history.sales;
        let standing = sales.bookings.iter().filter(|booking| booking.booked_seats().next().is_some());
        let booked = standing.map(|booking| sales.hold_by_index(booking.hold).showing);
        let with_two_holders = self.seats_with_two_holders().map(|(showing, _)| showing).collect();
        let drawn = self.showings_to_draw(&with_two_holders, booked);
        let rest = self.history.halls.showings.len() - drawn.len();
        html! {
            @if !drawn.is_empty() {
                figure {
                    figcaption {
                        h2.unseen { (t!(self, "halls-title")) }
                        p { (t!(self, "halls-caption"))
                            @if rest > 0 { " " (t!(self, "halls-more", n = rest)) } }
                    }
                    ul.halls { @for (at, shown) in drawn { (self.hall_map(at, shown)) } }
                }
            }
        }
    }

    fn seats_with_two_holders(&self) -> impl Iterator<Item = (u32, &SeatId)> {
        self.report.judge.referee.violations().iter().filter_map(|violation| {
            let (showing, seat) = match &violation.broken {
                ViolationKind::SeatTwice { showing, seat, .. } => (showing, seat),
                ViolationKind::SeatSoldTwice { seat, first, second, .. }
                | ViolationKind::PerformanceSoldTwice { seat, first, second, .. } => {
                    (&[second, first].into_iter().find(|it| it.opening == violation.opening)?.showing, seat)
                }
                _ => return None,
            };
            Some((self.history.halls.find(showing)?, seat))
        })
    }

    fn hall_map(&self, at: u32, shown: &ShowingState) -> Markup {
        let sales = &self.history.sales;
        let drawing = HallDrawing::new(&shown.hall);

        let mut sold = String::new();
        let mut bookings = 0_usize;
        let mut seats = 0;
        for booking in sales.bookings.iter().filter(|it| sales.hold_by_index(it.hold).showing == at) {
            let booked_seats: Vec<u32> = booking.booked_seats().collect();
            if !booked_seats.is_empty() {
                (bookings, seats) = (bookings + 1, seats + booked_seats.len());
                drawing.append_bars(&booked_seats, &mut sold);
            }
        }

        let held = sales.holds.iter().filter(|it| it.showing == at && it.is_house() && it.ended.is_none());
        let mut house = Vec::from_iter(held.flat_map(|hold| hold.seats().iter().copied()));
        let states = self.history.seats_at(at, self.history.last.0.offset + 1);
        let in_state =
            |wanted| (0..).zip(&states).filter(move |(_, state)| **state == wanted).map(|(seat, _)| seat);
        let blocked: Vec<u32> = in_state(SeatState::Blocked).collect();
        house.sort_unstable();
        let held_by_customers = in_state(SeatState::Held).filter(|seat| house.binary_search(seat).is_err());
        let unsold = drawing.squares_path(in_state(SeatState::Free).chain(held_by_customers));

        let twice = self.seats_with_two_holders().filter(|(showing, _)| *showing == at);
        let twice = Vec::from_iter(twice.filter_map(|(_, seat)| shown.hall.find(seat)));

        let says = match shown.showing.cancelled {
            true => t!(self, "hall-cancelled"),
            false => {
                t!(
                    self,
                    "hall-sold",
                    seats = self.count_with_unit("seats", seats),
                    bookings = self.count_with_unit("bookings", bookings)
                )
            }
        };

        let shapes = html! {
            (path_element("free", &unsold)) (path_element("sold", &sold))
            (path_element("off", &drawing.unavailable_seats_path(&house, &blocked)))
            @for seat in &twice { (drawing.circle("twice", *seat, 8)) (drawing.circle("ring", *seat, 30)) }
        };
        html! {
            li {
                h3 { (self.showing_name(at)) } " "
                small { @if twice.is_empty() { (says) } @else { b.alarm { (t!(self, "hall-twice")) } } }
                (drawing.svg(&says, shapes))
            }
        }
    }

    pub(super) fn seats_section(&self) -> Markup {
        if self.history.sales.holds.is_empty() {
            return html! {};
        }

        let refused = self.history.refusals.iter().flat_map(|(_, refused)| &refused.by_seat);
        let with_refusals = refused.filter_map(|it| self.history.halls.find(&it.showing)).collect();
        let drawn =
            self.showings_to_draw(&with_refusals, self.history.sales.holds.iter().map(|hold| hold.showing));
        let holders: Vec<Vec<Vec<SeatHolder>>> =
            drawn.iter().map(|(at, _)| self.history.all_holders(*at)).collect();
        let wanted: Vec<Markup> = drawn
            .iter()
            .zip(&holders)
            .filter_map(|((at, shown), holders)| self.demand_map(*at, shown, holders))
            .collect();

        let seats = holders.iter().zip(&drawn).flat_map(|(seats, (showing, _))| {
            seats.iter().zip(0_u32..).map(move |(holders, seat)| (holders, *showing, seat))
        });
        // A late payment books with the same hold, so it is not a change of holder.
        let changes =
            |holders: &[SeatHolder]| holders.windows(2).filter(|pair| pair[0].hold != pair[1].hold).count();
        let busiest = seats
            .filter(|(holders, ..)| changes(holders) > 0)
            .min_by_key(|(holders, ..)| Reverse(changes(holders)));

        self.section("seats", &self.rule_heading(Rule::Seats), html! {
            @if !wanted.is_empty() {
                (figure(&t!(self, "wanted-title"), &t!(self, "wanted-caption"), html! {
                    ul.halls.wanted { @for hall in &wanted { (hall) } }
                }))
            }
            @if let Some((holders, showing, seat)) = busiest { (self.holders_chart(holders, showing, seat)) }
            (self.gaps_histogram(&holders))
        })
    }

    /// Draws how often each seat was held or refused. Returns `None` if no seat was requested twice.
    fn demand_map(&self, at: u32, shown: &ShowingState, holders: &[Vec<SeatHolder>]) -> Option<Markup> {
        // A late payment books with the same hold, so it is not another request.
        let count_holds =
            |holders: &Vec<SeatHolder>| holders.chunk_by(|a, b| a.hold == b.hold).count() as u64;
        let mut times: Vec<u64> = holders.iter().map(count_holds).collect();
        let refused = self.history.refusals.iter().flat_map(|(_, refused)| &refused.by_seat);
        let refused = refused.filter(|refused| refused.showing == shown.showing.showing);
        for (seat, more) in refused.filter_map(|it| Some((shown.hall.find(&it.seat)?, it.count))) {
            times[seat as usize] = times[seat as usize].saturating_add(more);
        }
        let (max_count, seat) =
            times.iter().copied().zip(0_u32..).min_by_key(|(times, _)| Reverse(*times))?;
        if max_count < 2 {
            return None;
        }

        let drawing = HallDrawing::new(&shown.hall);
        // A dot's area is proportional to the count, up to the size of a seat.
        let dots_of = |size: u32| {
            let seats = drawing
                .positions
                .iter()
                .zip(&times)
                .filter(|(_, times)| (**times).min(16) == u64::from(size));
            dots_path(seats.map(|(place, _)| *place))
        };
        let sizes = (1..=16).map(|size| (size, dots_of(size))).filter(|(_, path)| !path.is_empty());
        let shapes = html! {
            @for (size, path) in sizes {
                path stroke-width=(format_coordinate(7.0 * f64::from(size).sqrt())) d=(path) {}
            }
            (drawing.circle("ring", seat, 21))
        };

        let says = t!(
            self,
            "wanted-most",
            seat = self.history.halls.seat_labels(at, &[seat]),
            times = self.count_with_unit("times", max_count)
        );
        Some(
            html! { li { h3 { (self.showing_name(at)) } " " small { (says) } (drawing.svg(&says, shapes)) } },
        )
    }

    /// Draws a timeline of the successive holders of one seat.
    fn holders_chart(&self, holders: &[SeatHolder], showing: u32, seat: u32) -> Markup {
        let [first, .., last] = holders else { return html! {} };
        let end = last.until.map_or(Timestamp(last.from.at.0 + 60_000), |until| until.at);
        let axis = TimeAxis::new(self.opened_at, first.from.at, end);

        let mut held = String::new();
        let mut booked = String::new();
        let mut names = Vec::new();
        for holder in holders {
            let until = holder.until.map_or(axis.end(), |until| until.at);
            let bar = |from| {
                format!(
                    "M{0} 0H{1}V34H{0}z",
                    format_coordinate(axis.x_of(from)),
                    format_coordinate(axis.x_of(until))
                )
            };
            held += &bar(holder.from.at);
            booked.extend(holder.booked.map(|booked| bar(booked.at.min(until))));

            let from = axis.width_fraction_of(holder.from.at);
            let to = axis.width_fraction_of(until);
            let hold = self.history.sales.hold_by_index(holder.hold);
            let name = match hold.visitor {
                Some(visitor) => self.history.visitors[visitor as usize].number.to_string(),
                None => hold.channel_name().unwrap_or_else(|| t!(self, "staff")),
            };
            // Label a bar only if it is wider than the label.
            if to - from > 0.08 {
                let middle = f64::midpoint(from, to);
                let is_dark = holder.booked.is_some_and(|booked| axis.width_fraction_of(booked.at) < middle);
                let class =
                    [if is_dark { "inverse" } else { "" }, if to - from > 0.16 { "" } else { "wide" }];
                names.push(label(middle, 22, class.join(" ").trim(), "middle", &name));
            }
        }

        let title = t!(self, "holders-title", seat = self.seats_with_showing(showing, &[seat]));
        figure(
            &title,
            &t!(self, "holders-caption", n = holders.chunk_by(|a, b| a.hold == b.hold).count()),
            plot(
                70,
                &title,
                html! {
                    (axis.plot_area(0, 34, 34.0, html! { (path_element("wait", &held)) (path_element("in", &booked)) }))
                    @for name in names { (name) }
                    (axis.tick_labels(44, self.clock))
                },
            ),
        )
    }

    /// Draws a histogram of how long seats stayed free between two holders.
    fn gaps_histogram(&self, holders: &[Vec<Vec<SeatHolder>>]) -> Markup {
        let pairs = holders.iter().flatten().flat_map(|holders| holders.windows(2));
        let pairs = pairs.filter(|pair| pair[0].hold != pair[1].hold);
        let gaps: Vec<i64> =
            pairs.filter_map(|pair| Some(pair[1].from.at.ms_since(pair[0].until?.at))).collect();
        if gaps.is_empty() {
            return html! {};
        }

        let mut buckets = [0_u32; GAP_HISTOGRAM_BUCKET_COUNT];
        for gap in &gaps {
            if let Some(bucket) = usize::try_from(gap / 500).ok().and_then(|bucket| buckets.get_mut(bucket)) {
                *bucket += 1;
            }
        }

        let max_count = buckets.iter().copied().max().unwrap_or(0).max(1);
        let bar = |(bucket, times): (u32, u32)| {
            format!("M{bucket}.1 {max_count}V{}h.8V{max_count}z", max_count - times)
        };
        let bars: String = (0..).zip(buckets).filter(|(_, times)| *times > 0).map(bar).collect();

        let title = t!(self, "gaps-title");
        let soon = buckets.iter().sum::<u32>();
        let caption =
            t!(self, "gaps-caption", times = self.count_with_unit("times", gaps.len()), soon = soon);
        figure(
            &title,
            &caption,
            plot(
                149,
                &title,
                html! {
                    (stretched_svg(8, 117, [0.0, 60.0, f64::from(max_count)], path_element("in", &bars)))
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
