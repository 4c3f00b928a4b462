//! Where the money went.

use usher_events::event::RefundReason;
use usher_events::ids::RefundId;
use usher_events::plan::Money;

use super::Page;
use super::figures::Payments;
use crate::history::{Sums, sums};
use crate::words::{Language, count};

/// So many refunds are told one by one.
const REFUNDS: usize = 50;

impl Page<'_> {
    /// `22,936,000 won`; more of them where there are several currencies.
    fn amounts(&self, sums: &Sums) -> String {
        if sums.is_empty() {
            return "–".to_owned();
        }
        let one = |(currency, amount): (&String, &u64)| {
            let digits = Money::digits(currency);
            let unit = 10_u64.pow(u32::try_from(digits).unwrap_or(0));
            let amount = match digits {
                0 => count(*amount),
                digits => format!("{}.{:0digits$}", count(amount / unit), amount % unit),
            };
            match (currency.as_str(), self.language) {
                ("KRW", Language::Korean) => format!("{amount}원"),
                ("KRW", Language::English) => format!("{amount} won"),
                _ => format!("{amount} {}", super::text(currency)),
            }
        };
        sums.iter().map(one).collect::<Vec<_>>().join("<br>")
    }

    pub(super) fn money(&self) -> String {
        if self.figures.payments.count == 0 {
            return String::new();
        }
        let row = |what: String, payments: &Payments| {
            let (number, amounts) = (count(payments.count as u64), self.amounts(&payments.amounts));
            format!(
                "<tr><th scope=\"row\">{what}</th><td class=n>{number}</td><td class=n>{amounts}</td></tr>\n"
            )
        };
        let rows = [
            row(say!(self, "Arrived", "들어온 결제"), &self.figures.payments),
            row(say!(self, "Became bookings, and still are", "예매가 되어 유지됨"), &self.figures.kept),
            match self.figures.house.count {
                0 => String::new(),
                _ => row(say!(self, "Booked by staff", "직원 예매"), &self.figures.house),
            },
            row(say!(self, "Refunds due", "환불 예정"), &self.figures.back),
            row(say!(self, "Refunded", "환불 완료"), &self.figures.refunded),
        ];
        let heads =
            [say!(self, "Payments", "결제"), say!(self, "Number", "건수"), say!(self, "Price", "금액")];
        let sums = format!(
            "<table class=\"sum\"><thead><tr><th scope=\"col\">{}</th><th scope=\"col\" class=n>{}</th>\
             <th scope=\"col\" class=n>{}</th></tr></thead>\n<tbody>{}</tbody></table>\n",
            heads[0],
            heads[1],
            heads[2],
            rows.concat()
        );
        let note = say!(
            self,
            "Amounts are those that the shop stated, or else the prices when the seats were held. The log cannot prove that money was transferred.",
            "금액은 예매 사이트가 알린 결제 금액이며, 없으면 좌석 선점 당시의 가격입니다. 실제 송금 여부는 로그로 증명할 수 없습니다."
        );
        let evidence =
            format!("<div class=\"pair\">\n{sums}{}</div>\n<p class=\"note\">{note}</p>\n", self.refunds());
        let answer = match self.report.judge.referee.broken_of(crate::referee::Rule::Payments) {
            0 => say!(self, "Each payment was settled once.", "결제는 모두 한&nbsp;번씩 처리되었습니다."),
            _ => say!(
                self,
                "Not every payment was settled as promised.",
                "약속대로 처리되지 않은 결제가 있습니다."
            ),
        };
        self.section("money", &say!(self, "Where did the money go?", "돈은 어디로 갔나?"), &answer, &evidence)
    }

    fn refunds(&self) -> String {
        let sales = &self.history.sales;
        let mut rows = Vec::new();
        for refund in &sales.refunds {
            let hold = sales.hold_of(refund.hold);
            let seats = self.seats_at(hold.showing, hold.seats());
            let late = self.lasting(hold.expires_at, refund.when.at);
            let why = match refund.reason {
                RefundReason::SeatsTaken => say!(
                    self,
                    "Came {late} too late. {seats} had a new holder.",
                    "{late} 늦게 들어왔고, {seats}는 이미 다른 사람이 잡았습니다."
                ),
                RefundReason::TooLate => {
                    say!(
                        self,
                        "Came {late} too late for {seats}.",
                        "{seats} 결제가 {late} 늦게 들어왔습니다."
                    )
                }
                RefundReason::HoldReleased if hold.ended_by == "TicketsRemoved" => say!(
                    self,
                    "An operator removed the visitor, which released {seats}.",
                    "운영자가 방문자를 대기열에서 제외하여 {seats} 선점이 해제되었습니다."
                ),
                RefundReason::HoldReleased => say!(
                    self,
                    "The buyer gave {seats} back while paying.",
                    "결제하는 동안 {seats} 좌석을 포기했습니다."
                ),
                RefundReason::AlreadyBooked => {
                    say!(self, "Was a second payment for {seats}.", "{seats}에 두 번 결제했습니다.")
                }
                RefundReason::OtherSeats => {
                    say!(
                        self,
                        "Was for other seats than {seats}.",
                        "{seats}가 아닌 다른 좌석의 결제였습니다."
                    )
                }
                RefundReason::TooManySeats => {
                    say!(
                        self,
                        "With {seats} it would have been too many.",
                        "{seats}까지 사면 한도를 넘습니다."
                    )
                }
            };
            rows.push((refund.when, RefundId { booking: refund.booking, seats_left: 0 }, why));
        }
        for booking in &sales.bookings {
            let hold = sales.hold_of(booking.hold);
            for cancelled in &booking.cancelled {
                let Some(refund) = cancelled.refund else { continue };
                let seats = self.seats_at(hold.showing, &cancelled.seats);
                let who = self.actor(&cancelled.actor);
                let why =
                    say!(self, "{seats} was cancelled by {who}.", "{who}이(가) {seats} 예매를 취소했습니다.");
                rows.push((cancelled.when, refund, why));
            }
        }
        if rows.is_empty() {
            return String::new();
        }
        rows.sort_by_key(|(when, ..)| *when);
        let rest = rows.len().saturating_sub(REFUNDS);
        let mut table: String = rows
            .iter()
            .take(REFUNDS)
            .map(|(when, refund, why)| {
                let owed = sales.owed.get(refund);
                let (time, amounts) =
                    (self.time(when.at), self.amounts(&sums(owed.and_then(|owed| owed.amount.as_ref()))));
                let paid = owed.filter(|owed| owed.is_paid).map(|_| say!(self, " Refunded.", " 환불 완료."));
                let why = [why.as_str(), &paid.unwrap_or_default()].concat();
                format!("<tr><th scope=\"row\">{time}</th><td class=n>{amounts}</td><td>{why}</td></tr>\n")
            })
            .collect();
        if rest > 0 {
            let rest = count(rest as u64);
            let says = say!(self, "and {rest} more", "그 밖에 {rest}건");
            table += &format!("<tr><th scope=\"row\"></th><td></td><td>{says}</td></tr>\n");
        }
        let heads = [
            say!(self, "Refund due since", "환불 발생 시각"),
            say!(self, "Price", "금액"),
            say!(self, "Why", "이유"),
        ];
        format!(
            "<table><thead><tr><th scope=\"col\">{}</th><th scope=\"col\" class=n>{}</th><th scope=\"col\">{}</th>\
             </tr></thead>\n<tbody>{table}</tbody></table>\n",
            heads[0], heads[1], heads[2]
        )
    }
}
