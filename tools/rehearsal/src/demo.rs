//! The simulated visitors of `usher serve --demo`, who keep arriving for as long as a real person is active.
//!
//! They send one request at a time, so they slow down on a busy machine instead of adding to the load.

mod client;
mod limits;

use std::collections::{HashMap, VecDeque};
use std::sync::Arc;
use std::sync::atomic::{AtomicBool, Ordering};
use std::time::Duration;

pub use client::Client;
pub use limits::{ADMISSIONS_PER_MINUTE, Status};
use tokio::time::Instant;
use usher_events::ids::OpeningId;

use crate::ledger::ResponseLedger;
use crate::plan::{SeededRng, VisitorPlan};
use crate::request::{ApiRequest, RequestKind, RequestOutcome, ResponseData, occupancy};
use crate::request_factory::RequestFactory;
use crate::visitor::{NextAction, Visitor, VisitorOutcome, VisitorSettings};

const TICK_INTERVAL: Duration = Duration::from_secs(1);
/// Maximum number of requests per visitor and tick. Without it, a visitor whose responses disagree, as they
/// can when a view lags, would loop forever.
const MAX_REQUESTS_PER_TICK: usize = 6;

/// Signals to the simulation that a real person is active. Cheap to clone.
#[derive(Debug, Clone, Default)]
pub struct Audience(Arc<AtomicBool>);

impl Audience {
    /// Records that a person loaded a page or sent a command.
    pub fn note_activity(&self) {
        self.0.store(true, Ordering::Relaxed);
    }

    fn take_activity(&self) -> bool {
        self.0.swap(false, Ordering::Relaxed)
    }
}

/// Simulates visitors of `opening` until its sale is over.
///
/// Drop the future to stop earlier. The simulated visitors then time out like people who closed the page.
pub async fn play(client: &Client, opening: &OpeningId, audience: &Audience) {
    let mut crowd = DemoCrowd::new(client, opening.clone());
    let mut visitors = Vec::new();
    let mut last_activity = Instant::now();
    loop {
        if audience.take_activity() {
            last_activity = Instant::now();
        }
        if let Some((status, response)) = crowd.status().await {
            if status.is_over() {
                return;
            }
            let arrivals = limits::arrival_count(&status, last_activity.elapsed(), &mut crowd.rng);
            crowd.request_factory.showings = status.showings();
            crowd.request_factory.venues = status.venues();
            visitors.extend((0..arrivals).map(|_| crowd.new_visitor()));
            for visitor in &mut visitors {
                visitor.handle_status(crowd.now_ms(), &response);
                crowd.send_due_requests(visitor).await;
            }
            visitors.retain(|visitor| visitor.outcome().is_none());
        }
        tokio::time::sleep(TICK_INTERVAL).await;
    }
}

/// The state shared by the simulated visitors of one opening.
struct DemoCrowd<'a> {
    client: &'a Client,
    request_factory: RequestFactory,
    rng: SeededRng,
    started_at: Instant,
    next_visitor_index: u32,
    /// The log position of the last simulated command. Queries wait for it, so that limits are checked on
    /// current data.
    last_command_position: Option<Box<str>>,
    /// Per showing, the visitors who have a booking, oldest first.
    buyers_by_showing: HashMap<String, VecDeque<u32>>,
}

impl<'a> DemoCrowd<'a> {
    fn new(client: &'a Client, opening: OpeningId) -> Self {
        Self {
            client,
            request_factory: RequestFactory::new(opening, Vec::new(), None, 0.0)
                .with_payment_prefix("simulated"),
            rng: SeededRng::new(rand::random(), 0),
            started_at: Instant::now(),
            next_visitor_index: 1,
            last_command_position: None,
            buyers_by_showing: HashMap::new(),
        }
    }

    fn now_ms(&self) -> u64 {
        u64::try_from(self.started_at.elapsed().as_millis()).unwrap_or(u64::MAX)
    }

    fn new_visitor(&mut self) -> Visitor {
        let index = self.next_visitor_index;
        self.next_visitor_index += 1;
        let mut rng = SeededRng::new(rand::random(), index);
        let mut visitor = Visitor::new(
            index,
            VisitorPlan::for_demo(&mut rng),
            rng,
            VisitorSettings::NO_REPEATS_OR_ESTIMATES,
        );
        // Visitors do not poll: they all share one status request per tick.
        visitor.receives_events = true;
        visitor
    }

    /// Fetches the opening's status. Returns `None` while the views are unavailable.
    async fn status(&mut self) -> Option<(Status, ResponseData)> {
        let request = self.with_read_your_writes(self.request_factory.status_request());
        let RequestOutcome::Response { status: 200, response } = self.send(0, request).await else {
            return None;
        };
        Some((Status::parse(response.body.as_deref()?)?, response))
    }

    /// Lets a visitor send every request that is due.
    async fn send_due_requests(&mut self, visitor: &mut Visitor) {
        let now = self.now_ms();
        for _ in 0..MAX_REQUESTS_PER_TICK {
            let NextAction::Send(kind) = visitor.step(now) else { break };
            let request = self.request_factory.visitor_request(visitor, kind);
            let outcome = match kind {
                RequestKind::SeatMap => self.choose_seats(visitor, request).await,
                _ => self.send(visitor.index, request).await,
            };
            // Discard the acknowledgements, because a demo is not audited.
            visitor.handle_outcome(now, kind, &outcome, &mut ResponseLedger::default());
        }
        if visitor.outcome() == Some(VisitorOutcome::Booked) {
            let showing = self.request_factory.showing(visitor).to_owned();
            self.buyers_by_showing.entry(showing).or_default().push_back(visitor.index);
        }
    }

    /// Fetches a seat map and chooses seats for a visitor. To keep the hall from selling out, it may choose
    /// none, or cancel an old simulated booking.
    async fn choose_seats(&mut self, visitor: &Visitor, request: ApiRequest) -> RequestOutcome {
        let mut outcome = self.send(visitor.index, self.with_read_your_writes(request)).await;
        let RequestOutcome::Response { response, .. } = &mut outcome else { return outcome };
        let hall = response.body.as_deref().and_then(|map| occupancy(map).ok()).unwrap_or_default();
        if !limits::may_hold_seats(hall, response.chosen.len()) {
            response.chosen.clear();
        }
        if limits::needs_cancellation(hall)
            && let Some(buyers) = self.buyers_by_showing.get_mut(self.request_factory.showing(visitor))
            && let Some(buyer) = buyers.pop_front()
        {
            self.send(buyer, self.request_factory.cancel_request(buyer)).await;
        }
        outcome
    }

    /// Changes a query so that it waits until the views include the last simulated command, and keeps the raw
    /// response body.
    fn with_read_your_writes(&self, mut request: ApiRequest) -> ApiRequest {
        if let Some(as_of) = &self.last_command_position {
            request.path = format!("{}?after={as_of}", request.path);
        }
        ApiRequest { keep_body: true, ..request }
    }

    async fn send(&mut self, visitor: u32, request: ApiRequest) -> RequestOutcome {
        let is_command = request.kind.is_command();
        let outcome = self.client.send(visitor, request).await;
        if is_command
            && let RequestOutcome::Response { response: ResponseData { as_of: Some(as_of), .. }, .. } =
                &outcome
        {
            self.last_command_position = Some(as_of.clone());
        }
        outcome
    }
}
