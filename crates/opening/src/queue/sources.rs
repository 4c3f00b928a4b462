//! Where queue tickets came from, and the limit on how many one source may have.

use std::cmp::Reverse;
use std::collections::BinaryHeap;

use hashbrown::HashMap;
use serde::{Deserialize, Serialize};
use usher_events::event::{SourceRule, SourceRuled};
use usher_events::ids::Source;
use usher_events::states::OpeningState;
use usher_events::time::Timestamp;

use crate::{Decision, Opening, Refusal, Resource};

/// How many sources a report lists by size, and how many more because they have a rule.
const REPORTED: usize = 20;

/// One source's tickets.
#[derive(Debug, Clone, Copy, Default, PartialEq, Eq, Serialize, Deserialize)]
pub struct SourceFigures {
    /// Which source.
    pub source: Source,
    /// Live tickets without a claim. The limit counts these.
    pub tickets: u32,
    /// Live tickets with a claim.
    pub signed_in: u32,
    /// Tickets that operators removed.
    pub removed: u32,
    /// How its joins are treated.
    pub rule: SourceRule,
}

/// A source in a report.
#[derive(Debug, Clone, PartialEq, Eq, Serialize)]
pub struct ReportedSource {
    #[serde(flatten)]
    figures: SourceFigures,
    held_seats: usize,
}

/// A ticket's source as its index plus one, above a bit for whether it has a claim. Zero is no source.
#[derive(Debug, Clone, Copy, Default, Serialize, Deserialize)]
struct Origin(u32);

impl Origin {
    fn index(self) -> Option<usize> {
        (self.0 >> 1).checked_sub(1).map(|index| index as usize)
    }

    fn has_claim(self) -> bool {
        self.0 & 1 == 1
    }
}

/// Takes no memory unless the policy limits sources.
#[derive(Debug, Clone, Default, Serialize, Deserialize)]
pub(crate) struct Sources {
    figures: Vec<SourceFigures>,
    index: HashMap<Source, u32>,
    /// By the ticket's index in the queue.
    origins: Vec<Origin>,
}

impl Sources {
    pub(crate) fn get(&self, source: &Source) -> Option<&SourceFigures> {
        self.figures.get(*self.index.get(source)? as usize)
    }

    fn origin(&self, ticket: u32) -> Origin {
        self.origins.get(ticket as usize).copied().unwrap_or_default()
    }

    /// The indexes of a source's tickets, in any state.
    pub(crate) fn tickets(&self, source: &Source, with_claims: bool) -> impl Iterator<Item = u32> {
        let index = self.index.get(source).map(|index| *index as usize);
        let origins = (0..).zip(&self.origins);
        let wanted = move |origin: &Origin| origin.index() == index && (with_claims || !origin.has_claim());
        origins.filter(move |(_, origin)| index.is_some() && wanted(origin)).map(|(at, _)| at)
    }

    // --- fold -------------------------------------------------------------

    pub(crate) fn joined(&mut self, ticket: u32, source: Source, has_claim: bool) {
        let figures = &mut self.figures;
        let index = *self.index.entry(source).or_insert_with(|| {
            figures.push(SourceFigures { source, ..SourceFigures::default() });
            u32::try_from(figures.len() - 1).unwrap_or(0)
        });
        self.begin(ticket, Origin((index + 1) << 1 | u32::from(has_claim)));
    }

    /// A place keeps the source that it joined from.
    pub(crate) fn moved(&mut self, from: u32, to: u32) {
        if self.origin(from).index().is_some() {
            self.begin(to, self.origin(from));
        }
    }

    fn begin(&mut self, ticket: u32, origin: Origin) {
        self.origins.resize(self.origins.len().max(ticket as usize + 1), Origin::default());
        self.origins[ticket as usize] = origin;
        if let Some(live) = self.live(ticket) {
            *live += 1;
        }
    }

    pub(crate) fn ended(&mut self, ticket: u32) {
        if let Some(live) = self.live(ticket) {
            *live = live.saturating_sub(1);
        }
    }

    pub(crate) fn removed(&mut self, ticket: u32) {
        if let Some(index) = self.origin(ticket).index() {
            self.figures[index].removed += 1;
        }
    }

    fn live(&mut self, ticket: u32) -> Option<&mut u32> {
        let origin = self.origin(ticket);
        let figures = &mut self.figures[origin.index()?];
        Some(if origin.has_claim() { &mut figures.signed_in } else { &mut figures.tickets })
    }

    pub(crate) fn ruled(&mut self, event: &SourceRuled) {
        if let Some(index) = self.index.get(&event.source) {
            self.figures[*index as usize].rule = event.rule;
        }
    }
}

impl Opening {
    /// Whether `source` may have one more ticket without a claim.
    pub(crate) fn check_source(&self, source: &Source) -> Result<(), Refusal> {
        let (Some(in_draw), Some(figures)) = (self.policy.max_per_source, self.queue.sources.get(source))
        else {
            return Ok(());
        };
        let after_draw = self.policy.max_per_source_after_draw.unwrap_or(in_draw);
        let is_lobby = self.state == OpeningState::Scheduled;
        let max_tickets = if is_lobby { in_draw } else { after_draw };
        match figures.rule {
            SourceRule::Blocked => Err(Refusal::SourceBlocked),
            SourceRule::Limited if figures.tickets >= max_tickets => {
                let retry_at = (is_lobby && figures.tickets < after_draw).then_some(self.opens_at);
                Err(Refusal::SourceLimit { max_tickets, retry_at })
            }
            SourceRule::Limited | SourceRule::Exempt => Ok(()),
        }
    }

    pub(crate) fn rule_source(
        &self,
        now: Timestamp,
        source: Source,
        rule: SourceRule,
    ) -> Result<Decision, Refusal> {
        if self.queue.sources.get(&source).ok_or(Refusal::UnknownSource)?.rule == rule {
            return Ok(Decision::Already);
        }
        Ok(Decision::Accepted(SourceRuled { at: now, source, rule }.into()))
    }

    /// The largest sources, and then others with a rule, so that an operator can undo it.
    pub(crate) fn source_report(&self) -> Resource {
        let sources = &self.queue.sources;
        let mut smallest_first = BinaryHeap::with_capacity(REPORTED + 1);
        for (index, figures) in sources.figures.iter().enumerate() {
            let size = Reverse((figures.tickets + figures.signed_in, Reverse(index)));
            let is_full = smallest_first.len() == REPORTED;
            if size.0.0 > 0 && (!is_full || smallest_first.peek().is_some_and(|smallest| size < *smallest)) {
                smallest_first.push(size);
                if is_full {
                    smallest_first.pop();
                }
            }
        }
        let largest: Vec<usize> =
            smallest_first.into_sorted_vec().into_iter().map(|size| size.0.1.0).collect();
        let has_rule = |index: &usize| sources.figures[*index].rule != SourceRule::Limited;
        let ruled = (0..sources.figures.len()).filter(has_rule).filter(|index| !largest.contains(index));

        let mut held = HashMap::<usize, usize>::new();
        for hold in self.ending_holds.iter().filter_map(|(_, id)| self.holds.get(id)) {
            if let Some(index) = self.queue.find(&hold.ticket).and_then(|at| sources.origin(at).index()) {
                *held.entry(index).or_default() += hold.seats.len();
            }
        }
        let reported = largest.iter().copied().chain(ruled.take(REPORTED)).map(|index| ReportedSource {
            figures: sources.figures[index],
            held_seats: held.get(&index).copied().unwrap_or(0),
        });
        Resource::Sources { tickets: self.queue.there(), sources: reported.collect() }
    }
}
