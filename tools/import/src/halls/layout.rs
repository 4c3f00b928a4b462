//! Groups seats into sections and rows, and gives them positions where the table has none.

use std::collections::{BTreeMap, BTreeSet, HashMap};

use usher_events::ids::SeatId;
use usher_events::plan::{Area, AreaText, Point, Row, Seat, Zone};

use super::{SeatEntry, order, parse_whole_number};

/// The distance between adjacent seats, in the plan's units.
const SEAT_PITCH: f64 = 30.0;
/// The margin around each section, in seat widths. It leaves room for the section's name.
const SECTION_MARGIN_SEATS: f64 = 5.0;
/// The width of the drawing relative to its height.
const ASPECT_RATIO: f64 = 1.3;

type SeatWithId<'a> = (&'a SeatEntry, &'a SeatId);

/// Groups seats by `key`, in order of first appearance.
pub(super) fn group_by<'a>(
    members: &[SeatWithId<'a>],
    key: fn(&SeatEntry) -> &str,
) -> Vec<Vec<SeatWithId<'a>>> {
    let mut groups = Vec::<Vec<_>>::new();
    let mut indices = HashMap::new();
    for member in members {
        let at = *indices.entry(key(member.0)).or_insert(groups.len());
        groups.resize_with(groups.len().max(at + 1), Vec::new);
        groups[at].push(*member);
    }
    groups
}

pub(super) fn build_zones(entries: &[SeatEntry], ids: &[SeatId]) -> Vec<Zone> {
    let members = Vec::from_iter(entries.iter().zip(ids));
    let mut zones =
        Vec::from_iter(group_by(&members, |entry| &entry.section).iter().map(|section| build_zone(section)));
    if entries.iter().any(|entry| entry.position.is_some()) {
        normalize_spacing(&mut zones);
    } else {
        zones.iter_mut().for_each(|zone| place_rows(&mut zone.rows));
        place_sections(&mut zones);
    }
    zones
}

fn build_zone(members: &[SeatWithId<'_>]) -> Zone {
    let seat = |(entry, id): &SeatWithId<'_>| Seat {
        seat_guid: (*id).clone(),
        seat_number: entry.number.clone(),
        position: entry.position.unwrap_or_default(),
        category: entry.category.clone(),
    };
    let row = |members: &Vec<SeatWithId<'_>>| Row {
        row_number: members[0].0.row.clone(),
        row_label: None,
        seat_label: None,
        position: Point::default(),
        seats: members.iter().map(seat).collect(),
    };
    let mut rows = Vec::from_iter(group_by(members, |entry| &entry.row).iter().map(row));
    // Sort only numeric or single-letter row names. Others keep the table's order, because `AA` may come
    // before `A` or after `Z`.
    if rows.iter().all(|row| parse_whole_number(&row.row_number).is_some()) {
        rows.sort_by_key(|row| parse_whole_number(&row.row_number));
    } else if rows.iter().all(|row| row.row_number.chars().count() == 1) {
        rows.sort_by_key(|row| row.row_number.to_uppercase());
    }
    Zone { name: members[0].0.section.clone(), position: Point::default(), rows, areas: Vec::new() }
}

/// Scales coordinates in any unit so that the median distance between seats is `SEAT_PITCH`.
fn normalize_spacing(zones: &mut [Zone]) {
    let mut gaps = Vec::new();
    for row in zones.iter_mut().flat_map(|zone| &mut zone.rows) {
        // Order a straight row by position, and any other row by seat number, which suits seats around a table.
        // `Plan::new` later reorders the rows that are not straight if another order is clearly better.
        row.seats.sort_by_key(|seat| parse_whole_number(&seat.seat_number));
        let is_straight = row.seats.array_windows().all(|[a, b]| a.position.y == b.position.y);
        if is_straight && !row.seats.iter().rev().is_sorted_by(|a, b| a.position.x <= b.position.x) {
            row.seats.sort_by(|a, b| a.position.x.total_cmp(&b.position.x));
        }
        let mut places = Vec::from_iter(row.seats.iter().map(|seat| seat.position));
        places.sort_by(|a, b| a.x.total_cmp(&b.x).then(a.y.total_cmp(&b.y)));
        gaps.extend(places.windows(2).map(|pair| (pair[0].x - pair[1].x).hypot(pair[0].y - pair[1].y)));
    }
    gaps.sort_by(f64::total_cmp);
    let factor = SEAT_PITCH / gaps.get(gaps.len().saturating_sub(1) / 2).map_or(1.0, |gap| gap.max(1e-9));
    let scaled = |value: f64| (value * factor * 10.0).round() / 10.0;
    for seat in zones.iter_mut().flat_map(|zone| &mut zone.rows).flat_map(|row| &mut row.seats) {
        seat.position = Point { x: scaled(seat.position.x), y: scaled(seat.position.y) };
    }
}

/// Returns the numbers by which to sort a row's seats. Returns `None` if a seat has no plain number, or if the table
/// already lists the seats from left to right, as in `5 3 1 2 4 6`.
fn sortable_numbers(row: &Row) -> Option<Vec<u32>> {
    let numbers: Vec<u32> =
        row.seats.iter().map(|seat| parse_whole_number(&seat.seat_number)).collect::<Option<_>>()?;
    (!order::is_physical(&numbers)).then_some(numbers)
}

/// Assigns a column to each seat number, with an aisle where numbers are skipped. A block may have only odd
/// or only even numbers.
fn columns_by_seat_number(numbers: &BTreeSet<u32>) -> BTreeMap<u32, f64> {
    let is_one_side =
        numbers.iter().all(|number| numbers.first().is_some_and(|first| first % 2 == number % 2));
    let step = if is_one_side { 2 } else { 1 };
    let mut last: Option<(u32, f64)> = None;
    let column = |number: &u32| {
        let column = last.map_or(0.0, |(before, at)| at + if number - before > step { 2.0 } else { 1.0 });
        *last.insert((*number, column))
    };
    numbers.iter().map(column).collect()
}

fn max_or_zero(values: impl Iterator<Item = f64>) -> f64 {
    values.fold(0.0, f64::max)
}

/// Positions rows so that equal seat numbers line up. Rows with their own ranges, such as 101 to 120, are
/// centred instead.
fn place_rows(rows: &mut [Row]) {
    let numbered = Vec::from_iter(rows.iter().map(sortable_numbers));
    let shared = columns_by_seat_number(&numbered.iter().flatten().flatten().copied().collect());
    let span = |numbers: &Vec<u32>| Some(shared[numbers.iter().max()?] - shared[numbers.iter().min()?]);
    let is_aligned = 1.5 * max_or_zero(numbered.iter().flatten().filter_map(span))
        >= max_or_zero(shared.values().copied());

    let of_row = |(row, numbers): (&Row, &Option<Vec<u32>>)| match numbers {
        Some(numbers) if is_aligned => Vec::from_iter(numbers.iter().map(|number| shared[number])),
        Some(numbers) => {
            let own = columns_by_seat_number(&numbers.iter().copied().collect());
            numbers.iter().map(|number| own[number]).collect()
        }
        None => order::columns_as_listed(&Vec::from_iter(
            row.seats.iter().map(|seat| parse_whole_number(&seat.seat_number)),
        )),
    };
    let places = Vec::from_iter(rows.iter().zip(&numbered).map(of_row));
    let width = max_or_zero(places.iter().flatten().copied());

    for (at, (row, places)) in rows.iter_mut().zip(places).enumerate() {
        let is_centred = !is_aligned || numbered[at].is_none();
        let indent = if is_centred { (width - max_or_zero(places.iter().copied())) / 2.0 } else { 0.0 };
        for (seat, column) in row.seats.iter_mut().zip(places) {
            seat.position.x = (indent + column) * SEAT_PITCH;
        }
        row.seats.sort_by(|a, b| a.position.x.total_cmp(&b.position.x));
        row.position.y = at as f64 * SEAT_PITCH;
    }
}

/// Arranges the sections in centred, wrapping lines, each below its name.
fn place_sections(zones: &mut [Zone]) {
    if zones.len() < 2 {
        return;
    }

    let inner =
        |zone: &Zone| max_or_zero(zone.rows.iter().flat_map(|row| &row.seats).map(|seat| seat.position.x));
    let width = |zone: &Zone| inner(zone) + SECTION_MARGIN_SEATS * SEAT_PITCH;
    let height = |zone: &Zone| (zone.rows.len() as f64 - 1.0 + SECTION_MARGIN_SEATS) * SEAT_PITCH;
    let area: f64 = zones.iter().map(|zone| width(zone) * height(zone)).sum();
    let full = (area * ASPECT_RATIO).sqrt().max(max_or_zero(zones.iter().map(width)));

    let mut rest = zones;
    let mut y = 0.0;
    while !rest.is_empty() {
        let ends = rest.iter().scan(0.0, |end, zone| {
            *end += width(zone);
            Some(*end)
        });
        let (line, others) = rest.split_at_mut(ends.take_while(|end| *end <= full).count().max(1));

        let mut x = (full - line.iter().map(width).sum::<f64>()) / 2.0;
        for zone in line.iter_mut() {
            zone.position = Point { x: x.round(), y };
            zone.areas.push(Area {
                shape: "text".to_owned(),
                position: Point { x: inner(zone) / 2.0, y: -1.5 * SEAT_PITCH },
                text: Some(AreaText {
                    text: zone.name.clone(),
                    size: Some(SEAT_PITCH),
                    ..AreaText::default()
                }),
                ..Area::default()
            });
            x += width(zone);
        }

        y += max_or_zero(line.iter().map(height));
        rest = others;
    }
}
