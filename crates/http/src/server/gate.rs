//! Whether the interface takes requests.

use std::sync::Arc;
use std::sync::atomic::{AtomicBool, Ordering};

use parking_lot::RwLock;

use crate::problem::Problem;

/// Keeps the interface, which is all under `/v1/`, closed until a start is
/// finished: views that are half read would answer wrongly. And later, while
/// what is answered could not be kept.
#[derive(Debug, Clone)]
pub struct ApiGate(Arc<ApiGateState>);

#[derive(Debug)]
struct ApiGateState {
    is_open: AtomicBool,
    /// The kind of problem that it is closed for, and what callers are told.
    closed_reason: RwLock<(&'static str, &'static str)>,
}

impl ApiGate {
    /// One that is open from the start, or not.
    pub fn new(is_open: bool) -> Self {
        let why = RwLock::new(("starting", "the log is being replayed; retry later"));
        Self(Arc::new(ApiGateState { is_open: AtomicBool::new(is_open), closed_reason: why }))
    }

    /// Opens it.
    pub fn open(&self) {
        self.0.is_open.store(true, Ordering::Release);
    }

    /// Closes it: who comes is told a problem of this kind, at once.
    pub fn close(&self, kind: &'static str, detail: &'static str) {
        *self.0.closed_reason.write() = (kind, detail);
        self.0.is_open.store(false, Ordering::Release);
    }

    /// What is told to who asks for `path`, unless they are let in.
    pub(crate) fn refusal(&self, path: &str) -> Option<Problem> {
        if self.0.is_open.load(Ordering::Acquire) || !path.starts_with("/v1/") {
            return None;
        }
        let (kind, detail) = *self.0.closed_reason.read();
        Some(Problem::unavailable(kind, detail))
    }
}
