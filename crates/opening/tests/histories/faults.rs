//! Seeds faults into valid histories, to show that the rule checker catches each kind.

use proptest::strategy::{Strategy, ValueTree};
use proptest::test_runner::{Config, RngAlgorithm, TestRng, TestRunner};
use serde_json::{Value, json};
use usher_events::event::Event;
use usher_rule_check::HistoryChecker;

use crate::greedy::{self, Sale};
use crate::run_history;
use crate::simulation::opening_id;
use crate::steps::{self, Step};

/// How many histories are searched for a place where a fault applies.
const SEARCHED: usize = 40;

/// One input of the rule checker.
#[derive(Debug, Clone)]
pub(crate) struct Checked {
    pub(crate) event: Event,
    pub(crate) actor: String,
    pub(crate) wheelchair: bool,
}

/// A valid history without takeovers.
fn history(seed: u64) -> Vec<Checked> {
    if seed.is_multiple_of(2) {
        let sale = if seed.is_multiple_of(4) { Sale::Protected } else { Sale::Plain };
        return greedy::simulate_sale(sale, seed).unwrap().checked;
    }
    let rng = TestRng::from_seed(RngAlgorithm::ChaCha, &seed.to_le_bytes().repeat(4));
    let mut runner = TestRunner::new_with_rng(Config::default(), rng);
    let mut steps = steps::history(150).new_tree(&mut runner).unwrap().current();
    steps.retain(|step| !matches!(step, Step::Takeover));
    run_history(steps).unwrap().checked
}

/// `original` with `value` at a JSON pointer, if that is a readable event.
fn with_field(original: &Checked, pointer: &str, value: Value) -> Option<Checked> {
    let mut body = json!(original.event);
    let (parent, name) = pointer.rsplit_once('/')?;
    match body.pointer_mut(parent)? {
        Value::Object(fields) => drop(fields.insert(name.to_owned(), value)),
        list => *list.get_mut(name.parse::<usize>().ok()?)? = value,
    }
    // The type and version must come first.
    body.as_object_mut()?.retain(|field, _| field != "type" && field != "v");
    let (kind, version) = (original.event.kind(), original.event.newest_version());
    let text = format!(r#"{{"type":"{kind}","v":{version},{}"#, &body.to_string()[1..]);
    Some(Checked { event: serde_json::from_str(&text).ok()?, ..original.clone() })
}

/// The histories that `edit` makes of the event at `index`. `faults.txt` describes the edits.
fn mutants(history: &[Checked], index: usize, edit: &str) -> Vec<Vec<Checked>> {
    let original = &history[index];
    let field = |of: &Checked, pointer: &str| json!(of.event).pointer(pointer).cloned();
    let replacements: Vec<Option<Checked>> = match edit.splitn(3, ' ').collect::<Vec<_>>()[..] {
        ["drop"] => return vec![[&history[..index], &history[index + 1..]].concat()],
        ["copy", offset] => {
            let end = index.checked_add_signed(offset.parse().unwrap());
            let copy = end.and_then(|end| history.get(..=end)).and_then(|before| {
                let copy = with_field(original, "/at", json!(before.last()?.event.at()))?;
                Some([before, &[copy]].concat())
            });
            return Vec::from_iter(copy);
        }
        ["by", actor] => vec![Some(Checked { actor: actor.to_owned(), ..original.clone() })],
        ["no-wheelchair"] => vec![Some(Checked { wheelchair: false, ..original.clone() })],
        ["set", pointer, value] => vec![with_field(original, pointer, value.parse().unwrap())],
        ["add", pointer, amount] => {
            let sum = field(original, pointer).and_then(|it| it.as_i64()?.checked_add(amount.parse().ok()?));
            vec![sum.and_then(|sum| with_field(original, pointer, json!(sum)))]
        }
        ["borrow", pointer, kind] => {
            let others = history.iter().filter(|other| other.event.kind() == kind);
            others.map(|other| with_field(original, pointer, field(other, pointer)?)).collect()
        }
        _ => panic!("unknown edit `{edit}`"),
    };
    let replace = |new| [&history[..index], &[new], &history[index + 1..]].concat();
    replacements.into_iter().flatten().map(replace).collect()
}

fn first_violation(history: &[Checked]) -> Option<String> {
    let mut checker = HistoryChecker::new(opening_id());
    history.iter().find_map(|next| checker.apply(&next.event, &next.actor, next.wheelchair).err())
}

#[test]
fn the_rule_checker_catches_every_seeded_fault() {
    let faults =
        std::fs::read_to_string(concat!(env!("CARGO_MANIFEST_DIR"), "/tests/histories/faults.txt")).unwrap();
    let is_caught = |line: &str| {
        let [_, seed, kind, edit, finding] = line.split(" | ").collect::<Vec<_>>()[..] else {
            panic!("malformed line: {line}");
        };
        (seed.parse().unwrap()..).take(SEARCHED).map(history).any(|history| {
            let places = (0..history.len()).filter(|index| history[*index].event.kind() == kind);
            let mut mutants = places.flat_map(|index| mutants(&history, index, edit));
            mutants.any(|mutant| first_violation(&mutant).is_some_and(|found| found.contains(finding)))
        })
    };
    let missed: Vec<_> = faults.lines().filter(|line| !line.starts_with('#') && !is_caught(line)).collect();
    assert!(missed.is_empty(), "not caught: {missed:#?}");
}
