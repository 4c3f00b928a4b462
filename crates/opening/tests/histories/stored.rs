//! Checks that stored snapshots of the current version still equal a replay of their events.

use std::collections::BTreeMap;
use std::path::Path;

use proptest::strategy::{Strategy, ValueTree};
use proptest::test_runner::TestRunner;
use serde::{Deserialize, Serialize};
use usher_events::time::Timestamp;
use usher_opening::{EventEnvelope, Opening, VERSION};
use usher_spill::snapshot;

use crate::greedy::{self, SaleKind};
use crate::simulation::HistoryEntry;
use crate::{count_event_kinds, run_history, steps, turns};

/// An opening's history and its resulting state.
#[derive(Serialize, Deserialize)]
struct StoredOpening {
    happened: Vec<(Option<EventEnvelope>, Timestamp)>,
    came_to: Opening,
}

fn replay(happened: &[(Option<EventEnvelope>, Timestamp)]) -> Opening {
    let mut opening = Opening::default();
    for (fact, at) in happened {
        match fact {
            Some(fact) => opening.fold(fact).unwrap(),
            None => opening.apply_takeover(*at),
        }
    }
    opening
}

/// A small set of generated histories that together cover every event type and special case that occurred.
fn sample_openings() -> Vec<StoredOpening> {
    let (mut runner, mut counts, mut openings) = (TestRunner::deterministic(), BTreeMap::new(), Vec::new());
    let random = (0..256)
        .map(|_| run_history(steps::any_history(60).new_tree(&mut runner).unwrap().current()).unwrap());
    let greedy = (0..30).map(|seed| greedy::simulate_sale(SaleKind::WithAntiAbuseRules, seed).unwrap());
    for life in random.chain(greedy).chain((0..30).map(|seed| turns::simulate_sale(seed).unwrap())) {
        let before = counts.len();
        count_event_kinds(&life, &mut counts);
        let happened: Vec<_> = life
            .history
            .into_iter()
            .map(|happened| match happened {
                HistoryEntry::Event(fact) => (Some(fact), Timestamp(0)),
                HistoryEntry::Takeover(at) => (None, at),
            })
            .collect();
        if counts.len() > before {
            let came_to = replay(&happened);
            openings.push(StoredOpening { happened, came_to });
        }
    }
    openings
}

/// Fails if `fold` or the serialised layout changes without a new `VERSION`. An upgraded usher would
/// otherwise continue from stale snapshots.
#[test]
fn stored_snapshots_of_this_version_match_a_replay_of_their_events() {
    let name = format!("tests/histories/kept/{VERSION}.snapshot");
    let file = Path::new(env!("CARGO_MANIFEST_DIR")).join(name);
    if !file.exists() {
        snapshot::write(&file, "of evenings", |_| Ok(sample_openings())).unwrap();
        panic!("{} was created: commit it, and remove the previous version's file", file.display());
    }
    let (openings, _) = snapshot::read::<Vec<StoredOpening>>(&file, "of evenings").unwrap();
    assert!(!openings.is_empty());
    for StoredOpening { happened, came_to: stored } in openings {
        let (now, stored) = (serde_json::to_value(replay(&happened)), serde_json::to_value(&stored));
        assert_eq!(
            now.unwrap(),
            stored.unwrap(),
            "the stored state differs from a replay: raise `VERSION` in crates/opening/src/lib.rs"
        );
    }
}
