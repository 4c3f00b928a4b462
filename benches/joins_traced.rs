//! Joins over HTTP while one of a hundred is followed, against none.
//!
//! `benches/run joins_traced`. Both are the binary's `serve` as it
//! ships; a collector takes what the one tells. All, and the load, are
//! processes of their own. Seconds of each measurement: `USHER_BENCH_SECONDS`.

use std::sync::Arc;
use std::sync::atomic::{AtomicUsize, Ordering};

use crate::shared::servers::{get as read, load, measure, my_part, serve_bare, serving, usher, usher_told};
use crate::shared::{Limit, Pairs, ROUNDS};
use axum::Router;
use axum::body::Bytes;
use axum::extract::State;
use axum::routing::{get, post};

const OPENS_AT: &str = "2099-01-01T10:00:00Z";
const CLOSES_AT: &str = "2099-01-02T10:00:00Z";

/// Takes all that comes, and says how many bytes that was.
fn collector() -> Router {
    let take = |State(taken): State<Arc<AtomicUsize>>, body: Bytes| async move {
        taken.fetch_add(body.len(), Ordering::Relaxed);
    };
    let tell =
        |State(taken): State<Arc<AtomicUsize>>| async move { taken.load(Ordering::Relaxed).to_string() };
    Router::new().route("/v1/traces", post(take)).route("/taken", get(tell)).with_state(Arc::default())
}

pub(crate) fn run() {
    if let Some((part, address)) = my_part() {
        if part == "load" {
            return load(address);
        }
        return tokio::runtime::Runtime::new().unwrap().block_on(serve_bare(address, collector()));
    }
    let mut pairs = Pairs::new("Joins over HTTP with 1% traced / no tracing", "/s");
    for _ in 0..ROUNDS {
        let [traced, plain] = [(); 2].map(|()| tempfile::tempdir_in(env!("CARGO_TARGET_TMPDIR")).unwrap());
        let (_collector, address) = serving("collector", &[]);
        let endpoint = format!("http://{address}");
        let settings =
            [("USHER_TRACE__OTLP_ENDPOINT", endpoint.as_str()), ("USHER_TRACE__SAMPLE_RATIO", "0.01")];
        let ours = usher_told(traced.path(), OPENS_AT, CLOSES_AT, &settings);
        let theirs = usher(plain.path(), OPENS_AT, CLOSES_AT);
        let (ours, theirs) = measure(ours.1, theirs.1, 64);
        pairs.add(ours.per_second, theirs.per_second);
        let taken: usize = String::from_utf8(read(&format!("{endpoint}/taken"))).unwrap().parse().unwrap();
        assert!(taken > 0, "the collector was told nothing");
    }
    pairs.tell(Limit::AtLeast(0.97));
}
