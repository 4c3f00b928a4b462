//! Gives the showings that are added to a published opening their hall's blocked seats.

use std::collections::HashSet;

use serde::Deserialize;
use serde_json::json;
use usher_halls::{Block, BlockScope, short_list};

use super::requests::{PlannedRequest, seats_request};
use super::size::{ResultSize, SizeError};
use super::standards::Standards;
use super::warnings::{Concern, Warnings};
use super::{Hall, ScheduledShowing};

/// The most seats that one request may block or release.
const MAX_SEATS_PER_REQUEST: usize = 4_096;

/// Whether blocked seats are also blocked in new showings.
#[derive(Debug, Clone, Copy, PartialEq, Eq, Deserialize, clap::ValueEnum, utoipa::ToSchema)]
#[serde(rename_all = "lowercase")]
#[schema(as = ScheduleBlockChoice)]
pub enum BlockChoice {
    Keep,
    Release,
}

/// Names the seats and the reason, as in `G7, G8: broken`.
pub(super) fn describe(block: &Block) -> String {
    format!("{}: {}", short_list(block.seats.iter().map(|it| it.label.clone())), block.reason)
}

impl Hall {
    pub(super) fn blocks(&self) -> &[Block] {
        self.stated.as_ref().map_or(&[], |stated| &stated.blocks)
    }
}

/// Returns whether a new showing needs a request, because its plan alone would give the seats another state.
pub(super) fn is_passed_on(block: &Block, single_blocks: Option<BlockChoice>) -> bool {
    match block.scope {
        BlockScope::Lasting => true,
        BlockScope::Layout => false,
        BlockScope::LastShowing | BlockScope::OneShowing => single_blocks == Some(BlockChoice::Keep),
        BlockScope::Released => block.showing.is_none(),
    }
}

/// Returns the requests for `showings`, each with whether it is new. An existing one gets the blocks that it missed, so
/// that repeating an interrupted import completes it.
pub(super) fn requests<'s>(
    showings: impl Iterator<Item = (&'s ScheduledShowing, bool)>,
    standards: &Standards<'_>,
    single_blocks: Option<BlockChoice>,
    warnings: &mut Warnings<'_>,
) -> Result<Vec<PlannedRequest>, SizeError> {
    let mut requests = Vec::new();
    let mut size = ResultSize::default();
    for (showing, is_new) in showings {
        let blocks = standards.of(showing).map_or(&[][..], |it| it.hall.blocks());
        let unanswered =
            blocks.iter().filter(|it| it.scope == BlockScope::LastShowing && single_blocks.is_none());
        let seats = short_list(unanswered.map(describe));
        if is_new && !seats.is_empty() {
            warnings.add(Concern::SingleBlock(seats), showing);
        }

        let missing = blocks.iter().filter(|block| is_new || block.missing_in.contains(&showing.showing));
        // A seat that was blocked for several groups is in several blocks.
        let mut requested = HashSet::new();
        for block in missing.filter(|block| is_passed_on(block, single_blocks)) {
            let seats = block.seats.iter().map(|it| &it.seat).filter(|seat| requested.insert(*seat));
            for seats in Vec::from_iter(seats).chunks(MAX_SEATS_PER_REQUEST) {
                let body = match block.scope {
                    BlockScope::Released => json!({"free": seats}),
                    _ => json!({"block": seats, "reason": block.reason}),
                };
                let request = seats_request(showing, body);
                size.add(&request)?;
                requests.push(request);
            }
        }
    }
    Ok(requests)
}
