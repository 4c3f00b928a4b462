//! Former names of public items, kept so that dependent code still compiles.

pub(crate) mod schedule {
    #[deprecated(note = "renamed to `run_periodically`")]
    pub async fn keep(
        config: std::sync::Arc<usher_config::Config>,
        stop: tokio_util::sync::CancellationToken,
    ) {
        crate::schedule::run_periodically(config, stop).await
    }
}
