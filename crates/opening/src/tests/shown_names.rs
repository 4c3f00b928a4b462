//! A venue or hall keeps its first name as its id when it is renamed.

use serde_json::json;
use usher_events::plan::Showing;

use super::programmes::*;
use super::{Command, Refusal, Scenario, given};

fn rename(venue: &str, name: &str) -> Command {
    state(json!({"names": [{"venue": venue, "name": name}]}))
}

fn at_venue(venue: &str, hour: i64) -> Showing {
    Showing { venue: Some(venue.to_owned()), ..film("film", hour) }
}

fn renamed_week() -> Scenario {
    let mut week = published(week([film("first", 0)]));
    week.staff(rename("Gangnam", "Gangnam Station"));
    week
}

#[track_caller]
fn invalid_field(result: Result<(), Refusal>) -> String {
    let Err(Refusal::Invalid { field, .. }) = result else {
        panic!("expected an invalid field, got {result:?}")
    };
    field
}

#[test]
fn a_rename_can_be_repeated_and_needs_a_known_id() {
    renamed_week().when(rename("gangnam", "Gangnam Station")).then_already_applied();
    renamed_week().when(rename("Gangnam Station", "Gangnam Central")).then_invalid("names[0].venue");
}

#[test]
fn a_venues_new_name_cannot_become_an_id_because_that_would_hide_its_overlaps() {
    let under_new_name = publish(week([at_venue("gangnam station", 0)]));
    assert_eq!(invalid_field(given([]).beside(&renamed_week(), under_new_name)), "venue");
}

#[test]
fn a_halls_new_name_cannot_become_an_id_at_its_venue() {
    let mut renamed = published(week([film("first", 0)]));
    renamed.staff(state(json!({"names": [{"hall": "hall", "name": "Annex"}]})));
    let annex_at = |venue| given([]).beside(&renamed, publish(week([in_plan("annex", at_venue(venue, 0))])));

    assert_eq!(invalid_field(annex_at("Gangnam")), "plan");
    assert_eq!(annex_at("Jeju"), Ok(()));
}

#[test]
fn a_venue_cannot_take_anothers_id_or_name() {
    let jeju = published(week([at_venue("Jeju", 0)]));
    let unrenamed = published(week([film("first", 0)]));

    assert_eq!(invalid_field(jeju.beside(&unrenamed, rename("Jeju", "Gangnam"))), "names");
    assert_eq!(invalid_field(jeju.beside(&renamed_week(), rename("Jeju", "Gangnam Station"))), "names");
    assert_eq!(jeju.beside(&renamed_week(), rename("Jeju", "Jeju City")), Ok(()));
}

#[test]
fn a_renamed_venues_id_stays_its_own_and_it_can_return_to_it() {
    let jeju = published(week([at_venue("Jeju", 0)]));

    assert_eq!(invalid_field(jeju.beside(&renamed_week(), rename("Jeju", "Gangnam"))), "names");
    assert_eq!(renamed_week().beside(&jeju, rename("Gangnam", "Gangnam")), Ok(()));
}

#[test]
fn a_name_that_a_venue_had_in_between_cannot_become_an_id_either() {
    let mut twice = renamed_week();
    twice.staff(rename("Gangnam", "Gangnam Central"));

    let under_middle_name = publish(week([at_venue("Gangnam Station", 0)]));
    assert_eq!(invalid_field(given([]).beside(&twice, under_middle_name)), "venue");
}

#[test]
fn a_later_opening_inherits_the_names_of_its_own_venues_once() {
    let inherited = |showing| {
        let mut later = given([]);
        let event = later.when(publish(week([showing]))).then_accepted();
        let found = renamed_week().findings_for(&later, &event);
        later.apply_event(event);

        later.staff(later.opening.names_to_inherit(&found)?);
        assert_eq!(later.opening.names_to_inherit(&found), None);
        later.opening.hall_summary().names().venue(Some("Gangnam")).map(str::to_owned)
    };

    assert_eq!(inherited(film("next-week", 168)).as_deref(), Some("Gangnam Station"));
    assert_eq!(inherited(at_venue("Jeju", 168)), None);
}
