//! The documented ways to run usher, and what an operator sees.

pub(crate) mod compose;
pub(crate) mod demo;
pub(crate) mod modes;
pub(crate) mod operator;
pub(crate) mod readme;
pub(crate) mod smoke;
pub(crate) mod traces;
