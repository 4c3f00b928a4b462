//! Sets the OAuth token of a Kafka admin client, through [`set_oauth_token`].
//!
//! rdkafka's other clients request tokens from their context. Its admin client never does, and has no safe
//! API for setting one (<https://github.com/fede1024/rust-rdkafka/issues/757>). Delete this crate once it
//! has, because this is usher's only unsafe code.

use std::ffi::{CString, NulError};
use std::ptr;

use rdkafka::ClientContext;
use rdkafka::bindings::rd_kafka_oauthbearer_set_token;
use rdkafka::client::{Client, OAuthToken};
use rdkafka::types::RDKafkaRespErr;

/// The size of the buffer for librdkafka's error message.
const MAX_ERROR_BYTES: usize = 512;

/// Sets the token that `client` presents to brokers. Returns librdkafka's message if it is rejected.
pub fn set_oauth_token<C: ClientContext>(client: &Client<C>, token: &OAuthToken) -> Result<(), String> {
    let text = |text: &str| CString::new(text).map_err(|error: NulError| error.to_string());
    let value = text(&token.token)?;
    let principal = text(&token.principal_name)?;

    let mut reason = [0; MAX_ERROR_BYTES];
    // SAFETY: the borrow keeps the client alive. librdkafka copies both strings, does not read the extensions
    // pointer when their count is 0, and NUL-terminates the error message within the buffer's size.
    let outcome = unsafe {
        rd_kafka_oauthbearer_set_token(
            client.native_ptr(),
            value.as_ptr(),
            token.lifetime_ms,
            principal.as_ptr(),
            ptr::null_mut(),
            0,
            reason.as_mut_ptr(),
            reason.len(),
        )
    };
    if outcome == RDKafkaRespErr::RD_KAFKA_RESP_ERR_NO_ERROR {
        return Ok(());
    }

    // `c_char` is signed on some platforms only.
    let reason: Vec<u8> = reason.iter().take_while(|byte| **byte != 0).map(|byte| *byte as u8).collect();
    Err(String::from_utf8_lossy(&reason).into_owned())
}
