//! Pauses sales in a restored deployment or a standby, and tells the operator what to check before resuming them.

use usher_config::Config;
use usher_events::event::SalesPause;
use usher_keys::KeyRegister;
use usher_runtime::key_rings;
use usher_text::terminal;

use super::plan::CopyPlan;
use super::{CopyOptions, Error};
use crate::inventory::OPERATOR_HASH_FILE;
use crate::logs::Location;

/// The name under which the key register records the pause.
const PAUSED_BY: &str = "log copy";

/// Whether the destination is a deployment that may lack records which were acknowledged. A move repeats its copy until
/// it is complete, but nothing shows what happened after a backup, a tear or a standby's last copy.
fn needs_pause(CopyPlan { from, to, .. }: &CopyPlan, options: &CopyOptions) -> bool {
    let may_lack_records =
        options.follow || matches!(from.location, Location::File(_)) || from.file.damage.is_some();
    may_lack_records && !matches!(to.location, Location::File(_)) && !options.state_only && !options.no_pause
}

pub(super) fn check_can_pause(plan: &CopyPlan, options: &CopyOptions) -> Result<(), Error> {
    if needs_pause(plan, options) && plan.to.state_store().is_none() {
        return Err(Error::PauseNeedsDatabase);
    }
    if needs_pause(plan, options) && plan.from.shares_database(&plan.to) {
        return Err(Error::PauseReachesSource);
    }
    Ok(())
}

/// Call this before the first record is copied, so that an interrupted restore is paused too.
pub(super) async fn pause_sales(plan: &mut CopyPlan, options: &CopyOptions) -> Result<(), Error> {
    let Some(home) = plan.to.state_store().filter(|_| needs_pause(plan, options)) else { return Ok(()) };

    // Store the whole register, because the roles take any stored one for complete.
    plan.state.register.pause_sales(PAUSED_BY);
    let stored = home.key_store().merge(&plan.state.register).await;
    stored.map_err(|cause| Error::State { location: "the keys".to_owned(), cause: cause.into() })
}

/// Keeps a standby's pause newer than any in `source`, so that the source cannot end it, and a failover is never
/// mistaken for a pause of the source. `register` has the changes of both.
pub(super) fn keep_paused(
    plan: &CopyPlan,
    options: &CopyOptions,
    source: SalesPause,
    register: &mut KeyRegister,
) {
    if needs_pause(plan, options) && source.number() >= plan.state.register.sales_pause().number() {
        register.pause_sales(PAUSED_BY);
    }
}

/// Lists the API keys that work at the destination, if its sales are paused, whether by this copy or an earlier one.
pub(super) fn print_next_steps(
    config: &Config,
    CopyPlan { to, state, .. }: &CopyPlan,
    options: &CopyOptions,
) {
    if to.state_store().is_none() || options.state_only || !state.register.sales_pause().is_active() {
        return;
    }
    if options.follow {
        return terminal::show(
            "usher will start on this copy with sales paused (docs/operate/moving.md, \"Continuous copies\")\n",
        );
    }

    let revoked = state.register.revoked();
    let configured =
        key_rings::api_keys(config, Vec::new()).map(|keys| keys.configured()).unwrap_or_default();
    let configured = configured.iter().map(|key| (key.config().clone(), ", in the settings"));
    let created = state.register.created().into_iter().map(|(key, _)| (key, ""));

    let mut keys = String::new();
    let generated = state.keys.get(OPERATOR_HASH_FILE);
    if generated.is_some_and(|hash| !revoked.keys().any(|revoked| revoked.to_string() == *hash)) {
        keys += "  operator (operator, generated)\n";
    }
    for (key, origin) in configured.chain(created).filter(|(key, _)| !revoked.contains_key(&key.sha256)) {
        keys += &format!("  {} ({}{origin})\n", key.name, key.kind.name());
    }

    terminal::show(&format!(
        "\nsales are paused: fans and channels cannot hold seats, but doors and the box office work\n\
         API keys that work, besides any others in the service's settings:\n{}\
         start usher, revoke again the keys that you revoked after the newest record, and book lost seats again\n\
         then resume sales in the console (docs/operate/recovery.md, \"Resuming sales after a restore\")\n",
        if keys.is_empty() { "  none\n" } else { &keys }
    ));
}
