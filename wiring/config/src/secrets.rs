//! Settings whose values stand elsewhere: in a file, or in AWS Secrets Manager.
//! They are fetched when the settings are read, and again while usher runs.

mod reference;
mod refresher;

use std::collections::{BTreeMap, BTreeSet};

use figment::value::{Dict, Map, Value};
use figment::{Metadata, Profile, Provider};
use secrecy::{ExposeSecret, SecretString};
use tokio::sync::OnceCell;
use usher_reach::aws::Aws;

pub use self::reference::{SecretReference, SecretReferenceError, SecretSource};
pub use self::refresher::{Rotation, SecretRefresher};
pub use crate::deprecated::secrets::*;

/// What stands at each place.
pub type SecretContents = BTreeMap<SecretSource, SecretString>;

/// Whether the same stands at each place.
fn contents_equal(one: &SecretContents, other: &SecretContents) -> bool {
    one.len() == other.len()
        && one.iter().zip(other).all(|((source, one), (other_source, other))| {
            source == other_source && one.expose_secret() == other.expose_secret()
        })
}

/// All places that `settings` name.
pub fn find_sources(settings: &Value) -> Result<BTreeSet<SecretSource>, SecretReferenceError> {
    let mut sources = BTreeSet::new();
    reference::collect_sources(settings, "", &mut sources)?;
    Ok(sources)
}

/// Fetches what stands at places.
#[derive(Debug, Default)]
pub struct SecretFetcher {
    /// Made when it is needed: that may ask the machine for an account.
    aws: OnceCell<Aws>,
}

impl SecretFetcher {
    pub async fn get(&self, source: &SecretSource) -> Result<SecretString, String> {
        match source {
            SecretSource::File(path) => usher_text::text_file::read(path).map(SecretString::from),
            SecretSource::Aws(name) => {
                let aws = self.aws.get_or_init(Aws::new).await;
                aws.secret(name).await.map_err(|error| format!("the secret `{name}`: {error}"))
            }
        }
    }

    /// All of them, or why one cannot be had. May be called wherever there is
    /// a runtime or none.
    pub fn fetch_all_blocking(sources: &BTreeSet<SecretSource>) -> Result<SecretContents, String> {
        let fetching = async {
            let (fetch, mut contents) = (Self::default(), SecretContents::new());
            for source in sources {
                contents.insert(source.clone(), fetch.get(source).await?);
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
pub struct ResolvedSecrets(Dict);

impl ResolvedSecrets {
    /// What `contents` say of `settings`. `defaults` say what is a text, and
    /// what a list.
    pub fn new(
        settings: &Value,
        defaults: &Value,
        contents: &SecretContents,
    ) -> Result<Self, SecretReferenceError> {
        let filled = reference::resolved_overrides(settings, Some(defaults), "", contents)?;
        Ok(Self(filled.and_then(Value::into_dict).unwrap_or_default()))
    }
}

impl Provider for ResolvedSecrets {
    fn metadata(&self) -> Metadata {
        Metadata::named("the referenced secret")
    }

    fn data(&self) -> Result<Map<Profile, Dict>, figment::Error> {
        Ok(Profile::Default.collect(self.0.clone()))
    }
}
