//! Compares each sales figure across all the sources that report it.

use std::collections::BTreeMap;
use std::fmt::Debug;

use serde_json::{Value, json};
use usher_events::ids::Ticket;

use super::ANALYTICS_TABLES;
use super::history::RandomSale;

pub(super) struct FigureSources {
    pub(super) sales: Value,
    pub(super) report: Value,
    pub(super) bookings: Value,
    pub(super) holds: Value,
    pub(super) refunds: Value,
    pub(super) audit: Value,
    /// The exported rows of each of [`ANALYTICS_TABLES`].
    pub(super) exports: Vec<Vec<Value>>,
    pub(super) sql: Option<Vec<Vec<Value>>>,
    pub(super) webhooks: Vec<(String, Value)>,
}

fn json_items(value: &Value) -> impl Iterator<Item = &Value> + Clone {
    value.as_array().into_iter().flatten()
}

fn u64_or_zero(value: &Value) -> u64 {
    value.as_u64().unwrap_or(0)
}

fn sum_field<'a>(rows: impl IntoIterator<Item = &'a Value>, pointer: &str) -> u64 {
    rows.into_iter().filter_map(|row| row.pointer(pointer)).map(u64_or_zero).sum()
}

/// Returns the price of the `sold` seats in the API's `figures`: all booked seats, paid or not, except the house's.
pub(super) fn value_of_sold_seats(figures: &Value) -> u64 {
    let sum = |amounts: &Value| sum_field(json_items(amounts), "/amount");
    let part = |name: &str| sum(&figures["takings"][name]["amount"]);
    part("revenue") + part("never_collected") - sum(&figures["house_value"])
}

fn belongs_to_house(row: &Value) -> bool {
    row["ticket"] == Ticket::HOUSE.to_string()
}

/// Sums counts by key, omitting zeros.
fn sum_by_key(pairs: impl Iterator<Item = (String, u64)>) -> BTreeMap<String, u64> {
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

impl FigureSources {
    pub(super) fn disagreements(&self, history: &RandomSale) -> Vec<String> {
        let mut found = Disagreements::default();
        found.compare("verdict", &[("the aggregate", &json!(true)), ("audit", &self.audit["held"])]);
        found.compare(
            "showings",
            &[("/sales", &self.sales["showings"]), ("/report", &self.report["showings"])],
        );
        self.compare_seats(&mut found);
        self.compare_capacity(&mut found);
        self.compare_totals(&mut found);
        self.compare_channels(&mut found);
        self.compare_ticket_totals(&mut found);
        self.compare_refunds(history, &mut found);
        self.compare_tables(&mut found);
        found.0
    }

    pub(super) fn export(&self, table: &str) -> &[Value] {
        &self.exports[ANALYTICS_TABLES.iter().position(|name| *name == table).unwrap()]
    }

    fn webhook_data(&self, kinds: &[&str]) -> impl Iterator<Item = &Value> {
        self.webhooks.iter().filter(|(kind, _)| kinds.contains(&kind.as_str())).map(|(_, data)| data)
    }

    /// Reconstructs the bookings from webhooks, as a shop would.
    fn bookings_from_webhooks(&self) -> Vec<Value> {
        let mut bookings = BTreeMap::new();
        for data in self.webhook_data(&["booking.confirmed", "booking.moved", "booking.cancelled"]) {
            let seats = data.get("remaining").unwrap_or(&data["seats"]);
            let places: Vec<_> = json_items(&data["places"])
                .filter(|place| json_items(seats).any(|seat| *seat == place["seat"]))
                .collect();
            bookings.insert(
                data["booking"].to_string(),
                json!({"showing": data["showing"], "ticket": data["ticket"], "channel": data["channel"], "places": places}),
            );
        }
        bookings.into_values().collect()
    }

    /// Compares seats and revenue by showing and category.
    fn compare_seats(&self, found: &mut Disagreements) {
        let key =
            |showing: &Value, category: &Value| format!("{} {}", showing["showing"], category["category"]);
        let live = |extract: &dyn Fn(&Value) -> u64| {
            let showings = json_items(&self.sales["showings"]);
            sum_by_key(showings.flat_map(|showing| {
                json_items(&showing["categories"]).map(move |it| (key(showing, it), extract(it)))
            }))
        };
        let exported = |extract: fn(&Value) -> u64| {
            let seats = self.export("booked_seats_v3").iter();
            let sold = seats.filter(|seat| seat["cancelled_at"].is_null() && seat["sold_by"] != "staff");
            sum_by_key(sold.map(|seat| (key(seat, seat), extract(seat))))
        };
        let booked = |bookings: &[Value], extract: fn(&Value) -> u64| {
            let sold = bookings.iter().filter(|booking| !belongs_to_house(booking));
            sum_by_key(sold.flat_map(|booking| {
                json_items(&booking["places"]).map(move |place| (key(booking, place), extract(place)))
            }))
        };
        let (listed, from_webhooks) =
            (self.bookings["bookings"].as_array().unwrap(), self.bookings_from_webhooks());
        let price = |place: &Value| u64_or_zero(&place["price"]["amount"]);
        found.compare(
            "sold",
            &[
                ("/sales", live(&|it| u64_or_zero(&it["sold"]))),
                ("export", exported(|_| 1)),
                ("/bookings", booked(listed, |_| 1)),
                ("webhooks", booked(&from_webhooks, |_| 1)),
            ],
        );
        found.compare(
            "revenue",
            &[
                ("/sales", live(&value_of_sold_seats)),
                ("export", exported(|seat| u64_or_zero(&seat["paid"]))),
                ("/bookings", booked(listed, price)),
                ("webhooks", booked(&from_webhooks, price)),
            ],
        );
    }

    /// Compares the seats of each showing that are not blocked. The API counts withheld seats as blocked.
    fn compare_capacity(&self, found: &mut Disagreements) {
        let live = json_items(&self.sales["showings"]).flat_map(|showing| {
            let states = ["/free", "/kept", "/held", "/booked"];
            states.map(|state| {
                (showing["showing"].to_string(), sum_field(json_items(&showing["categories"]), state))
            })
        });
        let exported = self.export("showings_v2").iter().map(|row| {
            let capacity = u64_or_zero(&row["capacity"]);
            // The API still lists the free seats that a showing gave up when its sale ended.
            let seats = if row["sale_ended"] == true && row["cancelled"] == false {
                capacity + u64_or_zero(&row["free"])
            } else {
                capacity.saturating_sub(u64_or_zero(&row["withheld"]))
            };
            (row["showing"].to_string(), seats)
        });
        found.compare("seats", &[("/sales", sum_by_key(live)), ("export", sum_by_key(exported))]);
    }

    fn compare_totals(&self, found: &mut Disagreements) {
        let total = &self.sales["total"];
        let exported_sold = json!(sum_field(self.export("showings_v2"), "/sold"));
        found.compare(
            "all sold",
            &[("/sales", &total["sold"]), ("audit", &self.audit["sold"]), ("export", &exported_sold)],
        );
        found.compare(
            "buyers",
            &[
                ("/report", &self.report["funnel"]["booked"]),
                ("audit", &self.audit["buyers"]),
                ("export", &self.export("funnel_v1")[0]["booked"]),
            ],
        );
        let count = |rows: Vec<&Value>, field: &str| {
            rows.iter().map(|row| json_items(&row[field]).count() as u64).sum::<u64>()
        };
        let held = json_items(&self.holds["holds"]).filter(|hold| hold["state"] == "live");
        found.compare(
            "held",
            &[("/sales", u64_or_zero(&total["held"])), ("/holds", count(held.clone().collect(), "seats"))],
        );
        let for_sale = u64_or_zero(&total["free"])
            + u64_or_zero(&total["sold"])
            + count(held.filter(|hold| !belongs_to_house(hold)).collect(), "seats");
        found.compare("for sale", &[("/sales", for_sale), ("audit", u64_or_zero(&self.audit["seats"]))]);
        for (column, kind, field) in
            [("/booked", "booking.confirmed", "seats"), ("/cancelled", "booking.cancelled", "freed")]
        {
            let minutes = sum_field(json_items(&self.report["sell_through"]), column);
            found.compare(
                column,
                &[("/report", minutes), ("webhooks", count(self.webhook_data(&[kind]).collect(), field))],
            );
        }
        let outcomes = |rows: Vec<&Value>, field: &str| {
            sum_by_key(rows.iter().map(|row| (row[field].as_str().unwrap().replace("_late", ""), 1)))
        };
        found.compare(
            "holds",
            &[
                ("/holds", outcomes(json_items(&self.holds["holds"]).collect(), "state")),
                ("export", outcomes(self.export("holds_v2").iter().collect(), "outcome")),
            ],
        );
        let is_in = |booking: &Value, seat: &Value| {
            json_items(&booking["check_ins"]).any(|it| {
                json_items(&it["seats"]).count() == 0 || json_items(&it["seats"]).any(|own| own == seat)
            })
        };
        let guests = json_items(&self.bookings["bookings"])
            .map(|it| json_items(&it["seats"]).filter(|seat| is_in(it, seat)).count() as u64);
        found.compare("guests", &[("/sales", u64_or_zero(&total["guests_in"])), ("/bookings", guests.sum())]);
        let paid = json_items(&self.bookings["bookings"]).filter(was_paid);
        let kept = sum_field(paid.clone().filter(|it| !belongs_to_house(it)), "/amount/amount");
        found.compare(
            "kept",
            &[("/bookings", kept), ("audit", sum_field([&self.audit], "/kept/amounts/KRW"))],
        );
        found.compare(
            "house",
            &[
                ("/sales", sum_field(json_items(&total["house_value"]), "/amount")),
                ("/bookings", sum_field(paid.filter(|it| belongs_to_house(it)), "/amount/amount")),
                ("audit", sum_field([&self.audit], "/house/amounts/KRW")),
            ],
        );
    }

    /// Compares the revenue of each sales channel.
    fn compare_channels(&self, found: &mut Disagreements) {
        fn by_channel<'a>(
            rows: impl Iterator<Item = &'a Value>,
            amount: impl Fn(&Value) -> u64,
        ) -> BTreeMap<String, u64> {
            sum_by_key(rows.filter_map(|row| Some((row["channel"].as_str()?.to_owned(), amount(row)))))
        }
        let of_places = |row: &Value| sum_field(json_items(&row["places"]), "/price/amount");
        let exported = |channel: &Value| {
            sum_field(
                self.export("bookings_v1").iter().filter(|it| it["ticket"] == channel["ticket"]),
                "/amount",
            )
        };
        let audited = self.audit["channels"].as_object().into_iter().flatten();
        found.compare(
            "channels",
            &[
                ("/bookings", by_channel(json_items(&self.bookings["bookings"]), of_places)),
                (
                    "/report",
                    by_channel(json_items(&self.report["channels"]), |it| {
                        sum_field(json_items(&it["revenue"]), "/amount")
                    }),
                ),
                ("webhooks", by_channel(self.bookings_from_webhooks().iter(), of_places)),
                ("export", by_channel(self.export("channels_v1").iter(), exported)),
                (
                    "audit",
                    sum_by_key(
                        audited.map(|(name, paid)| (name.clone(), u64_or_zero(&paid["amounts"]["KRW"]))),
                    ),
                ),
            ],
        );
    }

    /// Compares the report's totals by showing, film, day and ticket type with the list of bookings.
    fn compare_ticket_totals(&self, found: &mut Disagreements) {
        /// Takes a booking and one of its seats, and returns whether the seat counts towards a subtotal.
        type SeatFilter = fn(&Value, &Value) -> bool;
        let parts: [(&str, SeatFilter); 3] = [
            ("", |_, _| true),
            ("/box_office", |booking, _| belongs_to_house(booking) || booking["channel"].is_string()),
            ("/unpaid", |booking, place| {
                booking["due"].is_object() && u64_or_zero(&place["price"]["amount"]) > 0
            }),
        ];
        let rows = |name: &str| json_items(&self.report[name]);
        for (part, is_in_part) in parts {
            for (field, is_amount) in [("tickets", false), ("amount/0/amount", true)] {
                let pointer = format!("{part}/{field}");
                let mut listed = Vec::new();
                for booking in json_items(&self.bookings["bookings"]) {
                    for place in json_items(&booking["places"]).filter(|place| is_in_part(booking, place)) {
                        let value = if is_amount { u64_or_zero(&place["price"]["amount"]) } else { 1 };
                        listed.push((format!("{} {}", booking["showing"], place["ticket_type"]), value));
                    }
                }
                let mut reported = Vec::new();
                for showing in rows("showings") {
                    for row in json_items(&showing["ticket_types"]) {
                        let key = format!("{} {}", showing["showing"], row["ticket_type"]);
                        reported.push((key, sum_field([row], &pointer)));
                    }
                }
                found.compare(
                    &pointer,
                    &[
                        ("/bookings", listed.iter().map(|(_, value)| value).sum::<u64>()),
                        ("films", sum_field(rows("films"), &pointer)),
                        ("days", sum_field(rows("days"), &pointer)),
                        ("ticket types", sum_field(rows("ticket_types"), &pointer)),
                    ],
                );
                found.compare(
                    &pointer,
                    &[
                        ("/bookings", sum_by_key(listed.into_iter())),
                        ("/report", sum_by_key(reported.into_iter())),
                    ],
                );
            }
        }
    }

    fn compare_refunds(&self, history: &RandomSale, found: &mut Disagreements) {
        let all = || json_items(&self.refunds["refunds"]);
        let by_id = |rows: Vec<&Value>| -> BTreeMap<String, Value> {
            let owed = rows.into_iter().filter(|row| !row["refund"].is_null());
            owed.map(|row| (row["refund"].to_string(), json!([row["amount"], row["cause"]]))).collect()
        };
        let from_webhooks = by_id(self.webhook_data(&["refund.due", "booking.cancelled"]).collect());
        found.compare("refunds", &[("/refunds", by_id(all().collect())), ("webhooks", from_webhooks)]);
        let unbooked = by_id(all().filter(|refund| refund["reason"] != "cancelled").collect());
        found.compare(
            "unbooked",
            &[("/refunds", unbooked), ("409", by_id(history.refund_problems.iter().collect()))],
        );
        let causes = |rows: Vec<&Value>, field: &str| {
            sum_by_key(rows.iter().map(|row| (format!("{} {}", row["refund"], row[field]), 1)))
        };
        found.compare(
            "causes",
            &[
                ("/refunds", causes(all().collect(), "cause")),
                ("export", causes(self.export("refunds_v1").iter().collect(), "reason")),
            ],
        );
        for (state, figure) in [("due", "back"), ("paid", "refunded")] {
            let (listed, audit) = (all().filter(|refund| refund["state"] == state), &self.audit[figure]);
            let counts = [
                listed.clone().count() as u64,
                u64_or_zero(&self.report["refunds"][state]),
                u64_or_zero(&audit["count"]),
            ];
            found.compare(state, &[("/refunds", counts[0]), ("/report", counts[1]), ("audit", counts[2])]);
            found.compare(
                figure,
                &[
                    ("/refunds", sum_field(listed, "/amount/amount")),
                    ("audit", sum_field([audit], "/amounts/KRW")),
                ],
            );
        }
        // Every payment must be fully accounted for as booked or refunded. A refund without an amount is the
        // whole payment.
        let reference = |row: &Value| row["payment_reference"].as_str().unwrap().to_owned();
        let whole = |refund: &Value| history.payments_taken.get(&reference(refund)).copied().unwrap_or(1);
        let refunded =
            all().map(|it| (reference(it), it["amount"]["amount"].as_u64().unwrap_or_else(|| whole(it))));
        let booked = json_items(&self.bookings["bookings"])
            .filter(was_paid)
            .map(|it| (reference(it), u64_or_zero(&it["amount"]["amount"])));
        let accounted = sum_by_key(booked.chain(refunded));
        found.compare(
            "payments",
            &[("the shop", sum_by_key(history.payments_taken.clone().into_iter())), ("the lists", accounted)],
        );
        found.compare(
            "refunds of nothing",
            &[("the rule", 0), ("/refunds", all().filter(|it| it["amount"]["amount"] == 0).count())],
        );
    }

    /// Compares exports with SQL views. Times are left out, because SQL and JSON format them differently.
    fn compare_tables(&self, found: &mut Disagreements) {
        let columns: [&[&str]; ANALYTICS_TABLES.len()] = [
            &["hold", "showing", "ticket", "outcome", "booked", "cancelled", "refund"],
            &["showing", "booked", "cancelled", "sold", "for_sale"],
            &["joined", "admitted", "booked"],
            &["ticket", "stage"],
            &["booking", "ticket", "seats", "cancelled", "currency", "amount", "checked_in", "no_shows"],
            &["refund", "booking", "hold", "reason", "currency", "amount"],
            &["check_in", "booking", "door", "guests"],
            &["channel", "ticket"],
            &[
                "showing",
                "business_day",
                "hall",
                "cancelled",
                "capacity",
                "total_seats",
                "sold",
                "house_booked",
                "checked_in",
                "no_shows",
            ],
            &[
                "booking",
                "seat",
                "business_day",
                "hall",
                "category",
                "ticket_type",
                "sold_by",
                "channel",
                "currency",
                "paid",
                "paid_online",
                "collected",
                "collected_day",
                "due",
                "refunded",
            ],
        ];
        for (((name, columns), exported), sql) in
            ANALYTICS_TABLES.iter().zip(columns).zip(&self.exports).zip(self.sql.iter().flatten())
        {
            let rows = |rows: &[Value]| {
                sum_by_key(
                    rows.iter()
                        .map(|row| (columns.iter().map(|column| format!("{} ", row[*column])).collect(), 1)),
                )
            };
            found.compare(name, &[("export", rows(exported)), ("SQL", rows(sql))]);
        }
    }
}

/// Whether a listed booking was paid for, when it was confirmed or at the venue.
fn was_paid(booking: &&Value) -> bool {
    booking["payment_reference"].as_str().unwrap().starts_with("paid") || booking.get("paid_at").is_some()
}
