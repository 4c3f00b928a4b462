//! The demo cinema's programme: three fictional films on two evenings, in the sample's halls.

use serde_json::Value;
use usher_events::time::Timestamp;

use crate::sample::{self, CONCERT_FILM, Film, SAMPLE_HALLS};

const LAST_TRAM: Film = Film { title: "The Last Tram", korean_title: "마지막 전차", minutes: 124 };
const PAPER_WHALES: Film = Film { title: "Paper Whales", korean_title: "종이 고래", minutes: 96 };

const EVENINGS: u32 = 2;
/// One evening's showings for each of [`SAMPLE_HALLS`], in the same order. A showing is (film, start hour, minute).
const TIMETABLE: [[(Film, u32, u32); 2]; SAMPLE_HALLS.len()] = [
    [(LAST_TRAM, 18, 30), (LAST_TRAM, 21, 10)],
    [(PAPER_WHALES, 18, 0), (CONCERT_FILM, 20, 20)],
    [(CONCERT_FILM, 19, 0), (LAST_TRAM, 21, 30)],
    [(PAPER_WHALES, 18, 20), (LAST_TRAM, 20, 40)],
];

/// Builds the showings, which begin `days_later` than the day after `closes_at`.
pub(super) fn showings(closes_at: Timestamp, days_later: u32) -> Vec<Value> {
    let mut showings = Vec::new();
    for day in 1..=EVENINGS {
        for (hall, slots) in SAMPLE_HALLS.iter().zip(&TIMETABLE) {
            for (film, hour, minute) in slots {
                let id = format!("{}-day{day}-{hour}{minute:02}", hall.plan);
                let starts_at = sample::venue_time(closes_at, day + days_later, *hour, *minute);
                showings.push(sample::showing(&id, hall, film, starts_at));
            }
        }
    }
    showings
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn each_showing_ends_before_the_next_one_in_its_hall() {
        for [(film, hour, minute), (_, next_hour, next_minute)] in TIMETABLE {
            assert!(hour * 60 + minute + film.minutes < next_hour * 60 + next_minute, "{hour}:{minute}");
        }
    }
}
