//! `usher audit keys`: who created, revoked or removed which key, and when.

use std::collections::BTreeSet;
use std::path::PathBuf;
use std::process::ExitCode;

use clap::Args;
use usher_backup::logs;
use usher_config::Config;
use usher_events::event::{KeyAction, KeyChange, KeyPurpose, KeysChanged};
use usher_text::terminal;
use usher_text::user_text::{escape_line, isolate};

use super::{AuditError, LogOptions, reading};

#[derive(Debug, Args)]
pub struct Options {
    #[command(flatten)]
    source: LogOptions,
    /// Also write the changes as JSON; `-` for standard output instead of text.
    #[arg(long, value_name = "FILE")]
    json: Option<PathBuf>,
}

pub(super) async fn run(config: &Config, Options { source, json }: Options) -> Result<ExitCode, AuditError> {
    if let Some(extract) = reading::open_if_extract(config, &source)? {
        if super::write_json(&Vec::<KeyChange>::new(), json.as_deref())? {
            return Ok(ExitCode::SUCCESS);
        }
        let mut text = "an extract has no key changes, only the public receipt keys\n".to_owned();
        text.extend(
            extract
                .header
                .receipt_keys()
                .map(|key| format!("  `{}`: {}\n", isolate(&key.id), isolate(&key.x))),
        );
        return Ok(terminal::print(&text));
    }

    let position = source.as_of.as_ref().map_or(u64::MAX, |as_of| as_of.position(KeysChanged::PARTITION));
    let register = logs::logged_keys(config, &reading::log_location(config, &source), position)
        .await
        .map_err(AuditError::log)?;

    let mut changes: Vec<_> = register.changes().collect();
    // List each key's revocation once. An earlier release may have rewritten it without the key's name, so
    // keep the entry that has the name, which sorts last.
    let mut revoked = BTreeSet::new();
    changes.reverse();
    changes.retain(
        |change| !matches!(change.action, KeyAction::Revoked { sha256, .. } if !revoked.insert(sha256)),
    );
    changes.sort_by_key(|change| change.at);

    if super::write_json(&changes, json.as_deref())? {
        return Ok(ExitCode::SUCCESS);
    }
    let text: String = changes.iter().map(format_change).collect();
    Ok(terminal::print(if text.is_empty() { "the log records no key changes\n" } else { &text }))
}

fn format_change(KeyChange { at, by, action }: &KeyChange) -> String {
    let what = match action {
        KeyAction::Created { name, role, .. } => format!("created the {role} key `{name}`"),
        KeyAction::Revoked { name, sha256 } if name.is_empty() => {
            format!("revoked the key with SHA-256 {sha256}")
        }
        KeyAction::Revoked { name, .. } => format!("revoked the key `{name}`"),
        KeyAction::Published { signs: KeyPurpose::Passes, id, .. } => {
            format!("published the pass key `{id}`")
        }
        KeyAction::Published { signs: KeyPurpose::Receipts, id, .. } => {
            format!("published the receipt key `{id}`")
        }
        KeyAction::Destroyed { opening } => format!("destroyed the subject key of `{opening}`"),
        KeyAction::Removed { id, .. } => format!("removed the signing key `{id}`"),
        KeyAction::SalesPaused { .. } => "paused sales".to_owned(),
        KeyAction::SalesResumed { .. } => "resumed sales".to_owned(),
    };
    format!("{}  {} {}\n", at.to_rfc3339(), isolate(by), escape_line(what))
}
