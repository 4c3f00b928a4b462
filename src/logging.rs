//! Sets up logging, as text or JSON, and distributed tracing of commands.

use std::io::IsTerminal;

use tracing_subscriber::EnvFilter;
use usher_config::{Trace, TraceFormat};
use usher_runtime::RoleError;

/// Starts logging to standard error, in the configured format and with the configured filter.
pub(crate) fn start(trace: &Trace) -> Result<(), Box<dyn std::error::Error + Send + Sync>> {
    let filter = EnvFilter::try_new(&trace.filter)?;
    let colours = std::io::stderr().is_terminal();
    let subscriber =
        tracing_subscriber::fmt().with_env_filter(filter).with_writer(std::io::stderr).with_ansi(colours);
    // Ignore logging errors: reporting a failed write to stderr on stderr would panic the thread.
    let subscriber = subscriber.log_internal_errors(false);
    match trace.format {
        TraceFormat::Text => subscriber.with_target(false).try_init(),
        TraceFormat::Json => subscriber.json().flatten_event(true).try_init(),
    }
}

/// Starts exporting command traces if an OTLP endpoint is configured. `role` names this process in the
/// traces.
pub(crate) fn start_tracing(trace: &Trace, role: &str) -> Result<(), RoleError> {
    if trace.otlp_endpoint.is_empty() {
        return Ok(());
    }
    usher_trace::start(&trace.otlp_endpoint, trace.sample_ratio, role)
        .map_err(|error| RoleError::Setting(format!("trace.otlp_endpoint: {error}")))
}
