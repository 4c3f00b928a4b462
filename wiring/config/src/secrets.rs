//! Settings that reference a secret in a file or in AWS Secrets Manager. Secrets are fetched when the
//! settings are loaded, and refreshed while usher runs.

mod reference;
mod refresher;

use std::collections::{BTreeMap, BTreeSet};

use figment::value::{Dict, Map, Value};
use figment::{Metadata, Profile, Provider};
use secrecy::{ExposeSecret, SecretString};
use tokio::sync::OnceCell;
use usher_outbound::aws::Aws;

pub use self::reference::SecretReferenceError;
pub(crate) use self::reference::{SecretReference, SecretSource};
pub use self::refresher::Rotation;
pub(crate) use self::refresher::SecretRefresher;

/// The fetched content of each secret source.
pub(crate) type SecretContents = BTreeMap<SecretSource, SecretString>;

/// Whether both maps have the same sources with the same contents.
fn contents_equal(one: &SecretContents, other: &SecretContents) -> bool {
    one.len() == other.len()
        && one.iter().zip(other).all(|((source, one), (other_source, other))| {
            source == other_source && one.expose_secret() == other.expose_secret()
        })
}

/// Returns all secret sources that `settings` reference.
pub(crate) fn find_sources(settings: &Value) -> Result<BTreeSet<SecretSource>, SecretReferenceError> {
    let mut sources = BTreeSet::new();
    reference::collect_sources(settings, "", &mut sources)?;
    Ok(sources)
}

/// Fetches secrets from files and AWS Secrets Manager.
#[derive(Debug, Default)]
pub(crate) struct SecretFetcher {
    /// The AWS client. It is created on first use, because that may query the machine's metadata service for
    /// credentials.
    aws: OnceCell<Aws>,
}

impl SecretFetcher {
    pub(crate) async fn get(&self, source: &SecretSource) -> Result<SecretString, String> {
        match source {
            SecretSource::File(path) => usher_text::text_file::read(path).map(SecretString::from),
            SecretSource::Aws(name) => {
                let aws = self.aws.get_or_init(Aws::new).await;
                aws.secret(name).await.map_err(|error| format!("the secret `{name}`: {error}"))
            }
        }
    }

    /// Fetches all `sources`, or returns the first error. It uses its own thread, so it can be called inside
    /// or outside a tokio runtime.
    pub(crate) fn fetch_all_blocking(sources: &BTreeSet<SecretSource>) -> Result<SecretContents, String> {
        let fetching = async {
            let fetch = Self::default();
            let mut contents = SecretContents::new();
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

/// The resolved secret values, as a settings layer above all others.
pub(crate) struct ResolvedSecrets(Dict);

impl ResolvedSecrets {
    /// Resolves the references in `settings` from `contents`. `defaults` determine whether each value is text
    /// or a list.
    pub(crate) fn new(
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
