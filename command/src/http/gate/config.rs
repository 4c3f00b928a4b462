//! The settings of a protected site. `usher.default.toml` documents them.

use std::collections::HashSet;

use axum::http::Uri;
use percent_encoding::percent_decode_str;
use serde::Deserialize;
use usher_events::ids::OpeningId;

/// The maximum length of a site's opening id. It leaves room for the suffix of a successor opening.
const MAX_OPENING_ID_CHARS: usize = 52;
/// The maximum of `rollover_after`, the ticket count at which an opening is replaced. A busy opening is
/// replaced only at twice that count, which must stay below an opening's lifetime ticket limit.
const MAX_ROLLOVER_TICKETS: u32 = 1_500_000;
const MAX_ALIASES: usize = 20;
/// Where the site's proxy mounts the gate's own pages.
pub(super) const MOUNT_PATH: &str = "/.usher";

/// What happens to visitors without a session while the queue is unavailable.
#[derive(Debug, Clone, Copy, PartialEq, Eq, Deserialize)]
#[serde(rename_all = "lowercase")]
pub enum OnFailure {
    /// Visitors are let through to the site.
    Open,
    /// Visitors get a 503 response.
    Closed,
}

/// A site behind the gate.
#[derive(Debug, Clone, Deserialize)]
#[serde(deny_unknown_fields)]
pub struct SiteConfig {
    /// Names the site in the gate's routes and cookies.
    pub name: String,
    /// The site's origin, to which visitors return.
    pub url: String,
    /// The site's other origins. A visitor who arrives on one of them stays on it.
    #[serde(default)]
    pub aliases: Vec<String>,
    /// A domain whose hostnames share one session. Without it, each hostname has its own.
    #[serde(default)]
    pub cookie_domain: Option<String>,
    /// The opening in which visitors queue.
    pub opening: OpeningId,
    /// The behaviour while the queue is unavailable. It has no default, because neither choice is safe for
    /// every site.
    pub on_failure: OnFailure,
    /// The paths (with their subpaths) to which visitors may be sent back after queueing.
    #[serde(default = "default_return_paths")]
    pub return_paths: Vec<String>,
    /// The paths (with their subpaths) that end the visit when requested, such as a confirmation page.
    #[serde(default)]
    pub done_paths: Vec<String>,
    /// Seconds that a visit continues after a request for one of `done_paths`, so that the page can load.
    #[serde(default = "default_number::<10>")]
    pub done_grace_s: u32,
    /// A visit ends after this time without a request.
    #[serde(default = "default_number::<300>")]
    pub idle_timeout_s: u32,
    /// The number of tickets after which the opening is replaced by a fresh one with the same settings.
    #[serde(default = "default_number::<1_000_000>")]
    pub rollover_after: u32,
}

fn default_return_paths() -> Vec<String> {
    vec!["/".to_owned()]
}

fn default_number<const N: u32>() -> u32 {
    N
}

/// A gate setting that cannot be used.
#[derive(Debug, Clone, PartialEq, Eq, thiserror::Error)]
#[error("`{field}`: expected {expected}")]
pub struct InvalidSetting {
    field: &'static str,
    expected: &'static str,
}

fn require_setting(
    condition: bool,
    field: &'static str,
    expected: &'static str,
) -> Result<(), InvalidSetting> {
    if condition { Ok(()) } else { Err(InvalidSetting { field, expected }) }
}

/// Checks that `url` is an origin to which passes and cookies can be sent safely.
pub fn check_origin(field: &'static str, url: &str) -> Result<(), InvalidSetting> {
    let is_origin = url.parse::<Uri>().is_ok_and(|uri| {
        let (Some(scheme), Some(authority)) = (uri.scheme_str(), uri.authority()) else { return false };
        let is_local =
            is_in_domain(authority.host(), "localhost") || matches!(authority.host(), "127.0.0.1" | "[::1]");
        (scheme == "https" || scheme == "http" && is_local)
            && !url.contains('@')
            && url.trim_end_matches('/') == format!("{scheme}://{authority}")
    });
    require_setting(
        is_origin,
        field,
        "an origin like https://shop.example, without a path (http only for localhost)",
    )
}

/// The hostname in an origin or a `Host` header.
pub(super) fn hostname(origin: &str) -> &str {
    let authority = origin.split_once("://").map_or(origin, |(_, authority)| authority);
    authority.rsplit_once(':').filter(|(_, port)| !port.ends_with(']')).map_or(authority, |(host, _)| host)
}

/// Whether `hostname` is `domain` or one of its subdomains.
pub(super) fn is_in_domain(hostname: &str, domain: &str) -> bool {
    hostname.strip_suffix(domain).is_some_and(|prefix| prefix.is_empty() || prefix.ends_with('.'))
}

impl SiteConfig {
    /// Validates the site's settings. Its name and opening must differ from those of the `earlier` sites.
    pub fn check(&self, earlier: &[Self]) -> Result<(), InvalidSetting> {
        let are_paths = |paths: &[String]| paths.iter().all(|path| is_safe_path(path) && !path.contains('?'));

        require_setting(OpeningId::new(&self.name).is_ok(), "name", "1 to 64 characters of [a-z0-9-]")?;
        require_setting(
            earlier.iter().all(|site| site.name != self.name),
            "name",
            "a name that no other site has",
        )?;
        self.check_origins()?;

        let id = self.opening.as_str();
        let fits = id.len() <= MAX_OPENING_ID_CHARS && !id.contains("--");
        require_setting(fits, "opening", "an id of at most 52 characters, without `--`")?;
        let is_own = earlier.iter().all(|site| site.opening != self.opening);
        require_setting(is_own, "opening", "an opening that no other site uses")?;

        let can_return = !self.return_paths.is_empty() && are_paths(&self.return_paths);
        require_setting(can_return, "return_paths", "one or more paths like /tickets")?;
        let can_stay = are_paths(&self.done_paths) && !self.is_done_path("/");
        require_setting(can_stay, "done_paths", "paths like /checkout/thanks")?;

        require_setting(self.done_grace_s <= 3_600, "done_grace_s", "0 to 3600")?;
        require_setting((5..=86_400).contains(&self.idle_timeout_s), "idle_timeout_s", "5 to 86400")?;
        require_setting(
            (1..=MAX_ROLLOVER_TICKETS).contains(&self.rollover_after),
            "rollover_after",
            "1 to 1500000",
        )
    }

    /// The site's origin without a trailing slash.
    pub fn origin(&self) -> &str {
        self.url.trim_end_matches('/')
    }

    /// The site's origin and then its aliases, each without a trailing slash.
    pub fn origins(&self) -> impl Iterator<Item = &str> {
        std::iter::once(&self.url).chain(&self.aliases).map(|url| url.trim_end_matches('/'))
    }

    fn check_origins(&self) -> Result<(), InvalidSetting> {
        check_origin("url", &self.url)?;
        require_setting(self.aliases.len() <= MAX_ALIASES, "aliases", "at most 20 origins")?;
        self.aliases.iter().try_for_each(|alias| check_origin("aliases", alias))?;
        let hostnames: HashSet<_> = self.origins().map(|url| hostname(url).to_ascii_lowercase()).collect();
        let are_distinct = hostnames.len() == self.origins().count();
        require_setting(are_distinct, "aliases", "hostnames that differ from each other and from `url`")?;
        // Browsers drop a cookie whose domain is a top-level domain or does not include the host.
        let is_usable = |domain: &str| domain.contains('.') && is_in_domain(hostname(self.origin()), domain);
        require_setting(
            self.cookie_domain.as_deref().is_none_or(is_usable),
            "cookie_domain",
            "the hostname of `url` or a parent domain of it, like shop.example",
        )
    }

    /// Whether a request for `target`, a path with its query, ends the visit.
    pub(super) fn is_done_path(&self, target: &str) -> bool {
        self.done_paths.iter().any(|path| is_at_or_below(target, path))
    }

    /// Returns `target` if visitors may return to it, and otherwise the first return path.
    pub(super) fn return_path<'a>(&'a self, target: &'a str) -> &'a str {
        let is_listed = self.return_paths.iter().any(|path| is_at_or_below(target, path));
        if is_listed && is_safe_path(target) && !is_at_or_below(target, MOUNT_PATH) {
            target
        } else {
            self.return_paths.first().map_or("/", String::as_str)
        }
    }
}

fn strip_query(target: &str) -> &str {
    target.split_once('?').map_or(target, |(path, _)| path)
}

fn is_at_or_below(target: &str, parent: &str) -> bool {
    let rest = strip_query(target).strip_prefix(parent.trim_end_matches('/'));
    rest.is_some_and(|rest| rest.is_empty() || rest.starts_with('/'))
}

/// Whether `target` is safe to append to an origin, and is unchanged by a browser's path normalisation.
fn is_safe_path(target: &str) -> bool {
    let path = percent_decode_str(strip_query(target)).decode_utf8_lossy();
    target.starts_with('/')
        && target.bytes().all(|byte| byte.is_ascii_graphic() && byte != b'#')
        && path.split(['/', '\\']).all(|segment| segment != ".." && segment != ".")
}

#[cfg(test)]
mod tests {
    use serde_json::{Value, json};

    use super::*;

    fn site(changes: Value) -> SiteConfig {
        let mut site =
            json!({"name": "shop", "url": "https://shop.example/", "opening": "sale", "on_failure": "open"});
        site.as_object_mut().unwrap().extend(changes.as_object().unwrap().clone());
        serde_json::from_value(site).unwrap()
    }

    #[test]
    fn visitors_return_only_to_listed_paths_of_the_site() {
        let shop = site(json!({"return_paths": ["/tickets", "/films/"]}));
        for allowed in ["/tickets?film=7&next=/../a", "/tickets/7", "/films", "/films/%EC%98%81"] {
            assert_eq!(shop.return_path(allowed), allowed);
        }
        for refused in ["/ticketsx", "/admin", "/tickets/../admin", "/tickets/%2E%2e\\admin", "/tickets/a b"]
        {
            assert_eq!(shop.return_path(refused), "/tickets", "{refused}");
        }
        for refused in ["", "?a", "https://evil.example/", ".evil.example", "@evil.example", "/.usher/start"]
        {
            assert_eq!(site(json!({})).return_path(refused), "/", "{refused}");
        }
    }

    #[test]
    fn an_invalid_site_setting_is_rejected_with_an_error_that_names_it() {
        let earlier = [site(json!({"name": "first", "opening": "taken"}))];
        assert_eq!(site(json!({})).check(&earlier), Ok(()));
        for (field, value) in [
            ("name", json!("first")),
            ("name", json!("a/b")),
            ("url", json!("http://shop.example")),
            ("url", json!("https://shop.example/tickets")),
            ("url", json!("shop.example")),
            ("aliases", json!(["www.shop.example"])),
            ("aliases", json!(["https://SHOP.example:8443"])),
            ("cookie_domain", json!("example")),
            ("cookie_domain", json!("hop.example")),
            ("cookie_domain", json!("www.shop.example")),
            ("opening", json!("taken")),
            ("opening", json!("sale--2")),
            ("return_paths", json!([])),
            ("done_paths", json!(["thanks"])),
            ("done_paths", json!(["/"])),
            ("idle_timeout_s", json!(0)),
            ("rollover_after", json!(4_000_000)),
        ] {
            assert_eq!(site(json!({field: value})).check(&earlier).unwrap_err().field, field, "{value}");
        }
    }
}
