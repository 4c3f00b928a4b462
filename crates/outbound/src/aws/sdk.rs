//! The AWS client, implemented with the official SDK.

use std::time::{Duration, SystemTime};

use aws_config::retry::RetryConfig;
use aws_config::timeout::TimeoutConfig;
use aws_config::{BehaviorVersion, Region, SdkConfig};
use aws_msk_iam_sasl_signer::generate_auth_token_from_credentials_provider;
use aws_sdk_secretsmanager::Client;
use aws_sdk_secretsmanager::error::{DisplayErrorContext, ProvideErrorMetadata};
use aws_smithy_http_client::tls::rustls_provider::CryptoMode;
use aws_smithy_http_client::tls::{Provider, TlsContext, TrustStore};
use secrecy::SecretString;

use super::AwsError;
use crate::token::Token;
use crate::trust;

/// The timeout for an AWS request, including its retries.
const OPERATION_TIMEOUT: Duration = Duration::from_secs(10);
const ATTEMPT_TIMEOUT: Duration = Duration::from_secs(3);

/// A client for Amazon Web Services.
#[derive(Debug)]
pub struct Aws {
    config: SdkConfig,
    secrets_client: Client,
}

impl Aws {
    /// Creates a client with the credentials of this process's environment.
    pub async fn new() -> Self {
        let trusted = TrustStore::empty().with_pem_certificate(trust::authorities_in_pem());
        let tls = TlsContext::builder().with_trust_store(trusted).build().unwrap_or_default();
        let client = aws_smithy_http_client::Builder::new()
            .tls_provider(Provider::Rustls(CryptoMode::AwsLc))
            .tls_context(tls)
            .build_https();
        let timeouts = TimeoutConfig::builder()
            .operation_timeout(OPERATION_TIMEOUT)
            .operation_attempt_timeout(ATTEMPT_TIMEOUT)
            .build();
        let config = aws_config::defaults(BehaviorVersion::latest())
            .http_client(client)
            .timeout_config(timeouts)
            .retry_config(RetryConfig::standard())
            .load()
            .await;
        let secrets = Client::new(&config);
        Self { config, secrets_client: secrets }
    }

    /// Fetches the current value of the secret with this name or ARN.
    pub async fn secret(&self, name: &str) -> Result<SecretString, AwsError> {
        let response =
            self.secrets_client.get_secret_value().secret_id(name).send().await.map_err(|error| {
                let message = error.message().map(str::to_owned);
                AwsError::Secrets(message.unwrap_or_else(|| DisplayErrorContext(&error).to_string()))
            })?;
        if let Some(text) = response.secret_string() {
            return Ok(text.into());
        }
        let bytes = response.secret_binary().map(|bytes| bytes.clone().into_inner());
        let text = bytes.and_then(|bytes| String::from_utf8(bytes).ok());
        text.map(SecretString::from).ok_or(AwsError::NoText)
    }

    /// Generates an Amazon MSK token, which is a presigned request that is never sent. An empty `region`
    /// selects the default region.
    pub async fn kafka_token(&self, region: &str) -> Result<Token, AwsError> {
        let default_region = self.config.region().cloned();
        let region =
            Some(region).filter(|region| !region.is_empty()).map(|region| Region::new(region.to_owned()));
        let region = region.or(default_region).ok_or(AwsError::NoRegion)?;
        let account = self.config.credentials_provider();
        let account = account.ok_or_else(|| AwsError::Token("no AWS credentials found".to_owned()))?;
        let signed = generate_auth_token_from_credentials_provider(region, account).await;
        let (value, expires_at_ms) =
            signed.map_err(|error| AwsError::Token(DisplayErrorContext(&error).to_string()))?;
        let expires_at = Duration::from_millis(u64::try_from(expires_at_ms).unwrap_or(0));
        Ok(Token {
            value: value.into(),
            principal: "usher".to_owned(),
            expires_at: SystemTime::UNIX_EPOCH + expires_at,
        })
    }
}

#[cfg(test)]
mod tests {
    use base64::Engine;
    use base64::engine::general_purpose::URL_SAFE_NO_PAD;
    use hmac::{Hmac, KeyInit, Mac};
    use secrecy::ExposeSecret;
    use sha2::{Digest, Sha256};

    use super::*;

    const EXAMPLE_SECRET_KEY: &str = "wJalrXUtnFEMI/K7MDENG/bPxRfiCYEXAMPLEKEY";

    fn hex(bytes: impl AsRef<[u8]>) -> String {
        bytes.as_ref().iter().map(|byte| format!("{byte:02x}")).collect()
    }

    fn hmac(key: &[u8], text: &str) -> Vec<u8> {
        let mut mac = Hmac::<Sha256>::new_from_slice(key).unwrap();
        mac.update(text.as_bytes());
        mac.finalize().into_bytes().to_vec()
    }

    /// Computes the SigV4 signature of a presigned URL as Amazon documents it. `scope` is like
    /// `20130524/us-east-1/s3`.
    fn sigv4_signature(host: &str, path: &str, query: &str, payload: &str, at: &str, scope: &str) -> String {
        let request = format!("GET\n{path}\n{query}\nhost:{host}\n\nhost\n{payload}");
        let text = format!("AWS4-HMAC-SHA256\n{at}\n{scope}/aws4_request\n{}", hex(Sha256::digest(request)));
        let key = scope
            .split('/')
            .fold(format!("AWS4{EXAMPLE_SECRET_KEY}").into_bytes(), |key, part| hmac(&key, part));
        hex(hmac(&hmac(&key, "aws4_request"), &text))
    }

    #[test]
    fn the_reference_sigv4_implementation_matches_amazons_example() {
        // The example is from https://docs.aws.amazon.com/AmazonS3/latest/API/sigv4-query-string-auth.html
        let query = "X-Amz-Algorithm=AWS4-HMAC-SHA256&X-Amz-Credential=AKIAIOSFODNN7EXAMPLE%2F20130524%2Fus-east-1\
                     %2Fs3%2Faws4_request&X-Amz-Date=20130524T000000Z&X-Amz-Expires=86400&X-Amz-SignedHeaders=host";
        let host = "examplebucket.s3.amazonaws.com";
        let signed = sigv4_signature(
            host,
            "/test.txt",
            query,
            "UNSIGNED-PAYLOAD",
            "20130524T000000Z",
            "20130524/us-east-1/s3",
        );
        assert_eq!(signed, "aeeed9bbccd4d02ee5c0109b86d86835f995330da4c265957d157751f604d404");
    }

    #[tokio::test]
    async fn an_msk_token_has_a_valid_sigv4_signature() {
        let account = aws_sdk_secretsmanager::config::Credentials::new(
            "AKIDEXAMPLE",
            EXAMPLE_SECRET_KEY,
            None,
            None,
            "test",
        );
        let config = SdkConfig::builder()
            .behavior_version(BehaviorVersion::latest())
            .region(Region::new("eu-central-1"))
            .credentials_provider(aws_sdk_secretsmanager::config::SharedCredentialsProvider::new(account))
            .build();
        let aws = Aws { secrets_client: Client::new(&config), config };
        let token = aws.kafka_token("").await.unwrap();
        let left = token.expires_at.duration_since(SystemTime::now()).unwrap();
        assert!(left > Duration::from_secs(890) && left <= Duration::from_secs(900), "{left:?}");

        let url = String::from_utf8(URL_SAFE_NO_PAD.decode(token.value.expose_secret()).unwrap()).unwrap();
        let (host, query) = url.strip_prefix("https://").unwrap().split_once("/?").unwrap();
        assert_eq!(host, "kafka.eu-central-1.amazonaws.com");
        let part = |name: &str| query.split('&').find_map(|part| part.strip_prefix(name)).unwrap();
        assert_eq!(part("Action="), "kafka-cluster%3AConnect");
        let mut signed: Vec<&str> = query
            .split('&')
            .filter(|part| !part.starts_with("X-Amz-Signature=") && !part.starts_with("User-Agent="))
            .collect();
        signed.sort_unstable();
        let (at, empty) = (part("X-Amz-Date="), hex(Sha256::digest("")));
        let scope = format!("{}/eu-central-1/kafka-cluster", &at[..8]);
        assert_eq!(
            part("X-Amz-Signature="),
            sigv4_signature(host, "/", &signed.join("&"), &empty, at, &scope)
        );
    }
}
