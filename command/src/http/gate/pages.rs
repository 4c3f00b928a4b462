//! The gate's responses to visitors: redirects, and a few small pages served on the site's host.

use axum::body::Body;
use axum::http::{HeaderValue, StatusCode, header};
use axum::response::{IntoResponse, Response};
use maud::{DOCTYPE, PreEscaped, html};
use percent_encoding::{AsciiSet, NON_ALPHANUMERIC, utf8_percent_encode};
use usher_http::problem::Problem;

use super::config::MOUNT_PATH;
use super::origins::Origin;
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

fn encode(text: &str) -> String {
    utf8_percent_encode(text, QUERY_ENCODE_SET).to_string()
}

/// Whether `target` is allowed, and short enough, as the path to which a visitor returns after a redirect.
pub(super) fn can_return_to(site: &Site, target: &str) -> bool {
    site.config.return_path(target) == target && encode(target).len() <= MAX_RETURN_PATH_BYTES
}

/// The allowed return path for `target`, encoded for a query string.
fn return_parameter(site: &Site, target: &str) -> String {
    encode(if can_return_to(site, target) { target } else { site.config.return_path("") })
}

pub(super) fn return_url(site: &Site, origin: &Origin, target: &str) -> String {
    format!("{}{}", origin.url, site.config.return_path(target))
}

pub(super) fn start_url(site: &Site, origin: &Origin, target: &str) -> String {
    format!("{}{MOUNT_PATH}/start?return={}", origin.url, return_parameter(site, target))
}

/// Builds the waiting room's URL. The `over` parameter stops the page from looking for a successor opening,
/// which would send the visitor straight back.
pub(super) fn room_url(site: &Site, origin: &Origin, status: &RoomStatus, target: &str) -> String {
    let alias = if origin.is_alias { format!("&origin={}", encode(&origin.url)) } else { String::new() };
    let over = if status.is_over { "&over" } else { "" };
    let target = return_parameter(site, target);
    format!("{}/openings/{}?return={target}{alias}{over}", site.room_url, status.opening)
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
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub(super) enum Notice {
    CookiesNeeded,
    Unavailable,
    /// A form was posted without a session, and its visitor has to queue.
    FormNotSent,
    /// A form was posted without a session while the queue is unavailable.
    FormUnavailable,
    /// The visitor's pass could not be exchanged for a session. The entry page includes this notice, and shows it only
    /// after such a failure.
    EntryFailed,
}

/// A text in English and Korean.
type Texts = [&'static str; 2];

const RETRY_LINK: Texts = ["Try again", "다시 시도"];
const NEW_TAB_LINK: Texts = ["Open the site in a new tab", "새 탭에서 사이트 열기"];
const RESEND_ADVICE: Texts = [
    "Keep this tab open. Open the site in a new tab and wait for your turn. Then reload this tab to send \
     the form again.",
    "이 탭을 닫지 마세요. 새 탭에서 사이트를 열고 차례를 기다린 다음, 이 탭을 새로 고치면 다시 전송됩니다.",
];

impl Notice {
    fn status(self) -> StatusCode {
        match self {
            Self::CookiesNeeded => StatusCode::FORBIDDEN,
            Self::Unavailable | Self::FormUnavailable => StatusCode::SERVICE_UNAVAILABLE,
            Self::FormNotSent => StatusCode::UNAUTHORIZED,
            Self::EntryFailed => StatusCode::OK,
        }
    }

    fn headline(self) -> Texts {
        match self {
            Self::CookiesNeeded => {
                ["Please allow cookies for this site.", "이 사이트의 쿠키를 허용해 주세요."]
            }
            Self::Unavailable => {
                ["This site cannot let you in right now.", "지금은 사이트에 입장할 수 없습니다."]
            }
            Self::FormNotSent | Self::FormUnavailable => [
                "This site cannot let you in right now, so your form has not been sent yet.",
                "지금은 사이트에 입장할 수 없어 입력하신 내용이 아직 전송되지 않았습니다.",
            ],
            Self::EntryFailed => ["You could not be let in.", "입장하지 못했습니다."],
        }
    }
}

/// Renders a notice with a link to `target` on the site.
pub(super) fn notice_page(site: &Site, origin: &Origin, notice: Notice, target: &str) -> Response {
    let status = notice.status();
    let retry_after = (status == StatusCode::SERVICE_UNAVAILABLE).then_some([(header::RETRY_AFTER, "30")]);
    (status, retry_after, render_page(notice, &return_url(site, origin, target))).into_response()
}

pub(super) fn entry_script() -> Response {
    let kind = HeaderValue::from_static("text/javascript; charset=utf-8");
    ([(header::CONTENT_TYPE, kind), (header::CACHE_CONTROL, NO_STORE)], ENTRY_SCRIPT).into_response()
}

fn render_page(notice: Notice, link_url: &str) -> Response {
    let [english, korean] = notice.headline();
    let is_entry = notice == Notice::EntryFailed;
    // Open the link in a new tab: only this tab has the form's content, which the browser resends on a reload.
    let keeps_tab = matches!(notice, Notice::FormNotSent | Notice::FormUnavailable);
    let link = if keeps_tab { NEW_TAB_LINK } else { RETRY_LINK };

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
                    @if keeps_tab {
                        p { (RESEND_ADVICE[0]) }
                        p lang="ko" { (RESEND_ADVICE[1]) }
                    }
                    a href=(link_url) target=[keeps_tab.then_some("_blank")] {
                        (link[0]) " · " span lang="ko" { (link[1]) }
                    }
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
