//! Benchmarks an onsale over Kafka, Redis and Postgres, with simulated visitors from the rehearsal crate.
//! `benches/README.md` describes the method.
//!
//! `benches/run onsale` runs all scenarios, and `benches/run onsale-stampede` one. A scenario fails if an
//! acknowledged command is missing from the log or the views, or if the audit fails.

pub(crate) mod crowd;
mod deployment;
pub(crate) mod draw;
mod driver;
pub(crate) mod events;
pub(crate) mod failover;
mod figures;
pub(crate) mod forwarding;
pub(crate) mod history;
mod namespace;
pub(crate) mod ordinary;
mod probes;
mod sale;
pub(crate) mod scale_out;
pub(crate) mod stampede;
pub(crate) mod start;
mod year;

use std::time::Duration;

use crate::shared::{number_from_env, servers};

/// The scenarios that also measure the released binary as a baseline, unless `USHER_BENCH_COMPARED` names
/// others.
const COMPARED_SCENARIOS: &str = "draw,stampede,ordinary,forwarding,start";

/// A usher binary to benchmark: the current build, or a release that serves as the baseline.
#[derive(Debug, Clone)]
struct MeasuredBinary {
    path: String,
    is_baseline: bool,
}

impl MeasuredBinary {
    /// Returns the binary under test, followed by the baseline in `USHER_BENCH_RELEASED` if `scenario` uses
    /// one.
    fn for_scenario(scenario: &str) -> Vec<Self> {
        let compared =
            std::env::var("USHER_BENCH_COMPARED").unwrap_or_else(|_| COMPARED_SCENARIOS.to_owned());
        let is_compared = compared.split(',').any(|name| name == scenario);
        let released = std::env::var("USHER_BENCH_RELEASED").ok().filter(|_| is_compared);
        let baseline = released.map(|binary| Self { path: binary, is_baseline: true });
        [Self { path: servers::binary(), is_baseline: false }].into_iter().chain(baseline).collect()
    }
}

fn size_from_env(name: &str, default: u32) -> u32 {
    number_from_env(name, default.into()).try_into().expect(name)
}

fn duration_from_env(name: &str, default: u64) -> Duration {
    Duration::from_secs(number_from_env(name, default))
}
