//! Random histories in which visitors wait for a venue whose seats staff block and free.

use usher_events::event::Party;

use super::*;

/// Returns the events that one opening produces for `choices`, and the aggregate after the last one.
pub(crate) fn generate_waiting_history(choices: &[Choice]) -> (Vec<LogEntry>, Opening) {
    let mut generator = HistoryGenerator::new(["premiere", "encore"]);
    generator.sell_out_the_evening();

    for &choice in choices {
        generator.waiting_step(choice);
        generator.run_due_timers();
    }

    let [(_, opening), _] = generator.openings;
    (generator.history, opening)
}

fn evening() -> ShowingId {
    ShowingId::new("evening").unwrap()
}

fn block(seats: Vec<SeatId>) -> Command {
    Command::BlockSeats { showing: evening(), seats, reason: "For the press".to_owned() }
}

impl HistoryGenerator {
    /// Opens a sale in which Gangnam has no seats, while the matinee keeps admissions going.
    fn sell_out_the_evening(&mut self) {
        let patch = ShowingPatch { venue: Some(Some("Gangnam".to_owned())), ..ShowingPatch::default() };
        self.staff_command(Command::ChangeShowing { showing: evening(), patch, only_if_unsold: false });
        self.staff_command(Command::ChangePolicy { patch: json!({"only_while_seats_last": true}) });
        for seat in hall().seating.seats() {
            self.staff_command(block(vec![seat.seat_guid.clone()]));
        }

        self.now = START_TIME.plus_s(60);
        self.run_due_timers();
    }

    fn enter_and_hold_any_seat(&mut self, ticket: Ticket) {
        self.submit_command(0, Actor::Visitor(ticket), Command::Enter { ticket });

        let event_count = self.history.len();
        for seat in hall().seating.seats() {
            let hold = Command::Hold {
                hold: HoldId(self.next_id()),
                ticket,
                showing: evening(),
                seats: vec![seat.seat_guid.clone()],
                wheelchair: false,
                ticket_types: Default::default(),
            };
            self.submit_command(0, Actor::Visitor(ticket), hold);
            if self.history.len() > event_count {
                return;
            }
        }
    }

    fn waiting_step(&mut self, (action, pick, variant, seconds): Choice) {
        let state = if variant.is_multiple_of(3) { TicketState::Waiting } else { TicketState::Admitted };
        let ticket = self.find_visitor_in_state(0, pick, state).unwrap_or(visitor(0));
        let ordinary = |action| (action, pick, variant % 200, seconds);

        let command = match action % 20 {
            0..=3 => return self.apply_choice(ordinary(0)),
            4..=8 => {
                let party = Party { seats: u32::from(seconds % 2) + 1, wheelchair: false };
                Command::WaitForVenue { ticket, venue: "Gangnam".to_owned(), party }
            }
            9 => Command::StopWaiting { ticket },
            10 => Command::Decline { ticket },
            11 | 12 => {
                let seats = self.pick_seats(variant);
                return self.staff_command(Command::UnblockSeats { showing: evening(), seats });
            }
            13 => {
                let seats = self.pick_seats(variant).into_iter();
                return seats.for_each(|seat| self.staff_command(block(vec![seat])));
            }
            14 => return self.transfer_ticket(0, ticket),
            15 => return self.apply_choice(ordinary(10)),
            16 => return self.apply_choice(ordinary(16)),
            17 => return self.enter_and_hold_any_seat(ticket),
            18 => return self.apply_choice(ordinary(27)),
            _ => Command::Leave { ticket },
        };
        self.submit_command(0, Actor::Visitor(ticket), command);
    }
}
