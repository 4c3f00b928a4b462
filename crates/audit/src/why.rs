//! Explains the outcome of a ticket, a seat or a payment, in statements that each cite their event.

mod availability;
mod booking;
mod calls;
mod exchange;
mod hold;
mod seat;
mod ticket;
mod venue;
mod wait;

use std::fmt;

use usher_events::ids::{ActorHeader, Ticket};
use usher_events::plan::Showing;
use usher_events::time::Timestamp;
use usher_events::venues::name_key;
use usher_text::user_text::isolate;

use crate::formatting::{Language, TimeFormatter};
use crate::halls::{Hall, Halls};
use crate::history::{EventTime, History, Hold, OpeningEvent};
use crate::messages::say;

/// One sentence of an explanation, with the event and log position that support it.
#[derive(Debug, Clone, PartialEq, Eq)]
pub struct Statement {
    pub when: EventTime,
    pub event: &'static str,
    pub says: String,
}

/// The explanation of a ticket's, a seat's or a booking's outcome.
#[derive(Debug, Clone, Default, PartialEq, Eq)]
pub struct Explanation {
    pub title: String,
    pub told: Vec<Statement>,
    /// The conclusions, printed after the statements.
    pub ends: Vec<String>,
}

/// The ticket, seat or booking to explain was not found, or its name is ambiguous.
#[derive(Debug, Clone, PartialEq, Eq, thiserror::Error)]
#[error("{}", self.text(Language::English))]
pub enum ExplainError {
    Ticket(Ticket),
    /// No seat has the requested name. Contains that name and an example of a valid one.
    Seat(String, String),
    /// The requested name matches several seats or bookings. Contains that name and the matches.
    Ambiguous(String, String),
    Booking(String),
}

impl ExplainError {
    /// Returns the error message in `language`.
    pub fn text(&self, language: Language) -> String {
        match self.clone() {
            Self::Ticket(ticket) if ticket.is_reserved() => {
                say!(language, "why-unused-ticket", who = seller_name(language, &ticket))
            }
            Self::Ticket(ticket) => say!(language, "why-unknown-ticket", ticket = ticket.to_string()),
            Self::Seat(name, example) => say!(language, "why-unknown-seat", name = name, example = example),
            Self::Ambiguous(name, list) => say!(language, "why-ambiguous", name = name, list = list),
            Self::Booking(name) => say!(language, "why-unknown-booking", name = name),
        }
    }
}

/// Explains in English what happened to the tickets, seats and bookings of one opening.
#[derive(Debug, Clone, Copy)]
pub struct Explainer<'a> {
    pub history: &'a History,
    pub clock: &'a TimeFormatter,
}

impl<'a> Explainer<'a> {
    /// Returns an explainer that writes in `language`.
    pub fn in_language(&self, language: Language) -> LocalizedExplainer<'a> {
        LocalizedExplainer { history: self.history, clock: self.clock, language, includes_reasons: false }
    }

    /// Explains a ticket in English. See [`LocalizedExplainer::ticket`].
    pub fn ticket(&self, ticket: &Ticket) -> Result<Explanation, ExplainError> {
        self.in_language(Language::English).ticket(ticket)
    }

    /// Explains a seat in English. See [`LocalizedExplainer::seat`].
    pub fn seat(&self, name: &str, at: Option<Timestamp>) -> Result<Explanation, ExplainError> {
        self.in_language(Language::English).seat(name, at)
    }

    /// Explains a booking in English. See [`LocalizedExplainer::booking`].
    pub fn booking(&self, name: &str) -> Result<Explanation, ExplainError> {
        self.in_language(Language::English).booking(name)
    }
}

/// An [`Explainer`] that writes in a chosen language.
#[derive(Debug, Clone, Copy)]
pub struct LocalizedExplainer<'a> {
    history: &'a History,
    clock: &'a TimeFormatter,
    language: Language,
    includes_reasons: bool,
}

impl LocalizedExplainer<'_> {
    /// Sets whether to quote the reasons that staff typed. They can name other people, so the default is not to.
    pub fn including_reasons(self, includes_reasons: bool) -> Self {
        Self { includes_reasons, ..self }
    }

    fn opening_id(&self) -> &str {
        self.history.opening.as_ref().map_or("", |opening| opening.as_str())
    }

    /// Names a visitor by queue number, or by ticket if they have no number. `None` means the box office.
    fn visitor_name(&self, visitor: Option<u32>) -> String {
        let Some(visitor) = visitor.and_then(|at| self.history.visitors.get(at as usize)) else {
            return say!(self.language, "why-box-office");
        };
        match visitor.number {
            0 => say!(self.language, "why-unnumbered", ticket = visitor.ticket.to_string()[..8].to_owned()),
            number => say!(self.language, "why-numbered", number = number),
        }
    }

    /// Names the visitor, sales channel or box office that made a hold.
    fn holder_name(&self, hold: &Hold) -> String {
        let channel = hold.channel_name().map(|name| say!(self.language, "why-channel", name = name));
        channel.unwrap_or_else(|| self.visitor_name(hold.visitor))
    }

    /// Returns the display name for an actor header.
    fn actor_name(&self, actor: &str) -> String {
        let ActorHeader { kind, name, .. } = ActorHeader::parse(actor);
        match kind {
            "merchant" => say!(self.language, "why-merchant", name = name),
            "operator" => say!(self.language, "why-operator", name = name),
            "channel" => say!(self.language, "why-channel", name = name),
            "timer" => say!(self.language, "why-system"),
            _ => say!(self.language, "why-visitor"),
        }
    }

    /// Appends to a sentence the reason that the actor gave for the action, if any.
    fn with_reason(&self, says: String, actor: &str) -> String {
        join_sentences([Some(says), ActorHeader::parse(actor).reason.map(|reason| self.state_reason(reason))])
    }

    fn state_reason(&self, reason: &str) -> String {
        if self.includes_reasons {
            say!(self.language, "why-reason", reason = reason)
        } else {
            say!(self.language, "why-reason-omitted")
        }
    }

    fn event_at(&self, when: EventTime) -> Option<&OpeningEvent> {
        self.history.act_at(when.offset)
    }

    fn seat_labels(&self, showing: u32, seats: &[u32]) -> String {
        self.history
            .halls
            .showing_at(showing)
            .map(|shown| self.seat_labels_in_hall(&shown.hall, showing, seats))
            .unwrap_or_default()
    }

    fn seat_labels_in_hall(&self, hall: &Hall, showing: u32, seats: &[u32]) -> String {
        let showing = self
            .history
            .halls
            .showing_at(showing)
            .map(|shown| showing_label(&self.history.halls, &shown.showing));
        let labels =
            Vec::from_iter(seats.iter().filter_map(|seat| hall.labels().get(*seat as usize)).map(isolate));
        format!("{} ({})", labels.join(" "), showing.unwrap_or_default())
    }

    /// Formats a time, and adds its date if that differs from the date of `near`.
    fn format_time(&self, at: Timestamp, near: Timestamp) -> String {
        self.with_date_if_different(self.clock.time(at), at, near)
    }

    fn with_date_if_different(&self, time: String, at: Timestamp, near: Timestamp) -> String {
        let day = self.clock.day(at);
        if day == self.clock.day(near) { time } else { format!("{day} {time}") }
    }

    /// Formats a duration. Short ones are in milliseconds, so that staff actions in quick succession do not
    /// read as "0 s".
    fn format_duration(&self, ms: i64) -> String {
        if ms < 1_000 {
            say!(self.language, "why-milliseconds", ms = ms.max(0))
        } else {
            self.language.format_duration(ms)
        }
    }
}

/// Returns a showing's id with its description, such as `s41: Gangnam, Dune`.
fn showing_label(halls: &Halls, showing: &Showing) -> String {
    let id = &showing.showing;
    describe_showing(halls, showing)
        .map_or_else(|| id.to_string(), |description| format!("{id}: {description}"))
}

/// Returns a showing's venue and title, or `None` if they would only repeat its id.
fn describe_showing(halls: &Halls, Showing { showing, title, venue, .. }: &Showing) -> Option<String> {
    match halls.venue_name(venue.as_deref()) {
        Some(venue) => Some(format!("{}, {}", isolate(venue), isolate(title))),
        None => (name_key(title) != name_key(showing.as_str())).then(|| isolate(title)),
    }
}

/// Names the sales channel that a reserved ticket belongs to, or else the box office.
fn seller_name(language: Language, ticket: &Ticket) -> String {
    ticket
        .channel()
        .map_or_else(|| say!(language, "why-box-office"), |name| say!(language, "why-channel", name = name))
}

fn statement(when: EventTime, event: &'static str, says: String) -> Statement {
    Statement { when, event, says: join_sentences([Some(says)]) }
}

/// Joins sentences and capitalises each, because it may begin with a name such as "number 4".
fn join_sentences(parts: impl IntoIterator<Item = Option<String>>) -> String {
    let capital = |text: String| {
        let mut letters = text.chars();
        letters.next().map(|first| first.to_uppercase().chain(letters).collect::<String>())
    };
    parts.into_iter().flatten().filter_map(capital).collect::<Vec<_>>().join(" ")
}

impl Explanation {
    /// Renders the explanation as plain text. Each statement is followed by its event type and log position.
    pub fn text(&self, clock: &TimeFormatter, partition: u32) -> String {
        let mut text = format!("{}\n\n", isolate(&self.title));
        let mut day = String::new();
        for Statement { when, event, says } in &self.told {
            let today = clock.day(when.at);
            if today != day {
                text += &format!("{today}, {}\n", clock.offset(when.at));
                day = today;
            }
            text += &format!("  {}  {}\n", clock.time_with_millis(when.at), isolate(says));
            text += &format!("                {event}, {partition}.{}\n", when.offset);
        }
        for conclusion in &self.ends {
            text += &format!("\n{conclusion}\n");
        }
        text
    }
}

impl fmt::Display for Statement {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        f.write_str(&self.says)
    }
}
