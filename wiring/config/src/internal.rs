//! Settings that only usher's own crates read. Unsupported: any release may change this module.

use std::path::Path;

use serde::Deserialize;
use usher_command::claims::IssuerConfig;

use crate::{Claims, Config, ConfigError};

/// The settings that accompany [`Config`], whose structs cannot gain a field without breaking other programs.
#[derive(Debug, Clone, Copy, Default)]
#[non_exhaustive]
pub struct ExtraSettings {
    /// `claims.member_tickets`
    pub member_tickets: bool,
}

/// Like [`Config::load`], and also returns the extra settings.
pub fn load(file: Option<&Path>) -> Result<(Config, ExtraSettings), ConfigError> {
    let layers = crate::all_layers(file)?;
    let config = Config::from_layers(layers.clone())?;
    let member_tickets =
        layers.extract_inner("claims.member_tickets").map_err(|error| ConfigError::Form(Box::new(error)))?;
    Ok((config, ExtraSettings { member_tickets }))
}

/// The `[claims]` section as it is written, so that every way of loading [`Config`] accepts and checks all its keys.
#[derive(Deserialize)]
#[serde(deny_unknown_fields)]
pub(crate) struct ClaimsSection {
    keep_days: u32,
    issuers: Vec<IssuerConfig>,
    #[serde(default, rename = "member_tickets")]
    _member_tickets: bool,
}

impl From<ClaimsSection> for Claims {
    fn from(ClaimsSection { keep_days, issuers, .. }: ClaimsSection) -> Self {
        Self { keep_days, issuers }
    }
}
