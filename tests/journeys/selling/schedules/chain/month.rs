//! Plays a chain's month with the commands of "Running a chain", as printed, and compares it with the head office's books.

use std::collections::{BTreeMap, BTreeSet};
use std::fmt::Write as _;

use serde_json::{Value, json};
use usher_testing::OPERATOR_KEY;

use super::{Chain, documented};
use crate::support::machine;

const CHANGES: &str = "Changing a published week";
const HEADINGS: &str = "Film,Venue,Region,Hall,Date,Start,End,Band\n";
/// 14 April 2036, in the second week.
const RISE_DAY: i8 = 14;
const RISE: u64 = 1_000;
/// Its Hall 1 has a broken seat from the first week, and it gets a new name in the second.
const JEJU: usize = 0;
/// It is dearer than the others, and its manager makes a gala of one showing.
const SEOUL: usize = 1;

/// A showing's venue, hall, day of April and minute of the day.
type Slot = (usize, &'static str, i8, i16);

/// What a showing is meant to be.
#[derive(Debug, Clone, PartialEq)]
struct Booked {
    opening: String,
    title: String,
    /// The adult price, and the youth price if there is one.
    prices: Vec<u64>,
    blocked: Vec<String>,
}

struct Month {
    chain: Chain,
    venue_count: usize,
    /// The hours at which each hall's showings start.
    hours: &'static [i16],
    is_renamed: bool,
    books: BTreeMap<Slot, Booked>,
}

fn venue_id(venue: usize) -> String {
    ["Jeju", "Seoul"].get(venue).map_or_else(|| format!("Cinema {venue}"), |name| (*name).to_owned())
}

fn opening(venue: usize, week: i8) -> String {
    format!("{}-w{week}", venue_id(venue).to_lowercase().replace(' ', "-"))
}

fn halls(venue: usize) -> [&'static str; 3] {
    ["Hall 1", "Hall 2", if venue.is_multiple_of(3) { "IMAX" } else { "Hall 3" }]
}

fn band((_, _, day, minute): Slot) -> &'static str {
    match day % 7 {
        _ if minute < 10 * 60 => "Morning",
        5 | 6 => "Weekend",
        _ => "",
    }
}

/// Before the rise, the weekend costs as much as a weekday does after it.
fn adult_price(venue: usize, hall: &str, band: &str) -> u64 {
    let standard = match hall {
        "IMAX" => 20_000,
        _ if venue == SEOUL => 16_000,
        _ => 14_000,
    };
    match band {
        "Morning" => standard - 5_000,
        "Weekend" => standard + RISE,
        _ => standard,
    }
}

fn price_table(rise: u64) -> String {
    let mut table = "Venue,Hall,Band,Category,Adult (KRW),Youth (KRW)\n".to_owned();
    for (names, venue, hall) in [(",", JEJU, ""), (",IMAX", JEJU, "IMAX"), ("Seoul,", SEOUL, "")] {
        for band in ["", "Morning", "Weekend"] {
            let adult = adult_price(venue, hall, band) + rise;
            writeln!(table, "{names},{band},Standard,{adult},{}", adult - 3_000).unwrap();
        }
    }
    table
}

impl Month {
    async fn start(venue_count: usize, hours: &'static [i16]) -> Self {
        let chain = Chain::start().await;
        std::fs::create_dir(chain.0.files.path().join("halls")).unwrap();
        for hall in ["Hall 1", "Hall 2", "Hall 3", "IMAX"] {
            chain.write(&format!("halls/{hall}.csv"), "Row,Seat\nA,1\nA,2\nA,3\n");
        }
        chain.write("prices.csv", &price_table(0));
        Self { chain, venue_count, hours, is_renamed: false, books: BTreeMap::new() }
    }

    fn slots(&self, week: i8) -> Vec<Slot> {
        let days = move || (week * 7 - 5)..=(week * 7 + 1);
        let times = move || days().flat_map(|day| self.hours.iter().map(move |hour| (day, hour * 60)));
        let halls = (0..self.venue_count).flat_map(|venue| halls(venue).map(|hall| (venue, hall)));
        halls.flat_map(|(venue, hall)| times().map(move |(day, minute)| (venue, hall, day, minute))).collect()
    }

    fn write(&self, file: &str, title: &str, slots: &[Slot], band: fn(Slot) -> &'static str) {
        let time = |minute: i16| format!("{:02}:{:02}", minute / 60, minute % 60);
        let rows = slots.iter().map(|&slot @ (venue, hall, day, minute)| {
            let name =
                if self.is_renamed && venue == JEJU { "Jeju Harbour".to_owned() } else { venue_id(venue) };
            let (start, end) = (time(minute), time(minute + 100));
            format!("{title},{name},Korea,{hall},2036-04-{day:02},{start},{end},{}\n", band(slot))
        });
        self.chain.write(file, &format!("{HEADINGS}{}", String::from_iter(rows)));
    }

    fn book(&mut self, slot @ (venue, hall, ..): Slot, opening: String, title: &str, prices: Vec<u64>) {
        let blocked = Vec::from_iter((venue == JEJU && hall == "Hall 1").then(|| "A2".to_owned()));
        self.books.insert(slot, Booked { opening, title: title.to_owned(), prices, blocked });
    }

    fn book_film(&mut self, slot @ (venue, hall, day, _): Slot, week: i8) {
        let adult = adult_price(venue, hall, band(slot)) + if day >= RISE_DAY { RISE } else { 0 };
        self.book(slot, opening(venue, week), "Paper Moons", vec![adult, adult - 3_000]);
    }

    fn run(&self, command: &str) -> String {
        self.chain.run("", command).unwrap_or_else(|output| panic!("{command} stopped:\n{output}"))
    }

    fn publish(&self, week: i8, slots: &[Slot]) -> String {
        self.write("week.csv", "Paper Moons", slots, band);
        let command = documented("Every week", if week == 1 { "--name w1" } else { "--name w2" });
        self.run(&command.replace("w2", &format!("w{week}")))
    }

    fn publish_week(&mut self, week: i8) {
        let slots = self.slots(week);
        let output = self.publish(week, &slots);
        assert!(output.contains(&format!("Openings: {} new, 0 changed", self.venue_count)), "{output}");
        slots.into_iter().for_each(|slot| self.book_film(slot, week));
    }

    fn publish_concert(&mut self) {
        let slots = Vec::from_iter((0..self.venue_count).map(|venue| (venue, "Hall 1", 8, 23 * 60)));
        self.write("concert.csv", "Northern Lights", &slots, |_| "");
        self.chain.write("concert-prices.csv", "Category,Price (KRW)\nStandard,33000\n");
        self.run(&documented("National onsales", "--national"));
        for slot in slots {
            self.book(slot, "national-lights".to_owned(), "Northern Lights", vec![33_000]);
        }
    }

    fn add_opera(&mut self) {
        let slot = (JEJU, "Hall 1", 15, 23 * 60);
        self.write("opera.csv", "Opera", &[slot], |_| "");
        self.chain.write("opera-prices.csv", "Category,Price (KRW)\nStandard,50000\n");
        self.run(&documented(CHANGES, "opera.csv"));
        self.book(slot, opening(JEJU, 2), "Opera", vec![50_000]);
    }

    /// The manager's gala costs what a weekday there will cost after the rise.
    async fn hold_gala(&mut self) {
        let slot = (SEOUL, "Hall 1", 15, 20 * 60);
        let won = |amount: u64| json!({"Standard": {"amount": amount, "currency": "KRW"}});
        let types = json!([{"name": "Adult"}, {"name": "Youth", "category_prices": won(17_000)}]);
        let gala =
            json!({"title": "Gala", "prices": {"category_prices": won(17_000), "ticket_types": types}});

        let changed =
            self.chain.api("seoul-w2").patch("/showings/seoul-hall-1-0415-2000", OPERATOR_KEY, gala).await;
        assert_eq!(changed.status, 200, "{changed:?}");
        self.chain.wait_for("seoul-w2", &changed.as_of()).await;
        self.book(slot, opening(SEOUL, 2), "Gala", vec![17_000, 17_000]);
    }

    /// Moves one showing of the second week by ten minutes, after the rise and with the raised table.
    fn correct_a_row(&mut self) {
        let (wrong, right) = ((SEOUL, "Hall 2", 15, 20 * 60), (SEOUL, "Hall 2", 15, 20 * 60 + 10));
        let slots = Vec::from_iter(self.slots(2).into_iter().map(|it| if it == wrong { right } else { it }));
        let output = self.publish(2, &slots);
        assert!(output.contains("Openings: 0 new, 1 changed"), "{output}");

        self.books.remove(&wrong);
        self.book_film(right, 2);
    }

    async fn read(&self, opening: &str, path: &str) -> Value {
        let response = self.chain.api(opening).query(path, OPERATOR_KEY).await;
        assert_eq!(response.status, 200, "{response:?}");
        response.body
    }

    /// Returns what the opening sells, by each showing's venue, hall and start.
    async fn on_sale(&self, opening: &str) -> BTreeMap<String, Booked> {
        let mut found = BTreeMap::new();
        for sales in self.read(opening, "/sales").await["showings"].as_array().unwrap() {
            let path = format!("/showings/{}", sales["showing"].as_str().unwrap());
            let showing = self.read(opening, &path).await;
            let prices = &showing["effective_prices"];
            let lists = [prices].into_iter().chain(prices["ticket_types"].as_array().into_iter().flatten());
            let prices =
                lists.filter_map(|it| it["category_prices"]["Standard"]["amount"].as_u64()).collect();

            let mut blocked = Vec::new();
            if sales["blocked"] != 0 {
                let map = self.read(opening, &format!("{path}/seats")).await;
                let seats = map["seats"].as_array().unwrap().iter().filter(|it| it["state"] == "blocked");
                blocked.extend(seats.map(|it| it["seat"].as_str().unwrap().to_owned()));
            }

            let [venue, hall, start, title] =
                ["venue", "hall", "starts_at", "title"].map(|it| showing[it].as_str().unwrap());
            let booked = Booked { opening: opening.to_owned(), title: title.to_owned(), prices, blocked };
            assert_eq!(found.insert(format!("{venue}/{hall}/{start}"), booked), None, "{showing}");
        }
        found
    }

    async fn assert_books(&self) {
        let mut on_sale = BTreeMap::new();
        for opening in BTreeSet::from_iter(self.books.values().map(|it| &it.opening)) {
            on_sale.append(&mut self.on_sale(opening).await);
        }

        for (&(venue, hall, day, minute), booked) in &self.books {
            let local = jiff::civil::datetime(2036, 4, day, 0, 0, 0, 0) + jiff::Span::new().minutes(minute);
            let key =
                format!("{}/{hall}/{}", venue_id(venue), local.in_tz("Asia/Seoul").unwrap().timestamp());
            assert_eq!(on_sale.remove(&key).as_ref(), Some(booked), "{key}");
        }
        assert_eq!(on_sale, BTreeMap::new(), "these showings are not in the books");
    }

    async fn play(mut self) {
        self.publish_week(1);
        let broken = json!([{"plan": "jeju-hall-1", "seats": ["A2"], "reason": "broken"}]);
        self.chain.state("jeju-w1", json!({"out_of_service": broken})).await;
        self.publish_concert();
        self.publish_week(2);

        self.add_opera();
        self.hold_gala().await;
        self.chain.state("jeju-w2", json!({"names": [{"venue": "Jeju", "name": "Jeju Harbour"}]})).await;
        self.is_renamed = true;

        self.chain.write("prices.csv", &price_table(RISE));
        self.run(&documented(CHANGES, "schedule reprice"));
        self.correct_a_row();
        self.publish_week(3);
        self.publish_week(4);
        self.assert_books().await;
    }
}

#[tokio::test(flavor = "multi_thread", worker_threads = 2)]
async fn a_month_at_six_venues_has_no_wrong_price_or_seat() {
    let _permit = machine::light_permit().await;
    Month::start(6, &[9, 20]).await.play().await;
}

#[tokio::test(flavor = "multi_thread", worker_threads = 2)]
#[ignore = "trial: publishes and checks 80,000 showings"]
async fn a_month_at_190_venues_has_no_wrong_price_or_seat() {
    let _permit = machine::heavy_permit().await;
    Month::start(190, &[9, 12, 15, 18, 20]).await.play().await;
}
