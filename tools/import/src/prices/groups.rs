//! Splits a price table by its `Venue` and `Hall` columns. The rows of each group are then read as a table of their own,
//! so that a hall never gets a price that was written for another.

use std::collections::{BTreeMap, BTreeSet};
use std::fmt;

use serde::{Deserialize, Serialize};
use usher_events::halls::hall_key;
use usher_events::plan::{Category, Plan};
use usher_events::venues::name_key;
use usher_halls::Room;

use super::backslash::Backslash;
use super::heading::{ColumnRole, heading_role, is_in_word_list};
use super::reader::PriceReader;
use super::seats::SeatIndex;
use super::{
    ParsedPrices, PlanNames, PriceHints, PriceTarget, TableMapping, amount, answers, bands, normalize_name,
    plan_currencies,
};
use crate::cause::Cause;
use crate::encoding::LegacyEncoding;
use crate::files::{ImportError, MappingField};
use crate::sheet::{self, Row, SAMPLE_ROWS, Sheet};

const MAX_COLUMNS: usize = 100;
const VENUE_HEADINGS: &str = "venue venuename cinema cinemaname theatre theater site branch kino 극장 극장명 영화관 영화관명 지점 지점명 공연장";
const HALL_HEADINGS: &str =
    "hall hallname hallno screen screenname screenno auditorium saal 상영관 상영관명 관 관명 스크린 홀";
const ANY_PLACE_WORDS: &str = "all any 전체 공통";

/// The rows of a price table that name one venue and hall. The general rows name neither.
#[derive(Debug, Clone, Default, PartialEq, Eq, PartialOrd, Ord, Serialize, Deserialize, utoipa::ToSchema)]
#[serde(deny_unknown_fields)]
pub(crate) struct PriceGroup {
    #[serde(skip_serializing_if = "Option::is_none")]
    pub(crate) venue: Option<String>,
    #[serde(skip_serializing_if = "Option::is_none")]
    #[schema(example = "IMAX")]
    pub(crate) hall: Option<String>,
}

impl PriceGroup {
    /// Returns the normalised names, each empty for any.
    pub(crate) fn key(&self) -> Room {
        (
            self.venue.as_deref().map(name_key).unwrap_or_default(),
            self.hall.as_deref().map(hall_key).unwrap_or_default(),
        )
    }
}

impl fmt::Display for PriceGroup {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        f.write_str(&Vec::from_iter(self.venue.iter().chain(&self.hall).map(String::as_str)).join(" · "))
    }
}

/// The names by which a price table may call a hall and its venue, each in the order of precedence.
#[derive(Debug, Clone, Default)]
pub struct PlaceNames {
    pub venue: Vec<String>,
    pub hall: Vec<String>,
}

impl PlaceNames {
    /// Returns the keys of the groups that apply, the most specific first.
    pub(crate) fn group_keys(&self) -> Vec<Room> {
        let keys = |names: &[String], key: fn(&str) -> String| {
            let named = names.iter().map(|name| key(name)).filter(|key| !key.is_empty());
            Vec::from_iter(named.chain([String::new()]))
        };
        let venues = keys(&self.venue, name_key);
        let halls = keys(&self.hall, hall_key);

        let mut groups = Vec::from_iter(
            halls.iter().flat_map(|hall| venues.iter().map(|venue| (venue.clone(), hall.clone()))),
        );
        groups.sort_by_key(|(venue, hall)| (hall.is_empty(), venue.is_empty()));
        groups
    }
}

/// A whole table, or one of its groups.
pub(super) enum TableSource<'a> {
    Whole(&'a Sheet),
    Group { separator: u8, rows: Vec<&'a Row> },
}

impl TableSource<'_> {
    /// Returns the size of the text, in bytes.
    pub(super) fn len(&self) -> usize {
        match self {
            Self::Whole(sheet) => sheet.len(),
            Self::Group { rows, .. } => rows.iter().map(|row| row.cells.as_slice().len()).sum(),
        }
    }

    /// Like [`Sheet::rows`].
    pub(super) fn rows(&self, fits: impl Fn(&Row) -> bool) -> Result<(u8, Vec<Row>), ImportError> {
        match self {
            Self::Whole(sheet) => sheet.rows(MAX_COLUMNS, fits),
            Self::Group { separator, rows } => {
                Ok((*separator, rows.iter().map(|row| without_cells(row, &[])).collect()))
            }
        }
    }
}

/// Empties the cells in `columns`. The others keep their numbers, which the user's answers refer to.
fn without_cells(row: &Row, columns: &[Option<usize>]) -> Row {
    let cells =
        row.cells.iter().enumerate().map(|(at, cell)| if columns.contains(&Some(at)) { "" } else { cell });
    Row::new(row.line, cells.collect(), row.format.clone())
}

struct Groups {
    separator: u8,
    /// The headings, titles and footnotes.
    shared: Vec<Row>,
    by_key: BTreeMap<Room, (PriceGroup, Vec<Row>)>,
}

impl Groups {
    /// Returns `None` for a table without such columns.
    fn find(sheet: &Sheet, mapping: &TableMapping) -> Option<Self> {
        let is_heading = |row: &Row| {
            let is_known = |cell| heading_role(cell) != ColumnRole::Unknown || bands::mentions_band(cell);
            place_columns(row, mapping) != [None; 2]
                && row.non_empty_cells().any(is_known)
                && !has_amount(row)
        };
        let (separator, rows) = sheet.rows(MAX_COLUMNS, is_heading).ok()?;
        let heading_at = rows.iter().take(SAMPLE_ROWS).position(is_heading)?;
        let heading = &rows[heading_at];
        let columns = place_columns(heading, mapping);
        let first_price = heading_at + rows[heading_at..].iter().position(has_amount)?;

        let mut groups = Self { separator, shared: Vec::new(), by_key: BTreeMap::new() };
        for (at, row) in rows.iter().enumerate() {
            if row.cells == heading.cells {
                groups.shared.push(without_cells(row, &columns));
            } else if at < first_price || row.non_empty_cells().count() == 1 {
                groups.shared.push(without_cells(row, &[]));
            } else {
                let [venue, hall] = columns.map(|column| place_name(row.spanning_cell(column?)));
                let group = PriceGroup { venue, hall };
                let (_, own) = groups.by_key.entry(group.key()).or_insert((group, Vec::new()));
                own.push(without_cells(row, &columns));
            }
        }
        Some(groups)
    }
}

fn has_amount(row: &Row) -> bool {
    row.non_empty_cells().count() > 1 && row.non_empty_cells().any(amount::is_amount)
}

fn place_name(cell: &str) -> Option<String> {
    let key = name_key(cell);
    (!key.is_empty() && !is_in_word_list(&key, ANY_PLACE_WORDS)).then(|| cell.to_owned())
}

/// Returns the columns of the venues and of the halls, unless the user has said that they are something else.
fn place_columns(heading: &Row, mapping: &TableMapping) -> [Option<usize>; 2] {
    let is_chosen = |at: usize| {
        let singles = mapping.name_column.iter().chain(&mapping.type_column);
        let mut chosen = singles.chain(&mapping.ignore_columns).chain(&mapping.band_columns);
        chosen.any(|it| it.parse() == Ok(at + 1) || normalize_name(it) == normalize_name(heading.cell(at)))
    };
    [VENUE_HEADINGS, HALL_HEADINGS].map(|known| {
        (0..heading.len()).find(|at| is_in_word_list(&name_key(heading.cell(*at)), known) && !is_chosen(*at))
    })
}

/// A price table that has been decoded and split once, for any number of halls.
pub(crate) struct PriceFile {
    sheet: Sheet,
    backslash: Backslash,
    groups: Option<Groups>,
}

impl PriceFile {
    pub(crate) fn open(bytes: &[u8], mapping: &TableMapping) -> Result<Self, ImportError> {
        let sheet =
            sheet::open(bytes, mapping.prices_sheet.as_deref(), MappingField::PricesSheet, mapping.decoding)?;
        let backslash = Backslash::in_sheet(&sheet, mapping.decoding);
        Ok(Self { groups: Groups::find(&sheet, mapping), backslash, sheet })
    }

    pub(crate) fn encoding(&self) -> Option<&LegacyEncoding> {
        self.sheet.encoding.as_ref()
    }

    /// Returns nothing for a table without `Venue` and `Hall` columns.
    pub(crate) fn groups(&self) -> impl Iterator<Item = (&Room, &PriceGroup)> {
        self.groups.iter().flat_map(|groups| &groups.by_key).map(|(key, (group, _))| (key, group))
    }

    /// Returns the most specific group that applies at `place`.
    pub(crate) fn group_for(&self, place: &PlaceNames) -> Option<PriceGroup> {
        let Some(groups) = &self.groups else { return Some(PriceGroup::default()) };
        place.group_keys().iter().find_map(|key| groups.by_key.get(key)).map(|(group, _)| group.clone())
    }

    /// Reads the rows of `group` for `plan`. A table that is shared with other venues may price categories that only
    /// those have.
    pub(crate) fn read(
        &self,
        group: &PriceGroup,
        plan: &Plan,
        hints: &PriceHints,
        mapping: &TableMapping,
        is_shared: bool,
    ) -> ParsedPrices {
        let parsed = self.parse(group, plan, hints, mapping);
        let unknown = parsed.errors.iter().filter(|error| error.cause == Cause::UnknownName);
        // A name with a number is more probably a mistyped seat.
        let names =
            unknown.filter_map(|error| error.values.first()).filter(|it| !it.contains(char::is_numeric));
        let foreign = BTreeMap::from_iter(names.map(|name| (normalize_name(name), name)));
        if foreign.is_empty() || !(is_shared || self.groups.is_some()) {
            return parsed;
        }

        let mut widened = plan.clone();
        let categories = foreign.values().map(|&name| Category { name: name.clone(), color: String::new() });
        widened.seating.categories.extend(categories);
        let wider = self.parse(group, &widened, hints, mapping);

        // A mistyped category either leaves one of the hall's without a standard price, or has none itself.
        let priced =
            BTreeSet::from_iter(wider.standard_lines.iter().filter_map(|at| match &wider.lines[*at].of {
                PriceTarget::Category(name) => Some(name),
                PriceTarget::Seat(_) => None,
            }));
        let own = plan.seating.seats().map(|seat| &seat.category);
        let is_complete = own.chain(foreign.into_values()).all(|name| priced.contains(name));
        if is_complete || !wider.errors.is_empty() { wider } else { parsed }
    }

    fn parse(
        &self,
        group: &PriceGroup,
        plan: &Plan,
        hints: &PriceHints,
        mapping: &TableMapping,
    ) -> ParsedPrices {
        let source = self.groups.as_ref().map_or(TableSource::Whole(&self.sheet), |groups| {
            let own = groups.by_key.get(&group.key()).into_iter().flat_map(|(_, rows)| rows);
            let mut rows = Vec::from_iter(groups.shared.iter().chain(own));
            rows.sort_by_key(|row| row.line);
            TableSource::Group { separator: groups.separator, rows }
        });
        let reader = PriceReader {
            plan_names: &PlanNames::from_plan(plan),
            seats: &SeatIndex::from_plan(plan),
            plan,
            hints,
            mapping,
            plan_currency: plan_currencies(plan).first().copied(),
            backslash: self.backslash,
        };

        let mut parsed = answers::read(reader, &source);
        let lacks_standard = |error: &mut ImportError| error.cause == Cause::WhichStandardBand;
        if *group != PriceGroup::default()
            && let Some(error) = parsed.errors.pop_if(lacks_standard)
        {
            let (_, bands) = error.split_candidates();
            parsed.errors.push(ImportError::new(Cause::NoStandardRows, &[group]).with_candidates(bands));
        }
        parsed
    }
}
