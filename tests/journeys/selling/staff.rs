//! Tests of staff features outside an opening's commands: API keys, file imports, rehearsals and the
//! `/vitals` health figures.

use base64::Engine;
use base64::engine::general_purpose::STANDARD;
use serde_json::{Value, json};
use usher_testing::{ApiClient, OPERATOR_KEY, Process, Visitor, Wait, halls, read_validated};
use uuid::Uuid;

use crate::selling::embedded::environment;
use crate::support::machine;
use crate::support::roles::RoleProcesses;
use crate::support::servers::Deployment;
use crate::support::shop::WebhookReceiver;

const NO_BODY: &Value = &Value::Null;

/// Sends a request to a `route` written like `GET keys`.
async fn send(instance: &Process, key: &str, route: &str, body: &Value) -> reqwest::Response {
    let (method, path) = route.split_once(' ').unwrap();
    let request =
        reqwest::Client::new().request(method.parse().unwrap(), format!("{}/v1/{path}", instance.url()));
    let request = request.header("idempotency-key", Uuid::new_v4().to_string());
    let request = if key.is_empty() { request } else { request.bearer_auth(key) };
    if body.is_null() { request } else { request.json(body) }.send().await.unwrap()
}

async fn send_expecting(status: u16, instance: &Process, key: &str, route: &str, body: &Value) -> Value {
    let response = send(instance, key, route, body).await;
    let method = route.split_once(' ').unwrap().0.parse().unwrap();
    let (actual_status, body) = (response.status(), read_validated(&method, response).await);
    assert_eq!(actual_status, status, "{route}: {body}");
    body
}

async fn poll_until(instance: &Process, key: &str, route: &str, condition: impl Fn(&Value) -> bool) -> Value {
    let check = async || {
        let response = read_validated(
            &route.split_once(' ').unwrap().0.parse().unwrap(),
            send(instance, key, route, NO_BODY).await,
        )
        .await;
        if condition(&response) { Ok(response) } else { Err(response) }
    };
    Wait::DEFAULT.until(route, check).await
}

async fn create_key(role: &str, at: &Process) -> String {
    let wanted = json!({"name": format!("{role}-1"), "role": role});
    send_expecting(201, at, OPERATOR_KEY, "POST keys", &wanted).await["key"].as_str().unwrap().to_owned()
}

async fn start_serve(dir: &tempfile::TempDir) -> Process {
    let usher = Process::start(&["serve"], &environment(dir));
    usher.ready().await;
    usher
}

fn hall_plan() -> Value {
    halls::one_category("R석", &halls::numbered("A", 1..=30), 30)
}

fn draft_opening(title: &str) -> Value {
    json!({
        "title": title, "plans": {"hall": hall_plan()},
        "policy": {"capacity": 7, "max_seats": 1, "join": "claim", "booking_names_seats": true},
        "showings": [{"showing": "late", "title": "Late", "starts_at": "2099-01-01T20:00:00Z", "plan": "hall"}],
    })
}

#[tokio::test]
async fn each_key_role_gets_403_for_commands_outside_its_permissions() {
    let _permit = machine::light_permit().await;
    let dir = tempfile::tempdir().unwrap();
    let usher = start_serve(&dir).await;
    let described: Value =
        reqwest::get(format!("{}/openapi.json", usher.url())).await.unwrap().json().await.unwrap();
    let (id, ticket) = (Uuid::new_v4().to_string(), Visitor::new().ticket.to_string());
    let refund = format!("{id}.0");
    let selling = ["/holds/", "/bookings/", "/refunds/", "/seats", "/halls", "/vitals", "/source-reports"];
    let staff_only = [
        "PATCH openings/{opening}/bookings/{booking}",
        "PUT openings/{opening}/bookings/{booking}/payment",
        "PUT openings/{opening}/bookings/{booking}/exchanges/{new_booking}",
        "DELETE openings/{opening}/bookings/{booking}/exchanges/{new_booking}",
    ];
    for (role, allowed_paths, except) in [
        ("reader", &["/vitals", "/source-reports"][..], &[][..]),
        ("door", &["/check-ins/", "/bookings/{booking}/payment"], &[]),
        ("box-office", &selling, &[]),
        ("channel", &["/holds/", "/bookings/", "/refunds/"], &staff_only),
    ] {
        let key = create_key(role, &usher).await;
        for (path, methods) in described["paths"].as_object().unwrap() {
            let filled = path.split('/').skip(2).map(|part| match part {
                "{ticket}" => ticket.as_str(),
                "{refund}" => &refund,
                "{source}" => "9f31c2aa0b8e4c9f",
                part if part.starts_with('{') => &id,
                part => part,
            });
            let filled = filled.collect::<Vec<_>>().join("/");
            for (method, operation) in methods.as_object().unwrap() {
                if method != "get" && operation["security"].to_string().contains("operator") {
                    let route = format!("{} {filled}", method.to_uppercase());
                    let status = send(&usher, &key, &route, NO_BODY).await.status();
                    let is_allowed = allowed_paths.iter().any(|part| path.contains(part))
                        && !except.contains(
                            &format!("{} {}", method.to_uppercase(), &path["/v1/".len()..]).as_str(),
                        );
                    assert_eq!(
                        status != 403,
                        is_allowed,
                        "{role}: unexpected status {status} for {method} {path}"
                    );
                }
            }
        }
    }
}

#[tokio::test]
async fn a_channel_reads_its_own_sales_and_nothing_else_that_needs_a_key() {
    let _permit = machine::light_permit().await;
    let dir = tempfile::tempdir().unwrap();
    let usher = start_serve(&dir).await;
    let client = ApiClient::new(vec![usher.url()], usher.url(), "journey");
    client.schedule_in(600, 4, 4).await;
    client.open_now().await;
    let (kiosk, till) = (create_key("channel", &usher).await, create_key("box-office", &usher).await);
    let call = async |status, key: &str, method: &str, path: &str, body: &Value| {
        send_expecting(status, &usher, key, &format!("{method} openings/journey/{path}"), body).await
    };
    for (key, seat, status) in [(&till, "S1", 404), (&kiosk, "S2", 200)] {
        let (hold, booking) = (Uuid::new_v4(), Uuid::new_v4());
        call(201, key, "PUT", &format!("holds/{hold}"), &json!({"showing": "evening", "seats": [seat]}))
            .await;
        call(
            201,
            key,
            "PUT",
            &format!("bookings/{booking}"),
            &json!({"hold": hold, "payment_reference": seat}),
        )
        .await;
        let cancelled = call(200, key, "DELETE", &format!("bookings/{booking}"), NO_BODY).await;
        for path in [format!("holds/{hold}"), format!("bookings/{booking}"), format!("refunds/{booking}.0")] {
            let path = format!("{path}?after={}", cancelled["as_of"].as_str().unwrap());
            call(200, &till, "GET", &path, NO_BODY).await;
            let row = call(status, &kiosk, "GET", &path, NO_BODY).await;
            assert_eq!(row["channel"], json!((status == 200).then_some("channel-1")));
        }
    }
    for list in ["holds", "bookings", "refunds"] {
        let own = call(200, &kiosk, "GET", list, NO_BODY).await;
        assert_eq!(
            (&own["total"], &own[list][0]["seats"].get(0).is_none_or(|it| it == "S2")),
            (&json!(1), &true)
        );
        assert_eq!(
            call(200, &till, "GET", &format!("{list}?channel=channel-1"), NO_BODY).await[list],
            own[list]
        );
        for filter in ["channel=another".to_owned(), format!("ticket={}", "0".repeat(64))] {
            call(403, &kiosk, "GET", &format!("{list}?{filter}"), NO_BODY).await;
        }
    }
    for path in ["visitors", "sales", "report", "acts", "flow", "webhooks", "showings/evening/seats/S1"] {
        call(403, &kiosk, "GET", path, NO_BODY).await;
    }
    for route in ["GET keys", "GET console", "GET vitals"] {
        send_expecting(403, &usher, &kiosk, route, NO_BODY).await;
    }
}

#[tokio::test]
async fn key_actions_are_attributed_and_revocation_survives_a_log_copy() {
    let _permit = machine::light_permit().await;
    let (dir, copy) = (tempfile::tempdir().unwrap(), tempfile::tempdir().unwrap());
    let usher = start_serve(&dir).await;
    ApiClient::new(vec![usher.url()], usher.url(), "journey").schedule_in(600, 4, 4).await;
    let (till, chief) = (create_key("box-office", &usher).await, create_key("operator", &usher).await);
    let block = json!({"block": ["S1"], "reason": "a camera"});
    send_expecting(200, &usher, &till, "PATCH openings/journey/showings/evening/seats", &block).await;
    poll_until(&usher, &till, "GET openings/journey/acts", |acts| acts["acts"][0]["who"] == "box-office-1")
        .await;

    for name in ["box-office-1", "operator", "operator"] {
        send_expecting(200, &usher, &chief, &format!("DELETE keys/{name}"), NO_BODY).await;
    }
    let [from, instance] = [&dir, &copy].map(|dir| dir.path().to_str().unwrap());
    let mut copying = Process::start(&["log", "copy", "--from", from, "--to", instance], &environment(&dir));
    assert_eq!(copying.exited().await, Some(0));
    for usher in [usher, start_serve(&copy).await] {
        for key in [&till, OPERATOR_KEY] {
            send_expecting(401, &usher, key, "GET console", NO_BODY).await;
        }
        let listed = &send_expecting(200, &usher, &chief, "GET keys", NO_BODY).await["keys"][1];
        assert_eq!([&listed["made"]["by"], &listed["withdrawn"]["by"]], ["operator", "operator-1"]);
        assert!(listed.get("sha256").is_none() && !usher.output().contains(&till));
    }
}

#[tokio::test]
async fn key_webhook_and_vitals_endpoints_work_when_roles_run_as_separate_processes() {
    let _permit = machine::light_permit().await;
    let (mut deployment, shop) = (Deployment::new().await, WebhookReceiver::start().await);
    deployment.configure(&[("USHER_LIMITS__JOINS_PER_ADDRESS_PER_MINUTE", "1".to_owned())]);
    let RoleProcesses { commands, projector, query, .. } = &RoleProcesses::start(&deployment, 1).await;
    let command = &commands[0];
    // Only this extra projector is configured with the webhook receiver and its secret.
    deployment.environment.push(shop.receiver_setting());
    let _webhook_projector = Process::start(&["projector"], &deployment.environment);

    ApiClient::new(vec![command.url()], query.url(), "a").schedule_in(600, 4, 4).await;
    let reader = create_key("reader", command).await;
    for role in [query, projector] {
        poll_until(role, &reader, "GET openings/a/webhooks", |body| {
            body["receivers"][0]["receiver"] == "shop"
        })
        .await;
    }
    send_expecting(200, command, OPERATOR_KEY, "POST openings/a/webhooks/shop/redrive", NO_BODY).await;
    let unknown =
        send_expecting(404, command, OPERATOR_KEY, "POST openings/b/webhooks/shop/redrive", NO_BODY).await;
    assert_eq!(unknown["type"], "urn:usher:problem:unknown-opening");

    assert!(send_expecting(200, command, &reader, "POST vitals", NO_BODY).await["proxy"].is_null());
    let join = format!("PUT openings/a/tickets/{}", Visitor::new().ticket);
    poll_until(command, "", &join, |body| body["status"] == 429).await;
    let is_known = |body: &Value| body["proxy"]["refused"] == 1 && body["clock_off_ms"].is_number();
    let vitals = poll_until(command, &reader, "POST vitals", is_known).await;
    assert_eq!([&vitals["role"], &vitals["proxy"]["address"]], ["command", "127.0.0.1"]);
    assert!(vitals["requests_per_s"].as_f64() > Some(0.0) && vitals["clock_off_ms"].as_i64() < Some(2_000));

    send_expecting(200, command, OPERATOR_KEY, "DELETE keys/reader-1", NO_BODY).await;
    for role in [command, query, projector] {
        poll_until(role, &reader, "GET vitals", |body| body["status"] == 401).await;
    }
}

#[tokio::test]
async fn a_configured_key_with_the_name_of_a_created_one_works_and_is_reported_once() {
    let _permit = machine::light_permit().await;
    let dir = tempfile::tempdir().unwrap();
    let mut usher = start_serve(&dir).await;
    let key = |name| json!({"name": name, "role": "reader"});
    send_expecting(201, &usher, OPERATOR_KEY, "POST keys", &key("merchant")).await;
    usher.stop().await;

    let (mut settings, shop) = (environment(&dir), "a-merchant-key-of-at-least-32-characters");
    settings.push(("USHER_AUTH__MERCHANT_KEY".to_owned(), shop.to_owned()));
    let usher = Process::start(&["serve"], &settings);
    usher.ready().await;
    send_expecting(201, &usher, OPERATOR_KEY, "POST keys", &key("analyst")).await;
    send_expecting(403, &usher, shop, "GET keys", NO_BODY).await;
    usher.logged("has the name of one").await;
    let output = usher.output();
    assert_eq!(output.matches("has the name of one created in the console").count(), 1, "{output}");
}

#[tokio::test]
async fn utf16_settings_plan_and_price_files_are_accepted() {
    let _permit = machine::light_permit().await;
    let to_utf16 =
        |text: &str| format!("\u{feff}{text}").encode_utf16().flat_map(u16::to_le_bytes).collect::<Vec<u8>>();
    let (dir, settings) = (tempfile::tempdir().unwrap(), tempfile::NamedTempFile::new().unwrap());
    let shop = "a-merchant-key-of-at-least-32-characters";
    std::fs::write(&settings, to_utf16(&format!("[auth]\r\nmerchant_key = \"{shop}\"\r\n"))).unwrap();
    let usher = Process::start(&["serve", "--config", settings.path().to_str().unwrap()], &environment(&dir));
    usher.ready().await;
    let [plan, prices] =
        [&hall_plan().to_string(), "R석\t27.000"].map(|text| STANDARD.encode(to_utf16(text)));
    let mut files = json!({"plan": plan, "prices": prices, "currency": "KRW"});
    send_expecting(403, &usher, shop, "POST plan-checks", &files).await;
    let fault = &send_expecting(200, &usher, OPERATOR_KEY, "POST plan-checks", &files).await["faults"][0];
    assert_eq!((&fault["kind"], &fault["line"]), (&json!("ambiguous"), &json!(1)));
    files["decimal"] = fault["readings"][0]["decimal"].clone();
    let plan = &send_expecting(200, &usher, OPERATOR_KEY, "POST plan-checks", &files).await["plan"];
    assert_eq!(plan["details"]["category_prices"]["R석"], json!({"amount": 27_000, "currency": "KRW"}));
    ApiClient::new(vec![usher.url()], usher.url(), "journey").schedule_in(600, 4, 4).await;
    send_expecting(201, &usher, OPERATOR_KEY, "PUT openings/journey/plans/dropped", plan).await;
}

#[tokio::test]
async fn rehearsals_run_one_at_a_time_and_leave_no_openings_or_files() {
    let _permit = machine::light_permit().await;
    let (dir, scratch) = (tempfile::tempdir().unwrap(), tempfile::tempdir().unwrap());
    let mut settings = environment(&dir);
    settings.push(("TMPDIR".to_owned(), scratch.path().display().to_string()));
    let usher = Process::start(&["serve"], &settings);
    usher.ready().await;
    let body = |title, seconds| json!({"opening": draft_opening(title), "visitors": 100, "seconds": seconds});
    let mut long = send(&usher, OPERATOR_KEY, "POST rehearsals", &body("Long", 600)).await;
    send_expecting(409, &usher, OPERATOR_KEY, "POST rehearsals", &body("Another", 5)).await;
    let mut output = String::new();
    let has_sold = |line: Value| line["progress"]["booked"].as_u64() > Some(0);
    while !output.lines().flat_map(serde_json::from_str).any(has_sold) {
        output += &String::from_utf8_lossy(
            &long.chunk().await.unwrap().expect("the rehearsal ended without a booking"),
        );
    }
    drop(long);
    let start = async || send(&usher, OPERATOR_KEY, "POST rehearsals", &json!({"opening": {}})).await;
    Wait::DEFAULT.until("the abandoned rehearsal to end", async || start().await.status() != 409).await;

    let end_of = async |title| -> Value {
        let lines =
            send(&usher, OPERATOR_KEY, "POST rehearsals", &body(title, 5)).await.text().await.unwrap();
        serde_json::from_str(lines.lines().last().unwrap()).unwrap()
    };
    let end = end_of("Tonight").await;
    assert_eq!(end["report"]["verdict"]["held"], true, "{end}");
    assert_eq!(["seats", "capacity"].map(|figure| &end["report"]["rehearsed"][figure]), [30, 7]);
    let end = end_of("").await;
    assert!(end["failed"].as_str().is_some_and(|why| why.contains("title")), "{end}");
    assert_eq!(
        send_expecting(200, &usher, OPERATOR_KEY, "GET openings", NO_BODY).await["openings"],
        json!([])
    );
    assert_eq!(std::fs::read_dir(&scratch).unwrap().count(), 0);
}

#[tokio::test]
async fn invalid_staff_requests_return_the_expected_problem_types() {
    let _permit = machine::light_permit().await;
    let dir = tempfile::tempdir().unwrap();
    let usher = start_serve(&dir).await;
    let with_body = [
        "POST keys",
        "POST plan-checks",
        "POST programme-checks",
        "POST schedule-checks",
        "POST schedule-templates",
        "POST rehearsals",
    ];
    for route in ["GET default-policy", "GET keys", "DELETE keys/a", "GET vitals", "POST vitals"]
        .into_iter()
        .chain(with_body)
    {
        send_expecting(401, &usher, "", route, NO_BODY).await;
        send_expecting(403, &usher, &Visitor::new().secret, route, NO_BODY).await;
        send_expecting(400, &usher, OPERATOR_KEY, &format!("{route}?what=1"), NO_BODY).await;
    }
    for route in with_body {
        for body in [Value::Null, json!("text"), json!({"what": 1})] {
            send_expecting(422, &usher, OPERATOR_KEY, route, &body).await;
        }
    }
    for (route, body, status, problem) in [
        ("POST keys", json!({"name": "Door\0", "role": "door"}), 422, "invalid"),
        ("POST keys", json!({"name": "a", "role": "king"}), 422, "invalid"),
        ("POST keys", json!({"name": "a", "role": "door", "prefixes": [""]}), 422, "invalid"),
        ("POST keys", json!({"name": "operator", "role": "door"}), 409, "name-taken"),
        ("DELETE keys/operator", Value::Null, 409, "own-key"),
        ("DELETE keys/%00", Value::Null, 404, "not-found"),
        ("POST plan-checks", json!({"plan": "{}"}), 422, "invalid"),
        ("POST schedule-templates", json!({"programme": {}, "time_zone": "Asia/Seol"}), 422, "invalid"),
        ("POST schedule-checks", json!({"schedule": "{}"}), 422, "invalid"),
        ("POST rehearsals", json!({"opening": []}), 422, "invalid"),
        ("POST rehearsals", json!({"opening": draft_opening("A"), "visitors": 5_001}), 422, "invalid"),
        ("POST rehearsals", json!({"opening": draft_opening("A"), "seconds": 0}), 422, "invalid"),
    ] {
        let response_body = send_expecting(status, &usher, OPERATOR_KEY, route, &body).await;
        assert_eq!(response_body["type"], format!("urn:usher:problem:{problem}"));
    }
}
