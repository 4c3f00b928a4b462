//! Asks one particular broker about the cluster. librdkafka would choose a broker itself, possibly the silent one.

use std::io::{self, Read, Write};
use std::net::TcpStream;
use std::time::Duration;

use bytes::{Buf, BufMut, Bytes};

const METADATA_KEY: i16 = 3;
const FIND_COORDINATOR_KEY: i16 = 10;

/// The leader of a partition, and how many of its replicas are in sync.
#[derive(Debug, Clone, Copy)]
pub(super) struct PartitionState {
    pub(super) leader: i32,
    pub(super) in_sync: usize,
}

#[derive(Debug, Clone, Copy)]
pub(super) enum Coordinator {
    Group = 0,
    Transaction = 1,
}

fn put_text(buffer: &mut Vec<u8>, text: &str) {
    buffer.put_i16(text.len().try_into().unwrap());
    buffer.put_slice(text.as_bytes());
}

fn skip_text(response: &mut Bytes) {
    let length = response.get_i16().max(0);
    response.advance(length.try_into().unwrap());
}

/// Skips a list of broker ids, and returns its length.
fn skip_ids(response: &mut Bytes) -> usize {
    let count = response.get_u32() as usize;
    response.advance(4 * count);
    count
}

/// Sends version 1 of the request `key`, and returns the body of its response.
fn request(address: &str, key: i16, body: &[u8]) -> io::Result<Bytes> {
    let mut header = Vec::new();
    header.put_i16(key);
    header.put_i16(1);
    header.put_i32(0);
    put_text(&mut header, "test");
    let mut stream = TcpStream::connect(address)?;
    stream.set_read_timeout(Some(Duration::from_secs(5)))?;
    let length = u32::try_from(header.len() + body.len()).unwrap();
    stream.write_all(&[&length.to_be_bytes()[..], &header, body].concat())?;
    let mut length = [0; 4];
    stream.read_exact(&mut length)?;
    let mut response = vec![0; u32::from_be_bytes(length) as usize];
    stream.read_exact(&mut response)?;
    Ok(Bytes::from(response).slice(4..))
}

/// The partitions of `topic` in order, or those of all topics.
pub(super) fn partitions(address: &str, topic: Option<&str>) -> io::Result<Vec<PartitionState>> {
    let mut body = Vec::new();
    body.put_i32(if topic.is_some() { 1 } else { -1 });
    topic.into_iter().for_each(|topic| put_text(&mut body, topic));
    let mut response = request(address, METADATA_KEY, &body)?;
    for _broker in 0..response.get_i32() {
        response.advance(4);
        skip_text(&mut response);
        response.advance(4);
        skip_text(&mut response);
    }
    let (_controller, mut found) = (response.get_i32(), Vec::new());
    for _topic in 0..response.get_i32() {
        response.advance(2);
        skip_text(&mut response);
        response.advance(1);
        for _partition in 0..response.get_i32() {
            let (_error, index, leader) = (response.get_i16(), response.get_i32(), response.get_i32());
            let (_replicas, in_sync) = (skip_ids(&mut response), skip_ids(&mut response));
            found.push((index, PartitionState { leader, in_sync }));
        }
    }
    found.sort_by_key(|(index, _)| *index);
    Ok(found.into_iter().map(|(_, state)| state).collect())
}

/// The id of the broker that coordinates the group or transactional id `name`.
pub(super) fn coordinator(address: &str, kind: Coordinator, name: &str) -> i32 {
    let mut body = Vec::new();
    put_text(&mut body, name);
    body.put_u8(kind as u8);
    let mut response = request(address, FIND_COORDINATOR_KEY, &body).unwrap();
    let (_throttle_ms, error) = (response.get_i32(), response.get_i16());
    assert_eq!(error, 0, "`{name}` must have a coordinator");
    skip_text(&mut response);
    response.get_i32()
}
