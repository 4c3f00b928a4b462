//! Which partition an opening belongs to.

use usher_events::ids::OpeningId;

use crate::Partition;

/// The partition of `opening` in a log with `partitions` partitions. It matches Kafka's default partitioner:
/// the key's murmur2 hash, made positive, modulo the partition count.
pub fn partition_of(opening: &OpeningId, partitions: u32) -> Partition {
    (murmur2(opening.as_str().as_bytes()) & 0x7fff_ffff) % partitions.max(1)
}

/// MurmurHash2 by Austin Appleby (public domain), with Kafka's seed.
fn murmur2(data: &[u8]) -> u32 {
    const SEED: u32 = 0x9747_b28c;
    const MULTIPLIER: u32 = 0x5bd1_e995;
    let mix = |k: u32| {
        let k = k.wrapping_mul(MULTIPLIER);
        (k ^ (k >> 24)).wrapping_mul(MULTIPLIER)
    };
    let mut h = SEED ^ u32::try_from(data.len()).unwrap_or(u32::MAX);
    let (chunks, rest) = data.as_chunks();
    for chunk in chunks {
        h = h.wrapping_mul(MULTIPLIER) ^ mix(u32::from_le_bytes(*chunk));
    }
    for (i, byte) in rest.iter().enumerate().rev() {
        h ^= u32::from(*byte) << (8 * i);
    }
    if !rest.is_empty() {
        h = h.wrapping_mul(MULTIPLIER);
    }
    h ^= h >> 13;
    h = h.wrapping_mul(MULTIPLIER);
    h ^ (h >> 15)
}

#[cfg(test)]
mod tests {
    use super::murmur2;

    #[test]
    fn murmur2_matches_kafkas_test_vectors() {
        // Test vectors from Apache Kafka's `UtilsTest.testMurmur2`.
        let cases: [(&str, i32); 6] = [
            ("21", -973_932_308),
            ("foobar", -790_332_482),
            ("a-little-bit-long-string", -985_981_536),
            ("a-little-bit-longer-string", -1_486_304_829),
            ("lkjh234lh9fiuh90y23oiuhsafujhadof229phr9h19h89h8", -58_897_971),
            ("abc", 479_470_107),
        ];
        for (text, expected) in cases {
            assert_eq!(murmur2(text.as_bytes()).cast_signed(), expected, "{text}");
        }
    }
}
