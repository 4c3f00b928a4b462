//! Gives a client of Kafka a token to log in with.
//!
//! rdkafka's other clients ask their context for one. Its administrative client
//! never does, and there is no safe way to give it one
//! (<https://github.com/fede1024/rust-rdkafka/issues/757>). Delete this crate
//! when there is: it is the only one with unsafe code.

mod deprecated;
use std::ffi::{CString, NulError};
use std::ptr;

pub use crate::deprecated::root::*;
use rdkafka::ClientContext;
use rdkafka::bindings::rd_kafka_oauthbearer_set_token;
use rdkafka::client::{Client, OAuthToken};
use rdkafka::types::RDKafkaRespErr;

/// The longest reason that librdkafka gives, in bytes.
const MAX_ERROR_BYTES: usize = 512;

/// Gives `client` a token, which it shows to brokers from now on. An error says
/// why it is not taken.
pub fn set_oauth_token<C: ClientContext>(client: &Client<C>, token: &OAuthToken) -> Result<(), String> {
    let text = |text: &str| CString::new(text).map_err(|error: NulError| error.to_string());
    let (value, principal) = (text(&token.token)?, text(&token.principal_name)?);
    let mut reason = [0; MAX_ERROR_BYTES];
    // SAFETY: the client is there as long as it is borrowed. librdkafka copies both texts,
    // reads no extensions where there are 0, and ends a reason with a zero within its size.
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
    // `c_char` has a sign on some processors only.
    let reason: Vec<u8> = reason.iter().take_while(|byte| **byte != 0).map(|byte| *byte as u8).collect();
    Err(String::from_utf8_lossy(&reason).into_owned())
}
