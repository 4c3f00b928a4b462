//! Reports what keeps visitors from being served: in the log, at `/health/ready` and as metrics.
//!
//! These problems leave the instance ready, because a load balancer would otherwise keep the visitors out.

use std::collections::{BTreeMap, BTreeSet};
use std::convert::Infallible;
use std::sync::Arc;
use std::time::Duration;

use tracing::{info, warn};
use usher_command::http::Forwarder;
use usher_command::http::forward::unreachable_for;
use usher_command::writer::{Owner, StallMonitor, Writers};
use usher_command::writer::{PartitionReport, partition_reports};
use usher_events::time::Timestamp;
use usher_http::server::Readiness;

use super::health::CHECK_INTERVAL;

/// A shorter stall is an ordinary failover.
const STALL_THRESHOLD: Duration = Duration::from_secs(15);

/// Never returns. `forwarder` is `None` in `serve`.
pub(super) async fn report(
    writers: Writers,
    forwarder: Option<Forwarder>,
    readiness: Readiness,
) -> Infallible {
    let mut monitor = StallMonitor::default();
    let mut reporter =
        Reporter { readiness, failing_parts: BTreeSet::new(), unreachable_owners: BTreeMap::new() };
    loop {
        let partitions = partition_reports(&mut monitor, &writers);
        reporter.report_visitors(&partitions);
        reporter.report_absences(&partitions);
        reporter.report_log_time(&partitions);
        if let Some(forwarder) = &forwarder {
            reporter.report_stalls(&partitions, "check Kafka and the owner");
            reporter.report_owners(&partitions, forwarder);
        } else {
            reporter.report_stalls(&partitions, "check the disk, and usher's earlier messages");
            reporter.report_disk(&partitions);
        }
        tokio::time::sleep(CHECK_INTERVAL).await;
    }
}

struct Reporter {
    readiness: Readiness,
    failing_parts: BTreeSet<&'static str>,
    unreachable_owners: BTreeMap<Arc<str>, Duration>,
}

/// Joins `items` with commas, or returns `None` if there are none.
fn list(items: impl Iterator<Item = impl ToString>) -> Option<String> {
    items.map(|item| item.to_string()).reduce(|list, item| format!("{list}, {item}"))
}

impl Reporter {
    /// Sets or clears the problem of `part`, and logs its start and its end.
    fn set(&mut self, part: &'static str, problem: Option<String>, started: &str, ended: &str) {
        if let Some(why) = problem {
            if self.failing_parts.insert(part) {
                warn!(why, "{started}");
            }
            self.readiness.set_degraded(part, why);
        } else {
            if self.failing_parts.remove(part) {
                info!("{ended}");
            }
            self.readiness.set(part, Ok(()));
        }
    }

    fn report_stalls(&mut self, partitions: &[PartitionReport], remedy: &str) {
        for partition in partitions {
            metrics::gauge!("usher_partition_stalled_seconds", "partition" => partition.id.to_string())
                .set(partition.stalled_for);
        }
        let stalled = partitions.iter().filter(|it| it.stalled_for >= STALL_THRESHOLD);
        let problem =
            list(stalled.map(|it| format!("partition {} for {} s", it.id, it.stalled_for.as_secs())))
                .map(|stalled| format!("no command has succeeded in {stalled}: {remedy}"));
        self.set("progress", problem, "sales have stalled", "no partition is stalled any more");
    }

    /// Makes `serve` unready while its disk hangs. All partitions share the file, so nobody could be served anyway.
    fn report_disk(&self, partitions: &[PartitionReport]) {
        let is_hung =
            partitions.iter().any(|it| it.health.is_log_silent && it.stalled_for >= STALL_THRESHOLD);
        let problem =
            is_hung.then(|| "writes to the log do not finish: check the disk of `data.dir`".to_owned());
        self.readiness.set("disk", problem.map_or(Ok(()), Err));
    }

    /// The detector logs the start and the end of this problem itself.
    fn report_visitors(&self, partitions: &[PartitionReport]) {
        let cut_off = || partitions.iter().filter(|it| it.are_visitors_cut_off).map(|it| it.id);
        metrics::gauge!("usher_visitors_cut_off").set(u32::try_from(cut_off().count()).unwrap_or(u32::MAX));
        match list(cut_off()) {
            Some(ids) => self.readiness.set_degraded(
                "visitors",
                format!(
                    "waiting visitors in partition {ids} have fallen silent, and hardly any request arrives: they \
                     have left, or cannot reach usher"
),
            ),
            None => self.readiness.set("visitors", Ok(())),
        }
    }

    fn report_absences(&mut self, partitions: &[PartitionReport]) {
        let absences = || partitions.iter().flat_map(|it| &it.mass_absences);
        let total: usize = absences().map(|(_, count)| count).sum();
        metrics::gauge!("usher_visitors_missing").set(u32::try_from(total).unwrap_or(u32::MAX));

        let problem =
            list(absences().map(|(opening, count)| format!("{count} in {opening}"))).map(|counts| {
                format!(
                    "most waiting visitors have fallen silent ({counts}), and their deadlines keep running"
                )
            });
        self.set(
            "absence",
            problem,
            "most of a queue is missing",
            "the warning about a missing queue has ended",
        );
    }

    fn report_log_time(&mut self, partitions: &[PartitionReport]) {
        let until = partitions.iter().filter_map(|it| it.health.ahead_until).max();
        let ahead_ms = until.map_or(0, |until| until.ms_since(Timestamp::now()).max(0));
        metrics::gauge!("usher_log_ahead_seconds").set(Duration::from_millis(ahead_ms.cast_unsigned()));
        let problem = until.map(|until| {
            let openings = list(partitions.iter().flat_map(|it| &it.health.openings_ahead));
            let effect = openings.map(|ids| format!(", and time stands still in {ids}")).unwrap_or_default();
            format!(
                "the log is ahead of the clock until {until}{effect}: see \"A wrong clock\" in the manual"
            )
        });
        self.set(
            "log-time",
            problem,
            "the clock is wrong, or has been",
            "the clock has caught up with the log",
        );
    }

    fn report_owners(&mut self, partitions: &[PartitionReport], forwarder: &Forwarder) {
        // An address that owns nothing any more must get a last value of zero.
        let owners = &mut self.unreachable_owners;
        owners.values_mut().for_each(|duration| *duration = Duration::ZERO);
        for partition in partitions {
            if let Owner::Other(address) = &partition.owner
                && let duration = unreachable_for(forwarder, address)
                && duration >= STALL_THRESHOLD
            {
                owners.insert(Arc::clone(address), duration);
            }
        }
        for (address, duration) in &*owners {
            metrics::gauge!("usher_owner_unreachable_seconds", "owner" => address.to_string()).set(*duration);
        }
        owners.retain(|_, duration| !duration.is_zero());
        let problem = list(owners.keys()).map(|addresses| {
            format!("{addresses} does not respond: check the network and its `http.advertise`, or stop it")
        });
        self.set("owners", problem, "an owner is unreachable", "no owner is unreachable any more");
    }
}
