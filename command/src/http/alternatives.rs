//! Suggests alternative seats for a refused hold, within a CPU time budget.

use std::sync::Arc;
use std::time::{Duration, Instant};

use tokio::sync::Mutex;
use usher_opening::Refusal;

use crate::writer::Reply;

/// Searches for alternative seats may use at most one tenth of a core.
const CPU_BUDGET_DIVISOR: u32 = 10;
/// How far seat searches may exceed their CPU time budget in a burst, so that only sustained load is limited.
const MAX_BUDGET_BURST: Duration = Duration::from_secs(5);

/// Searches for alternative seats, one search at a time, on a blocking thread so that writers and request
/// handlers are not delayed.
#[derive(Debug)]
pub(super) struct AlternativeSeatFinder {
    /// The time until which past seat searches have used up the CPU budget.
    budget_used_until: Arc<Mutex<Instant>>,
}

impl AlternativeSeatFinder {
    pub(super) fn new() -> Self {
        Self { budget_used_until: Arc::new(Mutex::new(Instant::now())) }
    }

    /// Adds alternative seats to a refused hold if the time budget allows. When thousands are refused at
    /// once, prompt responses matter more than suggestions.
    pub(super) async fn add_alternative(&self, mut reply: Reply) -> Reply {
        if let Reply::Refused { refusal, .. } = &mut reply
            && let Refusal::SeatsTaken { alternative, .. } | Refusal::PlaceRule { alternative, .. } =
                &mut **refusal
            && let Ok(mut used_until) = Arc::clone(&self.budget_used_until).try_lock_owned()
            && *used_until < Instant::now() + MAX_BUDGET_BURST
        {
            let pending_search = alternative.clone();
            let search = move || {
                let begun = Instant::now();
                let found = pending_search.seek();
                *used_until = begun.max(*used_until) + begun.elapsed() * CPU_BUDGET_DIVISOR;
                found
            };
            if let Ok(found) = tokio::task::spawn_blocking(search).await {
                *alternative = alternative.with_result(found);
            }
        }
        reply
    }
}

#[cfg(test)]
mod tests {
    use serde_json::{Value, json};

    use super::*;
    use crate::test_opening::seat_d5_taken_refusal;

    /// Returns the alternative seats that a refused hold suggests, as JSON.
    async fn suggested_seats(alternatives: &AlternativeSeatFinder) -> Value {
        let refused = Reply::Refused { refusal: Box::new(seat_d5_taken_refusal()), position: 7 };
        match alternatives.add_alternative(refused).await {
            Reply::Refused { refusal, position: 7 } => match *refusal {
                Refusal::SeatsTaken { alternative, .. } => serde_json::to_value(alternative).unwrap(),
                other => panic!("{other:?}"),
            },
            other => panic!("{other:?}"),
        }
    }

    #[tokio::test]
    async fn a_refusal_suggests_other_seats_only_while_the_search_budget_lasts() {
        let alternatives = AlternativeSeatFinder::new();
        assert_eq!(suggested_seats(&alternatives).await, json!(["D4"]));
        let mut another_search = alternatives.budget_used_until.lock().await;
        assert_eq!(suggested_seats(&alternatives).await, Value::Null);
        *another_search = Instant::now() + 2 * MAX_BUDGET_BURST;
        drop(another_search);
        assert_eq!(suggested_seats(&alternatives).await, Value::Null);
        *alternatives.budget_used_until.lock().await = Instant::now();
        assert_eq!(suggested_seats(&alternatives).await, json!(["D4"]));
    }
}
