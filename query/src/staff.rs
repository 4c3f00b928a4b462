//! Staff routes: the dashboard, sales figures, reports and lists.

pub(crate) mod console;
pub(crate) mod flow;
pub(crate) mod halls;
pub(crate) mod lists;
pub(crate) mod report;
pub(crate) mod sales;
pub(crate) mod seat;
pub(crate) mod spreadsheet;
pub(crate) mod till;
