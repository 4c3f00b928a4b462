//! A switch that makes the API refuse all requests.

use std::sync::Arc;
use std::sync::atomic::{AtomicBool, Ordering};

use parking_lot::RwLock;

use crate::problem::{Problem, ProblemType};

/// A switch that closes the API, which is everything under `/v1/`. It is closed during startup, when partly
/// built views would give wrong responses, and later whenever accepted commands could be lost.
#[derive(Debug, Clone)]
pub struct ApiGate(Arc<ApiGateState>);

#[derive(Debug)]
struct ApiGateState {
    is_open: AtomicBool,
    /// The problem kind and detail that callers get while the API is closed.
    closed_reason: RwLock<(&'static str, &'static str)>,
}

impl ApiGate {
    /// Creates a gate that is initially open or closed.
    pub fn new(is_open: bool) -> Self {
        let why = RwLock::new((ProblemType::Starting.name(), "the log is being replayed; retry later"));
        Self(Arc::new(ApiGateState { is_open: AtomicBool::new(is_open), closed_reason: why }))
    }

    /// Lets API requests through.
    pub fn open(&self) {
        self.0.is_open.store(true, Ordering::Release);
    }

    /// Refuses API requests immediately, with a 503 problem of this `kind`.
    pub fn close(&self, kind: &'static str, detail: &'static str) {
        *self.0.closed_reason.write() = (kind, detail);
        self.0.is_open.store(false, Ordering::Release);
    }

    /// Returns the problem for a request for `path`, or `None` if the request may proceed.
    pub(crate) fn refusal(&self, path: &str) -> Option<Problem> {
        if self.0.is_open.load(Ordering::Acquire) || !path.starts_with("/v1/") {
            return None;
        }
        let (kind, detail) = *self.0.closed_reason.read();
        Some(Problem::unavailable_as(kind, detail))
    }
}
