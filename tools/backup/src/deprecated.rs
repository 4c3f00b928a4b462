//! Former names of public items, kept so that dependent code still compiles.

pub(crate) mod extract {
    #[deprecated(note = "renamed to `ExtractWriter`")]
    pub type Extraction = crate::extract::ExtractWriter;
    #[deprecated(note = "renamed to `not_a_log_message`")]
    pub fn refusal(path: &std::path::Path) -> String {
        crate::extract::not_a_log_message(path)
    }
}

pub(crate) mod inventory {
    #[deprecated(note = "renamed to `LOG_FILE`")]
    pub const LOG: &str = crate::inventory::LOG_FILE;
    #[deprecated(note = "renamed to `DRAW_KEY_FILE`")]
    pub const DRAW_KEY: &str = crate::inventory::DRAW_KEY_FILE;
    #[deprecated(note = "renamed to `PASS_KEY_FILE`")]
    pub const PASS_KEY: &str = crate::inventory::PASS_KEY_FILE;
    #[deprecated(note = "renamed to `RECEIPT_KEY_FILE`")]
    pub const RECEIPT_KEY: &str = crate::inventory::RECEIPT_KEY_FILE;
    #[deprecated(note = "renamed to `OPERATOR_HASH_FILE`")]
    pub const OPERATOR_HASH: &str = crate::inventory::OPERATOR_HASH_FILE;
    #[deprecated(note = "renamed to `STATE_ITEMS`")]
    pub const STATE: &[crate::inventory::StateItem] = crate::inventory::STATE_ITEMS;
    #[deprecated(note = "renamed to `StateItem`")]
    pub type Item = crate::inventory::StateItem;
    #[deprecated(note = "renamed to `StateKind`")]
    pub use crate::inventory::StateKind as Kind;
}

pub(crate) mod log_copy {
    #[deprecated(note = "renamed to `LogCommand`")]
    pub use crate::log_copy::LogCommand as LogAct;
    #[deprecated(note = "renamed to `run_command`")]
    pub async fn act(
        config: usher_config::Config,
        command: crate::log_copy::LogCommand,
        stop: tokio_util::sync::CancellationToken,
    ) -> Result<(), usher_runtime::RoleError> {
        crate::log_copy::run_command(config, command, stop).await
    }
}

pub(crate) mod logs {
    #[deprecated(note = "renamed to `LogStorage`")]
    pub use crate::logs::LogStorage as Origin;
    #[deprecated(note = "renamed to `RecordReader`")]
    pub use crate::logs::RecordReader as Reading;
    #[deprecated(note = "renamed to `open_frames`")]
    pub fn open(file: &std::path::Path) -> Result<usher_log::embedded::Frames, usher_runtime::RoleError> {
        crate::logs::open_frames(file)
    }
}

impl crate::logs::LogStorage {
    #[deprecated(note = "renamed to `from_location`")]
    pub fn of(
        config: &usher_config::Config,
        location: &crate::logs::Location,
    ) -> Result<Self, usher_runtime::RoleError> {
        Self::from_location(config, location)
    }
}

impl crate::logs::RecordReader {
    #[deprecated(note = "renamed to `new`")]
    pub fn of(
        origin: &crate::logs::LogStorage,
        from: impl IntoIterator<Item = (usher_log::Partition, usher_log::record::Offset)>,
    ) -> Result<Self, usher_runtime::RoleError> {
        Self::new(origin, from)
    }
}
