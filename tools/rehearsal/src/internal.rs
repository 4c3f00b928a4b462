//! Items for usher's own benchmarks. They are unsupported, and may change in any release.

use crate::load::{Load, LoadResult, Transport};

/// What a load of whole visitors observed.
pub struct WholeVisitorResult {
    pub requests: LoadResult,
    pub mean_page_bytes: u64,
    /// The requests that got 429, 5xx or no response, not counting event streams.
    pub failed_requests: u64,
    pub peak_streams: usize,
}

/// Sends `load` as `rehearse --whole-visitors` does, to its `query` URL. At most `connections` pages load at once.
pub async fn run_whole_visitors(load: &Load) -> Result<WholeVisitorResult, String> {
    let (requests, stats) = load.send_load(Transport::Browsers).await.map_err(|error| error.to_string())?;
    Ok(WholeVisitorResult {
        requests,
        mean_page_bytes: stats.mean_page_bytes(),
        failed_requests: stats.failure_count,
        peak_streams: stats.peak_listeners,
    })
}
