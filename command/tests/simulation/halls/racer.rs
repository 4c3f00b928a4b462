//! A caller who wants a hall at the contested time, and retries until it knows whether it has got it.

use std::collections::{BTreeSet, VecDeque};

use usher_command::draw_keys::DrawKeys;
use usher_command::writer::{HallAnswer, HallClearance, HallQuestion, Reply, ReservationId, ReservedCommand};
use usher_events::ids::{Actor, CommandId, OpeningId};
use usher_events::plan::Showing;
use usher_events::time::Timestamp;
use usher_log::partition::partition_of;
use usher_opening::{
    Command, HallFindings, Refusal, Request, ShowingBatch, ShowingChange, ShowingPatch, schedule_id,
};
use uuid::Uuid;

use super::deployment::PARTITIONS;
use crate::writer::commands::{at, schedule};

pub(super) const HALLS: usize = 4;
pub(super) const RACERS_PER_HALL: usize = 2;

pub(super) fn contested_time() -> Timestamp {
    at(86_400)
}

#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub(super) enum Outcome {
    Won,
    Lost,
}

#[derive(Clone)]
pub(super) enum Message {
    Command(OpeningId, Box<Request>, Option<Box<HallClearance>>),
    Question(HallQuestion),
    Release(ReservationId),
}

struct Asking {
    reserved: Box<ReservedCommand>,
    unanswered: BTreeSet<u32>,
    found: HallFindings,
}

pub(super) struct Racer {
    pub(super) opening: OpeningId,
    pub(super) hall: String,
    pub(super) outcome: Option<Outcome>,
    /// Replies to earlier attempts are ignored.
    pub(super) attempt: u64,
    pub(super) setbacks: u64,
    /// When the racer starts its next attempt, unless it has finished.
    pub(super) retry_at: Timestamp,
    /// The last command takes the contested time.
    script: VecDeque<Request>,
    asking: Option<Asking>,
}

impl Racer {
    /// `route` selects the kind of command that takes the hall.
    pub(super) fn new(nth: usize, opening: OpeningId, route: u8, keys: &DrawKeys) -> Self {
        let hall = format!("Hall {}", nth / RACERS_PER_HALL);
        let Command::Schedule(mut schedule) = schedule(keys) else { unreachable!() };
        (schedule.draw_key_id, schedule.seed_commitment) =
            keys.commit(&opening, schedule_id(&opening)).unwrap();
        schedule.plans.values_mut().for_each(|plan| plan.seating.name.clone_from(&hall));

        let first = schedule.showings.remove(0);
        let showing_at = |id: &str, starts_at: Timestamp| Showing {
            showing: id.parse().unwrap(),
            starts_at,
            ends_at: Some(starts_at.plus_s(7_200)),
            ..first.clone()
        };
        let wanted = showing_at("wanted", contested_time());
        let own_day = contested_time().plus_s(86_400 * (1 + u32::try_from(nth).unwrap()));
        let patch = ShowingPatch { starts_at: Some(contested_time()), ..ShowingPatch::default() };
        let moved = ShowingChange { showing: wanted.showing.clone(), patch, only_if_unsold: false };

        let (showings, then) = match route % 4 {
            0 => (vec![wanted], None),
            1 => (vec![], Some(Command::AddShowing { showing: wanted, start_offset_s: 0 })),
            2 => {
                let ShowingChange { showing, patch, only_if_unsold } = moved;
                (
                    vec![showing_at("wanted", own_day)],
                    Some(Command::ChangeShowing { showing, patch, only_if_unsold }),
                )
            }
            _ => {
                let add = vec![showing_at("replacement", own_day)];
                let batch = ShowingBatch { add, change: vec![moved], ..ShowingBatch::default() };
                (vec![showing_at("wanted", own_day)], Some(Command::ChangeShowings(Box::new(batch))))
            }
        };
        schedule.showings = showings;

        let request = |id, command: Command| {
            Request::new(id, command.digest(&opening), Actor::Operator("desk".into()), Timestamp(0), command)
        };
        let mut script = VecDeque::from([request(schedule_id(&opening), Command::Schedule(schedule))]);
        script.extend(then.map(|command| request(CommandId(Uuid::from_u128(1)), command)));
        Self {
            opening,
            hall,
            outcome: None,
            attempt: 0,
            setbacks: 0,
            retry_at: Timestamp(0),
            script,
            asking: None,
        }
    }

    fn partition(&self) -> u32 {
        partition_of(&self.opening, PARTITIONS)
    }

    /// Abandons the current attempt, and sends the command again.
    pub(super) fn retry(&mut self) -> Vec<(u32, Message)> {
        self.attempt += 1;
        let release = self.asking.take().map(|asking| Message::Release(asking.reserved.reservation));
        let command = Message::Command(self.opening.clone(), Box::new(self.script[0].clone()), None);
        release.into_iter().chain([command]).map(|message| (self.partition(), message)).collect()
    }

    /// Handles a reply from `partition`, and returns the messages that follow from it.
    pub(super) fn on_reply(&mut self, partition: u32, reply: Reply) -> Vec<(u32, Message)> {
        match reply {
            Reply::Reserved(reserved) => {
                self.attempt += 1;
                self.setbacks += u64::from(self.asking.is_some());
                let unanswered = BTreeSet::from_iter((0..PARTITIONS).filter(|other| *other != partition));
                let ask = |other: &u32| (*other, Message::Question(reserved.question.clone()));
                let questions = unanswered.iter().map(ask).collect();
                self.asking = Some(Asking { reserved, unanswered, found: HallFindings::default() });
                questions
            }
            Reply::Answered(answer) => self.on_answer(partition, *answer),
            Reply::Done { .. } => {
                self.script.pop_front();
                if self.script.is_empty() { self.finish(Outcome::Won) } else { self.retry() }
            }
            Reply::Refused { refusal, .. } => match *refusal {
                Refusal::Overlap { .. } if self.script.len() == 1 => self.finish(Outcome::Lost),
                other => panic!("{} was refused: {other}", self.opening),
            },
            Reply::Unknown | Reply::Elsewhere(_) => self.retry(),
        }
    }

    fn on_answer(&mut self, partition: u32, answer: HallAnswer) -> Vec<(u32, Message)> {
        let HallAnswer::Found(found) = answer else {
            self.setbacks += 1;
            return self.retry();
        };
        let own = self.partition();
        let Some(asking) = &mut self.asking else { return Vec::new() };

        asking.found.merge(&found);
        if !asking.unanswered.remove(&partition) || !asking.unanswered.is_empty() {
            return Vec::new();
        }
        let clearance =
            HallClearance { reservation: asking.reserved.reservation, found: asking.found.clone() };
        let request = Box::new(asking.reserved.request.clone());
        vec![(own, Message::Command(self.opening.clone(), request, Some(Box::new(clearance))))]
    }

    fn finish(&mut self, outcome: Outcome) -> Vec<(u32, Message)> {
        self.attempt += 1;
        self.outcome = Some(outcome);
        Vec::new()
    }
}
