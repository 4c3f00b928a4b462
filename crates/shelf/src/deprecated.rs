//! Former names of public items, kept so that dependent code still compiles.

#[deprecated(note = "renamed to `Extent`")]
pub type Place = crate::Extent;

impl crate::Shelved {
    #[deprecated(note = "renamed to `extent`")]
    pub fn place(&self) -> crate::Extent {
        self.extent()
    }
}
