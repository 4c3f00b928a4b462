//! Creates the read-only Postgres role for analysts.

use sqlx::postgres::PgPool;
use sqlx::{AssertSqlSafe, Executor};
use usher_outbound::database::with_response_timeout;

/// The SQL comment that marks a role as created by usher.
const MANAGED_ROLE_COMMENT: &str = "Made by usher migrate: reads the views of the schema analytics.";

/// How much disk space one analyst session may use for sorting and hashing.
const TEMP_FILE_LIMIT: &str = "2GB";

/// Why the analyst role could not be set up.
#[derive(Debug, thiserror::Error)]
pub enum AnalystError {
    /// The role name is invalid.
    #[error(
        "`{0}` is not a valid role name: use at most 63 lower-case letters, digits and `_`, starting with \
         a letter"
    )]
    Name(String),
    /// A role with this name exists and was not created by usher.
    #[error(
        "the role `{0}` already exists and was not created by `usher migrate`; it was not changed: choose \
         another name"
    )]
    Taken(String),
    /// Postgres rejected a statement or is unavailable.
    #[error("Postgres: {0}")]
    Postgres(#[from] sqlx::Error),
}

fn is_valid_role_name(name: &str) -> bool {
    let plain = |byte: u8| byte.is_ascii_lowercase() || byte.is_ascii_digit() || byte == b'_';
    name.len() <= 63 && name.starts_with(|c: char| c.is_ascii_lowercase()) && name.bytes().all(plain)
}

/// The functions that create large objects, which every role may call in a new database.
const LARGE_OBJECT_FUNCTIONS: &str =
    "pg_catalog.lo_creat(integer), pg_catalog.lo_create(oid), pg_catalog.lo_from_bytea(oid, bytea)";

/// What the analyst role is still able to write after setup.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub enum AnalystWriteAccess {
    /// The role cannot write anything.
    Nothing,
    /// The role can create large objects, which only a superuser can forbid.
    LargeObjects,
}

/// Creates or updates the read-only role `name`, which can read only the views of `analytics`.
///
/// Its statements time out after 30 seconds and its idle transactions after 60. It has no password until one
/// is set, e.g. with `\password` in psql. Safe to repeat; a role that usher did not create is refused and
/// left unchanged. The calling role needs CREATEROLE and must own the views. Only a superuser can also limit
/// temporary files: see [`analysts_without_temp_file_limit`].
pub async fn grant_analyst_access(pool: &PgPool, name: &str) -> Result<AnalystWriteAccess, AnalystError> {
    if !is_valid_role_name(name) {
        return Err(AnalystError::Name(name.to_owned()));
    }
    with_response_timeout(grant(pool, name), AnalystError::Postgres).await
}

async fn grant(pool: &PgPool, name: &str) -> Result<AnalystWriteAccess, AnalystError> {
    let mut transaction = pool.begin().await?;
    // Serialise concurrent calls, which would otherwise both try to create the role.
    transaction.execute("SELECT pg_advisory_xact_lock(hashtext('usher analyst'))").await?;

    let existing = "SELECT shobj_description(oid, 'pg_authid') FROM pg_roles WHERE rolname = $1";
    let existing: Option<Option<String>> =
        sqlx::query_scalar(existing).bind(name).fetch_optional(&mut *transaction).await?;
    match existing {
        None => {
            let create = format!("CREATE ROLE {name} LOGIN CONNECTION LIMIT 10");
            transaction.execute(AssertSqlSafe(create)).await?;
            let add_comment = format!("COMMENT ON ROLE {name} IS '{MANAGED_ROLE_COMMENT}'");
            transaction.execute(AssertSqlSafe(add_comment)).await?;
        }
        Some(Some(comment)) if comment == MANAGED_ROLE_COMMENT => {}
        Some(_) => return Err(AnalystError::Taken(name.to_owned())),
    }

    let views = "SELECT viewname::text FROM pg_views WHERE schemaname = 'analytics' ORDER BY viewname";
    let views: Vec<String> = sqlx::query_scalar(views).fetch_all(&mut *transaction).await?;
    let views: Vec<String> = views.iter().map(|view| format!("analytics.{view}")).collect();
    let database: String =
        sqlx::query_scalar("SELECT quote_ident(current_database())").fetch_one(&mut *transaction).await?;

    let is_superuser = "SELECT rolsuper FROM pg_roles WHERE rolname = current_user";
    if sqlx::query_scalar(is_superuser).fetch_one(&mut *transaction).await? {
        let revoke = format!("REVOKE EXECUTE ON FUNCTION {LARGE_OBJECT_FUNCTIONS} FROM PUBLIC");
        transaction.execute(AssertSqlSafe(revoke)).await?;
    }

    for statement in [
        // Revoke from PUBLIC, because a privilege granted to PUBLIC cannot be revoked from one role.
        format!("REVOKE TEMPORARY ON DATABASE {database} FROM PUBLIC"),
        format!("ALTER ROLE {name} SET statement_timeout = '30s'"),
        format!("ALTER ROLE {name} SET idle_in_transaction_session_timeout = '60s'"),
        format!("ALTER ROLE {name} SET default_transaction_read_only = on"),
        // Disable JIT: compiling these views' query plans takes several times as long as running them.
        format!("ALTER ROLE {name} SET jit = off"),
        // Disable sequential scans: the views query each opening separately, so Postgres would scan a whole table once
        // per opening.
        format!("ALTER ROLE {name} SET enable_seqscan = off"),
        format!(
            "DO $$ BEGIN ALTER ROLE {name} SET temp_file_limit = '{TEMP_FILE_LIMIT}';
             EXCEPTION WHEN insufficient_privilege THEN NULL; END $$"
        ),
        format!("ALTER ROLE {name} SET search_path = analytics"),
        format!("GRANT USAGE ON SCHEMA analytics TO {name}"),
        format!("GRANT SELECT ON {} TO {name}", views.join(", ")),
    ] {
        transaction.execute(AssertSqlSafe(statement)).await?;
    }

    let can_create_large_objects =
        "SELECT has_function_privilege($1, 'pg_catalog.lo_create(oid)', 'EXECUTE')";
    let can_create_large_objects =
        sqlx::query_scalar(can_create_large_objects).bind(name).fetch_one(&mut *transaction).await?;
    transaction.commit().await?;
    Ok(if can_create_large_objects { AnalystWriteAccess::LargeObjects } else { AnalystWriteAccess::Nothing })
}

/// Returns the analyst roles of this database whose temporary files neither the role nor the server limits.
pub async fn analysts_without_temp_file_limit(pool: &PgPool) -> Result<Vec<String>, AnalystError> {
    let unlimited = "
        SELECT rolname::text FROM pg_roles
        WHERE shobj_description(oid, 'pg_authid') = $1 AND has_table_privilege(oid, 'analytics.funnel_v1', 'SELECT')
              AND coalesce((SELECT split_part(setting, '=', 2) FROM unnest(rolconfig) setting
                            WHERE setting LIKE 'temp_file_limit=%'), current_setting('temp_file_limit')) = '-1'
        ORDER BY 1";
    let roles = sqlx::query_scalar(unlimited).bind(MANAGED_ROLE_COMMENT).fetch_all(pool);
    Ok(with_response_timeout(roles, std::convert::identity).await?)
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn only_role_names_that_need_no_quoting_are_valid() {
        assert!([crate::ANALYST, "a", "bi_2"].into_iter().all(is_valid_role_name));
        let long = "a".repeat(64);
        assert!(
            !["", "2nd", "_x", "Ann", "a b", "a\"; DROP", "ä", &long].into_iter().any(is_valid_role_name)
        );
    }
}
