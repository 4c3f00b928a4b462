//! Compares how much was paid online, collected at the venue and left unpaid, according to each data source.

use std::collections::BTreeMap;

use serde_json::Value;

use super::figures::FigureSources;

/// Sums the amounts that `pointer` finds for each of the three parts in `rows`.
fn parts<'a>(rows: impl Iterator<Item = &'a Value> + Clone, pointer: impl Fn(&str) -> String) -> [u64; 3] {
    ["paid_online", "collected", "due"]
        .map(|part| rows.clone().filter_map(|row| row.pointer(&pointer(part))?.as_u64()).sum())
}

impl FigureSources {
    /// In each place, the till holds the price of the seats that are still booked, and the refunds that are still due. A refund
    /// that staff took over stays in the online till, and leaves the venue's.
    pub(super) fn assert_till_balances(&self) {
        assert_eq!(self.report["till"], self.audit["till"]);
        let refunds = self.refunds["refunds"].as_array().unwrap().iter();
        let taken_over = refunds.filter(|row| row["taken_over"] == true);
        let taken_over: i64 = taken_over.filter_map(|row| row["amount"]["amount"].as_i64()).sum();

        for (place, part, moved) in
            [("online", "paid_online", taken_over), ("venue", "collected", -taken_over)]
        {
            let sum = |rows: &Value, field: &str| -> i64 {
                let rows = rows.as_array().unwrap().iter();
                let open = rows.filter(|row| row["payment_place"] == place && row["state"] != "paid");
                open.filter_map(|row| row[field]["amount"].as_i64()).sum()
            };
            let booked = self.sales["total"]["takings"][part]["amount"][0]["amount"].as_i64().unwrap_or(0);
            let balance = sum(&self.report["till"], "taken") - sum(&self.report["till"], "paid_out");
            assert_eq!(balance, booked + sum(&self.refunds["refunds"], "amount") + moved, "{place}");
        }
    }

    /// No showing of a random sale has ended, so all that is unpaid is still due.
    pub(super) fn assert_takings_agree(&self, stream: &[Value]) {
        let in_api = |part: &str| format!("/takings/{part}/amount/0/amount");
        let expected = parts([&self.sales["total"]].into_iter(), in_api);
        assert_eq!(parts(self.report["films"].as_array().unwrap().iter(), in_api), expected, "films");

        let booked = self.export("booked_seats_v3").iter().filter(|seat| seat["cancelled_at"].is_null());
        assert_eq!(parts(booked, |part| format!("/{part}")), expected, "export");

        let changes =
            stream.iter().map(|event| &event["data"]).filter(|data| data["pay_at_venue"].is_boolean());
        let latest: BTreeMap<_, _> = changes.map(|data| (data["booking"].as_str(), data)).collect();
        assert_eq!(
            parts(latest.values().copied(), |part| format!("/{part}/amount")),
            expected,
            "public events"
        );
    }
}
