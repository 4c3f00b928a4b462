//! What the logs of releases before 0.10.0 say about halls.

use serde_json::json;
use usher_events::plan::Showing;
use usher_events::prices::Prices;
use usher_events::states::SeatState;

use crate::BlockScope::{Lasting, Layout, Released};
use crate::tests::season::{Season, euros, plan};
use crate::{HallRecord, Standard, StandardSource};

/// The seat is blocked on the first two days. The third was added afterwards.
fn broken_before_the_upgrade() -> Season {
    let mut season = Season::published(&[15; 2]);
    season.block(&[0, 1], Some("broken"));
    season.add(15);
    season.upgrade();
    season
}

#[test]
fn an_ordinary_plan_with_the_name_of_a_record_is_no_record() {
    assert_eq!(HallRecord::decode("usher-hall-fe5f97663924bb3b-2", &plan("Usher Hall", "A1", 15)), None);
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

    season.record("hall", 1, euros(15));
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
    season.record("hall", 9, euros(16));
    season.record("hall", 10, euros(17));
    assert_eq!(season.standards(), [17, 17, 50, 15]);
}

#[test]
fn a_record_follows_its_showings_to_a_renamed_venue() {
    let mut season = Season::published(&[15]);
    season.record("hall", 1, euros(16));
    season.showings[0].venue = Some("Star Cinema".to_owned());
    assert_eq!(season.standards(), [16]);
}

#[test]
fn a_hall_without_showings_is_listed_at_its_recorded_place_but_a_replaced_layout_is_not() {
    let mut season = Season::published(&[]);
    season.plans.insert("replaced".to_owned(), plan("Hall 1", "A1", 15));
    season.record("hall", 0, Prices::default());
    let places =
        Vec::from_iter(season.halls().into_iter().map(|it| json!([it.plan, it.venue, it.time_zone])));
    assert_eq!(places, [json!(["hall", "Star", "America/Vancouver"])]);
}

#[test]
fn only_a_block_in_several_showings_up_to_the_last_is_lasting() {
    for (days, scope) in [(&[1, 2][..], Some(Lasting)), (&[2], None), (&[1], None), (&[0, 1], None)] {
        let mut season = Season::published(&[15; 3]);
        season.block(days, Some("broken"));
        assert_eq!(season.scope(), scope, "blocked on {days:?}");
    }
}

#[test]
fn showings_that_are_added_after_a_block_lack_it_and_do_not_release_it() {
    let mut season = broken_before_the_upgrade();
    season.add(15);
    season.add(15);
    season.block(&[4], Some("broken"));
    assert_eq!(season.halls()[0].blocks[0].missing_in, ["day-2", "day-3"]);

    season.wait_until_after(4);
    assert_eq!(season.scope(), Some(Lasting));
}

#[test]
fn changes_to_single_showings_after_the_upgrade_say_nothing_about_the_hall() {
    let mut season = Season::published(&[15; 2]);
    season.upgrade();
    season.block(&[0, 1], Some("school"));
    season.reprice(&[0, 1], 16);
    assert_eq!((season.scope(), season.standards()), (None, vec![15]));
}

#[test]
fn changes_to_single_showings_after_the_upgrade_do_not_undo_what_was_inferred() {
    let mut season = Season::published(&[15; 2]);
    season.block(&[0, 1], Some("broken"));
    season.reprice(&[0, 1], 16);
    season.upgrade();

    season.block(&[0, 1], None);
    season.reprice(&[0, 1], 15);
    season.change(0, Showing { cancelled: true, ..season.showings[0].clone() });
    assert_eq!((season.scope(), season.standards()), (Some(Lasting), vec![16]));
}

#[test]
fn an_inferred_block_ends_once_it_is_stated_and_the_seat_is_back_in_service() {
    let mut season = broken_before_the_upgrade();
    assert!(season.halls()[0].blocks[0].is_inferred);

    season.state_facts(
        json!({"out_of_service": [{"plan": "hall", "venue": "Star", "seats": ["A1"], "reason": "broken"}]}),
    );
    assert_eq!(
        json!(season.halls()[0].blocks),
        json!([{"scope": "lasting", "reason": "broken", "missing_in": [], "seats": [{"seat": "A1", "label": "A1"}]}])
    );

    season.state_facts(json!({"in_service": [{"plan": "hall", "venue": "Star", "seats": ["A1"]}]}));
    assert_eq!(season.scope(), None);
}

#[test]
fn stated_prices_override_a_record_from_their_day() {
    let mut season = Season::published(&[15; 3]);
    season.record("hall", 1, euros(16));
    season.upgrade();
    season.state_facts(json!({"standard_prices": [{"plan": "hall", "venue": "Star", "prices": euros(17), "from": "1970-01-02"}]}));
    assert_eq!(season.standards(), [16]);

    season.wait_until_after(1);
    assert_eq!(season.standards(), [17]);
}

#[test]
fn a_block_reaches_the_end_past_a_showing_only_if_the_seat_was_taken_there_at_that_moment() {
    use SeatState::{Booked, Free, Held};
    for (before, after, scope) in [
        (&[Held][..], &[Free][..], Some(Lasting)),
        (&[Held, Booked], &[], Some(Lasting)),
        (&[Held, Free], &[], None),
        (&[], &[Held, Booked], None),
    ] {
        let mut season = Season::published(&[15; 3]);
        before.iter().for_each(|state| season.sell(2, *state));
        season.block(&[0, 1], Some("broken"));
        after.iter().for_each(|state| season.sell(2, *state));
        assert_eq!(season.scope(), scope, "{before:?} before the block, {after:?} after it");
    }
}

#[test]
fn a_block_reaches_the_end_past_showings_that_are_cancelled_or_lack_the_seat() {
    let mut season = Season::published(&[15; 4]);
    let mut without_seat = plan("Hall 1", "B1", 15);
    without_seat.seating.zones[0].name = "Balcony".to_owned();
    season.plans.insert("other".to_owned(), without_seat);
    season.showings[2].plan = "other".parse().unwrap();
    season.block(&[0, 1], Some("broken"));
    assert_eq!(season.scope(), None);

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
        by_staff.block(&[0, 1, 2, 3, 4], Some("broken"));
        let mut in_plan = Season::published(&[15; 5]);
        in_plan.plans.get_mut("hall").unwrap().details.blocked.insert("A1".parse().unwrap(), "broken".into());

        let scopes = [by_staff, in_plan].map(|mut season| {
            season.wait_until_after(today);
            season.block(released, None);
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
    season.block(&[0, 1, 2, 3], Some("broken"));
    season.block(&[0, 1, 2, 3], None);
    season.block(&[2, 3, 4], Some("broken again"));
    season.plans.insert("redrawn".to_owned(), plan("Hall 1", "f81d", 15));
    season.showings[1].plan = "redrawn".parse().unwrap();

    let block = &season.halls()[1].blocks[0];
    assert_eq!(
        (block.scope, &*block.reason, block.seats[0].seat.as_str()),
        (Lasting, "broken again", "f81d")
    );
}
