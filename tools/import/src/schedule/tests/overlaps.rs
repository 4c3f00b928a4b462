//! Tests of the overlaps that a preview reports, and of the ends that decide them.

use super::corrections::{answered, showing};
use super::*;

fn with(mut showing: Value, fields: Value) -> Value {
    showing.as_object_mut().unwrap().extend(fields.as_object().unwrap().clone());
    showing
}

fn in_spring(other: Value) -> Value {
    json!([{"opening": "spring", "showings": [other]}])
}

#[test]
fn a_row_is_refused_if_another_opening_uses_its_venue_and_hall_at_that_time() {
    let check = |fields: Value| {
        let other =
            with(showing("other", "Opera", 9, "02 19:00"), json!({"hall": "Screen 1", "venue": "STAR"}));
        let draft = json!({"draft": true, "other_openings": in_spring(with(other, fields))});
        check("Film,Venue,Hall,Date,Start,End\nA,Star,1관,2027-03-02,19:30,21:30", &draft)
    };

    for same in [json!({}), json!({"ends_at": null})] {
        let refused = check(same);
        assert_eq!(outcome(&refused), ["2 OverlapWithOtherOpening"]);
        assert_eq!(*refused.faults[0].values, ["Opera", "2027-03-02 19:00", "spring"]);
        assert_eq!(offered(&refused), ["--keep star-hall-1-0302-1930"]);
    }
    for other in [
        json!({"venue": "Moon"}),
        json!({"venue": null}),
        json!({"hall": "Screen 2"}),
        json!({"cancelled": true}),
        json!({"ends_at": "2027-03-02T10:30:00Z"}),
        json!({"shares_hall": true}),
        json!({"sale_ended": true}),
    ] {
        assert_eq!(changes(&check(other)), ["New"]);
    }
}

#[test]
fn only_a_new_start_beside_another_openings_showing_needs_an_end() {
    let endless = |id, start| with(showing(id, id, 1, start), json!({"ends_at": null, "hall": "1"}));
    let mut opening = published(json!([]));
    opening["other_openings"] = in_spring(endless("Opera", "02 19:00"));
    let import = |rows, opening: &Value| answered(rows, json!({}), opening);

    let before = import("A,1,2027-03-02,17:00", &opening);
    assert_eq!(outcome(&before), ["2 UnknownEnd"]);
    assert_eq!(*before.faults[0].values, ["A", "2027-03-02 17:00", "Opera", "2027-03-02 19:00"]);
    assert_eq!(outcome(&import("A,1,2027-03-02,21:00,23:00", &opening)), ["2 UnknownEnd"]);

    let day = "A,1,2027-03-02,13:00\nB,1,2027-03-02,15:00\nC,1,2027-03-02,17:00,18:50\nA,2,2027-03-02,18:00";
    assert_eq!(changes(&import(day, &opening)), ["New"; 4]);

    opening["showings"] = json!([endless("A", "02 21:00")]);
    assert_eq!(changes(&import("A,1,2027-03-02,21:00", &opening)), ["Unchanged"]);
    assert_eq!(changes(&import("A,1,2027-03-02,21:00,23:00", &opening)), ["Changed ends_at"]);
}

#[test]
fn a_published_overlap_stays_changeable_but_a_new_one_or_a_drafts_is_refused() {
    let own = json!([showing("a", "A", 1, "02 19:00"), showing("b", "B", 1, "02 20:00")]);
    let mut with_other_opening = published(json!([own[0]]));
    with_other_opening["other_openings"] = in_spring(with(own[1].clone(), json!({"hall": "1"})));

    for (mut opening, cause) in
        [(published(own), "2 OverlapWithExisting"), (with_other_opening, "2 OverlapWithOtherOpening")]
    {
        let import = |row, opening: &Value| answered(row, json!({}), opening);
        assert_eq!(changes(&import("A,1,2027-03-02,19:10", &opening)), ["Changed starts_at ends_at"]);
        assert_eq!(outcome(&import("C,1,2027-03-02,21:30,23:00", &opening)), [cause]);

        opening["draft"] = true.into();
        assert_eq!(outcome(&import("A,1,2027-03-02,19:00", &opening)), [cause]);
    }
}

#[test]
fn a_showing_that_shares_its_hall_and_a_rehearsal_are_left_to_the_writer() {
    let premiere = showing("premiere", "A", 1, "02 19:00");
    let sharing = published(json!([with(premiere.clone(), json!({"shares_hall": true}))]));
    let rehearsal = with(published(json!([premiere])), json!({"rehearsal": true}));

    for opening in [sharing, rehearsal] {
        assert_eq!(changes(&answered("B,1,2027-03-02,19:30,21:30", json!({}), &opening)), ["New"]);
    }
}

#[test]
fn a_copy_that_overlaps_is_listed_as_the_writer_would_list_it() {
    let programme = published(json!([showing("premiere", "A", 1, "02 19:00")]));
    let copies = json!([showing("late", "B", 1, "02 20:00"), showing("elsewhere", "B", 2, "02 20:00")]);
    let changes =
        ProgrammeChanges { showings: serde_json::from_value(copies).unwrap(), ..Default::default() };

    let check = ProgrammeCheck::new(&serde_json::from_value(programme).unwrap(), changes, now()).unwrap();
    let overlaps = json!(check.overlaps);
    assert_eq!(overlaps.as_array().unwrap().len(), 1, "{overlaps}");
    assert_eq!(overlaps[0]["showing"], "late");
    assert_eq!(overlaps[0]["other"], json!({"showing": "premiere", "title": "A"}));
}

#[test]
fn a_row_without_an_end_gets_its_films_running_time_from_the_file_or_else_from_the_opening() {
    let opening = published(json!([showing("a", "A", 2, "01 19:00"), showing("b", "B", 2, "01 14:00")]));
    let file =
        "A (3D),1,2027-03-02,10:00\nB,1,2027-03-03,10:00\nB,1,2027-03-04,10:00,11:30\nC,1,2027-03-05,10:00";
    let lengths = Vec::from_iter(
        answered(file, json!({}), &opening)
            .showings
            .iter()
            .map(|line| line.showing.ends_at.map(|end| end.ms_since(line.showing.starts_at) / 60_000)),
    );
    assert_eq!(lengths, [Some(120), Some(90), Some(90), None]);

    let too_close = "A,1,2027-03-02,10:00\nC,1,2027-03-02,11:30";
    assert_eq!(outcome(&answered(too_close, json!({}), &opening)), ["3 Overlap"]);
}

#[test]
fn two_films_swap_their_slots_in_one_request_and_each_takes_its_running_time_along() {
    let short = with(showing("late", "Short", 1, "02 19:00"), json!({"ends_at": "2027-03-02T11:00:00Z"}));
    let opening = published(json!([showing("early", "Long", 1, "02 14:00"), short]));

    let check = answered(
        "Short,1,2027-03-02,14:00\nLong,1,2027-03-02,19:00",
        json!({"staff_changes": "overwrite"}),
        &opening,
    );
    assert_eq!(outcome(&check), ["Short plan-1 2027-03-02 05:00 +60", "Long plan-1 2027-03-02 10:00 +120"]);
    assert_eq!((check.requests.len(), sent(&check.requests).len()), (1, 2));
}

#[test]
fn a_later_start_with_the_same_end_sends_the_end_because_the_writer_would_move_it() {
    let opening = published(json!([showing("a", "A", 1, "02 19:00")]));
    let check = answered("A,1,2027-03-02,19:10,21:00", json!({}), &opening);
    let end = sent(&check.requests)[0]["ends_at"].as_str().map(|it| Timestamp::parse_rfc3339(it).unwrap());
    assert_eq!(end, check.showings[0].showing.ends_at);
}
