//! Reads text files in common encodings, and replaces files atomically.

use std::io::{self, Write};
use std::os::unix::fs::{MetadataExt, fchown};
use std::path::Path;

use crate::bounded_file::{MAX_FILE_BYTES, read_bounded};

/// The error message for text that is neither UTF-8 nor recognisable as UTF-16.
pub const NOT_UTF_8_MESSAGE: &str = "this is not UTF-8: save it with that encoding";

/// Reads a UTF-8 or UTF-16 text file of at most 128 MiB, with or without a byte order mark.
pub fn read(file: &Path) -> Result<String, String> {
    let bytes = read_bounded(file, MAX_FILE_BYTES).map_err(|error| format!("{}: {error}", file.display()))?;
    decode(bytes).map_err(|error| format!("{}: {error}", file.display()))
}

/// Decodes UTF-8 or UTF-16 bytes, with or without a byte order mark.
pub fn decode(bytes: Vec<u8>) -> Result<String, &'static str> {
    let wide = |unit: fn([u8; 2]) -> u16, bytes: &[u8]| {
        let (units, rest) = bytes.as_chunks::<2>();
        let text = String::from_utf16(&units.iter().map(|bytes| unit(*bytes)).collect::<Vec<_>>());
        text.ok().filter(|_| rest.is_empty()).ok_or("this is invalid UTF-16: save it as UTF-8")
    };
    match &bytes[..] {
        [0xff, 0xfe, 0, 0, ..] | [0, 0, 0xfe, 0xff, ..] => Err("this is UTF-32: save it as UTF-8"),
        [b'P', b'K', 3, 4, ..] | [0xd0, 0xcf, 0x11, 0xe0, ..] => {
            Err("this is a workbook or an archive, not text: save the table as CSV")
        }
        [0xff, 0xfe, rest @ ..] => wide(u16::from_le_bytes, rest),
        [0xfe, 0xff, rest @ ..] => wide(u16::from_be_bytes, rest),
        [1..=0x7f, 0, ..] => wide(u16::from_le_bytes, &bytes),
        [0, 1..=0x7f, ..] => wide(u16::from_be_bytes, &bytes),
        _ => str::from_utf8(&bytes)
            .map(|text| text.trim_start_matches('\u{feff}').to_owned())
            .map_err(|_| NOT_UTF_8_MESSAGE),
    }
}

/// Writes the file `name` in `dir` atomically and durably. A new file is private; an existing one
/// keeps its owner and permissions, which may let another account take backups.
pub fn replace(dir: &Path, name: &str, text: &str) -> io::Result<()> {
    let mut new = tempfile::NamedTempFile::new_in(dir)?;
    let path = dir.join(name);
    if let Ok(old) = path.metadata()
        && fchown(new.as_file(), Some(old.uid()), Some(old.gid())).is_ok()
    {
        new.as_file().set_permissions(old.permissions())?;
    }
    new.write_all(text.as_bytes())?;
    new.as_file().sync_all()?;
    new.persist(path)?;
    std::fs::File::open(dir)?.sync_all()
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn utf_8_and_utf_16_are_decoded_and_other_encodings_are_rejected() {
        let text = "북극광 {}\r\n";
        let wide = |mark: &[u8], unit: fn(u16) -> [u8; 2]| {
            let units = text.encode_utf16().flat_map(unit);
            mark.iter().copied().chain(units).collect::<Vec<u8>>()
        };
        let saved = [
            text.as_bytes().to_vec(),
            [b"\xef\xbb\xbf", text.as_bytes()].concat(),
            wide(&[0xff, 0xfe], u16::to_le_bytes),
            wide(&[0xfe, 0xff], u16::to_be_bytes),
        ];
        for bytes in saved {
            assert_eq!(decode(bytes), Ok(text.to_owned()));
        }
        assert!(decode(b"\xba\xcf".to_vec()).unwrap_err().contains("not UTF-8"));
        assert!(decode(b"\xff\xfe\x00".to_vec()).unwrap_err().contains("UTF-16"));
    }
}
