//! Helpers shared by the benchmarks: statistics, and recording results for `benches/run`.

use std::io::Write;

use serde::Serialize;

pub(crate) mod http_client;
pub(crate) mod measurements;
pub(crate) mod servers;

/// Number of times that a measurement is repeated to take its median. It is even, so that each of two compared
/// builds goes first equally often.
pub(crate) fn round_count() -> u64 {
    number_from_env("USHER_BENCH_ROUNDS", 4)
}

/// Returns the compared `subjects` in the order in which `round` measures them, which is reversed in every second
/// round. The servers get faster as they warm up, so a fixed order would favour the last subject.
pub(crate) fn in_round_order<T>(round: u64, subjects: impl IntoIterator<Item = T>) -> std::vec::IntoIter<T> {
    let mut subjects: Vec<T> = subjects.into_iter().collect();
    if !round.is_multiple_of(2) {
        subjects.reverse();
    }
    subjects.into_iter()
}

pub(crate) fn median(values: impl IntoIterator<Item = f64>) -> f64 {
    let mut values: Vec<f64> = values.into_iter().collect();
    values.sort_by(f64::total_cmp);
    f64::midpoint(values[(values.len() - 1) / 2], values[values.len() / 2])
}

/// Returns the nearest-rank percentile of `values`. `share` is a fraction, such as 0.99.
pub(crate) fn percentile(mut values: Vec<f64>, share: f64) -> f64 {
    values.sort_by(f64::total_cmp);
    values[((values.len() as f64 * share).ceil() as usize).max(1) - 1]
}

/// One line of the results file that `benches/run` reads.
#[derive(Serialize)]
pub(crate) struct BenchmarkResult<'a> {
    pub(crate) what: &'a str,
    pub(crate) usher: f64,
    pub(crate) baseline: Option<f64>,
    pub(crate) unit: &'a str,
}

impl BenchmarkResult<'_> {
    pub(crate) fn record(&self) {
        let line = serde_json::to_string(self).unwrap();
        match std::env::var_os("USHER_BENCH_RESULTS") {
            Some(path) => {
                let mut file = std::fs::File::options().create(true).append(true).open(path).unwrap();
                writeln!(file, "{line}").unwrap();
            }
            None => println!("{line}"),
        }
    }
}

/// Records a benchmark result that has no baseline.
pub(crate) fn record_result(what: &str, usher: f64, unit: &str) {
    BenchmarkResult { what, usher, baseline: None, unit }.record();
}

/// Returns the number in the environment variable `name`, or `default` if it is not set.
pub(crate) fn number_from_env(name: &str, default: u64) -> u64 {
    std::env::var(name).map_or(default, |text| text.parse().expect(name))
}
