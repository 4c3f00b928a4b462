//! What a whole visitor's page sends besides the requests of `waiting.rs`, from the choice of a cinema to the ticket.
//! It follows `web/seats/` and `web/venues/`.

use std::collections::VecDeque;
use std::sync::Arc;

use usher_events::event::TicketState;

use super::{NextAction, Visitor, VisitorOutcome, VisitorPhase};
use crate::browser::PageUrls;
use crate::page_request::{OwnRead, PageRequest};
use crate::request::{RequestKind, ResponseData};

const SEAT_POLL_MS: u64 = 2_000;
const COUNT_POLL_MS: u64 = 5_000;
const PAYMENT_POLL_MS: u64 = 5_000;
/// The interval of the reads that only make sure.
const SAFETY_POLL_MS: u64 = 30_000;
const INSIDE_TICKET_POLL_MS: u64 = 10_000;
/// Without an event stream, the queue ticket tells of the payment.
const PAYING_TICKET_POLL_MS: u64 = 1_800;
/// How long a change takes to reach the views and an event stream.
const EVENT_DELAY_MS: u64 = 200;
/// A page does not ask for missed turns this soon after its join.
const MIN_TURN_MS: u64 = 5_000;

#[derive(Debug, Clone, Copy)]
enum Poll {
    Seats,
    SeatsLeft,
    Venues,
    Hold,
}

impl Poll {
    const ALL: [Self; 4] = [Self::Seats, Self::SeatsLeft, Self::Venues, Self::Hold];

    /// The bounds of the random factor on an interval, in percent.
    fn jitter_percent(self) -> (u64, u64) {
        match self {
            Self::Seats => (90, 110),
            Self::SeatsLeft | Self::Venues => (100, 125),
            Self::Hold => (100, 110),
        }
    }
}

/// When a poll's interval began, and its random factor. Its length depends on what the visitor does meanwhile.
#[derive(Debug, Clone, Copy)]
struct PollTimer {
    started_at: u64,
    percent: u64,
}

#[derive(Debug)]
pub(super) struct OpenPage {
    urls: Arc<PageUrls>,
    /// Whether a shop confirms the booking, and not the page itself.
    has_shop: bool,
    /// Requests that the page has queued. They are sent in order, before any poll.
    steps: VecDeque<NextAction>,
    timers: [PollTimer; Poll::ALL.len()],
    /// The showing whose seats the page follows.
    selected: Option<u32>,
    /// The showing whose plan was loaded last.
    planned: Option<u32>,
    seats_version: u64,
    is_programme_open: bool,
    has_seat_window: bool,
    /// How long the visitor will look at the seat map of the showing that they are about to pick.
    seat_map_ms: Option<u64>,
    /// How far this visitor's clock is ahead, because they have skipped pauses.
    skipped_ms: u64,
}

impl OpenPage {
    fn push(&mut self, request: PageRequest) {
        self.steps.push_back(NextAction::Fetch(request));
    }

    fn read(&mut self, reads: &[OwnRead]) {
        self.steps.extend(reads.iter().map(|read| NextAction::Fetch(PageRequest::Own(*read))));
    }

    fn load_plan(&mut self, showing: u32) {
        if !self.planned.replace(showing).is_some_and(|last| self.urls.have_same_plan(last, showing)) {
            self.push(PageRequest::Plan(showing));
        }
    }

    fn select(&mut self, showing: u32) {
        self.load_plan(showing);
        if self.selected.replace(showing) != Some(showing) {
            self.push(PageRequest::Stream(Some(showing)));
        }
    }

    fn choose_venue_of(&mut self, showing: u32) {
        self.load_plan(self.urls.first_at_venue_of(showing));
        self.push(PageRequest::SeatsLeft(Some(showing)));
    }

    fn load_seat_window(&mut self) {
        if !std::mem::replace(&mut self.has_seat_window, true) {
            self.push(PageRequest::SeatWindowFiles);
        }
    }

    fn request_of(&self, poll: Poll, own_showing: u32) -> Option<PageRequest> {
        match poll {
            Poll::Seats => Some(PageRequest::Seats { showing: self.selected?, since: self.seats_version }),
            Poll::SeatsLeft => self
                .is_programme_open
                .then(|| PageRequest::SeatsLeft(self.urls.has_venues.then_some(own_showing))),
            Poll::Venues => self.urls.has_venues.then_some(PageRequest::Venues),
            Poll::Hold => Some(PageRequest::Own(OwnRead::Hold)),
        }
    }
}

impl Visitor {
    /// Makes this a whole visitor, whose page has just loaded.
    pub(crate) fn open_page(&mut self, now: u64, urls: Arc<PageUrls>, seats_version: u64, has_shop: bool) {
        let mut page = OpenPage {
            has_shop,
            steps: VecDeque::new(),
            timers: [PollTimer { started_at: now, percent: 100 }; Poll::ALL.len()],
            selected: urls.default_showing(),
            planned: urls.default_showing(),
            seats_version,
            is_programme_open: urls.has_programme,
            has_seat_window: false,
            seat_map_ms: None,
            skipped_ms: 0,
            urls,
        };

        page.push(PageRequest::Stream(page.selected));
        if page.urls.has_venues {
            page.push(PageRequest::Venues);
        }
        if page.is_programme_open {
            page.push(PageRequest::SeatsLeft(None));
        }
        if page.urls.asks_for_venue() {
            page.choose_venue_of(self.showing(page.urls.showing_count()));
        }
        self.open_page = Some(Box::new(page));
    }

    pub(crate) fn note_seats_version(&mut self, version: Option<u64>) {
        if let Some((page, version)) = self.open_page.as_mut().zip(version) {
            page.seats_version = version;
        }
    }

    pub(crate) fn skipped_ms(&self) -> u64 {
        self.open_page.as_ref().map_or(0, |page| page.skipped_ms)
    }

    /// Like `step`, but advances the visitor's own clock instead of sleeping, once they have a number.
    pub(crate) fn step_without_pause(&mut self, now: u64) -> NextAction {
        loop {
            let action = self.step(now + self.skipped_ms());
            match (action, &mut self.open_page) {
                (NextAction::SleepUntil(at), Some(page)) if self.number.is_some() => {
                    page.skipped_ms = at - now
                }
                _ => return action,
            }
        }
    }

    /// Whether the visitor has booked, and still has the page open.
    pub(crate) fn is_at_ticket(&self) -> bool {
        matches!(self.phase, VisitorPhase::AwaitingTicket { .. } | VisitorPhase::ViewingTicket { .. })
    }

    pub(crate) fn close_ticket(&mut self) {
        self.phase = VisitorPhase::Finished(VisitorOutcome::Booked);
        self.pending_command = None;
    }

    /// Whether a whole visitor has been admitted. From then on, their own steps decide the phase.
    pub(super) fn has_turn(&self) -> bool {
        let is_before = matches!(
            self.phase,
            VisitorPhase::Arriving | VisitorPhase::Queueing | VisitorPhase::Silent { .. }
        );
        self.open_page.is_some() && !is_before
    }

    pub(super) fn take_page_step(&mut self) -> Option<NextAction> {
        self.open_page.as_mut()?.steps.pop_front()
    }

    /// Returns what the page sends while its visitor does nothing until `until`.
    pub(super) fn next_page_action(&mut self, now: u64, until: u64) -> NextAction {
        if self.open_page.is_none()
            || matches!(self.phase, VisitorPhase::Arriving | VisitorPhase::Silent { .. })
        {
            return NextAction::SleepUntil(until);
        }

        let (kind, mut next_at) = self.page.next_request();
        if next_at <= now {
            return NextAction::Send(kind);
        }

        let seat_window_at = self.joined_at_ms + self.page.poll_after_ms;
        if let Some(page) = self.open_page.as_mut().filter(|page| !page.has_seat_window) {
            next_at = next_at.min(seat_window_at);
            if seat_window_at <= now {
                page.load_seat_window();
            }
        }
        for poll in Poll::ALL {
            match self.poll_due_at(poll) {
                Some(at) if at <= now => self.send_poll(now, poll),
                Some(at) => next_at = next_at.min(at),
                None => {}
            }
        }
        self.take_page_step().unwrap_or(NextAction::SleepUntil(next_at.min(until)))
    }

    fn is_paying(&self) -> bool {
        matches!(self.phase, VisitorPhase::Paying { .. } | VisitorPhase::AwaitingTicket { .. })
    }

    fn polls_ticket_for_payment(&self) -> bool {
        let can_poll = self.open_page.as_ref().is_some_and(|page| page.has_shop);
        can_poll && self.is_paying() && !self.receives_events
    }

    fn poll_due_at(&self, poll: Poll) -> Option<u64> {
        let page = self.open_page.as_ref()?;
        page.request_of(poll, 0)?;
        let status_ms = self.page.poll_after_ms;
        let is_inside = self.page.ticket_state == Some(TicketState::Inside);
        let needs_seats = is_inside && !(page.is_programme_open || self.polls_ticket_for_payment());

        let interval_ms = match poll {
            Poll::Seats if self.receives_events => return None,
            Poll::Seats if needs_seats => SEAT_POLL_MS,
            Poll::Seats => SEAT_POLL_MS.max(4 * status_ms),
            Poll::SeatsLeft if is_inside => COUNT_POLL_MS.max(status_ms),
            Poll::SeatsLeft => COUNT_POLL_MS.max(4 * status_ms),
            Poll::Venues if self.has_turn() => COUNT_POLL_MS,
            Poll::Venues => COUNT_POLL_MS.max(2 * status_ms),
            Poll::Hold if !self.is_paying() || !is_inside => return None,
            Poll::Hold => SAFETY_POLL_MS,
        };
        let PollTimer { started_at, percent } = page.timers[poll as usize];
        Some(started_at + interval_ms * percent / 100)
    }

    fn restart_poll(&mut self, started_at: u64, poll: Poll) {
        let (least, most) = poll.jitter_percent();
        let percent = self.rng.between(least, most);
        if let Some(page) = &mut self.open_page {
            page.timers[poll as usize] = PollTimer { started_at, percent };
        }
    }

    /// Sends a poll now, if the page has it.
    fn send_poll(&mut self, now: u64, poll: Poll) {
        self.restart_poll(now, poll);
        let own_showing = self.own_showing();
        if let Some(page) = &mut self.open_page {
            let request = page.request_of(poll, own_showing);
            page.steps.extend(request.map(NextAction::Fetch));
        }
    }

    fn own_showing(&self) -> u32 {
        self.showing(self.open_page.as_ref().map_or(1, |page| page.urls.showing_count()))
    }

    pub(super) fn handle_place_during_turn(&mut self, now: u64, response: &ResponseData) {
        let is_live = matches!(response.ticket_state(), Some(TicketState::Admitted | TicketState::Inside));
        if !is_live || matches!(self.phase, VisitorPhase::ViewingTicket { .. }) {
            self.page.ticket_state = response.ticket_state();
            self.page.cancel(RequestKind::Place);
            return self.page.cancel(RequestKind::Presence);
        }

        self.schedule_ticket_poll(now, response.poll_after_ms.unwrap_or(INSIDE_TICKET_POLL_MS));
    }

    fn schedule_ticket_poll(&mut self, now: u64, after_ms: u64) {
        let wait_ms = match self.polls_ticket_for_payment() {
            true => self.rng.between(PAYING_TICKET_POLL_MS * 9 / 10, PAYING_TICKET_POLL_MS * 11 / 10),
            false => self.rng.between(after_ms, after_ms + after_ms / 4),
        };
        self.page.schedule(RequestKind::Place, now + wait_ms);
    }

    /// Lets the page react to a successful request, after the visitor has.
    pub(super) fn update_open_page(
        &mut self,
        now: u64,
        kind: RequestKind,
        was_queueing: bool,
        response: &ResponseData,
    ) {
        if self.open_page.is_none() {
            return;
        }

        match (kind, self.phase) {
            (RequestKind::Place, VisitorPhase::Admitted { .. }) if was_queueing => self.show_turn(now),
            (RequestKind::Entry, _) => {
                self.track_log_position(response);
                self.show_seat_window(now);
            }
            (RequestKind::SeatMap, _) => self.show_seat_map(now, response.seats_version),
            (RequestKind::Hold, _) => {
                self.track_log_position(response);
                self.show_hold(now);
            }
            (RequestKind::Booking, _) => {
                self.track_log_position(response);
                // The polls that can notice the booking depend on the phase.
                self.phase = VisitorPhase::Paying { until: now };
                self.phase = VisitorPhase::AwaitingTicket { until: self.notices_booking_at(now) };
            }
            _ => {}
        }
    }

    fn show_turn(&mut self, now: u64) {
        let Some(page) = &mut self.open_page else { return };
        let has_venues = page.urls.has_venues;

        page.load_seat_window();
        if now - self.joined_at_ms >= MIN_TURN_MS {
            page.read(&[OwnRead::TicketDetails]);
        }

        if has_venues {
            self.send_poll(now, Poll::Venues);
            self.send_poll(now, Poll::SeatsLeft);
        }
        if has_venues && !self.receives_events {
            self.send_poll(now, Poll::Seats);
        }
    }

    fn show_seat_window(&mut self, now: u64) {
        let own_showing = self.own_showing();
        let Some(page) = &mut self.open_page else { return };
        self.page.ticket_state = Some(TicketState::Inside);

        // A visitor who picks a showing loads its seat map then. The others choose from a map that is read at the end.
        if page.is_programme_open || page.selected != Some(own_showing) {
            let programme_ms = self.plan.seat_choice_ms / 3;
            page.seat_map_ms = Some(self.plan.seat_choice_ms - programme_ms);
            self.phase = VisitorPhase::Choosing { until: now + programme_ms };
        }

        self.schedule_ticket_poll(now, INSIDE_TICKET_POLL_MS);
        self.send_poll(now, Poll::SeatsLeft);
        if !self.receives_events {
            self.send_poll(now, Poll::Seats);
        }
    }

    fn show_seat_map(&mut self, now: u64, seats_version: u64) {
        let own_showing = self.own_showing();
        let Some(page) = self.open_page.as_mut().filter(|_| self.phase == VisitorPhase::Holding) else {
            return;
        };

        page.is_programme_open = false;
        page.seats_version = seats_version;
        page.select(own_showing);
        if let Some(seat_map_ms) = page.seat_map_ms.take() {
            self.phase = VisitorPhase::Deciding { until: now + seat_map_ms };
        }
        self.restart_poll(now, Poll::Seats);
    }

    fn show_hold(&mut self, now: u64) {
        self.restart_poll(now, Poll::Hold);
        if self.polls_ticket_for_payment() {
            self.schedule_ticket_poll(now, INSIDE_TICKET_POLL_MS);
        }
    }

    fn notices_booking_at(&self, now: u64) -> u64 {
        if !self.open_page.as_ref().is_some_and(|page| page.has_shop) {
            return now;
        }
        if self.receives_events {
            return now + EVENT_DELAY_MS;
        }

        let polls = [Poll::Seats, Poll::Hold].into_iter().filter_map(|poll| self.poll_due_at(poll));
        polls.fold(self.page.due_time(RequestKind::Place), u64::min).min(now + PAYMENT_POLL_MS)
    }

    /// Sends the requests from the hint at the booking to the ticket on the screen.
    pub(super) fn show_ticket(&mut self, now: u64) {
        self.phase = VisitorPhase::ViewingTicket { until: now + self.plan.seat_choice_ms / 6 };
        self.page.cancel(RequestKind::Place);

        let Some(page) = &mut self.open_page else { return };
        if page.has_shop {
            page.read(&[OwnRead::Hold, OwnRead::Booking]);
        }
        page.read(&[OwnRead::DoorCode]);
        page.steps.push_back(NextAction::Send(RequestKind::Place));

        page.selected = None;
        page.push(PageRequest::Stream(None));
        page.push(PageRequest::TicketFiles);
    }
}
