//! What releases store from 0.7.0 on: a hall's standard prices. Up to 0.9.0, a hall record states them.

use std::fs;

use serde::{Deserialize, Serialize};
use serde_json::{Value, json};
use usher_testing::{ApiClient, OPERATOR_KEY, isolated_command};

use super::is_json_subset;
use super::staff::{json_string, send_opening_command};

pub(super) const OPENING_ID: &str = "halls";
const NEW_STANDARD_PRICE: u32 = 13_579;

/// The released build's response to `GET .../halls`.
#[derive(Serialize, Deserialize)]
pub(super) struct RecordedHalls(Value);

/// Imports two days with `binary`. The second table changes the standard price.
fn import_draft(binary: &str) -> Value {
    let dir = tempfile::tempdir().unwrap();
    let write = |name, text: &str| fs::write(dir.path().join(name), text).unwrap();
    let draft =
        json!({"title": "Halls", "opens_at": "2100-01-01T20:00:00Z", "closes_at": "2100-01-02T20:00:00Z"});
    write("draft.json", &draft.to_string());
    write("hall.csv", "Row,Seat\nA,1\nA,2\n");

    for (date, price) in [("2100-02-01", 10_000), ("2100-02-02", NEW_STANDARD_PRICE)] {
        write(
            "day.csv",
            &format!("Film,Venue,Hall,Date,Start,End\nPaper Moons,Star,Main,{date},19:00,21:00\n"),
        );
        write("prices.csv", &format!("Category,Price (KRW)\nStandard,{price}\n"));
        let mut import = isolated_command(binary);
        import.args(["schedule", "import", "day.csv", "--draft", "draft.json", "--prices", "prices.csv"]);
        import.args(["--hall", "Main=hall.csv", "--time-zone", "Asia/Seoul", "--new-standard", "--apply"]);
        let output = import.current_dir(&dir).output().unwrap();
        assert!(output.status.success(), "{output:?}");
    }

    let draft = fs::read_to_string(dir.path().join("draft.json")).unwrap();
    serde_json::from_str(&draft).unwrap()
}

async fn read_halls(api: &ApiClient, as_of: &str) -> Value {
    api.caught_up(as_of).await;
    let response = api.query(&format!("/halls?after={as_of}"), OPERATOR_KEY).await;
    assert_eq!(response.status, 200, "{response:?}");
    response.body
}

pub(super) async fn record_scenario(api: &ApiClient, binary: &str) -> RecordedHalls {
    let published = send_opening_command(api, "PUT ", OPERATOR_KEY, Some(import_draft(binary))).await;
    let halls = read_halls(api, &json_string(&published["as_of"])).await;
    assert!(halls["halls"].to_string().contains(&NEW_STANDARD_PRICE.to_string()), "{halls}");
    RecordedHalls(halls)
}

impl RecordedHalls {
    pub(super) async fn assert_still_valid(&self, api: &ApiClient) {
        let then = &self.0;
        let now = read_halls(api, &json_string(&then["as_of"])).await;
        assert!(is_json_subset(then, &now), "the halls changed\nrecorded: {then:#}\nactual: {now:#}");
    }
}
