//! Compressed values, for transfer between machines. In a spill file, a value stays compressed until it is
//! read.

use serde::Serialize;
use serde::de::DeserializeOwned;

use super::spill_file::truncate_hash;
use super::{SpillError, SpillFile, SpillHandle, decode, encode};

/// The bytes that start a zstd frame. An uncompressed value cannot start with them, because in MessagePack
/// the first of them is already a complete value.
const ZSTD_MAGIC: [u8; 4] = [0x28, 0xb5, 0x2f, 0xfd];

/// An encoded and compressed value.
#[derive(Debug)]
pub struct Packed(Vec<u8>);

impl Packed {
    /// Encodes and compresses `value`.
    pub fn from_value(value: &impl Serialize) -> Result<Self, SpillError> {
        compress(encode(value)?)
    }

    /// Wraps received `bytes` if they match the sender's [`Self::digest`].
    pub fn verified(bytes: Vec<u8>, digest: &[u8]) -> Result<Self, SpillError> {
        let packed = Self(bytes);
        if packed.digest() == digest { Ok(packed) } else { Err(SpillError::Damaged) }
    }

    /// The compressed bytes.
    pub fn bytes(&self) -> &[u8] {
        &self.0
    }

    /// The hash of the compressed bytes.
    pub fn digest(&self) -> [u8; 16] {
        truncate_hash(&blake3::hash(&self.0))
    }

    /// Decodes the value.
    pub fn unpack<T: DeserializeOwned>(self) -> Result<T, SpillError> {
        decode(&decompress(self.0)?)
    }

    /// Checks received `bytes` against `digest` while writing them to the spill file, which hashes them
    /// anyway.
    pub fn spill_verified(bytes: &[u8], digest: &[u8], spill: &SpillFile) -> Result<SpillHandle, SpillError> {
        let handle = spill.put_bytes(bytes)?;
        if handle.extent().hash == digest { Ok(handle) } else { Err(SpillError::Damaged) }
    }
}

impl SpillHandle {
    /// Reads and compresses the value without decoding it.
    pub fn pack(&self) -> Result<Packed, SpillError> {
        compress(self.read()?)
    }
}

fn compress(bytes: Vec<u8>) -> Result<Packed, SpillError> {
    if bytes.starts_with(&ZSTD_MAGIC) {
        return Ok(Packed(bytes));
    }
    Ok(Packed(zstd::bulk::compress(&bytes, zstd::DEFAULT_COMPRESSION_LEVEL)?))
}

pub(super) fn decompress(bytes: Vec<u8>) -> Result<Vec<u8>, SpillError> {
    if !bytes.starts_with(&ZSTD_MAGIC) {
        return Ok(bytes);
    }
    zstd::decode_all(&*bytes).map_err(|_| SpillError::Damaged)
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn a_packed_value_is_smaller_and_reads_back_from_another_spill_file() {
        let spill = || SpillFile::temporary(&std::env::temp_dir()).unwrap();
        let value = vec!["a booking".to_owned(); 1_000];
        let sent = spill().put(&value).unwrap().pack().unwrap();
        assert!(sent.bytes().len() < 1_000);
        let truncated = Packed::spill_verified(&sent.bytes()[1..], &sent.digest(), &spill());
        assert!(matches!(truncated, Err(SpillError::Damaged)));
        let handle = Packed::spill_verified(sent.bytes(), &sent.digest(), &spill()).unwrap();
        assert_eq!(spill().copy(&handle).unwrap().get::<Vec<String>>().unwrap(), value);
        assert_eq!(
            handle.pack().unwrap().bytes(),
            sent.bytes(),
            "a packed value must not be compressed again"
        );
    }
}
