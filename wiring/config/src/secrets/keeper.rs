//! Fetches secrets again while usher runs, on a schedule and when a server
//! refuses one, and has those who use them go on with what is new.

use std::fmt;
use std::sync::Arc;
use std::time::Duration;

use figment::Figment;
use parking_lot::Mutex;
use tracing::{info, warn};
use usher_reach::rotation::{Asking, RotationTrigger};

use super::{Contents, Fetch, are_same};
use crate::Config;

/// How often it is looked for a new secret after a server refused one, and how
/// many times: a rotation changes the server's password first.
const LOOK_AGAIN: Duration = Duration::from_secs(1);
const LOOKS: u32 = 5;
/// How long nobody is asked after that was in vain.
const REST: Duration = Duration::from_secs(10);

type Follower = Box<dyn Fn(&Config) + Send>;

/// Tells whoever wants to know when secrets were renewed. Cheap to clone.
#[derive(Clone, Default)]
pub struct Rotation(Option<Arc<Shared>>);

#[derive(Default)]
struct Shared {
    asking: Asking,
    followers: Mutex<Followers>,
}

#[derive(Default)]
struct Followers {
    all: Vec<Follower>,
    /// The settings since the first renewal.
    newest: Option<Config>,
}

impl fmt::Debug for Rotation {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        f.debug_tuple("Rotation").field(&self.0.is_some()).finish()
    }
}

impl Rotation {
    /// For those who are refused with a secret.
    pub fn trigger(&self) -> RotationTrigger {
        self.0.as_ref().map(|shared| shared.asking.trigger()).unwrap_or_default()
    }

    /// Whenever a secret is renewed, has `take` take what `make` makes of the
    /// settings. What cannot be made of them is not taken.
    pub fn follow<T, E: fmt::Display>(
        &self,
        make: impl Fn(&Config) -> Result<T, E> + Send + 'static,
        take: impl Fn(T) + Send + 'static,
    ) {
        let Some(shared) = &self.0 else { return };
        let follower = move |config: &Config| match make(config) {
            Ok(new) => take(new),
            Err(error) => warn!(%error, "cannot use a new secret; keeping the previous one"),
        };
        let mut followers = shared.followers.lock();
        if let Some(newest) = &followers.newest {
            follower(newest);
        }
        followers.all.push(Box::new(follower));
    }
}

/// Keeps secrets fresh, in a thread of its own for as long as the process runs.
pub struct Keeper {
    /// All settings but what stands elsewhere.
    pub layers: Figment,
    /// What stood there last.
    pub contents: Contents,
    pub every: Duration,
}

impl Keeper {
    pub fn start(self) -> Result<Rotation, std::io::Error> {
        let shared = Arc::new(Shared::default());
        let rotation = Rotation(Some(Arc::clone(&shared)));
        let runtime = tokio::runtime::Builder::new_current_thread().enable_all().build()?;
        let keeping = move || runtime.block_on(self.keep(&shared));
        std::thread::Builder::new().name("usher-secrets".to_owned()).spawn(keeping)?;
        Ok(rotation)
    }

    async fn keep(mut self, shared: &Shared) {
        let (fetch, mut is_away) = (Fetch::default(), false);
        loop {
            // So that not all instances ask together.
            let pause = self.every.mul_f64(rand::random_range(0.9..1.1));
            let is_asked = tokio::time::timeout(pause, shared.asking.asked()).await.is_ok();
            let mut renewed = self.renew(&fetch, &mut is_away, shared).await;
            if !is_asked {
                continue;
            }
            for _ in 1..LOOKS {
                tokio::time::sleep(LOOK_AGAIN).await;
                if renewed {
                    break;
                }
                renewed = self.renew(&fetch, &mut is_away, shared).await;
            }
            shared.asking.answered(renewed);
            if !renewed {
                tokio::time::sleep(REST).await;
            }
        }
    }

    /// Fetches all; whether something is new.
    async fn renew(&mut self, fetch: &Fetch, is_away: &mut bool, shared: &Shared) -> bool {
        let (mut contents, mut fault) = (self.contents.clone(), None);
        for (place, known) in &mut contents {
            match fetch.get(place).await {
                Ok(content) => *known = content,
                Err(why) => fault = Some(why),
            }
        }
        match (&fault, std::mem::replace(is_away, fault.is_some())) {
            (Some(why), false) => {
                warn!(why, "failed to refresh a secret; keeping the cached value")
            }
            (None, true) => info!("secret refresh has recovered"),
            _ => {}
        }
        if are_same(&contents, &self.contents) {
            return false;
        }
        self.contents = contents;
        match Config::filled(&self.layers, &self.contents) {
            Ok(config) => {
                info!("rotated secrets");
                let mut followers = shared.followers.lock();
                followers.all.iter().for_each(|follower| follower(&config));
                followers.newest = Some(config);
                true
            }
            Err(error) => {
                warn!(%error, "cannot use the new secrets; keeping the previous ones");
                false
            }
        }
    }
}
