//! A client behind a load balancer: it retries, and moves to the next instance when one is gone.

use std::net::SocketAddr;
use std::time::{Duration, Instant};

use crate::shared::exchange::Connection;

const RETRY_AFTER: Duration = Duration::from_millis(50);
const GIVE_UP_AFTER: Duration = Duration::from_secs(300);

pub(super) struct Client {
    instances: Vec<SocketAddr>,
    current: usize,
    connection: Option<Connection>,
}

impl Client {
    /// Starts with the instance at index `first`, modulo their number.
    pub(super) fn new(instances: &[SocketAddr], first: usize) -> Self {
        Self { instances: instances.to_vec(), current: first, connection: None }
    }

    /// Repeats the request after a 503 or a lost connection. Any other failure ends the benchmark.
    pub(super) async fn send(&mut self, method: &str, path: &str, bearer: &str, body: &str) -> &Connection {
        let begun = Instant::now();
        loop {
            match self.once(method, path, bearer, body).await {
                Ok(503) => {}
                Ok(status) => {
                    let connection = self.connection.as_ref().unwrap();
                    assert!(status < 300, "{method} {path}: {}", String::from_utf8_lossy(&connection.answer));
                    return connection;
                }
                Err(_) => (self.connection, self.current) = (None, self.current + 1),
            }
            assert!(begun.elapsed() < GIVE_UP_AFTER, "{method} {path} is still unavailable");
            tokio::time::sleep(RETRY_AFTER).await;
        }
    }

    async fn once(&mut self, method: &str, path: &str, bearer: &str, body: &str) -> std::io::Result<u16> {
        let connection = match &mut self.connection {
            Some(connection) => connection,
            none => none.insert(Connection::open(self.instances[self.current % self.instances.len()]).await?),
        };
        connection.try_ask(method, path, bearer, body).await
    }
}
