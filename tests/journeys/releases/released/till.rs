//! Releases up to 0.5.0 stored no till, so an upgrade must fill it in.

use serde_json::Value;
use usher_testing::{ApiClient, OPERATOR_KEY, succeeds, until};

use super::{RecordedState, format_3, format_4, venues};

/// Asserts that the API's till of each recorded sale with prices equals the one that the audit reads from `log`.
pub(super) async fn assert_matches_log(
    recorded: &RecordedState,
    at: impl Fn(&str) -> ApiClient,
    log: &str,
    settings: &[(String, String)],
) {
    let openings = [
        recorded.format_3.as_ref().map(|_| format_3::OPENING_ID),
        recorded.format_4.as_ref().map(|_| format_4::OPENING_ID),
        recorded.venues.as_ref().map(|_| venues::OPENING_ID),
    ];
    for opening in openings.into_iter().flatten() {
        let file = tempfile::NamedTempFile::new().unwrap();
        let path = file.path().to_str().unwrap();
        succeeds(&["audit", "report", "--log", log, "--opening", opening, "--json", path], settings).await;
        let audit: Value = serde_json::from_slice(&std::fs::read(path).unwrap()).unwrap();
        assert!(audit["till"][0].is_object(), "{opening} must have taken money");
        let is_equal = async || {
            let till = at(opening).query("/report", OPERATOR_KEY).await.body["till"].clone();
            if till == audit["till"] { Ok(()) } else { Err(till) }
        };
        until(&format!("the till of {opening} to be {}", audit["till"]), is_equal).await;
    }
}
