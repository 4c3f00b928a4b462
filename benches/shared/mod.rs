//! What the benchmarks have in common: ratios of medians, and a stage.
//!
//! Each figure is a ratio of two things that were measured in one run on one
//! machine, in turns; absolute numbers are only there to be read.

use std::io::Write;

use serde::Serialize;

pub(crate) mod driver;
pub(crate) mod exchange;
pub(crate) mod roles;
pub(crate) mod servers;
pub(crate) mod stage;

/// How often each side is measured.
pub(crate) const ROUNDS: usize = 3;

/// The middle one.
pub(crate) fn median(values: impl IntoIterator<Item = f64>) -> f64 {
    let mut values: Vec<f64> = values.into_iter().collect();
    values.sort_by(f64::total_cmp);
    values[values.len() / 2]
}

/// The value that `share` of all values do not exceed.
pub(crate) fn percentile(mut values: Vec<f64>, share: f64) -> f64 {
    values.sort_by(f64::total_cmp);
    values[((values.len() as f64 * share).ceil() as usize).max(1) - 1]
}

/// How many seconds each side is measured in a round.
pub(crate) fn seconds() -> u64 {
    from_environment("USHER_BENCH_SECONDS", 4)
}

/// What a figure must be.
#[derive(Debug, Clone, Copy, Serialize)]
#[serde(rename_all = "snake_case")]
pub(crate) enum Limit {
    AtLeast(f64),
    AtMost(f64),
}

/// One line of the results, as `benches/run` reads it.
#[derive(Serialize)]
struct Figure<'a> {
    what: &'a str,
    usher: f64,
    baseline: Option<f64>,
    unit: &'a str,
    /// Applies to the ratio if there is a baseline.
    #[serde(flatten)]
    limit: Option<Limit>,
}

impl Figure<'_> {
    fn record(&self) {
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

/// Records a figure that has no baseline.
pub(crate) fn tell(what: &str, usher: f64, unit: &str, limit: impl Into<Option<Limit>>) {
    Figure { what, usher, baseline: None, unit, limit: limit.into() }.record();
}

/// Pairs of measurements, ours and the other's, each taken in turns.
pub(crate) struct Pairs {
    what: String,
    unit: &'static str,
    pairs: Vec<(f64, f64)>,
}

impl Pairs {
    pub(crate) fn new(what: &str, unit: &'static str) -> Self {
        Self { what: what.to_owned(), unit, pairs: Vec::new() }
    }

    pub(crate) fn add(&mut self, ours: f64, theirs: f64) {
        println!("  {}: {ours:.0} against {theirs:.0} {}: {:.2}", self.what, self.unit, ours / theirs);
        self.pairs.push((ours, theirs));
    }

    /// Records the medians of both sides.
    pub(crate) fn tell(&self, limit: impl Into<Option<Limit>>) {
        let usher = median(self.pairs.iter().map(|(ours, _)| *ours));
        let baseline = Some(median(self.pairs.iter().map(|(_, theirs)| *theirs)));
        Figure { what: &self.what, usher, baseline, unit: self.unit, limit: limit.into() }.record();
    }
}

/// A size that the environment may change.
pub(crate) fn from_environment(name: &str, default: u64) -> u64 {
    std::env::var(name).map_or(default, |text| text.parse().expect(name))
}
