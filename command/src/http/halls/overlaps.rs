//! Tells staff which showings are in the way, as far as their key may know.

use axum::extract::FromRequestParts;
use axum::http::request::Parts;
use axum::response::Response;
use serde_json::{Value, json};
use usher_events::ids::{CommandId, Hash, OpeningId};
use usher_http::as_of::AsOf;
use usher_http::auth::venues::authorize_at_venues;
use usher_http::auth::{Caller, Right};
use usher_http::problem::{Problem, ProblemType};
use usher_opening::{Command, HallConflict, Refusal};

use crate::http::callers::Operator;
use crate::http::sender::Sender;
use crate::http::{CommandState, SharedState, response};
use crate::writer::Reply;

/// An [`Operator`] whose command may put showings into halls.
pub(in crate::http) struct Programmer {
    sender: Sender,
    /// `None` for this process itself.
    caller: Option<Caller>,
}

impl FromRequestParts<SharedState> for Programmer {
    type Rejection = Problem;

    async fn from_request_parts(parts: &mut Parts, state: &SharedState) -> Result<Self, Problem> {
        let Operator(sender) = Operator::from_request_parts(parts, state).await?;
        Ok(Self { sender, caller: Some(state.keys.caller(&parts.headers)?) })
    }
}

impl Programmer {
    pub(in crate::http) fn in_process(sender: Sender) -> Self {
        Self { sender, caller: None }
    }

    /// Like [`CommandState::decide`]. A retry is recognised by `digest`, or else by the command's own.
    pub(in crate::http) async fn decide(
        self,
        state: &CommandState,
        opening: &OpeningId,
        id: Option<CommandId>,
        digest: Option<Hash>,
        command: Command,
    ) -> Result<Response, Problem> {
        let Self { sender, caller } = self;
        let partition = state.writers.partition_of(opening);
        let digest = digest.unwrap_or_else(|| command.digest(opening));
        let reply = state.submit_with_digest(opening, id, digest, sender, command)?.await;

        if let Ok(Reply::Refused { refusal, position }) = &reply
            && let Refusal::Overlap { conflicts } = &**refusal
        {
            let may_see = |other: &OpeningId, venue: Option<&str>| {
                caller.as_ref().is_none_or(|caller| {
                    authorize_at_venues(caller, Right::See, other)
                        .is_ok_and(|(_, venues)| venues.includes(venue))
                })
            };
            return Err(problem(opening, conflicts, may_see).with("as_of", AsOf::one(partition, *position)));
        }
        response::respond(opening, partition, reply)
    }
}

fn problem(
    own: &OpeningId,
    conflicts: &[HallConflict],
    may_see: impl Fn(&OpeningId, Option<&str>) -> bool,
) -> Problem {
    let visible_opening = |conflict: &HallConflict| match &conflict.other_opening {
        None => Some(own.clone()),
        Some(other) => may_see(other, conflict.other.venue.as_deref()).then(|| other.clone()),
    };
    let describe = |conflict: &HallConflict| -> Value {
        let HallConflict { showing, other, .. } = conflict;
        let mut described = json!({
            "showing": showing,
            "venue": other.venue,
            "hall": other.hall,
            "starts_at": other.starts_at.to_rfc3339(),
            "ends_at": other.ends_at.to_rfc3339(),
        });
        if conflict.is_end_unknown {
            described["end_unknown"] = json!(true);
        }
        if let Some(opening) = visible_opening(conflict) {
            described["other"] = json!({"opening": opening, "showing": other.showing, "title": other.title});
        }
        described
    };

    let mut problem = Problem::of(ProblemType::HallInUse);
    if let Some(first @ HallConflict { showing, other, .. }) = conflicts.first() {
        let name = visible_opening(first).map_or_else(
            || "another showing".to_owned(),
            |opening| format!("`{}` of `{opening}`", other.showing),
        );
        let place = format!("{name}, which is in `{}` from {}", other.hall, other.starts_at.to_rfc3339());
        problem = problem.with("showing", showing).detail(if first.is_end_unknown {
            format!("`{showing}` may overlap {place}; give the earlier of the two an `ends_at`")
        } else {
            format!("`{showing}` overlaps {place} to {}", other.ends_at.to_rfc3339())
        });
    }
    problem.with("overlaps", Vec::from_iter(conflicts.iter().map(describe)))
}
