//! Draws a hall as text, for a terminal.

use std::collections::BTreeMap;
use std::fmt::Write as _;

use usher_events::plan::{Front, Plan, Row, SeatKind, Zone};
use usher_text::user_text::isolate;

use super::count_with_noun;
use super::drawing::{DrawnSeat, category_indexes, kind_name};

/// The widest row that is drawn with its gaps, in characters.
const MAX_ROW_CHARS: usize = 150;
/// The letter for a seat without a category, or whose category comes after the first 26.
const FALLBACK_SEAT_LETTER: char = 'o';
const BLOCKED_LETTER: char = 'x';
const NOT_YET_ON_SALE_LETTER: char = 't';

/// Draws the hall with one line per row, followed by a legend.
pub(super) fn draw(plan: &Plan) -> String {
    let mut text = format!("{}\n", isolate(&plan.seating.name));
    let mut legend = BTreeMap::new();
    for zone in &plan.seating.zones {
        let _ = writeln!(text, "\n{}", isolate(&zone.name));
        let unit = column_width(zone);
        let labels = zone.rows.iter().map(|row| isolate(&row.row_number).chars().count()).max().unwrap_or(0);
        for row in &zone.rows {
            let seats = draw_row(plan, zone, row, unit, &mut legend);
            let _ = writeln!(text, "  {:>labels$}  {seats}", isolate(&row.row_number));
        }
    }
    if let Some(front) = plan.front() {
        let _ = writeln!(text, "\nfront: {}", describe_front(front));
    }
    let _ = writeln!(text, "\n{}", count_with_noun(plan.seating.seats().count(), "seat", "seats"));
    for ((letter, meaning), seats) in legend {
        let _ = writeln!(text, "  {letter}  {seats:>6}  {}", isolate(&meaning));
    }
    text
}

fn describe_front(front: Front) -> &'static str {
    match front {
        Front::Top => "above the seats",
        Front::Bottom => "below the seats",
        Front::Left => "left of the seats",
        Front::Right => "right of the seats",
        Front::Middle => "among the seats",
    }
}

/// Returns the width of one character in the plan's units: the narrowest gap between neighbours, so that
/// aisles are visible.
fn column_width(zone: &Zone) -> f64 {
    let gaps = zone.rows.iter().flat_map(|row| {
        let xs: Vec<f64> = row.seats.iter().map(|seat| seat.position.x).collect();
        xs.windows(2).map(|pair| (pair[1] - pair[0]).abs()).collect::<Vec<_>>()
    });
    gaps.filter(|gap| *gap > f64::EPSILON).fold(f64::INFINITY, f64::min)
}

fn draw_row(
    plan: &Plan,
    zone: &Zone,
    row: &Row,
    unit: f64,
    legend: &mut BTreeMap<(char, String), usize>,
) -> String {
    let left = zone.rows.iter().flat_map(|row| row.seats.iter().map(|seat| row.position.x + seat.position.x));
    let left = left.fold(f64::INFINITY, f64::min);

    let mut seats: Vec<(f64, char)> = Vec::with_capacity(row.seats.len());
    for seat in &row.seats {
        let drawn = DrawnSeat::new(plan, zone, row, seat);
        let (letter, meaning) = seat_letter(plan, &drawn);
        *legend.entry((letter, meaning)).or_default() += 1;
        seats.push((row.position.x + seat.position.x - left, letter));
    }
    seats.sort_by(|a, b| a.0.total_cmp(&b.0));

    let in_place: String = seats.iter().fold(String::new(), |mut line, (x, letter)| {
        #[allow(
            clippy::cast_possible_truncation,
            clippy::cast_sign_loss,
            reason = "the value is clamped first"
        )]
        let column = (x / unit).round().clamp(0.0, 1e6) as usize;
        let gap = column.min(MAX_ROW_CHARS + 1).saturating_sub(line.chars().count());
        line.extend(std::iter::repeat_n(' ', gap));
        line.push(*letter);
        line
    });

    // Draw the seats without gaps if they all have the same position, or if the row would be too wide.
    let fits = in_place.chars().count() <= MAX_ROW_CHARS && unit.is_finite();
    if fits { in_place } else { seats.into_iter().map(|(_, letter)| letter).collect() }
}

fn seat_letter(plan: &Plan, drawn: &DrawnSeat<'_>) -> (char, String) {
    if drawn.blocked_reason.is_some() {
        return (BLOCKED_LETTER, "blocked".to_owned());
    }
    if let Some(at) = drawn.opens_at {
        return (NOT_YET_ON_SALE_LETTER, format!("sold from {at} on"));
    }
    match drawn.kind {
        Some(kind @ SeatKind::Wheelchair) => ('w', kind_name(kind).to_owned()),
        Some(kind @ SeatKind::Companion) => ('c', kind_name(kind).to_owned()),
        Some(kind @ SeatKind::RestrictedView) => ('r', kind_name(kind).to_owned()),
        Some(kind @ SeatKind::House) => ('h', kind_name(kind).to_owned()),
        None => {
            let at = category_indexes(plan).get(drawn.seat.category.as_str()).copied();
            let letter = at.and_then(|at| ('A'..='Z').nth(at)).unwrap_or(FALLBACK_SEAT_LETTER);
            let name = &drawn.seat.category;
            let name = if name.is_empty() { "no category" } else { name };
            // Seats of one category with different prices get separate legend entries.
            let price = drawn.price.map(|price| format!(", {price}"));
            (letter, format!("{name}{}", price.unwrap_or_default()))
        }
    }
}

#[cfg(test)]
mod tests {
    use super::super::tests::sample_plan;
    use super::*;

    #[test]
    fn draws_seats_at_their_positions_with_a_gap_for_the_aisle() {
        let drawn = draw(&sample_plan());
        let expected = "\
Hall 1 & 2

Floor
  A  wc AA
  B  xB Br

8 seats
  A       1  Prime, 27000 KRW
  A       1  Prime, 30000 KRW
  B       2  <Std>
  c       1  companion seat
  r       1  restricted view
  w       1  wheelchair place
  x       1  blocked
";
        assert_eq!(drawn, expected);
    }

    #[test]
    fn a_hall_without_positions_is_drawn_without_gaps() {
        let mut plan = sample_plan();
        plan.seating.zones[0].rows.iter_mut().flat_map(|row| &mut row.seats).for_each(|seat| {
            seat.position = Default::default();
        });
        assert!(draw(&plan).contains("  A  wcAA\n"), "{}", draw(&plan));
    }

    #[test]
    fn terminal_escape_codes_in_a_hall_name_are_removed() {
        let mut plan = sample_plan();
        plan.seating.name = "\u{1b}[2Jgone".to_owned();
        assert!(!draw(&plan).contains('\u{1b}'));
    }
}
