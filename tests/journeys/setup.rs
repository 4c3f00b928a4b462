//! Tests of the documented ways to run usher, and of its output for operators.

pub(crate) mod command_line;
pub(crate) mod compose;
pub(crate) mod demo;
pub(crate) mod logs;
pub(crate) mod modes;
pub(crate) mod nginx;
pub(crate) mod operator;
pub(crate) mod readme;
pub(crate) mod refusals;
pub(crate) mod retired_views;
pub(crate) mod smoke;
pub(crate) mod traces;
