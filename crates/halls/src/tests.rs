//! What stated facts say about an opening's halls.

pub(crate) mod season;

use serde_json::{Value, from_value, json};
use usher_events::time::Timestamp;

use self::season::{Season, euros, plan};
use crate::{HallHistory, StandardSource, stated_halls};

/// Three showings in Star's hall 1, and no history from an earlier release.
fn new_opening() -> Season {
    let mut season = Season::published(&[]);
    season.upgrade();
    (0..3).for_each(|_| season.add(15));
    season
}

fn broken(plan: &str, seat: &str) -> Value {
    json!({"out_of_service": [{"plan": plan, "venue": "Star", "seats": [seat], "reason": "broken"}]})
}

fn priced(amount: u64, from: &str) -> Value {
    json!({"standard_prices": [{"plan": "hall", "venue": "Star", "prices": euros(amount), "from": from}]})
}

/// Each hall's blocks, as their scope and first seat.
fn blocks(season: &Season) -> Value {
    let of_hall = |hall: crate::StatedHall| {
        Value::from_iter(hall.blocks.iter().map(|it| json!([it.scope, it.seats[0].seat])))
    };
    season.halls().into_iter().map(of_hall).collect()
}

fn later(season: &Season) -> Value {
    let changes = season.halls().remove(0).standard.later.into_iter();
    changes.map(|it| json!([it.from, it.prices.category_prices["All"].amount])).collect()
}

#[test]
fn a_seat_is_out_of_service_in_each_plan_of_its_hall_but_not_at_another_venue() {
    let mut season = new_opening();
    season.plans.insert("redrawn".to_owned(), plan("Screen 1", "f81d", 15));
    season.showings[1].plan = "redrawn".parse().unwrap();
    season.showings[2].venue = Some("Sun".to_owned());

    season.state_facts(broken("hall", "A1"));
    assert_eq!(blocks(&season), json!([[["lasting", "A1"]], [["lasting", "f81d"]], []]));

    season.state_facts(json!({"in_service": [{"plan": "redrawn", "venue": "Star", "seats": ["f81d"]}]}));
    assert_eq!(blocks(&season), json!([[], [], []]));
}

#[test]
fn a_plans_block_ends_only_if_staff_say_so() {
    let mut season = new_opening();
    season.plans.get_mut("hall").unwrap().details.blocked.insert("A1".parse().unwrap(), "camera".into());
    let repaired = |unblock_plan: bool| json!({"in_service": [{"plan": "hall", "venue": "Star", "seats": ["A1"], "unblock_plan": unblock_plan}]});

    season.block(&[0, 1, 2], None);
    season.state_facts(broken("hall", "A1"));
    season.state_facts(repaired(false));
    assert_eq!(blocks(&season), json!([[["layout", "A1"]]]));

    season.state_facts(repaired(true));
    season.state_facts(broken("hall", "A1"));
    assert_eq!(blocks(&season), json!([[["lasting", "A1"], ["released", "A1"]]]));
}

#[test]
fn stated_prices_become_the_standard_on_their_day() {
    let mut season = new_opening();
    season.state_facts(priced(18, "1970-01-09"));
    season.state_facts(priced(16, "1970-01-02"));
    assert_eq!(
        (season.standards(), later(&season)),
        (vec![15], json!([["1970-01-02", 16], ["1970-01-09", 18]]))
    );

    season.wait_until_after(1);
    assert_eq!((season.standards(), later(&season)), (vec![16], json!([["1970-01-09", 18]])));
    assert_eq!(season.halls()[0].standard.source, StandardSource::Change);
}

#[test]
fn a_coming_change_is_corrected_or_withdrawn_by_stating_its_day_again() {
    let mut season = new_opening();
    season.state_facts(priced(61, "1970-01-09"));
    season.state_facts(priced(16, "1970-01-09"));
    assert_eq!(later(&season), json!([["1970-01-09", 16]]));

    season.state_facts(priced(15, "1970-01-09"));
    assert_eq!(later(&season), json!([]));
}

#[test]
fn a_layout_with_other_prices_keeps_its_own_standard() {
    let mut season = new_opening();
    for (day, name, price) in [(1, "larger", 15), (2, "standing", 50)] {
        season.plans.insert(name.to_owned(), plan("Screen 1", "A1", price));
        season.showings[day].plan = name.parse().unwrap();
    }
    season.state_facts(priced(16, "1969-12-01"));
    assert_eq!(season.standards(), [16, 16, 50]);
}

#[test]
fn a_hall_without_showings_is_listed_at_its_stated_place_with_its_facts() {
    let mut season = new_opening();
    for (name, hall) in [("second", "Hall 2"), ("third", "Hall 3"), ("unused", "Hall 4")] {
        season.plans.insert(name.to_owned(), plan(hall, "A1", 15));
    }
    season.state_facts(json!({"places": [{"plan": "second", "venue": "Sun", "time_zone": "Asia/Seoul"}]}));
    season.state_facts(broken("third", "A1"));

    let halls = season
        .halls()
        .into_iter()
        .map(|it| json!([it.plan, it.venue, it.time_zone, it.is_spare, it.blocks.len()]));
    assert_eq!(
        Value::from_iter(halls),
        json!([
            ["unused", null, null, true, 0],
            ["hall", "Star", null, false, 0],
            ["third", "Star", null, false, 1],
            ["second", "Sun", "Asia/Seoul", false, 0],
        ])
    );
}

#[test]
fn a_drafts_facts_may_omit_the_only_venue() {
    let season = new_opening();
    let facts = json!({
        "out_of_service": [{"plan": "hall", "seats": ["A1"], "reason": "broken"}],
        "standard_prices": [{"plan": "hall", "prices": euros(16)}],
        "names": [{"name": "Nova"}, {"hall": "Hall 1", "name": "Dolby"}],
    });
    let history = HallHistory::of_draft(&from_value(facts).unwrap(), &season.showings);

    let hall = stated_halls(&season.plans, &season.showings, &history, Timestamp(0)).remove(0);
    assert_eq!((hall.blocks.len(), hall.standard.prices), (1, euros(16)));
    assert_eq!(
        json!([hall.venue, hall.venue_name, hall.name, hall.hall_name]),
        json!(["Star", "Nova", "Hall 1", "Dolby"])
    );
}
