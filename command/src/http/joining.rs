//! Turns a join's claim and address into pseudonyms, where the opening needs them.

use axum::response::Response;
use usher_events::ids::{Actor, OpeningId, Ticket};
use usher_http::problem::Problem;
use usher_opening::{Command, Joiner, Pseudonyms, Refusal};

use super::rate_limit::ClientAddress;
use super::{CommandState, problems, response};
use crate::claims::{KeyStoreError, Person, SubjectKey};
use crate::writer::{Overloaded, Priority, Read, Reply};

/// Submits a join that has passed the rate limits, and builds the response.
pub(super) async fn join(
    state: &CommandState,
    opening: &OpeningId,
    ticket: Ticket,
    person: Option<&Person>,
    client: Option<ClientAddress>,
) -> Result<Response, Problem> {
    let reply = submit_join(state, opening, ticket, person, client).await?;
    response::respond(opening, state.writers.partition_of(opening), reply)
}

/// Submits a join from `client` and returns the writer's reply.
///
/// Unless the opening's subject key is cached, the first attempt has no pseudonyms and finds out whether the
/// opening needs them. No key is therefore created for an opening that does not exist or records no
/// pseudonyms.
async fn submit_join(
    state: &CommandState,
    opening: &OpeningId,
    ticket: Ticket,
    person: Option<&Person>,
    client: Option<ClientAddress>,
) -> Result<Result<Reply, Overloaded>, Problem> {
    let address = client.and_then(|client| state.join_rates.source_address(client));
    // To find out whether a proxy without `X-Forwarded-For` defeats `max_per_source`, submit some of its joins without
    // pseudonyms. A join without a claim is refused with `KeyNeeded` only if the opening sets that limit.
    let unnamed_proxy = client
        .filter(|_| person.is_none())
        .and_then(|client| state.join_rates.unnamed_proxy_to_examine(client));

    let pseudonyms = |key: Option<SubjectKey>| Pseudonyms {
        subject: key.as_ref().zip(person).and_then(|(key, person)| key.subject_hash(person)),
        source: key.as_ref().zip(address).and_then(|(key, address)| key.source_hash(address)),
    };
    let submit = |pseudonyms| {
        let joiner = Joiner { groups: person.map(|person| person.groups.clone()), pseudonyms };
        state.submit(opening, None, Actor::Visitor(ticket), Command::Join { ticket, joiner })
    };

    let cached_key = state.claims.cached_subject_key(opening).filter(|_| unnamed_proxy.is_none());
    let reply = submit(cached_key.map(|key| pseudonyms(Some(key))))?.await;
    if !is_refused(&reply, &Refusal::KeyNeeded) {
        return Ok(reply);
    }

    if let Some(proxy) = unnamed_proxy {
        state.join_rates.record_unnamed_join(proxy);
    }

    // Box this future: few joins take this path, and it would otherwise enlarge every join's future.
    Box::pin(async {
        let is_unused = has_no_subjects(state, opening);
        if person.is_none() {
            return Ok(submit(Some(pseudonyms(state.claims.key_for_source(opening, is_unused).await)))?.await);
        }

        let key = state.claims.subject_key(opening, is_unused).await;
        let reply = submit(Some(pseudonyms(key.clone().ok())))?.await;
        match key {
            Err(cause) if is_refused(&reply, &Refusal::ClaimNeeded) => {
                Err(problems::subject_key_unavailable(cause))
            }
            _ => Ok(reply),
        }
    })
    .await
}

fn is_refused(reply: &Result<Reply, Overloaded>, expected: &Refusal) -> bool {
    matches!(reply, Ok(Reply::Refused { refusal, .. }) if **refusal == *expected)
}

async fn has_no_subjects(state: &CommandState, opening: &OpeningId) -> Result<bool, KeyStoreError> {
    let read = Read::new(Priority::High, |opening| Ok(opening.has_subjects()));
    match state.writers.read(opening, read.proving_ownership()).await {
        Ok((has_subjects, _)) => Ok(!has_subjects),
        Err(_) => {
            Err(KeyStoreError("cannot create a key while the opening's writer is unavailable".to_owned()))
        }
    }
}
