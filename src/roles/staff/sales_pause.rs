//! The route that ends the pause after a restore.

use std::sync::Arc;

use axum::Json;
use axum::extract::State;
use axum::http::HeaderMap;
use serde::Serialize;
use usher_http::body::Query;
use usher_http::problem::Problem;
use usher_keys::Registrar;
use utoipa_axum::router::OpenApiRouter;
use utoipa_axum::routes;

use super::NoParams;
use super::keys::{authorize_key_manager, ensure_not_revoked};

pub(super) fn routes(registrar: Arc<Registrar>) -> OpenApiRouter {
    OpenApiRouter::new().routes(routes!(resume_sales)).with_state(registrar)
}

/// Whether sales are paused after a restore.
#[derive(Serialize, utoipa::ToSchema)]
struct SalesPauseDocument {
    sales_paused: bool,
}

/// Resume sales in all openings after a restore. Safe to retry.
///
/// It needs a key that may manage keys, because a restore can bring back revoked ones. An opening that staff have paused
/// stays paused.
#[utoipa::path(
    delete, path = "/v1/sales-pause", tag = "keys",
    security(("operator" = [])),
    responses(
        (status = 200, description = "Resumed; other instances follow within two seconds", body = SalesPauseDocument),
        (status = 409, description = "Problem `keys-not-kept`"),
        (status = 503, description = "Problem `keys-unavailable`")
    )
)]
async fn resume_sales(
    State(state): State<Arc<Registrar>>,
    _: Query<NoParams>,
    headers: HeaderMap,
) -> Result<Json<SalesPauseDocument>, Problem> {
    let by = authorize_key_manager(&state.keys, &headers)?;
    let resuming = state.change(|register| {
        ensure_not_revoked(register, &by)?;
        register.resume_sales(&by.name);
        Ok(())
    });
    let sales_paused = resuming.await?.sales_pause().is_active();

    state.flush().await?;
    Ok(Json(SalesPauseDocument { sales_paused }))
}
