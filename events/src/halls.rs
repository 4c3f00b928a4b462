//! Physical halls: which showings are in the same one, when they occupy it, and what staff state about it.

mod facts;
mod keys;
mod labels;
mod occupancy;
mod shown_names;

pub use self::facts::{HallFacts, HallPlace, SeatsInService, SeatsOutOfService, ShownName, StandardPrices};
pub use self::keys::{HallKey, hall_key, hall_name};
pub use self::labels::SeatLabels;
pub use self::occupancy::{ASSUMED_LENGTH_MS, LONG_FILM_MS, Period, is_overlap, occupied_periods};
pub use self::shown_names::{PlaceKey, ShownNames};
