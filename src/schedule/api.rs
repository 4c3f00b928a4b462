//! The requests that `usher schedule` sends to a server.

use std::collections::{BTreeMap, BTreeSet};
use std::time::Duration;

use axum::http::{Method, Request, header};
use futures::{StreamExt, TryStreamExt, stream};
use secrecy::{ExposeSecret, SecretString};
use serde::Deserialize;
use serde_json::{Value, json};
use usher_events::ids::OpeningId;
use usher_events::plan::Plan;
use usher_halls::{StatedHall, name_key};
use usher_import::schedule::other_openings::OtherOpening;
use usher_import::schedule::requests::{PlannedRequest, RequestMethod, RequestPurpose};
use usher_import::schedule::{OpeningContent, ScheduledShowing};
use usher_outbound::fetch::Fetcher;
use uuid::Uuid;

use super::CommandError;

const MAX_RESPONSE_BYTES: usize = 128 * 1024 * 1024;
const REQUEST_TIMEOUT: Duration = Duration::from_secs(60);
pub(super) const MAX_CONCURRENT_REQUESTS: usize = 8;
const OPENINGS_PER_PAGE: usize = 100;

#[derive(Deserialize)]
struct Showings<T> {
    showings: Vec<T>,
}

#[derive(Deserialize)]
struct ShowingSales {
    showing: String,
    bookings: u64,
    booked: u64,
    held: u64,
}

#[derive(Deserialize)]
struct Timetable {
    openings: Vec<OtherOpening>,
}

#[derive(Deserialize)]
struct OpeningsPage {
    openings: Vec<ListedOpening>,
    next: Option<String>,
}

#[derive(Deserialize)]
struct ListedOpening {
    opening: OpeningId,
}

#[derive(Deserialize)]
struct ListedVenue {
    venue: String,
    region: Option<String>,
}

#[derive(Deserialize)]
pub(super) struct HallList {
    pub(super) halls: Vec<StatedHall>,
    pub(super) as_of: String,
}

pub(super) struct PublishedOpening {
    pub(super) content: OpeningContent,
    /// The number of bookings of each showing.
    pub(super) bookings: BTreeMap<String, u64>,
    pub(super) stated: Vec<StatedHall>,
}

#[derive(Default)]
struct Outcome {
    as_of: Option<String>,
    warnings: Vec<String>,
}

pub(super) struct Api {
    fetcher: Fetcher,
    url: String,
    key: SecretString,
}

impl Api {
    pub(super) fn new(url: &str, key: SecretString) -> Result<Self, CommandError> {
        if key.expose_secret().is_empty() {
            return Err(CommandError::NoKey);
        }
        Ok(Self { fetcher: Fetcher::new()?, url: format!("{}/v1", url.trim_end_matches('/')), key })
    }

    async fn send(&self, method: Method, path: &str, body: Option<&Value>) -> Result<Value, CommandError> {
        let url = format!("{}{path}", self.url);
        let authorization = format!("Bearer {}", self.key.expose_secret());
        let mut request =
            Request::builder().method(method).uri(&url).header(header::AUTHORIZATION, authorization);
        if body.is_some() {
            request = request
                .header(header::CONTENT_TYPE, "application/json")
                .header("idempotency-key", Uuid::new_v4().to_string());
        }
        let request = request.body(body.map(Value::to_string).unwrap_or_default().into())?;

        match self.fetcher.send(request, MAX_RESPONSE_BYTES, REQUEST_TIMEOUT).await {
            Ok((status, body)) if status.is_success() => Ok(serde_json::from_slice(&body)?),
            Ok((status, body)) => {
                let problem: Value = serde_json::from_slice(&body).unwrap_or_default();
                let cause = problem["detail"].as_str().or(problem["title"].as_str()).unwrap_or_default();
                Err(if problem["type"].as_str().is_some_and(|kind| kind.ends_with("seats-taken")) {
                    let seats = problem["seats"].as_array().into_iter().flatten();
                    CommandError::JustSold(url, seats.map(|it| it["seat"].clone()).collect())
                } else {
                    CommandError::Refused(url, status, cause.to_owned())
                })
            }
            Err(error) => Err(CommandError::Fetch(url, error)),
        }
    }

    pub(super) async fn read(&self, opening: &OpeningId, path: &str) -> Result<Value, CommandError> {
        self.send(Method::GET, &format!("/openings/{opening}{path}"), None).await
    }

    /// Returns the rules with which the console starts an opening.
    pub(super) async fn default_policy(&self) -> Result<Value, CommandError> {
        Ok(self.send(Method::GET, "/default-policy", None).await?["policy"].take())
    }

    /// Returns the ids of all openings but rehearsals and those that have been over for a week.
    pub(super) async fn current_openings(&self) -> Result<Vec<OpeningId>, CommandError> {
        // The public list of openings is cached, and would miss one that the same script has just published. Staff get
        // the venues without that delay, so their `as_of` says how new the list must be.
        let venues = self.send(Method::GET, "/venues", None).await?;
        let as_of = String::deserialize(&venues["as_of"])?;

        let mut ids = Vec::new();
        let mut cursor = String::new();
        loop {
            let path = format!(
                "/openings?current=true&compact=true&limit={OPENINGS_PER_PAGE}&after={as_of}{cursor}"
            );
            let page = OpeningsPage::deserialize(self.send(Method::GET, &path, None).await?)?;
            ids.extend(page.openings.into_iter().map(|it| it.opening));

            let Some(next) = page.next else { return Ok(ids) };
            cursor = format!("&cursor={next}");
        }
    }

    /// Returns an opening's showings, without their plans. The list is public and cached, and working from an old one
    /// would undo what staff have just changed. So `as_of` comes from the uncached [`HallList`].
    pub(super) async fn showings(
        &self,
        opening: &OpeningId,
        as_of: &str,
    ) -> Result<OpeningContent, CommandError> {
        let listing: Showings<ScheduledShowing> =
            serde_json::from_value(self.read(opening, &format!("/showings?after={as_of}")).await?)?;
        Ok(OpeningContent { showings: listing.showings, ..OpeningContent::default() })
    }

    pub(super) async fn halls(&self, opening: &OpeningId) -> Result<HallList, CommandError> {
        Ok(HallList::deserialize(self.read(opening, "/halls").await?)?)
    }

    pub(super) async fn plans(
        &self,
        opening: &OpeningId,
        names: BTreeSet<String>,
    ) -> Result<BTreeMap<String, Plan>, CommandError> {
        let mut plans = BTreeMap::new();
        for name in names {
            let plan = self.read(opening, &format!("/plans/{name}")).await?;
            let plan = json!({"seating": plan["seating"], "details": plan["details"]});
            plans.insert(name, serde_json::from_value(plan)?);
        }
        Ok(plans)
    }

    pub(super) async fn opening(&self, opening: &OpeningId) -> Result<PublishedOpening, CommandError> {
        let HallList { halls: stated, as_of } = self.halls(opening).await?;
        let mut content = self.showings(opening, &as_of).await?;

        let mut plans = content.plans_in_use();
        plans.extend(stated.iter().map(|hall| hall.plan.clone()));
        content.plans = self.plans(opening, plans).await?;

        let sales: Showings<ShowingSales> = serde_json::from_value(self.read(opening, "/sales").await?)?;
        let bookings = sales.showings.iter().map(|it| (it.showing.clone(), it.bookings)).collect();
        let sold = sales.showings.into_iter().map(|it| (it.showing, it.booked + it.held));
        content.sold = sold.filter(|(_, seats)| *seats > 0).collect();
        Ok(PublishedOpening { content, bookings, stated })
    }

    /// Returns the upcoming showings at `venues` in the openings other than `own`. A failure only adds to `warnings`,
    /// because the import itself does not need them.
    pub(super) async fn other_openings(
        &self,
        own: Option<&OpeningId>,
        venues: BTreeSet<Option<&str>>,
        warnings: &mut Vec<String>,
    ) -> Vec<OtherOpening> {
        let mut openings = self.openings_at_venues(venues).await.unwrap_or_else(|error| {
            warnings.push(format!("could not check whether other openings sell the same seats: {error}"));
            Vec::new()
        });
        openings.retain(|other| Some(&other.opening) != own);
        openings
    }

    pub(super) async fn openings_at_venues(
        &self,
        mut venues: BTreeSet<Option<&str>>,
    ) -> Result<Vec<OtherOpening>, CommandError> {
        // A showing without a venue may be at any.
        if venues.contains(&None) {
            venues.retain(Option::is_none);
        }

        let reads = Vec::from_iter(venues.into_iter().map(|venue| self.openings_at(venue)));
        stream::iter(reads).buffered(MAX_CONCURRENT_REQUESTS).try_concat().await
    }

    async fn openings_at(&self, venue: Option<&str>) -> Result<Vec<OtherOpening>, CommandError> {
        let query = form_urlencoded::Serializer::new(String::new())
            .extend_pairs(venue.map(|it| ("venue", it)))
            .finish();
        let timetable = self.send(Method::GET, &format!("/showings?{query}"), None).await?;
        Ok(Timetable::deserialize(timetable)?.openings)
    }

    /// Returns the regions of the current venues, by normalised name.
    pub(super) async fn regions(&self) -> Result<BTreeMap<String, String>, CommandError> {
        let venues =
            Vec::<ListedVenue>::deserialize(&self.send(Method::GET, "/venues", None).await?["venues"])?;
        Ok(venues.into_iter().filter_map(|it| Some((name_key(&it.venue), it.region?))).collect())
    }

    /// Sends the requests stage by stage, and stops at the first failure. Returns warnings.
    pub(super) async fn apply(
        &self,
        opening: &OpeningId,
        requests: &[PlannedRequest],
    ) -> Result<Vec<String>, CommandError> {
        let mut warnings = Vec::new();
        for stage in requests.chunk_by(|one, next| one.stage == next.stage) {
            let sending = Vec::from_iter(stage.iter().map(|request| self.send_planned(opening, request)));
            let outcomes: Vec<Outcome> =
                stream::iter(sending).buffered(MAX_CONCURRENT_REQUESTS).try_collect().await?;
            // Wait for the view, so that an immediately following import finds these showings. All `as_of` tokens are
            // from one partition and differ only in the trailing offset, so the latest one sorts last by length and
            // then by text.
            let tokens = outcomes.iter().filter_map(|outcome| outcome.as_of.as_deref());
            if let Some(as_of) = tokens.max_by_key(|token| (token.len(), *token)) {
                self.read(opening, &format!("/showings?after={as_of}")).await?;
            }
            warnings.extend(outcomes.into_iter().flat_map(|outcome| outcome.warnings));
        }
        Ok(warnings)
    }

    async fn send_planned(
        &self,
        opening: &OpeningId,
        request: &PlannedRequest,
    ) -> Result<Outcome, CommandError> {
        let method = match request.method {
            RequestMethod::Put => Method::PUT,
            RequestMethod::Patch => Method::PATCH,
        };
        let path = format!("/openings/{opening}{}", request.path);

        let mut body = request.body.clone();
        let mut outcome = Outcome::default();
        loop {
            match (self.send(method.clone(), &path, Some(&body)).await, request.purpose) {
                (Ok(response), _) => outcome.as_of = response["as_of"].as_str().map(str::to_owned),
                (Err(error), Some(RequestPurpose::Record)) => outcome.warnings.push(format!(
                    "a hall's standard prices were not recorded: {error}\n  give the price table with the next import"
                )),
                (Err(CommandError::JustSold(_, taken)), Some(RequestPurpose::Seats)) => {
                    outcome.warnings.push(format!(
                        "{path}: held or booked, and so not blocked: {}\n  move the bookings to other seats",
                        json!(taken)
                    ));
                    let seats = body["block"].as_array().cloned().unwrap_or_default();
                    let rest = Vec::from_iter(seats.iter().filter(|seat| !taken.contains(seat)));
                    if (1..seats.len()).contains(&rest.len()) {
                        body["block"] = json!(rest);
                        continue;
                    }
                }
                (Err(error), _) => return Err(error),
            }
            return Ok(outcome);
        }
    }
}
