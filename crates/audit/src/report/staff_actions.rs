//! What staff did by hand.

use std::collections::{BTreeMap, BTreeSet};

use serde_json::Value;
use usher_events::event::{BookingCancelled, Event};
use usher_events::ids::ActedBy;
use usher_events::policy::Policy;
use usher_events::{queue_events, sale_events, writer_events};

use super::plot::Axis;
use super::{Page, text};
use crate::history::Act;
use crate::words::count;

/// So many acts have a mark in the chart: more would hide it.
const MARKS: usize = 12;

fn fields(policy: &Policy) -> BTreeMap<String, Value> {
    serde_json::to_value(policy).and_then(serde_json::from_value).unwrap_or_default()
}

impl Page<'_> {
    /// Acts of staff, but for announcing the sale.
    fn acts(&self) -> Vec<&Act> {
        let acts = self.history.acts.iter().filter(|act| act.is_by_hand());
        acts.filter(|act| !matches!(&*act.event, Event::OpeningScheduled(_))).collect()
    }

    /// `operator kim`, `운영자 kim`.
    pub(super) fn actor(&self, actor: &str) -> String {
        let ActedBy { kind, name, .. } = ActedBy::read(actor);
        match kind {
            "operator" => {
                let name = text(name);
                say!(self, "operator {name}", "운영자 {name}")
            }
            "merchant" => {
                let name = text(name);
                say!(self, "shop {name}", "매표소 {name}")
            }
            // The only timer that cancels bookings is that of a cancelled showing.
            "timer" => say!(self, "the organiser, with the showing", "주최 측(회차 취소)"),
            _ => say!(self, "the buyer", "구매자"),
        }
    }

    /// What was done, in a sentence and in two words.
    fn act(&self, act: &Act) -> (String, String) {
        let before = |policy: &Policy| {
            let earlier = self.history.policies().take_while(|(when, _)| *when < act.when).last();
            earlier.map_or_else(|| policy.clone(), |(_, earlier)| earlier.clone())
        };
        match &*act.event {
            Event::OpeningRescheduled(event) => {
                let (day, time) = (self.clock.day(event.opens_at), self.clock.time(event.opens_at));
                let title = text(&event.title);
                (
                    say!(
                        self,
                        "Changed the title or the times: “{title}” opens on {day} at {time}.",
                        "제목이나 시각을 바꾸었습니다: “{title}”, {day} {time} 시작."
                    ),
                    say!(self, "new times", "시각 변경"),
                )
            }
            Event::PolicyChanged(event) => {
                let (was, is) = (fields(&before(&event.policy)), fields(&event.policy));
                // A rule that is switched off is not written.
                let names: BTreeSet<&String> = was.keys().chain(is.keys()).collect();
                let shown = |value: Option<&Value>| text(&value.unwrap_or(&Value::Null).to_string());
                let changed = names.into_iter().filter(|name| shown(was.get(*name)) != shown(is.get(*name)));
                let one = |name: &String| {
                    let (earlier, value) = (shown(was.get(name)), shown(is.get(name)));
                    say!(
                        self,
                        "<code>{name}</code> from {earlier} to {value}",
                        "<code>{name}</code> {earlier} → {value}"
                    )
                };
                let list = changed.map(one).collect::<Vec<_>>().join(", ");
                (
                    say!(self, "Changed the rules: {list}.", "규칙을 바꾸었습니다: {list}."),
                    say!(self, "new rules", "규칙 변경"),
                )
            }
            Event::PlanAdded(_) | Event::ShowingAdded(_) => (
                say!(self, "Added a hall or a showing.", "상영관이나 회차를 추가했습니다."),
                say!(self, "added", "추가"),
            ),
            Event::ShowingChanged(event) => {
                let title = text(&event.showing.title);
                let (day, time) =
                    (self.clock.day(event.showing.starts_at), self.clock.time(event.showing.starts_at));
                match event.showing.cancelled {
                    true => (
                        say!(self, "Called “{title}” off.", "“{title}” 회차를 취소했습니다."),
                        say!(self, "called off", "회차 취소"),
                    ),
                    false => (
                        say!(
                            self,
                            "Changed a showing: “{title}” starts on {day} at {time}.",
                            "회차를 바꾸었습니다: “{title}”, {day} {time} 시작."
                        ),
                        say!(self, "showing changed", "회차 변경"),
                    ),
                }
            }
            Event::HallChanged(event) => {
                let title = text(&event.showing.title);
                (
                    say!(
                        self,
                        "Gave “{title}” another seating plan.",
                        "“{title}” 회차의 좌석 배치도를 바꾸었습니다."
                    ),
                    say!(self, "another plan", "배치도 변경"),
                )
            }
            Event::HouseSeatsReleased(_) => (
                say!(self, "Put seats of the house on sale.", "초대석을 판매에 넣었습니다."),
                say!(self, "on sale", "초대석 판매"),
            ),
            Event::BookingMoved(event) => {
                let seats = count(event.taken.len() as u64);
                (
                    say!(self, "Moved {seats} booked seats.", "예매된 {seats}석을 옮겼습니다."),
                    say!(self, "{seats} moved", "{seats}석 이동"),
                )
            }
            Event::SeatsBlocked(event) => {
                let (seats, reason) = (count(event.seats.len() + event.kept.len()), text(&event.reason));
                (
                    say!(
                        self,
                        "Took {seats} seats off sale: “{reason}”.",
                        "{seats}석을 판매에서 뺐습니다: “{reason}”."
                    ),
                    say!(self, "{seats} off sale", "{seats}석 제외"),
                )
            }
            Event::SeatsUnblocked(event) => {
                let seats = count(event.seats.len() as u64);
                (
                    say!(self, "Put {seats} seats on sale.", "{seats}석을 판매에 넣었습니다."),
                    say!(self, "{seats} on sale", "{seats}석 추가"),
                )
            }
            Event::MessageChanged(event) => match &event.message {
                Some(message) => {
                    let message = text(message);
                    (
                        say!(self, "Told everybody: “{message}”", "모두에게 알렸습니다: “{message}”"),
                        say!(self, "everybody told", "안내"),
                    )
                }
                None => (
                    say!(self, "Took the message away.", "안내를 내렸습니다."),
                    say!(self, "message gone", "안내 삭제"),
                ),
            },
            Event::OpeningPaused(_) => {
                (say!(self, "Stopped letting people in.", "입장을 멈췄습니다."), say!(self, "pause", "멈춤"))
            }
            Event::OpeningResumed(_) => {
                (say!(self, "Let people in again.", "다시 입장시켰습니다."), say!(self, "go on", "재개"))
            }
            Event::OpeningDrained(_) => (
                say!(self, "Let nobody join any more.", "더는 줄을 설 수 없게 했습니다."),
                say!(self, "no more joins", "접수 마감"),
            ),
            Event::OpeningClosed(_) => {
                (say!(self, "Closed the sale.", "판매를 끝냈습니다."), say!(self, "closed", "종료"))
            }
            Event::VisitorsAdmitted(event) => {
                let people = count(event.admitted.len() as u64);
                (
                    say!(self, "Let {people} people in by hand.", "{people}명을 직접 입장시켰습니다."),
                    say!(self, "{people} by hand", "{people}명 입장"),
                )
            }
            Event::SeatsHeld(event) => {
                let seats = count(event.seats.len() as u64);
                (
                    say!(self, "Kept {seats} seats for the house.", "{seats}석을 초대석으로 잡았습니다."),
                    say!(self, "{seats} kept", "초대 {seats}석"),
                )
            }
            Event::BookingCancelled(BookingCancelled { freed, blocked: Some(reason), .. }) => {
                let (seats, reason) = (count(freed.len()), text(reason));
                (
                    say!(
                        self,
                        "Cancelled {seats} booked seats and kept them off sale: “{reason}”.",
                        "예매된 {seats}석을 취소하고 판매에서 제외했습니다: “{reason}”."
                    ),
                    say!(self, "{seats} cancelled", "{seats}석 취소"),
                )
            }
            Event::TicketsRemoved(event) => {
                let (tickets, number) = (self.tickets(event.visits.len()), count(event.visits.len()));
                (
                    say!(
                        self,
                        "<a href=\"#removals\">Removed {tickets}</a> from the queue.",
                        "대기열에서 <a href=\"#removals\">{tickets}을 제거</a>했습니다."
                    ),
                    say!(self, "{number} removed", "{number}장 제거"),
                )
            }
            Event::SourceRuled(event) => {
                (self.source_rule(event.source, event.rule), say!(self, "source rule", "출처 규칙"))
            }
            Event::BookingCancelled(event) => {
                let seats = count(event.freed.len() as u64);
                (
                    say!(
                        self,
                        "Cancelled {seats} booked seats. They went back on sale.",
                        "예매된 {seats}석을 취소했습니다. 좌석은 다시 판매되었습니다."
                    ),
                    say!(self, "{seats} cancelled", "{seats}석 취소"),
                )
            }
            other @ (Event::OpeningScheduled(_)
            | Event::OpeningOpened(_)
            | queue_events!()
            | sale_events!()
            | writer_events!()) => (text(other.kind()), text(other.kind())),
        }
    }

    /// Marks at their moments in the evening's chart.
    pub(super) fn acts_on(&self, axis: &Axis) -> String {
        let acts = self.acts();
        let marks = (1..).zip(&acts).filter(|(_, act)| axis.has(act.when.at)).take(MARKS);
        let mark = |(nth, act): (usize, &&Act)| {
            // Three lines of them, so that neighbours do not cover each other.
            let y = 1 + (nth - 1) % 3 * 18;
            let (x, says) = (axis.percent(act.when.at), self.act(act).1);
            format!(
                "<svg class=\"hand\" x=\"{x}\"><line y1=\"{y}\" y2=\"498\"/><rect y=\"{y}\" width=\"16\" height=\"16\" \
                 rx=\"3\"/><text x=\"8\" y=\"{0}\" text-anchor=\"middle\">{nth}</text><text class=\"wide\" x=\"21\" \
                 y=\"{0}\">{says}</text></svg>\n",
                y + 12
            )
        };
        marks.map(mark).collect()
    }

    pub(super) fn staff_actions(&self) -> String {
        let acts = self.acts();
        let question = say!(self, "Who stepped in?", "누가 개입했나?");
        if acts.is_empty() {
            let answer = say!(self, "Nobody: staff did nothing by hand.", "아무도 개입하지 않았습니다.");
            return self.section("hand", &question, &answer, "");
        }
        let row = |(nth, act): (usize, &&Act)| {
            let (when, who) =
                (format!("{} {}", self.clock.day(act.when.at), self.time(act.when.at)), &act.actor);
            let why = ActedBy::read(who).reason.map(|why| format!(" “{}”", text(why))).unwrap_or_default();
            let (who, what) = (self.actor(who), self.act(act).0 + &why);
            format!(
                "<tr><th scope=\"row\"><b class=\"badge\">{nth}</b></th><td>{when}</td><td>{who}</td><td>{what}</td></tr>\n"
            )
        };
        let rows: String = (1..).zip(&acts).map(row).collect();
        let heads = [say!(self, "When", "시각"), say!(self, "Who", "담당"), say!(self, "What", "한 일")];
        let heads: String = heads.iter().map(|head| format!("<th scope=\"col\">{head}</th>")).collect();
        let evidence = format!(
            "<table class=\"rows hand\"><thead><tr><th scope=\"col\">#</th>{heads}</tr></thead>\n<tbody>{rows}</tbody></table>\n"
        );
        let times = count(acts.len() as u64);
        let answer = match acts.len() {
            1 => say!(self, "Staff acted by hand once.", "직원이 한 번 직접 조치했습니다."),
            _ => say!(self, "Staff acted by hand {times} times.", "직원이 {times}번 직접 조치했습니다."),
        };
        self.section("hand", &question, &answer, &evidence)
    }
}
