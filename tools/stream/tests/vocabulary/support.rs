//! Test support: translates one partition's records into public events, as JSON.

use serde_json::{Value, json};
use usher_log::record::{Offset, StoredRecord};
use usher_stream::translator::{Selection, TranslationError, Translator};

/// Returns the events from the offset `from` on, and the error that ended the translation.
pub(crate) fn try_translate(
    log: &[StoredRecord],
    selection: Selection,
    from: Offset,
) -> (Vec<Value>, Result<(), TranslationError>) {
    let (mut translator, mut all) = (Translator::new(selection, &[&std::env::temp_dir()]), Vec::new());
    let result = log.chunks(3).try_for_each(|records| {
        translator
            .translate(0, records, from, |events, _| all.extend(events.iter().map(|event| json!(event))))
    });
    (all, result)
}

pub(crate) fn translate(log: &[StoredRecord]) -> Vec<Value> {
    let (events, result) = try_translate(log, Selection::default(), 0);
    result.unwrap();
    events
}

/// Returns the `data` of the events of one type.
pub(crate) fn data_of<'a>(events: &'a [Value], kind: &str) -> Vec<&'a Value> {
    events.iter().filter(|event| event["type"] == kind).map(|event| &event["data"]).collect()
}

pub(crate) fn krw(amount: i64) -> Value {
    json!({"amount": amount, "currency": "KRW"})
}

/// Renumbers the records of `log` into one tenure with consecutive offsets. Call it after adding or removing records.
pub(crate) fn renumber(log: &mut [StoredRecord]) {
    let tenure = log[0].record.headers.tenure;
    for (offset, stored) in (0..).zip(log) {
        (stored.offset, stored.record.headers.n, stored.record.headers.tenure) = (offset, offset, tenure);
    }
}
