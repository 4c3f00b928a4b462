//! Describes what staff stated about halls and venues.

use usher_events::halls::ShownName;
use usher_events::ids::{PlanName, SeatId};
use usher_halls::price_list;

use super::{MAX_NAMED_ITEMS, ReportPage};
use crate::formatting::join_names;
use crate::history::HallFact;

impl ReportPage<'_> {
    /// Returns a description of a fact, and any free text that it carries.
    pub(super) fn describe_fact<'a>(&self, fact: &'a HallFact) -> (String, Option<&'a str>) {
        let place =
            |plan: &PlanName, venue: &Option<String>| self.history.halls.place_name(venue.as_deref(), plan);
        let on_seats = |id: &str, plan: &PlanName, venue: &Option<String>, seats: &[SeatId]| {
            let count = self.count_with_unit("seats", seats.len());
            t!(self, id, count = count, name = place(plan, venue), seats = self.seats_of_plan(plan, seats))
        };

        let says = match fact {
            HallFact::Place(it) => t!(self, "act-place", name = place(&it.plan, &it.venue)),
            HallFact::OutOfService(it) => {
                return (on_seats("act-out-of-service", &it.plan, &it.venue, &it.seats), Some(&it.reason));
            }
            HallFact::InService(it) => on_seats("act-in-service", &it.plan, &it.venue, &it.seats),
            HallFact::Prices(it) => {
                let id =
                    if it.prices.is_empty() { "act-plan-prices-from" } else { "act-standard-prices-from" };
                let day = it.from.map(|day| day.to_string()).unwrap_or_default();
                t!(self, id, name = place(&it.plan, &it.venue), day = day, list = price_list(&it.prices))
            }
            HallFact::Name(ShownName { venue, hall, name }) => {
                let id = join_names(venue.iter().chain(hall), " · ");
                t!(self, "act-renamed", id = id, name = name.as_str())
            }
        };
        (says, None)
    }

    fn seats_of_plan(&self, plan: &PlanName, seats: &[SeatId]) -> String {
        let (named, rest) = seats.split_at(seats.len().min(MAX_NAMED_ITEMS));
        let hall = self.history.halls.hall(plan);
        let labels = named.iter().filter_map(|seat| Some(&*hall?.labels()[hall?.find(seat)? as usize]));
        self.with_remaining_count(join_names(labels, " "), rest.len())
    }
}
