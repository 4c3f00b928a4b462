//! Payments that take longer than a visit, such as bank transfers. Their hold outlasts the visit.

use serde::{Deserialize, Serialize};
use usher_events::ids::{Actor, PaymentId};
use usher_events::policy::Policy;
use usher_events::time::Timestamp;

use crate::Refusal;

/// The payments of one hold, such as bank transfers, that have a deadline beyond the visit.
#[derive(Debug, Clone, Serialize, Deserialize)]
pub(super) struct SlowPayments {
    /// When the first slow payment began. The policy's limit counts from here, so further payments cannot
    /// prolong it.
    since: Timestamp,
    /// The hold's deadline before the first slow payment.
    ordinary_deadline: Timestamp,
    payments: Vec<PaymentId>,
}

impl SlowPayments {
    pub(super) fn new(since: Timestamp, ordinary_deadline: Timestamp) -> Self {
        Self { since, ordinary_deadline, payments: Vec::new() }
    }

    /// Refuses unless a payment may take until `pay_by`, given the hold's `earlier` slow payments.
    pub(super) fn check_deadline(
        earlier: Option<&Self>,
        now: Timestamp,
        actor: &Actor,
        pay_by: Timestamp,
        policy: &Policy,
    ) -> Result<(), Refusal> {
        let invalid = |problem: &str| Err(Refusal::invalid("pay_by", problem));
        if matches!(actor, Actor::Visitor(_)) {
            return invalid("only the shop or staff can set a payment's deadline");
        }
        let Some(max_payment_s) = policy.max_payment_s else {
            return invalid("the policy allows no slow payments; set `max_payment_s`");
        };
        let latest = earlier.map_or(now, |slow| slow.since).plus_s(max_payment_s);
        if pay_by <= now {
            return invalid("this time has passed");
        }
        if pay_by > latest {
            return invalid(&format!("the policy's `max_payment_s` allows {latest} at the latest"));
        }
        Ok(())
    }

    /// The hold deadline to restore when `payment` ends, if it is the last slow payment.
    pub(super) fn restored_deadline_after(&self, payment: PaymentId) -> Option<Timestamp> {
        (self.payments == [payment]).then_some(self.ordinary_deadline)
    }

    pub(super) fn add(&mut self, payment: PaymentId) {
        self.payments.push(payment);
    }

    pub(super) fn remove(&mut self, payment: PaymentId) {
        self.payments.retain(|known| *known != payment);
    }
}
