//! Tokens that Kafka's brokers take for a password. Each is good for a while,
//! so there is always a newer one.

use std::sync::Arc;
use std::time::{Duration, SystemTime};

use tokio::sync::Notify;
use tracing::{info, warn};
use usher_log::kafka::{Security, Token};
use usher_reach::aws::{Aws, AwsError};
use usher_reach::backoff::Backoff;
use usher_reach::fetch::Fetcher;
use usher_reach::rotation::Rotating;
use usher_reach::token::{self, ClientCredentials};

/// The least time between two tokens, and the most after a failure.
const LEAST: Duration = Duration::from_secs(1);
const AFTER_FAILURE: Backoff = Backoff::new(LEAST, Duration::from_secs(30));
/// A token is replaced after this part of its life. Clients ask for another
/// after four fifths.
const USED_FOR: f64 = 0.6;

/// Who gives tokens.
pub(super) enum Giver {
    /// An identity provider.
    Provider(Box<Fetcher>, Rotating<ClientCredentials>),
    /// The account at Amazon signs them, for a region.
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

impl Giver {
    async fn token(&self, aws: Option<&Aws>) -> Result<token::Token, RefreshError> {
        match (self, aws) {
            (Self::Aws(region), Some(aws)) => Ok(aws.kafka_token(region).await?),
            (Self::Aws(_), None) => Err(RefreshError::NoCredentials),
            (Self::Provider(fetcher, client), _) => Ok(client.get().token(fetcher).await?),
        }
    }
}

/// Shows tokens of `giver` to the brokers, for ever: a new one in time, and at
/// once when one was `refused`.
pub(super) async fn keep(giver: Giver, security: Security, refused: Arc<Notify>) {
    let aws = match &giver {
        Giver::Aws(_) => Some(Aws::new().await),
        Giver::Provider(..) => None,
    };
    let mut failures = 0;
    loop {
        let pause = match giver.token(aws.as_ref()).await {
            Ok(token::Token { value, principal, expires_at }) => {
                if std::mem::take(&mut failures) > 0 {
                    info!("Kafka token refresh has recovered");
                }
                let life = expires_at.duration_since(SystemTime::now()).unwrap_or_default();
                security.show(Ok(Token { value, principal, expires_at }));
                life.mul_f64(USED_FOR)
            }
            Err(error) => {
                let why = error.to_string();
                if failures == 0 {
                    warn!(why, "failed to get a Kafka authentication token; retrying");
                }
                failures += 1;
                security.show(Err(why));
                AFTER_FAILURE.delay(failures)
            }
        };
        tokio::time::sleep(LEAST).await;
        drop(tokio::time::timeout(pause.saturating_sub(LEAST), refused.notified()).await);
    }
}
