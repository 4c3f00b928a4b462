//! Checks the invariants from the log and the callers' replies, with code that is independent of the writer.

mod grace;
mod replies;
mod views;

use std::collections::HashSet;
use std::sync::Arc;

use usher_command::writer::PartitionState;
use usher_events::event::Event;
use usher_events::ids::Hash;
use usher_log::record::{StoredRecord, chain};
use usher_opening::{Command, schedule_id};
use usher_testing::rule;

use crate::simulation::crowd::{self, opening, wait_for_venue};
use crate::simulation::summary::CoverageCounts;
use crate::simulation::world::World;

/// A valid record with its event.
struct ValidRecord<'a> {
    stored: &'a StoredRecord,
    event: Arc<Event>,
}

/// Returns the records that fencing leaves valid: each takeover, and the records of its tenure that follow it
/// without a gap.
fn valid_records(records: &[StoredRecord]) -> Vec<ValidRecord<'_>> {
    let mut next: Option<(u64, u64)> = None;
    let mut valid = Vec::new();
    for stored in records {
        let (tenure, n) = (stored.record.headers.tenure, stored.record.headers.n);
        let is_valid = n == 0 || next == Some((tenure, n));
        // A takeover's tenure id is its random number plus its offset.
        let tenure = if n == 0 { tenure.wrapping_add(stored.offset) } else { tenure };
        next = is_valid.then_some((tenure, n + 1));
        if is_valid {
            valid.push(ValidRecord {
                stored,
                event: stored.record.event().expect("every valid record must be decodable"),
            });
        }
    }
    valid
}

/// Checks all invariants, and returns the run's coverage counts or the first violation.
pub(crate) fn check_invariants(world: &World) -> Result<CoverageCounts, String> {
    let records = world.log.records(0, 0, usize::MAX);
    let valid = valid_records(&records);
    check_hash_chain(&valid)?;
    check_no_duplicate_effects(&valid)?;
    check_no_secrets_logged(&records)?;
    grace::check_grace_after_outages(world, &valid)?;
    replies::check_replies(world, &records, &valid)?;
    views::check_views(world, &records, &valid)?;
    Ok(coverage_counts(world, &records, &valid))
}

fn coverage_counts(world: &World, records: &[StoredRecord], valid: &[ValidRecord<'_>]) -> CoverageCounts {
    let mut owner = None;
    let mut all = CoverageCounts {
        records: records.len() as u64,
        void_records: (records.len() - valid.len()) as u64,
        replies: world.replies.len() as u64,
        archived_refusals: world.replies.iter().filter(|answer| answer.is_archived_refusal()).count() as u64,
        outages: world.observers.values().map(|observer| observer.outage_ends.len() as u64).sum(),
        ..world.coverage_counts
    };
    for record in valid {
        match &*record.event {
            Event::WriterClaimed(event) => {
                all.takeovers += 1;
                all.owner_changes += u64::from(owner.is_some_and(|owner| owner != &event.address));
                owner = Some(&event.address);
            }
            Event::BookingConfirmed(event) => {
                all.bookings += 1;
                all.late_bookings += u64::from(event.late);
            }
            Event::RefundDue(_) => all.refunds += 1,
            Event::BookingCancelled(_) => all.cancelled_bookings += 1,
            Event::HoldsExpired(event) => all.expired_holds += event.holds.len() as u64,
            Event::AdmissionsExpired(event) => {
                all.missed_admissions += (event.away.len() + event.spent.len()) as u64
            }
            Event::VisitorsCalled(event) => all.calls += event.called.len() as u64,
            Event::OpeningClosed(_) => all.closed_openings += 1,
            _ => {}
        }
    }
    all
}

/// Checks that the opening's records form one hash chain without a gap.
fn check_hash_chain(valid: &[ValidRecord<'_>]) -> Result<(), String> {
    let (mut seq, mut last) = (0, Hash::default());
    for record in valid {
        let Some(key) = &record.stored.record.key else { continue };
        let headers = &record.stored.record.headers;
        seq += 1;
        let expected = chain(&last, key, &record.stored.record.value, headers);
        rule!(headers.seq == seq, "offset {}: seq is {}, expected {seq}", record.stored.offset, headers.seq);
        rule!(headers.chain == expected, "offset {}: the hash chain is broken", record.stored.offset);
        last = headers.chain;
    }
    Ok(())
}

/// Checks that no accepted command has a second effect.
fn check_no_duplicate_effects(valid: &[ValidRecord<'_>]) -> Result<(), String> {
    let mut seen = HashSet::new();
    for record in valid {
        // A visitor who declined can be admitted again, and may enter, decline or leave once in each turn.
        if matches!(*record.event, Event::VisitorsAdmitted(_) | Event::VisitorsCalled(_)) {
            record.event.tickets(|&ticket| {
                let ends_turn =
                    [Command::Decline { ticket }, wait_for_venue(ticket), Command::LeaveWindow { ticket }];
                for command in ends_turn.into_iter().chain([Command::Enter { ticket }]) {
                    seen.remove(&command.own_id(&command.digest(&opening())).unwrap());
                }
            });
        }

        let headers = &record.stored.record.headers;
        rule!(
            headers.actor.starts_with("timer:") || seen.insert(headers.command_id),
            "offset {}: command {} has a second effect: {}",
            record.stored.offset,
            headers.command_id,
            record.event.kind()
        );
    }
    Ok(())
}

/// Checks that no record, even a fenced one, contains a visitor's secret, the draw key, or the seed before
/// its draw.
fn check_no_secrets_logged(records: &[StoredRecord]) -> Result<(), String> {
    let seed = crowd::draw_keys().seed("a", &opening(), schedule_id(&opening())).unwrap().to_string();
    let secrets = crowd::secret_encodings();
    let mut drawn = false;
    for stored in records {
        let value = String::from_utf8_lossy(&stored.record.value);
        drawn |= value.contains("\"DrawHeld\"");
        let seed = (!drawn).then_some(seed.as_str());
        for secret in secrets.iter().map(String::as_str).chain(seed) {
            let is_leaked = value.contains(secret) || stored.record.headers.actor.contains(secret);
            rule!(!is_leaked, "offset {}: a secret is in the log", stored.offset);
        }
    }
    Ok(())
}

/// Checks that the owner's state equals an independent fold of the log up to the owner's position.
fn check_same_state(state: &PartitionState, owner: &PartitionState) -> Result<(), String> {
    let comparable = |state: &PartitionState| {
        let chained = state.openings.get(&opening());
        let chained = chained.map(|chained| {
            let opening = serde_json::to_value(&chained.opening).expect("the opening must serialise");
            (opening, chained.seq, chained.chain)
        });
        (chained, state.archived.get(&opening()).cloned())
    };
    rule!(
        state.cursor == owner.cursor,
        "the owner's cursor is {:?}, but replaying the log gives {:?}",
        owner.cursor,
        state.cursor
    );
    rule!(comparable(state) == comparable(owner), "the owner's opening differs from a replay of the log");
    Ok(())
}

/// Checks that the owner has folded every event of the opening that is in the log.
fn check_owner_has_all_events(state: &PartitionState, owner: &PartitionState) -> Result<(), String> {
    let seq = |state: &PartitionState| {
        let archived = state.archived.get(&opening()).map(|archived| archived.seq);
        state.openings.get(&opening()).map(|chained| chained.seq).or(archived)
    };
    let (known, logged) = (seq(owner), seq(state));
    rule!(known == logged, "the owner has {known:?} records of the opening, but the log has {logged:?}");
    Ok(())
}
