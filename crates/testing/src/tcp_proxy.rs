//! A TCP proxy that can stall connections. They stay open but carry no data, as after a failover behind a load
//! balancer.

use std::sync::atomic::{AtomicUsize, Ordering};
use std::sync::{Arc, Mutex};

use tokio::io::{AsyncRead, AsyncReadExt, AsyncWrite, AsyncWriteExt};
use tokio::net::{TcpListener, TcpStream};
use tokio::runtime::Runtime;
use tokio_util::sync::CancellationToken;

/// Forwards connections to a server, on its own runtime.
pub struct TcpProxy {
    /// The proxy's `host:port`, which clients connect to instead of the server.
    pub address: String,
    shared: Arc<ProxyState>,
    runtime: Option<Runtime>,
}

struct ProxyState {
    upstream: Mutex<String>,
    /// Cancelling this token stalls the existing connections.
    stall_signal: Mutex<CancellationToken>,
    /// A connection stalls when its client sends this text.
    stall_trigger: Mutex<Option<&'static str>>,
    stalled_count: AtomicUsize,
    /// Cancelling this token closes the stalled connections.
    close_signal: Mutex<CancellationToken>,
}

impl TcpProxy {
    pub fn to(server: &str) -> Self {
        let runtime = tokio::runtime::Builder::new_multi_thread().worker_threads(1).enable_all().build();
        let runtime = runtime.unwrap();
        let listener = std::net::TcpListener::bind("127.0.0.1:0").unwrap();
        listener.set_nonblocking(true).unwrap();
        let address = listener.local_addr().unwrap().to_string();
        let shared = Arc::new(ProxyState {
            upstream: Mutex::new(server.to_owned()),
            stall_signal: Mutex::default(),
            stall_trigger: Mutex::default(),
            stalled_count: AtomicUsize::default(),
            close_signal: Mutex::default(),
        });
        let state = Arc::clone(&shared);
        runtime.spawn(async move {
            let listener = TcpListener::from_std(listener).unwrap();
            while let Ok((client, _)) = listener.accept().await {
                tokio::spawn(proxy_connection(client, Arc::clone(&state)));
            }
        });
        Self { address, shared, runtime: Some(runtime) }
    }

    /// Sends new connections to `server`, and stalls the existing ones.
    pub fn fail_over_to(&self, server: &str) {
        server.clone_into(&mut self.shared.upstream.lock().unwrap());
        std::mem::take(&mut *self.shared.stall_signal.lock().unwrap()).cancel();
    }

    /// Sends new connections to `server`, and keeps the existing ones.
    pub fn redirect_to(&self, server: &str) {
        server.clone_into(&mut self.shared.upstream.lock().unwrap());
    }

    /// From now on, a connection stalls when its client sends `trigger`.
    pub fn stall_on(&self, trigger: Option<&'static str>) {
        *self.shared.stall_trigger.lock().unwrap() = trigger;
    }

    /// Closes the stalled connections, as a TCP timeout would.
    pub fn close_stalled(&self) {
        std::mem::take(&mut *self.shared.close_signal.lock().unwrap()).cancel();
    }

    /// How many connections [`Self::stall_on`] has stalled.
    pub fn stalled(&self) -> usize {
        self.shared.stalled_count.load(Ordering::Relaxed)
    }
}

impl Drop for TcpProxy {
    fn drop(&mut self) {
        self.runtime.take().unwrap().shutdown_background();
    }
}

async fn proxy_connection(client: TcpStream, shared: Arc<ProxyState>) {
    let (to, stall) =
        (shared.upstream.lock().unwrap().clone(), shared.stall_signal.lock().unwrap().child_token());
    let Ok(server) = TcpStream::connect(to).await else { return };
    let (from_client, to_client) = client.into_split();
    let (from_server, to_server) = server.into_split();
    tokio::join!(
        forward_bytes(from_client, to_server, &stall, &shared, true),
        forward_bytes(from_server, to_client, &stall, &shared, false)
    );
}

/// Copies one direction of a connection until it closes or stalls.
async fn forward_bytes(
    mut from: impl AsyncRead + Unpin,
    mut to: impl AsyncWrite + Unpin,
    stall: &CancellationToken,
    shared: &ProxyState,
    is_client: bool,
) {
    let mut buffer = vec![0; 64 * 1024];
    loop {
        let read = tokio::select! {
            biased;
            () = stall.cancelled() => {
                let close = shared.close_signal.lock().unwrap().clone();
                return close.cancelled().await;
            }
            read = from.read(&mut buffer) => read,
        };
        let Ok(count @ 1..) = read else { return };

        if is_client
            && let Some(trigger) = *shared.stall_trigger.lock().unwrap()
            && buffer[..count].windows(trigger.len()).any(|sent| sent == trigger.as_bytes())
        {
            shared.stalled_count.fetch_add(1, Ordering::Relaxed);
            stall.cancel();
            continue;
        }

        if to.write_all(&buffer[..count]).await.is_err() {
            return;
        }
    }
}
