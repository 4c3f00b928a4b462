//! Refreshes secrets while usher runs, periodically and whenever a server rejects one, and passes new values
//! to their users.

use std::fmt;
use std::sync::Arc;
use std::time::Duration;

use figment::Figment;
use parking_lot::Mutex;
use tracing::{info, warn};
use usher_outbound::rotation::{RotationListener, RotationTrigger};

use super::{SecretContents, SecretFetcher, contents_equal};
use crate::Config;

/// The interval between refetches after a server rejects a secret. Several are needed, because a rotation
/// changes the server's password before the stored secret.
const REFETCH_INTERVAL: Duration = Duration::from_secs(1);
const MAX_REFETCHES: u32 = 5;
/// The pause after a requested refresh that found no new secret.
const REFETCH_COOLDOWN: Duration = Duration::from_secs(10);

type Subscriber = Box<dyn Fn(&Config) + Send>;

/// Notifies subscribers when secrets are rotated. Cheap to clone.
#[derive(Clone, Default)]
pub struct Rotation(Option<Arc<RotationState>>);

#[derive(Default)]
struct RotationState {
    listener: RotationListener,
    subscribers: Mutex<Subscribers>,
}

#[derive(Default)]
struct Subscribers {
    callbacks: Vec<Subscriber>,
    /// The settings after the latest rotation; `None` before the first.
    latest_config: Option<Config>,
}

impl fmt::Debug for Rotation {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        f.debug_tuple("Rotation").field(&self.0.is_some()).finish()
    }
}

impl Rotation {
    /// Returns a handle with which a client whose secret was rejected can request a refresh.
    pub fn trigger(&self) -> RotationTrigger {
        self.0.as_ref().map(|shared| shared.listener.trigger()).unwrap_or_default()
    }

    /// After each rotation, calls `build` with the new settings and passes the result to `apply`. If `build`
    /// fails, the previous value stays in use.
    pub fn subscribe<T, E: fmt::Display>(
        &self,
        build: impl Fn(&Config) -> Result<T, E> + Send + 'static,
        apply: impl Fn(T) + Send + 'static,
    ) {
        let Some(shared) = &self.0 else { return };
        let subscriber = move |config: &Config| match build(config) {
            Ok(new) => apply(new),
            Err(error) => {
                warn!(%error, "cannot use a new secret; keeping the previous one")
            }
        };
        let mut subscribers = shared.subscribers.lock();
        if let Some(newest) = &subscribers.latest_config {
            subscriber(newest);
        }
        subscribers.callbacks.push(Box::new(subscriber));
    }
}

/// Refreshes secrets on its own thread for as long as the process runs.
pub(crate) struct SecretRefresher {
    /// The settings layers, with secret references unresolved.
    pub layers: Figment,
    /// The most recently fetched secrets.
    pub contents: SecretContents,
    pub every: Duration,
}

impl SecretRefresher {
    pub(crate) fn start(self) -> Result<Rotation, std::io::Error> {
        let shared = Arc::new(RotationState::default());
        let rotation = Rotation(Some(Arc::clone(&shared)));
        let runtime = tokio::runtime::Builder::new_current_thread().enable_all().build()?;
        let refreshing = move || runtime.block_on(self.run(&shared));
        std::thread::Builder::new().name("usher-secrets".to_owned()).spawn(refreshing)?;
        Ok(rotation)
    }

    async fn run(mut self, shared: &RotationState) {
        let fetch = SecretFetcher::default();
        let mut is_failing = false;
        loop {
            // Add jitter, so that instances do not all fetch at the same time.
            let pause = self.every.mul_f64(rand::random_range(0.9..1.1));
            let is_requested = tokio::time::timeout(pause, shared.listener.wait_for_request()).await.is_ok();
            let mut rotated = self.refresh(&fetch, &mut is_failing, shared).await;
            if !is_requested {
                continue;
            }
            for _ in 1..MAX_REFETCHES {
                tokio::time::sleep(REFETCH_INTERVAL).await;
                if rotated {
                    break;
                }
                rotated = self.refresh(&fetch, &mut is_failing, shared).await;
            }
            shared.listener.report_result(rotated);
            if !rotated {
                tokio::time::sleep(REFETCH_COOLDOWN).await;
            }
        }
    }

    /// Fetches all secrets and notifies the subscribers of any change. Returns whether new secrets were
    /// applied.
    async fn refresh(
        &mut self,
        fetch: &SecretFetcher,
        is_failing: &mut bool,
        shared: &RotationState,
    ) -> bool {
        let mut contents = self.contents.clone();
        let mut fault = None;
        for (source, cached) in &mut contents {
            match fetch.get(source).await {
                Ok(content) => *cached = content,
                Err(why) => fault = Some(why),
            }
        }

        match (&fault, std::mem::replace(is_failing, fault.is_some())) {
            (Some(why), false) => {
                warn!(why, "failed to refresh a secret; keeping the cached value")
            }
            (None, true) => info!("secret refresh has recovered"),
            _ => {}
        }

        if contents_equal(&contents, &self.contents) {
            return false;
        }
        self.contents = contents;

        match Config::with_secrets(&self.layers, &self.contents) {
            Ok(config) => {
                info!("rotated secrets");
                let mut subscribers = shared.subscribers.lock();
                subscribers.callbacks.iter().for_each(|subscriber| subscriber(&config));
                subscribers.latest_config = Some(config);
                true
            }
            Err(error) => {
                warn!(%error, "cannot use the new secrets; keeping the previous ones");
                false
            }
        }
    }
}
