//! Tests on random sales that metadata describes and never decides, and that the hash chain covers it.

use std::collections::BTreeSet;

use rand::rngs::StdRng;
use rand::seq::IndexedRandom;
use rand::{RngExt, SeedableRng};
use serde_json::{Value, json};
use usher_audit::rule_checker::Rule;
use usher_audit::tables::{Row, TableSource};
use usher_events::event::{Event, TicketState};
use usher_events::ids::{Actor, BookingId, PaymentReference, Ticket};
use usher_log::record::StoredRecord;
use usher_opening::{Command, ShowingPatch};
use usher_testing::seed_count;
use usher_testing::simulated_sale::{rechain, seats, shop, staff};

use super::report::report_json;
use super::{ChainSale, exported, set_venue, table_source};
use crate::steps::Steps;
use crate::{explain_ticket, violated_rules};

const STEPS_PER_SALE: usize = 150;
const VENUES: [Option<&str>; 4] = [Some("Gangnam"), Some("Hongdae"), Some("Jeju"), None];
const PARTS: [&str; 5] = ["booked_there", "booked_elsewhere", "asked_to_wait", "queuing", "left_queue"];
/// The only tables that may depend on metadata.
const VENUE_TABLES: [&str; 3] = ["venue_demand_v1", "visitor_venues_v1", "venue_waits_v1"];

struct RandomSale {
    chain: ChainSale,
    rng: StdRng,
    tickets: Vec<Ticket>,
    bookings: Vec<BookingId>,
}

impl RandomSale {
    fn play(seed: u64) -> Self {
        let mut rng = StdRng::seed_from_u64(seed);
        let return_within_s = rng.random_bool(0.5).then_some(60);
        let policy = json!({"capacity": 4, "enter_within_s": 30, "stay_for_s": 120, "hold_for_s": 60,
            "return_within_s": return_within_s});

        let chain = ChainSale::open(policy);
        let mut sale = Self { chain, rng, tickets: Vec::new(), bookings: Vec::new() };
        for _ in 0..STEPS_PER_SALE {
            sale.step();
            sale.chain.sale.wait(sale.rng.random_range(0..3));
        }

        if sale.rng.random_bool(0.5) {
            sale.chain.sale.submit(staff(), Command::Close);
        }
        sale
    }

    fn step(&mut self) {
        let is_live = |ticket: &Ticket| self.chain.sale.state(ticket).is_some_and(|state| !state.is_final());
        let live = Vec::from_iter(self.tickets.iter().copied().filter(is_live));

        match (self.rng.random_range(0..20), live.choose(&mut self.rng)) {
            (0..3, _) | (_, None) => self.join(),
            (3, _) => self.change_stock(),
            (_, Some(ticket)) => self.act_as(*ticket),
        }
    }

    /// Returns whether the aggregate accepted the command.
    fn try_submit(&mut self, actor: Actor, command: Command) -> bool {
        self.chain.sale.try_submit(actor, command).is_ok()
    }

    /// Joins as one of a few people, so that some places move to a new queue ticket.
    fn join(&mut self) {
        let (ticket, command) = self.chain.join_command(self.rng.random_range(0..30));
        if self.try_submit(Actor::Visitor(ticket), command) {
            self.tickets.push(ticket);
        }
    }

    fn change_stock(&mut self) {
        if self.rng.random_bool(0.2) {
            let title = Some(self.chain.sale.id().to_string());
            let patch = ShowingPatch { title, cancelled: Some(self.rng.random()), ..ShowingPatch::default() };
            self.try_submit(
                staff(),
                Command::ChangeShowing { showing: "s2".parse().unwrap(), patch, only_if_unsold: false },
            );
        } else if let Some(booking) = self.bookings.pop().filter(|it| !self.is_cancelled(it)) {
            self.try_submit(shop(), Command::Cancel { booking, seat: None, as_visitor: false });
        }
    }

    fn is_cancelled(&self, booking: &BookingId) -> bool {
        let mut events = self.chain.sale.log.iter().map(|stored| stored.record.event().unwrap());
        events.any(|event| matches!(&*event, Event::BookingCancelled(it) if it.booking == *booking))
    }

    fn act_as(&mut self, ticket: Ticket) {
        let venue = *VENUES.choose(&mut self.rng).unwrap();
        let visitor = Actor::Visitor(ticket);

        match (self.chain.sale.state(&ticket).unwrap(), self.rng.random_range(0..10)) {
            (_, 0) => _ = self.try_submit(visitor, Command::Leave { ticket }),
            (TicketState::Waiting, 1..3) => self.chain.mark_away(ticket),
            (TicketState::Away, 1..4) => self.chain.sale.mark_returned(&[ticket]),
            (TicketState::Admitted, 2..) => self.chain.enter(ticket, venue),
            (TicketState::Inside, 5..) => self.try_to_buy(ticket),
            (TicketState::Admitted | TicketState::Inside, _) => self.try_to_decline(ticket, venue),
            _ => {}
        }
    }

    fn try_to_decline(&mut self, ticket: Ticket, venue: Option<&str>) {
        if self.try_submit(Actor::Visitor(ticket), Command::Decline { ticket }) {
            self.chain.state(venue);
            if self.rng.random_bool(0.8) {
                self.chain.mark_away(ticket);
            }
        }
    }

    fn try_to_buy(&mut self, ticket: Ticket) {
        let showing = ["evening", "evening", "s2", "s3"].choose(&mut self.rng).unwrap();
        let names = ["A1 A2 A3", "A4 A5"].choose(&mut self.rng).unwrap();
        let (hold, command) = self.chain.hold_command(ticket, showing, names);
        if !self.try_submit(Actor::Visitor(ticket), command) || self.rng.random_bool(0.2) {
            return;
        }

        let booking = BookingId(self.chain.sale.id());
        let payment_reference = PaymentReference::new(&hold.to_string()).unwrap();
        let seats = Some(seats(names));
        if self.try_submit(
            shop(),
            Command::Confirm { booking, hold, payment_reference, seats, paid: Default::default() },
        ) {
            self.bookings.push(booking);
        }
    }
}

fn without_metadata(log: &[StoredRecord]) -> Vec<StoredRecord> {
    let mut log = log.to_vec();
    log.iter_mut().for_each(|stored| set_venue(stored, None));
    rechain(&mut log);
    log
}

fn other_tables(source: &TableSource) -> Vec<(&'static str, Vec<Row>)> {
    let tables = source.tables().filter(|table| !VENUE_TABLES.contains(&table.name));
    tables.map(|table| (table.name, table.rows.collect())).collect()
}

/// Returns the report's JSON without the figures by venue and the chain's hash.
fn other_figures(log: &[StoredRecord]) -> Value {
    let mut json = report_json(log);
    json["venues"].take();
    json["waits"].take();
    json["chain"].take();
    json
}

fn column_sum(source: &TableSource, column: &str) -> i64 {
    exported(source, "venue_demand_v1", column).iter().map(|row| row[0].as_i64().unwrap()).sum()
}

/// Asserts that each visitor is in one part of one venue, and that each venue has the seats of its showings.
fn assert_venues_add_up(source: &TableSource, seed: u64) {
    let in_parts: i64 = PARTS.iter().map(|part| column_sum(source, part)).sum();
    assert_eq!([json!([in_parts])], *exported(source, "funnel_v1", "joined"), "seed {seed}");

    let showings = exported(source, "showings_v2", "venue cancelled capacity sold house_booked");
    for venue in exported(source, "venue_demand_v1", "venue seats seats_booked") {
        let there = showings.iter().filter(|showing| showing[0] == venue[0] && showing[1] == false);
        let sum = |column: usize| there.clone().map(|showing| showing[column].as_i64().unwrap()).sum::<i64>();
        assert_eq!(venue, json!([venue[0], sum(2), sum(3) + sum(4)]), "seed {seed}");
    }
}

#[test]
fn removing_all_metadata_changes_no_seat_place_total_or_verdict() {
    let mut seen_parts = BTreeSet::new();

    for seed in 0..seed_count(12, 300) {
        let stated = RandomSale::play(seed).chain.log();
        let plain = without_metadata(&stated);
        assert!(
            stated.iter().any(|stored| !stored.record.metadata().is_empty()),
            "seed {seed} must state venues"
        );
        assert_eq!(other_figures(&stated), other_figures(&plain), "seed {seed}");

        let [stated, plain] = [stated, plain].map(|log| table_source(&log));
        assert_eq!(other_tables(&stated), other_tables(&plain), "seed {seed}");
        assert_venues_add_up(&stated, seed);
        assert_venues_add_up(&plain, seed);

        let unaffected = |source| {
            let waiting = column_sum(source, "asked_to_wait");
            (waiting, exported(source, "venue_demand_v1", "venue seats seats_booked sold_out_at"))
        };
        assert_eq!(unaffected(&stated), unaffected(&plain), "seed {seed}");
        seen_parts.extend(PARTS.into_iter().filter(|part| column_sum(&stated, part) > 0));
    }

    assert_eq!(seen_parts, PARTS.into(), "the random sales must reach every part");
}

#[test]
fn explanations_and_the_export_agree_on_who_chose_to_wait() {
    for seed in 0..seed_count(2, 50) {
        let log = RandomSale::play(seed).chain.log();
        let source = table_source(&log);
        let fans = exported(&source, "visitor_venues_v1", "ticket asked_to_wait_at");

        for visitor in &source.history().visitors {
            let has_waited = fans.iter().any(|fan| fan[0] == visitor.ticket.to_string() && !fan[1].is_null());
            let [story, _] = explain_ticket(&log, &visitor.ticket);
            assert_eq!(story.contains("Chose to wait"), has_waited, "seed {seed}: {story}");
        }
    }
}

#[test]
fn changing_adding_or_removing_a_statement_breaks_the_hash_chain() {
    let mut chain = ChainSale::open(json!({}));
    chain.arrive(None);
    chain.arrive_and_wait(Some("Gangnam"));
    let log = chain.log();
    assert_eq!(violated_rules(&log).0, []);

    let stated = log.iter().rposition(|stored| !stored.record.metadata().is_empty()).unwrap();
    let unstated =
        log.iter().position(|stored| stored.record.event().unwrap().kind() == "VisitorEntered").unwrap();

    for (at, venue) in [(stated, Some("Jeju")), (stated, None), (unstated, Some("Jeju"))] {
        let mut forged = log.clone();
        set_venue(&mut forged[at], venue);
        assert_eq!(violated_rules(&forged).0, [Rule::Unchanged], "record {at} with {venue:?}");
    }
}
