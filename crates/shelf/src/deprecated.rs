//! Former names of public items, kept so that dependent code still compiles.

#[deprecated(note = "renamed to `Extent`")]
pub type Place = crate::Extent;

impl crate::SpillHandle {
    #[deprecated(note = "renamed to `extent`")]
    pub fn place(&self) -> crate::Extent {
        self.extent()
    }
}

pub(crate) mod root {
    #[deprecated(note = "renamed to `SpillError`")]
    pub use crate::SpillError as Fault;
    #[deprecated(note = "renamed to `SpillFile`")]
    pub type Shelf = crate::SpillFile;
    #[deprecated(note = "renamed to `SpillHandle`")]
    pub type Shelved = crate::SpillHandle;
}

impl crate::SpillFile {
    #[deprecated(note = "renamed to `temporary`")]
    pub fn passing(directory: &std::path::Path) -> std::io::Result<Self> {
        Self::temporary(directory)
    }
}
