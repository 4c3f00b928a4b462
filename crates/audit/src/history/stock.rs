//! How many seats there were to have, held and sold, over time.

use super::on_sale::OnSale;
use super::{End, History, Moment};

/// The seats of an opening, or of one showing, from a moment on.
#[derive(Debug, Clone, Copy, Default, PartialEq, Eq)]
pub struct Stock {
    pub when: Moment,
    /// Neither blocked nor the house's.
    pub for_sale: i64,
    pub held: i64,
    pub sold: i64,
}

impl Stock {
    /// Whether the last seat is sold.
    pub fn is_sold_out(&self) -> bool {
        self.for_sale > 0 && self.sold >= self.for_sale
    }
}

#[derive(Default)]
struct Changes(Vec<Stock>);

impl Changes {
    fn add(&mut self, when: Moment, for_sale: i64, held: i64, sold: i64) {
        self.0.push(Stock { when, for_sale, held, sold });
    }
}

fn many<T>(seats: &[T]) -> i64 {
    i64::try_from(seats.len()).unwrap_or(i64::MAX)
}

impl History {
    /// Each change of the stock, of one showing or of all.
    pub fn stock(&self, only: Option<u32>) -> Vec<Stock> {
        let mut changes = Changes::default();
        let is_meant = |showing: u32| only.is_none_or(|only| only == showing);
        for (_, shown) in (0..).zip(&self.halls.showings).filter(|(showing, _)| is_meant(*showing)) {
            let mut sale = OnSale::new(&self.halls, shown);
            let acts = self.acts.iter().map(|act| (act.when, sale.see(&act.event)));
            acts.filter(|(_, more)| *more != 0).for_each(|(when, more)| changes.add(when, more, 0, 0));
        }
        for hold in self.sales.holds.iter().filter(|hold| is_meant(hold.showing)) {
            let (house, booked) = (hold.visitor.is_none(), matches!(hold.ended, Some((_, End::Booked))));
            for (span, end) in hold.stretches() {
                let seats = many(&span.seats);
                let [out, held] = if house { [seats, 0] } else { [0, seats] };
                changes.add(span.from, -out, held, 0);
                // The house's stay out of sale when they are booked.
                if let Some(end) = end {
                    let stays = booked && hold.ended.is_some_and(|(at, _)| at == end);
                    changes.add(end, if stays { 0 } else { out }, -held, 0);
                }
            }
        }
        for booking in &self.sales.bookings {
            let hold = self.sales.hold_of(booking.hold);
            if !is_meant(hold.showing) {
                continue;
            }
            let house = hold.visitor.is_none();
            if !house {
                changes.add(booking.when, 0, 0, many(&booking.seats));
            }
            for cancelled in &booking.cancelled {
                let seats = many(&cancelled.seats);
                changes.add(cancelled.when, if house { seats } else { 0 }, 0, if house { 0 } else { -seats });
            }
        }
        let mut all = changes.0;
        all.sort_by_key(|change| change.when);
        let mut series: Vec<Stock> = Vec::new();
        let mut now = Stock::default();
        for change in all {
            now.when = change.when;
            now.for_sale += change.for_sale;
            now.held += change.held;
            now.sold += change.sold;
            match series.last_mut().filter(|last| last.when == now.when) {
                Some(last) => *last = now,
                None => series.push(now),
            }
        }
        series
    }

    /// When the last seat was sold first.
    pub fn sold_out_at(&self) -> Option<Moment> {
        self.stock(None).iter().find(|stock| stock.is_sold_out()).map(|stock| stock.when)
    }
}
