//! A subject key store in Postgres, shared by all instances.

use async_trait::async_trait;
use usher_events::ids::OpeningId;
use usher_outbound::database::Database;

use super::subject_keys::{KeyStoreError, StoredKey, SubjectKey, SubjectKeyStore};

/// Stores subject keys in the table `usher_subjects.keys`, which `usher migrate` creates.
#[derive(Debug, Clone)]
pub struct PostgresKeys {
    pool: Database,
}

impl PostgresKeys {
    /// Creates a store that uses the database of `pool`.
    pub fn new(pool: impl Into<Database>) -> Self {
        Self { pool: pool.into() }
    }
}

impl PostgresKeys {
    async fn query_openings(&self, query: &'static str) -> Result<Vec<OpeningId>, KeyStoreError> {
        let names =
            sqlx::query_scalar::<_, String>(query).fetch_all(&self.pool).await.map_err(store_error)?;
        Ok(names.iter().filter_map(|name| OpeningId::new(name).ok()).collect())
    }
}

fn store_error(error: impl std::fmt::Display) -> KeyStoreError {
    KeyStoreError(error.to_string())
}

#[async_trait]
impl SubjectKeyStore for PostgresKeys {
    async fn key(&self, opening: &OpeningId) -> Result<StoredKey, KeyStoreError> {
        // The insert does nothing if the opening already has a row.
        self.keep(opening, &StoredKey::Key(SubjectKey::random())).await?;
        self.find(opening).await?.ok_or_else(|| store_error("the key was deleted while it was being created"))
    }

    async fn find(&self, opening: &OpeningId) -> Result<Option<StoredKey>, KeyStoreError> {
        let read = sqlx::query_scalar::<_, Option<Vec<u8>>>(
            "SELECT key FROM usher_subjects.keys WHERE opening = $1",
        );
        let Some(found) =
            read.bind(opening.as_str()).fetch_optional(&self.pool).await.map_err(store_error)?
        else {
            return Ok(None);
        };
        let Some(bytes) = found else { return Ok(Some(StoredKey::Destroyed)) };
        let bytes = bytes.try_into().map_err(|_| store_error("the stored key has the wrong length"))?;
        Ok(Some(StoredKey::Key(SubjectKey::new(bytes))))
    }

    async fn destroy(&self, opening: &OpeningId) -> Result<bool, KeyStoreError> {
        let destroyed = sqlx::query(
            "UPDATE usher_subjects.keys SET key = NULL, destroyed_at = now()
             WHERE opening = $1 AND key IS NOT NULL",
        )
        .bind(opening.as_str())
        .execute(&self.pool)
        .await
        .map_err(store_error)?
        .rows_affected()
            > 0;
        if destroyed {
            // Remove the old row version from the table's file too. Copies in write-ahead logs and backups
            // remain until those expire.
            sqlx::query("VACUUM usher_subjects.keys").execute(&self.pool).await.map_err(store_error)?;
        }
        Ok(destroyed)
    }

    async fn openings(&self) -> Result<Vec<OpeningId>, KeyStoreError> {
        self.query_openings("SELECT opening FROM usher_subjects.keys WHERE key IS NOT NULL ORDER BY opening")
            .await
    }

    async fn destroyed(&self) -> Result<Vec<OpeningId>, KeyStoreError> {
        self.query_openings("SELECT opening FROM usher_subjects.keys WHERE key IS NULL ORDER BY opening")
            .await
    }

    async fn keep(&self, opening: &OpeningId, stored: &StoredKey) -> Result<(), KeyStoreError> {
        let key = match stored {
            StoredKey::Key(key) => Some(&key.bytes()[..]),
            StoredKey::Destroyed => None,
        };
        let keep = sqlx::query(
            "INSERT INTO usher_subjects.keys (opening, key, destroyed_at)
             VALUES ($1, $2, CASE WHEN $2 IS NULL THEN now() END)
             ON CONFLICT (opening) DO UPDATE SET key = NULL, destroyed_at = coalesce(keys.destroyed_at, now())
             WHERE excluded.key IS NULL",
        );
        keep.bind(opening.as_str()).bind(key).execute(&self.pool).await.map_err(store_error)?;
        Ok(())
    }
}
