//! Declares each command's name, the source of its id, and the resource that it concerns.

use usher_events::ids::{
    AdmissionId, BookingId, CheckInId, ExtensionId, HoldId, PaymentReference, PlanName, RefundId, ShowingId,
    Source, Ticket,
};
use uuid::Uuid;

use super::Command;

/// What the writer must know about a command, besides its rules.
pub(super) struct Declaration<'a> {
    name: &'static str,
    pub(super) id: IdSource,
    resource: Resource<'a>,
}

/// Where a command's id comes from.
pub(super) enum IdSource {
    /// The client chose it, as the id of what the command creates.
    Chosen(Uuid),
    /// It is the sender's `Idempotency-Key`.
    Key,
    /// It is derived from the request's digest.
    Digest,
    /// It is derived from the opening's id by [`schedule_id`](super::schedule_id).
    OpeningId,
}

/// What a command concerns. That determines its result, and the showings whose venues its sender's key must cover.
#[derive(Clone, Copy)]
pub(crate) enum Resource<'a> {
    Opening,
    /// Facts about halls, each of which belongs to its venue.
    Halls,
    Plan(&'a PlanName),
    /// A showing's place in the programme, which belongs to the whole opening.
    Showing(&'a ShowingId),
    /// A showing's seats, which belong to its venue.
    Seats(&'a ShowingId),
    Ticket(&'a Ticket),
    /// A queue ticket with the venue that its visitor waits for, which only they may know.
    Wait(&'a Ticket),
    Visit(&'a Ticket),
    Source(&'a Source),
    Admission(AdmissionId),
    NewHold(HoldId, &'a ShowingId),
    Hold(HoldId),
    Extension(HoldId, ExtensionId),
    /// A payment for a hold, and the booking that it is to become.
    Payment(HoldId, &'a PaymentReference, BookingId),
    Booking(BookingId),
    /// The `new` booking of an exchange, with its hold and, if that is in the same opening, the `old` booking.
    Replacement {
        old: Option<BookingId>,
        hold: Option<HoldId>,
        new: BookingId,
    },
    /// A check-in for the booking with this reference.
    NewCheckIn(CheckInId, &'a str),
    CheckIn(CheckInId),
    Refund(RefundId),
}

impl Command {
    /// The command's name, as traces show it. A timer's name is its actor in the log, so it never changes.
    pub fn name(&self) -> &'static str {
        self.declaration().name
    }

    pub(crate) fn resource(&self) -> Resource<'_> {
        self.declaration().resource
    }

    pub(super) fn declaration(&self) -> Declaration<'_> {
        use IdSource::*;
        use Resource::*;

        let (name, id, resource) = match self {
            Self::Schedule(_) => ("schedule", OpeningId, Opening),
            Self::Reschedule { .. } => ("reschedule", Key, Opening),
            Self::AddPlan { name, .. } => ("add-plan", Digest, Plan(name)),
            Self::AddShowing { showing, .. } => ("add-showing", Digest, Showing(&showing.showing)),
            Self::ChangeShowing { showing, .. } => ("change-showing", Key, Showing(showing)),
            Self::ChangeShowings(_) => ("change-showings", Key, Opening),
            Self::StateHallFacts { .. } => ("state-hall-facts", Key, Halls),
            Self::BlockSeats { showing, .. } => ("block-seats", Key, Seats(showing)),
            Self::UnblockSeats { showing, .. } => ("unblock-seats", Key, Seats(showing)),
            Self::ChangePolicy { .. } => ("change-policy", Key, Opening),
            Self::SetMessage { .. } => ("set-message", Key, Opening),
            Self::ChangeGate { .. } => ("change-gate", Key, Opening),
            Self::Pause => ("pause", Key, Opening),
            Self::Resume => ("resume", Key, Opening),
            Self::Drain => ("drain", Key, Opening),
            Self::Close => ("close", Key, Opening),
            Self::BringBeacon { .. } => ("bring-beacon", Digest, Opening),

            Self::Join { ticket, .. } => ("join", Digest, Ticket(ticket)),
            Self::JoinWaitlist { ticket } => ("join-waitlist", Digest, Ticket(ticket)),
            Self::Decline { ticket } => ("decline", Digest, Wait(ticket)),
            Self::WaitForVenue { ticket, .. } => ("wait-for-venue", Digest, Wait(ticket)),
            Self::StopWaiting { ticket } => ("stop-waiting", Digest, Wait(ticket)),
            Self::Remove { ticket, .. } => ("remove", Digest, Ticket(ticket)),
            Self::RemoveSource { source, .. } => ("remove-source", Digest, Source(source)),
            Self::RuleSource { source, .. } => ("rule-source", Digest, Source(source)),
            Self::Leave { ticket } => ("leave", Digest, Ticket(ticket)),
            Self::Enter { ticket } => ("enter", Digest, Visit(ticket)),
            Self::LeaveWindow { ticket } => ("leave-window", Digest, Visit(ticket)),
            Self::AdmitByHand { admission: id, .. } => ("admit-by-hand", Chosen(id.0), Admission(*id)),

            Self::Hold { hold, showing, .. } => ("hold", Chosen(hold.0), NewHold(*hold, showing)),
            Self::HoldBest { hold, showing, .. } => ("hold-best", Chosen(hold.0), NewHold(*hold, showing)),
            Self::Swap { hold, .. } => ("swap", Key, Hold(*hold)),
            Self::Extend { hold, extension: id, .. } => ("extend", Chosen(id.0), Extension(*hold, *id)),
            Self::StartPayment { hold, payment, .. } => ("start-payment", Chosen(payment.0), Hold(*hold)),
            Self::EndPayment { hold, .. } => ("end-payment", Digest, Hold(*hold)),
            Self::Release { hold, .. } => ("release", Digest, Hold(*hold)),

            Self::Confirm { booking, hold, payment_reference, .. } => {
                ("confirm", Chosen(booking.0), Payment(*hold, payment_reference, *booking))
            }
            Self::RecordPayment { booking, .. } => ("record-payment", Key, Booking(*booking)),
            Self::Cancel { booking, .. } => ("cancel", Digest, Booking(*booking)),
            Self::CancelAndBlock { booking, .. } => ("cancel-and-block", Digest, Booking(*booking)),
            Self::Move { booking, .. } => ("move", Key, Booking(*booking)),
            Self::Exchange { booking, exchange, .. } => {
                let new = exchange.new_booking;
                ("exchange", Chosen(new.0), Replacement { old: Some(*booking), hold: exchange.hold, new })
            }
            Self::StartExchange { booking, exchange, .. } => {
                ("start-exchange", Chosen(exchange.new_booking.0), Booking(*booking))
            }
            Self::BookExchange { booking: new, order, .. } => {
                ("book-exchange", Chosen(new.0), Replacement { old: None, hold: Some(order.hold), new: *new })
            }
            Self::EndExchange { booking, .. } => ("end-exchange", Digest, Booking(*booking)),
            Self::CheckIn { check_in, arrival } => {
                ("check-in", Chosen(check_in.0), NewCheckIn(*check_in, &arrival.reference))
            }
            Self::UndoCheckIn { check_in } => ("undo-check-in", Digest, CheckIn(*check_in)),
            Self::ReplaceCode { booking } => ("replace-code", Key, Booking(*booking)),
            Self::PayBack { refund, .. } => ("pay-back", Digest, Refund(*refund)),
            Self::FailRefund { refund } => ("fail-refund", Digest, Refund(*refund)),

            Self::CloseLobby { .. } => ("close-lobby", Digest, Opening),
            Self::HoldDraw(_) => ("draw", Digest, Opening),
            Self::Open => ("open", Digest, Opening),
            Self::AdmitNext => ("admit", Digest, Opening),
            Self::CallVisitors => ("call", Digest, Opening),
            Self::WithdrawCalls => ("withdraw-calls", Digest, Opening),
            Self::ReportCalls => ("report-calls", Digest, Opening),
            Self::ExpireAdmissions => ("expire-admissions", Digest, Opening),
            Self::EndVisits => ("end-visits", Digest, Opening),
            Self::ExpireHolds => ("expire-holds", Digest, Opening),
            Self::ExtendForPayment { .. } => ("extend-for-payment", Digest, Opening),
            Self::CallOff { .. } => ("call-off", Digest, Opening),
            Self::WithholdSeats { .. } => ("withhold-seats", Digest, Opening),
            Self::ServiceSeats { .. } => ("service-seats", Digest, Opening),
            Self::InheritNames { .. } => ("inherit-names", Digest, Opening),
            Self::InheritSeats { .. } => ("inherit-seats", Digest, Opening),
            Self::StartPhase => ("start-phase", Digest, Opening),
            Self::OpenSeats => ("open-seats", Digest, Opening),
            Self::GoAway { .. } => ("go-away", Digest, Opening),
            Self::Return { .. } => ("return", Digest, Opening),
            Self::Requeue => ("requeue", Digest, Opening),
            Self::EndAbandoned { .. } => ("end-abandoned", Digest, Opening),
            Self::DrainOnTime => ("drain-on-time", Digest, Opening),
            Self::CloseOnTime => ("close-on-time", Digest, Opening),
            Self::CountRefusals { .. } => ("count-refusals", Digest, Opening),
        };

        Declaration { name, id, resource }
    }
}
