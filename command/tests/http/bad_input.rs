//! Tests that invalid input is refused with the field or the reason, and changes nothing.

use serde_json::{Value, json};
use usher_http::body::{LARGE_LIMIT_BYTES, SMALL_LIMIT_BYTES};

use crate::http::fixtures::{
    CONCERT_PATH, admit, cancel_seat, confirm_hold, hold, join, opening, schedule, seating, swap_seats,
    timestamp_from_now,
};
use crate::http::instance::Instance;
use crate::http::requests::{
    OPERATOR_KEY, TestRequest, TestResponse, delete, patch, post, put, test_id, visitor,
};

/// What a problem document must mention: a field name, or text in its detail.
enum ExpectedMention {
    Field(&'static str),
    Detail(&'static str),
}
use ExpectedMention::{Detail, Field};

#[track_caller]
fn assert_problem(response: TestResponse, status: u16, kind: &str, expected: &ExpectedMention) {
    let problem = response.expect_problem(status, kind);
    match expected {
        Field(field) => assert_eq!(problem["field"], *field, "{problem}"),
        Detail(words) => {
            let detail = problem["detail"].as_str().unwrap_or_default();
            assert!(detail.contains(words), "{problem}");
        }
    }
}

/// Builds a request to schedule the opening, with the value at `pointer` replaced.
fn schedule_request_with_value(pointer: &str, value: Value) -> TestRequest {
    let mut body = opening(3_600);
    let (parent, name) = pointer.rsplit_once('/').unwrap();
    match body.pointer_mut(parent).unwrap() {
        Value::Object(fields) => drop(fields.insert(name.to_owned(), value)),
        Value::Array(items) => items[name.parse::<usize>().unwrap()] = value,
        _ => unreachable!(),
    }
    schedule(&body)
}

fn schedule_request_without_field(field: &str) -> TestRequest {
    let mut body = opening(3_600);
    body.as_object_mut().unwrap().remove(field);
    schedule(&body)
}

#[tokio::test]
async fn an_invalid_opening_is_refused_naming_the_field() {
    let instance = Instance::new().await;
    let first_seat = "/plans/hall-1/zones/0/rows/0/seats/0";
    let twice = format!("{first_seat}/seat_guid");
    for (call, expected) in [
        (schedule_request_without_field("title"), Detail("missing field `title`")),
        (schedule_request_with_value("/title", json!(7)), Field("title")),
        (schedule_request_with_value("/showings/0/title", json!(null)), Field("showings[0].title")),
        (schedule_request_with_value("/title", json!(" ")), Field("title")),
        (schedule_request_with_value("/opens_at", json!("tomorrow")), Field("opens_at")),
        (schedule_request_with_value("/opens_at", json!(1_790_000_000)), Field("opens_at")),
        (schedule_request_with_value("/closes_at", json!(timestamp_from_now(3_000))), Field("closes_at")),
        (schedule_request_with_value("/drains_at", json!(timestamp_from_now(100))), Field("drains_at")),
        (
            schedule_request_with_value(
                "/beacon",
                json!({"source": "drand-quicknet", "round": 1, "round_at": 0}),
            ),
            Field("beacon.round_at"),
        ),
        (schedule_request_with_value("/policy/capacity", json!(0)), Field("policy.capacity")),
        (schedule_request_with_value("/policy/capacity", json!("many")), Field("policy.capacity")),
        (schedule_request_with_value("/policy/capacty", json!(5)), Detail("unknown field `capacty`")),
        (schedule_request_with_value("/policy/payment", json!("later")), Field("policy.payment")),
        (schedule_request_with_value("/colour", json!("red")), Detail("unknown field `colour`")),
        (schedule_request_with_value("/showings/0", json!({"showing": "evening"})), Field("showings[0]")),
        (schedule_request_with_value("/showings/0/plan", json!("hall-9")), Field("showings[0].plan")),
        (schedule_request_with_value("/showings/0/showing", json!("Evening!")), Field("showings[0].showing")),
        (
            schedule_request_with_value("/plans/hall-2", seating_with_seats(json!([]))),
            Field("plans.hall-2.zones"),
        ),
        (
            schedule_request_with_value(&twice, json!("G2")),
            Field("plans.hall-1.zones[0].rows[0].seats[1].seat_guid"),
        ),
        (
            schedule_request_with_value(first_seat, json!({"seat_guid": ""})),
            Field("plans.hall-1.zones[0].rows[0].seats[0].seat_guid"),
        ),
        (
            schedule_request_with_value("/details/hall-1", json!({"blocked": {"Z9": "x"}})),
            Field("details.hall-1.blocked"),
        ),
        (
            schedule_request_with_value("/details/hall-1", json!({"blokked": {}})),
            Detail("unknown field `blokked`"),
        ),
        (schedule_request_with_value("/details/hall-9", json!({})), Field("details.hall-9")),
    ] {
        assert_problem(instance.send_expecting_refusal(call).await, 422, "invalid", &expected);
    }
}

fn seating_with_seats(seats: Value) -> Value {
    let mut seating = seating();
    seating["zones"][0]["rows"][0]["seats"] = seats;
    seating
}

/// Databases reject NUL characters, so a NUL in an event would halt the views of a whole partition.
#[tokio::test]
async fn control_characters_in_any_text_field_are_refused_naming_the_field() {
    let instance = Instance::new().await;
    let nul = || json!("a\0b");
    let hall = "/plans/hall-1";
    for (pointer, field) in [
        ("/title".to_owned(), "title"),
        ("/showings/0/title".to_owned(), "showings[0].title"),
        (format!("{hall}/name"), "plans.hall-1.name"),
        (format!("{hall}/categories/0/name"), "plans.hall-1.categories[0].name"),
        (format!("{hall}/categories/0/color"), "plans.hall-1.categories[0].color"),
        (format!("{hall}/zones/0/name"), "plans.hall-1.zones[0].name"),
        (format!("{hall}/zones/0/rows/0/row_number"), "plans.hall-1.zones[0].rows[0].row_number"),
        (
            format!("{hall}/zones/0/rows/0/seats/2/seat_number"),
            "plans.hall-1.zones[0].rows[0].seats[2].seat_number",
        ),
        ("/details/hall-1/blocked/G1".to_owned(), "details.hall-1.blocked.G1"),
    ] {
        assert_problem(
            instance.send_expecting_refusal(schedule_request_with_value(&pointer, nul())).await,
            422,
            "invalid",
            &Field(field),
        );
    }
    instance.open_lobby().await;
    let showing = json!({"title": nul(), "starts_at": timestamp_from_now(9), "plan": "hall-1"});
    for (call, field) in [
        (patch(CONCERT_PATH).bearer(OPERATOR_KEY).idempotency_key(1).json(&json!({"title": nul()})), "title"),
        (
            put(format!("{CONCERT_PATH}/message")).bearer(OPERATOR_KEY).json(&json!({"message": nul()})),
            "message",
        ),
        (put(format!("{CONCERT_PATH}/showings/late")).bearer(OPERATOR_KEY).json(&showing), "title"),
    ] {
        assert_problem(instance.send_expecting_refusal(call).await, 422, "invalid", &Field(field));
    }
    let lines = put(format!("{CONCERT_PATH}/message"))
        .bearer(OPERATOR_KEY)
        .json(&json!({"message": "Soon.\n곧 시작합니다."}));
    instance.send(&lines).await.expect_status(200);
}

#[tokio::test]
async fn a_duplicate_showing_id_is_refused_naming_the_field() {
    let instance = Instance::new().await;
    let mut body = opening(3_600);
    let showing = body["showings"][0].clone();
    body["showings"] = json!([showing, showing]);
    assert_problem(
        instance.send_expecting_refusal(schedule(&body)).await,
        422,
        "invalid",
        &Field("showings[1].showing"),
    );
}

#[tokio::test]
async fn an_invalid_path_parameter_is_refused_naming_the_parameter() {
    let instance = Instance::new().await;
    instance.open().await;
    let ticket = visitor('a').ticket;
    let upper = ticket.to_uppercase();
    for (call, field) in [
        (put("/v1/openings/Concert").bearer(OPERATOR_KEY).json(&opening(60)), "opening"),
        (put(format!("/v1/openings/{}/tickets/{ticket}", "x".repeat(65))), "opening"),
        (put(format!("{CONCERT_PATH}/tickets/{upper}")), "ticket"),
        (put(format!("{CONCERT_PATH}/tickets/{}", &ticket[1..])), "ticket"),
        (put(format!("{CONCERT_PATH}/tickets/%FF")), "ticket"),
        (put(format!("{CONCERT_PATH}/tickets/{upper}/entry")).bearer(&visitor('a').secret), "ticket"),
        (put(format!("{CONCERT_PATH}/holds/7")).bearer(&visitor('a').secret), "hold"),
        (
            put(format!("{CONCERT_PATH}/holds/{}/extensions/x", test_id(1))).bearer(&visitor('a').secret),
            "extension",
        ),
        (patch(format!("{CONCERT_PATH}/holds/7")).bearer(&visitor('a').secret).idempotency_key(1), "hold"),
        (put(format!("{CONCERT_PATH}/bookings/7")).bearer(OPERATOR_KEY), "booking"),
        (delete(format!("{CONCERT_PATH}/bookings/7/seats/G7")).bearer(OPERATOR_KEY), "booking"),
        (cancel_seat(1, "G%07"), "seat"),
        (put(format!("{CONCERT_PATH}/admissions/7")).bearer(OPERATOR_KEY), "admission"),
        (put(format!("{CONCERT_PATH}/plans/Hall")).bearer(OPERATOR_KEY), "plan"),
        (put(format!("{CONCERT_PATH}/showings/-")).bearer(OPERATOR_KEY), "showing"),
    ] {
        assert_problem(instance.send_expecting_refusal(call).await, 400, "malformed", &Field(field));
    }
}

#[tokio::test]
async fn malformed_json_is_refused_with_the_error_location() {
    let instance = Instance::new().await;
    instance.open().await;
    let a = visitor('a');
    for (call, place) in [
        (join(&a).raw_json("{"), "line 1 column 1"),
        (join(&a).raw_json("{} {}"), "trailing characters"),
        (hold(1, &a, &[]).raw_json("{\"showing\": nope}"), "line 1"),
        (hold(1, &a, &[]).raw_json("{\"showing\":\n\"evening\","), "line 2"),
        (schedule(&json!({})).raw_json("title=Northern"), "line 1 column 2"),
        (
            patch(format!("{CONCERT_PATH}/policy"))
                .bearer(OPERATOR_KEY)
                .idempotency_key(1)
                .raw_json(&"[".repeat(1_000)),
            "recursion limit",
        ),
    ] {
        assert_problem(instance.send_expecting_refusal(call).await, 400, "malformed", &Detail(place));
    }
}

#[tokio::test]
async fn a_non_json_content_type_gets_415() {
    let instance = Instance::new().await;
    instance.open().await;
    let form =
        join(&visitor('a')).raw_json("a=b").header("content-type", "application/x-www-form-urlencoded");
    instance.send_expecting_refusal(form).await.expect_problem(415, "unsupported-media-type");
}

#[tokio::test]
async fn an_oversized_body_gets_413_with_a_lower_limit_for_visitors() {
    let instance = Instance::new().await;
    let padded = |bytes: usize| {
        let body = opening(-1).to_string();
        format!("{body}{}", " ".repeat(bytes - body.len()))
    };
    let problem =
        instance.send_expecting_refusal(schedule(&json!({})).raw_json(&padded(LARGE_LIMIT_BYTES + 1))).await;
    assert_eq!(problem.expect_problem(413, "too-large")["max_bytes"], LARGE_LIMIT_BYTES);
    instance.send(&schedule(&json!({})).raw_json(&padded(LARGE_LIMIT_BYTES))).await.expect_status(201);
    let a = visitor('a');
    let spaces = " ".repeat(SMALL_LIMIT_BYTES);
    instance
        .send_expecting_refusal(join(&a).raw_json(&format!("{{}}{spaces}")))
        .await
        .expect_problem(413, "too-large");
    let hold = hold(1, &a, &[]).raw_json(&format!("{{}}{spaces}"));
    instance.send_expecting_refusal(hold).await.expect_problem(413, "too-large");
}

#[tokio::test]
async fn unknown_fields_and_invalid_values_are_refused_naming_the_field() {
    let instance = Instance::new().await;
    let [a] = instance.open_and_enter(['a']).await;
    let held = |body| put(format!("{CONCERT_PATH}/holds/{}", test_id(1))).bearer(&a.secret).json(&body);
    let booked = |body| {
        put(format!("{CONCERT_PATH}/bookings/{}", test_id(1)))
            .bearer(crate::http::requests::MERCHANT_KEY)
            .json(&body)
    };
    let change = |body| patch(CONCERT_PATH).bearer(OPERATOR_KEY).idempotency_key(1).json(&body);
    let policy =
        |body| patch(format!("{CONCERT_PATH}/policy")).bearer(OPERATOR_KEY).idempotency_key(1).json(&body);
    let message = |body| put(format!("{CONCERT_PATH}/message")).bearer(OPERATOR_KEY).json(&body);
    for (call, expected) in [
        (join(&visitor('b')).json(&json!({"name": "Kim"})), Detail("unknown field `name`")),
        (join(&visitor('b')).json(&json!("please")), Detail("invalid type: string")),
        (
            post(format!("{CONCERT_PATH}/drain"))
                .bearer(OPERATOR_KEY)
                .idempotency_key(1)
                .json(&json!({"now": 1})),
            Detail("`now`"),
        ),
        (held(json!({"showing": "evening"})), Field("seats")),
        (held(json!({"showing": "evening", "seats": "G7"})), Field("seats")),
        (held(json!({"showing": "evening", "seats": ["G7", 8]})), Field("seats[1]")),
        (held(json!({"showing": "evening", "seats": ["G7"], "best": {"count": 1}})), Field("seats")),
        (held(json!({"showing": "evening", "best": 2})), Field("best")),
        (held(json!({"showing": "evening", "best": {"count": 0}})), Field("best.count")),
        (held(json!({"showing": "evening", "best": {"count": -1}})), Field("best.count")),
        (held(json!({"showing": "evening", "best": {"count": 101}})), Field("best.count")),
        (
            held(json!({"showing": "evening", "best": {"count": 1, "category": "Gold"}})),
            Field("best.category"),
        ),
        (held(json!({"showing": "evening", "best": {"count": 1, "relax": "all"}})), Field("best.relax")),
        (held(json!({"showing": "evening", "best": {"number": 1}})), Detail("unknown field `number`")),
        (held(json!({"showing": "evening", "seats": []})), Field("seats")),
        (held(json!({"showing": "evening", "seats": ["G7", "G7"]})), Field("seats[1]")),
        (held(json!({"showing": "evening", "seats": ["G7", "a\u{7}"]})), Field("seats[1]")),
        (booked(json!({"hold": "7", "payment_reference": "p"})), Field("hold")),
        (booked(json!({"hold": test_id(1), "payment_reference": "p\n1"})), Field("payment_reference")),
        (
            booked(json!({"hold": test_id(1), "payment_reference": "p".repeat(256)})),
            Field("payment_reference"),
        ),
        (
            booked(json!({"hold": test_id(1), "payment_reference": "p", "paid": {"G7": null}})),
            Field("paid.G7"),
        ),
        (admit(1, 0), Field("count")),
        (admit(1, 4_097), Field("count")),
        (admit(1, 1).json(&json!({"count": -1})), Field("count")),
        (admit(1, 1).json(&json!({})), Detail("missing field `count`")),
        (change(json!({"title": ""})), Field("title")),
        (change(json!({"closes_at": timestamp_from_now(-5)})), Field("closes_at")),
        (change(json!({"drains_at": timestamp_from_now(-3_600)})), Field("drains_at")),
        (change(json!({"policy": {}})), Detail("unknown field `policy`")),
        (policy(json!({"capacity": 0})), Field("policy.capacity")),
        (policy(json!({"capacity": "many"})), Field("policy.capacity")),
        (policy(json!({"capacty": 5})), Field("policy.capacty")),
        (policy(json!({"capacty": null})), Field("policy.capacty")),
        (policy(json!([])), Field("policy")),
        (message(json!({"message": "x".repeat(2_001)})), Field("message")),
        (message(json!({"message": 7})), Field("message")),
        (message(json!({})), Detail("missing field `message`")),
    ] {
        assert_problem(instance.send_expecting_refusal(call).await, 422, "invalid", &expected);
    }
}

/// Generated clients send null for every field that was not set.
#[tokio::test]
async fn null_in_an_optional_field_is_read_as_omitted() {
    let instance = Instance::new().await;
    let [a] = instance.open_and_enter(['a']).await;
    let best = json!({"count": 1, "relax": null});
    let body = json!({"showing": "evening", "seats": null, "best": best, "wheelchair": null});
    instance.send(&hold(1, &a, &[]).json(&body)).await.expect_status(201);
    let titles = json!({"ko": "저녁"});
    let changes = [
        (
            CONCERT_PATH.to_owned(),
            json!({"title": null, "titles": null, "opens_at": null, "closes_at": null}),
        ),
        (
            format!("{CONCERT_PATH}/showings/evening"),
            json!({"title": null, "titles": null, "starts_at": null, "cancelled": null, "plan": null}),
        ),
    ];
    for (key, (path, nulls)) in (110..).step_by(2).zip(changes) {
        let change =
            |key, body: &Value| patch(path.clone()).bearer(OPERATOR_KEY).idempotency_key(key).json(body);
        let before = instance.send(&change(key, &json!({"titles": titles}))).await.expect_status(200);
        let after = instance.send(&change(key + 1, &nulls)).await.expect_status(200);
        assert_eq!((&after["title"], &after["titles"]), (&before["title"], &titles));
    }
}

#[tokio::test]
async fn an_invalid_seat_swap_is_refused_and_the_hold_keeps_its_seats() {
    let instance = Instance::new().await;
    let [a] = instance.open_and_enter(['a']).await;
    let held = hold(1, &a, &["G7", "G8"]);
    instance.send(&held).await.expect_status(201);
    for (body, expected) in [
        (json!({}), Detail("missing field `seats`")),
        (json!({"seats": []}), Field("seats")),
        (json!({"seats": "G5"}), Field("seats")),
        (json!({"seats": ["G5", 6]}), Field("seats[1]")),
        (json!({"seats": ["G5", "G5"]}), Field("seats[1]")),
        (json!({"seats": ["G5", "G\u{0}"]}), Field("seats[1]")),
        (json!({"seats": ["G5"], "wheelchair": 1}), Field("wheelchair")),
        (json!({"seats": ["G5"], "showing": "evening"}), Detail("unknown field `showing`")),
    ] {
        let swap = swap_seats(1, 2, &a, &[]).json(&body);
        assert_problem(instance.send_expecting_refusal(swap).await, 422, "invalid", &expected);
    }
    let mut unnamed = swap_seats(1, 2, &a, &["G5"]);
    unnamed.headers.remove("idempotency-key");
    assert_problem(
        instance.send_expecting_refusal(unnamed).await,
        400,
        "malformed",
        &Field("Idempotency-Key"),
    );
    assert_eq!(instance.send(&held).await.expect_status(200)["seats"], json!(["G7", "G8"]));
}

#[tokio::test]
async fn an_invalid_plan_or_showing_is_refused_naming_the_field() {
    let instance = Instance::new().await;
    instance.open_lobby().await;
    let plan = |body| put(format!("{CONCERT_PATH}/plans/hall-2")).bearer(OPERATOR_KEY).json(&body);
    let showing = |body| put(format!("{CONCERT_PATH}/showings/late")).bearer(OPERATOR_KEY).json(&body);
    let seats = json!([{"seat_guid": "A1"}, {"seat_guid": "A1"}]);
    let twice = json!({"seating": seating_with_seats(seats)});
    let gold = json!({"seating": seating(), "details": {"category_prices": {"Gold": {"amount": 1, "currency": "KRW"}}}});
    let won =
        json!({"seating": seating(), "details": {"seat_prices": {"G7": {"amount": 1, "currency": "won"}}}});
    for (call, expected) in [
        (plan(json!({})), Detail("missing field `seating`")),
        (plan(twice), Field("seating.zones[0].rows[0].seats[1].seat_guid")),
        (plan(gold), Field("details.category_prices")),
        (plan(won), Field("details.seat_prices.G7.currency")),
        (plan(json!({"seating": seating(), "seats": []})), Detail("unknown field `seats`")),
        (showing(json!({"title": "", "starts_at": timestamp_from_now(9), "plan": "hall-1"})), Field("title")),
        (showing(json!({"title": "x", "starts_at": "20:00", "plan": "hall-1"})), Field("starts_at")),
    ] {
        assert_problem(instance.send_expecting_refusal(call).await, 422, "invalid", &expected);
    }
    let nowhere = json!({"title": "x", "starts_at": timestamp_from_now(9), "plan": "hall-9"});
    instance.send_expecting_refusal(showing(nowhere)).await.expect_problem(404, "unknown-plan");
}

#[tokio::test]
async fn a_refused_hold_names_its_unknown_seats_or_showing() {
    let instance = Instance::new().await;
    let [a] = instance.open_and_enter(['a']).await;
    let unknown = instance
        .send_expecting_refusal(hold(1, &a, &["G7", "Z9"]))
        .await
        .expect_problem(422, "unknown-seats");
    assert_eq!((&unknown["showing"], &unknown["seats"]), (&json!("evening"), &json!(["Z9"])));
    let matinee = hold(1, &a, &[]).json(&json!({"showing": "matinee", "seats": ["G7"]}));
    assert_eq!(
        instance.send_expecting_refusal(matinee).await.expect_problem(404, "unknown-showing")["showing"],
        "matinee"
    );
}

#[tokio::test]
async fn every_command_for_an_unknown_opening_gets_404() {
    let instance = Instance::new().await;
    let a = visitor('a');
    let showing = json!({"title": "x", "starts_at": timestamp_from_now(9), "plan": "hall-1"});
    for call in [
        patch(CONCERT_PATH).bearer(OPERATOR_KEY).idempotency_key(1).json(&json!({"title": "x"})),
        patch(format!("{CONCERT_PATH}/policy"))
            .bearer(OPERATOR_KEY)
            .idempotency_key(1)
            .json(&json!({"capacity": 1})),
        put(format!("{CONCERT_PATH}/plans/hall-2")).bearer(OPERATOR_KEY).json(&json!({"seating": seating()})),
        put(format!("{CONCERT_PATH}/showings/late")).bearer(OPERATOR_KEY).json(&showing),
        post(format!("{CONCERT_PATH}/pause")).bearer(OPERATOR_KEY).idempotency_key(1),
        post(format!("{CONCERT_PATH}/resume")).bearer(OPERATOR_KEY).idempotency_key(1),
        post(format!("{CONCERT_PATH}/drain")).bearer(OPERATOR_KEY).idempotency_key(1),
        post(format!("{CONCERT_PATH}/close")).bearer(OPERATOR_KEY).idempotency_key(1),
        put(format!("{CONCERT_PATH}/message")).bearer(OPERATOR_KEY).json(&json!({"message": "x"})),
        admit(1, 1),
        join(&a),
        crate::http::fixtures::leave(&a),
        crate::http::fixtures::heartbeat_request(&a),
        crate::http::fixtures::enter(&a),
        crate::http::fixtures::leave_window(&a),
        hold(1, &a, &["G7"]),
        crate::http::fixtures::hold_best(1, &a, json!({"count": 1})),
        swap_seats(1, 1, &a, &["G7"]),
        crate::http::fixtures::extend_hold(1, 2, &a),
        crate::http::fixtures::release_hold(1, &a),
        confirm_hold(1, 1, "p-1"),
        crate::http::fixtures::cancel_booking(1),
        cancel_seat(1, "G7"),
    ] {
        let unknown = instance.send_expecting_refusal(call).await.expect_problem(404, "unknown-opening");
        assert!(unknown["as_of"].is_string(), "{unknown}");
    }
}

#[tokio::test]
async fn a_change_without_a_valid_idempotency_key_is_refused() {
    let instance = Instance::new().await;
    instance.open_lobby().await;
    for call in [
        patch(CONCERT_PATH).json(&json!({"title": "x"})),
        patch(format!("{CONCERT_PATH}/policy")).json(&json!({"capacity": 1})),
        post(format!("{CONCERT_PATH}/pause")),
        post(format!("{CONCERT_PATH}/resume")),
        post(format!("{CONCERT_PATH}/drain")),
        post(format!("{CONCERT_PATH}/close")),
    ] {
        let call = call.bearer(OPERATOR_KEY);
        assert_problem(
            instance.send_expecting_refusal(call.clone()).await,
            400,
            "malformed",
            &Field("Idempotency-Key"),
        );
        let seven = call.header("idempotency-key", "7");
        assert_problem(
            instance.send_expecting_refusal(seven).await,
            422,
            "invalid",
            &Field("Idempotency-Key"),
        );
    }
}
