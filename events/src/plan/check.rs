//! Validation of seating plans.

use std::collections::HashSet;
use std::fmt::Arguments;
use std::io;

use super::{MAX_SEATS, Plan, Seat, SeatDetails, Seating};
use crate::ids::SeatId;
use crate::prices::Prices;
use crate::text;

/// The size limit of a plan's JSON is this base plus `MAX_BYTES_PER_SEAT` per seat. The base allows for
/// complex drawings. The total is twice what editors produce, and keeps a plan's cost proportional to its
/// seats.
const BASE_PLAN_BYTES: usize = 256 * 1024;
const MAX_BYTES_PER_SEAT: usize = 1_000;

/// The most errors that are listed for one plan. An error takes more memory than the text that causes it.
pub(super) const MAX_ERRORS: usize = 1_000;

/// A validation error in a plan, with its location.
#[derive(Debug, Clone, PartialEq, Eq, thiserror::Error)]
#[error("{path}: {problem}")]
pub struct PlanError {
    /// The path of the invalid field, e.g. `zones[0].rows[3].seats[2].seat_guid`.
    pub path: String,
    /// A description of the problem.
    pub problem: String,
}

impl PlanError {
    pub(crate) fn new(path: impl Into<String>, problem: impl Into<String>) -> Self {
        Self { path: text::shorten_path(&path.into()), problem: text::shorten_quotes(problem.into()) }
    }

    /// Prefixes the error's path with `path`.
    pub fn within(self, path: &str) -> Self {
        Self { path: text::shorten_path(&format!("{path}.{}", self.path)), ..self }
    }
}

impl Seating {
    fn seats_with_path(&self) -> impl Iterator<Item = (String, &Seat)> {
        self.zones.iter().enumerate().flat_map(|(z, zone)| {
            zone.rows.iter().enumerate().flat_map(move |(r, row)| {
                row.seats
                    .iter()
                    .enumerate()
                    .map(move |(s, seat)| (format!("zones[{z}].rows[{r}].seats[{s}]"), seat))
            })
        })
    }

    /// Finds names and labels that contain control characters.
    fn text_errors(&self) -> Vec<PlanError> {
        let mut errors = Vec::new();
        // Format a path only on error, because a plan can have many seats.
        let mut check = |text: &str, path: Arguments<'_>| {
            let problem = text::validation_error(text).filter(|_| errors.len() < MAX_ERRORS);
            errors.extend(problem.map(|problem| PlanError::new(path.to_string(), problem)));
        };
        check(&self.name, format_args!("name"));
        for (i, category) in self.categories.iter().enumerate() {
            check(&category.name, format_args!("categories[{i}].name"));
            check(&category.color, format_args!("categories[{i}].color"));
        }
        for (z, zone) in self.zones.iter().enumerate() {
            check(&zone.name, format_args!("zones[{z}].name"));
            for (r, row) in zone.rows.iter().enumerate() {
                check(&row.row_number, format_args!("zones[{z}].rows[{r}].row_number"));
                for (s, seat) in row.seats.iter().enumerate() {
                    check(&seat.seat_number, format_args!("zones[{z}].rows[{r}].seats[{s}].seat_number"));
                }
            }
        }
        errors
    }
}

impl Plan {
    /// Validates the plan and returns the first error. A plan needs at least one seat, unique seat ids, known
    /// categories and valid text, and its details may refer only to existing seats and categories.
    pub fn check(&self) -> Result<(), PlanError> {
        self.errors().next().map_or(Ok(()), Err)
    }

    /// The first 1,000 errors that [`Plan::check`] looks for, in plan order.
    pub fn errors(&self) -> impl Iterator<Item = PlanError> {
        let mut seats = HashSet::new();
        let mut categories = HashSet::new();
        let over_limit = self.seat_count_or_size_error();
        let category_errors: Vec<_> = self.category_errors(&mut categories).take(MAX_ERRORS).collect();
        // Skip the per-seat checks if the plan is empty or too large.
        let (text_errors, seat_errors): (Vec<_>, Vec<_>) = match over_limit {
            Some(_) => Default::default(),
            None => (
                self.seating.text_errors(),
                self.seat_errors(&mut seats, &categories).take(MAX_ERRORS).collect(),
            ),
        };
        let detail_errors =
            if over_limit.is_some() { Vec::new() } else { self.details.errors(&seats, &categories) };
        over_limit
            .into_iter()
            .chain(text_errors)
            .chain(category_errors)
            .chain(seat_errors)
            .chain(detail_errors)
            .take(MAX_ERRORS)
    }

    fn seat_count_or_size_error(&self) -> Option<PlanError> {
        match self.seating.seats().count() {
            0 => Some(PlanError::new("zones", "the plan has no seat")),
            count if count > MAX_SEATS => {
                let problem = format!("the plan has {count} seats, but the limit is {MAX_SEATS}");
                Some(PlanError::new("zones", problem))
            }
            count => self.size_error(BASE_PLAN_BYTES + count * MAX_BYTES_PER_SEAT),
        }
    }

    fn size_error(&self, most: usize) -> Option<PlanError> {
        let mut length = ByteCounter(0);
        let written = serde_json::to_writer(&mut length, self);
        let problem =
            || format!("the plan has {} bytes, but the limit for its number of seats is {most}", length.0);
        (written.is_err() || length.0 > most).then(|| PlanError::new(".", problem()))
    }

    fn category_errors<'a>(&'a self, known: &mut HashSet<&'a str>) -> impl Iterator<Item = PlanError> {
        self.seating.categories.iter().enumerate().filter_map(|(i, category)| {
            let path = format!("categories[{i}].name");
            let twice = || PlanError::new(path, format!("duplicate category `{}`", category.name));
            (!known.insert(category.name.as_str())).then(twice)
        })
    }

    fn seat_errors<'a>(
        &'a self,
        known: &mut HashSet<&'a str>,
        categories: &HashSet<&str>,
    ) -> impl Iterator<Item = PlanError> {
        self.seating.seats_with_path().flat_map(|(path, seat)| {
            let twice = (!known.insert(seat.seat_guid.as_str())).then(|| {
                let problem = format!("duplicate seat `{}`", seat.seat_guid);
                PlanError::new(format!("{path}.seat_guid"), problem)
            });
            let is_known = seat.category.is_empty() || categories.contains(seat.category.as_str());
            let stray = (!is_known).then(|| {
                let problem = format!("unknown category `{}`", seat.category);
                PlanError::new(format!("{path}.category"), problem)
            });
            twice.into_iter().chain(stray)
        })
    }
}

impl SeatDetails {
    fn errors(&self, seats: &HashSet<&str>, categories: &HashSet<&str>) -> Vec<PlanError> {
        let named = (self.kinds.keys().map(|seat| ("kinds", seat)))
            .chain(self.blocked.keys().map(|seat| ("blocked", seat)))
            .chain(self.opens_at.keys().map(|seat| ("opens_at", seat)));
        let stray = named.filter(|(_, seat)| !seats.contains(seat.as_str()));
        let stray = stray
            .map(|(field, seat)| PlanError::new(format!("details.{field}"), format!("no seat `{seat}`")));

        let never = self.opens_at.keys().filter(|seat| self.blocked.contains_key(*seat));
        let never = never.map(|seat| {
            PlanError::new("details.opens_at", format!("seat `{seat}` is blocked, and so never sold"))
        });
        let reasons = self.blocked.iter().filter_map(|(seat, reason)| {
            let problem = text::validation_error(reason)?;
            Some(PlanError::new(format!("details.blocked.{seat}"), problem))
        });
        let times = self.opens_at.iter().filter_map(|(seat, at)| {
            Some(PlanError::new(format!("details.opens_at.{seat}"), at.0.validation_error()?))
        });

        let has_seat = |seat: &SeatId| seats.contains(seat.as_str());
        let price_errors =
            self.prices().errors(&Prices::default(), has_seat, |name| categories.contains(name));
        let price_errors = price_errors.into_iter().map(|fault| fault.within("details"));
        stray.chain(never).chain(reasons).chain(times).chain(price_errors).take(MAX_ERRORS).collect()
    }
}

/// An `io::Write` sink that only counts bytes.
struct ByteCounter(usize);

impl io::Write for ByteCounter {
    fn write(&mut self, bytes: &[u8]) -> io::Result<usize> {
        self.0 += bytes.len();
        Ok(bytes.len())
    }

    fn flush(&mut self) -> io::Result<()> {
        Ok(())
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    fn plan_from_json(json: serde_json::Value) -> Plan {
        Plan { seating: serde_json::from_value(json).unwrap(), details: SeatDetails::default() }
    }

    fn seating_json(seats: serde_json::Value) -> serde_json::Value {
        serde_json::json!({
            "name": "Hall 1", "made_by": "an editor",
            "categories": [{"name": "Prime", "color": "#a00"}],
            "zones": [{"name": "Floor", "position": {"x": 0, "y": 0}, "zone_id": "floor",
                "rows": [{"row_number": "G", "position": {"x": 0, "y": 0}, "seats": seats}]}],
            "size": {"width": 10, "height": 10}
        })
    }

    #[test]
    fn a_sale_start_time_for_an_unknown_or_blocked_seat_is_rejected() {
        let mut plan =
            plan_from_json(seating_json(serde_json::json!([{"seat_guid": "G7", "category": "Prime"}])));
        plan.details = serde_json::from_value(serde_json::json!({
            "opens_at": {"G7": "2026-03-01T11:00:00Z", "G9": "2026-03-01T11:00:00Z"},
            "blocked": {"G7": "a pillar"}
        }))
        .unwrap();
        let errors: Vec<String> = plan.errors().map(|fault| fault.to_string()).collect();
        let expected =
            ["details.opens_at: no seat `G9`", "details.opens_at: seat `G7` is blocked, and so never sold"];
        assert_eq!(errors, expected);
        let wrong = serde_json::from_value::<SeatDetails>(serde_json::json!({"opens_at": {"G7": "soon"}}));
        assert!(wrong.unwrap_err().to_string().contains("RFC 3339"));
    }

    #[test]
    fn a_plan_with_unknown_extra_fields_loads() {
        let seats =
            serde_json::json!([{"seat_guid": "G7", "seat_number": "7", "category": "Prime", "radius": 3}]);
        assert_eq!(plan_from_json(seating_json(seats)).check(), Ok(()));
    }

    #[test]
    fn a_duplicate_seat_is_reported_with_its_path() {
        let seats = serde_json::json!([{"seat_guid": "G7"}, {"seat_guid": "G7"}]);
        let error = plan_from_json(seating_json(seats)).check().unwrap_err();
        assert_eq!(error.path, "zones[0].rows[0].seats[1].seat_guid");
        assert_eq!(error.problem, "duplicate seat `G7`");
    }

    #[test]
    fn an_oversized_plan_is_rejected_with_its_size_and_limit() {
        let seats = |count| (0..count).map(|i| serde_json::json!({"seat_guid": i.to_string()})).collect();
        assert_eq!(plan_from_json(seating_json(seats(MAX_SEATS))).check(), Ok(()));
        let error = plan_from_json(seating_json(seats(MAX_SEATS + 1))).check().unwrap_err();
        assert_eq!(error.to_string(), "zones: the plan has 100001 seats, but the limit is 100000");
        // The byte limit grows by a fixed amount per seat.
        let mut wordy = plan_from_json(seating_json(seats(2)));
        wordy.seating.name = "x".repeat(BASE_PLAN_BYTES + MAX_BYTES_PER_SEAT);
        assert_eq!(wordy.check(), Ok(()));
        wordy.seating.name = "x".repeat(BASE_PLAN_BYTES + 2 * MAX_BYTES_PER_SEAT);
        let error = wordy.check().unwrap_err();
        assert_eq!(error.path, ".");
        assert!(error.problem.ends_with("bytes, but the limit for its number of seats is 264144"), "{error}");
    }

    #[test]
    fn an_unknown_category_and_an_empty_hall_are_refused() {
        let unknown =
            plan_from_json(seating_json(serde_json::json!([{"seat_guid": "G7", "category": "Gold"}])));
        assert_eq!(unknown.check().unwrap_err().path, "zones[0].rows[0].seats[0].category");
        assert_eq!(plan_from_json(seating_json(serde_json::json!([]))).check().unwrap_err().path, "zones");
    }
}
