//! The gate's responses to visitors: redirects, and a few small pages served on the site's host.

use axum::body::Body;
use axum::http::{HeaderValue, StatusCode, header};
use axum::response::{IntoResponse, Response};
use maud::{DOCTYPE, PreEscaped, html};
use percent_encoding::{AsciiSet, NON_ALPHANUMERIC, utf8_percent_encode};
use usher_http::problem::Problem;

use super::config::MOUNT_PATH;
use super::room::RoomStatus;
use super::site::Site;

pub(super) const NO_STORE: HeaderValue = HeaderValue::from_static("no-store");
const PAGE_CSS: &str = include_str!("page.css");
const ENTRY_SCRIPT: &str = include_str!("../../../../web/waiting-room/gate-entry.js");
const CONTENT_SECURITY_POLICY: &str = "default-src 'none'; script-src 'self'; style-src 'unsafe-inline'; connect-src 'self'; \
    base-uri 'none'; frame-ancestors 'none'";
const QUERY_ENCODE_SET: &AsciiSet = &NON_ALPHANUMERIC.remove(b'/').remove(b'-').remove(b'_').remove(b'.');
/// The maximum length of an encoded return path. nginx refuses a response whose headers exceed 4 kB.
const MAX_RETURN_PATH_BYTES: usize = 3_000;

/// The allowed return path for `target`, encoded for a query string.
fn return_parameter(site: &Site, target: &str) -> String {
    let encoded = |target| utf8_percent_encode(site.config.return_path(target), QUERY_ENCODE_SET).to_string();
    Some(encoded(target)).filter(|path| path.len() <= MAX_RETURN_PATH_BYTES).unwrap_or_else(|| encoded(""))
}

pub(super) fn return_url(site: &Site, target: &str) -> String {
    format!("{}{}", site.config.origin(), site.config.return_path(target))
}

pub(super) fn start_url(site: &Site, target: &str) -> String {
    format!("{}{MOUNT_PATH}/start?return={}", site.config.origin(), return_parameter(site, target))
}

/// Builds the waiting room's URL. The `over` parameter stops the page from looking for a successor opening,
/// which would send the visitor straight back.
pub(super) fn room_url(site: &Site, status: &RoomStatus, target: &str) -> String {
    let over = if status.is_over { "&over" } else { "" };
    format!("{}/openings/{}?return={}{over}", site.room_url, status.opening, return_parameter(site, target))
}

pub(super) fn empty_response(status: StatusCode) -> Response {
    let mut response = Response::new(Body::empty());
    *response.status_mut() = status;
    response.headers_mut().insert(header::CACHE_CONTROL, NO_STORE);
    response
}

pub(super) fn redirect(url: String, cookie: Option<HeaderValue>) -> Result<Response, Problem> {
    let mut response = empty_response(StatusCode::FOUND);
    response.headers_mut().insert(header::LOCATION, url.try_into().map_err(Problem::internal)?);
    response.headers_mut().extend(cookie.map(|cookie| (header::SET_COOKIE, cookie)));
    Ok(response)
}

/// The reason shown to a visitor who cannot proceed to the site.
#[derive(Debug, Clone, Copy)]
pub(super) enum Notice {
    CookiesNeeded,
    Unavailable,
}

pub(super) fn notice_page(site: &Site, notice: Notice, target: &str) -> Response {
    let url = return_url(site, target);
    match notice {
        Notice::CookiesNeeded => {
            let texts = ["Please allow cookies for this site.", "이 사이트의 쿠키를 허용해 주세요."];
            (StatusCode::FORBIDDEN, render_page(texts, &url, false)).into_response()
        }
        Notice::Unavailable => {
            let texts = ["This site cannot let you in right now.", "지금은 사이트에 입장할 수 없습니다."];
            (StatusCode::SERVICE_UNAVAILABLE, [(header::RETRY_AFTER, "30")], render_page(texts, &url, false))
                .into_response()
        }
    }
}

/// Renders the page that exchanges the pass in its URL fragment for a session. Its text appears only if that
/// fails.
pub(super) fn entry_page(site: &Site, target: &str) -> Response {
    render_page(["You could not be let in.", "입장하지 못했습니다."], &return_url(site, target), true)
}

pub(super) fn entry_script() -> Response {
    let kind = HeaderValue::from_static("text/javascript; charset=utf-8");
    ([(header::CONTENT_TYPE, kind), (header::CACHE_CONTROL, NO_STORE)], ENTRY_SCRIPT).into_response()
}

fn render_page([english, korean]: [&str; 2], retry_url: &str, is_entry: bool) -> Response {
    let page = html! {
        (DOCTYPE)
        html lang="en" {
            head {
                meta charset="utf-8";
                meta name="viewport" content="width=device-width, initial-scale=1";
                meta name="color-scheme" content="light dark";
                title { "Waiting room · 대기실" }
                style { (PreEscaped(PAGE_CSS)) }
                @if is_entry { script type="module" src="enter.js" {} }
            }
            body {
                main hidden[is_entry] {
                    h1 { (english) }
                    p lang="ko" { (korean) }
                    a href=(retry_url) { "Try again · " span lang="ko" { "다시 시도" } }
                }
            }
        }
    };
    let headers = [
        (header::CONTENT_TYPE, "text/html; charset=utf-8"),
        (header::CACHE_CONTROL, "no-store"),
        (header::CONTENT_SECURITY_POLICY, CONTENT_SECURITY_POLICY),
        (header::REFERRER_POLICY, "no-referrer"),
    ];
    (headers, page.into_string()).into_response()
}
