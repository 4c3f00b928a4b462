//! Serves the pages in `web/`, which are compiled into the binary and load no external code.

mod embedded;

// These belong to `build.rs`. They are declared here too, because Cargo runs no tests of a build script.
#[cfg(test)]
mod bundle;
#[cfg(test)]
mod module;
#[cfg(test)]
mod styles;
#[cfg(test)]
mod urls;

use std::sync::{Arc, LazyLock};

use axum::Router;
use axum::body::Body;
use axum::extract::Path;
use axum::http::{HeaderMap, HeaderName, HeaderValue, header};
use axum::response::{IntoResponse, Response};
use axum::routing::{MethodRouter, get};
use base64::prelude::{BASE64_STANDARD, Engine};
use bytes::Bytes;
use maud::html;
use sha2::{Digest, Sha256};
use usher_config::Pages;
use usher_http::compressed::static_body::StaticBody;
use usher_http::etag;
use usher_http::problem::Problem;

use self::embedded::{EmbeddedFile, HTML_CONTENT_TYPE, JS_CONTENT_TYPE};

/// The pages' Content Security Policy: scripts and styles only from this origin, posters over HTTPS, nothing
/// inline but [`FILE_RETRY_SCRIPT`], and no framing. The only script URLs that a page creates are its workers, for
/// notifications and for offline doors and tickets.
static CONTENT_SECURITY_POLICY: LazyLock<String> = LazyLock::new(|| {
    let script = embedded::text(FILE_RETRY_SCRIPT).unwrap_or_default();
    let hash = BASE64_STANDARD.encode(Sha256::digest(script));
    format!(
        "default-src 'none'; script-src 'self' 'sha256-{hash}'; style-src 'self'; img-src 'self' https:; \
         connect-src 'self'; form-action 'self'; frame-ancestors 'none'; base-uri 'none'; \
         require-trusted-types-for 'script'; trusted-types worker ticket-worker"
    )
});
/// Browsers revalidate on every load, so a new version appears at once and unchanged files are not resent.
const CACHE_REVALIDATE: &str = "public, max-age=0, must-revalidate";
const CACHE_IMMUTABLE: &str = "public, max-age=31536000, immutable";

struct StaticFile {
    name: &'static str,
    content_type: &'static str,
    body: StaticBody,
}

/// The URL path of the organiser's logo.
const LOGO_PATH: &str = "/web/logo";
const CONSOLE_PAGE: &str = "console/console.html";
/// Inlined into the visitors' pages, where it requests their other files again if those are lost.
const FILE_RETRY_SCRIPT: &str = "shared/file-retry.js";
const DOOR_WORKER_SCRIPT: &str = "console/door-worker.js";
const TICKET_WORKER_SCRIPT: &str = "seats/ticket-worker.js";
const PERMISSIONS_POLICY: HeaderName = HeaderName::from_static("permissions-policy");

static STATIC_FILES: LazyLock<Vec<StaticFile>> =
    LazyLock::new(|| embedded::FILES.iter().map(StaticFile::embedded).collect());

/// The URL segment `v-{hash}`, with a hash of all static files. Pages load their files from
/// `/web/v-{hash}/`, which relative imports inherit.
static ASSET_VERSION: LazyLock<String> = LazyLock::new(|| {
    let all: Vec<u8> = STATIC_FILES
        .iter()
        .flat_map(|file| [file.name.as_bytes(), file.body.etag().as_bytes()].concat())
        .collect();
    let hash = etag::strong(&all);
    let hash = hash.as_bytes().iter().copied().map(char::from).filter(char::is_ascii_alphanumeric);
    format!("v-{}", hash.take(16).collect::<String>())
});

impl StaticFile {
    fn embedded(file: &EmbeddedFile) -> Self {
        let mut body = StaticBody::new(Bytes::from_static(file.text.as_bytes()));
        if let Some(compressed) = file.brotli {
            body = body.with_brotli(Bytes::from_static(compressed));
        }
        Self { name: file.name, content_type: file.content_type, body }
    }

    fn find(name: &str) -> Option<&'static Self> {
        STATIC_FILES.iter().find(|file| file.name == name)
    }
}

/// Renders an HTML page: adds the version to its URLs, and fills in the organiser's branding and
/// site URLs from the settings.
fn render_page(name: &str, settings: &Pages) -> String {
    let source = embedded::text(name).unwrap_or_default();
    let file_retry = embedded::text(FILE_RETRY_SCRIPT).unwrap_or_default();
    let mut text = source
        .replace("=\"/web/", &format!("=\"/web/{}/", *ASSET_VERSION))
        .replace("<!-- file-retry.js -->", &format!("<script>{file_retry}</script>"));

    for (name, value) in [
        ("payment-url", settings.payment_url.as_str()),
        ("sign-in-url", &settings.sign_in_url),
        ("waitlist-url", &settings.waitlist_url),
        ("continue-url", &settings.continue_url),
        ("gate-sites", &settings.gate_sites),
        ("organiser", &settings.organiser),
        ("colour", &settings.colour),
        ("logo", if settings.logo.is_empty() { "" } else { LOGO_PATH }),
    ] {
        let meta = |value: &str| html! { meta name={ "usher-" (name) } content=(value); }.into_string();
        text = text.replace(&meta(""), &meta(value));
    }
    text
}

/// Serves a file whose text depends on the settings.
fn configured_file(name: &'static str, content_type: &'static str, text: String) -> MethodRouter {
    let file = Arc::new(StaticFile { name, content_type, body: StaticBody::new(text.into()) });
    get(move |headers: HeaderMap| async move { send_file(&file, &headers).await })
}

/// Builds the routes that serve the pages.
pub(crate) fn router(settings: &Pages) -> Router {
    let page = |name| configured_file(name, HTML_CONTENT_TYPE, render_page(name, settings));
    let room = page("waiting-room/waiting-room.html");
    let console = page(CONSOLE_PAGE);

    // Ignore errors, because settings validation has already checked that the logo is readable.
    let logo = settings.logo().ok().flatten().map_or_else(Router::new, |(content_type, picture)| {
        let etag = etag::weak(&picture);
        let picture = Bytes::from(picture);
        let handler = get(move || async move {
            with_page_headers(([(header::ETAG, etag)], Body::from(picture)).into_response(), content_type)
        });
        Router::new().route(LOGO_PATH, handler)
    });
    // The QR reader is not minified, because its comments include its licence.
    let configured_routes = settings.qr_scripts().into_iter().fold(logo, |router, (name, text)| {
        router.route(&format!("/web/qr/{name}"), configured_file(name, JS_CONTENT_TYPE, text))
    });

    configured_routes
        .route("/", page("openings/openings.html"))
        .route("/console", console.clone())
        .route("/console/", console)
        .route("/openings/{opening}", room.clone())
        // Also accept a trailing slash, which copied links often have.
        .route("/openings/{opening}/", room)
        .route("/web/{*file}", get(send_asset))
}

/// Serves a file under `/web/`. During a rolling release, a page from another release requests its own
/// version. It gets this release's file, but not as immutable, so that no cache stores it under the wrong
/// hash. A part has a hash of its own in its name, so it is right under any version.
async fn send_asset(Path(path): Path<String>, headers: HeaderMap) -> Result<Response, Problem> {
    let (version, name) =
        path.split_once('/').filter(|(first, _)| first.starts_with("v-")).unwrap_or(("", &path));
    let file = StaticFile::find(name).ok_or_else(|| Problem::not_found("there is no such page"))?;

    let mut response = send_file(file, &headers).await?;
    if version == *ASSET_VERSION || name.starts_with("parts/") {
        response.headers_mut().insert(header::CACHE_CONTROL, HeaderValue::from_static(CACHE_IMMUTABLE));
    }
    Ok(response)
}

async fn send_file(file: &StaticFile, headers: &HeaderMap) -> Result<Response, Problem> {
    let response = with_page_headers(file.body.respond(headers).await?, file.content_type);
    Ok(match file.name {
        // The console's door page scans tickets with the camera.
        CONSOLE_PAGE => {
            ([(PERMISSIONS_POLICY, "camera=(self), geolocation=(), microphone=()")], response).into_response()
        }
        DOOR_WORKER_SCRIPT => ([("service-worker-allowed", "/console")], response).into_response(),
        TICKET_WORKER_SCRIPT => ([("service-worker-allowed", "/openings/")], response).into_response(),
        _ => response,
    })
}

fn with_page_headers(mut response: Response, content_type: &'static str) -> Response {
    let response_headers = response.headers_mut();
    for (name, value) in [
        (header::CONTENT_TYPE, content_type),
        (header::CACHE_CONTROL, CACHE_REVALIDATE),
        (header::CONTENT_SECURITY_POLICY, CONTENT_SECURITY_POLICY.as_str()),
        (header::X_CONTENT_TYPE_OPTIONS, "nosniff"),
        (header::REFERRER_POLICY, "no-referrer"),
        (HeaderName::from_static("cross-origin-opener-policy"), "same-origin"),
        (PERMISSIONS_POLICY, "camera=(), geolocation=(), microphone=()"),
    ] {
        response_headers.insert(name, HeaderValue::from_static(value));
    }
    response
}

#[cfg(test)]
mod tests {
    use axum::http::{Request, StatusCode};
    use tower::ServiceExt;

    use super::*;

    async fn get_path(path: &str, etag: Option<&HeaderValue>) -> Response {
        let mut request = Request::get(path).body(Body::empty()).unwrap();
        if let Some(etag) = etag {
            request.headers_mut().insert(header::IF_NONE_MATCH, etag.clone());
        }
        router(&Pages::default()).oneshot(request).await.unwrap()
    }

    /// The text between each occurrence of `before` and the next double quote.
    fn quoted_strings_after<'a>(text: &'a str, before: &'a str) -> impl Iterator<Item = &'a str> {
        text.split(before).skip(1).filter_map(|rest| rest.split('"').next())
    }

    #[tokio::test]
    async fn every_page_has_strict_security_headers() {
        for path in
            ["/", "/console", "/console/", "/openings/concert", "/openings/concert/", "/web/shared/fans.css"]
        {
            let response = get_path(path, None).await;
            assert_eq!(response.status(), StatusCode::OK, "{path}");
            let policy = response.headers()[header::CONTENT_SECURITY_POLICY].to_str().unwrap();
            assert!(policy.contains("script-src 'self' 'sha256-") && !policy.contains("unsafe"), "{policy}");
            let camera = if path.starts_with("/console") { "camera=(self)," } else { "camera=()," };
            assert!(response.headers()[PERMISSIONS_POLICY].to_str().unwrap().starts_with(camera), "{path}");
        }
        assert_eq!(get_path("/web/secret.js", None).await.status(), StatusCode::NOT_FOUND);
    }

    #[tokio::test]
    async fn the_organisers_logo_is_served_with_its_media_type() {
        let file = tempfile::Builder::new().suffix(".png").tempfile().unwrap();
        std::fs::write(file.path(), "a picture").unwrap();
        let settings = Pages { logo: file.path().display().to_string(), ..Pages::default() };
        let request = Request::get("/web/logo").body(Body::empty()).unwrap();
        let answer = router(&settings).oneshot(request).await.unwrap();
        assert_eq!(answer.headers()[header::CONTENT_TYPE], "image/png");
        let page = render_page("waiting-room/waiting-room.html", &settings);
        assert!(page.contains("<meta name=\"usher-logo\" content=\"/web/logo\">"));
        assert_eq!(get_path("/web/logo", None).await.status(), StatusCode::NOT_FOUND);
    }

    #[tokio::test]
    async fn a_matching_etag_gets_304() {
        let etag = get_path("/web/shared/fans.css", None).await.headers()[header::ETAG].clone();
        assert_eq!(get_path("/web/shared/fans.css", Some(&etag)).await.status(), StatusCode::NOT_MODIFIED);
    }

    #[tokio::test]
    async fn pages_reference_only_files_that_are_cached_as_immutable() {
        for name in ["openings/openings.html", "waiting-room/waiting-room.html", CONSOLE_PAGE] {
            let page = render_page(name, &Pages::default());
            let paths: Vec<_> =
                quoted_strings_after(&page, "=\"/web/").map(|path| format!("/web/{path}")).collect();
            assert!(paths.len() > 3, "{page}");
            for path in paths {
                assert_eq!(
                    get_path(&path, None).await.headers()[header::CACHE_CONTROL],
                    CACHE_IMMUTABLE,
                    "{path}"
                );
            }
        }
    }

    #[tokio::test]
    async fn files_requested_under_another_version_are_served_but_not_as_immutable() {
        for path in ["/web/v-another/shared/fans.css", "/web/shared/fans.css"] {
            let response = get_path(path, None).await;
            assert_eq!(response.status(), StatusCode::OK, "{path}");
            assert_eq!(response.headers()[header::CACHE_CONTROL], CACHE_REVALIDATE, "{path}");
        }
    }

    #[tokio::test]
    async fn a_part_is_immutable_under_any_version_and_another_releases_part_is_not_found() {
        let part = STATIC_FILES.iter().find(|file| file.name.starts_with("parts/en.")).unwrap();
        let own = get_path(&format!("/web/v-another/{}", part.name), None).await;
        let foreign = get_path("/web/v-another/parts/en.0123456789.js", None).await;

        assert_eq!(own.headers()[header::CACHE_CONTROL], CACHE_IMMUTABLE);
        assert_eq!(foreign.status(), StatusCode::NOT_FOUND);
    }

    #[test]
    fn every_file_but_a_module_is_served_at_a_url_of_its_own() {
        let list = |dir| std::fs::read_dir(dir).unwrap().map(|entry| entry.unwrap().path());
        let web = std::path::Path::new(env!("CARGO_MANIFEST_DIR")).join("web");
        let mut pending: Vec<_> =
            list(web.clone()).filter(|path| path.is_dir() && !path.ends_with("tests")).collect();
        while let Some(path) = pending.pop() {
            let source = path.strip_prefix(&web).unwrap().to_str().unwrap();
            if path.is_dir() {
                pending.extend(list(path));
            } else if !source.contains("/.") && !source.ends_with(".js") {
                let name = urls::served_name(source, &std::fs::read_to_string(&path).unwrap());
                let files = STATIC_FILES.iter().filter(|file| file.name == name).count();
                assert_eq!(files, 1, "exactly one file must be served as {name}, the URL of {source}");
            }
        }
    }

    #[test]
    fn every_referenced_file_is_embedded_and_none_is_external() {
        for file in embedded::FILES {
            // The minifier chooses each string's quotes.
            let names = file.text.split(['"', '`']).filter_map(|text| text.strip_prefix("/web/"));
            for name in names.filter(|name| !name.is_empty()) {
                assert!(
                    StaticFile::find(name).is_some(),
                    "{} refers to {name}, which is not served",
                    file.name
                );
            }

            let elsewhere = quoted_strings_after(file.text, "=\"http").next().is_some()
                && file.content_type == HTML_CONTENT_TYPE;
            assert!(!elsewhere, "{} must not refer to an external URL", file.name);
        }
    }

    #[test]
    fn configured_urls_are_html_escaped_in_the_waiting_room_page() {
        let url = "https://shop.example/pay?a=\"><script>&hold={hold}".to_owned();
        let page =
            render_page("waiting-room/waiting-room.html", &Pages { payment_url: url, ..Pages::default() });
        let written = "content=\"https://shop.example/pay?a=&quot;&gt;&lt;script&gt;&amp;hold={hold}\"";
        assert!(
            page.contains(written) && page.contains("name=\"usher-continue-url\" content=\"\""),
            "{page}"
        );
    }

    #[tokio::test]
    async fn a_page_is_one_script_and_its_modules_are_not_served() {
        for path in ["/web/console/console.js", "/web/v-another/console/console.js"] {
            let body = get_path(path, None).await.into_body();
            let text =
                String::from_utf8(axum::body::to_bytes(body, usize::MAX).await.unwrap().into()).unwrap();
            assert!(text.contains("usher-console") && !text.contains("\nimport "), "{path}");
        }

        for path in ["/web/console/hall.js", "/web/v-another/shared/words.js"] {
            assert_eq!(get_path(path, None).await.status(), StatusCode::NOT_FOUND, "{path}");
        }
    }

    #[test]
    fn no_page_source_has_inline_scripts_or_styles() {
        for file in embedded::FILES.iter().filter(|file| file.content_type == HTML_CONTENT_TYPE) {
            for tag in file.text.split("<script").skip(1) {
                assert!(tag.contains("></script>"), "{}", file.name);
            }
            for inline in [" style=", " onclick=", " onload=", "<style"] {
                assert!(!file.text.contains(inline), "{}: {inline}", file.name);
            }
        }
    }
}
