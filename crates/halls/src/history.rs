//! What staff did to an opening's showings and seats since it was published. The booking view stores this.

use serde::{Deserialize, Serialize};
use usher_events::event::Event;
use usher_events::ids::{PlanName, SeatId, ShowingId};
use usher_events::prices::Prices;
use usher_events::time::Timestamp;

use crate::record::HallRecord;

#[derive(Debug, Clone, Default, PartialEq, Eq)]
pub struct HallHistory {
    /// The names of all plans, including those that no showing uses.
    pub plans: Vec<PlanName>,
    /// In the order of the log.
    pub steps: Vec<HallStep>,
    /// By showing, and then in the order of the log.
    pub statements: Vec<SeatStatement>,
}

/// A change that the showings' current state does not reveal. `migrations/0039_hall_steps.sql` also writes these.
#[derive(Debug, Clone, PartialEq, Eq, Serialize, Deserialize)]
#[serde(rename_all = "lowercase")]
pub enum HallStep {
    Recorded {
        plan: PlanName,
    },
    /// The showing is new, is on sale again, or has another plan.
    Added {
        showing: ShowingId,
        at: Timestamp,
    },
    Cancelled {
        showing: ShowingId,
    },
    Repriced {
        showing: ShowingId,
        at: Timestamp,
        before: Box<Prices>,
        after: Box<Prices>,
    },
}

impl HallStep {
    /// `former` returns a showing's prices before the event, and whether it was cancelled.
    pub fn from_event<'a>(
        event: &Event,
        former: impl FnOnce(&ShowingId) -> Option<(&'a Prices, bool)>,
    ) -> Option<Self> {
        let at = event.at();
        if let Event::PlanAdded(added) = event {
            let record = HallRecord::decode_price_change(added.name.as_str(), &added.plan);
            return record.map(|_| Self::Recorded { plan: added.name.clone() });
        }
        if let Event::ShowingAdded(added) = event {
            return Some(Self::Added { showing: added.showing.showing.clone(), at });
        }
        if let Event::HallChanged(changed) = event {
            return Some(Self::Added { showing: changed.showing.showing.clone(), at });
        }

        let Event::ShowingChanged(changed) = event else { return None };
        let showing = changed.showing.showing.clone();
        let after = &changed.showing.prices;
        let (before, was_cancelled) = former(&showing)?;
        match (was_cancelled, changed.showing.cancelled) {
            (true, false) => Some(Self::Added { showing, at }),
            (false, true) => Some(Self::Cancelled { showing }),
            _ => (before != after).then(|| Self::Repriced {
                showing,
                at,
                before: before.clone().into(),
                after: after.clone().into(),
            }),
        }
    }

    pub(crate) fn showing(&self) -> Option<&ShowingId> {
        match self {
            Self::Recorded { .. } => None,
            Self::Added { showing, .. } | Self::Cancelled { showing } | Self::Repriced { showing, .. } => {
                Some(showing)
            }
        }
    }
}

/// Staff blocked seats of a showing, or released them.
#[derive(Debug, Clone, PartialEq, Eq)]
pub struct SeatStatement {
    pub showing: ShowingId,
    pub seats: Vec<SeatId>,
    pub at: Timestamp,
    /// The reason for a block, or `None` for a release.
    pub reason: Option<String>,
}
