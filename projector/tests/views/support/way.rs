//! A way to a server that can fall silent: as after a failover behind a proxy
//! or a load balancer, connections stay open and nothing comes any more.

use std::sync::atomic::{AtomicUsize, Ordering};
use std::sync::{Arc, Mutex};

use tokio::io::{AsyncRead, AsyncReadExt, AsyncWrite, AsyncWriteExt};
use tokio::net::{TcpListener, TcpStream};
use tokio::runtime::Runtime;
use tokio_util::sync::CancellationToken;

/// Passes connections on to a server, from threads of its own.
pub(crate) struct Way {
    /// `host:port`, instead of the server's.
    pub(crate) address: String,
    shared: Arc<Shared>,
    runtime: Option<Runtime>,
}

struct Shared {
    to: Mutex<String>,
    /// Silences the connections that there are.
    silence: Mutex<CancellationToken>,
    /// A connection falls silent where its client says this.
    silent_at: Mutex<Option<&'static str>>,
    fallen: AtomicUsize,
    /// Ends the connections that have fallen silent.
    end: Mutex<CancellationToken>,
}

impl Way {
    pub(crate) fn to(server: &str) -> Self {
        let runtime = tokio::runtime::Builder::new_multi_thread().worker_threads(1).enable_all().build();
        let runtime = runtime.unwrap();
        let listener = std::net::TcpListener::bind("127.0.0.1:0").unwrap();
        listener.set_nonblocking(true).unwrap();
        let address = listener.local_addr().unwrap().to_string();
        let shared = Arc::new(Shared {
            to: Mutex::new(server.to_owned()),
            silence: Mutex::default(),
            silent_at: Mutex::default(),
            fallen: AtomicUsize::default(),
            end: Mutex::default(),
        });
        let passing = Arc::clone(&shared);
        runtime.spawn(async move {
            let listener = TcpListener::from_std(listener).unwrap();
            while let Ok((client, _)) = listener.accept().await {
                tokio::spawn(connect(client, Arc::clone(&passing)));
            }
        });
        Self { address, shared, runtime: Some(runtime) }
    }

    /// New connections lead to another server; those there are fall silent.
    pub(crate) fn fail_over_to(&self, server: &str) {
        server.clone_into(&mut self.shared.to.lock().unwrap());
        std::mem::take(&mut *self.shared.silence.lock().unwrap()).cancel();
    }

    /// New connections lead to another server; those there are stay.
    pub(crate) fn lead_to(&self, server: &str) {
        server.clone_into(&mut self.shared.to.lock().unwrap());
    }

    /// From now on a connection falls silent where its client says `word`.
    pub(crate) fn silent_at(&self, word: Option<&'static str>) {
        *self.shared.silent_at.lock().unwrap() = word;
    }

    /// The connections that have fallen silent end, as if the kernel had
    /// noticed.
    pub(crate) fn end_the_silent(&self) {
        std::mem::take(&mut *self.shared.end.lock().unwrap()).cancel();
    }

    /// How many connections have fallen silent at a word.
    pub(crate) fn fallen(&self) -> usize {
        self.shared.fallen.load(Ordering::Relaxed)
    }
}

impl Drop for Way {
    fn drop(&mut self) {
        self.runtime.take().unwrap().shutdown_background();
    }
}

async fn connect(client: TcpStream, shared: Arc<Shared>) {
    let (to, silence) = (shared.to.lock().unwrap().clone(), shared.silence.lock().unwrap().child_token());
    let Ok(server) = TcpStream::connect(to).await else { return };
    let ((hears, says), (answers, asks)) = (client.into_split(), server.into_split());
    tokio::join!(pass(hears, asks, &silence, &shared, true), pass(answers, says, &silence, &shared, false));
}

/// Passes on what comes, until it ends or falls silent. What the client says
/// is listened to.
async fn pass(
    mut from: impl AsyncRead + Unpin,
    mut to: impl AsyncWrite + Unpin,
    silence: &CancellationToken,
    shared: &Shared,
    is_client: bool,
) {
    let mut buffer = vec![0; 64 * 1024];
    loop {
        let read = tokio::select! {
            biased;
            () = silence.cancelled() => {
                let end = shared.end.lock().unwrap().clone();
                return end.cancelled().await;
            }
            read = from.read(&mut buffer) => read,
        };
        let Ok(count @ 1..) = read else { return };
        if is_client
            && let Some(word) = *shared.silent_at.lock().unwrap()
            && buffer[..count].windows(word.len()).any(|said| said == word.as_bytes())
        {
            shared.fallen.fetch_add(1, Ordering::Relaxed);
            silence.cancel();
            continue;
        }
        if to.write_all(&buffer[..count]).await.is_err() {
            return;
        }
    }
}
