//! Settings in the environment: `USHER_<SECTION>__<KEY>`.

use figment::providers::Env;
use figment::util::nest;
use figment::value::{Dict, Map, Uncased, Value};
use figment::{Error, Figment, Metadata, Profile, Provider};

use crate::secrets::SecretReference;

/// Merges the environment variables into `settings`. Values are parsed by the figment crate, except that a
/// setting whose default is a string stays a string: a password may be `12345`, `true` or `[a]`.
pub(super) fn merge_environment(settings: Figment, defaults: &Value) -> Figment {
    let sections = defaults.as_dict().cloned().unwrap_or_default();
    let variables =
        Env::prefixed("USHER_").filter(move |name| is_meant_as_setting(name.as_str(), &sections)).split("__");
    let add = |settings: Figment, (key, raw): (Uncased<'_>, String)| {
        let value = parse_value(&raw, defaults.find_ref(key.as_str()));
        let setting = nest(key.as_str(), value).into_dict().unwrap_or_default();
        settings.merge(VariableProvider { setting, metadata: variables.metadata() })
    };
    variables.iter().fold(settings, add)
}

/// Whether the variable `USHER_{name}` is a setting, or a misspelt one that must be refused.
///
/// Other programs use the prefix too: for a Service named `usher` or `usher-redis`, Kubernetes injects variables such
/// as `USHER_PORT` and `USHER_REDIS_SERVICE_HOST`. A name without `__` therefore counts only if it starts with a
/// section, like `USHER_DATA_DIR`, and is not one of those.
fn is_meant_as_setting(name: &str, sections: &Dict) -> bool {
    let name = name.to_ascii_lowercase();
    let mut words = name.split('_');
    name.contains("__")
        || words.next().is_some_and(|first| sections.contains_key(first))
            && !words.any(|word| matches!(word, "port" | "service"))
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
    fn variables_of_kubernetes_services_and_other_programs_are_ignored() {
        for service in ["USHER", "USHER_QUERY", "USHER_REDIS", "USHER_KAFKA_BOOTSTRAP", "USHER_COMMAND"] {
            for suffix in ["PORT", "SERVICE_HOST", "SERVICE_PORT_HTTP", "PORT_8080_TCP", "PORT_53_UDP_ADDR"] {
                load_with_variables(&[(&format!("{service}_{suffix}"), "tcp://10.96.0.7:8080")]).unwrap();
            }
        }
        load_with_variables(&[("USHER_VERSION", "0.5.0"), ("USHER_STACK_DIR", "/tmp")]).unwrap();
    }

    #[test]
    fn a_misspelt_setting_is_refused_even_with_a_single_underscore() {
        for name in ["USHER_HTTP__LISTN", "USHER_HTPP__LISTEN", "USHER_HTTP__PORT", "USHER_DATA_DIR"] {
            let error = load_with_variables(&[(name, "x")]).unwrap_err();
            assert!(error.starts_with("there is no setting"), "{name}: {error}");
        }
    }

    #[test]
    fn one_variable_can_set_a_whole_section() {
        assert_eq!(load_with_variables(&[("USHER_LOG", "{partitions = 4}")]).unwrap().log.partitions, 4);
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
