//! Tests of the limits on names, and on the size of a check's result.

use super::corrections::showing;
use super::*;
use crate::schedule::size::{SizeError, check_programme_size};

#[test]
fn a_name_that_every_new_showing_would_repeat_is_at_most_as_long_as_an_openings_text() {
    for (pointer, limit) in [
        ("/halls/0/plan", 2_000),
        ("/halls/0/venue", 300),
        ("/halls/0/categories/0", 2_000),
        ("/showings/0/region", 2_000),
    ] {
        let is_too_large = |length: usize| {
            let mut programme = json!({
                "halls": [{"plan": "a", "name": "A", "venue": "Yongsan", "categories": ["Prime"]}],
                "showings": [showing("first", "Old", 1, "02 19:00")],
            });
            programme["showings"][0]["region"] = "Seoul".into();
            *programme.pointer_mut(pointer).unwrap() = "관".repeat(length).into();
            check_programme_size(&serde_json::from_value(programme).unwrap()).is_err()
        };
        assert_eq!([limit, limit + 1].map(is_too_large), [false, true], "{pointer}");
    }
}

/// An opening whose first hall has standard prices of a little over 2 MB.
fn with_huge_prices() -> Value {
    let mut prices = won(15_000);
    prices["ticket_types"] = json!([{"name": "Adult", "titles": {"ko": "a".repeat(2 * BYTES_PER_MB)}}]);
    let mut opening = published(json!([showing("first", "Dune", 1, "01 19:00")]));
    opening["showings"][0]["prices"] = prices.clone();
    let standard = json!({"prices": prices, "source": "change", "former": [], "later": []});
    opening["halls"][0]["stated"] =
        json!({"plan": "plan-1", "name": "1관", "is_spare": false, "blocks": [], "standard": standard});
    opening["halls"][0]["bands"] = json!({"": prices});
    opening
}

#[test]
fn a_file_is_refused_once_its_showings_repeat_more_than_30_mb() {
    let causes = |count| {
        let days = (10..).take(count).map(|day| format!("Dune,1,2027-03-{day},19:00,21:00\n"));
        let faults = check(&rows(&String::from_iter(days)), &with_huge_prices()).faults;
        Vec::from_iter(faults.iter().map(|fault| fault.cause))
    };
    assert_eq!([14, 15].map(causes), [vec![], vec![Cause::ShowingsTooLarge]]);
}

#[test]
fn copies_are_refused_once_they_repeat_more_than_30_mb() {
    let programme = serde_json::from_value(with_huge_prices()).unwrap();
    let error = |count| {
        let copy = |day| {
            let mut copy = showing(&format!("copy-{day}"), "Dune", 1, &format!("{day} 19:00"));
            copy["band"] = "".into();
            serde_json::from_value(copy).unwrap()
        };
        let showings = (10..).take(count).map(copy).collect();
        ProgrammeCheck::new(&programme, ProgrammeChanges { showings, ..Default::default() }, now()).err()
    };
    assert_eq!([2, 15].map(error), [None, Some(SizeError::TooLarge)]);
}

#[test]
fn a_long_plan_name_is_shortened_between_characters() {
    let opening = json!({"halls": [{"plan": "가".repeat(14), "name": "Hall 1"}]});
    let check = check(&rows("Dune,1,2027-03-10,19:00,21:00"), &opening);
    assert_eq!(check.showings[0].showing.showing, format!("{}-0310-1900", "가".repeat(13)));
}

#[test]
fn the_command_line_refuses_a_hall_name_that_schedule_checks_would_refuse() {
    let file = concat!(env!("CARGO_MANIFEST_DIR"), "/../../docs/samples/hall.csv");
    let error = |length| {
        inputs::read_hall(
            &format!("{}={file}", "관".repeat(length)).parse().unwrap(),
            &Default::default(),
            &mut Default::default(),
        )
        .err()
    };
    assert!(error(2_000).is_none());
    assert!(error(2_001).unwrap().to_string().contains("--hall: longer than 2000 characters"));
}
