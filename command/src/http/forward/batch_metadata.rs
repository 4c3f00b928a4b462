//! The metadata of a batch's commands. It travels in a header, because an instance rejects a batch whose body has an
//! unknown field.

use axum::http::{HeaderMap, HeaderName, HeaderValue};

use crate::http::stated::Stated;

/// Holds each command's statement as a query string, in order and separated by commas.
const METADATA_HEADER: HeaderName = HeaderName::from_static("usher-batch-metadata");
/// The room for a batch's statements and request ids. hyper refuses an HTTP/2 request with more than 16 KiB of headers.
const MAX_HEADER_BYTES: usize = 14 * 1024;

/// One command's metadata, encoded for the header.
#[derive(Debug, Default)]
pub(super) struct Statement(String);

impl Statement {
    pub(super) fn from_query(query: &str) -> Self {
        let encoded = Stated::from_query(query).to_query();

        // Invalid bytes grow when they are encoded. No venue's name comes near this size.
        if encoded.len() > MAX_HEADER_BYTES / 2 { Self::default() } else { Self(encoded) }
    }
}

/// Splits `commands` into batches whose headers the owner accepts. `headers_of` returns a command's statement and its
/// request id.
pub(super) fn split_to_fit<T>(commands: Vec<T>, headers_of: fn(&T) -> (&Statement, &str)) -> Vec<Vec<T>> {
    if commands.iter().all(|command| headers_of(command).0.0.is_empty()) {
        return vec![commands];
    }

    let mut batches = Vec::new();
    let mut batch = Vec::new();
    let mut header_bytes = 0;
    for command in commands {
        let (Statement(statement), request_id) = headers_of(&command);
        let bytes = statement.len() + request_id.len() + ",,".len();
        if header_bytes + bytes > MAX_HEADER_BYTES {
            batches.push(std::mem::take(&mut batch));
            header_bytes = 0;
        }
        header_bytes += bytes;
        batch.push(command);
    }
    batches.push(batch);

    batches
}

/// Adds the header, unless no command states anything.
pub(super) fn add_to<'a>(headers: &mut HeaderMap, statements: impl Iterator<Item = &'a Statement>) {
    let list = Vec::from_iter(statements.map(|statement| statement.0.as_str())).join(",");

    if list.bytes().any(|byte| byte != b',') {
        headers.extend(HeaderValue::try_from(list).map(|list| (METADATA_HEADER, list)));
    }
}

/// What each command of a batch stated, in order. The header is omitted if none stated anything.
pub(super) fn from_headers(headers: &HeaderMap) -> Vec<Stated> {
    let list = headers.get(METADATA_HEADER).and_then(|list| list.to_str().ok());

    list.into_iter().flat_map(|list| list.split(',')).map(Stated::from_query).collect()
}

#[cfg(test)]
mod tests {
    use usher_events::metadata::Metadata;

    use super::super::MAX_BATCH_ITEMS;
    use super::*;

    #[test]
    fn a_full_batch_of_long_names_is_split_and_each_command_keeps_its_own_venue() {
        let stated = |nth: usize| match nth % 3 {
            0 => Stated::default(),
            _ => Stated(Metadata::from_members([("venue".to_owned(), format!("루멘 시네마, 강남 {nth}관"))])),
        };
        let sent = Vec::from_iter((0..MAX_BATCH_ITEMS).map(stated));
        let commands = sent.iter().map(|it| (Statement::from_query(&it.to_query()), "r".repeat(64)));

        let mut received = Vec::new();
        for batch in split_to_fit(commands.collect(), |(statement, id)| (statement, id)) {
            let mut headers = HeaderMap::new();
            add_to(&mut headers, batch.iter().map(|(statement, _)| statement));
            assert!(headers[METADATA_HEADER].len() + batch.len() * 65 <= MAX_HEADER_BYTES);
            received.extend(from_headers(&headers));
        }

        assert_eq!(received, sent);
    }

    #[test]
    fn a_batch_that_states_nothing_stays_whole_and_has_no_header() {
        let commands = (0..MAX_BATCH_ITEMS).map(|_| (Statement::default(), "r".repeat(64)));

        let batches = split_to_fit(commands.collect(), |(statement, id)| (statement, id));
        let mut headers = HeaderMap::new();
        add_to(&mut headers, batches[0].iter().map(|(statement, _)| statement));

        assert_eq!(batches.len(), 1);
        assert!(headers.is_empty());
    }
}
