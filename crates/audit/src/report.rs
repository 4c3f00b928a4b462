//! The audit report: the announced rules, the course of the sale, and the evidence.
//!
//! The output is byte-identical for the same opening records, evidence and options. Nothing may
//! depend on other openings, because a log extract with one opening must give the same report as the whole
//! log.

/// Formats a message from `messages/*/report.ftl` in the report's language.
macro_rules! t {
    ($page:expr, $($message:tt)*) => { $crate::messages::say!($page.report.language, $($message)*) };
}

mod action_totals;
mod checks;
mod drawing;
mod exchanges;
mod figures;
mod hall_facts;
mod incidents;
mod key_names;
mod limits;
mod money;
mod order;
mod plot;
mod policy;
mod print_size;
mod proof;
mod removals;
mod seats;
mod staff_actions;
mod takings;
mod till;
mod timeline;
mod venues;
mod verdict;
mod waits;

use base64::Engine as _;
use base64::engine::general_purpose::STANDARD;
use maud::{DOCTYPE, Markup, PreEscaped, html};
use sha2::{Digest as _, Sha256};
use usher_events::event::{Event, LobbyClosed};
use usher_events::ids::ActorHeader;
use usher_events::plan::Showing;
use usher_events::time::Timestamp;
use usher_text::user_text::{escape_controls, isolate};

use self::action_totals::KeyTotals;
use self::key_names::KeyNames;
use crate::formatting::{Language, TimeFormatter, api_name, join_names};
use crate::halls::ShowingState;
use crate::history::{History, OpeningEvent};
use crate::rule_checker::Rule;
use crate::setting_text::SettingText;
use crate::validation::LogValidator;

pub use figures::ReportFigures;
pub use limits::{Unprovable, UnprovableKind};
pub use removals::{Removal, SourceRuling};
pub use takings::Takings;

const STYLE_SHEET: &str = include_str!("report/page.css");
/// Maximum number of rows in a table that does not set its own limit.
const MAX_TABLE_ROWS: usize = 50;
/// Maximum number of seats or queue numbers that one sentence lists.
const MAX_NAMED_ITEMS: usize = 12;

/// The inputs of a report.
#[derive(Debug, Clone, Copy)]
pub struct Report<'a> {
    pub history: &'a History,
    pub judge: &'a LogValidator,
    pub clock: &'a TimeFormatter,
    pub language: Language,
    /// The version of usher that generates the report.
    pub version: &'a str,
}

/// Choices that affect a report's content.
#[derive(Debug, Clone, Copy, Default)]
pub struct ReportOptions {
    /// Whether to include free text typed by staff, which can contain names.
    pub include_reasons: bool,
    /// A time after the last record up to which nothing more happened. Showings end without a record, and their unpaid
    /// bookings then count as never collected.
    pub now: Option<Timestamp>,
}

impl Report<'_> {
    /// Computes everything that the report states.
    pub fn figures(&self, options: ReportOptions) -> ReportFigures {
        ReportFigures::from_report(self, options)
    }

    /// Renders the result of [`Self::figures`] as an HTML page.
    pub fn render(&self, figures: &ReportFigures) -> String {
        ReportPage::new(*self, figures).html()
    }
}

/// An audit report that is being rendered as HTML. Each submodule adds one section.
struct ReportPage<'a> {
    report: Report<'a>,
    history: &'a History,
    clock: &'a TimeFormatter,
    figures: &'a ReportFigures,
    key_names: KeyNames<'a>,
    policy_changes: Vec<policy::SettingChange<'a>>,
    /// When the sale opened, or is scheduled to open. Chart time axes start here.
    opened_at: Timestamp,
}

/// Renders a hash with a line break opportunity after every eight digits.
fn hash_markup(hash: &impl ToString) -> Markup {
    let digits = hash.to_string();
    let parts = (0..digits.len()).step_by(8).filter_map(|at| digits.get(at..at + 8));
    html! { code { @for part in parts { (part) wbr; } } }
}

fn figure(title: &str, caption: &str, content: Markup) -> Markup {
    html! { figure { figcaption { h3 { (title) } " " p { (caption) } } (content) } }
}

/// Returns a record's actor header as `kind:name`, without the reason given for the action.
fn actor_without_reason(actor: &str) -> String {
    let ActorHeader { kind, name, .. } = ActorHeader::parse(actor);
    format!("{kind}:{name}")
}

impl<'a> ReportPage<'a> {
    fn new(report: Report<'a>, figures: &'a ReportFigures) -> Self {
        Self {
            report,
            history: report.history,
            clock: report.clock,
            figures,
            key_names: KeyNames::new(figures.actions.iter().flat_map(|row| &row.keys).map(KeyTotals::name)),
            policy_changes: policy::setting_changes(report.history),
            opened_at: report.history.began_at(),
        }
    }

    fn html(&self) -> String {
        let ReportFigures { opening, records, chain, .. } = &self.figures;
        // The footer goes into the style sheet unescaped: an opening id has no quotes or angle brackets.
        let footer = t!(self, "footer", opening = opening.as_str(), records = *records, chain = &chain[..32]);
        let style = STYLE_SHEET.replace("THE-LOG", &footer);
        let hash = STANDARD.encode(Sha256::digest(&style));

        let page = html! {
            (DOCTYPE)
            html lang=(t!(self, "language")) {
                head {
                    meta charset="utf-8";
                    meta name="viewport" content="width=device-width, initial-scale=1";
                    meta http-equiv="Content-Security-Policy"
                        content={ "default-src 'none'; style-src 'sha256-" (hash) "'" };
                    title { (t!(self, "report")) ": " (isolate(self.history.title())) }
                    style { (PreEscaped(&style)) }
                }
                body {
                    (self.verdict_header())
                    main {
                        (self.violations_section()) (self.halls_figure()) (self.checks_section()) (self.timeline_section())
                        (self.venues_section()) (self.waits_section()) (self.order_section()) (self.draw_section()) (self.removals_section())
                        (self.seats_section()) (self.takings_section())
                        (self.till_section()) (self.money_section()) (self.staff_actions_section()) (self.incidents_section()) (self.proof_section())
                    }
                }
            }
            "\n"
        };
        escape_controls(&page.into_string())
    }

    /// Renders a report section. Its heading is the message `{id}-question` followed by `answer`, and its
    /// body is `evidence`.
    fn section(&self, id: &str, answer: &str, evidence: Markup) -> Markup {
        let question = t!(self, &format!("{id}-question"));
        html! { "\n" section id=(id) { h2 { small { (question) } " " (answer) } (evidence) } }
    }

    /// Renders a table of the first `max_rows` items, with headings from the `column-*` messages. `cells`
    /// renders one row.
    fn table<T>(
        &self,
        class: &str,
        columns: &[&str],
        max_rows: usize,
        items: impl ExactSizeIterator<Item = T>,
        cells: impl Fn(T) -> Markup,
    ) -> Markup {
        let all = items.len();
        html! {
            @if all > 0 {
                table class=(class) {
                    (self.table_header(columns))
                    tbody { @for item in items.take(max_rows) { "\n" tr { (cells(item)) } } }
                }
                (self.omitted_rows_note(all.saturating_sub(max_rows)))
            }
        }
    }

    fn table_header(&self, columns: &[&str]) -> Markup {
        html! {
            thead { tr {
                @for column in columns {
                    th.n[matches!(*column, "count" | "amount" | "taken" | "paid-out")] scope="col" {
                        (t!(self, &format!("column-{column}")))
                    }
                }
            } }
        }
    }

    fn omitted_rows_note(&self, rest: usize) -> Markup {
        html! { @if rest > 0 { p.note { (t!(self, "not-listed", n = rest)) } } }
    }

    /// Formats a count with its unit, such as `2 seats`.
    fn count_with_unit(&self, unit: &str, number: impl TryInto<u64>) -> String {
        t!(self, &format!("n-{unit}"), n = number.try_into().unwrap_or_default())
    }

    fn with_remaining_count(&self, list: String, rest: usize) -> String {
        if rest == 0 { list } else { t!(self, "and-more", list = list, n = rest) }
    }

    /// Quotes free text typed by staff. All such text must pass through here, because a report omits it by default.
    fn quote(&self, text: Option<&str>) -> Markup {
        html! { @if let Some(text) = text.filter(|_| !self.figures.reasons_omitted) { " “" (isolate(text)) "”" } }
    }

    fn setting_text(&self) -> SettingText<'_> {
        SettingText { language: self.report.language, clock: self.clock }
    }

    fn date_time(&self, at: Timestamp) -> String {
        self.clock.date_time(at)
    }

    fn time(&self, at: Timestamp) -> Markup {
        html! { time { (self.date_time(at)) } }
    }

    fn duration(&self, ms: i64) -> String {
        if ms < 1_000 { t!(self, "unit-ms", n = ms.max(0)) } else { self.report.language.format_duration(ms) }
    }

    /// Formats an actor header for display, such as `staff key kim`. If the key's name includes its role, the role is
    /// shown only once.
    fn actor(&self, actor: &str) -> String {
        let ActorHeader { kind, name, .. } = ActorHeader::parse(actor);
        let role = if kind == "merchant" { "shop" } else { kind };
        if name == kind || name == role {
            t!(self, "actor-by-role", kind = kind)
        } else if name.starts_with(role) && kind != "timer" {
            t!(self, "actor-by-key", name = name)
        } else {
            t!(self, "actor", kind = kind, name = name)
        }
    }

    /// Returns a showing's title and venue, with its hall and start time if the title is ambiguous. A title that all
    /// showings share is left out.
    fn showing_name(&self, at: u32) -> String {
        let Some(ShowingState { showing, .. }) = self.history.halls.showing_at(at) else {
            return String::new();
        };
        let same = self.showings_titled(&showing.title);
        if same == 1 && showing.title != self.history.title() {
            return self.title_with_place(showing);
        }

        let name = if same == self.history.halls.showings.len() {
            self.history.halls.place_name(showing.venue.as_deref(), &showing.plan)
        } else {
            self.title_with_place(showing)
        };
        format!("{name}, {} {}", self.clock.day(showing.starts_at), self.clock.minute(showing.starts_at))
    }

    /// Returns a showing's title and venue. If the title is ambiguous, the hall follows.
    fn title_with_place(&self, showing: &Showing) -> String {
        let mut parts = vec![showing.title.as_str()];
        let halls = &self.history.halls;
        parts.extend(halls.venue_name(showing.venue.as_deref()));
        if self.showings_titled(&showing.title) > 1 {
            parts.push(halls.hall_name(showing.venue.as_deref(), &showing.plan));
        }
        join_names(parts, " · ")
    }

    fn showings_titled(&self, title: &str) -> usize {
        self.history.halls.showings.iter().filter(|other| other.showing.title == title).count()
    }

    /// Formats seat labels with their showing, such as `G7 G8 (Evening)`.
    fn seats_with_showing(&self, showing: u32, seats: &[u32]) -> String {
        let (named, rest) = seats.split_at(seats.len().min(MAX_NAMED_ITEMS));
        let named = self.with_remaining_count(self.history.halls.seat_labels(showing, named), rest.len());
        format!("{named} ({})", self.showing_name(showing)).trim_start().to_owned()
    }

    fn rule_holds(&self, rule: Rule) -> bool {
        self.report.judge.referee.violations_of_rule(rule) == 0
    }

    /// Returns the section heading that states whether `rule` held or was violated.
    fn rule_heading(&self, rule: Rule) -> String {
        t!(self, &format!("{}-{}", api_name(&rule), if self.rule_holds(rule) { "held" } else { "broken" }))
    }

    /// Returns whether the opening has showings. An opening that only gates a website has none.
    fn has_seats(&self) -> bool {
        !self.history.halls.showings.is_empty()
    }

    fn first_event_of_kind(&self, kind: &str) -> Option<&'a OpeningEvent> {
        self.history.acts.iter().find(|act| act.event.kind() == kind)
    }

    fn lobby_closed_event(&self) -> Option<&'a LobbyClosed> {
        if let Event::LobbyClosed(event) = &*self.first_event_of_kind("LobbyClosed")?.event {
            Some(event)
        } else {
            None
        }
    }
}
