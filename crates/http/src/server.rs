//! The HTTP server and the middleware around all routes.

mod acceptor;
mod connection;
mod connection_limit;
mod gate;
mod pacer;

use std::future::Future;
use std::time::Duration;

use axum::Router;

use tower::util::option_layer;

use crate::cors::Cors;
use crate::middleware::MiddlewareLayer;
pub use crate::operations::{OperationsState, Readiness, operations};
use crate::problem::{Problem, ProblemType};
use acceptor::Acceptor;
use connection::ConnectionServiceFactory;
pub use connection_limit::ConnectionLimit;
pub use gate::ApiGate;
pub(crate) use pacer::PacedRequest;

/// Wraps all routes in the shared middleware: the [`ApiGate`], a `timeout` until the response head, request
/// ids, metrics, problem documents instead of bare errors, and CORS for `origins`.
pub fn with_middleware(router: Router, timeout: Duration, gate: ApiGate, origins: &Cors) -> Router {
    router
        .fallback(|| async { Problem::not_found("there is no such route") })
        .method_not_allowed_fallback(|| async { Problem::of(ProblemType::MethodNotAllowed) })
        // Add the CORS and request middleware as one layer, because each layer costs an allocation per
        // request.
        .layer((origins.public_layer(), option_layer(origins.layer()), MiddlewareLayer::new(timeout, gate)))
}

/// Serves `router` until `stop` completes, and then finishes the requests in flight.
pub async fn serve(
    listener: tokio::net::TcpListener,
    router: Router,
    stop: impl Future<Output = ()> + Send + 'static,
) -> std::io::Result<()> {
    serve_with_limits(ConnectionLimit::default(), Readiness::default(), listener, router, stop).await
}

/// Like [`serve`], with a connection limit. Connections beyond it are refused immediately, which is reported
/// through `readiness`. Idle connections time out.
pub async fn serve_with_limits(
    connection_limit: ConnectionLimit,
    readiness: Readiness,
    listener: tokio::net::TcpListener,
    router: Router,
    stop: impl Future<Output = ()> + Send + 'static,
) -> std::io::Result<()> {
    let acceptor = Acceptor::new(listener, connection_limit, readiness.clone());
    axum::serve(acceptor, ConnectionServiceFactory::new(router, readiness)).with_graceful_shutdown(stop).await
}

#[cfg(test)]
mod tests {
    use axum::body::Body;
    use axum::extract::Request;
    use axum::http::StatusCode;
    use axum::http::header;
    use axum::response::Response;
    use axum::routing::get;
    use metrics_exporter_prometheus::PrometheusBuilder;
    use tower::ServiceExt;

    use super::*;
    use crate::peer::Peer;
    use crate::request_id::REQUEST_ID_HEADER;

    const REQUEST_TIMEOUT: Duration = Duration::from_secs(30);

    fn router() -> Router {
        let never = || async { std::future::pending::<()>().await };
        #[allow(clippy::unused_async, reason = "axum handlers must be async")]
        async fn panicking() -> &'static str {
            panic!("the password is 1234")
        }
        let router = Router::new()
            .route("/things/{thing}", get(|| async { "a thing" }))
            .route("/never", get(never))
            .route("/panics", get(panicking));
        with_middleware(router, REQUEST_TIMEOUT, ApiGate::new(true), &Cors::default())
    }

    async fn send(request: Request<Body>) -> Response {
        router().oneshot(request).await.unwrap()
    }

    async fn get_uri(uri: &str) -> Response {
        send(Request::get(uri).body(Body::empty()).unwrap()).await
    }

    async fn read_problem(response: Response) -> serde_json::Value {
        assert_eq!(response.headers()[header::CONTENT_TYPE], "application/problem+json");
        let body = axum::body::to_bytes(response.into_body(), 10_000).await.unwrap();
        serde_json::from_slice(&body).unwrap()
    }

    #[tokio::test]
    async fn an_unknown_route_or_method_gets_a_problem_document() {
        assert_eq!(read_problem(get_uri("/nowhere").await).await["status"], 404);
        let response = send(Request::delete("/things/1").body(Body::empty()).unwrap()).await;
        assert_eq!(response.headers()[header::ALLOW], "GET,HEAD");
        assert_eq!(read_problem(response).await["type"], "urn:usher:problem:method-not-allowed");
    }

    #[tokio::test]
    async fn a_cacheable_response_has_one_vary_header_when_origins_are_allowed() {
        let file = async || [(header::CACHE_CONTROL, "public, max-age=1"), (header::VARY, "accept-encoding")];
        let cors = Cors::new(&["https://shop.example".to_owned()]).unwrap();
        let router =
            with_middleware(Router::new().route("/", get(file)), REQUEST_TIMEOUT, ApiGate::new(true), &cors);
        let response = router.oneshot(Request::new(Body::empty())).await.unwrap();
        let values: Vec<_> = response.headers().get_all(header::VARY).iter().collect();
        assert!(
            matches!(values[..], [only] if only.as_bytes().starts_with(b"accept-encoding")),
            "{values:?}"
        );
    }

    #[tokio::test]
    async fn a_panic_is_a_500_that_leaks_nothing() {
        let problem = read_problem(get_uri("/panics").await).await;
        assert_eq!(problem["status"], 500);
        assert!(!problem.to_string().contains("1234"), "{problem}");
    }

    #[tokio::test(start_paused = true)]
    async fn a_request_that_times_out_gets_503_with_retry_after() {
        let response = get_uri("/never").await;
        assert!(response.headers().contains_key(header::RETRY_AFTER));
        assert_eq!(read_problem(response).await["type"], "urn:usher:problem:timed-out");
    }

    #[tokio::test]
    async fn api_routes_get_503_while_the_api_is_closed() {
        let gate = ApiGate::new(false);
        let inside = || async { "inside" };
        let router = Router::new().route("/v1/things", get(inside)).route("/health/live", get(inside));
        let router = with_middleware(router, REQUEST_TIMEOUT, gate.clone(), &Cors::default());
        let pending = |uri| router.clone().oneshot(Request::get(uri).body(Body::empty()).unwrap());
        let closed = pending("/v1/things").await.unwrap();
        assert!(closed.headers().contains_key(header::RETRY_AFTER));
        assert_eq!(read_problem(closed).await["type"], "urn:usher:problem:starting");
        assert_eq!(pending("/health/live").await.unwrap().status(), StatusCode::OK);
        gate.open();
        assert_eq!(pending("/v1/things").await.unwrap().status(), StatusCode::OK);
        gate.close("endangered", "what is done now could be lost");
        let closed = read_problem(pending("/v1/things").await.unwrap()).await;
        assert_eq!(
            (&closed["type"], &closed["status"]),
            (&"urn:usher:problem:endangered".into(), &503.into())
        );
        assert_eq!(pending("/health/live").await.unwrap().status(), StatusCode::OK);
        gate.open();
        assert_eq!(pending("/v1/things").await.unwrap().status(), StatusCode::OK);
    }

    #[tokio::test]
    async fn every_response_has_the_clients_request_id_or_a_generated_one() {
        let reply = |id: &'static str| async move {
            let request = Request::get("/things/1").header(REQUEST_ID_HEADER, id);
            send(request.body(Body::empty()).unwrap()).await.headers()[REQUEST_ID_HEADER].clone()
        };
        assert_eq!(reply("a-1_B.2").await, "a-1_B.2");
        assert_ne!(reply("not a plain one").await, "not a plain one");
        assert_eq!(get_uri("/nowhere").await.headers()[REQUEST_ID_HEADER].len(), 16);
    }

    #[test]
    fn request_metrics_never_use_client_supplied_labels() {
        let recorder = PrometheusBuilder::new().build_recorder();
        let handle = recorder.handle();
        let runtime = tokio::runtime::Builder::new_current_thread().enable_all().build().unwrap();
        metrics::with_local_recorder(&recorder, || {
            runtime.block_on(async {
                get_uri("/things/secret-1").await;
                get_uri("/secret-2").await;
                send(Request::builder().method("SECRET3").uri("/things/1").body(Body::empty()).unwrap())
                    .await;
            });
        });
        let metrics = handle.render();
        assert!(metrics.contains(r#"method="GET",route="/things/{thing}",status="200""#), "{metrics}");
        assert!(metrics.contains(r#"method="other",route="/things/{thing}",status="405""#), "{metrics}");
        assert!(metrics.contains(r#"method="GET",route="none",status="404""#), "{metrics}");
        assert!(!metrics.to_lowercase().contains("secret"), "{metrics}");
    }

    /// Sends a raw request and reads until the server closes the connection.
    async fn send_raw(address: std::net::SocketAddr, request: &str) -> String {
        use tokio::io::{AsyncReadExt, AsyncWriteExt};
        let mut stream = tokio::net::TcpStream::connect(address).await.unwrap();
        stream.write_all(request.as_bytes()).await.unwrap();
        let mut reply = String::new();
        stream.read_to_string(&mut reply).await.unwrap();
        reply
    }

    /// Sends `GET /` with `Connection: close` and returns the raw response.
    async fn get_root(address: std::net::SocketAddr) -> String {
        send_raw(address, "GET / HTTP/1.1\r\nhost: a\r\nconnection: close\r\n\r\n").await
    }

    #[tokio::test]
    async fn a_handler_receives_the_peer_address() {
        use axum::extract::ConnectInfo;
        let peer_handler = |ConnectInfo(Peer(address)): ConnectInfo<Peer>| async move { address.to_string() };
        let router = with_middleware(
            Router::new().route("/", get(peer_handler)),
            REQUEST_TIMEOUT,
            ApiGate::new(true),
            &Cors::default(),
        );
        let listener = tokio::net::TcpListener::bind("127.0.0.1:0").await.unwrap();
        let address = listener.local_addr().unwrap();
        tokio::spawn(serve(listener, router, std::future::pending()));
        assert!(get_root(address).await.ends_with("127.0.0.1"));
    }

    /// Starts a server with a page, a command and a health route, under `connection_limit`.
    async fn start_server(connection_limit: ConnectionLimit) -> std::net::SocketAddr {
        let router = Router::new()
            .route("/", get(|| async { "a page" }).put(|| async { "done" }))
            .route("/health/live", get(|| async { "live" }));
        let listener = tokio::net::TcpListener::bind("127.0.0.1:0").await.unwrap();
        let address = listener.local_addr().unwrap();
        let router = with_middleware(router, REQUEST_TIMEOUT, ApiGate::new(true), &Cors::default());
        tokio::spawn(serve_with_limits(
            connection_limit,
            Readiness::default(),
            listener,
            router,
            std::future::pending(),
        ));
        address
    }

    #[tokio::test]
    async fn near_the_connection_limit_only_health_checks_and_commands_are_served() {
        let address = start_server(ConnectionLimit { allowance: 0, hard_limit: u64::MAX }).await;
        for (request, status, body) in [
            ("GET /health/live", "200 OK", "live"),
            ("PUT /", "200 OK", "done"),
            ("GET /", "503 Service Unavailable", "urn:usher:problem:too-many-connections"),
        ] {
            let reply = send_raw(address, &format!("{request} HTTP/1.1\r\nhost: a\r\n\r\n")).await;
            assert!(reply.starts_with(&format!("HTTP/1.1 {status}")) && reply.contains(body), "{reply}");
            assert!(reply.contains("connection: close") && reply.contains("x-request-id: "), "{reply}");
            assert_eq!(reply.contains("retry-after: "), status.starts_with("503"), "{reply}");
        }
    }

    #[tokio::test]
    async fn at_the_connection_limit_a_503_is_sent_before_any_request() {
        let reply = send_raw(start_server(ConnectionLimit { allowance: 0, hard_limit: 0 }).await, "").await;
        let (head, body) = reply.split_once("\r\n\r\n").unwrap();
        assert!(head.starts_with("HTTP/1.1 503 Service Unavailable\r\n"), "{head}");
        assert!(head.contains("retry-after: ") && head.contains("connection: close"), "{head}");
        assert!(head.contains(&format!("content-length: {}", body.len())), "{head}");
        let problem: serde_json::Value = serde_json::from_str(body).unwrap();
        assert_eq!(problem["type"], "urn:usher:problem:too-many-connections");
    }

    #[tokio::test]
    async fn responses_during_shutdown_have_connection_close() {
        let router = Router::new().route("/", get(|| async { "a page" }));
        let (listener, readiness) =
            (tokio::net::TcpListener::bind("127.0.0.1:0").await.unwrap(), Readiness::default());
        let address = listener.local_addr().unwrap();
        let router = with_middleware(router, REQUEST_TIMEOUT, ApiGate::new(true), &Cors::default());
        tokio::spawn(serve_with_limits(
            ConnectionLimit::default(),
            readiness.clone(),
            listener,
            router,
            std::future::pending(),
        ));
        readiness.begin_shutdown();
        let reply = send_raw(address, "GET / HTTP/1.1\r\nhost: a\r\n\r\n").await;
        assert!(reply.starts_with("HTTP/1.1 200 OK") && reply.ends_with("a page"), "{reply}");
        assert!(reply.contains("connection: close"), "{reply}");
    }

    #[tokio::test]
    async fn an_in_flight_request_completes_before_the_server_stops() {
        let (entered, go) = (
            std::sync::Arc::new(tokio::sync::Notify::new()),
            std::sync::Arc::new(tokio::sync::Notify::new()),
        );
        let (entered_signal, wait) = (entered.clone(), go.clone());
        let handler = move || async move {
            entered_signal.notify_one();
            wait.notified().await;
            "finished"
        };
        let router = with_middleware(
            Router::new().route("/", get(handler)),
            REQUEST_TIMEOUT,
            ApiGate::new(true),
            &Cors::default(),
        );
        let listener = tokio::net::TcpListener::bind("127.0.0.1:0").await.unwrap();
        let address = listener.local_addr().unwrap();
        let stop = std::sync::Arc::new(tokio::sync::Notify::new());
        let stopped = stop.clone();
        let server = tokio::spawn(serve(listener, router, async move { stopped.notified().await }));
        let pending = tokio::spawn(get_root(address));
        entered.notified().await;
        stop.notify_one();
        go.notify_one();
        assert!(pending.await.unwrap().ends_with("finished"));
        server.await.unwrap().unwrap();
    }
}
