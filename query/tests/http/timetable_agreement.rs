//! On random programmes, the timetable's films, regions, days and times agree with each other and with what is on sale.

use std::collections::{BTreeMap, BTreeSet};

use rand::rngs::StdRng;
use rand::seq::IndexedRandom;
use rand::{RngExt, SeedableRng};
use serde_json::{Value, json};
use usher_events::event::*;
use usher_events::ids::PlanName;
use usher_events::plan::Showing;
use usher_events::policy::Policy;
use usher_events::time::Timestamp;
use usher_testing::seed_count;

use crate::chain::showing_at;
use crate::fixtures::*;
use crate::listing::opening_closed;
use crate::test_app::TestApp;

const HOUR_MS: i64 = 3_600_000;
/// Each title with its film.
const TITLES: [(&str, &str); 7] = [
    ("Dune", "dune"),
    ("Dune (IMAX)", "dune"),
    ("DUNE (IMAX) [자막]", "dune"),
    ("Dune (Screen X)", "dune"),
    ("Harbour (IMAX)", "harbour"),
    ("Har bour (2D)", "harbour"),
    ("Dune (1984)", "dune(1984)"),
];
const VENUES: [(&str, Option<&str>); 3] =
    [("Yongsan", Some("Seoul")), ("Jeju", Some("Islands")), ("Ilsan", None)];
const HALLS: [&str; 2] = ["imax", "studio"];
/// Showings start half past a whole number of hours from now, so that no sale ends while the test runs.
const START_HOURS: [i64; 7] = [-30, -2, -1, 0, 20, 50, 100];
const SOLD_UNTIL_HOURS: [i32; 5] = [-72, -1, 0, 1, 24];

struct Sale {
    id: String,
    policy: Policy,
    showings: Vec<Showing>,
    is_closed: bool,
}

fn random_policy(rng: &mut StdRng) -> Policy {
    Policy { sold_until_s: SOLD_UNTIL_HOURS.choose(rng).unwrap() * 3_600, ..Policy::default() }
}

fn random_showing(rng: &mut StdRng, id: &str) -> Showing {
    let (venue, region) = *VENUES.choose(rng).unwrap();
    let starts_at = Timestamp(Timestamp::now().0 + START_HOURS.choose(rng).unwrap() * HOUR_MS + HOUR_MS / 2);

    Showing {
        title: TITLES.choose(rng).unwrap().0.into(),
        region: region.map(Into::into),
        plan: PlanName::new(HALLS.choose(rng).unwrap()).unwrap(),
        starts_at,
        ends_at: Some(starts_at.plus_s(7_200)),
        ..showing_at(venue, id, 0)
    }
}

impl Sale {
    fn random(rng: &mut StdRng, id: String) -> Self {
        let count = rng.random_range(1..=4);
        let showings = (0..count).map(|index| random_showing(rng, &format!("{id}-{index}"))).collect();

        Self { id, policy: random_policy(rng), showings, is_closed: false }
    }

    fn scheduled(&self) -> Event {
        let plans = HALLS.map(|name| {
            let mut plan = hall();
            plan.seating.name = name.to_uppercase();
            (PlanName::new(name).unwrap(), plan)
        });

        let showings = self.showings.clone();
        OpeningScheduled { showings, policy: self.policy.clone(), plans: plans.into(), ..opening_scheduled() }
            .into()
    }

    /// Makes a random change, and returns its event.
    fn change(&mut self, rng: &mut StdRng) -> Event {
        match rng.random_range(0..7) {
            0..=2 => {
                self.policy = random_policy(rng);
                PolicyChanged { at: at(300), policy: self.policy.clone(), changed: Vec::new() }.into()
            }
            3 | 4 => {
                let showing = random_showing(rng, &format!("{}-{}", self.id, self.showings.len()));
                self.showings.push(showing.clone());
                Event::ShowingAdded(
                    serde_json::from_value(json!({"at": at(300), "showing": showing})).unwrap(),
                )
            }
            5 => {
                self.showings[0].cancelled ^= true;
                ShowingChanged { at: at(300), showing: self.showings[0].clone() }.into()
            }
            _ => {
                self.is_closed = true;
                opening_closed()
            }
        }
    }

    fn on_sale(&self) -> impl Iterator<Item = &Showing> {
        let now = Timestamp::now();
        let is_sold =
            move |it: &&Showing| now < self.policy.sold_until(it.starts_at, None) && Some(now) < it.ends_at;

        self.showings.iter().filter(|it| !self.is_closed && !it.cancelled).filter(is_sold)
    }
}

fn texts(list: &Value) -> Vec<&str> {
    list.as_array().unwrap().iter().map(|it| it.as_str().unwrap()).collect()
}

fn ids<'a>(showings: impl Iterator<Item = &'a &'a Showing>) -> BTreeSet<String> {
    showings.map(|it| it.showing.to_string()).collect()
}

struct Reader<'a> {
    app: &'a TestApp,
    as_of: String,
    case: String,
}

impl Reader<'_> {
    async fn get(&self, route: &str, query: &str) -> Value {
        let request = crate::requests::get(format!("/v1/{route}?{query}&after={}", self.as_of));
        self.app.send(&request).await.expect_status(200)
    }

    /// Follows every day that `filter` offers. Returns the days, and the ids of their showings.
    async fn follow_days(&self, filter: &str) -> (Vec<Value>, BTreeSet<String>) {
        let days = self.get("timetable", filter).await["days"].take();
        let mut found = BTreeSet::new();

        for day in texts(&days) {
            let page = self.get("timetable", &format!("{filter}&day={day}")).await;
            let showings = page["showings"].as_array().unwrap();
            assert!(!showings.is_empty(), "{}: {filter} offers {day}, which has no showing", self.case);
            found.extend(showings.iter().map(|it| it["showing"].as_str().unwrap().to_owned()));
        }
        (days.as_array().unwrap().clone(), found)
    }

    async fn assert_agreement(&self, on_sale: &[&Showing]) {
        let case = &self.case;
        let mut by_film = BTreeMap::<_, Vec<_>>::new();
        for showing in on_sale {
            let (_, film) = TITLES.iter().find(|(title, _)| *title == showing.title).unwrap();
            by_film.entry(*film).or_default().push(*showing);
        }

        let films = self.get("films", "").await["films"].take();
        let films = films.as_array().unwrap();
        let listed = Vec::from_iter(films.iter().map(|it| it["film"].as_str().unwrap()));
        assert_eq!(listed, Vec::from_iter(by_film.keys().copied()), "{case}");

        for (film, (id, showings)) in films.iter().zip(&by_film) {
            let (days, found) = self.follow_days(&format!("film={id}")).await;
            assert_eq!(found, ids(showings.iter()), "{case}: {id}");
            assert_eq!(film["showings"], found.len(), "{case}: {id}");
            assert_eq!(
                [&film["first_day"], &film["last_day"]],
                [&days[0], &days[days.len() - 1]],
                "{case}: {id}"
            );

            let regions = BTreeSet::from_iter(showings.iter().filter_map(|it| it.region.as_deref()));
            assert_eq!(film["regions"], json!(regions), "{case}: {id}");
            for region in regions {
                let (_, found) = self.follow_days(&format!("film={id}&region={region}")).await;
                let expected = ids(showings.iter().filter(|it| it.region.as_deref() == Some(region)));
                assert_eq!(found, expected, "{case}: {id} in {region}");
            }
        }

        for (venue, _) in VENUES {
            let (_, found) = self.follow_days(&format!("venue={venue}")).await;
            let expected = ids(on_sale.iter().filter(|it| it.venue.as_deref() == Some(venue)));
            assert_eq!(found, expected, "{case}: {venue}");
        }
    }
}

#[tokio::test]
async fn every_film_region_and_day_that_is_offered_leads_to_exactly_its_showings_on_sale() {
    for seed in 0..seed_count(12, 300) {
        let mut rng = StdRng::seed_from_u64(seed);
        let app = TestApp::new();
        let mut sales = Vec::from_iter((0..3).map(|index| Sale::random(&mut rng, format!("week{index}"))));
        for sale in &sales {
            app.apply_events(&sale.id, [sale.scheduled()]).await;
        }

        for step in 0..3 {
            let sale = &mut sales[rng.random_range(0..3)];
            if sale.is_closed {
                continue;
            }
            let event = sale.change(&mut rng);
            let as_of = app.apply_events(&sale.id, [event]).await;

            let reader = Reader { app: &app, as_of, case: format!("seed {seed}, step {step}") };
            reader.assert_agreement(&Vec::from_iter(sales.iter().flat_map(Sale::on_sale))).await;
        }
    }
}
