//! What went wrong: times without a writer, and people who came in for nothing.

use super::Page;
use crate::words::count;

impl Page<'_> {
    pub(super) fn wrong(&self) -> String {
        let during = self.figures.outages.iter().filter(|outage| outage.from >= self.opened);
        let mut rows = String::new();
        let mut times = 0;
        for outage in during {
            times += 1;
            let (from, to) = (self.time(outage.from), self.time(outage.to));
            let lasted = self.lasting(outage.from, outage.to);
            let what = say!(
                self,
                "The server that sells was replaced. In this time nothing was written down.",
                "판매를 처리하던 서버가 교체되었습니다. 이 동안의 기록이 없습니다."
            );
            let cost = say!(
                self,
                "Whoever was inside had to press again, and got 30 seconds more.",
                "안에 있던 사람은 다시 눌러야 했고, 30초를 더 받았습니다."
            );
            rows += &format!(
                "<tr><th scope=\"row\">{from}<br>{to}</th><td>{lasted}</td><td>{what}</td><td>{cost}</td></tr>\n"
            );
        }
        if let Some(sold_out) = self.figures.sold_out_at.filter(|_| self.figures.in_vain > 0) {
            let people = count(self.figures.in_vain as u64);
            let from = self.time(sold_out);
            let what = say!(
                self,
                "People were still let in after the last seat had gone.",
                "마지막 좌석이 팔린 뒤에도 입장이 계속되었습니다."
            );
            let cost = say!(self, "{people} people came in for nothing.", "{people}명이 헛걸음했습니다.");
            rows +=
                &format!("<tr><th scope=\"row\">{from}</th><td></td><td>{what}</td><td>{cost}</td></tr>\n");
        }
        let question = say!(self, "What went wrong?", "무엇이 잘못됐나?");
        if rows.is_empty() {
            let answer = say!(self, "Nothing that the log shows.", "기록에 나타난 것은 없습니다.");
            return self.section("wrong", &question, &answer, "");
        }
        let heads = [
            say!(self, "From, to", "시작, 끝"),
            say!(self, "How long", "시간"),
            say!(self, "What happened", "있었던 일"),
            say!(self, "What it cost whom", "누가 무엇을 잃었나"),
        ];
        let heads: String = heads.iter().map(|head| format!("<th scope=\"col\">{head}</th>")).collect();
        let evidence =
            format!("<table class=\"rows\"><thead><tr>{heads}</tr></thead>\n<tbody>{rows}</tbody></table>\n");
        let vain = count(self.figures.in_vain as u64);
        let answer = match (times, self.figures.in_vain) {
            (0, _) => say!(self, "{vain} people came in for nothing.", "{vain}명이 헛걸음했습니다."),
            (1, _) => say!(self, "Once the server was replaced.", "서버가 한 번 교체되었습니다."),
            _ => say!(self, "{times} times the server was replaced.", "서버가 {times}번 교체되었습니다."),
        };
        self.section("wrong", &question, &answer, &evidence)
    }
}
