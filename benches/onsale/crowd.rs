//! Benchmarks ten million visitors in one lobby, compared with one million. It takes over an hour, so
//! `benches/run` leaves it out.
//!
//! Two cores cannot simulate that many waiting room pages. So visitors arrive slowly, need no heartbeats, and only a
//! sample of them keeps the page open and buys.

use std::thread;
use std::time::{Duration, Instant};

use serde_json::json;
use usher_rehearsal::load::Load;

use super::deployment::{DEFAULT_WAIT, Deployment};
use super::figures::longest_pause_of_joins;
use super::sale::{Sale, send_load};
use super::{MeasuredBinary, size_from_env};
use crate::shared::record_result;
use crate::shared::servers::ResourceUsage;

/// The disk space for one visitor in Kafka, Postgres, snapshots and the files that the tools write.
const DISK_BYTES_PER_VISITOR: u64 = 4_000;
const VISITORS_PER_OPEN_PAGE: u32 = 2_000;
const VISITORS_PER_ADMISSION: u32 = 50;

/// The CPU time and memory that usher's processes used, per visitor.
struct Usage {
    cpu_us: f64,
    /// The peak memory of the `command` instance that used the most.
    command_bytes: f64,
    /// The sum of all instances' peak memory.
    total_bytes: f64,
}

pub(crate) fn run() {
    let visitors = size_from_env("USHER_BENCH_VISITORS", 10_000_000);
    for directory in [env!("CARGO_TARGET_TMPDIR").into(), std::env::temp_dir()] {
        let disk = rustix::fs::statvfs(&directory).unwrap();
        let free = disk.f_bavail * disk.f_frsize;
        let needed = u64::from(visitors) * DISK_BYTES_PER_VISITOR;
        assert!(
            free >= needed,
            "{} needs {} GB of free space",
            directory.display(),
            needed.div_ceil(1_000_000_000)
        );
    }
    let [small, large] = [visitors / 10, visitors].map(run_sale);
    record_result("CPU time per visitor / with a tenth of the visitors", large.cpu_us / small.cpu_us, "×");
    record_result("Memory per visitor / with a tenth", large.total_bytes / small.total_bytes, "×");
    record_result("Peak memory of `command` per visitor", large.command_bytes, "B");
}

fn run_sale(visitors: u32) -> Usage {
    let mut deployment = Deployment::start(&MeasuredBinary::for_scenario("crowd")[0], 2);
    let arrive_over =
        Duration::from_secs(visitors.into()) / size_from_env("USHER_BENCH_ARRIVALS_PER_SECOND", 3_000);
    let policy = json!({
        "max_tickets": 15_000_000, "away_after_s": 86_400, "enter_within_s": 600,
        "capacity": visitors.div_ceil(VISITORS_PER_ADMISSION),
    });
    // The load generator starts late, because it first creates all visitors. Delay the draw until all have joined.
    let draw_delay = Duration::from_secs((10 + visitors / 250_000).into());
    // Keep the simulated pages open until the lobby is drawn and the admitted visitors have bought seats.
    let linger = draw_delay + Duration::from_secs((30 + visitors / 50_000).into());
    let sale = Sale::schedule(&deployment, arrive_over + draw_delay, policy);
    let open_pages = visitors / VISITORS_PER_OPEN_PAGE;
    let load = Load { arrive_over, open_pages, linger, ..sale.join_load(&deployment, visitors) };
    let record =
        |what: &str, value, unit| record_result(&format!("{visitors} visitors: {what}"), value, unit);
    let (observed, killed_at, (killed_cpu_s, killed_mb)) = thread::scope(|scope| {
        let joining = scope.spawn(|| send_load(&load));
        // Kill the partition's owner when the lobby is nearly full, because a takeover costs more for a larger lobby.
        thread::sleep(arrive_over * 9 / 10);
        let owner = deployment.commands.remove(sale.owner(&deployment));
        let usage = (owner.process.cpu_time_s(), owner.process.peak_memory_mb());
        let killed_at = Instant::now();
        drop(owner);
        thread::sleep(sale.opens_at.saturating_duration_since(Instant::now()));
        let serving_number =
            || deployment.control_client.send(sale.query_request(&deployment, ""))["serving_number"].as_u64();
        DEFAULT_WAIT.every_ms(100).until_blocking("the first admission", || serving_number() > Some(0));
        let waited_s = sale.opens_at.elapsed().as_secs_f64();
        record("from `opens_at` to the first visible admission", waited_s, "s");
        (joining.join().unwrap(), killed_at, usage)
    });
    let pause_s = longest_pause_of_joins(&observed, killed_at).as_secs_f64();
    record("longest pause of joins when the owner is killed", pause_s, "s");
    let draw = deployment.control_client.send(sale.query_request(&deployment, "/draw"));
    record("tickets in the draw", draw["count"].as_f64().unwrap(), "");
    record("bookings", observed.bookings().count() as f64, "");
    sale.assert_nothing_lost(&deployment, &[&observed]);
    drop(observed);

    let Deployment { commands, projector, query, .. } = &deployment;
    let roles = [("command", &commands[0]), ("projector", projector), ("query", query)];
    let mut cpu_s = killed_cpu_s;
    let mut total_mb = killed_mb;
    for (role, instance) in roles {
        record(&format!("peak memory of `{role}`"), instance.process.peak_memory_mb(), "MB");
        cpu_s += instance.process.cpu_time_s();
        total_mb += instance.process.peak_memory_mb();
    }
    let bytes_each = |mb: f64| mb * f64::from(1 << 20) / f64::from(visitors);
    let usage = Usage {
        cpu_us: cpu_s * 1e6 / f64::from(visitors),
        command_bytes: bytes_each(killed_mb.max(commands[0].process.peak_memory_mb())),
        total_bytes: bytes_each(total_mb),
    };
    record("CPU time of all roles per visitor", usage.cpu_us, "µs");
    for (tool, seconds) in time_tools(deployment, &sale) {
        record(&format!("`usher {tool}`"), seconds, "s");
    }
    usage
}

/// Stops the roles, and runs each tool that reads the whole opening. All must succeed.
fn time_tools(deployment: Deployment, sale: &Sale) -> Vec<(String, f64)> {
    let Deployment { measured_binary, commands, projector, query, namespace, .. } = deployment;
    drop((commands, projector));
    let dir = tempfile::tempdir_in(env!("CARGO_TARGET_TMPDIR")).unwrap();
    let [backup, extract, report, export] = ["backup.usher", "extract.usher", "report.html", "export"]
        .map(|name| dir.path().join(name).display().to_string());
    let opening = sale.opening_id.as_str();
    let url = format!("{}/v1/openings/{}", query.url(), sale.opening_id);
    let mut extracting = vec!["--log", &backup, "--opening", opening, "--to", &extract];
    extracting.extend((!measured_binary.is_baseline).then_some("--include-valid-references"));
    let tools: [(&str, &[&str]); 7] = [
        ("verify-draw", &[&url]),
        ("snapshot", &[]),
        ("log copy", &["--from", "kafka", "--to", &backup]),
        ("audit check", &["--log", &backup]),
        ("audit extract", &extracting),
        ("audit report", &["--log", &extract, "--opening", opening, "--html", &report]),
        ("export", &["--log", &backup, "--opening", opening, "--format", "parquet", "--out", &export]),
    ];
    let time = |(tool, options): (&str, &[&str])| {
        let arguments: Vec<_> = tool.split(' ').chain(options.iter().copied()).collect();
        let begun = Instant::now();
        namespace.run_subcommand(&measured_binary.path, &arguments);
        (tool.to_owned(), begun.elapsed().as_secs_f64())
    };
    tools.map(time).into()
}
