//! Exports spans to the collector with OTLP over HTTP.

use std::sync::atomic::{AtomicBool, Ordering};
use std::time::Duration;

use async_trait::async_trait;
use bytes::Bytes;
use http::{Request, Response};
use http_body_util::Full;
use opentelemetry_http::{HttpClient, HttpError};
use opentelemetry_otlp::{ExporterBuildError, SpanExporter, WithExportConfig, WithHttpConfig};
use opentelemetry_sdk::Resource;
use opentelemetry_sdk::trace::{BatchConfigBuilder, BatchSpanProcessor, SpanProcessor};
use tokio::runtime::Handle;
use tracing::{info, warn};
use usher_outbound::fetch::Fetcher;

/// The timeout for exporting one batch. New spans queue meanwhile, and are dropped if the queue is full.
const EXPORT_TIMEOUT: Duration = Duration::from_secs(5);
/// The size limit for the collector's response, which only reports rejected spans.
const MAX_RESPONSE_BYTES: usize = 64 * 1024;
/// The span queue's capacity: ample for one second at a thousand traced commands per second.
const MAX_QUEUED_SPANS: usize = 16_384;
const EXPORT_INTERVAL: Duration = Duration::from_secs(1);

/// Why the trace exporter could not be created.
#[derive(Debug, thiserror::Error)]
pub enum CollectorError {
    /// The collector's endpoint is invalid.
    #[error("{0}")]
    Endpoint(#[from] ExporterBuildError),
    /// TLS could not be set up.
    #[error("TLS: {0}")]
    Tls(#[from] rustls::Error),
}

/// Builds the processor that exports finished spans in batches, on its own thread.
pub(crate) fn span_processor(endpoint: &str, role: &str) -> Result<BatchSpanProcessor, CollectorError> {
    let client = ExportClient {
        fetcher: Fetcher::new()?,
        runtime: Handle::current(),
        is_failing: AtomicBool::new(false),
    };
    let exporter = SpanExporter::builder()
        .with_http()
        .with_http_client(client)
        .with_endpoint(format!("{}/v1/traces", endpoint.trim_end_matches('/')))
        .with_timeout(EXPORT_TIMEOUT)
        .build()?;
    let batches = BatchConfigBuilder::default()
        .with_max_queue_size(MAX_QUEUED_SPANS)
        .with_max_export_batch_size(MAX_QUEUED_SPANS / 4)
        .with_scheduled_delay(EXPORT_INTERVAL)
        .build();
    let mut spans = BatchSpanProcessor::new(exporter, batches);
    spans.set_resource(&Resource::builder().with_service_name(format!("usher-{role}")).build());
    Ok(spans)
}

/// Exports through usher's shared HTTP client, so that the same certificates are trusted.
#[derive(Debug)]
struct ExportClient {
    fetcher: Fetcher,
    /// A handle to the tokio runtime, needed because the exporter's thread runs outside it.
    runtime: Handle,
    is_failing: AtomicBool,
}

#[async_trait]
impl HttpClient for ExportClient {
    async fn send_bytes(&self, request: Request<Bytes>) -> Result<Response<Bytes>, HttpError> {
        let fetcher = self.fetcher.clone();
        let request = request.map(Full::new);
        let sending = async move { fetcher.send(request, MAX_RESPONSE_BYTES, EXPORT_TIMEOUT).await };
        let result = self.runtime.spawn(sending).await?;
        let fault = match &result {
            Ok((status, _)) if status.is_success() => None,
            Ok((status, _)) => Some(format!("answered {status}")),
            Err(error) => Some(error.to_string()),
        };
        self.log_state_change(fault);
        let (status, body) = result?;
        let mut response = Response::new(body);
        *response.status_mut() = status;
        Ok(response)
    }
}

impl ExportClient {
    /// Logs once when exports start failing, and once when they recover.
    fn log_state_change(&self, fault: Option<String>) {
        let was_failing = self.is_failing.swap(fault.is_some(), Ordering::Relaxed);
        match fault {
            Some(fault) if !was_failing => warn!(fault, "trace export failed; dropping traces"),
            None if was_failing => info!("trace export has recovered"),
            _ => {}
        }
    }
}
