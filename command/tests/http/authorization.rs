//! Tests of authorisation, which runs before the body is read or a writer is involved.

use axum::http::Method;
use serde_json::{Value, json};

use crate::http::claims::{ClaimsFixture, claim_for, join_as};
use crate::http::fixtures::{CONCERT_PATH, confirm_hold, hold, join, schedule};
use crate::http::instance::Instance;
use crate::http::requests::{
    MERCHANT_KEY, OPERATOR_KEY, RESTRICTED_OPERATOR_KEY, TestRequest, post, put, test_id, visitor,
};

/// Builds a request for the route with no credentials and an invalid body.
fn anonymous_request(template: &str, method: &str) -> TestRequest {
    let path = template
        .replace("{opening}", "concert")
        .replace("{ticket}", &visitor('a').ticket)
        .replace("{refund}", "{booking}.0")
        .replace("{plan}", "hall-9")
        .replace("{source}", "9f31c2aa0b8e4c9f")
        .replace("{showing}", "late");
    let path =
        ["{admission}", "{hold}", "{extension}", "{payment}", "{booking}", "{new_booking}", "{check_in}"]
            .iter()
            .fold(path, |path, name| path.replace(name, &test_id(1).to_string()));
    let method = Method::from_bytes(method.to_uppercase().as_bytes()).unwrap();
    TestRequest { method, ..put(path).raw_json("no JSON at all") }
}

/// Returns the roles that a route accepts, according to its OpenAPI operation.
fn accepted_roles(operation: &Value) -> Vec<&str> {
    let requirements = operation["security"].as_array().map(Vec::as_slice).unwrap_or_default();
    requirements.iter().map(|requirement| requirement["bearer"][0].as_str().unwrap()).collect()
}

#[tokio::test]
async fn only_the_expected_public_routes_need_no_credentials() {
    let instance = Instance::new().await;
    let routes = instance.api_spec.operations();
    let open = routes.iter().filter(|(_, _, operation)| accepted_roles(operation).is_empty());
    let open: Vec<_> = open.map(|(path, method, _)| (*path, *method)).collect();
    let expected = [
        ("/.well-known/jwks.json", "get"),
        ("/.well-known/usher-receipts.json", "get"),
        ("/v1/heartbeats", "post"),
        ("/v1/openings/{opening}/codes", "post"),
        // The claim in its body is the credential.
        ("/v1/openings/{opening}/member-tickets", "post"),
        ("/v1/openings/{opening}/tickets/{ticket}", "put"),
    ];
    assert_eq!(open, expected);
}

#[tokio::test]
async fn missing_or_unknown_credentials_get_401_on_every_protected_route() {
    let instance = Instance::new().await;
    instance.open().await;
    for (template, method, operation) in instance.api_spec.operations() {
        if accepted_roles(operation).is_empty() {
            continue;
        }
        let call = anonymous_request(template, method);
        let response = instance.send_expecting_refusal(call.clone()).await;
        assert_eq!(response.headers["www-authenticate"], "Bearer");
        response.expect_problem(401, "unauthorized");
        for credential in ["a-key-that-nobody-has-been-given-yet", "short"] {
            instance
                .send_expecting_refusal(call.clone().bearer(credential))
                .await
                .expect_problem(401, "unauthorized");
        }
        let basic = call.header("authorization", "Basic b3BlcmF0b3I6a2V5");
        instance.send_expecting_refusal(basic).await.expect_problem(401, "unauthorized");
    }
}

#[tokio::test]
async fn credentials_for_another_role_or_opening_get_403_on_every_route() {
    let instance = Instance::new().await;
    instance.open().await;
    let visitor = visitor('a').secret;
    for (template, method, operation) in instance.api_spec.operations() {
        let roles = accepted_roles(operation);
        if roles.is_empty() {
            continue;
        }
        for (role, credential) in
            [("operator", OPERATOR_KEY), ("merchant", MERCHANT_KEY), ("visitor", &visitor)]
        {
            if !roles.contains(&role) {
                let call = anonymous_request(template, method).bearer(credential);
                instance.send_expecting_refusal(call).await.expect_problem(403, "forbidden");
            }
        }
        if roles.contains(&"operator") {
            let call = anonymous_request(template, method).bearer(RESTRICTED_OPERATOR_KEY);
            instance.send_expecting_refusal(call).await.expect_problem(403, "forbidden");
        }
    }
}

#[tokio::test]
async fn a_visitors_secret_is_valid_only_for_its_own_ticket() {
    let instance = Instance::new().await;
    let [a, b] = instance.open_and_enter(['a', 'b']).await;
    for (template, method, operation) in instance.api_spec.operations() {
        if template.contains("{ticket}") && !accepted_roles(operation).is_empty() {
            let call = anonymous_request(template, method).bearer(&b.secret);
            instance.send_expecting_refusal(call).await.expect_problem(403, "forbidden");
        }
    }
    instance.send(&hold(1, &a, &["G7"])).await.expect_status(201);
}

#[tokio::test]
async fn a_prefix_scoped_operator_manages_only_matching_openings() {
    let instance = Instance::new().await;
    let body = crate::http::fixtures::opening(3_600);
    instance
        .send_expecting_refusal(schedule(&body).bearer(RESTRICTED_OPERATOR_KEY))
        .await
        .expect_problem(403, "forbidden");
    instance
        .send(&put("/v1/openings/play-1").bearer(RESTRICTED_OPERATOR_KEY).json(&body))
        .await
        .expect_status(201);
}

#[tokio::test]
async fn credentials_in_the_url_are_ignored() {
    let instance = Instance::new().await;
    instance.open().await;
    let secret = visitor('a').secret;
    let call = put(format!(
        "{CONCERT_PATH}/tickets/{}/entry?secret={secret}&key={OPERATOR_KEY}",
        visitor('a').ticket
    ));
    instance.send_expecting_refusal(call).await.expect_problem(401, "unauthorized");
}

#[tokio::test]
async fn joining_needs_no_credentials_and_ignores_invalid_ones() {
    let instance = Instance::new().await;
    instance.open().await;
    instance.send(&join(&visitor('a')).bearer("short")).await.expect_status(201);
    instance.send(&join(&visitor('a'))).await.expect_status(200);
    instance
        .send_expecting_refusal(confirm_hold(1, 2, "p-1").bearer("short"))
        .await
        .expect_problem(401, "unauthorized");
}

#[tokio::test]
async fn only_a_claim_gives_member_tickets_and_it_authorises_no_protected_route() {
    let shop = ClaimsFixture::with_member_tickets().await;
    let instance = &shop.instance;
    instance.open().await;
    instance.send(&join_as('a', "kim")).await.expect_status(201);
    for credential in [OPERATOR_KEY, MERCHANT_KEY, &visitor('a').secret] {
        let call = post(format!("{CONCERT_PATH}/member-tickets")).json(&json!({"claim": credential}));
        instance.send(&call.bearer(credential)).await.expect_problem(403, "claim-refused");
    }
    for (template, method, operation) in instance.api_spec.operations() {
        if !accepted_roles(operation).is_empty() {
            let call = anonymous_request(template, method).bearer(&claim_for("kim"));
            assert_eq!(instance.send(&call).await.status, 401, "{method} {template}");
        }
    }
}
