//! Amazon Web Services: secrets, and tokens for its Kafka (MSK).
//!
//! The account, the region and the address come from where all of Amazon's
//! programs have them: `AWS_` variables, a profile, or the role of a container
//! or machine.

#[cfg(feature = "aws")]
mod sdk;

#[cfg(feature = "aws")]
pub use self::sdk::Aws;

/// Why there is no secret or token.
#[derive(Debug, thiserror::Error)]
pub enum AwsError {
    /// This build was made without.
    #[error("this build has no AWS support: use a shipped build, or build with `--features aws`")]
    NotBuilt,
    /// Secrets Manager says no, or nothing.
    #[error("AWS Secrets Manager: {0}")]
    Secrets(String),
    /// It holds bytes that are no text.
    #[error("AWS Secrets Manager: the secret is not a string")]
    NoText,
    /// Nobody says which region.
    #[error("the region of the brokers is not known: set `kafka.region` or AWS_REGION")]
    NoRegion,
    /// There is no account to sign with.
    #[error("cannot sign an Amazon MSK token: {0}")]
    Token(String),
}

#[cfg(not(feature = "aws"))]
mod absent {
    use secrecy::SecretString;

    use super::AwsError;
    use crate::token::Token;

    /// An account that is never asked.
    #[derive(Debug)]
    pub struct Aws;

    #[allow(clippy::unused_async, reason = "it stands for one that waits")]
    impl Aws {
        /// None.
        pub async fn new() -> Self {
            Self
        }

        /// Fails.
        pub async fn secret(&self, _: &str) -> Result<SecretString, AwsError> {
            Err(AwsError::NotBuilt)
        }

        /// Fails.
        pub async fn kafka_token(&self, _: &str) -> Result<Token, AwsError> {
            Err(AwsError::NotBuilt)
        }
    }
}

#[cfg(not(feature = "aws"))]
pub use self::absent::Aws;
