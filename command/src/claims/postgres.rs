//! Subject keys in Postgres: one store for all instances.

use async_trait::async_trait;
use usher_events::ids::OpeningId;
use usher_reach::database::Database;

use super::subject_keys::{StoreFault, StoredKey, SubjectKey, SubjectKeyStore};

/// The table `usher_subjects.keys`, made by `usher migrate`.
#[derive(Debug, Clone)]
pub struct PostgresKeys {
    pool: Database,
}

impl PostgresKeys {
    /// Keys in the database of `pool`.
    pub fn new(pool: impl Into<Database>) -> Self {
        Self { pool: pool.into() }
    }
}

impl PostgresKeys {
    async fn named(&self, query: &'static str) -> Result<Vec<OpeningId>, StoreFault> {
        let names = sqlx::query_scalar::<_, String>(query).fetch_all(&self.pool).await.map_err(fault)?;
        Ok(names.iter().filter_map(|name| OpeningId::new(name).ok()).collect())
    }
}

fn fault(error: impl std::fmt::Display) -> StoreFault {
    StoreFault(error.to_string())
}

#[async_trait]
impl SubjectKeyStore for PostgresKeys {
    async fn key(&self, opening: &OpeningId) -> Result<StoredKey, StoreFault> {
        // An existing row wins.
        self.keep(opening, &StoredKey::Key(SubjectKey::random())).await?;
        self.find(opening).await?.ok_or_else(|| fault("the key was deleted while it was being created"))
    }

    async fn find(&self, opening: &OpeningId) -> Result<Option<StoredKey>, StoreFault> {
        let read = sqlx::query_scalar::<_, Option<Vec<u8>>>(
            "SELECT key FROM usher_subjects.keys WHERE opening = $1",
        );
        let Some(found) = read.bind(opening.as_str()).fetch_optional(&self.pool).await.map_err(fault)? else {
            return Ok(None);
        };
        let Some(bytes) = found else { return Ok(Some(StoredKey::Destroyed)) };
        let bytes = bytes.try_into().map_err(|_| fault("the stored key has the wrong length"))?;
        Ok(Some(StoredKey::Key(SubjectKey::new(bytes))))
    }

    async fn destroy(&self, opening: &OpeningId) -> Result<bool, StoreFault> {
        let destroyed = sqlx::query(
            "UPDATE usher_subjects.keys SET key = NULL, destroyed_at = now()
             WHERE opening = $1 AND key IS NOT NULL",
        )
        .bind(opening.as_str())
        .execute(&self.pool)
        .await
        .map_err(fault)?
        .rows_affected()
            > 0;
        if destroyed {
            // The old row goes from the table's file, too. What write-ahead
            // logs and backups hold goes when they do.
            sqlx::query("VACUUM usher_subjects.keys").execute(&self.pool).await.map_err(fault)?;
        }
        Ok(destroyed)
    }

    async fn openings(&self) -> Result<Vec<OpeningId>, StoreFault> {
        self.named("SELECT opening FROM usher_subjects.keys WHERE key IS NOT NULL ORDER BY opening").await
    }

    async fn destroyed(&self) -> Result<Vec<OpeningId>, StoreFault> {
        self.named("SELECT opening FROM usher_subjects.keys WHERE key IS NULL ORDER BY opening").await
    }

    async fn keep(&self, opening: &OpeningId, kept: &StoredKey) -> Result<(), StoreFault> {
        let key = match kept {
            StoredKey::Key(key) => Some(&key.bytes()[..]),
            StoredKey::Destroyed => None,
        };
        let keep = sqlx::query(
            "INSERT INTO usher_subjects.keys (opening, key, destroyed_at)
             VALUES ($1, $2, CASE WHEN $2 IS NULL THEN now() END)
             ON CONFLICT (opening) DO UPDATE SET key = NULL, destroyed_at = coalesce(keys.destroyed_at, now())
             WHERE excluded.key IS NULL",
        );
        keep.bind(opening.as_str()).bind(key).execute(&self.pool).await.map_err(fault)?;
        Ok(())
    }
}
