//! Finds out once what the waiting room page loads, so that each visitor need not parse it.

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
/// What the script of 0.8.0 and older imports for the visitor's language. It has no parts.
const LANGUAGE_SCRIPT: &str = "languages/en.js";
const LANGUAGE_PART: &str = "en";
const PROGRAMME_PART: &str = "programme-view";
const SEAT_WINDOW_PART: &str = "seats";
/// With more showings than this, or several films, a waiting page shows the programme.
const FEW_SHOWINGS: usize = 8;
/// A programme that has not been scrolled asks for the seats left of this many showings.
const SHOWINGS_IN_VIEW: usize = 20;

/// The URLs that an opening's page requests by itself.
#[derive(Debug)]
pub(crate) struct PageUrls {
    pub(super) address: Address,
    /// The requests of a first visit up to the hall. Those of one step are concurrent.
    pub(super) load_steps: Vec<Vec<String>>,
    /// The files that the page loads once the visitor has a place.
    pub(super) seat_window: Vec<String>,
    pub(super) plan: String,
    pub(super) seats: String,
    pub(super) updates: String,
    /// The seats left on the programme's first screen, if the page shows a programme.
    pub(super) seats_left: Option<String>,
}

#[derive(Default, Deserialize)]
struct Programme {
    showings: Vec<Showing>,
}

#[derive(Deserialize)]
struct Showing {
    showing: String,
    title: String,
    plan: String,
}

impl PageUrls {
    pub(crate) async fn discover(address: &Address, opening: &OpeningId) -> Result<Self, RehearsalError> {
        let page = format!("/openings/{opening}");
        let linked = linked_files(&String::from_utf8_lossy(&get(address, &page).await?));
        let (mut parts, files): (Vec<_>, Vec<_>) =
            linked.into_iter().partition(|file| file.contains("/parts/"));
        let script_folder = files.iter().find_map(|file| file.strip_suffix(PAGE_SCRIPT));
        let script_folder = script_folder.ok_or_else(|| unavailable(&page, "it is not usher's page"))?;
        let language = if parts.is_empty() {
            vec![format!("{script_folder}{LANGUAGE_SCRIPT}")]
        } else {
            take_files_of(&[LANGUAGE_PART], &mut parts)
        };

        let api = format!("/v1/openings/{opening}");
        let programme = format!("{api}/showings");
        let Programme { showings } =
            serde_json::from_slice(&get(address, &programme).await?).unwrap_or_default();
        let first = showings.first().ok_or_else(|| unavailable(&programme, "it lists no showing"))?;
        let shows_programme =
            showings.len() > FEW_SHOWINGS || showings.iter().any(|other| other.title != first.title);
        let status = format!("{api}?compact=true");
        let programme_files =
            if showings.len() > 1 { take_files_of(&[PROGRAMME_PART], &mut parts) } else { Vec::new() };
        Ok(Self {
            address: address.clone(),
            seat_window: take_files_of(&[SEAT_WINDOW_PART, PROGRAMME_PART], &mut parts),
            plan: format!("{api}/plans/{}", first.plan),
            seats: format!("{programme}/{}/seats", first.showing),
            updates: format!("{api}/updates?compact=true&showing={}", first.showing),
            seats_left: shows_programme.then(|| seats_left_url(&programme, &showings)),
            load_steps: vec![vec![page], files, language, vec![status], vec![programme], programme_files],
        })
    }
}

fn seats_left_url(programme: &str, showings: &[Showing]) -> String {
    let shown: Vec<&str> = showings.iter().take(SHOWINGS_IN_VIEW).map(|each| each.showing.as_str()).collect();
    format!("{programme}?seats_left=true&only={}", shown.join(","))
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
