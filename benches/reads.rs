//! Status, position and seat map queries, against a bare GET of the same bytes.
//!
//! `benches/run reads`. usher answers from memory (`serve`) and from Redis (`query`), with 100,000 visitors
//! waiting. Servers and load are separate processes. Seconds of each measurement: `USHER_BENCH_SECONDS`.

use std::net::SocketAddr;
use std::time::{Duration, Instant};

use axum::http::header;
use bytes::Bytes;
use reqwest::Method;

use crate::shared::exchange::Connection;
use crate::shared::roles::Roles;
use crate::shared::servers::{
    self, block_on, join_all, my_part, operate, run_with, serving, tickets, usher_with,
};
use crate::shared::stage::ticket;
use crate::shared::{Limit, Pairs, ROUNDS, seconds};

const CONNECTIONS: u64 = 64;
const WAITING: u64 = 100_000;
const TURN: Duration = Duration::from_secs(1);
const POSITION: &str = "/tickets/{ticket}";
const SEAT_MAP: &str = "/showings/evening/seats";
/// The route below the opening, for the load and the bare server.
const ROUTE: &str = "USHER_BENCH_ROUTE";
/// The file with the bare server's response.
const BYTES: &str = "USHER_BENCH_BYTES";

pub(crate) fn run() {
    if let Some((part, address)) = my_part() {
        let route = std::env::var(ROUTE).unwrap();
        return match part.as_str() {
            "load" => block_on(load(address, route.leak())),
            _ => tokio::runtime::Runtime::new().unwrap().block_on(serve_bare(address, &route)),
        };
    }
    let mut opening = crate::seats::opening(1_000, 1);
    opening["policy"]["away_after_s"] = 86_400.into();
    let directory = tempfile::tempdir_in(env!("CARGO_TARGET_TMPDIR")).unwrap();
    let (serve, address) = usher_with(directory.path(), &opening);
    fill(address, address);
    compare("Status from memory", address, "", 0.8);
    compare("Position from memory", address, POSITION, 0.9);
    compare("Map of 1,000 seats from memory", address, SEAT_MAP, 0.7);
    drop(serve);

    let roles = Roles::start(1);
    operate(roles.commands[0].address, Method::PUT, "", &opening);
    fill(roles.commands[0].address, roles.query.address);
    compare("Position from Redis", roles.query.address, POSITION, 0.5);
}

fn fill(command: SocketAddr, query: SocketAddr) {
    servers::wait_until_open(query);
    join_all(command, WAITING);
    servers::wait_until_status(query, Duration::from_secs(120), |status| tickets(status) == WAITING);
}

fn path(route: &str, visitor: u64) -> String {
    route.replace("{ticket}", &ticket(visitor % WAITING).to_string())
}

fn compare(what: &str, usher: SocketAddr, route: &str, at_least: f64) {
    let response =
        servers::get(&format!("http://{usher}/v1/openings/premiere-2026{}", path(route, WAITING / 2)));
    let file = tempfile::NamedTempFile::new().unwrap();
    std::fs::write(&file, response).unwrap();
    let (_bare, bare) = serving("bare", &[(ROUTE, route), (BYTES, file.path().to_str().unwrap())]);
    let mut pairs = Pairs::new(&format!("{what} / bare GET of the same bytes"), "/s");
    let turn = |address| run_with("load", address, &[(ROUTE, route.to_owned())])[0];
    for _ in 0..ROUNDS as u64 * seconds() {
        pairs.add(turn(usher), turn(bare));
    }
    pairs.tell(Limit::AtLeast(at_least));
}

async fn serve_bare(address: SocketAddr, route: &str) {
    let bytes = Bytes::from(std::fs::read(std::env::var(BYTES).unwrap()).unwrap());
    let respond = move || std::future::ready(([(header::CONTENT_TYPE, "application/json")], bytes.clone()));
    let routes =
        axum::Router::new().route(&format!("/v1/openings/{{opening}}{route}"), axum::routing::get(respond));
    servers::serve_bare(address, routes).await;
}

/// Prints how many queries were answered per second. Each asks for another visitor.
async fn load(address: SocketAddr, route: &'static str) {
    let begun = Instant::now();
    let reader = |first: u64| {
        tokio::spawn(async move {
            let (mut connection, mut count) = (Connection::new(address).await, 0);
            while begun.elapsed() < TURN {
                let path = path(route, first + count * CONNECTIONS);
                assert_eq!(connection.ask("GET", &path, "", "").await, 200);
                count += 1;
            }
            count
        })
    };
    let counts = futures::future::try_join_all((0..CONNECTIONS).map(reader)).await.unwrap();
    println!("{}", counts.iter().sum::<u64>() as f64 / begun.elapsed().as_secs_f64());
}
