//! The outcomes that a report counts.

/// How a visitor's evening ended.
#[derive(Debug, Clone, Copy, PartialEq, Eq, Hash, PartialOrd, Ord, serde::Serialize)]
#[serde(rename_all = "kebab-case")]
pub(crate) enum VisitorOutcome {
    Booked,
    /// Left the seat window without seats, as planned.
    GaveBack,
    /// There were not enough free seats.
    SoldOut,
    /// Closed the page with seats held, as planned.
    Vanished,
    /// Gave up waiting, as planned.
    LeftLine,
    /// Never came to their turn, as planned.
    NoShow,
    /// Their visit or their place ran out.
    Spent,
    /// The payment became a refund.
    Refunded,
    /// The opening took no more, or was closed.
    TurnedAway,
    /// Something that must not be: see the verdict.
    Astray,
}
