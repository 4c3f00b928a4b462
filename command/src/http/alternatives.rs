//! Other seats for those whose hold was refused, while there is time to look.

use std::sync::Arc;
use std::time::{Duration, Instant};

use tokio::sync::Mutex;
use usher_opening::Refusal;

use crate::writer::Reply;

/// Searches take one part in so many of a core's time.
const SHARE: u32 = 10;
/// For so long they may be ahead of their share: it is for crowds.
const AHEAD: Duration = Duration::from_secs(5);

/// Who looks for other seats, beside the writers and those who answer: one at
/// a time, in a thread of its own.
#[derive(Debug)]
pub(super) struct Alternatives {
    /// Until when the time is used up that searches may take.
    used_until: Arc<Mutex<Instant>>,
}

impl Alternatives {
    pub(super) fn new() -> Self {
        Self { used_until: Arc::new(Mutex::new(Instant::now())) }
    }

    /// The same reply, with other seats if there is time to look for them: when
    /// thousands are refused at once, everybody's answers come before a hint.
    pub(super) async fn look_for(&self, mut reply: Reply) -> Reply {
        if let Reply::Refused { refusal, .. } = &mut reply
            && let Refusal::SeatsTaken { alternative, .. } | Refusal::PlaceRule { alternative, .. } =
                &mut **refusal
            && let Ok(mut used_until) = Arc::clone(&self.used_until).try_lock_owned()
            && *used_until < Instant::now() + AHEAD
        {
            let unsought = alternative.clone();
            let search = move || {
                let begun = Instant::now();
                let found = unsought.seek();
                *used_until = begun.max(*used_until) + begun.elapsed() * SHARE;
                found
            };
            if let Ok(found) = tokio::task::spawn_blocking(search).await {
                *alternative = alternative.with(found);
            }
        }
        reply
    }
}

#[cfg(test)]
mod tests {
    use serde_json::{Value, json};

    use super::*;
    use crate::scene::d5_is_taken;

    /// What an answer says is the alternative.
    async fn told(alternatives: &Alternatives) -> Value {
        let refused = Reply::Refused { refusal: Box::new(d5_is_taken()), position: 7 };
        match alternatives.look_for(refused).await {
            Reply::Refused { refusal, position: 7 } => match *refusal {
                Refusal::SeatsTaken { alternative, .. } => serde_json::to_value(alternative).unwrap(),
                other => panic!("{other:?}"),
            },
            other => panic!("{other:?}"),
        }
    }

    #[tokio::test]
    async fn an_answer_names_other_seats_where_there_is_time_to_look_and_none_where_there_is_not() {
        let alternatives = Alternatives::new();
        assert_eq!(told(&alternatives).await, json!(["D4"]));
        let mut another_search = alternatives.used_until.lock().await;
        assert_eq!(told(&alternatives).await, Value::Null);
        *another_search = Instant::now() + 2 * AHEAD;
        drop(another_search);
        assert_eq!(told(&alternatives).await, Value::Null);
        *alternatives.used_until.lock().await = Instant::now();
        assert_eq!(told(&alternatives).await, json!(["D4"]));
    }
}
