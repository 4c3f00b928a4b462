//! Telling other processes that a view changed, by Redis's publish.

use std::io;
use std::time::Duration;

use ::redis::{AsyncCommands, Client};
use futures::StreamExt;
use tokio::sync::broadcast::error::RecvError;
use tokio::time::timeout;
use tracing::{info, warn};
use usher_reach::rotation::Rotating;

use super::connection::is_refused;
use super::{RedisQueues, with_layout};
use crate::projection::Announcer;
use crate::store::Changed;

/// How long to wait before listening again.
const AGAIN_AFTER: Duration = Duration::from_secs(1);
/// How long subscribing may take.
const SUBSCRIBED_WITHIN: Duration = Duration::from_secs(5);
/// After such a silence the subscription is made anew.
const QUIET_FOR: Duration = Duration::from_secs(30);

fn channel(prefix: &str) -> String {
    format!("{prefix}:changes")
}

/// Passes what `announcer` announces on to other processes, for ever.
///
/// A notice that is lost costs a second: answers are kept no longer.
pub async fn publish(queues: RedisQueues, announcer: Announcer) {
    let (mut changes, channel) = (announcer.listen(), channel(&queues.prefix));
    loop {
        let changed = match changes.recv().await {
            Ok(changed) => changed,
            Err(RecvError::Lagged(_)) => continue,
            Err(RecvError::Closed) => return,
        };
        let Ok(notice) = serde_json::to_string(&*changed) else { continue };
        let sent: Result<(), _> = queues.connection.clone().publish(&channel, notice).await;
        if let Err(fault) = sent {
            tracing::debug!(%fault, "failed to publish a change notification");
        }
    }
}

/// How a subscription ended.
enum Ended {
    /// The server ended it.
    Broken,
    /// Nothing came for a while: maybe because its server is gone.
    Quiet,
}

/// Announces what other processes publish, for ever.
pub async fn listen(client: impl Into<Rotating<Client>>, prefix: String, announcer: Announcer) {
    let (server, channel, mut is_away) = (client.into(), channel(&with_layout(&prefix)), false);
    loop {
        let client = server.get();
        match listen_once(&client, &channel, &announcer, &mut is_away).await {
            Ok(Ended::Quiet) => continue,
            Ok(Ended::Broken) => warn!("the change notification stream ended; resubscribing"),
            Err(fault) if is_refused(&fault) && server.after(&client).await => continue,
            Err(fault) if !is_away => {
                warn!(%fault, "no change notifications: Redis cannot be reached; retrying");
            }
            Err(_) => {}
        }
        is_away = true;
        tokio::time::sleep(AGAIN_AFTER).await;
    }
}

async fn listen_once(
    client: &Client,
    channel: &str,
    announcer: &Announcer,
    is_away: &mut bool,
) -> ::redis::RedisResult<Ended> {
    let subscribing = async {
        let mut subscription = client.get_async_pubsub().await?;
        subscription.subscribe(channel).await?;
        ::redis::RedisResult::Ok(subscription)
    };
    let silent = |_| Err(io::Error::from(io::ErrorKind::TimedOut).into());
    let mut subscription = timeout(SUBSCRIBED_WITHIN, subscribing).await.unwrap_or_else(silent)?;
    if std::mem::take(is_away) {
        info!("resubscribed to change notifications");
    }
    let mut notices = subscription.on_message();
    loop {
        match timeout(QUIET_FOR, notices.next()).await {
            Ok(Some(notice)) => {
                if let Ok(changed) = serde_json::from_slice::<Changed>(notice.get_payload_bytes()) {
                    announcer.announce(changed);
                }
            }
            Ok(None) => return Ok(Ended::Broken),
            Err(_) => return Ok(Ended::Quiet),
        }
    }
}
