//! Log formats, which define the events that a build can read.
//!
//! Old and new builds run side by side during an upgrade, and an operator may roll back afterwards. An event
//! is therefore written in the oldest version that can represent it, and events that need a newer format are
//! written only once every instance supports that format. `docs/reference/formats.md` lists the first commit of each
//! format.

use crate::event::{Event, RefundReason};
use crate::plan::Showing;
use crate::policy::{Phase, Policy};

/// The newest log format that this build reads; it also reads all earlier ones. Increment it when adding the
/// first event or event version that the last release cannot read.
pub const NEWEST: u32 = 4;

/// The highest `max_tickets` that is supported by builds that read only formats up to 3. They would refuse the
/// additional joins of a larger queue, and report them as violations in an audit.
const FORMAT_3_MAX_TICKETS: u32 = 2_000_000;

/// The log formats that an event requires.
struct FormatRequirements {
    /// The first event format that has this type of event. Releases that read only older formats cannot read it.
    introduced_in: u32,
    /// For log formats 2 to 4, whether the event uses a field or value that the format added. `None` if the
    /// format added no version of this event type.
    uses_additions: [Option<bool>; 3],
}

impl FormatRequirements {
    /// Adds the version of format 4, which the event needs if `is_used`.
    fn and_in_4(mut self, is_used: bool) -> Self {
        self.uses_additions[2] = Some(is_used);
        self
    }

    fn min_format(&self) -> u32 {
        (2..)
            .zip(self.uses_additions)
            .filter(|(_, used)| *used == Some(true))
            .map(|(format, _)| format)
            .fold(self.introduced_in, u32::max)
    }
}

impl Event {
    /// The event version to write: the oldest one that can represent this event.
    pub fn version(&self) -> u32 {
        let unused =
            self.format_requirements().uses_additions.into_iter().rev().flatten().take_while(|used| !used);
        unused.fold(self.newest_version(), |version, _| version - 1)
    }

    /// The oldest log format that a build must support to read this event.
    pub fn format(&self) -> u32 {
        self.format_requirements().min_format()
    }

    fn format_requirements(&self) -> FormatRequirements {
        let since = |first| FormatRequirements { introduced_in: first, uses_additions: [None; 3] };
        let in_3 = |first, used| FormatRequirements {
            introduced_in: first,
            uses_additions: [None, Some(used), None],
        };
        let in_both = |two, three| FormatRequirements {
            introduced_in: 1,
            uses_additions: [Some(two), Some(three), None],
        };

        match self {
            Self::OpeningScheduled(event) => {
                let [policy_needs_2, policy_needs_3] = policy_format_requirements(&event.policy);
                let requirements = in_both(
                    policy_needs_2
                        || event.plans.values().any(|plan| !plan.fits_format_1())
                        || !event.titles.is_empty()
                        || event.showings.iter().any(showing_needs_format_2),
                    policy_needs_3
                        || event.poster.is_some()
                        || event.plans.values().any(|plan| !plan.details.ticket_types.is_empty())
                        || event.showings.iter().any(showing_needs_format_3),
                );
                requirements.and_in_4(event.policy.max_tickets > FORMAT_3_MAX_TICKETS)
            }
            Self::OpeningRescheduled(event) => in_both(!event.titles.is_empty(), event.poster.is_some()),
            Self::PlanAdded(event) => {
                in_both(!event.plan.fits_format_1(), !event.plan.details.ticket_types.is_empty())
            }
            Self::ShowingAdded(event) => {
                in_both(showing_needs_format_2(&event.showing), showing_needs_format_3(&event.showing))
            }
            Self::ShowingChanged(event) => in_3(2, showing_needs_format_3(&event.showing)),
            Self::HallChanged(event) => in_3(2, showing_needs_format_3(&event.showing)),
            Self::HouseSeatsReleased(event) => in_3(2, showing_needs_format_3(&event.showing)),
            Self::PolicyChanged(event) => {
                let [policy_needs_2, policy_needs_3] = policy_format_requirements(&event.policy);
                let changes_2 =
                    event.changed.iter().any(|rule| FORMAT_2_POLICY_FIELDS.contains(&rule.as_str()));
                in_both(policy_needs_2 || changes_2, policy_needs_3)
                    .and_in_4(event.policy.max_tickets > FORMAT_3_MAX_TICKETS)
            }
            Self::SeatsUnblocked(event) => {
                FormatRequirements { introduced_in: 1, uses_additions: [Some(event.by_hand), None, None] }
            }
            // Older builds would mistake a channel's hold for a visitor's.
            Self::SeatsHeld(event) => in_3(1, !event.fares.is_empty()).and_in_4(event.ticket.is_channel()),
            Self::HoldSwapped(event) => in_3(1, !event.fares.is_empty()),
            Self::PaymentStarted(event) => in_3(2, event.pay_by.is_some()),
            Self::PaymentEnded(event) => in_3(2, event.expires_at.is_some()),
            Self::BookingConfirmed(event) => {
                in_both(!event.payment_reference.fits_format_1(), !event.fares.is_empty())
            }
            Self::BookingCancelled(event) => in_both(
                !event.payment_reference.fits_format_1(),
                !event.fares.is_empty() || event.unpaid || event.blocked.is_some(),
            ),
            Self::BookingMoved(event) => in_3(2, !event.fares.is_empty()),
            Self::CheckedIn(event) => in_3(2, !event.seats.is_empty()),
            Self::RefundDue(event) => in_both(
                event.reason == RefundReason::TooManySeats || !event.payment_reference.fits_format_1(),
                event.seats.is_some() || !event.fares.is_empty(),
            ),
            Self::RefundPaid(_) => since(2),
            Self::SeatsBlocked(event) => in_3(1, event.until.is_some() || !event.kept.is_empty()),
            Self::VisitorJoined(event) => in_3(1, event.source.is_some()),
            Self::VisitorsAdmitted(event) => in_3(1, event.waitlist),
            Self::KeysChanged(_)
            | Self::CheckInUndone(_)
            | Self::CodeReplaced(_)
            | Self::VisitorWaitlisted(_)
            | Self::TicketsRemoved(_)
            | Self::SourceRuled(_) => since(3),
            Self::GateChanged(_)
            | Self::VisitorsRequeued(_)
            | Self::TicketsAbandoned(_)
            | Self::BookingPaid(_) => since(4),
            Self::MessageChanged(_)
            | Self::OpeningOpened(_)
            | Self::OpeningPaused(_)
            | Self::OpeningResumed(_)
            | Self::OpeningDrained(_)
            | Self::OpeningClosed(_)
            | Self::RefusalsCounted(_)
            | Self::TicketMoved(_)
            | Self::VisitorLeft(_)
            | Self::LobbyClosed(_)
            | Self::DrawHeld(_)
            | Self::AdmissionsExpired(_)
            | Self::VisitorsWentAway(_)
            | Self::VisitorsReturned(_)
            | Self::VisitorEntered(_)
            | Self::VisitsEnded(_)
            | Self::HoldExtended(_)
            | Self::HoldReleased(_)
            | Self::HoldsExpired(_)
            | Self::WriterClaimed(_)
            | Self::WriterAlive(_) => since(1),
        }
    }
}

fn showing_needs_format_2(showing: &Showing) -> bool {
    showing.time_zone.is_some() || !showing.titles.is_empty()
}

fn showing_needs_format_3(showing: &Showing) -> bool {
    showing.ends_at.is_some()
        || showing.venue.is_some()
        || showing.region.is_some()
        || showing.external_id.is_some()
        || !showing.prices.is_empty()
}

/// Policy fields that format 1 builds cannot read.
const FORMAT_2_POLICY_FIELDS: [&str; 5] =
    ["booking_names_seats", "sold_until_s", "only_while_seats_last", "books_again", "cancel_until_s"];

/// Whether a policy uses a rule that format 2 added, and one that format 3 added.
///
/// The patterns have no `..`, so a new field does not compile until it is assigned to a format. Older builds reject
/// unknown fields, and would stop at the event.
fn policy_format_requirements(policy: &Policy) -> [bool; 2] {
    let Policy {
        // Policy fields of log format 1.
        capacity: _,
        admissions_per_minute: _,
        enter_within_s: _,
        stay_for_s: _,
        hold_for_s: _,
        max_extensions: _,
        max_seats: _,
        payment: _,
        late_payment_grace_s: _,
        away_after_s: _,
        misses: _,
        max_tickets: _,
        no_single_seat: _,
        wheelchair_until_s: _,
        companion_with_wheelchair: _,
        join: _,
        // Policy fields added in log format 2.
        booking_names_seats,
        sold_until_s,
        only_while_seats_last,
        books_again,
        cancel_until_s,
        // Policy fields added in log format 3.
        max_payment_s,
        max_per_source,
        max_per_source_after_draw,
        return_within_s,
        waitlist_enter_within_s,
        rejoin,
        groups,
        phases,
    } = policy;

    let needs_2 = *booking_names_seats
        || *sold_until_s != Policy::default().sold_until_s
        || *only_while_seats_last
        || *books_again
        || cancel_until_s.is_some();
    let needs_3 = max_payment_s.is_some()
        || max_per_source.is_some()
        || max_per_source_after_draw.is_some()
        || return_within_s.is_some()
        || waitlist_enter_within_s.is_some()
        || *rejoin
        || !groups.is_empty()
        // Any phase needs log format 3. The exhaustive pattern fails to compile if `Phase` gains a field.
        || phases.iter().any(|Phase { starts_at: _, join: _, groups: _, max_seats: _ }| true);

    [needs_2, needs_3]
}
