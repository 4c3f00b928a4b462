//! Log lines: text for people, JSON for machines; and traces of commands.

use std::io::IsTerminal;

use tracing_subscriber::EnvFilter;
use usher_config::{Trace, TraceFormat};
use usher_runtime::RoleError;

/// Sends log lines to standard error, as the settings say.
pub(crate) fn start(trace: &Trace) -> Result<(), Box<dyn std::error::Error + Send + Sync>> {
    let filter = EnvFilter::try_new(&trace.filter)?;
    let colours = std::io::stderr().is_terminal();
    let subscriber =
        tracing_subscriber::fmt().with_env_filter(filter).with_writer(std::io::stderr).with_ansi(colours);
    // That standard error cannot be written would be told there, by a panic in whoever logs.
    let subscriber = subscriber.log_internal_errors(false);
    match trace.format {
        TraceFormat::Text => subscriber.with_target(false).try_init(),
        TraceFormat::Json => subscriber.json().flatten_event(true).try_init(),
    }
}

/// Follows commands, if the settings say where to tell of them. `role` is what
/// this process is called there.
pub(crate) fn start_tracing(trace: &Trace, role: &str) -> Result<(), RoleError> {
    if trace.otlp_endpoint.is_empty() {
        return Ok(());
    }
    usher_trace::start(&trace.otlp_endpoint, trace.sample_ratio, role)
        .map_err(|error| RoleError::Setting(format!("trace.otlp_endpoint: {error}")))
}
