//! How a showing changed over time.

use usher_events::event::{Event, HallChanged, HouseSeatsReleased, ShowingAdded, ShowingChanged};
use usher_events::plan::Showing;

use super::{Act, History, Moment};

impl History {
    /// Each version of a showing, with the act that made it.
    pub(crate) fn showing_versions(&self, showing: u32) -> impl Iterator<Item = (&Act, &Showing)> {
        let id = self.halls.shown(showing).map(|shown| &shown.showing.showing);
        self.acts.iter().filter_map(move |act| {
            let listed = if let Event::OpeningScheduled(event) = &*act.event {
                event.showings.as_slice()
            } else if let Event::ShowingAdded(ShowingAdded { showing, .. })
            | Event::ShowingChanged(ShowingChanged { showing, .. })
            | Event::HallChanged(HallChanged { showing, .. })
            | Event::HouseSeatsReleased(HouseSeatsReleased { showing, .. }) = &*act.event
            {
                std::slice::from_ref(showing)
            } else {
                return None;
            };
            Some((act, listed.iter().find(|showing| Some(&showing.showing) == id)?))
        })
    }

    /// A showing as it was at a moment; none before it was added.
    pub(crate) fn showing_at(&self, showing: u32, when: Moment) -> Option<&Showing> {
        self.showing_versions(showing).take_while(|(act, _)| act.when <= when).last().map(|(_, it)| it)
    }

    /// Whether the venue cancelled a showing between two moments, even if it reinstated it later.
    pub(crate) fn was_cancelled_between(&self, showing: u32, from: Moment, to: Moment) -> bool {
        self.showing_versions(showing).any(|(act, it)| it.cancelled && from < act.when && act.when < to)
    }
}
