//! Finds the hall that a schedule's row names, and that hall's prices for a price band such as `Weekend`.

use std::collections::{BTreeMap, HashMap, HashSet};

use usher_events::plan::Money;
use usher_events::prices::{Prices, TicketType};
pub(super) use usher_halls::Room;

use super::names::{hall_key, hall_slug, unique_id};
use super::rows::Entry;
use super::{Hall, NewHall, Programme, ScheduledShowing};
use crate::band_names::{band_key, loose_band_key};
use crate::cause::Cause;
use crate::files::{ImportError, listed};

const STANDARD_BANDS: [&str; 7] = ["", "standard", "regular", "normal", "default", "일반", "기본"];
/// The English and the Korean word in a band column for "leave this showing's prices as they are".
pub(super) const CURRENT_PRICES: [&str; 2] = ["current", "유지"];

pub(super) fn venue_key(venue: Option<&String>) -> String {
    usher_events::venues::venue_key(venue.map(String::as_str))
}

/// Where a row's showing takes place.
#[derive(Clone)]
pub(super) struct Location<'a> {
    pub(super) room: Room,
    pub(super) plan: String,
    /// `None` for a hall that the opening does not have yet.
    pub(super) hall: Option<&'a Hall>,
    /// An existing showing in the hall, from which new showings copy their time zone and region.
    pub(super) neighbour: Option<&'a ScheduledShowing>,
}

/// For each normalised hall name, the normalised venues that a schedule lists it with.
pub(super) struct VenuesInFile(HashMap<String, HashSet<String>>);

impl VenuesInFile {
    pub(super) fn new(entries: &[Entry]) -> Self {
        let mut venues = HashMap::<_, HashSet<_>>::new();
        for entry in entries {
            venues.entry(hall_key(&entry.hall)).or_default().insert(venue_key(entry.venue.as_ref()));
        }
        Self(venues)
    }

    /// Returns the venue, if all of the hall's rows name the same one.
    pub(super) fn only_venue(&self, hall_key: &str) -> Option<&String> {
        self.0.get(hall_key).filter(|all| all.len() == 1)?.iter().find(|venue| !venue.is_empty())
    }
}

pub(super) struct Halls<'a> {
    programme: &'a Programme,
    /// The halls, by their normalised ids and new names.
    by_name: HashMap<String, Vec<&'a Hall>>,
    by_plan: HashMap<&'a str, &'a Hall>,
    showings: HashMap<(&'a str, String), Vec<&'a ScheduledShowing>>,
    venues_in_file: VenuesInFile,
    plan_names: HashSet<String>,
    pub(super) new: Vec<NewHall>,
}

impl<'a> Halls<'a> {
    pub(super) fn new(programme: &'a Programme, entries: &[Entry]) -> Self {
        let mut halls = Self {
            programme,
            by_name: HashMap::new(),
            by_plan: programme.halls.iter().map(|hall| (hall.plan.as_str(), hall)).collect(),
            showings: HashMap::new(),
            venues_in_file: VenuesInFile::new(entries),
            plan_names: programme.halls.iter().map(|hall| hall.plan.clone()).collect(),
            new: Vec::new(),
        };

        for hall in &programme.halls {
            hall.name_keys().for_each(|key| halls.by_name.entry(key).or_default().push(hall));
        }
        for showing in &programme.showings {
            halls
                .showings
                .entry((&showing.plan, venue_key(showing.venue.as_ref())))
                .or_default()
                .push(showing);
        }
        halls
    }

    pub(super) fn with_plan(&self, plan: &str) -> Option<&'a Hall> {
        self.by_plan.get(plan).copied()
    }

    /// Returns the `Room` for a venue and a hall name. If `venue` is missing and the file lists this hall name under
    /// exactly one venue, uses that venue.
    pub(super) fn room(&self, venue: Option<&String>, name: &str) -> Room {
        let venue = venue_key(venue);
        let name = hall_key(name);
        let only_venue = self.venues_in_file.only_venue(&name);
        (only_venue.filter(|_| venue.is_empty()).cloned().unwrap_or(venue), name)
    }

    pub(super) fn room_of(&self, showing: &ScheduledShowing) -> Room {
        self.room(
            showing.venue.as_ref(),
            self.with_plan(&showing.plan).map_or(showing.plan.as_str(), Hall::name_or_plan),
        )
    }

    fn showings_in(&self, hall: &'a Hall) -> &[&'a ScheduledShowing] {
        self.showings.get(&(hall.plan.as_str(), venue_key(hall.venue.as_ref()))).map_or(&[], Vec::as_slice)
    }

    /// Finds the hall by its name or its plan's name. An unknown hall is added to `new`.
    pub(super) fn locate(&mut self, entry: &Entry) -> Result<Location<'a>, ImportError> {
        let wanted = self.room(entry.venue.as_ref(), &entry.hall);
        let is_at_venue =
            |hall: &&Hall| entry.venue.is_none() || self.room(hall.venue.as_ref(), &entry.hall).0 == wanted.0;
        let mut found: Vec<_> =
            self.programme.halls.iter().filter(|it| it.plan == entry.hall).filter(is_at_venue).collect();
        if found.is_empty() {
            found.extend(self.by_name.get(&wanted.1).into_iter().flatten().copied().filter(is_at_venue));
        }

        let count = |hall: &&'a Hall| self.showings_in(hall).len();
        let Some(usual) = found.iter().copied().max_by_key(count) else {
            let plan = unique_id(&hall_slug(entry.venue.as_deref(), &entry.hall), &mut self.plan_names);
            self.new.push(NewHall {
                plan: plan.clone(),
                name: entry.hall.clone(),
                venue: entry.venue.clone(),
            });
            return Ok(Location { room: wanted, plan, hall: None, neighbour: None });
        };

        // If several plans match, use the one with the most showings, provided that it has over two thirds of them and
        // all the plans describe the same physical hall. Otherwise report the name as ambiguous.
        let room = self.room(usual.venue.as_ref(), usual.name_or_plan());
        let is_one_room =
            found.iter().all(|hall| self.room(hall.venue.as_ref(), hall.name_or_plan()) == room);
        if found.len() > 1 && !(is_one_room && count(&usual) * 3 > found.iter().map(count).sum::<usize>() * 2)
        {
            let plans = listed(found.iter().map(|hall| hall.plan.as_str()));
            return Err(ImportError::new(Cause::AmbiguousHall, &[&entry.hall, &plans]));
        }

        let neighbour = self.showings_in(usual).last().copied();
        Ok(Location { room, plan: usual.plan.clone(), hall: Some(usual), neighbour })
    }

    pub(super) fn unknown_hall_error(&self, entry: &Entry) -> ImportError {
        let name =
            |venue: Option<&String>, hall: &str| venue.map_or(hall.to_owned(), |it| format!("{it} {hall}"));
        // If the schedule's row has no venue, a name that several halls share is ambiguous, so offer the plan's name.
        let offered = |hall: &Hall| match entry.venue {
            Some(_) => name(hall.shown_venue(), hall.shown_name()),
            None if hall.name_keys().last().is_some_and(|key| self.by_name[&key].len() > 1) => {
                hall.plan.clone()
            }
            None => hall.shown_name().to_owned(),
        };
        let known: Vec<_> = self.programme.halls.iter().map(offered).collect();
        let known = listed(known.iter().map(String::as_str));
        ImportError::new(Cause::UnknownHall, &[&name(entry.venue.as_ref(), &entry.hall), &known])
    }
}

/// Maps each normalised band name to one spelling, so that `Weekend` and `weekend` are the same band.
pub(super) struct BandNames {
    spellings: HashMap<String, String>,
    /// The normalised names of the bands that have prices, by `loose_band_key`.
    priced: HashMap<String, HashSet<String>>,
}

impl BandNames {
    pub(super) fn new(programme: &Programme) -> Self {
        let priced = programme.halls.iter().flat_map(|hall| hall.bands.keys());
        let names =
            programme.showings.iter().filter_map(|showing| showing.band.as_ref()).chain(priced.clone());
        let mut by_loose_key = HashMap::<_, HashSet<_>>::new();
        for name in priced {
            by_loose_key.entry(loose_band_key(name)).or_default().insert(band_key(name));
        }
        Self { spellings: names.map(|name| (band_key(name), name.clone())).collect(), priced: by_loose_key }
    }

    pub(super) fn means_current(&self, written: &str) -> bool {
        let key = loose_band_key(written);
        CURRENT_PRICES.contains(&key.as_str()) && !self.priced.contains_key(&key)
    }

    /// Returns the band's name, which is empty for the standard prices. Symbols count only if they tell bands apart.
    pub(super) fn resolve(&mut self, written: &str) -> String {
        let key = band_key(written);
        if let Some(name) = self.spellings.get(&key) {
            return name.clone();
        }

        let loose_key = loose_band_key(written);
        match Vec::from_iter(self.priced.get(&loose_key).into_iter().flatten())[..] {
            _ if STANDARD_BANDS.contains(&key.as_str()) => String::new(),
            [] if STANDARD_BANDS.contains(&loose_key.as_str()) => String::new(),
            [only] => self.spellings[only].clone(),
            _ => self.spellings.entry(key).or_insert_with(|| written.to_owned()).clone(),
        }
    }
}

impl Hall {
    /// Identifies the physical hall. Plans without a name are all different halls.
    pub(super) fn room(&self) -> Room {
        (venue_key(self.venue.as_ref()), hall_key(self.name_or_plan()))
    }

    pub(super) fn name_or_plan(&self) -> &str {
        if self.name.trim().is_empty() { &self.plan } else { &self.name }
    }

    pub(super) fn time_zone(&self) -> Option<&String> {
        self.time_zone.as_ref().or_else(|| self.stated.as_ref()?.time_zone.as_ref())
    }

    pub(super) fn region(&self) -> Option<&String> {
        self.region.as_ref().or_else(|| self.stated.as_ref()?.region.as_ref())
    }

    /// Returns whether this import adds the hall, and does not copy it with its prices from an earlier opening.
    pub(super) fn is_from_file(&self) -> bool {
        self.is_new && self.origin.is_none()
    }

    /// Returns whether the hall is only a plan that a published opening has never used.
    pub(super) fn is_spare(&self) -> bool {
        self.stated.as_ref().is_some_and(|stated| stated.is_spare)
    }

    /// Adds a showing's `own` prices of single seats to a band's `prices`, unless the band has some. In a hall without
    /// categories they are a whole price list, and so are not kept.
    pub(super) fn with_own_seat_prices(&self, mut prices: Prices, own: &Prices) -> Prices {
        if prices.seat_prices.is_empty() && self.categories.iter().ne([""]) {
            prices.seat_prices.clone_from(&own.seat_prices);
        }
        prices
    }

    pub(super) fn unpriced_band_error(&self, band: &str) -> ImportError {
        let named = self.bands.keys().map(String::as_str).filter(|name| !name.is_empty());
        ImportError::new(Cause::UnpricedBand, &[&band, &listed(named)])
    }

    /// Returns whether a showing with the overrides `own` already has the prices of `band`.
    pub(super) fn has_band(&self, own: &Prices, band: &str) -> bool {
        self.band_prices(band).is_some_and(|prices| {
            self.with_own_seat_prices(prices, own).merged_over(&self.prices) == own.merged_over(&self.prices)
        })
    }

    /// Returns the overrides that give a showing the prices of `band`, or `None` if this hall has no prices for it.
    pub(super) fn band_prices(&self, band: &str) -> Option<Prices> {
        let key = band_key(band);
        let Some((_, prices)) = self.bands.iter().find(|(name, _)| band_key(name) == key) else {
            return band.is_empty().then(Prices::default);
        };
        Some(self.overrides(prices))
    }

    /// Returns the part of `prices` that differs from the plan's.
    pub(super) fn overrides(&self, prices: &Prices) -> Prices {
        let mut prices = self.restricted(prices.clone().normalized());
        prices.category_prices.retain(|name, price| self.prices.category_prices.get(name) != Some(price));
        prices.seat_prices.retain(|seat, price| self.prices.seat_prices.get(seat) != Some(price));
        if prices.ticket_types == self.prices.ticket_types {
            prices.ticket_types.clear();
        }
        prices
    }

    /// Removes from `prices` the categories that this hall lacks, and any non-default ticket type that is left
    /// without a price.
    pub(super) fn restricted(&self, mut prices: Prices) -> Prices {
        let restrict =
            |prices: &mut BTreeMap<String, Money>| prices.retain(|name, _| self.categories.contains(name));
        restrict(&mut prices.category_prices);
        prices.ticket_types.iter_mut().for_each(|kind| restrict(&mut kind.category_prices));
        let is_sold = |(nth, kind): &(usize, TicketType)| *nth == 0 || !kind.category_prices.is_empty();
        let ticket_types = prices.ticket_types.into_iter().enumerate().filter(is_sold).map(|(_, kind)| kind);
        Prices { ticket_types: ticket_types.collect(), ..prices }
    }

    pub(super) fn is_priced_with(&self, overrides: &Prices) -> bool {
        self.unpriced_with(overrides).next().is_none()
    }

    pub(super) fn unpriced_seats_error(&self, overrides: &Prices) -> ImportError {
        ImportError::new(Cause::UnpricedHall, &[&self.shown_name(), &listed(self.unpriced_with(overrides))])
    }

    fn unpriced_with(&self, overrides: &Prices) -> impl Iterator<Item = &str> {
        // In a hall without categories, the prices of single seats are a whole price list.
        let is_priced_by_seat = !overrides.seat_prices.is_empty() && self.categories.iter().eq([""]);
        let unpriced = self.unpriced.iter().map(String::as_str);
        unpriced.filter(move |name| !is_priced_by_seat && !overrides.category_prices.contains_key(*name))
    }
}
