//! Reads what concerns an opening in the others, which may be in any partition: their sales in its halls or under its
//! external ids, the other ends of its exchanges, and names.
//!
//! For the sales, the log is read twice more, so that memory does not grow with it: once to find the openings that have such a
//! showing, and, if there are any, once for their bookings. Their own rules are not checked.

use std::collections::BTreeMap;
use std::sync::Arc;

use hashbrown::{HashMap, HashSet};
use usher_events::event::Event;
use usher_events::halls::{ASSUMED_LENGTH_MS, HallKey, ShownNames};
use usher_events::ids::OpeningId;
use usher_events::time::Timestamp;
use usher_events::venues::showings_in;
use usher_log::Partition;
use usher_log::record::{Offset, Record, StoredRecord};

use super::{FencingState, FencingVerdict, LogValidator};
use crate::rule_checker::{HallNames, RecordedEvent, RuleChecker, is_before_minor};

/// How nearly all records begin. None of these has a plan or a showing, so searches do not decode them.
const BULK_PREFIXES: [&str; 6] = [
    r#"{"type":"Visit"#,
    r#"{"type":"Seats"#,
    r#"{"type":"Hold"#,
    r#"{"type":"Payment"#,
    r#"{"type":"Booking"#,
    r#"{"type":"Check"#,
];

fn decode_unless_bulk(record: &Record) -> Option<(&OpeningId, Arc<Event>)> {
    let is_bulk = BULK_PREFIXES.iter().any(|prefix| record.value.starts_with(prefix.as_bytes()));
    Some((record.key.as_ref().filter(|_| !is_bulk)?, record.event().ok()?))
}

/// The fencing state of one pass over the log.
#[derive(Debug, Default)]
struct Pass(HashMap<Partition, FencingState>);

impl Pass {
    /// Returns the takeovers and valid records, except the audited opening's.
    fn others<'a>(
        &mut self,
        audit: &LogValidator,
        partition: Partition,
        records: &'a [StoredRecord],
    ) -> Vec<&'a StoredRecord> {
        let mut valid = self.valid(audit, partition, records);
        valid.retain(|stored| stored.record.key != audit.only_opening);
        valid
    }

    /// Returns the takeovers and valid records. The audited opening's partition ends where the audit did.
    fn valid<'a>(
        &mut self,
        audit: &LogValidator,
        partition: Partition,
        records: &'a [StoredRecord],
    ) -> Vec<&'a StoredRecord> {
        let end = audit.fencing_states.get(&partition).map(|state| state.next_offset);
        let fencing = self.0.entry(partition).or_default();
        let counts = |stored: &&StoredRecord| {
            fencing.classify(stored.offset, &stored.record) != FencingVerdict::Void
                && end.is_none_or(|end| stored.offset < end)
                && !audit.excluded_records.contains(&(partition, stored.offset))
        };
        records.iter().filter(counts).collect()
    }
}

/// Finds the openings that use a hall when the audited one does, or one of its external ids.
#[derive(Debug, Default)]
pub struct RivalSearch {
    pass: Pass,
    halls: HashMap<OpeningId, HallNames>,
    external_ids: HashSet<String>,
    rivals: HashSet<OpeningId>,
}

impl RivalSearch {
    /// `audit` has read the whole opening.
    pub fn new(audit: &LogValidator) -> Self {
        Self { external_ids: audit.referee.external_ids(), ..Self::default() }
    }

    /// Searches the next records of a partition.
    pub fn read(&mut self, audit: &LogValidator, partition: Partition, records: &[StoredRecord]) {
        for StoredRecord { record, .. } in self.pass.others(audit, partition, records) {
            let Some((opening, event)) = decode_unless_bulk(record) else { continue };
            let halls = self.halls.entry_ref(opening).or_default();
            halls.apply(opening, &event);

            let is_rival = showings_in(&event).iter().any(|showing| {
                let assumed_end = Timestamp(showing.starts_at.0.saturating_add(ASSUMED_LENGTH_MS));
                let period = showing.starts_at..showing.ends_at.unwrap_or(assumed_end);
                let hall =
                    halls.occupied_by(showing).map(|hall| HallKey::new(showing.venue.as_deref(), hall));
                hall.is_some_and(|hall| audit.referee.hall_sales.is_used(&hall, &period))
                    || showing.external_id.as_ref().is_some_and(|id| self.external_ids.contains(id))
            });
            self.rivals.extend(is_rival.then(|| opening.clone()));
        }
    }

    /// Returns the reader for the last pass, unless no opening was found.
    pub fn finish(self) -> Option<RivalSales> {
        (!self.rivals.is_empty()).then(|| RivalSales { rivals: self.rivals, ..RivalSales::default() })
    }
}

/// Adds the showings and bookings of the openings that a [`RivalSearch`] found to the audit.
#[derive(Debug, Default)]
pub struct RivalSales {
    pass: Pass,
    rivals: HashSet<OpeningId>,
    /// The partitions whose current writer is of a release before 0.10.0.
    of_earlier_release: HashSet<Partition>,
    /// Follows the rivals' bookings. Only what it knows of their external ids is used.
    checker: RuleChecker,
}

impl RivalSales {
    /// Reads the next records of a partition. Call [`Self::finish`] after the last.
    pub fn read(&mut self, audit: &mut LogValidator, partition: Partition, records: &[StoredRecord]) {
        let records = self.pass.others(audit, partition, records);
        let sales = &mut audit.referee.hall_sales;
        if let Some(event) = records.last().and_then(|last| last.record.event().ok()) {
            sales.record_progress(partition, event.at());
        }

        let is_needed =
            |stored: &&StoredRecord| stored.record.key.as_ref().is_none_or(|key| self.rivals.contains(key));
        for StoredRecord { offset, record, .. } in records.into_iter().filter(is_needed) {
            let Ok(event) = record.event() else { continue };
            if let Some(opening) = &record.key {
                let actor = &record.headers.actor;
                let recorded = RecordedEvent { partition, offset: *offset, opening, actor, event: &event };
                sales.apply(recorded, self.of_earlier_release.contains(&partition));
                self.checker.check_event(recorded);
            } else if let Event::WriterClaimed(claim) = &*event {
                self.of_earlier_release.remove(&partition);
                self.of_earlier_release.extend(is_before_minor(&claim.version, 10).then_some(partition));
            }
        }
    }

    /// Adds the showings that share an external id with the audited opening. Call [`LogValidator::finish`] next.
    pub fn finish(self, audit: &mut LogValidator) {
        audit.referee.adopt_duplicates(self.checker);
    }
}

/// Compares the audited opening's exchanges with the openings at their other ends.
#[derive(Debug)]
pub struct ExchangeComparison {
    pass: Pass,
    openings: HashSet<OpeningId>,
    /// Checks all of `openings` together. Only its findings about the exchanges are used.
    checker: RuleChecker,
}

impl ExchangeComparison {
    /// `audit` has read the whole opening.
    pub fn new(audit: &LogValidator) -> Self {
        let openings = audit.referee.exchanging_openings().cloned().collect();
        Self { pass: Pass::default(), openings, checker: RuleChecker::default() }
    }

    /// Reads the next records of a partition.
    pub fn read(&mut self, audit: &LogValidator, partition: Partition, records: &[StoredRecord]) {
        if self.openings.is_empty() {
            return;
        }

        let mut records = self.pass.valid(audit, partition, records);
        records.retain(|stored| stored.record.key.as_ref().is_none_or(|key| self.openings.contains(key)));
        for StoredRecord { offset, record, .. } in records {
            let Ok(event) = record.event() else { continue };
            if let Some(opening) = &record.key {
                let actor = &record.headers.actor;
                self.checker.check_event(RecordedEvent {
                    partition,
                    offset: *offset,
                    opening,
                    actor,
                    event: &event,
                });
            } else if let Event::WriterClaimed(claim) = &*event {
                self.checker.record_takeover(partition, claim.at);
                self.checker.set_writer_version(partition, &claim.version);
                self.checker.record_sales_pause(partition, claim);
            }
        }
    }

    /// Adds the exchanges on which the openings disagree to the audit's violations.
    pub fn finish(mut self, audit: &mut LogValidator) {
        self.checker.check_missing_exchange_steps();
        if let Some(opening) = &audit.only_opening {
            audit.referee.adopt_exchange_violations(opening, &self.checker);
        }
    }
}

/// Finds the names that any opening has stated for venues and halls.
#[derive(Debug)]
pub struct NameSearch {
    pass: Pass,
    /// Has read nothing, and so leaves out only the excluded records.
    filter: LogValidator,
    by_opening: BTreeMap<OpeningId, ShownNames>,
}

impl NameSearch {
    /// The `excluded_records` have no effect.
    pub fn new(excluded_records: Vec<(Partition, Offset)>) -> Self {
        Self {
            pass: Pass::default(),
            filter: LogValidator::new(None, excluded_records),
            by_opening: BTreeMap::new(),
        }
    }

    /// Searches the next records of a partition.
    pub fn read(&mut self, partition: Partition, records: &[StoredRecord]) {
        let records = self.pass.others(&self.filter, partition, records);
        for (opening, event) in records.into_iter().filter_map(|stored| decode_unless_bulk(&stored.record)) {
            if event.hall_facts().is_some() {
                self.by_opening.entry(opening.clone()).or_default().apply(&event);
            }
        }
    }

    /// Returns the latest name of each place.
    pub fn finish(self) -> ShownNames {
        let mut names = ShownNames::default();
        self.by_opening.values().for_each(|stated| names.merge(stated));
        names
    }
}
