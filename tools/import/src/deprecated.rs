//! Former names of public items, kept so that dependent code still compiles.

pub(crate) mod files {
    #[deprecated(note = "renamed to `ImportResult`")]
    pub type Understood = crate::files::ImportResult;
}

pub(crate) mod prices {
    #[deprecated(note = "renamed to `PriceHints`")]
    pub type Hints = crate::prices::PriceHints;
    #[deprecated(note = "renamed to `TableMapping`")]
    pub type Mapping = crate::prices::TableMapping;
}

impl crate::files::ImportResult {
    #[deprecated(note = "renamed to `from_files`")]
    pub fn of(plan: Vec<u8>, table: Option<&[u8]>, hints: &crate::prices::PriceHints) -> Self {
        Self::from_files(plan, table, hints)
    }
    #[deprecated(note = "renamed to `with_mapping`")]
    pub fn mapped(
        plan: Vec<u8>,
        table: Option<&[u8]>,
        hints: &crate::prices::PriceHints,
        mapping: &crate::prices::TableMapping,
    ) -> Self {
        Self::with_mapping(plan, table, hints, mapping)
    }
}
