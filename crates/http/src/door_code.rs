//! The code that people show at the door: a signed booking, which is checked without
//! a network.
//!
//! A JWT by the keys of receipts, which stay published for good. As short as it can
//! be, since it is shown as a QR code. It does not say whether the booking was
//! cancelled later: that stands in the door's list.

use serde::{Deserialize, Serialize};
use usher_events::ids::{OpeningId, ShowingId};

use crate::problem::Problem;
use crate::receipt::{ReceiptError, ReceiptKeys, verify_signed};

/// What its header calls it.
const JWT_TYPE: &str = "usher-booking+jwt";

/// What the code of a booking says.
#[derive(Debug, Clone, PartialEq, Eq, Serialize, Deserialize)]
pub struct DoorCode {
    /// In which opening it was booked.
    pub opening: OpeningId,
    /// For which showing.
    pub showing: ShowingId,
    /// What people read out; the booking's id where it has no reference.
    pub reference: String,
    /// What people call the seats.
    pub seats: Vec<String>,
    /// The number of seats, if `seats` lists only the first ones of a large booking.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    pub count: Option<usize>,
}

impl ReceiptKeys {
    /// The code of a booking.
    ///
    /// # Errors
    /// The ring has no key.
    pub fn sign_booking(&self, booking: &DoorCode) -> Result<String, Problem> {
        self.keys.sign(JWT_TYPE, booking)
    }

    /// What such a code says, if it is one of ours.
    ///
    /// # Errors
    /// It is none, or was changed.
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
    fn a_door_that_has_the_published_keys_reads_what_was_booked() {
        let keys = ReceiptKeys::new("usher", vec![("a".to_owned(), generate_secret().into())]).unwrap();
        let booking = DoorCode {
            opening: OpeningId::new("concert").unwrap(),
            showing: ShowingId::new("evening").unwrap(),
            reference: "K7M-4QXA".to_owned(),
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
            "a receipt is something else"
        );
    }
}
