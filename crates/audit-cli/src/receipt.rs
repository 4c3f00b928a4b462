//! `usher audit receipt`: whether the log kept what visitors were promised.

use std::collections::BTreeMap;
use std::path::{Path, PathBuf};
use std::process::ExitCode;

use clap::Args;
use secrecy::SecretString;
use serde::de::DeserializeOwned;
use usher_audit::history::History;
use usher_audit::published_heads::Head;
use usher_audit::referee::{Rule, Violation};
use usher_audit::words::{count, name, some};
use usher_backup::inventory::RECEIPT_KEY;
use usher_backup::logs::Location;
use usher_backup::{log_copy, logs};
use usher_config::Config;
use usher_events::event::Signs;
use usher_events::ids::OpeningId;
use usher_http::key_ring;
use usher_http::receipt::{Receipt, ReceiptKeys};
use usher_runtime::key_rings;
use usher_text::{terminal, text_file};

use super::{BROKEN, Failure, Source, reading};

#[derive(Debug, Args)]
pub struct Options {
    #[command(flatten)]
    source: Source,
    /// File with one receipt per line, as saved by the page or a visitor.
    #[arg(value_name = "FILE")]
    receipts: PathBuf,
    /// File with the keys published at `/.well-known/usher-receipts.json`. Defaults to the configured keys, or
    /// those stored next to the log.
    #[arg(long, value_name = "FILE")]
    keys: Option<PathBuf>,
}

fn text_of(file: &Path) -> Result<String, Failure> {
    text_file::read(file).map_err(Failure::Asked)
}

fn json_of<T: DeserializeOwned>(file: &Path) -> Result<T, Failure> {
    serde_json::from_str(&text_of(file)?)
        .map_err(|error| Failure::Asked(format!("{}: not a valid key set: {error}", file.display())))
}

/// The keys of receipts: as configured, or the one that `serve` keeps beside its log.
pub(super) fn own_keys(config: &Config, source: &Source) -> Result<Vec<(String, SecretString)>, Failure> {
    let made = match reading::place_of(config, source) {
        Location::Directory(dir) => std::fs::read_to_string(dir.join(RECEIPT_KEY)).ok(),
        Location::File(_) | Location::Kafka(_) => None,
    };
    let made = made.map(|secret| SecretString::from(secret.trim().to_owned()));
    key_rings::ring_of(&config.receipt.keys, made).map_err(Failure::asked)
}

/// The keys in use, and the former ones in the key register.
async fn known_keys(config: &Config, source: &Source) -> Result<ReceiptKeys, Failure> {
    let place = reading::place_of(config, source);
    let mut register = logs::logged_keys(config, &place, u64::MAX).await.map_err(Failure::log)?;
    match log_copy::stored_register(config, &place).await {
        Ok(stored) => register.add(stored.changes()),
        // An auditor may have access to the log only.
        Err(error) => tracing::warn!(%error, "using only the keys in the settings and the log"),
    }
    let mut own = own_keys(config, source)?;
    own.retain(|(_, secret)| !key_ring::public_key_of(secret).is_ok_and(|key| register.has_removed(&key)));
    let ring = key_rings::receipt_ring(config, own).map_err(Failure::asked)?;
    ring.ring().retain(register.verifying(Signs::Receipts));
    if ring.ring().is_empty() {
        return Err(Failure::asked("no receipt keys are configured: pass the published ones with --keys"));
    }
    Ok(ring)
}

pub(super) async fn run(config: &Config, options: Options) -> Result<ExitCode, Failure> {
    let published = match &options.keys {
        Some(file) => json_of(file)?,
        None => {
            let keys = known_keys(config, &options.source).await?;
            serde_json::from_slice(&keys.published()).map_err(Failure::asked)?
        }
    };
    let mut receipts = Vec::new();
    for (line, text) in (1..).zip(text_of(&options.receipts)?.lines()) {
        if !text.trim().is_empty() {
            let receipt = Receipt::read(text.trim(), &published);
            let file = options.receipts.display();
            receipts.push(receipt.map_err(|why| Failure::Asked(format!("{file}, line {line}: {why}")))?);
        }
    }
    if receipts.is_empty() {
        return Err(Failure::Asked(format!("{}: there is no receipt in it", options.receipts.display())));
    }
    compare(config, &options.source, &receipts).await
}

/// Reads the log, and says of each receipt whether it is as it was.
async fn compare(config: &Config, source: &Source, receipts: &[Receipt]) -> Result<ExitCode, Failure> {
    let mut histories: BTreeMap<OpeningId, History> =
        receipts.iter().map(|receipt| (receipt.opening.clone(), History::default())).collect();
    let only = histories.keys().next().filter(|_| histories.len() == 1).cloned();
    let heads = receipts.iter().flat_map(|receipt| {
        let head = |(partition, position): &(u32, u64)| Head {
            opening: receipt.opening.clone(),
            partition: *partition,
            position: *position,
            seq: receipt.seq,
            chain: receipt.chain,
        };
        receipt.as_of.positions().iter().map(head)
    });
    let mut read = reading::read_with(config, source, only.as_ref(), heads, |seen| {
        reading::note_each(&mut histories, seen);
    })
    .await?;
    read.judge.end();
    let broken: Vec<&Violation> =
        read.judge.referee.violations().iter().filter(|it| it.broken.rule() == Rule::Unchanged).collect();
    let (mut text, mut kept) = (String::new(), 0);
    for receipt in receipts {
        match differs(receipt, &histories[&receipt.opening], &broken) {
            None => kept += 1,
            Some(why) => {
                let (ticket, opening) = (receipt.ticket, &receipt.opening);
                text += &format!("  BROKEN  ticket {ticket} in `{opening}`: {why}\n");
            }
        }
    }
    let is_kept = kept == receipts.len();
    let head = if is_kept { "The log kept its promise" } else { "THE LOG WAS CHANGED" };
    let is_as_it_was = "as it was, number, place and all that was before it";
    terminal::say(&format!(
        "{head}\n{text}  {} of {} {is_as_it_was}\n",
        count(kept as u64),
        some(receipts.len(), "receipt is", "receipts are")
    ));
    Ok(if is_kept { ExitCode::SUCCESS } else { BROKEN.into() })
}

/// Why the log is not as a receipt says.
fn differs(receipt: &Receipt, history: &History, broken: &[&Violation]) -> Option<String> {
    let position = receipt.as_of.position(history.partition);
    let before = |it: &&&Violation| it.opening == receipt.opening && it.offset <= position;
    if let Some(broken) = broken.iter().find(before) {
        return Some(broken.broken.to_string());
    }
    let Some(visitor) = history.find(&receipt.ticket) else {
        return Some("nobody joined with it".to_owned());
    };
    let number = history.visitors[visitor as usize].number;
    if receipt.number.is_some_and(|told| told != number) {
        let told = receipt.number.unwrap_or_default();
        return Some(format!("it had number {}, and has number {}", count(told), count(number)));
    }
    let state = history.visitor_at(visitor, position);
    (state != Some(receipt.state)).then(|| {
        let is = state.map_or_else(|| "not there yet".to_owned(), |state| name(&state));
        format!("it was {} then, and is told to have been {is}", name(&receipt.state))
    })
}
