//! Former names of public items, kept so that dependent code still compiles.

#[deprecated(note = "renamed to `rotation`")]
pub mod renewed {
    pub use crate::rotation::Asking;

    #[deprecated(note = "renamed to `Rotating`")]
    pub type Renewed<T> = crate::rotation::Rotating<T>;
    #[deprecated(note = "renamed to `RotationTrigger`")]
    pub type Renewals = crate::rotation::RotationTrigger;
}

impl crate::rotation::Asking {
    #[deprecated(note = "renamed to `trigger`")]
    pub fn renewals(&self) -> crate::rotation::RotationTrigger {
        self.trigger()
    }
}
