//! Compares a log with evidence held by third parties: published checkpoints, and visitors' receipts.

use std::collections::{BTreeMap, BTreeSet};
use std::path::{Path, PathBuf};

use clap::Args;
use serde::Serialize;
use signed_note::Verifier;
use usher_audit::evidence::Evidence;
use usher_audit::published_heads::ChainHead;
use usher_audit::validation::{LogValidator, RecordClass};
use usher_config::Config;
use usher_events::ids::OpeningId;
use usher_text::bounded_file::{MAX_FILE_BYTES, read_bounded};

use super::checkpoints::PublishedTree;
use super::reading::{self, LogReader, ReadResult};
use super::receipts::ReceiptChecker;
use super::witness_key::WitnessKey;
use super::{AuditError, LogOptions};

#[derive(Debug, Default, Args)]
#[group(id = "evidence")]
pub(super) struct Options {
    /// Compare the log with the checkpoints published in this directory, and with any saved copies placed next to
    /// them.
    #[arg(long, value_name = "DIR")]
    published: Option<PathBuf>,
    /// Require this witness's cosignature on a checkpoint. Get the key from the witness, not from the organiser.
    /// May be repeated.
    #[arg(long, value_name = "NAME+ID+KEY", requires = "published")]
    witness_key: Vec<WitnessKey>,
    /// Compare the log with the visitors' receipts in this file, one per line.
    #[arg(long, value_name = "FILE")]
    receipts: Option<PathBuf>,
    /// File with the keys published at `/.well-known/usher-receipts.json`. Defaults to the configured keys, or
    /// those stored with the log.
    #[arg(long, value_name = "FILE", requires = "receipts")]
    keys: Option<PathBuf>,
    /// Whether only the openings that the evidence covers need to be read.
    #[arg(skip)]
    is_focused: bool,
}

impl Options {
    pub(super) fn for_receipts(receipts: PathBuf, keys: Option<PathBuf>) -> Self {
        Self { receipts: Some(receipts), keys, is_focused: true, ..Self::default() }
    }
}

/// The result of verifying the checkpoints in a directory.
#[derive(Debug, Default, Serialize)]
pub(super) struct CheckedCheckpoints {
    pub(super) heads: usize,
    pub(super) checkpoints: usize,
    /// The log names in the checkpoints. A witness tracks each name separately.
    pub(super) origins: BTreeSet<String>,
    /// Witnesses whose cosignatures were verified.
    pub(super) witnesses: BTreeSet<String>,
    /// The signer names of signatures that could not be verified, because their keys were not given.
    pub(super) unverified: BTreeSet<String>,
    /// Error messages for checkpoints that do not match the published hash chain heads, or lack a valid
    /// signature.
    pub(super) differences: Vec<String>,
    /// How many published hash chain heads, from the first, the log's key and all given witnesses signed.
    #[serde(skip)]
    signed: usize,
    /// How many of the `differences` only say that a witness has cosigned nothing.
    #[serde(skip)]
    absent_witnesses: usize,
}

impl CheckedCheckpoints {
    /// Whether the only difference is a missing cosignature, which an outage of the witness also causes.
    pub(super) fn only_lacks_cosignatures(&self) -> bool {
        self.absent_witnesses > 0 && self.absent_witnesses == self.differences.len()
    }

    fn read(folder: &Path, witnesses: &[WitnessKey]) -> Result<(Self, Vec<ChainHead>), AuditError> {
        let files = PublishedTree::checkpoint_files(folder).map_err(AuditError::bad_request)?;
        let keys = PublishedTree::read_keys(folder).map_err(AuditError::bad_request)?;
        // Read the checkpoints before the heads, because `watch` writes heads before the checkpoint that
        // covers them.
        let notes: Vec<_> = files.iter().map(|file| (file, read_bounded(file, MAX_FILE_BYTES))).collect();
        let published = PublishedTree::read(folder).map_err(AuditError::bad_request)?;

        let mut found = Self { heads: published.heads.len(), checkpoints: files.len(), ..Self::default() };
        let mut signed = Vec::new();
        for (file, note) in notes {
            let note = note.map_err(|error| AuditError::Asked(format!("{}: {error}", file.display())))?;
            match published.verify_note(file, &note, &keys, witnesses) {
                Ok(checkpoint) => signed.push(checkpoint),
                Err(why) => found.differences.push(why.to_string()),
            }
        }

        found.signed = signed.iter().map(|checkpoint| checkpoint.head_count).max().unwrap_or(0);
        for name in witnesses.iter().map(Verifier::name) {
            let cosigned =
                signed.iter().filter(|checkpoint| checkpoint.witnesses.iter().any(|it| it == name));
            match cosigned.map(|checkpoint| checkpoint.head_count).max() {
                Some(size) => found.signed = found.signed.min(size),
                None => {
                    found.differences.push(format!("no checkpoint is cosigned with the key of {name}"));
                    found.absent_witnesses += 1;
                }
            }
        }

        for checkpoint in signed {
            found.origins.insert(checkpoint.log_name);
            found.witnesses.extend(checkpoint.witnesses);
            found.unverified.extend(checkpoint.unverified_signers);
        }
        Ok((found, published.heads))
    }
}

/// The result of checking the receipts in a file.
#[derive(Debug, Default, Serialize)]
pub(super) struct CheckedReceipts {
    pub(super) receipts: usize,
    /// Number of receipts skipped because they are for other openings, or for positions after `--as-of`.
    pub(super) skipped: usize,
    pub(super) differences: Vec<String>,
}

/// The result for each kind of evidence that was given.
#[derive(Debug, Default, Serialize)]
pub(super) struct EvidenceResults {
    #[serde(skip_serializing_if = "Option::is_none")]
    pub(super) published: Option<CheckedCheckpoints>,
    #[serde(skip_serializing_if = "Option::is_none")]
    pub(super) receipts: Option<CheckedReceipts>,
}

impl EvidenceResults {
    pub(super) fn differences(&self) -> impl Iterator<Item = &String> {
        let checkpoints = self.published.iter().flat_map(|it| &it.differences);
        checkpoints.chain(self.receipts.iter().flat_map(|it| &it.differences))
    }
}

/// Returns how many records of each opening the heads cover.
fn covered_by_opening(heads: &[ChainHead]) -> BTreeMap<OpeningId, u64> {
    let mut covered = BTreeMap::<OpeningId, u64>::new();
    for head in heads {
        let records = covered.entry(head.opening.clone()).or_default();
        *records = head.seq.max(*records);
    }
    covered
}

/// Counts the covered records that the log has. Evidence can reach beyond the end of a truncated log.
fn count_covered(validator: &LogValidator, covered: &BTreeMap<OpeningId, u64>) -> u64 {
    validator.heads().filter_map(|head| Some(head.seq.min(*covered.get(&head.opening)?))).sum()
}

/// Reads and checks the log, and compares it with the evidence. Fails if the evidence covers no record.
pub(super) async fn read(
    config: &Config,
    source: &LogOptions,
    only: Option<&OpeningId>,
    options: &Options,
    mut each: impl FnMut(&RecordClass<'_>),
) -> Result<(ReadResult, EvidenceResults), AuditError> {
    let (extracted, trailer) =
        reading::open_if_extract(config, source)?.map(|it| (it.header.opening, it.trailer)).unzip();
    let only = only.or(extracted.as_ref());

    let applies = |head: &ChainHead| {
        let position = reading::head_position(head, trailer.as_ref());
        only.is_none_or(|only| *only == head.opening)
            && source.as_of.as_ref().is_none_or(|as_of| position <= as_of.position(head.partition))
    };
    let covers_nothing = |path: &Path| {
        let of = only.map(|opening| format!(" of opening `{opening}`")).unwrap_or_default();
        let before = source.as_of.as_ref().map(|as_of| format!(" before {as_of}")).unwrap_or_default();
        AuditError::Asked(format!("{} covers no record{of}{before}, so it proves nothing", path.display()))
    };

    let mut heads = Vec::new();
    let mut signed = Vec::new();
    let mut compared = EvidenceResults::default();
    if let Some(folder) = &options.published {
        let (checkpoints, published) = CheckedCheckpoints::read(folder, &options.witness_key)?;
        signed.extend(published[..checkpoints.signed].iter().filter(|head| applies(head)).cloned());
        if signed.is_empty() && checkpoints.differences.is_empty() {
            return Err(covers_nothing(folder));
        }
        heads.extend(published.into_iter().filter(applies));
        compared.published = Some(checkpoints);
    }
    let checkpointed = covered_by_opening(&signed);

    let mut receipts = ReceiptChecker::default();
    if let Some(file) = &options.receipts {
        receipts = ReceiptChecker::load(config, source, file, options.keys.as_deref(), applies).await?;
        if receipts.heads().next().is_none() {
            return Err(covers_nothing(file));
        }
        heads.extend(receipts.heads());
        signed.extend(receipts.heads());
    }
    let covered = covered_by_opening(&signed);

    // If the evidence covers a single opening, read only that opening's partition.
    let only = only.or_else(|| covered.keys().next().filter(|_| options.is_focused && covered.len() == 1));
    let mut opened = LogReader::new(config, source, only)?;
    heads.into_iter().for_each(|head| opened.add_published_head(head));
    let mut read = reading::read(opened, source, |seen| {
        receipts.apply(seen);
        each(seen);
    })
    .await?;
    read.validator.finish();
    compared.receipts = options.receipts.as_ref().map(|_| receipts.finish(&read.validator.referee));

    let checkpointed_records = count_covered(&read.validator, &checkpointed);
    read.validator.set_checkpointed_records(checkpointed_records);
    let published = compared.published.as_ref();
    read.validator.evidence = Evidence {
        checkpoints: published.map_or(0, |it| it.checkpoints),
        witnesses: published.iter().flat_map(|it| it.witnesses.iter().cloned()).collect(),
        receipts: compared.receipts.as_ref().map_or(0, |it| it.receipts),
        records: count_covered(&read.validator, &covered),
        ..read.validator.evidence
    };
    Ok((read, compared))
}

#[cfg(test)]
mod tests {
    use super::*;

    // These fixtures were published by `usher audit watch`, and cosigned by the witness program litewitness
    // 0.6.1.
    const SAMPLE_HEADS_FILE: &str = r#"{"opening":"concert","partition":12,"position":2,"seq":1,"chain":"a53c11e8a4c19d248bbebe04e862b5a992bacd1a5eb60b7f23c9c1e8123a626b"}
"#;
    const SAMPLE_KEYS_FILE: &str = "usher+2485bb97+AQPzOn5lHILgd9QJ0pJzMVAGBpkrrwcmxGLsaXFlwB3R";
    const COSIGNED_CHECKPOINT: &str = "usher
1
SnIST2P6JQC3MdlUb5YplxuHpEYX/8kLzMiOrZ/6iWM=

— usher JIW7l947rST7DNq9od30tvTS5niQofu8dqzUvRZNoyqvbzXGcJYquNuSgcztWqLVTMhCf62egoYfnbTdwaJ0h6Zn1Ac=
— witness.example maHNBwAAAABrL1LapKt9GyxiHjNyI7M7HVo50vTQKAv8X8c57kjXV81zaQ5gtZHtLBvCTt+1IQfSCO0cHdYhtaqgS+MyBFvDxcK8DA==
";
    const WITNESS_PUBLIC_KEY: &str = "witness.example+99a1cd07+BBYyxJn4p8Bcte1nj3miybePKpLGSyQWqV5JGDjvcO4U";

    fn check_checkpoint(checkpoint: &str, witnesses: &[&str]) -> CheckedCheckpoints {
        let folder = tempfile::tempdir().unwrap();
        for (name, text) in
            [("heads.jsonl", SAMPLE_HEADS_FILE), ("keys", SAMPLE_KEYS_FILE), ("checkpoint", checkpoint)]
        {
            std::fs::write(folder.path().join(name), text).unwrap();
        }
        let witnesses: Vec<WitnessKey> = witnesses.iter().map(|key| key.parse().unwrap()).collect();
        CheckedCheckpoints::read(folder.path(), &witnesses).unwrap().0
    }

    #[test]
    fn a_cosignature_is_accepted_only_if_the_given_witness_key_verifies_it() {
        let name = BTreeSet::from(["witness.example".to_owned()]);
        let verified = check_checkpoint(COSIGNED_CHECKPOINT, &[WITNESS_PUBLIC_KEY]);
        assert_eq!((verified.signed, &verified.witnesses, verified.differences), (1, &name, vec![]));
        let unchecked = check_checkpoint(COSIGNED_CHECKPOINT, &[]);
        assert_eq!((unchecked.witnesses, unchecked.unverified), (BTreeSet::new(), name));
        let backdated =
            check_checkpoint(&COSIGNED_CHECKPOINT.replace("AAABrL1La", "AAABrL1Ka"), &[WITNESS_PUBLIC_KEY]);
        assert!(backdated.differences[0].ends_with("the cosignature of witness.example is invalid"));
        let stripped =
            check_checkpoint(COSIGNED_CHECKPOINT.split("— witness").next().unwrap(), &[WITNESS_PUBLIC_KEY]);
        assert_eq!(stripped.differences, ["no checkpoint is cosigned with the key of witness.example"]);
        assert!(stripped.only_lacks_cosignatures() && !backdated.only_lacks_cosignatures());
        assert!(WITNESS_PUBLIC_KEY.replace("witness", "other").parse::<WitnessKey>().is_err());
    }
}
