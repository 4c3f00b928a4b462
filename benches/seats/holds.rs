//! Holds of seats that nobody else wants.

use std::net::SocketAddr;
use std::time::{Duration, Instant};

use axum::extract::{Json, Path};
use axum::http::StatusCode;
use serde::{Deserialize, Serialize};
use serde_json::Value;
use uuid::Uuid;

use crate::shared::exchange::{Connection, Visitor, seat};
use crate::shared::servers::{self, CONNECTIONS, run_with, serving, usher_with};
use crate::shared::{Limit, Pairs, ROUNDS, from_environment, seconds};

/// Each showing is in the same hall of so many seats.
const HALL: usize = 1_000;
/// As many as are not sold out before the time is over: each seat is held once.
const SHOWINGS: usize = 400;
/// How many seats one visitor may hold.
const SEATS: usize = 50;

#[derive(Deserialize)]
#[serde(deny_unknown_fields)]
struct Body {
    showing: String,
    seats: Vec<String>,
}

#[derive(Serialize)]
struct Answer {
    hold: Uuid,
    state: &'static str,
    showing: String,
    seats: Vec<String>,
    expires_at: &'static str,
    as_of: &'static str,
}

async fn answer(
    Path((_, hold)): Path<(String, Uuid)>,
    Json(Body { showing, seats }): Json<Body>,
) -> (StatusCode, Json<Answer>) {
    let (expires_at, as_of) = ("2026-03-01T11:02:00.123Z", "11.123456");
    (StatusCode::CREATED, Json(Answer { hold, state: "live", showing, seats, expires_at, as_of }))
}

pub(crate) async fn serve_bare(address: SocketAddr) {
    let routes = axum::Router::new().route("/v1/openings/{opening}/holds/{hold}", axum::routing::put(answer));
    servers::serve_bare(address, routes).await;
}

fn showing(i: usize) -> String {
    format!("evening-{i:03}")
}

/// An opening with all showings.
fn opening() -> Value {
    let mut opening = super::opening(HALL, HALL * SHOWINGS / SEATS + 1_000);
    let first = opening["showings"][0].take();
    let showings = (0..SHOWINGS).map(|i| {
        let mut another = first.clone();
        another["showing"] = showing(i).into();
        another
    });
    opening["showings"] = showings.collect();
    opening
}

/// Prints how many holds there were in a second. Who are `inside` must have
/// entered before.
pub(crate) async fn load(address: SocketAddr, inside: bool) {
    let took = Duration::from_secs(seconds());
    let count = usize::try_from(from_environment(CONNECTIONS, 64)).unwrap();
    let each = HALL * SHOWINGS / count;
    let mut connections = Vec::new();
    for _ in 0..count {
        let mut connection = Connection::new(address).await;
        let visitors: Vec<Visitor> = (0..each.div_ceil(SEATS)).map(|_| Visitor::new()).collect();
        for visitor in visitors.iter().filter(|_| inside) {
            visitor.join(&mut connection).await;
        }
        connections.push((connection, visitors));
    }
    // Many are admitted at a time: all join before the first one enters.
    for (connection, visitors) in connections.iter_mut().filter(|_| inside) {
        for visitor in visitors {
            visitor.enter(connection).await;
        }
    }
    let begun = Instant::now();
    let tasks: Vec<_> = connections
        .into_iter()
        .enumerate()
        .map(|(c, (mut connection, visitors))| {
            tokio::spawn(async move {
                let mut held = 0;
                while begun.elapsed() < took {
                    let hold = format!("/holds/{}", Uuid::new_v4());
                    // The bare handler may come to the end, and begins anew.
                    let (i, of) = (c * each + held % each, held % each / SEATS);
                    let body =
                        format!(r#"{{"showing":"{}","seats":["{}"]}}"#, showing(i / HALL), seat(i % HALL));
                    let status = connection.ask("PUT", &hold, &visitors[of].secret, &body).await;
                    assert_eq!(status, 201, "{}", String::from_utf8_lossy(&connection.answer));
                    held += 1;
                }
                held
            })
        })
        .collect();
    let mut held = 0;
    for task in tasks {
        held += task.await.unwrap();
    }
    println!("{}", held as f64 / begun.elapsed().as_secs_f64());
}

pub(crate) fn measure() {
    for connections in [64, 512] {
        let what = format!("Durable holds over HTTP / bare handler, {connections} connections");
        let mut pairs = Pairs::new(&what, "/s");
        for _ in 0..ROUNDS {
            let directory = tempfile::tempdir_in(env!("CARGO_TARGET_TMPDIR")).unwrap();
            let ours = usher_with(directory.path(), &opening());
            let theirs = serving("bare-holds", &[]);
            let environment = [(CONNECTIONS, connections.to_string())];
            let ours = run_with("hold", ours.1, &environment)[0];
            pairs.add(ours, run_with("hold-bare", theirs.1, &environment)[0]);
        }
        pairs.tell(Limit::AtLeast(0.6));
    }
}
