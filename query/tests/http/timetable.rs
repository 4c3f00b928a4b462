//! The public timetable.

use serde_json::{Value, json};
use usher_events::event::*;
use usher_events::ids::Ticket;
use usher_events::plan::Showing;
use usher_events::policy::Policy;
use usher_events::time::Timestamp;

use crate::chain::{DAY_MINUTES, scheduled, showing_at};
use crate::fixtures::*;
use crate::listing::opening_closed;
use crate::requests::{OPERATOR_KEY, get};
use crate::staff::select_fields;
use crate::test_app::TestApp;

const NOON: i64 = 12 * 60;

/// A showing at noon in UTC, `day` days from now.
fn film_at(venue: &str, id: &str, title: &str, day: i64) -> Showing {
    let region = if venue == "Jeju" { "Islands" } else { "Seoul" };

    Showing {
        title: title.into(),
        region: Some(region.into()),
        ..showing_at(venue, id, day * DAY_MINUTES + NOON)
    }
}

fn date(day: i64) -> String {
    usher_events::calendar::business_day_at(film_at("", "a", "", day).starts_at, None).to_string()
}

async fn read(app: &TestApp, path: &str) -> Value {
    app.send(&get(path)).await.expect_status(200)
}

fn values<'a>(list: &'a Value, field: &str) -> Vec<&'a str> {
    list.as_array().unwrap().iter().map(|it| it.pointer(field).unwrap().as_str().unwrap()).collect()
}

/// Paper Moons plays in two weeks' openings at Gangnam, and at Jeju. A concert spans both venues.
async fn chain() -> TestApp {
    let app = TestApp::new();
    let in_korean = Showing {
        titles: [("ko".into(), "종이 달 (3D 자막)".into())].into(),
        ..film_at("Gangnam", "evening", "Paper Moons (3D)", 2)
    };
    let cancelled = Showing { cancelled: true, ..film_at("Gangnam", "off", "Cancelled", 2) };
    let concert = |venue, id| film_at(venue, id, "Concert (live)", 9);

    for (opening, event) in [
        ("gangnam-1", scheduled([in_korean, cancelled, film_at("Gangnam", "past", "Ended", -2)])),
        ("gangnam-2", scheduled([film_at("gang nam", "next", "PaperMoons (2D)", 8)])),
        ("jeju-1", scheduled([film_at("Jeju", "jeju", "Paper Moons", 3)])),
        ("national", scheduled([concert("Gangnam", "evening"), concert("Jeju", "south")])),
        ("rehearsal-1790000000", scheduled([film_at("Gangnam", "drill", "Rehearsed", 2)])),
    ] {
        app.apply_events(opening, [event]).await;
    }
    app.apply_events("closed", [scheduled([film_at("Gangnam", "shut", "Closed", 2)]), opening_closed()])
        .await;
    app
}

#[tokio::test]
async fn a_showing_whose_sale_has_ended_is_on_sale_nowhere() {
    let app = TestApp::new();
    let ended =
        Showing { sale_ended: true, shares_hall: true, ..film_at("Jeju", "evening", "Paper Moons", 2) };
    app.apply_events("week", [scheduled([ended])]).await;

    assert_eq!(read(&app, "/v1/films").await["films"], json!([]));
    assert_eq!(read(&app, "/v1/timetable").await["days"], json!([]));
    assert_eq!(read(&app, "/v1/openings/week/venues").await["venues"], json!([]));

    let status = read(&app, "/v1/openings/week").await;
    let showing = &status["showings"][0];
    assert_eq!([&status["ended"], &showing["sale_ended"], &showing["shares_hall"]], [true; 3]);

    let sales = crate::chain::read(&app, OPERATOR_KEY, "/v1/openings/week/sales/venues").await;
    assert_eq!(json!([sales["venues"][0]["seats_left"], sales["venues"][0]["ended"]]), json!([0, true]));
}

#[tokio::test]
async fn a_film_is_listed_once_for_all_its_formats_if_it_has_a_public_showing_to_come() {
    assert_eq!(
        read(&chain().await, "/v1/films").await["films"],
        json!([
            {
                "film": "concert(live)", "title": "Concert (live)", "showings": 2, "regions": ["Islands", "Seoul"],
                "first_day": date(9), "last_day": date(9),
            },
            {
                "film": "papermoons", "title": "Paper Moons", "titles": {"ko": "종이 달"}, "showings": 3,
                "regions": ["Islands", "Seoul"], "first_day": date(2), "last_day": date(8),
            },
        ])
    );
}

fn coded(id: &str, title: &str, code: &str) -> Showing {
    Showing { film_code: Some(code.into()), ..film_at("Jeju", id, title, 2) }
}

/// Paper Moons has a code and two titles, two films are called Hero, and another opening has both titles without codes.
async fn coded_films() -> TestApp {
    let rated = |rating: &str, showing| Showing { age_rating: Some(rating.into()), ..showing };
    let uncoded = |id, title| film_at("Seoul", id, title, 2);
    let jeju = [
        rated("15+", coded("moons-1", "Paper Moons (3D)", "A7")),
        rated("15+", coded("moons-2", "Paper Moons (3D)", "A7")),
        Showing { distributor: Some("Lumen".into()), ..rated("18+", coded("moons-ko", "종이 달", "A7")) },
        coded("hero-1", "Hero", "1"),
        coded("hero-2", "Hero", "2"),
    ];
    let seoul = [uncoded("moons", "PAPER MOONS"), uncoded("hero", "Hero"), uncoded("red", "Code: Red")];

    let app = TestApp::new();
    app.apply_events("jeju", [scheduled(jeju)]).await;
    app.apply_events("seoul", [scheduled(seoul)]).await;
    app
}

#[tokio::test]
async fn films_are_listed_by_code_and_a_showing_without_one_joins_the_only_coded_film_of_its_title() {
    let films = &read(&coded_films().await, "/v1/films").await["films"];

    assert_eq!(
        select_fields(films, &["film", "title", "film_code", "age_rating", "distributor", "showings"]),
        json!([
            ["code:1", "Hero", "1", null, null, 1],
            ["code:2", "Hero", "2", null, null, 1],
            ["code:A7", "Paper Moons", "A7", "15+", "Lumen", 4],
            ["code:red", "Code: Red", null, null, null, 1],
            ["hero", "Hero", null, null, null, 1],
        ])
    );
}

#[tokio::test]
async fn an_id_selects_one_film_and_a_title_selects_all_films_that_have_it() {
    let app = coded_films().await;
    let moons = ["moons-1", "moons-2", "moons-ko", "moons"];

    for (film, showings) in [
        ("code:A7", &moons[..]),
        ("papermoons", &moons),
        ("Paper%20Moons%20(2D)", &moons),
        ("code:2", &["hero-2"]),
        ("hero", &["hero"]),
        ("Hero", &["hero-1", "hero-2", "hero"]),
        ("Code:%20Red", &["red"]),
        ("code:9", &[]),
    ] {
        let found = read(&app, &format!("/v1/timetable?film={film}")).await;
        assert_eq!(values(&found["showings"], "/showing"), showings, "{film}");
    }

    let found = read(&app, "/v1/timetable?film=papermoons").await;
    assert_eq!(
        select_fields(&found["showings"], &["film", "age_rating"]),
        json!([["code:A7", "15+"], ["code:A7", "15+"], ["code:A7", "18+"], ["code:A7", null]])
    );
}

#[tokio::test]
async fn staff_find_the_other_showings_of_a_film_by_its_title_and_code() {
    let app = coded_films().await;

    for (query, showings) in [
        ("film=Paper%20Moons", &["moons-1", "moons-2", "moons-ko", "moons"][..]),
        ("film_code=A7", &["moons-1", "moons-2", "moons-ko", "moons"]),
        ("film=Hero&film_code=2", &["hero-2"]),
        ("film=Hero", &["hero-1", "hero-2", "hero"]),
        ("film=Code:%20Red&film_code=9", &["red"]),
    ] {
        let found = crate::chain::read(&app, OPERATOR_KEY, &format!("/v1/showings?{query}")).await;
        let openings = found["openings"].as_array().unwrap().iter();
        assert_eq!(
            Vec::from_iter(openings.flat_map(|it| values(&it["showings"], "/showing"))),
            showings,
            "{query}"
        );
    }
}

#[tokio::test]
async fn an_event_whose_showings_are_named_after_halls_is_one_film_with_the_openings_title() {
    let showings = [film_at("Jeju", "early", "Hall, 12:00", 2), film_at("Jeju", "late", "Hall, 20:00", 2)];
    let app = TestApp::with_events([scheduled(showings)]).await;

    let films = read(&app, "/v1/films").await["films"].take();
    assert_eq!(values(&films, "/title"), ["The premiere"]);

    let day = read(&app, &format!("/v1/timetable?film={}", values(&films, "/film")[0])).await;
    assert_eq!(values(&day["showings"], "/showing"), ["early", "late"]);
}

#[tokio::test]
async fn a_day_is_selected_by_venue_film_and_region_across_openings() {
    let app = chain().await;

    for (query, days, showings) in [
        ("venue=GANG-NAM".to_owned(), &[2, 8, 9][..], &["evening"][..]),
        (format!("venue=Gangnam&day={}", date(8)), &[2, 8, 9], &["next"]),
        (format!("venue=Gangnam&day={}", date(4)), &[2, 8, 9], &[]),
        ("film=papermoons&region=islands".to_owned(), &[3], &["jeju"]),
        ("film=Paper%20Moons%20(IMAX)".to_owned(), &[2, 3, 8], &["evening"]),
        (format!("day={}", date(9)), &[2, 3, 8, 9], &["evening", "south"]),
        ("venue=Nowhere".to_owned(), &[], &[]),
        ("film=%00".to_owned(), &[], &[]),
    ] {
        let found = read(&app, &format!("/v1/timetable?{query}")).await;
        assert_eq!(found["days"], json!(Vec::from_iter(days.iter().copied().map(date))), "{query}");
        assert_eq!(values(&found["showings"], "/showing"), showings, "{query}");
    }
}

#[tokio::test]
async fn a_showing_keeps_its_title_and_has_its_opening_and_seats_left() {
    let policy = Policy { wheelchair_until_s: Some(3_600), ..Policy::default() };
    let showings = vec![film_at("Jeju", "evening", "Paper Moons (3D)", 2)];
    let app =
        TestApp::with_events([OpeningScheduled { showings, policy, ..opening_scheduled() }.into()]).await;

    let before = read(&app, "/v1/timetable").await;
    let showing = &before["showings"][0];
    assert_eq!([&showing["title"], &showing["film"]], ["Paper Moons (3D)", "papermoons"]);
    assert_eq!([&showing["opening"], &before["openings"][0]["opening"]], ["premiere"; 2]);
    assert_eq!(before["openings"][0]["state"], "scheduled");
    assert_eq!([&showing["seats_left"], &showing["available"]], [7, 6]);

    let as_of = app.apply_events("premiere", [held(Ticket::HOUSE, hold_id(1), &["A2", "A3"])]).await;
    let showing = app.get_after("/v1/timetable", &as_of).await["showings"][0].take();
    assert_eq!([&showing["seats_left"], &showing["available"]], [5, 4]);
}

#[tokio::test]
async fn a_304_varies_by_encoding_like_the_response_that_it_confirms() {
    let app = TestApp::new();
    let showings: [_; 40] = std::array::from_fn(|n| film_at("Jeju", &format!("s{n}"), "Paper Moons", 2));
    app.apply_events("jeju-1", [scheduled(showings)]).await;

    let full = app.send(&get("/v1/timetable")).await;
    let confirmed = app.send(&get("/v1/timetable").header("if-none-match", full.header("etag"))).await;
    assert!(full.header("vary").contains("accept-encoding"));
    assert_eq!((confirmed.status, confirmed.header("vary")), (304, full.header("vary")));
}

#[tokio::test]
async fn a_booking_leaves_the_list_of_films_valid_but_a_new_showing_and_a_closed_sale_do_not() {
    let app = chain().await;
    let films_after = async |opening, event: Event| {
        let as_of = app.apply_events(opening, [event]).await;
        app.send(&get(format!("/v1/films?after={as_of}"))).await
    };
    let first = app.send(&get("/v1/films")).await;
    assert_eq!(
        first.header("cache-control"),
        "public, max-age=5, stale-while-revalidate=5, stale-if-error=0"
    );

    let held = films_after("gangnam-1", held(Ticket::HOUSE, hold_id(1), &["A2"])).await;
    assert_eq!(held.header("etag"), first.header("etag"));

    let added = json!({"at": at(300), "showing": film_at("Jeju", "new", "Zebra", 4)});
    let added = films_after("jeju-1", Event::ShowingAdded(serde_json::from_value(added).unwrap())).await;
    assert_eq!(values(&added.expect_status(200)["films"], "/film"), ["concert(live)", "papermoons", "zebra"]);

    let closed = films_after("national", opening_closed()).await;
    assert_eq!(values(&closed.expect_status(200)["films"], "/film"), ["papermoons", "zebra"]);
}

#[tokio::test]
async fn a_showing_says_whether_its_venue_has_several_halls_also_if_its_film_is_in_one() {
    let mut imax = hall();
    imax.seating.name = "IMAX".into();
    let in_imax = Showing { plan: "imax".parse().unwrap(), ..film_at("Gangnam", "large", "Dune (IMAX)", 2) };
    let mut opening = OpeningScheduled {
        showings: vec![
            in_imax.clone(),
            film_at("Gangnam", "small", "Harbour", 5),
            film_at("Jeju", "only", "Dune", 2),
        ],
        ..opening_scheduled()
    };
    opening.plans.insert(in_imax.plan, imax);
    let app = TestApp::with_events([opening.into()]).await;

    let showings = read(&app, "/v1/timetable?film=Dune").await["showings"].take();
    assert_eq!(values(&showings, "/showing"), ["large", "only"]);
    assert_eq!(
        [showings[0].get("several_halls"), showings[1].get("several_halls")],
        [Some(&json!(true)), None]
    );
}

#[tokio::test]
async fn long_lists_are_paginated_without_gaps_or_repeats() {
    let film =
        |index: usize| film_at(&format!("v{}", index % 7), &format!("s{index}"), &format!("F{index}"), 2);
    let app = TestApp::with_events([scheduled::<260>(std::array::from_fn(film))]).await;

    for (path, list, field, page_size) in
        [("/v1/films", "films", "/film", 200), ("/v1/timetable", "showings", "/showing", 250)]
    {
        let first = read(&app, path).await;
        let second = read(&app, &format!("{path}?cursor={}", first["next"].as_str().unwrap())).await;
        let mut all = [values(&first[list], field), values(&second[list], field)].concat();
        assert_eq!((first[list].as_array().unwrap().len(), all.len()), (page_size, 260));
        assert_eq!(second["next"], Value::Null);

        all.sort_unstable();
        all.dedup();
        assert_eq!(all.len(), 260);
    }
}

#[tokio::test]
async fn the_onsales_span_venues_or_have_none_and_the_nearest_with_showings_leads() {
    let app = chain().await;
    let soon = OpeningScheduled {
        opens_at: Timestamp::now().plus_s(600),
        showings: vec![film_at("Gangnam", "evening", "Tour", 20), film_at("Jeju", "south", "Tour", 21)],
        ..opening_scheduled()
    };
    let without_showings =
        OpeningScheduled { opens_at: Timestamp::now(), showings: vec![], ..opening_scheduled() };
    app.apply_events("site", [without_showings.into()]).await;
    let sells_out = held(Ticket::HOUSE, hold_id(1), &["A1", "A2", "A3", "A4", "B1", "B2", "B3"]);
    let as_of = app.apply_events("tour", [soon.into(), sells_out]).await;

    let onsales = app.get_after("/v1/onsales", &as_of).await["onsales"].take();
    assert_eq!(values(&onsales, "/status/opening"), ["tour", "national", "site"]);
    assert_eq!(
        onsales[0]["programme"],
        json!({"first_day": date(20), "last_day": date(21), "films": 1, "venues": 2})
    );
    assert_eq!(onsales[0]["sold_out_venues"], json!(["Gangnam"]));
    assert_eq!(onsales[2].get("programme"), None);
}

#[tokio::test]
async fn a_sale_at_one_venue_is_an_onsale_only_while_it_is_the_only_one() {
    let app = TestApp::new();

    for (opening, total) in [("week-1", 1), ("week-2", 0)] {
        let as_of = app.apply_events(opening, [scheduled([film_at("Jeju", "evening", "Film", 2)])]).await;
        assert_eq!(app.get_after("/v1/onsales", &as_of).await["total"], total);
    }
}
