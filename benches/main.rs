//! The benchmarks that are written in Rust. `benches/run` starts them with the servers that they need.
//!
//! They share one program because each program takes minutes to link with the shipped settings. A process runs one
//! benchmark, so that none sees another's memory: `cargo bench --bench suite -- NAME`.

#![allow(clippy::unwrap_used, clippy::expect_used, clippy::panic, clippy::print_stdout)]

#[path = "../tests/journeys/authority.rs"]
#[allow(dead_code, reason = "some of it is for journeys")]
mod authority;
mod bookings;
mod cluster;
mod draw;
mod gate;
mod join_http;
mod joins_embedded;
mod joins_kafka;
mod joins_tls;
mod joins_traced;
mod memory;
mod million;
mod presence;
mod reads;
mod redis_room;
mod replay;
mod seats;
mod shared;

/// As in the binary.
#[global_allocator]
static ALLOCATOR: mimalloc::MiMalloc = mimalloc::MiMalloc;

const BENCHMARKS: [(&str, fn()); 17] = [
    ("bookings", bookings::run),
    ("draw", draw::run),
    ("gate", gate::run),
    ("join_http", join_http::run),
    ("joins_embedded", joins_embedded::run),
    ("joins_kafka", joins_kafka::run),
    ("joins_tls", joins_tls::run),
    ("joins_traced", joins_traced::run),
    ("memory", memory::run),
    ("million", million::run),
    ("one_broker", cluster::one_broker),
    ("presence", presence::run),
    ("reads", reads::run),
    ("redis_room", redis_room::run),
    ("replay", replay::run),
    ("seats", seats::run),
    ("three_brokers", cluster::three_brokers),
];

fn main() {
    let wanted = std::env::args().nth(1).unwrap_or_default();
    let Some((_, run)) = BENCHMARKS.iter().find(|(name, _)| *name == wanted) else {
        panic!("name one of {:?}, or use benches/run to run all", BENCHMARKS.map(|(name, _)| name));
    };
    run();
}
