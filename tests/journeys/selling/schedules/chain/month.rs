//! Plays a month at three venues with the commands of "Running a chain", as printed.

use serde_json::json;
use usher_testing::OPERATOR_KEY;

use super::{Chain, Row, documented, schedule, table};
use crate::support::machine;

const VENUES: [&str; 3] = ["Seoul", "Busan", "Jeju"];
const CHANGES: &str = "Changing a published week";

/// A showing as staff meant it.
struct Intended {
    opening: String,
    row: Row,
    price: u64,
    blocked: Vec<&'static str>,
}

struct Month {
    chain: Chain,
    showings: Vec<Intended>,
}

fn opening(venue: &str, week: i8) -> String {
    format!("{}-w{week}", venue.to_lowercase())
}

/// A film on every other day of the week, and a morning showing in `band` on the first.
fn week_in(venue: &'static str, hall: &'static str, week: i8, band: &'static str) -> Vec<Row> {
    let film = |day| Row { venue, hall, day: (week - 1) * 7 + day, hour: 14, band: "" };
    vec![Row { hour: 9, band, ..film(1) }, film(1), film(3), film(5), film(7)]
}

fn main_hall(venue: &'static str, week: i8) -> Vec<Row> {
    week_in(venue, "Hall 1", week, "Morning")
}

fn imax(week: i8) -> Vec<Row> {
    week_in("Seoul", "IMAX", week, "IMAX Morning")
}

/// Busan raises its prices in the second week.
fn standard(venue: &str, week: i8) -> u64 {
    if venue == "Busan" && week >= 2 { 15_000 } else { 14_000 }
}

impl Month {
    fn intend(&mut self, opening: &str, rows: &[Row], standard: u64) {
        for &row in rows {
            let price = match row.band {
                "Morning" => 9_000,
                "IMAX Morning" => 17_000,
                _ => standard,
            };
            // Jeju's A2 breaks in the first week, and is never repaired.
            let blocked = Vec::from_iter((row.venue == "Jeju").then_some("A2"));
            self.showings.retain(|it| it.row != row);
            self.showings.push(Intended { opening: opening.to_owned(), row, price, blocked });
        }
    }

    fn intended(&mut self, row: Row) -> &mut Intended {
        self.showings.iter_mut().find(|it| it.row == row).unwrap()
    }

    async fn publish_week(&mut self, venue: &'static str, week: i8) {
        let id = opening(venue, week);
        let command = match week {
            1 => documented("Every week", "--region"),
            _ => format!("LAST_WEEK={}\n{}", opening(venue, week - 1), documented("Every week", "--from")),
        };
        let main = main_hall(venue, week);
        let premium = if venue == "Seoul" && week > 1 { imax(week) } else { Vec::new() };

        let price = standard(venue, week - 1);
        self.chain.write("prices.csv", &table(price));
        self.chain.publish(&id, &[&main[..], &premium].concat(), &command).await.unwrap();
        self.intend(&id, &main, price);
        self.intend(&id, &premium, 20_000);
    }

    /// Runs the manual's command that imports `name.csv` with the table `prices`.
    fn amend(&mut self, opening: &str, name: &str, rows: &[Row], prices: &str, price: u64) {
        let command = documented(CHANGES, &format!("amend {name}.csv"));
        self.chain.write(&format!("{name}.csv"), &schedule(rows));
        self.chain.write(prices, &table(price));
        self.chain.run(opening, &command).unwrap();
        self.intend(opening, rows, price);
    }

    async fn play_first_week(&mut self) {
        self.chain.write("imax-seats.csv", "Row,Seat\nA,1\nA,2\n");
        self.amend("seoul-w1", "imax", &imax(1), "imax-prices.csv", 20_000);

        let jeju = main_hall("Jeju", 1);
        self.chain.hold("jeju-w1", jeju[4], "A2").await;
        self.chain.break_seat("jeju-w1", "A2").await;
        self.intended(jeju[4]).blocked.clear();

        let groups = &main_hall("Busan", 1)[1..3];
        self.chain.block("busan-w1", groups, "A1", "school").await;
        groups.iter().for_each(|row| self.intended(*row).blocked.push("A1"));

        let concerts = VENUES.map(|venue| Row { venue, hall: "Hall 1", day: 6, hour: 20, band: "" });
        self.chain.write("prices.csv", "Category,Price (KRW)\nStandard,33000\n");
        let command = documented("National onsales", "--halls-from");
        self.chain.publish("national-lights", &concerts, &command).await.unwrap();
        self.intend("national-lights", &concerts, 33_000);
    }

    fn play_second_week(&mut self) {
        self.chain.write("prices.csv", &table(15_000));
        self.chain.run("busan-w2", &documented(CHANGES, "schedule reprice")).unwrap();
        self.intend("busan-w2", &main_hall("Busan", 2), 15_000);

        let last_night = Row { venue: "Jeju", hall: "Hall 1", day: 14, hour: 20, band: "" };
        self.amend("jeju-w2", "opera", &[last_night], "opera-prices.csv", 40_000);
    }
}

#[tokio::test(flavor = "multi_thread", worker_threads = 2)]
async fn a_month_with_the_manuals_commands_has_no_wrong_price_and_no_wrong_block() {
    let _permit = machine::light_permit().await;
    let mut month = Month { chain: Chain::start().await, showings: Vec::new() };
    for week in 1..=4 {
        for venue in VENUES {
            month.publish_week(venue, week).await;
        }
        match week {
            1 => month.play_first_week().await,
            2 => month.play_second_week(),
            _ => {}
        }
    }

    let Month { chain, showings } = month;
    assert_eq!(showings.len(), 84);
    for Intended { opening, row, price, blocked } in showings {
        let actual = json!([chain.price(&opening, row).await, chain.blocked(&opening, row).await]);
        assert_eq!(actual, json!([price, blocked]), "{opening}: {row:?}");
    }
}

#[tokio::test(flavor = "multi_thread", worker_threads = 2)]
async fn a_published_week_stops_selling_a_showing_at_its_start_and_keeps_turns_while_sold_out() {
    let _permit = machine::light_permit().await;
    let chain = Chain::with_first_week().await;

    let policy = chain.api("jeju-w1").query("/policy", OPERATOR_KEY).await.body["policy"].take();
    assert_eq!(
        json!(
            ["sold_until_s", "only_while_seats_last", "payment", "max_per_source"].map(|rule| &policy[rule])
        ),
        json!([0, true, "none", 10]),
        "{policy}"
    );
}
