//! Fetches OAuth access tokens with the client credentials grant (RFC 6749, section 4.4).

use std::time::{Duration, SystemTime};

use base64::Engine;
use base64::engine::general_purpose::{STANDARD, URL_SAFE_NO_PAD};
use bytes::Bytes;
use http::{Request, StatusCode, header};
use http_body_util::Full;
use secrecy::{ExposeSecret, SecretString};
use serde::Deserialize;

use crate::fetch::{FetchError, Fetcher};

/// The timeout for a token request.
const REQUEST_TIMEOUT: Duration = Duration::from_secs(10);
/// The maximum size of a token response, in bytes.
const MAX_RESPONSE_BYTES: usize = 256 * 1024;
/// The assumed lifetime of a token that does not state one.
const DEFAULT_TOKEN_LIFETIME: Duration = Duration::from_mins(5);

/// A temporary access token for logging in to a server.
#[derive(Debug, Clone)]
pub struct Token {
    /// The token that is sent to the server.
    pub value: SecretString,
    /// The name of the token's owner, for logs.
    pub principal: String,
    /// When the token expires.
    pub expires_at: SystemTime,
}

/// An error fetching an access token.
#[derive(Debug, thiserror::Error)]
pub enum TokenError {
    /// The token endpoint is not a valid URL.
    #[error("`{0}` is not a valid URL")]
    Address(String),
    /// The request to the identity provider failed.
    #[error("the token request failed: {0}")]
    Fetch(#[from] FetchError),
    /// The identity provider rejected the client or its request.
    #[error("the identity provider refuses the client: {0}")]
    Refused(String),
    /// The response does not contain an access token.
    #[error("the token endpoint returned no token")]
    NoToken,
}

/// The credentials of an OAuth client at an identity provider.
#[derive(Debug, Clone)]
pub struct ClientCredentials {
    /// The URL of the token endpoint.
    pub endpoint: String,
    /// The client id.
    pub id: String,
    /// The client's secret.
    pub secret: SecretString,
    /// The requested scope. If empty, the provider's default applies.
    pub scope: String,
}

#[derive(Deserialize)]
struct TokenResponse {
    access_token: SecretString,
    expires_in: Option<u64>,
}

/// The body of an OAuth error response.
#[derive(Deserialize)]
struct TokenErrorResponse {
    error: String,
    error_description: Option<String>,
}

fn form_encode(text: &str) -> String {
    form_urlencoded::byte_serialize(text.as_bytes()).collect()
}

impl ClientCredentials {
    /// Requests an access token from the identity provider.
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

/// Returns the expiry time of `token`, if it is a JSON Web Token with one.
fn jwt_expiry(token: &str) -> Option<SystemTime> {
    #[derive(Deserialize)]
    struct Claims {
        exp: u64,
    }
    let claims = URL_SAFE_NO_PAD.decode(token.split('.').nth(1)?).ok()?;
    let Claims { exp } = serde_json::from_slice(&claims).ok()?;
    SystemTime::UNIX_EPOCH.checked_add(Duration::from_secs(exp))
}
