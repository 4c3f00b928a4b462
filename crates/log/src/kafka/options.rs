//! Options of librdkafka that are not a deployment's to choose.

/// Their names, and why.
const OURS: [(&str, &str); 33] = [
    ("acks", "a record counts when all in-sync replicas have it"),
    ("allow.auto.create.topics", "`usher migrate` makes the topics"),
    ("auto.offset.reset", "a reader knows where it is"),
    ("bootstrap.servers", "it is `kafka.brokers`"),
    ("client.id", "instances tell each other by it which format of the log they read"),
    ("delivery.timeout.ms", "it is `kafka.message_timeout_ms`"),
    ("enable.auto.commit", "a reader knows where it is"),
    ("enable.auto.offset.store", "a reader knows where it is"),
    ("enable.idempotence", "each record is written once"),
    ("enable.sasl.oauthbearer.unsecure.jwt", "tokens come from `kafka.token_endpoint`"),
    ("group.id", "it is `kafka.group`"),
    ("group.instance.id", "an instance that ends leaves its partitions at once"),
    ("group.protocol", "the newer one leaves the session to the brokers"),
    ("heartbeat.interval.ms", "it follows from `kafka.session_timeout_ms`"),
    ("isolation.level", "records are judged by their tenures"),
    ("message.max.bytes", "the largest record must fit"),
    ("message.timeout.ms", "it is `kafka.message_timeout_ms`"),
    ("metadata.broker.list", "it is `kafka.brokers`"),
    ("partition.assignment.strategy", "who stays keeps its partitions"),
    ("queuing.strategy", "records stay in order"),
    ("request.required.acks", "a record counts when all in-sync replicas have it"),
    ("sasl.mechanism", "it is `kafka.mechanism`"),
    ("sasl.mechanisms", "it is `kafka.mechanism`"),
    ("sasl.password", "it is `kafka.password`"),
    ("sasl.username", "it is `kafka.username`"),
    ("security.protocol", "it is `kafka.security`"),
    ("session.timeout.ms", "it is `kafka.session_timeout_ms`"),
    ("ssl.ca.location", "it is `kafka.ca_file`"),
    ("ssl.ca.pem", "it is `kafka.ca_file`"),
    ("ssl.certificate.location", "it is `kafka.certificate_file`"),
    ("ssl.key.location", "it is `kafka.key_file`"),
    ("test.mock.num.brokers", "records would go nowhere"),
    ("transactional.id", "tenures take the place of transactions"),
];

/// Why an option of librdkafka cannot be set, if it cannot.
pub fn refused_option(name: &str) -> Option<&'static str> {
    OURS.iter().find(|(ours, _)| *ours == name).map(|(_, why)| *why)
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn what_the_protocol_needs_cannot_be_chosen_and_the_rest_can() {
        assert!(refused_option("enable.idempotence").is_some() && refused_option("acks").is_some());
        assert_eq!(refused_option("socket.timeout.ms"), None);
    }
}
