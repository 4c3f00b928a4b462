//! Which commands are followed.

use usher_events::ids::CommandId;

/// How much of an id is compared: as much as is random in a trace's id by
/// W3C's Trace Context, and in a UUID of each version that usher takes.
const RANDOM_BITS: u32 = 56;

/// A share of all commands, the same ones in each process.
#[derive(Debug, Clone, Copy)]
pub(crate) struct Sample {
    threshold: u64,
}

impl Sample {
    /// About so many of all: between 0 and 1.
    pub(crate) fn with_ratio(ratio: f64) -> Self {
        let all = 1_u64 << RANDOM_BITS;
        #[allow(
            clippy::cast_possible_truncation,
            clippy::cast_sign_loss,
            reason = "it is between 0 and 2^56"
        )]
        let left_out = ((1.0 - ratio.clamp(0.0, 1.0)) * all as f64) as u64;
        Self { threshold: left_out }
    }

    /// Whether this one is among them. A trace cannot have the id 0.
    pub(crate) fn contains(self, command: CommandId) -> bool {
        let random = command.0.as_u64_pair().1 & ((1 << RANDOM_BITS) - 1);
        random >= self.threshold && !command.0.is_nil()
    }
}

#[cfg(test)]
mod tests {
    use uuid::Uuid;

    use super::*;

    #[test]
    fn as_many_are_traced_as_the_ratio_says() {
        // Spread evenly, so that it is known how many.
        let ids =
            (0..10_000_u64).map(|i| CommandId(Uuid::from_u64_pair(7, i * ((1 << RANDOM_BITS) / 10_000))));
        for (ratio, expected) in [(0.0, 0), (0.01, 100), (0.5, 5_000), (1.0, 10_000)] {
            let sample = Sample::with_ratio(ratio);
            let traced = ids.clone().filter(|id| sample.contains(*id)).count();
            assert!(traced.abs_diff(expected) <= 1, "{ratio}: {traced}");
        }
        assert!(!Sample::with_ratio(1.0).contains(CommandId(Uuid::nil())));
    }
}
