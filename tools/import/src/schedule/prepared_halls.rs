//! Collects the halls for `usher schedule import`: the opening's own, those from files, and other openings'.

mod from_venues;
mod price_checks;
mod regions;

use std::collections::{BTreeMap, BTreeSet, HashMap, HashSet};

use usher_events::calendar::business_day_at;
use usher_events::ids::SeatId;
use usher_events::plan::Plan;
use usher_events::prices::Prices;
use usher_events::time::Timestamp;
use usher_halls::{BlockScope, Standard, StatedHall, is_same_list};
use usher_text::user_text::{escape_line, isolate};

pub use self::from_venues::ScheduledHalls;
use super::blocks;
use super::draft_facts::draft_halls;
use super::facts::Facts;
use super::halls::{VenuesInFile, venue_key};
use super::inputs::{EncodingNotes, HallFile, read_hall, set_prices};
use super::names::{hall_key, hall_slug, name_key, shortened, stated_name_keys, unique_id};
use super::next_opening::{EarlierHall, EarlierOpening, add_layout_blocks, match_blocks};
use super::other_openings::{OtherOpening, renamed_halls};
use super::standards::PriceDoubt;
use super::{Hall, OpeningContent, Programme, ScheduleCheck, ScheduleError, ScheduledShowing};
use crate::prices::TableMapping;

#[derive(Default)]
pub(super) struct PreparedHalls {
    pub(super) plans: BTreeMap<String, Plan>,
    pub(super) programme: Programme,
    /// Unlike `warnings`, these never stop an import.
    pub(super) notes: Vec<String>,
    pub(super) warnings: Vec<String>,
    pub(super) encodings: EncodingNotes,
    /// The draft's plans that got more blocked seats.
    updated_plans: BTreeSet<String>,
    /// The plans from files that replace the layout of an earlier opening's hall.
    new_layouts: BTreeSet<String>,
    /// The earlier opening's standard for each hall that the draft has already, by index.
    earlier_standards: Vec<(usize, Standard)>,
    /// The doubts about the standard prices of copied halls, by index.
    doubts: Vec<(usize, PriceDoubt)>,
    /// Why the price table does not fit a plan without showings. That matters only if the schedule uses the plan.
    table_errors: BTreeMap<String, ScheduleError>,
}

fn seat_ids(plan: &Plan) -> impl Iterator<Item = &SeatId> {
    plan.seating.seats().map(|seat| &seat.seat_guid)
}

impl Hall {
    fn set_plan_prices(&mut self, plan: &mut Plan, prices: Prices) {
        set_prices(plan, prices);
        Self { prices: self.prices, unpriced: self.unpriced, .. } = Self::from_plan(&self.plan, plan);
    }

    /// Gives a hall that was added under its new name its `id` instead.
    fn take_id(&mut self, plan: &mut Plan, id: &str) {
        if hall_key(self.name_or_plan()) != hall_key(id) {
            id.clone_into(&mut self.name);
            id.clone_into(&mut plan.seating.name);
        }
    }
}

impl PreparedHalls {
    pub(super) fn published(content: OpeningContent, stated: Vec<StatedHall>) -> Self {
        let OpeningContent { plans, showings, sold, rehearsal, .. } = content;

        let mut venues = HashMap::<_, BTreeMap<_, _>>::new();
        for ScheduledShowing { plan, venue, .. } in &showings {
            venues.entry(plan.clone()).or_default().insert(venue_key(venue.as_ref()), (venue.clone(), None));
        }
        for hall in stated {
            let of_plan = venues.entry(hall.plan.clone()).or_default();
            of_plan.insert(venue_key(hall.venue.as_ref()), (hall.venue.clone(), Some(hall)));
        }

        let mut halls = Vec::new();
        for (name, plan) in &plans {
            let hall = Hall::from_plan(name, plan);
            let places = venues.remove(name).map_or(vec![(None, None)], |it| it.into_values().collect());
            halls.extend(places.into_iter().map(|(venue, stated)| Hall { venue, stated, ..hall.clone() }));
        }
        Self {
            plans,
            programme: Programme { halls, showings, sold, rehearsal, ..Programme::default() },
            ..Self::default()
        }
    }

    pub(super) fn draft(mut content: OpeningContent, now: Timestamp) -> Self {
        let stated = draft_halls(&mut content, now);
        let mut prepared = Self::published(content, stated);
        prepared.programme.is_file = true;
        prepared
    }

    /// Returns the index of the hall called `name`, at any venue if none is given.
    fn find(&self, venue: Option<&str>, name: &str) -> Option<usize> {
        self.programme.halls.iter().position(|hall| {
            [hall.name_or_plan(), hall.shown_name()].map(hall_key).contains(&hall_key(name))
                && venue.is_none_or(|venue| venue_key(hall.venue.as_ref()) == name_key(venue))
        })
    }

    fn add(&mut self, preferred_id: &str, plan: Plan, venue: Option<String>) -> &mut Hall {
        let id = unique_id(preferred_id, &mut HashSet::from_iter(self.plans.keys().cloned()));
        let hall = Hall { venue, is_new: true, ..Hall::from_plan(&id, &plan) };
        self.plans.insert(id, plan);
        self.programme.halls.push_mut(hall)
    }

    /// Adds the halls of `--hall` that the opening lacks.
    pub(super) fn add_files(
        &mut self,
        files: &[HallFile],
        mapping: &TableMapping,
    ) -> Result<(), ScheduleError> {
        for file in files {
            let plan = read_hall(file, mapping, &mut self.encodings)?;
            let venue = file.venue.as_ref().map(|name| self.programme.venue_id(name).to_owned());
            let venue = venue.as_deref();
            let name = isolate(&plan.seating.name);
            // An interrupted import leaves a spare plan, which does not know its venue.
            self.programme
                .halls
                .retain(|it| !it.is_spare() || hall_key(&it.name) != hall_key(&plan.seating.name));
            match self.find(venue, &plan.seating.name).map(|at| &self.programme.halls[at]) {
                Some(other) if seat_ids(&self.plans[&other.plan]).eq(seat_ids(&plan)) => {}
                Some(_) => self.notes.push(format!("hall `{name}`: exists with other seats, which it keeps")),
                None => {
                    self.add(&hall_slug(venue, &plan.seating.name), plan, venue.map(str::to_owned));
                }
            }
        }
        Ok(())
    }

    /// Adds the earlier opening's halls, and updates those that the draft has already.
    pub(super) fn add_earlier(&mut self, opening: EarlierOpening, venues: &VenuesInFile) {
        let id = opening.id.clone();
        let halls = opening.halls();
        let existing = Vec::from_iter(halls.iter().map(|it| self.counterpart(&it.stated, &halls, venues)));

        for (earlier, existing) in halls.into_iter().zip(existing) {
            let Some(at) = existing else {
                self.copy(earlier, &id);
                continue;
            };

            self.price_new_layout(at, &earlier.plan);
            self.earlier_standards.push((at, earlier.stated.standard.clone()));
            self.update(at, &earlier.stated);
            self.inherit_later_prices(at, &earlier.stated.standard);
        }
    }

    /// Gives a new layout without prices the standard prices of the `earlier` one. It would otherwise take the table's,
    /// which are not a premium hall's.
    fn price_new_layout(&mut self, at: usize, earlier: &Plan) {
        let hall = &mut self.programme.halls[at];
        let Some(plan) = self.plans.get_mut(&hall.plan).filter(|_| hall.is_new && hall.prices.is_empty())
        else {
            return;
        };

        let mut prices = hall.restricted(earlier.details.prices());
        let seats = HashSet::<_>::from_iter(seat_ids(plan));
        prices.seat_prices.retain(|seat, _| seats.contains(seat));
        if !prices.category_prices.is_empty() || !prices.seat_prices.is_empty() {
            hall.set_plan_prices(plan, prices);
        }
    }

    /// Finds the draft's own version of an earlier hall. One without a venue is at the venue that the schedule gives it,
    /// or else fits if the name is unambiguous.
    fn counterpart(&self, earlier: &StatedHall, all: &[EarlierHall], venues: &VenuesInFile) -> Option<usize> {
        let fits = || match stated_name_keys(earlier).find_map(|name| venues.only_venue(&name)) {
            Some(venue) => *venue == venue_key(earlier.venue.as_ref()),
            None => all.iter().filter(|it| hall_key(&it.stated.name) == hall_key(&earlier.name)).count() == 1,
        };
        let find_at =
            |venue| [&earlier.name].into_iter().chain(&earlier.hall_name).find_map(|it| self.find(venue, it));
        find_at(earlier.venue.as_deref()).or_else(|| find_at(Some("")).filter(|_| fits()))
    }

    fn copy(&mut self, EarlierHall { plan, stated, doubt, bands }: EarlierHall, opening: &str) {
        let at = self.programme.halls.len();
        self.doubts.extend(doubt.map(|doubt| (at, doubt)));

        let standard = Standard::of_plan(plan.details.prices());
        let hall = self.add(shortened(&stated.plan), plan, stated.venue.clone());
        hall.origin = Some(opening.to_owned());
        hall.earlier_bands = bands;
        hall.stated = Some(StatedHall {
            standard,
            blocks: Vec::new(),
            import_marks: BTreeMap::new(),
            ..stated.clone()
        });

        self.update(at, &stated);
        self.inherit_later_prices(at, &stated.standard);
    }

    /// Gives the draft's hall `at` the price changes that are still to come, unless it has other prices or changes.
    fn inherit_later_prices(&mut self, at: usize, earlier: &Standard) {
        let hall = &mut self.programme.halls[at];
        let own = hall
            .stated
            .as_ref()
            .map_or_else(|| Standard::of_plan(hall.prices.clone()), |it| it.standard.clone());
        if own.later.is_empty()
            && is_same_list(&hall.restricted(own.prices), &hall.restricted(earlier.prices.clone()))
        {
            hall.inherited_facts.later.clone_from(&earlier.later);
        }
    }

    /// Gives the draft's hall `at` the names, blocks and time zone that it lacks. A new one also gets the hall's place.
    fn update(&mut self, at: usize, earlier: &StatedHall) {
        let hall = &mut self.programme.halls[at];
        let Some(plan) = self.plans.get_mut(&hall.plan) else { return };
        hall.time_zone = hall.time_zone().or(earlier.time_zone.as_ref()).cloned();
        hall.hall_name.clone_from(&earlier.hall_name);
        if hall.is_new {
            hall.venue = hall.venue.take().or_else(|| earlier.venue.clone());
            hall.region.clone_from(&earlier.region);
            hall.take_id(plan, &earlier.name);
            self.new_layouts.insert(hall.plan.clone());
        }

        let (mut blocks, unmatched) = match_blocks(plan, &earlier.blocks);
        let blocked_before = plan.details.blocked.len();
        add_layout_blocks(plan, &blocks);
        if plan.details.blocked.len() > blocked_before {
            self.updated_plans.insert(hall.plan.clone());
        }

        let out_of_service =
            hall.blocks().filter(|it| it.scope == BlockScope::Lasting).flat_map(|it| &it.seats);
        let known = HashSet::<_>::from_iter(out_of_service.map(|it| it.seat.clone()));
        blocks.retain_mut(|block| {
            block.seats.retain(|it| !known.contains(&it.seat));
            block.scope == BlockScope::Lasting && !block.seats.is_empty()
        });
        hall.inherited_facts.out_of_service.extend(blocks);

        // Not a warning, because `--strict` would then refuse a layout from which a broken seat was removed.
        for block in unmatched {
            let seats = escape_line(format!("{}, {}", hall.place_name(), blocks::describe(&block)));
            self.notes.push(format!(
                "blocked seats that the new layout lacks: {seats}\n  if they were renamed, block them again"
            ));
        }
    }

    /// Remembers the other openings, and the new names that they have for this one's halls.
    pub(super) fn add_other_openings(&mut self, openings: Vec<OtherOpening>) {
        for ((venue, id_key), (id, name)) in renamed_halls(&openings) {
            let is_here = |hall: &Hall| venue_key(hall.venue.as_ref()) == venue;
            let halls = &mut self.programme.halls;
            let has_new_name =
                |hall: &Hall| hall.is_new && is_here(hall) && hall_key(&hall.name) == hall_key(name);
            let has_id = |hall: &Hall| is_here(hall) && hall.room().1 == id_key;

            // As under its id, a hall that the opening has already is not added again.
            if halls.iter().any(has_id) {
                halls.retain(|hall| has_id(hall) || !has_new_name(hall));
            }
            for hall in halls.iter_mut().filter(|hall| has_id(hall) || has_new_name(hall)) {
                hall.hall_name = Some(name.clone());
                if let Some(plan) = self.plans.get_mut(&hall.plan).filter(|_| hall.is_new) {
                    hall.take_id(plan, id);
                }
            }
        }
        self.programme.other_openings = openings;
    }

    /// Returns whether the new `hall` is written. An earlier opening's hall is, even without showings.
    fn is_added(&self, hall: &Hall, check: &ScheduleCheck) -> bool {
        hall.origin.is_some()
            || self.new_layouts.contains(&hall.plan)
            || check.showings.iter().any(|it| it.is_imported() && it.showing.plan == hall.plan)
    }

    /// Returns the preview's lines about the halls of `--hall` that the import adds.
    pub(super) fn describe_files(&self, check: &ScheduleCheck) -> String {
        let added = self.programme.halls.iter().filter(|it| it.is_from_file() && self.is_added(it, check));
        String::from_iter(added.map(|hall| {
            let seats = seat_ids(&self.plans[&hall.plan]).count();
            format!("hall `{}`: new, with {seats} seats\n", isolate(hall.place_name()))
        }))
    }

    /// Returns a note for each hall of `--hall` that the opening lacks and the import does not add.
    pub(super) fn unused_files(&self, check: &ScheduleCheck) -> Vec<String> {
        let unused = self.programme.halls.iter().filter(|it| it.is_from_file() && !self.is_added(it, check));
        Vec::from_iter(unused.map(|hall| {
            let remedy = match hall.venue {
                Some(_) => "check its spelling",
                None => {
                    "check its spelling, and if several venues have such a hall, write --hall VENUE/NAME=FILE"
                }
            };
            let name = isolate(hall.place_name());
            format!("hall `{name}`: not added, because no imported showing uses it\n  {remedy}")
        }))
    }

    /// Returns the plans to write, and a draft's new facts. In a draft, a new hall gets its new standard prices in its
    /// plan, so its showings in `check` are priced relative to those. An existing hall's are stated, because other
    /// showings rely on its plan.
    pub(super) fn take_plans(
        &mut self,
        check: &mut ScheduleCheck,
        now: Timestamp,
    ) -> (BTreeMap<String, Plan>, Facts) {
        let mut written = BTreeMap::new();
        let mut facts = Facts::default();
        for hall in &self.programme.halls {
            let mut changes = check.standard_changes.iter().filter(|_| self.programme.is_file);
            let change = changes.find(|it| it.is_about(hall));
            if !hall.is_new {
                if let Some(plan) = self.plans.get(&hall.plan) {
                    hall.state_inherited(plan, &mut facts);
                    written.extend(self.updated_plans.take(&hall.plan).map(|name| (name, plan.clone())));
                }
                if let Some(change) = change {
                    let today = business_day_at(now, hall.time_zone().map(String::as_str));
                    facts.add_standard(hall, &hall.overrides(&change.after), change.from.or(Some(today)));
                }
                continue;
            }

            let Some(mut plan) = self.plans.remove(&hall.plan).filter(|_| self.is_added(hall, check)) else {
                continue;
            };
            let lines =
                check.showings.iter_mut().filter(|it| it.is_imported() && it.showing.plan == hall.plan);
            let mut showings = Vec::from_iter(lines.map(|line| &mut line.showing));
            if let Some(change) = change.filter(|it| it.from.is_none()) {
                set_prices(&mut plan, change.after.clone());
                let changed = Hall::from_plan(&hall.plan, &plan);
                showings
                    .iter_mut()
                    .for_each(|it| it.prices = changed.overrides(&it.prices.merged_over(&hall.prices)));
            }

            hall.state_inherited(&plan, &mut facts);
            if let Some(change) = change.filter(|it| it.from.is_some()) {
                facts.add_standard(hall, &hall.overrides(&change.after), change.from);
            }
            // A published opening accepts facts only about a venue that it knows, and the showings come later.
            if showings.is_empty() || (!self.programme.is_file && !hall.inherited_facts.is_empty()) {
                facts.add_place(hall);
            }
            written.insert(hall.plan.clone(), plan);
        }
        (written, facts)
    }
}
