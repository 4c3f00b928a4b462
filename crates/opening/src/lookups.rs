//! Answers about the whole programme that visitors' requests need. One thread decides a sale, so none of those requests
//! may scan the showings.

use std::sync::OnceLock;

use hashbrown::{HashMap, HashSet};
use usher_events::event::Event;
use usher_events::plan::Showing;
use usher_events::policy::Policy;
use usher_events::time::Timestamp;
use usher_events::venues::{name_key, showings_in};

use crate::indexes::ShowingIndex;
use crate::inventory::Inventory;
use crate::occupancy::HallCalendar;

/// [`Lookups`] that are built on first use, and not serialised.
#[derive(Debug, Clone, Default)]
pub(crate) struct LazyLookups(OnceLock<Lookups>);

#[derive(Debug, Clone, Default)]
pub(crate) struct Lookups {
    venue_spellings: HashSet<String>,
    /// The first showing's spelling, by venue key.
    first_spellings: HashMap<String, String>,
    /// The ids of renamed venues, by the key of each later name.
    renamed_venues: HashMap<String, String>,
    longest_sales: [Option<ShowingIndex>; 2],
    last_start: Option<Timestamp>,
}

impl LazyLookups {
    pub(crate) fn get(&self, inventory: &Inventory, calendar: &HallCalendar, policy: &Policy) -> &Lookups {
        self.0.get_or_init(|| Lookups::new(inventory, calendar, policy))
    }

    /// Discards the lookups after an event that could change them. Visitors cause no such event.
    pub(crate) fn apply(&mut self, event: &Event) {
        let changes_programme = !showings_in(event).is_empty() || event.hall_facts().is_some();
        if changes_programme || matches!(event, Event::PolicyChanged(_)) {
            self.0.take();
        }
    }
}

impl Lookups {
    fn new(inventory: &Inventory, calendar: &HallCalendar, policy: &Policy) -> Self {
        let showings = || inventory.all_showings().enumerate().map(|(at, it)| (ShowingIndex::new(at), it));
        let venue_key = |at: ShowingIndex| calendar.hall_of(at).venue.as_str();
        let mut lookups =
            Self { last_start: showings().map(|(_, it)| it.starts_at).max(), ..Self::default() };

        for (at, venue) in showings().filter_map(|(at, showing)| Some((at, showing.venue.as_deref()?))) {
            if !lookups.venue_spellings.contains(venue) {
                lookups.venue_spellings.insert(venue.to_owned());
                lookups.first_spellings.entry_ref(venue_key(at)).or_insert_with(|| venue.to_owned());
            }
        }

        for (alias, stated) in calendar.summary().names().aliases().filter(|(alias, _)| alias.hall.is_none())
        {
            if let Some(venue) = &stated.venue {
                lookups.renamed_venues.entry(alias.venue).or_insert_with(|| venue.clone());
            }
        }

        let is_sold =
            |showing: &Showing| showing.venue.is_some() && policy.is_on_sale(showing, Timestamp(i64::MIN));
        let longest_sale_except = |venue: Option<&str>| {
            let candidates =
                showings().filter(|(at, showing)| is_sold(showing) && Some(venue_key(*at)) != venue);
            candidates.max_by_key(|(_, it)| policy.sold_until(it.starts_at, it.ends_at)).map(|(at, _)| at)
        };
        let longest = longest_sale_except(None);
        Self { longest_sales: [longest, longest_sale_except(longest.map(venue_key))], ..lookups }
    }

    /// The opening's own spelling of the venue `name`. `None` if none of its showings is there.
    pub(crate) fn venue_named(&self, name: &str) -> Option<&str> {
        self.venue_spellings
            .get(name)
            .or_else(|| self.first_spellings.get(&name_key(name)))
            .map(String::as_str)
    }

    /// Like [`Self::venue_named`], for a name that the venue got later.
    pub(crate) fn venue_renamed_to(&self, name: &str) -> Option<&str> {
        self.venue_named(self.renamed_venues.get(&name_key(name))?)
    }

    /// Of the showings with a venue, the one that is on sale longest, and then the same among all other venues.
    pub(crate) fn longest_sales(&self) -> impl Iterator<Item = ShowingIndex> {
        self.longest_sales.into_iter().flatten()
    }

    /// When the last showing starts.
    pub(crate) fn last_start(&self) -> Option<Timestamp> {
        self.last_start
    }
}
