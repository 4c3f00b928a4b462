//! Carries the writers' questions about halls between instances.

use std::sync::Arc;

use axum::Router;
use axum::extract::{Request, State};
use axum::http::StatusCode;
use axum::response::Response;
use axum::routing::post;
use serde::{Deserialize, Serialize};
use usher_http::pass::PassKeys;
use usher_http::problem::Problem;
use usher_log::Partition;
use usher_opening::Refusal;

use crate::http::{Forwarder, SharedState, forward, problems, response};
use crate::writer::{AskFailure, HallQuestion, RemoteAsker};

const QUESTIONS_PATH: &str = "/v1/hall-questions";

/// Only instances can sign a question, because it ends reservations and reveals other venues' showings.
#[derive(Serialize, Deserialize)]
struct AddressedQuestion {
    partition: Partition,
    question: HallQuestion,
}

/// The route that receives questions. It is internal, so it has no OpenAPI description.
pub(in crate::http) fn internal_routes() -> Router<SharedState> {
    Router::new().route(QUESTIONS_PATH, post(receive_question))
}

async fn receive_question(State(state): State<SharedState>, request: Request) -> Result<Response, Problem> {
    let AddressedQuestion { partition, question } = forward::read_signed(&state, request).await?;
    let answer = state.writers.ask_here(partition, question).await;
    response::json_response(
        StatusCode::OK,
        &answer.ok_or_else(|| problems::from_refusal(&Refusal::HallsUnchecked))?,
    )
}

pub(in crate::http) fn remote_asker(forwarder: Forwarder, passes: Arc<PassKeys>) -> RemoteAsker {
    RemoteAsker(Box::new(move |address, partition, question| {
        let forwarder = forwarder.clone();
        let passes = Arc::clone(&passes);
        Box::pin(async move {
            let message = AddressedQuestion { partition, question };
            match forward::post_signed(&forwarder, &passes, &address, partition, QUESTIONS_PATH, &message)
                .await
            {
                Ok(response) if response.status().is_success() => {
                    serde_json::from_slice(response.body()).map_err(|_| AskFailure::Unavailable)
                }
                Err(problem) if problem.kind() == Refusal::OlderInstances.kind() => {
                    Err(AskFailure::OlderInstance)
                }
                Ok(_) | Err(_) => Err(AskFailure::Unavailable),
            }
        })
    }))
}
