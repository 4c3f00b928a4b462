//! Warnings about what an import, a copy or a new opening may do but probably does not intend, and notes about what it
//! probably does intend.

use std::collections::{BTreeMap, HashMap, HashSet};

use serde::Serialize;
use usher_events::time::Timestamp;
use usher_halls::{Period, Room, hall_key, is_overlap, occupied_periods, venue_key};

use super::other_openings::Occupancy;
use super::standards::PriceDoubt;
use super::times::wall_clock;
use super::{NewHall, Programme, ScheduledShowing};
use crate::count_with_noun;

const MAX_NAMED_SHOWINGS: usize = 5;
const MAX_NAME_CHARS: usize = 100;
/// The most other openings that are reported for one showing, which bounds the size of the response.
const MAX_OPENINGS_PER_SHOWING: usize = 10;

/// What a warning or a note is about. For a value that you do not know, show its `message`.
#[derive(Debug, Clone, Copy, PartialEq, Eq, Serialize, utoipa::ToSchema)]
#[serde(rename_all = "kebab-case")]
#[schema(as = ScheduleWarningKind)]
pub(super) enum WarningKind {
    OtherOpening,
    AfterSaleEnd,
    UncertainPrices,
    OutdatedBand,
    LowerPrices,
    OmittedDay,
    SingleBlock,
    NewStandard,
    HallInUse,
    OneOffPrices,
    OutdatedTable,
    SharedBand,
    MistypedBand,
}

/// A warning or a note about some showings.
#[derive(Debug, Serialize, utoipa::ToSchema)]
#[schema(as = ScheduleWarning)]
pub(super) struct Warning {
    pub(super) kind: WarningKind,
    /// The cause and the first showings, in English.
    pub(super) message: String,
    /// The ids of the showings, by start.
    pub(super) showings: Vec<String>,
    /// For `other-opening`, the opening that uses the same hall.
    #[serde(skip_serializing_if = "Option::is_none")]
    pub(super) opening: Option<String>,
    /// For `outdated-band`, `shared-band` and `mistyped-band`, the band's name.
    #[serde(skip_serializing_if = "Option::is_none")]
    band: Option<String>,
    /// For `mistyped-band`, the unused band with nearly the same name.
    #[serde(skip_serializing_if = "Option::is_none")]
    similar_band: Option<String>,
    /// For `uncertain-prices`, the cause and both amounts.
    #[serde(skip_serializing_if = "Option::is_none")]
    doubt: Option<PriceDoubt>,
    /// For `single-block`, the seats and why they are blocked.
    #[serde(skip_serializing_if = "Option::is_none")]
    seats: Option<String>,
    /// For `new-standard`, `one-off-prices` and `outdated-table`, the standard prices and then the table's. For
    /// `shared-band`, the halls' standard prices. For `mistyped-band`, the prices that apply and then the similar band's.
    #[serde(skip_serializing_if = "Option::is_none")]
    #[schema(example = "Prime 15.00 EUR -> 16.00 EUR")]
    amounts: Option<String>,
}

/// The showings with one concern share a warning. The most harmful comes first.
#[derive(PartialEq, Eq, PartialOrd, Ord)]
pub(super) enum Concern {
    OtherOpening(String),
    HallInUse,
    AfterSaleEnd(Timestamp),
    UncertainPrices(PriceDoubt),
    MistypedBand { band: String, similar: String, amounts: String },
    OutdatedTable(String),
    SharedBand { band: String, amounts: String },
    NewStandard(String),
    OneOffPrices(String),
    SingleBlock(String),
    OutdatedBand(String),
    LowerPrices,
    OmittedDay,
}

impl Concern {
    fn is_note(&self) -> bool {
        matches!(
            self,
            Self::NewStandard(_)
                | Self::OneOffPrices(_)
                | Self::SingleBlock(_)
                | Self::UncertainPrices(PriceDoubt { is_plain_rise: true, .. })
        )
    }

    fn warning(self, showings: Vec<String>, names: &str, zone: Option<&str>) -> Warning {
        let count = count_with_noun(showings.len(), "showing", "showings");
        let new = |kind, cause: String| Warning {
            kind,
            message: format!("{cause}: {names}"),
            showings,
            opening: None,
            band: None,
            similar_band: None,
            doubt: None,
            seats: None,
            amounts: None,
        };

        match self {
            Self::OtherOpening(opening) => {
                let cause = format!(
                    "seats could be sold twice, because the opening `{opening}` uses the same hall during {count}"
                );
                Warning { opening: Some(opening), ..new(WarningKind::OtherOpening, cause) }
            }
            Self::HallInUse => new(
                WarningKind::HallInUse,
                format!(
                    "seats could be sold twice, because another showing of this opening uses the hall during {count}"
                ),
            ),
            Self::AfterSaleEnd(at) => {
                let end = wall_clock(at, zone).strftime("%F %R");
                new(WarningKind::AfterSaleEnd, format!("the sale ends for good on {end}, before {count}"))
            }
            Self::UncertainPrices(doubt) => {
                let cause = format!("{doubt}. The standard applies to {count}");
                Warning { doubt: Some(doubt), ..new(WarningKind::UncertainPrices, cause) }
            }
            Self::MistypedBand { band, similar, amounts } => {
                let cause = format!(
                    "the band `{band}` lacks prices that the unused band `{similar}` has ({amounts}), so the standard \
                     ones apply to {count}"
                );
                let warning = new(WarningKind::MistypedBand, cause);
                Warning { band: Some(band), similar_band: Some(similar), amounts: Some(amounts), ..warning }
            }
            Self::OutdatedTable(amounts) => {
                let cause = format!(
                    "the price table may be out of date, because no hall in the file has its standard prices \
                     ({amounts}). This concerns {count}"
                );
                Warning { amounts: Some(amounts), ..new(WarningKind::OutdatedTable, cause) }
            }
            Self::SharedBand { band, amounts } => {
                let cause = format!(
                    "the band `{band}` is used in halls whose standard prices differ ({amounts}). It applies to {count}"
                );
                Warning { band: Some(band), amounts: Some(amounts), ..new(WarningKind::SharedBand, cause) }
            }
            Self::NewStandard(amounts) => {
                let cause = format!(
                    "the price table becomes the hall's standard ({amounts}), because the file seems to be the hall's \
                     programme. It has {count}"
                );
                Warning { amounts: Some(amounts), ..new(WarningKind::NewStandard, cause) }
            }
            Self::OneOffPrices(amounts) => {
                let cause = format!(
                    "the hall's standard stays, and the price table ({amounts}) applies only to {count}"
                );
                Warning { amounts: Some(amounts), ..new(WarningKind::OneOffPrices, cause) }
            }
            Self::SingleBlock(seats) => {
                let cause = format!(
                    "seats that are blocked in the hall's last showing ({seats}) will be on sale in {count}"
                );
                Warning { seats: Some(seats), ..new(WarningKind::SingleBlock, cause) }
            }
            Self::OutdatedBand(band) => {
                let cause = format!("the remembered prices of the band `{band}` may be outdated for {count}");
                Warning { band: Some(band), ..new(WarningKind::OutdatedBand, cause) }
            }
            Self::LowerPrices => new(
                WarningKind::LowerPrices,
                format!("prices fall below the hall's standard ones in {count}"),
            ),
            Self::OmittedDay => new(
                WarningKind::OmittedDay,
                format!("the file has no row for the hall and day of {count}, which will stay on sale"),
            ),
        }
    }
}

/// Collects the showings to warn about.
pub(super) struct Warnings<'a> {
    programme: &'a Programme,
    /// Each hall's name, by plan.
    hall_names: HashMap<String, String>,
    showings: BTreeMap<Concern, Vec<ScheduledShowing>>,
}

impl<'a> Warnings<'a> {
    pub(super) fn new(programme: &'a Programme) -> Self {
        let names = programme.halls.iter().map(|hall| (hall.plan.clone(), hall.name_or_plan().to_owned()));
        Self { programme, hall_names: names.collect(), showings: BTreeMap::new() }
    }

    pub(super) fn name_halls(&mut self, halls: &[NewHall]) {
        self.hall_names.extend(halls.iter().map(|hall| (hall.plan.clone(), hall.name.clone())));
    }

    fn hall_name<'s>(&'s self, showing: &'s ScheduledShowing) -> &'s str {
        self.hall_names.get(&showing.plan).unwrap_or(&showing.plan)
    }

    pub(super) fn add(&mut self, concern: Concern, showing: &ScheduledShowing) {
        self.showings.entry(concern).or_default().push(showing.clone());
    }

    pub(super) fn add_all<'s>(
        &mut self,
        concern: Concern,
        showings: impl IntoIterator<Item = &'s &'s ScheduledShowing>,
    ) {
        let mut showings = showings.into_iter().copied().cloned().peekable();
        if showings.peek().is_some() {
            self.showings.entry(concern).or_default().extend(showings);
        }
    }

    pub(super) fn check_sale_end<'s>(&mut self, showings: impl Iterator<Item = &'s ScheduledShowing>) {
        let Some(closes_at) = self.programme.closes_at else { return };
        for showing in showings.filter(|showing| showing.starts_at > closes_at) {
            self.add(Concern::AfterSaleEnd(closes_at), showing);
        }
    }

    /// Returns the hall and period of each of `showings`, followed by those of the opening's other showings.
    fn slots(&self, showings: &[&ScheduledShowing]) -> Vec<(Room, Period)> {
        let replaced = HashSet::<_>::from_iter(showings.iter().map(|it| &it.showing));
        let rest =
            self.programme.showings.iter().filter(|it| !it.cancelled && !replaced.contains(&it.showing));
        let all = Vec::from_iter(showings.iter().copied().chain(rest));

        let rooms =
            Vec::from_iter(all.iter().map(|it| (venue_key(it.venue.as_ref()), hall_key(self.hall_name(it)))));
        let periods =
            occupied_periods(rooms.iter().zip(all).map(|(room, it)| (room, it.starts_at, it.ends_at)));
        rooms.into_iter().zip(periods).collect()
    }

    pub(super) fn check_other_openings<'s>(&mut self, showings: impl Iterator<Item = &'s ScheduledShowing>) {
        let showings = Vec::from_iter(showings);
        let occupancy = Occupancy::new(&self.programme.other_openings);

        for (showing, (room, period)) in showings.iter().zip(self.slots(&showings)) {
            for opening in
                occupancy.openings_during(&room, &period).into_iter().take(MAX_OPENINGS_PER_SHOWING)
            {
                self.add(Concern::OtherOpening(opening.to_string()), showing);
            }
        }
    }

    /// For changes that come from no file. An import refuses such overlaps instead.
    pub(super) fn check_own_opening(&mut self, showings: &[ScheduledShowing]) {
        let mut slots = self.slots(&Vec::from_iter(showings));
        let mut occupied = HashMap::<_, Vec<_>>::new();
        for (room, period) in slots.split_off(showings.len()) {
            occupied.entry(room).or_default().push(period);
        }

        for (showing, (room, period)) in showings.iter().zip(slots) {
            if occupied.get(&room).into_iter().flatten().any(|other| is_overlap(other, &period)) {
                self.add(Concern::HallInUse, showing);
            }
        }
    }

    fn label(&self, showing: &ScheduledShowing) -> String {
        let start = wall_clock(showing.starts_at, showing.time_zone.as_deref()).strftime("%F %R");
        let hall = self.hall_name(showing);
        format!("{start} {:.MAX_NAME_CHARS$} · {hall:.MAX_NAME_CHARS$} ({})", showing.title, showing.showing)
    }

    fn describe(&self, concern: Concern, mut showings: Vec<ScheduledShowing>) -> Warning {
        showings.sort_by_cached_key(|it| (it.starts_at, it.showing.clone()));
        let mut names = Vec::from_iter(showings.iter().take(MAX_NAMED_SHOWINGS).map(|it| self.label(it)));
        names.extend((showings.len() > MAX_NAMED_SHOWINGS).then(|| "…".to_owned()));
        let ids = showings.iter().map(|it| it.showing.clone()).collect();
        concern.warning(ids, &names.join("; "), showings.first().and_then(|it| it.time_zone.as_deref()))
    }

    /// Returns the warnings and the notes.
    pub(super) fn finish(mut self) -> (Vec<Warning>, Vec<Warning>) {
        let mut warnings = Vec::new();
        let mut notes = Vec::new();
        for (concern, showings) in std::mem::take(&mut self.showings) {
            let list = if concern.is_note() { &mut notes } else { &mut warnings };
            list.push(self.describe(concern, showings));
        }
        (warnings, notes)
    }
}
