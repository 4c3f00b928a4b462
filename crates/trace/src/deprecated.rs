//! Former names of public items, kept so that dependent code still compiles.

#[deprecated(note = "renamed to `Stage`")]
pub type Place = crate::Stage;

#[deprecated(note = "renamed to `is_traced`")]
pub fn follows(command: usher_events::ids::CommandId) -> bool {
    crate::is_traced(command)
}
