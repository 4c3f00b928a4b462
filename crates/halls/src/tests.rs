//! Tests of what an opening's history says about its halls.

use std::collections::BTreeMap;

use serde_json::{Value, from_value, json};
use usher_events::event::{Event, PlanAdded, ShowingAdded, ShowingChanged};
use usher_events::ids::{SeatId, ShowingId};
use usher_events::plan::{Plan, Showing};
use usher_events::prices::Prices;
use usher_events::states::SeatState;
use usher_events::time::Timestamp;

use crate::BlockScope::{LastShowing, Lasting, Layout, OneShowing, Released};
use crate::*;

const DAY_MS: i64 = 86_400_000;

fn euros(amount: u64) -> Prices {
    from_value(json!({"category_prices": {"All": {"amount": amount, "currency": "EUR"}}})).unwrap()
}

fn plan(hall: &str, seat: &str, price: u64) -> Plan {
    let row =
        json!({"row_number": "A", "seats": [{"seat_guid": seat, "seat_number": "1", "category": "All"}]});
    from_value(json!({"seating": {"name": hall, "zones": [{"rows": [row]}]}, "details": euros(price)}))
        .unwrap()
}

fn record(plan: &str, revision: u32, prices: Prices) -> HallRecord {
    let place = json!({"plan": plan, "hall": "Hall 1", "venue": "Star", "time_zone": "America/Vancouver"});
    HallRecord { place: from_value(place).unwrap(), revision, prices }
}

/// An opening with a showing on each day, in a hall whose plan says 15.
struct Season {
    plans: BTreeMap<String, Plan>,
    showings: Vec<Showing>,
    history: HallHistory,
    /// Each state of the only seat, with its showing and its start.
    sales: Vec<(String, Timestamp, SeatState)>,
    now: Timestamp,
}

impl Season {
    fn published(prices: &[u64]) -> Self {
        let plans = [("hall".to_owned(), plan("Hall 1", "A1", 15))].into();
        let mut season = Self {
            plans,
            showings: Vec::new(),
            history: HallHistory::default(),
            sales: Vec::new(),
            now: Timestamp(0),
        };
        prices.iter().for_each(|price| season.add(*price));
        season.history.steps.clear();
        season
    }

    fn apply(&mut self, event: impl Into<Event>) {
        let former =
            |id: &_| self.showings.iter().find(|it| it.showing == *id).map(|it| (&it.prices, it.cancelled));
        self.history.steps.extend(HallStep::from_event(&event.into(), former));
        self.now.0 += 1;
    }

    fn add(&mut self, price: u64) {
        let day = self.showings.len() as i64;
        let showing = json!({
            "showing": format!("day-{day}"), "title": "Dune", "starts_at": (day + 1) * DAY_MS, "plan": "hall",
            "venue": "Star", "prices": euros(price),
        });
        let showing: Showing = from_value(showing).unwrap();
        self.apply(ShowingAdded { at: self.now, showing: showing.clone() });
        self.showings.push(showing);
    }

    fn change(&mut self, day: usize, showing: Showing) {
        self.apply(ShowingChanged { at: self.now, showing: showing.clone() });
        self.showings[day] = showing;
    }

    fn reprice(&mut self, days: &[usize], price: u64) {
        for &day in days {
            self.change(day, Showing { prices: euros(price), ..self.showings[day].clone() });
        }
    }

    fn record(&mut self, record: HallRecord) {
        let plan: Plan = from_value(record.encode()).unwrap();
        self.apply(PlanAdded { at: self.now, name: record.plan_name().parse().unwrap(), plan: plan.clone() });
        self.plans.insert(record.plan_name(), plan);
    }

    fn state(&mut self, days: &[usize], reason: Option<&str>) {
        for &day in days {
            let showing = self.showings[day].showing.clone();
            let seats = vec!["A1".parse().unwrap()];
            self.history.statements.push(SeatStatement {
                showing,
                seats,
                at: self.now,
                reason: reason.map(Into::into),
            });
            self.now.0 += 1;
        }
    }

    fn sell(&mut self, day: usize, state: SeatState) {
        self.sales.push((format!("day-{day}"), self.now, state));
        self.now.0 += 1;
    }

    fn wait_until_after(&mut self, day: usize) {
        self.now = self.showings[day].starts_at;
    }

    fn halls(&self) -> Vec<StatedHall> {
        let seat_states = |showing: &ShowingId, _: &SeatId| {
            let own = self.sales.iter().filter(|(id, ..)| id == showing.as_str());
            own.map(|(_, since, state)| (*since, *state)).collect()
        };
        stated_halls_with_sales(&self.plans, &self.showings, &self.history, &seat_states, self.now)
    }

    fn standards(&self) -> Vec<u64> {
        self.halls().iter().map(|hall| hall.standard.prices.category_prices["All"].amount).collect()
    }

    fn scope(&self) -> Option<BlockScope> {
        self.halls()[0].blocks.first().map(|block| block.scope)
    }
}

#[test]
fn a_record_is_a_valid_plan_and_keeps_its_encoding() {
    let mut prices = euros(16);
    prices.seat_prices.insert("A1".parse().unwrap(), prices.category_prices["All"].clone());
    let record = record("hall", 2, prices);
    let encoded: Plan = from_value(record.encode()).unwrap();

    encoded.check().unwrap();
    assert_eq!(record.plan_name(), "usher-hall-fe5f97663924bb3b-2");
    assert_eq!(serde_json::from_str::<Value>(&encoded.seating.zones[0].name).unwrap()["venue"], "Star");
    assert_eq!(HallRecord::decode(&record.plan_name(), &encoded), Some(record.clone()));
    assert_eq!(HallRecord::decode(&record.plan_name(), &plan("Usher Hall", "A1", 15)), None);
}

#[test]
fn a_band_never_becomes_the_standard_even_if_only_its_showings_remain_and_are_repriced() {
    let mut season = Season::published(&[15, 40]);
    season.add(40);
    season.wait_until_after(0);
    season.reprice(&[1, 2], 45);
    assert_eq!(season.standards(), [15]);
}

#[test]
fn a_one_off_price_does_not_become_the_standard_when_the_other_showings_pass_or_are_cancelled() {
    let mut season = Season::published(&[15; 3]);
    season.reprice(&[1, 2], 0);
    season.change(0, Showing { cancelled: true, ..season.showings[0].clone() });
    season.wait_until_after(0);
    assert_eq!(season.standards(), [15]);
}

#[test]
fn a_price_for_the_last_showing_and_a_promotion_that_was_undone_leave_the_plans_standard() {
    let mut season = Season::published(&[15, 15]);
    season.reprice(&[0, 1], 5);
    season.reprice(&[0, 1], 15);
    season.wait_until_after(0);
    season.reprice(&[1], 0);
    assert_eq!(season.halls()[0].standard, Standard::of_plan(euros(15)));
}

#[test]
fn a_showing_that_went_from_a_band_to_the_standard_keeps_the_standard_in_use() {
    let mut season = Season::published(&[40, 15]);
    season.reprice(&[0], 15);
    season.reprice(&[1], 9);
    assert_eq!(season.standards(), [15]);
}

#[test]
fn repricing_all_upcoming_showings_sets_the_standard_until_a_record_states_one() {
    let mut season = Season::published(&[15, 15, 15, 9]);
    season.wait_until_after(0);
    season.reprice(&[1, 2], 16);
    assert_eq!(season.standards(), [15]);

    season.reprice(&[3], 10);
    season.add(40);
    season.reprice(&[2], 0);
    assert_eq!(season.standards(), [16]);
    assert_eq!(season.halls()[0].standard.source, StandardSource::Repricing);

    season.record(record("hall", 1, euros(15)));
    assert_eq!(season.standards(), [15]);
}

#[test]
fn the_highest_revision_applies_to_the_halls_layouts_with_the_same_prices_and_only_at_its_venue() {
    let mut season = Season::published(&[15; 4]);
    for (day, name, price) in [(1, "larger", 15), (2, "standing", 50)] {
        season.plans.insert(name.to_owned(), plan("Screen 1", "A1", price));
        season.showings[day].plan = name.parse().unwrap();
    }
    season.showings[3].venue = Some("Sun".to_owned());
    season.record(record("hall", 9, euros(16)));
    season.record(record("hall", 10, euros(17)));
    assert_eq!(season.standards(), [17, 17, 50, 15]);
}

#[test]
fn a_record_follows_its_showings_to_a_renamed_venue() {
    let mut season = Season::published(&[15]);
    season.record(record("hall", 1, euros(16)));
    season.showings[0].venue = Some("Star Cinema".to_owned());
    assert_eq!(season.standards(), [16]);
}

#[test]
fn a_hall_without_showings_is_listed_at_its_recorded_place_but_a_replaced_layout_is_not() {
    let mut season = Season::published(&[]);
    season.plans.insert("replaced".to_owned(), plan("Hall 1", "A1", 15));
    season.record(record("hall", 0, Prices::default()));
    let places =
        Vec::from_iter(season.halls().into_iter().map(|it| json!([it.plan, it.venue, it.time_zone])));
    assert_eq!(places, [json!(["hall", "Star", "America/Vancouver"])]);
}

#[test]
fn a_showing_that_is_added_after_a_block_lacks_it_and_does_not_release_it() {
    for (days, scope) in [(&[1, 2][..], Lasting), (&[2], LastShowing), (&[1], OneShowing)] {
        let mut season = Season::published(&[15; 3]);
        season.state(days, Some("broken"));
        season.add(15);
        assert_eq!(season.scope(), Some(scope));
        assert_eq!(season.halls()[0].blocks[0].missing_in, ["day-3"]);

        season.wait_until_after(3);
        assert_eq!(season.scope(), Some(scope).filter(|it| *it == Lasting));
    }
}

#[test]
fn blocks_for_two_groups_stay_single_and_are_forgotten_once_the_seat_has_been_on_sale_again() {
    let mut season = Season::published(&[15; 5]);
    season.state(&[0], Some("school"));
    season.state(&[2], Some("stage greeting"));
    let blocks = |season: &Season| {
        let blocks = season.halls().remove(0).blocks.into_iter();
        Value::from_iter(blocks.map(|it| json!([it.scope, it.reason, it.showing])))
    };

    let greeting = json!(["one-showing", "stage greeting", "day-2"]);
    assert_eq!(blocks(&season), json!([["one-showing", "school", "day-0"], greeting]));
    season.wait_until_after(1);
    assert_eq!(blocks(&season), json!([greeting]));
    season.wait_until_after(3);
    assert_eq!(blocks(&season), json!([]));
}

#[test]
fn a_block_reaches_the_end_past_a_showing_only_if_the_seat_was_taken_there_at_that_moment() {
    use SeatState::{Booked, Free, Held};
    for (before, after, scope) in [
        (&[Held][..], &[Free][..], Lasting),
        (&[Held, Booked], &[], Lasting),
        (&[Held, Free], &[], OneShowing),
        (&[], &[Held, Booked], OneShowing),
    ] {
        let mut season = Season::published(&[15; 3]);
        before.iter().for_each(|state| season.sell(2, *state));
        season.state(&[0, 1], Some("broken"));
        after.iter().for_each(|state| season.sell(2, *state));
        assert_eq!(season.scope(), Some(scope), "{before:?} before the block, {after:?} after it");
    }
}

#[test]
fn a_single_block_before_a_sold_last_showing_outlasts_that_showing() {
    let mut season = Season::published(&[15; 2]);
    season.sell(1, SeatState::Booked);
    season.state(&[0], Some("broken"));
    season.wait_until_after(1);
    assert_eq!(season.scope(), Some(LastShowing));
}

#[test]
fn a_block_reaches_the_end_past_showings_that_are_cancelled_or_lack_the_seat() {
    let mut season = Season::published(&[15; 4]);
    let mut without_seat = plan("Hall 1", "B1", 15);
    without_seat.seating.zones[0].name = "Balcony".to_owned();
    season.plans.insert("other".to_owned(), without_seat);
    season.showings[2].plan = "other".parse().unwrap();
    season.state(&[0, 1], Some("broken"));
    assert_eq!(season.scope(), Some(OneShowing));

    season.change(3, Showing { cancelled: true, ..season.showings[3].clone() });
    assert_eq!(season.scope(), Some(Lasting));
}

#[test]
fn a_release_ends_a_block_if_it_covers_the_last_showings_and_is_no_single_exception() {
    for (today, released, is_ended) in [
        (0, &[1, 2, 3, 4][..], true),
        (3, &[4], true),
        (0, &[3, 4], true),
        (0, &[4], false),
        (0, &[1, 2], false),
    ] {
        let mut by_staff = Season::published(&[15; 5]);
        by_staff.state(&[0, 1, 2, 3, 4], Some("broken"));
        let mut in_plan = Season::published(&[15; 5]);
        in_plan.plans.get_mut("hall").unwrap().details.blocked.insert("A1".parse().unwrap(), "broken".into());

        let scopes = [by_staff, in_plan].map(|mut season| {
            season.wait_until_after(today);
            season.state(released, None);
            season.add(15);
            season.scope()
        });
        let expected = if is_ended { [None, Some(Released)] } else { [Some(Lasting), Some(Layout)] };
        assert_eq!(scopes, expected, "after day {today}, released on {released:?}");
    }
}

#[test]
fn a_seat_that_breaks_again_is_blocked_also_in_a_layout_with_other_ids() {
    let mut season = Season::published(&[15; 5]);
    season.state(&[0, 1, 2, 3], Some("broken"));
    season.state(&[0, 1, 2, 3], None);
    season.state(&[2, 3, 4], Some("broken again"));
    season.plans.insert("redrawn".to_owned(), plan("Hall 1", "f81d", 15));
    season.showings[1].plan = "redrawn".parse().unwrap();

    let block = &season.halls()[1].blocks[0];
    assert_eq!(
        (block.scope, &*block.reason, block.seats[0].seat.as_str()),
        (Lasting, "broken again", "f81d")
    );
}

#[test]
fn the_case_of_a_label_only_counts_where_it_tells_seats_apart() {
    let rows = [("A", "upper"), ("a", "lower"), ("B", "back")].map(|(row, seat)| {
        json!({"row_number": row, "seats": [{"seat_guid": seat, "seat_number": "1", "category": "All"}]})
    });
    let seating = json!({"name": "Hall 1", "zones": [{"name": "Stalls", "rows": rows}]});
    let plan: Plan = from_value(json!({"seating": seating, "details": euros(15)})).unwrap();
    let labels = SeatLabels::new(&plan);
    let find = |label: &str| {
        let other = BlockedSeat { seat: "other-id".parse().unwrap(), label: label.to_owned() };
        labels.find(&other).map(|seat| seat.as_str())
    };

    assert_eq!(find("STALLS b1"), Some("back"));
    assert_eq!(find("Stalls A1"), Some("upper"));
    assert_eq!(find("Stalls a1"), Some("lower"));
    assert_eq!(find("Balcony B1"), None);
}
