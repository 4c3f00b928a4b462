//! `usher audit extract`: one opening in a file that can be handed to an auditor.

use std::io::Write;
use std::path::{Path, PathBuf};
use std::process::ExitCode;

use clap::Args;
use usher_audit::words::some;
use usher_backup::extract::{self, Extraction, Header, Trailer, WriteError};
use usher_config::Config;
use usher_events::ids::OpeningId;
use usher_text::terminal;

use super::reading::Opened;
use super::{Failure, Source, receipt};

#[derive(Debug, Args)]
pub struct Options {
    #[command(flatten)]
    source: Source,
    /// Opening id.
    #[arg(long, value_name = "ID")]
    opening: OpeningId,
    /// The file to write, such as `concert.usher`. Only an earlier extract is overwritten.
    #[arg(long, value_name = "FILE")]
    to: PathBuf,
}

pub(super) async fn run(config: &Config, options: Options) -> Result<ExitCode, Failure> {
    let Options { source, opening, to } = options;
    // Logs and backups have the same extension.
    if to.exists() && !extract::is_extract(&to) {
        let file = to.display();
        return Err(Failure::Asked(format!("{file} exists and is not an extract: choose another --to")));
    }
    let mut opened = Opened::new(config, &source, Some(&opening))?;
    let header =
        Header::new(opening.clone(), opened.partitions, receipt::public_keys(config, &source).await?);
    let (partition, keys) = (header.partition(), header.receipt_keys().count());
    let until = source.as_of.as_ref().map(|as_of| as_of.position(partition));
    let extraction = Extraction::new(header, until, opened.pass_over.clone()).map_err(Failure::log)?;
    let trailer = write(extraction, &mut opened, &to).await?;

    let mut text = format!(
        "Wrote {}: {} of `{opening}` as of {partition}.{}, and {}\n",
        to.display(),
        some(trailer.seq, "record", "records"),
        trailer.end,
        some(keys, "public receipt key", "public receipt keys"),
    );
    text += "  it contains payment references and any text that staff typed, such as reasons\n";
    if keys == 0 {
        text += "  no receipt key was found, so `usher audit receipt` will need --keys\n";
    }
    if until.is_none() && opened.ended()?.is_cut {
        text += "  the log ends within a record: it was cut off there, or is being written\n";
    }
    Ok(terminal::say(&text))
}

/// The file gets its name only once it is complete.
async fn write(mut extraction: Extraction, opened: &mut Opened, to: &Path) -> Result<Trailer, Failure> {
    let failed = |error: std::io::Error| Failure::Asked(format!("{}: {error}", to.display()));
    let directory = std::path::absolute(to).map_err(failed)?.with_file_name("");
    let mut file = tempfile::NamedTempFile::new_in(directory).map_err(failed)?;
    loop {
        let chunk = extraction.next_chunk(opened.source()).await.map_err(|error| match error {
            WriteError::UnknownOpening(_) => Failure::asked(error),
            error => Failure::log(error),
        })?;
        file.write_all(&chunk.bytes).map_err(failed)?;
        if let Some(trailer) = chunk.trailer {
            file.as_file().sync_all().map_err(failed)?;
            file.persist(to).map_err(|refused| failed(refused.error))?;
            return Ok(trailer);
        }
    }
}
