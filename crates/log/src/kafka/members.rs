//! The members of the writers' consumer group, and the log formats that they can read.
//!
//! Each instance puts its format in its `client.id`, which brokers report in the member list. Instances
//! therefore detect the end of an upgrade without operator action.

use std::time::Duration;

use rdkafka::consumer::{BaseConsumer, Consumer, ConsumerContext};
use rdkafka::error::KafkaError;
use usher_events::formats;

const LIST_MEMBERS_TIMEOUT: Duration = Duration::from_secs(3);
/// A client id is this prefix plus the instance's log format. Builds of commit a9d1706 omit the format.
const CLIENT_ID_PREFIX: &str = "usher-";

/// The members of the writers' consumer group.
#[derive(Debug, Clone, PartialEq, Eq)]
pub struct Members {
    /// The number of members, including this instance.
    pub count: usize,
    /// The newest log format that every member can read.
    pub format: u32,
    /// The addresses, as the brokers see them, of the members whose newest format is `format`.
    pub oldest: Vec<String>,
}

/// This instance's client id in the group.
pub(super) fn client_id() -> String {
    format!("{CLIENT_ID_PREFIX}{}", formats::NEWEST)
}

/// The newest log format that the member with `client_id` can read.
fn format_from_client_id(client_id: &str) -> u32 {
    client_id.strip_prefix(CLIENT_ID_PREFIX).and_then(|format| format.parse().ok()).unwrap_or(1)
}

impl Members {
    /// Fetches the members of `group` from the brokers.
    pub(super) fn fetch<C: ConsumerContext>(
        consumer: &BaseConsumer<C>,
        group: &str,
    ) -> Result<Self, KafkaError> {
        let groups = consumer.fetch_group_list(Some(group), LIST_MEMBERS_TIMEOUT)?;
        let members = groups.groups().iter().flat_map(|group| group.members());
        Ok(Self::from_clients(members.map(|member| (member.client_id(), member.client_host()))))
    }

    fn from_clients<'a>(members: impl Iterator<Item = (&'a str, &'a str)>) -> Self {
        let members: Vec<(u32, &str)> =
            members.map(|(client, host)| (format_from_client_id(client), host)).collect();
        // This build cannot write a format newer than its own.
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
    fn a_group_uses_the_event_format_of_its_oldest_release() {
        let own = client_id();
        let members = |clients: &[(&str, &str)]| Members::from_clients(clients.iter().copied());
        let mixed = members(&[(&own, "/10.0.0.1"), ("usher", "/10.0.0.3"), ("usher", "/10.0.0.2")]);
        assert_eq!((mixed.count, mixed.format), (3, 1));
        assert_eq!(mixed.oldest, ["10.0.0.2", "10.0.0.3"]);
        assert_eq!(members(&[(&own, "/10.0.0.1")]).format, formats::NEWEST);
        assert_eq!(members(&[(&own, "/10.0.0.1"), ("usher-99", "/10.0.0.2")]).format, formats::NEWEST);
        assert_eq!(members(&[]).format, 1, "an empty group must use the oldest format");
    }
}
