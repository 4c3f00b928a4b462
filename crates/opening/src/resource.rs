//! The results of commands, as API responses show them.

use serde::Serialize;
use usher_events::event::{RefundReason, TicketState};
use usher_events::ids::{
    AdmissionId, BookingId, ExtensionId, Hash, HoldId, OpeningId, PaymentReference, PlanName, RefundId,
    SeatId, ShowingId, Ticket,
};
use usher_events::plan::{Money, Showing, Titles};
use usher_events::policy::Policy;
use usher_events::prices::Prices;
use usher_events::states::{BookingState, HoldState, OpeningState};
use usher_events::time::{Timestamp, rfc3339};

use super::inventory::NamedSeats;
use super::queue::{ReportedSource, SourceFigures};
use super::{CheckIn, Command, Opening, presence};

/// A showing's descriptive fields in a command's result.
#[derive(Debug, Clone, PartialEq, Serialize)]
#[allow(missing_docs, reason = "fields are named as in the HTTP responses and the events")]
pub struct ShowingDetails {
    pub showing: ShowingId,
    pub title: String,
    #[serde(skip_serializing_if = "Titles::is_empty")]
    pub titles: Titles,
    #[serde(with = "rfc3339")]
    pub starts_at: Timestamp,
    #[serde(skip_serializing_if = "Option::is_none")]
    pub time_zone: Option<String>,
    pub cancelled: bool,
    #[serde(with = "rfc3339::option", skip_serializing_if = "Option::is_none")]
    pub ends_at: Option<Timestamp>,
    #[serde(skip_serializing_if = "Option::is_none")]
    pub venue: Option<String>,
    #[serde(skip_serializing_if = "Option::is_none")]
    pub region: Option<String>,
    #[serde(skip_serializing_if = "Option::is_none")]
    pub external_id: Option<String>,
    #[serde(skip_serializing_if = "Prices::is_empty")]
    pub prices: Prices,
}

impl From<&Showing> for ShowingDetails {
    fn from(showing: &Showing) -> Self {
        let Showing {
            showing,
            title,
            titles,
            starts_at,
            time_zone,
            cancelled,
            ends_at,
            venue,
            region,
            external_id,
            prices,
            ..
        } = showing.clone();
        Self {
            showing,
            title,
            titles,
            starts_at,
            time_zone,
            cancelled,
            ends_at,
            venue,
            region,
            external_id,
            prices,
        }
    }
}

/// The current state of the resource that a command affects.
#[derive(Debug, Clone, PartialEq, Serialize)]
#[serde(untagged)]
#[allow(missing_docs, reason = "fields are named as in the HTTP responses and the events")]
pub enum CommandResult {
    Opening {
        #[serde(skip_serializing_if = "Option::is_none")]
        opening: Option<OpeningId>,
        state: OpeningState,
        title: String,
        /// Translations of the title.
        #[serde(skip_serializing_if = "Titles::is_empty")]
        titles: Titles,
        #[serde(skip_serializing_if = "Option::is_none")]
        poster: Option<String>,
        #[serde(with = "rfc3339")]
        opens_at: Timestamp,
        #[serde(with = "rfc3339::option")]
        drains_at: Option<Timestamp>,
        #[serde(with = "rfc3339::option")]
        closes_at: Option<Timestamp>,
        message: Option<String>,
        policy: Box<Policy>,
    },
    Plan {
        plan: PlanName,
        seats: usize,
    },
    Showing {
        #[serde(flatten)]
        shown: Box<ShowingDetails>,
        plan: PlanName,
        seats: usize,
    },
    /// A list of [`Self::Showing`].
    Showings {
        showings: Vec<CommandResult>,
    },
    Ticket {
        ticket: Ticket,
        state: TicketState,
        number: Option<u32>,
    },
    Entry {
        ticket: Ticket,
        state: TicketState,
        #[serde(with = "rfc3339::option")]
        leave_by: Option<Timestamp>,
        max_seats: u32,
    },
    Admission {
        admission: AdmissionId,
        count: u32,
        serving_number: u32,
    },
    Hold {
        hold: HoldId,
        state: HoldState,
        showing: ShowingId,
        seats: Vec<SeatId>,
        /// The seats' labels and prices.
        places: NamedSeats,
        #[serde(with = "rfc3339")]
        expires_at: Timestamp,
        /// The visitor's remaining extensions across all holds. `None` means unlimited.
        extensions_left: Option<u32>,
        /// Whether a payment is in progress, which prevents swapping seats.
        paying: bool,
        /// The deadline of a slow payment, until which the hold outlasts the visit.
        #[serde(with = "rfc3339::option", skip_serializing_if = "Option::is_none")]
        pay_by: Option<Timestamp>,
        #[serde(skip_serializing_if = "Option::is_none")]
        extension: Option<ExtensionId>,
    },
    Booking {
        booking: BookingId,
        state: BookingState,
        hold: HoldId,
        showing: ShowingId,
        seats: Vec<SeatId>,
        /// The seats' labels and prices.
        places: NamedSeats,
        payment_reference: PaymentReference,
        /// The short booking reference. `None` for bookings that predate references.
        reference: Option<String>,
        late: bool,
        /// The amount that is still to be paid at the venue.
        #[serde(skip_serializing_if = "Option::is_none")]
        due: Option<Money>,
        /// Whether the hold's seats were swapped after its last payment attempt started, or with no attempt.
        #[serde(skip)]
        swapped: bool,
    },
    /// A booking with its check-ins, for door staff.
    Guests {
        booking: BookingId,
        reference: Option<String>,
        showing: ShowingId,
        seats: Vec<SeatId>,
        places: NamedSeats,
        check_ins: Vec<CheckIn>,
        /// The amount that is still to be paid at the venue.
        #[serde(skip_serializing_if = "Option::is_none")]
        due: Option<Money>,
    },
    /// A refund that was paid.
    PaidBack {
        refund: RefundId,
        #[serde(with = "rfc3339")]
        paid_at: Timestamp,
    },
    /// A payment that did not become a booking and must be refunded.
    Refund {
        refund: RefundId,
        booking: BookingId,
        hold: HoldId,
        payment_reference: PaymentReference,
        reason: RefundReason,
        cause: &'static str,
        amount: Option<Money>,
    },
    /// The response to a heartbeat: the queue ticket's state, and the seconds until the next heartbeat is due.
    There {
        state: TicketState,
        next_in_s: u32,
    },
    /// A ticket's place in the queue and the head of the opening's hash chain. The writer fills in `seq` and
    /// `chain`.
    Receipt {
        ticket: Ticket,
        state: TicketState,
        number: Option<u32>,
        seq: u64,
        chain: Hash,
    },
    /// The opening's end time: the start of its last showing or, without showings, its closing time.
    Over {
        #[serde(with = "rfc3339")]
        over_at: Timestamp,
    },
    /// How many people have joined with a claim.
    Subjects {
        count: usize,
    },
    Source(SourceFigures),
    /// The sources with the most tickets, and the total number of live tickets.
    Sources {
        tickets: usize,
        sources: Vec<ReportedSource>,
    },
    /// No resource was found. Never returned for an accepted command.
    Nothing {},
}

impl Opening {
    /// The current state of the resource that `command` concerns.
    pub fn resource(&self, command: &Command) -> CommandResult {
        self.find_resource(command).unwrap_or(CommandResult::Nothing {})
    }

    fn find_resource(&self, command: &Command) -> Option<CommandResult> {
        let booking_resource = |id| self.bookings.command_result(id, &self.inventory, &self.holds);
        match command {
            Command::AddPlan { name, .. } => self.inventory.plan_result(name),
            Command::AddShowing { showing: Showing { showing, .. } }
            | Command::ChangeShowing { showing, .. }
            | Command::BlockSeats { showing, .. }
            | Command::UnblockSeats { showing, .. } => self.inventory.showing_result(showing),
            Command::Join { ticket }
            | Command::JoinAs { ticket, .. }
            | Command::JoinWith { ticket, .. }
            | Command::JoinWaitlist { ticket }
            | Command::Decline { ticket }
            | Command::Remove { ticket, .. }
            | Command::Leave { ticket } => {
                let (state, number) = self.queue.ticket(ticket)?;
                Some(CommandResult::Ticket { ticket: *ticket, state, number })
            }
            Command::RemoveSource { source, .. } | Command::RuleSource { source, .. } => {
                self.queue.sources().get(source).copied().map(CommandResult::Source)
            }
            Command::AskSources => Some(self.source_report()),
            Command::Enter { ticket } | Command::LeaveWindow { ticket } => {
                let entry = self.queue.get(ticket)?;
                let leave_by = (entry.state == TicketState::Inside).then_some(entry.deadline);
                let max_seats = self.policy.max_seats;
                Some(CommandResult::Entry { ticket: *ticket, state: entry.state, leave_by, max_seats })
            }
            Command::AskShowings { preferred, at, .. } => Some(self.showings_result(preferred.as_ref(), *at)),
            Command::AskSubjects => Some(CommandResult::Subjects { count: self.subjects.count() }),
            Command::AskWhenOver => Some(CommandResult::Over { over_at: self.over_at() }),
            Command::AskTicket { ticket } => {
                let next_in_s = presence::max_heartbeat_interval_s(self.policy.away_after_s);
                Some(CommandResult::There { state: self.queue.get(ticket)?.state, next_in_s })
            }
            Command::AskReceipt { ticket } => {
                let (state, number) = self.queue.ticket(ticket)?;
                Some(CommandResult::Receipt {
                    ticket: *ticket,
                    state,
                    number,
                    seq: 0,
                    chain: Hash::default(),
                })
            }
            Command::AdmitByHand { admission, .. } => Some(self.admissions.command_result(*admission)),
            Command::Hold { hold, .. }
            | Command::HoldBest { hold, .. }
            | Command::Swap { hold, .. }
            | Command::StartPayment { hold, .. }
            | Command::EndPayment { hold, .. }
            | Command::Release { hold, .. } => self.hold_result(*hold, None),
            Command::Extend { hold, extension, .. } => self.hold_result(*hold, Some(*extension)),
            Command::Confirm { hold, payment_reference, .. } => {
                self.settlements.payment_result(*hold, payment_reference, booking_resource)
            }
            Command::Cancel { booking, .. }
            | Command::CancelAndBlock { booking, .. }
            | Command::Move { booking, .. }
            | Command::RecordPayment { booking, .. }
            | Command::ReplaceCode { booking }
            | Command::AskBooking { booking } => booking_resource(*booking),
            Command::AskCalled { reference } => {
                booking_resource(self.bookings.find_by_reference(reference).ok()?)
            }
            Command::CheckIn { check_in, .. } | Command::UndoCheckIn { check_in } => {
                self.bookings.check_in_result(*check_in, &self.inventory, &self.holds)
            }
            Command::PayBack { refund } => self.settlements.paid_refund_result(*refund),
            _ => Some(self.lifecycle.command_result(&self.policy)),
        }
    }
}
