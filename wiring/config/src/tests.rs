use super::*;

fn load_with_variables(variables: &[(&str, &str)]) -> Result<Config, String> {
    let mut loaded = Err(String::new());
    figment::Jail::expect_with(|jail| {
        for (key, value) in variables {
            jail.set_env(key, value);
        }
        loaded = Config::load(None).map_err(|error| error.to_string());
        Ok(())
    });
    loaded
}

#[test]
fn the_defaults_are_valid() {
    assert_eq!(load_with_variables(&[]).unwrap().log.partitions, 16);
}

#[test]
fn the_environment_overrides_the_defaults() {
    let config =
        load_with_variables(&[("USHER_LOG__PARTITIONS", "4"), ("USHER_HTTP__LISTEN", "127.0.0.1:9000")]);
    let config = config.unwrap();
    assert_eq!(config.log.partitions, 4);
    assert_eq!(config.http.listen, "127.0.0.1:9000");
}

#[test]
fn the_error_for_an_unknown_setting_lists_the_valid_settings() {
    let error = load_with_variables(&[("USHER_HTTP__LISTNE", "x")]).unwrap_err();
    assert!(error.starts_with("there is no setting `http.listne` in `USHER_` environment"), "{error}");
    assert!(error.contains("valid settings: listen, advertise"), "{error}");
    let error = load_with_variables(&[("USHER_HTPP__LISTEN", "x")]).unwrap_err();
    assert!(error.starts_with("there is no setting `htpp`"), "{error}");
}

#[test]
fn a_wrong_type_is_reported_with_its_setting_and_file() {
    let mut error_text = String::new();
    figment::Jail::expect_with(|jail| {
        jail.create_file("usher.toml", "[log]\npartitions = \"many\"\n")?;
        error_text = Config::load(Some(Path::new("usher.toml"))).unwrap_err().to_string();
        Ok(())
    });
    assert!(error_text.starts_with("log.partitions: ") && error_text.contains("usher.toml"), "{error_text}");
    assert_eq!(error_text.lines().count(), 1);
}

#[test]
fn a_missing_settings_file_is_reported_by_name() {
    let error = Config::load(Some(Path::new("nowhere.toml"))).unwrap_err().to_string();
    assert!(error.starts_with("nowhere.toml: "), "{error}");
}

#[test]
fn the_environment_overrides_the_settings_file_which_overrides_the_defaults() {
    figment::Jail::expect_with(|jail| {
        jail.create_file("usher.toml", "[log]\npartitions = 4\n[query]\nafter_waiters = 7\n")?;
        jail.set_env("USHER_LOG__PARTITIONS", "5");
        let config = Config::load(Some(Path::new("usher.toml"))).unwrap();
        assert_eq!((config.log.partitions, config.query.after_waiters), (5, 7));
        Ok(())
    });
}

#[test]
fn an_out_of_range_value_is_reported_with_its_setting() {
    let error = load_with_variables(&[("USHER_LOG__PARTITIONS", "0")]).unwrap_err();
    assert_eq!(error, "log.partitions: lower than 1");
}

#[test]
fn the_kafka_message_timeout_must_be_below_the_command_timeout() {
    assert!(load_with_variables(&[]).unwrap().check_timeouts().is_ok());
    let late = load_with_variables(&[("USHER_KAFKA__MESSAGE_TIMEOUT_MS", "8000")]).unwrap();
    let error_text = late.check_timeouts().unwrap_err().to_string();
    assert!(error_text.contains("8000 is not below writer.patience_ms (8000)"), "{error_text}");
    let both = [("USHER_KAFKA__MESSAGE_TIMEOUT_MS", "12000"), ("USHER_WRITER__PATIENCE_MS", "14000")];
    assert!(load_with_variables(&both).unwrap().check_timeouts().is_ok());
}

#[test]
fn an_invalid_redis_prefix_or_kafka_topic_is_rejected() {
    let error =
        load_with_variables(&[("USHER_REDIS__PREFIX", "a{b}"), ("USHER_KAFKA__TOPIC", "")]).unwrap_err();
    assert!(error.contains("redis.prefix: must be") && error.contains("kafka.topic: must be"), "{error}");
}

#[test]
fn public_events_cannot_be_published_to_a_private_topic() {
    for topic in ["usher-log", "usher-dead-letters", "a topic"] {
        let error = load_with_variables(&[("USHER_KAFKA__EVENTS_TOPIC", topic)]).unwrap_err();
        assert!(error.contains("events_topic"), "{error}");
    }
}

#[test]
fn webhook_receivers_can_be_set_in_the_environment() {
    let receivers = "[{name = \"shop\", url = \"https://shop.example\", secrets = [\"whsec_a-secret\"]}]";
    let config = load_with_variables(&[("USHER_WEBHOOKS__RECEIVERS", receivers)]).unwrap();
    assert_eq!(config.webhooks.receivers[0].url, "https://shop.example");
    assert!(!format!("{config:?}").contains("a-secret"));
    let error =
        load_with_variables(&[("USHER_WEBHOOKS__RECEIVERS", "[{name = \"shop\", types = [\"seat.sold\"]}]")]);
    assert!(error.unwrap_err().contains("seats.held"));
}

#[test]
fn secrets_do_not_show_when_the_settings_are_printed() {
    let config =
        load_with_variables(&[("USHER_AUTH__OPERATOR_KEY", "an-operator-key-of-32-characters")]).unwrap();
    assert!(!format!("{config:?}").contains("an-operator-key"));
}

#[test]
fn member_tickets_are_off_unless_the_settings_say_true() {
    figment::Jail::expect_with(|jail| {
        assert!(!Config::load(None).unwrap().claims.member_tickets);
        jail.set_env("USHER_CLAIMS__MEMBER_TICKETS", "true");
        assert!(Config::load(None).unwrap().claims.member_tickets);
        jail.set_env("USHER_CLAIMS__MEMBER_TICKETS", "maybe");
        let error = Config::load(None).unwrap_err().to_string();
        assert!(error.starts_with("claims.member_tickets: true or false is needed"), "{error}");
        Ok(())
    });
}
