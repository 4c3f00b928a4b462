//! Every event type in the log, with its name and version.
//!
//! Every version ever written stays readable, and is upcast to the newest on read. Any change to an event,
//! including an added field, needs a new version, so that an older binary stops instead of silently ignoring
//! the change. `formats.rs` decides which version is written. There are two ways to read an old version:
//!
//! * Keep the old layout as a struct and convert it with `From`: `SeatsHeld = 2 { 1 => SeatsHeldV1 }`.
//! * If the new fields have defaults that match the old meaning, let the newest struct read it:
//!   `SeatsHeld = 2 { 1 => SeatsHeld }`.
//!
//! `fixtures/` permanently stores a JSON sample of every version.

use std::fmt;

use serde::de::{self, MapAccess, Visitor, value::MapAccessDeserializer};
use serde::{Deserialize, Deserializer, Serialize, Serializer};

pub use crate::booking::*;
pub use crate::keys::*;
pub use crate::opening::*;
pub use crate::tenure_records::*;
pub use crate::waiting::*;

use crate::time::Timestamp;

/// Serializes an event with its type and version as the first fields.
#[derive(Serialize)]
struct TaggedEvent<'a, T> {
    r#type: &'static str,
    v: u32,
    #[serde(flatten)]
    body: &'a T,
}

macro_rules! events {
    ($($name:ident = $version:literal $({ $($older:literal => $shape:ty),+ $(,)? })?),+ $(,)?) => {
        /// An event in the log. An accepted command produces exactly one.
        ///
        /// As JSON: `{"type": "SeatsHeld", "v": 1, ...}`, with type and version first. Times are milliseconds
        /// since the epoch.
        #[derive(Debug, Clone, PartialEq)]
        pub enum Event {
            $(#[allow(missing_docs, reason = "each variant is documented at its event type")]
            $name($name)),+
        }

        impl Event {
            /// Every event's type with its newest version.
            pub const TYPES: &'static [(&'static str, u32)] = &[$((stringify!($name), $version)),+];

            /// The event's type name, as in the JSON field `type`.
            pub fn kind(&self) -> &'static str {
                match self { $(Self::$name(_) => stringify!($name)),+ }
            }

            /// The newest version of this event's type.
            pub fn newest_version(&self) -> u32 {
                match self { $(Self::$name(_) => $version),+ }
            }

            /// Whether this build can read events of this type and version.
            pub fn is_known(kind: &str, version: u32) -> bool {
                $((kind == stringify!($name) && [$version $($(, $older)+)?].contains(&version)))||+
            }

            /// When the writer decided the event.
            pub fn at(&self) -> Timestamp {
                match self { $(Self::$name(event) => event.at),+ }
            }
        }

        impl Serialize for Event {
            fn serialize<S: Serializer>(&self, serializer: S) -> Result<S::Ok, S::Error> {
                match self {
                    $(Self::$name(body) => {
                        TaggedEvent { r#type: stringify!($name), v: self.version(), body }.serialize(serializer)
                    })+
                }
            }
        }

        impl<'de> Deserialize<'de> for Event {
            fn deserialize<D: Deserializer<'de>>(deserializer: D) -> Result<Self, D::Error> {
                struct EventVisitor;

                impl<'de> Visitor<'de> for EventVisitor {
                    type Value = Event;

                    fn expecting(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
                        f.write_str("an event that begins with its type and version")
                    }

                    // Single pass without buffering: read the type and version, then deserialize the
                    // remaining fields directly into the event's struct.
                    fn visit_map<A: MapAccess<'de>>(self, mut map: A) -> Result<Event, A::Error> {
                        let (Some("type"), kind) = (map.next_key::<&str>()?, map.next_value::<&str>()?) else {
                            return Err(de::Error::custom("an event begins with its type"));
                        };
                        let (Some("v"), v) = (map.next_key::<&str>()?, map.next_value::<u32>()?) else {
                            return Err(de::Error::custom("an event's version follows its type"));
                        };
                        decode_body(kind, v, map)
                    }
                }

                deserializer.deserialize_map(EventVisitor)
            }
        }

        fn decode_body<'de, A: MapAccess<'de>>(kind: &str, v: u32, map: A) -> Result<Event, A::Error> {
            let body = MapAccessDeserializer::new(map);
            match (kind, v) {
                $((stringify!($name), $version) => Ok(Event::$name(Deserialize::deserialize(body)?)),
                $($((stringify!($name), $older) => Ok(Event::$name(<$shape>::deserialize(body)?.into())),)+)?)+
                _ => Err(de::Error::custom(format_args!("unknown event {kind} of version {v}"))),
            }
        }

        $(impl From<$name> for Event {
            fn from(event: $name) -> Self {
                Self::$name(event)
            }
        })+
    };
}

events! {
    OpeningScheduled = 5 {
        1 => OpeningScheduled, 2 => OpeningScheduled, 3 => OpeningScheduled, 4 => OpeningScheduled,
    },
    OpeningRescheduled = 3 { 1 => OpeningRescheduled, 2 => OpeningRescheduled },
    PlanAdded = 4 { 1 => PlanAdded, 2 => PlanAdded, 3 => PlanAdded },
    ShowingAdded = 3 { 1 => ShowingAdded, 2 => ShowingAdded },
    ShowingChanged = 2 { 1 => ShowingChanged },
    HallChanged = 2 { 1 => HallChanged },
    HouseSeatsReleased = 2 { 1 => HouseSeatsReleased },
    SeatsBlocked = 2 { 1 => SeatsBlocked },
    SeatsUnblocked = 2 { 1 => SeatsUnblocked },
    PolicyChanged = 5 { 1 => PolicyChanged, 2 => PolicyChanged, 3 => PolicyChanged, 4 => PolicyChanged },
    MessageChanged = 1,
    GateChanged = 1,
    OpeningOpened = 1,
    OpeningPaused = 1,
    OpeningResumed = 1,
    OpeningDrained = 1,
    OpeningClosed = 1,
    RefusalsCounted = 1,
    VisitorJoined = 2 { 1 => VisitorJoined },
    TicketMoved = 1,
    VisitorLeft = 1,
    LobbyClosed = 1,
    DrawHeld = 1,
    VisitorsAdmitted = 2 { 1 => VisitorsAdmitted },
    AdmissionsExpired = 1,
    VisitorsWentAway = 1,
    VisitorsReturned = 1,
    VisitorEntered = 1,
    VisitsEnded = 1,
    VisitorWaitlisted = 1,
    VisitorsRequeued = 1,
    TicketsAbandoned = 1,
    TicketsRemoved = 1,
    SourceRuled = 1,
    SeatsHeld = 3 { 1 => SeatsHeld, 2 => SeatsHeld },
    HoldSwapped = 2 { 1 => HoldSwapped },
    HoldExtended = 1,
    PaymentStarted = 2 { 1 => PaymentStarted },
    PaymentEnded = 2 { 1 => PaymentEnded },
    HoldReleased = 1,
    HoldsExpired = 1,
    BookingConfirmed = 3 { 1 => BookingConfirmed, 2 => BookingConfirmed },
    BookingPaid = 1,
    BookingCancelled = 3 { 1 => BookingCancelled, 2 => BookingCancelled },
    BookingMoved = 2 { 1 => BookingMoved },
    CheckedIn = 2 { 1 => CheckedIn },
    CheckInUndone = 1,
    CodeReplaced = 1,
    RefundDue = 4 { 1 => RefundDue, 2 => RefundDue, 3 => RefundDue },
    RefundPaid = 1,
    WriterClaimed = 1,
    WriterAlive = 1,
    KeysChanged = 1,
}

#[cfg(test)]
mod tests {
    use super::*;

    /// Made-up event types with several versions, for testing upcasts.
    #[allow(dead_code, unreachable_pub, reason = "the macro generates items that these tests do not use")]
    mod future_events {
        use super::super::*;

        #[derive(Debug, Clone, PartialEq, Serialize, Deserialize)]
        pub(super) struct DoorOpened {
            pub(super) at: Timestamp,
            pub(super) door: Vec<String>,
        }

        #[derive(Deserialize)]
        pub(super) struct DoorOpenedV1 {
            at: Timestamp,
            door: String,
        }

        impl From<DoorOpenedV1> for DoorOpened {
            fn from(old: DoorOpenedV1) -> Self {
                Self { at: old.at, door: vec![old.door] }
            }
        }

        #[derive(Debug, Clone, PartialEq, Serialize, Deserialize)]
        pub(super) struct DoorClosed {
            pub(super) at: Timestamp,
            #[serde(default)]
            pub(super) slammed: bool,
        }

        events! {
            DoorOpened = 2 { 1 => DoorOpenedV1 },
            DoorClosed = 3 { 1 => DoorClosed, 2 => DoorClosed },
        }

        impl Event {
            fn version(&self) -> u32 {
                self.newest_version()
            }
        }
    }

    use future_events::{DoorClosed, DoorOpened};

    fn parse_event(text: &str) -> Result<future_events::Event, String> {
        serde_json::from_str(text).map_err(|error| error.to_string())
    }

    #[test]
    fn an_older_event_version_is_upcast_on_read() {
        let opened = DoorOpened { at: Timestamp(5), door: vec!["left".to_owned()] };
        let read_back = parse_event(r#"{"type":"DoorOpened","v":1,"at":5,"door":"left"}"#);
        assert_eq!(read_back, Ok(opened.clone().into()));
        let newest = serde_json::to_string(&future_events::Event::from(opened)).unwrap();
        assert_eq!(
            newest, r#"{"type":"DoorOpened","v":2,"at":5,"door":["left"]}"#,
            "only the newest version may be written"
        );
    }

    #[test]
    fn a_field_that_was_added_has_its_default_in_older_versions() {
        let closed = |slammed| Ok(DoorClosed { at: Timestamp(6), slammed }.into());
        assert_eq!(parse_event(r#"{"type":"DoorClosed","v":1,"at":6}"#), closed(false));
        assert_eq!(parse_event(r#"{"type":"DoorClosed","v":2,"at":6}"#), closed(false));
        assert_eq!(parse_event(r#"{"type":"DoorClosed","v":3,"at":6,"slammed":true}"#), closed(true));
    }

    #[test]
    fn an_event_body_that_does_not_match_its_version_is_rejected() {
        assert!(parse_event(r#"{"type":"DoorOpened","v":1,"at":5,"door":["left"]}"#).is_err());
        assert!(parse_event(r#"{"type":"DoorOpened","v":2,"at":5,"door":"left"}"#).is_err());
    }

    #[test]
    fn an_unknown_event_version_is_named_in_the_error() {
        for (text, named) in [
            (r#"{"type":"DoorOpened","v":3,"at":5,"door":["left"]}"#, "DoorOpened of version 3"),
            (r#"{"type":"DoorOpened","v":0,"at":5,"door":"left"}"#, "DoorOpened of version 0"),
            (r#"{"type":"DoorPainted","v":1,"at":5}"#, "DoorPainted of version 1"),
        ] {
            let error = parse_event(text).unwrap_err();
            assert!(error.contains(named), "{error}");
        }
        assert!(
            future_events::Event::is_known("DoorOpened", 1)
                && future_events::Event::is_known("DoorOpened", 2)
        );
        assert!(
            !future_events::Event::is_known("DoorOpened", 3)
                && !future_events::Event::is_known("DoorPainted", 1)
        );
    }
}
