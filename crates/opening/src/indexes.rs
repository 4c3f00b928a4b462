//! Typed indexes into the opening's lists, so that one kind cannot be passed for another.

use serde::{Deserialize, Serialize};

macro_rules! index {
    ($(#[$doc:meta])* $name:ident) => {
        $(#[$doc])*
        #[derive(Debug, Clone, Copy, PartialEq, Eq, PartialOrd, Ord, Hash, Serialize, Deserialize)]
        #[serde(transparent)]
        pub(crate) struct $name(u32);

        impl $name {
            /// The opening's limits keep every list far shorter than `u32::MAX`.
            pub(crate) fn new(position: usize) -> Self {
                Self(u32::try_from(position).unwrap_or(u32::MAX))
            }

            pub(crate) fn position(self) -> usize {
                self.0 as usize
            }
        }

        impl From<u32> for $name {
            fn from(index: u32) -> Self {
                Self(index)
            }
        }

        impl From<$name> for u32 {
            fn from(index: $name) -> Self {
                index.0
            }
        }
    };
}

index! {
    /// A queue ticket's index in joining order. It never changes, and is not the ticket's number.
    TicketIndex
}

index! {
    /// A showing's index in the inventory. Showings are never removed, so it stays valid.
    ShowingIndex
}

index! {
    /// A seat's index in its hall. It changes when the showing moves to another hall.
    SeatIndex
}
