//! The verdict: what was promised, what the log shows, and what it cannot show.

use usher_events::event::Event;
use usher_events::policy::Join;
use usher_events::time::Timestamp;

use super::{Page, text};
use crate::referee::Rule;
use crate::words::{Language, count};

/// `ten` or `열 가지`; larger ones as figures.
fn things(number: usize, language: Language) -> String {
    let words = match language {
        Language::English => [
            "no", "one", "two", "three", "four", "five", "six", "seven", "eight", "nine", "ten", "eleven",
            "twelve", "thirteen", "fourteen",
        ],
        Language::Korean => [
            "", "한", "두", "세", "네", "다섯", "여섯", "일곱", "여덟", "아홉", "열", "열한", "열두", "열세",
            "열네",
        ],
    };
    let word = words.get(number).map_or_else(|| number.to_string(), |word| (*word).to_owned());
    match language {
        Language::English => word,
        Language::Korean => format!("{word} 가지"),
    }
}

fn capital(text: &str) -> String {
    let mut letters = text.chars();
    letters.next().map_or_else(String::new, |first| first.to_uppercase().chain(letters).collect())
}

impl Page<'_> {
    /// What the log cannot answer: the question, and why.
    fn unknown(&self) -> Vec<(String, String)> {
        let mut unknown = Vec::new();
        let claims = self.history.policies().any(|(_, policy)| policy.join == Join::Claim);
        if !claims {
            unknown.push((
                say!(self, "Did somebody have several places in line?", "한 사람이 여러 자리를 맡았는가?"),
                say!(self, "This sale asked nobody who they are.", "이 판매는 본인 확인을 하지 않았습니다."),
            ));
        }
        if claims && self.history.policies().any(|(_, policy)| policy.join != Join::Claim) {
            unknown.push((
                say!(self, "Did somebody have several places in line?", "한 사람이 여러 자리를 맡았는가?"),
                say!(
                    self,
                    "During part of this sale, visitors could join without signing in.",
                    "판매 기간 중 일부에는 본인 확인 없이 참여할 수 있었습니다."
                ),
            ));
        }
        if self.history.policies().any(|(_, policy)| !policy.groups.is_empty()) {
            unknown.push((
                say!(self, "Did only members join the presale?", "선예매에 대상자만 참여했는가?"),
                say!(
                    self,
                    "The log does not record the groups in visitors’ claims.",
                    "방문자가 속한 그룹은 기록에 남지 않습니다."
                ),
            ));
        }
        if self.figures.back.count > 0 {
            unknown.push((
                say!(self, "Did the refunds arrive?", "환불금이 도착했는가?"),
                say!(
                    self,
                    "The shop pays them. The log ends with “must go back”.",
                    "환불은 예매 사이트가 합니다. 기록은 “환불 대상”에서 끝납니다."
                ),
            ));
        }
        unknown.push((
            say!(self, "Who never got through?", "접속하지 못한 사람은 누구인가?"),
            say!(
                self,
                "Whoever could not reach the page left nothing in the log.",
                "페이지를 열지 못한 사람은 기록에 남지 않습니다."
            ),
        ));
        unknown
    }

    pub(super) fn head(&self) -> String {
        let (language, rules) = (self.language, &self.figures.rules);
        let (title, all) = (text(self.history.title()), things(rules.len(), language));
        let (last, _) = self.history.last;
        let date = self.clock.date(last.at, language);
        let as_of = say!(self, "as of {date}", "{date} 기준");
        let name = say!(self, "Audit report", "감사 보고서");
        let broken = rules.iter().filter(|finding| finding.broken > 0).count();
        let unknown = capital(&things(self.unknown().len(), language));
        let verdict = if broken == 0 {
            let held = say!(self, "All {all} rules held.", "{all} 규칙이 모두 지켜졌습니다.");
            let rest =
                say!(self, "{unknown} things could not be checked.", "{unknown}는 확인할 수 없었습니다.");
            format!("{held} <span>{rest}</span>")
        } else {
            let broken = capital(&things(broken, language));
            let of = things(rules.len(), language);
            let was = if self.figures.rules.iter().filter(|it| it.broken > 0).count() == 1 {
                "was"
            } else {
                "were"
            };
            say!(
                self,
                "<b>{broken} of {of} rules {was} broken.</b>",
                "<b>{of} 규칙 중 {broken}가 깨졌습니다.</b>"
            )
        };
        format!(
            "<header>\n<p><b>{name}</b> <span>{title}</span> <small>{as_of}</small></p>\n<h1>{verdict}</h1>\n\
             <p class=\"lead\">{}</p>\n</header>\n",
            self.lead()
        )
    }

    fn lead(&self) -> String {
        let date = self.clock.date(self.opened, self.language);
        let time = self.clock.minute(self.opened);
        let (came, seats) = (count(self.figures.came as u64), count(self.figures.seats.unsigned_abs()));
        let end = match self.figures.sold_out_at {
            Some(at) => {
                let at = self.clock.minute(at);
                say!(self, "and at {at} the last one was sold", "{at}에 마지막 좌석이 팔렸습니다")
            }
            None => {
                let sold = count(self.figures.sold.unsigned_abs());
                say!(self, "and {sold} were sold", "{sold}석이 팔렸습니다")
            }
        };
        say!(
            self,
            "Tickets went on sale on {date} at {time}. {came} people came for {seats} seats, {end}. This page was \
             made from the log of that sale, by a program that shares nothing with the one that sold.",
            "{date} {time}에 예매가 시작되었습니다. {seats}석에 {came}명이 왔고, {end}. 이 보고서는 판매 기록만으로, \
             판매 프로그램과 코드를 공유하지 않는 프로그램이 만들었습니다."
        )
    }

    /// What broke, each with where the log says so.
    pub(super) fn broken(&self) -> String {
        let violations = self.report.judge.referee.violations();
        if violations.is_empty() {
            return String::new();
        }
        let row = |violation: &crate::referee::Violation| {
            let says = text(&violation.broken.to_string());
            let (position, promise) = (count(violation.offset), self.promise(violation.broken.rule()));
            format!(
                "<tr><th scope=\"row\"><b class=\"alarm\">{position}</b></th><td>{promise}</td><td>{}</td></tr>\n",
                capital(&says)
            )
        };
        let rows: String = violations.iter().take(20).map(row).collect();
        let (position, rule, what) = (
            say!(self, "Position", "위치"),
            say!(self, "What was promised", "약속"),
            say!(self, "What the log says there", "그 위치의 기록"),
        );
        let evidence = format!(
            "<table class=\"rows\"><thead><tr><th scope=\"col\">{position}</th><th scope=\"col\">{rule}</th>\
             <th scope=\"col\">{what}</th></tr></thead>\n<tbody>{rows}</tbody></table>\n"
        );
        let times = count(self.report.judge.referee.broken());
        self.section(
            "broken",
            &say!(self, "What broke?", "무엇이 깨졌나?"),
            &say!(self, "The log shows it at {times} places.", "기록 {times}곳에 나타납니다."),
            &evidence,
        )
    }

    fn promise(&self, rule: Rule) -> String {
        let first = self.history.policies().map(|(_, policy)| policy.capacity).max().unwrap_or(0);
        let (most, seats) =
            (count(first), self.history.policies().map(|(_, policy)| policy.max_seats).max().unwrap_or(0));
        match rule {
            Rule::Draw => {
                say!(self, "The lobby’s order is drawn by lot.", "대기실의 순서는 추첨으로 정한다.")
            }
            Rule::Numbers => say!(
                self,
                "Who comes later stands behind the lobby, in order of coming.",
                "그 뒤에 온 사람은 온 순서대로 뒤에 선다."
            ),
            Rule::Order => say!(
                self,
                "Nobody is let in while somebody with a smaller number is there.",
                "앞 번호가 기다리는 동안 뒤 번호는 들어가지 않는다."
            ),
            Rule::Capacity => say!(
                self,
                "At most {most} people choose seats at once.",
                "동시에 좌석을 고르는 사람은 {most}명까지다."
            ),
            Rule::Entry => say!(self, "Only who was let in chooses seats.", "입장한 사람만 좌석을 고른다."),
            Rule::Seats => say!(self, "No seat has two holders.", "한 좌석을 두 명이 갖지 않는다."),
            Rule::Shares => {
                say!(self, "At most {seats} seats for each visitor.", "한 사람은 {seats}석까지만 산다.")
            }
            Rule::Payments => say!(self, "Each payment is settled once.", "결제 한 건은 한 번만 처리한다."),
            Rule::Deadlines => say!(
                self,
                "Nobody’s time ends before they were told.",
                "안내한 시간이 끝나기 전에 자리를 빼앗지 않는다."
            ),
            Rule::Joins => say!(
                self,
                "Joins follow the rules for sign-in, addresses and rejoining.",
                "대기열 참여는 본인 확인, 접속 출처, 재참여 규칙을 따른다."
            ),
            Rule::Removals => say!(
                self,
                "Only operators remove tickets, and they give a reason.",
                "대기표는 운영자만 사유를 밝히고 제거한다."
            ),
            Rule::Returns => say!(
                self,
                "Returned seats are withheld if the policy requires it.",
                "반환된 좌석은 정책에 따라 판매를 보류한다."
            ),
            Rule::Phases => say!(
                self,
                "Sale phases start on time and as announced.",
                "판매 단계는 공지한 시각에 공지한 대로 시작한다."
            ),
            Rule::Events | Rule::Unchanged => {
                say!(self, "Nothing is changed afterwards.", "나중에 고치지 않는다.")
            }
        }
    }

    fn shown(&self, rule: Rule) -> String {
        let totals = &self.figures.totals;
        let [drawn, numbered, admitted, held, bookings, refunds] =
            [totals.drawn, totals.numbered, totals.admitted, totals.held, totals.bookings, totals.refunds]
                .map(count);
        let (most, entered) = (count(totals.most_in_window), count(totals.entered));
        let (payments, records) = (count(totals.bookings + totals.refunds), count(self.history.records));
        match rule {
            Rule::Draw if totals.drawn == 0 => {
                say!(self, "Nobody was in the lobby.", "대기실에 아무도 없었습니다.")
            }
            Rule::Draw => say!(
                self,
                "{drawn} tickets. Drawn again from what was published, the order is the same.",
                "티켓 {drawn}장. 공개된 값으로 다시 추첨해도 순서가 같습니다."
            ),
            Rule::Numbers => {
                say!(
                    self,
                    "{numbered} numbers, none out of order.",
                    "번호 {numbered}개, 순서가 바뀐 것은 없습니다."
                )
            }
            Rule::Order => say!(
                self,
                "Somebody was let in {admitted} times, never out of turn.",
                "입장 {admitted}번, 앞지른 사람은 없습니다."
            ),
            Rule::Capacity => {
                say!(self, "There were never more than {most}.", "가장 많을 때 {most}명이었습니다.")
            }
            Rule::Entry => say!(
                self,
                "{entered} visits, and no seat was chosen outside of one.",
                "방문 {entered}번, 밖에서 고른 좌석은 없습니다."
            ),
            Rule::Seats => say!(
                self,
                "{held} times a seat was held, never by two.",
                "좌석 선점 {held}번, 겹친 적은 없습니다."
            ),
            Rule::Shares => {
                say!(
                    self,
                    "{bookings} bookings, nobody has more.",
                    "예매 {bookings}건, 넘은 사람은 없습니다."
                )
            }
            Rule::Payments => say!(
                self,
                "{payments} confirmations: {bookings} became bookings, {refunds} could not and must go back.",
                "확정 요청 {payments}건: 예매가 된 것 {bookings}건, 되지 못해 환불할 것 {refunds}건입니다."
            ),
            Rule::Deadlines => say!(
                self,
                "Every hold, call and visit that ran out had its whole time.",
                "시간이 끝난 선점, 호출, 방문은 모두 정해진 시간을 다 썼습니다."
            ),
            Rule::Joins => {
                let joined = count(totals.joined);
                say!(self, "Joins checked: {joined}.", "참여 {joined}건을 확인했습니다.")
            }
            Rule::Removals => {
                let tickets = count(self.figures.removals.iter().map(|it| it.tickets).sum::<usize>());
                say!(self, "Tickets removed: {tickets}.", "제거된 대기표는 {tickets}장입니다.")
            }
            Rule::Returns => {
                let withheld = self.history.acts.iter().filter_map(|act| {
                    let Event::SeatsBlocked(event) = &*act.event else { return None };
                    event.until.map(|_| event.seats.len())
                });
                let seats = count(withheld.sum::<usize>());
                say!(self, "Seats withheld: {seats}.", "판매를 보류한 좌석은 {seats}석입니다.")
            }
            Rule::Phases => {
                let changes =
                    self.history.acts.iter().filter(|act| matches!(*act.event, Event::PolicyChanged(_)));
                let phases = count(changes.filter(|act| !act.is_by_hand()).count());
                say!(self, "Scheduled phases started: {phases}.", "예약된 단계 전환은 {phases}번이었습니다.")
            }
            Rule::Events | Rule::Unchanged => say!(
                self,
                "{records} records, each chained to the one before.",
                "기록 {records}개가 앞 기록과 사슬로 이어져 있습니다."
            ),
        }
    }

    pub(super) fn checks(&self) -> String {
        let anchor = |rule: Rule| match rule {
            Rule::Draw | Rule::Numbers => "draw",
            Rule::Order | Rule::Entry | Rule::Joins => "order",
            Rule::Removals if self.figures.removals.is_empty() => "hand",
            Rule::Removals => "removals",
            Rule::Capacity | Rule::Phases => "evening",
            Rule::Seats | Rule::Shares | Rule::Deadlines | Rule::Returns => "seats",
            Rule::Payments => "money",
            Rule::Events | Rule::Unchanged => "proof",
        };
        let (held, broke, unknown) = (
            say!(self, "Held", "지켜짐"),
            say!(self, "Broken", "깨짐"),
            say!(self, "Could not be checked", "확인 불가"),
        );
        let row = |class: &str, promise: &str, shows: &str, finding: &str| {
            format!(
                "<tr class=\"{class}\"><th scope=\"row\">{promise}</th><td>{shows}</td><td>{finding}</td></tr>\n"
            )
        };
        let mut rows = String::new();
        for finding in self.figures.rules.iter().filter(|finding| finding.broken > 0) {
            let promise = format!("<a href=\"#broken\">{}</a>", self.promise(finding.rule));
            let first = finding.examples.first().map(|example| text(example)).unwrap_or_default();
            rows += &row("broken", &promise, &first, &broke);
        }
        for finding in self.figures.rules.iter().filter(|finding| finding.broken == 0) {
            let promise = format!("<a href=\"#{}\">{}</a>", anchor(finding.rule), self.promise(finding.rule));
            rows += &row("held", &promise, &self.shown(finding.rule), &held);
        }
        for (question, why) in self.unknown() {
            rows += &row("unknown", &question, &why, &unknown);
        }
        let heads = [
            say!(self, "What was promised", "약속"),
            say!(self, "What the log shows", "기록이 보여 주는 것"),
            say!(self, "Finding", "결과"),
        ];
        let heads: String = heads.iter().map(|head| format!("<th scope=\"col\">{head}</th>")).collect();
        let table = format!(
            "<table class=\"rows checks\"><thead><tr>{heads}</tr></thead>\n<tbody>{rows}</tbody></table>\n"
        );
        let rules = capital(&things(self.figures.rules.len(), self.language));
        let open = things(self.unknown().len(), self.language);
        self.section(
            "checks",
            &say!(self, "What was checked?", "무엇을 확인했나?"),
            &say!(
                self,
                "{rules} rules, and {open} questions that the log cannot answer.",
                "규칙 {rules}, 그리고 기록이 답하지 못하는 질문 {open}"
            ),
            &table,
        )
    }

    /// How long something lasted, in the page's language.
    pub(super) fn lasting(&self, from: Timestamp, to: Timestamp) -> String {
        self.language.lasting(to.ms_since(from))
    }
}
