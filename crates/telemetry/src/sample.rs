//! Decides which commands are traced.

use usher_events::ids::CommandId;

/// The number of id bits used for sampling. These are random both in a W3C trace id and in every UUID version
/// that usher accepts.
const SAMPLING_BIT_COUNT: u32 = 56;

/// A deterministic fraction of all commands, identical in every process.
#[derive(Debug, Clone, Copy)]
pub(crate) struct Sample {
    threshold: u64,
}

impl Sample {
    /// Samples about `ratio` of all commands, from 0 to 1.
    pub(crate) fn with_ratio(ratio: f64) -> Self {
        let all = 1_u64 << SAMPLING_BIT_COUNT;
        #[allow(
            clippy::cast_possible_truncation,
            clippy::cast_sign_loss,
            reason = "the value is between 0 and 2^56"
        )]
        let threshold = ((1.0 - ratio.clamp(0.0, 1.0)) * all as f64) as u64;
        Self { threshold }
    }

    /// Whether `command` is sampled. The nil id never is, because a trace id cannot be 0.
    pub(crate) fn contains(self, command: CommandId) -> bool {
        let random = command.0.as_u64_pair().1 & ((1 << SAMPLING_BIT_COUNT) - 1);
        random >= self.threshold && !command.0.is_nil()
    }
}

#[cfg(test)]
mod tests {
    use uuid::Uuid;

    use super::*;

    #[test]
    fn the_fraction_of_traced_commands_matches_the_sampling_ratio() {
        // Evenly spaced ids make the expected count exact.
        let ids = (0..10_000_u64)
            .map(|i| CommandId(Uuid::from_u64_pair(7, i * ((1 << SAMPLING_BIT_COUNT) / 10_000))));
        for (ratio, expected) in [(0.0, 0), (0.01, 100), (0.5, 5_000), (1.0, 10_000)] {
            let sample = Sample::with_ratio(ratio);
            let traced = ids.clone().filter(|id| sample.contains(*id)).count();
            assert!(traced.abs_diff(expected) <= 1, "{traced} traces sampled at ratio {ratio}");
        }
        assert!(!Sample::with_ratio(1.0).contains(CommandId(Uuid::nil())));
    }
}
