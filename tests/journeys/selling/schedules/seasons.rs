//! Plays random seasons through the command line and the API, beside a model that only remembers what its operator
//! said.

use std::collections::BTreeSet;

use jiff::ToSpan;
use rand::rngs::StdRng;
use rand::seq::IndexedRandom;
use rand::{RngExt, SeedableRng};
use reqwest::Method;
use serde_json::{Value, json};
use usher_testing::{ApiClient, OPERATOR_KEY, seed_count};

use super::Cinema;
use crate::support::machine;

const STEPS: usize = 30;
const SEATS: [&str; 3] = ["A1", "A2", "A3"];
/// Staff keep this seat for groups. It never breaks.
const GROUP_SEAT: &str = "A4";
/// Each hall's venue, name and time zone. The premium hall shares the first hall's weekly price table.
const HALLS: [(&str, &str, &str); 3] = [
    ("East", "Hall 1", "America/New_York"),
    ("West", "Hall 1", "America/Vancouver"),
    ("East", "IMAX", "America/New_York"),
];

#[derive(Clone, Default)]
struct Hall {
    standard: u64,
    blocked: BTreeSet<&'static str>,
    /// The showings in the current opening.
    showings: Vec<Showing>,
}

#[derive(Clone)]
struct Showing {
    film: String,
    day: i64,
    price: u64,
    is_special: bool,
    has_group: bool,
}

#[derive(Debug, Clone, Copy)]
enum Pricing {
    Standard,
    /// Rows without a band, with the weekly table.
    WeeklyTable,
    Band,
    NewStandard,
    OneOffTable,
}

struct Season<'a> {
    cinema: &'a Cinema,
    rng: StdRng,
    opening: String,
    halls: [Hall; HALLS.len()],
    /// Makes every film, day and price unique.
    counter: u32,
    /// What has happened, for the failure message.
    story: String,
}

impl Season<'_> {
    fn api(&self) -> ApiClient {
        ApiClient::new(vec![self.cinema.usher.url()], self.cinema.usher.url(), &self.opening)
    }

    fn write(&mut self, name: &str, text: &str) {
        self.story += text;
        std::fs::write(self.cinema.files.path().join(name), text).unwrap();
    }

    fn next_number(&mut self) -> u32 {
        self.counter += 1;
        self.counter
    }

    fn new_price(&mut self) -> u64 {
        self.rng.random_range(1..40) * 1_000 + u64::from(self.next_number())
    }

    fn any_pricing(&mut self) -> Pricing {
        use Pricing::*;
        let all = [Standard, Standard, Band, Band, NewStandard, WeeklyTable, WeeklyTable, OneOffTable];
        *all.choose(&mut self.rng).unwrap()
    }

    fn new_days(&mut self) -> Vec<i64> {
        (0..self.rng.random_range(2..4)).map(|_| self.next_number().into()).collect()
    }

    /// Imports a new film on each of `days`, which replaces any film on that day.
    fn import(&mut self, at: usize, days: &[i64], pricing: Pricing, target: &str) {
        let standard = self.halls[at].standard;
        let other = self.new_price();
        let weekly = if HALLS[at].0 == HALLS[0].0 { self.halls[0].standard } else { standard };
        let (price, band, table, purpose) = match pricing {
            Pricing::Standard => (standard, "", standard, None),
            Pricing::WeeklyTable => (standard, "", weekly, Some("--bands-only")),
            Pricing::Band => (other, "Special", standard, Some("--bands-only")),
            Pricing::NewStandard => (other, "", other, Some("--new-standard")),
            Pricing::OneOffTable => (other, "", other, Some("--one-off-prices")),
        };
        let flags = purpose.map_or_else(String::new, |flag| format!("--prices table.csv {flag}"));
        if let Pricing::NewStandard = pricing {
            self.halls[at].standard = price;
        }

        let (venue, name, _) = HALLS[at];
        let mut rows = "Film,Venue,Hall,Date,Start,End,Band\n".to_owned();
        for &day in days {
            let film = format!("Film {}", self.next_number());
            rows += &format!("{film},{venue},{name},{},19:00,21:00,{band}\n", date(day));
            let hall = &mut self.halls[at];
            let has_group = hall.showings.iter().any(|showing| showing.day == day && showing.has_group);
            hall.showings.retain(|showing| showing.day != day);
            hall.showings.push(Showing { film, day, price, is_special: price != hall.standard, has_group });
        }

        self.write("week.csv", &rows);
        self.write(
            "table.csv",
            &format!("Band,Category,Price (KRW)\n,Standard,{table}\nSpecial,Standard,{other}\n"),
        );
        let command = format!(
            "usher schedule import week.csv --url $URL --apply --staff-changes overwrite {target} {flags}\n"
        );
        self.story += &command;
        self.story += &self.cinema.run(&command);
    }

    fn start_draft(&mut self) {
        self.halls.iter_mut().for_each(|hall| hall.showings.clear());
        let draft = json!({"title": "A week", "opens_at": "2036-01-01T00:00:00Z", "closes_at": "2039-12-31T00:00:00Z"});
        self.write("draft.json", &format!("{draft}\n"));
    }

    async fn publish(&mut self) {
        self.opening += "x";
        let draft = std::fs::read(self.cinema.files.path().join("draft.json")).unwrap();
        let published =
            self.api().command(Method::PUT, "", OPERATOR_KEY, serde_json::from_slice(&draft).ok()).await;
        assert_eq!(published.status, 201, "{published:?}");
        self.api().query(&format!("/showings?after={}", published.as_of()), "").await;
    }

    async fn open_first(&mut self) {
        self.write("small.csv", "Row,Seat\nA,1\nA,2\nA,3\nA,4\n");
        self.start_draft();
        for (at, (venue, name, zone)) in HALLS.into_iter().enumerate() {
            let days = self.new_days();
            let target = format!("--draft draft.json --hall '{venue}/{name}=small.csv' --time-zone {zone}");
            self.import(at, &days, Pricing::NewStandard, &target);
        }
        self.publish().await;
    }

    /// A hall is dark if no import happens to name it.
    async fn open_next(&mut self) {
        self.start_draft();
        for _ in 0..self.rng.random_range(1..4) {
            let at = self.rng.random_range(0..HALLS.len());
            let days = self.new_days();
            let pricing = self.any_pricing();
            self.import(at, &days, pricing, &format!("--draft draft.json --from {}", self.opening));
        }
        self.publish().await;
    }

    async fn path_of(&self, showing: &Showing) -> String {
        let listed = self.api().query("/showings", "").await.body;
        let found = listed["showings"].as_array().unwrap().iter().find(|it| it["title"] == showing.film);
        format!("/showings/{}", found.unwrap()["showing"].as_str().unwrap())
    }

    async fn patch(&mut self, showings: &[Showing], part: &str, body: Value) {
        for showing in showings {
            let path = self.path_of(showing).await + part;
            self.story += &format!("PATCH {path} {body}\n");
            let changed = self.api().patch(&path, OPERATOR_KEY, body.clone()).await;
            assert_eq!(changed.status, 200, "{changed:?}");
            self.api().query(&format!("{path}?after={}", changed.as_of()), "").await;
        }
    }

    /// States a fact about a hall.
    async fn state(&mut self, at: usize, list: &str, mut fact: Value) {
        let (venue, name, _) = HALLS[at];
        let listed = self.api().query("/halls", OPERATOR_KEY).await.body;
        let hall =
            listed["halls"].as_array().unwrap().iter().find(|it| it["venue"] == venue && it["name"] == name);
        fact["plan"] = hall.unwrap()["plan"].clone();

        self.story += &format!("PATCH /halls {list} {fact}\n");
        let stated = self.api().patch("/halls", OPERATOR_KEY, json!({list: [fact]})).await;
        assert_eq!(stated.status, 200, "{stated:?}");
        for path in ["/halls", "/showings"] {
            self.api().query(&format!("{path}?after={}", stated.as_of()), OPERATOR_KEY).await;
        }
    }

    /// Reprices one ordinary showing through the API, or else all showings and the standard.
    async fn reprice(&mut self, at: usize, is_rise: bool) {
        let price = self.new_price();
        let hall = &mut self.halls[at];
        if hall.showings.iter().filter(|it| !it.is_special).count() < 2 {
            return;
        }

        let mut changed = Vec::new();
        for showing in &mut hall.showings {
            if is_rise || (changed.is_empty() && !showing.is_special) {
                showing.price = price;
                showing.is_special = !is_rise;
                changed.push(showing.clone());
            }
        }
        if is_rise {
            hall.standard = price;
        }
        let prices = json!({"category_prices": {"Standard": {"amount": price, "currency": "KRW"}}});
        self.patch(&changed, "", json!({"prices": prices})).await;
        if is_rise {
            self.state(at, "standard_prices", json!({"prices": prices})).await;
        }
    }

    async fn break_or_repair(&mut self, at: usize) {
        let seat = *SEATS.choose(&mut self.rng).unwrap();
        let hall = &mut self.halls[at];
        if hall.blocked.remove(seat) {
            self.state(at, "in_service", json!({"seats": [seat]})).await;
        } else {
            hall.blocked.insert(seat);
            self.state(at, "out_of_service", json!({"seats": [seat], "reason": "broken"})).await;
        }
    }

    /// Blocks a seat for one or two groups, once in an opening, in the hall's newest showings.
    async fn block_for_groups(&mut self, at: usize) {
        let showings = &mut self.halls[at].showings;
        if showings.iter().any(|it| it.has_group) {
            return;
        }

        let mut blocked = Vec::new();
        for showing in showings.iter_mut().rev().take(2) {
            showing.has_group = true;
            blocked.push(showing.clone());
        }
        self.patch(&blocked, "/seats", json!({"block": [GROUP_SEAT], "reason": "a group"})).await;
    }

    /// Publishes and checks a concert in all halls. The season then goes on in its own opening.
    async fn hold_national_concert(&mut self) {
        let halls = self.halls.clone();
        let week = self.opening.clone();
        self.start_draft();

        let day = self.next_number().into();
        let target = format!("--draft draft.json --halls-from '*{week}'");
        for at in 0..HALLS.len() {
            self.import(at, &[day], Pricing::NewStandard, &target);
        }
        self.opening = format!("national-{day}-");
        self.publish().await;
        self.assert_matches_model().await;

        self.halls = halls;
        self.opening = week;
    }

    async fn step(&mut self) {
        let at = self.rng.random_range(0..HALLS.len());
        let pricing = self.any_pricing();
        let target = format!("--opening {}", self.opening);
        let days = Vec::from_iter(self.halls[at].showings.iter().map(|showing| showing.day));

        match self.rng.random_range(0..13) {
            0 | 1 => self.open_next().await,
            2 => self.reprice(at, true).await,
            3 => self.reprice(at, false).await,
            4 | 5 => self.break_or_repair(at).await,
            6 | 7 if !days.is_empty() => {
                let first = self.rng.random_range(0..days.len());
                self.import(at, &days[first..], pricing, &target);
            }
            8 | 9 => self.block_for_groups(at).await,
            10 => self.hold_national_concert().await,
            _ => {
                let days = self.new_days();
                self.import(at, &days, pricing, &target);
            }
        }
    }

    async fn assert_matches_model(&self) {
        let api = self.api();
        // Without a position, a read may come from a cache that the last change has not invalidated yet.
        let as_of = api.patch("/policy", OPERATOR_KEY, json!({})).await.as_of();

        for (hall, (venue, _, zone)) in self.halls.iter().zip(HALLS) {
            for expected in &hall.showings {
                let path = self.path_of(expected).await;
                let showing = api.query(&format!("{path}?after={as_of}"), "").await.body;
                let map = api.query(&format!("{path}/seats?after={as_of}"), "").await.body;
                let blocked = map["seats"].as_array().unwrap().iter().filter(|it| it["state"] != "free");

                let price = &showing["effective_prices"]["category_prices"]["Standard"]["amount"];
                let start: jiff::Timestamp = showing["starts_at"].as_str().unwrap().parse().unwrap();
                let off_sale = hall.blocked.iter().copied().chain(expected.has_group.then_some(GROUP_SEAT));
                assert_eq!(
                    json!([
                        price,
                        Vec::from_iter(blocked.map(|it| &it["seat"])),
                        showing["venue"],
                        start.in_tz(zone).unwrap().hour()
                    ]),
                    json!([expected.price, Vec::from_iter(off_sale), venue, 19]),
                    "{} in {}, after:\n{}",
                    expected.film,
                    self.opening,
                    self.story
                );
            }
        }
    }
}

fn date(day: i64) -> jiff::civil::Date {
    jiff::civil::date(2036, 1, 2) + day.days()
}

#[tokio::test(flavor = "multi_thread", worker_threads = 2)]
async fn every_seat_costs_what_the_operator_last_stated_and_is_on_sale_unless_they_blocked_it() {
    let _permit = machine::light_permit().await;
    for seed in 0..seed_count(3, 40) {
        let cinema = Cinema::start().await;
        let mut season = Season {
            cinema: &cinema,
            rng: StdRng::seed_from_u64(seed),
            opening: format!("seed-{seed}-"),
            halls: Default::default(),
            counter: 0,
            story: String::new(),
        };
        season.open_first().await;
        for _ in 0..STEPS {
            season.step().await;
            season.assert_matches_model().await;
        }
    }
}
