//! The schema of a new opening's policy. It is derived from the full policy's, so a new rule appears in both.

use usher_events::policy::Policy;
use utoipa::openapi::{RefOr, Schema};
use utoipa::{PartialSchema, ToSchema};

pub(super) struct PolicySettings;

impl PartialSchema for PolicySettings {
    /// Makes every rule optional. Defaults move into the descriptions, because generated clients would send them as if
    /// the caller had set them.
    fn schema() -> RefOr<Schema> {
        let RefOr::T(Schema::Object(mut policy)) = Policy::schema() else {
            unreachable!("a struct's schema is an object");
        };
        policy.required.clear();
        policy.description = Some(
            "An opening's policy. Omitted rules use their defaults. Without `plans`, the default of \
             `only_while_seats_last` is false."
                .to_owned(),
        );
        let defaults = serde_json::json!(Policy::api_default());
        for (name, rule) in &mut policy.properties {
            let (default, description) = match rule {
                RefOr::T(Schema::Object(rule)) => (&mut rule.default, rule.description.as_mut()),
                RefOr::T(Schema::Array(rule)) => (&mut rule.default, rule.description.as_mut()),
                RefOr::T(Schema::OneOf(rule)) => (&mut rule.default, rule.description.as_mut()),
                RefOr::Ref(rule) => (&mut rule.default, Some(&mut rule.description)),
                RefOr::T(_) => continue,
            };
            // The derived schema has the defaults of stored policies. They fill in the rules that are not serialised.
            let stored = default.take().unwrap_or_default();
            let default = defaults.get(name).unwrap_or(&stored);
            if let Some(description) = description {
                *description = format!("{description} Default: `{default}`.");
            }
        }
        policy.into()
    }
}

impl ToSchema for PolicySettings {
    fn schemas(schemas: &mut Vec<(String, RefOr<Schema>)>) {
        Policy::schemas(schemas);
    }
}
