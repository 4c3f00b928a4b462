//! Every event type in the log, with its group, its versions and their [formats].
//!
//! Every version ever written stays readable, and is upcast to the newest on read. Any change to an event,
//! including an added field, needs a new version, so that an older binary stops instead of silently ignoring
//! the change. `fixtures/` permanently stores a JSON sample of every version.
//!
//! * `2 in format 3 if CONDITION` declares a version, the first format that has it, and which events need it. An event
//!   is written in the newest version that it needs, or else in version 1.
//! * The event's struct reads all versions, so a new field needs a default that matches the old meaning. If there is
//!   none, keep the old layout as a struct with a `From` conversion, and name it: `1 in format 1 as SeatsHeldV1`. That
//!   layout cannot be written, so the next version's condition is `always`.
//! * Each group becomes a macro, such as `sale_events!()`, whose pattern matches the group's events. A lint forbids
//!   wildcard arms over `Event`, so code that has no interest in a group names the group instead.

use std::fmt;

use serde::de::{self, MapAccess, Visitor, value::MapAccessDeserializer};
use serde::{Deserialize, Deserializer, Serialize, Serializer};

pub use crate::booking::*;
pub use crate::exchange::*;
pub use crate::keys::*;
pub use crate::opening::*;
pub use crate::programme::*;
pub use crate::tenure_records::*;
pub use crate::venue_waits::*;
pub use crate::waiting::*;

use crate::formats::{self, LaterVersion, Version, always};
use crate::time::Timestamp;

/// Serializes an event with its type and version as the first fields.
#[derive(Serialize)]
struct TaggedEvent<'a, T> {
    r#type: &'static str,
    v: u32,
    #[serde(flatten)]
    body: &'a T,
}

const fn last<const N: usize>(versions: [u32; N]) -> u32 {
    versions[N - 1]
}

macro_rules! events {
    ($($(#[$doc:meta])+ $group:ident { $($name:ident { $($versions:tt)+ },)+ })+) => {
        $($(#[$doc])+
        #[macro_export]
        macro_rules! $group {
            () => { $($crate::event::Event::$name(_))|+ };
        })+

        events! { @ungrouped $($($name { $($versions)+ })+)+ }
    };
    (@ungrouped $($name:ident {
        1 in format $first_format:literal $(as $first_layout:ident)?
        $(, $version:literal in format $format:literal $(as $layout:ident)? if $is_needed:expr)* $(,)?
    })+) => {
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
            pub const TYPES: &'static [(&'static str, u32)] = &[$((stringify!($name), last([1 $(, $version)*]))),+];

            /// The event's type name, as in the JSON field `type`.
            pub fn kind(&self) -> &'static str {
                match self { $(Self::$name(_) => stringify!($name)),+ }
            }

            /// The newest version of this event's type.
            pub fn newest_version(&self) -> u32 {
                match self { $(Self::$name(_) => last([1 $(, $version)*])),+ }
            }

            /// The event version to write: the oldest one that can represent this event.
            pub fn version(&self) -> u32 {
                self.written_version().number
            }

            /// The oldest log format that a build must support to read this event.
            pub fn format(&self) -> u32 {
                self.written_version().format
            }

            fn written_version(&self) -> Version {
                match self {
                    $(Self::$name(event) => formats::oldest_sufficient(event, $first_format, &[$(LaterVersion::<$name> {
                        version: Version { number: $version, format: $format },
                        is_needed: $is_needed,
                    }),*])),+
                }
            }

            /// Whether this build can read events of this type and version.
            pub fn is_known(kind: &str, version: u32) -> bool {
                $((kind == stringify!($name) && [1 $(, $version)*].contains(&version)))||+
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
                $((stringify!($name), 1) => {
                    Deserialize::deserialize(body)$(.map(|old: $first_layout| old.into()))?.map(Event::$name)
                }
                $((stringify!($name), $version) => {
                    Deserialize::deserialize(body)$(.map(|old: $layout| old.into()))?.map(Event::$name)
                })*)+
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
    /// Matches events that change an opening's schedule, halls, policy or state.
    setup_events {
        OpeningScheduled {
            1 in format 1,
            2 in format 1 if always,
            3 in format 2 if formats::schedule_needs_2,
            4 in format 3 if formats::schedule_needs_3,
            5 in format 4 if |event| formats::policy_needs(&event.policy).format_4,
            6 in format 5 if formats::schedule_needs_5,
        },
        OpeningRescheduled {
            1 in format 1,
            2 in format 2 if |event| !event.titles.is_empty(),
            3 in format 3 if |event| event.poster.is_some(),
        },
        PlanAdded {
            1 in format 1,
            2 in format 1 if always,
            3 in format 2 if |event| !event.plan.fits_format_1(),
            4 in format 3 if |event| !event.plan.details.ticket_types.is_empty(),
        },
        ShowingAdded {
            1 in format 1,
            2 in format 2 if |event| formats::showing_needs_2(&event.showing),
            3 in format 3 if |event| formats::showing_needs_3(&event.showing),
            4 in format 5 if |event| formats::showing_needs_5(&event.showing),
        },
        ShowingChanged {
            1 in format 2,
            2 in format 3 if |event| formats::showing_needs_3(&event.showing),
            3 in format 5 if |event| formats::showing_needs_5(&event.showing),
        },
        HallChanged {
            1 in format 2,
            2 in format 3 if |event| formats::showing_needs_3(&event.showing),
            3 in format 5 if |event| formats::showing_needs_5(&event.showing),
        },
        HouseSeatsReleased {
            1 in format 2,
            2 in format 3 if |event| formats::showing_needs_3(&event.showing),
            3 in format 5 if |event| formats::showing_needs_5(&event.showing),
        },
        ShowingsChanged { 1 in format 5 },
        HallFactsStated { 1 in format 5 },
        PolicyChanged {
            1 in format 1,
            2 in format 1 if always,
            3 in format 2 if formats::policy_change_needs_2,
            4 in format 3 if |event| formats::policy_needs(&event.policy).format_3,
            5 in format 4 if |event| formats::policy_needs(&event.policy).format_4,
        },
        MessageChanged { 1 in format 1 },
        GateChanged { 1 in format 4 },
        OpeningOpened { 1 in format 1 },
        OpeningPaused { 1 in format 1 },
        OpeningResumed { 1 in format 1 },
        OpeningDrained { 1 in format 1 },
        OpeningClosed { 1 in format 1 },
    }

    /// Matches events for the queue, the draw and visits.
    queue_events {
        VisitorJoined { 1 in format 1, 2 in format 3 if |event| event.source.is_some() },
        TicketMoved { 1 in format 1 },
        VisitorLeft { 1 in format 1 },
        LobbyClosed { 1 in format 1 },
        DrawHeld { 1 in format 1 },
        VisitorsAdmitted { 1 in format 1, 2 in format 3 if |event| event.waitlist },
        AdmissionsExpired { 1 in format 1 },
        VisitorsWentAway { 1 in format 1 },
        VisitorsReturned { 1 in format 1 },
        VisitorEntered { 1 in format 1 },
        VisitsEnded { 1 in format 1 },
        VisitorWaitlisted { 1 in format 3 },
        VisitorsRequeued { 1 in format 4 },
        TicketsAbandoned { 1 in format 4 },
        TicketsRemoved { 1 in format 3 },
        SourceRuled { 1 in format 3 },
        VenueWaitStarted { 1 in format 5 },
        VenueWaitStopped { 1 in format 5 },
        VisitorsCalled { 1 in format 5 },
        CallsEnded { 1 in format 5 },
    }

    /// Matches events for seats, holds, bookings and payments. Read these through the [ledger](crate::ledger).
    sale_events {
        SeatsBlocked { 1 in format 1, 2 in format 3 if |event| event.until.is_some() || !event.kept.is_empty() },
        SeatsUnblocked { 1 in format 1, 2 in format 2 if |event| event.by_hand },
        SeatsHeld {
            1 in format 1,
            2 in format 3 if |event| !event.fares.is_empty(),
            // Older builds would mistake a channel's hold for a visitor's.
            3 in format 4 if |event| event.ticket.is_channel(),
        },
        HoldSwapped { 1 in format 1, 2 in format 3 if |event| !event.fares.is_empty() },
        HoldExtended { 1 in format 1 },
        PaymentStarted { 1 in format 2, 2 in format 3 if |event| event.pay_by.is_some() },
        PaymentEnded { 1 in format 2, 2 in format 3 if |event| event.expires_at.is_some() },
        HoldReleased { 1 in format 1 },
        HoldsExpired { 1 in format 1 },
        BookingConfirmed {
            1 in format 1,
            2 in format 2 if |event| !event.payment_reference.fits_format_1(),
            3 in format 3 if |event| !event.fares.is_empty(),
            4 in format 5 if |event| event.exchanged_from.is_some(),
        },
        BookingPaid { 1 in format 4 },
        BookingCancelled {
            1 in format 1,
            2 in format 2 if |event| !event.payment_reference.fits_format_1(),
            3 in format 3 if |event| !event.fares.is_empty() || event.unpaid || event.blocked.is_some(),
            4 in format 5 if |event| event.exchanged_for.is_some(),
        },
        BookingMoved {
            1 in format 2,
            2 in format 3 if |event| !event.fares.is_empty(),
            3 in format 5 if |event| !event.blocked_seats.is_empty(),
        },
        BookingExchanged { 1 in format 5 },
        ExchangeStarted { 1 in format 5 },
        ExchangeUndone { 1 in format 5 },
        CheckedIn { 1 in format 2, 2 in format 3 if |event| !event.seats.is_empty() },
        CheckInUndone { 1 in format 3 },
        CodeReplaced { 1 in format 3 },
        RefundDue {
            1 in format 1,
            2 in format 1 if always,
            3 in format 2 if |event| {
                event.reason == RefundReason::TooManySeats || !event.payment_reference.fits_format_1()
            },
            4 in format 3 if |event| event.seats.is_some() || !event.fares.is_empty(),
        },
        RefundPaid { 1 in format 2, 2 in format 5 if |event| event.taken_over },
        RefundFailed { 1 in format 5 },
    }

    /// Matches the writer's housekeeping events.
    writer_events {
        RefusalsCounted { 1 in format 1 },
        WriterClaimed { 1 in format 1, 2 in format 5 if |event| event.sales_paused },
        WriterAlive { 1 in format 1 },
        KeysChanged { 1 in format 3, 2 in format 5 if formats::key_changes_need_5 },
    }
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
            @ungrouped
            DoorOpened { 1 in format 1 as DoorOpenedV1, 2 in format 2 if always }
            DoorClosed { 1 in format 1, 2 in format 1 if always, 3 in format 2 if |event| event.slammed }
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
