//! Former names of public items, kept so that dependent code still compiles.

pub(crate) mod terminal {
    #[deprecated(note = "renamed to `print`")]
    pub fn say(text: &str) -> std::process::ExitCode {
        crate::terminal::print(text)
    }
}

pub(crate) mod text_file {
    #[deprecated(note = "renamed to `NOT_UTF_8_MESSAGE`")]
    pub const NO_UTF_8: &str = crate::text_file::NOT_UTF_8_MESSAGE;
}
