//! The hall time that this tenure's writer has set aside for commands that are asking the other partitions.

use std::sync::Arc;

use usher_events::ids::OpeningId;
use usher_events::time::Timestamp;
use usher_log::record::Offset;
use usher_opening::HallClaim;

use crate::writer::{HallQuestion, ReservationId};

/// A reservation whose caller has vanished lapses after this time.
const LAPSE_AFTER_S: u32 = 30;

/// A reservation may end at any time without harm, because its command is then not accepted.
#[derive(Debug, Default)]
pub(crate) struct Reservations {
    standing: Vec<Reservation>,
    made: u64,
}

#[derive(Debug)]
struct Reservation {
    id: ReservationId,
    opening: OpeningId,
    claim: Arc<HallClaim>,
    lapses_at: Timestamp,
}

impl Reservations {
    pub(super) fn add(
        &mut self,
        epoch: Option<Offset>,
        question: &HallQuestion,
        now: Timestamp,
    ) -> ReservationId {
        self.drop_lapsed(now);
        self.made += 1;

        let id = ReservationId { epoch, number: self.made };
        let HallQuestion { opening, claim, .. } = question.clone();
        self.standing.push(Reservation { id, opening, claim, lapses_at: now.plus_s(LAPSE_AFTER_S) });
        id
    }

    /// Ends a reservation, and returns its claim if it still stood.
    pub(super) fn take(&mut self, id: ReservationId) -> Option<Arc<HallClaim>> {
        let found = self.standing.iter().position(|reservation| reservation.id == id)?;
        Some(self.standing.swap_remove(found).claim)
    }

    /// Settles the competition between these reservations and the asker's: the smaller opening id stays. Returns
    /// whether that is the asker's.
    pub(super) fn yield_to(&mut self, question: &HallQuestion, now: Timestamp) -> bool {
        self.drop_lapsed(now);

        let competes = |reservation: &Reservation| reservation.claim.competes_with(&question.claim);
        if self.standing.iter().any(|it| it.opening < question.opening && competes(it)) {
            return false;
        }
        self.standing.retain(|reservation| !competes(reservation));
        true
    }

    /// Ends the reservations of commands that may have been told an earlier state of the seats that `claim` reports.
    pub(super) fn end_outdated(&mut self, claim: &HallClaim) {
        self.standing.retain(|reservation| !reservation.claim.inherits_seats_of(claim));
    }

    pub(crate) fn clear(&mut self) {
        self.standing.clear();
    }

    fn drop_lapsed(&mut self, now: Timestamp) {
        self.standing.retain(|reservation| reservation.lapses_at > now);
    }
}
