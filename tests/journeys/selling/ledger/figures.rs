//! Each figure as every source has it.

use std::collections::BTreeMap;
use std::fmt::Debug;

use serde_json::{Value, json};
use usher_events::ids::Ticket;

use super::TABLES;
use super::history::History;

pub(super) struct Sources {
    pub(super) sales: Value,
    pub(super) report: Value,
    pub(super) bookings: Value,
    pub(super) holds: Value,
    pub(super) refunds: Value,
    pub(super) audit: Value,
    /// The rows of each of [`TABLES`].
    pub(super) exports: Vec<Vec<Value>>,
    pub(super) sql: Option<Vec<Vec<Value>>>,
    pub(super) webhooks: Vec<(String, Value)>,
}

fn list(value: &Value) -> impl Iterator<Item = &Value> + Clone {
    value.as_array().into_iter().flatten()
}

fn number(value: &Value) -> u64 {
    value.as_u64().unwrap_or(0)
}

fn sum<'a>(rows: impl IntoIterator<Item = &'a Value>, pointer: &str) -> u64 {
    rows.into_iter().filter_map(|row| row.pointer(pointer)).map(number).sum()
}

fn is_house(row: &Value) -> bool {
    row["ticket"] == Ticket::HOUSE.to_string()
}

/// Sums by key, without zeros.
fn sums(pairs: impl Iterator<Item = (String, u64)>) -> BTreeMap<String, u64> {
    let mut sums = BTreeMap::new();
    pairs.filter(|(_, count)| *count > 0).for_each(|(key, count)| *sums.entry(key).or_default() += count);
    sums
}

#[derive(Default)]
struct Disagreements(Vec<String>);

impl Disagreements {
    fn compare<T: PartialEq + Debug>(&mut self, figure: &str, sources: &[(&str, T)]) {
        for (source, value) in sources.iter().filter(|(_, value)| *value != sources[0].1) {
            self.0.push(format!(
                "{figure}: {} has {:?}, but {source} has {value:?}",
                sources[0].0, sources[0].1
            ));
        }
    }
}

impl Sources {
    pub(super) fn disagreements(&self, history: &History) -> Vec<String> {
        let mut found = Disagreements::default();
        found.compare("verdict", &[("the aggregate", &json!(true)), ("audit", &self.audit["held"])]);
        found.compare(
            "showings",
            &[("/sales", &self.sales["showings"]), ("/report", &self.report["showings"])],
        );
        self.seats(&mut found);
        self.totals(&mut found);
        self.refunds(history, &mut found);
        self.tables(&mut found);
        found.0
    }

    fn told(&self, kinds: &[&str]) -> impl Iterator<Item = &Value> {
        self.webhooks.iter().filter(|(kind, _)| kinds.contains(&kind.as_str())).map(|(_, data)| data)
    }

    /// The bookings, as a shop knows them from webhooks.
    fn told_bookings(&self) -> Vec<Value> {
        let mut bookings = BTreeMap::new();
        for data in self.told(&["booking.confirmed", "booking.moved", "booking.cancelled"]) {
            let seats = data.get("remaining").unwrap_or(&data["seats"]);
            let places: Vec<_> = list(&data["places"])
                .filter(|place| list(seats).any(|seat| *seat == place["seat"]))
                .collect();
            bookings.insert(
                data["booking"].to_string(),
                json!({"showing": data["showing"], "ticket": data["ticket"], "places": places}),
            );
        }
        bookings.into_values().collect()
    }

    /// By showing and category.
    fn seats(&self, found: &mut Disagreements) {
        let key =
            |showing: &Value, category: &Value| format!("{} {}", showing["showing"], category["category"]);
        let live =
            |of: &dyn Fn(&Value) -> u64| {
                let showings = list(&self.sales["showings"]);
                sums(showings.flat_map(|showing| {
                    list(&showing["categories"]).map(move |it| (key(showing, it), of(it)))
                }))
            };
        let exported =
            |column: &str| sums(self.exports[0].iter().map(|row| (key(row, row), number(&row[column]))));
        let booked = |bookings: &[Value], of: fn(&Value) -> u64| {
            let sold = bookings.iter().filter(|booking| !is_house(booking));
            sums(sold.flat_map(|booking| {
                list(&booking["places"]).map(move |place| (key(booking, place), of(place)))
            }))
        };
        let (listed, told) = (self.bookings["bookings"].as_array().unwrap(), self.told_bookings());
        let price = |place: &Value| number(&place["price"]["amount"]);
        found.compare(
            "sold",
            &[
                ("/sales", live(&|it| number(&it["sold"]))),
                ("export", exported("sold")),
                ("/bookings", booked(listed, |_| 1)),
                ("webhooks", booked(&told, |_| 1)),
            ],
        );
        found.compare(
            "revenue",
            &[
                ("/sales", live(&|it| sum(list(&it["revenue"]), "/amount"))),
                ("export", exported("revenue")),
                ("/bookings", booked(listed, price)),
                ("webhooks", booked(&told, price)),
            ],
        );
        let not_blocked =
            |it: &Value| ["free", "kept", "held", "booked"].map(|state| number(&it[state])).iter().sum();
        found.compare("seats", &[("/sales", live(&not_blocked)), ("export", exported("seats"))]);
    }

    fn totals(&self, found: &mut Disagreements) {
        let (total, evening) = (&self.sales["total"], &self.exports[3][0]);
        found.compare(
            "all sold",
            &[("/sales", &total["sold"]), ("audit", &self.audit["sold"]), ("export", &evening["sold"])],
        );
        found.compare(
            "buyers",
            &[
                ("/report", &self.report["funnel"]["booked"]),
                ("audit", &self.audit["buyers"]),
                ("export", &evening["buyers"]),
            ],
        );
        let count = |rows: Vec<&Value>, field: &str| {
            rows.iter().map(|row| list(&row[field]).count() as u64).sum::<u64>()
        };
        let held = list(&self.holds["holds"]).filter(|hold| hold["state"] == "live");
        found.compare(
            "held",
            &[("/sales", number(&total["held"])), ("/holds", count(held.clone().collect(), "seats"))],
        );
        let for_sale = number(&total["free"])
            + number(&total["sold"])
            + count(held.filter(|hold| !is_house(hold)).collect(), "seats");
        found.compare("for sale", &[("/sales", for_sale), ("audit", number(&self.audit["seats"]))]);
        for (column, kind, field) in
            [("/booked", "booking.confirmed", "seats"), ("/cancelled", "booking.cancelled", "freed")]
        {
            let minutes = sum(list(&self.report["sell_through"]), column);
            found.compare(
                column,
                &[("/report", minutes), ("webhooks", count(self.told(&[kind]).collect(), field))],
            );
        }
        let outcomes = |rows: Vec<&Value>, field: &str| {
            sums(rows.iter().map(|row| (row[field].as_str().unwrap().replace("_late", ""), 1)))
        };
        found.compare(
            "holds",
            &[
                ("/holds", outcomes(list(&self.holds["holds"]).collect(), "state")),
                ("export", outcomes(self.exports[1].iter().collect(), "outcome")),
            ],
        );
        let is_in = |booking: &Value, seat: &Value| {
            list(&booking["check_ins"])
                .any(|it| list(&it["seats"]).count() == 0 || list(&it["seats"]).any(|own| own == seat))
        };
        let guests = list(&self.bookings["bookings"])
            .map(|it| list(&it["seats"]).filter(|seat| is_in(it, seat)).count() as u64);
        found.compare("guests", &[("/sales", number(&total["guests_in"])), ("/bookings", guests.sum())]);
        let was_paid = |booking: &&Value| booking["payment_reference"].as_str().unwrap().starts_with("paid");
        let paid = list(&self.bookings["bookings"]).filter(was_paid);
        let kept = sum(paid.clone().filter(|it| !is_house(it)), "/amount/amount");
        found.compare("kept", &[("/bookings", kept), ("audit", sum([&self.audit], "/kept/amounts/KRW"))]);
        found.compare(
            "house",
            &[
                ("/sales", sum(list(&total["house_value"]), "/amount")),
                ("/bookings", sum(paid.filter(|it| is_house(it)), "/amount/amount")),
                ("audit", sum([&self.audit], "/house/amounts/KRW")),
            ],
        );
    }

    fn refunds(&self, history: &History, found: &mut Disagreements) {
        let all = || list(&self.refunds["refunds"]);
        let by_id = |rows: Vec<&Value>| -> BTreeMap<String, Value> {
            let owed = rows.into_iter().filter(|row| !row["refund"].is_null());
            owed.map(|row| (row["refund"].to_string(), row["amount"].clone())).collect()
        };
        let told = by_id(self.told(&["refund.due", "booking.cancelled"]).collect());
        found.compare("refunds", &[("/refunds", by_id(all().collect())), ("webhooks", told)]);
        let unbooked = by_id(all().filter(|refund| refund["reason"] != "cancelled").collect());
        found.compare(
            "unbooked",
            &[("/refunds", unbooked), ("409", by_id(history.problems.iter().collect()))],
        );
        for (state, figure) in [("due", "back"), ("paid", "refunded")] {
            let (listed, audit) = (all().filter(|refund| refund["state"] == state), &self.audit[figure]);
            let counts = [
                listed.clone().count() as u64,
                number(&self.report["refunds"][state]),
                number(&audit["count"]),
            ];
            found.compare(state, &[("/refunds", counts[0]), ("/report", counts[1]), ("audit", counts[2])]);
            found.compare(
                figure,
                &[("/refunds", sum(listed, "/amount/amount")), ("audit", sum([audit], "/amounts/KRW"))],
            );
        }
        // Each payment is booked or refunded, to the last won. A refund without an amount is the whole payment.
        let reference = |row: &Value| row["payment_reference"].as_str().unwrap().to_owned();
        let whole = |refund: &Value| history.taken.get(&reference(refund)).copied().unwrap_or(1);
        let refunded =
            all().map(|it| (reference(it), it["amount"]["amount"].as_u64().unwrap_or_else(|| whole(it))));
        let booked =
            list(&self.bookings["bookings"]).map(|it| (reference(it), number(&it["amount"]["amount"])));
        let accounted = sums(booked.filter(|(reference, _)| reference.starts_with("paid")).chain(refunded));
        found.compare(
            "payments",
            &[("the shop", sums(history.taken.clone().into_iter())), ("the lists", accounted)],
        );
        found.compare(
            "refunds of nothing",
            &[("the rule", 0), ("/refunds", all().filter(|it| it["amount"]["amount"] == 0).count())],
        );
    }

    /// Times are left out, because SQL and JSON write them differently.
    fn tables(&self, found: &mut Disagreements) {
        let columns: [&[&str]; 9] = [
            &["showing", "category", "currency", "seats", "sold", "revenue"],
            &["hold", "showing", "ticket", "outcome", "booked", "cancelled", "refund"],
            &["showing", "category", "booked", "cancelled", "sold", "seats"],
            &["came", "called", "buyers", "seats", "sold"],
            &["ticket", "stage"],
            &["booking", "ticket", "seats", "cancelled", "currency", "amount", "checked_in", "no_shows"],
            &["refund", "booking", "hold", "reason", "currency", "amount"],
            &["check_in", "booking", "door", "guests"],
            &["showing", "cancelled", "total_seats", "sold", "house_booked", "checked_in", "no_shows"],
        ];
        for (((name, columns), exported), sql) in
            TABLES.iter().zip(columns).zip(&self.exports).zip(self.sql.iter().flatten())
        {
            let rows = |rows: &[Value]| {
                sums(
                    rows.iter()
                        .map(|row| (columns.iter().map(|column| format!("{} ", row[*column])).collect(), 1)),
                )
            };
            found.compare(name, &[("export", rows(exported)), ("SQL", rows(sql))]);
        }
    }
}
