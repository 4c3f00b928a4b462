//! Former names of public items, kept so that dependent code still compiles.

#![allow(missing_docs, reason = "each deprecation note names the documented replacement")]

#[deprecated(note = "renamed to `SeatLabel`")]
pub type Place = crate::plan::SeatLabel;

pub(crate) mod about {
    #[deprecated(note = "renamed to `SeatStateChange`")]
    pub type SeatsBecome<'a> = crate::about::SeatStateChange<'a>;
}

pub(crate) mod background {
    #[deprecated(note = "iterate directly: yielding starved the work on a busy core")]
    pub fn yield_periodically<T>(items: impl IntoIterator<Item = T>) -> impl Iterator<Item = T> {
        items.into_iter()
    }
    #[deprecated(note = "iterate directly: yielding starved the work on a busy core")]
    pub fn giving_way<T>(items: impl IntoIterator<Item = T>) -> impl Iterator<Item = T> {
        items.into_iter()
    }
    #[deprecated(note = "renamed to `run_exclusively`")]
    pub fn in_turn<T>(work: impl FnOnce() -> T) -> T {
        crate::background::run_exclusively(work)
    }
    #[deprecated(note = "renamed to `sort_in_buckets`")]
    pub fn sort_spread<T: Ord>(items: &mut [T], head: impl Fn(&T) -> u8) {
        crate::background::sort_in_buckets(items, head)
    }
}

pub(crate) mod event {
    #[deprecated(note = "renamed to `KeyPurpose`")]
    pub use crate::event::KeyPurpose as Signs;
}

pub(crate) mod ids {
    #[deprecated(note = "renamed to `ActorHeader`")]
    pub type ActedBy<'a> = crate::ids::ActorHeader<'a>;
    #[deprecated(note = "renamed to `MAX_REASON_CHARS`")]
    pub const REASON_CHARS: usize = crate::ids::MAX_REASON_CHARS;
}

pub(crate) mod text {
    #[deprecated(note = "renamed to `normalize`")]
    pub fn compose(text: &mut String) {
        crate::text::normalize(text)
    }
    #[deprecated(note = "renamed to `validation_error`")]
    pub fn fault(text: &str) -> Option<String> {
        crate::text::validation_error(text)
    }
    #[deprecated(note = "renamed to `eq_normalized`")]
    pub fn reads_as(one: &str, other: &str) -> bool {
        crate::text::eq_normalized(one, other)
    }
}

impl crate::ids::Actor {
    #[deprecated(note = "renamed to `with_reason`")]
    pub fn because(self, reason: &str) -> Self {
        self.with_reason(reason)
    }
}

impl crate::plan::Money {
    #[deprecated(note = "renamed to `validation_error`")]
    pub fn fault(&self, expected: Option<&str>) -> Option<crate::plan::PlanError> {
        self.validation_error(expected)
    }
}

impl crate::plan::Names {
    #[deprecated(note = "renamed to `from_plan`")]
    pub fn of(plan: &crate::plan::Plan) -> Self {
        Self::from_plan(plan)
    }
    #[deprecated(note = "renamed to `label`")]
    pub fn place(&self, nth: usize, seat: crate::ids::SeatId) -> Option<crate::plan::SeatLabel> {
        self.label(nth, seat)
    }
}

impl crate::plan::Plan {
    #[deprecated(note = "renamed to `errors`")]
    pub fn faults(&self) -> impl Iterator<Item = crate::plan::PlanError> {
        self.errors()
    }
}

impl crate::plan::SeatDetails {
    #[deprecated(note = "renamed to `initially_blocked`")]
    pub fn blocked_at_first(&self) -> std::collections::HashSet<&crate::ids::SeatId> {
        self.initially_blocked()
    }
}

impl crate::prices::Fares {
    #[deprecated(note = "renamed to `fare_for`")]
    pub fn of(&self, place: &crate::plan::SeatLabel) -> crate::prices::Fare {
        self.fare_for(place)
    }
    #[deprecated(note = "renamed to `restricted_to`")]
    pub fn only(&self, seats: &[crate::ids::SeatId]) -> Self {
        self.restricted_to(seats)
    }
}

impl crate::prices::Prices {
    #[deprecated(note = "renamed to `normalized`")]
    pub fn composed(self) -> Self {
        self.normalized()
    }
    #[deprecated(note = "renamed to `with_standard_price`")]
    pub fn offered(&self, plan: &Self, place: crate::plan::SeatLabel) -> crate::plan::SeatLabel {
        self.with_standard_price(plan, place)
    }
    #[deprecated(note = "renamed to `errors`")]
    pub fn faults(
        &self,
        plan: &Self,
        has_seat: impl Fn(&crate::ids::SeatId) -> bool,
        has_category: impl Fn(&str) -> bool,
    ) -> Vec<crate::plan::PlanError> {
        self.errors(plan, has_seat, has_category)
    }
}

impl crate::time::Timestamp {
    #[deprecated(note = "renamed to `validation_error`")]
    pub fn fault(self) -> Option<&'static str> {
        self.validation_error()
    }
}

impl<'a> crate::ids::ActorHeader<'a> {
    #[deprecated(note = "renamed to `parse`")]
    pub fn read(actor: &'a str) -> Self {
        Self::parse(actor)
    }
}

impl<'a> crate::ledger::Entry<'a> {
    #[deprecated(note = "renamed to `refund_due`")]
    pub fn owed(&self) -> Option<crate::ids::RefundId> {
        self.refund_due()
    }
}
