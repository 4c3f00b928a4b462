//! Reads back what a copy has written.

use usher_log::embedded::Bookmark;
use usher_log::record::Record;
use usher_log::tally::Tally;

use super::Error;
use super::plan::CopyPlan;
use super::resume::ResumePoint;
use crate::logs::RecordReader;

/// A running summary of the destination's records, and the reader that adds newly written records to it.
pub(super) struct Verification {
    tally: Tally,
    reader: RecordReader,
}

impl Verification {
    pub(super) fn new(CopyPlan { to, tally_before_copy, .. }: &CopyPlan) -> Result<Self, Error> {
        Ok(Self { tally: tally_before_copy.clone(), reader: to.reader_after(tally_before_copy)? })
    }

    /// Reads back the newly copied records, and checks that each opening's chain head and each partition's last record
    /// match `expected`.
    pub(super) async fn check(&mut self, expected: &Tally) -> Result<(), Error> {
        self.tally.read(self.reader.source()).await?;
        let actual = &self.tally;
        let mut openings = expected.heads.keys().chain(actual.heads.keys());
        match openings.find(|id| actual.heads.get(id) != expected.heads.get(id)) {
            Some(opening) => Err(Error::Unverified(format!("opening `{opening}`"))),
            None if actual.tips != expected.tips => {
                Err(Error::Unverified("the last record of a partition".to_owned()))
            }
            None => Ok(()),
        }
    }

    /// Checks that the backup file's last trailer is the one just `written`.
    pub(super) async fn check_trailer(&mut self, written: &Record) -> Result<(), Error> {
        self.tally.read(self.reader.source()).await?;
        match &self.reader {
            RecordReader::File(file) if file.beside.last().is_some_and(|last| last.record == *written) => {
                Ok(())
            }
            _ => Err(Error::Unverified("the record with the keys and webhooks".to_owned())),
        }
    }

    /// Reads the backup file to its current end, and returns a resume point for that end. Returns `None` if the file
    /// is empty.
    pub(super) async fn resume_point(
        &mut self,
        source_end: Option<Bookmark>,
    ) -> Result<Option<ResumePoint>, Error> {
        self.tally.read(self.reader.source()).await?;
        Ok(self.reader.bookmark().map(|end| ResumePoint::new(end, &self.tally, source_end)))
    }
}
