//! A shift at the box office. Two tills race to refund and exchange the same bookings, in one opening and across two, while
//! servers are killed. Afterwards every report must equal the books that the tills kept.

mod books;
mod cinema;
mod reports;
mod till;

use std::collections::BTreeSet;
use std::time::{Duration, Instant};

use rand::rngs::StdRng;
use rand::{RngExt, SeedableRng};
use usher_testing::Process;

use self::books::{Books, Ticket};
use self::cinema::{Cinema, Interruption};
use self::till::Till;
use crate::selling::embedded::environment;
use crate::support::machine;
use crate::support::roles::RoleProcesses;
use crate::support::servers::Deployment;

const GUESTS: usize = 8;
const RACES: usize = 40;
/// A kill lands between two given steps about one time in five.
const MAX_KILLS: usize = 150;

/// When the shift stops killing servers.
#[derive(Clone, Copy)]
enum Kills {
    After(usize),
    OnceEveryStepWasInterrupted,
}

struct Shift {
    cinema: Cinema,
    tills: [Till; 2],
    /// Each guest's valid ticket.
    tickets: Vec<Ticket>,
    rng: StdRng,
}

impl Shift {
    async fn begin(servers: &[Process], query: &Process, seed: u64) -> Self {
        let cinema = Cinema::open(servers, query).await;
        let tills = [Till::open(&cinema, "till-1", seed).await, Till::open(&cinema, "till-2", !seed).await];
        let mut shift = Self { cinema, tills, tickets: Vec::new(), rng: StdRng::seed_from_u64(seed) };

        for guest in 0..GUESTS {
            let ticket = shift.tills[guest % 2].sell(&shift.cinema).await;
            shift.tickets.push(ticket);
        }
        shift
    }

    /// Both tills serve the same guest at once. A guest who is refunded buys again.
    async fn race(&mut self) {
        let guest = self.rng.random_range(0..GUESTS);
        let [one, other] = &mut self.tills;
        let ticket = &self.tickets[guest];
        let served = tokio::join!(one.serve(&self.cinema, ticket), other.serve(&self.cinema, ticket));

        self.tickets[guest] = match served {
            (Some(Some(new)), None) | (None, Some(Some(new))) => new,
            (Some(None), None) | (None, Some(None)) => one.sell(&self.cinema).await,
            both => panic!("exactly one till must win the race for {ticket:?}: {both:?}"),
        };
    }

    /// Kills `server` at a random moment of an exchange across openings, and lets either till finish or undo it.
    async fn interrupt(&mut self, server: &mut Process) -> Interruption {
        let guest = self.rng.random_range(0..GUESTS);
        self.tills.swap(0, self.rng.random_range(0..2));
        let [till, colleague] = &mut self.tills;

        // The first exchange shows how long the second will take on this machine.
        let exchange = till.prepare_exchange_across(&self.cinema, &self.tickets[guest]).await;
        let started = Instant::now();
        let ticket =
            till.exchange(&self.cinema, exchange).await.expect("nothing competes with this exchange");
        let delay = started.elapsed().min(Duration::from_secs(1)).mul_f64(self.rng.random());

        let exchange = till.prepare_exchange_across(&self.cinema, &ticket).await;
        let kill = async {
            tokio::time::sleep(delay).await;
            server.kill_and_restart();
            server.ready().await;
        };
        tokio::join!(till.send_once(&self.cinema, &exchange), kill);

        let interruption = self.cinema.interruption_of(&ticket, &exchange.new).await;
        let new = match self.rng.random_range(0..3) {
            0 if colleague.undo(&self.cinema, &exchange).await => None,
            1 => {
                colleague.finish(&self.cinema, &exchange, interruption).await;
                till.exchange(&self.cinema, exchange).await
            }
            _ => till.exchange(&self.cinema, exchange).await,
        };
        self.tickets[guest] = new.unwrap_or(ticket);
        interruption
    }

    async fn run(mut self, servers: &mut [Process], kills: Kills, environment: &[(String, String)]) {
        for _ in 0..RACES {
            self.race().await;
        }

        let mut interruptions = Vec::new();
        let is_enough = |interruptions: &[Interruption]| match kills {
            Kills::After(count) => interruptions.len() == count,
            Kills::OnceEveryStepWasInterrupted => {
                BTreeSet::from_iter(interruptions).len() == Interruption::COUNT
            }
        };
        while !is_enough(&interruptions) {
            assert!(interruptions.len() < MAX_KILLS, "some step was never interrupted: {interruptions:?}");
            let server = self.rng.random_range(0..servers.len());
            interruptions.push(self.interrupt(&mut servers[server]).await);
            self.race().await;
        }
        println!("the kills came at {interruptions:?}");

        let books = Books::of_both(self.tills.map(Till::into_books));
        reports::assert_one_valid_ticket_each(&self.cinema, &self.tickets, &books).await;
        reports::assert_money_equals(&self.cinema, &books, environment).await;
    }
}

async fn run_on_serve(seed: u64, kills: Kills) {
    let dir = tempfile::tempdir().unwrap();
    let environment = environment(&dir);
    let mut servers = [Process::start(&["serve"], &environment)];
    servers[0].ready().await;

    Shift::begin(&servers, &servers[0], seed).await.run(&mut servers, kills, &environment).await;
}

async fn run_on_roles(seed: u64, kills: Kills) {
    let deployment = Deployment::new().await;
    let mut roles = RoleProcesses::start(&deployment, 2).await;

    let shift = Shift::begin(&roles.commands, &roles.query, seed).await;
    shift.run(&mut roles.commands, kills, &deployment.environment).await;
}

#[tokio::test]
async fn a_shift_on_serve_ends_with_one_ticket_for_each_guest_and_the_money_in_the_books() {
    let _permit = machine::light_permit().await;
    run_on_serve(1, Kills::After(4)).await;
}

#[tokio::test]
async fn a_shift_on_the_roles_ends_with_one_ticket_for_each_guest_and_the_money_in_the_books() {
    let _permit = machine::light_permit().await;
    run_on_roles(2, Kills::After(0)).await;
}

#[tokio::test]
#[ignore = "trial: kills the server until every step of an exchange was interrupted"]
async fn a_shift_on_serve_survives_a_kill_between_any_two_steps() {
    let _permit = machine::light_permit().await;
    run_on_serve(3, Kills::OnceEveryStepWasInterrupted).await;
}

#[tokio::test]
#[ignore = "trial: waits for many failovers"]
async fn a_shift_on_the_roles_survives_a_kill_between_any_two_steps() {
    let _permit = machine::light_permit().await;
    run_on_roles(4, Kills::OnceEveryStepWasInterrupted).await;
}
