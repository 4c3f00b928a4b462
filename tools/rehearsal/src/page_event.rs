//! What a simulated page reports to the crowd, apart from the responses to its visitor's requests.

use std::time::Duration;

use super::request::{RequestOutcome, ResponseData};

#[derive(Debug)]
pub(super) enum PageEvent {
    /// The page has its files and its hall.
    Loaded(PageLoad),
    /// A request that the page makes by itself has ended.
    Fetched(Box<RequestOutcome>),
    /// A `PageRequest` is over, so the visitor can go on. One for seats has their version.
    Completed {
        seats_version: Option<u64>,
    },
    StreamConnected,
    /// The event stream delivered a status.
    Status(Box<ResponseData>),
    /// The event stream ended, or could not be opened.
    StreamDisconnected,
    /// The page polls, because it got no event stream. Each page reports this at most once.
    StreamRefused,
}

#[derive(Debug, Clone, Copy)]
pub(super) struct PageLoad {
    /// The time since the visitor arrived, including any reloads after a failure.
    pub(super) latency: Duration,
    /// The part of the latency that was spent waiting for other pages to load.
    pub(super) queue_wait: Duration,
    pub(super) received_bytes: u64,
    /// The version of the default showing's seat map; 0 if the page has none.
    pub(super) seats_version: u64,
}
