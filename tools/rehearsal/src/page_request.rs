//! The requests that only a whole visitor's page sends. Showings are given by their index.

/// One of a page's own requests. A failure is counted, and the page goes on without a retry.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub(super) enum PageRequest {
    SeatWindowFiles,
    TicketFiles,
    /// Replaces the event stream with one that has this showing's seats, or only the status.
    Stream(Option<u32>),
    Plan(u32),
    /// A seat map's changes since a version.
    Seats {
        showing: u32,
        since: u64,
    },
    /// The programme's counts, at the venue of this showing or at all venues.
    SeatsLeft(Option<u32>),
    Venues,
    Own(OwnRead),
}

/// A read that needs the visitor's secret.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub(super) enum OwnRead {
    TicketDetails,
    Hold,
    Booking,
    DoorCode,
}
