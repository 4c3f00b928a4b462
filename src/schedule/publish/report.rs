//! Describes the openings of one command together. What many of them have in common is said once.

use std::collections::HashMap;
use std::fmt::Write as _;

use serde_json::Value;
use usher_events::calendar::local_time;
use usher_halls::short_list;

use super::PublishError;
use super::planning::{Change, Publication};
use crate::schedule::{CommandError, timestamp};

/// One mistake in the price table can give every venue a slightly different error.
const MAX_SHOWN_ERRORS: usize = 20;

/// One mistake, such as a missing time zone, is reported at another line for each venue.
fn without_line_numbers(text: &str) -> String {
    text.split("line ").map(|part| part.trim_start_matches(|c: char| c.is_ascii_digit())).collect()
}

/// Returns each distinct text, in order, with the labels that have it.
fn grouped<'a>(texts: impl IntoIterator<Item = (String, &'a str)>) -> Vec<(Vec<String>, &'a str)> {
    let mut indexes = HashMap::new();
    let mut groups = Vec::new();
    for (label, text) in texts {
        let at = *indexes.entry(without_line_numbers(text)).or_insert_with(|| {
            groups.push((Vec::new(), text));
            groups.len() - 1
        });
        groups[at].0.push(label);
    }
    groups
}

fn names(labels: Vec<String>) -> String {
    let count = if labels.len() > 1 { format!(" ({} in all)", labels.len()) } else { String::new() };
    short_list(labels.into_iter()) + &count
}

fn indented(text: &str) -> String {
    String::from_iter(text.lines().map(|line| format!("  {line}\n")))
}

/// Returns all values, or else one error that has the errors with their labels.
pub(super) fn all_or_errors<T>(
    results: impl IntoIterator<Item = (String, Result<T, CommandError>)>,
) -> Result<Vec<T>, PublishError> {
    let mut values = Vec::new();
    let mut errors = Vec::new();
    for (label, result) in results {
        match result {
            Ok(value) => values.push(value),
            Err(CommandError::Publish(error @ PublishError::Invalid(_))) => return Err(error),
            Err(error) => errors.push((label, error.to_string())),
        }
    }
    if errors.is_empty() {
        return Ok(values);
    }

    let mut groups = grouped(errors.iter().map(|(label, text)| (label.clone(), text.as_str())));
    let hidden = groups.split_off(groups.len().min(MAX_SHOWN_ERRORS));
    let mut text = String::from_iter(
        groups.into_iter().map(|(labels, it)| format!("{}:\n{}", names(labels), indented(it))),
    );
    if !hidden.is_empty() {
        let _ = writeln!(
            text,
            "These have errors too: {}",
            names(hidden.into_iter().flat_map(|it| it.0).collect())
        );
    }
    Err(PublishError::Invalid(indented(&text).trim_end().to_owned()))
}

/// Names every opening, because each needs somebody's attention.
pub(super) fn failures(failures: &[(String, String)]) -> String {
    let text =
        String::from_iter(failures.iter().map(|(label, cause)| format!("{label}:\n{}", indented(cause))));
    indented(&text).trim_end().to_owned()
}

fn sale_period(draft: &Value) -> Option<String> {
    let zone = draft["showings"][0]["time_zone"].as_str();
    let local = |field| Some(local_time(timestamp(&draft[field])?, zone).strftime("%F %R"));
    Some(format!("from {} to {} ({})", local("opens_at")?, local("closes_at")?, zone.unwrap_or("UTC")))
}

fn heading(publication: &Publication) -> String {
    let change = match (&publication.change, &publication.earlier) {
        (Change::New(draft), earlier) => format!(
            "new, {}on sale {}",
            earlier.as_ref().map(|id| format!("after `{id}`, ")).unwrap_or_default(),
            sale_period(draft).unwrap_or_default(),
        ),
        (Change::Import(_), _) => "changed".to_owned(),
        (Change::None, _) => "unchanged".to_owned(),
    };
    format!("Opening {}: {change}\n", publication.label())
}

/// Ends with the notes and warnings of all openings, so that the showings cannot hide them.
pub(super) fn preview(publications: &[Publication], file_notes: &[String]) -> String {
    let mut text = String::from_iter(publications.iter().map(|it| heading(it) + &indented(&it.preview)));
    text.extend(file_notes.iter().map(|note| format!("note: {note}\n")));

    let mut add = |kind: &str, texts: fn(&Publication) -> &[String]| {
        let all = publications
            .iter()
            .flat_map(|it| texts(it).iter().map(|text| (format!("`{}`", it.id), text.as_str())));
        text.extend(
            grouped(all).into_iter().map(|(labels, it)| format!("{kind}: {}: {it}\n", names(labels))),
        );
    };
    add("note", |it| &it.notes);
    add("warning", |it| &it.warnings);

    let count =
        |is_counted: fn(&Change) -> bool| publications.iter().filter(|it| is_counted(&it.change)).count();
    format!(
        "{text}Openings: {} new, {} changed, {} unchanged\n",
        count(|it| matches!(it, Change::New(_))),
        count(|it| matches!(it, Change::Import(_))),
        count(|it| matches!(it, Change::None)),
    )
}
