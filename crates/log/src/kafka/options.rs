//! The librdkafka options that a deployment may not override.

/// Each reserved option's name, with the reason.
const RESERVED_OPTIONS: [(&str, &str); 33] = [
    ("acks", "all in-sync replicas must acknowledge a record"),
    ("allow.auto.create.topics", "`usher migrate` creates the topics"),
    ("auto.offset.reset", "usher tracks its own offsets"),
    ("bootstrap.servers", "use `kafka.brokers`"),
    ("client.id", "instances use it to announce which log format they can read"),
    ("delivery.timeout.ms", "use `kafka.message_timeout_ms`"),
    ("enable.auto.commit", "usher tracks its own offsets"),
    ("enable.auto.offset.store", "usher tracks its own offsets"),
    ("enable.idempotence", "each record must be written exactly once"),
    ("enable.sasl.oauthbearer.unsecure.jwt", "tokens come from `kafka.token_endpoint`"),
    ("group.id", "use `kafka.group`"),
    ("group.instance.id", "a stopping instance must release its partitions immediately"),
    ("group.protocol", "the newer protocol lets the brokers set the session timeout"),
    ("heartbeat.interval.ms", "it is derived from `kafka.session_timeout_ms`"),
    ("isolation.level", "usher fences records by tenure"),
    ("message.max.bytes", "the largest record must fit"),
    ("message.timeout.ms", "use `kafka.message_timeout_ms`"),
    ("metadata.broker.list", "use `kafka.brokers`"),
    ("partition.assignment.strategy", "remaining instances must keep their partitions"),
    ("queuing.strategy", "records must stay in order"),
    ("request.required.acks", "all in-sync replicas must acknowledge a record"),
    ("sasl.mechanism", "use `kafka.mechanism`"),
    ("sasl.mechanisms", "use `kafka.mechanism`"),
    ("sasl.password", "use `kafka.password`"),
    ("sasl.username", "use `kafka.username`"),
    ("security.protocol", "use `kafka.security`"),
    ("session.timeout.ms", "use `kafka.session_timeout_ms`"),
    ("ssl.ca.location", "use `kafka.ca_file`"),
    ("ssl.ca.pem", "use `kafka.ca_file`"),
    ("ssl.certificate.location", "use `kafka.certificate_file`"),
    ("ssl.key.location", "use `kafka.key_file`"),
    ("test.mock.num.brokers", "records would not be stored"),
    ("transactional.id", "usher fences by tenure instead of transactions"),
];

/// The reason why the librdkafka option `name` is reserved, or `None` if users may set it.
pub fn refused_option(name: &str) -> Option<&'static str> {
    RESERVED_OPTIONS.iter().find(|(ours, _)| *ours == name).map(|(_, why)| *why)
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn only_reserved_librdkafka_options_are_refused() {
        assert!(refused_option("enable.idempotence").is_some() && refused_option("acks").is_some());
        assert_eq!(refused_option("socket.timeout.ms"), None);
    }
}
