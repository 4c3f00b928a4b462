//! The admission rate and the serving number.

use hashbrown::HashMap;
use serde::{Deserialize, Serialize};
use usher_events::event::{Admitted, PolicyChanged, VisitorsAdmitted};
use usher_events::ids::AdmissionId;
use usher_events::policy::Policy;
use usher_events::time::Timestamp;

use crate::{CommandResult, Queue};

/// The shortest interval between automatic admissions, so that under load one event admits many visitors.
const MIN_BATCH_INTERVAL_MS: i64 = 100;
/// How much elapsed time one batch of admissions may use up, so that a late timer can catch up with the
/// admission rate. It includes the batch's own interval.
const MAX_CATCH_UP_MS: i64 = 1_000;
const MINUTE_MS: i64 = 60_000;

/// Paces admissions with a virtual schedule, as in the generic cell rate algorithm of ITU-T I.371. Manual
/// admissions do not use up the rate, and the serving number never falls.
#[derive(Debug, Clone, Default, Serialize, Deserialize)]
pub(crate) struct Admissions {
    serving_number: u32,
    /// The earliest time at which the admission rate limit allows the next admission.
    next_at: Timestamp,
    last_automatic_at: Option<Timestamp>,
    /// How many visitors each manual admission admitted.
    manual: HashMap<AdmissionId, u32>,
}

impl Admissions {
    pub(crate) fn serving_number(&self) -> u32 {
        self.serving_number
    }

    /// The earliest time for the next automatic admission.
    pub(super) fn next_automatic_at(&self, policy: &Policy) -> Timestamp {
        let spaced =
            self.last_automatic_at.map_or(Timestamp::default(), |at| Timestamp(at.0 + MIN_BATCH_INTERVAL_MS));
        if policy.admissions_per_minute.is_some() { spaced.max(self.next_at) } else { spaced }
    }

    /// How many admissions the rate allows at `now`.
    pub(super) fn count_allowed_by_rate(&self, now: Timestamp, policy: &Policy) -> u32 {
        let Some(per_minute) = policy.admissions_per_minute else { return u32::MAX };
        if now < self.next_at {
            return 0;
        }
        let unused_ms = now.ms_since(self.rate_unused_since(now, per_minute));
        u32::try_from(1 + unused_ms * i64::from(per_minute) / MINUTE_MS).unwrap_or(u32::MAX)
    }

    /// When the rate limit allows the next admission if `count` visitors are admitted at `now`.
    fn next_allowed_after(&self, now: Timestamp, count: u32, policy: &Policy) -> Timestamp {
        let Some(per_minute) = policy.admissions_per_minute else { return now };
        let used = (i64::from(count) * MINUTE_MS).div_euclid(i64::from(per_minute));
        let exact = used * i64::from(per_minute) == i64::from(count) * MINUTE_MS;
        Timestamp(self.rate_unused_since(now, per_minute).0 + used + i64::from(!exact))
    }

    /// The time from which unused admission allowance has accrued. It lies at most `MAX_CATCH_UP_MS` minus
    /// one admission interval in the past, or `MIN_BATCH_INTERVAL_MS` if that is longer.
    fn rate_unused_since(&self, now: Timestamp, per_minute: u32) -> Timestamp {
        let max_credit_ms = (MAX_CATCH_UP_MS - admission_interval_ms(per_minute)).max(MIN_BATCH_INTERVAL_MS);
        self.next_at.max(Timestamp(now.0 - max_credit_ms))
    }

    /// Builds the event that admits these visitors. Returns `None` if there are none.
    pub(super) fn admit(
        &self,
        now: Timestamp,
        manual: Option<AdmissionId>,
        admitted: Vec<Admitted>,
        queue: &Queue,
        policy: &Policy,
    ) -> Option<VisitorsAdmitted> {
        let waitlist = queue.is_waitlisted(&admitted.first()?.ticket);
        let longer_s = policy.waitlist_enter_within_s.filter(|_| waitlist).unwrap_or(0);
        Some(VisitorsAdmitted {
            at: now,
            admission: manual,
            enter_by: now.plus_s(policy.enter_within_s.max(longer_s)),
            serving_number: self.serving_number.max(admitted.last()?.number),
            next_admission_at: match manual {
                Some(_) => self.next_at,
                None => self.next_allowed_after(now, admitted_count(&admitted), policy),
            },
            admitted,
            waitlist,
        })
    }

    pub(crate) fn command_result(&self, admission: AdmissionId) -> CommandResult {
        let count = self.manual.get(&admission).copied().unwrap_or(0);
        CommandResult::Admission { admission, count, serving_number: self.serving_number }
    }

    // --- applying events ---

    /// Discards the admission allowance accrued before `at`, when the opening opens, resumes or drains.
    pub(super) fn apply_started(&mut self, at: Timestamp) {
        self.next_at = self.next_at.max(at);
    }

    /// Brings the next admission forward if the new policy has a faster admission rate.
    pub(crate) fn policy_changed(&mut self, event: &PolicyChanged) {
        if let Some(per_minute) = event.policy.admissions_per_minute {
            self.next_at = self.next_at.min(Timestamp(event.at.0 + admission_interval_ms(per_minute)));
        }
    }

    pub(super) fn apply_admitted(&mut self, event: &VisitorsAdmitted) {
        self.serving_number = event.serving_number;
        self.next_at = event.next_admission_at;
        match event.admission {
            Some(admission) => drop(self.manual.insert(admission, admitted_count(&event.admitted))),
            None => self.last_automatic_at = Some(event.at),
        }
    }
}

fn admitted_count(admitted: &[Admitted]) -> u32 {
    u32::try_from(admitted.len()).unwrap_or(u32::MAX)
}

/// The interval between two admissions, rounded up.
fn admission_interval_ms(per_minute: u32) -> i64 {
    i64::from(60_000_u32.div_ceil(per_minute.max(1)))
}
