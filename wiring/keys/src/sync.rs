//! Synchronises the key register between the log, the store and memory. Requests are authenticated from
//! memory, so none waits for the database.

use std::collections::BTreeSet;
use std::sync::Arc;
use std::time::Duration;

use parking_lot::Mutex;
use tokio::sync::watch;
use tokio::time::timeout;
use tracing::{info, warn};
use usher_command::http::CommandState;
use usher_command::writer::LoggedKeys;
use usher_events::event::{KeyAction, KeyPurpose, SalesPause};
use usher_http::auth::{Key, Keys};
use usher_http::key_ring::PublicKey;
use usher_http::problem::Problem;
use usher_http::server::Readiness;

use super::{KeyRegister, KeyRegisterError, KeyStore};

/// How often each instance reads the store.
pub const POLL_INTERVAL: Duration = Duration::from_secs(2);
/// The poll interval while API keys are refused because the revocations are not loaded.
const RETRY_INTERVAL: Duration = Duration::from_millis(200);
const STORE_TIMEOUT: Duration = Duration::from_secs(5);
/// How long to wait for a change to reach the log: enough for another instance to poll the store and append
/// it.
const LOG_FLUSH_TIMEOUT: Duration = Duration::from_secs(6);

/// What a process needs in order to write changes to the key register to the log.
pub struct LogWriterContext {
    pub state: CommandState,
    /// The public half of the pass key that `serve` generated, if that key signs passes. Configured pass keys
    /// are not recorded, because removing one from the settings is how it is rotated.
    pub generated_pass_key: Option<PublicKey>,
}

impl LogWriterContext {
    fn logged_keys(&self) -> Option<LoggedKeys> {
        self.state.writers.logged_keys().borrow().clone()
    }

    fn log_version(&self) -> Option<LogVersion> {
        self.state.writers.logged_keys().borrow().as_ref().map(|keys| (keys.changes.len(), keys.is_complete))
    }

    fn active_keys(&self) -> KeyRegister {
        let mut active = KeyRegister::default();
        for key in self.state.receipts.ring().active() {
            active.publish(KeyPurpose::Receipts, key);
        }
        if let Some(key) = &self.generated_pass_key {
            active.publish(KeyPurpose::Passes, key.clone());
        }
        active
    }

    /// Returns the key changes that must be written to the log. There are none while the register holds only
    /// the signing keys in use, which are known without it.
    fn changes_to_log(&self, known: KeyRegister) -> KeyRegister {
        if self.active_keys().includes(&known) { KeyRegister::default() } else { known }
    }
}

fn has_all(logged: &LoggedKeys, wanted: &KeyRegister) -> bool {
    let actions = BTreeSet::from_iter(logged.changes.iter().map(|change| &change.action));
    logged.is_complete && wanted.actions().all(|action| actions.contains(action))
}

pub struct Registrar {
    pub keys: Keys,
    pub store: KeyStore,
    log_writer: Option<LogWriterContext>,
    state: Mutex<RegisterState>,
    sales_pause: watch::Sender<SalesPause>,
    /// The sources at the last synchronisation that left nothing to do.
    settled_sources: Mutex<Option<SourceVersions>>,
    /// The names that were reported as belonging to two keys.
    reported_names: Mutex<BTreeSet<String>>,
}

/// Tells cheaply whether anything that a synchronisation reads has changed.
#[derive(PartialEq)]
struct SourceVersions {
    store: Option<String>,
    log: Option<LogVersion>,
    signing_keys: Vec<KeyAction>,
    configured_keys: Vec<Arc<Key>>,
}

/// The number of logged changes, and whether they are complete.
type LogVersion = (usize, bool);

#[derive(Default)]
struct RegisterState {
    merged_log: Option<LogVersion>,
    register: KeyRegister,
    /// Whether the register has been merged with a source that has every revocation.
    has_all_revocations: bool,
}

impl Registrar {
    /// Creates a registrar, and suspends `keys` until the revocations are loaded.
    pub fn new(keys: Keys, store: KeyStore, log_writer: Option<LogWriterContext>) -> Arc<Self> {
        keys.suspend();
        Arc::new(Self {
            keys,
            store,
            log_writer,
            state: Mutex::default(),
            sales_pause: watch::Sender::default(),
            settled_sources: Mutex::default(),
            reported_names: Mutex::default(),
        })
    }

    /// Watches whether sales are paused after a restore.
    pub fn sales_pause(&self) -> watch::Receiver<SalesPause> {
        self.sales_pause.subscribe()
    }

    fn register(&self) -> KeyRegister {
        self.state.lock().register.clone()
    }

    fn has_all_revocations(&self) -> bool {
        self.state.lock().has_all_revocations
    }

    /// Merges `other` into the in-memory register and enforces the result.
    fn merge_and_enforce(&self, other: &KeyRegister, is_complete: bool) {
        let mut known = self.state.lock();
        if known.has_all_revocations && known.register.includes(other) {
            return;
        }

        known.register.add(other.changes());
        known.has_all_revocations |= is_complete;
        let register = &known.register;
        self.enforce_sales_pause(register);
        if let Some(LogWriterContext { state, .. }) = &self.log_writer {
            state.passes.ring().retain(register.verification_keys(KeyPurpose::Passes));
            state.receipts.ring().retain(register.verification_keys(KeyPurpose::Receipts));
        }
        if known.has_all_revocations {
            let created = register.created().into_iter().map(|(key, _)| key);
            self.keys.set_runtime_keys(created, register.revoked().into_keys().collect());
        }
    }

    fn enforce_sales_pause(&self, register: &KeyRegister) {
        if let Some(LogWriterContext { state, .. }) = &self.log_writer {
            state.writers.note_sales_pauses(&Vec::from_iter(register.pause_changes()));
        }

        let pause = register.sales_pause();
        match (self.sales_pause.send_replace(pause).is_active(), pause.is_active()) {
            (false, true) => warn!(
                "sales are paused after a restore: resume them in the console (docs/operate/recovery.md, \"Resuming \
                 sales after a restore\")"
            ),
            (true, false) => info!("sales have resumed"),
            _ => {}
        }
    }

    /// Warns once about each configured key that has the name of a created one. Both keep working, because refusing
    /// to start would stop the sale.
    fn warn_of_shared_names(&self, register: &KeyRegister) {
        let configured = self.keys.configured();
        let created = register.created();
        for key in configured.iter().map(|key| key.config()) {
            let is_shared =
                created.iter().any(|(other, _)| other.name == key.name && other.sha256 != key.sha256);
            if is_shared && self.reported_names.lock().insert(key.name.clone()) {
                warn!(
                    name = key.name,
                    "a key in the settings has the name of one created in the console, so the log cannot tell them \
                     apart and revoking one revokes both: give it another name in `auth.keys`"
                );
            }
        }
    }

    /// Merges the log's key changes and returns their version, if this role reads the log and has caught up.
    fn merge_from_log(&self) -> Option<LogVersion> {
        let log_writer = self.log_writer.as_ref()?;
        let version = log_writer.log_version()?;
        if self.state.lock().merged_log != Some(version) {
            let logged = log_writer.logged_keys()?;
            self.merge_and_enforce(&logged.changes.into_iter().collect(), logged.is_complete);
            self.state.lock().merged_log = Some(version);
        }
        Some(version)
    }

    /// Merges the key register's copies in the log, the store and memory once, and returns the result.
    pub async fn sync(&self) -> Result<KeyRegister, KeyRegisterError> {
        self.sync_if_changed().await?;
        Ok(self.register())
    }

    async fn sync_if_changed(&self) -> Result<(), KeyRegisterError> {
        let log = self.merge_from_log();
        let signing_keys = self.log_writer.as_ref().map(LogWriterContext::active_keys).unwrap_or_default();
        let sources = SourceVersions {
            store: timeout(STORE_TIMEOUT, self.store.version()).await?,
            log,
            signing_keys: signing_keys.actions().cloned().collect(),
            configured_keys: self.keys.configured(),
        };
        if sources.store.is_some() && self.settled_sources.lock().as_ref() == Some(&sources) {
            return Ok(());
        }

        let is_settled = self.merge_with_store(log.is_some()).await?;
        self.warn_of_shared_names(&self.state.lock().register);
        *self.settled_sources.lock() = is_settled.then_some(sources);
        Ok(())
    }

    /// Returns false if the log still lacks changes, so that they must be sent to its writer again.
    async fn merge_with_store(&self, has_read_log: bool) -> Result<bool, KeyRegisterError> {
        let stored = timeout(STORE_TIMEOUT, self.store.read()).await??;
        // The store is empty until a writer fills it from the log, so a stored register is complete.
        let is_complete = if self.log_writer.is_some() { has_read_log } else { stored.is_some() };
        self.merge_and_enforce(stored.as_ref().unwrap_or(&KeyRegister::default()), is_complete);

        let can_write = has_read_log && !matches!(self.store, KeyStore::Nowhere);
        let Some(log_writer) = self.log_writer.as_ref().filter(|_| can_write) else { return Ok(true) };
        self.merge_and_enforce(&log_writer.active_keys(), true);

        let known = self.register();
        let wanted = log_writer.changes_to_log(known.clone());
        let is_logged = log_writer.logged_keys().is_some_and(|logged| has_all(&logged, &wanted));
        if !is_logged {
            log_writer.state.writers.record_keys(wanted.changes().collect());
        }
        if !stored.is_some_and(|stored| stored.includes(&known)) {
            timeout(STORE_TIMEOUT, self.store.merge(&known)).await??;
        }
        Ok(is_logged)
    }

    /// Applies `change` to the stored key register, and then to this process's keys. The store serialises
    /// concurrent changes.
    pub async fn change(
        &self,
        change: impl FnOnce(&mut KeyRegister) -> Result<(), Problem>,
    ) -> Result<KeyRegister, Problem> {
        let changing = self.store.update(|register| {
            register.add(self.state.lock().register.changes());
            change(register)
        });
        let register = timeout(STORE_TIMEOUT, changing).await.map_err(KeyRegisterError::from)??;
        self.merge_and_enforce(&register, false);
        Ok(register)
    }

    /// Waits until the log contains every change in the in-memory register. Returns at once in a role that
    /// does not write the log.
    pub async fn flush(&self) -> Result<(), KeyRegisterError> {
        let Some(log_writer) = &self.log_writer else { return Ok(()) };
        let wanted = log_writer.changes_to_log(self.sync().await?);
        let is_logged = |keys: &Option<LoggedKeys>| keys.as_ref().is_some_and(|keys| has_all(keys, &wanted));
        let mut logged = log_writer.state.writers.logged_keys();
        match timeout(LOG_FLUSH_TIMEOUT, logged.wait_for(is_logged)).await {
            Ok(Ok(_)) => Ok(()),
            _ => Err(KeyRegisterError::NotLogged),
        }
    }

    /// Synchronises the key register once, and updates `readiness`. Only an unread log makes the instance
    /// unready, because a sale can continue without the database.
    pub async fn poll(&self, readiness: &Readiness) -> Result<(), KeyRegisterError> {
        let mut awaits_log =
            self.log_writer.as_ref().is_some_and(|log_writer| log_writer.log_version().is_none());
        let synced = self.sync_if_changed().await;
        // The log may have been read while the store timed out.
        if awaits_log && synced.is_err() {
            awaits_log = self.merge_from_log().is_none();
        }
        let refusing = "API keys get 503 until the revocations are loaded";
        match &synced {
            _ if self.has_all_revocations() => readiness.set("keys", Ok(())),
            _ if awaits_log => readiness.set("keys", Err("reading the log".to_owned())),
            Ok(()) => readiness
                .set_degraded("keys", format!("{refusing}: run `usher migrate` with kafka.brokers set")),
            Err(error) => readiness.set_degraded("keys", format!("{refusing}: {error}")),
        }
        synced
    }

    /// Synchronises the register periodically until the future is dropped.
    pub async fn poll_forever(self: Arc<Self>, readiness: Readiness) {
        let mut logged = self.log_writer.as_ref().map(|log_writer| log_writer.state.writers.logged_keys());
        let mut was_failing = false;
        loop {
            let error = self.poll(&readiness).await.err();
            match (&error, was_failing) {
                (Some(error), false) => warn!(%error, "the key store is unavailable; retrying"),
                (None, true) => info!("the key store is available again"),
                _ => {}
            }
            was_failing = error.is_some();
            let interval = if self.has_all_revocations() { POLL_INTERVAL } else { RETRY_INTERVAL };
            tokio::select! {
                () = tokio::time::sleep(interval) => {}
                Some(()) = async { logged.as_mut()?.changed().await.ok() } => {}
            }
        }
    }
}
