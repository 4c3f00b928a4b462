//! The settings of the sites behind the gate.

use garde::Validate;
use serde::Deserialize;
use usher_command::http::gate::{SiteConfig, check_origin};

#[derive(Debug, Deserialize, Validate)]
#[serde(deny_unknown_fields)]
pub struct Gate {
    #[garde(custom(validate_waiting_room_url(&self.sites)))]
    pub room_url: String,
    #[garde(length(max = 100), custom(validate_sites))]
    pub sites: Vec<SiteConfig>,
}

impl Gate {
    /// Returns space-separated `opening=origin` pairs for the waiting room page. A site's `url` precedes its
    /// aliases.
    pub(crate) fn site_origins(&self) -> String {
        let pairs = self
            .sites
            .iter()
            .flat_map(|site| site.origins().map(|origin| format!("{}={origin}", site.opening)));
        pairs.collect::<Vec<_>>().join(" ")
    }
}

fn validate_waiting_room_url(sites: &[SiteConfig]) -> impl FnOnce(&str, &()) -> garde::Result {
    move |url, ()| match sites {
        [] => Ok(()),
        _ => check_origin("room_url", url).map_err(|error| garde::Error::new(error.to_string())),
    }
}

fn validate_sites(sites: &[SiteConfig], (): &()) -> garde::Result {
    sites.iter().enumerate().try_for_each(|(at, site)| {
        site.check(&sites[..at]).map_err(|error| garde::Error::new(format!("site `{}`: {error}", site.name)))
    })
}
