//! Who had a seat, and at a certain time.

use usher_events::event::Event;
use usher_events::time::Timestamp;

use super::{Explainer, Statement, Story, Unknown};
use crate::history::{Holder, Lost, Moment};
use crate::words::{Language, some};

/// Offsets are only compared within one time.
fn end_of(at: Timestamp) -> Moment {
    Moment { at, offset: u64::MAX }
}

impl Explainer<'_> {
    /// Everybody who had the seat that `name` means, and who at `at`.
    pub fn seat(&self, name: &str, at: Option<Timestamp>) -> Result<Story, Unknown> {
        let (showing, seat) = self.find_seat(name)?;
        let holders = self.history.holders(showing, seat);
        let called = self.seats(showing, &[seat]);
        let mut told: Vec<Statement> = Vec::new();
        for holder in &holders {
            told.extend(self.held(holder, &called));
        }
        told.extend(self.asked_in_vain(showing, seat));
        told.extend(self.off_sale(showing, seat));
        told.sort_by_key(|told| told.when);
        let title = match holders.len() {
            0 => format!("Nobody ever had seat {called}."),
            count => format!("Seat {called} had {}.", some(count, "holder", "holders, one after the other")),
        };
        let ends = at.map(|at| self.at(showing, seat, &called, &holders, at));
        Ok(Story { title, told, ends: ends.into_iter().collect() })
    }

    fn find_seat(&self, name: &str) -> Result<(u32, u32), Unknown> {
        let (only, seat) = name.split_once('/').map_or((None, name), |(showing, seat)| (Some(showing), seat));
        let showings = (0..).zip(&self.history.halls.showings);
        let meant = showings
            .clone()
            .filter(|(_, shown)| only.is_none_or(|only| shown.showing.showing.as_str() == only));
        let found: Vec<(u32, u32)> = meant
            .flat_map(|(at, shown)| shown.hall.named(seat).into_iter().map(move |seat| (at, seat)))
            .collect();
        match found[..] {
            [one] => Ok(one),
            [] => {
                let example = self.history.halls.showings.first().and_then(|shown| {
                    Some(format!("{}/{}", shown.showing.showing, shown.hall.labels().first()?))
                });
                Err(Unknown::Seat(name.to_owned(), example.unwrap_or_else(|| "evening/G7".to_owned())))
            }
            _ => {
                let each = |(at, seat): &(u32, u32)| {
                    let shown = &self.history.halls.showings[*at as usize];
                    format!("{}/{}", shown.showing.showing, shown.hall.seats[*seat as usize])
                };
                let all: Vec<String> = found.iter().take(10).map(each).collect();
                Err(Unknown::Ambiguous(name.to_owned(), all.join(", ")))
            }
        }
    }

    fn held(&self, holder: &Holder, called: &str) -> Vec<Statement> {
        let hold = self.history.sales.hold_of(holder.hold);
        let who = capital(&self.visitor(hold.visitor));
        let event = |moment: Moment| if hold.began() == moment { "SeatsHeld" } else { "HoldSwapped" };
        let mut told = Vec::new();
        if self.history.sales.bookings.iter().any(|it| it.hold == holder.hold && it.when < holder.from) {
            told.push(self.told(
                holder.from,
                "BookingMoved",
                format!("{who} was moved to {called} by staff."),
            ));
        } else if holder.booked == Some(holder.from) {
            let says = format!("{who} paid for {called} after the time was up; it was still free.");
            told.push(self.told(holder.from, "BookingConfirmed", says));
        } else {
            told.push(self.told(holder.from, event(holder.from), format!("{who} got {called}.")));
            if let Some(booked) = holder.booked {
                told.push(self.told(booked, "BookingConfirmed", format!("{who} paid for it.")));
            }
        }
        if let Some(until) = holder.until {
            let (event, says) = match holder.how {
                Lost::RanOut => (hold.ended_by, "did not pay in time; the seat was free again"),
                Lost::Swapped => ("HoldSwapped", "took other seats instead; this one was free again"),
                Lost::Cancelled => ("BookingCancelled", "had the booking cancelled; the seat was free again"),
                Lost::GaveBack if hold.ended_by == "TicketsRemoved" => {
                    (hold.ended_by, "was removed from the queue, which released the seat")
                }
                Lost::Moved => ("BookingMoved", "was moved to another seat by staff"),
                Lost::GaveBack | Lost::NotYet => {
                    (hold.ended_by, "gave it back, or left; the seat was free again")
                }
            };
            let after = Language::English.lasting(until.at.ms_since(holder.from.at));
            told.push(self.told(until, event, format!("{who} {says}. That was after {after}.")));
        }
        told
    }

    /// When it was blocked, withheld or put on sale. The end of a delay is secret until it has passed.
    fn off_sale(&self, showing: u32, seat: u32) -> Vec<Statement> {
        let Some(shown) = self.history.halls.shown(showing) else { return Vec::new() };
        let id = &shown.hall.seats[seat as usize];
        let told = self.history.acts.iter().filter_map(|act| {
            let blocked = |reason| format!("Staff took the seat off sale: “{reason}”.");
            let (of, has, says) = if let Event::SeatsBlocked(event) = &*act.event {
                let says = match event.until {
                    Some(_) => "The returned seat was withheld for a random time.".to_owned(),
                    None => blocked(&event.reason),
                };
                (&event.showing, event.seats.contains(id) || event.kept.contains(id), says)
            } else if let Event::BookingCancelled(event) = &*act.event {
                (&event.showing, event.freed.contains(id), blocked(event.blocked.as_ref()?))
            } else if let Event::SeatsUnblocked(event) = &*act.event {
                (&event.showing, event.seats.contains(id), "The seat went on sale.".to_owned())
            } else {
                return None;
            };
            (has && *of == shown.showing.showing).then(|| self.told(act.when, act.event.kind(), says))
        });
        told.collect()
    }

    /// Refusals are no events of their own: they are counted about once a minute.
    fn asked_in_vain(&self, showing: u32, seat: u32) -> Vec<Statement> {
        let Some(shown) = self.history.halls.shown(showing) else { return Vec::new() };
        let id = &shown.hall.seats[seat as usize];
        let of = |refused: &&usher_events::event::SeatRefusals| {
            refused.showing == shown.showing.showing && refused.seat == *id
        };
        let counts = self.history.refusals.iter().filter_map(|(when, counted)| {
            let times = counted.by_seat.iter().find(of)?.count;
            let says = format!(
                "Since {} it was asked for in vain {}.",
                self.time(counted.since),
                some(times, "time", "times")
            );
            Some(self.told(*when, "RefusalsCounted", says))
        });
        counts.collect()
    }

    fn at(&self, showing: u32, seat: u32, called: &str, holders: &[Holder], at: Timestamp) -> String {
        let time = self.clock.exactly(at);
        let has = |it: &&Holder| it.from.at <= at && it.until.is_none_or(|until| until.at > at);
        let has: Vec<&Holder> = holders.iter().filter(has).collect();
        let one = |holder: &&Holder| {
            let who = self.visitor(self.history.sales.hold_of(holder.hold).visitor);
            let since = self.clock.exactly(holder.from.at);
            let until = match holder.until {
                Some(until) => format!("until {}", self.clock.exactly(until.at)),
                None => "for good".to_owned(),
            };
            let paid = holder.booked.is_some_and(|booked| booked.at <= at);
            format!("{who} had {called}, since {since} and {until}{}", if paid { ", paid for" } else { "" })
        };
        if has.is_empty() {
            let is_for_sale = self.history.is_for_sale(showing, seat, end_of(at));
            let what = if is_for_sale { "free for whoever was inside" } else { "not for sale" };
            return format!("At {time} {called} was {what}.");
        }
        let all: Vec<String> = has.iter().map(one).collect();
        format!("At {time} {}.", all.join("; and "))
    }
}

pub(super) fn capital(text: &str) -> String {
    let mut letters = text.chars();
    letters.next().map_or_else(String::new, |first| first.to_uppercase().chain(letters).collect())
}
