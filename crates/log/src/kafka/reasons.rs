//! Translates librdkafka's and OpenSSL's connection errors into messages that name usher's settings.

/// Fragments of librdkafka's errors, each with its explanation.
const KNOWN_ERRORS: [(&str, &str); 4] = [
    (
        "connecting to a PLAINTEXT broker listener?",
        "the broker does not use TLS on this port: set `kafka.security = \"plaintext\"`, or use another port",
    ),
    (
        "certificate verify failed",
        "the broker's certificate is for another address, or signed by an untrusted CA: set \
         `kafka.ca_file`, or SSL_CERT_FILE",
    ),
    (
        "alert",
        "the broker requires a trusted client certificate: set `kafka.certificate_file` and `key_file`",
    ),
    (
        "client SSL authentication might be required",
        "the broker requires a trusted client certificate: set `kafka.certificate_file` and `key_file`",
    ),
];

/// A disconnect within this time means that the broker rejected the client, not that the connection was idle.
const IMMEDIATE_DISCONNECT_MS: u32 = 2_000;

/// Whether `reason` says only that the broker closed the connection.
pub(super) fn is_hang_up(reason: &str) -> bool {
    (reason.contains("Disconnected") || reason.contains("Broker transport failure"))
        && !reason.contains("alert")
}

/// Explains a disconnect without an error message, based on the protocol and the connection's state.
fn diagnose_disconnect(protocol: &str, message: &str) -> Option<&'static str> {
    let (_, details) = message.strip_prefix("Disconnected: ")?.rsplit_once("(after ")?;
    let (after_ms, state) = details.split_once("ms in state ")?;
    let is_at_once = after_ms.parse().is_ok_and(|after_ms: u32| after_ms < IMMEDIATE_DISCONNECT_MS);
    match state.split([')', ',']).next()? {
        "APIVERSION_QUERY" if !protocol.ends_with("ssl") => {
            Some("the broker closes connections without TLS: set `kafka.security = \"tls\"`")
        }
        "UP" if is_at_once && !protocol.starts_with("sasl") => {
            Some("the broker closes unauthenticated connections: set `kafka.mechanism`")
        }
        _ => None,
    }
}

/// The settings to check when a login is refused.
const LOGIN_SETTINGS_HINT: &str = "`kafka.username` and `password`, or the token's client";

/// Explains librdkafka's `reason`, prefixed with the broker's address. `None` if the broker is simply down or
/// the cause is not recognised.
pub(super) fn diagnose_connection_error(reason: &str) -> Option<String> {
    // librdkafka's log lines start with the thread name.
    let reason = reason
        .split_once("]: ")
        .filter(|(thread, _)| thread.starts_with("[thrd:"))
        .map_or(reason, |(_, rest)| rest);
    let (address, message) = reason.split_once(": ").unwrap_or(("", reason));
    let (protocol, address) = address.split_once("://").unwrap_or(("", address));
    let address = address.split_once('/').map_or(address, |(address, _)| address);

    let mechanisms = message.split_once("broker's supported mechanisms: ").map(|(_, mechanisms)| mechanisms);
    // The list is empty if the broker disconnected before sending its mechanisms.
    let mechanisms = mechanisms
        .and_then(|mechanisms| mechanisms.split(" (").next())
        .filter(|mechanisms| !mechanisms.is_empty());

    let meaning = if let Some(mechanisms) = mechanisms {
        format!("the broker does not support this SASL mechanism (`kafka.mechanism`), only {mechanisms}")
    } else if let Some((_, why)) = message.split_once("SASL authentication error: ") {
        // librdkafka reports a login that got no answer in the same words, but no setting is at fault then.
        if why.starts_with("SaslAuthenticateRequest failed: Local: Timed out") {
            return None;
        }
        let why = why.split(" (after ").next().unwrap_or(why);
        format!("the broker refuses the login ({LOGIN_SETTINGS_HINT}): {why}")
    } else {
        let known = KNOWN_ERRORS.iter().find(|(fragment, _)| message.contains(fragment));
        known.map(|(_, meaning)| *meaning).or_else(|| diagnose_disconnect(protocol, message))?.to_owned()
    };
    Some(format!("{address}: {meaning}"))
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn librdkafka_errors_are_translated_to_the_setting_to_fix() {
        for (reason, address, expected) in [
            (
                "[thrd:127.0.0.1:9093/bootstrap]: 127.0.0.1:9093/bootstrap: Disconnected: connection closed by peer: \
                 receive 0 after POLLIN (after 4ms in state APIVERSION_QUERY, 1 identical error(s) suppressed)",
                "127.0.0.1:9093",
                "kafka.security = \"tls\"",
            ),
            (
                "ssl://broker:9092/1: SSL handshake failed: Disconnected: connecting to a PLAINTEXT broker listener? \
                 (after 1ms in state SSL_HANDSHAKE)",
                "broker:9092",
                "does not use TLS on this port",
            ),
            (
                "sasl_ssl://broker:9093/bootstrap: SASL authentication error: Authentication failed: Invalid username \
                 or password (after 9ms in state AUTH_REQ)",
                "broker:9093",
                "token's client): Authentication failed: Invalid username or password",
            ),
            (
                "sasl_ssl://broker:9093/bootstrap: SASL PLAIN mechanism handshake failed: Broker: Unsupported SASL \
                 mechanism: broker's supported mechanisms: SCRAM-SHA-256,SCRAM-SHA-512 (after 1ms in state AUTH_HANDSHAKE)",
                "broker:9093",
                "only SCRAM-SHA-256,SCRAM-SHA-512",
            ),
        ] {
            let plain = diagnose_connection_error(reason).unwrap();
            assert!(
                plain.starts_with(&format!("{address}: the broker ")) && plain.contains(expected),
                "{plain}"
            );
        }
        let cut_off = |ms: u32| {
            diagnose_connection_error(&format!(
                "ssl://a:1/1: Disconnected: SSL connection closed by peer (after {ms}ms in state UP)"
            ))
        };
        assert!(cut_off(3).unwrap().contains("set `kafka.mechanism`"));
        assert_eq!(cut_off(60_000), None, "an idle disconnect must not be blamed on a setting");
        assert_eq!(
            diagnose_connection_error(
                "broker:9092/1: Connect to ipv4#10.0.0.1:9092 failed: Connection refused"
            ),
            None
        );
    }

    #[test]
    fn a_slow_broker_is_not_said_to_refuse_the_login() {
        let reason = "sasl_ssl://a:1/bootstrap: SASL authentication error: SaslAuthenticateRequest failed: Local: \
                      Timed out (after 5012ms in state AUTH_REQ)";
        assert_eq!(diagnose_connection_error(reason), None);
    }
}
