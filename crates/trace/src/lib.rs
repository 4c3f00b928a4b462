//! Follows some commands from their request through the writer to the views,
//! and tells an OpenTelemetry collector how long each step took.
//!
//! A trace has the id of its command, which the log's records have too. So
//! whoever meets a command knows whether it is followed, and where its steps
//! belong, without being told: the instance that was asked, the writer that
//! decides, and each projector.

#![cfg_attr(test, allow(clippy::unwrap_used))]

mod caller;
mod collector;
mod deprecated;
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
#[allow(deprecated)]
pub use self::deprecated::{Place, follows};
use self::sample::Sample;
pub use crate::deprecated::root::*;

/// How long the last steps may take to reach the collector.
const FLUSH_TIMEOUT: Duration = Duration::from_secs(2);

/// There is one for the process, as there is of log lines and metrics.
static TRACER: OnceLock<Tracer> = OnceLock::new();

#[derive(Debug)]
struct Tracer {
    sample: Sample,
    spans: BatchSpanProcessor,
    scope: InstrumentationScope,
}

/// Follows a share of all commands from now on, and tells the collector at
/// `endpoint`. `role` is what this process is called there. Needs a runtime.
pub fn start(endpoint: &str, ratio: f64, role: &str) -> Result<(), CollectorError> {
    let spans = collector::span_processor(endpoint, role)?;
    let tracer = Tracer {
        sample: Sample::with_ratio(ratio),
        spans,
        scope: InstrumentationScope::builder("usher").build(),
    };
    // A second start changes nothing: there is one collector.
    drop(TRACER.set(tracer));
    Ok(())
}

/// Tells the collector what it was not told yet. Blocks for a moment, and
/// needs the runtime still.
pub fn stop() {
    if let Some(Err(error)) = TRACER.get().map(|tracer| tracer.spans.shutdown_with_timeout(FLUSH_TIMEOUT)) {
        info!(%error, "failed to flush the last traces to the collector");
    }
}

fn tracer_for(command: CommandId) -> Option<&'static Tracer> {
    TRACER.get().filter(|tracer| tracer.sample.contains(command))
}

/// Whether some commands are followed at all.
pub fn is_enabled() -> bool {
    TRACER.get().is_some()
}

/// Whether this command is followed.
pub fn is_traced(command: CommandId) -> bool {
    tracer_for(command).is_some()
}

/// Where in usher a step was taken.
#[derive(Debug, Clone, Copy)]
pub enum Stage {
    /// Where the request came; by the command's name.
    Request(&'static str),
    /// Where it was decided, and waited until that was durable.
    Writer,
    /// A view that has what came of it; by its name.
    View(&'static str),
}

/// A step of a followed command that is under way. Small where there is none.
#[derive(Debug)]
#[must_use = "a step is told when it ends"]
pub struct Step(Box<OpenSpan>);

#[derive(Debug)]
struct OpenSpan {
    command: CommandId,
    stage: Stage,
    at: SystemTime,
    caller: Option<SpanContext>,
}

impl Step {
    /// The request for `command`, which also appears in its [`Caller`]'s trace. Only a `trusted` caller
    /// can have that for a command that is not sampled, or visitors could flood the collector.
    pub fn request(command: CommandId, name: &'static str, trusted: bool) -> Option<Self> {
        let caller = caller::current();
        (is_traced(command) || trusted && caller.is_some()).then(|| {
            Self(Box::new(OpenSpan { command, stage: Stage::Request(name), at: SystemTime::now(), caller }))
        })
    }

    /// The first step of `command`, or its next; none if it is not followed.
    pub fn begin(command: CommandId, stage: Stage) -> Option<Self> {
        is_traced(command).then(|| Self::begin_at(command, stage, SystemTime::now()))
    }

    /// The same for one that began earlier.
    pub fn begin_at(command: CommandId, stage: Stage, at: SystemTime) -> Self {
        Self(Box::new(OpenSpan { command, stage, at, caller: None }))
    }

    /// Tells the collector, and of a request the log lines too. `fault` is for
    /// what usher failed at, not for a refusal.
    pub fn end(mut self, outcome: &'static str, failed: bool) {
        let Some(tracer) = TRACER.get() else { return };
        let (command, stage, caller) = (self.0.command, self.0.stage, self.0.caller.take());
        let span = self.0.span(outcome, failed, tracer.scope.clone());
        let is_sampled = tracer.sample.contains(command);
        if let Some(caller) = caller {
            let mut child = span.clone();
            let state = caller.trace_state().clone();
            child.span_context =
                SpanContext::new(caller.trace_id(), random_span_id(), TraceFlags::SAMPLED, false, state);
            (child.parent_span_id, child.parent_span_is_remote) = (caller.span_id(), true);
            child.attributes.push(KeyValue::new("usher.command_id", command.0.simple().to_string()));
            child.links.links.extend(is_sampled.then(|| Link::with_context(span.span_context.clone())));
            tracer.spans.on_end(child);
        }
        if !is_sampled {
            return;
        }
        if let Stage::Request(name) = stage {
            let took_ms =
                span.end_time.duration_since(span.start_time).unwrap_or_default().as_secs_f64() * 1e3;
            info!(trace_id = %command.0.simple(), command = name, outcome, took_ms, "traced a command");
        }
        tracer.spans.on_end(span);
    }
}

impl OpenSpan {
    fn span(self, outcome: &'static str, failed: bool, scope: InstrumentationScope) -> SpanData {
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
            start_time: self.at,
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

/// The span that all others of a command are under, wherever they are made.
fn request_span_id(command: CommandId) -> SpanId {
    // Zero would be none.
    SpanId::from(command.0.as_u64_pair().0 | 1)
}

fn random_span_id() -> SpanId {
    SpanId::from(rand::random::<u64>() | 1)
}
