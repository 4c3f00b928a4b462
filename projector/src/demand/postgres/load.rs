//! Loads the part of an opening's demand that a batch concerns.

use std::collections::{BTreeSet, HashMap};
use std::hash::Hash;

use serde::de::DeserializeOwned;
use sqlx::{AssertSqlSafe, PgConnection};
use usher_events::demand::{Demand, DemandRecord, Stock, changed_showings, fan_steps};
use usher_events::ids::OpeningId;
use usher_events::policy::Policy;

use crate::tables::TableWriteError;

/// Returns the fans and the stock that `records` read or change.
pub(super) async fn state_for(
    connection: &mut PgConnection,
    opening: &OpeningId,
    records: &[DemandRecord<'_>],
) -> Result<Demand, TableWriteError> {
    let mut tables = OpeningTables { connection, opening };
    let tickets = records.iter().flat_map(fan_steps).map(|(ticket, _)| ticket.to_string());

    let fans = tables.rows("demand_fans", "ticket", "ticket = value", tickets.collect()).await?;
    let stock = tables.stock_for(records).await?;

    Ok(Demand { fans, stock, ..Demand::default() })
}

struct OpeningTables<'a> {
    connection: &'a mut PgConnection,
    opening: &'a OpeningId,
}

impl OpeningTables<'_> {
    async fn stock_for(&mut self, records: &[DemandRecord<'_>]) -> Result<Stock, TableWriteError> {
        let changed = Vec::from_iter(records.iter().flat_map(|record| changed_showings(record.event)));
        if changed.is_empty() {
            return Ok(Stock::default());
        }

        let mut stock = Stock { policy: self.policy().await?, ..Stock::default() };
        let ids = changed.iter().map(|(showing, _)| showing.to_string());
        stock.showings = self.rows("demand_showings", "showing", "showing = value", ids.collect()).await?;

        let former = stock.showings.values().map(|known| &known.plan);
        let plans =
            former.chain(changed.iter().filter_map(|(_, plan)| *plan)).map(ToString::to_string).collect();
        stock.plans = self.rows("demand_plans", "plan", "plan = value", plans).await?;

        // A venue's other showings matter only when one of them runs out of seats, which a trial run reveals.
        let mut trial = stock.clone();
        let venues = records.iter().flat_map(|record| trial.apply(record.event)).collect();
        let at_venue = "venue_key = analytics.short_key(value)";
        stock.showings.extend(self.rows("demand_showings", "showing", at_venue, venues).await?);

        Ok(stock)
    }

    async fn policy(&mut self) -> Result<Option<Policy>, TableWriteError> {
        let query =
            sqlx::query_scalar("SELECT state::text FROM analytics.demand_policies WHERE opening = $1");
        let state: Option<String> =
            query.bind(self.opening.as_str()).fetch_optional(&mut *self.connection).await?;

        Ok(state.as_deref().map(serde_json::from_str).transpose()?)
    }

    /// Returns the states by `id` of the rows that meet the SQL `condition` for a `value` in `wanted`.
    async fn rows<K: DeserializeOwned + Eq + Hash, V: DeserializeOwned>(
        &mut self,
        table: &str,
        id: &str,
        condition: &str,
        wanted: BTreeSet<String>,
    ) -> Result<HashMap<K, V>, TableWriteError> {
        if wanted.is_empty() {
            return Ok(HashMap::new());
        }

        // `OFFSET 0` keeps one index lookup per value. As a join, a plan from when the table was small would read all of
        // the opening's rows for each batch.
        let select = format!(
            "SELECT coalesce(json_object_agg({id}, state), '{{}}')::text FROM UNNEST($2::text[]) AS wanted (value),
             LATERAL (SELECT {id}, state FROM analytics.{table} WHERE opening = $1 AND {condition} OFFSET 0) found"
        );
        let query = sqlx::query_scalar(AssertSqlSafe(select)).bind(self.opening.as_str());
        let query = query.bind(Vec::from_iter(wanted)).persistent(false);
        let states: String = query.fetch_one(&mut *self.connection).await?;

        Ok(serde_json::from_str(&states)?)
    }
}
