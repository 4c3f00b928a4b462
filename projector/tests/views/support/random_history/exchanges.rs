//! Random exchanges. Those across openings have only their steps in this opening, because nothing reads both sides.

use usher_events::event::{Difference, ExchangeLink, ExchangeOrder};
use usher_events::metadata::PaymentMethod;
use usher_events::plan::Money;
use usher_events::states::SeatState;
use usher_events::venues::VenueAccess;
use usher_opening::ExchangeRequest;

use super::*;

impl HistoryGenerator {
    pub(super) fn exchange_step(&mut self, action: u8, pick: u8, variant: u8) -> Option<()> {
        let (booking, showing, booked) = self.pick_recent(pick, |entry| {
            let booking = entry.booking.filter(|_| entry.state() == Some(SeatState::Booked))?;
            Some((booking, entry.showing?.clone(), entry.remaining.to_vec()))
        })?;
        let [opening, other_opening] = self.openings.each_ref().map(|(id, _)| id.clone());
        let mut exchange = Box::new(ExchangeRequest {
            new_booking: BookingId(self.next_id()),
            hold: None,
            keep: Vec::new(),
            ticket_types: BTreeMap::new(),
            paid: BTreeMap::new(),
            difference: None,
            payment_reference: PaymentReference::new("pay-exchange").unwrap(),
        });

        let seats = self.pick_seats(variant / 3 * 3);
        let command = match action % 8 {
            0 => {
                exchange.keep = booked;
                Command::Exchange { opening, booking, exchange }
            }
            1 | 2 => {
                exchange.keep = booked.into_iter().take(usize::from(variant % 2)).collect();
                exchange.hold = Some(self.hold_for_house(showing, seats));
                Command::Exchange { opening, booking, exchange }
            }
            3 => {
                let hold = self.hold_for_house(showing.clone(), seats.clone());
                let old = ExchangeLink {
                    opening: other_opening,
                    booking,
                    showing,
                    credit: Some(Money { amount: 150, currency: "KRW".to_owned() }),
                    difference: Some(Difference {
                        amount: i64::from(variant) - 128,
                        currency: "KRW".to_owned(),
                    }),
                };
                let order = ExchangeOrder {
                    hold,
                    seats,
                    fares: Default::default(),
                    payment_reference: exchange.payment_reference,
                    method: Some(PaymentMethod::Card),
                };
                Command::BookExchange {
                    booking: exchange.new_booking,
                    old: Box::new(old),
                    order: Box::new(order),
                }
            }
            step => {
                let new_booking = exchange.new_booking;
                exchange.hold = Some(self.hold_for_house(showing, seats));
                let quote = Box::new(self.openings[0].1.quote_exchange(&VenueAccess::All, &exchange).ok()?);
                self.staff_command(Command::StartExchange {
                    booking,
                    new_opening: other_opening,
                    exchange,
                    quote,
                });

                let stays_unfinished = step == 4;
                (!stays_unfinished).then_some(Command::EndExchange {
                    booking,
                    new_booking,
                    is_made: step > 5,
                })?
            }
        };
        self.staff_command(command);
        Some(())
    }

    fn hold_for_house(&mut self, showing: ShowingId, seats: Vec<SeatId>) -> HoldId {
        let hold = HoldId(self.next_id());
        self.staff_command(Command::Hold {
            hold,
            ticket: Ticket::HOUSE,
            showing,
            seats,
            wheelchair: false,
            ticket_types: Default::default(),
        });
        hold
    }
}
