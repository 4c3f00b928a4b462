//! Replaces a room's opening before it reaches its lifetime limit of tickets.
//!
//! 1. A successor is scheduled with the same settings. Its `rollover` flag stops
//!    its automatic admissions.
//! 2. The old opening drains, and new visitors queue in the successor.
//! 3. Once nobody waits in the old opening, its capacity shrinks as its visits
//!    end, and the gate fills the freed slots by sending `AdmitByHand` to the successor.
//! 4. The old opening is closed when it is empty, and the flag is cleared.
//!
//! Release 0.3.0 paused the successor instead of setting the flag. A rollover that 0.3.0 began is also finished with a
//! pause and a resume.
//!
//! Each step follows from the state in the log, so a new owner continues where
//! the last one stopped.

use serde_json::json;
use sha2::{Digest, Sha256};
use tracing::{info, warn};
use usher_events::ids::{AdmissionId, CommandId, OpeningId};
use usher_events::policy::{Join, Policy};
use usher_events::states::OpeningState::{Closed, Draining, Open, Paused};
use usher_events::time::Timestamp;
use usher_http::problem::Problem;
use usher_opening::{Command, CommandResult, MAX_MEMBERS, Refusal, Schedule, schedule_id};
use uuid::Uuid;

use super::room::{WaitingRoom, successor_number};
use super::site::Site;
use super::upkeep::ROUNDS_PER_MINUTE;
use crate::presence::OpeningSummary;

/// The maximum time until a replaced opening closes. Archiving counts from `closes_at`, which is otherwise
/// years away for an always-on waiting room.
const MAX_TIME_TO_CLOSE_S: u32 = 30 * 86_400;
const COMMAND_REASON: &str = "rollover";

#[derive(Debug, Clone, PartialEq, Eq)]
enum RolloverStep {
    ScheduleSuccessor,
    /// Sets the `rollover` flag of a new successor.
    MarkSuccessor(OpeningId),
    /// Stops or restarts an opening's automatic admissions, through its `rollover` flag.
    HoldAdmissions(OpeningId, bool),
    HandOverTo(OpeningId),
    SetCapacity(OpeningId, u32),
    Admit(u32),
    Close(OpeningId),
    /// Pauses a successor that is open without the `rollover` flag while the old opening is still live. Otherwise both
    /// openings would admit up to the full capacity.
    PauseUnmarked,
    /// Resumes a successor that release 0.3.0 paused instead of setting its `rollover` flag.
    ResumeUnmarked,
}

/// Returns the steps of replacing the opening that are due in this `round` of periodic maintenance.
fn plan_steps(room: &WaitingRoom, rollover_after: u32, round: u64) -> Vec<RolloverStep> {
    let current = room.current();
    let load = room.current().load;
    if let Some(previous) = room.predecessor() {
        return match load.state {
            Open if !current.gate.rollover => vec![RolloverStep::PauseUnmarked],
            _ => plan_capacity_transfer(room, previous, round),
        };
    }

    // Prefer to roll over when nobody is waiting, because the queue positions shown in the successor do not count the
    // visitors who still wait in the old opening.
    let threshold = if load.waiting == 0 { rollover_after } else { 2 * rollover_after };
    let step = match (load.state, room.successor()) {
        (Open | Paused | Draining, _) if current.gate.rollover => {
            RolloverStep::HoldAdmissions(current.opening.clone(), false)
        }
        (Open, None) if load.tickets >= threshold && !current.has_seats && !room.is_bypassed() => {
            RolloverStep::ScheduleSuccessor
        }
        (_, Some(next)) if next.load.state == Open && !next.gate.rollover => {
            RolloverStep::MarkSuccessor(next.opening.clone())
        }
        (Open, Some(next)) if matches!(next.load.state, Open | Paused) => {
            RolloverStep::HandOverTo(next.opening.clone())
        }
        (Paused, None) => RolloverStep::ResumeUnmarked,
        _ => return Vec::new(),
    };
    vec![step]
}

fn plan_capacity_transfer(room: &WaitingRoom, previous: &OpeningSummary, round: u64) -> Vec<RolloverStep> {
    let current = room.current();
    let mut steps = Vec::new();
    let old = previous.load;
    let new = current.load;
    let old_id = || previous.opening.clone();

    // An operator's pause of the successor must stop the old opening's admissions too. A draining opening cannot be
    // paused, so set its `rollover` flag instead.
    if old.state != Closed && previous.gate.rollover != room.is_paused() {
        steps.push(RolloverStep::HoldAdmissions(old_id(), room.is_paused()));
    }

    // Do not transfer capacity to a successor that has closed, or that is draining without the `rollover` flag.
    if new.state == Closed || new.state == Draining && !current.gate.rollover {
        return steps;
    }
    let needed = old.occupied + old.waiting;
    let available = new.capacity.saturating_sub(new.occupied);
    let capacity = needed.min(available).max(1);
    match old.state {
        Closed => {}
        Draining if needed == 0 => steps.push(RolloverStep::Close(old_id())),
        _ if capacity != old.capacity => steps.push(RolloverStep::SetCapacity(old_id(), capacity)),
        _ => {}
    }

    // Manual admissions bypass the admission rate, so apply it here.
    let allowed = new.admissions_per_minute.map_or(u64::MAX, |rate| {
        let admitted_by_round = |round: u64| round * u64::from(rate) / ROUNDS_PER_MINUTE;
        admitted_by_round(round + 1) - admitted_by_round(round)
    });
    let max_admissions = u32::try_from(allowed.min(MAX_MEMBERS as u64)).unwrap_or(0);
    let count = room.free_capacity().min(new.waiting).min(max_admissions);
    steps.extend((count > 0 && !room.is_paused()).then_some(RolloverStep::Admit(count)));
    steps
}

/// Carries out one site's rollovers. The fields only avoid repeated commands and log lines; progress is in the log.
#[derive(Debug, Default)]
pub(super) struct Rollover {
    /// The opening that the gate must not resume, because any pause of it is known to come from an operator.
    operator_paused: Option<OpeningId>,
    is_failing: bool,
}

impl Rollover {
    /// Takes the next steps of replacing the waiting room's opening, if that is due or under way.
    pub(super) async fn advance(&mut self, site: &Site, room: &WaitingRoom, round: u64) {
        let outcome = self.take_steps(site, room, round).await;
        if let (Err(problem), false) = (&outcome, self.is_failing) {
            warn!(site = site.config.name, ?problem, "a rollover step failed and will be retried");
        }
        self.is_failing = outcome.is_err();
    }

    async fn take_steps(&mut self, site: &Site, room: &WaitingRoom, round: u64) -> Result<(), Problem> {
        let current = &room.current().opening;
        let hold = |is_held| Command::ChangeGate { bypass: None, rollover: Some(is_held) };

        for step in plan_steps(room, site.config.rollover_after, round) {
            let (opening, id, command) = match step {
                RolloverStep::ScheduleSuccessor => return schedule_successor(site, room).await,
                RolloverStep::HandOverTo(next) => return hand_over(site, current, &next).await,
                RolloverStep::ResumeUnmarked => return self.resume_unmarked(site, current).await,
                RolloverStep::MarkSuccessor(next) => {
                    (next.clone(), Some(one_time_command_id(&next)), hold(true))
                }
                RolloverStep::HoldAdmissions(opening, is_held) => {
                    (opening, random_command_id(), hold(is_held))
                }
                RolloverStep::PauseUnmarked => (current.clone(), random_command_id(), Command::Pause),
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
            };
            site.submit_command(&opening, id, COMMAND_REASON, command).await?;
        }
        Ok(())
    }

    /// Resumes a successor that the gate paused for a rollover, but never an opening that an operator paused.
    ///
    /// The gate pauses a successor only before it is first flagged or resumed. Both commands use `one_time_command_id`,
    /// so an attempt to undo a later pause is refused as a reused id.
    async fn resume_unmarked(&mut self, site: &Site, opening: &OpeningId) -> Result<(), Problem> {
        let is_first = successor_number(&site.config.opening, opening) == Some(0);
        if is_first || self.operator_paused.as_ref() == Some(opening) {
            return Ok(());
        }
        let id = Some(one_time_command_id(opening));
        match site.submit_command(opening, id, COMMAND_REASON, Command::Resume).await {
            Err(problem) if problem.kind() != Refusal::IdReused.kind() => return Err(problem),
            _ => self.operator_paused = Some(opening.clone()),
        }
        Ok(())
    }
}

fn random_command_id() -> Option<CommandId> {
    Some(CommandId(Uuid::new_v4()))
}

/// Returns the command id used both to set a successor's `rollover` flag and to resume that successor, so that only one
/// of the two commands takes effect. Release 0.3.0 resumed successors with the same id.
fn one_time_command_id(opening: &OpeningId) -> CommandId {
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
        // Require claims until visitors are sent here, to keep out anyone who guesses the successor's id. The
        // `rollover` flag cannot do that, because it can be set only after scheduling.
        policy: Policy { join: Join::Claim, ..*policy },
        beacon: None,
        plans: Default::default(),
        showings: Vec::new(),
        start_offsets_s: Default::default(),
        seed_commitment,
        draw_key_id,
        halls: Default::default(),
        rehearsal: None,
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
    ] {
        site.submit_command(opening, random_command_id(), COMMAND_REASON, command).await?;
    }
    let shorten = reschedule_command(Some(None), closes_at);
    let settings = site.submit_command(old, random_command_id(), COMMAND_REASON, shorten).await?;
    // An operator may have paused the old opening since this step was planned. Draining would undo that pause.
    if matches!(settings, CommandResult::Opening { state: Paused, .. }) {
        return Ok(());
    }
    site.submit_command(old, random_command_id(), COMMAND_REASON, Command::Drain).await?;
    info!(site = site.config.name, %old, %new, "new visitors now queue in the successor opening");
    Ok(())
}

#[cfg(test)]
mod tests {
    use usher_events::states::OpeningState;
    use usher_opening::GateFlags;

    use super::*;
    use crate::presence::OpeningLoad;

    /// An opening's state, capacity, number of visitors admitted or inside, and number waiting.
    type OpeningCounts = (OpeningState, u32, u32, u32);

    fn opening_id(n: usize) -> OpeningId {
        format!("sale--{n}").parse().unwrap()
    }

    fn summary(n: usize, (state, capacity, occupied, waiting): OpeningCounts) -> OpeningSummary {
        let load =
            OpeningLoad { state, tickets: 100, waiting, occupied, capacity, admissions_per_minute: None };
        OpeningSummary { opening: opening_id(n), load, has_seats: false, gate: GateFlags::default() }
    }

    fn held(n: usize, counts: OpeningCounts) -> OpeningSummary {
        OpeningSummary { gate: GateFlags { bypass: false, rollover: true }, ..summary(n, counts) }
    }

    fn steps_of(members: Vec<OpeningSummary>) -> Vec<RolloverStep> {
        plan_steps(&WaitingRoom::from_openings(members).unwrap(), 1, 0)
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
        ] {
            assert_eq!(
                planned_steps(1, &[old, new]),
                expected,
                "with a successor that release 0.3.0 paused: {old:?} {new:?}"
            );
            for state in [Open, Draining] {
                let members = vec![summary(0, old), held(1, (state, new.1, new.2, new.3))];
                assert_eq!(steps_of(members), expected, "{state:?}: {old:?} {new:?}");
            }
        }
    }

    #[test]
    fn a_successors_admissions_are_stopped_from_before_the_handover_until_the_old_opening_closes() {
        let (busy, gone) = ((Open, 5, 5, 0), (Closed, 1, 0, 0));
        let (old, new) = (|| opening_id(0), || opening_id(1));
        for (members, expected) in [
            ([summary(0, busy), summary(1, (Open, 5, 0, 0))], RolloverStep::MarkSuccessor(new())),
            ([summary(0, busy), held(1, (Open, 5, 0, 0))], RolloverStep::HandOverTo(new())),
            ([summary(0, gone), held(1, (Paused, 5, 0, 9))], RolloverStep::HoldAdmissions(new(), false)),
            (
                [held(0, (Draining, 5, 4, 1)), held(1, (Closed, 5, 0, 0))],
                RolloverStep::HoldAdmissions(old(), false),
            ),
            ([summary(0, (Draining, 5, 5, 0)), summary(1, (Open, 5, 0, 0))], RolloverStep::PauseUnmarked),
            ([summary(0, gone), summary(1, (Paused, 5, 4, 9))], RolloverStep::ResumeUnmarked),
        ] {
            assert_eq!(steps_of(members.into()), [expected]);
        }
    }

    #[test]
    fn no_rollover_starts_during_a_bypass() {
        let gate = GateFlags { bypass: true, rollover: false };
        assert_eq!(steps_of(vec![OpeningSummary { gate, ..summary(0, (Open, 5, 5, 0)) }]), []);
    }

    #[test]
    fn admissions_during_a_rollover_respect_the_admission_rate() {
        let mut new = held(1, (Open, 1_000, 0, 1_000));
        new.load.admissions_per_minute = Some(7);
        let room = WaitingRoom::from_openings(vec![summary(0, (Closed, 1, 1, 0)), new]).unwrap();
        let minute: Vec<_> = (0..ROUNDS_PER_MINUTE).flat_map(|round| plan_steps(&room, 1, round)).collect();
        assert_eq!(minute, vec![RolloverStep::Admit(1); 7]);
    }
}
