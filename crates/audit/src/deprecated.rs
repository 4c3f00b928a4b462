//! Former names of public items, kept so that dependent code still compiles.

#[deprecated(note = "renamed to `published_heads`")]
pub mod told {
    pub use crate::published_heads::Head;
}

#[deprecated(note = "renamed to `Statement`")]
pub type Told = crate::why::Statement;

#[deprecated(note = "renamed to `Explainer`")]
pub type Teller<'a> = crate::why::Explainer<'a>;
