//! Seeds faults into valid histories, to show that the rule checker catches each kind.

use proptest::strategy::{Strategy, ValueTree};
use proptest::test_runner::{Config, RngAlgorithm, TestRng, TestRunner};
use serde_json::{Value, json};
use usher_events::event::Event;
use usher_testing::HistoryChecker;

use crate::greedy::{self, SaleKind};
use crate::run_history;
use crate::simulation::opening_id;
use crate::steps::{self, Step};

/// How many random histories are searched for an event into which a fault can be injected.
const MAX_HISTORIES_SEARCHED: usize = 40;

/// An event with its actor and wheelchair flag, as passed to the rule checker.
#[derive(Debug, Clone)]
pub(crate) struct CheckerInput {
    pub(crate) event: Event,
    pub(crate) actor: String,
    pub(crate) has_wheelchair_user: bool,
}

/// Generates a valid history of events, without writer takeovers.
fn valid_history(seed: u64) -> Vec<CheckerInput> {
    if seed.is_multiple_of(2) {
        let sale = if seed.is_multiple_of(4) { SaleKind::WithAntiAbuseRules } else { SaleKind::Plain };
        return greedy::simulate_sale(sale, seed).unwrap().checker_inputs;
    }
    let rng = TestRng::from_seed(RngAlgorithm::ChaCha, &seed.to_le_bytes().repeat(4));
    let mut runner = TestRunner::new_with_rng(Config::default(), rng);
    let mut steps = steps::any_history(150).new_tree(&mut runner).unwrap().current();
    steps.retain(|step| !matches!(step, Step::Takeover));
    run_history(steps).unwrap().checker_inputs
}

/// Copies `original` with the field at the JSON `pointer` set to `value`. `None` if the result is not a valid
/// event.
fn with_field(original: &CheckerInput, pointer: &str, value: Value) -> Option<CheckerInput> {
    let mut body = json!(original.event);
    let (parent, name) = pointer.rsplit_once('/')?;
    match body.pointer_mut(parent)? {
        Value::Object(fields) => drop(fields.insert(name.to_owned(), value)),
        list => *list.get_mut(name.parse::<usize>().ok()?)? = value,
    }
    // An event's JSON must begin with its type and version.
    body.as_object_mut()?.retain(|field, _| field != "type" && field != "v");
    let (kind, version) = (original.event.kind(), original.event.newest_version());
    let text = format!(r#"{{"type":"{kind}","v":{version},{}"#, &body.to_string()[1..]);
    Some(CheckerInput { event: serde_json::from_str(&text).ok()?, ..original.clone() })
}

/// The faulty histories that result from applying `edit` to the event at `index`. `faults.txt` describes the
/// edits.
fn mutated_histories(history: &[CheckerInput], index: usize, edit: &str) -> Vec<Vec<CheckerInput>> {
    let original = &history[index];
    let field = |of: &CheckerInput, pointer: &str| json!(of.event).pointer(pointer).cloned();
    let replacements: Vec<Option<CheckerInput>> = match edit.splitn(3, ' ').collect::<Vec<_>>()[..] {
        ["drop"] => return vec![[&history[..index], &history[index + 1..]].concat()],
        ["copy", offset] => {
            let end = index.checked_add_signed(offset.parse().unwrap());
            let copy = end.and_then(|end| history.get(..=end)).and_then(|before| {
                let copy = with_field(original, "/at", json!(before.last()?.event.at()))?;
                Some([before, &[copy]].concat())
            });
            return Vec::from_iter(copy);
        }
        ["by", actor] => vec![Some(CheckerInput { actor: actor.to_owned(), ..original.clone() })],
        ["no-wheelchair"] => vec![Some(CheckerInput { has_wheelchair_user: false, ..original.clone() })],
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

fn first_violation(history: &[CheckerInput]) -> Option<String> {
    let mut checker = HistoryChecker::new(opening_id());
    history.iter().find_map(|next| checker.apply(&next.event, &next.actor, next.has_wheelchair_user).err())
}

#[test]
fn the_rule_checker_catches_every_seeded_fault() {
    let faults =
        std::fs::read_to_string(concat!(env!("CARGO_MANIFEST_DIR"), "/tests/histories/faults.txt")).unwrap();
    let is_caught = |line: &str| {
        let [_, seed, kind, edit, finding] = line.split(" | ").collect::<Vec<_>>()[..] else {
            panic!("malformed line: {line}");
        };
        (seed.parse().unwrap()..).take(MAX_HISTORIES_SEARCHED).map(valid_history).any(|history| {
            let places = (0..history.len()).filter(|index| history[*index].event.kind() == kind);
            let mut mutants = places.flat_map(|index| mutated_histories(&history, index, edit));
            mutants.any(|mutant| first_violation(&mutant).is_some_and(|found| found.contains(finding)))
        })
    };
    let missed: Vec<_> = faults.lines().filter(|line| !line.starts_with('#') && !is_caught(line)).collect();
    assert!(missed.is_empty(), "the rule checker missed these faults: {missed:#?}");
}
