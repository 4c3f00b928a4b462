//! Command priorities under overload.

use usher_opening::Command;

/// Determines which commands go first under overload. Each priority has its own limits, so that a burst of
/// joins cannot use up the capacity that holds need.
#[derive(Debug, Clone, Copy, PartialEq, Eq, Hash)]
pub enum Priority {
    /// Entries, holds, payments and staff commands: few, and usually against a deadline.
    High,
    /// Joins and receipts: high in volume, and safe to retry.
    Low,
}

impl Priority {
    pub(crate) fn for_command(command: &Command) -> Self {
        if matches!(command, Command::Join { .. }) { Self::Low } else { Self::High }
    }
}

/// One `T` for each priority.
#[derive(Debug, Default)]
pub(crate) struct ByPriority<T> {
    pub(super) high: T,
    pub(super) low: T,
}

impl<T> ByPriority<T> {
    pub(crate) fn new(make: impl Fn() -> T) -> Self {
        Self { high: make(), low: make() }
    }

    pub(crate) fn get(&self, priority: Priority) -> &T {
        match priority {
            Priority::High => &self.high,
            Priority::Low => &self.low,
        }
    }

    pub(super) fn get_mut(&mut self, priority: Priority) -> &mut T {
        match priority {
            Priority::High => &mut self.high,
            Priority::Low => &mut self.low,
        }
    }
}
