//! Finds the views with wrong figures that a migration could not drop, because an analyst's own object depended on them.

use sqlx::postgres::PgPool;
use usher_outbound::database::with_response_timeout;

/// The views that `migrations/0050_drop_wrong_views.sql` drops, each with what replaces it.
const SUCCESSORS: [(&str, &str); 5] = [
    ("booked_seats_v1", "booked_seats_v3"),
    ("evenings_v1", "showings_v2 for seats, and funnel_v1 and visitors_v1 for the queue"),
    ("sales_v1", "booked_seats_v3"),
    ("sell_through_v2", "booked_seats_v3 for categories, and sell_through_v1 for whole showings"),
    ("showings_v1", "showings_v2"),
];

/// Postgres records a view's dependencies on its rewrite rule, so this names the rule's view instead. An object can also
/// depend on a view's row type, or on an array of it.
const RETIRED_VIEWS_SQL: &str = "
    SELECT name, successor, ARRAY(
        SELECT DISTINCT coalesce(pg_describe_object('pg_class'::regclass, ev_class, 0),
                                 pg_describe_object(classid, objid, objsubid))
        FROM pg_depend LEFT JOIN pg_rewrite ON classid = 'pg_rewrite'::regclass AND pg_rewrite.oid = objid
        WHERE deptype = 'n' AND ev_class IS DISTINCT FROM typrelid
              AND (refclassid = 'pg_class'::regclass AND refobjid = typrelid
                   OR refclassid = 'pg_type'::regclass AND refobjid IN (pg_type.oid, typarray))
        ORDER BY 1)
    FROM unnest($1::text[], $2::text[]) retired (name, successor)
    JOIN pg_type ON typrelid = to_regclass('analytics.' || name)
    ORDER BY name";

/// A view with wrong figures that is still in the schema `analytics`.
#[derive(Debug, Clone, PartialEq, Eq)]
pub struct RetiredView {
    /// The view's name, without its schema.
    pub name: String,
    /// The views to use instead.
    pub successor: String,
    /// What depends on it now, such as `view reports.weekly`.
    pub dependents: Vec<String>,
}

/// Returns the views with wrong figures that the database still has.
pub async fn remaining_retired_views(pool: &PgPool) -> Result<Vec<RetiredView>, sqlx::Error> {
    let query = sqlx::query_as::<_, (String, String, Vec<String>)>(RETIRED_VIEWS_SQL)
        .bind(SUCCESSORS.map(|(name, _)| name))
        .bind(SUCCESSORS.map(|(_, successor)| successor));
    let rows = with_response_timeout(query.fetch_all(pool), std::convert::identity).await?;

    let view = |(name, successor, dependents)| RetiredView { name, successor, dependents };
    Ok(rows.into_iter().map(view).collect())
}
