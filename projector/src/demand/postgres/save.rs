//! Stores what a batch changed in an opening's demand.

use std::collections::HashMap;
use std::hash::Hash;

use serde::Serialize;
use sqlx::PgConnection;
use usher_events::demand::{Demand, Fan, FanOutcome, PlanStock, ShowingStock, VenueDemand, VenueKey};
use usher_events::ids::{OpeningId, PlanName, ShowingId, Ticket};
use usher_events::policy::Policy;
use usher_events::time::Timestamp;

use super::venue_column;
use crate::json_rows::{TableRow, insert_rows};

/// A batch's figures are changes, because it starts from no venues.
const ADD_TO_VENUE: &str = "
    (opening, venue_key) DO UPDATE
    SET venue = coalesce(demand_venues.venue, excluded.venue), region = coalesce(excluded.region, demand_venues.region),
        sold_out_at = coalesce(demand_venues.sold_out_at, excluded.sold_out_at),
        booked_there = demand_venues.booked_there + excluded.booked_there,
        booked_elsewhere = demand_venues.booked_elsewhere + excluded.booked_elsewhere,
        asked_to_wait = demand_venues.asked_to_wait + excluded.asked_to_wait,
        extra_seats = demand_venues.extra_seats + excluded.extra_seats,
        queuing = demand_venues.queuing + excluded.queuing, left_queue = demand_venues.left_queue + excluded.left_queue";
const REPLACE_FAN: &str = "
    (opening, ticket) DO UPDATE
    SET venue_key = excluded.venue_key, outcome = excluded.outcome, asked_to_wait_at = excluded.asked_to_wait_at,
        state = excluded.state";
const REPLACE_SHOWING: &str =
    "(opening, showing) DO UPDATE SET venue_key = excluded.venue_key, state = excluded.state";
const REPLACE_POLICY: &str = "(opening) DO UPDATE SET state = excluded.state";

pub(super) async fn changes(
    connection: &mut PgConnection,
    opening: &OpeningId,
    partition: i32,
    before: &Demand,
    after: &Demand,
) -> Result<(), sqlx::Error> {
    let venues = after.venues.iter().map(|(key, demand)| VenueRow::new(opening, key, demand));
    insert_rows(connection, partition, &Vec::from_iter(venues), ADD_TO_VENUE).await?;

    let fans = changed(&before.fans, &after.fans).map(|(ticket, fan)| FanRow::new(opening, ticket, fan));
    insert_rows(connection, partition, &Vec::from_iter(fans), REPLACE_FAN).await?;
    let moved = before.fans.keys().filter(|ticket| !after.fans.contains_key(ticket));
    delete_fans(connection, opening, moved.map(ToString::to_string).collect()).await?;

    let showings = changed(&before.stock.showings, &after.stock.showings).map(|(showing, state)| {
        ShowingRow { opening, showing, venue_key: venue_column(&state.venue), state }
    });
    insert_rows(connection, partition, &Vec::from_iter(showings), REPLACE_SHOWING).await?;

    let plans = changed(&before.stock.plans, &after.stock.plans).map(|(plan, state)| PlanRow {
        opening,
        plan,
        state,
    });
    insert_rows(connection, partition, &Vec::from_iter(plans), "DO NOTHING").await?;

    if let Some(state) = after.stock.policy.as_ref().filter(|_| after.stock.policy != before.stock.policy) {
        insert_rows(connection, partition, &[PolicyRow { opening, state }], REPLACE_POLICY).await?;
    }
    Ok(())
}

fn changed<'a, K: Eq + Hash, V: PartialEq>(
    before: &'a HashMap<K, V>,
    after: &'a HashMap<K, V>,
) -> impl Iterator<Item = (&'a K, &'a V)> {
    after.iter().filter(|(key, value)| before.get(key) != Some(value))
}

async fn delete_fans(
    connection: &mut PgConnection,
    opening: &OpeningId,
    tickets: Vec<String>,
) -> Result<(), sqlx::Error> {
    if tickets.is_empty() {
        return Ok(());
    }

    let delete = sqlx::query("DELETE FROM analytics.demand_fans WHERE opening = $1 AND ticket = ANY($2)");
    delete.bind(opening.as_str()).bind(tickets).persistent(false).execute(connection).await.map(drop)
}

#[derive(Serialize)]
struct VenueRow<'a> {
    opening: &'a OpeningId,
    venue_key: &'a str,
    venue: Option<&'a str>,
    region: Option<&'a str>,
    sold_out_at: Option<Timestamp>,
    booked_there: i64,
    booked_elsewhere: i64,
    asked_to_wait: i64,
    extra_seats: i64,
    queuing: i64,
    left_queue: i64,
}

impl TableRow for VenueRow<'_> {
    const TABLE: &'static str = "analytics.demand_venues";
}

impl<'a> VenueRow<'a> {
    fn new(opening: &'a OpeningId, key: &'a VenueKey, demand: &'a VenueDemand) -> Self {
        Self {
            opening,
            venue_key: venue_column(key),
            venue: demand.name.as_deref(),
            region: demand.region.as_deref(),
            sold_out_at: demand.sold_out_at,
            booked_there: demand.fans(FanOutcome::BookedThere),
            booked_elsewhere: demand.fans(FanOutcome::BookedElsewhere),
            asked_to_wait: demand.fans(FanOutcome::AskedToWait),
            extra_seats: demand.seats_wanted - demand.fans(FanOutcome::AskedToWait),
            queuing: demand.fans(FanOutcome::Queuing),
            left_queue: demand.fans(FanOutcome::Left),
        }
    }
}

#[derive(Serialize)]
struct FanRow<'a> {
    opening: &'a OpeningId,
    ticket: &'a Ticket,
    venue_key: String,
    outcome: &'static str,
    asked_to_wait_at: Option<Timestamp>,
    state: &'a Fan,
}

impl TableRow for FanRow<'_> {
    const TABLE: &'static str = "analytics.demand_fans";
}

impl<'a> FanRow<'a> {
    fn new(opening: &'a OpeningId, ticket: &'a Ticket, fan: &'a Fan) -> Self {
        Self {
            opening,
            ticket,
            venue_key: venue_column(&fan.venue()).to_owned(),
            outcome: fan.outcome().name(),
            asked_to_wait_at: fan.asked_to_wait_at(),
            state: fan,
        }
    }
}

#[derive(Serialize)]
struct ShowingRow<'a> {
    opening: &'a OpeningId,
    showing: &'a ShowingId,
    venue_key: &'a str,
    state: &'a ShowingStock,
}

impl TableRow for ShowingRow<'_> {
    const TABLE: &'static str = "analytics.demand_showings";
}

#[derive(Serialize)]
struct PlanRow<'a> {
    opening: &'a OpeningId,
    plan: &'a PlanName,
    state: &'a PlanStock,
}

impl TableRow for PlanRow<'_> {
    const TABLE: &'static str = "analytics.demand_plans";
}

#[derive(Serialize)]
struct PolicyRow<'a> {
    opening: &'a OpeningId,
    state: &'a Policy,
}

impl TableRow for PolicyRow<'_> {
    const TABLE: &'static str = "analytics.demand_policies";
}
