//! Measures the admission rate and estimates when a visitor will be admitted.
//!
//! The measurement covers the admissions of the last five minutes, or since the last pause or idle period, in
//! ten-second buckets of event time. The first bucket with an admission and the current bucket are
//! incomplete, and are excluded. With `k` whole buckets of mean `m`, a visitor behind `n - 1` present
//! visitors is expected to be admitted after `n / m` buckets.
//!
//! The bounds come from the variance `v` of one bucket's admissions. After `x` buckets, `m x` visitors have
//! been admitted, plus or minus `z sqrt(v x + v x^2 / k)`. The first term is the future buckets' own
//! variation, and the second the uncertainty of estimating `m` from only `k` buckets. The visitor is admitted
//! when that count reaches `n`, so the bounds are the roots of
//!
//! ```text
//! (n - m x)^2 = z^2 v (x + x^2 / k)
//! ```
//!
//! with `z` = 1.64, which covers nine in ten admissions. If the variance is so high that there is no later
//! root, the opening's closing time is the late bound. A constant rate has `v` = 0 and no spread. Bursts
//! longer than a bucket would look too even, so `v` is the largest variance seen in blocks of 1, 2, 4 and 8
//! buckets. Less than a minute of data says little about its variance, so `v` is then at least `m`, as for a
//! Poisson process.
//!
//! Once the seats are sold out, visits are shorter because nobody pays. If capacity limits the queue and
//! admissions continue, the queue then moves faster: by half in rehearsals, though the factor cannot be known
//! in advance. So the part of the wait after selling out is shortened by that factor, and the early bound
//! allows for three times the rate.

use serde::Serialize;
use usher_events::event::TicketState;
use usher_events::policy::Policy;
use usher_events::states::OpeningState;
use usher_events::time::{Timestamp, rfc3339};
use usher_projector::queue::{BUCKET_MS, BUCKETS, OpeningStatus};
use utoipa::ToSchema;

use super::hold_up::is_held_up;

/// The z-score for which nine in ten admissions fall within the bounds.
const Z_SCORE: f64 = 1.64;
/// The minimum number of time buckets for a reliable variance. With fewer, the variance is taken to be at
/// least the mean.
const MIN_BUCKETS_FOR_VARIANCE: usize = 6;
/// The numbers of consecutive time buckets that are summed to measure the variance of admissions.
const VARIANCE_BLOCK_SIZES: [usize; 4] = [1, 2, 4, 8];
/// The factor by which the queue is expected to speed up once seats are sold out.
const SOLD_OUT_SPEEDUP: f64 = 1.5;
const MAX_SOLD_OUT_SPEEDUP: f64 = 3.0;
/// Estimates are capped at a week.
const MAX_ETA_MS: f64 = 604_800_000.0;
#[allow(clippy::cast_precision_loss, reason = "the value is about 10,000")]
const BUCKET_SECONDS: f64 = BUCKET_MS as f64 / 1_000.0;

/// An estimated admission time, with its earliest and latest bounds. All three are capped at seven days from now.
#[derive(Debug, Clone, Copy, PartialEq, Eq, Serialize, ToSchema)]
pub(crate) struct Eta {
    /// Expected admission time, at the admission rate of the last few minutes.
    #[serde(with = "rfc3339")]
    #[schema(value_type = String, format = DateTime, example = "2026-03-01T11:20:00Z")]
    expected: Timestamp,
    /// Earliest likely admission time, given the variation in the admission rate.
    #[serde(with = "rfc3339")]
    #[schema(value_type = String, format = DateTime, example = "2026-03-01T11:18:30Z")]
    early: Timestamp,
    /// Latest likely admission time. Capped at the opening's closing time, unless the expected time is later.
    #[serde(with = "rfc3339")]
    #[schema(value_type = String, format = DateTime, example = "2026-03-01T11:22:10Z")]
    late: Timestamp,
}

/// An admission rate with its bounds, in admissions per second.
#[derive(Debug, Clone, Copy, PartialEq)]
pub(crate) struct RateBounds {
    pub(crate) expected: f64,
    pub(crate) slowest: f64,
    /// The upper bound of the admission rate; `None` if there is none.
    pub(crate) fastest: Option<f64>,
}

/// An opening's admission rate, from which wait times are estimated.
#[derive(Debug, Clone, Copy, PartialEq)]
pub(crate) struct AdmissionRate {
    closes_at: Timestamp,
    /// The maximum admissions per bucket that the policy allows.
    max_per_bucket: f64,
    rate_source: RateSource,
}

#[derive(Debug, Clone, Copy, PartialEq)]
enum RateSource {
    /// Measured from the admissions of the last few minutes.
    MeasuredRate(MeasuredRate),
    /// A rate derived from the policy, used until admissions have been measured.
    Policy(RateBounds),
}

/// Admission statistics over complete buckets.
#[derive(Debug, Clone, Copy, PartialEq)]
struct MeasuredRate {
    bucket_count: u32,
    admitted_count: u32,
    /// Mean admissions per bucket.
    mean: f64,
    /// Variance of the admissions per bucket.
    variance: f64,
}

impl AdmissionRate {
    /// Computes an opening's admission rate; `None` unless it is open or draining, and not held up.
    pub(crate) fn from_status(status: &OpeningStatus, now: Timestamp) -> Option<Self> {
        if !matches!(status.state, OpeningState::Open | OpeningState::Draining) || is_held_up(status, now) {
            return None;
        }
        let rate_source = MeasuredRate::from_status(status, now)
            .map_or_else(|| RateSource::Policy(rate_from_policy(&status.policy)), RateSource::MeasuredRate);
        let per_minute = status.policy.admissions_per_minute.map_or(f64::INFINITY, f64::from);
        Some(Self {
            closes_at: status.closes_at,
            max_per_bucket: per_minute * BUCKET_SECONDS / 60.0,
            rate_source,
        })
    }

    /// Estimates the admission time of a visitor with `ahead` present visitors ahead.
    /// `visitors_until_sold_out` is set if admissions continue after the seats sell out.
    pub(crate) fn eta(&self, ahead: u32, visitors_until_sold_out: Option<f64>, now: Timestamp) -> Eta {
        let n = f64::from(ahead) + 1.0;
        let (expected, early, late) = match &self.rate_source {
            RateSource::MeasuredRate(measured) => {
                let (expected, early, late) = measured.wait_seconds(n);
                let beyond = visitors_until_sold_out.map_or(0.0, |visitors| (1.0 - visitors / n).max(0.0));
                let shorter =
                    |by: f64| 1.0 - beyond + beyond / by.min(self.max_per_bucket / measured.mean).max(1.0);
                (expected * shorter(SOLD_OUT_SPEEDUP), early * shorter(MAX_SOLD_OUT_SPEEDUP), late)
            }
            RateSource::Policy(speed) => {
                (n / speed.expected, speed.fastest.map_or(0.0, |fastest| n / fastest), n / speed.slowest)
            }
        };
        let after = |seconds: f64| {
            #[allow(clippy::cast_possible_truncation, reason = "the value is capped at a week")]
            let ms = (seconds * 1_000.0).min(MAX_ETA_MS) as i64;
            Timestamp(now.0 + ms)
        };
        let expected = after(expected);
        Eta { expected, early: after(early), late: after(late).min(self.closes_at.max(expected)) }
    }

    /// Returns the basis of the estimates: `measured` or `policy`.
    pub(crate) fn estimate_basis(&self) -> &'static str {
        match self.rate_source {
            RateSource::MeasuredRate(_) => "measured",
            RateSource::Policy(_) => "policy",
        }
    }

    /// Returns the length of the measurement in seconds.
    pub(crate) fn measured_seconds(&self) -> u32 {
        let bucket_s = u32::try_from(BUCKET_MS / 1_000).unwrap_or_default();
        self.measured_rate().map_or(0, |measured| measured.bucket_count * bucket_s)
    }

    /// Returns the number of admissions during the measurement.
    pub(crate) fn admitted_count(&self) -> u32 {
        self.measured_rate().map_or(0, |measured| measured.admitted_count)
    }

    /// Returns the long-run admission rate and its bounds.
    pub(crate) fn rate_bounds(&self) -> RateBounds {
        match &self.rate_source {
            RateSource::Policy(speed) => *speed,
            RateSource::MeasuredRate(MeasuredRate { bucket_count, mean, variance, .. }) => {
                let spread = Z_SCORE * (variance / f64::from(*bucket_count)).sqrt();
                RateBounds {
                    expected: mean / BUCKET_SECONDS,
                    slowest: (mean - spread).max(0.0) / BUCKET_SECONDS,
                    fastest: Some((mean + spread) / BUCKET_SECONDS),
                }
            }
        }
    }

    fn measured_rate(&self) -> Option<&MeasuredRate> {
        match &self.rate_source {
            RateSource::MeasuredRate(measured) => Some(measured),
            RateSource::Policy(_) => None,
        }
    }
}

impl MeasuredRate {
    fn from_status(status: &OpeningStatus, now: Timestamp) -> Option<Self> {
        let end = now.0.div_euclid(BUCKET_MS) * BUCKET_MS;
        let began = status.admits_since.0.div_euclid(BUCKET_MS) * BUCKET_MS;
        let window = began.max(end - BUCKET_MS * BUCKETS as i64);
        if window >= end {
            return None;
        }
        let window = last_idle_bucket(status, window, end).unwrap_or(window);
        let (first, _) = status.outflow.range(window..end).next()?;
        let starts = (first + BUCKET_MS..end).step_by(usize::try_from(BUCKET_MS).ok()?);
        let counts: Vec<u32> = starts.map(|start| status.outflow.get(&start).copied().unwrap_or(0)).collect();
        let buckets = u32::try_from(counts.len()).ok()?;
        let admitted = counts.iter().sum::<u32>();
        if admitted == 0 {
            return None;
        }
        let mean = f64::from(admitted) / f64::from(buckets);
        let observed =
            VARIANCE_BLOCK_SIZES.iter().filter_map(|size| variance(&counts, *size)).fold(0.0, f64::max);
        let variance = if counts.len() < MIN_BUCKETS_FOR_VARIANCE { observed.max(mean) } else { observed };
        Some(Self { bucket_count: buckets, admitted_count: admitted, mean, variance })
    }

    /// Returns the expected, earliest and latest seconds until the `n`th admission.
    fn wait_seconds(&self, n: f64) -> (f64, f64, f64) {
        let Self { mean, variance, .. } = *self;
        // The wait's bounds, in buckets, are the roots of a x^2 - b x + n^2 = 0.
        let wide = Z_SCORE * Z_SCORE * variance;
        let a = mean * mean - wide / f64::from(self.bucket_count);
        let b = 2.0 * n * mean + wide;
        let root = (b * b - 4.0 * a * n * n).max(0.0).sqrt();
        let early = 2.0 * n * n / (b + root);
        let late = if a > 0.0 { (b + root) / (2.0 * a) } else { f64::INFINITY };
        (n / mean * BUCKET_SECONDS, early * BUCKET_SECONDS, late * BUCKET_SECONDS)
    }
}

/// Returns the start of the last time bucket between `from` and `end` in which the queue was empty, provided
/// that visitors have joined since. Idle time must not lower the measured admission rate.
fn last_idle_bucket(status: &OpeningStatus, from: i64, end: i64) -> Option<i64> {
    let waiting = u64::from(status.count(TicketState::Waiting));
    let starts = (from / BUCKET_MS..end / BUCKET_MS).rev().map(|bucket| bucket * BUCKET_MS);
    starts.filter(|start| !status.outflow.contains_key(start)).find(|start| {
        let [joined, admitted] = [&status.inflow, &status.outflow]
            .map(|flow| flow.range(start + BUCKET_MS..=end).map(|(_, count)| u64::from(*count)).sum::<u64>());
        // The queue was empty in this bucket if later joins account for everyone admitted since or still
        // waiting.
        joined > 0 && joined >= admitted + waiting
    })
}

/// Estimates the per-bucket variance from whole blocks of `size` buckets, counted from the newest; `None`
/// with fewer than three blocks.
fn variance(counts: &[u32], size: usize) -> Option<f64> {
    let blocks: Vec<f64> =
        counts.rchunks_exact(size).map(|block| f64::from(block.iter().sum::<u32>())).collect();
    if blocks.len() < 3 {
        return None;
    }
    #[allow(clippy::cast_precision_loss, reason = "there are at most 30 blocks")]
    let (count, size) = (blocks.len() as f64, size as f64);
    let mean = blocks.iter().sum::<f64>() / count;
    let squares: f64 = blocks.iter().map(|block| (block - mean) * (block - mean)).sum();
    Some(squares / (count - 1.0) / size)
}

/// Derives an admission rate from the policy. The expected rate is the rate limit if there is one, and
/// otherwise the rate at which full-length visits free up capacity.
fn rate_from_policy(policy: &Policy) -> RateBounds {
    let turnover = f64::from(policy.capacity) / f64::from(policy.stay_for_s.max(1));
    let limit = policy.admissions_per_minute.map(|per_minute| f64::from(per_minute) / 60.0);
    let expected = limit.unwrap_or(turnover);
    RateBounds { expected, slowest: turnover.min(expected), fastest: limit }
}

#[cfg(test)]
mod tests {
    use super::*;

    const HOUR_MS: i64 = 3_600_000;
    /// The time of the simulated request, in the middle of a bucket.
    const REQUEST_TIME_MS: i64 = HOUR_MS + 3_700;

    /// A deterministic pseudo-random generator.
    struct SeededRng(u64);

    impl SeededRng {
        /// Returns a value from 0 to 1.
        fn next_fraction(&mut self) -> f64 {
            self.0 = self.0.wrapping_mul(6_364_136_223_846_793_005).wrapping_add(1_442_695_040_888_963_407);
            (self.0 >> 33) as f64 / (1u64 << 31) as f64
        }
    }

    /// Returns an open opening's status with admissions at the given times.
    fn status_with_admissions(admissions: &[i64]) -> OpeningStatus {
        let mut status = OpeningStatus {
            state: OpeningState::Open,
            closes_at: Timestamp(100 * HOUR_MS),
            ..OpeningStatus::default()
        };
        let window = REQUEST_TIME_MS - BUCKET_MS * BUCKETS as i64;
        for at in admissions.iter().filter(|at| (window..REQUEST_TIME_MS).contains(*at)) {
            *status.outflow.entry(at.div_euclid(BUCKET_MS) * BUCKET_MS).or_default() += 1;
        }
        status
    }

    /// Returns the estimate for a visitor with 399 ahead, and their actual admission time.
    fn estimate_and_actual(admissions: &[i64]) -> (Eta, Timestamp) {
        let eta = AdmissionRate::from_status(&status_with_admissions(admissions), Timestamp(REQUEST_TIME_MS))
            .unwrap()
            .eta(399, None, Timestamp(REQUEST_TIME_MS));
        let turn = admissions.iter().filter(|at| **at >= REQUEST_TIME_MS).nth(399).unwrap();
        (eta, Timestamp(*turn))
    }

    /// Generates two hours of admission times, separated by `gap_ms`.
    fn simulate_admissions(mut gap_ms: impl FnMut() -> f64) -> Vec<i64> {
        let mut at = 0.0;
        let next = || {
            at += gap_ms();
            Some(at as i64)
        };
        std::iter::from_fn(next).take_while(|at| *at < 2 * HOUR_MS).collect()
    }

    /// Runs 200 simulations. Returns how many admission times fell within the estimated bounds, and the
    /// bounds' mean width in seconds.
    fn bounds_coverage(flow_of: impl Fn(&mut SeededRng) -> Vec<i64>) -> (u32, i64) {
        let (mut within, mut width_s) = (0, 0);
        for seed in 0..200 {
            let (eta, turn) = estimate_and_actual(&flow_of(&mut SeededRng(seed * 7_919 + 17)));
            within += u32::from((eta.early..=eta.late).contains(&turn));
            width_s += eta.late.ms_since(eta.early) / 1_000;
            assert!(eta.early <= eta.expected && eta.expected <= eta.late);
        }
        (within, width_s / 200)
    }

    #[test]
    fn constant_admission_rate_gives_an_exact_estimate() {
        let (eta, turn) = estimate_and_actual(&simulate_admissions(|| 250.0));
        assert!(eta.expected.ms_since(turn).abs() < 500, "{eta:?} {turn}");
        assert_eq!((eta.early, eta.late), (eta.expected, eta.expected));
    }

    #[test]
    fn random_admissions_fall_within_the_estimated_bounds() {
        let (within, width_s) =
            bounds_coverage(|rng| simulate_admissions(|| -250.0 * rng.next_fraction().max(1e-9).ln()));
        assert!(within >= 170, "only {within} of 200 waits were within the bounds");
        assert!((10..60).contains(&width_s), "the bounds of a 100 s wait are {width_s} s wide");
    }

    #[test]
    fn bursty_admissions_fall_within_wider_estimated_bounds() {
        // About half a minute at eight admissions a second, then about half a minute without any.
        let bursts = |rng: &mut SeededRng| {
            let (mut left, mut count) = (rng.next_fraction() * 240.0, 0.0);
            simulate_admissions(|| {
                count += 1.0;
                if count < left {
                    return 125.0;
                }
                (left, count) = (160.0 + 160.0 * rng.next_fraction(), 0.0);
                20_000.0 + 20_000.0 * rng.next_fraction()
            })
        };
        let (within, width_s) = bounds_coverage(bursts);
        assert!(within >= 170, "only {within} of 200 waits were within the bounds");
        assert!(width_s > 60, "the bounds of a 100 s wait are {width_s} s wide");
    }

    #[test]
    fn estimate_ignores_the_initial_burst_and_the_incomplete_bucket() {
        // 200 admissions at once when the opening opens, then one every two seconds.
        let opened = REQUEST_TIME_MS - 95_000;
        let admissions: Vec<i64> =
            (0..200).map(|_| opened).chain((0..2_000).map(|i| opened + 2_000 * i)).collect();
        let (eta, turn) = estimate_and_actual(&admissions);
        assert!(eta.expected.ms_since(turn).abs() < 20_000, "{eta:?} {turn}");
    }

    #[test]
    fn paused_time_does_not_lower_the_measured_rate() {
        let resumed = REQUEST_TIME_MS - 45_000;
        let admissions: Vec<i64> = simulate_admissions(|| 250.0)
            .into_iter()
            .filter(|at| !(resumed - 150_000..resumed).contains(at))
            .collect();
        let mut status = status_with_admissions(&admissions);
        let estimate = |status: &OpeningStatus| {
            let eta = AdmissionRate::from_status(status, Timestamp(REQUEST_TIME_MS)).unwrap().eta(
                399,
                None,
                Timestamp(REQUEST_TIME_MS),
            );
            eta.expected.ms_since(Timestamp(REQUEST_TIME_MS))
        };
        status.admits_since = Timestamp(resumed);
        assert!((99_000..101_000).contains(&estimate(&status)), "{}", estimate(&status));
        // Right after resuming nothing is measured, so the estimate comes from the policy.
        status.admits_since = Timestamp(REQUEST_TIME_MS);
        assert_eq!(
            AdmissionRate::from_status(&status, Timestamp(REQUEST_TIME_MS)).unwrap().estimate_basis(),
            "policy"
        );
    }

    #[test]
    fn idle_time_does_not_lower_the_measured_rate_but_a_stall_does() {
        let back = HOUR_MS - 30_000;
        let admissions: Vec<i64> = simulate_admissions(|| 250.0)
            .into_iter()
            .filter(|at| !(back - 240_000..back).contains(at))
            .collect();
        let mut status = status_with_admissions(&admissions);
        status.counts.insert(TicketState::Waiting, 52);
        let admitted: u32 = status.outflow.range(back..).map(|(_, count)| count).sum();
        let mut estimate_s = |joined| {
            status.inflow.insert(back, joined);
            let eta = AdmissionRate::from_status(&status, Timestamp(REQUEST_TIME_MS)).unwrap().eta(
                51,
                None,
                Timestamp(REQUEST_TIME_MS),
            );
            [eta.expected, eta.late].map(|at| at.ms_since(Timestamp(REQUEST_TIME_MS)) / 1_000)
        };
        assert_eq!(estimate_s(admitted + 52), [13, 17]);
        assert!(estimate_s(10)[0] > 60, "a stall while visitors wait must lengthen the estimate");
    }

    #[test]
    fn latest_estimate_is_the_closing_time_when_the_variance_is_high() {
        let mut status = status_with_admissions(&[]);
        status.closes_at = Timestamp(REQUEST_TIME_MS + 1_000_000);
        for (start, count) in [(250_000, 1), (200_000, 1), (30_000, 400)] {
            status.outflow.insert(HOUR_MS - start, count);
        }
        let pace = AdmissionRate::from_status(&status, Timestamp(REQUEST_TIME_MS)).unwrap();
        let eta = pace.eta(399, None, Timestamp(REQUEST_TIME_MS));
        assert_eq!(eta.late, status.closes_at);
        assert!(eta.early < eta.expected && pace.rate_bounds().slowest < pace.rate_bounds().expected);
    }

    #[test]
    fn estimate_uses_the_policy_until_a_rate_is_measured() {
        let mut status = status_with_admissions(&[]);
        status.policy.admissions_per_minute = Some(60);
        (status.policy.capacity, status.policy.stay_for_s) = (60, 120);
        let pace = AdmissionRate::from_status(&status, Timestamp(0)).unwrap();
        let (at_rate, at_turnover) = (Timestamp(10_000), Timestamp(20_000));
        assert_eq!(
            pace.eta(9, None, Timestamp(0)),
            Eta { expected: at_rate, early: at_rate, late: at_turnover }
        );
        assert_eq!((pace.estimate_basis(), pace.measured_seconds()), ("policy", 0));
        status.policy.admissions_per_minute = None;
        let eta = AdmissionRate::from_status(&status, Timestamp(0)).unwrap().eta(9, None, Timestamp(0));
        assert_eq!(eta, Eta { expected: at_turnover, early: Timestamp(0), late: at_turnover });
    }

    #[test]
    fn wait_after_selling_out_is_shorter_unless_the_rate_limit_applies() {
        let mut status = status_with_admissions(&simulate_admissions(|| 250.0));
        let estimate = |status: &OpeningStatus, visitors_until_sold_out| {
            let eta = AdmissionRate::from_status(status, Timestamp(REQUEST_TIME_MS)).unwrap().eta(
                399,
                Some(visitors_until_sold_out),
                Timestamp(REQUEST_TIME_MS),
            );
            [eta.early, eta.expected, eta.late].map(|at| at.ms_since(Timestamp(REQUEST_TIME_MS)) / 1_000)
        };
        assert_eq!(estimate(&status, 400.0), [100, 100, 100]);
        assert_eq!(estimate(&status, 100.0), [50, 75, 100]);
        status.policy.admissions_per_minute = Some(240);
        assert_eq!(estimate(&status, 100.0), [100, 100, 100]);
    }

    #[test]
    fn there_is_no_estimate_unless_the_opening_is_admitting() {
        for state in
            [OpeningState::Scheduled, OpeningState::Drawing, OpeningState::Paused, OpeningState::Closed]
        {
            let status = OpeningStatus { state, ..status_with_admissions(&[]) };
            assert_eq!(AdmissionRate::from_status(&status, Timestamp(0)), None);
        }
    }
}
