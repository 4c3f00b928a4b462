//! Former names of public items, kept so that dependent code still compiles.

pub(crate) mod secrets {
    #[deprecated(note = "renamed to `SecretContents`")]
    pub type Contents = crate::secrets::SecretContents;
    #[deprecated(note = "renamed to `SecretReferenceError`")]
    pub type Fault = crate::secrets::SecretReferenceError;
    #[deprecated(note = "renamed to `SecretFetcher`")]
    pub type Fetch = crate::secrets::SecretFetcher;
    #[deprecated(note = "renamed to `ResolvedSecrets`")]
    pub type Fetched = crate::secrets::ResolvedSecrets;
    #[deprecated(note = "renamed to `SecretRefresher`")]
    pub type Keeper = crate::secrets::SecretRefresher;
    #[deprecated(note = "renamed to `SecretReference`")]
    pub type Reference = crate::secrets::SecretReference;
    #[deprecated(note = "renamed to `find_sources`")]
    pub fn places(
        settings: &figment::value::Value,
    ) -> Result<std::collections::BTreeSet<crate::secrets::SecretSource>, crate::secrets::SecretReferenceError>
    {
        crate::secrets::find_sources(settings)
    }
}

impl crate::Config {
    #[deprecated(note = "renamed to `with_secrets`")]
    pub fn filled(
        layers: &figment::Figment,
        contents: &crate::secrets::SecretContents,
    ) -> Result<Self, crate::ConfigError> {
        Self::with_secrets(layers, contents)
    }
    #[deprecated(note = "renamed to `check_timeouts`")]
    pub fn outcomes_come_in_time(&self) -> Result<(), crate::ConfigError> {
        self.check_timeouts()
    }
    #[deprecated(note = "renamed to `load_without_environment`")]
    pub fn load_alone(file: &std::path::Path) -> Result<Self, crate::ConfigError> {
        Self::load_without_environment(file)
    }
}

impl crate::secrets::Rotation {
    #[deprecated(note = "renamed to `subscribe`")]
    pub fn follow<T, E: std::fmt::Display>(
        &self,
        build: impl Fn(&crate::Config) -> Result<T, E> + Send + 'static,
        apply: impl Fn(T) + Send + 'static,
    ) {
        self.subscribe(build, apply)
    }
}

impl crate::secrets::SecretFetcher {
    #[deprecated(note = "renamed to `fetch_all_blocking`")]
    pub fn all_at_once(
        sources: &std::collections::BTreeSet<crate::secrets::SecretSource>,
    ) -> Result<crate::secrets::SecretContents, String> {
        Self::fetch_all_blocking(sources)
    }
}

impl crate::secrets::SecretReference {
    #[deprecated(note = "renamed to `is_reference`")]
    pub fn is_meant(value: &figment::value::Value) -> bool {
        Self::is_reference(value)
    }
}
