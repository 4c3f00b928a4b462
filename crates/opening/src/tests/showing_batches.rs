//! One command changes many showings, all or none.

use usher_events::event::Event;
use usher_events::plan::Showing;

use super::fixtures::*;
use super::programmes::*;
use super::{Command, Refusal};
use crate::{ShowingBatch, ShowingChange, ShowingPatch};

fn batch<const N: usize>(add: Vec<Showing>, changes: [(&str, ShowingPatch); N]) -> Command {
    let change =
        changes.map(|(id, patch)| ShowingChange { showing: showing_id(id), patch, only_if_unsold: true });
    Command::ChangeShowings(Box::new(ShowingBatch { add, change: change.into(), ..ShowingBatch::default() }))
}

#[test]
fn two_showings_swap_their_times_in_one_event() {
    let mut sale = published(week([film("a", 0), film("b", 2)]));
    let swap = || batch(vec![], [("a", to_hour(2)), ("b", to_hour(0))]);

    sale.when(change("a", to_hour(2))).then_overlaps(&["a b"]);
    assert_eq!(sale.staff(swap()).kind(), "ShowingsChanged");
    sale.when(swap()).then_already_applied();
}

#[test]
fn a_batch_consists_of_the_events_that_its_changes_would_have_had() {
    let sale = published(week([film("a", 0), film("b", 2), film("same", 8)]));
    let to_annex = ShowingPatch { plan: Some(plan_name("annex")), ..ShowingPatch::default() };
    let singly = [change("a", to_hour(4)), change("b", to_annex.clone()), add(film("c", 6))];

    let changes = [("a", to_hour(4)), ("same", to_hour(8)), ("b", to_annex)];
    let event = sale.when(batch(vec![film("c", 6)], changes)).then_accepted();
    let parts: Vec<Event> = event.parts().map(|part| part.into_owned()).collect();
    assert_eq!(parts, singly.map(|command| sale.when(command).then_accepted()));
}

#[test]
fn one_bad_member_refuses_the_whole_batch_and_is_named() {
    let mut sale = published(week([film("a", 0), film("b", 2)]));
    sale.execute(house_hold(1, "b", &["A1"]));
    let with_a_move = |showing| batch(vec![film("fine", 8), showing], [("a", to_hour(4))]);

    sale.when(with_a_move(in_plan("missing", film("c", 6)))).then_invalid("add[1].plan");
    sale.when(with_a_move(film("b", 6))).then_invalid("add[1].showing");
    sale.when(with_a_move(film("a", 6))).then_invalid("change");
    sale.when(with_a_move(film("c", 5))).then_overlaps(&["a c"]);

    let sold = sale.when(batch(vec![], [("a", to_hour(4)), ("b", to_hour(6))])).decision;
    assert!(matches!(&sold, Err(Refusal::SeatsTaken { showing, .. }) if showing.as_str() == "b"), "{sold:?}");
}

#[test]
fn a_batch_cannot_exceed_the_openings_limit_of_showings() {
    let sale = published(week([film("first", 0)]));
    let many = (1..=5_000).map(|nth| film(&format!("s{nth}"), 2 * nth)).collect();
    sale.when(batch(many, [])).then_invalid("add");
}
