//! Tests of the admission rate.

use proptest::prelude::*;
use usher_events::event::*;
use usher_events::policy::Policy;
use usher_events::time::Timestamp;

use super::fixtures::*;
use super::{Scenario, at, at_ms, given};

/// An opening with 3,000 queued visitors and capacity for all of them.
fn long_queue(per_minute: Option<u32>) -> Scenario {
    let policy = Policy { capacity: 1_000_000, admissions_per_minute: per_minute, ..policy() };
    let mut queue = given(open_events_with_policy(policy));
    for number in 1..=3_000 {
        queue.apply_event(joined_event(visitor_ticket(number), number));
    }
    queue
}

/// Fires each timer on time until `end`. Returns each admission's time in milliseconds and its size.
fn run_admissions_until(queue: &mut Scenario, end: Timestamp) -> Vec<(i64, usize)> {
    let mut admissions = Vec::new();
    while let Some(due) = queue.opening.next_due(queue.now).filter(|due| *due <= end) {
        queue.now = queue.now.max(due);
        for event in queue.run_due_timers() {
            if let Event::VisitorsAdmitted(event) = event {
                admissions.push((event.at.ms_since(OPENS_AT), event.admitted.len()));
            }
        }
    }
    admissions
}

#[test]
fn a_slow_rate_admits_one_at_a_time_evenly_spread() {
    let expected = [(0, 1), (1_000, 1), (2_000, 1), (3_000, 1)];
    assert_eq!(run_admissions_until(&mut long_queue(Some(60)), at(3)), expected);
}

#[test]
fn a_fast_rate_admits_in_batches_a_tenth_of_a_second_apart() {
    let expected = [(0, 1), (100, 10), (200, 10), (300, 10), (400, 10)];
    assert_eq!(run_admissions_until(&mut long_queue(Some(6_000)), at_ms(400)), expected);
}

#[test]
fn without_an_admission_rate_all_visitors_up_to_capacity_are_admitted_at_once() {
    assert_eq!(run_admissions_until(&mut long_queue(None), at(1)), [(0, 3_000)]);
}

#[test]
fn admissions_over_a_minute_match_the_rate() {
    for per_minute in [1, 7, 59, 60, 61, 90, 601, 2_999] {
        let admitted: usize =
            run_admissions_until(&mut long_queue(Some(per_minute)), at(60)).iter().map(|(_, n)| n).sum();
        // The first visitor is admitted immediately, and intervals are rounded up to a millisecond.
        let max = per_minute as usize + 1;
        assert!(
            (max - max / 50 - 1..=max).contains(&admitted),
            "{admitted} admissions at {per_minute} a minute"
        );
    }
}

#[test]
fn a_late_admission_timer_catches_up_on_at_most_one_second_of_admissions() {
    let mut queue = long_queue(Some(600));
    run_admissions_until(&mut queue, at(1));
    queue.now = at_ms(1_450);
    let late = run_admissions_until(&mut queue, at_ms(1_450));
    assert_eq!(late, [(1_450, 4)], "the admissions due at 1.1, 1.2, 1.3 and 1.4 s must happen together");
    queue.now = at(60);
    assert_eq!(run_admissions_until(&mut queue, at(60)), [(60_000, 10)]);
}

#[test]
fn resuming_after_a_pause_causes_no_admission_burst() {
    let mut queue = long_queue(Some(600));
    run_admissions_until(&mut queue, at(1));
    queue.apply_event(paused_event(at_ms(1_050)));
    queue.apply_event(resumed_event(at(30)));
    assert_eq!(run_admissions_until(&mut queue, at_ms(30_200)), [(30_000, 1), (30_100, 1), (30_200, 1)]);
    queue.apply_event(paused_event(at(31)));
    queue.apply_event(drained_event(at(60)));
    assert_eq!(run_admissions_until(&mut queue, at_ms(60_100)), [(60_000, 1), (60_100, 1)]);
}

#[test]
fn a_faster_admission_rate_takes_effect_immediately() {
    let mut queue = long_queue(Some(1));
    assert_eq!(run_admissions_until(&mut queue, at(1)), [(0, 1)]);
    let policy = Policy { admissions_per_minute: Some(60), ..queue.opening.policy().clone() };
    queue.apply_event(PolicyChanged { at: at(2), policy, changed: Vec::new() }.into());
    assert_eq!(run_admissions_until(&mut queue, at(4)), [(3_000, 1), (4_000, 1)]);
}

#[test]
fn a_visitor_who_joins_an_idle_opening_is_admitted_immediately() {
    let mut idle = given(open_events()).and(joined_event(ANN, 1));
    idle.run_due_timers();
    let later = idle.and(
        VisitorJoined { at: at_ms(5_001), ticket: BEN, number: Some(2), subject: None, source: None }.into(),
    );
    assert!(later.opening.due(at_ms(5_001)).is_some());
}

proptest! {
    #![proptest_config(ProptestConfig { cases: 64, failure_persistence: None, ..ProptestConfig::default() })]

    /// However irregularly timers fire, no interval has more admissions than the rate plus a one-second
    /// burst.
    #[test]
    fn admissions_in_any_interval_stay_within_the_rate_plus_a_one_second_burst(
        per_minute in 1u32..20_000,
        waits in prop::collection::vec(0i64..2_500, 1..60),
    ) {
        let mut line = long_queue(Some(per_minute));
        let mut seen: Vec<(i64, usize)> = Vec::new();
        for wait in waits {
            line.now = Timestamp(line.now.0 + wait);
            for event in line.run_due_timers() {
                if let Event::VisitorsAdmitted(event) = event {
                    seen.push((event.at.0, event.admitted.len()));
                }
            }
        }
        for (i, (start, _)) in seen.iter().enumerate() {
            let mut admitted = 0;
            for (end, count) in &seen[i..] {
                admitted += count;
                let window_ms = end - start + 1_000;
                let allowed = (window_ms * i64::from(per_minute)).div_euclid(60_000).max(1);
                // At slow rates, allow one extra admission, because the measured period can be shorter than
                // the interval between admissions.
                let slack = if per_minute <= 66 { 1 } else { 0 };
                prop_assert!(admitted as i64 <= allowed + slack, "{admitted} admissions in {window_ms} ms");
            }
        }
    }
}
