//! Tests of the command traces that usher exports to an OTLP collector.

use std::collections::BTreeSet;
use std::sync::{Arc, Mutex};

use axum::Router;
use axum::body::Bytes;
use axum::extract::State;
use axum::http::{StatusCode, header};
use axum::routing::post;
use opentelemetry_proto::tonic::collector::trace::v1::ExportTraceServiceRequest;
use opentelemetry_proto::tonic::common::v1::any_value::Value;
use opentelemetry_proto::tonic::trace::v1::Span;
use prost::Message;
use tokio::net::TcpListener;
use usher_testing::{OPERATOR_KEY, Visitor, send_validated, until};
use uuid::Uuid;

use crate::support::log;
use crate::support::machine;
use crate::support::roles::{PARTITIONS, RoleProcesses};
use crate::support::servers::Deployment;

/// A mock OTLP/HTTP collector that stores each span with its service name.
struct MockTraceCollector {
    spans: Mutex<Vec<(String, Span)>>,
    endpoint: String,
}

async fn receive_spans(
    State(collector): State<Arc<MockTraceCollector>>,
    body: Bytes,
) -> impl axum::response::IntoResponse {
    let request = ExportTraceServiceRequest::decode(body).expect("the export must be valid OTLP");
    for resource_spans in request.resource_spans {
        let attributes = resource_spans.resource.unwrap_or_default().attributes;
        let name = attributes.into_iter().find(|attribute| attribute.key == "service.name");
        let Some(Value::StringValue(name)) = name.and_then(|name| name.value?.value) else {
            panic!("every exported resource must have a `service.name`");
        };
        let spans = resource_spans.scope_spans.into_iter().flat_map(|scope| scope.spans);
        collector.spans.lock().unwrap().extend(spans.map(|span| (name.clone(), span)));
    }
    // In OTLP, an empty response body means that all spans were accepted.
    (StatusCode::OK, [(header::CONTENT_TYPE, "application/x-protobuf")])
}

impl MockTraceCollector {
    async fn start() -> Arc<Self> {
        let listener = TcpListener::bind("127.0.0.1:0").await.unwrap();
        let endpoint = format!("http://{}", listener.local_addr().unwrap());
        let collector = Arc::new(Self { spans: Mutex::default(), endpoint });
        let router =
            Router::new().route("/v1/traces", post(receive_spans)).with_state(Arc::clone(&collector));
        tokio::spawn(async move { axum::serve(listener, router).await.unwrap() });
        collector
    }

    /// Waits until `trace` has at least `count` spans, and returns them.
    async fn wait_for_spans(&self, trace: &[u8], count: usize) -> Vec<(String, Span)> {
        until("the spans", async || {
            let steps = self.spans.lock().unwrap().clone();
            let found: Vec<_> = steps.into_iter().filter(|(_, span)| span.trace_id == trace).collect();
            if found.len() >= count { Ok(found) } else { Err(found) }
        })
        .await
    }
}

#[tokio::test(flavor = "multi_thread")]
async fn a_join_is_traced_from_the_request_through_the_writer_to_each_view() {
    let _permit = machine::light_permit().await;
    let collector = MockTraceCollector::start().await;
    let mut deployment = Deployment::new().await;
    deployment.configure(&[
        ("USHER_TRACE__OTLP_ENDPOINT", collector.endpoint.clone()),
        ("USHER_TRACE__SAMPLE_RATIO", "1".to_owned()),
    ]);
    let roles = RoleProcesses::start(&deployment, 1).await;
    let api = roles.api_client("premiere-2026");
    api.schedule(40, 10).await;
    assert_eq!(Visitor::new().join(&api).await.status, 201);

    let records = log::read_all(&roles.log, PARTITIONS).await;
    let joined = records.iter().flatten().find(|stored| stored.record.headers.actor.starts_with("visitor:"));
    let command = joined.expect("the join must be in the log").record.headers.command_id.0;
    let views = [
        "queues",
        "bookings",
        "history",
        "analytics",
        "seat-events",
        "outcomes",
        "till",
        "directory",
        "demand",
    ];
    let steps = collector.wait_for_spans(command.as_bytes(), 2 + views.len()).await;

    let (_, request) =
        steps.iter().find(|(_, span)| span.name == "join").expect("the trace must have a `join` span");
    assert!(request.parent_span_id.is_empty());
    for (_, span) in steps.iter().filter(|(_, span)| span.name != "join") {
        assert_eq!(
            span.parent_span_id, request.span_id,
            "span {} must be a child of the request's span",
            span.name
        );
        assert!(span.end_time_unix_nano >= span.start_time_unix_nano);
    }
    let service_spans: BTreeSet<_> =
        steps.iter().map(|(service, span)| (service.as_str(), span.name.as_str())).collect();
    assert!(service_spans.contains(&("usher-command", "writer")), "{service_spans:?}");
    assert_eq!(
        service_spans
            .iter()
            .filter(|(service, span_name)| *service == "usher-projector" && span_name.starts_with("view "))
            .count(),
        views.len()
    );

    let line = format!("trace_id={}", command.simple());
    roles.commands[0].logged(&line).await;
}

#[tokio::test(flavor = "multi_thread")]
async fn traceparent_is_honoured_with_an_api_key_and_ignored_for_visitors() {
    let _permit = machine::light_permit().await;
    let collector = MockTraceCollector::start().await;
    let mut deployment = Deployment::new().await;
    deployment.configure(&[
        ("USHER_TRACE__OTLP_ENDPOINT", collector.endpoint.clone()),
        ("USHER_TRACE__SAMPLE_RATIO", "0".to_owned()),
    ]);
    let roles = RoleProcesses::start(&deployment, 1).await;
    let api = roles.api_client("premiere-2026");
    api.schedule(40, 10).await;
    let opening = format!("{}/v1/openings/premiere-2026", api.commands[0]);
    let (client, traceparent) =
        (reqwest::Client::new(), format!("00-{}-{}-01", "ab".repeat(16), "cd".repeat(8)));

    let join = client.put(format!("{opening}/tickets/{}", Visitor::new().ticket));
    assert_eq!(send_validated(join.header("traceparent", &traceparent)).await.0, 201);
    let close = client
        .post(format!("{opening}/close"))
        .bearer_auth(OPERATOR_KEY)
        .header("idempotency-key", Uuid::new_v4().to_string());
    assert_eq!(send_validated(close.header("traceparent", &traceparent)).await.0, 200);

    // Spans are exported in order, so a span for the join would have arrived before that of `close`.
    let steps = collector.wait_for_spans(&[0xab; 16], 1).await;
    let [(_, span)] = &steps[..] else { panic!("{steps:#?}") };
    assert_eq!(span.name, "close");
    assert_eq!(span.parent_span_id, [0xcd; 8]);
    assert!(span.attributes.iter().any(|attribute| attribute.key == "usher.command_id"));
}

#[tokio::test(flavor = "multi_thread")]
async fn an_unreachable_trace_collector_does_not_block_commands_or_shutdown() {
    let _permit = machine::light_permit().await;
    let mut deployment = Deployment::new().await;
    // The port is bound but not listening, so connections fail and no other test can take it.
    let reserved = tokio::net::TcpSocket::new_v4().unwrap();
    reserved.bind(([127, 0, 0, 1], 0).into()).unwrap();
    let dead_address = reserved.local_addr().unwrap();
    deployment.configure(&[
        ("USHER_TRACE__OTLP_ENDPOINT", format!("http://{dead_address}")),
        ("USHER_TRACE__SAMPLE_RATIO", "1".to_owned()),
    ]);
    let mut roles = RoleProcesses::start(&deployment, 1).await;
    let api = roles.api_client("premiere-2026");
    api.schedule(40, 10).await;
    assert_eq!(Visitor::new().join(&api).await.status, 201);
    until("the failed export", async || roles.commands[0].output().contains("trace export failed")).await;
    roles.commands[0].stop().await;
}
