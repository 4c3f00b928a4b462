//! How long `usher audit check` takes for a million events, and how much memory
//! for ten million: `cargo bench -p usher-audit --bench check`.
//!
//! The log is made in between, and only judging is counted. Of ten visitors
//! three are called, come in, hold two seats and pay.

#![allow(clippy::unwrap_used, clippy::print_stdout)]

mod crowd;

use std::cell::RefCell;
use std::time::{Duration, Instant};

use usher_audit::judge::Judge;

use crowd::{Log, VISITORS, most_memory_mib};

/// As in the binary.
#[global_allocator]
static ALLOCATOR: mimalloc::MiMalloc = mimalloc::MiMalloc;

fn main() {
    let judged = RefCell::new((Judge::default(), Duration::ZERO));
    let mut log = Log::new(|records| {
        let (judge, took) = &mut *judged.borrow_mut();
        let begun = Instant::now();
        for stored in records {
            judge.see(0, stored).unwrap();
        }
        *took += begun.elapsed();
    });
    for opening in 1..=10 {
        let (records, before) = (log.offset, judged.borrow().1);
        log.plays(opening, VISITORS * 3 / 10);
        let took = judged.borrow().1 - before;
        let million = took.as_secs_f64() * 1e6 / (log.offset - records) as f64;
        println!("{} events; a million took {million:.2} s; {} MiB at most", log.offset, most_memory_mib());
    }
    assert_eq!(judged.borrow().0.referee.violations(), []);
}
