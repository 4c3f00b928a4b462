//! Seats that are out of service, and standard prices.

use serde_json::{Value, json};
use usher_events::calendar::business_day_at;
use usher_events::ids::Ticket;
use usher_events::plan::Showing;
use usher_events::venues::{VenueAccess, showings_in};

use super::fixtures::*;
use super::programmes::*;
use super::{Command, Refusal, Request, Scenario, at, default_actor};
use crate::{Schedule, ShowingPatch};

fn broken(seat: &str) -> Value {
    json!({"out_of_service": [{"plan": "hall", "seats": [seat], "reason": "broken"}]})
}

fn repaired(seat: &str) -> Command {
    state(json!({"in_service": [{"plan": "hall", "seats": [seat]}]}))
}

fn block(showing: &str, seat: &str, reason: &str) -> Command {
    Command::BlockSeats { showing: showing_id(showing), seats: seats(&[seat]), reason: reason.to_owned() }
}

impl Scenario {
    /// The showings in which `seat` is blocked.
    fn blocking(&self, seat: &str) -> Vec<&str> {
        let inventory = &self.opening.inventory;
        let has_block = |showing: &&Showing| {
            let found = inventory.require_seats(&showing.showing, &seats(&[seat]));
            found.is_ok_and(|(at, seats)| inventory.is_blocked(at, seats[0]))
        };
        inventory.all_showings().filter(has_block).map(|showing| showing.showing.as_str()).collect()
    }
}

#[test]
fn a_broken_seat_is_blocked_in_its_halls_upcoming_showings_only() {
    let at_jeju = Showing { venue: Some("Jeju".to_owned()), ..film("jeju", 4) };
    let showings = [film("over", 0), film("next", 4), in_plan("annex", film("annex", 4)), at_jeju];
    let mut sale = published(week(showings)).at(at(86_400 + 7_200));
    let fact = json!({"out_of_service": [{"plan": "hall", "venue": "gangnam", "seats": ["A1"], "reason": "broken"}]});

    sale.when(state(broken("A1"))).then_invalid("out_of_service[0].venue");
    sale.staff(state(fact.clone()));

    assert_eq!(sale.blocking("A1"), ["next"]);
    sale.when(state(fact)).then_already_applied();
}

#[test]
fn a_broken_seat_is_blocked_whenever_it_becomes_free() {
    let mut sale = published(week([film("held", 0), film("cancelled", 2), film("reset", 4)]));
    let cancelled = |cancelled| ShowingPatch { cancelled: Some(cancelled), ..ShowingPatch::default() };
    sale.execute(house_hold(1, "held", &["A1"]));
    sale.staff(change("cancelled", cancelled(true)));
    sale.staff(state(broken("A1")));
    assert_eq!(sale.blocking("A1"), ["reset"]);

    sale.staff(release(1, Ticket::HOUSE));
    sale.staff(change("cancelled", cancelled(false)));
    sale.staff(change("reset", ShowingPatch { plan: Some(plan_name("front")), ..ShowingPatch::default() }));
    sale.staff(add(film("added", 6)));
    assert_eq!(sale.blocking("A1"), ["held", "cancelled", "reset", "added"]);
}

#[test]
fn a_broken_seat_is_blocked_in_a_showing_that_a_new_policy_puts_on_sale_again() {
    let without_end = Showing { ends_at: None, ..film("running", 0) };
    let mut sale = published(Schedule { closes_at: at(200_000), ..week([without_end]) }).at(at(86_400 + 60));
    sale.staff(change_policy(json!({"sold_until_s": 0})));
    sale.staff(state(broken("A1")));
    assert!(sale.blocking("A1").is_empty(), "the showing must count as over");

    sale.staff(change_policy(json!({"sold_until_s": 1_800})));
    assert_eq!(sale.blocking("A1"), ["running"]);
}

#[test]
fn a_broken_seat_is_found_by_its_label_in_a_plan_with_other_ids() {
    let mut schedule = week([film("old", 0), in_plan("redrawn", film("new", 2))]);
    let plan = |id: &str| {
        let seats =
            json!([{"seat_guid": id, "seat_number": "7"}, {"seat_guid": "other", "seat_number": "8"}]);
        let zones = json!([{"rows": [{"row_number": "G", "seats": seats}]}]);
        serde_json::from_value(json!({"seating": {"name": "Hall", "zones": zones}})).unwrap()
    };
    schedule.plans.extend([(plan_name("hall"), plan("G7")), (plan_name("redrawn"), plan("f3a9"))]);

    let sale = published(Schedule { halls: serde_json::from_value(broken("G7")).unwrap(), ..schedule });
    assert_eq!(
        [sale.blocking("G7"), sale.blocking("f3a9"), sale.blocking("other")],
        [vec!["old"], vec!["new"], vec![]]
    );
}

#[test]
fn an_opening_inherits_a_broken_seat_with_its_first_showing_in_that_hall() {
    let mut earlier = published(week([film("earlier", 0)]));
    earlier.staff(state(broken("A1")));
    let mut later = published(week([in_plan("annex", film("annex", 0))]));
    let add_and_inherit = |later: &mut Scenario, showing| {
        let event = later.when(add(showing)).then_accepted();
        let found = earlier.findings_for(later, &event);
        later.apply_event(event);
        later.opening.seats_to_inherit(&found).map(|command| later.staff(command))
    };

    add_and_inherit(&mut later, film("first", 4));
    assert_eq!(later.blocking("A1"), ["first"]);

    later.staff(repaired("A1"));
    assert_eq!(add_and_inherit(&mut later, film("second", 8)), None);
}

#[test]
fn an_unsold_showing_gets_no_plan_that_would_free_a_seat_which_staff_have_blocked() {
    let mut sale = published(week([film("school", 0)]));
    let to_plan =
        |plan| change("school", ShowingPatch { plan: Some(plan_name(plan)), ..ShowingPatch::default() });
    sale.staff(block("school", "A1", "a school"));

    sale.when(to_plan("front")).then_invalid("plan");
    sale.when(to_plan("annex")).then_invalid("plan");
    sale.when(to_plan("back")).then_accepted();

    sale.staff(Command::UnblockSeats { showing: showing_id("school"), seats: seats(&["A1"]) });
    sale.when(to_plan("front")).then_accepted();
}

#[test]
fn a_repair_frees_the_seat_except_where_it_is_blocked_for_another_reason() {
    let showings = [film("plain", 0), film("school", 2), film("crew", 4), in_plan("back", film("stage", 6))];
    let mut sale = published(week(showings));
    sale.staff(block("school", "A1", "a school"));
    sale.staff(state(broken("A1")));
    sale.staff(block("crew", "A1", "the crew"));

    let free = Command::UnblockSeats { showing: showing_id("plain"), seats: seats(&["A1"]) };
    sale.when(free).then_refused(Refusal::OutOfService { seat: seats(&["A1"]).remove(0) });

    sale.staff(repaired("A1"));
    assert_eq!(sale.blocking("A1"), ["school", "crew", "stage"]);
    sale.when(repaired("A1")).then_already_applied();

    sale.staff(block("plain", "A1", "broken"));
    assert!(sale.blocking("A1").contains(&"plain"), "the repair must not end a later block");
}

#[test]
fn a_plans_own_block_ends_only_on_request_and_also_in_later_showings() {
    let mut sale = published(week([film("first", 0), in_plan("front", film("other-plan", 2))]));
    sale.when(repaired("B4")).then_already_applied();

    sale.staff(state(json!({"in_service": [{"plan": "hall", "seats": ["B4"], "unblock_plan": true}]})));
    sale.staff(add(film("added", 4)));
    assert_eq!(sale.blocking("B4"), ["other-plan"]);
}

#[test]
fn a_venues_key_states_only_its_own_broken_seats_in_a_national_opening() {
    let sale =
        published(week([film("gangnam", 0), Showing { venue: Some("Jeju".to_owned()), ..film("jeju", 0) }]));
    let by_jeju = |facts: Value| {
        let command = state(facts);
        let venues = VenueAccess::Only(["jeju".to_owned()].into());
        sale.decide(Request { venues, ..sale.request(default_actor(&command), command) })
    };
    let broken_at = |venue| json!({"out_of_service": [{"plan": "hall", "venue": venue, "seats": ["A1"], "reason": "broken"}]});

    by_jeju(broken_at("Jeju")).then_accepted();
    by_jeju(broken_at("Gangnam")).then_refused(Refusal::OtherVenue);
    by_jeju(json!({"standard_prices": [{"plan": "hall", "venue": "Jeju", "prices": {}}]}))
        .then_refused(Refusal::OtherVenue);
}

#[test]
fn a_new_showing_without_prices_gets_the_standard_of_its_day() {
    let prices = |amount: u64| json!({"seat_prices": {"A1": {"amount": amount, "currency": "KRW"}}});
    let mut schedule = week([film("existing", 0)]);
    schedule.plans.insert(plan_name("hall"), usher_testing::halls::one_row_plan(&["A1".to_owned()]));
    let mut sale = published(schedule);

    let rise_day = business_day_at(film("any", 48).starts_at, None).to_string();
    sale.staff(state(
        json!({"standard_prices": [{"plan": "hall", "prices": prices(16_000), "from": rise_day}]}),
    ));
    sale.staff(state(json!({"standard_prices": [{"plan": "hall", "prices": prices(15_000)}]})));

    let prices_of = |showing| json!(showings_in(&sale.when(add(showing)).then_accepted())[0].prices);
    let gala = Showing { prices: serde_json::from_value(prices(50_000)).unwrap(), ..film("gala", 48) };
    assert_eq!(prices_of(film("before", 4)), prices(15_000));
    assert_eq!(prices_of(film("after", 48)), prices(16_000));
    assert_eq!(prices_of(gala), prices(50_000));
    assert_eq!(prices_of(in_plan("annex", film("annex", 48))), json!({}));
}

#[test]
fn a_closed_opening_that_is_over_hears_of_a_repair_but_not_of_a_broken_seat() {
    let mut last_week = published(week([film("over", 0)]));
    last_week.staff(state(broken("A1")));
    last_week.staff(Command::Close);
    let mut this_week = published(week([film("next", 48)]));
    this_week.staff(state(broken("A1")));

    let mut passed_on = |command| {
        let facts = this_week.staff(command).hall_facts().unwrap().clone();
        let claim = this_week.opening.seat_claim(&facts).unwrap().unwrap();
        json!(last_week.opening.facts_from(&claim, &VenueAccess::All, at(2 * 86_400)))
    };
    assert_eq!(passed_on(state(broken("A2"))), json!({}));
    assert_eq!(
        passed_on(repaired("A1")),
        json!({"in_service": [{"plan": "hall", "venue": "Gangnam", "seats": ["A1"]}]})
    );
}
