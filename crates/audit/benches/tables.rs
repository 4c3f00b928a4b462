//! How long it takes to make all tables of an opening with half a million bookings,
//! and how much memory: `cargo bench -p usher-audit --bench tables`.
//!
//! What `usher export` does beside is to write the rows, some thousand at a time.

#![allow(clippy::unwrap_used, clippy::print_stdout)]

mod crowd;

use std::time::{Duration, Instant};

use usher_audit::judge::{Judge, Seen};
use usher_audit::tables::Recorded;

use crowd::{Log, VISITORS, most_memory_mib};

/// As in the binary.
#[global_allocator]
static ALLOCATOR: mimalloc::MiMalloc = mimalloc::MiMalloc;

fn main() {
    let (mut judge, mut recorded, mut took) = (Judge::default(), Recorded::default(), Duration::ZERO);
    let mut log = Log::new(|records| {
        let begun = Instant::now();
        for stored in records {
            if let Seen::Counted(counted) = judge.see(0, stored).unwrap() {
                recorded.see(&counted);
            }
        }
        took += begun.elapsed();
    });
    log.plays(1, VISITORS);
    let events = log.offset;
    println!("{events} events were read in {:.1} s; {} MiB at most", took.as_secs_f64(), most_memory_mib());
    for table in recorded.tables() {
        let (name, begun) = (table.name, Instant::now());
        let rows = table.rows.count();
        println!("{rows:>9} rows of {name} in {:.2} s", begun.elapsed().as_secs_f64());
    }
    println!("{} MiB at most", most_memory_mib());
}
