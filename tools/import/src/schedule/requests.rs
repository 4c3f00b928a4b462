//! Plans the requests that apply an import or a copy to a published opening. The console and the command line only
//! send them.

use std::collections::{BTreeMap, BTreeSet};

use serde::Serialize;
use serde_json::{Map, Value, json};
use usher_events::prices::Prices;

use super::facts::Facts;
use super::marks::REMOVED;
use super::size::{ResultSize, SizeError};
use super::standard_changes::StandardChange;
use super::standards::Standards;
use super::{
    Change, Hall, Programme, ScheduleCheck, ScheduleLine, ScheduleOptions, ScheduledShowing, SoldShowings,
};

enum Stage {
    Plans,
    /// Blocks that are only inferred from an earlier release's log do not reach new showings until they are stated.
    InferredBlocks,
    Showings,
    /// These come last, so that refused showings change no price, and a second run still finds those to reprice.
    StandardPrices,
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
    /// Requests of one stage can be sent together, once all those of lower stages have succeeded. One
    /// request adds and changes all showings, or none. A `PATCH` needs an `Idempotency-Key`.
    pub stage: u8,
    pub method: RequestMethod,
    /// The path below `/v1/openings/{opening}`.
    #[schema(example = "/showings")]
    pub path: String,
    /// The JSON body. Omitted if `plan` is set.
    #[serde(skip_serializing_if = "Value::is_null")]
    #[schema(value_type = Object, required = false)]
    pub body: Value,
    /// If set, the request adds a hall: send the plan with this name as its body.
    #[serde(skip_serializing_if = "Option::is_none")]
    pub(super) plan: Option<String>,
}

impl PlannedRequest {
    fn patch(stage: Stage, path: &str, body: Value) -> Self {
        Self { stage: stage as u8, method: RequestMethod::Patch, path: path.to_owned(), body, plan: None }
    }

    fn state(stage: Stage, facts: Facts) -> Option<Self> {
        (!facts.is_empty()).then(|| Self::patch(stage, "/halls", facts.append_to(Map::new())))
    }

    /// States what a hall that joins a published opening brings along from another one.
    pub(super) fn state_inherited(facts: Facts) -> Option<Self> {
        Self::state(Stage::InferredBlocks, facts)
    }

    fn add_plan(plan: &str) -> Self {
        Self {
            stage: Stage::Plans as u8,
            method: RequestMethod::Put,
            path: format!("/plans/{plan}"),
            body: Value::Null,
            plan: Some(plan.to_owned()),
        }
    }

    /// Returns whether the showings have been changed by the time this request is sent.
    pub fn follows_showings(&self) -> bool {
        self.stage > Stage::Showings as u8
    }
}

/// The changes to a published opening.
#[derive(Default)]
pub(super) struct Batch<'a> {
    added: Vec<&'a ScheduledShowing>,
    /// The changed fields, by showing.
    changed: BTreeMap<String, Map<String, Value>>,
    /// The existing showings that stay on sale or return to it, each with whether it returns.
    listed: Vec<(&'a ScheduledShowing, bool)>,
    standard_prices: Facts,
}

impl<'a> Batch<'a> {
    pub(super) fn add(&mut self, showing: &'a ScheduledShowing) {
        self.added.push(showing);
    }

    pub(super) fn reprice(&mut self, showing: &ScheduledShowing) {
        let mut fields = Map::from_iter([("prices".to_owned(), json!(showing.prices))]);
        fields.extend(showing.price_basis.as_ref().map(|basis| ("price_basis".to_owned(), json!(basis))));
        self.change(showing, fields);
    }

    fn change(&mut self, showing: &ScheduledShowing, mut fields: Map<String, Value>) {
        fields.insert("showing".to_owned(), json!(showing.showing));
        self.changed.insert(showing.showing.clone(), fields);
    }

    pub(super) fn change_standard(&mut self, hall: &Hall, change: &StandardChange) {
        self.standard_prices.add_standard(hall, &hall.overrides(&change.after), change.from);
    }

    pub(super) fn into_requests(self, standards: &Standards<'_>) -> Vec<PlannedRequest> {
        let new_halls = self.added.iter().filter_map(|it| standards.of(it)).filter(|it| it.hall.is_new);
        let plans = BTreeSet::from_iter(new_halls.map(|it| it.hall.plan.as_str()));
        let blocks = PlannedRequest::state(Stage::InferredBlocks, self.inferred_blocks(standards));

        let add = Vec::from_iter(self.added.iter().map(|showing| {
            let mut body = new_showing_body(showing);
            if let Some(standard) = standards.of(showing)
                && showing.prices.is_empty()
                && !standard.overrides_on(showing.day()).is_empty()
            {
                body.insert("prices".to_owned(), json!(plan_prices_as_own(&standard.hall.prices)));
            }
            body
        }));
        let change = Vec::from_iter(self.changed.into_values());
        let showings = (!add.is_empty() || !change.is_empty()).then(|| {
            PlannedRequest::patch(Stage::Showings, "/showings", json!({"add": add, "change": change}))
        });

        let prices = PlannedRequest::state(Stage::StandardPrices, self.standard_prices);
        plans.into_iter().map(PlannedRequest::add_plan).chain(blocks).chain(showings).chain(prices).collect()
    }

    /// States the inferred blocks that a new showing would lack, or that a listed one has missed.
    fn inferred_blocks(&self, standards: &Standards<'_>) -> Facts {
        let returning = self.listed.iter().filter(|(_, returns)| *returns).map(|(showing, _)| *showing);
        let new = BTreeSet::from_iter(self.added.iter().copied().chain(returning).map(|it| &it.showing));
        let all = self.added.iter().copied().chain(self.listed.iter().map(|(showing, _)| *showing));

        let mut facts = Facts::default();
        for (standard, showings) in standards.group(all) {
            let has_new = showings.iter().any(|it| new.contains(&it.showing));
            let ids = BTreeSet::from_iter(showings.iter().map(|it| &it.showing));
            for block in standard.hall.blocks().filter(|block| block.is_inferred) {
                if has_new || block.missing_in.iter().any(|id| ids.contains(id)) {
                    facts.add_block(standard.hall, block);
                }
            }
        }
        facts
    }
}

/// Returns overrides that change nothing. A new showing needs them to get its plan's prices, because the writer gives one
/// without prices its hall's standard.
pub(super) fn plan_prices_as_own(plan: &Prices) -> Prices {
    if plan.category_prices.is_empty() {
        return plan.clone();
    }
    Prices { category_prices: plan.category_prices.clone(), ..Prices::default() }
}

pub(super) fn new_showing_body(showing: &ScheduledShowing) -> Map<String, Value> {
    let mut body = json!(showing).as_object_mut().map(std::mem::take).unwrap_or_default();
    body.retain(|field, _| !["band", "cancelled", "sale_ended"].contains(&field.as_str()));
    body
}

pub(super) fn patch_body(line: &ScheduleLine) -> Map<String, Value> {
    let mut values = new_showing_body(&line.showing);
    // Serialisation omits empty fields, but a `PATCH` clears a field only if it is sent.
    let empty = |field| match field {
        "titles" | "prices" => json!({}),
        "cancelled" => Value::Bool(false),
        _ => Value::Null,
    };
    // An omitted end would move with the start.
    let end = (line.fields.contains(&"starts_at") && !line.fields.contains(&"ends_at")).then_some(&"ends_at");
    // The writer refuses a new title without the details.
    let film = ["film_code", "age_rating", "distributor"]
        .iter()
        .filter(|it| line.fields.contains(&"title") && !line.fields.contains(it));
    // Without a basis, the writer would take new prices for the showing's own.
    let basis =
        (line.change == Change::Changed && line.showing.price_basis.is_some()).then_some(&"price_basis");

    let fields = BTreeSet::from_iter(
        line.fields.iter().chain(basis).chain(line.has_new_mark.then_some(&"import_mark")),
    );
    fields
        .into_iter()
        .chain(film)
        .chain(end.filter(|_| line.showing.ends_at.is_some()))
        .map(|&field| (field.to_owned(), values.remove(field).unwrap_or_else(|| empty(field))))
        .collect()
}

/// The sales in `programme` come from a view, which may lag. Wherever the import relies on a showing being unsold, the
/// request therefore makes the writer check that.
pub(super) fn for_import(
    check: &ScheduleCheck,
    programme: &Programme,
    standards: &Standards<'_>,
    options: &ScheduleOptions,
) -> Result<Vec<PlannedRequest>, SizeError> {
    let if_unsold = || ("only_if_unsold".to_owned(), Value::Bool(true));
    let mut batch = Batch::default();
    for showing in &check.removed {
        let mut fields = Map::from_iter([("cancelled".to_owned(), Value::Bool(true)), if_unsold()]);
        if showing.mark_text(standards.of(showing).map(|it| it.hall)).is_some() {
            fields.insert("import_mark".to_owned(), REMOVED.into());
        }
        batch.change(showing, fields);
    }

    for line in check.showings.iter().filter(|line| line.is_imported() || line.needs_patch()) {
        if line.change == Change::New {
            batch.add(&line.showing);
            continue;
        }

        batch.listed.push((&line.showing, line.fields.contains(&"cancelled")));
        if line.needs_patch() {
            let affects_buyers =
                line.fields.iter().any(|field| ["title", "starts_at", "plan"].contains(field));
            let is_accepted = programme.sold_seats(&line.showing) > 0
                || options.sold_showings == Some(SoldShowings::Change)
                || options.change_showings.contains(&line.showing.showing);

            let mut fields = patch_body(line);
            fields.extend((affects_buyers && !is_accepted).then(if_unsold));
            batch.change(&line.showing, fields);
        }
    }

    for change in &check.standard_changes {
        if let Some(standard) = standards.at(&change.plan, change.venue.as_ref()) {
            batch.change_standard(standard.hall, change);
        }
    }

    let requests = batch.into_requests(standards);
    ResultSize::default().add(&requests)?;
    Ok(requests)
}
