//! What somebody needs who trusts neither the organiser nor this page.

use super::{Page, code, text};
use crate::words::{Language, count};

impl Page<'_> {
    pub(super) fn proof(&self) -> String {
        let (first, first_chain) = self.history.first;
        let (last, last_chain) = self.history.last;
        let (opening, as_of, zone) = (&self.figures.opening, &self.figures.as_of, text(self.clock.name()));
        let language = match self.language {
            Language::English => "en",
            Language::Korean => "ko",
        };
        let command = format!(
            "usher audit report --log {opening}.usher --opening {opening} --as-of {as_of} --lang {language} --time-zone {zone} \
             --html audit.html"
        );
        let moment = |at| format!("{} {}", self.clock.date(at, self.language), self.clock.time(at));
        let (partition, from, to) = (self.history.partition, count(first.offset), count(last.offset));
        let records = count(self.history.records);
        let void = count(self.report.judge.void);
        let log = say!(
            self,
            "partition {partition}, positions {from} to {to}; {records} records of this sale. {void} records of the partition \
             are of replaced servers and do not count.",
            "파티션 {partition}, 위치 {from}~{to}. 이 판매의 기록 {records}개. 파티션의 기록 중 {void}개는 교체된 서버가 써서 효력이 없습니다."
        );
        let version = text(self.report.version);
        let rows = [
            (say!(self, "Log", "기록"), log),
            (say!(self, "First record", "첫 기록"), format!("{} {}", moment(first.at), code(&first_chain))),
            (say!(self, "Last record", "마지막 기록"), format!("{} {}", moment(last.at), code(&last_chain))),
            (say!(self, "Made by", "작성"), format!("usher {version}")),
        ];
        let rows: String = rows
            .iter()
            .map(|(what, value)| format!("<tr><th scope=\"row\">{what}</th><td>{value}</td></tr>\n"))
            .collect();
        let says = say!(
            self,
            "Ask the organiser for the log. This command makes the same page from it, letter by letter, if nothing was \
             changed:",
            "주최사에 기록을 요청하세요. 기록이 바뀌지 않았다면 이 명령이 글자 하나까지 똑같은 보고서를 만듭니다."
        );
        let evidence = format!(
            "<p>{says}</p>\n<pre><code>{command}</code></pre>\n<table class=\"rows\"><tbody>{rows}</tbody></table>\n"
        );
        self.section(
            "proof",
            &say!(self, "How do I check this page?", "이 보고서는 어떻게 확인하나?"),
            &say!(self, "One command makes it again.", "명령 하나로 다시 만들 수 있습니다."),
            &evidence,
        )
    }
}
