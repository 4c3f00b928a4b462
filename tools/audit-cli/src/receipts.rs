//! Compares each visitor's receipt with the log at the receipt's position.

use std::collections::{BTreeMap, HashSet};
use std::path::Path;

use usher_audit::formatting::{api_name, format_count};
use usher_audit::history::History;
use usher_audit::published_heads::ChainHead;
use usher_audit::rule_checker::{Rule, RuleChecker};
use usher_audit::validation::RecordClass;
use usher_config::Config;
use usher_events::event::TicketState;
use usher_events::ids::OpeningId;
use usher_http::receipt::Receipt;
use usher_log::record::Offset;
use usher_text::bounded_file::read_bounded;
use usher_text::text_file;

use super::evidence::CheckedReceipts;
use super::receipt::receipt_key_ring;
use super::{AuditError, LogOptions};

/// One file may have the receipts of all visitors of a large sale.
const MAX_RECEIPTS_FILE_BYTES: usize = 1024 * 1024 * 1024;

#[derive(Default)]
pub(super) struct ReceiptChecker {
    openings: BTreeMap<OpeningId, OpeningReceipts>,
    skipped_receipt_count: usize,
}

#[derive(Default)]
struct OpeningReceipts {
    history: History,
    /// The opening's receipts, sorted by log position.
    receipts: Vec<(ChainHead, Receipt)>,
    /// For each receipt that the log has reached, how it differs from the log, if at all.
    differences: Vec<Option<String>>,
}

impl ReceiptChecker {
    /// Verifies the signatures of all receipts in `file`, and keeps those for whose hash chain head `applies`
    /// returns true.
    pub(super) async fn load(
        config: &Config,
        source: &LogOptions,
        file: &Path,
        keys: Option<&Path>,
        applies: impl Fn(&ChainHead) -> bool,
    ) -> Result<Self, AuditError> {
        let keys = match keys {
            Some(keys) => {
                serde_json::from_str(&text_file::read(keys).map_err(AuditError::Asked)?).map_err(|error| {
                    AuditError::Asked(format!("{}: not a valid key set: {error}", keys.display()))
                })?
            }
            None => serde_json::from_slice(&receipt_key_ring(config, source).await?.published())
                .map_err(AuditError::bad_request)?,
        };

        let unreadable = |cause: &str| AuditError::Asked(format!("{}: {cause}", file.display()));
        let bytes =
            read_bounded(file, MAX_RECEIPTS_FILE_BYTES).map_err(|error| unreadable(&error.to_string()))?;
        let text = text_file::decode(&bytes).map_err(|error| unreadable(&error.to_string()))?;

        let mut loaded = Self::default();
        // Skip duplicate receipts, which add no evidence.
        let mut lines = HashSet::new();
        for (line, text) in (1..).zip(text.lines().map(str::trim)) {
            if text.is_empty() || !lines.insert(text) {
                continue;
            }

            let receipt = Receipt::verify(text, &keys)
                .map_err(|why| AuditError::Asked(format!("{}, line {line}: {why}", file.display())))?;
            let head = receipt.as_of.positions().first().map(|&(partition, position)| ChainHead {
                opening: receipt.opening.clone(),
                partition,
                position,
                seq: receipt.seq,
                chain: receipt.chain,
            });
            match head.filter(&applies) {
                Some(head) => {
                    loaded.openings.entry(head.opening.clone()).or_default().receipts.push((head, receipt))
                }
                None => loaded.skipped_receipt_count += 1,
            }
        }

        if lines.is_empty() {
            return Err(AuditError::Asked(format!("{}: there is no receipt in it", file.display())));
        }
        loaded.openings.values_mut().for_each(|it| it.receipts.sort_by_key(|(head, _)| head.position));
        Ok(loaded)
    }

    pub(super) fn heads(&self) -> impl Iterator<Item = ChainHead> {
        self.openings.values().flat_map(|it| &it.receipts).map(|(head, _)| head.clone())
    }

    pub(super) fn apply(&mut self, seen: &RecordClass<'_>) {
        let RecordClass::Counted(valid_record) = seen else { return };
        let Some(opening) = self.openings.get_mut(valid_record.opening) else { return };
        opening.compare_up_to(valid_record.stored.offset);
        if opening.differences.len() < opening.receipts.len() {
            opening.history.apply(valid_record);
        }
    }

    /// Returns the results. Call this after the log's last record. A broken hash chain before a receipt is
    /// reported instead of any other difference.
    pub(super) fn finish(self, checker: &RuleChecker) -> CheckedReceipts {
        let changes: Vec<_> =
            checker.violations().iter().filter(|it| it.broken.rule() == Rule::Unchanged).collect();
        let mut checked =
            CheckedReceipts { receipts: 0, skipped: self.skipped_receipt_count, differences: Vec::new() };
        for (id, mut opening) in self.openings {
            opening.compare_up_to(Offset::MAX);
            checked.receipts += opening.receipts.len();
            for ((head, receipt), difference) in opening.receipts.iter().zip(opening.differences) {
                let change = changes.iter().find(|it| it.opening == id && it.offset <= head.position);
                let why = change.map(|it| it.broken.to_string()).or(difference);
                checked
                    .differences
                    .extend(why.map(|why| format!("ticket {} in `{id}`: {why}", receipt.ticket)));
            }
        }
        checked
    }
}

impl OpeningReceipts {
    /// Compares the receipts up to `position`. The history must contain exactly the records before it.
    fn compare_up_to(&mut self, position: Offset) {
        let due =
            self.receipts[self.differences.len()..].iter().take_while(|(head, _)| head.position <= position);
        self.differences.extend(due.map(|(_, receipt)| describe_receipt_mismatch(receipt, &self.history)));
    }
}

fn describe_receipt_mismatch(receipt: &Receipt, history: &History) -> Option<String> {
    let Some(visitor) = history.find(&receipt.ticket).map(|at| &history.visitors[at as usize]) else {
        return Some("it had not joined according to the log".to_owned());
    };
    if let Some(number) = receipt.number.filter(|number| *number != visitor.number) {
        return Some(format!(
            "the receipt says number {}, the log {}",
            format_count(number),
            format_count(visitor.number)
        ));
    }
    // A ticket whose place was transferred to another device counts as having left.
    let state = if visitor.ticket == receipt.ticket { visitor.state } else { TicketState::Left };
    (state != receipt.state)
        .then(|| format!("the receipt says `{}`, the log `{}`", api_name(&receipt.state), api_name(&state)))
}
