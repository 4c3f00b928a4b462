//! Refreshes the short-lived tokens with which usher logs in to the Kafka brokers.

use std::sync::Arc;
use std::time::{Duration, SystemTime};

use tokio::sync::Notify;
use tracing::{info, warn};
use usher_log::kafka::{Security, Token};
use usher_outbound::aws::{Aws, AwsError};
use usher_outbound::backoff::Backoff;
use usher_outbound::fetch::Fetcher;
use usher_outbound::rotation::Rotating;
use usher_outbound::token::{self, ClientCredentials};

/// The minimum time between two token requests.
const MIN_REFRESH_INTERVAL: Duration = Duration::from_secs(1);
const RETRY_BACKOFF: Backoff = Backoff::new(MIN_REFRESH_INTERVAL, Duration::from_secs(30));
/// The fraction of a token's lifetime after which it is replaced. This is below 0.8, where Kafka clients ask
/// for a new token.
const REFRESH_AT_LIFETIME_FRACTION: f64 = 0.6;

/// The source of Kafka login tokens.
pub(super) enum TokenSource {
    /// An OAuth identity provider.
    Provider(Box<Fetcher>, Rotating<ClientCredentials>),
    /// Amazon MSK tokens, signed with the AWS credentials for this region.
    Aws(String),
}

/// Why no new token could be fetched.
#[derive(Debug, thiserror::Error)]
enum RefreshError {
    #[error("no AWS credentials found")]
    NoCredentials,
    #[error(transparent)]
    Aws(#[from] AwsError),
    #[error(transparent)]
    Provider(#[from] token::TokenError),
}

impl TokenSource {
    async fn fetch_token(&self, aws: Option<&Aws>) -> Result<token::Token, RefreshError> {
        match (self, aws) {
            (Self::Aws(region), Some(aws)) => Ok(aws.kafka_token(region).await?),
            (Self::Aws(_), None) => Err(RefreshError::NoCredentials),
            (Self::Provider(fetcher, client), _) => Ok(client.get().fetch_token(fetcher).await?),
        }
    }
}

/// Supplies tokens from `source` to the Kafka clients forever: a new one before each expires, and promptly
/// when one is `refused`.
pub(super) async fn refresh_forever(source: TokenSource, security: Security, refused: Arc<Notify>) {
    let aws = match &source {
        TokenSource::Aws(_) => Some(Aws::new().await),
        TokenSource::Provider(..) => None,
    };

    let mut failures = 0;
    loop {
        let pause = match source.fetch_token(aws.as_ref()).await {
            Ok(token::Token { value, principal, expires_at }) => {
                if std::mem::take(&mut failures) > 0 {
                    info!("Kafka token refresh has recovered");
                }
                let lifetime = expires_at.duration_since(SystemTime::now()).unwrap_or_default();
                security.set_token(Ok(Token { value, principal, expires_at }));
                lifetime.mul_f64(REFRESH_AT_LIFETIME_FRACTION)
            }
            Err(error) => {
                let why = error.to_string();
                if failures == 0 {
                    warn!(why, "failed to get a Kafka authentication token; retrying");
                }
                failures += 1;
                security.set_token(Err(why));
                RETRY_BACKOFF.delay(failures)
            }
        };

        tokio::time::sleep(MIN_REFRESH_INTERVAL).await;
        drop(tokio::time::timeout(pause.saturating_sub(MIN_REFRESH_INTERVAL), refused.notified()).await);
    }
}
