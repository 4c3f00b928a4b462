//! `usher verify-draw`: loads a draw's published documents and verifies them.

use std::path::{Path, PathBuf};
use std::process::ExitCode;
use std::time::{Duration, Instant};

use clap::Args;
use serde::de::DeserializeOwned;
use usher_audit::draw::{self, CheckResult, Draw, Proof, PublishedDraw};
use usher_outbound::fetch::{FetchError, Fetcher};
use usher_text::bounded_file::read_bounded;
use usher_text::user_text::escape_line;
use usher_text::{terminal, text_file};

/// Maximum size of a fetched document: enough for the largest lobby, at 32 bytes a ticket.
const MAX_DOCUMENT_BYTES: usize = 32 * usher_events::policy::TICKET_CEILING as usize;
/// Exit code when a published or saved document cannot be read.
const EXIT_UNREADABLE: u8 = 2;
/// Timeout for fetching one document: enough to download the largest lobby at 7 Mbit/s.
const FETCH_TIMEOUT: Duration = Duration::from_secs(600);
/// How long to wait for a document that the service cannot serve yet.
const AVAILABILITY_TIMEOUT: Duration = Duration::from_mins(5);
const RETRY_DELAY: Duration = Duration::from_secs(1);

/// Source of the published draw data: a URL or files.
#[derive(Debug, Args)]
pub struct VerifyDraw {
    /// URL of the opening, e.g. `https://tickets.example/v1/openings/concert`
    #[arg(value_name = "URL", required_unless_present_all = ["draw", "cohort"])]
    opening: Option<String>,
    /// Also fetch this ticket's proofs from the URL and verify them.
    #[arg(long = "ticket", value_name = "TICKET", requires = "opening")]
    tickets: Vec<String>,
    /// File with the published draw, instead of `URL/draw`.
    #[arg(long, value_name = "FILE")]
    draw: Option<PathBuf>,
    /// File with the published cohort, instead of `URL/draw/cohort`.
    #[arg(long, value_name = "FILE")]
    cohort: Option<PathBuf>,
    /// Copy of the draw saved earlier, e.g. while the lobby was open. Its values must still match. Without such a
    /// copy, a draw that was replaced entirely passes verification.
    #[arg(long, value_name = "FILE")]
    saved: Vec<PathBuf>,
    /// File with a ticket's published proofs.
    #[arg(long = "proof", value_name = "FILE")]
    proofs: Vec<PathBuf>,
}

impl VerifyDraw {
    /// Runs every check and prints one line for each. Exits with 1 if a check fails, and with 2 if a document
    /// cannot be read.
    pub fn run(&self) -> ExitCode {
        let runtime = tokio::runtime::Builder::new_current_thread().enable_all().build();
        let read = match runtime {
            Ok(runtime) => runtime.block_on(self.read()),
            Err(error) => Err(InputError::Runtime(error)),
        };
        match read {
            Ok(DrawDocuments { draw: published, cohort, proofs, saved_draws }) => {
                let mut checks =
                    draw::run_checks(&PublishedDraw { draw: &published, cohort: &cohort, proofs: &proofs });
                for (file, saved) in self.saved.iter().zip(&saved_draws) {
                    checks.push(draw::check_unchanged(&file.display().to_string(), saved, &published));
                }
                print_results(&published, &checks)
            }
            Err(reason) => {
                terminal::note(&reason.to_string());
                EXIT_UNREADABLE.into()
            }
        }
    }

    async fn read(&self) -> Result<DrawDocuments, InputError> {
        let fetcher = Fetcher::new().map_err(|error| InputError::Tls(error.into()))?;
        let draw = self.load_document(&fetcher, self.draw.as_deref(), "draw").await?;
        let cohort = match self.load_document(&fetcher, self.cohort.as_deref(), "draw/cohort").await {
            Err(InputError::Fetch(url, FetchError::Status(status))) if status == 404 => {
                return Err(InputError::NoCohort(url));
            }
            cohort => cohort?,
        };

        let mut proofs = Vec::new();
        for file in &self.proofs {
            proofs.push(parse_json(&self.load_document(&fetcher, Some(file), "").await?, "the proof")?);
        }
        for ticket in &self.tickets {
            let proof = match self.load_document(&fetcher, None, &format!("tickets/{ticket}/proof")).await {
                Err(InputError::Fetch(_, FetchError::Status(status))) if status == 404 => {
                    return Err(InputError::NoProof(ticket.clone()));
                }
                proof => proof?,
            };
            proofs.push(parse_json(&proof, "the proof")?);
        }

        let mut saved_draws = Vec::new();
        for file in &self.saved {
            let saved_copy = self.load_document(&fetcher, Some(file), "").await?;
            saved_draws
                .push(parse_json(&saved_copy, &format!("{}: the draw that was kept", file.display()))?);
        }

        Ok(DrawDocuments { draw: parse_json(&draw, "the draw")?, cohort, proofs, saved_draws })
    }

    /// Loads a document from `file` if given, or else from `path` under the opening's URL.
    async fn load_document(
        &self,
        fetcher: &Fetcher,
        file: Option<&Path>,
        path: &str,
    ) -> Result<Vec<u8>, InputError> {
        if let Some(file) = file {
            return read_bounded(file, MAX_DOCUMENT_BYTES)
                .map_err(|error| InputError::File(file.to_owned(), error));
        }
        let opening = self.opening.as_deref().unwrap_or_default().trim_end_matches('/');
        let url = format!("{opening}/{path}");
        let read = fetch_when_available(fetcher, &url).await;
        read.map_err(|error| InputError::Fetch(url, error))
    }
}

/// Fetches `url`, and retries while the service is busy: the cohort and proofs of a large draw follow its numbers.
async fn fetch_when_available(fetcher: &Fetcher, url: &str) -> Result<Vec<u8>, FetchError> {
    let give_up_at = Instant::now() + AVAILABILITY_TIMEOUT;
    let mut has_waited = false;
    loop {
        match fetcher.get(url, MAX_DOCUMENT_BYTES, FETCH_TIMEOUT).await {
            Err(FetchError::Status(status))
                if matches!(status.as_u16(), 503 | 504) && Instant::now() < give_up_at =>
            {
                if !std::mem::replace(&mut has_waited, true) {
                    terminal::note(&format!("{url} is not available yet; waiting for up to five minutes"));
                }
                tokio::time::sleep(RETRY_DELAY).await;
            }
            fetched => return fetched.map(Vec::from),
        }
    }
}

/// Why a document cannot be read.
#[derive(Debug, thiserror::Error)]
enum InputError {
    #[error(transparent)]
    Runtime(std::io::Error),
    #[error(transparent)]
    Tls(Box<dyn std::error::Error>),
    #[error("{0}: {1}")]
    File(PathBuf, std::io::Error),
    #[error("{0}: {1}")]
    Fetch(String, FetchError),
    #[error("{0} does not exist: it is published when the lobby closes, so run this again after the draw")]
    NoCohort(String),
    #[error("ticket {0} has no proof: only tickets that were in the lobby when it closed have one")]
    NoProof(String),
    #[error("{0}: {1}")]
    Encoding(String, text_file::DecodeError),
    #[error("{0} is unreadable: {1}")]
    Json(String, serde_json::Error),
}

/// A draw's published documents, and the copies of the draw that were saved earlier.
struct DrawDocuments {
    draw: Draw,
    cohort: Vec<u8>,
    proofs: Vec<Proof>,
    saved_draws: Vec<Draw>,
}

fn parse_json<T: DeserializeOwned>(document: &[u8], what: &str) -> Result<T, InputError> {
    let text = text_file::decode(document).map_err(|error| InputError::Encoding(what.to_owned(), error))?;
    serde_json::from_str(&text).map_err(|error| InputError::Json(what.to_owned(), error))
}

fn print_results(draw: &Draw, checks: &[CheckResult]) -> ExitCode {
    let mut text = String::new();
    for CheckResult { what, fault } in checks {
        text += &match fault {
            None => format!("ok    {what}\n"),
            Some(fault) => format!("FAIL  {what}: {}\n", escape_line(fault)),
        };
    }
    if !draw.has_beacon() {
        text += "note  no beacon was named: this is no proof against whoever has the draw key\n";
    }
    let failed = checks.iter().filter(|check| check.fault.is_some()).count();
    text += &match failed {
        0 => "the draw is true to what was published\n".to_owned(),
        _ => format!("{failed} of {} checks failed\n", checks.len()),
    };
    terminal::show(&text);
    if failed == 0 { ExitCode::SUCCESS } else { ExitCode::FAILURE }
}

#[cfg(test)]
mod tests {
    use std::io::{BufRead, BufReader, Write};

    use serde_json::json;
    use usher_events::draw::{commitment, drawn_order, merkle_root};
    use usher_events::ids::{Hash, Ticket};

    use super::*;

    #[tokio::test]
    async fn a_document_that_is_not_available_yet_is_fetched_again() {
        let listener = std::net::TcpListener::bind("127.0.0.1:0").unwrap();
        let url = format!("http://{}/draw/cohort", listener.local_addr().unwrap());
        std::thread::spawn(move || {
            for (status, connection) in [503, 200, 500].into_iter().zip(listener.incoming()) {
                let mut connection = connection.unwrap();
                BufReader::new(&connection).lines().find(|line| line.as_ref().unwrap().is_empty());
                write!(
                    connection,
                    "HTTP/1.1 {status} -\r\nconnection: close\r\ncontent-length: 3\r\n\r\n{status}"
                )
                .unwrap();
            }
        });
        let fetcher = Fetcher::new().unwrap();
        assert_eq!(fetch_when_available(&fetcher, &url).await.unwrap(), b"200");
        let failure = fetch_when_available(&fetcher, &url).await;
        assert!(matches!(failure, Err(FetchError::Status(status)) if status == 500), "{failure:?}");
    }

    #[test]
    fn verifies_a_draw_from_files_and_exits_nonzero_on_failure() {
        let dir = tempfile::tempdir().unwrap();
        let (seed, cohort) = (Hash([7; 32]), [1, 2, 3].map(|ticket| Ticket([ticket; 32])));
        let root = merkle_root(&cohort);
        let order = drawn_order(&seed, &root, None, &cohort);
        let draw = |seed| {
            json!({
                "seed_commitment": commitment(&Hash([7; 32])), "seed": seed, "beacon": null,
                "cohort_root": root, "order_root": merkle_root(&order), "count": 3,
            })
        };
        let write = |name: &str, document: &[u8]| {
            std::fs::write(dir.path().join(name), document).unwrap();
            Some(dir.path().join(name))
        };
        let verify = |document: serde_json::Value, saved: Option<&[u8]>| {
            VerifyDraw {
                opening: None,
                tickets: Vec::new(),
                draw: write("draw.json", document.to_string().as_bytes()),
                cohort: write("cohort.bin", &cohort.map(|ticket| ticket.0).concat()),
                saved: saved.and_then(|saved| write("saved.json", saved)).into_iter().collect(),
                proofs: Vec::new(),
            }
            .run()
        };
        assert_eq!(verify(draw(json!(seed)), None), ExitCode::SUCCESS);
        assert_eq!(verify(draw(json!(Hash([8; 32]))), None), ExitCode::FAILURE);
        assert_eq!(verify(draw(json!("no hash")), None), EXIT_UNREADABLE.into());
        // A copy saved while the lobby was open, with the byte order mark that a browser on Windows adds.
        let lobby = |commitment| {
            let early =
                json!({"seed_commitment": commitment, "seed": null, "beacon": null, "cohort_root": null});
            ["\u{feff}", &early.to_string()].concat()
        };
        let saved_copy = lobby(commitment(&seed));
        assert_eq!(verify(draw(json!(seed)), Some(saved_copy.as_bytes())), ExitCode::SUCCESS);
        let another = lobby(commitment(&Hash([8; 32])));
        assert_eq!(verify(draw(json!(seed)), Some(another.as_bytes())), ExitCode::FAILURE);
        assert_eq!(verify(draw(json!(seed)), Some(b"<html>")), EXIT_UNREADABLE.into());
    }
}
