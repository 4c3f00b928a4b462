//! Appends the current [`LogContext`] to each log line, as ordinary fields.

use std::fmt;

use serde_json::Value;
use tracing::{Event, Subscriber};
use tracing_subscriber::fmt::format::Writer;
use tracing_subscriber::fmt::{FmtContext, FormatEvent, FormatFields};
use tracing_subscriber::registry::LookupSpan;
use usher_config::TraceFormat;
use usher_telemetry::{LogContext, LogValue};

/// Target prefixes of what the whole process shares. Whichever task notices a change there logs it, so that task's
/// context would mislead.
const SHARED_TARGETS: &[&str] = &[
    "hyper_util::client",
    "librdkafka",
    "rdkafka",
    "sqlx_core::pool",
    "usher_config::secrets",
    "usher_keys::sync",
    "usher_log::kafka",
    "usher_projector::queue::redis::connection",
    "usher_outbound::trust",
    "usher_runtime::clock",
    "usher_runtime::connect",
    "usher_runtime::key_rings",
];

/// Extends the lines that `line` writes in `format`. A line's own field takes precedence over the context's.
pub(super) struct WithContext<F> {
    pub(super) line: F,
    pub(super) format: TraceFormat,
}

impl<S, N, F> FormatEvent<S, N> for WithContext<F>
where
    S: Subscriber + for<'a> LookupSpan<'a>,
    N: for<'a> FormatFields<'a> + 'static,
    F: FormatEvent<S, N>,
{
    fn format_event(
        &self,
        spans: &FmtContext<'_, S, N>,
        mut writer: Writer<'_>,
        event: &Event<'_>,
    ) -> fmt::Result {
        let mut line = String::new();
        self.line.format_event(spans, Writer::new(&mut line), event)?;
        if SHARED_TARGETS.iter().any(|shared| event.metadata().target().starts_with(shared)) {
            return writer.write_str(&line);
        }
        let ending = match self.format {
            TraceFormat::Text => "\n",
            TraceFormat::Json => "}\n",
        };
        writer.write_str(line.strip_suffix(ending).ok_or(fmt::Error)?)?;
        for (name, value) in LogContext::current().fields() {
            if event.metadata().fields().field(name).is_none() {
                write_field(&mut writer, self.format, name, value)?;
            }
        }
        writer.write_str(ending)
    }
}

/// Quotes values as the lines' own fields of these names do, so that one search finds both.
fn write_field(writer: &mut Writer<'_>, format: TraceFormat, name: &str, value: LogValue<'_>) -> fmt::Result {
    match (format, value) {
        (TraceFormat::Text, LogValue::Text(text)) => write!(writer, " {name}={text:?}"),
        (TraceFormat::Text, LogValue::Number(number)) => write!(writer, " {name}={number}"),
        (TraceFormat::Text, LogValue::Opening(opening)) => write!(writer, " {name}={opening}"),
        (TraceFormat::Json, LogValue::Text(text)) => write!(writer, r#","{name}":{}"#, Value::from(text)),
        (TraceFormat::Json, LogValue::Number(number)) => write!(writer, r#","{name}":{number}"#),
        (TraceFormat::Json, LogValue::Opening(opening)) => write!(writer, r#","{name}":"{opening}""#),
    }
}
