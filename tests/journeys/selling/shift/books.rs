//! What the tills write down. Nothing here is computed by usher.

use std::collections::{BTreeMap, BTreeSet};

use uuid::Uuid;

/// A booking, as the guest has it.
#[derive(Debug, Clone)]
pub(super) struct Ticket {
    pub(super) opening: &'static str,
    pub(super) showing: &'static str,
    pub(super) booking: Uuid,
    /// Each seat with its ticket type.
    pub(super) seats: BTreeMap<String, &'static str>,
    pub(super) is_paid_online: bool,
}

impl Ticket {
    pub(super) fn price(&self) -> i64 {
        self.seats.iter().map(|(seat, ticket_type)| price(&seat[..1], ticket_type)).sum()
    }

    pub(super) fn path(&self) -> String {
        format!("/v1/openings/{}/bookings/{}", self.opening, self.booking)
    }
}

/// Rows and categories have the same names.
pub(super) fn price(row: &str, ticket_type: &str) -> i64 {
    match (row, ticket_type) {
        ("A", "Adult") => 19_000,
        ("A", _) => 14_000,
        (_, "Adult") => 11_000,
        _ => 8_000,
    }
}

/// A till's key name, an opening and a payment method.
pub(super) type Compartment = (String, String, String);

#[derive(Debug, Default)]
pub(super) struct Books {
    /// The gross amounts taken and paid out.
    pub(super) drawers: BTreeMap<Compartment, [i64; 2]>,
    /// The bookings whose price is owed or was given back.
    pub(super) refunded: BTreeSet<Uuid>,
    /// Every booking that was made, with its opening and reference.
    pub(super) issued: Vec<(Ticket, String)>,
    pub(super) exchanges: usize,
}

impl Books {
    /// A negative `amount` is paid out.
    pub(super) fn enter(&mut self, till: &str, opening: &str, method: &str, amount: i64) {
        if amount != 0 {
            let sums =
                self.drawers.entry((till.to_owned(), opening.to_owned(), method.to_owned())).or_default();
            sums[usize::from(amount < 0)] += amount.abs();
        }
    }

    pub(super) fn of_both([mut one, other]: [Self; 2]) -> Self {
        one.drawers.extend(other.drawers);
        one.refunded.extend(other.refunded);
        one.issued.extend(other.issued);
        one.exchanges += other.exchanges;
        one
    }
}
