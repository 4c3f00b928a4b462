//! Adding, changing and cancelling showings, and the timed sale of their seats.

mod batch;
mod halls;
mod listing;
mod returns;
mod time_zones;

use serde::Serialize;
use usher_events::calendar::is_fixed_offset;
use usher_events::event::{HallChanged, SeatsBlocked, ShowingChanged};
use usher_events::film::film_key;
use usher_events::ids::{PlanName, ShowingId};
use usher_events::plan::{Showing, Titles};
use usher_events::prices::{PriceBasis, Prices};
use usher_events::time::Timestamp;
use usher_events::venues::venue_key;

pub use self::batch::{ShowingBatch, ShowingChange};
pub(crate) use self::returns::ReturnedSeats;
use self::time_zones::VenueZones;
pub(crate) use self::time_zones::with_time_zones;
use crate::indexes::ShowingIndex;
use crate::inventory::SaleStart;
use crate::schedule::checks::check_showing;
use crate::{ApplyError, Decision, Opening, Refusal};

/// Changes to a showing. Fields that are `None` keep their values.
#[derive(Debug, Clone, Default, PartialEq, Serialize)]
pub struct ShowingPatch {
    /// The new title.
    pub title: Option<String>,
    /// The title in other languages.
    pub titles: Option<Titles>,
    /// The new start time.
    pub starts_at: Option<Timestamp>,
    /// The offset from UTC that `starts_at` was written with. The request digest excludes it.
    #[serde(skip)]
    pub start_offset_s: i32,
    /// The venue's time zone; `Some(None)` derives it as for a new showing.
    pub time_zone: Option<Option<String>>,
    /// Whether the showing is cancelled.
    pub cancelled: Option<bool>,
    /// The name of the new hall's plan.
    #[serde(skip_serializing_if = "Option::is_none")]
    pub plan: Option<PlanName>,
    /// The new end time; `Some(None)` removes it. If omitted, the end moves with the start.
    #[serde(skip_serializing_if = "Option::is_none")]
    pub ends_at: Option<Option<Timestamp>>,
    /// The cinema or theatre; `Some(None)` removes it.
    #[serde(skip_serializing_if = "Option::is_none")]
    pub venue: Option<Option<String>>,
    /// The venue's region; `Some(None)` removes it.
    #[serde(skip_serializing_if = "Option::is_none")]
    pub region: Option<Option<String>>,
    /// The showing's id in the operator's own system; `Some(None)` removes it.
    #[serde(skip_serializing_if = "Option::is_none")]
    pub external_id: Option<Option<String>>,
    /// The showing's new price overrides, which replace all earlier ones.
    #[serde(skip_serializing_if = "Option::is_none")]
    pub prices: Option<Prices>,
    /// Whether the showing shares its hall.
    #[serde(skip_serializing_if = "Option::is_none")]
    pub shares_hall: Option<bool>,
    /// Whether the sale has ended for good.
    #[serde(skip_serializing_if = "Option::is_none")]
    pub sale_ended: Option<bool>,
    /// The film's code; `Some(None)` removes it.
    #[serde(skip_serializing_if = "Option::is_none")]
    pub film_code: Option<Option<String>>,
    /// The film's age rating; `Some(None)` removes it.
    #[serde(skip_serializing_if = "Option::is_none")]
    pub age_rating: Option<Option<String>>,
    /// The film's distributor; `Some(None)` removes it.
    #[serde(skip_serializing_if = "Option::is_none")]
    pub distributor: Option<Option<String>>,
    /// Why the showing has its prices.
    #[serde(skip_serializing_if = "Option::is_none")]
    pub price_basis: Option<PriceBasis>,
    /// What an import remembers of the showing.
    #[serde(skip_serializing_if = "Option::is_none")]
    pub import_mark: Option<String>,
}

impl ShowingPatch {
    /// Only the sender knows whether a new title is a correction, which keeps the film's details, or another film.
    fn check_states_film(&self, before: &Showing) -> Result<(), Refusal> {
        if self.title.as_ref().is_none_or(|title| film_key(title) == film_key(&before.title)) {
            return Ok(());
        }

        let details = [
            ("film_code", &before.film_code, &self.film_code),
            ("age_rating", &before.age_rating, &self.age_rating),
            ("distributor", &before.distributor, &self.distributor),
        ];
        let omitted = details.into_iter().find(|(_, known, stated)| known.is_some() && stated.is_none());
        omitted.map_or(Ok(()), |(field, ..)| {
            Err(Refusal::invalid(
                field,
                "required with a new title: send the film's value, or null to remove it",
            ))
        })
    }

    /// Applies every field of the patch except `plan` to the showing `before`.
    fn apply(self, before: Showing) -> Showing {
        let starts_at = self.starts_at.unwrap_or(before.starts_at);
        let moved = |end: Timestamp| Timestamp(end.0.saturating_add(starts_at.ms_since(before.starts_at)));
        let price_basis = self.price_basis_after(&before);

        Showing {
            title: self.title.unwrap_or(before.title),
            titles: self.titles.unwrap_or(before.titles),
            starts_at,
            ends_at: self.ends_at.unwrap_or(before.ends_at.map(moved)),
            time_zone: self.time_zone.unwrap_or(before.time_zone),
            venue: self.venue.unwrap_or(before.venue),
            region: self.region.unwrap_or(before.region),
            external_id: self.external_id.unwrap_or(before.external_id),
            cancelled: self.cancelled.unwrap_or(before.cancelled),
            prices: self.prices.unwrap_or(before.prices),
            shares_hall: self.shares_hall.unwrap_or(before.shares_hall),
            sale_ended: self.sale_ended.unwrap_or(before.sale_ended),
            film_code: self.film_code.unwrap_or(before.film_code),
            age_rating: self.age_rating.unwrap_or(before.age_rating),
            distributor: self.distributor.unwrap_or(before.distributor),
            price_basis,
            import_mark: self.import_mark.or(before.import_mark),
            ..before
        }
    }

    /// Prices that come without a basis are the showing's own. One that never had a basis gets none, because recording
    /// it would end a rollback to 0.9.0. The prices of single seats do not count, because a rise leaves them alone.
    fn price_basis_after(&self, before: &Showing) -> Option<PriceBasis> {
        let recorded = before.price_basis.clone();
        let is_new = |prices: &&Prices| {
            prices.category_prices != before.prices.category_prices
                || prices.ticket_types != before.prices.ticket_types
        };
        self.price_basis.clone().or(match self.prices.as_ref().filter(is_new) {
            None => recorded,
            Some(prices) if prices.is_empty() => None,
            Some(_) => recorded.and(Some(PriceBasis::Own)),
        })
    }
}

impl Opening {
    /// Whether the sale has begun, no seat is available, and no hold can return one.
    pub fn is_sold_out(&self, now: Timestamp) -> bool {
        self.lifecycle.opens_at() <= now
            && self.holds.next_expiry().is_none()
            && self.inventory.is_sold_out(now, &self.policy)
    }

    pub(crate) fn add_showing(
        &self,
        now: Timestamp,
        showing: &Showing,
        start_offset_s: i32,
    ) -> Result<Decision, Refusal> {
        self.lifecycle.check_not_closed()?;
        // The id of a showing that was cancelled while unsold may be reused.
        let known = self.inventory.find(&showing.showing);
        if known.is_some_and(|at| !self.inventory.showing(at).cancelled || !self.is_unsold(at)) {
            return Err(Refusal::IdReused);
        }
        check_showing("", showing)?;

        let mut showing = showing.clone();
        if showing.time_zone.is_none() {
            showing.time_zone = self.zones_of_others(&showing).zone_for("", &showing, start_offset_s)?;
        }
        self.stated.price(&mut showing, self.inventory.halls());
        match known {
            Some(at) => self.inventory.change_hall(now, at, showing, true),
            None => self.inventory.add_showing(now, &showing),
        }
    }

    fn zones_of_others(&self, showing: &Showing) -> VenueZones {
        let venue = venue_key(showing.venue.as_deref());
        let at_venue = self.calendar.showings_at(&venue).map(|at| self.inventory.showing(at));
        VenueZones::beside(showing, at_venue.filter(|other| other.showing != showing.showing))
    }

    /// The time zone of a changed showing. Only a change of its start, venue or zone may move it to another day.
    fn zone_after(
        &self,
        before: &Showing,
        after: &Showing,
        patch: &ShowingPatch,
    ) -> Result<Option<String>, Refusal> {
        let is_stated = matches!(patch.time_zone, Some(Some(_)));
        let has_other_venue = after.venue != before.venue;
        let is_moved = has_other_venue || after.starts_at != before.starts_at;
        if is_stated || (!is_moved && after.time_zone == before.time_zone) {
            return Ok(after.time_zone.clone());
        }

        let zones = self.zones_of_others(after);
        match &after.time_zone {
            None => zones.zone_for("", after, patch.start_offset_s),
            Some(zone) if is_fixed_offset(zone) && patch.start_offset_s != 0 => {
                zones.zone_for("", after, patch.start_offset_s)
            }
            Some(zone) if has_other_venue || is_fixed_offset(zone) => {
                Ok(zones.named_zone(after).or_else(|| Some(zone.clone())))
            }
            Some(zone) => Ok(Some(zone.clone())),
        }
    }

    /// Corrects, postpones or cancels a showing, even long after the sale.
    pub(crate) fn change_showing(
        &self,
        now: Timestamp,
        showing: &ShowingId,
        patch: &ShowingPatch,
        only_if_unsold: bool,
    ) -> Result<Decision, Refusal> {
        let at = self.inventory.require(showing)?;
        let decision = self.patch_showing(now, at, patch)?;

        if only_if_unsold && matches!(decision, Decision::Accepted(_)) {
            self.inventory.check_no_seat_taken(at)?;
        }
        Ok(decision)
    }

    fn patch_showing(
        &self,
        now: Timestamp,
        at: ShowingIndex,
        patch: &ShowingPatch,
    ) -> Result<Decision, Refusal> {
        let before = self.inventory.showing(at);
        patch.check_states_film(before)?;
        let mut after = patch.clone().apply(before.clone());
        after.time_zone = self.zone_after(before, &after, patch)?;

        if before.sale_ended && !after.sale_ended {
            return Err(Refusal::invalid("sale_ended", "the sale has ended for good; add a new showing"));
        }

        // Skip validation for a pure cancellation or end of sale, so that data accepted by an earlier release cannot
        // block it.
        if after != (Showing { cancelled: after.cancelled, sale_ended: after.sale_ended, ..before.clone() }) {
            check_showing("", &after)?;
        }

        after.plan = patch.plan.clone().unwrap_or(after.plan);
        if patch.prices.is_none() {
            self.stated.follow_standard(before, &mut after, self.inventory.halls());
        }
        if after.plan != before.plan {
            let is_unsold = self.is_unsold(at);
            if is_unsold {
                // A timer blocks these again if the showing stays in their hall.
                let unusable = self.out_of_service(at).into_iter().map(|(seat, _)| seat).collect();
                self.inventory.check_keeps_blocks(at, &after.plan, unusable)?;
            }
            return self.inventory.change_hall(now, at, after, is_unsold);
        }
        if after == *before {
            return Ok(Decision::Already);
        }
        if after.shares_hall && !before.shares_hall {
            self.inventory.check_can_share(at, &after)?;
        }
        // An earlier release may have accepted incomplete prices, which must not block other changes.
        if after.prices != before.prices {
            self.inventory.check_new_prices(at, &after)?;
        }
        Ok(Decision::Accepted(ShowingChanged { at: now, showing: after }.into()))
    }

    /// Whether no seat of a showing is held, and none was ever booked.
    fn is_unsold(&self, at: ShowingIndex) -> bool {
        !self.inventory.has_held_seats(at) && !self.bookings.has_booking_in(at)
    }

    /// When blocked seats next go on sale. Once the opening has closed, only withheld seats are unblocked, so
    /// that the box office can sell them.
    pub(crate) fn next_sale_start(&self) -> Option<SaleStart> {
        if self.lifecycle.is_closed() {
            self.returns.next_sale_start(&self.inventory)
        } else {
            self.inventory.next_sale_start()
        }
    }

    pub(crate) fn put_due_seats_on_sale(&self, now: Timestamp) -> Result<Decision, Refusal> {
        let unblocked = self.next_sale_start().and_then(|start| self.inventory.unblock_due_seats(now, start));
        Ok(Decision::Accepted(unblocked.ok_or(Refusal::NotDue)?.into()))
    }

    // --- applying events ---

    pub(crate) fn apply_showing_changed(&mut self, event: &ShowingChanged) -> Result<(), ApplyError> {
        let Some(cancelled) = self.inventory.showing_changed(&event.showing)? else { return Ok(()) };
        let holders = self.holds.expire_for_cancelled_showing(cancelled, event.at)?;
        for ticket in holders.into_iter().chain(self.bookings.showing_cancelled(cancelled)) {
            self.customers.showing_cancelled(self.person_of(&ticket));
        }
        Ok(())
    }

    pub(crate) fn apply_hall_changed(&mut self, event: &HallChanged) -> Result<(), ApplyError> {
        let reseating = self.inventory.hall_changed(event, &self.policy)?;
        self.holds.remap_seat_indexes(&reseating);
        self.bookings.remap_seat_indexes(&reseating);
        Ok(())
    }

    pub(crate) fn apply_seats_blocked(&mut self, event: &SeatsBlocked) -> Result<(), ApplyError> {
        let start = self.inventory.apply_blocked(event, &self.policy)?;
        self.returns.record_blocked_seats(start, &self.inventory);
        Ok(())
    }
}
