//! Child processes and their ports.

use std::collections::BTreeMap;
use std::collections::btree_map::Entry;
use std::fs::File;
use std::net::{TcpListener, TcpStream};
use std::process::{Child, ChildStderr, Command, Stdio};
use std::sync::Mutex;
use std::sync::atomic::{AtomicU32, Ordering};
use std::time::Duration;

use tempfile::NamedTempFile;

use crate::Wait;

const PORT_BLOCK_SIZE: u16 = 100;

/// Returns an unused port that no other test gets, even in another process. It is below the ports of `compose/stack`
/// and the ephemeral range, so nothing takes it before it is used, or during a restart.
pub fn free_port() -> u16 {
    static TRIED_PORT_COUNT: AtomicU32 = AtomicU32::new(0);
    const PORT_RANGE_SIZE: u32 = 5_000;
    let first = std::process::id() % 50 * u32::from(PORT_BLOCK_SIZE);
    let next = |_| {
        u16::try_from(11_000 + (first + TRIED_PORT_COUNT.fetch_add(1, Ordering::Relaxed)) % PORT_RANGE_SIZE)
            .unwrap()
    };

    let is_free = |port: &u16| claim_block_of(*port) && TcpListener::bind(("127.0.0.1", *port)).is_ok();
    (0..PORT_RANGE_SIZE).map(next).find(is_free).unwrap()
}

/// Returns whether this process has the port's block to itself. It claims a block by listening on its first port.
fn claim_block_of(port: u16) -> bool {
    static CLAIMS: Mutex<BTreeMap<u16, TcpListener>> = Mutex::new(BTreeMap::new());
    let first = port - port % PORT_BLOCK_SIZE;

    match CLAIMS.lock().unwrap().entry(first) {
        Entry::Occupied(_) => true,
        Entry::Vacant(claim) => TcpListener::bind(("127.0.0.1", first)).map(|it| claim.insert(it)).is_ok(),
    }
}

/// Sends a signal, such as `TERM`, to a process that the test has started.
pub fn send_signal(pid: &str, signal: &str) {
    let status = Command::new("kill").args(["-s", signal, pid]).status();
    assert!(status.unwrap().success(), "cannot send {signal} to process {pid}");
}

/// A child process that is killed on drop.
pub struct ChildGuard(pub Child);

impl ChildGuard {
    pub fn spawn(command: &mut Command) -> Self {
        Self(command.spawn().unwrap_or_else(|error| {
            panic!(
                "cannot start {:?} (`compose/stack install` installs servers): {error}",
                command.get_program()
            )
        }))
    }
}

impl Drop for ChildGuard {
    fn drop(&mut self) {
        drop(self.0.kill());
        drop(self.0.wait());
    }
}

/// A restartable server process: usher, Redis or a proxy. Its output is captured, and printed if the test fails.
pub struct Process {
    pub(crate) command: Command,
    port: u16,
    child: ChildGuard,
    output_file: NamedTempFile,
}

fn spawn_logged(command: &mut Command, log: &NamedTempFile) -> ChildGuard {
    // Append, so that a restart keeps the earlier output.
    let log = File::options().append(true).open(log.path()).unwrap();
    ChildGuard::spawn(command.stdin(Stdio::null()).stdout(log.try_clone().unwrap()).stderr(log))
}

impl Process {
    /// Starts `command`, which the caller has configured to listen on `port`.
    pub fn spawn(mut command: Command, port: u16) -> Self {
        let output_file = NamedTempFile::new().unwrap();
        Self { child: spawn_logged(&mut command, &output_file), command, port, output_file }
    }

    pub fn id(&self) -> u32 {
        self.child.0.id()
    }

    /// Returns the process's listening address, as `host:port`.
    pub fn address(&self) -> String {
        format!("127.0.0.1:{}", self.port)
    }

    pub fn url(&self) -> String {
        format!("http://{}", self.address())
    }

    pub fn is_listening(&self) -> bool {
        TcpStream::connect(self.address()).is_ok()
    }

    pub fn is_running(&mut self) -> bool {
        self.child.0.try_wait().unwrap().is_none()
    }

    /// Returns the process's standard output and standard error so far.
    pub fn output(&self) -> String {
        std::fs::read_to_string(self.output_file.path()).unwrap_or_default()
    }

    /// Waits for `text` in the output. A server may log a line after the response that it belongs to.
    pub async fn logged(&self, text: &str) {
        crate::until(text, async || self.output().contains(text)).await;
    }

    pub fn signal(&self, signal: &str) {
        send_signal(&self.id().to_string(), signal);
    }

    /// Sends SIGKILL, and waits for the exit.
    pub fn kill(&mut self) {
        self.child.0.kill().unwrap();
        self.child.0.wait().unwrap();
    }

    /// Kills the process, and starts it again with standard error on the returned pipe.
    pub fn restart_with_piped_log(&mut self) -> ChildStderr {
        self.kill();
        self.child = ChildGuard::spawn(self.command.stderr(Stdio::piped()));
        self.child.0.stderr.take().unwrap()
    }

    /// Sends SIGTERM, and waits for exit code 0.
    pub async fn stop(&mut self) {
        self.signal("TERM");
        assert_eq!(self.exited().await, Some(0), "{}", self.output());
    }

    /// Starts the process again on the same port, after it has exited.
    pub fn start_again(&mut self) {
        self.child = spawn_logged(&mut self.command, &self.output_file);
    }

    pub fn kill_and_restart(&mut self) {
        self.kill();
        self.start_again();
    }

    pub async fn stop_and_restart(&mut self) {
        self.stop().await;
        self.start_again();
    }

    /// Waits for the exit, and returns the exit code, or `None` if a signal ended the process.
    pub async fn exited(&mut self) -> Option<i32> {
        self.exited_within(Duration::from_secs(120)).await
    }

    pub async fn exited_within(&mut self, timeout: Duration) -> Option<i32> {
        let wait = Wait::up_to(timeout).every_ms(20);
        wait.until("the process to exit", async || self.child.0.try_wait().unwrap()).await.code()
    }
}

impl Drop for Process {
    fn drop(&mut self) {
        if std::thread::panicking() {
            let load = std::fs::read_to_string("/proc/loadavg").unwrap_or_default();
            let command_line: Vec<_> =
                [self.command.get_program()].into_iter().chain(self.command.get_args()).collect();
            println!(
                "--- the log of {command_line:?} on port {} (load {}):\n{}",
                self.port,
                load.trim(),
                self.output()
            );
            if let Ok(Some(status)) = self.child.0.try_wait() {
                println!("--- it had already exited with {status}");
            }
        }
    }
}
