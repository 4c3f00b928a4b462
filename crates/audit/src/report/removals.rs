//! Removed tickets and the rules for sources. Either could be used to bend a draw, so all are listed.

use serde::Serialize;
use usher_events::event::{Event, SourceRule};
use usher_events::ids::{ActedBy, Source};
use usher_events::time::{Timestamp, rfc3339};

use super::{Page, code, text};
use crate::history::{Act, History};
use crate::words::count;

/// The page lists this many runs of numbers for each removal. The figures have all numbers.
const RUNS: usize = 100;

/// One removal of tickets.
#[derive(Debug, Clone, PartialEq, Eq, Serialize)]
pub struct Removal {
    #[serde(with = "rfc3339")]
    pub at: Timestamp,
    /// `kind:name`.
    pub actor: String,
    pub reason: String,
    /// None unless they were removed by source.
    pub source: Option<Source>,
    pub tickets: usize,
    /// Whether it changed who is in the draw, and therefore everybody's number.
    pub before_lobby_closed: bool,
    pub before_draw: bool,
    /// In ascending order. Tickets that were removed from the lobby have none.
    pub numbers: Vec<u32>,
}

/// A source was exempted or blocked, or that was undone.
#[derive(Debug, Clone, PartialEq, Eq, Serialize)]
pub struct SourceRuling {
    #[serde(with = "rfc3339")]
    pub at: Timestamp,
    /// `kind:name`.
    pub actor: String,
    pub source: Source,
    pub rule: SourceRule,
}

fn actor(act: &Act) -> String {
    let ActedBy { kind, name, .. } = ActedBy::read(&act.actor);
    format!("{kind}:{name}")
}

pub(super) fn removals(history: &History) -> Vec<Removal> {
    let (mut before_lobby_closed, mut before_draw, mut removals) = (true, true, Vec::new());
    for act in &history.acts {
        before_lobby_closed &= !matches!(*act.event, Event::LobbyClosed(_));
        before_draw &= !matches!(*act.event, Event::DrawHeld(_));
        let Event::TicketsRemoved(event) = &*act.event else { continue };
        let visitors = event.visits.iter().filter_map(|visit| history.find(&visit.ticket));
        let numbers = visitors.map(|at| history.visitors[at as usize].number);
        let mut numbers: Vec<u32> = numbers.filter(|number| *number > 0).collect();
        numbers.sort_unstable();
        removals.push(Removal {
            at: event.at,
            actor: actor(act),
            reason: event.reason.clone(),
            source: event.source,
            tickets: event.visits.len(),
            before_lobby_closed,
            before_draw,
            numbers,
        });
    }
    removals
}

pub(super) fn source_rules(history: &History) -> Vec<SourceRuling> {
    let rulings = history.acts.iter().filter_map(|act| {
        let Event::SourceRuled(event) = &*act.event else { return None };
        Some(SourceRuling { at: event.at, actor: actor(act), source: event.source, rule: event.rule })
    });
    rulings.collect()
}

fn table(heads: &[String], rows: &str) -> String {
    if rows.is_empty() {
        return String::new();
    }
    let heads: String = heads.iter().map(|head| format!("<th scope=\"col\">{head}</th>")).collect();
    format!("<table class=\"rows\"><thead><tr>{heads}</tr></thead>\n<tbody>{rows}</tbody></table>\n")
}

impl Page<'_> {
    /// Empty for an opening that neither limited sources nor removed anybody.
    pub(super) fn removals(&self) -> String {
        let removals = &self.figures.removals;
        let has_limit = self.history.policies().any(|(_, policy)| policy.max_per_source.is_some());
        if removals.is_empty() && !has_limit {
            return String::new();
        }
        let heads = [
            say!(self, "When", "시각"),
            say!(self, "Who and why", "담당과 사유"),
            say!(self, "Removed tickets", "제거된 대기표"),
        ];
        let mut evidence = table(&heads, &removals.iter().map(|it| self.removal(it)).collect::<String>());
        let from_lobby: usize =
            removals.iter().filter(|it| it.before_lobby_closed).map(|it| it.tickets).sum();
        if from_lobby > 0 {
            let note = say!(
                self,
                "A removal before the lobby closes changes who is in the draw, and therefore everybody’s number. A \
                 later removal changes nobody’s number.",
                "대기실 마감 전에 제거하면 추첨 대상이 바뀌어 모든 사람의 번호가 달라집니다. 마감 후의 제거는 다른 사람의 \
                 번호를 바꾸지 않습니다."
            );
            evidence += &format!("<p class=\"note\">{note}</p>\n");
        }
        if has_limit {
            evidence += &self.sources();
        }
        let (all, from_lobby) = (removals.iter().map(|it| it.tickets).sum::<usize>(), count(from_lobby));
        let tickets = self.tickets(all);
        let answer = match all {
            0 => say!(self, "No ticket was removed.", "제거된 대기표는 없습니다."),
            _ => say!(
                self,
                "Operators removed {tickets}, {from_lobby} of them before the lobby closed.",
                "운영자가 {tickets}을 제거했으며, 그중 {from_lobby}장은 대기실 마감 전이었습니다."
            ),
        };
        let question = say!(self, "Was anybody removed from the queue?", "대기열에서 제거된 사람이 있나?");
        self.section("removals", &question, &answer, &evidence)
    }

    pub(super) fn tickets(&self, tickets: usize) -> String {
        let (number, plural) = (count(tickets), if tickets == 1 { "" } else { "s" });
        say!(self, "{number} ticket{plural}", "대기표 {number}장")
    }

    fn removal(&self, removal: &Removal) -> String {
        let (day, time) = (self.clock.day(removal.at), self.time(removal.at));
        let stage = match (removal.before_lobby_closed, removal.before_draw) {
            (true, _) => say!(self, "before the lobby closed", "대기실 마감 전"),
            (false, true) => say!(self, "after the lobby closed, before the draw", "대기실 마감 후, 추첨 전"),
            (false, false) => say!(self, "after the draw", "추첨 후"),
        };
        let (who, reason, mut what) =
            (self.actor(&removal.actor), text(&removal.reason), self.tickets(removal.tickets));
        if let Some(source) = removal.source.as_ref().map(code) {
            what = say!(self, "{what} from source {source}", "접속 출처 {source}의 {what}");
        }
        let numbers = self.queue_numbers(&removal.numbers);
        format!(
            "<tr><th scope=\"row\">{day} {time}<br><small>{stage}</small></th><td>{who}: “{reason}”</td>\
             <td>{what}<br><small>{numbers}</small></td></tr>\n"
        )
    }

    /// `Numbers: 3, 7–12`.
    fn queue_numbers(&self, numbers: &[u32]) -> String {
        let mut runs = numbers.chunk_by(|one, next| next - one == 1);
        let listed = runs.by_ref().take(RUNS).map(|run| match run {
            [first, .., last] => format!("{first}–{last}"),
            _ => run.iter().map(ToString::to_string).collect(),
        });
        let listed = listed.collect::<Vec<_>>().join(", ");
        match runs.map(<[u32]>::len).sum::<usize>() {
            _ if numbers.is_empty() => say!(self, "No numbers were assigned.", "배정된 번호가 없습니다."),
            0 => say!(self, "Numbers: {listed}", "번호: {listed}"),
            more => {
                let more = count(more);
                say!(
                    self,
                    "Numbers: {listed} and {more} more; <code>--json</code> lists all",
                    "번호: {listed} 외 {more}개. 전체 목록은 <code>--json</code>에 있습니다"
                )
            }
        }
    }

    fn sources(&self) -> String {
        let unchecked = count(self.figures.joins_without_source);
        let says = say!(
            self,
            "This sale limited tickets per source (network address). Joins with neither a claim nor a recorded \
             source: {unchecked}. The limit did not apply to these, because they came from an exempt network or the \
             opening’s key was unavailable.",
            "이 판매는 접속 출처(네트워크 주소)별 대기표 수를 제한했습니다. 본인 확인도 출처 기록도 없는 참여는 \
             {unchecked}건입니다. 제한이 면제된 네트워크에서 왔거나 이 판매의 키를 사용할 수 없었던 경우로, 제한이 적용되지 \
             않았습니다."
        );
        let row = |ruling: &SourceRuling| {
            let (day, time, who) =
                (self.clock.day(ruling.at), self.time(ruling.at), self.actor(&ruling.actor));
            let what = self.source_rule(ruling.source, ruling.rule);
            format!("<tr><th scope=\"row\">{day} {time}</th><td>{who}</td><td>{what}</td></tr>\n")
        };
        let heads = [
            say!(self, "When", "시각"),
            say!(self, "Who", "담당"),
            say!(self, "Source rule", "접속 출처 규칙"),
        ];
        format!("<p>{says}</p>\n")
            + &table(&heads, &self.figures.source_rules.iter().map(row).collect::<String>())
    }

    pub(super) fn source_rule(&self, source: Source, rule: SourceRule) -> String {
        let source = code(&source);
        match rule {
            SourceRule::Blocked => {
                say!(self, "Blocked source {source}.", "접속 출처를 차단했습니다: {source}.")
            }
            SourceRule::Exempt => {
                say!(
                    self,
                    "Exempted source {source} from the limit.",
                    "접속 출처의 제한을 면제했습니다: {source}."
                )
            }
            SourceRule::Limited => say!(
                self,
                "Restored the normal limit for source {source}.",
                "접속 출처에 기본 제한을 다시 적용했습니다: {source}."
            ),
        }
    }
}
