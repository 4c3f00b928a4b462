//! The route that submits a beacon round. The round is verified here to keep that work off the writer's
//! thread.

use axum::extract::State;
use axum::response::Response;
use serde::Deserialize;
use usher_events::event::{Beacon, BeaconValue};
use usher_events::ids::{Actor, Hash, OpeningId};
use usher_events::time::{Timestamp, rfc3339};
use usher_http::body::{Json, Path};
use usher_http::problem::Problem;
use usher_opening::Command;
use usher_opening::quicknet::SOURCE;
use utoipa_axum::router::OpenApiRouter;
use utoipa_axum::routes;

use super::callers::Operator;
use super::openapi::OpeningResponse;
use super::sender::Sender;
use super::{CommandState, SharedState, response};
use crate::quicknet;

pub(super) fn routes() -> OpenApiRouter<SharedState> {
    OpenApiRouter::new().routes(routes!(submit_beacon))
}

/// The public randomness beacon that the draw waits for.
#[derive(Debug, Deserialize, utoipa::ToSchema)]
#[schema(as = NamedBeacon)]
#[serde(deny_unknown_fields)]
pub(super) struct BeaconSpec {
    /// The beacon's name; only `drand-quicknet` is supported.
    #[schema(example = "drand-quicknet")]
    source: String,
    /// The number of the beacon round that the draw uses. No other round is accepted.
    #[schema(example = 26_500_000)]
    round: u64,
    /// When the round is published, which is after the opening opens.
    #[serde(with = "rfc3339")]
    #[schema(value_type = String, format = DateTime, example = "2026-03-01T11:29:24Z")]
    round_at: Timestamp,
}

impl From<BeaconSpec> for Beacon {
    fn from(BeaconSpec { source, round, round_at }: BeaconSpec) -> Self {
        Self { source, round, round_at }
    }
}

/// One round of the randomness beacon, as returned by drand's relays.
#[derive(Debug, Deserialize, utoipa::ToSchema)]
#[serde(deny_unknown_fields)]
pub struct Round {
    /// Round number; must match the opening's beacon round.
    #[schema(example = 1000)]
    pub round: u64,
    /// The round's signature: 96 hexadecimal digits.
    #[schema(
        example = "b44679b9a59af2ec876b1a6b1ad52ea9b1615fc3982b19576350f93447cb1125e342b73a8dd2bacbe47e4b6b63ed5e39"
    )]
    pub signature: String,
    /// SHA-256 of the signature; optional.
    #[serde(default)]
    #[schema(
        value_type = Option<String>,
        example = "fe290beca10872ef2fb164d2aa4442de4566183ec51c56ff3cd603d930e54fdd"
    )]
    pub randomness: Option<Hash>,
}

impl Round {
    /// Verifies the round's signature and returns the beacon value.
    fn verify(&self) -> Result<BeaconValue, Problem> {
        let invalid_signature =
            |error: quicknet::InvalidRoundSignature| Problem::invalid("signature", error.to_string());
        let bytes: [u8; quicknet::SIGNATURE_BYTES] = const_hex::decode_to_array(&self.signature)
            .map_err(|_| Problem::invalid("signature", "expected 96 hexadecimal digits"))?;
        let randomness = quicknet::verify(self.round, &bytes).map_err(invalid_signature)?;
        if self.randomness.is_some_and(|given| given != randomness) {
            return Err(Problem::invalid("randomness", "this is not the SHA-256 of the signature"));
        }
        let source = SOURCE.to_owned();
        let signature = const_hex::encode(bytes);
        Ok(BeaconValue { source, round: self.round, randomness, signature })
    }
}

/// Submit the beacon round.
///
/// The draw runs immediately. Only the round specified when the opening was scheduled is accepted, and only with
/// its publicly verifiable signature, so it does not matter who submits it.
#[utoipa::path(
    put, path = "/v1/openings/{opening}/beacon", operation_id = "bring", tag = "openings",
    security(("operator" = [])),
    params(("opening" = String, Path)),
    request_body = Round,
    responses(
        (status = 200, description = "Accepted, now or earlier; returns the opening", body = OpeningResponse),
        (status = 404, description = "Problem `unknown-opening`"),
        (status = 409, description = "Problem `no-beacon`: the opening has no beacon; `wrong-state`: the lobby is \
            still open, or the opening has ended")
    )
)]
async fn submit_beacon(
    State(state): State<SharedState>,
    Path(opening): Path<OpeningId>,
    Operator(sender): Operator,
    Json(round): Json<Round>,
) -> Result<Response, Problem> {
    submit_round(&state, opening, sender, &round).await
}

/// Submits a beacon round on behalf of this process, with `name` as the actor.
pub async fn submit_beacon_as(
    name: &'static str,
    state: &CommandState,
    opening: &OpeningId,
    round: &Round,
) -> Result<(), Problem> {
    submit_round(state, opening.clone(), Actor::Timer(name).into(), round).await.map(drop)
}

async fn submit_round(
    state: &CommandState,
    opening: OpeningId,
    sender: Sender,
    round: &Round,
) -> Result<Response, Problem> {
    let command = Command::BringBeacon { beacon: round.verify()?, drawn: None };
    response::created_as_ok(state.decide(opening, None, sender, command).await)
}
