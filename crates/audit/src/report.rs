//! One page to hand over: what was promised, what happened, and what proves it.
//!
//! The same log, position, language and time zone give the same bytes.

/// A sentence in the page's language.
macro_rules! say {
    ($page:expr, $english:literal, $korean:literal $(,)?) => {
        match $page.language {
            $crate::words::Language::English => format!($english),
            $crate::words::Language::Korean => format!($korean),
        }
    };
}

mod checks;
mod drawing;
mod figures;
mod money;
mod order;
mod plot;
mod proof;
mod removals;
mod seats;
mod staff_actions;
mod timeline;
mod wrong;

use base64::Engine as _;
use base64::engine::general_purpose::STANDARD;
use sha2::{Digest as _, Sha256};
use usher_events::time::Timestamp;

use crate::history::History;
use crate::judge::Judge;
use crate::words::{Clock, Language};

pub use figures::Figures;
pub use removals::{Removal, SourceRuling};

const STYLE: &str = include_str!("report/page.css");

/// What a report is made of.
#[derive(Debug, Clone, Copy)]
pub struct Report<'a> {
    pub history: &'a History,
    pub judge: &'a Judge,
    pub clock: &'a Clock,
    pub language: Language,
    /// The version of usher.
    pub version: &'a str,
}

/// A report while it is written.
struct Page<'a> {
    report: Report<'a>,
    history: &'a History,
    clock: &'a Clock,
    language: Language,
    figures: Figures,
    /// When it opened: charts count from there.
    opened: Timestamp,
}

/// Users' text as text.
fn text(text: &str) -> String {
    let mut safe = String::with_capacity(text.len());
    for letter in text.chars() {
        match letter {
            '&' => safe += "&amp;",
            '<' => safe += "&lt;",
            '>' => safe += "&gt;",
            '"' => safe += "&quot;",
            _ => safe.push(letter),
        }
    }
    safe
}

/// A hash that may break into lines.
fn code(hash: &impl ToString) -> String {
    let digits = hash.to_string();
    let parts: Vec<&str> = (0..digits.len()).step_by(8).filter_map(|at| digits.get(at..at + 8)).collect();
    format!("<code>{}</code>", parts.join("<wbr>"))
}

impl Report<'_> {
    /// The figures for programs.
    pub fn figures(&self) -> Figures {
        Figures::of(self)
    }

    /// The page.
    pub fn html(&self) -> String {
        let page = Page {
            report: *self,
            history: self.history,
            clock: self.clock,
            language: self.language,
            figures: self.figures(),
            opened: self.history.began_at(),
        };
        page.html()
    }
}

impl Page<'_> {
    fn html(&self) -> String {
        let opening = self.history.opening.as_ref().map_or("", |opening| opening.as_str());
        let chain = self.history.last.1.to_string();
        let foot = format!("{opening}, {} records, chain {}", self.history.records, &chain[..32]);
        let style = STYLE.replace("THE-LOG", &foot);
        let allowed = STANDARD.encode(Sha256::digest(&style));
        let title = text(self.history.title());
        let language = match self.language {
            Language::English => "en",
            Language::Korean => "ko",
        };
        let name = say!(self, "Audit report", "감사 보고서");
        let body = [
            self.head(),
            "<main>\n".to_owned(),
            self.halls(),
            self.broken(),
            self.checks(),
            self.timeline(),
            self.order(),
            self.draw(),
            self.removals(),
            self.seats(),
            self.money(),
            self.staff_actions(),
            self.wrong(),
            self.proof(),
            "</main>\n".to_owned(),
        ]
        .concat();
        format!(
            "<!doctype html>\n<html lang=\"{language}\">\n<head>\n<meta charset=\"utf-8\">\n\
             <meta name=\"viewport\" content=\"width=device-width, initial-scale=1\">\n\
             <meta http-equiv=\"Content-Security-Policy\" content=\"default-src 'none'; style-src 'sha256-{allowed}'\">\n\
             <title>{name}: {title}</title>\n<style>{style}</style>\n</head>\n<body>\n{body}</body>\n</html>\n"
        )
    }

    /// A part of the page: a question, its answer, and the evidence.
    fn section(&self, id: &str, question: &str, answer: &str, evidence: &str) -> String {
        format!("<section id=\"{id}\">\n<h2><small>{question}</small> {answer}</h2>\n{evidence}</section>\n")
    }

    fn time(&self, at: Timestamp) -> String {
        format!("<time>{}</time>", self.clock.time(at))
    }

    /// The name of a showing, with its hall where several have the same.
    fn showing(&self, at: u32) -> String {
        let Some(shown) = self.history.halls.shown(at) else { return String::new() };
        let title = &shown.showing.title;
        let same = self.history.halls.showings.iter().filter(|other| other.showing.title == *title).count();
        let hall = shown.hall.name();
        if same > 1 || title == self.history.title() {
            let when = self.clock.minute(shown.showing.starts_at);
            return text(&format!("{hall}, {when}"));
        }
        text(title)
    }

    /// `G7 G8 in Hall 1`.
    fn seats_at(&self, showing: u32, seats: &[u32]) -> String {
        let (seats, place) = (text(&self.history.halls.called(showing, seats)), self.showing(showing));
        say!(self, "{seats} in {place}", "{place} {seats}")
    }
}
