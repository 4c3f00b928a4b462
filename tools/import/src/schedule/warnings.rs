//! Warnings about what an import, a copy or a new opening may do but probably does not intend.

use std::collections::HashMap;

use serde::Serialize;
use usher_events::time::Timestamp;

use super::names::ShownPlaces;
use super::standard_changes::{MIXED_STANDARDS, StandardChange, amounts_by_hall};
use super::standards::PriceDoubt;
use super::times::wall_clock;
use super::{NewHall, Programme, ScheduledShowing};
use crate::count_with_noun;

const MAX_NAMED_SHOWINGS: usize = 5;
const MAX_NAME_CHARS: usize = 100;

/// What a warning is about. For a value that you do not know, show its `message`.
#[derive(Debug, Clone, Copy, PartialEq, Eq, PartialOrd, Ord, Serialize, utoipa::ToSchema)]
#[serde(rename_all = "kebab-case")]
#[schema(as = ScheduleWarningKind)]
pub(super) enum WarningKind {
    // The most harmful comes first.
    UnknownEnd,
    AfterSaleEnd,
    UncertainPrices,
    MistypedBand,
    MixedStandards,
    OutdatedTable,
    OutdatedBand,
    LowerPrices,
    OmittedDay,
}

/// A warning about some showings.
#[derive(Debug, Serialize, utoipa::ToSchema)]
#[schema(as = ScheduleWarning)]
pub(super) struct Warning {
    pub(super) kind: WarningKind,
    /// True if a price may be wrong. Send the `requests` only if your user confirms the prices.
    pub(super) is_about_prices: bool,
    /// The cause and the first showings, in English.
    pub(super) message: String,
    /// The ids of the showings, by start.
    pub(super) showings: Vec<String>,
    /// For `outdated-band` and `mistyped-band`, the band's name.
    #[serde(skip_serializing_if = "Option::is_none")]
    band: Option<String>,
    /// For `mistyped-band`, the unused band with nearly the same name.
    #[serde(skip_serializing_if = "Option::is_none")]
    similar_band: Option<String>,
    /// For `uncertain-prices`, both amounts.
    #[serde(skip_serializing_if = "Option::is_none")]
    doubt: Option<PriceDoubt>,
    /// For `mixed-standards` and `outdated-table`, each hall's standard prices and then the table's. For
    /// `mistyped-band`, the prices that apply and then those with the similar band's rows.
    #[serde(skip_serializing_if = "Vec::is_empty")]
    #[schema(required = false)]
    differences: Vec<StandardChange>,
}

/// The showings with one concern share a warning.
#[derive(PartialEq, Eq)]
pub(super) enum Concern {
    UnknownEnd,
    AfterSaleEnd(Timestamp),
    UncertainPrices(PriceDoubt),
    MistypedBand { band: String, similar: String, differences: Vec<StandardChange> },
    MixedStandards(Vec<StandardChange>),
    OutdatedTable(Vec<StandardChange>),
    OutdatedBand(String),
    LowerPrices,
    OmittedDay,
}

impl Concern {
    fn warning(self, showings: Vec<String>, names: &str, zone: Option<&str>) -> Warning {
        let count = count_with_noun(showings.len(), "showing", "showings");
        let new = |kind, cause: String| Warning {
            kind,
            is_about_prices: !matches!(
                kind,
                WarningKind::UnknownEnd | WarningKind::AfterSaleEnd | WarningKind::OmittedDay
            ),
            message: format!("{cause}: {names}"),
            showings,
            band: None,
            similar_band: None,
            doubt: None,
            differences: Vec::new(),
        };

        match self {
            Self::UnknownEnd => new(
                WarningKind::UnknownEnd,
                format!("{count} may overlap another in the same hall, because the earlier one has no end"),
            ),
            Self::AfterSaleEnd(at) => {
                let end = wall_clock(at, zone).strftime("%F %R");
                new(WarningKind::AfterSaleEnd, format!("the sale ends for good on {end}, before {count}"))
            }
            Self::UncertainPrices(doubt) => {
                let cause = format!("{doubt}. The standard applies to {count}");
                Warning { doubt: Some(doubt), ..new(WarningKind::UncertainPrices, cause) }
            }
            Self::MistypedBand { band, similar, differences } => {
                let cause = format!(
                    "the band `{band}` lacks prices that the unused band `{similar}` has ({}), so the standard ones \
                     would apply to {count}",
                    amounts_by_hall(&differences)
                );
                let warning = new(WarningKind::MistypedBand, cause);
                Warning { band: Some(band), similar_band: Some(similar), differences, ..warning }
            }
            Self::MixedStandards(differences) => {
                let cause =
                    format!("{MIXED_STANDARDS} ({}). This concerns {count}", amounts_by_hall(&differences));
                Warning { differences, ..new(WarningKind::MixedStandards, cause) }
            }
            Self::OutdatedTable(differences) => {
                let cause = format!(
                    "the price table may be out of date, because no hall has its standard prices ({}). This concerns \
                     {count}",
                    amounts_by_hall(&differences)
                );
                Warning { differences, ..new(WarningKind::OutdatedTable, cause) }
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
    showings: Vec<(Concern, Vec<ScheduledShowing>)>,
}

impl<'a> Warnings<'a> {
    pub(super) fn new(programme: &'a Programme) -> Self {
        Self {
            programme,
            places: ShownPlaces::new(programme),
            new_halls: HashMap::new(),
            showings: Vec::new(),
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
        self.add_all(concern, &[showing]);
    }

    pub(super) fn add_all(&mut self, concern: Concern, showings: &[&ScheduledShowing]) {
        let copies = showings.iter().copied().cloned();
        match self.showings.iter_mut().rfind(|(known, _)| *known == concern) {
            Some((_, all)) => all.extend(copies),
            None if showings.is_empty() => {}
            None => self.showings.push((concern, copies.collect())),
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

    pub(super) fn finish(mut self) -> Vec<Warning> {
        let concerns = std::mem::take(&mut self.showings).into_iter();
        let mut warnings =
            Vec::from_iter(concerns.map(|(concern, showings)| self.describe(concern, showings)));
        warnings.sort_by_key(|warning| warning.kind);
        warnings
    }
}
