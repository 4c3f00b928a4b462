//! `usher audit why`: explains what happened to a ticket, a seat or a payment.

use std::process::ExitCode;

use clap::Args;
use usher_audit::why::Explainer;
use usher_config::Config;
use usher_events::ids::Ticket;
use usher_text::terminal;

use super::{AuditError, Lang, OpeningOptions, reading};

#[derive(Debug, Args)]
pub struct Options {
    #[command(flatten)]
    of: OpeningOptions,
    #[command(flatten)]
    what: ExplainTarget,
    /// Show who had the seat at this time, e.g. `2026-12-15T20:27:26+09:00`. The zone defaults to `--time-zone`,
    /// and the date to the day of the opening.
    #[arg(long, value_name = "TIME", requires = "seat")]
    at: Option<String>,
    /// Output language.
    #[arg(long, value_enum, default_value = "en")]
    lang: Lang,
    /// Quote the reasons that staff typed, which can contain names.
    #[arg(long)]
    include_reasons: bool,
}

#[derive(Debug, Args)]
#[group(required = true, multiple = false)]
struct ExplainTarget {
    /// Explain when and why a queue ticket was admitted, and what its visitor got.
    #[arg(long, value_name = "TICKET")]
    ticket: Option<Ticket>,
    /// Show who had a seat, e.g. `evening/G7`, or `G7` if only one showing has it.
    #[arg(long, value_name = "SEAT")]
    seat: Option<String>,
    /// Show the outcome of a payment, by booking reference, booking id or the shop's payment reference.
    #[arg(long, value_name = "REFERENCE")]
    booking: Option<String>,
}

pub(super) async fn run(config: &Config, options: Options) -> Result<ExitCode, AuditError> {
    let Options { of, what, at, lang, include_reasons } = options;
    let language = lang.into();
    let (history, _) = reading::read_opening_history(config, &of).await?;
    let clock = &of.clock(&history);
    let at = at.map(|at| clock.parse(&at, history.began_at())).transpose().map_err(AuditError::Asked)?;
    let explainer =
        Explainer { history: &history, clock }.in_language(language).including_reasons(include_reasons);
    let explanation = match (&what.ticket, &what.seat, &what.booking) {
        (Some(ticket), ..) => explainer.ticket(ticket),
        (_, Some(seat), _) => explainer.seat(seat, at),
        (.., booking) => explainer.booking(booking.as_deref().unwrap_or_default()),
    };
    let explanation = explanation.map_err(|unknown| AuditError::bad_request(unknown.text(language)))?;
    Ok(terminal::print(&explanation.text(clock, history.partition)))
}
