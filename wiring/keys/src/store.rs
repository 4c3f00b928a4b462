//! Stores the key register (created and revoked API keys, public signing keys) in a file or Postgres.

use std::fs::File;
use std::io::{self, ErrorKind};
use std::path::{Path, PathBuf};

use tracing::warn;
use usher_http::problem::{Problem, ProblemType};
#[cfg(feature = "servers")]
use usher_outbound::database::Database;
use usher_text::text_file;

use super::register::KeyRegister;

/// The key register's file name in a data directory.
pub const REGISTER_FILE: &str = "keys.json";
/// The file that is locked while the key register file is updated.
pub const LOCK_FILE: &str = "keys.lock";
/// The Postgres error code `undefined_table`.
#[cfg(feature = "servers")]
const UNDEFINED_TABLE_CODE: &str = "42P01";

#[derive(Clone)]
pub enum KeyStore {
    /// The key register is a file in this directory, the data directory of `usher serve`.
    Directory(PathBuf),
    #[cfg(feature = "servers")]
    Database(Database),
    /// The key register is not stored, because `command` may run without a database.
    Nowhere,
}

#[cfg(feature = "servers")]
impl From<Option<Database>> for KeyStore {
    fn from(database: Option<Database>) -> Self {
        database.map_or(Self::Nowhere, Self::Database)
    }
}

/// An error reading or writing the key register.
#[derive(Debug, thiserror::Error)]
pub enum KeyRegisterError {
    #[error("{0}")]
    File(#[from] io::Error),
    #[cfg(feature = "servers")]
    #[error("the table usher_staff.keys: {0}; check postgres.url, and that `usher migrate` has run")]
    Database(#[from] sqlx::Error),
    #[error("the key store ({REGISTER_FILE}, or usher_staff.keys) is damaged: {0}")]
    Damaged(#[from] serde_json::Error),
    #[error("the key store timed out")]
    Silent(#[from] tokio::time::error::Elapsed),
    #[error("every instance of `command` needs `postgres.url` for this")]
    Nowhere,
    #[error("the change is in force, but not in the log yet; retry until it is")]
    NotLogged,
}

impl From<KeyRegisterError> for Problem {
    fn from(error: KeyRegisterError) -> Self {
        if matches!(error, KeyRegisterError::Nowhere) {
            return Self::of(ProblemType::KeysNotKept).detail(error.to_string());
        }
        if matches!(error, KeyRegisterError::NotLogged) {
            return Self::of(ProblemType::KeysUnavailable).detail(error.to_string());
        }
        warn!(%error, "keys cannot be listed, created or revoked");
        Self::of(ProblemType::KeysUnavailable).detail("the key store cannot be reached now")
    }
}

fn to_register_error(error: impl Into<KeyRegisterError>) -> KeyRegisterError {
    error.into()
}

impl KeyStore {
    pub fn in_directory(dir: &Path) -> Self {
        Self::Directory(dir.to_owned())
    }

    /// Reads the key register. Returns `None` for a new store, which has no information about revocations.
    pub async fn read(&self) -> Result<Option<KeyRegister>, KeyRegisterError> {
        let json: Option<String> = match self {
            Self::Directory(dir) => read_register_file(dir)?,
            #[cfg(feature = "servers")]
            Self::Database(database) => {
                let reading = sqlx::query_scalar("SELECT register::text FROM usher_staff.keys");
                match reading.fetch_optional(database).await {
                    // The table may not exist yet, because backups run before migrations.
                    Err(sqlx::Error::Database(error))
                        if error.code().as_deref() == Some(UNDEFINED_TABLE_CODE) =>
                    {
                        None
                    }
                    read => read?,
                }
            }
            Self::Nowhere => None,
        };
        Ok(json.as_deref().map(serde_json::from_str).transpose()?)
    }

    /// Returns a text that changes with the stored register, and costs the same however many keys there are. `None` if
    /// the store cannot tell; reading the register then reports why.
    pub(super) async fn version(&self) -> Option<String> {
        match self {
            Self::Directory(dir) => {
                let file = std::fs::metadata(dir.join(REGISTER_FILE)).ok()?;
                Some(format!("{:?} {}", file.modified().ok()?, file.len()))
            }
            #[cfg(feature = "servers")]
            Self::Database(database) => {
                let query = sqlx::query_scalar(
                    "SELECT xmin || ' ' || pg_column_size(register) FROM usher_staff.keys",
                );
                query.fetch_one(database).await.ok()
            }
            Self::Nowhere => Some(String::new()),
        }
    }

    /// Applies `change` to the stored key register, atomically and durably.
    pub(super) async fn update<E: From<KeyRegisterError>>(
        &self,
        change: impl FnOnce(&mut KeyRegister) -> Result<(), E>,
    ) -> Result<KeyRegister, E> {
        let changed = |mut register| {
            change(&mut register)?;
            let json = serde_json::to_string_pretty(&register).map_err(to_register_error)?;
            Ok::<_, E>((register, json))
        };

        match self {
            Self::Directory(dir) => {
                // Lock the file, because `usher signing-keys` may write while `serve` is running.
                let lock = File::create(dir.join(LOCK_FILE)).and_then(|lock| lock.lock().map(|()| lock));
                let _lock = lock.map_err(file_error(dir, LOCK_FILE))?;

                let json = read_register_file(dir)?;
                let (register, json) = changed(
                    serde_json::from_str(json.as_deref().unwrap_or("{}")).map_err(to_register_error)?,
                )?;

                // Write without awaiting, so that a cancelled request cannot leave the change stored but not
                // enforced.
                text_file::replace(dir, REGISTER_FILE, &json).map_err(file_error(dir, REGISTER_FILE))?;
                Ok(register)
            }
            #[cfg(feature = "servers")]
            Self::Database(database) => {
                use sqlx::Connection;
                use usher_outbound::database::pooled_connection::PooledConnection;

                usher_outbound::database::with_response_timeout(
                    async {
                        let mut connection = PooledConnection::acquire(database).await.map_err(to_register_error)?;
let mut transaction = connection.begin().await.map_err(to_register_error)?;

                        // Insert the row or, if it exists, lock it.
                        let locking = sqlx::query_scalar(
                            "INSERT INTO usher_staff.keys (register) VALUES ('{}')
                             ON CONFLICT (is_the_one) DO UPDATE SET is_the_one = true RETURNING register::text",
                        );
                        let json: String =
                            locking.fetch_one(&mut *transaction).await.map_err(to_register_error)?;

                        let (register, json) =
                            changed(serde_json::from_str(&json).map_err(to_register_error)?)?;
                        let writing =
                            sqlx::query("UPDATE usher_staff.keys SET register = $1::text::jsonb").bind(json);
                        writing.execute(&mut *transaction).await.map_err(to_register_error)?;
                        transaction.commit().await.map_err(to_register_error)?;
                        Ok(register)
                    },
                    |error| E::from(to_register_error(error)),
                )
                .await
            }
            Self::Nowhere => Err(KeyRegisterError::Nowhere.into()),
        }
    }

    /// The database's clock, in Unix milliseconds. `None` if no database responds.
    pub async fn clock_ms(&self) -> Option<i64> {
        match self {
            #[cfg(feature = "servers")]
            Self::Database(database) => {
                let now = sqlx::query_scalar("SELECT (extract(epoch FROM clock_timestamp()) * 1000)::bigint");
                now.fetch_one(database).await.ok()
            }
            Self::Directory(_) | Self::Nowhere => None,
        }
    }

    pub async fn merge(&self, other: &KeyRegister) -> Result<(), KeyRegisterError> {
        let adding = self.update(|register| {
            register.add(other.changes());
            Ok(())
        });
        adding.await.map(drop)
    }
}

/// Adds the file's path to an I/O error.
fn file_error(dir: &Path, name: &str) -> impl FnOnce(io::Error) -> KeyRegisterError {
    move |error| io::Error::new(error.kind(), format!("{}: {error}", dir.join(name).display())).into()
}

fn read_register_file(dir: &Path) -> Result<Option<String>, KeyRegisterError> {
    match std::fs::read_to_string(dir.join(REGISTER_FILE)) {
        Err(error) if error.kind() == ErrorKind::NotFound => Ok(None),
        read => read.map(Some).map_err(file_error(dir, REGISTER_FILE)),
    }
}
