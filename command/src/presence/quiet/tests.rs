//! Who may be quiet, for how long, and what admissions wait for.

use usher_events::ranks::Ranks;

use super::*;

const OPENS_AT: Timestamp = Timestamp(1_000_000_000);
/// The regular interval at the back of a million.
const REGULAR_S: u32 = 200;

fn at(seconds: i64) -> Timestamp {
    Timestamp(OPENS_AT.0 + seconds * 1_000)
}

/// A million wait under the default policy.
fn million() -> Outlook {
    let mut present = Ranks::default();
    present.extend_to(1_000_000, []);
    Outlook {
        present,
        lobby: 0,
        serving_number: 0,
        opens_at: OPENS_AT,
        is_sold_out: false,
        waits_for_seats: false,
        held_batch_end: None,
        capacity: 200,
        admissions_per_minute: None,
        away_after_s: 600,
        misses: 1,
    }
}

fn lobby(lobby: u32) -> Outlook {
    Outlook { present: Ranks::default(), lobby, ..million() }
}

fn promises(outlook: Outlook) -> Promises {
    let mut promises = Promises::default();
    promises.follow(outlook, at(0));
    promises
}

fn interval_s(promises: &mut Promises, number: u32, now: Timestamp) -> Option<u32> {
    promises.grant(number, REGULAR_S, 0, now).map(|grant| grant.interval_s)
}

#[test]
fn the_front_is_never_quiet_and_the_interval_grows_with_the_visitors_ahead() {
    let mut queue = promises(million());
    let intervals = [1, 800, 801, 2_201, 1_000_000].map(|number| interval_s(&mut queue, number, at(0)));
    assert_eq!(intervals, [None, None, Some(30), Some(100), Some(525)]);
}

#[test]
fn only_present_visitors_count_as_ahead() {
    let mut present = Ranks::default();
    present.extend_to(60_000, 1..50_000);
    let mut queue = promises(Outlook { present, ..million() });
    assert_eq!(interval_s(&mut queue, 50_000, at(0)), None);
    assert_eq!(queue.grant(60_000, REGULAR_S, 0, at(0)).unwrap().quiet.ahead, Some(10_000));
}

#[test]
fn intervals_shrink_while_the_queue_is_faster_than_the_policy_suggests() {
    let mut queue = promises(million());
    queue.follow(Outlook { serving_number: 3_000, ..million() }, at(60));
    assert_eq!(interval_s(&mut queue, 10_201, at(60)), Some(100));
    queue.follow(Outlook { serving_number: 3_000, ..million() }, at(120));
    assert_eq!(interval_s(&mut queue, 10_201, at(120)), Some(500));
}

#[test]
fn visitors_beyond_the_last_seat_get_long_intervals_and_the_sellout_is_news() {
    let mut queue = promises(million());
    queue.follow(Outlook { is_sold_out: true, waits_for_seats: true, ..million() }, at(9));
    let grant = queue.grant(801, REGULAR_S, 0, at(10)).unwrap();
    assert_eq!((grant.interval_s, grant.quiet.news_at), (525, at(9)));
    assert_eq!(interval_s(&mut queue, 500, at(10)), None, "returned seats go to the front at once");
}

#[test]
fn the_policy_bounds_quiet_intervals() {
    let last = |outlook| interval_s(&mut promises(outlook), 1_000_000, at(0));
    assert_eq!(last(Outlook { away_after_s: 120, ..million() }), Some(105));
    assert_eq!(last(Outlook { away_after_s: 86_400, ..million() }), Some(525));
    assert_eq!(last(Outlook { misses: 0, ..million() }), None);
}

#[test]
fn admissions_are_held_from_the_lowest_quiet_number_until_its_interval_ends() {
    let mut queue = promises(million());
    interval_s(&mut queue, 1_000_000, at(0));
    interval_s(&mut queue, 2_201, at(0));
    let held = [100, 103, 525, 528].map(|second| queue.review(at(second)));
    assert_eq!(held, [Some(2_201), Some(1_000_000), Some(1_000_000), None]);
}

#[test]
fn a_wait_is_reported_once_with_the_end_of_the_intervals_in_its_batch() {
    let mut queue = promises(million());
    for number in [801, 2_201, 1_000_000] {
        interval_s(&mut queue, number, at(0));
    }
    assert_eq!(queue.new_wait(&million()), None);
    let held = Outlook { held_batch_end: Some(3_000), ..million() };
    assert_eq!(queue.new_wait(&held), Some(at(103)));
    assert_eq!(queue.new_wait(&held), None);
    queue.needs_review(false);
    assert_eq!(queue.new_wait(&held), None, "nor again once the queue is too short for new intervals");
    assert_eq!(queue.new_wait(&million()), None);
    assert_eq!(queue.new_wait(&held), Some(at(103)), "another wait is reported");
}

#[test]
fn the_writer_is_asked_for_one_review_at_a_time_and_only_if_it_holds_too_little() {
    let mut queue = promises(million());
    interval_s(&mut queue, 5_000, at(0));
    assert_eq!([queue.needs_review_for(5_000), queue.needs_review(true)], [true, false]);
    queue.review(at(0));
    assert_eq!([queue.needs_review_for(6_000), queue.needs_review_for(4_000)], [false, true]);
    queue.review(at(0));
    assert!(queue.needs_review(false), "a queue that has shrunk must still be released");
}

#[test]
fn a_large_lobby_is_quiet_until_just_after_the_opening_and_does_not_delay_it() {
    assert_eq!(interval_s(&mut promises(lobby(499)), 0, at(-100)), None);
    let mut waiting = promises(lobby(1_000_000));
    assert_eq!(interval_s(&mut waiting, 0, at(-3_600)), Some(525));
    assert_eq!(interval_s(&mut waiting, 0, at(-700)), Some(300), "closed pages are away before the opening");
    let wake = |random| waiting.grant(0, REGULAR_S, random, at(-100)).unwrap().interval_s;
    assert_eq!((0..30).map(wake).collect::<Vec<_>>(), (101..=130).collect::<Vec<_>>());
    assert_eq!(waiting.review(at(-10)), Some(0), "in case the opening is brought forward");
    assert_eq!(waiting.review(at(-1)), None);
}

#[test]
fn a_new_owner_keeps_the_promises_of_the_last_one_once_a_client_asks_to_be_quiet() {
    let mut new = promises(million());
    new.inherit(at(0));
    assert_eq!(new.review(at(1)), None);
    interval_s(&mut new, 1_000_000, at(1));
    for number in [801, 2_201, 9_001] {
        let promised_s = interval_s(&mut promises(million()), number, at(0)).unwrap();
        assert!(new.review(at(promised_s.into())).unwrap() <= number);
    }
    assert_eq!(new.review(at(530)), None);
}
