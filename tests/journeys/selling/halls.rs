//! A hall has one showing at a time, whatever races and whatever it is called.

mod racing;
mod renaming;
mod sharing;
