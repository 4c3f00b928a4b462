//! Sends the till while its later pages are still being read.

use std::io;
use std::sync::Arc;

use axum::body::Body;
use axum::http::header;
use axum::response::{IntoResponse, Response};
use futures::stream::{self, BoxStream};
use futures::{StreamExt, TryStreamExt};
use serde::Serialize;
use serde_json::json;
use usher_http::problem::Problem;

use super::pages::{Pages, TillPages};

/// A response of up to this size is read completely before it starts, so that an error still gets its status.
const MAX_BUFFERED_BYTES: usize = 256 * 1024;

pub(super) type Parts = BoxStream<'static, Result<Vec<u8>, Problem>>;

pub(super) fn fixed(bytes: impl Into<Vec<u8>>) -> Parts {
    stream::iter([Ok(bytes.into())]).boxed()
}

/// A later error aborts the response, so that no client takes a part of the till for the whole.
pub(super) async fn body(parts: Vec<Parts>) -> Result<Body, Problem> {
    let mut rest: Parts = stream::iter(parts).flatten().boxed();
    let mut start = Vec::new();
    while start.len() <= MAX_BUFFERED_BYTES {
        let Some(part) = rest.try_next().await? else { return Ok(start.into()) };
        start.extend(part);
    }

    Ok(Body::from_stream(fixed(start).chain(rest).map_err(|problem| io::Error::other(problem.kind()))))
}

/// Sends a [`super::TillDocument`].
pub(super) async fn json(till: &Arc<TillPages>) -> Result<Response, Problem> {
    let parts = vec![
        fixed(r#"{"till":"#),
        json_array(till.lines()),
        fixed(r#","by_key":"#),
        till.key_lines().map_or_else(|| fixed("null"), json_array),
        fixed(format!(r#","as_of":{}}}"#, json!(till.as_of))),
    ];

    let headers = [(header::CONTENT_TYPE, "application/json"), (header::CACHE_CONTROL, "no-store")];
    Ok((headers, body(parts).await?).into_response())
}

fn json_array<Line: Serialize + 'static>(pages: Pages<Line>) -> Parts {
    let mut separator = "";
    let items = pages.map(move |page| {
        let mut bytes = Vec::new();
        for line in page? {
            bytes.extend(std::mem::replace(&mut separator, ",").bytes());
            serde_json::to_writer(&mut bytes, &line).map_err(Problem::internal)?;
        }
        Ok(bytes)
    });

    fixed("[").chain(items).chain(fixed("]")).boxed()
}
