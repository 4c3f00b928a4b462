//! Tries every staff operation of the API description with a key for Jeju, in an opening that Jeju shares.

use serde_json::{Value, json};
use usher_testing::{OPERATOR_KEY, Visitor, api_description};
use uuid::Uuid;

use super::national::{National, OPENING, PAYMENT, Request, Things, hall, opening_with, won};

/// The beacon's published signature of round 1,000.
const ROUND_1000_SIGNATURE: &str =
    "b44679b9a59af2ec876b1a6b1ad52ea9b1615fc3982b19576350f93447cb1125e342b73a8dd2bacbe47e4b6b63ed5e39";

/// What a key for one venue gets from an operation.
#[derive(Debug, Clone, Copy, PartialEq)]
enum Access {
    /// It succeeds at the key's venue, and gets 403 elsewhere.
    Command,
    /// It reads one thing at the key's venue, and gets this status elsewhere.
    Item(u16),
    /// It gets only its venue's rows.
    Rows,
    /// It gets 403 unless it reaches all showings, because the operation concerns the whole opening.
    Whole,
    /// It gets 403, because the operation concerns the keys.
    Refused,
    /// The operation is public or deployment-wide, and reveals no venue's sales.
    Shared,
}

/// Classifies an operation by its id. A new staff route must be added here.
fn access_to(operation: &str) -> Access {
    match operation {
        "hold" | "swap" | "extend" | "release" | "start" | "end" | "confirm" | "move_booking" | "cancel"
        | "cancel_seat" | "cancel_for_visitor" | "record_payment" | "pay_back" | "code" | "replace_code"
        | "check_in" | "undo_check_in" | "change_seats" | "state_hall_facts" | "exchange_booking"
        | "undo_exchange" => Access::Command,

        "read_hold" | "booking" | "get_refund" => Access::Item(404),
        "seat" => Access::Item(403),

        "bookings" | "holds" | "refunds" | "sales" | "venue_sales" | "halls" | "search" | "till" => {
            Access::Rows
        }

        // Only the log of an earlier release can have overlaps, so the tests of `query` cover their rows.
        "overlaps" => Access::Shared,

        "report" | "visitors" | "history" | "acts" | "flow" | "report_sources" | "rule_source"
        | "remove_source" | "webhooks" | "redrive" | "download_extract" | "schedule" | "reschedule"
        | "add_plan" | "add_showing" | "change_showing" | "change_showings" | "change_policy"
        | "set_message" | "pause" | "resume" | "drain" | "close" | "admit" | "bring" | "leave"
        | "start_gate_bypass" | "end_gate_bypass" => Access::Whole,

        "list_keys" | "make_key" | "withdraw_key" | "resume_sales" => Access::Refused,

        "console" | "policy" | "views" | "timetable" | "vitals" | "vitals_of_commands" | "check_plan"
        | "check_programme" | "check_schedule" | "schedule_templates" | "rehearse" | "default_policy" => {
            Access::Shared
        }

        _ => panic!("say what a key for one venue gets from the new operation `{operation}`"),
    }
}

struct Operation {
    id: &'static str,
    route: String,
    access: Access,
}

fn staff_operations() -> Vec<Operation> {
    let for_staff = api_description()
        .operations()
        .into_iter()
        .filter(|(.., it)| it["security"].to_string().contains("operator"));

    Vec::from_iter(for_staff.map(|(path, method, operation)| {
        let id = operation["operationId"].as_str().unwrap();
        Operation { id, route: format!("{} {path}", method.to_uppercase()), access: access_to(id) }
    }))
}

impl Operation {
    /// The route with the ids of `things`. What the operation creates gets a new id.
    fn route_for(&self, things: &Things) -> String {
        let parts = self.route.split('/').map(|part| match (part, self.id) {
            ("{opening}", _) => OPENING.to_owned(),
            ("{hold}", "hold") | ("{booking}", "confirm") | ("{check_in}", "check_in") => {
                Uuid::new_v4().to_string()
            }
            ("{showing}", _) => things.showing.clone(),
            ("{seat}", _) => things.booked_seat.clone(),
            ("{hold}", _) => things.hold.to_string(),
            ("{booking}", _) => things.booking.to_string(),
            ("{check_in}", _) => things.check_in.to_string(),
            ("{refund}", _) => things.refund.clone(),
            ("{ticket}", _) => Visitor::new().ticket.to_string(),
            ("{source}", _) => "9f31c2aa0b8e4c9f".to_owned(),
            _ if part.starts_with('{') => Uuid::new_v4().to_string(),
            _ => part.to_owned(),
        });
        Vec::from_iter(parts).join("/")
    }

    /// A request that is valid for new things in `showing`.
    async fn command_in(&self, national: &National, showing: &str) -> Request {
        let mut things = national.things_in(showing).await;
        if matches!(self.id, "record_payment" | "cancel_for_visitor" | "exchange_booking") {
            things.booking = national.book_unpaid(showing, "").await;
        }

        let [free, _] = &things.free_seats;
        let body = match self.id {
            "hold" => json!({"showing": showing, "seats": [free]}),
            "swap" => json!({"seats": [free]}),
            "confirm" => json!({"hold": things.hold, "payment_reference": PAYMENT}),
            "move_booking" => json!({"seats": things.free_seats}),
            "record_payment" => json!({"amount": won(1)}),
            "check_in" => json!({"reference": things.reference, "showing": showing}),
            "exchange_booking" => json!({"hold": things.hold}),
            "change_seats" => json!({"block": [free], "reason": "broken"}),
            "state_hall_facts" => {
                json!({"out_of_service": [{"plan": showing, "seats": [free], "reason": "broken"}]})
            }
            _ if self.route.starts_with("DELETE") || self.id == "pay_back" => Value::Null,
            _ => json!({}),
        };
        Request::new(&self.route_for(&things), body)
    }

    /// A request for the whole opening that is well-formed, so that it reaches the writer, which knows the showings.
    fn whole_opening_request(&self, national: &National, things: &Things) -> Request {
        let showing = json!({"title": "Encore", "starts_at": "2099-02-01T20:00:00Z", "plan": "jeju", "venue": "Lumen Jeju"});
        let body = match self.id {
            "schedule" => opening_with(&[("jeju", "jeju", Some("Lumen Jeju"))]),
            "reschedule" | "change_showing" => json!({"title": "Encore"}),
            "add_plan" => json!({"seating": hall("annex")}),
            "add_showing" => showing,
            "change_showings" => json!({"change": [{"showing": "jeju", "title": "Finale"}]}),
            "change_policy" => json!({"capacity": 7}),
            "set_message" => json!({"message": "Welcome"}),
            "rule_source" => json!({"rule": "exempt"}),
            "admit" => json!({"count": 1}),
            "bring" => json!({"round": 1000, "signature": ROUND_1000_SIGNATURE}),
            _ if self.route.starts_with("GET") || self.route.starts_with("DELETE") => Value::Null,
            _ => json!({}),
        };

        let route = self.route_for(things);
        let route = match self.id {
            "leave" | "remove_source" => format!("{route}?reason=bot"),
            "report" | "visitors" | "history" | "acts" | "flow" => national.after_last_command(&route),
            _ => route,
        };
        Request::new(&route, body)
    }
}

pub(super) async fn assert_other_venue(national: &National, key: &str, request: &Request) {
    let (status, problem) = national.send(key, request).await;

    assert_eq!((status, &problem["reason"]), (403, &json!("other-venue")), "{request:?}: {problem}");
}

/// Head office must get the status of a first attempt, or the refused request had an effect.
async fn check_command(national: &National, jeju_key: &str, operation: &Operation) {
    let own = operation.command_in(national, "jeju").await;
    let (first_status, body) = national.send(jeju_key, &own).await;
    assert!(first_status < 300, "{own:?}: {body}");

    let other = operation.command_in(national, "seoul").await;
    assert_other_venue(national, jeju_key, &other).await;
    assert_eq!(national.send(OPERATOR_KEY, &other).await.0, first_status, "{other:?}");

    // A retry has no event, but returns the hold or booking. That of a hall's facts returns only the shared opening.
    if operation.id != "state_hall_facts" {
        assert_other_venue(national, jeju_key, &other).await;
    }
}

/// Head office reads before and after Jeju, so that each finds the caches filled by the other.
async fn check_rows(national: &National, jeju_key: &str, whole_key: &str, route: &str) {
    let path = &route["GET ".len()..];
    let path = if path == "/v1/search" { format!("{path}?q={PAYMENT}") } else { path.to_owned() };

    let all = national.read(OPERATOR_KEY, &path).await;
    assert!(all.to_string().to_lowercase().contains("seoul"), "{path} must have rows to hide: {all}");

    let own = national.read(jeju_key, &path).await.to_string().to_lowercase();
    assert!(own.contains("jeju") && !own.contains("seoul") && !own.contains("nowhere"), "{path}: {own}");

    assert_eq!(national.read(whole_key, &path).await, all, "{path} with a plain prefix");
}

/// `whole_key` has a plain prefix for the opening.
pub(super) async fn check_reads_and_refusals(national: &National, jeju_key: &str, whole_key: &str) {
    let jeju = national.things_in("jeju").await;
    let seoul = national.things_in("seoul").await;
    let nowhere = national.things_in("nowhere").await;

    for operation in staff_operations() {
        let route = operation.route_for(&seoul);
        let status_of =
            async |key: &str, route: &str| national.send(key, &Request::new(route, Value::Null)).await.0;

        match operation.access {
            Access::Command => {}
            Access::Item(hidden) => {
                for (things, expected) in [(&jeju, 200), (&seoul, hidden), (&nowhere, hidden)] {
                    let route = national.after_last_command(&operation.route_for(things));
                    assert_eq!(status_of(whole_key, &route).await, 200, "{route}");
                    assert_eq!(status_of(jeju_key, &route).await, expected, "{route}");
                }
            }
            Access::Rows => check_rows(national, jeju_key, whole_key, &route).await,
            Access::Whole => {
                assert_other_venue(national, jeju_key, &operation.whole_opening_request(national, &jeju))
                    .await;
            }
            Access::Refused => {
                let route = operation.route_for(&jeju);
                assert_eq!(status_of(jeju_key, &route).await, 403, "{route}");
            }
            Access::Shared => {
                // The checks and the rehearsal get no body, so they stop right after authorising the key.
                let (status, body) = national.send(jeju_key, &Request::new(&route, Value::Null)).await;
                assert!(matches!(status, 200 | 422), "{route}: {body}");
                assert!(!body.to_string().contains(&seoul.booking.to_string()), "{route}: {body}");
            }
        }
    }
}

pub(super) async fn check_commands(national: &National, jeju_key: &str) {
    for operation in staff_operations().iter().filter(|it| it.access == Access::Command) {
        check_command(national, jeju_key, operation).await;
    }
}

/// Sends each operation on the whole opening with a key that reaches all of its showings, and then with head office's.
/// Both must succeed, or be refused alike for an id that names nothing or a state that does not suit.
pub(super) async fn check_manages(national: &National, key: &str) {
    let things = national.things_in("jeju").await;
    let mut operations =
        Vec::from_iter(staff_operations().into_iter().filter(|it| it.access == Access::Whole));
    operations.sort_by_key(|operation| operation.id == "close");

    for operation in operations {
        let request = operation.whole_opening_request(national, &things);
        let (status, body) = national.send(key, &request).await;
        let (expected, _) = national.send(OPERATOR_KEY, &request).await;

        assert!(status == expected || (status, expected) == (201, 200), "{request:?} got {status}: {body}");
    }
}
