//! Reads and restores the keys and webhook outbox, which the log cannot rebuild ([`STATE_ITEMS`]).

use std::collections::{BTreeMap, BTreeSet};
use std::fs;
use std::io::ErrorKind;
use std::path::Path;

use base64::Engine;
use base64::engine::general_purpose::STANDARD;
use serde::{Deserialize, Serialize};
use usher_command::claims::{KeyFiles, StoredKey, SubjectKey, SubjectKeyStore};
use usher_events::event::KeyPurpose;
use usher_events::ids::OpeningId;
use usher_http::key_ring::{self, PublicKey};
use usher_keys::{KeyRegister, KeyStore};
use usher_log::Partition;
use usher_projector::webhooks::{EmbeddedOutbox, OutboxContents};
use usher_text::text_file;
#[cfg(feature = "servers")]
use {
    usher_command::claims::PostgresKeys, usher_outbound::database::Database,
    usher_projector::webhooks::PostgresOutbox,
};

use super::Error;
use super::file::Manifest;
use crate::inventory::{
    DRAW_KEY_FILE, OPERATOR_HASH_FILE, PASS_KEY_FILE, RECEIPT_KEY_FILE, STATE_ITEMS, StateItem, StateKind,
};

type BoxError = Box<dyn std::error::Error + Send + Sync>;

/// Where a deployment stores the state that the log cannot rebuild: a data directory or a database.
#[derive(Clone, Copy)]
pub(crate) enum StateStore<'a> {
    Directory(&'a Path),
    /// A Postgres database, with the log's partition count.
    #[cfg(feature = "servers")]
    Database(&'a Database, u32),
}

impl StateStore<'_> {
    pub(super) fn key_store(self) -> KeyStore {
        match self {
            Self::Directory(dir) => KeyStore::in_directory(dir),
            #[cfg(feature = "servers")]
            Self::Database(database, _) => KeyStore::Database(database.clone()),
        }
    }

    fn subject_key_store(self, item: &StateItem) -> Box<dyn SubjectKeyStore> {
        match self {
            Self::Directory(dir) => Box::new(KeyFiles::new(dir.join(item.file))),
            #[cfg(feature = "servers")]
            Self::Database(database, _) => Box::new(PostgresKeys::new(database.clone())),
        }
    }

    fn error(self, item: &StateItem, cause: BoxError) -> Error {
        let location = match self {
            // The errors of these stores already name their file.
            Self::Directory(_) if matches!(item.kind, StateKind::KeyRegister | StateKind::SubjectKeys) => {
                "the keys".to_owned()
            }
            Self::Directory(dir) => dir.join(item.file).display().to_string(),
            #[cfg(feature = "servers")]
            Self::Database(..) => {
                format!("{} (check postgres.url, and that `usher migrate` has run)", item.tables.join(", "))
            }
        };
        Error::State { location, cause }
    }
}

/// The state that the log cannot rebuild, in the form stored in a backup's trailer.
#[derive(Default, Clone, Serialize, Deserialize)]
#[serde(default)]
pub(super) struct BackupState {
    /// Generated keys by file name.
    pub(super) keys: BTreeMap<String, String>,
    /// Each opening's key for pseudonymising claim subjects, or `None` if the key was destroyed.
    pub(super) subjects: BTreeMap<OpeningId, Option<String>>,
    pub(super) webhooks: Option<OutboxContents>,
    #[serde(rename = "staff")]
    pub(super) register: KeyRegister,
    pub(super) manifest: Option<Manifest>,
}

impl BackupState {
    /// Reads the stored keys or webhook outbox whose kinds are `wanted` into this state. Reads as much as it can,
    /// and then returns the first error.
    pub(super) async fn read(
        &mut self,
        home: StateStore<'_>,
        wanted: impl Fn(StateKind) -> bool,
    ) -> Result<(), Error> {
        let mut outcome = Ok(());
        for item in STATE_ITEMS.iter().filter(|item| wanted(item.kind)) {
            let read = self.read_item(home, item).await;
            outcome = outcome.and(read.map_err(|cause| home.error(item, cause)));
        }
        outcome
    }

    async fn read_item(&mut self, home: StateStore<'_>, item: &StateItem) -> Result<(), BoxError> {
        match (item.kind, home) {
            (StateKind::GeneratedKey(format), StateStore::Directory(dir)) => {
                let bytes = match fs::read(dir.join(item.file)) {
                    Err(error) if error.kind() == ErrorKind::NotFound => return Ok(()),
                    bytes => bytes?,
                };
                let text = text_file::decode(&bytes).ok().filter(|text| format.accepts(text.trim()));
                let text = text.ok_or("it is damaged: move it away, and restore it with --state-only")?;
                self.keys.insert(item.file.to_owned(), text.trim().to_owned());
            }
            #[cfg(feature = "servers")]
            (StateKind::GeneratedKey(_), StateStore::Database(..)) => {}
            (StateKind::KeyRegister, _) => self.register = home.key_store().read().await?.unwrap_or_default(),
            (StateKind::SubjectKeys, _) => {
                let store = home.subject_key_store(item);
                let mut outcome = Ok(());
                for opening in store.openings().await? {
                    match store.find(&opening).await {
                        Ok(Some(StoredKey::Key(key))) => {
                            self.subjects.insert(opening, Some(STANDARD.encode(key.bytes())));
                        }
                        Ok(Some(StoredKey::Destroyed) | None) => {}
                        // One file says nothing about the others, but each query of a lost database would time out.
                        Err(error) if matches!(home, StateStore::Directory(_)) => outcome = Err(error),
                        Err(error) => return Err(error.into()),
                    }
                }
                self.subjects.extend(store.destroyed().await?.into_iter().map(|opening| (opening, None)));
                outcome?;
            }
            (StateKind::Outbox, StateStore::Directory(dir)) => {
                let file = dir.join(item.file);
                self.webhooks = file.try_exists()?.then(|| EmbeddedOutbox::contents(&file)).transpose()?;
            }
            #[cfg(feature = "servers")]
            (StateKind::Outbox, StateStore::Database(database, partitions)) => {
                let contents = PostgresOutbox::contents(database, partitions).await?;
                self.webhooks = (!contents.receivers.is_empty()).then_some(contents);
            }
        }
        Ok(())
    }

    /// Restores what the log cannot rebuild, such as keys and undelivered webhooks, into `home`.
    /// `openings` lists all openings in the log, with their partitions.
    pub(super) async fn write(
        &self,
        home: StateStore<'_>,
        openings: &[(OpeningId, Partition)],
    ) -> Result<(), Error> {
        for item in STATE_ITEMS {
            self.write_item(home, item, openings).await.map_err(|cause| home.error(item, cause))?;
        }
        Ok(())
    }

    #[cfg_attr(not(feature = "servers"), expect(unused_variables))]
    async fn write_item(
        &self,
        home: StateStore<'_>,
        item: &StateItem,
        openings: &[(OpeningId, Partition)],
    ) -> Result<(), BoxError> {
        match (item.kind, home) {
            (StateKind::GeneratedKey(_), StateStore::Directory(dir)) => {
                if let Some(text) = self.keys.get(item.file) {
                    text_file::replace(dir, item.file, text)?;
                }
            }
            #[cfg(feature = "servers")]
            (StateKind::GeneratedKey(_), StateStore::Database(..)) => {}
            (StateKind::KeyRegister, _) => home.key_store().merge(&self.register).await?,
            (StateKind::SubjectKeys, _) => {
                for (opening, key) in &self.subjects {
                    let invalid = |_| format!("the subject key of `{opening}` has the wrong length");
                    let stored_key = match key {
                        Some(key) => StoredKey::Key(SubjectKey::new(
                            STANDARD.decode(key)?.try_into().map_err(invalid)?,
                        )),
                        None => StoredKey::Destroyed,
                    };
                    home.subject_key_store(item).keep(opening, &stored_key).await?;
                }
            }
            (StateKind::Outbox, _) => match (&self.webhooks, home) {
                (Some(outbox), StateStore::Directory(dir)) => {
                    EmbeddedOutbox::restore(&dir.join(item.file), outbox)?
                }
                #[cfg(feature = "servers")]
                (Some(outbox), StateStore::Database(database, _)) => {
                    PostgresOutbox::restore(database, outbox, openings).await?
                }
                (None, _) => {}
            },
        }
        Ok(())
    }

    pub(super) fn openings_with_keys(&self) -> BTreeSet<OpeningId> {
        self.subjects.iter().filter(|(_, key)| key.is_some()).map(|(opening, _)| opening.clone()).collect()
    }

    /// The openings whose subject key was destroyed on purpose. A key that is merely absent was lost.
    pub(super) fn destroyed(&self) -> impl Iterator<Item = &OpeningId> {
        self.subjects.iter().filter(|(_, key)| key.is_none()).map(|(opening, _)| opening)
    }

    /// Whether the trailers before this one may still contain keys that it marks as destroyed.
    pub(super) fn has_unerased_keys(&self) -> bool {
        self.destroyed().next().is_some()
            && !self.manifest.as_ref().is_some_and(|manifest| manifest.is_erased)
    }

    fn generated_signing_keys(&self) -> Vec<(KeyPurpose, PublicKey)> {
        let public = |file: &str| key_ring::public_key_of(&self.keys.get(file)?.as_str().into()).ok();
        let files = [(PASS_KEY_FILE, KeyPurpose::Passes), (RECEIPT_KEY_FILE, KeyPurpose::Receipts)];
        files.into_iter().filter_map(|(file, purpose)| Some((purpose, public(file)?))).collect()
    }

    /// Adds the keys and outbox that only the `older` state has, so that a copy never loses a key or undoes a
    /// removal. Fails if the two states differ in a key that events depend on.
    pub(super) fn merge(&mut self, older: &Self) -> Result<(), Error> {
        if self
            .keys
            .get(DRAW_KEY_FILE)
            .zip(older.keys.get(DRAW_KEY_FILE))
            .is_some_and(|(own, other)| own != other)
        {
            return Err(Error::Conflict(DRAW_KEY_FILE.to_owned()));
        }

        for (opening, other) in &older.subjects {
            let own = self.subjects.entry(opening.clone()).or_insert_with(|| other.clone());
            match (&own, other) {
                (Some(own), Some(other)) if own != other => {
                    return Err(Error::Conflict(format!("subject key for `{opening}`")));
                }
                (_, None) => *own = None,
                _ => {}
            }
        }

        self.register.add(older.register.changes());
        self.subjects.extend(self.register.destroyed().map(|opening| (opening.clone(), None)));
        for (purpose, key) in [self.generated_signing_keys(), older.generated_signing_keys()].concat() {
            self.register.publish(purpose, key);
        }

        // The older state's operator key may have been replaced since.
        if older.keys.contains_key(OPERATOR_HASH_FILE)
            && let Some(newest) = self.register.generated_operator_keys().pop()
        {
            self.keys.entry(OPERATOR_HASH_FILE.to_owned()).or_insert_with(|| newest.to_string());
        }
        for (file, text) in &older.keys {
            self.keys.entry(file.clone()).or_insert_with(|| text.clone());
        }
        if self.webhooks.is_none() {
            self.webhooks.clone_from(&older.webhooks);
        }
        Ok(())
    }

    /// Returns whether both states have the same webhook outbox, possibly at different times. An outbox that
    /// was recreated after a loss has later registration times for its receivers.
    pub(super) fn shares_outbox(&self, other: &Self) -> bool {
        self.webhooks.as_ref().zip(other.webhooks.as_ref()).is_some_and(|(own, other)| {
            own.receivers.iter().any(|(receiver, since)| other.receivers.get(receiver) == Some(since))
        })
    }

    /// Returns whether restoring this state needs a database, because it holds more than the key changes
    /// `logged` in the log.
    pub(super) fn needs_database(&self, logged: &KeyRegister) -> bool {
        self.subjects.values().any(Option::is_some)
            || self.webhooks.is_some()
            || !logged.includes(&self.register)
    }

    pub(super) fn has_same_contents(&self, other: &Self) -> bool {
        (&self.keys, &self.subjects, &self.webhooks, &self.register)
            == (&other.keys, &other.subjects, &other.webhooks, &other.register)
    }
}
