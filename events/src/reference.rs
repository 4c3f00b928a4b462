//! Short booking references that customers quote at the counter or on the phone.

use std::fmt;
use std::str::FromStr;

/// The reference alphabet, which avoids characters that look or sound alike (0/O, 1/I/L, 2/Z, 5/S, 8/B, U/V).
/// Its size is prime, so the check letter detects any single wrong letter and any swap of two.
const ALPHABET: &[u8; 23] = b"346789ACEFGHJKMNPQRTWXY";
const RADIX: u64 = ALPHABET.len() as u64;
/// The length of a reference without its check letter.
const PAYLOAD_LETTER_COUNT: usize = 6;

/// A booking's reference: six letters and a check letter, e.g. `K7M-4QXA`. It is unique in its opening. It
/// admits a guest, so the writer chooses it at random.
#[derive(Debug, Clone, Copy, PartialEq, Eq, Hash)]
pub struct BookingReference([u8; PAYLOAD_LETTER_COUNT + 1]);

/// The error for text that is not a valid booking reference.
#[derive(Debug, Clone, Copy, PartialEq, Eq, thiserror::Error)]
pub enum InvalidReference {
    /// The text has the wrong length or characters outside the alphabet.
    #[error("expected a booking reference like K7M-4QXA, of the letters 346789ACEFGHJKMNPQRTWXY")]
    Letters,
    /// The check letter does not match: a letter is wrong or two are swapped.
    #[error("the reference has a wrong character, or two are swapped: check it for typos")]
    Check,
}

/// Computes the check digit that makes the weighted sum zero modulo the radix. The weights are distinct and
/// nonzero.
fn check_digit(digits: &[u64; PAYLOAD_LETTER_COUNT]) -> u64 {
    let sum: u64 = digits.iter().zip(2..).map(|(digit, weight)| digit * weight).sum();
    (RADIX - sum % RADIX) % RADIX
}

impl BookingReference {
    /// The reference with this number, modulo the 148,035,889 distinct references.
    pub fn from_number(number: u64) -> Self {
        let mut rest = number;
        let mut digits = [0; PAYLOAD_LETTER_COUNT];
        for digit in digits.iter_mut().rev() {
            (*digit, rest) = (rest % RADIX, rest / RADIX);
        }
        let mut letters = [0; PAYLOAD_LETTER_COUNT + 1];
        for (letter, digit) in letters.iter_mut().zip(digits.into_iter().chain([check_digit(&digits)])) {
            *letter = ALPHABET[digit as usize];
        }
        Self(letters)
    }
}

impl fmt::Display for BookingReference {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        self.0.iter().enumerate().try_for_each(|(at, letter)| {
            if at == 3 { write!(f, "-{}", char::from(*letter)) } else { write!(f, "{}", char::from(*letter)) }
        })
    }
}

impl FromStr for BookingReference {
    type Err = InvalidReference;

    /// Parses a reference, ignoring case, hyphens and spaces.
    fn from_str(text: &str) -> Result<Self, InvalidReference> {
        let letters = text.bytes().filter(|byte| !matches!(byte, b'-' | b' '));
        let letters: Vec<u8> =
            letters.map(|byte| byte.to_ascii_uppercase()).take(PAYLOAD_LETTER_COUNT + 2).collect();
        let letters: [u8; PAYLOAD_LETTER_COUNT + 1] =
            letters.try_into().map_err(|_| InvalidReference::Letters)?;
        let mut digits = [0; PAYLOAD_LETTER_COUNT + 1];
        for (digit, letter) in digits.iter_mut().zip(letters) {
            let place = ALPHABET.iter().position(|known| *known == letter);
            *digit = place.ok_or(InvalidReference::Letters)? as u64;
        }
        let [first @ .., last] = digits;
        if check_digit(&first) == last { Ok(Self(letters)) } else { Err(InvalidReference::Check) }
    }
}

#[cfg(test)]
mod tests {
    use std::collections::HashSet;

    use proptest::prelude::*;

    use super::*;

    #[test]
    fn consecutive_numbers_have_different_references() {
        let numbers = 148_000_000..148_100_000;
        let references: HashSet<_> = numbers.map(BookingReference::from_number).collect();
        assert_eq!(references.len(), 100_000);
    }

    #[test]
    fn parsing_a_reference_ignores_case_hyphens_and_spaces() {
        for text in ["4K9-MQA4", "4k9mqa4", "4K9 MQA 4"] {
            assert_eq!(text.parse::<BookingReference>().unwrap().to_string(), "4K9-MQA4", "{text}");
        }
        for text in ["", "4K9-MQA", "4K9-MQA4F", "4K9-MQA0", "4K9-MQAÄ", &"G".repeat(1000)] {
            assert_eq!(text.parse::<BookingReference>(), Err(InvalidReference::Letters), "{text}");
        }
    }

    proptest! {
        #[test]
        fn check_letter_detects_one_wrong_letter(number in any::<u64>(), at in 0..7_usize, by in 1..23_usize) {
            let mut letters = BookingReference::from_number(number).0;
            let place = ALPHABET.iter().position(|known| *known == letters[at]).unwrap();
            letters[at] = ALPHABET[(place + by) % 23];
            let text = String::from_utf8(letters.to_vec()).unwrap();
            prop_assert_eq!(text.parse::<BookingReference>(), Err(InvalidReference::Check));
        }

        #[test]
        fn check_letter_detects_two_swapped_letters(number in any::<u64>(), at in 0..7_usize, with in 0..7_usize) {
            let mut letters = BookingReference::from_number(number).0;
            prop_assume!(letters[at] != letters[with]);
            letters.swap(at, with);
            let text = String::from_utf8(letters.to_vec()).unwrap();
            prop_assert_eq!(text.parse::<BookingReference>(), Err(InvalidReference::Check));
        }
    }
}
