//! Counts each showing's booked, cancelled, exchanged and abandoned seats. `docs/audit/rust.md` explains it.

#![allow(clippy::print_stdout, clippy::print_stderr, reason = "a command-line example")]

use std::collections::BTreeMap;
use std::error::Error;
use std::process::ExitCode;

use cqrs_es::{EventEnvelope, View};
use serde::{Deserialize, Serialize};
use usher_events::ledger::{self, Cause};
use usher_replay::{Config, LogRepository, Opening};

#[derive(Debug, Default, Serialize, Deserialize)]
struct SeatsByShowing(BTreeMap<String, SeatCounts>);

#[derive(Debug, Default, Serialize, Deserialize)]
struct SeatCounts {
    booked: usize,
    cancelled: usize,
    /// Seats whose booking was exchanged. The new booking's seats count as booked.
    exchanged: usize,
    /// Seats whose hold expired or was released.
    abandoned: usize,
}

impl View<Opening> for SeatsByShowing {
    fn update(&mut self, event: &EventEnvelope<Opening>) {
        // `ledger::entries` turns any event into seat changes, so this view does not have to match on event types.
        for entry in ledger::entries(&event.payload.event, None) {
            let Some(showing) = entry.showing else { continue };
            let counts = self.0.entry(showing.to_string()).or_default();
            match entry.cause {
                Cause::Booked { .. } => counts.booked += entry.seats.len(),
                Cause::Cancelled if entry.exchange.is_some() => counts.exchanged += entry.seats.len(),
                Cause::Cancelled => counts.cancelled += entry.seats.len(),
                Cause::Expired | Cause::Released => counts.abandoned += entry.seats.len(),
                _ => {}
            }
        }
    }
}

async fn run(arguments: &[String]) -> Result<(), Box<dyn Error>> {
    let [log, opening] = arguments else { return Err("usage: projection LOG OPENING".into()) };
    let repository = LogRepository::new(Config::load(None)?, log.parse()?);
    let view: SeatsByShowing = repository.load_view(opening).await?;
    println!("{}", serde_json::to_string(&view)?);
    Ok(())
}

#[tokio::main]
async fn main() -> ExitCode {
    let result = run(&Vec::from_iter(std::env::args().skip(1))).await;
    result.inspect_err(|error| eprintln!("{error}")).map_or(ExitCode::FAILURE, |()| ExitCode::SUCCESS)
}
