//! Warnings about what an import, a copy or a new opening may do but probably does not intend, and notes about what it
//! probably does intend.

use std::collections::{BTreeMap, HashMap};

use serde::Serialize;
use usher_events::time::Timestamp;

use super::names::ShownPlaces;
use super::standards::PriceDoubt;
use super::times::wall_clock;
use super::{NewHall, Programme, ScheduledShowing};
use crate::count_with_noun;

const MAX_NAMED_SHOWINGS: usize = 5;
const MAX_NAME_CHARS: usize = 100;

/// What a warning or a note is about. For a value that you do not know, show its `message`.
#[derive(Debug, Clone, Copy, PartialEq, Eq, Serialize, utoipa::ToSchema)]
#[serde(rename_all = "kebab-case")]
#[schema(as = ScheduleWarningKind)]
pub(super) enum WarningKind {
    AfterSaleEnd,
    UncertainPrices,
    OutdatedBand,
    LowerPrices,
    OmittedDay,
    NewStandard,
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
    /// For `outdated-band`, `shared-band` and `mistyped-band`, the band's name.
    #[serde(skip_serializing_if = "Option::is_none")]
    band: Option<String>,
    /// For `mistyped-band`, the unused band with nearly the same name.
    #[serde(skip_serializing_if = "Option::is_none")]
    similar_band: Option<String>,
    /// For `uncertain-prices`, both amounts.
    #[serde(skip_serializing_if = "Option::is_none")]
    doubt: Option<PriceDoubt>,
    /// For `new-standard`, `one-off-prices` and `outdated-table`, the standard prices and then the table's. For
    /// `shared-band`, the halls' standard prices. For `mistyped-band`, the prices that apply and then the similar band's.
    #[serde(skip_serializing_if = "Option::is_none")]
    #[schema(example = "Prime 15.00 EUR -> 16.00 EUR")]
    amounts: Option<String>,
}

/// The showings with one concern share a warning. The most harmful comes first.
#[derive(PartialEq, Eq, PartialOrd, Ord)]
pub(super) enum Concern {
    AfterSaleEnd(Timestamp),
    UncertainPrices(PriceDoubt),
    MistypedBand { band: String, similar: String, amounts: String },
    OutdatedTable(String),
    SharedBand { band: String, amounts: String },
    NewStandard(String),
    OneOffPrices(String),
    OutdatedBand(String),
    LowerPrices,
    OmittedDay,
}

impl Concern {
    fn is_note(&self) -> bool {
        matches!(self, Self::NewStandard(_) | Self::OneOffPrices(_))
    }

    fn warning(self, showings: Vec<String>, names: &str, zone: Option<&str>) -> Warning {
        let count = count_with_noun(showings.len(), "showing", "showings");
        let new = |kind, cause: String| Warning {
            kind,
            message: format!("{cause}: {names}"),
            showings,
            band: None,
            similar_band: None,
            doubt: None,
            amounts: None,
        };

        match self {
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
    places: ShownPlaces<'a>,
    /// The names of the halls that the opening lacks, by plan.
    new_halls: HashMap<String, String>,
    showings: BTreeMap<Concern, Vec<ScheduledShowing>>,
}

impl<'a> Warnings<'a> {
    pub(super) fn new(programme: &'a Programme) -> Self {
        Self {
            programme,
            places: ShownPlaces::new(programme),
            new_halls: HashMap::new(),
            showings: BTreeMap::new(),
        }
    }

    pub(super) fn name_halls(&mut self, halls: &[NewHall]) {
        self.new_halls.extend(halls.iter().map(|hall| (hall.plan.clone(), hall.name.clone())));
    }

    fn hall_name<'s>(&'s self, showing: &'s ScheduledShowing) -> &'s str {
        let new = || self.new_halls.get(&showing.plan).unwrap_or(&showing.plan).as_str();
        self.places.hall(showing).map_or_else(new, |hall| hall.shown_name())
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
