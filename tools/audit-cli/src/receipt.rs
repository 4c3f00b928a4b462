//! `usher audit receipt`: checks that the log matches visitors' receipts.

use std::path::PathBuf;
use std::process::ExitCode;

use clap::Args;
use secrecy::SecretString;
use usher_audit::formatting::{count_with_noun, format_count};
use usher_backup::inventory::RECEIPT_KEY_FILE;
use usher_backup::logs::Location;
use usher_backup::{log_copy, logs};
use usher_config::Config;
use usher_events::event::KeyPurpose;
use usher_http::key_ring::{self, PublicKey};
use usher_http::receipt::ReceiptKeys;
use usher_runtime::key_rings;
use usher_text::terminal;
use usher_text::user_text::escape_line;

use super::{AuditError, EXIT_VIOLATION, LogOptions, evidence, reading};

#[derive(Debug, Args)]
pub struct Options {
    #[command(flatten)]
    source: LogOptions,
    /// File with one receipt per line, as saved by the page or a visitor.
    #[arg(value_name = "FILE")]
    receipts: PathBuf,
    /// File with the keys published at `/.well-known/usher-receipts.json`. Defaults to the configured keys, or
    /// those stored next to the log.
    #[arg(long, value_name = "FILE")]
    keys: Option<PathBuf>,
}

/// Returns the private receipt keys: the configured ones, or the one that `serve` stores next to its log.
pub(super) fn local_receipt_keys(
    config: &Config,
    source: &LogOptions,
) -> Result<Vec<(String, SecretString)>, AuditError> {
    let generated = match reading::log_location(config, source) {
        Location::Directory(dir) => std::fs::read_to_string(dir.join(RECEIPT_KEY_FILE)).ok(),
        Location::File(_) | Location::Kafka(_) => None,
    };
    let generated = generated.map(|secret| SecretString::from(secret.trim().to_owned()));
    key_rings::signing_key_pairs(&config.receipt.keys, generated).map_err(AuditError::bad_request)
}

/// Returns the public receipt keys from the settings, the key register and the data directory.
pub(super) async fn public_keys(config: &Config, source: &LogOptions) -> Result<Vec<PublicKey>, AuditError> {
    let location = reading::log_location(config, source);
    let mut register = logs::logged_keys(config, &location, u64::MAX).await.map_err(AuditError::log)?;
    match log_copy::stored_register(config, &location).await {
        Ok(stored) => register.add(stored.changes()),
        // This is not fatal, because an auditor may have access to the log only.
        Err(error) => tracing::warn!(%error, "using only the keys in the settings and the log"),
    }
    for (id, secret) in local_receipt_keys(config, source)? {
        let PublicKey { x, .. } = key_ring::public_key_of(&secret).map_err(AuditError::bad_request)?;
        register.publish(KeyPurpose::Receipts, PublicKey { id, x });
    }
    Ok(register.verification_keys(KeyPurpose::Receipts))
}

/// Returns the public receipt keys as a key ring. Fails if there are none.
pub(super) async fn receipt_key_ring(
    config: &Config,
    source: &LogOptions,
) -> Result<ReceiptKeys, AuditError> {
    let keys = ReceiptKeys::without_secrets(&config.pass.issuer);
    keys.ring().retain(public_keys(config, source).await?);
    if keys.ring().is_empty() {
        return Err(AuditError::bad_request(
            "no receipt keys are configured: pass the published ones with --keys",
        ));
    }
    Ok(keys)
}

pub(super) async fn run(config: &Config, options: Options) -> Result<ExitCode, AuditError> {
    let receipts = evidence::Options::for_receipts(options.receipts, options.keys);
    let (_, compared) = evidence::read(config, &options.source, None, &receipts, |_| {}).await?;
    let evidence::CheckedReceipts { receipts, skipped, differences } = compared.receipts.unwrap_or_default();
    let mut text =
        if differences.is_empty() { "The log kept its promise\n" } else { "THE LOG WAS CHANGED\n" }
            .to_owned();
    text.extend(differences.iter().map(|difference| format!("  BROKEN  {}\n", escape_line(difference))));
    let matching = format_count(receipts - differences.len());
    let all = count_with_noun(receipts, "receipt", "receipts");
    text += &format!("  the log matches {matching} of {all} in number, state and all earlier records\n");
    if skipped > 0 {
        text += &format!(
            "  {} after --as-of, and not checked\n",
            count_with_noun(skipped, "receipt is", "receipts are")
        );
    }
    terminal::show(&text);
    Ok(if differences.is_empty() { ExitCode::SUCCESS } else { EXIT_VIOLATION.into() })
}
