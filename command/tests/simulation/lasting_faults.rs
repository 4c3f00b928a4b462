//! Simulates one lasting fault at a time, and checks for how long it stops sales and what it costs visitors.

mod deployment;

use serde_json::json;
use usher_command::writer::Owner;
use usher_command::writer::Signal;
use usher_events::event::Event;
use usher_events::time::Timestamp;
use usher_opening::Command;
use usher_testing::seed_count;

use self::deployment::Deployment;
use crate::writer::commands::{enter, hold, join};

const YEAR_MS: i64 = 365 * 86_400_000;

fn deployments() -> impl Iterator<Item = Deployment> {
    (0..seed_count(3, 100)).inspect(|seed| println!("seed {seed}")).map(Deployment::new)
}

impl Deployment {
    /// Lets visitor 1 hold a seat for twenty seconds. Three more wait, and get five-second turns a minute apart.
    fn with_visitors(mut self) -> Self {
        let patch = json!({
            "capacity": 4, "admissions_per_minute": 1, "enter_within_s": 5, "stay_for_s": 20, "hold_for_s": 20
        });
        for command in
            [Command::ChangePolicy { patch }, join(1), enter(1), hold(1, 1, &[0]), join(2), join(3), join(4)]
        {
            assert!(self.accepts(command));
        }
        self
    }

    /// Runs until a visitor loses a turn, a visit or a hold, and returns how many seconds from now that is.
    fn seconds_until_first_loss(&mut self) -> i64 {
        let start = self.now;
        self.run(60);
        let is_loss = |event: &Event| {
            matches!(event, Event::AdmissionsExpired(_) | Event::VisitsEnded(_) | Event::HoldsExpired(_))
        };
        self.events().iter().find(|event| is_loss(event)).unwrap().at().ms_since(start) / 1_000
    }

    fn takeovers_by(&self, index: usize) -> usize {
        let is_own =
            |event: &Event| matches!(event, Event::WriterClaimed(it) if it.address == index.to_string());
        self.events().iter().filter(|event| is_own(event)).count()
    }
}

#[test]
fn visitors_who_are_cut_off_are_admitted_on_time_and_lose_nothing_until_thirty_seconds_afterwards() {
    for mut deployment in deployments().map(Deployment::with_visitors) {
        for outage_s in [45, 300] {
            deployment.run(2);
            deployment.signal(0, Signal::VisitorsCutOff);
            deployment.run(outage_s);
            deployment.signal(0, Signal::VisitorsBack);
        }
        assert_eq!(deployment.events().iter().filter(|event| event.kind() == "VisitorsAdmitted").count(), 4);
        assert_eq!(deployment.seconds_until_first_loss(), 30);
        assert_eq!(deployment.instances[0].owners, [Owner::Me], "the instance must stay ready throughout");
    }
}

#[test]
fn deadlines_run_again_when_the_grace_is_exhausted() {
    for mut deployment in deployments().map(Deployment::with_visitors) {
        deployment.signal(0, Signal::VisitorsCutOff);
        deployment.run(10);
        deployment.signal(0, Signal::GraceExhausted);
        assert_eq!(deployment.seconds_until_first_loss(), 20);
    }
}

#[test]
fn a_suspension_straight_after_another_extends_deadlines_too() {
    for mut deployment in deployments().map(Deployment::with_visitors) {
        for _ in 0..3 {
            let since = deployment.now;
            deployment.now = since.plus_s(12);
            deployment.signal(0, Signal::SuspendedSince(since));
            while deployment.owner().is_none() {
                deployment.step_until(Timestamp::MAX);
            }
            assert!(deployment.events().last().unwrap().at() > since.plus_s(12), "a takeover must follow");
        }
        assert_eq!(deployment.takeovers_by(0), 2 + 3);
    }
}

#[test]
fn an_instance_with_a_wrong_clock_writes_no_wrong_time_and_stays_away_until_it_is_corrected() {
    for skew_ms in [15_000, -15_000, YEAR_MS, -YEAR_MS] {
        for fault in [Deployment::restart, Deployment::step_clock] {
            for mut deployment in deployments() {
                deployment.run(10);
                fault(&mut deployment, 0, skew_ms);
                deployment.run(1);
                assert!(deployment.events().iter().all(|event| event.at() <= deployment.now));
                assert!(deployment.seconds_without_sales(60) <= 3);
                assert_eq!(deployment.owner(), Some(1));
                assert_eq!(deployment.instances[0].absence_count, 1);

                deployment.step_clock(0, -skew_ms);
                assert!(deployment.seconds_without_sales(10) <= 1);
                assert_eq!(deployment.owner(), Some(0));
            }
        }
    }
}

#[test]
fn a_broker_whose_clock_is_a_few_seconds_off_stops_no_sale_after_a_restart() {
    for skew_ms in [4_000, -4_000] {
        for mut deployment in deployments() {
            (0..2).for_each(|index| deployment.restart(index, skew_ms));
            assert!(deployment.seconds_without_sales(60) <= 3);
            assert_eq!(deployment.instances.each_ref().map(|instance| instance.absence_count), [0, 0]);
        }
    }
}

#[test]
fn an_owner_without_the_leader_gives_way_and_stays_away_longer_each_time() {
    for mut deployment in deployments() {
        for backoff_s in [10, 20, 40] {
            deployment.instances[0].reaches_leader = false;
            deployment.seconds_without_sales(19);
            assert_eq!(deployment.seconds_without_sales(7), 0);
            deployment.instances[0].reaches_leader = true;
            deployment.run(backoff_s - 10);
            assert_eq!(deployment.owner(), Some(1));
            deployment.run(backoff_s);
            assert_eq!(deployment.owner(), Some(0));
        }
    }
}

#[test]
fn an_owner_without_the_coordinator_never_takes_the_partition_back() {
    for also_loses_leader in [false, true] {
        for mut deployment in deployments() {
            let before = deployment.takeovers_by(0);
            deployment.instances[0].reaches_coordinator = false;
            deployment.instances[0].reaches_leader = !also_loses_leader;
            assert!(deployment.seconds_without_sales(20) <= 8);
            deployment.instances[0].reaches_leader = true;
            assert_eq!(deployment.seconds_without_sales(60), 0);
            assert_eq!(deployment.takeovers_by(0), before);
            assert_eq!(deployment.instances[0].owners.last(), Some(&Owner::Other("1".into())));
        }
    }
}

#[test]
fn without_a_coordinator_for_anybody_the_owner_still_recovers_from_a_lost_tenure() {
    for mut deployment in deployments() {
        deployment.instances.iter_mut().for_each(|instance| instance.reaches_coordinator = false);
        deployment.instances[0].reaches_leader = false;
        deployment.seconds_without_sales(30);
        deployment.instances[0].reaches_leader = true;
        assert!(deployment.seconds_without_sales(30) <= 1);
        assert_eq!(deployment.takeovers_by(1), 0);
    }
}

#[test]
fn trouble_that_all_instances_share_moves_the_partition_once_and_sales_resume_when_it_ends() {
    let troubles: [fn(&mut Deployment, usize, bool); 2] = [
        |deployment, index, begins| deployment.instances[index].reaches_leader = !begins,
        |deployment, index, begins| deployment.step_clock(index, if begins { YEAR_MS } else { -YEAR_MS }),
    ];
    for trouble in troubles {
        for mut deployment in deployments() {
            (0..2).for_each(|index| trouble(&mut deployment, index, true));
            assert_eq!(deployment.seconds_without_sales(900), 900);
            (0..2).for_each(|index| trouble(&mut deployment, index, false));
            assert!(deployment.seconds_without_sales(30) <= 10);
            assert_eq!(deployment.instances.each_ref().map(|instance| instance.absence_count), [1, 0]);
        }
    }
}
