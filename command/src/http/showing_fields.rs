//! The request bodies that describe a new showing.

use std::collections::BTreeMap;

use serde::Deserialize;
use usher_events::ids::{PlanName, ShowingId};
use usher_events::plan::{Showing, Titles};
use usher_events::prices::{PriceBasis, Prices};
use usher_events::time::{Timestamp, WrittenTime, rfc3339};

/// Declares a struct with its own fields, followed by a showing's. `#[serde(flatten)]` would accept unknown fields, and
/// lose the field's name in errors.
macro_rules! with_showing_fields {
    ($(#[$($attribute:tt)*])* struct $name:ident { $($own_fields:tt)* }) => {
        $(#[$($attribute)*])*
        #[derive(Debug, Deserialize, utoipa::ToSchema)]
        #[serde(deny_unknown_fields)]
        pub(super) struct $name {
            $($own_fields)*
            /// The showing's title, as shown to visitors.
            #[schema(example = "Lumen Gangnam, hall 1, 19:00")]
            title: String,
            /// Translations of the title, by BCP 47 language tag.
            #[serde(default)]
            #[schema(value_type = Map<String, String>, required = false, example = json!({"ko": "노던 라이츠"}))]
            titles: Titles,
            /// When the showing starts.
            #[schema(value_type = String, format = DateTime, example = "2036-03-02T10:00:00Z")]
            starts_at: WrittenTime,
            /// The venue's IANA time zone. All visitors see times in this zone. By default it is that of the venue's
            /// other showings, or else the offset that `starts_at` is written with.
            #[serde(default)]
            #[schema(example = "Asia/Seoul")]
            time_zone: Option<String>,
            /// Name of the hall's seating plan.
            #[schema(value_type = String, example = "gangnam-1")]
            plan: PlanName,
            /// When the showing ends.
            #[serde(default, with = "rfc3339::option")]
            #[schema(value_type = Option<String>, format = DateTime, example = json!(null))]
            ends_at: Option<Timestamp>,
            /// The name of the cinema or theatre. Visitors use it to choose among many showings.
            #[schema(example = "Lumen Gangnam")]
            venue: Option<String>,
            /// The venue's city or region.
            #[schema(example = "Seoul")]
            region: Option<String>,
            /// The performance's id in your own system. The console and `usher audit check` report two showings with one id.
            #[schema(example = "0013-20260302-01-4")]
            external_id: Option<String>,
            /// Prices that override the plan's. If either has any, every seat on sale needs one. By default the showing
            /// gets the hall's standard prices for its day.
            prices: Option<Prices>,
            /// True lets another showing sell the seats that this one's plan blocks, at the same time.
            #[serde(default)]
            #[schema(required = false, example = false)]
            shares_hall: bool,
            /// The film's code, such as KOBIS assigns. Reports count the showings with one code as one film.
            #[schema(example = "20361234")]
            film_code: Option<String>,
            /// The film's age rating, as fans should read it. usher checks nobody's age.
            #[schema(example = "15+")]
            age_rating: Option<String>,
            /// The film's distributor.
            #[schema(example = "Lumen Pictures")]
            distributor: Option<String>,
            /// Why the showing has its prices. A rise changes only the showings that have the standard or a raised band.
            price_basis: Option<PriceBasis>,
            /// Set by schedule imports, to recognise what staff change later. Leave it out of other showings.
            #[schema(example = json!(null))]
            import_mark: Option<String>,
        }

        impl $name {
            pub(super) fn start_offset_s(&self) -> i32 {
                self.starts_at.offset_s
            }

            pub(super) fn into_showing(self, showing: ShowingId) -> Showing {
                Showing {
                    showing,
                    title: self.title,
                    titles: self.titles,
                    starts_at: self.starts_at.at,
                    time_zone: self.time_zone,
                    plan: self.plan,
                    ends_at: self.ends_at,
                    venue: self.venue,
                    region: self.region,
                    external_id: self.external_id,
                    prices: self.prices.unwrap_or_default().normalized(),
                    cancelled: false,
                    shares_hall: self.shares_hall,
                    sale_ended: false,
                    film_code: self.film_code,
                    age_rating: self.age_rating,
                    distributor: self.distributor,
                    price_basis: self.price_basis,
                    import_mark: self.import_mark,
                    released: Default::default(),
                }
            }
        }
    };
}

with_showing_fields! {
    /// A showing's properties.
    struct ShowingFields {}
}

with_showing_fields! {
    /// A showing to include in a new opening.
    struct ShowingBody {
        /// Showing id.
        #[schema(value_type = String, example = "gangnam-1-1900")]
        showing: ShowingId,
    }
}

pub(super) fn start_offsets_s(showings: &[ShowingBody]) -> BTreeMap<ShowingId, i32> {
    showings.iter().map(|body| (body.showing.clone(), body.start_offset_s())).collect()
}

impl From<ShowingBody> for Showing {
    fn from(body: ShowingBody) -> Self {
        let showing = body.showing.clone();
        body.into_showing(showing)
    }
}
