//! Writes an opening as a schedule and price tables. Importing them unedited changes nothing.

pub mod limits;

use std::collections::{BTreeMap, BTreeSet, HashMap, HashSet};

use jiff::civil::{Date, DateTime};
use serde::{Deserialize, Serialize};
use usher_events::calendar::business_day;
use usher_events::plan::{Money, Plan};
use usher_events::prices::{PriceBasis, Prices, TicketType};
use usher_events::time::Timestamp;
use usher_text::user_text::guard_formula;

use super::cells::MAX_HOUR;
use super::halls::{CURRENT_PRICES, venue_key};
use super::names::{ShownPlaces, hall_key};
use super::standards::Standards;
use super::times::wall_clock;
use super::{Hall, Programme, ScheduledShowing};

/// The most price lists of single showings in a table, which is well below the limit on its bands.
const MAX_OWN_PRICE_LISTS: usize = 20;

/// The language of a template's headings.
#[derive(Debug, Clone, Copy, Default, Deserialize, clap::ValueEnum, utoipa::ToSchema)]
#[serde(rename_all = "lowercase")]
#[non_exhaustive]
pub enum TemplateLanguage {
    #[default]
    En,
    Ko,
}

impl TemplateLanguage {
    fn pick<T>(self, [english, korean]: [T; 2]) -> T {
        match self {
            Self::En => english,
            Self::Ko => korean,
        }
    }
}

/// An opening as CSV files to edit and import.
#[derive(Debug, Serialize, utoipa::ToSchema)]
#[schema(as = ScheduleTemplates)]
#[non_exhaustive]
pub struct Templates {
    /// The showings that have not started and are not cancelled, and a line for each hall without any.
    pub schedule: String,
    /// Price tables by file name. Halls with the same prices share one.
    pub prices: BTreeMap<String, String>,
}

impl Templates {
    /// Writes `programme`. `zone` is the time zone of showings that have none, and defaults to UTC.
    pub(super) fn new(
        programme: &Programme,
        language: TemplateLanguage,
        zone: Option<&str>,
        now: Timestamp,
    ) -> Self {
        Tables::new(programme, language, now).write(zone)
    }

    pub(crate) fn for_plan(plan: &Plan, bands: BTreeMap<String, Prices>) -> String {
        price_table(&Hall { bands, ..Hall::from_plan("", plan) }, TemplateLanguage::En)
    }
}

/// Returns the halls with their standard prices as the unnamed band, so that a template does not undo a price change.
fn with_standard_prices(programme: &Programme, now: Timestamp) -> Vec<Hall> {
    let standards = Standards::new(programme);
    let mut halls = programme.halls.clone();
    for hall in &mut halls {
        if let Some(prices) = standards.changed_standard(&hall.plan, now) {
            hall.bands.entry(String::new()).or_insert(prices);
        }
    }
    halls
}

/// The content of the templates.
struct Tables<'a> {
    programme: &'a Programme,
    halls: Vec<Hall>,
    /// The halls that share a price table, merged into one.
    groups: Vec<Hall>,
    /// The showings whose prices would change if they got the table's standard prices.
    protected: HashSet<&'a String>,
    language: TemplateLanguage,
    now: Timestamp,
}

impl<'a> Tables<'a> {
    fn new(programme: &'a Programme, language: TemplateLanguage, now: Timestamp) -> Self {
        let halls = with_standard_prices(programme, now);
        let mut groups: Vec<Hall> = Vec::new();
        let mut group_of_plan = HashMap::new();
        for hall in halls.iter().filter(|hall| !hall.categories.is_empty()) {
            let at = groups.iter().position(|group| group.has_prices_of(hall)).unwrap_or(groups.len());
            group_of_plan.insert(&hall.plan, at);
            match groups.get_mut(at) {
                Some(group) => group.add_prices_of(hall),
                None => groups.push(hall.clone()),
            }
        }

        let mut showings_of_group = vec![Vec::new(); groups.len()];
        for showing in programme.showings.iter().filter(|it| !it.cancelled && it.starts_at > now) {
            if let Some(at) = group_of_plan.get(&showing.plan) {
                showings_of_group[*at].push(showing);
            }
        }

        let mut protected = HashSet::new();
        for (group, showings) in groups
            .iter_mut()
            .zip(&showings_of_group)
            .filter(|(group, _)| group.bands.keys().all(String::is_empty))
        {
            group.add_own_prices(showings, language);
            if group.name_default_type() {
                protected.extend(showings.iter().map(|showing| &showing.showing));
            }
        }

        Self { programme, halls, groups, protected, language, now }
    }

    fn write(&self, zone: Option<&str>) -> Templates {
        let name = |hall: &Hall| match self.groups.len() {
            1 => "prices.csv".to_owned(),
            _ => format!("prices-{}.csv", hall.plan.replace(|c: char| !c.is_alphanumeric(), "-")),
        };
        Templates {
            schedule: schedule(self, zone),
            prices: self
                .groups
                .iter()
                .map(|group| (name(group), price_table(group, self.language)))
                .collect(),
        }
    }
}

impl Hall {
    /// Returns whether one price table can serve both halls: they differ only in which categories they have.
    fn has_prices_of(&self, other: &Self) -> bool {
        let common = || self.categories.intersection(&other.categories);
        let are_equal = |own: &Prices, theirs: &Prices| {
            type_names(own) == type_names(theirs) && common().all(|name| row(own, name) == row(theirs, name))
        };
        self.prices.currency() == other.prices.currency()
            && are_equal(&self.prices, &other.prices)
            && self.bands.keys().eq(other.bands.keys())
            && self.bands.values().zip(other.bands.values()).all(|(own, theirs)| are_equal(own, theirs))
    }

    /// Adds the showings' own prices as numbered bands, because an opening does not store the bands' names.
    fn add_own_prices(&mut self, showings: &[&ScheduledShowing], language: TemplateLanguage) {
        let mut lists = Vec::<Prices>::new();
        for showing in showings {
            let own = Prices { seat_prices: BTreeMap::new(), ..showing.prices.clone() };
            // A table has one default ticket type.
            let default = self
                .bands
                .values()
                .chain([&self.prices])
                .chain(&lists)
                .find_map(|it| it.ticket_types.first());
            let fits =
                default.zip(own.ticket_types.first()).is_none_or(|(one, other)| one.name == other.name);
            let is_standard = own.is_empty() || self.has_band(&own, "");
            if fits && !is_standard && !lists.contains(&own) && lists.len() < MAX_OWN_PRICE_LISTS {
                lists.push(own);
            }
        }
        let name = |number: usize| format!("{} {number}", language.pick(["Set", "요금표"]));
        self.bands.extend((1..).map(name).zip(lists));
    }

    /// Gives standard prices without ticket types the bands' default type, because a table names a type in all rows or
    /// in none. Returns whether it did.
    fn name_default_type(&mut self) -> bool {
        if self.bands.get("").is_some_and(|standard| !standard.ticket_types.is_empty()) {
            return false;
        }
        let default = self.bands.values().find_map(|prices| prices.ticket_types.first());
        let Some(default) = default.filter(|_| self.prices.ticket_types.is_empty()) else { return false };
        self.prices.ticket_types.push(TicketType { category_prices: BTreeMap::new(), ..default.clone() });
        true
    }

    fn add_prices_of(&mut self, other: &Self) {
        self.categories.extend(other.categories.iter().cloned());
        let own = self.bands.values_mut().chain([&mut self.prices]);
        for (own, theirs) in own.zip(other.bands.values().chain([&other.prices])) {
            own.category_prices.extend(theirs.category_prices.clone());
            for (own, theirs) in own.ticket_types.iter_mut().zip(&theirs.ticket_types) {
                own.category_prices.extend(theirs.category_prices.clone());
            }
        }
    }
}

fn type_names(prices: &Prices) -> Vec<&str> {
    prices.ticket_types.iter().map(|kind| kind.name.as_str()).collect()
}

/// Returns a category's price for each ticket type, the default first.
fn row<'a>(prices: &'a Prices, category: &str) -> Vec<Option<&'a Money>> {
    let lists = prices.ticket_types.iter().skip(1).map(|kind| &kind.category_prices);
    [&prices.category_prices].into_iter().chain(lists).map(|list| list.get(category)).collect()
}

/// Writes CSV with a byte order mark, which Excel needs for UTF-8. Each heading says whether its column is
/// written even without content.
fn to_csv<const N: usize>(headings: [(&str, bool); N], rows: &[[String; N]]) -> String {
    let is_used =
        |at: &usize| headings[*at].1 || rows.iter().any(|row| !["", "-"].contains(&row[*at].as_str()));
    let used = Vec::from_iter((0..N).filter(is_used));
    // The import removes the guard. A lone dash is no formula, and means that a ticket type is not sold.
    let inert = |cell: &str| if cell == "-" { cell.to_owned() } else { guard_formula(cell) };
    let mut writer = csv::WriterBuilder::new().terminator(csv::Terminator::CRLF).from_writer(Vec::new());
    for row in [&headings.map(|(heading, _)| heading.to_owned())].into_iter().chain(rows) {
        // Writing rows of equal length to memory cannot fail.
        let _ = writer.write_record(used.iter().map(|at| inert(&row[*at])));
    }
    format!("\u{feff}{}", String::from_utf8_lossy(&writer.into_inner().unwrap_or_default()))
}

fn price_table(hall: &Hall, language: TemplateLanguage) -> String {
    let standard = hall.bands.get("").map_or(hall.prices.clone(), |own| own.merged_over(&hall.prices));
    let bands = hall.bands.iter().filter(|(name, _)| !name.is_empty());
    let bands = bands.map(|(name, own)| (name.as_str(), own.merged_over(&hall.prices)));

    let mut rows = Vec::new();
    for (band, prices) in [("", standard.clone())].into_iter().chain(bands) {
        // A band inherits what it omits, so it lists the standard ticket types that it does not sell.
        let own = type_names(&prices);
        let unsold = Vec::from_iter(type_names(&standard).into_iter().filter(|name| !own.contains(name)));
        for category in hall.categories.iter().filter(|name| !name.is_empty()) {
            let amounts = row(&prices, category).into_iter().enumerate().map(|(nth, price)| {
                let missing = if nth == 0 { "" } else { "-" };
                let amount =
                    price.map(|price| price.to_string().replace(&format!(" {}", price.currency), ""));
                (own.get(nth).copied().unwrap_or_default(), amount.unwrap_or_else(|| missing.to_owned()))
            });
            for (kind, amount) in amounts.chain(unsold.iter().map(|kind| (*kind, "-".to_owned()))) {
                rows.push([band.to_owned(), category.clone(), kind.to_owned(), amount]);
            }
        }
    }

    let [band, category, kind, price] =
        language.pick([["Band", "Category", "Ticket type", "Price"], ["요금대", "등급", "권종", "요금"]]);
    let currency = standard.currency().or_else(|| hall.bands.values().find_map(Prices::currency));
    let price = currency.map_or(price.to_owned(), |currency| format!("{price} ({currency})"));
    to_csv([(band, false), (category, true), (kind, false), (&price, true)], &rows)
}

/// Writes a time as cinemas do, such as 24:30, so that the import need not ask which day it is on.
fn time_on(day: Date, time: DateTime) -> String {
    let hour = (time.date() - day).get_days() * 24 + i32::from(time.hour());
    match u32::try_from(hour) {
        Ok(hour @ ..=MAX_HOUR) => format!("{hour:02}:{:02}", time.minute()),
        _ => time.strftime("%F %R").to_string(),
    }
}

/// Returns the band column's value that leaves a showing's prices as they are.
fn band<'a>(showing: &'a ScheduledShowing, hall: Option<&'a Hall>, language: TemplateLanguage) -> &'a str {
    let priced = hall.and_then(|hall| {
        let mut names = [""].into_iter().chain(hall.bands.keys().map(String::as_str));
        match &showing.price_basis {
            Some(PriceBasis::Standard) => Some(""),
            Some(PriceBasis::Band(name)) => hall.has_band(&showing.prices, name).then_some(name.as_str()),
            Some(PriceBasis::Own) => None,
            None => names.find(|name| hall.has_band(&showing.prices, name)),
        }
    });
    match showing.band.as_deref().or(priced) {
        Some("") => language.pick(["standard", "일반"]),
        Some(name) => name,
        None => language.pick(CURRENT_PRICES),
    }
}

fn schedule(tables: &Tables<'_>, zone: Option<&str>) -> String {
    let &Tables { programme, ref halls, ref protected, language, now, .. } = tables;
    let by_plan: HashMap<_, _> = halls.iter().map(|hall| (&hall.plan, hall)).collect();
    let mut by_name = HashMap::<_, BTreeSet<_>>::new();
    for hall in &programme.halls {
        for key in hall.name_keys() {
            by_name.entry(key).or_default().insert((venue_key(hall.venue.as_ref()), &hall.plan));
        }
    }

    // A hall whose name is not enough to find it is written as its plan's name.
    let hall_name = |hall: &Hall| {
        let key = hall_key(hall.shown_name());
        let own = venue_key(hall.venue.as_ref());
        let is_unique = by_name.get(&key).is_some_and(|halls| {
            let mut rivals = halls.iter().filter(|(at, _)| own.is_empty() || *at == own);
            !key.is_empty() && rivals.all(|(_, other)| **other == hall.plan)
        });
        if is_unique { hall.shown_name().to_owned() } else { hall.plan.clone() }
    };
    let places = ShownPlaces::new(programme);
    let place = |showing: &ScheduledShowing| {
        let hall = places.hall(showing).map_or_else(|| showing.plan.clone(), hall_name);
        (places.venue(showing).unwrap_or("-").to_owned(), hall)
    };

    let mut showings =
        Vec::from_iter(programme.showings.iter().filter(|it| !it.cancelled && it.starts_at > now));
    let at = |showing: &ScheduledShowing, time| wall_clock(time, showing.time_zone.as_deref().or(zone));
    showings.sort_by_cached_key(|it| (business_day(at(it, it.starts_at)), place(it), it.starts_at));

    let mut rows = Vec::new();
    let mut listed = HashSet::new();
    for showing in showings {
        let start = at(showing, showing.starts_at);
        let (venue, hall) = place(showing);
        let day = business_day(start);
        listed.insert((venue.clone(), hall.clone()));
        rows.push([
            showing.title.clone(),
            showing.titles.get("ko").cloned().unwrap_or_default(),
            venue,
            hall,
            day.to_string(),
            time_on(day, start),
            showing.ends_at.map(|end| time_on(day, at(showing, end))).unwrap_or_default(),
            band(
                showing,
                by_plan.get(&showing.plan).copied().filter(|_| !protected.contains(&showing.showing)),
                language,
            )
            .to_owned(),
        ]);
    }

    for hall in &programme.halls {
        let venue = hall.shown_venue().map_or("-", String::as_str).to_owned();
        let hall = hall_name(hall);
        if listed.insert((venue.clone(), hall.clone())) {
            let mut row: [String; 8] = Default::default();
            (row[2], row[3]) = (venue, hall);
            rows.push(row);
        }
    }

    let headings = language.pick([
        ["Film", "Korean title", "Venue", "Hall", "Date", "Start", "End", "Band"],
        ["영화", "한글 제목", "극장", "상영관", "날짜", "시작", "종료", "요금대"],
    ]);
    to_csv(headings.map(|heading| (heading, heading != headings[2])), &rows)
}
