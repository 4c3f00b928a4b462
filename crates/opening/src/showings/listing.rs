//! The list of showings that the writer gives to admitted visitors while the views are down.

use usher_events::event::TicketState;
use usher_events::ids::{ShowingId, Ticket};
use usher_events::time::Timestamp;

use crate::{CommandResult, Opening, Refusal};

/// Limits the size of the response, because it is built on the writer's thread.
const MAX_LISTED_SHOWINGS: usize = 100;

impl Opening {
    /// Lists `preferred`, and then other showings that are on sale at `at`: if there are too many, those whose sale ends
    /// first. Refuses unless the visitor is admitted, is inside or has booked, so that the waiting crowd cannot overload
    /// the writer.
    pub fn showings_for(
        &self,
        ticket: &Ticket,
        preferred: Option<&ShowingId>,
        at: Timestamp,
    ) -> Result<Vec<CommandResult>, Refusal> {
        let state = self.queue.require(ticket)?.state;
        if !matches!(state, TicketState::Admitted | TicketState::Inside | TicketState::Done) {
            return Err(Refusal::NotInside { state });
        }

        let mut on_sale =
            Vec::from_iter(self.inventory.showings_on_sale(at, &self.policy).take(MAX_LISTED_SHOWINGS));
        on_sale.sort_unstable();

        let on_sale = on_sale.into_iter().map(|index| &self.inventory.showing(index).showing);
        let ids = preferred.into_iter().chain(on_sale.filter(|id| Some(*id) != preferred));
        let showings = ids.filter_map(|id| self.inventory.showing_result(id)).take(MAX_LISTED_SHOWINGS);
        Ok(showings.collect())
    }
}
