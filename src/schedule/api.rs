//! The requests that `usher schedule` sends to a server.

use std::collections::{BTreeMap, BTreeSet};
use std::time::{Duration, Instant};

use axum::http::{Method, Request, StatusCode, header};
use futures::{StreamExt, TryStreamExt, stream};
use secrecy::{ExposeSecret, SecretString};
use serde::Deserialize;
use serde::de::DeserializeOwned;
use serde_json::{Value, json};
use usher_events::ids::OpeningId;
use usher_events::plan::Plan;
use usher_events::time::{Timestamp, rfc3339};
use usher_halls::StatedHall;
use usher_import::schedule::blocks::BlockChoice;
use usher_import::schedule::next_opening::EarlierOpening;
use usher_import::schedule::other_openings::OtherOpening;
use usher_import::schedule::requests::{PlannedRequest, RequestMethod};
use usher_import::schedule::{KnownFilm, OpeningContent, ScheduledShowing};
use usher_outbound::backoff::Backoff;
use usher_outbound::fetch::Fetcher;
use usher_text::user_text::{escape_line, isolate};
use uuid::Uuid;

use super::CommandError;
use super::parts::Parts;

const MAX_RESPONSE_BYTES: usize = 128 * 1024 * 1024;
const REQUEST_TIMEOUT: Duration = Duration::from_secs(60);
pub(super) const MAX_CONCURRENT_REQUESTS: usize = 8;
const OPENINGS_PER_PAGE: &str = "100";
/// The problems with which a writer says that it could not check the other openings' halls, and has changed nothing.
const UNCHECKED_HALLS: [&str; 2] = ["halls-unchecked", "older-instances"];
/// Long enough for another instance to take over a partition.
const MAX_RETRY_TIME: Duration = Duration::from_secs(60);
const RETRY_BACKOFF: Backoff = Backoff::new(Duration::from_millis(100), Duration::from_secs(5));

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
pub(super) struct ListedOpening {
    pub(super) opening: OpeningId,
    #[serde(with = "rfc3339")]
    pub(super) opens_at: Timestamp,
}

#[derive(Deserialize)]
pub(super) struct ListedVenue {
    pub(super) venue: String,
    pub(super) venue_name: Option<String>,
    pub(super) region: Option<String>,
}

#[derive(Clone, Deserialize)]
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
        let idempotency_key = Uuid::new_v4();
        let deadline = Instant::now() + MAX_RETRY_TIME;

        let mut failures = 0;
        loop {
            let request = self.request(&method, &url, body, idempotency_key)?;
            let sent = self.fetcher.send(request, MAX_RESPONSE_BYTES, REQUEST_TIMEOUT).await;
            let (status, response) = sent.map_err(|error| CommandError::Fetch(url.clone(), error))?;
            if status.is_success() {
                return Ok(serde_json::from_slice(&response)?);
            }

            let problem: Value = serde_json::from_slice(&response).unwrap_or_default();
            if !UNCHECKED_HALLS.iter().any(|kind| is_problem(&problem, kind)) || Instant::now() >= deadline {
                return Err(refusal(url, status, &problem));
            }
            tokio::time::sleep(RETRY_BACKOFF.delay(failures)).await;
            failures += 1;
        }
    }

    fn request<B: From<String>>(
        &self,
        method: &Method,
        url: &str,
        body: Option<&Value>,
        idempotency_key: Uuid,
    ) -> Result<Request<B>, axum::http::Error> {
        let authorization = format!("Bearer {}", self.key.expose_secret());
        let mut request =
            Request::builder().method(method).uri(url).header(header::AUTHORIZATION, authorization);
        if body.is_some() {
            request = request
                .header(header::CONTENT_TYPE, "application/json")
                .header("idempotency-key", idempotency_key.to_string());
        }
        request.body(body.map(Value::to_string).unwrap_or_default().into())
    }

    pub(super) async fn read(&self, opening: &OpeningId, path: &str) -> Result<Value, CommandError> {
        self.send(Method::GET, &format!("/openings/{opening}{path}"), None).await
    }

    /// Returns the rules with which the console starts an opening.
    pub(super) async fn default_policy(&self) -> Result<Value, CommandError> {
        Ok(self.send(Method::GET, "/default-policy", None).await?["policy"].take())
    }

    /// Reads all pages of a public list. Those are cached, and would miss what the same script has just published. Staff
    /// get the venues without that delay, so their `as_of` says how new the list must be.
    async fn list<T: DeserializeOwned>(
        &self,
        name: &str,
        filters: &[(&str, &str)],
    ) -> Result<Vec<T>, CommandError> {
        let as_of = String::deserialize(&self.send(Method::GET, "/venues", None).await?["as_of"])?;

        let mut items = Vec::new();
        let mut cursor = None;
        loop {
            let position =
                [("after", as_of.as_str())].into_iter().chain(cursor.as_deref().map(|it| ("cursor", it)));
            let path = format!("/{name}?{}", query_string(filters.iter().copied().chain(position)));
            let page = self.send(Method::GET, &path, None).await?;
            items.extend(Vec::deserialize(&page[name])?);

            cursor = Option::<String>::deserialize(&page["next"])?;
            if cursor.is_none() {
                return Ok(items);
            }
        }
    }

    /// Lists the openings that `filter` selects, without rehearsals.
    pub(super) async fn openings(&self, filter: (&str, &str)) -> Result<Vec<ListedOpening>, CommandError> {
        self.list("openings", &[filter, ("compact", "true"), ("limit", OPENINGS_PER_PAGE)]).await
    }

    /// Returns the ids of all openings but rehearsals and those that have been over for a week.
    pub(super) async fn current_openings(&self) -> Result<Vec<OpeningId>, CommandError> {
        Ok(self.openings(("current", "true")).await?.into_iter().map(|it| it.opening).collect())
    }

    pub(super) async fn films(&self) -> Result<Vec<KnownFilm>, CommandError> {
        self.list("films", &[]).await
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

    /// Reads what the next opening needs of the listed halls.
    pub(super) async fn earlier_opening(
        &self,
        id: &OpeningId,
        HallList { halls: stated, as_of }: HallList,
        blocked_seats: BlockChoice,
    ) -> Result<EarlierOpening, CommandError> {
        let mut content = self.showings(id, &as_of).await?;
        content.plans = self.plans(id, stated.iter().map(|hall| hall.plan.clone()).collect()).await?;
        Ok(EarlierOpening { id: id.to_string(), content, stated, blocked_seats })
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
    /// because the writer refuses an overlap in any case.
    pub(super) async fn other_openings(
        &self,
        own: Option<&OpeningId>,
        venues: BTreeSet<Option<String>>,
        warnings: &mut Vec<String>,
    ) -> Vec<OtherOpening> {
        let mut openings = self.openings_at_venues(venues).await.unwrap_or_else(|error| {
            warnings.push(format!("could not check for overlaps with other openings: {error}"));
            Vec::new()
        });
        openings.retain(|other| Some(&other.opening) != own);
        openings
    }

    pub(super) async fn openings_at_venues(
        &self,
        mut venues: BTreeSet<Option<String>>,
    ) -> Result<Vec<OtherOpening>, CommandError> {
        // Showings without a venue are listed only with all others.
        if venues.contains(&None) {
            venues.retain(Option::is_none);
        }

        let reads = Vec::from_iter(venues.iter().map(|venue| self.openings_at(venue.as_deref())));
        stream::iter(reads).buffered(MAX_CONCURRENT_REQUESTS).try_concat().await
    }

    async fn openings_at(&self, venue: Option<&str>) -> Result<Vec<OtherOpening>, CommandError> {
        self.timetable(venue.map(|it| ("venue", it))).await
    }

    /// Returns the current openings with their showings at `venue`, including the past ones.
    pub(super) async fn all_showings_at(&self, venue: &str) -> Result<Vec<OtherOpening>, CommandError> {
        self.timetable([("venue", venue), ("from", "2000-01-01T00:00:00Z")]).await
    }

    async fn timetable<'a>(
        &self,
        filters: impl IntoIterator<Item = (&'a str, &'a str)>,
    ) -> Result<Vec<OtherOpening>, CommandError> {
        let timetable = self.send(Method::GET, &format!("/showings?{}", query_string(filters)), None).await?;
        Ok(Timetable::deserialize(timetable)?.openings)
    }

    /// Returns the current venues. A server that cannot list them cannot list their showings either, which
    /// [`Self::other_openings`] reports.
    pub(super) async fn venues(&self) -> Vec<ListedVenue> {
        let listing = self.send(Method::GET, "/venues", None).await.unwrap_or_default();
        Vec::deserialize(&listing["venues"]).unwrap_or_default()
    }

    /// Sends the requests in order, and stops at the first failure.
    pub(super) async fn apply(
        &self,
        opening: &OpeningId,
        requests: &[PlannedRequest],
    ) -> Result<(), CommandError> {
        let mut responses = Vec::<Value>::new();
        for stage in requests.chunk_by(|one, next| one.stage == next.stage) {
            let sending = Vec::from_iter(stage.iter().map(|request| self.send_planned(opening, request)));
            responses = stream::iter(sending).buffered(MAX_CONCURRENT_REQUESTS).try_collect().await?;
        }

        self.wait_for_views(opening, responses.last()).await
    }

    /// Publishes in one request if the server takes it. Only the server knows the limit, because Kafka's may be lower.
    pub(super) async fn publish(&self, opening: &OpeningId, draft: &Value) -> Result<(), CommandError> {
        let path = format!("/openings/{opening}");
        let response = match self.send(Method::PUT, &path, Some(draft)).await {
            Err(error @ CommandError::Refused(_, StatusCode::PAYLOAD_TOO_LARGE, _)) => {
                self.publish_in_parts(&path, &Parts::of(draft.clone()).ok_or(error)?).await?
            }
            result => result?,
        };
        self.wait_for_views(opening, Some(&response)).await
    }

    /// Returns the last response. After an interruption, the next run imports the rest into the published opening.
    async fn publish_in_parts(&self, path: &str, parts: &Parts) -> Result<Value, CommandError> {
        self.send(Method::PUT, path, Some(&parts.opening)).await?;

        let sending = Vec::from_iter(parts.plans.iter().map(|(name, plan)| async move {
            self.send(Method::PUT, &format!("{path}/plans/{name}"), Some(plan)).await.map(drop)
        }));
        stream::iter(sending).buffered(MAX_CONCURRENT_REQUESTS).try_collect::<()>().await?;

        if let Some(facts) = &parts.halls {
            self.send(Method::PATCH, &format!("{path}/halls"), Some(facts)).await?;
        }
        self.send(Method::PATCH, &format!("{path}/showings"), Some(&parts.showings)).await
    }

    /// Waits, so that an immediately following import finds the change that gave this `response`.
    async fn wait_for_views(
        &self,
        opening: &OpeningId,
        response: Option<&Value>,
    ) -> Result<(), CommandError> {
        if let Some(as_of) = response.and_then(|response| response["as_of"].as_str()) {
            for list in ["halls", "showings"] {
                self.read(opening, &format!("/{list}?after={as_of}")).await?;
            }
        }
        Ok(())
    }

    async fn send_planned(
        &self,
        opening: &OpeningId,
        request: &PlannedRequest,
    ) -> Result<Value, CommandError> {
        let method = match request.method {
            RequestMethod::Put => Method::PUT,
            RequestMethod::Patch => Method::PATCH,
        };
        let path = format!("/openings/{opening}{}", request.path);

        self.send(method, &path, Some(&request.body)).await.map_err(|error| {
            if error.is_refusal() && !request.follows_showings() {
                CommandError::NotApplied(error.into())
            } else {
                CommandError::Interrupted(error.into())
            }
        })
    }
}

fn query_string<'a>(pairs: impl IntoIterator<Item = (&'a str, &'a str)>) -> String {
    form_urlencoded::Serializer::new(String::new()).extend_pairs(pairs).finish()
}

fn is_problem(problem: &Value, kind: &str) -> bool {
    problem["type"].as_str().is_some_and(|it| it.ends_with(kind))
}

fn refusal(url: String, status: StatusCode, problem: &Value) -> CommandError {
    let cause = escape_line(problem["detail"].as_str().or(problem["title"].as_str()).unwrap_or_default());
    if is_problem(problem, "hall-in-use") {
        let overlaps = problem["overlaps"].as_array().into_iter().flatten();
        CommandError::HallInUse(
            overlaps.map(|it| format!("\n  {}", escape_line(describe_overlap(it)))).collect(),
        )
    } else if is_problem(problem, "seats-taken") {
        CommandError::JustSold(format!("{url}: {cause}"))
    } else {
        CommandError::Refused(url, status, cause)
    }
}

/// A key that may not see the other showing learns only its hall and time.
fn describe_overlap(overlap: &Value) -> String {
    let text = |pointer: &str| overlap.pointer(pointer).and_then(Value::as_str);
    let field = |pointer| text(pointer).unwrap_or_default();
    let other = text("/other/showing").map_or_else(
        || "another showing".to_owned(),
        |id| format!("{} (`{id}` of `{}`)", isolate(field("/other/title")), field("/other/opening")),
    );
    let place = [text("/venue_name").or(text("/venue")), text("/hall_name").or(text("/hall"))];

    format!(
        "`{}` overlaps {other}, which is in {} from {} to {}",
        field("/showing"),
        Vec::from_iter(place.into_iter().flatten().map(isolate)).join(" · "),
        field("/starts_at"),
        field("/ends_at"),
    )
}
