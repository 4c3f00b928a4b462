//! Falsifies one event of a history by editing its JSON, so no code is specific to an event type.

use std::collections::BTreeMap;

use rand::RngExt;
use rand::rngs::StdRng;
use rand::seq::{IndexedRandom, IteratorRandom};
use serde_json::{Map, Value, json};
use usher_events::event::Event;
use usher_events::time::Timestamp;

use crate::history::HistoryStep;

/// Mutates events, taking replacement values from the history itself because those are the most likely to go
/// undetected.
#[derive(Default)]
pub(crate) struct Mutator {
    /// The values in the current history, by field name.
    values_by_field_name: BTreeMap<String, Vec<Value>>,
    strings_by_length: BTreeMap<usize, Vec<Value>>,
    /// Every field seen in any history, by event type and parent field, so that omitted fields can be added.
    known_fields: BTreeMap<String, Map<String, Value>>,
}

fn event_body(event: &Event) -> Value {
    let mut body = json!(event);
    body.as_object_mut().unwrap().retain(|field, _| field != "type" && field != "v");
    body
}

/// Returns an event of the same type with another body, or `None` if that does not deserialise.
fn with_body(event: &Event, body: &Value) -> Option<Event> {
    let text =
        format!(r#"{{"type":"{}","v":{},{}"#, event.kind(), event.newest_version(), &body.to_string()[1..]);
    serde_json::from_str(&text).ok()
}

fn with_timestamp(step: &HistoryStep, at: Timestamp) -> HistoryStep {
    let mut body = event_body(&step.event);
    body["at"] = json!(at);
    HistoryStep::new(&step.actor, with_body(&step.event, &body).unwrap())
}

impl Mutator {
    pub(crate) fn learn_from_history(&mut self, steps: &[HistoryStep]) {
        (self.values_by_field_name, self.strings_by_length) = Default::default();
        for step in steps.iter().filter(|step| !step.is_takeover()) {
            self.collect_values(step.event.kind(), "", &event_body(&step.event));
        }
    }

    fn collect_values(&mut self, kind: &str, name: &str, value: &Value) {
        self.values_by_field_name.entry(name.to_owned()).or_default().push(value.clone());
        match value {
            Value::String(text) => self.strings_by_length.entry(text.len()).or_default().push(value.clone()),
            Value::Array(items) => {
                items.iter().for_each(|item| self.collect_values(kind, &format!("{name}[]"), item))
            }
            Value::Object(fields) => {
                self.known_fields.entry(format!("{kind}.{name}")).or_default().extend(fields.clone());
                fields.iter().for_each(|(name, value)| self.collect_values(kind, name, value));
            }
            _ => {}
        }
    }

    /// Falsifies the event at `at`. Returns the new history, the index of its first difference, and a
    /// description of the mutation.
    pub(crate) fn create_mutant(
        &self,
        rng: &mut StdRng,
        steps: &[HistoryStep],
        at: usize,
    ) -> (Vec<HistoryStep>, usize, String) {
        let (step, mut mutant) = (&steps[at], steps.to_vec());
        let (from, description) = loop {
            match rng.random_range(0..20) {
                0 => {
                    mutant.remove(at);
                    break (at, "dropped".to_owned());
                }
                1 => {
                    mutant.insert(at, step.clone());
                    break (at, "duplicated".to_owned());
                }
                2 | 3 => {
                    // Keep the timestamps in order, or their order alone would reveal the swap.
                    let first = at - rng.random_range(0..2);
                    let Some([one, next]) = steps.get(first..first + 2) else { continue };
                    if one.is_takeover() || next.is_takeover() {
                        continue;
                    }
                    (mutant[first], mutant[first + 1]) =
                        (with_timestamp(next, one.event.at()), with_timestamp(one, next.event.at()));
                    break (first, "swapped".to_owned());
                }
                4..7 => {
                    let reach = *[6, 30, steps.len()].choose(rng).unwrap();
                    let target_index =
                        rng.random_range(at.saturating_sub(reach).max(1)..=(at + reach).min(steps.len()));
                    mutant.insert(target_index, with_timestamp(step, steps[target_index - 1].event.at()));
                    break (target_index, format!("inserted at {target_index}"));
                }
                7 | 8 => {
                    let actor = &steps.choose(rng).unwrap().actor;
                    if *actor != step.actor {
                        mutant[at].actor.clone_from(actor);
                        break (at, format!("by {actor}"));
                    }
                }
                _ => break (at, self.mutate_field(rng, &mut mutant[at])),
            }
        };
        (mutant, from, description)
    }

    pub(crate) fn mutate_field(&self, rng: &mut StdRng, step: &mut HistoryStep) -> String {
        loop {
            let mut body = event_body(&step.event);
            let path = self.mutate_value(rng, step.event.kind(), "", &mut body);
            let changed = with_body(&step.event, &body).filter(|event| *event != *step.event);
            if let Some((path, event)) = path.zip(changed) {
                *step = HistoryStep::new(&step.actor, event);
                return format!("changed{path}");
            }
        }
    }

    /// Mutates `value` or something nested in it, and returns the path to the change.
    fn mutate_value(&self, rng: &mut StdRng, kind: &str, name: &str, value: &mut Value) -> Option<String> {
        let other = |rng: &mut StdRng, name: &str| self.values_by_field_name.get(name)?.choose(rng).cloned();
        match (&mut *value, rng.random_range(0..10)) {
            (Value::Object(fields), 0) => drop(fields.remove(&fields.keys().choose(rng)?.clone())),
            (Value::Object(fields), 1 | 2) => {
                let known = self.known_fields.get(&format!("{kind}.{name}"))?;
                let (field, example) =
                    known.iter().filter(|(field, _)| !fields.contains_key(*field)).choose(rng)?;
                fields.insert(field.clone(), other(rng, field).unwrap_or_else(|| example.clone()));
            }
            (Value::Object(fields), _) => {
                let (field, inner) = fields.iter_mut().choose(rng)?;
                return Some(format!(" {field}{}", self.mutate_value(rng, kind, field, inner)?));
            }
            (_, 0..3) => *value = other(rng, name)?,
            (Value::Array(items), 3) => drop(items.remove((0..items.len()).choose(rng)?)),
            (Value::Array(items), 4) => items.reverse(),
            (Value::Array(items), 5) => items.push(items.choose(rng)?.clone()),
            (Value::Array(items), 6) => items.push(other(rng, &format!("{name}[]"))?),
            (Value::Array(items), _) => {
                let item = items.iter_mut().choose(rng)?;
                return self.mutate_value(rng, kind, &format!("{name}[]"), item);
            }
            (Value::Bool(flag), _) => *flag = !*flag,
            (Value::Number(number), _) => {
                let by = [1, -1, 1, -1, 2, 100, -100, 1_000, -1_000, 60_000, -60_000, 20_000_000_000]
                    .choose(rng)?;
                *value = json!(number.as_i64().or_else(|| number.as_f64().map(|it| it as i64))? + by);
            }
            (Value::String(text), 3) => text.clear(),
            (Value::String(text), 4 | 5) => {
                text.pop();
                text.push(*['0', '1', '3', 'a'].choose(rng)?);
            }
            (Value::String(text), _) => {
                *value = self.strings_by_length.get(&text.len())?.choose(rng)?.clone()
            }
            (Value::Null, _) => *value = other(rng, name)?,
        }
        Some(String::new())
    }
}
