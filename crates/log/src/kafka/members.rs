//! Who is in the group of owners, and which formats of the log they read.
//!
//! Each instance says so in the `client.id` by which it joins, and the brokers
//! tell it to whoever asks for the group's members. So nobody has to be told
//! when an upgrade is over.

use std::time::Duration;

use rdkafka::consumer::{BaseConsumer, Consumer, ConsumerContext};
use rdkafka::error::KafkaError;
use usher_events::formats;

/// How long the brokers may take to tell.
const LIST_MEMBERS_TIMEOUT: Duration = Duration::from_secs(3);
/// What the id of an instance begins with; its format follows. Those of a9d1706
/// have no format in it.
const CLIENT_ID_PREFIX: &str = "usher-";

/// The members of the group of owners.
#[derive(Debug, Clone, PartialEq, Eq)]
pub struct Members {
    /// How many there are, with this one.
    pub count: usize,
    /// The newest format of the log that all of them read.
    pub format: u32,
    /// The addresses, as the brokers see them, of those who read none newer than that.
    pub oldest: Vec<String>,
}

/// What this instance calls itself in the group.
pub(super) fn client_id() -> String {
    format!("{CLIENT_ID_PREFIX}{}", formats::NEWEST)
}

/// The newest format that whoever calls itself so reads.
fn format_of(client_id: &str) -> u32 {
    client_id.strip_prefix(CLIENT_ID_PREFIX).and_then(|format| format.parse().ok()).unwrap_or(1)
}

impl Members {
    /// Asks for those of `group`.
    pub(super) fn fetch<C: ConsumerContext>(
        consumer: &BaseConsumer<C>,
        group: &str,
    ) -> Result<Self, KafkaError> {
        let groups = consumer.fetch_group_list(Some(group), LIST_MEMBERS_TIMEOUT)?;
        let members = groups.groups().iter().flat_map(|group| group.members());
        Ok(Self::from_clients(members.map(|member| (member.client_id(), member.client_host()))))
    }

    fn from_clients<'a>(members: impl Iterator<Item = (&'a str, &'a str)>) -> Self {
        let members: Vec<(u32, &str)> = members.map(|(client, host)| (format_of(client), host)).collect();
        // What is newer than this build it cannot write.
        let format = members.iter().map(|(format, _)| *format).min().unwrap_or(1).min(formats::NEWEST);
        let mut oldest: Vec<String> = members
            .iter()
            .filter(|(reads, _)| *reads == format)
            .map(|(_, host)| host.trim_start_matches('/').to_owned())
            .collect();
        oldest.sort_unstable();
        oldest.dedup();
        Self { count: members.len(), format, oldest }
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn what_all_read_is_what_the_oldest_reads() {
        let own = client_id();
        let members = |clients: &[(&str, &str)]| Members::from_clients(clients.iter().copied());
        let mixed = members(&[(&own, "/10.0.0.1"), ("usher", "/10.0.0.3"), ("usher", "/10.0.0.2")]);
        assert_eq!((mixed.count, mixed.format), (3, 1));
        assert_eq!(mixed.oldest, ["10.0.0.2", "10.0.0.3"]);
        assert_eq!(members(&[(&own, "/10.0.0.1")]).format, formats::NEWEST);
        assert_eq!(members(&[(&own, "/10.0.0.1"), ("usher-99", "/10.0.0.2")]).format, formats::NEWEST);
        assert_eq!(members(&[]).format, 1, "this one is not in the group yet");
    }
}
