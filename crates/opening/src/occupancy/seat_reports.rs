//! A seat stays out of service in later openings, until staff put it back in any opening.

use std::collections::BTreeMap;

use serde::{Deserialize, Serialize};
use usher_events::halls::{HallFacts, HallKey};
use usher_events::ids::SeatId;
use usher_events::time::Timestamp;

use super::claim::HallFindings;
use crate::inventory::UnusableSeat;
use crate::{Command, Opening};

/// What staff last stated about a seat. Of two reports, the greater one holds.
#[derive(Debug, Clone, PartialEq, Eq, PartialOrd, Ord, Serialize, Deserialize)]
struct Report {
    at: Timestamp,
    is_out_of_service: bool,
    reason: String,
}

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

    pub(super) fn has_unusable(&self, hall: &HallKey) -> bool {
        self.0.iter().any(|((own, ..), report)| report.is_out_of_service && own == hall)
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
            self.add_latest_reports(hall, reports, &mut facts);
        }
        (!facts.is_empty()).then(|| Command::InheritSeats { facts: Box::new(facts) })
    }

    /// The plans of different openings may give one seat different ids, so reports are compared within this one's plans.
    fn add_latest_reports(
        &self,
        hall: &HallKey,
        mut reports: Vec<(&Report, &SeatId, &String)>,
        facts: &mut HallFacts,
    ) {
        reports.sort_unstable();
        let reported = Vec::from_iter(reports.iter().map(|&(report, seat, label)| UnusableSeat {
            seat: seat.clone(),
            label: label.clone(),
            reason: report.reason.clone(),
        }));

        let showings = self.calendar.showings_in(hall).map(|at| self.inventory.showing(at));
        for (plan, venue) in BTreeMap::from_iter(showings.map(|it| (&it.plan, &it.venue))) {
            let Some(layout) = self.inventory.halls().get(plan) else { continue };
            // A seat's later report replaces its earlier one.
            let mut states = BTreeMap::new();
            for (seat, nth) in layout.find_all(&reported) {
                let (report, ..) = reports[nth];
                states.insert(seat, report.is_out_of_service.then_some(&report.reason));
            }
            self.add_seat_changes(plan, venue.as_ref(), states, facts);
        }
    }
}
