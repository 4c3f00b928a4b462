//! The rules that never bend, checked from the log and what callers were
//! told; by code that is not the writer's.

mod answers;
mod views;

use std::collections::HashSet;
use std::sync::Arc;

use usher_command::writer::PartitionState;
use usher_events::event::Event;
use usher_events::ids::Hash;
use usher_log::record::{StoredRecord, chain};
use usher_opening::schedule_id;
use usher_rule_check::rule;

use crate::simulation::crowd::{self, opening};
use crate::simulation::summary::Summary;
use crate::simulation::world::World;

/// A valid record with its event.
struct Valid<'a> {
    stored: &'a StoredRecord,
    event: Arc<Event>,
}

/// Which records count, by the protocol's text: a takeover opens a tenure, and
/// only its unbroken continuation counts.
fn valid(records: &[StoredRecord]) -> Vec<Valid<'_>> {
    let mut next: Option<(u64, u64)> = None;
    let mut valid = Vec::new();
    for stored in records {
        let (tenure, n) = (stored.record.headers.tenure, stored.record.headers.n);
        let counts = n == 0 || next == Some((tenure, n));
        // A takeover's tenure is what it drew plus where it stands.
        let tenure = if n == 0 { tenure.wrapping_add(stored.offset) } else { tenure };
        next = counts.then_some((tenure, n + 1));
        if counts {
            valid.push(Valid {
                stored,
                event: stored.record.event().expect("a writer writes what it can read"),
            });
        }
    }
    valid
}

/// Checks everything; what happened, or what broke.
pub(crate) fn check(world: &World) -> Result<Summary, String> {
    let records = world.log.records(0, 0, usize::MAX);
    let valid = valid(&records);
    chained(&valid)?;
    once(&valid)?;
    no_secret(&records)?;
    answers::check(world, &records, &valid)?;
    views::check(world, &records, &valid)?;
    Ok(summary(world, &records, &valid))
}

fn summary(world: &World, records: &[StoredRecord], valid: &[Valid<'_>]) -> Summary {
    let mut owner = None;
    let mut all = Summary {
        records: records.len() as u64,
        voids: (records.len() - valid.len()) as u64,
        answers: world.answers.len() as u64,
        archived: world.answers.iter().filter(|answer| answer.is_archived()).count() as u64,
        ..world.counts
    };
    for record in valid {
        match &*record.event {
            Event::WriterClaimed(event) => {
                all.takeovers += 1;
                all.moves += u64::from(owner.is_some_and(|owner| owner != &event.address));
                owner = Some(&event.address);
            }
            Event::BookingConfirmed(event) => {
                all.bookings += 1;
                all.late += u64::from(event.late);
            }
            Event::RefundDue(_) => all.refunds += 1,
            Event::BookingCancelled(_) => all.cancelled += 1,
            Event::HoldsExpired(event) => all.expired += event.holds.len() as u64,
            Event::AdmissionsExpired(event) => all.missed += (event.away.len() + event.spent.len()) as u64,
            Event::OpeningClosed(_) => all.closed += 1,
            _ => {}
        }
    }
    all
}

/// Every opening's records form one chain without a gap.
fn chained(valid: &[Valid<'_>]) -> Result<(), String> {
    let (mut seq, mut last) = (0, Hash::default());
    for record in valid {
        let Some(key) = &record.stored.record.key else { continue };
        let headers = &record.stored.record.headers;
        seq += 1;
        let expected = chain(&last, key, &record.stored.record.value, headers);
        rule!(headers.seq == seq, "offset {}: seq {} where {seq} follows", record.stored.offset, headers.seq);
        rule!(headers.chain == expected, "offset {}: the chain is broken", record.stored.offset);
        last = headers.chain;
    }
    Ok(())
}

/// An accepted command has no second effect.
fn once(valid: &[Valid<'_>]) -> Result<(), String> {
    let mut seen = HashSet::new();
    for record in valid {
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

/// No visitor's secret and no draw key is ever in the log, void records
/// included, and no seed before its draw.
fn no_secret(records: &[StoredRecord]) -> Result<(), String> {
    let seed = crowd::keys().seed("a", &opening(), schedule_id(&opening())).unwrap().to_string();
    let secrets = crowd::secret_marks();
    let mut drawn = false;
    for stored in records {
        let value = String::from_utf8_lossy(&stored.record.value);
        drawn |= value.contains("\"DrawHeld\"");
        let seed = (!drawn).then_some(seed.as_str());
        for secret in secrets.iter().map(String::as_str).chain(seed) {
            let told = value.contains(secret) || stored.record.headers.actor.contains(secret);
            rule!(!told, "offset {}: a secret is in the log", stored.offset);
        }
    }
    Ok(())
}

/// The owner's state is what the log makes, by whoever folds it, as far as
/// the owner has read.
fn same_state(state: &PartitionState, owner: &PartitionState) -> Result<(), String> {
    let told = |state: &PartitionState| {
        let chained = state.openings.get(&opening());
        let chained = chained.map(|chained| {
            let opening = serde_json::to_value(&chained.opening).expect("an opening can be kept");
            (opening, chained.seq, chained.chain)
        });
        (chained, state.archived.get(&opening()).cloned())
    };
    rule!(
        state.cursor == owner.cursor,
        "the owner thinks to be at {:?}, not {:?}",
        owner.cursor,
        state.cursor
    );
    rule!(told(state) == told(owner), "the owner's opening is not what the log makes");
    Ok(())
}

/// Behind what the owner has read no record counts, unless it is a takeover that
/// landed late.
fn has_all(state: &PartitionState, owner: &PartitionState) -> Result<(), String> {
    let seq = |state: &PartitionState| {
        let archived = state.archived.get(&opening()).map(|archived| archived.seq);
        state.openings.get(&opening()).map(|chained| chained.seq).or(archived)
    };
    let (known, there) = (seq(owner), seq(state));
    rule!(known == there, "the owner has {known:?} records of the opening, the log {there:?}");
    Ok(())
}
