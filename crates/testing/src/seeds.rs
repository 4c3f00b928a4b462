//! How many random cases a test runs.

/// Returns how many seeds or cases to run: `quick` by default, and `all` if `USHER_STACK_ALL_SEEDS` is set, as it is in
/// `.ci/trials`.
pub fn seed_count<T>(quick: T, all: T) -> T {
    if std::env::var_os("USHER_STACK_ALL_SEEDS").is_some() { all } else { quick }
}
