//! Detects instances of an older usher version during a rolling upgrade.

use std::sync::atomic::{AtomicU32, Ordering};
use std::time::Duration;

use tokio::sync::watch;
use tracing::{info, warn};
use usher_events::formats;
use usher_http::server::Readiness;
use usher_log::kafka::Members;

/// How long to wait for the brokers to list the `command` instances before assuming they never will.
const MEMBERS_TIMEOUT: Duration = Duration::from_secs(30);
/// The component name under which mixed versions are reported in the readiness check.
const READINESS_COMPONENT: &str = "versions";

/// Keeps `format`, the newest event format that the writers may use, readable by every `command` instance.
/// Reports to `readiness` while an older instance is running.
pub(super) async fn limit_format_to_members(
    mut members: watch::Receiver<Option<Members>>,
    format: &AtomicU32,
    readiness: &Readiness,
) {
    if tokio::time::timeout(MEMBERS_TIMEOUT, members.wait_for(Option::is_some)).await.is_err() {
        warn!(
            "cannot detect older usher instances through the brokers: replace them before using new features"
        );
        format.store(formats::NEWEST, Ordering::Relaxed);
    }

    let mut last_reported = None;
    loop {
        let found = members.borrow_and_update().clone();
        // An empty group says nothing about versions: this instance has not joined yet, or has given way.
        if let Some(found) = found.filter(|found| found.count > 0) {
            format.store(found.format, Ordering::Relaxed);
            let why = (found.format < formats::NEWEST).then(|| older_instance_message(&found));
            match &why {
                Some(why) if last_reported.as_ref() != Some(why) => {
                    warn!(why, "instances are running different versions");
                    readiness.set_degraded(READINESS_COMPONENT, why.clone());
                }
                None if last_reported.is_some() => {
                    info!("all instances support the newest format");
                    readiness.set(READINESS_COMPONENT, Ok(()));
                }
                _ => {}
            }
            last_reported = why;
        }

        if members.changed().await.is_err() {
            return;
        }
    }
}

fn older_instance_message(members: &Members) -> String {
    let oldest = members.oldest.join(", ");
    format!(
        "an older usher runs at {oldest}: commands whose events it cannot read are refused until it is \
         upgraded"
    )
}

#[cfg(test)]
mod tests {
    use std::sync::Arc;

    use usher_testing::Wait;

    use super::*;

    /// Waits until `format` has the `wanted` value.
    async fn wait_for_format(
        members_channel: &watch::Sender<Option<Members>>,
        format: &AtomicU32,
        wanted: u32,
    ) {
        let what = format!("format {wanted} for {:?}", members_channel.borrow());
        let written = async || format.load(Ordering::Relaxed) == wanted;
        Wait::up_to(Duration::from_secs(300)).every_ms(10).until(&what, written).await;
    }

    #[tokio::test(start_paused = true)]
    async fn writers_use_the_event_format_of_the_oldest_running_instance() {
        let (members_sender, members_channel) = watch::channel(None);
        let format = Arc::new(AtomicU32::new(1));
        let (shared_format, readiness) = (Arc::clone(&format), Readiness::default());
        tokio::spawn(
            async move { limit_format_to_members(members_channel, &shared_format, &readiness).await },
        );
        let members = |format| Some(Members { count: 2, format, oldest: vec!["10.0.0.7".to_owned()] });
        members_sender.send_replace(members(formats::NEWEST));
        wait_for_format(&members_sender, &format, formats::NEWEST).await;
        members_sender.send_replace(members(1));
        wait_for_format(&members_sender, &format, 1).await;
        members_sender.send_replace(members(formats::NEWEST));
        wait_for_format(&members_sender, &format, formats::NEWEST).await;
    }

    #[tokio::test(start_paused = true)]
    async fn the_newest_format_is_used_if_the_brokers_never_report_the_members() {
        let (members_sender, members_channel) = watch::channel(None);
        let format = Arc::new(AtomicU32::new(1));
        let shared_format = Arc::clone(&format);
        tokio::spawn(async move {
            limit_format_to_members(members_channel, &shared_format, &Readiness::default()).await
        });
        wait_for_format(&members_sender, &format, formats::NEWEST).await;
    }
}
