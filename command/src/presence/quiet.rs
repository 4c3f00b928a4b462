//! Quiet intervals: a visitor who is far back makes no request until the next heartbeat.
//!
//! An interval is the time in which the queue would reach the visitor at twice its expected speed. It is also a
//! promise that they are not admitted before it ends. If the queue is faster after all, the writer waits for them,
//! so nobody is skipped, and every rule of the log holds unchanged.

use std::collections::{BTreeMap, VecDeque};

use serde::{Deserialize, Serialize};
use usher_events::time::{Timestamp, rfc3339};
use usher_opening::presence::{MISSED, Outlook};

use super::pace;

/// Nobody is quiet in a smaller lobby, or with fewer visitors ahead. The audit relies on this number.
pub(super) const FRONT: u32 = 500;
/// A shorter interval saves too little.
const SHORTEST_S: u32 = 30;
/// Also the longest that admissions wait.
const LONGEST_S: u32 = 525;
/// For a heartbeat's round trip, and for the writer to learn that a promise has ended.
const SLACK_S: u32 = 2;
/// Visits per slot and minute, where the policy has no lower rate.
const VISITS_PER_MINUTE: u32 = 3;
const MINUTE_S: u32 = 60;

/// What a quiet visitor would otherwise poll for.
#[derive(Debug, Clone, Copy, PartialEq, Eq, Serialize, Deserialize, utoipa::ToSchema)]
pub struct Quiet {
    /// Number of present visitors ahead, up to a second ago. Null in the lobby.
    #[schema(required = true, example = 84_200)]
    pub ahead: Option<u32>,
    /// The highest number admitted so far.
    #[schema(example = 1250)]
    pub serving_number: u32,
    /// Number of visitors in the lobby.
    #[schema(example = 0)]
    pub lobby: u32,
    /// When the opening's state, schedule, policy, message or showings last changed, or whether it is sold out.
    /// Fetch the status if yours is older.
    #[serde(with = "rfc3339")]
    #[schema(value_type = String, format = DateTime, example = "2026-03-01T11:00:02.118Z")]
    pub news_at: Timestamp,
}

/// A quiet interval that was granted.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub(super) struct Grant {
    pub(super) interval_s: u32,
    pub(super) quiet: Quiet,
}

/// The quiet intervals of one opening.
#[derive(Debug, Default)]
pub(super) struct Promises {
    /// None while the opening is too small for quiet intervals.
    outlook: Option<Outlook>,
    /// The serving numbers of the last minute, one for each second.
    served: VecDeque<(i64, u32)>,
    news_at: Timestamp,
    /// The lowest number that is quiet until each second; 0 for the lobby.
    lowest: BTreeMap<i64, u32>,
    /// When this owner took over, until it has accounted for the promises of the one before.
    inherited_at: Option<Timestamp>,
    /// The number from which the writer holds admissions.
    held_from: Option<u32>,
    /// Whether admissions waited at the last review.
    is_waited_for: bool,
    /// Whether the writer's inbox has a review of this opening. It never has two.
    is_in_review: bool,
}

fn second(time: Timestamp) -> i64 {
    time.0.div_euclid(1_000)
}

/// Leaves time for a late heartbeat before the visitor is away.
fn longest_s(outlook: &Outlook) -> u32 {
    (outlook.away_after_s - outlook.away_after_s / 8).min(LONGEST_S)
}

/// The interval in the lobby, which ends shortly after the opening time at the latest.
fn lobby_interval_s(outlook: &Outlook, regular_s: u32, random: u64, now: Timestamp) -> u32 {
    let opens_in_s = u32::try_from((outlook.opens_at.ms_since(now).max(0) + 999) / 1_000).unwrap_or(u32::MAX);
    let longest_s = pace::spread_s(longest_s(outlook), random);
    // One heartbeat comes shortly before the opening, so that closed pages are away by then.
    if opens_in_s > MISSED * regular_s {
        return (opens_in_s - (MISSED - 1) * regular_s).min(longest_s);
    }
    // The crowd asks for its numbers over the time in which it would poll the status once.
    let over_s = (2 + outlook.lobby / 10_000).min(30);
    let after_s = 1 + u32::try_from(random % u64::from(over_s)).unwrap_or(0);
    (opens_in_s + after_s).min(longest_s)
}

impl Promises {
    /// A new owner knows neither the news nor the promises of the one before.
    pub(super) fn inherit(&mut self, now: Timestamp) {
        self.inherited_at = Some(now);
        self.note_news(now);
    }

    pub(super) fn note_news(&mut self, at: Timestamp) {
        self.news_at = self.news_at.max(at);
    }

    /// Takes note of the opening as it is at `now`.
    pub(super) fn follow(&mut self, outlook: Outlook, now: Timestamp) {
        if self.outlook.as_ref().is_some_and(|before| before.is_sold_out != outlook.is_sold_out) {
            self.note_news(now);
        }
        self.served.retain(|(at, _)| (second(now) - i64::from(MINUTE_S)..second(now)).contains(at));
        self.served.push_back((second(now), outlook.serving_number));
        self.outlook = Some(outlook);
    }

    /// If admissions have begun to wait since the last outlook, when the intervals that they wait for end.
    pub(super) fn new_wait(&mut self, outlook: &Outlook) -> Option<Timestamp> {
        let waited = std::mem::replace(&mut self.is_waited_for, outlook.held_batch_end.is_some());
        let last = outlook.held_batch_end.filter(|_| !waited)?;
        let (second, _) = self.lowest.iter().rfind(|(_, lowest)| **lowest <= last)?;
        Some(Timestamp((second + 1) * 1_000))
    }

    /// Twice the speed of the last minute, or of the policy if that is higher.
    fn fastest_per_minute(&self, outlook: &Outlook) -> u32 {
        let measured =
            self.served.front().map_or(0, |(_, before)| outlook.serving_number.saturating_sub(*before));
        let by_capacity = if outlook.waits_for_seats { 0 } else { outlook.capacity * VISITS_PER_MINUTE };
        let allowed = by_capacity.min(outlook.admissions_per_minute.unwrap_or(u32::MAX));
        (2 * measured.max(allowed)).max(MINUTE_S)
    }

    /// Grants a quiet interval to `number`, or to a visitor in the lobby if that is 0, unless they are too near the
    /// front. `regular_s` is their interval otherwise.
    pub(super) fn grant(
        &mut self,
        number: u32,
        regular_s: u32,
        random: u64,
        now: Timestamp,
    ) -> Option<Grant> {
        // A promise can be lost with its owner. The visitor then keeps their place only if they may miss a turn.
        let outlook = self.outlook.as_ref().filter(|outlook| outlook.misses > 0)?;
        let ahead = (number > 0).then(|| outlook.present.below(number));
        if ahead.unwrap_or(outlook.lobby) < FRONT {
            return None;
        }
        let interval_s = match ahead {
            None => lobby_interval_s(outlook, regular_s, random, now),
            Some(ahead) => {
                // The whole seat window can become free at once.
                let reach_s =
                    ahead.saturating_sub(outlook.capacity) * MINUTE_S / self.fastest_per_minute(outlook);
                let interval_s = Some(reach_s.min(longest_s(outlook))).filter(|it| *it >= SHORTEST_S)?;
                pace::spread_s(interval_s, random)
            }
        };
        let quiet = Quiet {
            ahead,
            serving_number: outlook.serving_number,
            lobby: outlook.lobby,
            news_at: self.news_at,
        };
        let mut promises = self.inherited();
        self.inherited_at = None;
        promises.push((number, now.plus_s(interval_s + SLACK_S)));
        for (number, until) in promises {
            self.promise(number, until, now);
        }
        Some(Grant { interval_s, quiet })
    }

    /// What the last owner can have promised, under the same policy. It is assumed only once a client asks for
    /// quiet intervals, so that it never slows an opening without any.
    fn inherited(&self) -> Vec<(u32, Timestamp)> {
        let (Some(since), Some(outlook)) = (self.inherited_at, &self.outlook) else { return Vec::new() };
        if outlook.lobby > 0 {
            return vec![(0, since.plus_s(longest_s(outlook)))];
        }
        let per_minute = u64::from(self.fastest_per_minute(outlook));
        let promise = |interval_s: u32| {
            let beyond = u32::try_from(per_minute * u64::from(interval_s) / u64::from(MINUTE_S)).ok()?;
            let number = outlook.present.nth((outlook.capacity + beyond).max(FRONT))?;
            Some((number, since.plus_s(interval_s + SLACK_S)))
        };
        (SHORTEST_S..=longest_s(outlook)).map_while(promise).collect()
    }

    fn promise(&mut self, number: u32, mut until: Timestamp, now: Timestamp) {
        // The lobby is promised only that admissions do not start before the time that it was told.
        if let (0, Some(outlook)) = (number, &self.outlook) {
            until = until.min(Timestamp(outlook.opens_at.0 - i64::from(SLACK_S) * 1_000));
        }
        if until > now {
            let lowest = self.lowest.entry(second(until)).or_insert(number);
            *lowest = number.min(*lowest);
        }
    }

    /// Whether the writer must review the opening before `number` is told to be quiet.
    pub(super) fn needs_review_for(&mut self, number: u32) -> bool {
        let is_held = self.held_from.is_some_and(|from| from <= number);
        !is_held && !self.lowest.is_empty() && !std::mem::replace(&mut self.is_in_review, true)
    }

    /// Whether the writer must review the opening this second.
    pub(super) fn needs_review(&mut self, is_crowded: bool) -> bool {
        if !is_crowded {
            self.outlook = None;
        }
        (is_crowded || self.held_from.is_some()) && !std::mem::replace(&mut self.is_in_review, true)
    }

    /// Starts a review: returns the lowest number that must not be admitted yet.
    pub(super) fn review(&mut self, now: Timestamp) -> Option<u32> {
        self.lowest = self.lowest.split_off(&second(now));
        self.held_from = self.lowest.values().copied().min();
        self.is_in_review = false;
        self.held_from
    }
}

#[cfg(test)]
mod tests;
