//! The role that analysts sign in with.

use sqlx::postgres::PgPool;
use sqlx::{AssertSqlSafe, Executor};

/// What a role that usher made says of itself.
const MADE_HERE: &str = "Made by usher migrate: reads the views of the schema analytics.";

/// Why the role is not there.
#[derive(Debug, thiserror::Error)]
pub enum AnalystError {
    /// Not a name for a role: choose another.
    #[error(
        "`{0}` is not a valid role name: use at most 63 lower-case letters, digits and `_`, starting with \
         a letter"
    )]
    Name(String),
    /// Somebody else's role has the name: choose another.
    #[error(
        "the role `{0}` already exists and was not created by `usher migrate`; it was not changed: choose \
         another name"
    )]
    Taken(String),
    /// The database refused, or is away.
    #[error("Postgres: {0}")]
    Postgres(#[from] sqlx::Error),
}

fn is_name(name: &str) -> bool {
    let plain = |byte: u8| byte.is_ascii_lowercase() || byte.is_ascii_digit() || byte == b'_';
    name.len() <= 63 && name.starts_with(|c: char| c.is_ascii_lowercase()) && name.bytes().all(plain)
}

/// What makes large objects, which everybody may in a new database.
const LARGE_OBJECTS: &str =
    "pg_catalog.lo_creat(integer), pg_catalog.lo_create(oid), pg_catalog.lo_from_bytea(oid, bytea)";

/// What is left for the role to write.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub enum Writes {
    /// Nothing at all.
    Nothing,
    /// Large objects: only a superuser can forbid them.
    LargeObjects,
}

/// Makes the role `name`, or brings it up to date: it reads the views of
/// `analytics` and nothing else, writes nothing, and no statement of it takes
/// longer than half a minute or keeps a transaction open for longer than one.
/// It has no password until somebody gives it one, e.g. by `\password` in
/// psql. Safe to repeat; a role that was not made here is refused, and not
/// changed. The caller's role needs CREATEROLE, and to own the views.
pub async fn let_analyst_in(pool: &PgPool, name: &str) -> Result<Writes, AnalystError> {
    if !is_name(name) {
        return Err(AnalystError::Name(name.to_owned()));
    }
    let mut transaction = pool.begin().await?;
    // Two at once would both find no role.
    transaction.execute("SELECT pg_advisory_xact_lock(hashtext('usher analyst'))").await?;
    let known = "SELECT shobj_description(oid, 'pg_authid') FROM pg_roles WHERE rolname = $1";
    let known: Option<Option<String>> =
        sqlx::query_scalar(known).bind(name).fetch_optional(&mut *transaction).await?;
    match known {
        None => {
            let create = format!("CREATE ROLE {name} LOGIN CONNECTION LIMIT 10");
            transaction.execute(AssertSqlSafe(create)).await?;
            let sign = format!("COMMENT ON ROLE {name} IS '{MADE_HERE}'");
            transaction.execute(AssertSqlSafe(sign)).await?;
        }
        Some(Some(says)) if says == MADE_HERE => {}
        Some(_) => return Err(AnalystError::Taken(name.to_owned())),
    }
    let views = "SELECT viewname::text FROM pg_views WHERE schemaname = 'analytics' ORDER BY viewname";
    let views: Vec<String> = sqlx::query_scalar(views).fetch_all(&mut *transaction).await?;
    let views: Vec<String> = views.iter().map(|view| format!("analytics.{view}")).collect();
    let database: String =
        sqlx::query_scalar("SELECT quote_ident(current_database())").fetch_one(&mut *transaction).await?;
    let is_superuser = "SELECT rolsuper FROM pg_roles WHERE rolname = current_user";
    if sqlx::query_scalar(is_superuser).fetch_one(&mut *transaction).await? {
        let revoke = format!("REVOKE EXECUTE ON FUNCTION {LARGE_OBJECTS} FROM PUBLIC");
        transaction.execute(AssertSqlSafe(revoke)).await?;
    }
    for statement in [
        // Rights of everybody cannot be taken from one alone.
        format!("REVOKE TEMPORARY ON DATABASE {database} FROM PUBLIC"),
        format!("ALTER ROLE {name} SET statement_timeout = '30s'"),
        format!("ALTER ROLE {name} SET idle_in_transaction_session_timeout = '60s'"),
        format!("ALTER ROLE {name} SET default_transaction_read_only = on"),
        // Compiling the large plans of these views takes several times as long as running them.
        format!("ALTER ROLE {name} SET jit = off"),
        format!("ALTER ROLE {name} SET search_path = analytics"),
        format!("GRANT USAGE ON SCHEMA analytics TO {name}"),
        format!("GRANT SELECT ON {} TO {name}", views.join(", ")),
    ] {
        transaction.execute(AssertSqlSafe(statement)).await?;
    }
    let may = "SELECT has_function_privilege($1, 'pg_catalog.lo_create(oid)', 'EXECUTE')";
    let may = sqlx::query_scalar(may).bind(name).fetch_one(&mut *transaction).await?;
    transaction.commit().await?;
    Ok(if may { Writes::LargeObjects } else { Writes::Nothing })
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn a_role_s_name_needs_no_quotes() {
        assert!([crate::ANALYST, "a", "bi_2"].into_iter().all(is_name));
        let long = "a".repeat(64);
        assert!(!["", "2nd", "_x", "Ann", "a b", "a\"; DROP", "ä", &long].into_iter().any(is_name));
    }
}
