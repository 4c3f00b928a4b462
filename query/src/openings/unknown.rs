//! Distinguishes an unknown opening from a known one that lacks the requested item.

use axum::RequestPartsExt;
use axum::extract::{Path, Query, Request, State};
use axum::http::StatusCode;
use axum::http::request::Parts;
use axum::middleware::Next;
use axum::response::{IntoResponse, Response};
use serde::Deserialize;
use usher_events::ids::OpeningId;
use usher_http::as_of::AsOf;
use usher_http::problem::Problem;
use usher_log::record::Offset;

use crate::state::QueryState;
use crate::views::after::RequiredViews;
use crate::views::cache::Freshness;

impl QueryState {
    /// Checks that the opening exists. Call it before responding with an empty list.
    ///
    /// The check succeeds if the queue view is down, being rebuilt or behind the log position `at_least`, so that
    /// routes which read other views keep working meanwhile.
    ///
    /// # Errors
    /// 404 `not-found`: the queue view has no such opening. 503 `view-filling`: it has none, but has stalled.
    pub async fn reject_unknown_opening(&self, opening: &OpeningId, at_least: Offset) -> Result<(), Problem> {
        let partition = self.partition_of(opening);
        let read = async {
            self.require_filled(partition, RequiredViews::Queue).await?;
            let found = self.queue_status(opening, partition, Freshness::latest(at_least)).await?;
            self.rebuild_guard.check_no_data_lost(partition, found.position)?;
            Ok::<_, Problem>(found)
        };
        match read.await {
            Ok(found) if found.value.status.is_none() && found.position >= at_least => {
                Err(self.not_found_as_of("opening", partition, found.position))
            }
            _ => Ok(()),
        }
    }
}

#[derive(Deserialize)]
struct OpeningPath {
    opening: OpeningId,
}

/// Extracts the `after` query parameter and ignores all others.
#[derive(Deserialize)]
struct AfterQuery {
    after: Option<AsOf>,
}

/// Middleware for routes under an opening. If a route responds 404 and the opening itself is unknown, the response says
/// that the opening was not found, instead of the ticket, showing or other item.
pub(crate) async fn name_unknown_opening(
    State(state): State<QueryState>,
    request: Request,
    next: Next,
) -> Response {
    let (mut parts, body) = request.into_parts();
    let target = requested_opening(&state, &mut parts).await;
    let response = next.run(Request::from_parts(parts, body)).await;
    if response.status() == StatusCode::NOT_FOUND
        && let Some((opening, at_least)) = target
        // Box this future to keep the middleware's own future small, because most responses are not 404.
        && let Err(problem) = Box::pin(state.reject_unknown_opening(&opening, at_least)).await
    {
        return problem.into_response();
    }
    response
}

/// Returns the opening in the path, and the log position that the response must reflect.
async fn requested_opening(state: &QueryState, parts: &mut Parts) -> Option<(OpeningId, Offset)> {
    let Path(OpeningPath { opening }) = parts.extract::<Path<OpeningPath>>().await.ok()?;
    let Query(AfterQuery { after }) = Query::try_from_uri(&parts.uri).ok()?;
    let at_least = after.map_or(0, |after| after.position(state.partition_of(&opening)));
    Some((opening, at_least))
}
