//! Tests of what a draft's `halls` get from an import, and what they mean for its showings' prices.

use clap::Parser;

use super::*;
use crate::schedule::blocks::BlockChoice;
use crate::schedule::next_opening::EarlierOpening;
use crate::schedule::opening::ImportContext;

#[derive(Parser)]
pub(super) struct Arguments {
    #[command(flatten)]
    pub(super) files: ImportFiles,
}

pub(super) fn earlier_opening(draft: &Value) -> EarlierOpening {
    let content = || OpeningContent::from_draft(&draft.to_string()).unwrap();
    let halls = prepared_halls::PreparedHalls::draft(content(), now()).programme.halls;
    let stated = halls.into_iter().filter_map(|hall| hall.stated).collect();
    EarlierOpening { id: "first".to_owned(), content: content(), stated, blocked_seats: BlockChoice::Keep }
}

/// Imports a showing in Hall 1 on each of `days` of March, with a table that has `price`.
fn import(draft: &mut Value, earlier: Option<&Value>, days: &[u8], price: u64, purpose: &str) {
    let folder = tempfile::tempdir().unwrap();
    let write = |name: &str, text: &str| {
        let file = folder.path().join(name);
        std::fs::write(&file, text).unwrap();
        file.display().to_string()
    };
    let rows =
        String::from_iter(days.iter().map(|day| format!("Dune,Star,Hall 1,2027-03-{day:02},19:00,21:00\n")));
    let mut arguments = vec![
        "usher".to_owned(),
        write("week.csv", &format!("Film,Venue,Hall,Date,Start,End\n{rows}")),
        "--time-zone=UTC".to_owned(),
        format!("--prices={}", write("prices.csv", &format!("Category,Price (KRW)\nStandard,{price}\n"))),
        purpose.to_owned(),
    ];
    if earlier.is_none() {
        arguments.push(format!("--hall=Star/Hall 1={}", write("hall.csv", "Row,Seat\nA,1\nA,2\n")));
    }
    let files = Arguments::parse_from(arguments).files;

    let context = ImportContext { earlier: earlier.map(earlier_opening), ..ImportContext::default() };
    let content = OpeningContent::from_draft(&draft.to_string()).unwrap();
    let prepared = context.prepare(content, ImportTarget::Draft, &files, now()).unwrap();
    prepared.plan(Vec::new()).unwrap().import.apply_to_draft(draft).unwrap();
}

/// A draft with one showing on 1 March, at its plan's 14,000 won.
fn first_week() -> Value {
    let mut draft = json!({});
    import(&mut draft, None, &[1], 14_000, "--new-standard");
    draft
}

/// Each showing's own price. One without any gets the standard of its day from the writer.
fn own_prices(draft: &Value) -> Vec<Option<u64>> {
    let showings = draft["showings"].as_array().unwrap().iter();
    showings.map(|it| it["prices"]["category_prices"]["Standard"]["amount"].as_u64()).collect()
}

#[test]
fn a_new_standard_is_stated_once_and_the_drafts_other_showings_keep_their_prices() {
    let mut draft = first_week();
    import(&mut draft, None, &[2], 15_000, "--new-standard");
    import(&mut draft, None, &[3], 16_000, "--new-standard");
    import(&mut draft, None, &[4], 14_000, "--one-off-prices");

    let standard =
        json!({"plan": "star-hall-1", "venue": "Star", "prices": won(16_000), "from": "2026-12-31"});
    assert_eq!(draft["halls"], json!({"standard_prices": [standard]}));
    assert_eq!(own_prices(&draft), [14_000, 15_000, 16_000, 14_000].map(Some));
}

#[test]
fn the_next_opening_states_the_broken_seats_and_a_coming_rise_once() {
    let facts = json!({
        "out_of_service": [{"plan": "star-hall-1", "venue": "Star", "seats": ["A2"], "reason": "broken"}],
        "standard_prices": [{"plan": "star-hall-1", "venue": "Star", "prices": won(15_000), "from": "2027-03-10"}],
    });
    let mut first = first_week();
    first["halls"] = facts.clone();

    let mut next = json!({});
    for _ in 0..2 {
        import(&mut next, Some(&first), &[9, 10], 14_000, "--bands-only");
        assert_eq!(next["halls"], facts);
        assert_eq!(own_prices(&next), [None, Some(15_000)]);
        assert!(!next["details"].to_string().contains("broken"), "the plan must not block the seat");
    }
}

#[test]
fn a_rehearsal_and_a_shared_hall_survive_an_import() {
    let mut draft = first_week();
    draft["rehearsal"] = true.into();
    draft["showings"][0]["shares_hall"] = true.into();

    import(&mut draft, None, &[1, 2], 9_000, "--one-off-prices");
    assert_eq!(own_prices(&draft), [Some(9_000); 2]);
    assert_eq!(json!([draft["rehearsal"], draft["showings"][0]["shares_hall"]]), json!([true, true]));
}

#[test]
fn an_error_in_a_draft_has_its_path_line_and_column() {
    for (draft, expected) in [
        (
            "{\"halls\": null,\n\"showings\": [{\"showing\": 7}]}",
            "showings[0].showing: invalid type: integer `7`",
        ),
        ("{\"plans\": {\"a\":\n{\"size\": null}}}", "plans.a.size: invalid type: null"),
        ("{\"title\":\n[1,]}", "trailing comma"),
    ] {
        let message = OpeningContent::from_draft(draft).unwrap_err().to_string();
        assert!(message.contains(expected) && message.contains(" at line 2 column "), "{message}");
    }
    assert!(OpeningContent::from_draft("[]").unwrap_err().to_string().ends_with("this is not an object"));
}

#[test]
fn a_draft_is_refused_if_a_title_has_too_many_languages() {
    let with_languages = |count: usize| {
        let mut draft = first_week();
        draft["showings"][0]["titles"] =
            Value::from_iter((0..count).map(|nth| (format!("en-{nth}"), "Dune")));
        OpeningContent::from_draft(&draft.to_string())
    };
    assert!(with_languages(20).is_ok());
    let message = with_languages(21).unwrap_err().to_string();
    assert!(message.contains("showings[0].titles: 21 languages, but the limit is 20"), "{message}");
}

#[test]
fn a_draft_is_refused_if_a_plan_is_invalid() {
    let mut draft = first_week();
    draft["details"]["star-hall-1"]["blocked"] = json!({"Z9": "pillar"});
    let message = OpeningContent::from_draft(&draft.to_string()).unwrap_err().to_string();
    assert_eq!(message, "plan `star-hall-1`: details.blocked: no seat `Z9`");
}
