//! Reads text files in Unicode, and replaces files atomically.

use std::io::{self, Write};
use std::os::unix::fs::{MetadataExt, fchown};
use std::path::Path;

use crate::bounded_file::{MAX_FILE_BYTES, read_bounded};

/// Why a file is not Unicode text.
#[derive(Debug, PartialEq, Eq, thiserror::Error)]
pub enum DecodeError {
    #[error("this is not valid {0}: save it as UTF-8")]
    Malformed(&'static str),
    #[error("this is UTF-16 without a byte order mark, or is not text: save it as UTF-8")]
    NulCharacter,
}

/// Reads and [decodes](decode) a file of at most 128 MiB.
pub fn read(file: &Path) -> Result<String, String> {
    let bytes = read_bounded(file, MAX_FILE_BYTES).map_err(|error| format!("{}: {error}", file.display()))?;
    decode(&bytes).map_err(|error| format!("{}: {error}", file.display()))
}

/// Decodes UTF-8, or UTF-16 with a byte order mark.
pub fn decode(bytes: &[u8]) -> Result<String, DecodeError> {
    let (text, encoding, is_malformed) = encoding_rs::UTF_8.decode(bytes);

    // UTF-16 without a mark can be valid UTF-8, with a NUL beside every ASCII character.
    if text.contains('\0') {
        Err(DecodeError::NulCharacter)
    } else if is_malformed {
        Err(DecodeError::Malformed(encoding.name()))
    } else {
        Ok(text.into_owned())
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

    const TEXT: &str = "북극광 {}\r\n";

    fn utf_16(text: &str, unit: fn(u16) -> [u8; 2]) -> Vec<u8> {
        text.encode_utf16().flat_map(unit).collect()
    }

    #[test]
    fn utf_8_and_marked_utf_16_are_decoded() {
        let marked = format!("\u{feff}{TEXT}");
        for bytes in
            [utf_16(&marked, u16::to_le_bytes), utf_16(&marked, u16::to_be_bytes), marked.into(), TEXT.into()]
        {
            assert_eq!(decode(&bytes).as_deref(), Ok(TEXT));
        }
    }

    #[test]
    fn invalid_bytes_are_refused_instead_of_replaced() {
        assert_eq!(decode(b"\xba\xcf"), Err(DecodeError::Malformed("UTF-8")));
        assert_eq!(decode(b"\xff\xfe\x00"), Err(DecodeError::Malformed("UTF-16LE")));
    }

    #[test]
    fn utf_16_without_a_mark_is_refused_with_the_cause() {
        for text in [TEXT, "[auth]"] {
            for unit in [u16::to_le_bytes, u16::to_be_bytes] {
                assert_eq!(decode(&utf_16(text, unit)), Err(DecodeError::NulCharacter));
            }
        }
    }
}
