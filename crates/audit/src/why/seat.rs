//! Explains who held a seat, and who benefited when staff freed it.

use usher_events::time::Timestamp;

use super::availability::AvailabilityHistory;
use super::{
    ExplainError, Explanation, LocalizedExplainer, Statement, describe_showing, join_sentences, statement,
};
use crate::history::{
    Booking, BookingFollowUp, EventTime, HoldChange, SeatHolder, SeatLossReason, SeatRelease,
};
use crate::messages::say;

impl LocalizedExplainer<'_> {
    /// Explains the successive holders of the seat called `name`, and who held it at the time `at`, if given.
    pub fn seat(&self, name: &str, at: Option<Timestamp>) -> Result<Explanation, ExplainError> {
        let (showing, seat) = self.find_seat(name)?;
        let holders = self.history.holders(showing, seat);
        let label = self.seat_labels(showing, &[seat]);

        let mut availability = AvailabilityHistory::default();
        let mut told = Vec::new();
        for holder in &holders {
            told.extend(self.explain_acquisition(holder));
            told.extend(self.explain_new_references(showing, holder));
            told.extend(self.explain_loss(holder));
        }
        self.explain_availability(showing, seat, &mut availability);
        told.append(&mut availability.statements);
        told.extend(self.explain_refusals(showing, seat));

        told.sort_by_key(|told| told.when);
        // Merge statements from the same event, which can both free and block the seat.
        told.dedup_by(|later, earlier| {
            let is_same = later.when == earlier.when;
            if is_same {
                earlier.says = format!("{} {}", earlier.says, later.says);
            }
            is_same
        });

        let title = say!(self.language, "why-seat-title", seat = label.as_str(), holders = holders.len());
        let mut ends = self.explain_beneficiaries(showing, seat, &holders, &availability.blocked_at);
        ends.extend(at.map(|at| self.explain_state_at(showing, seat, &holders, at)));
        Ok(Explanation { title, told, ends })
    }

    fn find_seat(&self, name: &str) -> Result<(u32, u32), ExplainError> {
        let (only, seat) = name.split_once('/').map_or((None, name), |(showing, seat)| (Some(showing), seat));
        let showings = (0..).zip(&self.history.halls.showings);
        let meant = showings
            .clone()
            .filter(|(_, shown)| only.is_none_or(|only| shown.showing.showing.as_str() == only));
        let found: Vec<(u32, u32)> = meant
            .flat_map(|(at, shown)| shown.hall.seats_named(seat).into_iter().map(move |seat| (at, seat)))
            .collect();

        match found[..] {
            [one] => Ok(one),
            [] => {
                let example = self.history.halls.showings.first().and_then(|shown| {
                    Some(format!("{}/{}", shown.showing.showing, shown.hall.labels().first()?))
                });
                Err(ExplainError::Seat(name.to_owned(), example.unwrap_or_else(|| "evening/G7".to_owned())))
            }
            _ => {
                let each = |(at, seat): &(u32, u32)| {
                    let shown = &self.history.halls.showings[*at as usize];
                    let description = describe_showing(&self.history.halls, &shown.showing)
                        .map(|it| format!(" ({it})"))
                        .unwrap_or_default();
                    format!("{}/{}{description}", shown.showing.showing, shown.hall.seats[*seat as usize])
                };
                let all: Vec<String> = found.iter().take(10).map(each).collect();
                Err(ExplainError::Ambiguous(name.to_owned(), all.join(", ")))
            }
        }
    }

    fn booking_of(&self, holder: &SeatHolder) -> Option<&Booking> {
        holder.booked.and_then(|_| self.history.sales.bookings.iter().find(|it| it.hold == holder.hold))
    }

    /// Returns the actor who moved a booking in the event at `when`.
    fn moved_by(&self, booking: &Booking, when: EventTime) -> Option<&str> {
        let mut later = self.history.sales.later.get(&booking.id)?.iter();
        later
            .find(|(at, _, what)| *at == when && matches!(what, BookingFollowUp::Moved))
            .map(|(_, actor, _)| &**actor)
    }

    /// Explains how a holder got the seat, and whether they booked it.
    fn explain_acquisition(&self, holder: &SeatHolder) -> Vec<Statement> {
        let hold = self.history.sales.hold_by_index(holder.hold);
        let booking = self.booking_of(holder);
        let who = || self.holder_name(hold);
        let reference =
            booking.zip(holder.booked).and_then(|(booking, when)| self.state_reference(booking, when));

        if let Some(actor) = booking.and_then(|booking| self.moved_by(booking, holder.from)) {
            let says = say!(self.language, "why-seat-moved-in", who = who(), actor = self.actor_name(actor));
            let says = join_sentences([Some(says), reference]);
            return vec![statement(holder.from, "BookingMoved", self.with_reason(says, actor))];
        }

        let mut told = Vec::new();
        // The hold has a seat only until it is booked, so a seat that an exchange kept was never held.
        let during =
            |when| holder.from <= when && holder.booked.or(holder.until).is_none_or(|until| when < until);
        for record in self.history.hold_records(hold).filter(|record| during(record.when)) {
            if record.when == holder.from {
                let event = if record.when == hold.created_at() { "SeatsHeld" } else { "HoldSwapped" };
                let id = if hold.is_house() { "why-seat-held-by-staff" } else { "why-seat-held" };
                let says = say!(self.language, id, who = who(), actor = self.actor_name(&record.actor));
                told.push(statement(record.when, event, self.with_reason(says, &record.actor)));
            } else if record.deadline.is_some() && !matches!(record.change, HoldChange::SeatsChosen(..)) {
                told.extend(self.explain_hold_change(hold, record));
            }
        }

        if let Some(booking) = booking {
            let id = if hold.is_house() { "why-seat-booked-by-staff" } else { "why-seat-booked" };
            let says = say!(self.language, id, who = who(), actor = self.actor_name(&booking.actor));
            let origin =
                self.history.exchanges.origin_of(booking.id).map(|step| self.describe_exchange(step));
            told.push(self.explain_confirmation(booking, join_sentences([Some(says), reference, origin])));
        }
        told
    }

    /// Returns a sentence that names the booking reference at `when`. Reissuing a ticket changes the reference.
    fn state_reference(&self, booking: &Booking, when: EventTime) -> Option<String> {
        let mut follow_ups = self.history.sales.later.get(&booking.id).into_iter().flatten().rev();
        let replaced = follow_ups.find_map(|(at, _, follow_up)| match follow_up {
            BookingFollowUp::CodeReplaced(new) if *at < when => Some(&**new),
            _ => None,
        });
        Some(say!(self.language, "why-reference", reference = replaced.or(booking.reference.as_deref())?))
    }

    /// Explains the references that a booking got while it had the seat.
    fn explain_new_references(&self, showing: u32, holder: &SeatHolder) -> Vec<Statement> {
        let follow_ups = self.booking_of(holder).map(|it| self.explain_follow_ups(it.id, showing, &it.stays));
        let during = |when| holder.from < when && holder.until.is_none_or(|until| when < until);
        follow_ups.into_iter().flatten().filter(|it| it.event == "CodeReplaced" && during(it.when)).collect()
    }

    /// Explains how a holder lost the seat.
    fn explain_loss(&self, holder: &SeatHolder) -> Option<Statement> {
        let hold = self.history.sales.hold_by_index(holder.hold);
        let until = holder.until?;
        let (event, cause) = match holder.how {
            SeatLossReason::NotYet => return None,
            SeatLossReason::RanOut | SeatLossReason::GaveBack => {
                (hold.ended_by, self.explain_hold_end(hold)?.says)
            }
            SeatLossReason::Swapped => {
                let record = self.history.hold_records(hold).find(|record| record.when == until)?;
                let says = say!(self.language, "why-seat-swapped", actor = self.actor_name(&record.actor));
                ("HoldSwapped", says)
            }
            SeatLossReason::Cancelled => match self.history.exchanges.step_at(until) {
                Some(step) => (step.event, self.describe_exchange(step)),
                None => {
                    let cancelled = self.booking_of(holder)?.cancelled.iter().find(|it| it.when == until)?;
                    ("BookingCancelled", self.explain_cancellation(hold.showing, cancelled))
                }
            },
            SeatLossReason::Moved => {
                let actor = self.moved_by(self.booking_of(holder)?, until)?;
                let says = say!(self.language, "why-seat-moved-out", actor = self.actor_name(actor));
                ("BookingMoved", self.with_reason(says, actor))
            }
        };

        let duration = self.format_duration(until.at.ms_since(holder.from.at));
        let had = say!(self.language, "why-seat-had", who = self.holder_name(hold), duration = duration);
        Some(statement(until, event, join_sentences([Some(cause), Some(had)])))
    }

    /// Explains who took the seat after staff had freed it, unless it was taken off sale in between.
    fn explain_beneficiaries(
        &self,
        showing: u32,
        seat: u32,
        holders: &[SeatHolder],
        blocked: &[EventTime],
    ) -> Vec<String> {
        let halls = &self.history.halls;
        let freed = self.history.seat_releases().iter().filter(|release| {
            halls.find(&release.showing) == Some(showing)
                && halls.seat(showing, seat).is_some_and(|id| release.seats.contains(id))
        });

        let benefit = |SeatRelease { when, actor, .. }: &SeatRelease| {
            let next = holders.iter().find(|holder| holder.from > *when)?;
            if blocked.iter().any(|blocked| (*when..next.from).contains(blocked)) {
                return None;
            }
            let says = say!(
                self.language,
                if next.booked.is_some() { "why-benefit-booked" } else { "why-benefit-held" },
                actor = self.actor_name(actor),
                time = self.with_date_if_different(
                    self.clock.time_with_millis(when.at),
                    when.at,
                    self.history.began_at()
                ),
                who = self.holder_name(self.history.sales.hold_by_index(next.hold)),
                duration = self.format_duration(next.from.at.ms_since(when.at)),
            );
            Some(join_sentences([Some(says)]))
        };

        freed.filter_map(benefit).collect()
    }

    /// Explains the refused requests for a seat. Refusals are not individual events: they are counted about
    /// once a minute.
    fn explain_refusals(&self, showing: u32, seat: u32) -> Vec<Statement> {
        let Some(shown) = self.history.halls.showing_at(showing) else { return Vec::new() };
        let id = &shown.hall.seats[seat as usize];
        let counts = self.history.refusals.iter().filter_map(|(when, counted)| {
            let found =
                counted.by_seat.iter().find(|it| it.showing == shown.showing.showing && it.seat == *id)?;
            let since = self.format_time(counted.since, when.at);
            let says = say!(self.language, "why-seat-refused", requests = found.count, since = since);
            Some(statement(*when, "RefusalsCounted", says))
        });
        counts.collect()
    }

    fn explain_state_at(&self, showing: u32, seat: u32, holders: &[SeatHolder], at: Timestamp) -> String {
        let time = self.with_date_if_different(self.clock.time_with_millis(at), at, self.history.began_at());
        let exactly =
            |when: EventTime| self.with_date_if_different(self.clock.time_with_millis(when.at), when.at, at);

        let has = |it: &&SeatHolder| it.from.at <= at && it.until.is_none_or(|until| until.at > at);
        let describe = |holder: &SeatHolder| {
            let is_booked = holder.booked.is_some_and(|booked| booked.at <= at);
            let who = self.holder_name(self.history.sales.hold_by_index(holder.hold));
            let id = if is_booked { "why-at-booked" } else { "why-at-held" };
            let span = match holder.until {
                Some(until) => {
                    say!(self.language, "why-at-span", from = exactly(holder.from), until = exactly(until))
                }
                None => say!(self.language, "why-at-open-span", from = exactly(holder.from)),
            };
            [Some(say!(self.language, id, time = time.as_str(), who = who)), Some(span)]
        };

        // In a log that violates the rules, a seat can have several holders at once.
        let says = join_sentences(holders.iter().filter(has).flat_map(describe));
        if says.is_empty() {
            say!(
                self.language,
                self.unheld_message_id(showing, seat, EventTime { at, offset: u64::MAX }),
                time = time
            )
        } else {
            says
        }
    }
}
