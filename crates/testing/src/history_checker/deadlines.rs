//! Checks that no command is accepted after the deadline of a hold, admission or withheld seat. The audit
//! relies on timer events for this, and tolerates their absence during the draw and while a cancellation
//! waits for an upgrade.

use std::collections::HashMap;

use usher_events::event::{Event, TAKEOVER_GRACE_S};
use usher_events::ids::{HoldId, SeatId, ShowingId, Ticket};
use usher_events::time::Timestamp;

#[derive(Debug, Default)]
pub(super) struct Deadlines {
    /// The expiry time of every hold so far, including holds that ended.
    pub(super) hold_deadlines: HashMap<HoldId, Timestamp>,
    admission_deadlines: HashMap<Ticket, Timestamp>,
    withheld_until: HashMap<(ShowingId, SeatId), Timestamp>,
}

impl Deadlines {
    pub(super) fn check_command(&self, event: &Event) -> Result<(), String> {
        let deadline = match event {
            Event::HoldReleased(event) => self.hold_deadlines.get(&event.released.hold),
            Event::HoldExtended(event) => self.hold_deadlines.get(&event.hold),
            Event::VisitorEntered(event) => self.admission_deadlines.get(&event.ticket),
            _ => None,
        };
        let mut deadlines = deadline.into_iter().chain(self.withheld_until.values());
        rule!(deadlines.all(|deadline| event.at() < *deadline), "{} came after a deadline", event.kind());
        Ok(())
    }

    pub(super) fn record(&mut self, event: &Event) {
        let mut forget = |showing: &ShowingId, seats: &[SeatId]| {
            self.withheld_until.retain(|(of, seat), _| of != showing || !seats.contains(seat));
        };

        match event {
            Event::SeatsHeld(event) => drop(self.hold_deadlines.insert(event.hold, event.expires_at)),
            Event::HoldExtended(event) => drop(self.hold_deadlines.insert(event.hold, event.expires_at)),
            Event::BookingExchanged(event) if event.creates_hold() => {
                self.hold_deadlines.insert(event.new.hold, event.at);
            }
            Event::PaymentStarted(event) => {
                self.hold_deadlines.extend(event.pay_by.map(|at| (event.hold, at)))
            }
            Event::VisitorsAdmitted(event) => {
                self.admission_deadlines.extend(event.admitted.iter().map(|it| (it.ticket, event.enter_by)));
            }
            Event::VisitorsCalled(event) => {
                self.admission_deadlines.extend(event.called.iter().map(|it| (it.ticket, event.enter_by)));
            }
            Event::TicketMoved(event) => {
                let deadline = self.admission_deadlines.remove(&event.from);
                self.admission_deadlines.extend(deadline.map(|at| (event.to, at)));
            }
            Event::SeatsBlocked(event) => {
                forget(&event.showing, &event.kept);
                for seat in &event.seats {
                    self.withheld_until
                        .extend(event.until.map(|at| ((event.showing.clone(), seat.clone()), at)));
                }
            }
            Event::SeatsUnblocked(event) => forget(&event.showing, &event.seats),
            Event::HouseSeatsReleased(event) => forget(&event.showing.showing, &event.unblocked),
            Event::HallChanged(event) if event.fresh => {
                self.withheld_until.retain(|(of, _), _| *of != event.showing.showing);
            }
            _ => {}
        }
    }

    pub(super) fn extend_after_takeover(&mut self, at: Timestamp) {
        for deadline in self.hold_deadlines.values_mut().chain(self.admission_deadlines.values_mut()) {
            *deadline = at.plus_s(TAKEOVER_GRACE_S).max(*deadline);
        }
    }
}
