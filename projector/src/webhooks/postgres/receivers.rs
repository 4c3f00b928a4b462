//! The receivers of all projectors.
//!
//! Only one projector writes an event's messages, and the projectors' settings differ during a rolling restart. Each
//! therefore also queues messages for the receivers that the others have registered.

use std::time::Duration;

use sqlx::PgConnection;
use tracing::{debug, info};
use usher_events::time::Timestamp;

use super::{PostgresOutbox, outbox_error, seconds};
use crate::webhooks::outbox::{OutboxError, with_outbox_timeout};
use crate::webhooks::receiver::{Filters, Receiver, Subscription};

const RENEWAL_INTERVAL: Duration = Duration::from_mins(1);
/// A receiver counts as removed after this many renewals without it. That outlasts a projector's restart.
const RENEWALS_UNTIL_REMOVED: u32 = 15;

/// A receiver's name, its first registration, its prefixes and types, and whether a projector still has it.
type ReceiverRow = (String, i64, Vec<String>, Vec<String>, bool);

impl PostgresOutbox {
    pub(super) async fn register(&self, receiver: &Receiver) -> Result<(), OutboxError> {
        let upsert = sqlx::query(
            "INSERT INTO usher_webhooks.receivers (name, since, prefixes, types, configured_at)
             VALUES ($1, $2, $3, $4, now())
             ON CONFLICT (name) DO UPDATE SET prefixes = $3, types = $4, configured_at = now()",
        );
        let Filters { prefixes, types } = &receiver.filters;
        let upsert = upsert.bind(&receiver.name).bind(Timestamp::now().0).bind(prefixes).bind(types);
        upsert.execute(&self.checkpoints.pool).await.map(drop).map_err(outbox_error)
    }

    /// Returns this instance's registered receivers, and those of the other projectors.
    pub(super) async fn subscriptions(
        &self,
        connection: &mut PgConnection,
    ) -> Result<Vec<Subscription>, sqlx::Error> {
        let query = sqlx::query_as(
            "SELECT name, since, prefixes, types, configured_at IS NOT NULL FROM usher_webhooks.receivers",
        );
        let rows: Vec<ReceiverRow> = query.fetch_all(connection).await?;

        let subscriptions =
            rows.into_iter().filter_map(|(receiver, since, prefixes, types, is_configured)| {
                let since = Timestamp(since);
                match self.receivers.iter().find(|own| own.name == receiver) {
                    Some(own) => Some(own.subscription(since)),
                    None => is_configured.then_some(Subscription {
                        receiver,
                        since,
                        filters: Filters { prefixes, types },
                    }),
                }
            });
        Ok(subscriptions.collect())
    }

    /// Renews this instance's receivers, and expires those that no projector renews, forever.
    pub async fn renew_receivers(self) {
        let mut renewals = 0_u32;
        loop {
            tokio::time::sleep(RENEWAL_INTERVAL).await;

            let renewing = async {
                for receiver in self.receivers.iter() {
                    self.register(receiver).await?;
                }
                // After an outage every registration is old, so the other projectors first get time to renew theirs.
                if renewals >= RENEWALS_UNTIL_REMOVED { self.expire_receivers().await } else { Ok(()) }
            };
            let renewed = with_outbox_timeout(renewing).await;

            // Log at debug level only, because the dispatcher already warns when Postgres is down.
            let renewed = renewed.inspect_err(|error| debug!(%error, "cannot renew the webhook receivers"));
            renewals = if renewed.is_ok() { renewals.saturating_add(1) } else { 0 };
        }
    }

    /// Stops queueing messages for the receivers that no projector has renewed lately. Their pending messages stay.
    ///
    /// # Errors
    /// The database cannot be written.
    pub async fn expire_receivers(&self) -> Result<(), OutboxError> {
        let update = sqlx::query_scalar(
            "UPDATE usher_webhooks.receivers SET configured_at = NULL
             WHERE configured_at < now() - make_interval(secs => $1) RETURNING name",
        );
        let update = update.bind(seconds(RENEWAL_INTERVAL * RENEWALS_UNTIL_REMOVED));
        let removed: Vec<String> = update.fetch_all(&self.checkpoints.pool).await.map_err(outbox_error)?;

        for receiver in removed {
            info!(
                receiver,
                "no projector has this webhook receiver any more, so nothing more is queued for it"
            );
        }
        Ok(())
    }
}
