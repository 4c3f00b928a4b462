//! A key for one venue reaches only that venue's showings.

use usher_events::ids::Actor;
use usher_events::plan::Showing;
use usher_events::venues::{VenueAccess, name_key};

use super::fixtures::*;
use super::programmes::*;
use super::{Outcome, Refusal, Request, Scenario, default_actor, given};
use crate::{Command, Schedule, ShowingPatch};

/// Ann has booked A1 in the evening showing, which is at Jeju. The matinee is at Seoul.
fn booked_at_jeju() -> Scenario {
    let showing_at = |name, venue: &str| Showing { venue: Some(venue.to_owned()), ..showing(name) };
    let showings = vec![showing_at(EVENING_SHOWING, "Jeju"), showing_at("matinee", "Seoul")];
    let mut sale = given(open_events_with_schedule(Schedule { showings, ..schedule() }));

    sale.execute(Command::join(ANN));
    sale.run_due_timers();
    sale.execute(Command::Enter { ticket: ANN });
    sale.execute(hold(1, ANN, &["A1"]));
    sale.execute(confirm(1, 1, "card"));
    sale
}

fn only(venue: &str) -> VenueAccess {
    VenueAccess::Only([name_key(venue)].into())
}

impl Scenario {
    fn when_at(&self, venue: &str, command: Command) -> Outcome {
        self.decide(Request { venues: only(venue), ..self.request(default_actor(&command), command) })
    }
}

#[test]
fn a_booking_is_cancelled_only_with_its_own_venues_key() {
    let sale = booked_at_jeju();
    sale.when_at("Seoul", cancel(1)).then_refused(Refusal::OtherVenue);
    sale.when_at("Jeju", cancel(1)).then_accepted();
}

#[test]
fn a_retry_with_another_venues_key_is_refused_because_it_would_return_the_booking() {
    let sale = booked_at_jeju();
    sale.when_at("Seoul", confirm(1, 1, "card")).then_refused(Refusal::OtherVenue);
    sale.when_at("Jeju", confirm(1, 1, "card")).then_repeated();
}

#[test]
fn an_unknown_booking_is_refused_as_unknown() {
    booked_at_jeju().when_at("Seoul", cancel(2)).then_refused(Refusal::UnknownBooking);
}

#[test]
fn a_venues_key_changes_neither_the_opening_nor_its_programme() {
    let sale = booked_at_jeju();
    let patch = ShowingPatch { venue: Some(Some("Seoul".to_owned())), ..ShowingPatch::default() };
    let relocate =
        Command::ChangeShowing { showing: showing_id(EVENING_SHOWING), patch, only_if_unsold: false };

    sale.when_at("Jeju", Command::Pause).then_refused(Refusal::OtherVenue);
    sale.when_at("Jeju", relocate).then_refused(Refusal::OtherVenue);
}

#[test]
fn an_admission_ticket_is_read_only_with_its_own_venues_key() {
    let opening = booked_at_jeju().opening;
    let staff = Actor::Operator("desk".into());
    let read_at = |venue| opening.admission_ticket_for(&staff, &only(venue), booking_id(1));

    assert_eq!(read_at("Seoul"), Err(Refusal::OtherVenue));
    assert_eq!(read_at("Jeju").map(|ticket| ticket.seats), Ok(seats(&["A1"])));
}

#[test]
fn a_venues_key_manages_an_opening_only_while_all_its_showings_are_at_that_venue() {
    let at_jeju = |name| Showing { venue: Some("Jeju".to_owned()), ..film(name, 0) };
    let own = published(week([film("first", 0)]));
    let to_jeju = ShowingPatch { venue: Some(Some("Jeju".to_owned())), ..ShowingPatch::default() };

    own.when_at("Gangnam", Command::Pause).then_accepted();
    own.when_at("Gangnam", add(film("second", 2))).then_accepted();
    own.when_at("Gangnam", add(at_jeju("second"))).then_refused(Refusal::OtherVenue);
    own.when_at("Gangnam", change("first", to_jeju)).then_refused(Refusal::OtherVenue);
    own.when_at("Jeju", add(at_jeju("second"))).then_refused(Refusal::OtherVenue);

    given([]).when_at("Gangnam", publish(week([film("first", 0)]))).then_accepted();
    given([]).when_at("Gangnam", publish(week([at_jeju("first")]))).then_refused(Refusal::OtherVenue);
}

#[test]
fn an_opening_without_showings_is_managed_only_under_a_plain_prefix() {
    let no_venue = "";
    given([]).when_at("Gangnam", publish(week([]))).then_refused(Refusal::OtherVenue);
    given([]).when_at(no_venue, publish(week([]))).then_accepted();
    published(week([])).when_at("Gangnam", add(film("first", 0))).then_refused(Refusal::OtherVenue);
}
