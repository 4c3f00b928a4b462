//! Replaces a room's opening before it reaches its lifetime limit of tickets.
//!
//! 1. A successor is scheduled with the same settings, and paused.
//! 2. The old opening drains, and new visitors queue in the successor.
//! 3. Once nobody waits in the old opening, its capacity shrinks as its visits
//!    end, and the successor's visitors are admitted by hand to the freed slots.
//! 4. The old opening is closed when it is empty, and the successor resumes.
//!
//! Each step follows from the state in the log, so a new owner continues where
//! the last one stopped.

use serde_json::json;
use sha2::{Digest, Sha256};
use tracing::info;
use usher_events::ids::{AdmissionId, CommandId, OpeningId};
use usher_events::policy::{Join, Policy};
use usher_events::states::OpeningState::{Closed, Draining, Open, Paused};
use usher_events::time::Timestamp;
use usher_http::problem::Problem;
use usher_opening::{Command, CommandResult, MAX_MEMBERS, Schedule, schedule_id};
use uuid::Uuid;

use super::room::{WaitingRoom, successor_number};
use super::site::Site;
use super::upkeep::ROUNDS_PER_MINUTE;
use crate::presence::OpeningLoad;

/// The maximum time until a replaced opening closes. Archiving counts from `closes_at`, which is otherwise
/// years away for an always-on waiting room.
const MAX_TIME_TO_CLOSE_S: u32 = 30 * 86_400;
const COMMAND_REASON: &str = "rollover";

#[derive(Debug, Clone, PartialEq, Eq)]
enum RolloverStep {
    ScheduleSuccessor,
    Pause(OpeningId),
    HandOverTo(OpeningId),
    SetCapacity(OpeningId, u32),
    Admit(u32),
    Close(OpeningId),
    Resume,
}

/// Returns the steps of replacing the opening that are due in this `round` of periodic maintenance.
fn plan_steps(room: &WaitingRoom, rollover_after: u32, round: u64) -> Vec<RolloverStep> {
    let (current, load) = (room.current(), room.current().load);
    if let Some(previous) = room.predecessor() {
        return match load.state {
            // An operator resumed the successor. Pause it again, or both openings would admit up to the full
            // capacity.
            Open => vec![RolloverStep::Pause(current.opening.clone())],
            Paused => plan_capacity_transfer(room, &previous.opening, previous.load, round),
            _ => Vec::new(),
        };
    }
    // Prefer to roll over when nobody is waiting, because queued visitors would see the successor as paused.
    let threshold = if load.waiting == 0 { rollover_after } else { 2 * rollover_after };
    match (load.state, room.successor()) {
        (Open, None) if load.tickets >= threshold && !current.has_seats => {
            vec![RolloverStep::ScheduleSuccessor]
        }
        (_, Some(next)) if next.load.state == Open => vec![RolloverStep::Pause(next.opening.clone())],
        (Open, Some(next)) if next.load.state == Paused => {
            vec![RolloverStep::HandOverTo(next.opening.clone())]
        }
        (Paused, None) => vec![RolloverStep::Resume],
        _ => Vec::new(),
    }
}

fn plan_capacity_transfer(
    room: &WaitingRoom,
    previous: &OpeningId,
    old: OpeningLoad,
    round: u64,
) -> Vec<RolloverStep> {
    let (new, mut steps) = (room.current().load, Vec::new());
    let (needed, available) = (old.occupied + old.waiting, new.capacity.saturating_sub(new.occupied));
    let capacity = needed.min(available).max(1);
    match old.state {
        Closed => {}
        Draining if needed == 0 => steps.push(RolloverStep::Close(previous.clone())),
        _ if capacity != old.capacity => steps.push(RolloverStep::SetCapacity(previous.clone(), capacity)),
        _ => {}
    }
    // Manual admissions bypass the admission rate, so apply it here.
    let allowed = new.admissions_per_minute.map_or(u64::MAX, |rate| {
        let admitted_by_round = |round: u64| round * u64::from(rate) / ROUNDS_PER_MINUTE;
        admitted_by_round(round + 1) - admitted_by_round(round)
    });
    let max_admissions = u32::try_from(allowed.min(MAX_MEMBERS as u64)).unwrap_or(0);
    let count = room.free_capacity().min(new.waiting).min(max_admissions);
    steps.extend((count > 0).then_some(RolloverStep::Admit(count)));
    steps
}

/// Takes the next steps of replacing the waiting room's opening, if that is due or under way.
pub(super) async fn advance_rollover(site: &Site, room: &WaitingRoom, round: u64) -> Result<(), Problem> {
    let current = &room.current().opening;
    for step in plan_steps(room, site.config.rollover_after, round) {
        let (opening, id, command) = match step {
            RolloverStep::ScheduleSuccessor => return schedule_successor(site, room).await,
            RolloverStep::HandOverTo(next) => return hand_over(site, current, &next).await,
            RolloverStep::Pause(opening) => (opening, random_command_id(), Command::Pause),
            RolloverStep::Close(opening) => (opening, random_command_id(), Command::Close),
            RolloverStep::SetCapacity(opening, capacity) => (
                opening,
                random_command_id(),
                Command::ChangePolicy { patch: json!({ "capacity": capacity }) },
            ),
            RolloverStep::Admit(count) => (
                current.clone(),
                None,
                Command::AdmitByHand { admission: AdmissionId(Uuid::new_v4()), count },
            ),
            // Undo only the gate's own pause, never an operator's. The gate never pauses the first opening,
            // and the fixed command id resumes each successor only once.
            RolloverStep::Resume if successor_number(&site.config.opening, current) == Some(0) => continue,
            RolloverStep::Resume => (current.clone(), Some(resume_command_id(current)), Command::Resume),
        };
        site.submit_command(&opening, id, COMMAND_REASON, command).await?;
    }
    Ok(())
}

fn random_command_id() -> Option<CommandId> {
    Some(CommandId(Uuid::new_v4()))
}

fn resume_command_id(opening: &OpeningId) -> CommandId {
    let mut bytes = [0; 16];
    bytes.copy_from_slice(&Sha256::digest(format!("gate resumes {opening}"))[..16]);
    CommandId(Uuid::new_v8(bytes))
}

fn reschedule_command(drains_at: Option<Option<Timestamp>>, closes_at: Option<Timestamp>) -> Command {
    Command::Reschedule { title: None, titles: None, poster: None, opens_at: None, drains_at, closes_at }
}

/// Reads an opening's settings by submitting an empty change, which writes no event.
async fn opening_settings(site: &Site, opening: &OpeningId) -> Result<CommandResult, Problem> {
    site.submit_command(opening, random_command_id(), COMMAND_REASON, reschedule_command(None, None)).await
}

async fn schedule_successor(site: &Site, room: &WaitingRoom) -> Result<(), Problem> {
    let settings = opening_settings(site, &room.current().opening).await?;
    let successor = room.successor_id(&site.state.writers, &site.config.opening);
    let (
        CommandResult::Opening {
            title, titles, poster, drains_at, closes_at: Some(closes_at), policy, ..
        },
        Some(next),
    ) = (settings, successor)
    else {
        return Err(Problem::internal("the opening cannot have a successor"));
    };
    let id = schedule_id(&next);
    let (draw_key_id, seed_commitment) = site.state.draw_keys.commit(&next, id).map_err(Problem::internal)?;
    let schedule = Schedule {
        title,
        titles,
        poster,
        opens_at: Timestamp::now(),
        drains_at,
        closes_at,
        // An opening cannot start paused. Until it is paused, requiring claims keeps out anyone who guesses
        // its id.
        policy: Policy { join: Join::Claim, ..*policy },
        beacon: None,
        plans: Default::default(),
        showings: Vec::new(),
        seed_commitment,
        draw_key_id,
    };
    site.submit_command(&next, Some(id), COMMAND_REASON, Command::Schedule(Box::new(schedule)))
        .await
        .map(drop)
}

async fn hand_over(site: &Site, old: &OpeningId, new: &OpeningId) -> Result<(), Problem> {
    let CommandResult::Opening { closes_at, message, policy, .. } = opening_settings(site, old).await? else {
        return Err(Problem::internal("expected an opening's settings"));
    };
    let closes_at = closes_at.min(Some(Timestamp::now().plus_s(MAX_TIME_TO_CLOSE_S)));
    for (opening, command) in [
        (new, Command::SetMessage { message }),
        (new, Command::ChangePolicy { patch: json!({ "join": policy.join }) }),
        (old, reschedule_command(Some(None), closes_at)),
        (old, Command::Drain),
    ] {
        site.submit_command(opening, random_command_id(), COMMAND_REASON, command).await?;
    }
    info!(site = site.config.name, %old, %new, "new visitors now queue in the successor opening");
    Ok(())
}

#[cfg(test)]
mod tests {
    use usher_events::states::OpeningState;

    use super::*;
    use crate::presence::OpeningSummary;

    /// An opening's state, capacity, number of visitors admitted or inside, and number waiting.
    type OpeningCounts = (OpeningState, u32, u32, u32);

    fn opening_id(n: usize) -> OpeningId {
        format!("sale--{n}").parse().unwrap()
    }

    fn summary(n: usize, (state, capacity, occupied, waiting): OpeningCounts) -> OpeningSummary {
        let load =
            OpeningLoad { state, tickets: 100, waiting, occupied, capacity, admissions_per_minute: None };
        OpeningSummary { opening: opening_id(n), load, has_seats: false }
    }

    fn planned_steps(rollover_after: u32, members: &[OpeningCounts]) -> Vec<RolloverStep> {
        let members = members.iter().enumerate().map(|(n, counts)| summary(n, *counts));
        plan_steps(&WaitingRoom::from_openings(members.collect()).unwrap(), rollover_after, 0)
    }

    #[test]
    fn only_a_seatless_opening_rolls_over_at_its_ticket_threshold_or_twice_that_if_busy() {
        assert_eq!(planned_steps(101, &[(Open, 5, 5, 0)]), []);
        assert_eq!(planned_steps(100, &[(Open, 5, 5, 0)]), [RolloverStep::ScheduleSuccessor]);
        assert_eq!(planned_steps(51, &[(Open, 5, 5, 1)]), []);
        assert_eq!(planned_steps(50, &[(Open, 5, 5, 1)]), [RolloverStep::ScheduleSuccessor]);
        let with_seats = OpeningSummary { has_seats: true, ..summary(0, (Open, 5, 5, 0)) };
        assert_eq!(plan_steps(&WaitingRoom::from_openings(vec![with_seats]).unwrap(), 1, 0), []);
    }

    #[test]
    fn the_successor_opening_gets_only_capacity_that_the_old_opening_cannot_use() {
        for (old, new, expected) in [
            ((Draining, 5, 3, 2), (Paused, 5, 0, 9), vec![]),
            ((Draining, 5, 3, 0), (Paused, 5, 0, 9), vec![RolloverStep::SetCapacity(opening_id(0), 3)]),
            (
                (Draining, 3, 2, 0),
                (Paused, 5, 0, 9),
                vec![RolloverStep::SetCapacity(opening_id(0), 2), RolloverStep::Admit(2)],
            ),
            // Three visitors who were away have returned, and go first.
            ((Draining, 2, 2, 3), (Paused, 5, 2, 9), vec![RolloverStep::SetCapacity(opening_id(0), 3)]),
            ((Draining, 1, 0, 0), (Paused, 1, 0, 9), vec![RolloverStep::Close(opening_id(0))]),
            ((Closed, 5, 4, 7), (Paused, 5, 0, 9), vec![RolloverStep::Admit(1)]),
            ((Draining, 5, 5, 0), (Open, 5, 0, 0), vec![RolloverStep::Pause(opening_id(1))]),
            ((Closed, 1, 0, 0), (Paused, 5, 4, 9), vec![RolloverStep::Resume]),
        ] {
            assert_eq!(planned_steps(1, &[old, new]), expected, "{old:?} {new:?}");
        }
    }

    #[test]
    fn admissions_during_a_rollover_respect_the_admission_rate() {
        let mut new = summary(1, (Paused, 1_000, 0, 1_000));
        new.load.admissions_per_minute = Some(7);
        let room = WaitingRoom::from_openings(vec![summary(0, (Closed, 1, 1, 0)), new]).unwrap();
        let minute: Vec<_> = (0..ROUNDS_PER_MINUTE).flat_map(|round| plan_steps(&room, 1, round)).collect();
        assert_eq!(minute, vec![RolloverStep::Admit(1); 7]);
    }
}
