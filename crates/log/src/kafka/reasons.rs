//! Why a broker cannot be reached, in plain words. librdkafka says it in those
//! of its own settings, and of OpenSSL.

/// What librdkafka says where a setting is wrong, and what it means.
const KNOWN: [(&str, &str); 4] = [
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

/// Who is cut off so soon, in milliseconds, has said something wrong.
const AT_ONCE_MS: u32 = 2_000;

/// What it means that a broker hangs up without a word: it depends on how far
/// we came, and in which protocol.
fn hung_up(protocol: &str, said: &str) -> Option<&'static str> {
    let (_, how_far) = said.strip_prefix("Disconnected: ")?.rsplit_once("(after ")?;
    let (after_ms, state) = how_far.split_once("ms in state ")?;
    let is_at_once = after_ms.parse().is_ok_and(|after_ms: u32| after_ms < AT_ONCE_MS);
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

/// The settings that a refused login comes from.
const LOGIN: &str = "`kafka.username` and `password`, or the token's client";

/// What librdkafka's `reason` means, with the broker's address. None: a broker
/// is away, or something is wrong that has no name here.
pub(super) fn plain(reason: &str) -> Option<String> {
    // In its log lines the thread comes first.
    let reason = reason
        .split_once("]: ")
        .filter(|(thread, _)| thread.starts_with("[thrd:"))
        .map_or(reason, |(_, rest)| rest);
    let (address, said) = reason.split_once(": ").unwrap_or(("", reason));
    let (protocol, address) = address.split_once("://").unwrap_or(("", address));
    let address = address.split_once('/').map_or(address, |(address, _)| address);
    let taken = said.split_once("broker's supported mechanisms: ").map(|(_, taken)| taken);
    // There are none where the broker was gone before it told them.
    let taken = taken.and_then(|taken| taken.split(" (").next()).filter(|taken| !taken.is_empty());
    let meaning = if let Some(taken) = taken {
        format!("the broker does not support this SASL mechanism (`kafka.mechanism`), only {taken}")
    } else if let Some((_, why)) = said.split_once("SASL authentication error: ") {
        let why = why.split(" (after ").next().unwrap_or(why);
        format!("the broker refuses the login ({LOGIN}): {why}")
    } else {
        let known = KNOWN.iter().find(|(says, _)| said.contains(says));
        known.map(|(_, meaning)| *meaning).or_else(|| hung_up(protocol, said))?.to_owned()
    };
    Some(format!("{address}: {meaning}"))
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn what_librdkafka_says_is_told_by_the_setting_that_helps() {
        for (reason, address, told) in [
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
            let plain = plain(reason).unwrap();
            assert!(plain.starts_with(&format!("{address}: the broker ")) && plain.contains(told), "{plain}");
        }
        let cut_off = |ms: u32| {
            plain(&format!(
                "ssl://a:1/1: Disconnected: SSL connection closed by peer (after {ms}ms in state UP)"
            ))
        };
        assert!(cut_off(3).unwrap().contains("set `kafka.mechanism`"));
        assert_eq!(cut_off(60_000), None, "nobody had anything to say for a while");
        assert_eq!(plain("broker:9092/1: Connect to ipv4#10.0.0.1:9092 failed: Connection refused"), None);
    }
}
