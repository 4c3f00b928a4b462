//! Collects a benchmark's measurements by round and binary, and records their medians.

use super::{BenchmarkResult, median, servers};

/// The scenarios that also measure the released binary as a baseline, unless `USHER_BENCH_COMPARED` names
/// others.
const COMPARED_SCENARIOS: &str = "visitors,joins,draw,stampede,ordinary,forwarding,start";

/// A usher binary to benchmark: the current build, or a release that serves as the baseline.
#[derive(Debug, Clone)]
pub(crate) struct MeasuredBinary {
    pub(crate) path: String,
    pub(crate) is_baseline: bool,
}

impl MeasuredBinary {
    /// Returns the binary under test, followed by the baseline in `USHER_BENCH_RELEASED` if `scenario` uses
    /// one.
    pub(crate) fn for_scenario(scenario: &str) -> Vec<Self> {
        let compared =
            std::env::var("USHER_BENCH_COMPARED").unwrap_or_else(|_| COMPARED_SCENARIOS.to_owned());
        let is_compared = compared.split(',').any(|name| name == scenario);
        let released = std::env::var("USHER_BENCH_RELEASED").ok().filter(|_| is_compared);
        let baseline = released.map(|binary| Self { path: binary, is_baseline: true });
        [Self { path: servers::binary(), is_baseline: false }].into_iter().chain(baseline).collect()
    }
}

struct MetricSamples {
    label: String,
    unit: &'static str,
    current_values: Vec<f64>,
    baseline_values: Vec<f64>,
}

#[derive(Default)]
pub(crate) struct Measurements(Vec<MetricSamples>);

impl Measurements {
    pub(crate) fn add(&mut self, subject: &MeasuredBinary, label: &str, value: f64, unit: &'static str) {
        println!("  {label}: {value:.3} {unit}{}", if subject.is_baseline { " (baseline)" } else { "" });
        let index = self.0.iter().position(|row| row.label == label).unwrap_or_else(|| {
            self.0.push(MetricSamples {
                label: label.to_owned(),
                unit,
                current_values: Vec::new(),
                baseline_values: Vec::new(),
            });
            self.0.len() - 1
        });
        let row = &mut self.0[index];
        if subject.is_baseline { &mut row.baseline_values } else { &mut row.current_values }.push(value);
    }

    /// Returns the median of the values recorded so far under `label` for this binary.
    pub(crate) fn median(&self, subject: &MeasuredBinary, label: &str) -> f64 {
        let row = self.0.iter().find(|row| row.label == label).expect(label);
        median(if subject.is_baseline { &row.baseline_values } else { &row.current_values }.iter().copied())
    }

    pub(crate) fn record(self) {
        for MetricSamples { label, unit, current_values, baseline_values } in self.0 {
            let baseline = (!baseline_values.is_empty()).then(|| median(baseline_values));
            BenchmarkResult { what: &label, usher: median(current_values), baseline, unit }.record();
        }
    }
}
