//! Collects a scenario's measurements by round and binary, and records their medians.

use std::time::{Duration, Instant};

use usher_rehearsal::load::{LoadResult, RequestKind, Timing};

use super::MeasuredBinary;
use crate::shared::{BenchmarkResult, median, percentile};

/// The most that a measurement may be.
#[derive(Debug, Clone, Copy)]
pub(super) enum Target {
    /// For a measurement that is a ratio itself.
    Ratio(f64),
    TimesBaseline(f64),
}

struct MetricSamples {
    label: String,
    unit: &'static str,
    target: Option<Target>,
    current_values: Vec<f64>,
    baseline_values: Vec<f64>,
}

#[derive(Default)]
pub(super) struct Measurements(Vec<MetricSamples>);

impl Measurements {
    pub(super) fn add(&mut self, subject: &MeasuredBinary, label: &str, value: f64, unit: &'static str) {
        println!("  {label}: {value:.3} {unit}{}", if subject.is_baseline { " (baseline)" } else { "" });
        let index = self.0.iter().position(|row| row.label == label).unwrap_or_else(|| {
            self.0.push(MetricSamples {
                label: label.to_owned(),
                unit,
                target: None,
                current_values: Vec::new(),
                baseline_values: Vec::new(),
            });
            self.0.len() - 1
        });
        let row = &mut self.0[index];
        if subject.is_baseline { &mut row.baseline_values } else { &mut row.current_values }.push(value);
    }

    pub(super) fn set_target(&mut self, label: &str, target: Target) {
        self.0.iter_mut().find(|row| row.label == label).expect(label).target = Some(target);
    }

    /// Returns the median of the values recorded so far under `label` for this binary.
    pub(super) fn median(&self, subject: &MeasuredBinary, label: &str) -> f64 {
        let row = self.0.iter().find(|row| row.label == label).expect(label);
        median(if subject.is_baseline { &row.baseline_values } else { &row.current_values }.iter().copied())
    }

    pub(super) fn record(self) {
        for MetricSamples { label, unit, target, current_values, baseline_values } in self.0 {
            let baseline = (!baseline_values.is_empty()).then(|| median(baseline_values));
            let (baseline, at_most) = match target {
                None => (baseline, None),
                Some(Target::Ratio(max)) => (None, Some(max)),
                Some(Target::TimesBaseline(max)) => (baseline, baseline.and(Some(max))),
            };
            BenchmarkResult { what: &label, usher: median(current_values), baseline, unit, at_most }.record();
        }
    }
}

pub(super) fn timings_of_kind(observed: &LoadResult, kind: RequestKind) -> impl Iterator<Item = &Timing> {
    observed.timings.iter().filter(move |timing| timing.kind == kind)
}

/// Returns the time at which the first join was due and the time at which the last was acknowledged.
pub(super) fn join_time_range(observed: &LoadResult) -> (Instant, Instant) {
    let first = timings_of_kind(observed, RequestKind::Join).map(|join| join.due).min();
    first.zip(timings_of_kind(observed, RequestKind::Join).map(|join| join.due + join.took).max()).unwrap()
}

/// Returns the longest time after `since` in which no join was acknowledged.
pub(super) fn longest_pause_of_joins(observed: &LoadResult, since: Instant) -> Duration {
    let acknowledged = timings_of_kind(observed, RequestKind::Join).map(|join| join.due + join.took);
    let mut acknowledged: Vec<Instant> = acknowledged.filter(|at| *at > since).chain([since]).collect();
    acknowledged.sort_unstable();
    acknowledged.windows(2).map(|pair| pair[1] - pair[0]).max().expect("no join followed the kill")
}

pub(super) fn p99_ms<'a>(timings: impl Iterator<Item = &'a Timing>) -> f64 {
    let all: Vec<f64> = timings.map(|timing| timing.took.as_secs_f64() * 1e3).collect();
    assert!(!all.is_empty(), "no matching request was sent during the measurement; choose larger sizes");
    println!("  median of {} requests: {:.1} ms", all.len(), median(all.iter().copied()));
    percentile(all, 0.99)
}
