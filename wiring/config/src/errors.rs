//! Error messages for invalid settings. They never quote the value, which may be a misplaced secret.

use figment::error::{Actual, Kind};
use usher_command::draw_keys::DrawKeys;
use usher_http::auth::{KeyConfig, Keys};
use usher_http::key_ring::KeyRing;
use usher_projector::webhooks::{Receiver, ReceiverConfig};

use super::{DrawKey, SigningKey};

/// Text of at least this many characters may be a secret. Secrets are never shorter.
const MIN_SECRET_CHARS: usize = 32;

/// Formats all of figment's errors on one line.
pub(super) fn format_errors(errors: &figment::Error) -> String {
    errors.clone().into_iter().map(|error| format_error(&error)).collect::<Vec<_>>().join("; ")
}

fn format_error(error: &figment::Error) -> String {
    let path = error.path.join(".").to_lowercase();
    let source = error.origins().first().map(|origin| match &origin.metadata.source {
        Some(source) => format!(" in {source}"),
        None => format!(" in {}", origin.metadata.name),
    });
    let origin = source.unwrap_or_default();

    match &error.kind {
        Kind::UnknownField(name, known) => {
            let section = path.rsplit_once('.').map(|(section, _)| format!("{section}."));
            let section = section.unwrap_or_default();
            let known = known.join(", ");
            let name = if may_be_secret(name) { "..." } else { name.as_str() };
            format!("there is no setting `{section}{name}`{origin}; valid settings: {known}")
        }
        Kind::InvalidType(found, wanted) | Kind::InvalidValue(found, wanted) => {
            format!(
                "{path}: {} is needed, not {}{origin}",
                describe_expected_type(wanted),
                describe_actual_type(found)
            )
        }
        Kind::UnknownVariant(_, known) => format!("{path}: one of {} is needed{origin}", known.join(", ")),
        Kind::ISizeOutOfRange(_) | Kind::USizeOutOfRange(_) => {
            format!("{path}: the number is out of range{origin}")
        }
        Kind::Unsupported(found) | Kind::UnsupportedKey(found, _) => {
            format!("{path}: no setting accepts {}{origin}", describe_actual_type(found))
        }
        Kind::Message(message) => {
            let message = strip_source_lines(message);
            if path.is_empty() { format!("{message}{origin}") } else { format!("{path}: {message}{origin}") }
        }
        kind @ (Kind::InvalidLength(..) | Kind::MissingField(_) | Kind::DuplicateField(_)) => {
            format!("{path}: {kind}{origin}")
        }
        // A kind that figment adds may quote the value.
        _ => format!("{path}: the setting cannot be read{origin}"),
    }
}

fn may_be_secret(text: &str) -> bool {
    text.chars().count() >= MIN_SECRET_CHARS
}

/// Translates a Rust type name into the wording of a settings file.
fn describe_expected_type(wanted: &str) -> &str {
    match wanted {
        "a sequence" => "a list",
        "a string" | "path string" => "a text",
        "a boolean" => "true or false",
        "u8" | "u16" | "u32" | "u64" | "usize" => "a non-negative whole number",
        "i8" | "i16" | "i32" | "i64" | "isize" => "a whole number",
        wanted if wanted.starts_with("struct ") => "a table",
        wanted => wanted,
    }
}

fn describe_actual_type(found: &Actual) -> &'static str {
    match found {
        Actual::Bool(_) => "true or false",
        Actual::Unsigned(_) | Actual::Signed(_) | Actual::Float(_) => "this number",
        Actual::Char(_) | Actual::Str(_) | Actual::Bytes(_) => "this text",
        Actual::Seq => "a list",
        Actual::Map => "a table",
        _ => "this",
    }
}

/// Removes the quoted source lines, marked with `|`, from a TOML syntax error.
fn strip_source_lines(message: &str) -> String {
    message.lines().filter(|line| !line.contains('|')).collect::<Vec<_>>().join(": ")
}

/// Rejects an invalid list entry whose name may be a misplaced secret, and identifies it by index so that the
/// name is not printed. Other invalid entries are reported later, by name.
fn reject_by_index<T>(all: &[T], name: impl Fn(&T) -> &str, is_valid: impl Fn(&T) -> bool) -> garde::Result {
    match all.iter().position(|one| may_be_secret(name(one)) && !is_valid(one)) {
        Some(at) => Err(garde::Error::new(format!(
            "number {} cannot be used; is its name or id a secret that belongs elsewhere?",
            at + 1
        ))),
        None => Ok(()),
    }
}

pub(super) fn validate_api_keys(keys: &[KeyConfig], (): &()) -> garde::Result {
    reject_by_index(keys, |key| &key.name, |key| Keys::new(vec![key.clone()]).is_ok())
}

pub(super) fn validate_draw_keys(keys: &[DrawKey], (): &()) -> garde::Result {
    let is_valid = |key: &DrawKey| DrawKeys::new(vec![(key.id.clone(), key.secret.clone())]).is_ok();
    reject_by_index(keys, |key| &key.id, is_valid)
}

pub(super) fn validate_signing_keys(keys: &[SigningKey], (): &()) -> garde::Result {
    let is_valid = |key: &SigningKey| KeyRing::new(vec![(key.id.clone(), key.secret.clone())]).is_ok();
    reject_by_index(keys, |key| &key.id, is_valid)
}

pub(super) fn validate_receivers(receivers: &[ReceiverConfig], (): &()) -> garde::Result {
    let is_valid = |receiver: &ReceiverConfig| Receiver::from_configs(vec![receiver.clone()]).is_ok();
    reject_by_index(receivers, |receiver| &receiver.name, is_valid)
}

#[cfg(test)]
mod tests {
    use std::path::Path;

    use super::super::Config;

    /// A test secret whose length and characters are valid for every kind of key.
    const TEST_SECRET: &str = "s3cretAs3cretBs3cretCs3cretDs3cretEs3cretFw";
    /// A secret that could be parsed as a number.
    const NUMERIC_SECRET: &str = "31337313373";

    /// Returns the error from loading a file with this content and these environment variables.
    fn load_error(file: &str, variables: &[(&str, &str)]) -> String {
        let mut error_text = String::new();
        figment::Jail::expect_with(|jail| {
            // Clear the environment, because the test stack's variables would override the file.
            jail.clear_env();
            jail.create_file("usher.toml", file)?;
            for (name, value) in variables {
                jail.set_env(name, value);
            }
            error_text = Config::load(Some(Path::new("usher.toml"))).unwrap_err().to_string();
            Ok(())
        });
        error_text
    }

    #[track_caller]
    fn assert_mentions_without_leaking(error_text: &str, named: &str) {
        assert!(error_text.contains(named), "{error_text}");
        assert!(!error_text.contains("s3cret") && !error_text.contains("31337"), "{error_text}");
        assert_eq!(error_text.lines().count(), 1, "{error_text}");
    }

    #[test]
    fn a_misplaced_secret_does_not_appear_in_the_error() {
        let receiver = |secrets: &str| {
            format!("[{{name = \"shop\", url = \"https://shop.example\", secrets = {secrets}}}]")
        };
        let secret = format!("\"whsec_{TEST_SECRET}\"");
        for (section, key, value, named) in [
            (
                "webhooks",
                "receivers",
                receiver(&secret),
                "webhooks.receivers.0.secrets: a list is needed, not this text",
            ),
            (
                "webhooks",
                "receivers",
                receiver(NUMERIC_SECRET),
                "webhooks.receivers.0.secrets: a list is needed, not this number",
            ),
            (
                "webhooks",
                "receivers",
                receiver(&format!("[{{a = {secret}}}]")),
                "webhooks.receivers.0.secrets.0: a text is needed",
            ),
            (
                "webhooks",
                "receivers",
                format!("[{secret}]"),
                "webhooks.receivers.0: a table is needed, not this text",
            ),
            ("webhooks", "receivers", secret.clone(), "webhooks.receivers: a list is needed"),
            ("webhooks", "receivers", format!("[{{name = \"shop\", types = [{secret}]}}]"), "seats.held"),
            (
                "webhooks",
                "receivers",
                format!("[{{name = {secret}, url = \"https://a\", secrets = [\"shop\"]}}]"),
                "webhooks.receivers: number 1",
            ),
            ("draw", "keys", format!("\"{TEST_SECRET}\""), "draw.keys: a list is needed"),
            ("draw", "keys", format!("[\"{TEST_SECRET}\"]"), "draw.keys.0: a table is needed"),
            (
                "draw",
                "keys",
                format!("{{first = \"{TEST_SECRET}\"}}"),
                "draw.keys: a list is needed, not a table",
            ),
            (
                "draw",
                "keys",
                format!("[{{{TEST_SECRET} = \"first\"}}]"),
                "there is no setting `draw.keys.0....`",
            ),
            (
                "draw",
                "keys",
                format!("[{{id = \"{TEST_SECRET}\", secret = \"first\"}}]"),
                "draw.keys: number 1",
            ),
            (
                "draw",
                "keys",
                format!("[{{id = \"first\", secret = {NUMERIC_SECRET}}}]"),
                "draw.keys.0.secret: a text is needed",
            ),
            (
                "pass",
                "keys",
                format!("[{{id = \"first\", secret = [\"{TEST_SECRET}\"]}}]"),
                "pass.keys.0.secret: a text is needed, not a list",
            ),
            (
                "pass",
                "keys",
                format!("[{{id = \"{TEST_SECRET}\", secret = \"first\"}}]"),
                "pass.keys: number 1",
            ),
            (
                "auth",
                "operator_key",
                format!("[\"{TEST_SECRET}\"]"),
                "auth.operator_key: a text is needed, not a list",
            ),
            (
                "auth",
                "operator_key",
                NUMERIC_SECRET.to_owned(),
                "auth.operator_key: a text is needed, not this number",
            ),
            (
                "auth",
                "keys",
                format!("[{{name = \"a\", kind = \"{TEST_SECRET}\"}}]"),
                "auth.keys.0.kind: one of operator, merchant",
            ),
            (
                "auth",
                "keys",
                format!("[{{name = \"a\", kind = \"operator\", sha256 = \"{TEST_SECRET}\"}}]"),
                "auth.keys.0.sha256: ",
            ),
            (
                "auth",
                "keys",
                format!(
                    "[{{name = \"{TEST_SECRET}\", kind = \"operator\", sha256 = \"{}\"}}]",
                    "0".repeat(64)
                ),
                "auth.keys: number 1",
            ),
            (
                "log",
                "partitions",
                format!("\"{TEST_SECRET}\""),
                "log.partitions: a non-negative whole number is needed",
            ),
            ("trace", "format", format!("\"{TEST_SECRET}\""), "trace.format: one of text, json"),
            (
                "postgres",
                "url",
                format!("{{password = \"{TEST_SECRET}\"}}"),
                "postgres.url: a text is needed",
            ),
        ] {
            assert_mentions_without_leaking(
                &load_error(&format!("[{section}]\n{key} = {value}\n"), &[]),
                named,
            );
        }
    }

    #[test]
    fn a_toml_syntax_error_does_not_quote_the_file() {
        for line in [
            format!("operator_key = {TEST_SECRET}"),
            format!("operator_key = \"{TEST_SECRET}"),
            TEST_SECRET.to_owned(),
        ] {
            assert_mentions_without_leaking(
                &load_error(&format!("[auth]\n{line}\n"), &[]),
                "line 2, column ",
            );
        }
    }

    #[test]
    fn a_secret_in_a_malformed_variable_does_not_appear_in_the_error() {
        let not_closed = format!("[{{id = \"first\", secret = \"{TEST_SECRET}}}]");
        let variables = [("USHER_PASS__KEYS", &*not_closed), ("USHER_DRAW__KEYS", TEST_SECRET)];
        for (variable, named) in variables.iter().zip(["pass.keys: a list", "draw.keys: a list"]) {
            assert_mentions_without_leaking(&load_error("", &[*variable]), named);
        }
    }
}
