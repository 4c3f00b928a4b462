//! Finds out once what the waiting room page loads, so that each visitor need not parse it.

use std::collections::HashMap;

use bytes::Bytes;
use hyper::Method;
use serde::Deserialize;
use usher_events::ids::OpeningId;

use crate::address::Address;
use crate::connections::send_once;
use crate::error::RehearsalError;
use crate::request::{ApiRequest, RequestKind, RequestOutcome};
use crate::request_factory::basic_request;

pub(super) const RECEIPT_KEYS: &str = "/.well-known/usher-receipts.json";
const PAGE_SCRIPT: &str = "waiting-room/waiting-room.js";
const VENUE_STYLES: &str = "venues/venues.css";
const SERVICE_WORKER: &str = "/web/seats/ticket-worker.js";
/// With more showings than this, or several films, a waiting page shows the programme.
const FEW_SHOWINGS: usize = 8;
/// A programme that has not been scrolled asks for the seats left of this many showings.
const SHOWINGS_IN_VIEW: usize = 20;

/// An opening's page: how it behaves, and the URLs that it requests by itself. Showings are given by their index.
#[derive(Debug)]
pub(crate) struct PageUrls {
    pub(super) address: Address,
    /// Whether the page shows the programme until the visitor has chosen a showing.
    pub(crate) has_programme: bool,
    /// Whether the page follows the seats left at several venues.
    pub(crate) has_venues: bool,
    /// The requests of a first visit up to the hall. Those of one step are concurrent.
    pub(super) load_steps: Vec<Vec<String>>,
    /// The files that the page loads once the visitor has a place.
    pub(super) seat_window: Vec<String>,
    /// The files that the page loads for a ticket, and stores so that it opens offline.
    pub(super) ticket_files: Vec<String>,
    api: String,
    showings: Vec<Showing>,
}

#[derive(Default, Deserialize)]
struct Programme {
    showings: Vec<Showing>,
}

#[derive(Debug, Deserialize)]
struct Showing {
    #[serde(rename = "showing")]
    id: String,
    title: String,
    plan: String,
    venue: Option<String>,
}

/// The scripts that a page loads on demand, by occasion.
struct LazyScripts {
    language: Vec<String>,
    programme: Vec<String>,
    venues: Vec<String>,
    seat_window: Vec<String>,
    ticket: Vec<String>,
}

impl LazyScripts {
    fn from_parts(mut parts: Vec<String>, has_choice: bool, has_venues: bool) -> Self {
        let mut take = |is_needed: bool, names: &[&str]| {
            if is_needed { take_files_of(names, &mut parts) } else { Vec::new() }
        };
        Self {
            language: take(true, &["en"]),
            programme: take(has_choice, &["programme-view"]),
            venues: take(has_venues, &["venue-room"]),
            seat_window: take(true, &["seats", "programme-view"]),
            ticket: parts,
        }
    }
}

impl PageUrls {
    /// `showing_ids` are the showings that visitors choose from, in the order of their indexes.
    pub(crate) async fn discover(
        address: &Address,
        opening: &OpeningId,
        showing_ids: &[String],
    ) -> Result<Self, RehearsalError> {
        let page = format!("/openings/{opening}");
        let linked = linked_files(&String::from_utf8_lossy(&get(address, &page).await?));
        let (parts, files): (Vec<_>, Vec<_>) = linked.into_iter().partition(|file| file.contains("/parts/"));
        let folder = files.iter().find_map(|file| file.strip_suffix(PAGE_SCRIPT));
        let folder = folder.ok_or_else(|| unavailable(&page, "it is not usher's page"))?.to_owned();

        let api = format!("/v1/openings/{opening}");
        let programme = format!("{api}/showings");
        let showings = read_showings(address, &programme, showing_ids).await?;
        let first = showings.first().ok_or_else(|| unavailable(&programme, "it lists no showing"))?;
        let has_programme =
            showings.len() > FEW_SHOWINGS || showings.iter().any(|other| other.title != first.title);
        let has_venues = showings.iter().any(|other| other.venue != first.venue);

        let scripts = LazyScripts::from_parts(parts, showings.len() > 1, has_venues);
        let ticket_files = [scripts.ticket, vec![SERVICE_WORKER.to_owned(), page.clone()]].concat();
        let status = format!("{api}?compact=true");
        let mut load_steps =
            vec![vec![page], files, scripts.language, vec![status], vec![programme], scripts.programme];
        if has_venues {
            load_steps.extend([scripts.venues, vec![format!("{folder}{VENUE_STYLES}")]]);
        }

        Ok(Self {
            address: address.clone(),
            has_programme,
            has_venues,
            load_steps,
            seat_window: scripts.seat_window,
            ticket_files,
            api,
            showings,
        })
    }

    pub(crate) fn showing_count(&self) -> u32 {
        u32::try_from(self.showings.len()).unwrap_or(u32::MAX)
    }

    /// Whether the visitor begins by choosing a cinema.
    pub(crate) fn asks_for_venue(&self) -> bool {
        self.has_programme && self.has_venues
    }

    /// The showing whose hall a first visit loads.
    pub(crate) fn default_showing(&self) -> Option<u32> {
        (!self.asks_for_venue()).then_some(0)
    }

    pub(crate) fn first_at_venue_of(&self, showing: u32) -> u32 {
        let venue = &self.showing(showing).venue;
        (0..showing).find(|other| self.showing(*other).venue == *venue).unwrap_or(showing)
    }

    pub(crate) fn have_same_plan(&self, one: u32, other: u32) -> bool {
        self.showing(one).plan == self.showing(other).plan
    }

    pub(super) fn plan(&self, showing: u32) -> String {
        format!("{}/plans/{}", self.api, self.showing(showing).plan)
    }

    pub(super) fn seats(&self, showing: u32) -> String {
        format!("{}/showings/{}/seats", self.api, self.showing(showing).id)
    }

    pub(super) fn venues(&self) -> String {
        format!("{}/venues", self.api)
    }

    pub(super) fn updates(&self, showing: Option<u32>) -> String {
        let filter = showing.map(|showing| format!("&showing={}", self.showing(showing).id));
        format!("{}/updates?compact=true{}", self.api, filter.unwrap_or_default())
    }

    /// The seats left on the programme's first screen: at the venue of a showing, or at all venues.
    pub(super) fn seats_left(&self, at_venue_of: Option<u32>) -> String {
        let venue = at_venue_of.map(|showing| &self.showing(showing).venue);
        let listed = self.showings.iter().filter(|each| venue.is_none_or(|venue| each.venue == *venue));
        let shown: Vec<&str> = listed.take(SHOWINGS_IN_VIEW).map(|each| each.id.as_str()).collect();
        format!("{}/showings?seats_left=true&only={}", self.api, shown.join(","))
    }

    fn showing(&self, index: u32) -> &Showing {
        &self.showings[index as usize]
    }
}

async fn read_showings(
    address: &Address,
    path: &str,
    ids: &[String],
) -> Result<Vec<Showing>, RehearsalError> {
    let Programme { showings } = serde_json::from_slice(&get(address, path).await?).unwrap_or_default();
    let mut by_id: HashMap<_, _> = showings.into_iter().map(|each| (each.id.clone(), each)).collect();

    ids.iter().map(|id| by_id.remove(id).ok_or_else(|| unavailable(path, "it lacks a showing"))).collect()
}

/// The files under `/web/` that the attributes of `html` name.
fn linked_files(html: &str) -> Vec<String> {
    let names = html.split("=\"/web/").skip(1).filter_map(|rest| rest.split('"').next());
    names.map(|name| format!("/web/{name}")).collect()
}

/// Removes the files of the `wanted` parts from `files`. A file's name lists the parts that need it, between dots.
fn take_files_of(wanted: &[&str], files: &mut Vec<String>) -> Vec<String> {
    files.extract_if(.., |file| file.split(['/', '.']).any(|name| wanted.contains(&name))).collect()
}

async fn get(address: &Address, path: &str) -> Result<Bytes, RehearsalError> {
    let request = basic_request(RequestKind::Status, Method::GET, path.to_owned());
    match send_once(address, ApiRequest { keep_body: true, ..request }).await {
        Ok(RequestOutcome::Response { status: 200, response }) => Ok(response.body.unwrap_or_default()),
        Ok(RequestOutcome::Response { status, .. } | RequestOutcome::RetryLater { status, .. }) => {
            Err(unavailable(path, &format!("status {status}")))
        }
        Ok(RequestOutcome::NoResponse(cause)) | Err(cause) => Err(unavailable(path, cause.name())),
    }
}

fn unavailable(path: &str, cause: &str) -> RehearsalError {
    RehearsalError::PageUnavailable { path: path.to_owned(), cause: cause.to_owned() }
}
