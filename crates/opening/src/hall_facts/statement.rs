//! Validates the facts in a request, and fills in what it omits.

use std::collections::{BTreeMap, BTreeSet, HashSet};
use std::sync::Arc;

use usher_events::calendar::business_day_at;
use usher_events::halls::{HallFacts, PlaceKey, ShownName, hall_key};
use usher_events::ids::{PlanName, SeatId};
use usher_events::plan::Showing;
use usher_events::time::Timestamp;
use usher_events::venues::{name_key, venue_key};

use super::StatedHalls;
use crate::holds::check_seat_count;
use crate::schedule::checks::{check_count_limit, check_text, check_time_zone};
use crate::{Hall, MAX_MEMBERS, Refusal};

/// The most facts in one request: a few for each of an opening's plans.
const MAX_FACTS: usize = 20_000;

/// The opening about which facts are stated.
pub(crate) struct Statement<'a> {
    pub(crate) halls: &'a BTreeMap<PlanName, Arc<Hall>>,
    pub(crate) showings: Vec<&'a Showing>,
    pub(crate) stated: &'a StatedHalls,
    /// The time from whose day standard prices apply by default. `None` for a new opening.
    pub(crate) today: Option<Timestamp>,
}

/// A venue with its spelling in the opening, and the plans that are used there.
#[derive(Default)]
struct Venue {
    id: Option<String>,
    time_zone: Option<String>,
    plans: BTreeSet<PlanName>,
}

/// The opening's venues by key.
#[derive(Default)]
struct Venues(BTreeMap<String, Venue>);

impl Venues {
    fn add(&mut self, id: &Option<String>, time_zone: &Option<String>, plan: &PlanName) {
        let venue = self.0.entry(venue_key(id.as_deref())).or_default();
        venue.id = venue.id.take().or_else(|| id.clone());
        venue.time_zone = venue.time_zone.take().or_else(|| time_zone.clone());
        venue.plans.insert(plan.clone());
    }

    /// The venue with the id `stated`. Without one, that is the only venue of the plans for which `is_meant` holds.
    fn find(
        &self,
        field: &str,
        stated: Option<&String>,
        is_meant: impl Fn(&PlanName) -> bool,
    ) -> Result<&Venue, Refusal> {
        static NONE: Venue = Venue { id: None, time_zone: None, plans: BTreeSet::new() };
        let invalid = |problem: String| Refusal::invalid(format!("{field}.venue"), problem);
        if let Some(id) = stated {
            let unknown = || invalid(format!("the opening has no hall at a venue with the id `{id}`"));
            return self.0.get(&name_key(id)).ok_or_else(unknown);
        }

        let mut venues = Vec::from_iter(self.0.values().filter(|venue| venue.plans.iter().any(&is_meant)));
        if venues.is_empty() {
            venues.extend(self.0.values());
        }
        match venues[..] {
            [] => Ok(&NONE),
            [only] => Ok(only),
            [first, ..] if first.id.is_none() => Ok(first),
            _ => Err(invalid("the opening has several venues; say which".to_owned())),
        }
    }
}

impl Statement<'_> {
    /// Returns `facts` with their venues and first days. `path` is the prefix of their fields in the request.
    pub(crate) fn complete(&self, path: &str, facts: &HallFacts) -> Result<HallFacts, Refusal> {
        if facts.is_empty() {
            return Ok(HallFacts::default());
        }
        check_count_limit("halls", facts.venues().count(), "facts about halls", MAX_FACTS)?;

        let mut facts = facts.clone();
        let field = |list: &str, nth: usize| format!("{path}{list}[{nth}]");
        for (nth, place) in facts.places.iter().enumerate() {
            let field = field("places", nth);
            self.hall(&field, &place.plan)?;
            check_time_zone(&format!("{field}.time_zone"), place.time_zone.as_ref())?;
            for (name, text) in [("venue", &place.venue), ("region", &place.region)] {
                text.iter().try_for_each(|text| check_text(&format!("{field}.{name}"), text))?;
            }
        }

        let mut venues = Venues::default();
        self.showings.iter().for_each(|it| venues.add(&it.venue, &it.time_zone, &it.plan));
        self.stated
            .places()
            .chain(&facts.places)
            .for_each(|it| venues.add(&it.venue, &it.time_zone, &it.plan));

        for (nth, fact) in facts.out_of_service.iter_mut().enumerate() {
            let field = field("out_of_service", nth);
            self.check_seats(&field, &fact.plan, &fact.seats)?;
            check_text(&format!("{field}.reason"), &fact.reason)?;
            fact.venue = venues.find(&field, fact.venue.as_ref(), |plan| *plan == fact.plan)?.id.clone();
        }
        for (nth, fact) in facts.in_service.iter_mut().enumerate() {
            let field = field("in_service", nth);
            self.check_seats(&field, &fact.plan, &fact.seats)?;
            fact.venue = venues.find(&field, fact.venue.as_ref(), |plan| *plan == fact.plan)?.id.clone();
        }
        for (nth, fact) in facts.standard_prices.iter_mut().enumerate() {
            let field = field("standard_prices", nth);
            fact.prices = std::mem::take(&mut fact.prices).normalized();
            self.hall(&field, &fact.plan)?.check_prices(&format!("{field}.prices"), &fact.prices)?;

            let venue = venues.find(&field, fact.venue.as_ref(), |plan| *plan == fact.plan)?;
            fact.venue.clone_from(&venue.id);
            fact.from = fact.from.or(self.today.map(|now| business_day_at(now, venue.time_zone.as_deref())));
        }

        let mut renamed = BTreeSet::new();
        for (nth, fact) in facts.names.iter_mut().enumerate() {
            let field = field("names", nth);
            self.complete_name(&field, fact, &venues)?;
            if !renamed.insert(PlaceKey::new(fact.venue.as_deref(), fact.hall.as_deref())) {
                return Err(Refusal::invalid(field, "the request names this venue or hall twice"));
            }
        }
        Ok(facts)
    }

    fn complete_name(&self, field: &str, fact: &mut ShownName, venues: &Venues) -> Result<(), Refusal> {
        check_text(&format!("{field}.name"), &fact.name)?;
        if name_key(&fact.name).is_empty() {
            return Err(Refusal::invalid(format!("{field}.name"), "expected a letter or a digit"));
        }

        let name_in = |plan: &PlanName| self.halls.get(plan).map(|hall| hall.name(plan).to_owned());
        let key = fact.hall.as_deref().map(hall_key);
        let is_meant = |plan: &PlanName| key.is_none() || name_in(plan).as_deref().map(hall_key) == key;
        let venue = venues.find(field, fact.venue.as_ref(), is_meant)?;
        fact.venue.clone_from(&venue.id);

        match &mut fact.hall {
            None if venue.id.is_none() => {
                Err(Refusal::invalid(format!("{field}.venue"), "expected a venue's id"))
            }
            None => Ok(()),
            Some(hall) => {
                let problem = format!("the venue has no hall with the id `{hall}` in this opening");
                let id = venue.plans.iter().find(|plan| is_meant(plan)).and_then(name_in);
                *hall = id.ok_or_else(|| Refusal::invalid(format!("{field}.hall"), problem))?;
                Ok(())
            }
        }
    }

    fn hall(&self, field: &str, plan: &PlanName) -> Result<&Hall, Refusal> {
        let unknown = || Refusal::invalid(format!("{field}.plan"), format!("no plan `{plan}`"));
        self.halls.get(plan).map(Arc::as_ref).ok_or_else(unknown)
    }

    fn check_seats(&self, field: &str, plan: &PlanName, seats: &[SeatId]) -> Result<(), Refusal> {
        let hall = self.hall(field, plan)?;
        let field = format!("{field}.seats");
        check_seat_count(&field, seats.len(), MAX_MEMBERS)?;

        let mut listed = HashSet::new();
        seats.iter().try_for_each(|seat| match hall.find_seat(seat) {
            None => Err(Refusal::invalid(&field, format!("the plan has no seat `{seat}`"))),
            Some(_) if !listed.insert(seat) => {
                Err(Refusal::invalid(&field, format!("`{seat}` is listed twice")))
            }
            Some(_) => Ok(()),
        })
    }
}
