//! The fans and kiosks of a national onsale. Their behaviour is assumed. Every fan wants one venue, and half of them
//! want one of the popular ones.

use std::collections::{BTreeMap, BTreeSet};
use std::ops::Range;

use rand::rngs::StdRng;
use rand::{RngExt, SeedableRng};
use usher_events::event::{CallOutcome, Event, TicketState};
use usher_events::ids::{Actor, BookingId, HoldId, ShowingId, Ticket};
use usher_events::policy::Policy;
use usher_opening::{Command, Refusal};

use super::books::Books;
use super::sale::{Programme, Sale, number_of, showing_at, ticket_of, venue_name};
use crate::steps::START_TIME;

const ANSWERED_ADMISSION_SHARE: f64 = 0.9;
const DECLINED_CALL_SHARE: f64 = 0.1;
const PAID_HOLD_SHARE: f64 = 0.85;
const ANSWER_S: Range<u32> = 5..20;
const CHOOSE_S: Range<u32> = 10..60;
const PAY_S: Range<u32> = 30..150;
const CANCEL_S: Range<u32> = 60..7_200;
const SALE_S: u32 = 4 * 3_600;

/// What happens in a sale.
#[derive(Clone)]
pub(super) struct Scenario {
    pub(super) programme: Programme,
    pub(super) policy: Policy,
    pub(super) popular_venues: usize,
    pub(super) fans: u32,
    /// The share of fans who wait if their venue has too few seats.
    pub(super) waiting_share: f64,
    /// The share of fans whose phones are locked while they wait.
    pub(super) sleeping_share: f64,
    pub(super) cancelled_share: f64,
    /// Whether newcomers, kiosks, added showings and takeovers interfere throughout the sale.
    pub(super) is_eventful: bool,
}

#[derive(Debug, Default)]
pub(super) struct Outcome {
    /// The seconds until 99% of the fans of the other venues have been admitted.
    pub(super) other_venues_served_s: u32,
    pub(super) waiting_fans: usize,
    pub(super) calls: BTreeMap<CallOutcome, usize>,
    /// Holds of set-aside seats that were refused to other fans, and to kiosks.
    pub(super) refused_fans: usize,
    pub(super) refused_kiosks: usize,
}

enum Step {
    Enter(u32),
    Choose(u32),
    Pay(u32, HoldId),
    Cancel(BookingId),
}

struct Fan {
    venue: usize,
    seats: u32,
    /// Each fan has a generator, so that the same fans make the same choices whether or not others wait.
    random: StdRng,
    would_wait: bool,
    sleeps: bool,
    first_admitted_s: Option<u32>,
    called_for: Option<ShowingId>,
}

pub(super) struct Crowd {
    scenario: Scenario,
    seed: u64,
    sale: Sale,
    books: Books,
    /// How much of the sale's history the books and the fans have seen.
    seen: usize,
    /// By queue number, from 1.
    fans: Vec<Fan>,
    have_waited: BTreeSet<u32>,
    steps_by_second: BTreeMap<u32, Vec<Step>>,
    second: u32,
    outcome: Outcome,
}

impl Crowd {
    /// Runs the sale, and checks every call and hold against independent books.
    pub(super) fn run(scenario: Scenario, seed: u64) -> Outcome {
        let mut crowd = Self {
            sale: Sale::open(scenario.programme, scenario.policy.clone()),
            books: Books::new(scenario.programme.seats()),
            scenario,
            seed,
            seen: 0,
            fans: Vec::new(),
            have_waited: BTreeSet::new(),
            steps_by_second: BTreeMap::new(),
            second: 0,
            outcome: Outcome::default(),
        };
        (0..crowd.scenario.fans).for_each(|_| crowd.join());

        let mut random = StdRng::seed_from_u64(seed);
        for second in 1..SALE_S {
            crowd.second = second;
            crowd.sale.advance_to(second);
            crowd.catch_up();

            for step in crowd.steps_by_second.remove(&second).unwrap_or_default() {
                crowd.take_step(step);
                crowd.catch_up();
            }
            if crowd.scenario.is_eventful {
                crowd.interfere(&mut random);
            }
        }
        crowd.into_outcome()
    }

    fn into_outcome(self) -> Outcome {
        let others = self.fans.iter().filter(|fan| fan.venue >= self.scenario.popular_venues);
        let mut admitted_s: Vec<_> = others.map(|fan| fan.first_admitted_s.unwrap_or(SALE_S)).collect();
        admitted_s.sort_unstable();

        let other_venues_served_s = admitted_s[admitted_s.len() * 99 / 100];
        Outcome { other_venues_served_s, waiting_fans: self.have_waited.len(), ..self.outcome }
    }

    fn join(&mut self) {
        let Scenario { popular_venues, programme, waiting_share, sleeping_share, .. } = self.scenario;
        let number = self.fans.len() as u32 + 1;
        let mut random = StdRng::seed_from_u64(self.seed << 32 | u64::from(number));
        let venues =
            if random.random_bool(0.5) { 0..popular_venues } else { popular_venues..programme.venues };

        self.fans.push(Fan {
            venue: random.random_range(venues),
            seats: random.random_range(1..=4),
            would_wait: random.random::<f64>() < waiting_share,
            sleeps: random.random::<f64>() < sleeping_share,
            random,
            first_admitted_s: None,
            called_for: None,
        });
        self.sale.send_as_fan(number, Command::join);
    }

    fn interfere(&mut self, random: &mut StdRng) {
        let venue = random.random_range(0..self.scenario.popular_venues);
        if self.second.is_multiple_of(30) {
            self.join();
        } else if self.second % 20 == 1 {
            self.buy_at_kiosk(venue);
        } else if self.second % 900 == 2 {
            let showing = showing_at(venue, self.scenario.programme.showings_per_venue + self.second / 900);
            self.sale.send(
                Actor::Operator("head-office".into()),
                Command::AddShowing { showing, start_offset_s: 0 },
            );
        } else if self.second % 3_600 == 1_000 {
            self.sale.take_over();
        } else {
            return;
        }
        self.catch_up();
        self.books.check_nobody_is_owed_a_call(START_TIME.plus_s(self.second));
    }

    fn fan(&mut self, number: u32) -> &mut Fan {
        &mut self.fans[number as usize - 1]
    }

    fn plan(&mut self, number: u32, delay_s: Range<u32>, step: Step) {
        let second = self.second + self.fan(number).random.random_range(delay_s);
        self.steps_by_second.entry(second).or_default().push(step);
    }

    /// Shows the new events to the books and the fans, including those that the fans' reactions cause.
    fn catch_up(&mut self) {
        loop {
            let (events, next) = self.sale.events_since(self.seen);
            let events = Vec::from_iter(events.cloned());
            self.seen = next;
            if events.is_empty() {
                return;
            }
            for event in events {
                self.books.record(&event);
                self.react(&event);
            }
        }
    }

    fn react(&mut self, event: &Event) {
        match event {
            Event::VisitorsAdmitted(event) => {
                event.admitted.iter().for_each(|it| self.on_admission(it.number))
            }
            Event::VisitorsCalled(event) => {
                event.called.iter().for_each(|it| self.on_call(it.number, &event.showing))
            }
            Event::CallsEnded(event) => {
                event.calls.iter().for_each(|call| *self.outcome.calls.entry(call.outcome).or_default() += 1);
            }
            // Only a page that is still open brings its fan back.
            Event::AdmissionsExpired(event) => {
                let awake = event.away.iter().filter(|ticket| !self.have_waited.contains(&number_of(ticket)));
                awake.for_each(|ticket| self.sale.mark_returned(ticket));
            }
            _ => {}
        }
    }

    fn on_admission(&mut self, number: u32) {
        let second = self.second;
        let fan = self.fan(number);
        fan.first_admitted_s.get_or_insert(second);

        if fan.random.random_bool(ANSWERED_ADMISSION_SHARE) {
            self.plan(number, ANSWER_S, Step::Enter(number));
        }
    }

    fn on_call(&mut self, number: u32, showing: &ShowingId) {
        let fan = self.fan(number);
        fan.called_for = Some(showing.clone());

        if !fan.sleeps {
            self.plan(number, ANSWER_S, Step::Enter(number));
        }
    }

    fn take_step(&mut self, step: Step) {
        match step {
            Step::Enter(number) => {
                self.sale.send_as_fan(number, |ticket| Command::Enter { ticket });
                self.plan(number, CHOOSE_S, Step::Choose(number));
            }
            Step::Choose(number) => match self.fan(number).called_for.take() {
                Some(showing) => self.answer_call(number, &showing),
                None => self.choose(number),
            },
            Step::Pay(number, hold) => self.pay_or_give_up(number, hold),
            Step::Cancel(booking) => self.sale.cancel(booking),
        }
    }

    fn answer_call(&mut self, number: u32, showing: &ShowingId) {
        if self.fan(number).random.random_bool(DECLINED_CALL_SHARE) {
            return self.sale.send_as_fan(number, |ticket| Command::Decline { ticket });
        }

        let &mut Fan { venue, seats, .. } = self.fan(number);
        let (_, free, _) =
            self.books.showings_at(&venue_name(venue)).find(|(id, ..)| *id == showing).unwrap();
        let hold = self.sale.hold(ticket_of(number), showing, &free[..seats as usize]);
        self.plan(number, PAY_S, Step::Pay(number, hold.expect("a called fan must get the seats")));
    }

    fn choose(&mut self, number: u32) {
        let &mut Fan { venue, seats, would_wait, .. } = self.fan(number);
        let ticket = ticket_of(number);
        assert_eq!(self.sale.state_of(&ticket), TicketState::Inside);

        if let Some(hold) = self.try_to_hold(ticket, venue, seats as usize) {
            self.plan(number, PAY_S, Step::Pay(number, hold));
        } else if would_wait {
            self.sale.wait_for(number, venue, seats);
            self.have_waited.insert(number);
        } else {
            self.sale.send_as_fan(number, |ticket| Command::Leave { ticket });
        }
    }

    fn buy_at_kiosk(&mut self, venue: usize) {
        let kiosk = Ticket::for_channel("kiosk").unwrap();
        if let Some(hold) = self.try_to_hold(kiosk, venue, 1) {
            self.sale.pay(kiosk, hold);
        }
    }

    /// Asks for any seats that are free, as a script would. It must succeed exactly if they are not set aside.
    fn try_to_hold(&mut self, ticket: Ticket, venue: usize, count: usize) -> Option<HoldId> {
        let name = venue_name(venue);
        for (showing, free, spare) in self.books.showings_at(&name).filter(|(_, free, _)| free.len() >= count)
        {
            match self.sale.hold(ticket, showing, &free[..count]) {
                Ok(hold) if spare >= count => return Some(hold),
                Err(Refusal::VisitorsFirst { reason: "set-aside" }) if spare < count => {
                    self.outcome.refused_kiosks += usize::from(ticket.is_channel());
                    self.outcome.refused_fans += usize::from(!ticket.is_channel());
                }
                Err(Refusal::VisitorsFirst { reason: "visitors-waiting" | "visitors-choosing" }) => {}
                other => panic!("a hold of {count} seats got {other:?}, and {spare} are not set aside"),
            }
        }
        None
    }

    fn pay_or_give_up(&mut self, number: u32, hold: HoldId) {
        if !self.fan(number).random.random_bool(PAID_HOLD_SHARE) {
            return self.sale.send_as_fan(number, |ticket| Command::Leave { ticket });
        }

        let booking = self.sale.pay(ticket_of(number), hold);
        let cancelled_share = self.scenario.cancelled_share;
        if self.fan(number).random.random_bool(cancelled_share) {
            self.plan(number, CANCEL_S, Step::Cancel(booking));
        }
    }
}
