//! Door codes: signed bookings that a scanner at the venue's door can verify offline.
//!
//! A door code is a JWT signed with the receipt keys, which stay published permanently. It is as short as
//! possible, because it is shown as a QR code. It does not show whether the booking was cancelled later; the
//! door's guest list does.

use serde::{Deserialize, Serialize};
use usher_events::ids::{BookingId, OpeningId, ShowingId};

use crate::problem::Problem;
use crate::receipt::{ReceiptError, ReceiptKeys, verify_signed};

/// The `typ` in a door code's JWT header.
const JWT_TYPE: &str = "usher-booking+jwt";

/// The claims of a booking's door code.
#[derive(Debug, Clone, PartialEq, Eq, Serialize, Deserialize)]
pub struct DoorCode {
    /// The booking's opening.
    pub opening: OpeningId,
    /// The booking's showing.
    pub showing: ShowingId,
    /// The human-readable booking reference, or the booking's id if it has none.
    pub reference: String,
    /// The booking's id. The reference alone is ambiguous: references are sequential, so they are reused after a
    /// restore that lost bookings. Codes from releases up to 0.3.0 lack the id.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    pub booking: Option<BookingId>,
    /// The human-readable seat labels.
    pub seats: Vec<String>,
    /// The number of seats, if `seats` lists only the first ones of a large booking.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    pub count: Option<usize>,
}

impl ReceiptKeys {
    /// Signs the door code of a booking.
    ///
    /// # Errors
    /// The key ring has no signing key.
    pub fn sign_booking(&self, booking: &DoorCode) -> Result<String, Problem> {
        self.keys.sign(JWT_TYPE, booking)
    }

    /// Verifies a door code with this deployment's keys and returns its claims.
    ///
    /// # Errors
    /// The code is malformed, or its signature is invalid.
    pub fn read_booking(&self, code: &str) -> Result<DoorCode, ReceiptError> {
        let published = serde_json::from_slice(&self.published()).map_err(|_| ReceiptError::Malformed)?;
        verify_signed(JWT_TYPE, code, &published)
    }
}

#[cfg(test)]
mod tests {
    use jsonwebtoken::jwk::JwkSet;
    use jsonwebtoken::{Algorithm, DecodingKey, Validation};

    use super::*;
    use crate::auth::generate_secret;
    use crate::receipt::Receipt;

    #[test]
    fn a_door_code_verifies_with_the_published_keys_and_forgeries_do_not() {
        let keys = ReceiptKeys::new("usher", vec![("a".to_owned(), generate_secret().into())]).unwrap();
        let booking = DoorCode {
            opening: OpeningId::new("concert").unwrap(),
            showing: ShowingId::new("evening").unwrap(),
            reference: "K7M-4QXA".to_owned(),
            booking: Some(BookingId(uuid::Uuid::from_u128(7))),
            seats: vec!["Floor G7".to_owned(), "Floor G8".to_owned()],
            count: None,
        };
        let code = keys.sign_booking(&booking).unwrap();
        let published: JwkSet = serde_json::from_slice(&keys.published()).unwrap();
        let mut validation = Validation::new(Algorithm::EdDSA);
        validation.required_spec_claims.clear();
        (validation.validate_exp, validation.validate_aud) = (false, false);
        let read = |code: &str| {
            let key = DecodingKey::from_jwk(published.find("a").unwrap()).unwrap();
            jsonwebtoken::decode::<DoorCode>(code, &key, &validation).map(|read| read.claims)
        };
        assert_eq!(read(&code).as_ref(), Ok(&booking));
        let forged = code.replacen('.', ".e30", 1);
        assert!(read(&forged).is_err());
        assert_eq!(keys.read_booking(&code), Ok(booking));
        let others = ReceiptKeys::new("usher", vec![("a".to_owned(), generate_secret().into())]).unwrap();
        assert_eq!(others.read_booking(&code), Err(ReceiptError::Signature));
        assert_eq!(
            Receipt::verify(&code, &published),
            Err(ReceiptError::Malformed),
            "a door code must not verify as a receipt"
        );
    }
}
