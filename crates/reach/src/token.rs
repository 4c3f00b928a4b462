//! Tokens that an identity provider gives for a client's own secret (RFC 6749,
//! 4.4: client credentials).

use std::time::{Duration, SystemTime};

use base64::Engine;
use base64::engine::general_purpose::{STANDARD, URL_SAFE_NO_PAD};
use bytes::Bytes;
use http::{Request, StatusCode, header};
use http_body_util::Full;
use secrecy::{ExposeSecret, SecretString};
use serde::Deserialize;

use crate::fetch::{FetchError, Fetcher};

/// How long a provider may take to answer.
const REQUEST_TIMEOUT: Duration = Duration::from_secs(10);
/// The longest answer, in bytes.
const MAX_RESPONSE_BYTES: usize = 256 * 1024;
/// How long a token is used that does not say how long it is good.
const DEFAULT_TOKEN_LIFETIME: Duration = Duration::from_mins(5);

/// Shown to a server, for a while.
#[derive(Debug, Clone)]
pub struct Token {
    /// What is shown.
    pub value: SecretString,
    /// Whose it is, for logs.
    pub principal: String,
    /// When it is no good any more.
    pub expires_at: SystemTime,
}

/// Why there is no token.
#[derive(Debug, thiserror::Error)]
pub enum TokenError {
    /// The endpoint is no address.
    #[error("`{0}` is not a valid URL")]
    Address(String),
    /// The provider cannot be asked.
    #[error("the token request failed: {0}")]
    Fetch(#[from] FetchError),
    /// The provider does not know the client, or gives it nothing.
    #[error("the identity provider refuses the client: {0}")]
    Refused(String),
    /// It gives something else.
    #[error("the token endpoint returned no token")]
    NoToken,
}

/// A client of an identity provider.
#[derive(Debug, Clone)]
pub struct ClientCredentials {
    /// Where tokens are given.
    pub endpoint: String,
    /// The client's name.
    pub id: String,
    /// The client's secret.
    pub secret: SecretString,
    /// What the token is to be good for; empty: what the provider thinks.
    pub scope: String,
}

#[derive(Deserialize)]
struct TokenResponse {
    access_token: SecretString,
    expires_in: Option<u64>,
}

/// How a provider says no.
#[derive(Deserialize)]
struct TokenErrorResponse {
    error: String,
    error_description: Option<String>,
}

fn form_encode(text: &str) -> String {
    form_urlencoded::byte_serialize(text.as_bytes()).collect()
}

impl ClientCredentials {
    /// Asks for a token.
    pub async fn fetch_token(&self, fetcher: &Fetcher) -> Result<Token, TokenError> {
        let login = format!("{}:{}", form_encode(&self.id), form_encode(self.secret.expose_secret()));
        let scope = if self.scope.is_empty() {
            String::new()
        } else {
            format!("&scope={}", form_encode(&self.scope))
        };
        let request = Request::post(&self.endpoint)
            .header(header::AUTHORIZATION, format!("Basic {}", STANDARD.encode(login)))
            .header(header::CONTENT_TYPE, "application/x-www-form-urlencoded")
            .header(header::ACCEPT, "application/json")
            .body(Full::new(Bytes::from(format!("grant_type=client_credentials{scope}"))))
            .map_err(|_| TokenError::Address(self.endpoint.clone()))?;
        let requested_at = SystemTime::now();
        let (status, body) = fetcher.send(request, MAX_RESPONSE_BYTES, REQUEST_TIMEOUT).await?;
        if !status.is_success() {
            return Err(TokenError::Refused(error_message(status, &body)));
        }
        let response: TokenResponse = serde_json::from_slice(&body).map_err(|_| TokenError::NoToken)?;
        let lifetime = response.expires_in.map(Duration::from_secs);
        let expires_at = lifetime
            .map(|lifetime| requested_at + lifetime)
            .or_else(|| jwt_expiry(response.access_token.expose_secret()));
        Ok(Token {
            value: response.access_token,
            principal: self.id.clone(),
            expires_at: expires_at.unwrap_or(requested_at + DEFAULT_TOKEN_LIFETIME),
        })
    }
}

fn error_message(status: StatusCode, body: &[u8]) -> String {
    match serde_json::from_slice::<TokenErrorResponse>(body) {
        Ok(TokenErrorResponse { error, error_description: Some(why) }) => format!("{error}: {why}"),
        Ok(TokenErrorResponse { error, error_description: None }) => error,
        Err(_) => status.to_string(),
    }
}

/// When a JSON Web Token says that it expires.
fn jwt_expiry(token: &str) -> Option<SystemTime> {
    #[derive(Deserialize)]
    struct Claims {
        exp: u64,
    }
    let claims = URL_SAFE_NO_PAD.decode(token.split('.').nth(1)?).ok()?;
    let Claims { exp } = serde_json::from_slice(&claims).ok()?;
    SystemTime::UNIX_EPOCH.checked_add(Duration::from_secs(exp))
}
