//! Reads and decisions that only usher's own crates need. Unsupported: any release may change them.
//!
//! They are functions because [`Command`] and its results are exhaustive, so a new variant would break other programs.

use usher_events::ids::{Actor, Hash, HoldId, Ticket};
use usher_events::plan::Showing;
use usher_events::time::Timestamp;
use usher_events::venues::name_key;

pub use crate::bookings::AdmissionTicket;
use crate::{Command, Decision, Opening, Refusal, Request};

/// Whether the log records the pseudonym of anyone in this opening.
pub fn has_subjects(opening: &Opening) -> bool {
    opening.subjects.count() > 0
}

/// Whether the sale has begun, no seat is available, and no hold can return one.
pub fn is_sold_out(opening: &Opening, now: Timestamp) -> bool {
    opening.lifecycle.opens_at() <= now
        && opening.holds.next_expiry().is_none()
        && opening.inventory.is_sold_out(now, &opening.policy)
}

/// The opening's own spelling of the venue `name`. `None` if none of its showings is there.
pub fn venue_named<'a>(opening: &'a Opening, name: &str) -> Option<&'a str> {
    let venues = || opening.inventory.all_showings().filter_map(|showing| showing.venue.as_deref());

    // Pages send the opening's spelling, which saves the writer from normalising every showing's venue.
    venues().find(|venue| *venue == name).or_else(|| {
        let key = name_key(name);
        venues().find(|venue| name_key(venue) == key)
    })
}

/// The showings that `command` may change or reveal. An id that it creates counts too if it is in use already. Empty if
/// the command names nothing that exists, or concerns the whole opening.
pub fn affected_showings<'a>(opening: &'a Opening, command: &Command) -> Vec<&'a Showing> {
    let Opening { inventory, holds, bookings, settlements, .. } = opening;
    let of_hold = |hold: HoldId| holds.get(hold).map(|hold| hold.showing());

    let (named, reused) = match command {
        Command::BlockSeats { showing, .. } | Command::UnblockSeats { showing, .. } => {
            (inventory.find(showing), None)
        }
        Command::Hold { hold, showing, .. } | Command::HoldBest { hold, showing, .. } => {
            (inventory.find(showing), of_hold(*hold))
        }
        Command::Swap { hold, .. }
        | Command::Extend { hold, .. }
        | Command::StartPayment { hold, .. }
        | Command::EndPayment { hold, .. }
        | Command::Release { hold, .. } => (of_hold(*hold), None),
        Command::Confirm { booking, hold, .. } => (of_hold(*hold), bookings.showing_of(*booking)),
        Command::AskBooking { booking }
        | Command::RecordPayment { booking, .. }
        | Command::Cancel { booking, .. }
        | Command::CancelAndBlock { booking, .. }
        | Command::Move { booking, .. }
        | Command::ReplaceCode { booking } => (bookings.showing_of(*booking), None),
        Command::CheckIn { check_in, arrival } => {
            (bookings.showing_of_reference(&arrival.reference), bookings.showing_of_check_in(*check_in))
        }
        Command::UndoCheckIn { check_in } => (bookings.showing_of_check_in(*check_in), None),
        Command::PayBack { refund } => {
            let unbooked = || of_hold(settlements.unbooked_hold(*refund)?);
            (bookings.showing_of(refund.booking).or_else(unbooked), None)
        }
        _ => (None, None),
    };

    named.into_iter().chain(reused).map(|index| inventory.showing(index)).collect()
}

/// Whether `subject` joined with `ticket`. `None` if the queue ticket is unknown or has no pseudonym.
pub fn is_ticket_of(opening: &Opening, ticket: &Ticket, subject: &Hash) -> Option<bool> {
    let at = opening.queue.find(ticket).filter(|at| opening.subjects.is_identified(*at))?;
    Some(opening.subjects.owns(subject, at))
}

/// How many turns the visitor has missed while keeping their place, also on earlier devices.
pub fn missed_turns(opening: &Opening, ticket: &Ticket) -> Result<u32, Refusal> {
    Ok(opening.queue.require(ticket)?.missed_admissions.into())
}

/// The time from which the visitor may start no hold. `None` unless they are inside.
pub fn hold_by(opening: &Opening, ticket: &Ticket) -> Option<Timestamp> {
    opening.visits.ends_at(ticket)
}

/// The admission ticket of the booking that now has this reference.
pub fn admission_ticket(opening: &Opening, reference: &str) -> Result<AdmissionTicket, Refusal> {
    let booking = opening.bookings.find_by_reference(reference)?;
    opening.bookings.admission_ticket(booking, &opening.inventory, &opening.holds)
}

/// The admission tickets from all visits of `subject`, earliest showing first.
pub fn member_tickets(opening: &Opening, subject: &Hash) -> Vec<AdmissionTicket> {
    let Opening { subjects, queue, bookings, inventory, holds, .. } = opening;
    let mut tickets: Vec<AdmissionTicket> = subjects
        .tickets_of(subject)
        .flat_map(|at| bookings.made_with(queue.ticket_at(at)))
        .filter_map(|booking| bookings.admission_ticket(*booking, inventory, holds).ok())
        .collect();
    tickets.sort_by_key(|ticket| (ticket.starts_at, ticket.booking));
    tickets
}

/// Like [`Opening::decide`], but accepts a cancellation only if the booking's visitor could have made it too.
pub fn decide_under_visitor_rules(opening: &Opening, request: &Request) -> Result<Decision, Refusal> {
    let decision = opening.decide(request)?;
    if let Command::Cancel { booking, .. } = request.command {
        let actor = Actor::Visitor(opening.bookings.owning_ticket(booking)?);
        opening.decide(&Request { actor, ..request.clone() })?;
    }
    Ok(decision)
}

/// Like [`Opening::decide`], but changes a showing only if none of its seats is held or booked.
pub fn decide_if_unsold(opening: &Opening, request: &Request) -> Result<Decision, Refusal> {
    let decision = opening.decide(request)?;
    if let (Command::ChangeShowing { showing, .. }, Decision::Accepted(_)) = (&request.command, &decision) {
        opening.inventory.check_no_seat_taken(opening.inventory.require(showing)?)?;
    }
    Ok(decision)
}

/// Like [`Opening::decide`], for a decline that [`command_to_go_away`] follows. It is a retry if the visitor is away.
pub fn decide_to_go_away(opening: &Opening, request: &Request) -> Result<Decision, Refusal> {
    match (opening.decide(request), &request.command) {
        (Err(Refusal::CannotDecline { .. }), Command::Decline { ticket })
            if opening.has_gone_away(ticket) =>
        {
            Ok(Decision::Repeated)
        }
        (decision, _) => decision,
    }
}

/// The timer command that marks a visitor away after their decline `request`, if the sale is wide. That command is not
/// due for a visitor who is away already, or on the waitlist.
pub fn command_to_go_away(opening: &Opening, request: &Request) -> Option<Command> {
    let Command::Decline { ticket } = &request.command else { return None };
    opening.command_to_go_away(request.now, ticket)
}
