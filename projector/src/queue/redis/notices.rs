//! Notifies other processes of view changes through Redis pub/sub.

use std::io;
use std::time::Duration;

use ::redis::{AsyncCommands, Client};
use futures::StreamExt;
use tokio::sync::broadcast::error::RecvError;
use tokio::time::timeout;
use tracing::{info, warn};
use usher_outbound::rotation::Rotating;

use super::connection::is_authentication_error;
use super::{RedisQueues, versioned_prefix};
use crate::projection::Announcer;
use crate::store::ViewChange;

const RESUBSCRIBE_DELAY: Duration = Duration::from_secs(1);
const SUBSCRIBE_TIMEOUT: Duration = Duration::from_secs(5);
/// A subscription that receives nothing for this long is recreated.
const IDLE_TIMEOUT: Duration = Duration::from_secs(30);

fn channel_name(prefix: &str) -> String {
    format!("{prefix}:changes")
}

/// Forwards the notifications from `announcer` to other processes, indefinitely.
///
/// A lost notification delays readers by at most a second, which is how long responses are cached.
pub async fn publish(queues: RedisQueues, announcer: Announcer) {
    let mut changes = announcer.listen();
    let channel = channel_name(&queues.prefix);
    loop {
        let changed = match changes.recv().await {
            Ok(changed) => changed,
            Err(RecvError::Lagged(_)) => continue,
            Err(RecvError::Closed) => return,
        };
        let Ok(notice) = serde_json::to_string(&*changed) else { continue };
        let sent: Result<(), _> = queues.connection.clone().publish(&channel, notice).await;
        if let Err(fault) = sent {
            tracing::debug!(partition = changed.partition, %fault, "failed to publish a change notification");
        }
    }
}

/// How a subscription ended.
enum SubscriptionEnd {
    /// The server closed the subscription.
    Closed,
    /// No message arrived for a while, possibly because the server has disappeared.
    IdleTimeout,
}

/// Forwards other processes' notifications to `announcer`, indefinitely.
pub async fn listen(client: impl Into<Rotating<Client>>, prefix: String, announcer: Announcer) {
    let server = client.into();
    let channel = channel_name(&versioned_prefix(&prefix));
    let mut is_disconnected = false;
    loop {
        let client = server.get();
        match listen_once(&client, &channel, &announcer, &mut is_disconnected).await {
            Ok(SubscriptionEnd::IdleTimeout) => continue,
            Ok(SubscriptionEnd::Closed) => {
                warn!(channel, "the change notification stream from Redis ended; resubscribing")
            }
            Err(fault) if is_authentication_error(&fault) && server.wait_for_replacement(&client).await => {
                continue;
            }
            Err(fault) if !is_disconnected => {
                warn!(channel, %fault, "no change notifications: Redis cannot be reached; retrying");
            }
            Err(_) => {}
        }
        is_disconnected = true;
        tokio::time::sleep(RESUBSCRIBE_DELAY).await;
    }
}

async fn listen_once(
    client: &Client,
    channel: &str,
    announcer: &Announcer,
    is_disconnected: &mut bool,
) -> ::redis::RedisResult<SubscriptionEnd> {
    let subscribing = async {
        let mut subscription = client.get_async_pubsub().await?;
        subscription.subscribe(channel).await?;
        ::redis::RedisResult::Ok(subscription)
    };
    let timed_out = |_| Err(io::Error::from(io::ErrorKind::TimedOut).into());
    let mut subscription = timeout(SUBSCRIBE_TIMEOUT, subscribing).await.unwrap_or_else(timed_out)?;
    if std::mem::take(is_disconnected) {
        info!(channel, "resubscribed to change notifications from Redis");
    }

    let mut notices = subscription.on_message();
    loop {
        match timeout(IDLE_TIMEOUT, notices.next()).await {
            Ok(Some(notice)) => {
                if let Ok(changed) = serde_json::from_slice::<ViewChange>(notice.get_payload_bytes()) {
                    announcer.announce(changed);
                }
            }
            Ok(None) => return Ok(SubscriptionEnd::Closed),
            Err(_) => return Ok(SubscriptionEnd::IdleTimeout),
        }
    }
}
