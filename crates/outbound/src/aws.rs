//! Amazon Web Services: Secrets Manager, and tokens for its managed Kafka (MSK).
//!
//! The credentials, region and endpoint come from the standard AWS sources: `AWS_` variables, a profile, or
//! the role of the container or machine.

#[cfg(feature = "aws")]
mod sdk;

#[cfg(feature = "aws")]
pub use self::sdk::Aws;

/// An error fetching an AWS secret or token.
#[derive(Debug, thiserror::Error)]
pub enum AwsError {
    /// This binary was built without the `aws` feature.
    #[error("this build has no AWS support: use a shipped build, or build with `--features aws`")]
    NotBuilt,
    /// Secrets Manager returned an error or did not respond.
    #[error("AWS Secrets Manager: {0}")]
    Secrets(String),
    /// The secret is binary and not valid UTF-8.
    #[error("AWS Secrets Manager: the secret is not a string")]
    NoText,
    /// No AWS region is configured.
    #[error("the region of the brokers is not known: set `kafka.region` or AWS_REGION")]
    NoRegion,
    /// The MSK token cannot be signed, typically because there are no AWS credentials.
    #[error("cannot sign an Amazon MSK token: {0}")]
    Token(String),
}

#[cfg(not(feature = "aws"))]
mod absent {
    use secrecy::SecretString;

    use super::AwsError;
    use crate::token::Token;

    /// A stub for builds without the `aws` feature, whose requests all fail.
    #[derive(Debug)]
    pub struct Aws;

    #[allow(clippy::unused_async, reason = "matches the signatures of the real client")]
    impl Aws {
        /// Creates the stub.
        pub async fn new() -> Self {
            Self
        }

        /// Always fails with [`AwsError::NotBuilt`].
        pub async fn secret(&self, _: &str) -> Result<SecretString, AwsError> {
            Err(AwsError::NotBuilt)
        }

        /// Always fails with [`AwsError::NotBuilt`].
        pub async fn kafka_token(&self, _: &str) -> Result<Token, AwsError> {
            Err(AwsError::NotBuilt)
        }
    }
}

#[cfg(not(feature = "aws"))]
pub use self::absent::Aws;
