//! The browsers of whole visitors: each has its own connection, loads the waiting room page and asks for an event
//! stream. The visitor's state machine decides all other requests, as it does with shared connections.

mod client;
mod page;
mod urls;

use std::collections::HashMap;
use std::sync::Arc;
use std::time::{Duration, Instant};

use rustix::process::{Resource, getrlimit};
use tokio::sync::{Semaphore, mpsc};
use tokio_util::task::AbortOnDropHandle;

use self::page::{Fetch, Page, Site};
pub(super) use self::urls::PageUrls;
use super::address::Address;
use super::connections::{CompletedRequest, PendingRequest};
use super::error::RehearsalError;
use super::options::Options;
use super::page_event::PageEvent;
use super::page_request::PageRequest;
use super::request::{RequestKind, RequestOutcome};
use super::request_factory::RequestFactory;
use super::visitor::Visitor;

/// The open files that a rehearsal needs besides its visitors' connections.
const RESERVED_FILES: u64 = 100;

/// Fails unless this process may open the connections of all visitors.
pub(super) fn check_open_file_limit(options: &Options) -> Result<(), RehearsalError> {
    // Without TLS there is no HTTP/2, so an event stream has a connection of its own.
    let uses_tls =
        options.url.as_deref().map(Address::parse).transpose()?.is_some_and(|url| url.tls_name.is_some());
    let files_per_visitor = if uses_tls { 1 } else { 2 };
    let needed = files_per_visitor * u64::from(options.visitors) + RESERVED_FILES;
    match getrlimit(Resource::Nofile).current {
        Some(limit) if limit < needed => Err(RehearsalError::OpenFileLimit { needed, limit }),
        _ => Ok(()),
    }
}

/// The open pages, by visitor.
pub(super) struct Browsers {
    site: Arc<Site>,
    pages: HashMap<u32, (Arc<Page>, AbortOnDropHandle<()>)>,
    responses: mpsc::Sender<CompletedRequest>,
}

impl Browsers {
    pub(super) fn new(
        urls: PageUrls,
        max_loading_pages: usize,
        skips_pauses: bool,
        events: mpsc::Sender<(u32, PageEvent)>,
        responses: mpsc::Sender<CompletedRequest>,
    ) -> Self {
        let loading_permits = Semaphore::new(max_loading_pages);
        let site = Site { urls: Arc::new(urls), loading_permits, skips_pauses, events };
        Self { site: Arc::new(site), pages: HashMap::new(), responses }
    }

    pub(super) fn urls(&self) -> Arc<PageUrls> {
        Arc::clone(&self.site.urls)
    }

    pub(super) fn skips_pauses(&self) -> bool {
        self.site.skips_pauses
    }

    pub(super) fn is_open(&self, visitor: u32) -> bool {
        self.pages.contains_key(&visitor)
    }

    /// Opens a visitor's page. [`PageEvent::Loaded`] follows once they can join.
    pub(super) fn open(&mut self, visitor: u32, due_at: Instant) {
        let page = Arc::new(Page::new(visitor, Arc::clone(&self.site)));
        let task = AbortOnDropHandle::new(tokio::spawn(Arc::clone(&page).run(due_at)));
        self.pages.insert(visitor, (page, task));
    }

    /// Closes a visitor's page, with its connection and event stream.
    pub(super) fn close(&mut self, visitor: u32) {
        self.pages.remove(&visitor);
    }

    /// Sends one of a page's own requests. [`PageEvent::Completed`] follows.
    pub(super) fn fetch(&self, visitor: &Visitor, request: PageRequest, factory: &RequestFactory) {
        let Some((page, _)) = self.pages.get(&visitor.index) else { return };
        let urls = &self.site.urls;
        let fetch = match request {
            PageRequest::SeatWindowFiles => Fetch::Paths(urls.seat_window.clone()),
            PageRequest::TicketFiles => Fetch::Paths(urls.ticket_files.clone()),
            PageRequest::Stream(showing) => Fetch::Stream(urls.updates(showing)),
            PageRequest::Plan(showing) => Fetch::Paths(vec![urls.plan(showing)]),
            PageRequest::Seats { showing, since } => {
                Fetch::Seats(format!("{}?since={since}", urls.seats(showing)))
            }
            PageRequest::SeatsLeft(at_venue_of) => Fetch::Paths(vec![urls.seats_left(at_venue_of)]),
            PageRequest::Venues => Fetch::Paths(vec![urls.venues()]),
            PageRequest::Own(read) => Fetch::Own(Box::new(factory.own_read(visitor, read))),
        };

        tokio::spawn(Arc::clone(page).complete(fetch));
    }

    /// Sends a request from its visitor's page, if that is open.
    pub(super) fn send(&self, PendingRequest { visitor, request, due_at }: PendingRequest) {
        let Some((page, _)) = visitor.and_then(|visitor| self.pages.get(&visitor)) else { return };
        let page = Arc::clone(page);
        let responses = self.responses.clone();
        tokio::spawn(async move {
            let kind = request.kind;
            let outcome = page.call_api(request).await;
            let has_receipt = kind == RequestKind::Receipt
                && matches!(outcome, RequestOutcome::Response { status: 200, .. });
            let completed = CompletedRequest {
                visitor,
                kind,
                outcome,
                latency: due_at.elapsed(),
                connection_wait: Duration::ZERO,
                connection_index: None,
            };
            if responses.send(completed).await.is_ok() && has_receipt {
                page.fetch(urls::RECEIPT_KEYS).await;
            }
        });
    }
}
