//! Measures how long a `command` instance with an empty disk takes to start serving. It uses two log sizes
//! and extrapolates to one year of a cinema chain's sales.

use std::time::Instant;

use uuid::Uuid;

use super::deployment::{ControlClient, new_ticket_path};
use super::namespace::{Namespace, spawn_role};
use super::{MeasuredBinary, Measurements, size_from_env, year};
use crate::shared::{in_round_order, round_count};

const DAYS_PER_YEAR: f64 = 365.0;
const BUYERS_PER_YEAR: f64 = 200_000.0 * DAYS_PER_YEAR;
const SNAPSHOT_BYTES_QUERY: &str =
    "SELECT coalesce(sum(length(bytes)), 0)::bigint FROM usher_snapshots.chunks";

pub(crate) fn run() {
    let subjects = MeasuredBinary::for_scenario("start");
    let mut figures = Measurements::default();
    // By default, each opening represents one week of one cinema in a chain of 163 cinemas.
    let openings = size_from_env("USHER_BENCH_OPENINGS", 110);
    let buyers_each = size_from_env("USHER_BENCH_BUYERS", 8_600);
    let sizes = [(openings / 10).max(1), openings];
    let buyers = sizes.map(|openings| openings * buyers_each);
    let [small, large] =
        sizes.map(|openings| measure_startup(&subjects, openings, buyers_each, &mut figures));
    let in_a_year = |small: f64, large: f64| {
        // Clamp the extrapolation's slope at zero: noise can make it negative, but a longer log is never
        // faster.
        let slope = (large - small).max(0.0) / f64::from(buyers[1] - buyers[0]);
        large + slope * (BUYERS_PER_YEAR - f64::from(buyers[1]))
    };
    let build_s = in_a_year(small.build_time_s, large.build_time_s);
    for subject in &subjects {
        let [small, large] = buyers.map(|buyers| figures.median(subject, &startup_label(buyers)));
        // Snapshots are taken daily, so up to a day of the log is replayed after the snapshot download.
        let last_day_s = if subject.is_baseline { 0.0 } else { build_s / DAYS_PER_YEAR };
        let label = "Start with an empty disk on a year's log, extrapolated";
        figures.add(subject, label, in_a_year(small, large) + last_day_s, "s");
    }
    let gigabytes = in_a_year(small.bytes, large.bytes) / 1e9;
    figures.add(&subjects[0], "Snapshots of a year's log, extrapolated", gigabytes, "GB");
    figures.add(&subjects[0], "`usher snapshot` on a year's log, extrapolated", build_s, "s");
    figures.record();
}

fn startup_label(buyers: u32) -> String {
    format!("Start with an empty disk on the log of {buyers} buyers")
}

struct SnapshotStats {
    build_time_s: f64,
    bytes: f64,
}

fn measure_startup(
    subjects: &[MeasuredBinary],
    openings: u32,
    buyers_each: u32,
    figures: &mut Measurements,
) -> SnapshotStats {
    // Use one partition. With 16, a small log's partitions would be too short to get snapshots, unlike those
    // of a year's log.
    let namespace = Namespace::new(&subjects[0].path, 1);
    let control = ControlClient::new();
    let newest = year::write_log(namespace.log(), openings, buyers_each);
    let begun = Instant::now();
    namespace.run_subcommand(&subjects[0].path, &["snapshot"]);
    let build_time_s = begun.elapsed().as_secs_f64();
    let bytes = namespace.query_number(SNAPSHOT_BYTES_QUERY) as f64;
    assert!(bytes > 0.0, "the smaller log is too short for a snapshot; choose larger sizes");
    let mut last_number = buyers_each;
    for round in 0..round_count() {
        for subject in in_round_order(round, subjects) {
            let mut command = namespace.build_command(&subject.path, &["command"]);
            // Use a new consumer group, because the old one would wait for the instance that was killed.
            command.env("USHER_KAFKA__GROUP", Uuid::new_v4().to_string());
            let begun = Instant::now();
            let instance = spawn_role(command);
            // The `usher-hop` header prevents forwarding the join to the previous owner, which was killed.
            let join =
                control.client.put(instance.url() + &new_ticket_path(&newest)).header("usher-hop", "1");
            let joined = control.send(join);
            let label = startup_label(openings * buyers_each);
            figures.add(subject, &label, begun.elapsed().as_secs_f64(), "s");
            last_number += 1;
            assert_eq!(joined["number"], last_number, "the instance does not know all earlier joins");
        }
    }
    SnapshotStats { build_time_s, bytes }
}
