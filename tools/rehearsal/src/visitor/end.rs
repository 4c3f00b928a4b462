//! The visitor outcomes that a report counts.

/// How a simulated visitor's attempt to buy ended.
#[derive(Debug, Clone, Copy, PartialEq, Eq, Hash, PartialOrd, Ord, serde::Serialize)]
#[serde(rename_all = "kebab-case")]
pub(crate) enum VisitorOutcome {
    Booked,
    /// The visitor released the seats and left the seat window, as planned.
    GaveBack,
    /// There were not enough free seats.
    SoldOut,
    /// The visitor closed the page while holding seats, as planned.
    Vanished,
    /// The visitor left the queue, as planned.
    LeftLine,
    /// The visitor never entered after being admitted, as planned.
    NoShow,
    /// The visitor's admission, visit or hold expired.
    Spent,
    /// The visitor's payment did not become a booking, and is due for a refund.
    Refunded,
    /// The opening refused the visitor, or was closed.
    TurnedAway,
    /// The visitor got a response that should be impossible. The verdict has the details.
    Astray,
}
