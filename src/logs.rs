//! Where logs are, and how each is read: `serve`'s directory, a file, or Kafka.

use std::collections::BTreeMap;
use std::convert::Infallible;
use std::fmt;
use std::path::{Path, PathBuf};
use std::str::FromStr;
use std::sync::Arc;
use std::time::{Duration, Instant};

use secrecy::{ExposeSecret, SecretString};
use usher_events::event::Event;
use usher_log::copy::{FileSource, LogSource, Source};
use usher_log::embedded::Frames;
use usher_log::kafka::{KafkaConfig, KafkaLog};
use usher_log::record::Offset;
use usher_log::{Log, Partition, ReadError};
use usher_reach::database::Database;

use crate::config::Config;
use crate::roles::{RoleError, servers};

/// A record may wait so long for its acknowledgement: nobody waits for a copy.
const PATIENCE: Duration = Duration::from_secs(120);
/// How long a partition may be without a leader, as it is in a topic that was just created.
const LEADER_TIMEOUT: Duration = Duration::from_secs(15);
const RETRY_INTERVAL: Duration = Duration::from_millis(200);

/// Where a log is.
#[derive(Debug, Clone, PartialEq, Eq)]
pub(crate) enum Place {
    /// With the settings in a file, if not with those of this command.
    Kafka(Option<PathBuf>),
    Directory(PathBuf),
    File(PathBuf),
}

impl FromStr for Place {
    type Err = Infallible;

    fn from_str(text: &str) -> Result<Self, Infallible> {
        let path = PathBuf::from(text);
        let is_file = path.is_file() || path.extension().is_some_and(|end| end == "usher") && !path.is_dir();
        Ok(match text.split_once(':') {
            _ if text == "kafka" => Self::Kafka(None),
            Some(("kafka", file)) => Self::Kafka(Some(file.into())),
            _ if is_file => Self::File(path),
            _ => Self::Directory(path),
        })
    }
}

impl fmt::Display for Place {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        match self {
            Self::Kafka(None) => f.write_str("kafka"),
            Self::Kafka(Some(file)) => write!(f, "kafka:{}", file.display()),
            Self::Directory(path) | Self::File(path) => write!(f, "{}", path.display()),
        }
    }
}

pub(crate) fn failed(error: impl std::fmt::Display) -> RoleError {
    RoleError::Other(error.to_string())
}

/// Servers of a deployment.
pub(crate) struct Cluster {
    pub(crate) kafka: KafkaConfig,
    pub(crate) pool: Option<Database>,
    database_url: SecretString,
}

impl Cluster {
    pub(crate) fn of(config: &Config, file: Option<&Path>) -> Result<Self, RoleError> {
        // What the environment says is about this side.
        let other = file.map(Config::load_alone).transpose()?;
        let config = other.as_ref().unwrap_or(config);
        let kafka = KafkaConfig { message_timeout: PATIENCE, ..servers::kafka(config)? };
        let has_database = !config.postgres.url.expose_secret().is_empty();
        let pool = has_database.then(|| servers::postgres(config)).transpose()?;
        Ok(Self { kafka, pool, database_url: config.postgres.url.clone() })
    }

    pub(crate) fn shares_database(&self, other: &Self) -> bool {
        self.database_url.expose_secret() == other.database_url.expose_secret()
    }

    /// Where each partition ends.
    pub(crate) async fn ends(&self) -> Result<BTreeMap<Partition, Offset>, RoleError> {
        let (log, mut ends) = (self.log()?, BTreeMap::new());
        let deadline = Instant::now() + LEADER_TIMEOUT;
        for partition in 0..self.kafka.partitions {
            let end = loop {
                match log.end(partition).await {
                    Err(ReadError::Retryable(_)) if Instant::now() < deadline => {
                        tokio::time::sleep(RETRY_INTERVAL).await
                    }
                    end => break end.map_err(failed)?,
                }
            };
            ends.insert(partition, end);
        }
        Ok(ends)
    }

    pub(crate) fn log(&self) -> Result<Arc<KafkaLog>, RoleError> {
        KafkaLog::new(self.kafka.clone()).map(Arc::new).map_err(failed)
    }
}

/// Where records come from, with what is beside them.
pub(crate) enum Origin {
    Cluster(Cluster),
    /// A log's file, with its data directory if it is in one.
    File(PathBuf, Option<PathBuf>),
}

impl Origin {
    pub(crate) fn of(config: &Config, place: &Place) -> Result<Self, RoleError> {
        Ok(match place {
            Place::Kafka(file) => Self::Cluster(Cluster::of(config, file.as_deref())?),
            Place::Directory(dir) => Self::File(dir.join(crate::inventory::LOG), Some(dir.clone())),
            Place::File(file) => Self::File(file.clone(), None),
        })
    }

    /// How many partitions the log has: its first record says so.
    pub(crate) fn partitions(&self, config: &Config) -> Result<u32, RoleError> {
        let file = match self {
            Self::Cluster(cluster) => return Ok(cluster.kafka.partitions),
            Self::File(file, _) => file,
        };
        if let Some(appended) = open(file)?.next_append().map_err(failed)? {
            let event = appended.records.first().and_then(|stored| stored.record.event().ok());
            return match event.as_deref() {
                Some(Event::WriterClaimed(takeover)) => Ok(takeover.partitions),
                _ => Err(RoleError::Other(format!(
                    "{}: its beginning is missing; if it is an incremental backup, restore it on top of the full one first",
                    file.display()
                ))),
            };
        }
        Ok(config.log.partitions)
    }
}

pub(crate) fn open(file: &Path) -> Result<Frames, RoleError> {
    Frames::open(file).map_err(|error| RoleError::Other(format!("{}: {error}", file.display())))
}

pub(crate) enum Reading {
    File(FileSource),
    Log(LogSource),
}

impl Reading {
    /// From these offsets on, where each partition is read for itself.
    pub(crate) fn of(
        origin: &Origin,
        from: impl IntoIterator<Item = (Partition, Offset)>,
    ) -> Result<Self, RoleError> {
        Ok(match origin {
            Origin::Cluster(cluster) => Self::Log(LogSource::new(cluster.log()?, from)),
            Origin::File(file, _) => Self::File(FileSource::new(open(file)?)),
        })
    }

    pub(crate) fn source(&mut self) -> &mut dyn Source {
        match self {
            Self::File(source) => source,
            Self::Log(source) => source,
        }
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn a_place_is_a_directory_a_file_or_kafka() {
        let place = |text: &str| text.parse::<Place>().unwrap();
        assert_eq!(place("data"), Place::Directory("data".into()));
        assert_eq!(place("/backup/2026.12.20"), Place::Directory("/backup/2026.12.20".into()));
        assert_eq!(place("/backup/evening.usher"), Place::File("/backup/evening.usher".into()));
        assert_eq!(place("kafka"), Place::Kafka(None));
        assert_eq!(place("kafka:seoul.toml"), Place::Kafka(Some("seoul.toml".into())));
        assert_eq!(place("./kafka"), Place::Directory("./kafka".into()));
    }
}
