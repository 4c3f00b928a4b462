//! Renders the report's sections on admission order and on the fairness of the draw.

use maud::{Markup, html};
use usher_events::event::{DrawHeld, Event, OpeningScheduled};
use usher_events::ids::Hash;
use usher_events::time::Timestamp;

use super::plot::{TimeAxis, dots_path, format_coordinate, grid_line_values, label, path_element, plot};
use super::{MAX_TABLE_ROWS, ReportPage, hash_markup};
use crate::formatting::format_count;
use crate::history::TransitionCause;
use crate::rule_checker::Rule;

/// Maximum number of dots in a scatter plot. More would merge into a grey cloud.
const MAX_SCATTER_PLOT_DOTS: usize = 2_000;

/// Returns the sampling step n: plotting every nth of `all` points stays within `MAX_SCATTER_PLOT_DOTS`.
fn sampling_step(all: usize) -> usize {
    all.div_ceil(MAX_SCATTER_PLOT_DOTS).max(1)
}

/// One admission, with the time at which the visitor's turn first came.
struct Admission {
    number: u32,
    admitted_at: Timestamp,
    due_at: Timestamp,
    had_missed_turn: bool,
    /// Whether the visitor's previous turn ended without seats.
    was_requeued: bool,
    /// Whether that was because they chose to wait for a venue.
    had_chosen_to_wait: bool,
}

#[allow(clippy::cast_precision_loss, reason = "visitor counts are far below 2^52")]
fn average(numbers: &[u32]) -> f64 {
    numbers.iter().map(|number| f64::from(*number)).sum::<f64>() / numbers.len().max(1) as f64
}

impl ReportPage<'_> {
    /// Plots queue numbers up to `max_number` against time, with grid lines.
    #[allow(
        clippy::cast_possible_truncation,
        clippy::cast_sign_loss,
        reason = "pixel coordinates and queue numbers are small and not negative"
    )]
    fn scatter_plot(
        &self,
        about: &str,
        axis: &TimeAxis,
        (max_number, height): (f64, u32),
        shapes: Markup,
    ) -> Markup {
        let rules = grid_line_values(max_number);
        let across = |rule: &f64| {
            format!(
                "M{} {}H{}",
                format_coordinate(axis.from),
                format_coordinate(max_number - rule),
                format_coordinate(axis.to)
            )
        };
        let grid: String = rules.iter().map(across).collect();

        plot(
            height + 34,
            &t!(self, about),
            html! {
                (axis.plot_area(10, height, max_number, html! { (path_element("rule", &grid)) (shapes) }))
                @for rule in &rules {
                    @let y = 6 + ((max_number - rule) / max_number * f64::from(height)) as u32;
                    (label(0.0, y, "soft halo", "start",
                        &t!(self, "queue-number", list = format_count(*rule as u64))))
                }
                (axis.tick_labels(height + 10, self.clock))
            },
        )
    }

    fn admissions(&self) -> Vec<Admission> {
        let mut missed = vec![false; self.history.visitors.len()];
        let mut requeued = missed.clone();
        let mut chose_to_wait = missed.clone();
        // A visitor's turn came when their queue number, or a greater one, was first admitted.
        let mut admissions: Vec<Admission> = Vec::new();
        let mut reached: Vec<(u32, Timestamp)> = Vec::new();
        for step in &self.history.steps {
            let visitor = step.visitor as usize;
            missed[visitor] |= step.how == TransitionCause::Missed;
            requeued[visitor] |=
                matches!(step.how, TransitionCause::Requeued { .. } | TransitionCause::WaitStarted);
            chose_to_wait[visitor] |= self.history.is_choice_to_wait(step);
            if step.how != TransitionCause::Admitted {
                continue;
            }

            let number = self.history.visitors[visitor].number;
            let at = step.when.at;
            if reached.last().is_none_or(|(last, _)| *last < number) {
                reached.push((number, at));
            }
            let reached_index = reached.partition_point(|(last, _)| *last < number);
            let due_at = reached.get(reached_index).map_or(at, |(_, due_at)| *due_at);

            admissions.push(Admission {
                number,
                admitted_at: at,
                due_at,
                had_missed_turn: missed[visitor] && !requeued[visitor],
                was_requeued: std::mem::take(&mut requeued[visitor]),
                had_chosen_to_wait: std::mem::take(&mut chose_to_wait[visitor]),
            });
        }
        admissions
    }

    pub(super) fn order_section(&self) -> Markup {
        let admissions = self.admissions();
        let (Some(first), Some(last)) = (admissions.first(), admissions.last()) else { return html! {} };

        let axis = TimeAxis::new(self.opened_at, first.admitted_at.min(self.opened_at), last.admitted_at);
        let max_number =
            f64::from(admissions.iter().map(|admission| admission.number).max().unwrap_or(1).max(1));
        let late = |admission: &&Admission| admission.admitted_at > admission.due_at;
        let point = |admission: &Admission| {
            (axis.x_of(admission.admitted_at), max_number - f64::from(admission.number))
        };
        let drawn = sampling_step(admissions.len());
        let some = || admissions.iter().step_by(drawn);

        let tail = |admission: &Admission| {
            let y = format_coordinate(max_number - f64::from(admission.number));
            format!(
                "M{} {y}H{}",
                format_coordinate(axis.x_of(admission.due_at)),
                format_coordinate(axis.x_of(admission.admitted_at))
            )
        };
        let tails = |missed: bool| {
            some().filter(late).filter(|it| it.had_missed_turn == missed).map(tail).collect::<String>()
        };
        let shapes = html! {
            (path_element("tail", &tails(false))) (path_element("tail missed", &tails(true)))
            (path_element("dot", &dots_path(some().map(point))))
        };

        let later = admissions.iter().filter(late).count();
        let missed = admissions.iter().filter(late).filter(|admission| admission.had_missed_turn).count();
        let requeued = admissions.iter().filter(late).filter(|admission| admission.was_requeued).count();
        let waited = admissions.iter().filter(late).filter(|admission| admission.had_chosen_to_wait).count();
        let calls = self.history.steps.iter().filter(|step| step.how == TransitionCause::Called).count();

        self.section(
            "order",
            &self.rule_heading(Rule::Order),
            html! {
                p {
                    (t!(self, "order-text", all = admissions.len(), in_turn = admissions.len() - later))
                    // Explain late admissions by the visitors' absence only if the admission order rule held.
                    @if later > 0 && self.rule_holds(Rule::Order) {
                        " " (t!(self, "order-late", away = later - missed - requeued, missed = missed))
                        @if requeued > waited { " " (t!(self, "order-requeued", requeued = requeued - waited)) }
                        @if waited > 0 { " " (t!(self, "order-waited", waited = waited)) }
                    }
                    @if calls > 0 { " " (t!(self, "order-calls", calls = calls)) }
                }
                (self.scatter_plot("order-chart", &axis, (max_number, 470), shapes))
                (self.sampling_note(drawn))
            },
        )
    }

    fn sampling_note(&self, step: usize) -> Markup {
        html! { @if step > 1 { p.note { (t!(self, "chart-sampled", n = step)) } } }
    }

    pub(super) fn draw_section(&self) -> Markup {
        let (Some(Event::DrawHeld(draw)), Some(announced)) =
            (self.history.drawn.as_deref(), self.history.initial_schedule())
        else {
            return html! {};
        };

        let answer = match self.rule_holds(Rule::Draw) {
            true if self.figures.totals.drawn == 0 => return html! {},
            true if self.draw_warning().is_some() => t!(self, "draw-open-to-influence"),
            _ => self.rule_heading(Rule::Draw),
        };

        let visitors: Vec<_> = self.history.visitors.iter().filter(|visitor| visitor.number > 0).collect();
        let axis = self.time_axis().trimmed_to(visitors.iter().map(|visitor| visitor.joined.at));
        let max_number = f64::from(visitors.iter().map(|visitor| visitor.number).max().unwrap_or(1));
        let drawn = sampling_step(visitors.len());
        let some = visitors.iter().step_by(drawn).filter(|visitor| axis.contains(visitor.joined.at));
        let points =
            some.map(|visitor| (axis.x_of(visitor.joined.at), max_number - f64::from(visitor.number)));

        self.section(
            "draw",
            &answer,
            html! {
                p { (t!(self, "draw-text")) @if let Some(chance) = self.compare_with_chance() { " " (chance) } }
                (self.scatter_plot("draw-chart", &axis, (max_number, 330), path_element("dot fine", &dots_path(points))))
                (self.sampling_note(drawn))
                (self.draw_values_table(draw, announced))
                p { (t!(self, "draw-verify")) }
                pre { code { "usher verify-draw https://.../v1/openings/" (self.figures.opening) } }
            },
        )
    }

    /// Compares the mean drawn numbers of the first and the last sixth of the lobby with what chance
    /// predicts.
    fn compare_with_chance(&self) -> Option<String> {
        let lobby = self.history.steps.iter().filter(|step| step.how == TransitionCause::Drawn);
        let mut lobby: Vec<_> = lobby.map(|step| &self.history.visitors[step.visitor as usize]).collect();
        lobby.sort_by_key(|visitor| visitor.joined);
        let numbers: Vec<u32> = lobby.iter().map(|visitor| visitor.number).collect();
        let part = Some(numbers.len() / 6).filter(|part| *part >= 10)?;
        let early = average(&numbers[..part]);
        let late = average(&numbers[numbers.len() - part..]);
        #[allow(clippy::cast_precision_loss, reason = "visitor counts are far below 2^52")]
        let (all, some) = (numbers.len() as f64, part as f64);
        // Two standard deviations of the mean of a sample without replacement.
        let spread = ((all + 1.0) * (all - some) / (12.0 * some)).sqrt() * 2.0;
        let [early, late, mean, spread] = [early, late, (all + 1.0) / 2.0, spread].map(f64::round);
        Some(t!(self, "draw-chance", part = part, early = early, late = late, mean = mean, spread = spread))
    }

    /// Renders a table of the values that determine the draw.
    fn draw_values_table(&self, draw: &DrawHeld, announced: &OpeningScheduled) -> Markup {
        let mut rows = vec![(announced.at, t!(self, "draw-commitment"), announced.seed_commitment)];
        if let Some(lobby) = self.lobby_closed_event() {
            rows.push((
                lobby.at,
                t!(self, "draw-lobby", tickets = self.count_with_unit("tickets", lobby.count)),
                lobby.cohort_root,
            ));
        }
        if let (Some(named), Some(value)) = (&announced.beacon, &draw.beacon) {
            let says = t!(self, "draw-beacon", round = value.round, source = value.source.as_str());
            rows.push((named.round_at, says, value.randomness));
        }
        rows.push((draw.at, t!(self, "draw-seed"), draw.seed));
        let row = |(at, what, value): &(Timestamp, String, Hash)| {
            html! {
                th scope="row" { (self.time(*at)) } td { (what) } td { (hash_markup(value)) }
            }
        };
        self.table("rows", &["when", "event", "value"], MAX_TABLE_ROWS, rows.iter(), row)
    }
}
