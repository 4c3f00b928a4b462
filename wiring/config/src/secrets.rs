//! Settings whose values stand elsewhere: in a file, or in AWS Secrets Manager.
//! They are fetched when the settings are read, and again while usher runs.

mod keeper;
mod reference;

use std::collections::{BTreeMap, BTreeSet};

use figment::value::{Dict, Map, Value};
use figment::{Metadata, Profile, Provider};
use secrecy::{ExposeSecret, SecretString};
use tokio::sync::OnceCell;
use usher_reach::aws::Aws;

pub use self::keeper::{Keeper, Rotation};
pub use self::reference::{Fault, Reference, SecretSource};

/// What stands at each place.
pub type Contents = BTreeMap<SecretSource, SecretString>;

/// Whether the same stands at each place.
fn are_same(one: &Contents, other: &Contents) -> bool {
    one.len() == other.len()
        && one.iter().zip(other).all(|((place, one), (same, other))| {
            place == same && one.expose_secret() == other.expose_secret()
        })
}

/// All places that `settings` name.
pub fn places(settings: &Value) -> Result<BTreeSet<SecretSource>, Fault> {
    let mut places = BTreeSet::new();
    reference::find(settings, "", &mut places)?;
    Ok(places)
}

/// Fetches what stands at places.
#[derive(Debug, Default)]
pub struct Fetch {
    /// Made when it is needed: that may ask the machine for an account.
    aws: OnceCell<Aws>,
}

impl Fetch {
    pub async fn get(&self, place: &SecretSource) -> Result<SecretString, String> {
        match place {
            SecretSource::File(path) => usher_text::text_file::read(path).map(SecretString::from),
            SecretSource::Aws(name) => {
                let aws = self.aws.get_or_init(Aws::new).await;
                aws.secret(name).await.map_err(|error| format!("the secret `{name}`: {error}"))
            }
        }
    }

    /// All of them, or why one cannot be had. May be called wherever there is
    /// a runtime or none.
    pub fn all_at_once(places: &BTreeSet<SecretSource>) -> Result<Contents, String> {
        let fetching = async {
            let (fetch, mut contents) = (Self::default(), Contents::new());
            for place in places {
                contents.insert(place.clone(), fetch.get(place).await?);
            }
            Ok(contents)
        };
        let run = || {
            let runtime = tokio::runtime::Builder::new_current_thread().enable_all().build();
            runtime.map_err(|error| error.to_string())?.block_on(fetching)
        };
        std::thread::scope(|scope| {
            let fetched = scope.spawn(run).join();
            fetched.unwrap_or_else(|_| Err("fetching secrets panicked".to_owned()))
        })
    }
}

/// The settings that stand elsewhere, as a layer above all others.
pub struct Fetched(Dict);

impl Fetched {
    /// What `contents` say of `settings`. `defaults` say what is a text, and
    /// what a list.
    pub fn new(settings: &Value, defaults: &Value, contents: &Contents) -> Result<Self, Fault> {
        let filled = reference::filled(settings, Some(defaults), "", contents)?;
        Ok(Self(filled.and_then(Value::into_dict).unwrap_or_default()))
    }
}

impl Provider for Fetched {
    fn metadata(&self) -> Metadata {
        Metadata::named("the referenced secret")
    }

    fn data(&self) -> Result<Map<Profile, Dict>, figment::Error> {
        Ok(Profile::Default.collect(self.0.clone()))
    }
}
