//! What happens when: the real writer, a log in which records land at once,
//! and a clock that is set by hand.

mod outages;
mod slots;
mod writer;
