//! A minimal HTTP/1.1 client for the benchmarks, and a visitor who joins and enters through it.

use std::io::Write;
use std::net::SocketAddr;

use tokio::io::{AsyncReadExt, AsyncWriteExt};
use tokio::net::TcpStream;
use usher_testing::Visitor;

const OPENING_PATH: &str = "/v1/openings/premiere-2026";

/// Returns the id of the `i`th seat. All ids have the same length.
pub(crate) fn seat_id(i: usize) -> String {
    format!("S{i:06}")
}

/// A keep-alive HTTP connection.
pub(crate) struct Connection {
    stream: TcpStream,
    request_buffer: Vec<u8>,
    response_buffer: Vec<u8>,
}

impl Connection {
    pub(crate) async fn new(address: SocketAddr) -> Self {
        let stream = TcpStream::connect(address).await.unwrap();
        stream.set_nodelay(true).unwrap();
        Self { stream, request_buffer: Vec::new(), response_buffer: Vec::new() }
    }

    /// Sends a request, reads the whole response, and returns its status code.
    pub(crate) async fn send(&mut self, method: &str, path: &str, bearer: &str, body: &str) -> u16 {
        self.request_buffer.clear();
        let authorization =
            if bearer.is_empty() { String::new() } else { format!("authorization: Bearer {bearer}\r\n") };
        write!(
            self.request_buffer,
            "{method} {OPENING_PATH}{path} HTTP/1.1\r\nhost: usher\r\n{authorization}\
             content-type: application/json\r\ncontent-length: {}\r\n\r\n{body}",
            body.len(),
        )
        .unwrap();
        self.stream.write_all(&self.request_buffer).await.unwrap();
        self.response_buffer.clear();
        loop {
            assert_ne!(
                self.stream.read_buf(&mut self.response_buffer).await.unwrap(),
                0,
                "the connection was closed"
            );
            if let Some(head) = self.response_buffer.windows(4).position(|window| window == b"\r\n\r\n")
                && self.response_buffer.len() >= head + 4 + content_length(&self.response_buffer[..head])
            {
                return std::str::from_utf8(&self.response_buffer[9..12]).unwrap().parse().unwrap();
            }
        }
    }
}

fn content_length(head: &[u8]) -> usize {
    let head = std::str::from_utf8(head).unwrap();
    let length = head.lines().find_map(|line| line.strip_prefix("content-length: "));
    length.map_or(0, |length| length.parse().unwrap())
}

impl Connection {
    pub(crate) async fn join(&mut self, visitor: &Visitor) {
        let path = format!("/tickets/{}", visitor.ticket);
        assert_eq!(self.send("PUT", &path, &visitor.secret, "{}").await, 201);
    }

    /// Retries entering the seat window until the visitor is admitted.
    pub(crate) async fn enter(&mut self, visitor: &Visitor) {
        let path = format!("/tickets/{}/entry", visitor.ticket);
        loop {
            match self.send("PUT", &path, &visitor.secret, "{}").await {
                201 => return,
                403 => tokio::time::sleep(std::time::Duration::from_millis(5)).await,
                other => panic!("{other}: {}", String::from_utf8_lossy(&self.response_buffer)),
            }
        }
    }
}
