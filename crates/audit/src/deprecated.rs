//! Former names of public items, kept so that dependent code still compiles.

#[deprecated(note = "renamed to `published_heads`")]
pub mod told {
    pub use crate::published_heads::ChainHead;
}

#[deprecated(note = "renamed to `Statement`")]
pub type Told = crate::why::Statement;

#[deprecated(note = "renamed to `Explainer`")]
pub type Teller<'a> = crate::why::Explainer<'a>;

pub(crate) mod root {
    #[deprecated(note = "renamed to `validation`")]
    pub mod judge {
        pub use crate::validation::*;
    }
    #[deprecated(note = "renamed to `rule_checker`")]
    pub mod referee {
        pub use crate::rule_checker::*;
    }
    #[deprecated(note = "renamed to `formatting`")]
    pub mod words {
        pub use crate::formatting::*;
    }
}

pub(crate) mod draw {
    #[deprecated(note = "renamed to `CheckResult`")]
    pub type Check = crate::draw::CheckResult;
    #[deprecated(note = "renamed to `PublishedDraw`")]
    pub type Published<'a> = crate::draw::PublishedDraw<'a>;
    #[deprecated(note = "renamed to `run_checks`")]
    pub fn all(published: &crate::draw::PublishedDraw<'_>) -> Vec<crate::draw::CheckResult> {
        crate::draw::run_checks(published)
    }
    #[deprecated(note = "renamed to `check_unchanged`")]
    pub fn kept(
        name: &str,
        saved: &crate::draw::Draw,
        current: &crate::draw::Draw,
    ) -> crate::draw::CheckResult {
        crate::draw::check_unchanged(name, saved, current)
    }
}

pub(crate) mod formatting {
    #[deprecated(note = "renamed to `TimeFormatter`")]
    pub type Clock = crate::formatting::TimeFormatter;
    #[deprecated(note = "renamed to `format_count`")]
    pub fn count(number: impl TryInto<u64>) -> String {
        crate::formatting::format_count(number)
    }
    #[deprecated(note = "renamed to `api_name`")]
    pub fn name(value: &impl serde::Serialize) -> String {
        crate::formatting::api_name(value)
    }
    #[deprecated(note = "renamed to `count_with_noun`")]
    pub fn some(number: impl TryInto<u64> + Copy, one: &str, many: &str) -> String {
        crate::formatting::count_with_noun(number, one, many)
    }
}

pub(crate) mod halls {
    #[deprecated(note = "renamed to `ShowingState`")]
    pub type Shown = crate::halls::ShowingState;
}

pub(crate) mod history {
    #[deprecated(note = "renamed to `OpeningEvent`")]
    pub type Act = crate::history::OpeningEvent;
    #[deprecated(note = "renamed to `Cancellation`")]
    pub type Cancelled = crate::history::Cancellation;
    #[deprecated(note = "renamed to `HoldEnd`")]
    pub use crate::history::HoldEnd as End;
    #[deprecated(note = "renamed to `SeatHolder`")]
    pub type Holder = crate::history::SeatHolder;
    #[deprecated(note = "renamed to `BookingFollowUp`")]
    pub use crate::history::BookingFollowUp as Later;
    #[deprecated(note = "renamed to `SeatLossReason`")]
    pub use crate::history::SeatLossReason as Lost;
    #[deprecated(note = "renamed to `TransitionCause`")]
    pub use crate::history::TransitionCause as How;
    #[deprecated(note = "renamed to `EventTime`")]
    pub type Moment = crate::history::EventTime;
    #[deprecated(note = "renamed to `RefundAmount`")]
    pub type Owed = crate::history::RefundAmount;
    #[deprecated(note = "renamed to `HoldSpan`")]
    pub type Span = crate::history::HoldSpan;
    #[deprecated(note = "renamed to `BookedSeatPeriod`")]
    pub type Stay = crate::history::BookedSeatPeriod;
    #[deprecated(note = "renamed to `TicketTransition`")]
    pub type Step = crate::history::TicketTransition;
    #[deprecated(note = "renamed to `SeatCounts`")]
    pub type Stock = crate::history::SeatCounts;
    #[deprecated(note = "renamed to `CurrencyTotals`")]
    pub type Sums = crate::history::CurrencyTotals;
    #[deprecated(note = "renamed to `add_totals`")]
    pub fn add(totals: &mut crate::history::CurrencyTotals, more: &crate::history::CurrencyTotals) {
        crate::history::add_totals(totals, more)
    }
    #[deprecated(note = "renamed to `currency_totals`")]
    pub fn sums(amount: Option<&usher_events::plan::Money>) -> crate::history::CurrencyTotals {
        crate::history::currency_totals(amount)
    }

    #[deprecated(note = "moved to `usher_events::rehearsal::is_rehearsal`")]
    pub fn is_rehearsal(opening: &str, title: &str) -> bool {
        usher_events::rehearsal::is_rehearsal(opening, title)
    }
}

pub(crate) mod published_heads {
    #[deprecated(note = "renamed to `ChainHead`")]
    pub type Head = crate::published_heads::ChainHead;
}

pub(crate) mod report {
    #[deprecated(note = "renamed to `BenefitCase`")]
    pub type Case = crate::report::BenefitCase;
    #[deprecated(note = "renamed to `ReportFigures`")]
    pub type Figures = crate::report::ReportFigures;
    #[deprecated(note = "renamed to `UnprovableKind`")]
    pub use crate::report::UnprovableKind as Question;
}

pub(crate) mod rule_checker {
    #[deprecated(note = "renamed to `ViolationKind`")]
    pub use crate::rule_checker::ViolationKind as Broken;
    #[deprecated(note = "renamed to `DuplicateShowings`")]
    pub type Duplicate = crate::rule_checker::DuplicateShowings;
    #[deprecated(note = "renamed to `RecordedEvent`")]
    pub type Fact<'a> = crate::rule_checker::RecordedEvent<'a>;
    #[deprecated(note = "renamed to `ShowingRef`")]
    pub type ShowingOf = crate::rule_checker::ShowingRef;
    #[deprecated(note = "renamed to `RuleChecker`")]
    pub type Referee = crate::rule_checker::RuleChecker;
    #[deprecated(note = "renamed to `DeadlineKind`")]
    pub use crate::rule_checker::DeadlineKind as Time;
    #[deprecated(note = "renamed to `AuditTotals`")]
    pub type Totals = crate::rule_checker::AuditTotals;
}

pub(crate) mod tables {
    #[deprecated(note = "renamed to `ColumnType`")]
    pub use crate::tables::ColumnType as Kind;
    #[deprecated(note = "renamed to `TableSource`")]
    pub type Recorded = crate::tables::TableSource;
    #[deprecated(note = "renamed to `history_tables`")]
    pub fn all(history: &crate::history::History) -> Vec<crate::tables::Table<'_>> {
        crate::tables::history_tables(history)
    }
}

pub(crate) mod validation {
    #[deprecated(note = "renamed to `ValidRecord`")]
    pub type Counted<'a> = crate::validation::ValidRecord<'a>;
    #[deprecated(note = "renamed to `LogValidationError`")]
    pub use crate::validation::LogValidationError as Fault;
    #[deprecated(note = "renamed to `LogValidator`")]
    pub type Judge = crate::validation::LogValidator;
    #[deprecated(note = "renamed to `RecordClass`")]
    pub use crate::validation::RecordClass as Seen;
}

pub(crate) mod what_if {
    #[deprecated(note = "renamed to `SaleOutcome`")]
    pub type Outcome = crate::what_if::SaleOutcome;
    #[deprecated(note = "renamed to `RuleOverrides`")]
    pub type Rules = crate::what_if::RuleOverrides;
}

pub(crate) mod why {
    #[deprecated(note = "renamed to `LocalizedExplainer`")]
    pub type Narrator<'a> = crate::why::LocalizedExplainer<'a>;
    #[deprecated(note = "renamed to `Explanation`")]
    pub type Story = crate::why::Explanation;
    #[deprecated(note = "renamed to `ExplainError`")]
    pub use crate::why::ExplainError as Unknown;
}

impl crate::draw::Draw {
    #[deprecated(note = "renamed to `has_beacon`")]
    pub fn names_beacon(&self) -> bool {
        self.has_beacon()
    }
}

impl crate::formatting::Language {
    #[deprecated(note = "renamed to `format_duration`")]
    pub fn lasting(self, ms: i64) -> String {
        self.format_duration(ms)
    }
}

impl crate::formatting::TimeFormatter {
    #[deprecated(note = "renamed to `zone_name`")]
    pub fn name(&self) -> &str {
        self.zone_name()
    }
    #[deprecated(note = "renamed to `parse`")]
    pub fn read(
        &self,
        text: &str,
        near: usher_events::time::Timestamp,
    ) -> Result<usher_events::time::Timestamp, String> {
        self.parse(text, near)
    }
    #[deprecated(note = "renamed to `time_with_millis`")]
    pub fn exactly(&self, at: usher_events::time::Timestamp) -> String {
        self.time_with_millis(at)
    }
}

impl crate::halls::Hall {
    #[deprecated(note = "renamed to `seats_named`")]
    pub fn named(&self, name: &str) -> Vec<u32> {
        self.seats_named(name)
    }
}

impl crate::halls::Halls {
    #[deprecated(note = "renamed to `without_plans`")]
    pub fn seats_alone() -> Self {
        Self::without_plans()
    }
    #[deprecated(note = "renamed to `apply`")]
    pub fn see(&mut self, event: &usher_events::event::Event) -> usize {
        self.apply(event)
    }
    #[deprecated(note = "renamed to `seat_mapping`")]
    pub fn moved(&self, showing: &usher_events::plan::Showing) -> Option<(u32, Vec<Option<u32>>)> {
        self.seat_mapping(showing)
    }
    #[deprecated(note = "renamed to `showing_at`")]
    pub fn shown(&self, index: u32) -> Option<&crate::halls::ShowingState> {
        self.showing_at(index)
    }
    #[deprecated(note = "renamed to `seat_labels`")]
    pub fn called(&self, showing: u32, seats: &[u32]) -> String {
        self.seat_labels(showing, seats)
    }
    #[deprecated(note = "renamed to `seat_ids`")]
    pub fn ids(&self, showing: u32, seats: &[u32]) -> Vec<&usher_events::ids::SeatId> {
        self.seat_ids(showing, seats)
    }
}

impl crate::history::Booking {
    #[deprecated(note = "renamed to `booked_seats`")]
    pub fn kept(&self) -> impl Iterator<Item = u32> {
        self.booked_seats()
    }
}

impl crate::history::History {
    #[deprecated(note = "renamed to `apply`")]
    pub fn see(&mut self, valid_record: &crate::validation::ValidRecord<'_>) {
        self.apply(valid_record)
    }
    #[deprecated(note = "renamed to `buyer_count`")]
    pub fn buyers(&self) -> usize {
        self.buyer_count()
    }
    #[deprecated(note = "renamed to `initial_schedule`")]
    pub fn announced(&self) -> Option<&usher_events::event::OpeningScheduled> {
        self.initial_schedule()
    }
    #[deprecated(note = "renamed to `admission_waits_ms`")]
    pub fn waits(&self) -> Vec<Option<i64>> {
        self.admission_waits_ms()
    }
    #[deprecated(note = "renamed to `record_takeover`")]
    pub fn taken_over(&mut self) {
        self.record_takeover()
    }
    #[deprecated(note = "renamed to `paid_per_seat`")]
    pub fn paid(&self, booking: &crate::history::Booking) -> Vec<(u32, Option<usher_events::plan::Money>)> {
        self.paid_per_seat(booking)
    }
    #[deprecated(note = "renamed to `seat_counts`")]
    pub fn stock(&self, only: Option<u32>) -> Vec<crate::history::SeatCounts> {
        self.seat_counts(only)
    }
    #[deprecated(note = "renamed to `queue_counts_at`")]
    pub fn line_at(
        &self,
        position: usher_log::record::Offset,
    ) -> std::collections::BTreeMap<usher_events::event::TicketState, u32> {
        self.queue_counts_at(position)
    }
    #[deprecated(note = "renamed to `ticket_state_at`")]
    pub fn visitor_at(
        &self,
        visitor: u32,
        position: usher_log::record::Offset,
    ) -> Option<usher_events::event::TicketState> {
        self.ticket_state_at(visitor, position)
    }
}

impl crate::history::Hold {
    #[deprecated(note = "renamed to `created_at`")]
    pub fn began(&self) -> crate::history::EventTime {
        self.created_at()
    }
    #[deprecated(note = "renamed to `spans_with_ends`")]
    pub fn stretches(
        &self,
    ) -> impl Iterator<Item = (&crate::history::HoldSpan, Option<crate::history::EventTime>)> {
        self.spans_with_ends()
    }
}

impl crate::history::OpeningEvent {
    #[deprecated(note = "renamed to `is_by_staff`")]
    pub fn is_by_hand(&self) -> bool {
        self.is_by_staff()
    }
}

impl crate::history::Sales {
    #[deprecated(note = "renamed to `hold_by_index`")]
    pub fn hold_of(&self, index: u32) -> &crate::history::Hold {
        self.hold_by_index(index)
    }
}

impl crate::rule_checker::RuleChecker {
    #[deprecated(note = "renamed to `check_event`")]
    pub fn see(&mut self, recorded: crate::rule_checker::RecordedEvent<'_>) {
        self.check_event(recorded)
    }
    #[deprecated(note = "renamed to `record_takeover`")]
    pub fn taken_over(&mut self, partition: usher_log::Partition, at: usher_events::time::Timestamp) {
        self.record_takeover(partition, at)
    }
    #[deprecated(note = "renamed to `set_writer_version`")]
    pub fn written_by(&mut self, partition: usher_log::Partition, version: &str) {
        self.set_writer_version(partition, version)
    }
    #[deprecated(note = "renamed to `violation_count`")]
    pub fn broken(&self) -> u64 {
        self.violation_count()
    }
    #[deprecated(note = "renamed to `violations_of_rule`")]
    pub fn broken_of(&self, rule: crate::rule_checker::Rule) -> u64 {
        self.violations_of_rule(rule)
    }
}

impl crate::rule_checker::Rule {
    #[deprecated(note = "renamed to `description`")]
    pub fn says(self) -> &'static str {
        self.description()
    }
}

impl crate::tables::TableSource {
    #[deprecated(note = "renamed to `apply`")]
    pub fn see(&mut self, valid_record: &crate::validation::ValidRecord<'_>) {
        self.apply(valid_record)
    }
}

impl crate::validation::LogValidator {
    #[deprecated(note = "renamed to `add_published_head`")]
    pub fn told(&mut self, head: crate::published_heads::ChainHead) {
        self.add_published_head(head)
    }
    #[deprecated(note = "renamed to `compare_published_heads`")]
    pub fn compare_told(&mut self) {
        self.compare_published_heads()
    }
    #[deprecated(note = "renamed to `finish`")]
    pub fn end(&mut self) {
        self.finish()
    }
    #[deprecated(note = "renamed to `validate`")]
    pub fn see<'a>(
        &mut self,
        partition: usher_log::Partition,
        stored: &'a usher_log::record::StoredRecord,
    ) -> Result<crate::validation::RecordClass<'a>, crate::validation::LogValidationError> {
        self.validate(partition, stored)
    }
    #[deprecated(note = "renamed to `validate_batch`")]
    pub fn see_all(
        &mut self,
        partition: usher_log::Partition,
        records: &[usher_log::record::StoredRecord],
        each: impl FnMut(&crate::validation::RecordClass<'_>),
    ) -> Result<(), crate::validation::LogValidationError> {
        self.validate_batch(partition, records, each)
    }
}

impl crate::validation::ValidRecord<'_> {
    #[deprecated(note = "renamed to `recorded_event`")]
    pub fn fact(&self) -> crate::rule_checker::RecordedEvent<'_> {
        self.recorded_event()
    }
}

impl crate::what_if::SaleOutcome {
    #[deprecated(note = "renamed to `actual`")]
    pub fn of(history: &crate::history::History) -> Self {
        Self::actual(history)
    }
    #[deprecated(note = "renamed to `simulate`")]
    pub fn under(history: &crate::history::History, rules: &crate::what_if::RuleOverrides) -> Self {
        Self::simulate(history, rules)
    }
}
