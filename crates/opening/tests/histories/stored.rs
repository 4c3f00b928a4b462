//! Openings as they were kept by a version: what a later one reads back is only
//! right if it makes the same of their events.

use std::collections::BTreeMap;
use std::path::Path;

use proptest::strategy::{Strategy, ValueTree};
use proptest::test_runner::TestRunner;
use serde::{Deserialize, Serialize};
use usher_events::time::Timestamp;
use usher_opening::{EventEnvelope, Opening, VERSION};
use usher_shelf::snapshot;

use crate::greedy::{self, Sale};
use crate::simulation::HistoryEntry;
use crate::{count_event_kinds, run_history, steps};

/// What happened to an opening, and what it came to.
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

/// Few evenings on which everything happens that there is.
fn sample_openings() -> Vec<StoredOpening> {
    let (mut runner, mut counts, mut openings) = (TestRunner::deterministic(), BTreeMap::new(), Vec::new());
    let random =
        (0..256).map(|_| run_history(steps::history(60).new_tree(&mut runner).unwrap().current()).unwrap());
    for life in random.chain((0..30).map(|seed| greedy::simulate_sale(Sale::Protected, seed).unwrap())) {
        let before = counts.len();
        count_event_kinds(&life, &mut counts);
        let happened: Vec<_> = life
            .history
            .into_iter()
            .map(|happened| match happened {
                HistoryEntry::Fact(fact) => (Some(fact), Timestamp(0)),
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

/// Should folding give another result, or an opening be written otherwise,
/// `VERSION` goes up: else an usher that was updated would go on with what the
/// last one thought.
#[test]
fn what_this_version_kept_of_openings_is_what_it_makes_of_their_events() {
    let name = format!("tests/histories/kept/{VERSION}.snapshot");
    let file = Path::new(env!("CARGO_MANIFEST_DIR")).join(name);
    if !file.exists() {
        snapshot::write(&file, "of evenings", |_| Ok(sample_openings())).unwrap();
        panic!("{} is new: commit it, and remove the last one", file.display());
    }
    let (openings, _) = snapshot::read::<Vec<StoredOpening>>(&file, "of evenings").unwrap();
    assert!(!openings.is_empty());
    for StoredOpening { happened, came_to: stored } in openings {
        let (now, stored) = (serde_json::to_value(replay(&happened)), serde_json::to_value(&stored));
        assert_eq!(now.unwrap(), stored.unwrap(), "raise `VERSION` in crates/opening/src/lib.rs");
    }
}
