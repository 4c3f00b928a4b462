//! The crowd of `usher serve --demo`: the rehearsal's visitors, arriving for as long as people look on.
//!
//! It sends one request at a time, so it slows down with a busy machine instead of adding to the load.

mod client;
mod limits;

use std::collections::{HashMap, VecDeque};
use std::sync::Arc;
use std::sync::atomic::{AtomicBool, Ordering};
use std::time::Duration;

pub use client::Client;
pub use limits::{ADMISSIONS_PER_MINUTE, Status};
use tokio::time::Instant;
use usher_events::ids::OpeningId;

use crate::ask::{Ask, Kind, Outcome, Said, occupancy};
use crate::ledger::Ledger;
use crate::plan::{Dice, Plan};
use crate::script::Script;
use crate::visitor::{End, Habits, Move, Visitor};

const TICK: Duration = Duration::from_secs(1);
/// A visitor whose responses disagree, as a view behind the writer can make them, would ask forever.
const MAX_REQUESTS_PER_TICK: usize = 6;

/// Tells the crowd that a person is there. Cheap to clone.
#[derive(Debug, Clone, Default)]
pub struct Audience(Arc<AtomicBool>);

impl Audience {
    /// Notes that a person loaded a page or sent a command.
    pub fn note_activity(&self) {
        self.0.store(true, Ordering::Relaxed);
    }

    fn take_activity(&self) -> bool {
        self.0.swap(false, Ordering::Relaxed)
    }
}

/// Simulates visitors of `opening`, and of no other, until it no longer sells anything.
///
/// Drop the future to stop earlier. Its visitors then time out like people who closed the page.
pub async fn play(client: &Client, opening: &OpeningId, audience: &Audience) {
    let mut crowd = Crowd::new(client, opening.clone());
    let mut visitors = Vec::new();
    let mut last_activity = Instant::now();
    loop {
        if audience.take_activity() {
            last_activity = Instant::now();
        }
        if let Some((status, said)) = crowd.status().await {
            if status.is_over() {
                return;
            }
            let arrivals = limits::arrivals(&status, last_activity.elapsed(), &mut crowd.dice);
            crowd.script.showings = status.showings();
            visitors.extend((0..arrivals).map(|_| crowd.newcomer()));
            for visitor in &mut visitors {
                visitor.told_status(crowd.now_ms(), &said);
                crowd.advance(visitor).await;
            }
            visitors.retain(|visitor| visitor.end().is_none());
        }
        tokio::time::sleep(TICK).await;
    }
}

/// What the visitors of one opening share.
struct Crowd<'a> {
    client: &'a Client,
    script: Script,
    dice: Dice,
    began: Instant,
    next_visitor: u32,
    /// The position of the crowd's last command. Limits are exact because they are checked after it.
    as_of: Option<Box<str>>,
    /// Per showing, the visitors who have a booking, oldest first.
    buyers: HashMap<String, VecDeque<u32>>,
}

impl<'a> Crowd<'a> {
    fn new(client: &'a Client, opening: OpeningId) -> Self {
        Self {
            client,
            script: Script::new(opening, Vec::new(), None, 0.0).paying_as("simulated"),
            dice: Dice::new(rand::random(), 0),
            began: Instant::now(),
            next_visitor: 1,
            as_of: None,
            buyers: HashMap::new(),
        }
    }

    fn now_ms(&self) -> u64 {
        u64::try_from(self.began.elapsed().as_millis()).unwrap_or(u64::MAX)
    }

    fn newcomer(&mut self) -> Visitor {
        let index = self.next_visitor;
        self.next_visitor += 1;
        let mut dice = Dice::new(rand::random(), index);
        let mut visitor = Visitor::new(index, Plan::for_demo(&mut dice), dice, Habits::PLAIN);
        // One status per tick serves all of them.
        visitor.told_by_events = true;
        visitor
    }

    /// The opening's status; none while the views are unavailable.
    async fn status(&mut self) -> Option<(Status, Said)> {
        let ask = self.up_to_date(self.script.watch());
        let Outcome::Told { status: 200, said } = self.send(0, ask).await else { return None };
        Some((Status::parse(said.body.as_deref()?)?, said))
    }

    /// Lets a visitor do everything that is due.
    async fn advance(&mut self, visitor: &mut Visitor) {
        let now = self.now_ms();
        for _ in 0..MAX_REQUESTS_PER_TICK {
            let Move::Ask(kind) = visitor.step(now) else { break };
            let ask = self.script.ask(visitor, kind);
            let outcome = match kind {
                Kind::SeatMap => self.choose_seats(visitor, ask).await,
                _ => self.send(visitor.index, ask).await,
            };
            // Nobody audits what these visitors were told.
            visitor.hear(now, kind, &outcome, &mut Ledger::default());
        }
        if visitor.end() == Some(End::Booked) {
            let showing = self.script.showing(visitor).to_owned();
            self.buyers.entry(showing).or_default().push_back(visitor.index);
        }
    }

    /// Reads a seat map, and keeps its hall from selling out.
    async fn choose_seats(&mut self, visitor: &Visitor, ask: Ask) -> Outcome {
        let mut outcome = self.send(visitor.index, self.up_to_date(ask)).await;
        let Outcome::Told { said, .. } = &mut outcome else { return outcome };
        let hall = said.body.as_deref().and_then(|map| occupancy(map).ok()).unwrap_or_default();
        if !limits::may_take(hall, said.chosen.len()) {
            said.chosen.clear();
        }
        if limits::needs_cancellation(hall)
            && let Some(buyers) = self.buyers.get_mut(self.script.showing(visitor))
            && let Some(buyer) = buyers.pop_front()
        {
            self.send(buyer, self.script.cancel(buyer)).await;
        }
        outcome
    }

    /// Makes a query return its whole body, and reflect the crowd's own commands.
    fn up_to_date(&self, mut ask: Ask) -> Ask {
        if let Some(as_of) = &self.as_of {
            ask.path = format!("{}?after={as_of}", ask.path);
        }
        Ask { whole: true, ..ask }
    }

    async fn send(&mut self, visitor: u32, ask: Ask) -> Outcome {
        let is_command = ask.kind.is_command();
        let outcome = self.client.send(visitor, ask).await;
        if is_command && let Outcome::Told { said: Said { as_of: Some(as_of), .. }, .. } = &outcome {
            self.as_of = Some(as_of.clone());
        }
        outcome
    }
}
