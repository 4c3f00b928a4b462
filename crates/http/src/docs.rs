//! The API reference at `/docs`: Swagger UI, served from the binary so that it works offline.

use std::io::{self, Cursor, Read};
use std::sync::Arc;

use axum::Router;
use axum::http::{HeaderMap, header};
use axum::routing::{MethodRouter, get};
use bytes::Bytes;
use futures::FutureExt;
use utoipa_swagger_ui_vendored::SWAGGER_UI_VENDORED;
use zip::ZipArchive;
use zip::result::{ZipError, ZipResult};

use crate::compressed::static_body::StaticBody;
use crate::problem::Problem;

/// The Content Security Policy of usher's pages, extended with what Swagger UI needs: icons as `data:` URLs, and
/// Trusted Types policies for the Markdown that it sanitises and inserts.
const CONTENT_SECURITY_POLICY: &str = "default-src 'none'; script-src 'self'; style-src 'self'; \
     img-src 'self' data:; connect-src 'self'; form-action 'none'; frame-ancestors 'none'; base-uri 'none'; \
     require-trusted-types-for 'script'; trusted-types default dompurify";

const HTML: &str = "text/html; charset=utf-8";
const SCRIPT: &str = "text/javascript; charset=utf-8";
const STYLE: &str = "text/css; charset=utf-8";

/// Builds the routes of the page and its files.
pub(crate) fn routes() -> Router {
    let own = |text: &'static str| move || Ok(Bytes::from_static(text.as_bytes()));
    let vendored = |name: &'static str| move || extract_swagger_ui(name);
    Router::new()
        .route("/docs", file(HTML, own(include_str!("docs/page.html"))))
        .route("/docs/page.js", file(SCRIPT, own(include_str!("docs/page.js"))))
        .route("/docs/page.css", file(STYLE, own(include_str!("docs/page.css"))))
        .route("/docs/swagger-ui.js", file(SCRIPT, vendored("swagger-ui-bundle.js")))
        .route("/docs/swagger-ui.css", file(STYLE, vendored("swagger-ui.css")))
}

/// Reads a file from `dist/` in Swagger UI's release archive, whose top folder is named after the version.
fn extract_swagger_ui(name: &str) -> ZipResult<Bytes> {
    let mut archive = ZipArchive::new(Cursor::new(SWAGGER_UI_VENDORED))?;
    let top_folder = archive.root_dir(zip::read::root_dir_common_filter)?.ok_or(ZipError::FileNotFound)?;
    let mut body = Vec::new();
    archive.by_name(&format!("{}/dist/{name}", top_folder.display()))?.read_to_end(&mut body)?;
    Ok(body.into())
}

/// Serves the file that `load` returns. It is loaded on the first request, because most processes never get
/// one, and off the async threads, because unpacking it would delay a sale's requests.
fn file(
    content_type: &'static str,
    load: impl FnOnce() -> ZipResult<Bytes> + Send + 'static,
) -> MethodRouter {
    let loading = async move {
        let body = tokio::task::spawn_blocking(move || load().map(StaticBody::new)).await??;
        io::Result::Ok(body)
    };
    let loading = loading.map(Arc::new).boxed().shared();
    get(move |request_headers: HeaderMap| async move {
        let loaded = loading.await;
        let body = Result::as_ref(&loaded).map_err(Problem::internal)?;
        let headers = [
            (header::CONTENT_TYPE, content_type),
            (header::CACHE_CONTROL, "public, max-age=0, must-revalidate"),
            (header::CONTENT_SECURITY_POLICY, CONTENT_SECURITY_POLICY),
            (header::X_CONTENT_TYPE_OPTIONS, "nosniff"),
        ];
        body.respond(&request_headers).await.map(|response| (headers, response))
    })
}

#[cfg(test)]
mod tests {
    use axum::body::Body;
    use axum::http::{Request, StatusCode};
    use tower::ServiceExt;

    use super::*;

    #[tokio::test]
    async fn every_file_that_the_page_names_is_served_from_the_binary() {
        let names = include_str!("docs/page.html").split('"').filter(|value| value.starts_with("docs/"));
        let names: Vec<_> = names.collect();
        assert_eq!(names.len(), 4);
        for name in names {
            let request = Request::get(format!("/{name}")).body(Body::empty()).unwrap();
            assert_eq!(routes().oneshot(request).await.unwrap().status(), StatusCode::OK, "{name}");
        }
    }
}
