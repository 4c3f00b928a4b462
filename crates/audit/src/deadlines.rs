//! The policy's deadlines that count from a showing's start, as `docs/reference/policy.md` defines them.
//!
//! The writer uses `Policy`'s own methods for these. The audit must not, or it would repeat their bugs.

use usher_events::plan::Showing;
use usher_events::policy::Policy;
use usher_events::time::Timestamp;

/// Whether `at` is strictly before the deadline, which is `offset_s` seconds after the showing starts.
fn is_before_deadline(at: Timestamp, starts_at: Timestamp, offset_s: i128) -> bool {
    i128::from(at.0) - i128::from(starts_at.0) < offset_s * 1_000
}

/// Whether seats may still be sold at `at`. Sales stop `sold_until_s` after the showing starts, or before it
/// if that is negative.
pub(crate) fn allows_sale(policy: &Policy, starts_at: Timestamp, at: Timestamp) -> bool {
    is_before_deadline(at, starts_at, policy.sold_until_s.into())
}

/// Whether a writer sells a showing after its `ends_at`, as long as the policy allows that.
#[derive(Debug, Clone, Copy, Default, PartialEq, Eq)]
pub(crate) enum EndedShowings {
    /// As releases before 0.10.0 did.
    Sold,
    #[default]
    NotSold,
}

/// Whether anybody but staff may take seats of `showing` at `at`.
pub(crate) fn is_on_sale(policy: &Policy, showing: &Showing, at: Timestamp, ended: EndedShowings) -> bool {
    let is_over = ended == EndedShowings::NotSold && showing.ends_at.is_some_and(|ends_at| ends_at <= at);
    !showing.cancelled && !showing.sale_ended && !is_over && allows_sale(policy, showing.starts_at, at)
}

/// When a showing goes off sale, unless staff end its sale earlier.
pub(crate) fn sale_end(policy: &Policy, showing: &Showing) -> Timestamp {
    let cutoff = Timestamp(showing.starts_at.0.saturating_add(i64::from(policy.sold_until_s) * 1_000));
    cutoff.min(showing.ends_at.unwrap_or(cutoff))
}

/// Whether a visitor may cancel at `at`: until `cancel_until_s` before the showing starts, and never without
/// that setting.
pub(crate) fn allows_cancellation(policy: &Policy, starts_at: Timestamp, at: Timestamp) -> bool {
    policy.cancel_until_s.is_some_and(|before_s| is_before_deadline(at, starts_at, -i128::from(before_s)))
}

/// Whether wheelchair spaces are still reserved at `at`: until `wheelchair_until_s` before the showing
/// starts. Returns `None` without that setting.
pub(crate) fn reserves_wheelchair_spaces(
    policy: &Policy,
    starts_at: Timestamp,
    at: Timestamp,
) -> Option<bool> {
    policy.wheelchair_until_s.map(|before_s| is_before_deadline(at, starts_at, -i128::from(before_s)))
}

/// When reserved wheelchair spaces go on general sale, if that is after `at`.
pub(crate) fn wheelchair_release_after(
    policy: &Policy,
    starts_at: Timestamp,
    at: Timestamp,
) -> Option<Timestamp> {
    let before_ms = i64::from(policy.wheelchair_until_s?) * 1_000;
    Some(Timestamp(starts_at.0.saturating_sub(before_ms))).filter(|release| *release > at)
}

/// Returns when a showing ends. One without an end time ends with its sale, but not before it starts.
pub(crate) fn showing_end(policy: &Policy, showing: &Showing) -> Timestamp {
    let sale_ms = i64::from(policy.sold_until_s.max(0)) * 1_000;
    showing.ends_at.unwrap_or(Timestamp(showing.starts_at.0.saturating_add(sale_ms)))
}

/// Returns whether a slow payment at `at` can still buy seats. It can until the showing ends.
pub(crate) fn allows_slow_payment(policy: &Policy, showing: &Showing, at: Timestamp) -> bool {
    at < showing_end(policy, showing)
}

#[cfg(test)]
mod tests {
    use super::*;

    const SHOWING_START: Timestamp = Timestamp(1_000_000);

    #[test]
    fn each_rule_applies_until_the_millisecond_before_its_deadline() {
        let (cancel_until_s, wheelchair_until_s) = (Some(60), Some(120));
        let policy = Policy { sold_until_s: -30, cancel_until_s, wheelchair_until_s, ..Policy::default() };
        let around = |deadline_ms| [Timestamp(deadline_ms - 1), Timestamp(deadline_ms)];
        assert_eq!(around(970_000).map(|at| allows_sale(&policy, SHOWING_START, at)), [true, false]);
        assert_eq!(around(940_000).map(|at| allows_cancellation(&policy, SHOWING_START, at)), [true, false]);
        let reserved = around(880_000).map(|at| reserves_wheelchair_spaces(&policy, SHOWING_START, at));
        assert_eq!(reserved, [Some(true), Some(false)]);
    }
}
