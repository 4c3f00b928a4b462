//! Tests of the time zone that a showing gets if it states none.

use usher_events::event::Event;
use usher_events::plan::Showing;
use usher_events::venues::showings_in;

use super::fixtures::*;
use super::showings::change_showing_command;
use super::{Command, Scenario, at, given};
use crate::{Schedule, ShowingPatch};

const HOUR_S: i32 = 3_600;

/// Each initial has a day of its own, so that the showings of one venue do not overlap.
fn showing_at(name: &str, venue: &str, zone: Option<&str>) -> Showing {
    let starts_at = at(86_400 * i64::from(name.as_bytes()[0]));
    Showing { venue: Some(venue.to_owned()), time_zone: zone.map(str::to_owned), starts_at, ..showing(name) }
}

/// The evening showing is at Lumen in `zone`. Other venues are in Seoul, at a bare offset, and in two zones.
fn stored_opening(zone: Option<&str>) -> Scenario {
    let showings = vec![
        showing_at(EVENING_SHOWING, "Lumen", zone),
        showing_at("seoul", "Gangnam", Some("Asia/Seoul")),
        showing_at("winter", "Mitte", Some("Etc/GMT-1")),
        showing_at("east", "Tour", Some("America/New_York")),
        showing_at("west", "Tour", Some("America/Denver")),
    ];
    given(open_events_with_schedule(Schedule { showings, ..schedule() }))
}

fn zones_in(event: &Event) -> Vec<Option<&str>> {
    showings_in(event).iter().map(|showing| showing.time_zone.as_deref()).collect()
}

fn add_at(venue: &str, start_offset_s: i32) -> Command {
    Command::AddShowing { showing: showing_at("late", venue, None), start_offset_s }
}

#[test]
fn a_new_showing_takes_its_venues_zone_or_else_the_offset_of_its_start() {
    for (venue, offset_s, expected) in [
        ("GANGNAM", 0, Some("Asia/Seoul")),
        ("Gangnam", 11 * HOUR_S / 2, Some("Asia/Seoul")),
        ("Jeju", 9 * HOUR_S, Some("Etc/GMT-9")),
        ("Lima", -5 * HOUR_S, Some("Etc/GMT+5")),
        ("Jeju", 0, None),
        ("Mitte", 0, Some("Etc/GMT-1")),
        ("Mitte", 2 * HOUR_S, Some("Etc/GMT-2")),
        ("Tour", -7 * HOUR_S, Some("Etc/GMT+7")),
    ] {
        let added = stored_opening(None).when(add_at(venue, offset_s)).then_accepted();
        assert_eq!(zones_in(&added), [expected], "{venue} at {offset_s}");
    }
}

#[test]
fn a_showing_whose_zone_cannot_be_derived_must_state_it() {
    for (venue, offset_s) in [("Delhi", 11 * HOUR_S / 2), ("Nowhere", 15 * HOUR_S), ("Tour", 0)] {
        stored_opening(None).when(add_at(venue, offset_s)).then_invalid("time_zone");
    }
}

#[test]
fn the_showings_of_a_new_opening_share_their_venues_zone_in_any_order() {
    let showings = vec![
        showing_at("a", "Gangnam", None),
        showing_at("b", "Gangnam", Some("Asia/Seoul")),
        showing_at("c", "Lima", None),
        showing_at("d", "Lima", None),
    ];
    let start_offsets_s = [(showing_id("a"), 9 * HOUR_S), (showing_id("d"), -5 * HOUR_S)].into();

    let command = Command::Schedule(Box::new(Schedule { showings, start_offsets_s, ..schedule() }));
    let scheduled = given([]).when(command).then_accepted();
    assert_eq!(zones_in(&scheduled), ["Asia/Seoul", "Asia/Seoul", "Etc/GMT+5", "Etc/GMT+5"].map(Some));
}

#[test]
fn a_stored_showing_keeps_its_zone_until_its_start_or_venue_needs_another() {
    let unchanged = ShowingPatch::default;
    let postponed =
        |start_offset_s| ShowingPatch { starts_at: Some(at(90_000)), start_offset_s, ..unchanged() };
    let moved_to = |venue: &str| ShowingPatch { venue: Some(Some(venue.to_owned())), ..unchanged() };

    for (before, patch, expected) in [
        (None, postponed(9 * HOUR_S), Some("Etc/GMT-9")),
        (None, postponed(0), None),
        (None, moved_to("Gangnam"), Some("Asia/Seoul")),
        (Some("Europe/Berlin"), postponed(9 * HOUR_S), Some("Europe/Berlin")),
        (Some("Europe/Berlin"), moved_to("Gangnam"), Some("Asia/Seoul")),
        (Some("Europe/Berlin"), moved_to("Mitte"), Some("Europe/Berlin")),
        (Some("Etc/GMT-1"), postponed(2 * HOUR_S), Some("Etc/GMT-2")),
        (Some("Etc/GMT-1"), postponed(0), Some("Etc/GMT-1")),
    ] {
        let changed = stored_opening(before).when(change_showing_command(patch.clone())).then_accepted();
        assert_eq!(zones_in(&changed), [expected], "{before:?} with {patch:?}");
    }
}

#[test]
fn a_new_title_or_a_cancellation_does_not_move_a_stored_showing_to_another_day() {
    let showings = vec![
        showing_at(EVENING_SHOWING, "Gangnam", None),
        showing_at("seoul", "Gangnam", Some("Asia/Seoul")),
    ];
    let opening = given(open_events_with_schedule(Schedule { showings, ..schedule() }));

    let patch =
        ShowingPatch { title: Some("Gala".to_owned()), cancelled: Some(true), ..ShowingPatch::default() };
    assert_eq!(zones_in(&opening.when(change_showing_command(patch)).then_accepted()), [None]);
}
