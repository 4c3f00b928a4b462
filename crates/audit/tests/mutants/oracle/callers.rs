//! Which callers the HTTP API and the writer accept for each command.

use usher_events::ids::{Actor, Ticket};
use usher_opening::Command;

use crate::history::opening_id;
use crate::venue;

/// Whether the HTTP API or the writer sends `command` for `actor`.
pub(crate) fn may_send(actor: &Actor, command: &Command) -> bool {
    use Command::*;
    let is = |ticket: &Ticket| !ticket.is_reserved() && *actor == Actor::Visitor(*ticket);
    let (staff, shop) = (matches!(actor, Actor::Operator(_)), matches!(actor, Actor::Merchant(_)));
    let timer = matches!(actor, Actor::Timer(_));
    let channel = matches!(actor, Actor::Channel(own) if own.is_channel());
    let holds = |ticket: &Ticket| {
        is(ticket) || staff && *ticket == Ticket::HOUSE || channel && *actor == Actor::Channel(*ticket)
    };
    match command {
        Join { ticket, .. }
        | JoinWaitlist { ticket }
        | Decline { ticket }
        | WaitForVenue { ticket, .. }
        | StopWaiting { ticket }
        | Leave { ticket }
        | Enter { ticket } => is(ticket),
        LeaveWindow { ticket } => is(ticket) || shop || staff,
        Hold { ticket, .. } | HoldBest { ticket, .. } | Swap { ticket, .. } => holds(ticket),
        Extend { ticket, .. } | Release { ticket, .. } => holds(ticket) || shop,
        StartPayment { .. } | Confirm { .. } | Cancel { .. } => {
            staff || shop || channel || matches!(actor, Actor::Visitor(own) if is(own))
        }
        EndPayment { .. } | PayBack { .. } | ReplaceCode { .. } => staff || shop || channel,
        FailRefund { .. } => shop || channel,
        // The API verifies the randomness beacon's signature, so only the real value is accepted.
        BringBeacon { beacon, .. } => (staff || timer) && *beacon == venue::beacon_round(),
        CloseLobby { .. } | HoldDraw(_) | Open | AdmitNext | ExpireAdmissions | EndVisits | ExpireHolds => {
            timer
        }
        ExtendForPayment { .. } | CallOff { .. } | WithholdSeats { .. } | StartPhase | OpenSeats => timer,
        Requeue | EndAbandoned { .. } | ServiceSeats { .. } | InheritNames { .. } | InheritSeats { .. } => {
            timer
        }
        GoAway { .. } | Return { .. } | DrainOnTime | CloseOnTime | CountRefusals { .. } => timer,
        CallVisitors | WithdrawCalls | ReportCalls => timer,
        StartExchange { new_opening, .. } => staff && *new_opening != opening_id(),
        BookExchange { old, .. } => staff && old.opening != opening_id(),
        _ => staff,
    }
}
