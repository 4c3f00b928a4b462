//! Tests of how a schedule names bands and halls, and of the names that its errors offer.

use super::*;

fn showing_in_band(band: &str) -> ScheduleCheck {
    let mut opening = published(json!([]));
    opening["halls"][0]["bands"] =
        json!({"": won(1), "★": won(2), "★★": won(3), "~10시": won(4), "10시~": won(5), "Off-peak": won(6)});
    let file = format!("Film,Hall,Date,Start,Band\nA,1,2027-03-02,20:00,{band}");
    check_bytes(file.as_bytes(), &json!({"new_standard": true}), &opening)
}

#[test]
fn bands_that_differ_only_in_symbols_keep_their_own_prices() {
    let price = |band| showing_in_band(band).showings[0].showing.prices.category_prices["Standard"].amount;
    assert_eq!(["", "-", "★", "★★", "~10시", "10시~", "off peak"].map(price), [1, 1, 2, 3, 4, 5, 6]);
}

#[test]
fn a_name_that_fits_no_band_or_several_is_refused() {
    for band in ["★★★", "?", "10시"] {
        assert_eq!(outcome(&showing_in_band(band)), ["2 UnpricedBand"], "{band}");
    }
}

#[test]
fn the_halls_that_an_error_offers_work_in_a_file_without_venues() {
    let hall = |plan, name, venue| json!({"plan": plan, "name": name, "venue": venue});
    let halls = [hall("n1", "Hall 1", "North"), hall("s1", "Hall 1", "South"), hall("s2", "Hall 2", "South")];
    let opening = json!({"halls": halls});
    let in_hall = |hall: &str| check(&rows(&format!("A,{hall},2027-03-02,20:00")), &opening);
    let offered = &in_hall("Hall 9").faults[0].values[1];
    assert_eq!(offered, "Hall 2, n1, s1");
    assert!(offered.split(", ").all(|hall| in_hall(hall).faults.is_empty()));
}

#[test]
fn an_error_about_seats_without_a_price_names_their_categories() {
    let mut opening = published(json!([]));
    let categories = ["Prime", "Standard"];
    opening["halls"][1] = json!({
        "plan": "plan-2", "name": "2관", "categories": categories, "unpriced": categories, "bands": {"": won(9_000)},
    });
    assert_eq!(*check(&rows("A,2,2027-03-02,20:00"), &opening).faults[0].values, ["2관", "Prime"]);
}

#[test]
fn a_renamed_venue_and_hall_are_found_by_either_name_and_shown_by_the_new_one() {
    let opening = json!({"halls": [
        {"plan": "n1", "name": "Hall 1", "hall_name": "Dolby", "venue": "North", "venue_name": "Harbour"},
        {"plan": "s1", "name": "Hall 1", "venue": "South"},
    ]});
    let programme = serde_json::from_value(opening.clone()).unwrap();

    for place in ["Harbour,Dolby", "harbour,1", "North,Dolby", "North,Hall 1"] {
        let check = check(&format!("Film,Venue,Hall,Date,Start\nA,{place},2027-03-02,20:00"), &opening);
        let added = &sent(&check.requests)[0];
        assert_eq!([&added["plan"], &added["venue"]], ["n1", "North"], "{place}");

        let preview = preview::describe(&check, &programme, &[]);
        assert!(preview.contains("A · Harbour · Dolby"), "{preview}");
    }
    assert_eq!(outcome(&check(&rows("A,Dolby,2027-03-02,20:00"), &opening)), ["A n1 2027-03-02 11:00"]);

    let template = corrections::templates(&opening, TemplateLanguage::En).schedule;
    assert!(template.contains("Harbour,Dolby"), "{template}");
}

#[test]
fn a_title_adds_no_line_to_the_preview_and_a_hebrew_one_is_isolated() {
    let opening = published(json!([]));
    let rows = "\"A\u{202e}\u{2028}cancelled: B\",1,2027-03-02,10:00\nסרט 2,1,2027-03-02,20:00";

    let preview = corrections::described(&corrections::answered(rows, json!({}), &opening), &opening);

    assert!(!preview.contains(['\u{202e}', '\u{2028}']) && preview.contains(r"A\u202e"), "{preview}");
    assert!(preview.contains("20:00  \u{2068}סרט 2\u{2069} · "), "{preview}");
}
