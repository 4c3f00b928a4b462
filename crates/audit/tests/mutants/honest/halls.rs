//! Generates the commands that change several showings at once, or state facts about halls.

use rand::RngExt;
use rand::seq::IndexedRandom;
use serde_json::json;
use usher_events::halls::{HallFacts, ShownName};
use usher_events::ids::{Actor, ShowingId, Ticket};
use usher_events::prices::PriceBasis;
use usher_opening::{Command, ShowingBatch, ShowingChange, ShowingPatch};

use super::HistoryGenerator;
use crate::venue::{self, PLAN_NAMES, SHOWING_IDS};

impl HistoryGenerator {
    pub(super) fn manage_halls(&mut self) {
        // The previous command may have made a timer due.
        self.run_timers();
        let command = match self.rng.random_range(0..10) {
            0..5 => Command::StateHallFacts { facts: Box::new(self.random_facts()) },
            5..7 => Command::ChangeShowings(Box::new(self.random_batch())),
            7 => Command::ChangeShowing {
                showing: self.random_showing(),
                patch: self.random_patch(),
                only_if_unsold: false,
            },
            8 => return self.block_unusable_seat(),
            _ => return self.inherit_name(),
        };
        self.send_as_any_actor(Ticket::HOUSE, &command);
    }

    fn random_facts(&mut self) -> HallFacts {
        let seats = self.random_seat_selection();
        let rng = &mut self.rng;
        let plan = PLAN_NAMES[..2].choose(rng);
        let reason = ["broken", "resold", "a script"].choose(rng);
        let name = ["Blue", "Green"].choose(rng);

        let facts = match rng.random_range(0..12) {
            0..3 => json!({"out_of_service": [{"plan": plan, "seats": seats, "reason": reason}]}),
            3..8 => {
                let seats = Vec::from_iter((0..5).map(venue::seat));
                json!({"in_service": [{"plan": plan, "seats": seats, "unblock_plan": rng.random_bool(0.2)}]})
            }
            8 => json!({"standard_prices": [{"plan": plan, "prices": venue::random_prices(rng)}]}),
            9 => json!({"places": [{"plan": plan, "venue": "Lumière", "region": name}]}),
            10 => json!({"names": [{"venue": "Lumière", "name": name}]}),
            _ => json!({"names": [{"hall": "Hall", "name": name}]}),
        };
        serde_json::from_value(facts).unwrap()
    }

    fn random_patch(&mut self) -> ShowingPatch {
        let rng = &mut self.rng;
        let no_patch = ShowingPatch::default();
        match rng.random_range(0..16) {
            0..4 => {
                let film = rng.random_range(0..9);
                let detail = |text: &str| Some((film % 2 == 0).then(|| text.to_owned()));
                ShowingPatch {
                    title: Some(format!("Film {film}")),
                    film_code: detail("7"),
                    age_rating: detail("15+"),
                    distributor: detail("Lumen"),
                    price_basis: (film < 5).then(|| PriceBasis::Band("Weekend".to_owned())),
                    ..no_patch
                }
            }
            4..8 => {
                let starts_s = rng.random_range(900..9_000);
                let import_mark = Some(format!("at {starts_s}"));
                ShowingPatch { starts_at: Some(venue::time_at(starts_s)), import_mark, ..no_patch }
            }
            8..11 => {
                ShowingPatch { plan: PLAN_NAMES.choose(rng).and_then(|plan| plan.parse().ok()), ..no_patch }
            }
            11..15 => ShowingPatch { shares_hall: Some(rng.random_bool(0.7)), ..no_patch },
            _ => ShowingPatch { sale_ended: Some(true), ..no_patch },
        }
    }

    fn random_batch(&mut self) -> ShowingBatch {
        let mut batch = ShowingBatch::default();
        for id in SHOWING_IDS {
            let showing: ShowingId = id.parse().unwrap();
            if self.oracle.showings.contains_key(&showing) {
                batch.change.push(ShowingChange {
                    showing,
                    patch: self.random_patch(),
                    only_if_unsold: false,
                });
            } else if self.rng.random_bool(0.3) {
                batch.add.push(venue::random_showing(&mut self.rng, id, "hall"));
            }
        }
        batch
    }

    /// Gives the block of the seats that last went out of service another reason.
    fn block_unusable_seat(&mut self) {
        let facts = self.steps.iter().rev().filter_map(|step| step.event.hall_facts());
        let Some(seats) = facts.flat_map(|it| &it.out_of_service).map(|it| it.seats.clone()).next() else {
            return;
        };

        let command =
            Command::BlockSeats { showing: self.random_showing(), seats, reason: "a school".to_owned() };
        self.send_as_any_actor(Ticket::HOUSE, &command);
    }

    fn inherit_name(&mut self) {
        let name = format!("Room {}", self.rng.random_range(0..9));
        let names = [ShownName { venue: None, hall: Some("Hall".to_owned()), name }];
        if let Some(command) = self.oracle.inherit_command(&names) {
            self.submit(&Actor::Timer(command.name()), &command);
        }
    }
}
