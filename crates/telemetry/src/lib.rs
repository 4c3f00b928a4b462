//! Traces a sample of commands from the request through the writer to the views, and exports the spans to an
//! OpenTelemetry collector. Start with [`start`] and [`Step`].
//!
//! A trace's id is its command's id, which log records also carry. The receiving instance, the writer and
//! each projector can therefore decide independently whether a command is sampled and which trace its spans
//! belong to.

#![cfg_attr(test, allow(clippy::unwrap_used))]

mod caller;
mod collector;
mod log_context;
mod log_throttle;
mod sample;

use std::sync::OnceLock;
use std::time::{Duration, SystemTime};

use opentelemetry::trace::{Link, SpanContext, SpanId, SpanKind, Status, TraceFlags, TraceId, TraceState};
use opentelemetry::{InstrumentationScope, KeyValue};
use opentelemetry_sdk::trace::{BatchSpanProcessor, SpanData, SpanEvents, SpanLinks, SpanProcessor};
use tracing::info;
use usher_events::ids::CommandId;

pub use self::caller::Caller;
pub use self::collector::CollectorError;
pub use self::log_context::{LogContext, LogValue, spawn_blocking_in_context, spawn_in_context};
pub use self::log_throttle::LogThrottle;
use self::sample::Sample;

/// The timeout for flushing the last spans at shutdown.
const FLUSH_TIMEOUT: Duration = Duration::from_secs(2);

/// The process-wide tracer.
static TRACER: OnceLock<Tracer> = OnceLock::new();

#[derive(Debug)]
struct Tracer {
    sample: Sample,
    span_processor: BatchSpanProcessor,
    scope: InstrumentationScope,
}

/// Starts tracing a fraction `ratio` of commands to the collector at `endpoint`. `role` determines the
/// service name. Needs a tokio runtime.
pub fn start(endpoint: &str, ratio: f64, role: &str) -> Result<(), CollectorError> {
    let spans = collector::span_processor(endpoint, role)?;
    let tracer = Tracer {
        sample: Sample::with_ratio(ratio),
        span_processor: spans,
        scope: InstrumentationScope::builder("usher").build(),
    };
    // If tracing was already started, the first tracer stays in place.
    drop(TRACER.set(tracer));
    Ok(())
}

/// Flushes pending spans to the collector. Blocks briefly, and needs the runtime to be still running.
pub fn stop() {
    if let Some(Err(error)) =
        TRACER.get().map(|tracer| tracer.span_processor.shutdown_with_timeout(FLUSH_TIMEOUT))
    {
        info!(%error, "failed to flush the last traces to the collector");
    }
}

fn tracer_for(command: CommandId) -> Option<&'static Tracer> {
    TRACER.get().filter(|tracer| tracer.sample.contains(command))
}

/// Whether tracing has been started.
pub fn is_enabled() -> bool {
    TRACER.get().is_some()
}

/// Whether `command` is in the traced sample.
pub fn is_traced(command: CommandId) -> bool {
    tracer_for(command).is_some()
}

/// The part of usher that a span covers.
#[derive(Debug, Clone, Copy)]
pub enum Stage {
    /// The HTTP request that carries a command. The field is the command's name.
    Request(&'static str),
    /// The writer, from deciding the command until its event is durable.
    Writer,
    /// A view that applied the command's event, with the view's name.
    View(&'static str),
}

/// An open span of a traced command. It is boxed, so that `Option<Step>` stays small for untraced commands.
#[derive(Debug)]
#[must_use = "a step is told when it ends"]
pub struct Step(Box<OpenSpan>);

#[derive(Debug)]
struct OpenSpan {
    command: CommandId,
    stage: Stage,
    started_at: SystemTime,
    caller: Option<SpanContext>,
}

impl Step {
    /// Starts the request span for `command`, which also appears in its [`Caller`]'s trace. Only a `trusted`
    /// caller gets a span for an unsampled command, because visitors could otherwise flood the collector.
    pub fn request(command: CommandId, name: &'static str, trusted: bool) -> Option<Self> {
        let caller = caller::current_caller_span();
        (is_traced(command) || trusted && caller.is_some()).then(|| {
            Self(Box::new(OpenSpan {
                command,
                stage: Stage::Request(name),
                started_at: SystemTime::now(),
                caller,
            }))
        })
    }

    /// Starts a span for `command`. `None` if the command is not sampled.
    pub fn begin(command: CommandId, stage: Stage) -> Option<Self> {
        is_traced(command).then(|| Self::begin_at(command, stage, SystemTime::now()))
    }

    /// Starts a span with the earlier start time `at`, without checking the sample.
    pub fn begin_at(command: CommandId, stage: Stage, at: SystemTime) -> Self {
        Self(Box::new(OpenSpan { command, stage, started_at: at, caller: None }))
    }

    /// Ends and exports the span, and also logs it if it is a request. Set `failed` for usher's own errors,
    /// not for refusals.
    pub fn end(mut self, outcome: &'static str, failed: bool) {
        let Some(tracer) = TRACER.get() else { return };
        let command = self.0.command;
        let stage = self.0.stage;
        let caller = self.0.caller.take();
        let span = self.0.into_span_data(outcome, failed, tracer.scope.clone());
        let is_sampled = tracer.sample.contains(command);

        if let Some(caller) = caller {
            let mut child = span.clone();
            let state = caller.trace_state().clone();
            child.span_context =
                SpanContext::new(caller.trace_id(), random_span_id(), TraceFlags::SAMPLED, false, state);
            (child.parent_span_id, child.parent_span_is_remote) = (caller.span_id(), true);
            child.attributes.push(KeyValue::new("usher.command_id", command.0.simple().to_string()));
            child.links.links.extend(is_sampled.then(|| Link::with_context(span.span_context.clone())));
            tracer.span_processor.on_end(child);
        }

        if !is_sampled {
            return;
        }
        if let Stage::Request(name) = stage {
            let took_ms =
                span.end_time.duration_since(span.start_time).unwrap_or_default().as_secs_f64() * 1e3;
            info!(trace_id = %command.0.simple(), command = name, outcome, took_ms, "traced a command");
        }
        tracer.span_processor.on_end(span);
    }
}

impl OpenSpan {
    fn into_span_data(self, outcome: &'static str, failed: bool, scope: InstrumentationScope) -> SpanData {
        let request_span = request_span_id(self.command);
        let (name, span, parent, kind) = match self.stage {
            Stage::Request(name) => (name.into(), request_span, SpanId::INVALID, SpanKind::Server),
            Stage::Writer => ("writer".into(), random_span_id(), request_span, SpanKind::Internal),
            Stage::View(name) => {
                (format!("view {name}").into(), random_span_id(), request_span, SpanKind::Consumer)
            }
        };

        let trace = TraceId::from(self.command.0.as_u128());
        SpanData {
            span_context: SpanContext::new(trace, span, TraceFlags::SAMPLED, false, TraceState::NONE),
            parent_span_id: parent,
            parent_span_is_remote: parent != SpanId::INVALID,
            span_kind: kind,
            name,
            start_time: self.started_at,
            end_time: SystemTime::now(),
            attributes: vec![KeyValue::new("usher.outcome", outcome)],
            dropped_attributes_count: 0,
            events: SpanEvents::default(),
            links: SpanLinks::default(),
            status: if failed { Status::error(outcome) } else { Status::Unset },
            instrumentation_scope: scope,
        }
    }
}

/// The id of a command's root span, which every process derives from the command id.
fn request_span_id(command: CommandId) -> SpanId {
    // Zero is not a valid span id.
    SpanId::from(command.0.as_u64_pair().0 | 1)
}

fn random_span_id() -> SpanId {
    SpanId::from(rand::random::<u64>() | 1)
}
