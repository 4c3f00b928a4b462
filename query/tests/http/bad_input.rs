//! Malformed input returns a problem that names the offending parameter.

use crate::fixtures::*;
use crate::requests::{OPERATOR_KEY, get};
use crate::test_app::{PREMIERE_PATH, TestApp};

#[tokio::test]
async fn malformed_parameter_returns_400_naming_the_parameter() {
    let world = TestApp::with_events(events_until_hold(ANN)).await;
    let (hold, booking) = (hold_id(1), booking_id(1));
    for (path, field) in [
        ("/v1/openings/Premiere".to_owned(), "opening"),
        ("/v1/openings/premiere!".to_owned(), "opening"),
        (format!("/v1/openings/{}", "x".repeat(65)), "opening"),
        ("/v1/openings/%FF".to_owned(), "opening"),
        ("/v1/openings/-/draw".to_owned(), "opening"),
        (format!("{PREMIERE_PATH}/tickets/1234"), "ticket"),
        (format!("{PREMIERE_PATH}/tickets/{}", ANN.to_string().replace('1', "A")), "ticket"),
        (format!("{PREMIERE_PATH}/tickets/{}/proof", "g".repeat(64)), "ticket"),
        (format!("{PREMIERE_PATH}/showings/Evening/seats"), "showing"),
        (format!("{PREMIERE_PATH}/plans/hall_1"), "plan"),
        (format!("{PREMIERE_PATH}/holds/1"), "hold"),
        (format!("{PREMIERE_PATH}/bookings/{}x", booking), "booking"),
        (format!("{PREMIERE_PATH}/showings/evening/seats?since=-1"), "since"),
        (format!("{PREMIERE_PATH}/showings/evening/seats?since=x"), "since"),
        (format!("{PREMIERE_PATH}/showings/evening/seats?since="), "since"),
        (format!("{PREMIERE_PATH}/showings/evening/seats?since=18446744073709551616"), "since"),
        (format!("{PREMIERE_PATH}/showings/evening/seats?sinse=1"), "sinse"),
        (format!("{PREMIERE_PATH}?after=yesterday"), "after"),
        (format!("{PREMIERE_PATH}?after="), "after"),
        (format!("{PREMIERE_PATH}?after=0.1_"), "after"),
        ("/v1/openings?after=01.1".to_owned(), "after"),
        ("/v1/openings?limit=-3".to_owned(), "limit"),
        ("/v1/openings?closed=maybe".to_owned(), "closed"),
        ("/v1/openings?cursor=%20".to_owned(), "cursor"),
        ("/v1/till?from=friday".to_owned(), "from"),
        ("/v1/till?to=2027-02-30".to_owned(), "to"),
        ("/v1/openings?page=2".to_owned(), "page"),
        (format!("{PREMIERE_PATH}?compact=2"), "compact"),
        (format!("{PREMIERE_PATH}/showings?compact=true"), "compact"),
        (format!("{PREMIERE_PATH}?since=1"), "since"),
        (format!("{PREMIERE_PATH}/tickets/{ANN}?now=1"), "now"),
        (format!("{PREMIERE_PATH}/tickets/{ANN}/proof?after=x"), "after"),
        (format!("{PREMIERE_PATH}/tickets/{ANN}/history?after=x"), "after"),
        (format!("{PREMIERE_PATH}/tickets/{ANN}0/history"), "ticket"),
        (format!("{PREMIERE_PATH}/draw?after=1"), "after"),
        (format!("{PREMIERE_PATH}/draw/cohort?after=1.-1"), "after"),
        (format!("{PREMIERE_PATH}/plans/hall-1?after=%20"), "after"),
        (format!("{PREMIERE_PATH}/holds/{hold}?after=1.1.1"), "after"),
        (format!("{PREMIERE_PATH}/bookings/{booking}?sort=asc"), "sort"),
        (format!("{PREMIERE_PATH}/bookings?sort=asc"), "sort"),
        (format!("{PREMIERE_PATH}/bookings?state=paid"), "state"),
        (format!("{PREMIERE_PATH}/bookings?format=xml"), "format"),
        (format!("{PREMIERE_PATH}/bookings?cursor=1"), "cursor"),
        (format!("{PREMIERE_PATH}/bookings?showing=Evening!"), "showing"),
        (format!("{PREMIERE_PATH}/bookings?reference=4K9-MQA5"), "reference"),
        (format!("{PREMIERE_PATH}/bookings?checked_in=thrice"), "checked_in"),
        (format!("{PREMIERE_PATH}/bookings?payment_reference=%00"), "payment_reference"),
        (format!("{PREMIERE_PATH}/bookings?decimal=;"), "decimal"),
        (format!("{PREMIERE_PATH}/refunds?state=booked"), "state"),
        (format!("{PREMIERE_PATH}/refunds?cursor=1.1"), "cursor"),
        (format!("{PREMIERE_PATH}/refunds/12"), "refund"),
        (format!("{PREMIERE_PATH}/refunds?changed_after=start&cursor=x_1"), "cursor"),
        (format!("{PREMIERE_PATH}/refunds?ticket=12"), "ticket"),
        (format!("{PREMIERE_PATH}/holds?seat=%00"), "seat"),
        (format!("{PREMIERE_PATH}/holds?checked_in=yes"), "checked_in"),
        (format!("{PREMIERE_PATH}/visitors?reached=far"), "reached"),
        (format!("{PREMIERE_PATH}/visitors?limit=-1"), "limit"),
        (format!("{PREMIERE_PATH}/sales?showing=evening"), "showing"),
        (format!("{PREMIERE_PATH}/sales/venues?venue=star"), "venue"),
        (format!("{PREMIERE_PATH}/report?after=x"), "after"),
        (format!("{PREMIERE_PATH}/report?format=pdf"), "format"),
        (format!("{PREMIERE_PATH}/report?format=csv&by=week"), "by"),
        (format!("{PREMIERE_PATH}/showings/evening/seats/%00"), "seat"),
        ("/v1/openings?rehearsals=1".to_owned(), "rehearsals"),
        (format!("{PREMIERE_PATH}/updates?showing=Evening"), "showing"),
        (format!("{PREMIERE_PATH}/updates?compact="), "compact"),
        (format!("{PREMIERE_PATH}/updates?last_event_id=1"), "last_event_id"),
        (format!("{PREMIERE_PATH}/acts?after=x"), "after"),
        (format!("{PREMIERE_PATH}/views?all=1"), "all"),
        (format!("{PREMIERE_PATH}/flow?minutes=9"), "minutes"),
        (format!("{PREMIERE_PATH}/halls?venue=star"), "venue"),
        (format!("{PREMIERE_PATH}/policy?after=x"), "after"),
        (format!("{PREMIERE_PATH}/venues?region=Seoul"), "region"),
        ("/v1/venues?region=Seoul".to_owned(), "region"),
        ("/v1/onsales?venue=Seoul".to_owned(), "venue"),
        ("/v1/films?after=x".to_owned(), "after"),
        ("/v1/timetable?day=friday".to_owned(), "day"),
        ("/v1/timetable?cursor=x".to_owned(), "cursor"),
        ("/v1/showings?from=friday".to_owned(), "from"),
        ("/v1/overlaps?after=x".to_owned(), "after"),
        ("/v1/search?q=1&opening=Premiere".to_owned(), "opening"),
        ("/v1/console?all=1".to_owned(), "all"),
    ] {
        let problem = world.send(&get(&path).bearer(OPERATOR_KEY)).await.expect_problem(400, "malformed");
        assert_eq!(problem["field"], field, "{path}: {problem}");
    }
}

#[tokio::test]
async fn duplicate_parameter_returns_400() {
    let world = TestApp::with_events(events_until_hold(ANN)).await;
    for path in [
        format!("{PREMIERE_PATH}?after=0.1&after=0.2"),
        format!("{PREMIERE_PATH}/showings/evening/seats?since=1&since=1"),
    ] {
        let problem = world.send(&get(&path)).await.expect_problem(400, "malformed");
        assert!(problem["detail"].as_str().unwrap().contains("duplicate"), "{problem}");
    }
}

#[tokio::test]
async fn after_token_for_a_nonexistent_partition_is_ignored() {
    let world = TestApp::with_events(events_until_hold(ANN)).await;
    world.send(&get(format!("{PREMIERE_PATH}?after=4294967295.1"))).await.expect_status(200);
}
