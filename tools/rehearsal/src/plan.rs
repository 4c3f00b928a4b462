//! Each simulated visitor's behaviour, derived in advance from the seed alone, so that a rehearsal can be
//! repeated.

use super::options::{BehaviourMix, Options, Pace};

/// The splitmix64 increment, derived from the golden ratio. It also separates the random streams of different
/// visitors.
const SPLITMIX64_INCREMENT: u64 = 0x9e37_79b9_7f4a_7c15;

/// A splitmix64 random number generator. It is random enough for simulated behaviour, and its output never
/// changes with a dependency's version.
#[derive(Debug, Clone, Copy)]
pub(super) struct SeededRng(u64);

impl SeededRng {
    pub(super) fn new(seed: u64, visitor: u32) -> Self {
        let mut rng = Self(seed ^ u64::from(visitor).wrapping_mul(SPLITMIX64_INCREMENT).rotate_left(17));
        rng.next_u64();
        rng
    }

    fn next_u64(&mut self) -> u64 {
        self.0 = self.0.wrapping_add(SPLITMIX64_INCREMENT);
        let mut bits = self.0;
        bits = (bits ^ (bits >> 30)).wrapping_mul(0xbf58_476d_1ce4_e5b9);
        bits = (bits ^ (bits >> 27)).wrapping_mul(0x94d0_49bb_1331_11eb);
        bits ^ (bits >> 31)
    }

    /// Returns a random number in `0.0..1.0`.
    #[allow(clippy::cast_precision_loss, reason = "an f64 holds 53 bits exactly")]
    pub(super) fn next_fraction(&mut self) -> f64 {
        (self.next_u64() >> 11) as f64 / (1u64 << 53) as f64
    }

    pub(super) fn chance(&mut self, percent: f64) -> bool {
        self.next_fraction() * 100.0 < percent
    }

    /// Returns a random number in `0..end`, or 0 if `end` is 0.
    pub(super) fn below(&mut self, end: u64) -> u64 {
        if end == 0 { 0 } else { self.next_u64() % end }
    }

    pub(super) fn between(&mut self, from: u64, to: u64) -> u64 {
        from + self.below(to.saturating_sub(from) + 1)
    }

    /// Returns a random duration between 50% and 150% of `ms`.
    pub(super) fn jittered(&mut self, ms: u64) -> u64 {
        self.between(ms / 2, ms + ms / 2)
    }
}

/// How a simulated visitor ends their visit to the seat window.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub(super) enum VisitEnding {
    Pays,
    /// The visitor releases the seats and leaves.
    Releases,
    /// The visitor closes the page, so that the hold and the visit expire.
    AbandonsHold,
}

/// A period in which a visitor sends no heartbeats.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub(super) struct Absence {
    pub(super) starts_after_ms: u64,
    pub(super) duration_ms: u64,
}

/// The planned behaviour of one simulated visitor. Times are relative to their join unless stated otherwise.
#[derive(Debug, Clone, PartialEq, Eq)]
pub(super) struct VisitorPlan {
    /// The arrival time, relative to the start of the rehearsal.
    pub(super) arrives_at_ms: u64,
    pub(super) uses_event_stream: bool,
    pub(super) reloads_after_ms: Option<u64>,
    pub(super) absence: Option<Absence>,
    pub(super) leaves_after_ms: Option<u64>,
    /// Whether the visitor misses their first admission.
    pub(super) no_show: bool,
    /// How long after the missed admission the visitor returns, if they do.
    pub(super) no_show_returns_after_ms: Option<u64>,
    /// Whether the visitor closes the page as soon as the join is acknowledged.
    pub(super) only_joins: bool,
    /// Delay between learning of the admission and entering.
    pub(super) entry_delay_ms: u64,
    /// Time spent choosing seats.
    pub(super) seat_choice_ms: u64,
    /// Time between holding seats and paying.
    pub(super) payment_delay_ms: u64,
    pub(super) extends_hold: bool,
    pub(super) seat_count: u8,
    /// Selects the showing that the visitor tries first, modulo the number of showings.
    pub(super) first_showing_index: u32,
    pub(super) ending: VisitEnding,
    /// Whether this visitor is one of the simulated bot's tickets. Such a visitor accepts fewer seats than it
    /// wants, and gives up if its join is rate-limited.
    pub(super) is_script: bool,
    /// When to join again after a refusal, relative to the start of the rehearsal.
    pub(super) rejoins_at_ms: Option<u64>,
}

impl VisitorPlan {
    /// Returns a visitor's plan, and the random number generator for their later decisions.
    pub(super) fn from_options(visitor: u32, options: &Options) -> (Self, SeededRng) {
        let BehaviourMix { listen, reload, away, leave, no_show, no_pay, pay_late, .. } = options.mix;
        let mut rng = SeededRng::new(options.seed, visitor);
        let wave_ms = u64::from(options.over) * 1_000;
        let waits_ms = options.expected_duration_ms();
        let arrives_at_ms = arrival_time_ms(rng.next_fraction(), wave_ms);

        let visit_ms = u64::from(options.visit) * 1_000;
        let seat_choice_ms = rng.jittered(visit_ms * 2 / 5);
        let in_time_ms = rng.jittered(visit_ms * 3 / 5);
        let too_late_ms = u64::from(options.hold_for_s()) * 1_000 + rng.between(500, 5_000);
        let payment_delay_ms = if rng.chance(pay_late) { too_late_ms } else { in_time_ms };

        let mut sometimes = |percent, value: u64| rng.chance(percent).then(|| rng.below(value));
        let reloads_after_ms = sometimes(reload, waits_ms);
        let away_after = sometimes(away, waits_ms);
        let leaves_after_ms = sometimes(leave, waits_ms);
        let duration_ms = rng.between(2_000, (waits_ms / 2).clamp(5_000, 180_000));
        let absence = away_after.map(|starts_after_ms| Absence { starts_after_ms, duration_ms });

        let no_show = rng.chance(no_show);
        let back = rng.chance(50.0).then(|| rng.between(2_000, (waits_ms / 2).clamp(5_000, 90_000)));
        let ending = match rng.chance(no_pay) {
            false => VisitEnding::Pays,
            true if rng.chance(50.0) => VisitEnding::Releases,
            true => VisitEnding::AbandonsHold,
        };

        let plan = Self {
            arrives_at_ms,
            uses_event_stream: rng.chance(listen),
            reloads_after_ms,
            absence,
            leaves_after_ms,
            no_show,
            no_show_returns_after_ms: back.filter(|_| no_show),
            only_joins: false,
            entry_delay_ms: rng.between(300, 3_000),
            seat_choice_ms,
            payment_delay_ms,
            extends_hold: rng.chance(5.0),
            seat_count: options.max_seats().min(party_size(&mut rng)),
            first_showing_index: first_showing(&mut rng),
            ending,
            is_script: false,
            rejoins_at_ms: None,
        };
        (plan, rng)
    }

    /// Returns the plan for one of the bot's tickets: it joins the lobby at once, retries right after the
    /// draw if refused, and never pauses.
    pub(super) fn for_script(ticket: u32, options: &Options) -> (Self, SeededRng) {
        let mut rng = SeededRng::new(options.seed, ticket);
        let plan = Self {
            arrives_at_ms: 0,
            uses_event_stream: false,
            reloads_after_ms: None,
            absence: None,
            leaves_after_ms: None,
            no_show: false,
            no_show_returns_after_ms: None,
            only_joins: false,
            entry_delay_ms: 0,
            seat_choice_ms: 0,
            payment_delay_ms: 0,
            extends_hold: false,
            seat_count: options.max_seats(),
            first_showing_index: first_showing(&mut rng),
            ending: VisitEnding::Pays,
            is_script: true,
            rejoins_at_ms: Some(options.opens_after_ms()),
        };
        (plan, rng)
    }

    /// Returns the plan of a demo visitor, who joins at once and never misses an admission or abandons a
    /// hold.
    pub(super) fn for_demo(rng: &mut SeededRng) -> Self {
        Self {
            arrives_at_ms: 0,
            uses_event_stream: false,
            reloads_after_ms: None,
            absence: None,
            leaves_after_ms: rng.chance(5.0).then(|| rng.between(3_000, 30_000)),
            no_show: false,
            no_show_returns_after_ms: None,
            only_joins: false,
            entry_delay_ms: rng.between(300, 2_000),
            seat_choice_ms: rng.jittered(4_000),
            payment_delay_ms: rng.jittered(8_000),
            extends_hold: false,
            seat_count: party_size(rng),
            first_showing_index: first_showing(rng),
            ending: if rng.chance(25.0) { VisitEnding::Releases } else { VisitEnding::Pays },
            is_script: false,
            rejoins_at_ms: None,
        }
    }

    /// The plan of a buyer under `--benchmark`, who enters at once and pays.
    pub(super) fn for_benchmark(visitor: u32, options: &Options, pace: Pace) -> (Self, SeededRng) {
        let mut rng = SeededRng::new(options.seed, visitor);
        let arrives_at_ms = match pace {
            Pace::Steady => {
                u64::from(options.over) * 1_000 * u64::from(visitor) / u64::from(options.visitors)
            }
            Pace::NoPauses => 0,
        };
        let half_visit_ms = u64::from(options.visit) * 500;

        let plan = Self {
            entry_delay_ms: 0,
            seat_choice_ms: half_visit_ms,
            payment_delay_ms: half_visit_ms,
            seat_count: 2,
            ..Self::for_load(arrives_at_ms, 0, &mut rng)
        };
        (plan, rng)
    }

    /// The plan of a benchmark's visitor, who waits for their turn, chooses for up to `choose_within_ms`, and pays.
    pub(super) fn for_load(arrives_at_ms: u64, choose_within_ms: u64, rng: &mut SeededRng) -> Self {
        Self {
            arrives_at_ms,
            leaves_after_ms: None,
            seat_choice_ms: rng.below(choose_within_ms),
            payment_delay_ms: rng.jittered(2_000),
            ending: VisitEnding::Pays,
            ..Self::for_demo(rng)
        }
    }
}

/// Returns a random number of seats from 1 to 4, most often 2.
fn party_size(rng: &mut SeededRng) -> u8 {
    [1, 2, 2, 2, 3, 4][usize::try_from(rng.below(6)).unwrap_or(0)]
}

fn first_showing(rng: &mut SeededRng) -> u32 {
    u32::try_from(rng.below(u64::from(u32::MAX))).unwrap_or(0)
}

/// Maps a uniform `roll` to an arrival time. Arrivals follow a triangular distribution that peaks at opening
/// time, in the middle of the period.
#[allow(
    clippy::cast_precision_loss,
    clippy::cast_possible_truncation,
    clippy::cast_sign_loss,
    reason = "the period is at most a day"
)]
fn arrival_time_ms(roll: f64, wave_ms: u64) -> u64 {
    let part = if roll < 0.5 { (roll / 2.0).sqrt() } else { 1.0 - ((1.0 - roll) / 2.0).sqrt() };
    (part * wave_ms as f64) as u64
}

#[cfg(test)]
mod tests {
    use clap::Parser;

    use super::*;

    #[derive(Parser)]
    struct TestCli {
        #[command(flatten)]
        options: Options,
    }

    fn options(line: &str) -> Options {
        let words = std::iter::once("rehearse").chain(line.split_whitespace());
        TestCli::try_parse_from(words).unwrap().options
    }

    fn plans(options: &Options) -> Vec<VisitorPlan> {
        (0..options.visitors).map(|visitor| VisitorPlan::from_options(visitor, options).0).collect()
    }

    #[test]
    fn visitor_plans_depend_only_on_the_seed() {
        let plans_of = |line| plans(&options(line));
        assert_eq!(plans_of("--seed 7"), plans_of("--seed 7"));
        assert_ne!(plans_of("--seed 7"), plans_of("--seed 8"));
    }

    #[test]
    fn adding_visitors_does_not_change_existing_arrival_times() {
        let rate = "--rate 600 --visitors";
        let (few, many) = (plans(&options(&format!("{rate} 50"))), plans(&options(&format!("{rate} 500"))));
        assert!(few.iter().zip(&many).all(|(few, many)| few.arrives_at_ms == many.arrives_at_ms));
    }

    #[test]
    fn half_of_the_visitors_arrive_before_opening_time_mostly_shortly_before() {
        let plans = plans(&options("--visitors 20000 --over 60"));
        let within =
            |from: u64, to: u64| plans.iter().filter(|plan| (from..to).contains(&plan.arrives_at_ms)).count();
        assert!((9_700..10_300).contains(&within(0, 30_000)), "{}", within(0, 30_000));
        assert!(within(20_000, 30_000) > 4 * within(0, 10_000));
        assert_eq!(within(0, 60_001), 20_000);
    }

    #[test]
    fn behaviour_percentages_match_the_options() {
        let all =
            options("--visitors 20000 --no-show 5 --listen 10 --leave 3 --no-pay 20 --pay-late 6 --away 0");
        let plans = plans(&all);
        let share = |of: fn(&VisitorPlan) -> bool| {
            plans.iter().filter(|plan| of(plan)).count() as f64 * 100.0 / plans.len() as f64
        };
        let near = |share: f64, percent: f64| (share - percent).abs() < 1.0;
        assert!(near(share(|plan| plan.no_show), 5.0));
        assert!(near(share(|plan| plan.no_show_returns_after_ms.is_some()), 2.5));
        assert!(near(share(|plan| plan.uses_event_stream), 10.0));
        assert!(near(share(|plan| plan.leaves_after_ms.is_some()), 3.0));
        assert!(near(share(|plan| plan.ending != VisitEnding::Pays), 20.0));
        assert!(near(share(|plan| plan.payment_delay_ms > 30_000), 6.0));
        assert!(near(share(|plan| plan.absence.is_some()), 0.0));
    }
}
