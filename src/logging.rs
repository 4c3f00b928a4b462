//! Sets up logging, as text or JSON, and distributed tracing of commands.

mod context_format;
#[cfg(test)]
mod tests;

use std::fmt;
use std::io::IsTerminal;

use tracing::Dispatch;
use tracing_subscriber::EnvFilter;
use tracing_subscriber::field::RecordFields;
use tracing_subscriber::fmt::format::{DefaultFields, Writer};
use tracing_subscriber::fmt::{FormatFields, MakeWriter};
use tracing_subscriber::util::SubscriberInitExt;
use usher_config::{Trace, TraceFormat};
use usher_runtime::RoleError;
use usher_runtime::log_queue::log_writer;
use usher_text::user_text::escape_line;

use self::context_format::WithContext;

/// Starts logging to standard error, in the configured format and with the configured filter.
pub(crate) fn start(trace: &Trace) -> Result<(), Box<dyn std::error::Error + Send + Sync>> {
    let filter = EnvFilter::try_new(&trace.filter)?;
    Ok(subscriber(trace.format, filter, log_writer, std::io::stderr().is_terminal()).try_init()?)
}

fn subscriber<W>(format: TraceFormat, filter: EnvFilter, writer: W, colours: bool) -> Dispatch
where
    W: for<'a> MakeWriter<'a> + Send + Sync + 'static,
{
    let builder = tracing_subscriber::fmt().with_env_filter(filter).with_writer(writer).with_ansi(colours);
    // Ignore logging errors: reporting a failed write to stderr on stderr would panic the thread.
    let builder = builder.log_internal_errors(false);
    let line = tracing_subscriber::fmt::format().with_ansi(colours);
    match format {
        TraceFormat::Text => builder
            .fmt_fields(OneLineFields)
            .event_format(WithContext { line: line.with_target(false), format })
            .into(),
        TraceFormat::Json => {
            builder.json().event_format(WithContext { line: line.json().flatten_event(true), format }).into()
        }
    }
}

/// Keeps a text line's message and fields on that line, whatever names they quote.
struct OneLineFields;

impl<'writer> FormatFields<'writer> for OneLineFields {
    fn format_fields<R: RecordFields>(&self, mut writer: Writer<'writer>, fields: R) -> fmt::Result {
        let mut text = String::new();
        DefaultFields::new().format_fields(Writer::new(&mut text), fields)?;
        writer.write_str(&escape_line(text))
    }
}

/// Starts exporting command traces if an OTLP endpoint is configured. `role` names this process in the
/// traces.
pub(crate) fn start_tracing(trace: &Trace, role: &str) -> Result<(), RoleError> {
    if trace.otlp_endpoint.is_empty() {
        return Ok(());
    }
    usher_telemetry::start(&trace.otlp_endpoint, trace.sample_ratio, role)
        .map_err(|error| RoleError::Setting(format!("trace.otlp_endpoint: {error}")))
}
