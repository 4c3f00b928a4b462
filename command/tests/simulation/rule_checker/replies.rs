//! Replays the log to check the callers' replies, the writer's decisions and the owner's state.

use std::collections::{BTreeMap, HashMap};

use usher_command::writer::{OpeningWithChainHead, PartitionState, QueueReceipt, Reply};
use usher_events::event::Event;
use usher_events::ids::{Actor, CommandId, Hash};
use usher_events::time::Timestamp;
use usher_log::record::{Offset, StoredRecord};
use usher_opening::{Command, CommandResult, Decision, DueTimer, Opening, Refusal, Request};
use usher_testing::{HistoryChecker, rule};

use super::{ValidRecord, check_owner_has_all_events, check_same_state};
use crate::simulation::crowd::opening;
use crate::simulation::world::{HALF_A_YEAR_S, ObservedReceipt, ObservedReply, World};

/// A replay of the log, with the state built so far and the replies that remain to be checked.
struct LogReplay<'a> {
    state: PartitionState,
    history_checker: HistoryChecker,
    /// The digest of each command accepted so far, by command id.
    accepted_digests: HashMap<CommandId, Hash>,
    taken_over_at: Timestamp,
    closed_at: Option<Timestamp>,
    empty_opening: Opening,
    replies_by_position: BTreeMap<Offset, Vec<&'a ObservedReply>>,
}

/// Replays the log, and checks each decision and each reply at the position that it reflects.
pub(super) fn check_replies(
    world: &World,
    records: &[StoredRecord],
    valid: &[ValidRecord<'_>],
) -> Result<(), String> {
    let mut replay = LogReplay {
        state: PartitionState::default(),
        history_checker: HistoryChecker::new(opening()),
        accepted_digests: HashMap::new(),
        taken_over_at: Timestamp::default(),
        closed_at: None,
        empty_opening: Opening::default(),
        replies_by_position: BTreeMap::new(),
    };
    for observed in &world.replies {
        match &observed.reply {
            Reply::Done { position, .. } | Reply::Refused { position, .. } => {
                replay.replies_by_position.entry(*position).or_default().push(observed);
            }
            Reply::Unknown | Reply::Elsewhere(_) => {}
            Reply::Reserved(_) | Reply::Answered(_) => unreachable!("a single partition asks no other"),
        }
    }
    // The opening may be evicted, so load it first.
    let mut owner = world.owner().state().clone();
    owner.restore_evicted(&opening()).map_err(|fault| fault.to_string())?;
    let mut remaining_valid = valid.iter().peekable();
    for stored in records {
        let event =
            remaining_valid.next_if(|valid| valid.stored.offset == stored.offset).map(|valid| &*valid.event);
        replay
            .replay_record(stored, event)
            .map_err(|violation| format!("offset {}: {violation}", stored.offset))?;
        for receipt in world.receipts.iter().filter(|receipt| receipt.position == stored.offset + 1) {
            replay
                .check_receipt(receipt)
                .map_err(|violation| format!("offset {}: {violation}", stored.offset))?;
        }
        if replay.state.position == owner.position {
            check_same_state(&replay.state, &owner)?;
        }
    }
    check_owner_has_all_events(&replay.state, &owner)?;
    let beyond = replay
        .replies_by_position
        .keys()
        .copied()
        .chain(world.receipts.iter().map(|it| it.position))
        .find(|position| *position > records.len() as u64);
    rule!(beyond.is_none(), "a reply's position {beyond:?} is beyond the end of the log");
    Ok(())
}

impl LogReplay<'_> {
    fn opening(&self) -> &Opening {
        self.state.openings.get(&opening()).map_or(&self.empty_opening, |chained| &chained.opening)
    }

    /// Replays one record. `event` is `Some` if the record is valid.
    fn replay_record(&mut self, stored: &StoredRecord, event: Option<&Event>) -> Result<(), String> {
        let answers = self.replies_by_position.remove(&(stored.offset + 1)).unwrap_or_default();
        if let (Some(event), true) = (event, stored.record.key.is_some()) {
            self.check_timer_order(event, stored)?;
            let own = answers.iter().find(|observed| is_created(observed));
            if let Some(observed) = own {
                self.check_decision_is_deterministic(&observed.request, event)?;
            }
            // Pass false, because the simulated hall has no wheelchair spaces.
            self.history_checker.apply(event, &stored.record.headers.actor, false)?;
            self.accepted_digests.insert(stored.record.headers.command_id, stored.record.headers.digest);
        }
        match event {
            Some(Event::WriterClaimed(takeover)) => {
                self.taken_over_at = self.taken_over_at.max(takeover.at);
                self.history_checker.taken_over(self.taken_over_at);
            }
            Some(Event::OpeningClosed(closed)) => self.closed_at = Some(closed.at),
            _ => {}
        }
        self.state.fold(stored.clone()).map_err(|fault| fault.to_string())?;
        let id = stored.record.headers.command_id;
        for observed in answers {
            let name = observed.request.command.name();
            self.check_reply(observed, event.is_some().then_some(id))
                .map_err(|violation| format!("{name} {}: {violation}", observed.request.id))?;
        }
        Ok(())
    }

    /// Checks that a receipt, or its refusal, matches the state at its position.
    fn check_receipt(&self, ObservedReceipt { ticket, outcome, .. }: &ObservedReceipt) -> Result<(), String> {
        let expected = match self.state.openings.get(&opening()) {
            _ if matches!(outcome, Err(Refusal::Archived { .. })) => {
                rule!(
                    self.closed_at.is_some(),
                    "a receipt was refused as archived before the opening closed"
                );
                return Ok(());
            }
            None => Err(Refusal::UnknownOpening),
            Some(&OpeningWithChainHead { ref opening, seq, chain, .. }) => {
                let place = opening.queue().ticket(ticket).ok_or(Refusal::UnknownTicket);
                place.map(|(state, number)| QueueReceipt { state, number, seq, chain })
            }
        };

        rule!(*outcome == expected, "the receipt was {outcome:?}, but replaying the log gives {expected:?}");
        Ok(())
    }

    /// Checks that all due timers are decided before a command, and that a timer's event was due.
    fn check_timer_order(&self, event: &Event, stored: &StoredRecord) -> Result<(), String> {
        let actor = &stored.record.headers.actor;
        if matches!(event, Event::RefusalsCounted(_)) {
            return Ok(());
        }

        let due = self.opening().due(event.at());
        let noticed = matches!(event, Event::VisitorsWentAway(_) | Event::VisitorsReturned(_));
        if noticed || !actor.starts_with("timer:") {
            rule!(due.is_none(), "{} was decided before the due timer {due:?}", event.kind());
            return Ok(());
        }
        // The timers that close the lobby and draw need hashes, so `HistoryChecker` checks those instead.
        if let Some(DueTimer::Decide(command)) = due {
            let due = self.opening().due_at(&command, event.at()).unwrap_or(event.at());
            let id = command.timer_id(&opening(), due);
            rule!(
                stored.record.headers.command_id == id,
                "the command id of {actor} does not match its deadline"
            );
            let digest = command.digest(&opening());
            let actor = Actor::Timer(command.name());
            return self.check_decision_is_deterministic(
                &Request::new(id, digest, actor, event.at(), command),
                event,
            );
        }
        let hashed = matches!(event, Event::LobbyClosed(_) | Event::DrawHeld(_));
        rule!(hashed, "{actor} fired before it was due");
        Ok(())
    }

    /// Checks that deciding is deterministic: the same request, time and history produce the same event.
    fn check_decision_is_deterministic(&self, request: &Request, event: &Event) -> Result<(), String> {
        let again = self.opening().decide(&Request { now: event.at(), ..request.clone() });
        rule!(
            again.as_ref() == Ok(&Decision::Accepted(event.clone())),
            "{} produced {event:?}, but deciding it again gives {again:?}",
            request.command.name()
        );
        Ok(())
    }

    /// Checks that a reply matches the state at its position. `last` is the command id of the last record, if
    /// that is valid.
    fn check_reply(&self, observed: &ObservedReply, last: Option<CommandId>) -> Result<(), String> {
        let Request { id, digest, command, .. } = &observed.request;
        match &observed.reply {
            Reply::Done { created, resource, .. } => {
                let is_logged = last == Some(*id);
                rule!(!created || is_logged, "the command was acknowledged, but is not in the log");
                let now = self.opening().resource(command);
                rule!(**resource == now, "the reply was {resource:?}, but replaying the log gives {now:?}");
                self.check_prior_effect(command, *id, digest)?;
                self.check_settlement(command, resource)
            }
            Reply::Refused { .. } if observed.is_archived_refusal() => {
                let archived_at = self.closed_at.map(|closed_at| closed_at.plus_s(HALF_A_YEAR_S));
                rule!(
                    archived_at.is_some_and(|at| at <= observed.received_at),
                    "an opening was archived too soon"
                );
                Ok(())
            }
            Reply::Refused { refusal, .. } => self.check_refusal(&observed.request, refusal),
            Reply::Unknown | Reply::Elsewhere(_) => Ok(()),
            Reply::Reserved(_) | Reply::Answered(_) => unreachable!("a single partition asks no other"),
        }
    }

    /// Checks that a command reported as done has an effect in the log with the same content, unless it can
    /// succeed without one.
    fn check_prior_effect(&self, command: &Command, id: CommandId, digest: &Hash) -> Result<(), String> {
        let effect = self.accepted_digests.get(&id);
        let known = matches!(
            command,
            Command::Join { .. }
                | Command::Hold { .. }
                | Command::HoldBest { .. }
                | Command::Extend { .. }
                | Command::AdmitByHand { .. }
                | Command::AddShowing { .. }
        );
        rule!(!known || effect.is_some(), "the command was reported as done, but has no event in the log");
        // A retried confirmation may name another booking id, so its hash need not match the logged command's.
        let same = matches!(command, Command::Confirm { .. }) || effect.is_none_or(|effect| effect == digest);
        rule!(same, "the command was treated as a retry of a different command with the same id");
        Ok(())
    }

    /// Checks that a payment's reply, booked or refund due, matches its settlement in the log.
    fn check_settlement(&self, command: &Command, resource: &CommandResult) -> Result<(), String> {
        let Command::Confirm { hold, payment_reference, .. } = command else { return Ok(()) };
        let booked = self.history_checker.settlement(*hold, payment_reference);
        let told = matches!(resource, CommandResult::Booking { .. });
        rule!(booked == Some(told), "the reply says booked = {told}, but the log says {booked:?}");
        Ok(())
    }

    fn check_refusal(&self, request: &Request, refusal: &Refusal) -> Result<(), String> {
        let last_at = self.state.openings.get(&opening()).map_or(Timestamp(0), |chained| chained.last_at);
        let now = match refusal {
            // Decide deadline refusals again at a time past the deadline. They remain valid until the opening
            // is archived.
            Refusal::TooLateToHold { until } => *until,
            Refusal::HoldOver { .. } => last_at.plus_s(30 * 24 * 3_600),
            _ => last_at,
        };
        let again = self.opening().decide(&Request { now, ..request.clone() });
        rule!(
            again.as_ref() == Err(refusal),
            "the command was refused with {refusal:?}, but deciding it again gives {again:?}"
        );
        let id_known = self.accepted_digests.get(&request.id).is_some_and(|effect| *effect != request.digest);
        let is_id_conflict = matches!(refusal, Refusal::IdReused | Refusal::IdInUse);
        // A duplicate showing conflicts by its showing id, not by the command id.
        let is_name_conflict = matches!(request.command, Command::AddShowing { .. });
        rule!(
            !is_id_conflict || id_known || is_name_conflict,
            "the command was refused for an id conflict, but no other command used its id"
        );
        let merchant = matches!(request.actor, Actor::Merchant(_));
        if let (Command::Confirm { hold, payment_reference, .. }, true) = (&request.command, merchant) {
            let settled = self.history_checker.settlement(*hold, payment_reference);
            rule!(
                settled.is_none(),
                "a payment was refused with {refusal:?}, but the log has its settlement: {settled:?}"
            );
            let unknown = *refusal == Refusal::UnknownOpening
                || *refusal == Refusal::UnknownHold && !self.history_checker.knows_hold(*hold);
            rule!(unknown || is_id_conflict, "a payment must be settled, but was refused with {refusal:?}");
        }
        Ok(())
    }
}

fn is_created(observed: &ObservedReply) -> bool {
    matches!(observed.reply, Reply::Done { created: true, .. })
}
