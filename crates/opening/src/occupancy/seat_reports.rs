//! A seat stays out of service in later openings, until staff put it back in any opening.

use std::collections::BTreeMap;

use serde::{Deserialize, Serialize};
use usher_events::event::Event;
use usher_events::halls::{HallFacts, HallKey, SeatsOutOfService, hall_name};
use usher_events::ids::SeatId;
use usher_events::plan::Plan;
use usher_events::time::Timestamp;

use super::MAX_CONFLICTS;
use super::claim::HallFindings;
use crate::indexes::SeatIndex;
use crate::inventory::UnusableSeat;
use crate::{Command, Hall, Opening, Refusal};

/// What staff last stated about a seat. Of two reports, the greater one holds.
#[derive(Debug, Clone, PartialEq, Eq, PartialOrd, Ord, Serialize, Deserialize)]
struct Report {
    at: Timestamp,
    is_out_of_service: bool,
    reason: String,
}

/// A report, with its seat's id and label.
type SeatReport<'a> = (&'a Report, &'a SeatId, &'a String);

/// The last report about each seat that has been out of service, by its hall, id and label.
#[derive(Debug, Clone, Default, PartialEq, Eq, Serialize, Deserialize)]
pub struct SeatReports(#[serde(with = "crate::as_pairs")] BTreeMap<(HallKey, SeatId, String), Report>);

impl SeatReports {
    /// Records the seat's state. A state that is known already keeps its time.
    pub(super) fn set(
        &mut self,
        hall: &HallKey,
        seat: &UnusableSeat,
        is_out_of_service: bool,
        at: Timestamp,
    ) {
        let key = (hall.clone(), seat.seat.clone(), seat.label.clone());
        if self.0.get(&key).is_none_or(|known| known.is_out_of_service != is_out_of_service) {
            self.0.insert(key, Report { at, is_out_of_service, reason: seat.reason.clone() });
        }
    }

    fn about<'a>(&'a self, hall: &'a HallKey) -> impl Iterator<Item = SeatReport<'a>> {
        self.0
            .iter()
            .filter_map(move |((own, seat, label), report)| (own == hall).then_some((report, seat, label)))
    }

    pub(super) fn has_unusable(&self, hall: &HallKey) -> bool {
        self.about(hall).any(|(report, ..)| report.is_out_of_service)
    }

    /// Takes the later reports that `other` has about the halls for which `is_wanted` holds.
    pub(super) fn merge(&mut self, other: &Self, is_wanted: impl Fn(&HallKey) -> bool) {
        for (key, report) in other.0.iter().filter(|((hall, ..), _)| is_wanted(hall)) {
            if self.0.get(key).is_none_or(|known| known < report) {
                self.0.insert(key.clone(), report.clone());
            }
        }
    }
}

impl Opening {
    /// The command that breaks and repairs the seats that others have `found` in the halls where this opening has a new plan.
    pub fn seats_to_inherit(&self, found: &HallFindings) -> Option<Command> {
        let mut halls = BTreeMap::<_, Vec<_>>::new();
        for ((hall, seat, label), report) in &found.seats.0 {
            halls.entry(hall).or_default().push((report, seat, label));
        }
        for ((hall, seat, label), report) in &self.hall_summary().seats.0 {
            halls.entry(hall).and_modify(|reports| reports.push((report, seat, label)));
        }

        let mut facts = HallFacts::default();
        for (hall, reports) in halls {
            self.add_latest_reports(hall, &reports, &mut facts);
        }
        (!facts.is_empty()).then(|| Command::InheritSeats { facts: Box::new(facts) })
    }

    fn add_latest_reports(&self, hall: &HallKey, reports: &[SeatReport<'_>], facts: &mut HallFacts) {
        let showings = self.calendar.showings_in(hall).map(|at| self.inventory.showing(at));
        for (plan, venue) in BTreeMap::from_iter(showings.map(|it| (&it.plan, &it.venue))) {
            let Some(layout) = self.inventory.halls().get(plan) else { continue };
            self.add_seat_changes(plan, venue.as_ref(), latest_states(layout, reports.to_vec()), facts);
        }
    }
}

/// Why each reported seat of `layout` is out of service, or `None` if it has been repaired. The plans of different
/// openings may give one seat different ids, so reports are compared within one layout.
fn latest_states<'a>(
    layout: &Hall,
    mut reports: Vec<SeatReport<'a>>,
) -> BTreeMap<SeatIndex, Option<&'a String>> {
    reports.sort_unstable();
    let reported = Vec::from_iter(reports.iter().map(|&(report, seat, label)| UnusableSeat {
        seat: seat.clone(),
        label: label.clone(),
        reason: report.reason.clone(),
    }));

    // A seat's later report replaces its earlier one.
    let mut states = BTreeMap::new();
    for (seat, nth) in layout.find_all(&reported) {
        let (report, ..) = reports[nth];
        states.insert(seat, report.is_out_of_service.then_some(&report.reason));
    }
    states
}

/// The seats that are out of service in a new opening's draft, with their hall and plan. Empty for other events.
pub(super) fn unusable_in_draft(event: &Event) -> Vec<(HallKey, &Plan, &SeatsOutOfService)> {
    let Event::OpeningScheduled(draft) = event else { return Vec::new() };
    let facts = event.hall_facts().into_iter().flat_map(|facts| &facts.out_of_service);
    Vec::from_iter(facts.filter_map(|fact| {
        let plan = draft.plans.get(&fact.plan)?;
        Some((HallKey::new(fact.venue.as_deref(), hall_name(&fact.plan, plan)), plan, fact))
    }))
}

/// Refuses a new opening that has a seat out of service which staff have since repaired. A draft does not say when it
/// was written, so it is unknown whether the seat broke again.
pub(super) fn check_repairs(event: &Event, found: &HallFindings) -> Result<(), Refusal> {
    let mut repaired = Vec::new();
    for (hall, plan, fact) in unusable_in_draft(event) {
        let reports = Vec::from_iter(found.seats.about(&hall));
        if reports.iter().all(|(report, ..)| report.is_out_of_service) {
            continue;
        }

        let layout = Hall::new(plan);
        let states = latest_states(&layout, reports);
        let is_repaired =
            |seat: &&SeatId| layout.find_seat(seat).is_some_and(|at| states.get(&at) == Some(&None));
        repaired
            .extend(fact.seats.iter().filter(is_repaired).map(|seat| format!("`{seat}` of `{}`", fact.plan)));
    }
    if repaired.is_empty() {
        return Ok(());
    }

    repaired.truncate(MAX_CONFLICTS);
    let problem = format!(
        "staff have put seats back in service: {}. Remove them from the draft, or put them back in the opening that \
         it copies too. If one has broken again, report that with a key that reaches all of the hall's openings",
        repaired.join(", ")
    );
    Err(Refusal::invalid("halls.out_of_service", problem))
}
