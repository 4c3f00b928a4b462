//! Former names of public items, kept so that dependent code still compiles.

#[deprecated(note = "renamed to `memory_store`")]
pub mod lanes {
    pub use crate::memory_store::{VERSION, end, look_after};
}

#[deprecated(note = "renamed to `StaffAction`")]
pub type Operated = crate::booking::StaffAction;

#[deprecated(note = "renamed to `STAFF_ACTIONS_SHOWN`")]
pub const OPERATED_SHOWN: usize = crate::booking::STAFF_ACTIONS_SHOWN;

#[deprecated(note = "renamed to `OpeningFunnel`")]
pub type Course = crate::history::OpeningFunnel;

#[cfg(feature = "servers")]
#[deprecated(note = "renamed to `StoredProgress`")]
pub type Kept = crate::progress::StoredProgress;

#[deprecated(note = "renamed to `Dispatcher`")]
pub type Courier = crate::webhooks::Dispatcher;

#[deprecated(note = "renamed to `RetryPolicy`")]
pub type Manner = crate::webhooks::RetryPolicy;

impl crate::queue::memory::MemoryQueues {
    #[deprecated(note = "renamed to `evict`")]
    pub fn rest(&self, shelf: &usher_shelf::Shelf) -> Result<(), usher_shelf::Fault> {
        self.evict(shelf)
    }
}

impl crate::booking::memory::MemoryBookings {
    #[deprecated(note = "renamed to `evict`")]
    pub fn rest(&self, shelf: &usher_shelf::Shelf) -> Result<(), usher_shelf::Fault> {
        self.evict(shelf)
    }
}
