//! Reports removed tickets and decisions to block or exempt a source. Either could be used to manipulate a
//! draw, so all are listed.

use maud::{Markup, html};
use serde::Serialize;
use usher_events::event::{Event, SourceRule};
use usher_events::ids::Source;
use usher_events::time::{Timestamp, rfc3339};

use super::{MAX_TABLE_ROWS, ReportPage, actor_without_reason, hash_markup};
use crate::formatting::api_name;
use crate::history::History;

/// Maximum number of runs of consecutive queue numbers that the page lists per removal. The JSON figures have
/// all numbers.
const MAX_LISTED_NUMBER_RANGES: usize = 100;

/// One operator action that removed queue tickets.
#[derive(Debug, Clone, PartialEq, Eq, Serialize)]
pub struct Removal {
    #[serde(with = "rfc3339")]
    pub at: Timestamp,
    /// Who removed the tickets, as `kind:name`.
    pub actor: String,
    /// The reason that the operator gave. It is empty if the report omits reasons.
    pub reason: String,
    /// The source whose tickets were removed, or `None` if a single ticket was removed.
    pub source: Option<Source>,
    pub tickets: usize,
    /// Whether the removal came before the lobby closed, which changes the draw's input and therefore
    /// everybody's number.
    pub before_lobby_closed: bool,
    pub before_draw: bool,
    /// The removed tickets' queue numbers, in ascending order. Tickets that were removed from the lobby have
    /// none.
    pub numbers: Vec<u32>,
}

/// An operator's decision to exempt or block a source, or to undo that.
#[derive(Debug, Clone, PartialEq, Eq, Serialize)]
pub struct SourceRuling {
    #[serde(with = "rfc3339")]
    pub at: Timestamp,
    /// Who made the decision, as `kind:name`.
    pub actor: String,
    pub source: Source,
    pub rule: SourceRule,
}

pub(super) fn removals(history: &History) -> Vec<Removal> {
    let mut before_lobby_closed = true;
    let mut before_draw = true;
    let mut removals = Vec::new();
    for act in &history.acts {
        before_lobby_closed &= !matches!(*act.event, Event::LobbyClosed(_));
        before_draw &= !matches!(*act.event, Event::DrawHeld(_));
        let Event::TicketsRemoved(event) = &*act.event else { continue };

        let visitors = event.visits.iter().filter_map(|visit| history.find(&visit.ticket));
        let numbers = visitors.map(|at| history.visitors[at as usize].number);
        let mut numbers: Vec<u32> = numbers.filter(|number| *number > 0).collect();
        numbers.sort_unstable();

        removals.push(Removal {
            at: event.at,
            actor: actor_without_reason(&act.actor),
            reason: event.reason.clone(),
            source: event.source,
            tickets: event.visits.len(),
            before_lobby_closed,
            before_draw,
            numbers,
        });
    }
    removals
}

pub(super) fn source_rules(history: &History) -> Vec<SourceRuling> {
    let rulings = history.acts.iter().filter_map(|act| {
        let Event::SourceRuled(event) = &*act.event else { return None };
        Some(SourceRuling {
            at: event.at,
            actor: actor_without_reason(&act.actor),
            source: event.source,
            rule: event.rule,
        })
    });
    rulings.collect()
}

impl ReportPage<'_> {
    /// Renders the section on removals. It is empty if the opening neither limited sources nor removed
    /// anybody.
    pub(super) fn removals_section(&self) -> Markup {
        let removals = &self.figures.removals;
        let rulings = &self.figures.source_rules;
        let has_limit = self.history.policies().any(|(_, policy)| policy.max_per_source.is_some());
        if removals.is_empty() && !has_limit {
            return html! {};
        }

        let all: usize = removals.iter().map(|it| it.tickets).sum();
        let early: usize = removals.iter().filter(|it| it.before_lobby_closed).map(|it| it.tickets).sum();
        let answer = match all {
            0 => t!(self, "removals-none"),
            _ => t!(self, "removals-answer", tickets = self.count_with_unit("tickets", all), early = early),
        };

        let ruling = |ruling: &SourceRuling| {
            html! {
                th scope="row" { (self.time(ruling.at)) }
                td { (self.actor(&ruling.actor)) }
                td { (self.describe_source_rule(ruling.source, ruling.rule)) }
            }
        };

        self.section("removals", &answer, html! {
            (self.table("rows", &["when", "who", "removed"], MAX_TABLE_ROWS, removals.iter(), |it| self.removal_row(it)))
            @if early > 0 { p.note { (t!(self, "removals-note")) } }
            @if has_limit {
                p { (t!(self, "removals-sources", joins = self.figures.joins_without_source)) }
                (self.table("rows", &["when", "who", "what"], MAX_TABLE_ROWS, rulings.iter(), ruling))
            }
        })
    }

    fn removal_row(&self, removal: &Removal) -> Markup {
        let stage = match (removal.before_lobby_closed, removal.before_draw) {
            (true, _) => "removal-in-lobby",
            (false, true) => "removal-before-draw",
            (false, false) => "removal-after-draw",
        };
        html! {
            th scope="row" { (self.time(removal.at)) br; small { (t!(self, stage)) } }
            td { (self.actor(&removal.actor)) (self.quote(Some(&removal.reason))) }
            td {
                (self.count_with_unit("tickets", removal.tickets))
                @if let Some(source) = &removal.source { " (" (t!(self, "source")) " " (hash_markup(source)) ")" }
                br; small { (self.format_queue_numbers(&removal.numbers)) }
            }
        }
    }

    /// Formats queue numbers as ranges, such as `Numbers: 3, 7–12`.
    fn format_queue_numbers(&self, numbers: &[u32]) -> String {
        let mut runs = numbers.chunk_by(|one, next| next - one == 1);
        let listed = runs.by_ref().take(MAX_LISTED_NUMBER_RANGES).map(|run| match run {
            [first, .., last] => format!("{first}–{last}"),
            _ => run.iter().map(ToString::to_string).collect(),
        });
        let listed = listed.collect::<Vec<_>>().join(", ");
        match numbers {
            [] => t!(self, "removal-no-numbers"),
            _ => t!(
                self,
                "removal-numbers",
                list = self.with_remaining_count(listed, runs.map(<[u32]>::len).sum())
            ),
        }
    }

    pub(super) fn describe_source_rule(&self, source: Source, rule: SourceRule) -> String {
        t!(self, &format!("source-{}", api_name(&rule)), source = source.to_string())
    }
}
