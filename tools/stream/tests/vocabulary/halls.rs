//! Tests the public events of imports and of renamed places.

use std::borrow::Cow;

use serde_json::{Value, json};
use usher_events::event::{Event, HallFactsStated, NewSeats, ShowingsChanged};
use usher_events::plan::Showing;
use usher_events::venues::showings_in;
use usher_log::record::{StoredRecord, encode};
use usher_testing::small_sale::small_sale;

use crate::support::{data_of, renumber, translate};

/// Returns the sample sale at the venue Gangnam, with `events` right after its schedule.
fn sale_with(events: impl IntoIterator<Item = Event>) -> Vec<StoredRecord> {
    let mut log = small_sale().log;
    let mut scheduled = (*log[1].record.event().unwrap()).clone();
    let Event::OpeningScheduled(schedule) = &mut scheduled else { unreachable!() };
    schedule.showings[0].venue = Some("Gangnam".into());
    schedule.plans.values_mut().for_each(|plan| plan.seating.name = "Hall 1".into());

    let template = log[1].clone();
    let stored = [scheduled].into_iter().chain(events).map(|event| {
        let mut stored = template.clone();
        stored.record.value = encode(&event).unwrap().into();
        stored
    });
    log.splice(1..2, stored);
    renumber(&mut log);
    log
}

fn import() -> Event {
    let scheduled = sale_with([])[1].record.event().unwrap();
    let evening = showings_in(&scheduled)[0].clone();
    let late = Showing {
        showing: "late".parse().unwrap(),
        shares_hall: true,
        film_code: Some("7".into()),
        age_rating: Some("15+".into()),
        distributor: Some("Lumen".into()),
        ..evening.clone()
    };
    let seats = [(late.showing.clone(), NewSeats::Added)].into();
    ShowingsChanged {
        at: scheduled.at(),
        showings: vec![late, Showing { sale_ended: true, ..evening }],
        seats,
    }
    .into()
}

#[test]
fn an_import_has_the_events_of_its_parts_with_distinct_ids() {
    let whole = translate(&sale_with([import()]));
    let split = translate(&sale_with(import().parts().map(Cow::into_owned)));

    let contents = |events: &[Value]| {
        Vec::from_iter(events.iter().map(|it| json!([it["type"], it["subject"], it["data"]])))
    };
    assert_eq!(contents(&whole), contents(&split));
    assert!(whole.is_sorted_by(|one, next| one["sequence"].as_str() < next["sequence"].as_str()));
    let added = data_of(&whole, "showing.added")[1];
    assert_eq!(added["shares_hall"], true);
    assert_eq!([&added["film_code"], &added["age_rating"], &added["distributor"]], ["7", "15+", "Lumen"]);
    assert_eq!(data_of(&whole, "showing.changed")[0]["sale_ended"], true);
}

#[test]
fn events_after_a_rename_keep_the_ids_and_add_the_names() {
    let names =
        json!([{"venue": "gangnam", "name": "Station"}, {"venue": "gangnam", "hall": "1관", "name": "IMAX"}]);
    let facts = serde_json::from_value(json!({"names": names})).unwrap();
    let events = translate(&sale_with([HallFactsStated { at: import().at(), facts }.into(), import()]));

    let place = |data: &Value| json!([data["venue"], data.get("venue_name"), data.get("hall_name")]);
    assert_eq!(place(data_of(&events, "showing.added")[0]), json!(["Gangnam", null, null]));
    for kind in ["showing.changed", "booking.confirmed"] {
        assert_eq!(place(data_of(&events, kind)[0]), json!(["Gangnam", "Station", "IMAX"]), "{kind}");
    }
    assert_eq!(data_of(&events, "booking.confirmed")[0]["hall"], "Hall 1");
}
