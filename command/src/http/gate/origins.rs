//! The origins under which visitors reach one site, and the scope of the cookies on each.

use axum::http::HeaderMap;

use super::config::{SiteConfig, hostname, is_in_domain};
use super::request;

/// One of a site's origins.
#[derive(Debug)]
pub(super) struct Origin {
    /// The scheme and authority, without a trailing slash.
    pub(super) url: String,
    /// Whether this is one of the site's `aliases`, and not its `url`.
    pub(super) is_alias: bool,
    /// The site's `cookie_domain`, if it includes this origin.
    pub(super) cookie_domain: Option<String>,
    hostname: String,
}

impl Origin {
    fn new(config: &SiteConfig, url: &str) -> Self {
        let hostname = hostname(url);
        Self {
            url: url.to_owned(),
            is_alias: url != config.origin(),
            cookie_domain: config.cookie_domain.clone().filter(|domain| is_in_domain(hostname, domain)),
            hostname: hostname.to_owned(),
        }
    }

    /// Use `SameSite=None` where possible: payment providers send buyers back with a cross-site POST, which
    /// carries no `Lax` cookie. Browsers accept `None` only with `Secure`.
    pub(super) fn same_site_attributes(&self) -> &'static str {
        if self.url.starts_with("https:") { "Secure; SameSite=None" } else { "SameSite=Lax" }
    }
}

/// A site's `url` and `aliases`. Visitors are never sent anywhere else, whatever host a request names.
#[derive(Debug)]
pub(super) struct Origins {
    main: Origin,
    aliases: Vec<Origin>,
}

impl Origins {
    pub(super) fn new(config: &SiteConfig) -> Self {
        let aliases = config.origins().skip(1).map(|url| Origin::new(config, url)).collect();
        Self { main: Origin::new(config, config.origin()), aliases }
    }

    /// The origin that the visitor asked for, or `None` if the proxy names no host or an unlisted one. Ports
    /// are ignored, as they are for cookies.
    pub(super) fn find(&self, headers: &HeaderMap) -> Option<&Origin> {
        let requested = hostname(request::host(headers)?);
        let mut origins = std::iter::once(&self.main).chain(&self.aliases);
        origins.find(|origin| origin.hostname.eq_ignore_ascii_case(requested))
    }

    /// The origin that the visitor asked for if it is listed, and otherwise the site's `url`.
    pub(super) fn resolve(&self, headers: &HeaderMap) -> &Origin {
        self.find(headers).unwrap_or(&self.main)
    }
}
