//! What a simulated page reports to the crowd, apart from the responses to its visitor's requests.

use std::time::Duration;

use super::request::{RequestOutcome, ResponseData};

#[derive(Debug)]
pub(super) enum PageEvent {
    /// The page has its files and its hall.
    Loaded(PageLoad),
    /// A request that the page makes by itself has ended.
    Fetched(Box<RequestOutcome>),
    StreamConnected,
    /// The event stream delivered a status.
    Status(Box<ResponseData>),
    /// The event stream ended, or could not be opened.
    StreamDisconnected,
    /// The event stream got an error response, so the page polls from now on.
    StreamRefused,
}

#[derive(Debug, Clone, Copy)]
pub(super) struct PageLoad {
    /// The time since the visitor arrived, including any reloads after a failure.
    pub(super) latency: Duration,
    /// The part of the latency that was spent waiting for other pages to load.
    pub(super) queue_wait: Duration,
    pub(super) received_bytes: u64,
}
