//! Settings in the environment: `USHER_<SECTION>__<KEY>`.

use figment::providers::Env;
use figment::util::nest;
use figment::value::{Dict, Map, Uncased, Value};
use figment::{Error, Figment, Metadata, Profile, Provider};

use crate::secrets::SecretReference;

/// The prefix, after `USHER_`, of the test stack's variables, which are not settings.
const TEST_STACK_PREFIX: &str = "stack";

/// Merges the environment variables into `settings`. Values are parsed by the figment crate, except that a
/// setting whose default is a string stays a string: a password may be `12345`, `true` or `[a]`.
pub(super) fn merge_environment(settings: Figment, defaults: &Value) -> Figment {
    let variables = Env::prefixed("USHER_")
        .filter(|key| !key.as_str().to_ascii_lowercase().starts_with(TEST_STACK_PREFIX))
        .split("__");
    let add = |settings: Figment, (key, raw): (Uncased<'_>, String)| {
        let value = parse_value(&raw, defaults.find_ref(key.as_str()));
        let setting = nest(key.as_str(), value).into_dict().unwrap_or_default();
        settings.merge(VariableProvider { setting, metadata: variables.metadata() })
    };
    variables.iter().fold(settings, add)
}

fn parse_value(raw: &str, default: Option<&Value>) -> Value {
    let Ok(read) = raw.parse::<Value>();
    let is_text = matches!(default, Some(Value::String(..)));
    let reads_as_text =
        matches!(read, Value::String(..) | Value::Char(..)) || SecretReference::is_reference(&read);
    if is_text && !reads_as_text { Value::from(raw) } else { read }
}

struct VariableProvider {
    setting: Dict,
    metadata: Metadata,
}

impl Provider for VariableProvider {
    fn metadata(&self) -> Metadata {
        self.metadata.clone()
    }

    fn data(&self) -> Result<Map<Profile, Dict>, Error> {
        Ok(Profile::Default.collect(self.setting.clone()))
    }
}

#[cfg(test)]
mod tests {
    use secrecy::ExposeSecret;

    use crate::Config;

    /// Loads the settings with only these environment variables.
    #[allow(clippy::result_large_err, reason = "figment defines the error type")]
    fn load_with_variables(variables: &[(&str, &str)]) -> Result<Config, String> {
        let mut loaded = Err(String::new());
        figment::Jail::expect_with(|jail| {
            jail.clear_env();
            jail.create_file("secret", "from a file\n")?;
            variables.iter().for_each(|(name, value)| jail.set_env(name, value));
            loaded = Config::load(None).map_err(|error| error.to_string());
            Ok(())
        });
        loaded
    }

    #[test]
    fn a_password_that_looks_like_a_number_or_list_is_read_as_text() {
        for password in ["12345", "007", "true", "[a]", "{a = 1}", "a, b", "1.50", "p@ss\"word'"] {
            let config = load_with_variables(&[("USHER_POSTGRES__PASSWORD", password)]).unwrap();
            assert_eq!(config.postgres.password.expose_secret(), password);
        }
        let quoted = load_with_variables(&[("USHER_POSTGRES__PASSWORD", "\"12345\"")]).unwrap();
        assert_eq!(
            quoted.postgres.password.expose_secret(),
            "12345",
            "quotes around a value must be removed"
        );
    }

    #[test]
    fn an_environment_variable_can_reference_a_secret_file() {
        let variables = [
            ("USHER_POSTGRES__PASSWORD", "{file = \"secret\"}"),
            ("USHER_KAFKA__OPTIONS", "{\"ssl.key.password\" = {file = \"secret\"}}"),
        ];
        let config = load_with_variables(&variables).unwrap();
        assert_eq!(config.postgres.password.expose_secret(), "from a file");
        assert_eq!(config.kafka.options.0[0].1.expose_secret(), "from a file");
        let missing =
            load_with_variables(&[("USHER_POSTGRES__PASSWORD", "{file = \"nowhere\"}")]).unwrap_err();
        assert!(missing.starts_with("a secret cannot be fetched: nowhere: "), "{missing}");
    }

    #[test]
    fn librdkafka_options_accept_quoted_names_and_nested_tables() {
        for written in [
            r#"{"socket.timeout.ms" = 30000, "log.connection.close" = true}"#,
            r#"{log = {connection = {close = true}}, socket = {timeout = {ms = 30000}}}"#,
        ] {
            let options = load_with_variables(&[("USHER_KAFKA__OPTIONS", written)]).unwrap().kafka.options.0;
            let options: Vec<_> =
                options.iter().map(|(name, value)| (&**name, value.expose_secret())).collect();
            assert_eq!(options, [("log.connection.close", "true"), ("socket.timeout.ms", "30000")]);
        }
        let refused = load_with_variables(&[("USHER_KAFKA__OPTIONS", r#"{"acks" = 1}"#)]).unwrap_err();
        assert!(refused.starts_with("kafka.options: `acks` cannot be overridden: "), "{refused}");
    }
}
