//! Startup warnings about capabilities that the settings leave disabled. Without
//! them, the first sign of a missing setting is a failed request during a sale.

use secrecy::{ExposeSecret, SecretString};
use tracing::{info, warn};
use usher_config::Config;
use usher_http::auth::KeyKind;

/// The long-running roles.
#[derive(Debug, Clone, Copy, PartialEq, Eq, clap::ValueEnum)]
pub(crate) enum Service {
    Serve,
    Command,
    Projector,
    Query,
}

/// Logs each capability of `service` that is disabled, with the setting that enables it.
pub(crate) fn log_disabled(service: Service, config: &Config) {
    use Service::{Command, Projector, Query, Serve};

    let report = |services: &[Service], is_unset: bool, setting: &str, consequence: &str| {
        if !is_unset || !services.contains(&service) {
            return;
        }
        let variable = setting.to_uppercase().replace('.', "__");
        let message = format!("{setting} (USHER_{variable}) is not set: {consequence}");
        // `serve` generates its keys and is meant to run without any settings.
        if service == Serve { info!("{message}") } else { warn!("{message}") }
    };
    let lacks_key = |key: &SecretString, kind: KeyKind| {
        key.expose_secret().is_empty() && config.auth.keys.iter().all(|key| key.kind != kind)
    };

    report(
        &[Command],
        config.postgres.url.expose_secret().is_empty(),
        "postgres.url",
        "API key management, entry claims and webhook redelivery are disabled on this instance",
    );
    report(
        &[Command, Query],
        lacks_key(&config.auth.operator_key, KeyKind::Operator),
        "auth.operator_key",
        "auth.keys has no operator either, so only keys created in the console can manage openings",
    );
    report(
        &[Serve, Command],
        lacks_key(&config.auth.merchant_key, KeyKind::Merchant),
        "auth.merchant_key",
        "auth.keys has no merchant either, so only keys created in the console can confirm payments",
    );
    report(
        &[Serve, Command],
        config.claims.issuers.is_empty(),
        "claims.issuers",
        "entry claims are disabled",
    );
    report(
        &[Serve, Command],
        config.draw.beacon_url.is_empty(),
        "draw.beacon_url",
        "a draw that uses a beacon waits until an operator submits its round",
    );
    report(
        &[Serve, Projector],
        config.webhooks.receivers.is_empty(),
        "webhooks.receivers",
        "webhooks are disabled",
    );
    report(
        &[Serve, Query],
        !config.pages.has_shop(),
        "pages.payment_url",
        "the seat page cannot send visitors to a shop to pay",
    );
    report(
        &[Serve, Query],
        config.pages.qr_reader.is_empty(),
        "pages.qr_reader",
        "the door page cannot scan QR codes in browsers without a built-in reader, such as Safari",
    );
}
