//! Finds a hall's plan file in a folder, by the file's name.

use std::collections::HashMap;
use std::path::{Path, PathBuf};

use crate::schedule::ScheduleError;
use crate::schedule::halls::Room;
use crate::schedule::names::{hall_key, name_key};

const EXTENSIONS: [&str; 5] = ["csv", "tsv", "txt", "xlsx", "json"];

/// The files by the normalised venue and hall that their names can mean. The venue is empty for `Hall 1.csv`.
#[derive(Debug, Default)]
pub(super) struct HallFolder(HashMap<Room, Vec<PathBuf>>);

impl HallFolder {
    /// Reads the names `VENUE/HALL.csv`, `VENUE HALL.csv` and `HALL.csv`.
    pub(super) fn read(folder: &Path) -> Result<Self, ScheduleError> {
        let mut files = Self::default();
        for path in entries(folder)? {
            if path.is_dir() {
                let venue = path.file_name().unwrap_or_default().to_string_lossy();
                for file in entries(&path)? {
                    plan_stem(&file).inspect(|stem| files.add(&venue, stem, &file));
                }
            } else if let Some(stem) = plan_stem(&path) {
                for (venue, hall) in word_starts(&stem).map(|at| stem.split_at(at)) {
                    files.add(venue, hall, &path);
                }
            }
        }
        Ok(files)
    }

    fn add(&mut self, venue: &str, hall: &str, file: &Path) {
        let files = self.0.entry((name_key(venue), hall_key(hall))).or_default();
        if !files.iter().any(|other| other == file) {
            files.push(file.to_owned());
        }
    }

    /// Returns the files that are named after `hall` and `venue`, which may be empty.
    pub(super) fn find(&self, venue: &str, hall: &str) -> &[PathBuf] {
        self.0.get(&(name_key(venue), hall_key(hall))).map_or(&[], Vec::as_slice)
    }
}

/// Lists a folder, without hidden files and Excel's lock files.
fn entries(folder: &Path) -> Result<Vec<PathBuf>, ScheduleError> {
    let listed = std::fs::read_dir(folder).and_then(Iterator::collect::<Result<Vec<_>, _>>);
    let listed = listed.map_err(|error| ScheduleError::File(folder.to_owned(), error))?;
    let visible = listed.iter().filter(|it| !it.file_name().to_string_lossy().starts_with(['.', '~']));

    let mut paths = Vec::from_iter(visible.map(std::fs::DirEntry::path));
    paths.sort();
    Ok(paths)
}

fn plan_stem(file: &Path) -> Option<String> {
    let is_plan =
        EXTENSIONS.iter().any(|it| file.extension().is_some_and(|own| own.eq_ignore_ascii_case(it)));
    Some(file.file_stem().filter(|_| is_plan)?.to_string_lossy().into_owned())
}

/// Returns where a hall's name can start: after a separator, or at a number, as in `강남1관`.
fn word_starts(stem: &str) -> impl Iterator<Item = usize> {
    let pairs = stem.chars().zip(stem.char_indices().skip(1));
    let starts = pairs.filter(|(before, (_, next))| {
        !before.is_alphanumeric() || (next.is_numeric() && !before.is_numeric())
    });
    [0].into_iter().chain(starts.map(|(_, (at, _))| at))
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn a_file_is_found_by_its_venue_and_hall_in_each_way_that_people_name_it() {
        let folder = tempfile::tempdir().unwrap();
        std::fs::create_dir(folder.path().join("Lumen Jeju")).unwrap();
        let names = ["Lumen Jeju/screen-1.xlsx", "CGV 1 Hall 1.csv", "강남1관.CSV", "IMAX.json"];
        for name in names.iter().chain(&["IMAX.pdf", "~$IMAX.xlsx", "Lumen Jeju/._screen-1.xlsx"]) {
            std::fs::write(folder.path().join(name), "").unwrap();
        }

        let files = HallFolder::read(folder.path()).unwrap();
        let places = [("lumen-jeju", "Hall 1"), ("CGV 1", "1"), ("강남", "1관"), ("", "Imax")];
        for ((venue, hall), name) in places.into_iter().zip(names) {
            assert_eq!(files.find(venue, hall), [folder.path().join(name)]);
        }
        assert!(files.find("", "Hall 1").is_empty() && files.find("CGV", "11").is_empty());
    }
}
