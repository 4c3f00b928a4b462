//! Other seats for those whose hold was refused, while there is time to look.

use std::sync::Arc;
use std::time::{Duration, Instant};

use tokio::sync::Mutex;
use usher_opening::Refusal;

use crate::writer::Reply;

/// Searches take one part in so many of a core's time.
const TIME_BUDGET_DIVISOR: u32 = 10;
/// For so long they may be ahead of their share: it is for crowds.
const MAX_BUDGET_BURST: Duration = Duration::from_secs(5);

/// Who looks for other seats, beside the writers and those who answer: one at
/// a time, in a thread of its own.
#[derive(Debug)]
pub(super) struct AlternativeSeatFinder {
    /// Until when the time is used up that searches may take.
    budget_used_until: Arc<Mutex<Instant>>,
}

impl AlternativeSeatFinder {
    pub(super) fn new() -> Self {
        Self { budget_used_until: Arc::new(Mutex::new(Instant::now())) }
    }

    /// The same reply, with other seats if there is time to look for them: when
    /// thousands are refused at once, everybody's answers come before a hint.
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
                *used_until = begun.max(*used_until) + begun.elapsed() * TIME_BUDGET_DIVISOR;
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

    /// What an answer says is the alternative.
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
    async fn an_answer_names_other_seats_where_there_is_time_to_look_and_none_where_there_is_not() {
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
