//! Openings as they were kept by a version: what a later one reads back is only
//! right if it makes the same of their events.

use std::collections::BTreeMap;
use std::path::Path;

use proptest::strategy::{Strategy, ValueTree};
use proptest::test_runner::TestRunner;
use serde::{Deserialize, Serialize};
use usher_events::time::Timestamp;
use usher_opening::{Fact, Opening, VERSION};
use usher_shelf::snapshot;

use crate::greedy::{self, Sale};
use crate::life::Happened;
use crate::{asks, count, lived};

/// What happened to an opening, and what it came to.
#[derive(Serialize, Deserialize)]
struct StoredOpening {
    happened: Vec<(Option<Fact>, Timestamp)>,
    came_to: Opening,
}

fn came_to(happened: &[(Option<Fact>, Timestamp)]) -> Opening {
    let mut opening = Opening::default();
    for (fact, at) in happened {
        match fact {
            Some(fact) => opening.fold(fact).unwrap(),
            None => opening.new_writer(*at),
        }
    }
    opening
}

/// Few evenings on which everything happens that there is.
fn evenings() -> Vec<StoredOpening> {
    let (mut runner, mut met, mut evenings) = (TestRunner::deterministic(), BTreeMap::new(), Vec::new());
    let random = (0..256).map(|_| lived(asks::history(60).new_tree(&mut runner).unwrap().current()).unwrap());
    for life in random.chain((0..30).map(|seed| greedy::play(Sale::Protected, seed).unwrap())) {
        let before = met.len();
        count(&life, &mut met);
        let happened: Vec<_> = life
            .history
            .into_iter()
            .map(|happened| match happened {
                Happened::Fact(fact) => (Some(fact), Timestamp(0)),
                Happened::Takeover(at) => (None, at),
            })
            .collect();
        if met.len() > before {
            let came_to = came_to(&happened);
            evenings.push(StoredOpening { happened, came_to });
        }
    }
    evenings
}

/// Should folding give another result, or an opening be written otherwise,
/// `VERSION` goes up: else an usher that was updated would go on with what the
/// last one thought.
#[test]
fn what_this_version_kept_of_openings_is_what_it_makes_of_their_events() {
    let name = format!("tests/histories/kept/{VERSION}.snapshot");
    let file = Path::new(env!("CARGO_MANIFEST_DIR")).join(name);
    if !file.exists() {
        snapshot::write(&file, "of evenings", |_| Ok(evenings())).unwrap();
        panic!("{} is new: commit it, and remove the last one", file.display());
    }
    let (evenings, _) = snapshot::read::<Vec<StoredOpening>>(&file, "of evenings").unwrap();
    assert!(!evenings.is_empty());
    for StoredOpening { happened, came_to: kept } in evenings {
        let (now, kept) = (serde_json::to_value(came_to(&happened)), serde_json::to_value(&kept));
        assert_eq!(now.unwrap(), kept.unwrap(), "raise `VERSION` in crates/opening/src/lib.rs");
    }
}
