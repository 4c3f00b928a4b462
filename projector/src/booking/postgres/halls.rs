//! The halls whose seats change, as the tables have them.

use std::collections::HashMap;
use std::sync::Arc;

use parking_lot::{Mutex, MutexGuard};
use sqlx::postgres::PgRow;
use sqlx::{PgConnection, Row};
use usher_events::ids::{OpeningId, PlanName, SeatId};

use super::super::hall::Hall;
use super::read::seat_state;
use crate::answers::id;
use crate::tables::Fault;

/// How many seats the halls may have that are kept.
const SEATS_CACHED: usize = 1_000_000;

/// Halls by plan, so that a change of two seats does not read a stadium. A
/// plan never changes. Cheap to clone.
#[derive(Debug, Clone, Default)]
pub(super) struct Halls(Arc<Mutex<Cached>>);

#[derive(Debug, Default)]
struct Cached {
    halls: HashMap<(OpeningId, PlanName), Arc<Hall>>,
    seats: usize,
}

impl Halls {
    fn kept(&self) -> MutexGuard<'_, Cached> {
        self.0.lock()
    }

    /// The hall of a plan that is in the tables.
    pub(super) async fn get(
        &self,
        connection: &mut PgConnection,
        opening: &OpeningId,
        plan: &PlanName,
    ) -> Result<Arc<Hall>, Fault> {
        let key = (opening.clone(), plan.clone());
        if let Some(hall) = self.kept().halls.get(&key) {
            return Ok(Arc::clone(hall));
        }
        let query = sqlx::query("SELECT seats, first FROM plans WHERE opening = $1 AND plan = $2");
        let row = query.bind(opening.as_str()).bind(plan.as_str()).fetch_optional(connection).await?;
        let row = row.ok_or_else(|| Fault::Missing(format!("there is no plan `{plan}`")))?;
        Ok(self.keep(key, stored(&row)?))
    }

    /// Keeps the hall of a plan; those from before when there is room.
    pub(super) fn keep(&self, key: (OpeningId, PlanName), hall: Hall) -> Arc<Hall> {
        let hall = Arc::new(hall);
        let mut kept = self.kept();
        if kept.seats + hall.seats().len() > SEATS_CACHED {
            *kept = Cached::default();
        }
        kept.seats += hall.seats().len();
        kept.halls.insert(key, Arc::clone(&hall));
        hall
    }
}

/// The hall in a row with the `seats` of a plan and what each is at `first`.
pub(super) fn stored(row: &PgRow) -> Result<Hall, sqlx::Error> {
    let (seats, first): (Vec<String>, Vec<i16>) = (row.try_get("seats")?, row.try_get("first")?);
    let seat =
        |(seat, first): (&String, i16)| Ok::<_, sqlx::Error>((id(SeatId::new(seat))?, seat_state(first)?));
    Ok(Hall::new(seats.iter().zip(first).map(seat).collect::<Result<_, _>>()?))
}
