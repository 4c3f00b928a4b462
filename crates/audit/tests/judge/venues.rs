//! Tests of a sale at several venues, in which visitors state their venue and wait for it.

mod calls;
mod metadata;
mod report;
mod why;

use serde_json::{Value, json};
use usher_audit::tables::{Cell, TableSource};
use usher_audit::validation::{LogValidator, RecordClass};
use usher_events::ids::{Actor, BookingId, Hash, HoldId, Ticket};
use usher_events::metadata::Metadata;
use usher_log::record::StoredRecord;
use usher_log::record::described::described_value;
use usher_opening::{Command, Joiner, Pseudonyms, ShowingPatch};
use usher_testing::simulated_sale::{OPENS_AT, ScriptedSale, evening_showing, rechain, seats, shop, staff};

use crate::steps::Steps;

const ALL_SEATS: &str = "A1 A2 A3 A4 A5";

/// A sale of Dune with five seats each in Gangnam (`evening`), Hongdae (`s2`) and Jeju (`s3`).
struct ChainSale {
    sale: ScriptedSale,
    joins: u8,
}

impl ChainSale {
    fn open(mut policy: Value) -> Self {
        policy["only_while_seats_last"] = true.into();
        policy["join"] = "claim".into();
        policy["max_seats"] = 5.into();
        let mut chain = Self { sale: ScriptedSale::open(policy), joins: 0 };

        let patch = ShowingPatch {
            title: Some("Dune".to_owned()),
            venue: Some(Some("Gangnam".to_owned())),
            ..ShowingPatch::default()
        };
        chain.sale.submit(
            staff(),
            Command::ChangeShowing { showing: evening_showing(), patch, only_if_unsold: false },
        );
        chain.add_showing("s2", "Hongdae");
        chain.add_showing("s3", "Jeju");
        chain
    }

    /// Opens the sale, and sells all seats in Gangnam to one visitor. Also returns that booking.
    fn with_gangnam_sold_out(policy: Value) -> (Self, BookingId) {
        let mut chain = Self::open(policy);
        let buyer = chain.arrive(Some("Gangnam"));
        let booking = chain.buy(buyer, "evening", ALL_SEATS);
        (chain, booking)
    }

    fn add_showing(&mut self, id: &str, venue: &str) {
        // A hall has one showing at a time, so each starts later than those before it.
        let earlier = self.sale.log.iter().filter(|it| it.record.event().unwrap().kind() == "ShowingAdded");
        let starts_at = OPENS_AT.0 + 172_800_000 + earlier.count() as i64;
        let showing =
            json!({"showing": id, "title": "Dune", "venue": venue, "starts_at": starts_at, "plan": "hall-1"});
        self.sale.submit(
            staff(),
            Command::AddShowing { showing: serde_json::from_value(showing).unwrap(), start_offset_s: 0 },
        );
    }

    /// Changes Gangnam's only showing.
    fn change_gangnam(&mut self, patch: ShowingPatch) {
        self.sale.submit(
            staff(),
            Command::ChangeShowing { showing: evening_showing(), patch, only_if_unsold: false },
        );
    }

    /// Adds a statement to the last record.
    fn state(&mut self, venue: Option<&str>) {
        set_venue(self.sale.log.last_mut().unwrap(), venue);
    }

    fn log(&self) -> Vec<StoredRecord> {
        let mut log = self.sale.log.clone();
        rechain(&mut log);
        log
    }

    /// Returns a command that joins with a new queue ticket as `person`, and that queue ticket.
    fn join_command(&mut self, person: u8) -> (Ticket, Command) {
        self.joins += 1;
        let ticket = Ticket::from_secret(&[self.joins; 32]);
        let pseudonyms = Pseudonyms { subject: Some(Hash([person; 32])), source: None };

        (
            ticket,
            Command::Join {
                ticket,
                joiner: Joiner { groups: Some(Vec::new()), pseudonyms: Some(pseudonyms) },
            },
        )
    }

    /// Joins as `person`, and then advances the clock by one second.
    fn join_as(&mut self, person: u8) -> Ticket {
        let (ticket, join) = self.join_command(person);
        self.sale.submit(Actor::Visitor(ticket), join);
        self.sale.wait(1);
        ticket
    }

    /// Joins as the next person, counted from 1, and enters a second later.
    fn arrive(&mut self, venue: Option<&str>) -> Ticket {
        let ticket = self.join_as(self.joins + 1);
        self.enter(ticket, venue);
        ticket
    }

    fn enter(&mut self, ticket: Ticket, venue: Option<&str>) {
        self.sale.enter(ticket);
        self.state(venue);
    }

    fn hold_command(&mut self, ticket: Ticket, showing: &str, names: &str) -> (HoldId, Command) {
        let hold = HoldId(self.sale.id());
        let showing = showing.parse().unwrap();
        let ticket_types = Default::default();

        (hold, Command::Hold { hold, ticket, showing, seats: seats(names), wheelchair: false, ticket_types })
    }

    fn buy(&mut self, ticket: Ticket, showing: &str, names: &str) -> BookingId {
        let (hold, command) = self.hold_command(ticket, showing, names);
        self.sale.submit(Actor::Visitor(ticket), command);
        self.sale.pay(hold, &hold.to_string())
    }

    fn return_seat(&mut self, booking: BookingId, seat: &str) {
        self.sale.submit(shop(), Command::Cancel { booking, seat: seats(seat).pop(), as_visitor: false });
    }

    fn decline(&mut self, ticket: Ticket) {
        self.sale.submit(Actor::Visitor(ticket), Command::Decline { ticket });
    }

    fn mark_away(&mut self, ticket: Ticket) {
        let indexes = Vec::from_iter(self.sale.opening.queue().index_of(&ticket));
        self.sale.submit(Actor::Timer("go-away"), Command::GoAway { indexes });
    }

    /// Appends the two records that 0.9.0 wrote for a choice to wait.
    fn wait_for(&mut self, ticket: Ticket, venue: Option<&str>) {
        self.decline(ticket);
        self.state(venue);
        self.mark_away(ticket);
    }

    /// A new visitor enters, and chooses to wait.
    fn arrive_and_wait(&mut self, venue: Option<&str>) -> Ticket {
        let ticket = self.arrive(venue);
        self.wait_for(ticket, venue);
        ticket
    }

    /// Returns to the queue, and enters a second later.
    fn come_back(&mut self, ticket: Ticket, venue: Option<&str>) {
        self.sale.mark_returned(&[ticket]);
        self.sale.wait(1);
        self.enter(ticket, venue);
    }
}

/// Replaces a record's metadata, and leaves its hash as it is.
fn set_venue(stored: &mut StoredRecord, venue: Option<&str>) {
    let metadata = Metadata::from_members(venue.map(|venue| ("venue", venue)));
    stored.record.value = described_value(stored.record.event().unwrap(), &metadata).unwrap();
}

fn table_source(log: &[StoredRecord]) -> TableSource {
    let mut validator = LogValidator::new(None, Vec::new());
    let mut source = TableSource::default();
    for stored in log {
        if let RecordClass::Counted(record) = validator.validate(0, stored).unwrap() {
            source.apply(&record);
        }
    }
    source
}

/// Returns the named columns of an exported table, with a JSON array for each row. Times are seconds after the opening.
fn exported(source: &TableSource, table: &str, columns: &str) -> Vec<Value> {
    let table = source.tables().find(|it| it.name == table).unwrap();
    let index = |name| table.columns.iter().position(|(column, _)| *column == name).unwrap();
    let indexes = Vec::from_iter(columns.split(' ').map(index));

    let value = |cell: &Cell| match cell {
        Cell::None => Value::Null,
        Cell::Yes(flag) => json!(flag),
        Cell::Whole(number) => json!(number),
        Cell::Text(text) => json!(text),
        Cell::Time(at) => json!(at.ms_since(OPENS_AT) / 1_000),
        Cell::Decimal(_) | Cell::List(_) => panic!("the tests read no column with {cell:?}"),
    };
    table.rows.map(|row| indexes.iter().map(|at| value(&row[*at])).collect()).collect()
}

/// Gangnam sells out. Two visitors wait for it, one of them after coming for Jeju, and one waits without saying for what.
/// Of three others who came for Gangnam, one books in Jeju, one leaves, and one is still choosing.
fn sale_with_every_outcome() -> ChainSale {
    let (mut chain, _) = ChainSale::with_gangnam_sold_out(json!({}));
    chain.arrive_and_wait(Some("Gangnam"));

    let undecided = chain.arrive(Some("Jeju"));
    chain.wait_for(undecided, Some("Gangnam"));
    chain.arrive_and_wait(None);

    let traveller = chain.arrive(Some("Gangnam"));
    chain.buy(traveller, "s3", "A1 A2");

    let ticket = chain.arrive(Some("Gangnam"));
    chain.sale.submit(Actor::Visitor(ticket), Command::Leave { ticket });

    chain.arrive(Some("Gangnam"));
    chain.arrive(None);
    chain
}

#[test]
fn the_export_has_each_venues_seats_and_the_five_parts_of_its_fans() {
    let source = table_source(&sale_with_every_outcome().log());
    let columns = "venue seats seats_booked sold_out_at fans booked_there booked_elsewhere asked_to_wait queuing left_queue";

    assert_eq!(
        exported(&source, "venue_demand_v1", columns),
        [
            json!([null, 0, 0, null, 2, 0, 0, 1, 1, 0]),
            json!(["Gangnam", 5, 5, 2, 6, 1, 1, 2, 1, 1]),
            json!(["Hongdae", 5, 0, null, 0, 0, 0, 0, 0, 0]),
            json!(["Jeju", 5, 2, null, 0, 0, 0, 0, 0, 0]),
        ]
    );
}

#[test]
fn the_export_lists_only_visitors_who_stated_a_venue_or_chose_to_wait() {
    let source = table_source(&sale_with_every_outcome().log());

    assert_eq!(
        exported(&source, "visitor_venues_v1", "venue outcome asked_to_wait_at"),
        [
            json!(["Gangnam", "booked_there", null]),
            json!(["Gangnam", "asked_to_wait", 3]),
            json!(["Gangnam", "asked_to_wait", 4]),
            json!([null, "asked_to_wait", 5]),
            json!(["Gangnam", "booked_elsewhere", null]),
            json!(["Gangnam", "left_queue", null]),
            json!(["Gangnam", "queuing", null]),
        ]
    );
    assert_eq!(
        exported(&source, "visitor_venues_v1", "ticket"),
        exported(&source, "visitors_v1", "ticket")[..7]
    );
}
