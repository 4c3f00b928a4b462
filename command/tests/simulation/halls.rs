//! Openings on several partitions race for the same halls, while writers are replaced and messages are lost. Any message
//! may reach any instance, also one that has been fenced.

mod deployment;
mod racer;

use std::collections::BTreeMap;

use usher_command::writer::WriterRules;
use usher_testing::seed_count;

use self::deployment::Deployment;
use self::racer::{HALLS, Outcome};

const FAULTY_STEPS: usize = 1_500;
const MAX_CALM_STEPS: usize = 50_000;
const MAX_SEEDS_TO_DETECT: u64 = 400;
const SOLD_TWICE: &str = "two showings at one time";

/// Runs one seed, and returns how often a racer had to give way or reserve again, and how many takeovers there were.
fn run_seed(seed: u64, rules: WriterRules) -> Result<(u64, u64), String> {
    let mut deployment = Deployment::new(seed, rules);
    (0..FAULTY_STEPS).for_each(|_| deployment.step());

    deployment.stop_faults();
    for _ in 0..MAX_CALM_STEPS {
        if deployment.racers.iter().all(|racer| racer.outcome.is_some()) {
            break;
        }
        deployment.step();
    }

    let mut in_log = BTreeMap::<_, Vec<_>>::new();
    for (hall, opening) in deployment.showings_at_contested_time() {
        in_log.entry(hall).or_default().push(opening);
    }
    if let Some((hall, openings)) = in_log.iter().find(|(_, openings)| openings.len() > 1) {
        return Err(format!("{SOLD_TWICE} in {hall}, of {openings:?}"));
    }
    if in_log.len() != HALLS {
        return Err(format!("a race has no winner: {in_log:?}"));
    }

    for racer in &deployment.racers {
        let expected =
            if in_log[&racer.hall] == [racer.opening.clone()] { Outcome::Won } else { Outcome::Lost };
        if racer.outcome != Some(expected) {
            return Err(format!("{} was told {:?} instead of {expected:?}", racer.opening, racer.outcome));
        }
    }
    Ok((deployment.racers.iter().map(|racer| racer.setbacks).sum(), deployment.takeovers))
}

#[test]
fn a_hall_never_gets_two_showings_and_one_racer_wins_once_the_faults_stop() {
    let runs = seed_count(60, 1_500);
    let results = (0..runs).map(|seed| {
        run_seed(seed, WriterRules::default()).unwrap_or_else(|violation| panic!("seed {seed}: {violation}"))
    });

    let (setbacks, takeovers) = results.fold((0, 0), |sum, run| (sum.0 + run.0, sum.1 + run.1));
    println!("{runs} runs, {setbacks} setbacks, {takeovers} takeovers");
    assert!(
        setbacks > runs && takeovers > 3 * runs,
        "too uneventful: {setbacks} setbacks, {takeovers} takeovers"
    );
}

#[track_caller]
fn assert_sells_a_hall_twice(rules: WriterRules) {
    let violations = (0..MAX_SEEDS_TO_DETECT).filter_map(|seed| Some((seed, run_seed(seed, rules).err()?)));
    let mut double_sales = violations.filter(|(_, violation)| violation.starts_with(SOLD_TWICE));

    let (seed, violation) = double_sales.next().expect("some seed must sell a hall twice");
    println!("seed {seed}: {violation}");
}

#[test]
fn simulation_detects_answers_that_ignore_reservations() {
    assert_sells_a_hall_twice(WriterRules { honour_reservations: false, ..WriterRules::default() });
}

#[test]
fn simulation_detects_answers_without_proof_of_ownership() {
    assert_sells_a_hall_twice(WriterRules { prove_answers: false, ..WriterRules::default() });
}

#[test]
fn simulation_detects_writes_whose_reservation_has_ended() {
    assert_sells_a_hall_twice(WriterRules { write_while_reserved: false, ..WriterRules::default() });
}
