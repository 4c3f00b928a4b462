//! The request bodies that change a showing.

use serde::Deserialize;
use usher_events::ids::{PlanName, ShowingId};
use usher_events::plan::Titles;
use usher_events::prices::{PriceBasis, Prices};
use usher_events::time::{Timestamp, WrittenTime};
use usher_opening::{ShowingChange, ShowingPatch};

use super::openings::{deserialize_present, deserialize_present_time};

/// Declares a struct with its own fields, followed by the changes. It is a macro for the same reason as the one in
/// `showing_fields.rs`.
macro_rules! with_showing_changes {
    ($(#[$($attribute:tt)*])* struct $name:ident { $($own_fields:tt)* }) => {
        $(#[$($attribute)*])*
        #[derive(Debug, Deserialize, utoipa::ToSchema)]
        #[serde(deny_unknown_fields)]
        pub(super) struct $name {
            $($own_fields)*
            /// The showing's new title, as shown to visitors.
            #[schema(value_type = String, required = false)]
            title: Option<String>,
            /// Replaces all translations of the title: `{}` removes them, and null leaves them unchanged.
            // The schema is nullable, because generated clients would otherwise send `{}` for an unset field.
            #[schema(value_type = Option<BTreeMap<String, String>>)]
            titles: Option<Titles>,
            /// The showing's new start time.
            #[schema(value_type = String, format = DateTime, required = false, example = "2036-03-09T10:00:00Z")]
            starts_at: Option<WrittenTime>,
            /// The venue's time zone; null derives it as for a new showing.
            #[serde(default, deserialize_with = "deserialize_present")]
            #[schema(value_type = Option<String>)]
            time_zone: Option<Option<String>>,
            /// True cancels the showing: sales stop, every booking is cancelled, and the shop is notified to refund them.
            /// False resumes sales.
            #[schema(value_type = bool, required = false)]
            cancelled: Option<bool>,
            /// The name of another of the opening's seating plans to switch to. If nothing is held and nothing was
            /// ever booked, any plan is allowed. Otherwise it must keep every seat's label and price, and can add
            /// seats.
            #[schema(value_type = String, required = false)]
            plan: Option<PlanName>,
            /// The showing's end time; null removes it. If omitted, it moves with `starts_at`.
            #[serde(default, deserialize_with = "deserialize_present_time")]
            #[schema(value_type = Option<String>, format = DateTime)]
            ends_at: Option<Option<Timestamp>>,
            /// The cinema or theatre; null removes it.
            #[serde(default, deserialize_with = "deserialize_present")]
            #[schema(value_type = Option<String>)]
            venue: Option<Option<String>>,
            /// The venue's city or region; null removes it.
            #[serde(default, deserialize_with = "deserialize_present")]
            #[schema(value_type = Option<String>)]
            region: Option<Option<String>>,
            /// The performance's id in your own system; null removes it.
            #[serde(default, deserialize_with = "deserialize_present")]
            #[schema(value_type = Option<String>)]
            external_id: Option<Option<String>>,
            /// Prices for new holds. They override the plan's and replace earlier overrides; `{}` restores the plan's.
            /// Existing holds and bookings keep their prices.
            prices: Option<Prices>,
            /// True lets another showing sell the seats that this one's plan blocks, at the same time.
            #[schema(value_type = bool, required = false)]
            shares_hall: Option<bool>,
            /// True ends the sale for good, also at the box office. Bookings stay valid, and only their seats stay occupied.
            #[schema(value_type = bool, required = false)]
            sale_ended: Option<bool>,
            /// The film's code; null removes it. Required with a new `title` if the showing has one.
            #[serde(default, deserialize_with = "deserialize_present")]
            #[schema(value_type = Option<String>)]
            film_code: Option<Option<String>>,
            /// The film's age rating; null removes it. Required with a new `title` if the showing has one.
            #[serde(default, deserialize_with = "deserialize_present")]
            #[schema(value_type = Option<String>)]
            age_rating: Option<Option<String>>,
            /// The film's distributor; null removes it. Required with a new `title` if the showing has one.
            #[serde(default, deserialize_with = "deserialize_present")]
            #[schema(value_type = Option<String>)]
            distributor: Option<Option<String>>,
            /// Why the showing has its prices. New `prices` without it are no longer the standard or a band.
            price_basis: Option<PriceBasis>,
            /// Set by schedule imports, to recognise what staff change later. Leave it out of other changes.
            import_mark: Option<String>,
            /// True refuses the change if a seat is held or booked.
            #[schema(value_type = bool, required = false)]
            only_if_unsold: Option<bool>,
        }

        impl $name {
            pub(super) fn into_change(self, showing: ShowingId) -> ShowingChange {
                let patch = ShowingPatch {
                    title: self.title,
                    titles: self.titles,
                    starts_at: self.starts_at.map(|start| start.at),
                    start_offset_s: self.starts_at.map_or(0, |start| start.offset_s),
                    time_zone: self.time_zone,
                    cancelled: self.cancelled,
                    plan: self.plan,
                    ends_at: self.ends_at,
                    venue: self.venue,
                    region: self.region,
                    external_id: self.external_id,
                    prices: self.prices.map(Prices::normalized),
                    shares_hall: self.shares_hall,
                    sale_ended: self.sale_ended,
                    film_code: self.film_code,
                    age_rating: self.age_rating,
                    distributor: self.distributor,
                    price_basis: self.price_basis,
                    import_mark: self.import_mark,
                };
                ShowingChange { showing, patch, only_if_unsold: self.only_if_unsold == Some(true) }
            }
        }
    };
}

with_showing_changes! {
    /// Changes to a showing. Omitted fields are unchanged.
    struct ShowingChanges {}
}

with_showing_changes! {
    /// Changes to one of many showings. Omitted fields are unchanged.
    struct ShowingChangeBody {
        /// Showing id.
        #[schema(value_type = String, example = "gangnam-1-1900")]
        showing: ShowingId,
    }
}

impl From<ShowingChangeBody> for ShowingChange {
    fn from(body: ShowingChangeBody) -> Self {
        let showing = body.showing.clone();
        body.into_change(showing)
    }
}
