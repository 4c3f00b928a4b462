//! Sends one of each command whose id the log stores, for [`super::retries`]. [`super::venues`] adds those of a venue's
//! key, and those with event metadata.
//!
//! A digest omits most optional fields while they have their default, so commands appear with and without them.

use serde_json::{Value, json};
use usher_testing::{ApiClient, OPERATOR_KEY, Visitor};
use uuid::Uuid;

use super::CLAIM_OF_ANN;
use super::retries::{CommandRecorder, RecordedCommands};
use super::staff::{call_api, hall, json_string, money_in_krw, send_opening_command};

pub(super) async fn record_scenario(at: impl Fn(&str) -> ApiClient) -> [RecordedCommands; 2] {
    [record_lobby(&at("retried-lobby")).await, record_sale(&at("retried-sale")).await]
}

/// Schedules an opening with every optional field, which a member joins.
async fn record_lobby(api: &ApiClient) -> RecordedCommands {
    let mut lobby = CommandRecorder::new(api);
    let opening = json!({
        "title": "Members", "titles": {"ko": "회원"}, "poster": "https://example.com/poster.png",
        "opens_at": "2100-01-01T20:00:00Z", "drains_at": "2100-01-02T19:00:00Z", "closes_at": "2100-01-02T20:00:00Z",
        "beacon": {"source": "drand-quicknet", "round": 803_239_012, "round_at": "2100-01-01T21:00:00Z"},
        "policy": {
            "capacity": 10, "admissions_per_minute": 60, "payment": "none", "join": "claim", "no_single_seat": true,
            "wheelchair_until_s": 3_600, "companion_with_wheelchair": true, "booking_names_seats": true,
            "sold_until_s": 600, "only_while_seats_last": true, "books_again": true, "cancel_until_s": 3_600,
            "max_payment_s": 86_400, "max_per_source": 10, "max_per_source_after_draw": 100, "return_within_s": 600,
            "waitlist_enter_within_s": 1_800, "rejoin": true,
            "phases": [{"starts_at": "2100-01-02T00:00:00Z", "join": "claim", "groups": ["fan-club"], "max_seats": 2}],
        },
        "plans": {"hall": hall(5)},
        "details": {"hall": {
            "kinds": {"S0": "wheelchair", "S1": "companion"}, "blocked": {"S2": "a pillar"},
            "opens_at": {"S3": "2100-01-02T00:00:00Z"}, "ticket_types": [{"name": "Adult"}],
            "category_prices": {"All": money_in_krw(12_000)}, "seat_prices": {"S4": money_in_krw(8_000)},
        }},
        "showings": [{
            "showing": "evening", "title": "Evening", "titles": {"ko": "저녁"}, "plan": "hall",
            "starts_at": "2100-03-01T20:00:00Z", "ends_at": "2100-03-01T22:00:00Z", "time_zone": "Asia/Seoul",
            "venue": "Busan", "region": "South", "external_id": "members-1",
            "prices": {"category_prices": {"All": money_in_krw(13_000)}},
        }],
    });

    lobby.send_as_operator("PUT ", opening).await;
    lobby.send(&format!("PUT /tickets/{}", Visitor::new().ticket), "", json!({"claim": CLAIM_OF_ANN})).await;
    lobby.finish()
}

/// Runs a sale from its scheduling to its close. A closed opening refuses most commands, so one that is not recognised
/// cannot pass for a harmless repetition.
async fn record_sale(api: &ApiClient) -> RecordedCommands {
    let mut sale = CommandRecorder::new(api);
    let shop = json!({"name": "merchant-3", "role": "merchant"});
    let shop = json_string(&call_api(api, "POST /v1/keys", OPERATOR_KEY, Some(shop)).await["key"]);

    build_programme(&mut sale).await;
    let (booking, buyer) = buy_through_the_shop(&mut sale, &shop).await;
    pass_the_door(&mut sale, booking, &buyer).await;
    change_a_house_booking(&mut sale).await;
    let admitted = admit_by_hand(&mut sale).await;
    cancel_for_a_visitor(&mut sale, &shop, &admitted).await;
    end_the_sale(&mut sale).await;

    sale.finish()
}

async fn build_programme(sale: &mut CommandRecorder<'_>) {
    let details = json!({
        "kinds": {"S0": "house"}, "category_prices": {"All": money_in_krw(12_000)},
        "ticket_types": [{"name": "Adult"}, {"name": "Youth", "category_prices": {"All": money_in_krw(9_000)}}],
    });
    let opening = json!({
        "title": "Retries", "opens_at": jiff::Timestamp::now().to_string(), "closes_at": "2100-01-02T20:00:00Z",
        "plans": {"hall": hall(18)}, "details": {"hall": details},
        "showings": [{"showing": "evening", "title": "Evening", "starts_at": "2100-04-01T20:00:00Z", "plan": "hall"}],
    });
    let announcement = json!({
        "title": "Retried", "titles": {"ko": "재시도"}, "poster": "https://example.com/poster.png",
        "drains_at": "2100-01-02T19:00:00Z",
    });
    let late = json!({"title": "Late", "starts_at": "2100-04-02T20:00:00Z", "plan": "hall"});
    let postponement = json!({
        "title": "Later", "titles": {"ko": "심야"}, "starts_at": "2100-04-03T20:00:00Z", "time_zone": "Asia/Seoul",
        "ends_at": "2100-04-03T22:00:00Z", "venue": "Daegu", "region": "South", "external_id": "late-1",
        "prices": {"category_prices": {"All": money_in_krw(14_000)}},
    });

    let batch = json!({
        "add": [{"showing": "extra", "title": "Extra", "starts_at": "2100-04-05T20:00:00Z", "plan": "hall", "shares_hall": true}],
        "change": [{"showing": "late", "title": "Latest", "shares_hall": true, "sale_ended": true}],
    });
    let facts = json!({
        "places": [{"plan": "larger", "venue": "Daegu", "region": "South", "time_zone": "Asia/Seoul"}],
        "out_of_service": [{"plan": "larger", "venue": "Daegu", "seats": ["S19"], "reason": "torn"}],
        "in_service": [{"plan": "larger", "venue": "Daegu", "seats": ["S18"], "unblock_plan": true}],
        "standard_prices": [{
            "plan": "larger", "venue": "Daegu", "from": "2100-04-01",
            "prices": {"category_prices": {"All": money_in_krw(15_000)}},
        }],
        "names": [{"venue": "Daegu", "name": "Daegu Station"}, {"venue": "Daegu", "hall": "Hall", "name": "Dolby"}],
    });

    for (route, body) in [
        ("PUT ", opening),
        ("PATCH ", announcement),
        ("PATCH ", json!({"poster": null, "drains_at": null, "closes_at": "2100-01-03T20:00:00Z"})),
        ("PATCH /policy", json!({"max_payment_s": 86_400, "cancel_until_s": 3_600})),
        ("PUT /plans/larger", json!({"seating": hall(20), "details": details})),
        ("PUT /showings/late", late),
        ("PATCH /showings/late", postponement),
        ("PATCH /showings/late", json!({"cancelled": true})),
        ("PATCH /showings", batch),
        ("PATCH /halls", facts),
        ("PATCH /showings/evening", json!({"plan": "larger", "only_if_unsold": true})),
        ("PATCH /showings/evening/seats", json!({"block": ["S1"], "reason": "a camera"})),
        ("PATCH /showings/evening/seats", json!({"free": ["S1"]})),
        ("PATCH /showings/evening/seats", json!({"free": ["S0"]})),
    ] {
        sale.send_as_operator(route, body).await;
    }
}

/// Books S1 and S2, and pays for them twice.
async fn buy_through_the_shop(sale: &mut CommandRecorder<'_>, shop: &str) -> (Uuid, Visitor) {
    let buyer = Visitor::new();
    let [hold, extension, card, transfer, booking, second_booking] = std::array::from_fn(|_| Uuid::new_v4());
    sale.send(&format!("PUT /tickets/{}", buyer.ticket), "", json!({})).await;
    buyer.enter(sale.api).await;

    for (route, body) in [
        (format!("PUT /holds/{hold}"), json!({"showing": "evening", "seats": ["S0"]})),
        (format!("PATCH /holds/{hold}"), json!({"seats": ["S1"]})),
        (
            format!("PATCH /holds/{hold}"),
            json!({"seats": ["S1", "S2"], "wheelchair": true, "ticket_types": {"S2": "Youth"}}),
        ),
        (format!("PUT /holds/{hold}/extensions/{extension}"), json!({})),
        (format!("PUT /holds/{hold}/payments/{card}"), json!({})),
    ] {
        sale.send(&route, &buyer.secret, body).await;
    }

    let pay_by = (jiff::Timestamp::now() + jiff::SignedDuration::from_hours(1)).to_string();
    let paid = json!({"S1": money_in_krw(10_000), "S2": money_in_krw(8_000)});
    for (route, body) in [
        (format!("PUT /holds/{hold}/payments/{transfer}"), json!({"pay_by": pay_by})),
        (
            format!("PUT /bookings/{booking}"),
            json!({"hold": hold, "payment_reference": "transfer", "seats": ["S1", "S2"], "paid": paid}),
        ),
        (format!("PUT /bookings/{second_booking}"), json!({"hold": hold, "payment_reference": "card"})),
    ] {
        sale.send(&route, shop, body).await;
    }

    (booking, buyer)
}

async fn pass_the_door(sale: &mut CommandRecorder<'_>, booking: Uuid, buyer: &Visitor) {
    let route = format!("POST /bookings/{booking}/code");
    let code = send_opening_command(sale.api, &route, &buyer.secret, Some(json!({}))).await["code"].take();
    let [mistaken, offline] = std::array::from_fn(|_| Uuid::new_v4());
    let scan = json!({
        "code": code, "showing": "evening", "door": "North", "seats": ["S1"], "at": jiff::Timestamp::now().to_string(),
    });

    for (route, body) in [
        (format!("PUT /check-ins/{mistaken}?unpaid=refuse"), json!({"code": code, "showing": "evening"})),
        (format!("DELETE /check-ins/{mistaken}"), Value::Null),
        (format!("PUT /check-ins/{offline}"), scan),
        (format!("DELETE /bookings/{booking}/code"), Value::Null),
    ] {
        sale.send_as_operator(&route, body).await;
    }
}

/// Books seats for the house, moves them, and cancels them in every way.
async fn change_a_house_booking(sale: &mut CommandRecorder<'_>) {
    let [hold, booking, best, best_of_a_kind] = std::array::from_fn(|_| Uuid::new_v4());
    let seats = json!({"showing": "evening", "seats": ["S3", "S4", "S5", "S6"], "wheelchair": true, "ticket_types": {"S3": "Youth"}});
    let of_a_kind =
        json!({"count": 2, "category": "All", "relax": "split", "ticket_types": ["Adult", "Youth"]});

    for (route, body) in [
        (format!("PUT /holds/{hold}"), seats),
        (format!("PUT /bookings/{booking}"), json!({"hold": hold, "payment_reference": "till"})),
        (format!("PATCH /bookings/{booking}"), json!({"seats": ["S3", "S4", "S5", "S7"]})),
        (format!("PATCH /bookings/{booking}"), json!({"seats": ["S3", "S4", "S5", "S6"], "block": "broken"})),
        (format!("DELETE /bookings/{booking}/seats/S6"), Value::Null),
        (format!("DELETE /bookings/{booking}/seats/S5?block=wet"), Value::Null),
        (format!("DELETE /bookings/{booking}?block=wet"), Value::Null),
        (format!("PUT /holds/{best}"), json!({"showing": "evening", "best": {"count": 1}})),
        (format!("DELETE /holds/{best}"), Value::Null),
        (format!("PUT /holds/{best_of_a_kind}"), json!({"showing": "evening", "best": of_a_kind})),
        (format!("DELETE /holds/{best_of_a_kind}"), Value::Null),
    ] {
        sale.send_as_operator(&route, body).await;
    }
}

/// Cancels one seat and then the rest under the visitor's rules, and then withdraws that right.
async fn cancel_for_a_visitor(sale: &mut CommandRecorder<'_>, shop: &str, visitor: &Visitor) {
    let [hold, booking] = std::array::from_fn(|_| Uuid::new_v4());
    visitor.enter(sale.api).await;
    visitor.hold(sale.api, hold, &["S8", "S9"]).await;

    for (route, body) in [
        (format!("PUT /bookings/{booking}"), json!({"hold": hold, "payment_reference": "returned"})),
        (format!("POST /bookings/{booking}/visitor-cancellation"), json!({"seat": "S9"})),
        (format!("POST /bookings/{booking}/visitor-cancellation"), json!({})),
    ] {
        sale.send(&route, shop, body).await;
    }
    sale.send_as_operator("PATCH /policy", json!({"cancel_until_s": null})).await;
}

/// Admits a new visitor during a pause.
async fn admit_by_hand(sale: &mut CommandRecorder<'_>) -> Visitor {
    let visitor = Visitor::new();

    sale.send_as_operator("POST /pause", json!({})).await;
    visitor.join(sale.api).await;
    sale.send_as_operator(&format!("PUT /admissions/{}", Uuid::new_v4()), json!({"count": 1})).await;
    sale.send_as_operator("POST /resume", json!({})).await;

    visitor
}

async fn end_the_sale(sale: &mut CommandRecorder<'_>) {
    // A draining opening closes by itself once it is empty.
    let straggler = Visitor::new();
    straggler.join(sale.api).await;
    straggler.enter(sale.api).await;

    for (route, body) in [
        ("PUT /message", json!({"message": "The sale is ending"})),
        ("PUT /gate/bypass", Value::Null),
        ("POST /drain", json!({})),
        ("POST /close", json!({})),
    ] {
        sale.send_as_operator(route, body).await;
    }

    // Otherwise a timer would end the visit.
    send_opening_command(sale.api, &format!("DELETE /tickets/{}", straggler.ticket), &straggler.secret, None)
        .await;
}
