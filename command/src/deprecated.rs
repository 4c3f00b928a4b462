//! Former names of public items, kept so that dependent code still compiles.

#[deprecated(note = "renamed to `JoinRateLimits`")]
pub type JoinRates = crate::http::JoinRateLimits;

#[deprecated(note = "renamed to `LogLocation`")]
pub type Place = crate::writer::LogLocation;

impl<T> crate::writer::Partition<T> {
    #[deprecated(note = "renamed to `evict`")]
    pub fn rest(&mut self, now: usher_events::time::Timestamp) {
        self.evict(now);
    }
}

impl crate::writer::PartitionState {
    #[deprecated(note = "renamed to `evicted`")]
    pub fn resting(&self) -> impl Iterator<Item = &usher_events::ids::OpeningId> {
        self.evicted()
    }
}

impl crate::draw_keys::DrawKeys {
    #[deprecated(note = "renamed to `rotate`")]
    pub fn renew(&self, keys: &Self) -> Result<(), crate::draw_keys::DrawKeyError> {
        self.rotate(keys)
    }
}

#[deprecated(note = "renamed to `StoredKey`")]
pub type Kept = crate::claims::StoredKey;
