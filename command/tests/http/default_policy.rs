//! Tests of the rules that a new opening gets if its request omits them.

use serde_json::{Value, json};
use usher_events::policy::Policy;

use crate::http::fixtures::{CONCERT_PATH, opening, schedule};
use crate::http::instance::Instance;
use crate::http::requests::{OPERATOR_KEY, patch};

/// The `sold_until_s` and `only_while_seats_last` of the opening in a response.
fn selling_rules(opening: &Value) -> (i32, bool) {
    let policy: Policy = serde_json::from_value(opening["policy"].clone()).unwrap();
    (policy.sold_until_s, policy.only_while_seats_last)
}

fn opening_with(policy: Value) -> Value {
    let mut body = opening(3_600);
    body["policy"] = policy;
    body
}

fn without_seats(mut body: Value) -> Value {
    let fields = body.as_object_mut().unwrap();
    fields.retain(|field, _| !["plans", "details", "showings"].contains(&field.as_str()));
    body
}

#[tokio::test]
async fn a_new_opening_stops_selling_at_the_start_and_admits_only_while_seats_last() {
    let nulls = json!({"sold_until_s": null, "only_while_seats_last": null});

    for policy in [Value::Null, json!({}), nulls] {
        let instance = Instance::new().await;
        let scheduled = instance.send(&schedule(&opening_with(policy))).await.expect_status(201);

        let expected = Policy { sold_until_s: 0, only_while_seats_last: true, ..Policy::default() };
        assert_eq!(scheduled["policy"], json!(expected));
    }
}

#[tokio::test]
async fn stated_rules_are_kept_until_null_resets_them_to_a_new_openings() {
    let instance = Instance::new().await;
    let change = |n, rules| {
        patch(format!("{CONCERT_PATH}/policy")).bearer(OPERATOR_KEY).idempotency_key(n).json(&rules)
    };

    let body = opening_with(json!({"sold_until_s": 86_400, "only_while_seats_last": false}));
    assert_eq!(selling_rules(&instance.send(&schedule(&body)).await.expect_status(201)), (86_400, false));

    let changed = instance.send(&change(1, json!({"capacity": 7}))).await.expect_status(200);
    assert_eq!(selling_rules(&changed), (86_400, false));

    let nulls = json!({"sold_until_s": null, "only_while_seats_last": null});
    assert_eq!(selling_rules(&instance.send(&change(2, nulls)).await.expect_status(200)), (0, true));
}

#[tokio::test]
async fn a_waiting_room_without_seats_does_not_depend_on_them() {
    let instance = Instance::new().await;
    let scheduled = instance.send(&schedule(&without_seats(opening(3_600)))).await.expect_status(201);
    assert_eq!(selling_rules(&scheduled), (0, false));

    let reset = patch(format!("{CONCERT_PATH}/policy")).bearer(OPERATOR_KEY).idempotency_key(1);
    let reset = instance.send(&reset.json(&json!({"only_while_seats_last": null}))).await.expect_status(200);
    assert_eq!(selling_rules(&reset), (0, false));
}

#[tokio::test]
async fn an_opening_from_before_these_defaults_recognises_a_retry_and_keeps_its_rules() {
    let instance = Instance::new().await;
    let mut body = opening_with(json!({"sold_until_s": 86_400, "only_while_seats_last": false}));
    // This writes the event and the digest that 0.9.0 wrote for the body without a policy.
    instance.send(&schedule(&body)).await.expect_status(201);

    body["policy"] = json!({});
    assert_eq!(selling_rules(&instance.send(&schedule(&body)).await.expect_status(200)), (86_400, false));
}
