//! Tests of `--region` in an import that takes its halls from an earlier opening.

use std::collections::BTreeSet;

use clap::Parser;

use super::drafts::{Arguments, earlier_opening};
use super::*;
use crate::schedule::opening::ImportContext;

/// Imports a showing in each of `halls`, given as `Venue/Hall`, and returns the preview.
fn import(draft: &mut Value, earlier: Option<&Value>, halls: &[&str], day: &str, region: &str) -> String {
    let folder = tempfile::tempdir().unwrap();
    let write = |name: &str, text: &str| {
        let file = folder.path().join(name);
        std::fs::write(&file, text).unwrap();
        file.display().to_string()
    };
    let rows = halls.iter().map(|hall| format!("Dune,{},{day},19:00,21:00\n", hall.replace('/', ",")));
    let schedule = write("week.csv", &format!("Film,Venue,Hall,Date,Start,End\n{}", String::from_iter(rows)));
    let layout = write("hall.csv", "Row,Seat\nA,1\n");
    let mut arguments = vec!["usher".to_owned(), schedule, "--time-zone=UTC".to_owned()];
    arguments.push(format!("--prices={}", write("prices.csv", "Category,Price (KRW)\nStandard,14000\n")));
    arguments.extend(halls.iter().map(|hall| format!("--hall={hall}={layout}")));
    let files = Arguments::parse_from(arguments).files;

    let context = ImportContext {
        earlier: earlier.map(earlier_opening),
        region: Some(region.to_owned()),
        ..ImportContext::default()
    };
    let content = OpeningContent::from_draft(&draft.to_string()).unwrap();
    let prepared = context.prepare(content, ImportTarget::Draft, &files, now()).unwrap();
    let planned = prepared.plan(Vec::new()).unwrap();
    assert_eq!(planned.warnings, [""; 0], "--strict must accept the import");

    let preview = planned.import.preview.clone();
    planned.import.apply_to_draft(draft).unwrap();
    preview
}

/// Returns the next week's venues with their regions, and the preview. Gangnam was in Seoul, and Haeundae in Busan.
fn next_week(halls: &[&str], region: &str) -> (Vec<String>, String) {
    let mut first = json!({});
    import(&mut first, None, &["Gangnam/Hall 1"], "2027-03-01", "Seoul");
    import(&mut first, None, &["Haeundae/Hall 1"], "2027-03-01", "Busan");

    let mut second = json!({});
    let preview = import(&mut second, Some(&first), halls, "2027-03-08", region);
    let showings = OpeningContent::from_draft(&second.to_string()).unwrap().showings.into_iter();
    let places =
        showings.map(|it| format!("{} in {}", it.venue.unwrap(), it.region.as_deref().unwrap_or("none")));
    (Vec::from_iter(BTreeSet::from_iter(places)), preview)
}

#[test]
fn a_file_with_one_venue_moves_it_to_the_stated_region() {
    let (places, _) = next_week(&["Gangnam/Hall 1", "Gangnam/Hall 2"], "Capital");
    assert_eq!(places, ["Gangnam in Capital"]);
}

#[test]
fn a_file_with_several_venues_replaces_no_region_and_says_so() {
    let (places, preview) = next_week(&["Gangnam/Hall 1", "Haeundae/Hall 1", "Aewol/Hall 1"], "Jeju");
    assert_eq!(places, ["Aewol in none", "Gangnam in Seoul", "Haeundae in Busan"]);
    assert!(preview.contains("--region does not move Gangnam, Haeundae,"), "{preview}");
}

#[test]
fn a_new_hall_stays_in_its_venues_region_if_the_file_has_several_venues() {
    let (places, _) = next_week(&["Gangnam/Hall 2", "Aewol/Hall 1"], "Jeju");
    assert_eq!(places, ["Aewol in none", "Gangnam in Seoul"]);
}
