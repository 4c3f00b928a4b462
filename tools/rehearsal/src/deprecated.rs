//! Former names of public items, kept so that dependent code still compiles.

pub(crate) mod draft {
    #[deprecated(note = "renamed to `DraftOpening`")]
    pub type Draft = crate::draft::DraftOpening;
}
