//! Former names of public items, kept so that dependent code still compiles.

#[deprecated(note = "renamed to `Stage`")]
pub type Place = crate::Stage;

#[deprecated(note = "renamed to `is_traced`")]
pub fn follows(command: usher_events::ids::CommandId) -> bool {
    crate::is_traced(command)
}

pub(crate) mod root {
    #[deprecated(note = "renamed to `is_enabled`")]
    pub fn is_on() -> bool {
        crate::is_enabled()
    }
}

impl crate::Caller {
    #[deprecated(note = "renamed to `from_headers`")]
    pub fn of(headers: &http::HeaderMap) -> Option<Self> {
        Self::from_headers(headers)
    }
}

impl crate::Step {
    #[deprecated(note = "renamed to `begin_at`")]
    pub fn begun(
        command: usher_events::ids::CommandId,
        stage: crate::Stage,
        at: std::time::SystemTime,
    ) -> Self {
        Self::begin_at(command, stage, at)
    }
}
