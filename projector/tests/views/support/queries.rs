//! Runs every possible query against a history's views, so that stores can be compared.

use std::collections::{BTreeMap, BTreeSet};

use usher_events::event::Event;
use usher_events::ids::{BookingId, HoldId, OpeningId, PaymentReference, PlanName, ShowingId, Ticket};
use usher_events::plan::Showing;
use usher_events::states::BookingState;
use usher_events::venues::showings_in;
use usher_projector::booking::{
    BookingFilter, BookingOrder, BookingReader, CommonFilter, HoldFilter, RefundFilter, SeatCounts,
};
use usher_projector::history::HistoryReader;
use usher_projector::page::Paging;
use usher_projector::queue::{DrawList, QueueReader};

use crate::support::history::{LogEntry, PARTITION};

/// The ids that can be queried in one opening.
#[derive(Debug, Default)]
struct OpeningIds {
    tickets: BTreeSet<Ticket>,
    plans: BTreeSet<PlanName>,
    showings: BTreeSet<ShowingId>,
    holds: BTreeSet<HoldId>,
    bookings: BTreeSet<BookingId>,
    settlements: BTreeSet<(HoldId, PaymentReference)>,
}

/// The ids that can be queried in a history, by opening.
#[derive(Debug, Default)]
pub(crate) struct QuerySet(BTreeMap<OpeningId, OpeningIds>);

impl QuerySet {
    /// Collects every id in the history, plus some ids that do not exist.
    pub(crate) fn for_history(facts: &[LogEntry]) -> Self {
        let mut queries = Self::default();
        for fact in facts {
            if let LogEntry::Event(opening, event) = fact {
                queries.0.entry(opening.clone()).or_default().add_ids_from_event(event);
            }
        }
        for ids in queries.0.values_mut() {
            ids.tickets.insert(Ticket([0xff; 32]));
            ids.holds.insert(HoldId(uuid::Uuid::max()));
            ids.bookings.insert(BookingId(uuid::Uuid::max()));
            ids.showings.insert(ShowingId::new("nowhere").unwrap());
        }
        queries
    }

    /// Returns the queue view's query results, one per line.
    pub(crate) async fn query_queue_view(&self, view: &dyn QueueReader) -> Vec<String> {
        let mut lines = vec![format!("reached {:?}", view.reached(PARTITION).await.unwrap())];
        for (opening, ids) in &self.0 {
            let status = view.status(opening, PARTITION).await.unwrap();
            lines.push(format!("{opening} {status:?}"));
            for ticket in &ids.tickets {
                let result = view.ticket(opening, PARTITION, ticket).await.unwrap();
                lines.push(format!("{opening} {ticket} {result:?}"));
            }
            for skip in [0, 1, 5, 1_000] {
                let number = view.nth_waiting(opening, PARTITION, skip).await.unwrap();
                lines.push(format!("{opening} after {skip}: {number:?}"));
            }
            lines.push(format!("{opening} cohort {:?}", view.cohort(opening).await.unwrap()));
            lines.push(format!("{opening} order {:?}", view.order(opening).await.unwrap()));
            for list in [DrawList::Cohort, DrawList::Order] {
                let index = view.draw_index(opening, list).await.unwrap();
                let slice = view.draw_slice(opening, list, 1..3).await.unwrap();
                lines.push(format!("{opening} {list:?} {index:?} {slice:?}"));
            }
        }
        lines
    }

    /// Returns the booking view's query results, one per line.
    pub(crate) async fn query_booking_view(&self, view: &dyn BookingReader) -> Vec<String> {
        let mut lines = vec![format!("reached {:?}", view.reached(PARTITION).await.unwrap())];
        for (opening, ids) in &self.0 {
            let showings = view.showings(opening, PARTITION).await.unwrap();
            lines.push(format!("{opening} {showings:?}"));
            lines.push(format!("{opening} {:?}", view.counts(opening, PARTITION).await.unwrap()));
            let operated = view.operated(opening, PARTITION).await.unwrap();
            lines.push(format!("{opening} {operated:?}"));
            lines.push(format!(
                "{opening} {:?}",
                view.shown_names(opening, PARTITION, u64::MAX).await.unwrap()
            ));
            Self::query_booking_lists(view, opening, &mut lines).await;
            let plans = Vec::from_iter(ids.plans.iter().cloned());
            lines.push(format!("{opening} {:?}", view.hall_names(opening, PARTITION, &plans).await.unwrap()));
            for plan in &ids.plans {
                lines.push(format!("{opening} {:?}", view.plan(opening, PARTITION, plan).await.unwrap()));
            }
            for showing in &ids.showings {
                self.query_seats(view, opening, showing, &mut lines).await;
            }
            for hold in &ids.holds {
                lines.push(format!(
                    "{opening} {hold} {:?}",
                    view.hold_with_plan(opening, PARTITION, *hold).await.unwrap()
                ));
            }
            for booking in &ids.bookings {
                let with_plan = view.booking_with_plan(opening, PARTITION, *booking).await.unwrap();
                lines.push(format!("{:?}", with_plan.value.map(|(_, plan)| plan)));

                let result = view.booking(opening, PARTITION, *booking).await.unwrap();
                let reference = result.value.as_ref().and_then(|booking| booking.reference.clone());
                if let Some(reference) = reference {
                    let by_reference =
                        view.booking_called(opening, PARTITION, &reference.parse().unwrap()).await;
                    assert_eq!(by_reference.unwrap(), result, "{reference}");
                }
                lines.push(format!("{opening} {booking} {result:?}"));
            }
            for (hold, payment) in &ids.settlements {
                let result = view.settlement(opening, PARTITION, *hold, payment).await.unwrap();
                lines.push(format!("{opening} {hold} {payment} {result:?}"));
            }
        }
        lines
    }

    /// Returns the lists in orders that depend on times and offsets, which rows of the first releases lack.
    pub(crate) async fn query_scoped_lists(&self, view: &dyn BookingReader) -> Vec<String> {
        let mut lines = Vec::new();
        for (opening, ids) in &self.0 {
            Self::query_scoped_lists_of(view, opening, &ids.showings, &mut lines).await;
        }
        lines
    }

    /// Returns each ticket's history, one per line.
    pub(crate) async fn query_history(&self, view: &dyn HistoryReader) -> Vec<String> {
        let mut lines = Vec::new();
        for (opening, ids) in &self.0 {
            for ticket in &ids.tickets {
                let entries = view.of(opening, PARTITION, ticket).await.unwrap();
                lines.push(format!("{opening} {ticket} {entries:?}"));
            }
        }
        lines
    }

    /// Lists an opening's bookings in pages of two, and then filtered by state.
    async fn query_booking_lists(view: &dyn BookingReader, opening: &OpeningId, lines: &mut Vec<String>) {
        let mut paging = Paging::first(2);
        loop {
            let page = view.bookings(opening, PARTITION, &BookingFilter::default(), paging).await.unwrap();
            lines.push(format!("{opening} bookings {page:?}"));
            let Some(last) = page.value.rows.get(1) else { break };
            paging.behind = Some(last.booking);
        }
        let end = view.reached(PARTITION).await.unwrap().position;
        for from in [0, end] {
            lines.push(format!("{opening} guests {:?}", view.changed_guests(opening, PARTITION, from).await));
        }
        for state in [BookingState::Booked, BookingState::Cancelled] {
            let filter = BookingFilter { state: Some(state), ..BookingFilter::default() };
            lines.push(format!(
                "{opening} {state:?} {:?}",
                view.bookings(opening, PARTITION, &filter, Paging::first(1_000)).await
            ));
        }
    }

    /// Lists the rows of every other showing: bookings newest first in pages of two, and all lists in order of change.
    async fn query_scoped_lists_of(
        view: &dyn BookingReader,
        opening: &OpeningId,
        showings: &BTreeSet<ShowingId>,
        lines: &mut Vec<String>,
    ) {
        let showings = Some(showings.iter().step_by(2).cloned().collect());
        let about = CommonFilter { showings, ..CommonFilter::default() };
        let newest =
            BookingFilter { about: about.clone(), order: BookingOrder::Newest, ..Default::default() };

        let mut paging = Paging::first(2);
        loop {
            let page = view.bookings(opening, PARTITION, &newest, paging).await.unwrap();
            lines.push(format!("{opening} newest {page:?}"));
            let Some(last) = page.value.rows.get(1) else { break };
            paging.behind = Some(last.booking);
        }

        fn by_change<Id>() -> Paging<Id> {
            Paging { changed_from: Some(0), ..Paging::first(1_000) }
        }
        let bookings = view.bookings(opening, PARTITION, &newest, by_change()).await;
        let holds = HoldFilter { about: about.clone(), state: None };
        let holds = view.holds(opening, PARTITION, &holds, by_change()).await;
        let refunds = RefundFilter { about, ..Default::default() };
        let refunds = view.refunds(opening, PARTITION, &refunds, by_change()).await;
        lines.push(format!("{opening} changed {:?}", bookings.unwrap()));
        lines.push(format!("{opening} changed {:?} {:?}", holds.unwrap(), refunds.unwrap()));
    }

    async fn query_seats(
        &self,
        view: &dyn BookingReader,
        opening: &OpeningId,
        showing: &ShowingId,
        lines: &mut Vec<String>,
    ) {
        let seats = view.seats(opening, PARTITION, showing).await.unwrap();
        let version = seats.value.as_ref().map_or(0, |map| map.version);
        lines.push(format!("{opening} {showing} {seats:?}"));
        for since in [0, version / 2, version.saturating_sub(1), version, version + 1] {
            let changes = view.changes(opening, PARTITION, showing, since).await.unwrap();
            lines.push(format!("{opening} {showing} since {since} {changes:?}"));
        }
    }
}

impl OpeningIds {
    fn add_ids_from_event(&mut self, event: &Event) {
        self.showings.extend(showings_in(event).iter().map(|showing| showing.showing.clone()));
        match event {
            Event::OpeningScheduled(event) => self.plans.extend(event.plans.keys().cloned()),
            Event::PlanAdded(event) => drop(self.plans.insert(event.name.clone())),
            Event::VisitorJoined(event) => drop(self.tickets.insert(event.ticket)),
            Event::TicketMoved(event) => self.tickets.extend([event.from, event.to]),
            _ => {}
        }

        for entry in usher_events::ledger::entries(event, None) {
            self.holds.extend(entry.hold);
            self.bookings.extend(entry.booking);
            self.settlements.extend(entry.hold.zip(entry.payment.cloned()));
        }
    }
}

/// Asserts that a view's seat counts match those counted from its seat maps.
pub(crate) async fn assert_seat_counts_match_map(view: &dyn BookingReader, opening: &OpeningId) {
    let mut by_showing = BTreeMap::new();
    for Showing { showing, .. } in view.showings(opening, PARTITION).await.unwrap().value {
        let map = view.seats(opening, PARTITION, &showing).await.unwrap().value.unwrap();
        let mut counts = SeatCounts { set_aside: map.set_aside, ..SeatCounts::default() };
        for seat in map.seats {
            *counts.by_state.entry(seat.state).or_default() += 1;
        }
        by_showing.insert(showing, counts);
    }
    assert_eq!(view.counts(opening, PARTITION).await.unwrap().value, by_showing);
    by_showing.pop_first();
    let rest: Vec<_> = by_showing.keys().cloned().collect();
    assert_eq!(view.counts_of(opening, PARTITION, &rest).await.unwrap().value, by_showing);
}

/// Asserts that two lists of results are equal, reporting the first line that differs.
pub(crate) fn assert_same_results(name: &str, found: &[String], expected: &[String]) {
    let pairs = found.iter().zip(expected);
    for (found, expected) in pairs {
        assert_eq!(found, expected, "{name} returned an unexpected result");
    }
    assert_eq!(found.len(), expected.len(), "{name} returned the wrong number of results");
}
