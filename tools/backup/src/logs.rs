//! Locates and opens logs: in the data directory of `serve`, in a file, or in Kafka.

use std::convert::Infallible;
use std::fmt;
use std::path::{Path, PathBuf};
use std::str::FromStr;

use usher_config::Config;
use usher_events::event::{Event, KeysChanged};
use usher_keys::KeyRegister;
use usher_log::Partition;
use usher_log::copy::{FileSource, LogSource, Source};
use usher_log::embedded::{Bookmark, Frames};
use usher_log::record::Offset;
use usher_log::tally::Tally;
use usher_runtime::{RoleError, other_error};

use crate::cluster::Cluster;
use crate::extract::{Extract, ExtractSource};

/// The location of a log, as given on the command line.
#[derive(Debug, Clone, PartialEq, Eq)]
pub enum Location {
    /// Kafka, with the settings in the given file, or else with this command's settings.
    Kafka(Option<PathBuf>),
    Directory(PathBuf),
    File(PathBuf),
}

impl FromStr for Location {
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

impl fmt::Display for Location {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        match self {
            Self::Kafka(None) => f.write_str("kafka"),
            Self::Kafka(Some(file)) => write!(f, "kafka:{}", file.display()),
            Self::Directory(path) | Self::File(path) => write!(f, "{}", path.display()),
        }
    }
}

/// The storage that holds a log and its accompanying state.
pub enum LogStorage {
    Cluster(Cluster),
    /// A log file, and its data directory if it is in one.
    File(PathBuf, Option<PathBuf>),
}

impl LogStorage {
    pub fn from_location(config: &Config, location: &Location) -> Result<Self, RoleError> {
        Ok(match location {
            Location::Kafka(file) => Self::Cluster(Cluster::of(config, file.as_deref())?),
            Location::Directory(dir) => Self::File(dir.join(crate::inventory::LOG_FILE), Some(dir.clone())),
            Location::File(file) => Self::File(file.clone(), None),
        })
    }

    /// Opens and verifies the file as an extract. Returns `None` if this is not an extract.
    pub fn extract(&self) -> Result<Option<Extract>, RoleError> {
        match self {
            Self::File(file, _) => Extract::open(file).map_err(other_error),
            Self::Cluster(_) => Ok(None),
        }
    }

    /// Returns the log's partition count. For a log file, its first record states it.
    pub fn partitions(&self, config: &Config) -> Result<u32, RoleError> {
        if let Some(extract) = self.extract()? {
            return Ok(extract.header.partitions);
        }
        let file = match self {
            Self::Cluster(cluster) => return Ok(cluster.partitions()),
            Self::File(file, _) => file,
        };
        let first = open_frames(file)?.next_append();
        if let Some(appended) = first.map_err(|error| other_error(format!("{}: {error}", file.display())))? {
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

pub(crate) fn open_frames(file: &Path) -> Result<Frames, RoleError> {
    Frames::open(file).map_err(|error| RoleError::Other(format!("{}: {error}", file.display())))
}

pub enum RecordReader {
    File(FileSource),
    Log(LogSource),
    Extract(Box<ExtractSource>),
}

impl RecordReader {
    /// Opens a reader. In Kafka it starts at the offsets `from`; a file is always read from its beginning.
    pub fn new(
        origin: &LogStorage,
        from: impl IntoIterator<Item = (Partition, Offset)>,
    ) -> Result<Self, RoleError> {
        if let Some(extract) = origin.extract()? {
            return Ok(Self::Extract(Box::new(extract.into_source())));
        }
        Ok(match origin {
            LogStorage::Cluster(cluster) => Self::Log(LogSource::new(cluster.log()?, from)),
            LogStorage::File(file, _) => Self::File(FileSource::new(open_frames(file)?)),
        })
    }

    /// Returns a bookmark of the reader's position in a log file, or `None` for other kinds of source.
    pub(crate) fn bookmark(&self) -> Option<Bookmark> {
        match self {
            Self::File(source) => source.bookmark(),
            Self::Log(_) | Self::Extract(_) => None,
        }
    }

    pub fn source(&mut self) -> &mut dyn Source {
        match self {
            Self::File(source) => source,
            Self::Log(source) => source,
            Self::Extract(source) => &mut **source,
        }
    }
}

/// Returns the key changes that the log at `location` records before `position`. An extract has none.
pub async fn logged_keys(
    config: &Config,
    location: &Location,
    position: u64,
) -> Result<KeyRegister, RoleError> {
    let origin = LogStorage::from_location(config, location)?;
    if origin.extract()?.is_some() {
        return Ok(KeyRegister::default());
    }
    // Fetching the end offsets also waits for the leaders of a topic that `migrate` has just created.
    if let LogStorage::Cluster(cluster) = &origin
        && cluster.ends().await?.get(&KeysChanged::PARTITION) == Some(&0)
    {
        return Ok(KeyRegister::default());
    }

    let mut tally = Tally::default();
    let mut reading = RecordReader::new(&origin, [(KeysChanged::PARTITION, 0)])?;
    tally.read(reading.source()).await.map_err(other_error)?;
    Ok(tally
        .key_changes
        .into_iter()
        .filter(|(offset, _)| *offset < position)
        .map(|(_, change)| change)
        .collect())
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn parses_a_log_location_as_directory_file_or_kafka() {
        let location = |text: &str| text.parse::<Location>().unwrap();
        assert_eq!(location("data"), Location::Directory("data".into()));
        assert_eq!(location("/backup/2026.12.20"), Location::Directory("/backup/2026.12.20".into()));
        assert_eq!(location("/backup/evening.usher"), Location::File("/backup/evening.usher".into()));
        assert_eq!(location("kafka"), Location::Kafka(None));
        assert_eq!(location("kafka:seoul.toml"), Location::Kafka(Some("seoul.toml".into())));
        assert_eq!(location("./kafka"), Location::Directory("./kafka".into()));
    }
}
