//! A hall has one showing at a time.

use usher_events::event::{Event, RefundReason};
use usher_events::plan::Showing;
use usher_events::venues::VenueAccess;

use super::fixtures::*;
use super::programmes::*;
use super::{Command, Outcome, Refusal, Scenario, at, given};
use crate::{ExchangeRequest, Schedule, ShowingPatch};

/// The pairs of showings that a refusal names.
#[track_caller]
fn pairs<T: std::fmt::Debug>(result: Result<T, Refusal>) -> Vec<String> {
    let Err(Refusal::Overlap { conflicts }) = result else { panic!("expected an overlap, got {result:?}") };
    conflicts.iter().map(|it| format!("{} {}", it.showing, it.other.showing)).collect()
}

impl Outcome {
    #[track_caller]
    pub(super) fn then_overlaps(self, expected: &[&str]) {
        assert_eq!(pairs(self.decision), expected);
    }
}

fn cancelled(cancelled: bool) -> ShowingPatch {
    ShowingPatch { cancelled: Some(cancelled), ..ShowingPatch::default() }
}

fn sharing(plan: &str, showing: Showing) -> Showing {
    Showing { shares_hall: true, ..in_plan(plan, showing) }
}

fn end_sale(showing: &str, sale_ended: bool) -> Command {
    change(showing, ShowingPatch { sale_ended: Some(sale_ended), ..ShowingPatch::default() })
}

fn unpublished() -> Scenario {
    given([])
}

#[test]
fn a_new_opening_with_overlaps_is_refused_and_each_pair_is_named_once() {
    let showings = [film("a", 0), film("b", 1), film("c", 2), film("d", 4)];
    unpublished().when(publish(week(showings))).then_overlaps(&["a b", "b c"]);
}

#[test]
fn showings_overlap_only_in_the_same_hall_of_the_same_venue() {
    let at_venue = |name, venue: Option<&str>| Showing { venue: venue.map(str::to_owned), ..film(name, 0) };
    let sale = published(week([film("first", 0), at_venue("nowhere", None)]));

    sale.when(add(at_venue("jeju", Some("Jeju")))).then_accepted();
    sale.when(add(in_plan("annex", film("annex", 0)))).then_accepted();
    sale.when(add(at_venue("respelt", Some("GANG-NAM")))).then_overlaps(&["respelt first"]);
    sale.when(add(in_plan("front", film("other-plan", 0)))).then_overlaps(&["other-plan first"]);
    sale.when(add(at_venue("also-nowhere", None))).then_overlaps(&["also-nowhere nowhere"]);
}

#[test]
fn a_showing_cannot_move_grow_or_return_into_another() {
    let mut sale = published(week([film("first", 0), film("second", 2), in_plan("annex", film("annex", 0))]));
    let longer = ShowingPatch { ends_at: Some(Some(at(86_400 + 7_201))), ..ShowingPatch::default() };
    let other_hall = ShowingPatch { plan: Some(plan_name("hall")), ..ShowingPatch::default() };

    sale.when(change("second", to_hour(1))).then_overlaps(&["second first"]);
    sale.when(change("first", longer)).then_overlaps(&["first second"]);
    sale.when(change("annex", other_hall)).then_overlaps(&["annex first"]);

    sale.staff(change("first", cancelled(true)));
    sale.staff(add(film("replacement", 0)));
    sale.when(change("first", cancelled(false))).then_overlaps(&["first replacement"]);
}

#[test]
fn another_openings_showing_is_in_the_way_even_after_that_opening_has_closed() {
    let mut other = published(week([film("theirs", 0)]));
    other.staff(Command::Close);

    assert_eq!(pairs(unpublished().beside(&other, publish(week([film("ours", 1)])))), ["ours theirs"]);
    assert_eq!(unpublished().beside(&other, publish(week([film("ours", 2)]))), Ok(()));
}

#[test]
fn a_rehearsal_neither_occupies_a_hall_nor_is_refused_one() {
    let rehearsal = || Schedule { rehearsal: Some(true), ..week([film("a", 0), film("b", 0)]) };
    let real = || week([film("real", 0)]);

    assert_eq!(unpublished().beside(&published(rehearsal()), publish(real())), Ok(()));
    assert_eq!(unpublished().beside(&published(real()), publish(rehearsal())), Ok(()));
}

#[test]
fn no_booking_is_exchanged_into_a_rehearsal() {
    let mut rehearsal = published(Schedule { rehearsal: Some(true), ..week([film("a", 0)]) });
    rehearsal.execute(house_hold(1, "a", &["A1"]));
    let exchange = ExchangeRequest { hold: Some(hold_id(1)), ..super::exchanges::request() };

    let quote = rehearsal.opening.quote_exchange(&VenueAccess::All, &exchange);
    assert!(matches!(&quote, Err(Refusal::Invalid { field, .. }) if field == "opening"), "{quote:?}");
}

#[test]
fn a_halls_number_may_be_written_in_full_width() {
    let mut schedule = week([film("first", 0), in_plan("annex", film("second", 0))]);
    for (plan, name) in [("hall", "Hall 1"), ("annex", "１관")] {
        schedule.plans.get_mut(&plan_name(plan)).unwrap().seating.name = name.to_owned();
    }
    unpublished().when(publish(schedule)).then_overlaps(&["first second"]);
}

#[test]
fn time_slots_without_an_end_do_not_overlap_but_cancelling_one_lengthens_its_neighbour() {
    let slot =
        |name, minute: i64| Showing { starts_at: at(86_400 + minute * 60), ends_at: None, ..film(name, 0) };
    let tours = published(week([slot("first", 0), slot("second", 15)]));
    let other = published(week([slot("talk", 30)]));

    tours.when(add(slot("between", 5))).then_accepted();
    tours.when(add(slot("same", 15))).then_overlaps(&["same second"]);
    assert_eq!(pairs(tours.beside(&other, change("second", cancelled(true)))), ["first talk"]);
}

#[test]
fn a_change_that_takes_no_new_time_asks_no_other_opening() {
    let sale = published(week([film("first", 0)]));
    let renamed = ShowingPatch { title: Some("Another film".to_owned()), ..ShowingPatch::default() };
    let shorter = ShowingPatch { ends_at: Some(Some(at(86_400 + 60))), ..ShowingPatch::default() };
    let claim = |patch| sale.opening.hall_claim(&sale.when(change("first", patch)).then_accepted());

    assert_eq!([renamed, shorter, cancelled(true)].map(claim), [None, None, None]);
    assert!(claim(to_hour(1)).is_some());
}

#[test]
fn a_showing_that_is_over_is_in_nobodys_way() {
    let sale = published(week([film("first", 0)])).at(at(86_400 + 7_200));
    sale.when(add(film("running", 1))).then_accepted();
}

#[test]
fn an_overlap_from_an_earlier_release_can_be_changed_but_not_extended_to_a_third_showing() {
    let old = given(open_events_with_schedule(week([film("a", 0), film("b", 0), film("c", 4)])));
    let other = given(open_events_with_schedule(week([film("x", 0), film("y", 8)])));

    assert_eq!(old.beside(&other, change("b", to_hour(1))), Ok(()));
    old.when(change("b", to_hour(3))).then_overlaps(&["b c"]);
    assert_eq!(pairs(old.beside(&other, change("b", to_hour(7)))), ["b y"]);
}

#[test]
fn two_showings_share_a_hall_only_if_they_say_so_and_have_no_seat_in_common() {
    let first_draw = published(week([sharing("front", film("first", 0))]));
    let second = |showing| unpublished().beside(&first_draw, publish(week([showing])));

    assert_eq!(second(sharing("back", film("second", 0))), Ok(()));
    assert_eq!(pairs(second(in_plan("back", film("second", 0)))), ["second first"]);
    assert_eq!(pairs(second(sharing("hall", film("second", 0)))), ["second first"]);
}

#[test]
fn a_showing_that_shares_its_hall_never_gets_the_other_showings_seats() {
    let mut sale = published(week([sharing("front", film("first", 0)), sharing("back", film("second", 0))]));
    let free = |showing| Command::UnblockSeats { showing: showing_id(showing), seats: seats(&["B1"]) };
    let share = |shares| ShowingPatch { shares_hall: Some(shares), ..ShowingPatch::default() };

    sale.when(free("first")).then_invalid("free");
    sale.when(change("first", share(false))).then_overlaps(&["first second"]);

    sale.staff(add(in_plan("front", film("later", 4))));
    sale.staff(free("later"));
    sale.when(change("later", share(true))).then_invalid("shares_hall");
}

#[test]
fn a_showing_whose_sale_has_ended_occupies_only_its_held_and_booked_seats() {
    let mut old = published(week([film("old", 0), film("unsold", 4)]));
    old.execute(house_hold(1, "old", &["A1"]));
    old.staff(end_sale("old", true));
    old.staff(end_sale("unsold", true));
    let again = |showing| unpublished().beside(&old, publish(week([showing])));

    assert_eq!(again(film("new", 4)), Ok(()));
    assert_eq!(again(sharing("back", film("new", 0))), Ok(()));
    assert_eq!(pairs(again(film("new", 0))), ["new old"]);
}

#[test]
fn a_sale_that_has_ended_gives_out_no_further_seat_and_cannot_resume() {
    let mut sale = published(week([film(EVENING_SHOWING, 0)]));
    sale.execute(house_hold(1, EVENING_SHOWING, &["A1"]));
    sale.execute(confirm(1, 1, "cash"));
    sale.execute(house_hold(2, EVENING_SHOWING, &["A2"]));
    sale.staff(end_sale(EVENING_SHOWING, true));
    sale.when(confirm(2, 2, "in time")).then_accepted();

    sale.now = sale.opening.holds.next_expiry().unwrap();
    sale.run_due_timers();
    let late = sale.when(confirm(2, 2, "late")).then_accepted();
    assert!(matches!(&late, Event::RefundDue(due) if due.reason == RefundReason::TooLate), "{late:?}");

    let over = Refusal::SaleOver { showing: showing_id(EVENING_SHOWING), until: sale.now };
    let moved =
        Command::Move { booking: booking_id(1), seats: seats(&["A3"]), block: None, block_seats: vec![] };
    sale.when(house_hold(3, EVENING_SHOWING, &["A3"])).then_refused(over.clone());
    sale.when(moved).then_refused(over);
    sale.when(end_sale(EVENING_SHOWING, false)).then_invalid("sale_ended");
}

fn without_end(name: &str, hour: i64) -> Showing {
    Showing { ends_at: None, ..film(name, hour) }
}

#[test]
fn a_move_that_may_overlap_needs_the_earlier_showings_end() {
    let sale = published(week([without_end("ours", 0), film("next", 6), film("late", 20)]));
    let other = published(week([without_end("theirs", 12)]));
    let moved = |showing, patch| sale.beside(&other, change(showing, patch));

    assert_eq!(pairs(moved("ours", to_hour(4))), ["ours next"]);
    assert_eq!(pairs(moved("next", to_hour(2))), ["next ours"]);
    assert_eq!(pairs(moved("ours", to_hour(10))), ["ours theirs"]);
    assert_eq!(pairs(moved("late", to_hour(14))), ["late theirs"]);

    assert_eq!(moved("ours", ShowingPatch { ends_at: Some(film("any", 4).ends_at), ..to_hour(4) }), Ok(()));
    assert_eq!(moved("ours", to_hour(3)), Ok(()));
    assert_eq!(moved("ours", to_hour(8)), Ok(()));
    assert_eq!(moved("late", to_hour(10)), Ok(()));
}

#[test]
fn no_showing_moves_into_a_hall_whose_film_may_still_be_running() {
    let other = published(week([without_end("theirs", 0)]));
    let sale = published(week([in_plan("annex", film("ours", 2))])).at(at(86_400 + 5_400));
    let other_hall = ShowingPatch { plan: Some(plan_name("hall")), ..ShowingPatch::default() };

    assert_eq!(pairs(sale.beside(&other, change("ours", other_hall))), ["ours theirs"]);
}

#[test]
fn showings_without_an_end_may_move_apart_and_time_slots_may_move_closer() {
    let sale = published(week([without_end("first", 0), without_end("second", 2), without_end("slot", 3)]));
    let moved = |showing, minute: i64| {
        let patch = ShowingPatch { starts_at: Some(at(86_400 + minute * 60)), ..ShowingPatch::default() };
        sale.beside(&unpublished(), change(showing, patch))
    };

    assert_eq!(moved("first", -15), Ok(()));
    assert_eq!(moved("slot", 150), Ok(()));
    assert_eq!(pairs(moved("first", 15)), ["first second"]);
}
