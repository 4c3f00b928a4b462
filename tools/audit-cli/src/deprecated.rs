//! Former names of public items, kept so that dependent code still compiles.

pub(crate) mod root {
    #[deprecated(note = "renamed to `AuditCommand`")]
    pub use crate::AuditCommand as AuditAct;
    #[deprecated(note = "renamed to `AuditError`")]
    pub use crate::AuditError as Failure;
    #[deprecated(note = "renamed to `OpeningOptions`")]
    pub type OfOpening = crate::OpeningOptions;
    #[deprecated(note = "renamed to `LogOptions`")]
    pub type Source = crate::LogOptions;
    #[deprecated(note = "renamed to `exit_code`")]
    pub fn exit(result: Result<std::process::ExitCode, crate::AuditError>) -> std::process::ExitCode {
        crate::exit_code(result)
    }
    #[deprecated(note = "renamed to `read_history`")]
    pub async fn history(
        config: &usher_config::Config,
        options: &crate::OpeningOptions,
    ) -> Result<usher_audit::history::History, crate::AuditError> {
        crate::read_history(config, options).await
    }
}

pub(crate) mod several {
    #[deprecated(note = "renamed to `MultiOpeningOptions`")]
    pub type OfOpenings = crate::several::MultiOpeningOptions;
}

impl crate::AuditError {
    #[deprecated(note = "renamed to `bad_request`")]
    pub fn asked(error: impl ToString) -> Self {
        Self::bad_request(error)
    }
}
