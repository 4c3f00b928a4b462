//! Staff routes that concern the deployment rather than an opening's commands or views. Every role serves all
//! of them, so that a load balancer can route them by method.

mod check_queue;
mod default_policy;
mod extracts;
mod keys;
mod plan_checks;
mod rehearsals;
mod sales_pause;
mod schedule_checks;
mod vitals;

use std::sync::Arc;

use axum::Router;
use axum::extract::{FromRequest, Request};
use serde::Deserialize;
use serde::de::DeserializeOwned;
use tokio_util::sync::CancellationToken;
use usher_command::http::JoinRateLimits;
use usher_command::http::gate::Gate;
use usher_config::Config;
use usher_http::auth::Keys;
use usher_http::body::Json;
use usher_http::openapi::{self, CommonProblems};
use usher_http::problem::Problem;
use usher_keys::{KeyStore, Registrar};
#[cfg(feature = "servers")]
use usher_outbound::database::Database;
use usher_projector::webhooks::Outbox;
use usher_query::QueryState;
use usher_runtime::RoleError;
use usher_runtime::listener::ServerLayers;
use utoipa::openapi::OpenApi;

pub(super) use self::extracts::ExtractLog;
use super::webhooks;

const COMMON_PROBLEMS: CommonProblems = CommonProblems {
    any: &[("400", "Problem `malformed`")],
    with_credentials: &[("401", "Problem `unauthorized`"), ("403", "Problem `forbidden`")],
    with_body: &[
        ("413", "Problem `too-large`"),
        ("415", "Problem `unsupported-media-type`"),
        ("422", "Problem `invalid`"),
    ],
};

/// The dependencies that a role provides to the staff routes.
pub(super) struct StaffRoutes {
    pub(super) role: &'static str,
    pub(super) registrar: Arc<Registrar>,
    pub(super) outbox: Option<Arc<dyn Outbox>>,
    /// The views, in a role that serves queries.
    pub(super) views: Option<QueryState>,
    /// The command routes, in a role that serves them. They tell whether an opening exists, and which keys reach it.
    pub(super) command_api: Option<Router>,
    /// The join rate limits, in a role that accepts joins.
    pub(super) join_rates: Option<Arc<JoinRateLimits>>,
    /// The log from which extracts for auditors are made; `None` in a role that does not offer them.
    pub(super) extract_log: Option<ExtractLog>,
    /// The gate, in a role that serves it.
    pub(super) gate: Option<Gate>,
}

impl StaffRoutes {
    /// Creates the dependencies for a role that runs as its own process, with an optional database.
    #[cfg(feature = "servers")]
    pub(super) fn with_database(
        database: Option<Database>,
        role: &'static str,
        keys: Keys,
        config: &Config,
    ) -> Result<Self, RoleError> {
        let outbox =
            database.clone().map(|database| webhooks::postgres_outbox(database, config)).transpose()?;
        Ok(Self {
            role,
            registrar: Registrar::new(keys, database.into(), None),
            outbox,
            views: None,
            command_api: None,
            join_rates: None,
            extract_log: None,
            gate: None,
        })
    }

    /// Builds the staff routes, and keeps the key register synchronised until `stop` is cancelled.
    pub(super) async fn router(
        self,
        config: &Config,
        layers: &ServerLayers,
        stop: &CancellationToken,
    ) -> Result<(Router, OpenApi), RoleError> {
        let registrar = Arc::clone(&self.registrar);
        let keys = self.registrar.keys.clone();
        if let Some(views) = &self.views {
            views.follow_sales_pause(registrar.sales_pause());
        }

        // Fail only for a file store: a damaged key file will not recover, whereas a sale can continue
        // without the database.
        if let (Err(error), KeyStore::Directory(_)) =
            (registrar.poll(&layers.readiness).await, &registrar.store)
        {
            return Err(RoleError::Other(error.to_string()));
        }
        tokio::spawn(
            stop.clone().run_until_cancelled_owned(registrar.poll_forever(layers.readiness.clone())),
        );

        let routes = vitals::routes(&self, config, layers, stop)
            .merge(sales_pause::routes(Arc::clone(&self.registrar)))
            .merge(keys::routes(self.registrar))
            .merge(extracts::routes(
                keys.clone(),
                self.extract_log,
                self.command_api.clone(),
                config,
                stop.clone(),
            ))
            .merge(default_policy::routes(keys.clone(), &config.pages))
            .merge(plan_checks::routes(keys.clone()))
            .merge(schedule_checks::routes(keys.clone()))
            .merge(rehearsals::routes(keys.clone(), config.data.dir.clone(), stop.clone()))
            .merge(webhooks::routes(self.outbox, self.views, self.command_api, keys));

        let (router, mut openapi) = routes.split_for_parts();
        openapi::complete(&mut openapi, &COMMON_PROBLEMS);
        webhooks::openapi::add_webhook_schemas(&mut openapi);
        Ok((router, openapi))
    }
}

/// Rejects any query parameter, for routes that take none.
#[derive(Deserialize)]
#[serde(deny_unknown_fields)]
struct NoParams {}

/// Reads a JSON body. Call it after authentication, so that an unauthorised request's body costs nothing.
async fn read_json_body<T: DeserializeOwned, const MAX: usize>(request: Request) -> Result<T, Problem> {
    Json::<T, MAX>::from_request(request, &()).await.map(|Json(body)| body)
}
