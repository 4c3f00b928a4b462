//! Prints what a copy verified, and warns about what it lacks.

use tracing::warn;
use usher_config::Config;
use usher_events::draw::commitment;
use usher_events::event::KeyPurpose;
use usher_log::copy::Copier;
use usher_runtime::key_rings::{self, GENERATED_DRAW_KEY_ID};
use usher_text::terminal;

use super::plan::CopyPlan;
use crate::inventory::{DRAW_KEY_FILE, OPERATOR_HASH_FILE};
use crate::logs::Location;

pub(super) fn print_copy_position(copier: &Copier, plan: &CopyPlan) {
    let ends = (0_u32..).zip(copier.ends()).filter(|(_, end)| *end > 0);
    let ends: Vec<String> = ends.map(|(partition, end)| format!("{partition}.{end}")).collect();
    let summary = copier.summary();
    let newest = plan.expected.newest.map(|at| format!("; the newest record is from {}", at.to_rfc3339()));
    terminal::show(&format!(
        "records copied and verified: {}{}\nlog position of the copy (partition.offset): {}\n",
        summary.records,
        newest.unwrap_or_default(),
        ends.join(",")
    ));
}

pub(super) fn print_contents(CopyPlan { to, checked, expected, state, .. }: &CopyPlan) {
    let width = expected.heads.keys().map(|opening| opening.as_str().len()).fold("opening".len(), usize::max);
    // A copy that continues a backup does not read the earlier records, so it sees only the openings that changed.
    let continues_backup = to.file.read_starts().values().any(|start| start.end > 0);
    let mut text = match (expected.heads.len(), continues_backup) {
        (0, true) => "no opening has changed since the earlier backup\n".to_owned(),
        (0, false) => "the log has no openings\n".to_owned(),
        (count, true) => {
            format!("verified openings: {count} (those that changed since the earlier backup)\n")
        }
        (count, false) => format!("verified openings: {count}\n"),
    };

    if !expected.heads.is_empty() {
        text += &format!("  {:width$}  {:>10}  chain head\n", "opening", "events");
    }
    for (opening, head) in &expected.heads {
        text += &format!("  {:width$}  {:>10}  {}\n", opening.as_str(), head.events, head.chain);
    }

    text += &format!(
        "receipt keys: {}, subject keys: {}, API keys created: {}, revoked: {}, undelivered webhooks: {}\n",
        state.register.verification_keys(KeyPurpose::Receipts).len(),
        state.subjects.values().flatten().count(),
        state.register.created().len(),
        state.register.revoked().len(),
        state.webhooks.as_ref().map_or(0, |outbox| outbox.messages.len()),
    );
    if let Some(checked) = checked {
        text += &format!("checked for damage: {}% of what the file had before\n", checked.percent);
    }
    terminal::show(&text);
}

pub(super) fn warn_of_missing_data(plan: &CopyPlan) {
    let CopyPlan { from, to, expected, tally_before_copy, state, .. } = plan;
    if let Some(damage) = &from.file.damage {
        terminal::show(&format!("{} was copied only in part: {damage}\n", from.location));
    }
    if let Some(damage) = &to.file.damage {
        warn!(
            damage,
            "the destination's end was unusable and has been copied again: check its disk, unless the last copy was interrupted"
        );
    }

    match (&from.location, &from.file.trailer) {
        // The copy fails with the reason.
        _ if !plan.unread.is_empty() => {}
        (Location::Kafka(_), _) if from.state_store().is_none() => warn!(
            "postgres.url is not set for the source: subject keys and undelivered webhooks are not copied"
        ),
        (Location::File(_), None) => warn!(
            "the source is a bare log or an unfinished backup: it has no secret keys and no undelivered webhooks"
        ),
        (Location::File(_), Some(_)) if from.file.has_records_after_trailer => warn!(
            "the last copy to this backup did not finish: its keys and webhooks may be older than its last record"
        ),
        (Location::File(_), Some(trailer))
            if trailer.manifest.is_none() && !tally_before_copy.tips.is_empty() =>
        {
            warn!("backup format 1 does not record its predecessor: check that you left out no file")
        }
        _ => {}
    }

    if state.register.verification_keys(KeyPurpose::Receipts).is_empty() {
        warn!(
            "the copy has no receipt key: QR codes and receipts issued earlier are refused, unless the original key is in receipt.keys or `receipt.key` is put into the data directory"
        );
    }
    for (opening, _) in expected
        .heads
        .iter()
        .filter(|(opening, head)| head.has_subjects && !state.subjects.contains_key(opening))
    {
        warn!(%opening, "the copy has no subject key for this opening: new claims are refused");
    }
    for opening in &plan.lost_keys {
        warn!(
            %opening,
            "the source has lost this opening's subject key, and the backup keeps it: restore it with --state-only, \
             or erase it with `usher subjects destroy`"
        );
    }

    if matches!(to.location, Location::Kafka(_)) {
        if state.keys.contains_key(DRAW_KEY_FILE) {
            warn!(
                "openings that are not drawn yet need the secret in `draw.key`: add it to draw.keys with the \
                 id `local` (docs/operate/moving.md)"
            );
        }
        if let Some(sha256) = state.keys.get(OPERATOR_HASH_FILE)
            && !state.register.revoked().keys().any(|revoked| revoked.to_string() == *sha256)
        {
            warn!(
                sha256,
                "the roles accept the operator key that `serve` generated only if its hash is in auth.keys"
            );
        }
    }
}

/// Warns of openings that were scheduled with a generated draw key that is neither in the copy nor in
/// the settings. Other draw keys belong to the settings, which a backup does not contain.
pub(super) fn warn_of_lost_draw_key(config: &Config, CopyPlan { expected, state, .. }: &CopyPlan) {
    let generated = state.keys.get(DRAW_KEY_FILE).map(|secret| secret.as_str().into());
    let rings = [generated, None].map(|generated| key_rings::build_draw_keys(config, generated).ok());
    for (opening, undrawn) in &expected.undrawn {
        let mut seeds =
            rings.iter().flatten().flat_map(|ring| ring.seed(&undrawn.key_id, opening, undrawn.scheduled_by));
        if undrawn.key_id == GENERATED_DRAW_KEY_ID
            && !seeds.any(|seed| commitment(&seed) == undrawn.commitment)
        {
            warn!(
                %opening,
                "the copy lacks the draw key of this opening, which is not drawn yet: its partition accepts no \
                 commands until the original `draw.key` is restored (docs/operate/backup.md)"
            );
        }
    }
}
