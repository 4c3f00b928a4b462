//! The reserved tickets under which sales channels hold and book seats.
//!
//! A channel's ticket encodes its name. Every event, row and webhook that has a ticket therefore names the channel, and
//! no reader needs a lookup table. `docs/reference/log-events.md` and `analytics.channels_v1` repeat the encoding.

use base64::Engine;
use base64::engine::general_purpose::URL_SAFE_NO_PAD;

use crate::ids::Ticket;

/// The maximum length of an API key's name. Decoded as base64url, 40 characters fill the 30 bytes after the prefix.
const MAX_NAME_CHARS: usize = 40;
/// Pads shorter names to [`MAX_NAME_CHARS`]. No name contains it, because names have no capitals.
const PADDING: char = 'A';

fn is_valid_name(name: &str) -> bool {
    let is_allowed = |byte: u8| byte.is_ascii_lowercase() || byte.is_ascii_digit() || byte == b'-';
    (1..=MAX_NAME_CHARS).contains(&name.len()) && name.bytes().all(is_allowed)
}

impl Ticket {
    /// The first bytes of every channel's ticket. A visitor's ticket can start with them by chance, so the prefix alone
    /// does not identify a channel.
    pub(crate) const CHANNEL_PREFIX: [u8; 2] = [0, 1];

    /// The ticket of the sales channel whose API key is called `name`. `None` if no key can have that name.
    pub fn for_channel(name: &str) -> Option<Self> {
        let padded = is_valid_name(name).then(|| format!("{name:A<MAX_NAME_CHARS$}"))?;
        let bytes = [&Self::CHANNEL_PREFIX[..], &URL_SAFE_NO_PAD.decode(padded).ok()?].concat();
        bytes.try_into().ok().map(Self)
    }

    /// The name of the sales channel that this ticket is reserved for, if any.
    pub fn channel(&self) -> Option<String> {
        let padded = URL_SAFE_NO_PAD.encode(self.0.strip_prefix(&Self::CHANNEL_PREFIX)?);
        let name = padded.trim_end_matches(PADDING);
        is_valid_name(name).then(|| name.to_owned())
    }

    /// Whether this ticket is reserved for a sales channel.
    pub fn is_channel(&self) -> bool {
        self.channel().is_some()
    }

    /// Whether this ticket is the house's or a sales channel's, and therefore never in a queue. A random secret
    /// hashes to such a ticket less than once in 10^14 tries.
    pub fn is_reserved(&self) -> bool {
        *self == Self::HOUSE || self.is_channel()
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn a_channels_name_round_trips_through_its_ticket() {
        for name in ["k", "kiosk-1", "-", &"9".repeat(40)] {
            assert_eq!(Ticket::for_channel(name).and_then(|ticket| ticket.channel()).as_deref(), Some(name));
        }
    }

    #[test]
    fn a_channels_ticket_has_the_documented_encoding() {
        let expected = format!("0001922a2c93ed40{}", "0".repeat(48));
        assert_eq!(Ticket::for_channel("kiosk-1"), expected.parse().ok());
    }

    #[test]
    fn an_invalid_key_name_has_no_channel_ticket() {
        for name in ["", "Kiosk", "kiosk_1", "키오스크", &"k".repeat(41)] {
            assert_eq!(Ticket::for_channel(name), None, "{name}");
        }
    }

    #[test]
    fn a_ticket_with_the_channel_prefix_but_no_valid_name_is_not_reserved() {
        for rest in [0x00, 0xff] {
            let mut ticket = Ticket([rest; 32]);
            ticket.0[..2].copy_from_slice(&Ticket::CHANNEL_PREFIX);
            assert!(!ticket.is_reserved());
        }
    }
}
