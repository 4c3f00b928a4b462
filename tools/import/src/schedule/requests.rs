//! Plans the requests that apply an import or a copy to a published opening. The console and the command line only
//! send them.

use std::collections::BTreeSet;

use serde::Serialize;
use serde_json::{Map, Value, json};
use usher_halls::HallRecord;

use super::{
    Change, Programme, ScheduleCheck, ScheduleLine, ScheduleOptions, ScheduledShowing, SoldShowings,
};

/// Existing showings are cancelled and changed before new ones are added, so that a new showing never overlaps one that
/// has yet to move, or that turns out to be sold.
enum Stage {
    Cancel,
    Change,
    AddPlans,
    AddShowings,
    Seats,
    Record,
}

/// A request that needs care. If one for `seats` gets `seats-taken`, send it again without those seats. If a `record`
/// fails, the showings are saved, but the hall's standard prices are not.
#[derive(Debug, Clone, Copy, PartialEq, Eq, Serialize, utoipa::ToSchema)]
#[serde(rename_all = "lowercase")]
#[schema(as = ScheduleRequestPurpose)]
pub enum RequestPurpose {
    Seats,
    Record,
}

/// A request's HTTP method.
#[derive(Debug, Clone, Copy, PartialEq, Eq, Serialize, utoipa::ToSchema)]
#[serde(rename_all = "UPPERCASE")]
#[schema(as = ScheduleRequestMethod)]
pub enum RequestMethod {
    Put,
    Patch,
}

/// A request to send unchanged.
#[derive(Debug, Serialize, utoipa::ToSchema)]
#[schema(as = ScheduleRequest)]
pub struct PlannedRequest {
    /// Requests of one stage can be sent together, once all those of lower stages have succeeded.
    pub stage: u8,
    pub method: RequestMethod,
    /// The path below `/v1/openings/{opening}`.
    #[schema(example = "/showings/hall-1-0302-1900")]
    pub path: String,
    /// The JSON body. Omitted if `plan` is set.
    #[serde(skip_serializing_if = "Value::is_null")]
    #[schema(value_type = Object, required = false)]
    pub body: Value,
    /// If set, the request adds a hall: send the plan with this name as its body.
    #[serde(skip_serializing_if = "Option::is_none")]
    pub(super) plan: Option<String>,
    #[serde(skip_serializing_if = "Option::is_none")]
    pub purpose: Option<RequestPurpose>,
}

fn showing_request(
    stage: Stage,
    method: RequestMethod,
    showing: &ScheduledShowing,
    body: Value,
) -> PlannedRequest {
    PlannedRequest {
        stage: stage as u8,
        method,
        path: format!("/showings/{}", showing.showing),
        body,
        plan: None,
        purpose: None,
    }
}

pub(super) fn prices_request(showing: &ScheduledShowing) -> PlannedRequest {
    showing_request(Stage::Change, RequestMethod::Patch, showing, json!({"prices": showing.prices}))
}

pub(super) fn seats_request(showing: &ScheduledShowing, body: Value) -> PlannedRequest {
    let request = showing_request(Stage::Seats, RequestMethod::Patch, showing, body);
    PlannedRequest { path: request.path + "/seats", purpose: Some(RequestPurpose::Seats), ..request }
}

pub(super) fn record_request(record: HallRecord) -> PlannedRequest {
    PlannedRequest {
        stage: Stage::Record as u8,
        method: RequestMethod::Put,
        path: format!("/plans/{}", record.plan_name()),
        body: record.encode(),
        plan: None,
        purpose: Some(RequestPurpose::Record),
    }
}

pub(super) fn put_body(showing: &ScheduledShowing) -> Map<String, Value> {
    let mut body = json!(showing).as_object_mut().map(std::mem::take).unwrap_or_default();
    body.retain(|field, _| !["showing", "band", "cancelled"].contains(&field.as_str()));
    body
}

pub(super) fn patch_body(line: &ScheduleLine) -> Map<String, Value> {
    let mut values = put_body(&line.showing);
    // Serialisation omits empty fields, but a `PATCH` clears a field only if it is sent.
    let empty = |field| match field {
        "titles" | "prices" => json!({}),
        "cancelled" => Value::Bool(false),
        _ => Value::Null,
    };
    line.fields
        .iter()
        .map(|&field| (field.to_owned(), values.remove(field).unwrap_or_else(|| empty(field))))
        .collect()
}

pub(super) fn for_new_showings(showings: &[&ScheduledShowing], programme: &Programme) -> Vec<PlannedRequest> {
    let used = BTreeSet::from_iter(showings.iter().map(|showing| &showing.plan));
    let new = BTreeSet::from_iter(programme.halls.iter().filter(|hall| hall.is_new).map(|hall| &hall.plan));
    let plans = used.intersection(&new).map(|&plan| PlannedRequest {
        stage: Stage::AddPlans as u8,
        method: RequestMethod::Put,
        path: format!("/plans/{plan}"),
        body: Value::Null,
        plan: Some(plan.clone()),
        purpose: None,
    });
    let added = showings
        .iter()
        .map(|it| showing_request(Stage::AddShowings, RequestMethod::Put, it, put_body(it).into()));
    plans.chain(added).collect()
}

/// The sales in `programme` come from a view, which may lag. Wherever the import relies on a showing being unsold, the
/// request therefore makes the writer check that.
pub(super) fn for_import(
    check: &ScheduleCheck,
    programme: &Programme,
    options: &ScheduleOptions,
) -> Vec<PlannedRequest> {
    let lines = |change| check.showings.iter().filter(move |line| line.change == change);
    let cancelled = check.removed.iter().map(|showing| {
        let body = json!({"cancelled": true, "only_if_unsold": true});
        showing_request(Stage::Cancel, RequestMethod::Patch, showing, body)
    });

    let changed = lines(Change::Changed).map(|line| {
        let mut body = Value::from(patch_body(line));
        let affects_buyers = line.fields.iter().any(|field| ["title", "starts_at"].contains(field));
        let is_accepted = programme.sold_seats(&line.showing) > 0
            || options.sold_showings == Some(SoldShowings::Change)
            || options.change_showings.contains(&line.showing.showing);
        if affects_buyers && !is_accepted {
            body["only_if_unsold"] = true.into();
        }
        showing_request(Stage::Change, RequestMethod::Patch, &line.showing, body)
    });

    let added = Vec::from_iter(lines(Change::New).map(|line| &line.showing));
    cancelled.chain(changed).chain(for_new_showings(&added, programme)).collect()
}
