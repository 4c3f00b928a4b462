//! Why somebody got what they got, in sentences that each name their event.

mod booking;
mod line;
mod seat;

use std::fmt;

use usher_events::ids::Ticket;
use usher_events::time::Timestamp;

use crate::history::{History, Moment};
use crate::words::Clock;

#[allow(deprecated)]
pub use crate::deprecated::{Teller, Told};

/// A sentence, and where the log says so.
#[derive(Debug, Clone, PartialEq, Eq)]
pub struct Statement {
    pub when: Moment,
    pub event: &'static str,
    pub says: String,
}

/// What is told of a ticket, a seat or a booking.
#[derive(Debug, Clone, Default, PartialEq, Eq)]
pub struct Story {
    pub title: String,
    pub told: Vec<Statement>,
    /// What follows from it.
    pub ends: Vec<String>,
}

/// Why there is no story.
#[derive(Debug, Clone, PartialEq, Eq, thiserror::Error)]
pub enum Unknown {
    #[error("nobody joined this opening with the ticket {0}")]
    Ticket(Ticket),
    #[error("no showing has a seat `{0}`: try SHOWING/SEAT, as `{1}`")]
    Seat(String, String),
    #[error("`{0}` may be each of these: {1}")]
    Ambiguous(String, String),
    #[error("no booking has the reference, the id or the payment `{0}`")]
    Booking(String),
}

/// Tells stories of one opening.
#[derive(Debug, Clone, Copy)]
pub struct Explainer<'a> {
    pub history: &'a History,
    pub clock: &'a Clock,
}

impl Explainer<'_> {
    fn told(&self, when: Moment, event: &'static str, says: String) -> Statement {
        Statement { when, event, says }
    }

    /// How somebody is named: by their number, where they have one.
    fn visitor(&self, visitor: Option<u32>) -> String {
        let Some(visitor) = visitor.and_then(|at| self.history.visitors.get(at as usize)) else {
            return "the house".to_owned();
        };
        match visitor.number {
            0 => format!("ticket {}...", &visitor.ticket.to_string()[..8]),
            number => format!("number {}", crate::words::count(number)),
        }
    }

    fn seats(&self, showing: u32, seats: &[u32]) -> String {
        let place = self.history.halls.shown(showing).map_or("", |shown| shown.showing.showing.as_str());
        format!("{} ({place})", self.history.halls.called(showing, seats))
    }

    fn time(&self, at: Timestamp) -> String {
        self.clock.time(at)
    }
}

impl Story {
    /// As a page of text; every line ends with where the log says so.
    pub fn text(&self, clock: &Clock, partition: u32) -> String {
        let mut text = format!("{}\n\n", self.title);
        let mut day = String::new();
        for Statement { when, event, says } in &self.told {
            let today = clock.day(when.at);
            if today != day {
                text += &format!("{today}, {}\n", clock.offset(when.at));
                day = today;
            }
            text += &format!("  {}  {says}\n", clock.exactly(when.at));
            text += &format!("                {event}, {partition}.{}\n", when.offset);
        }
        for end in &self.ends {
            text += &format!("\n{end}\n");
        }
        text
    }
}

impl fmt::Display for Statement {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        f.write_str(&self.says)
    }
}
