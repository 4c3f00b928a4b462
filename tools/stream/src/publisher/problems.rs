//! Reports what keeps events from being published, at `/health/ready`, as a metric, and once in the process log.

use std::collections::BTreeMap;
use std::time::Duration;

use parking_lot::Mutex;
use tracing::warn;
use usher_http::server::Readiness;
use usher_log::Partition;
use usher_telemetry::LogThrottle;

const COMPONENT: &str = "events";
/// How long a problem is not logged again, although it recurs or reaches another partition.
const REPEAT_INTERVAL: Duration = Duration::from_secs(30);

/// The part of the publisher that a problem affects. Each scope has at most one current problem.
#[derive(Debug, Clone, Copy, PartialEq, Eq, PartialOrd, Ord)]
pub(super) enum Scope {
    Election,
    Takeover,
    Session,
    Partition(Partition),
}

pub(super) struct Problems {
    readiness: Readiness,
    current: Mutex<BTreeMap<Scope, String>>,
    topic: String,
    throttle: LogThrottle<String>,
}

impl Problems {
    pub(super) fn new(readiness: Readiness, topic: String) -> Self {
        readiness.set(COMPONENT, Ok(()));
        Self { readiness, current: Mutex::default(), topic, throttle: LogThrottle::default() }
    }

    pub(super) fn report(&self, scope: Scope, problem: &impl ToString) {
        let problem = problem.to_string();
        self.change(|current| {
            let has_changed = current.insert(scope, problem.clone()).as_ref() != Some(&problem);
            if has_changed && self.throttle.admit(problem.clone(), REPEAT_INTERVAL).is_some() {
                warn!(topic = self.topic, problem, "events are not being published");
            }
        });
    }

    pub(super) fn clear(&self, scope: Scope) {
        self.change(|current| drop(current.remove(&scope)));
    }

    /// Clears all problems outside `scopes`.
    pub(super) fn retain(&self, scopes: &[Scope]) {
        self.change(|current| current.retain(|scope, _| scopes.contains(scope)));
    }

    fn change(&self, change: impl FnOnce(&mut BTreeMap<Scope, String>)) {
        let mut current = self.current.lock();
        change(&mut current);
        metrics::gauge!("usher_events_blocked").set(u8::from(!current.is_empty()));
        match current.values().next() {
            Some(first) => self.readiness.set_degraded(COMPONENT, first.clone()),
            None => self.readiness.set(COMPONENT, Ok(())),
        }
    }
}
