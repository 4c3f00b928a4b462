//! Finds cells that parse as seats but do not fit the other seats, such as subtotals or pillars.

use std::collections::{HashMap, HashSet};

use super::marks::{self, Marks, Meaning, WHEELCHAIR};
use super::{SeatEntry, parse_whole_number};
use crate::cause::Cause;
use crate::files::ImportError;
use crate::prices::heading::{is_in_word_list, words};

/// Minimum number of equal adjacent cells that count as a block of seats.
const MIN_BLOCK_SEATS: usize = 3;
const CATEGORY_WORDS: &str = "a b c d r s op vip vvip standard std regular normal economy premium prime gold silver \
    bronze recliner couple sofa box stalls circle balcony parkett loge rang 일반 지정 프리미엄 스탠다드 이코노미 프라임 커플 리클라이너";
/// The keys in `--plan-mark` with which the user says whether the last or first number in a grid's rows is a seat or
/// a seat count.
const LINE_ENDS: [&str; 2] = ["last-number", "first-number"];

/// Classifies a row name, so that `A` and `BB` have the same pattern, unlike `7`, `All` and `전체`.
fn name_pattern(name: &str) -> (bool, bool, bool) {
    let is_word = name.chars().filter(|c| !c.is_ascii_digit()).count() > if name.is_ascii() { 2 } else { 1 };
    (is_word, name.is_ascii(), name.contains(|c: char| c.is_ascii_digit()))
}

/// Finds lines that are probably totals, in any language: the only line of a row whose name is unlike the
/// other rows', or the only line of a section.
pub(super) fn suspected_totals(entries: &[SeatEntry]) -> impl Iterator<Item = ImportError> {
    let runs = || entries.chunk_by(|a, b| a.section == b.section && a.row == b.row);
    let rows = || runs().filter(|run| run.len() > 1).map(|run| &run[0]);
    let forms: HashSet<_> = rows().map(|entry| name_pattern(&entry.row)).collect();
    let mut sizes = HashMap::<&str, usize>::new();
    entries.iter().for_each(|entry| *sizes.entry(&entry.section).or_default() += 1);
    // No row name patterns are known if the list is sorted by seat number, because then no two lines of a row
    // are adjacent. Report nothing in that case.
    let is_misfit = move |entry: &&SeatEntry| {
        !forms.is_empty()
            && entry.number != "1"
            && (!forms.contains(&name_pattern(&entry.row)) || sizes.get(entry.section.as_str()) == Some(&1))
    };
    runs().filter(|run| run.len() == 1).map(|run| &run[0]).filter(is_misfit).map(|entry| {
        let name = format!("{} {}", entry.section, entry.row);
        ImportError::new(Cause::TotalOrSeat, &[&name.trim(), &entry.number]).at_line(entry.line)
    })
}

/// Finds numbers at either end of a grid's lines that may be seat counts instead of seats. Removes or keeps them
/// according to the user's answer, and returns questions if there is no answer yet.
pub(super) fn resolve_seat_counts(entries: &mut Vec<SeatEntry>, marks: &Marks) -> Vec<ImportError> {
    let mut questions = Vec::new();
    for (end, is_last) in LINE_ENDS.into_iter().zip([true, false]) {
        let lines = entries.chunk_by(|a, b| a.line == b.line);
        let lines: Vec<Vec<&SeatEntry>> = lines
            .map(|line| if is_last { line.iter().rev().collect() } else { line.iter().collect() })
            .collect();
        let is_column = is_last && is_separate_column(&lines);

        // If the counts have their own column, accept one that is too high by 1: a spreadsheet formula may have counted
        // the cell with the row's name too.
        let counts_others = |line: &&Vec<&SeatEntry>| {
            let own = parse_whole_number(&line[0].number).map(|own| own as usize);
            own == Some(line.len() - 1) || (is_column && own == Some(line.len()))
        };
        let is_everywhere = lines.iter().all(|line| counts_others(&line));
        let mut counts = lines.iter().filter(counts_others);

        match marks.answer(end) {
            Some(Meaning::Gap) => {
                let counts: HashMap<_, _> = counts.map(|line| (line[0].line, line[0].position)).collect();
                entries.retain(|entry| counts.get(&entry.line) != Some(&entry.position));
            }
            Some(_) => {}
            None => questions.extend(
                counts
                    .find(|line| {
                        (is_column && is_everywhere) || may_be_count(line, is_everywhere) == Some(true)
                    })
                    .map(|line| {
                        let candidates =
                            marks::candidates(end, |meaning| matches!(meaning, Meaning::Seat | Meaning::Gap));
                        let error = ImportError::new(Cause::CountOrSeat, &[&line[0].number, &line[0].row]);
                        error.with_candidates(candidates).at_line(line[0].line)
                    }),
            ),
        }
    }
    questions
}

/// Returns whether the rows' last cells form a separate column: they are aligned and follow a gap, although the rows
/// differ in length. Each of `lines` is in reverse order, with its last cell first.
fn is_separate_column(lines: &[Vec<&SeatEntry>]) -> bool {
    let place = |line: &Vec<&SeatEntry>| Some((line[0].position?.x, line.get(1)?.position?.x));
    let Some(places) = lines.iter().map(place).collect::<Option<Vec<_>>>() else { return false };
    places.iter().all(|(end, next)| *end == places[0].0 && end - next > 1.0)
        && places.iter().any(|(_, next)| *next != places[0].1)
}

/// Returns whether `seats[0]`, whose number equals the count of the row's other seats, may be a seat count instead of
/// a seat. `is_everywhere` means that every row has such a number at this end.
fn may_be_count(seats: &[&SeatEntry], is_everywhere: bool) -> Option<bool> {
    let numbers: Vec<u32> =
        seats.iter().map(|entry| parse_whole_number(&entry.number).unwrap_or(0)).collect();
    let own = numbers[0];
    let second = *numbers.get(1)?;
    let third = *numbers.get(2)?;
    let is_apart = (seats[0].position?.x - seats[1].position?.x).abs() > 1.0;
    let turns = (own < second) != (second < third);
    // In a mirrored row such as `5 3 1 2 4 6`, the number at one end (5) looks like a count of the other seats, but is
    // a real seat. Such a row has every number from 1 to its length.
    let is_complete = numbers.iter().collect::<HashSet<_>>().len() == numbers.len()
        && numbers.iter().all(|number| (1..=numbers.len()).contains(&(*number as usize)));
    Some(own.abs_diff(second) > 2 || ((is_apart || is_everywhere) && (turns || !is_complete)))
}

fn is_usual_category(word: &str) -> bool {
    words(word).iter().any(|part| is_in_word_list(part.trim_end_matches('석'), CATEGORY_WORDS))
}

/// Returns questions about words in a grid that may name an obstacle instead of a seat category.
///
/// A word counts as a category, and is not reported, if it:
/// - is in `stated`, the categories that cells name explicitly;
/// - is a common category name, and fills several adjacent seats or half a row; or
/// - fills a whole row, or most of the hall across several rows.
///
/// Adjacent seats alone are not enough, because an obstacle can be several seats wide.
pub(super) fn suspected_obstacles(
    entries: &[SeatEntry],
    stated: &HashSet<String>,
    marks: &Marks,
) -> Vec<ImportError> {
    let mut settled = stated.clone();
    let mut totals = HashMap::<String, (usize, usize)>::new();
    for line in entries.chunk_by(|a, b| a.line == b.line) {
        let mut sizes = HashMap::<String, usize>::new();
        for run in line.chunk_by(|a, b| a.category == b.category) {
            let word = run[0].category.to_lowercase();
            let size = sizes.entry(word.clone()).or_default();
            *size += run.len();
            let is_block = run.len() >= MIN_BLOCK_SEATS || (*size > 1 && 2 * *size >= line.len());
            if *size == line.len() || (is_block && is_usual_category(&word)) {
                settled.insert(word);
            }
        }
        for (word, size) in sizes {
            let (seats, rows) = totals.entry(word).or_default();
            (*seats, *rows) = (*seats + size, *rows + 1);
        }
    }

    let widespread = totals
        .into_iter()
        .filter(|(_, (seats, rows))| *rows > 1 && *seats > *rows && 2 * seats > entries.len());
    settled.extend(widespread.map(|(word, _)| word));

    // Each word is reported once.
    let is_new = |entry: &&SeatEntry| {
        !entry.category.is_empty()
            && settled.insert(entry.category.to_lowercase())
            && marks.meanings(&entry.category).is_none()
    };
    let to_error = |entry: &SeatEntry| {
        let explicit = format!("{}:{}", entry.category, entry.number);
        let possible =
            |meaning| matches!(meaning, Meaning::Category | Meaning::Gap | Meaning::Blocked | WHEELCHAIR);
        let error = ImportError::new(Cause::ObstacleOrSeat, &[&entry.category, &explicit]);
        error.with_candidates(marks::candidates(&entry.category, possible)).at_line(entry.line)
    };

    entries.iter().filter(is_new).map(to_error).collect()
}
