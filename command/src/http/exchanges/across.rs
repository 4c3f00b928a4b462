//! Runs an exchange between two openings, on the instance that owns the old booking.
//!
//! The old booking's writer accepts one exchange, the other opening makes the new booking, and then the old one ends.
//! Each step can be repeated, and the old booking says which are left, so any later request can go on from there.

use axum::http::StatusCode;
use axum::response::{ErrorResponse, Response};
use serde_json::{Map, Value};
use usher_events::event::ExchangeLink;
use usher_events::ids::{BookingId, HoldId, OpeningId};
use usher_http::as_of::AsOf;
use usher_http::auth::venues::authorize_at_venues;
use usher_http::auth::{Caller, Right};
use usher_http::problem::{Problem, ProblemType};
use usher_opening::{Command, CommandResult, ExchangeRequest, Refusal, UnfinishedExchange};

use super::steps::{Step, StepFailure};
use crate::http::sender::Sender;
use crate::http::{SharedState, problems, response};
use crate::writer::{Priority, Read, Reply};

/// The refusals which prove that the new booking was not made, and never will be.
const FINAL_PROBLEMS: [ProblemType; 3] =
    [ProblemType::HoldOver, ProblemType::HoldBooked, ProblemType::IdReused];

pub(super) struct ExchangeAcrossOpenings {
    pub(super) state: SharedState,
    pub(super) caller: Caller,
    /// The caller in the old booking's opening.
    pub(super) sender: Sender,
    pub(super) opening: OpeningId,
    pub(super) booking: BookingId,
    pub(super) new_booking: BookingId,
}

/// How far the exchange has come, according to the old booking.
enum Progress {
    /// It never started, or was undone.
    None,
    Unfinished(Box<UnfinishedExchange>, Box<ExchangeLink>),
    Finished(Box<ExchangeLink>),
}

/// What has become of the new booking, for good.
enum Outcome {
    Made(Map<String, Value>),
    Refused,
}

impl ExchangeAcrossOpenings {
    /// Starts the exchange if there is a `request`, and finishes it. Responds with the new booking.
    pub(super) async fn finish(
        self,
        request: Option<(OpeningId, Box<ExchangeRequest>)>,
    ) -> Result<Response, ErrorResponse> {
        let requested = request.clone();
        // A repeated request fails to start, so the old booking has the last word.
        let not_started = match request {
            Some((new_opening, request)) => {
                self.start(new_opening, request).await.err().unwrap_or_else(|| id_reused().into())
            }
            None => {
                Problem::invalid("hold", "required, because no exchange has this id, or it was undone").into()
            }
        };
        let check_is_repetition = |new: &ExchangeLink, hold: Option<HoldId>| {
            let differs = requested.as_ref().is_some_and(|(opening, request)| {
                let is_other_difference =
                    request.difference.is_some() && request.difference != new.difference;
                *opening != new.opening || request.hold != hold || is_other_difference
            });
            if differs { Err(id_reused()) } else { Ok(()) }
        };

        match self.progress().await? {
            (Progress::None, ..) => Err(not_started),
            (Progress::Finished(new), _, as_of) => {
                let booking = self.step(&new.opening, Step::Read { booking: new.booking }).await??;
                let hold = booking.get("hold").and_then(|hold| serde_json::from_value(hold.clone()).ok());
                check_is_repetition(&new, hold)?;
                Ok(respond_with_new_booking(StatusCode::OK, booking, &as_of)?)
            }
            (Progress::Unfinished(exchange, old), old_booking, _) => {
                check_is_repetition(&exchange.new, Some(exchange.order.hold))?;

                // An offline door may have reported the old ticket as used since the start.
                let outcome = match old_booking {
                    CommandResult::Booking { is_checked_in: true, .. } => {
                        self.release_hold(&exchange, &old).await?
                    }
                    _ => self.make_new_booking(&exchange, &old).await?,
                };

                let as_of = self.end(&outcome).await?;
                match outcome {
                    Outcome::Made(booking) => {
                        Ok(respond_with_new_booking(StatusCode::CREATED, booking, &as_of)?)
                    }
                    Outcome::Refused => Err(undone(&exchange.new).with("as_of", as_of).into()),
                }
            }
        }
    }

    /// Undoes the exchange, unless its new booking is made. Responds with the old booking.
    pub(super) async fn undo(self) -> Result<Response, ErrorResponse> {
        if let (Progress::Unfinished(exchange, old), ..) = self.progress().await? {
            self.end(&self.release_hold(&exchange, &old).await?).await?;
        }

        match self.progress().await? {
            (Progress::Finished(new), _, as_of) => {
                Err(problems::from_refusal(&Refusal::BookingExchanged { new }).with("as_of", as_of).into())
            }
            (_, old_booking, as_of) => Ok(response::respond_with_resource(&old_booking, as_of)?),
        }
    }

    async fn make_new_booking(
        &self,
        exchange: &UnfinishedExchange,
        old: &ExchangeLink,
    ) -> Result<Outcome, ErrorResponse> {
        match self.book(exchange, old).await? {
            // The hold or its showing was changed, and could be changed back. Only the hold's end makes the refusal final.
            Err(failure) if failure.is(ProblemType::Invalid) => self.release_hold(exchange, old).await,
            booked => Ok(Outcome::of(booked)?),
        }
    }

    async fn start(
        &self,
        new_opening: OpeningId,
        exchange: Box<ExchangeRequest>,
    ) -> Result<(), ErrorResponse> {
        let quote = self.step(&new_opening, Step::Quote(exchange.clone())).await??;
        let quote = serde_json::from_value(quote.into()).map_err(Problem::internal)?;

        self.decide(Command::StartExchange { booking: self.booking, new_opening, exchange, quote })
            .await
            .map(drop)
    }

    async fn book(
        &self,
        exchange: &UnfinishedExchange,
        old: &ExchangeLink,
    ) -> Result<Result<Map<String, Value>, StepFailure>, Problem> {
        let step = Step::Book { exchange: Box::new(exchange.clone()), old: Box::new(old.clone()) };
        self.step(&exchange.new.opening, step).await
    }

    /// Ends the hold, unless it has ended. Trying to book it then tells whether the new booking was made.
    async fn release_hold(
        &self,
        exchange: &UnfinishedExchange,
        old: &ExchangeLink,
    ) -> Result<Outcome, ErrorResponse> {
        match self.step(&exchange.new.opening, Step::Release { hold: exchange.order.hold }).await? {
            Err(failure) if !is_final(&failure) => Err(failure.into()),
            _ => Ok(Outcome::of(self.book(exchange, old).await?)?),
        }
    }

    async fn end(&self, outcome: &Outcome) -> Result<AsOf, ErrorResponse> {
        let is_made = matches!(outcome, Outcome::Made(_));
        self.decide(Command::EndExchange { booking: self.booking, new_booking: self.new_booking, is_made })
            .await
    }

    /// Reads the old booking as it is now.
    async fn progress(&self) -> Result<(Progress, CommandResult, AsOf), ErrorResponse> {
        let venues = self.sender.venues.clone();
        let booking = self.booking;
        let read = Read::new(Priority::High, move |opening| opening.booking(&venues, booking));
        let (old_booking, as_of) = self.state.read(&self.opening, read.proving_ownership()).await?;

        Ok((self.progress_of(&old_booking), old_booking, as_of))
    }

    fn progress_of(&self, old_booking: &CommandResult) -> Progress {
        match old_booking {
            CommandResult::Booking { exchanged_for: Some(new), .. } if new.booking == self.new_booking => {
                Progress::Finished(new.clone())
            }
            CommandResult::Booking { unfinished_exchange: Some(exchange), showing, .. }
                if exchange.new.booking == self.new_booking =>
            {
                let opening = self.opening.clone();
                let old = ExchangeLink {
                    opening,
                    booking: self.booking,
                    showing: showing.clone(),
                    ..exchange.new.clone()
                };
                Progress::Unfinished(exchange.clone(), Box::new(old))
            }
            _ => Progress::None,
        }
    }

    /// Sends `command` to the old booking's writer.
    async fn decide(&self, command: Command) -> Result<AsOf, ErrorResponse> {
        let partition = self.state.writers.partition_of(&self.opening);
        match self.state.submit(&self.opening, None, self.sender.clone(), command)?.await {
            Ok(Reply::Done { position, .. }) => Ok(AsOf::one(partition, position)),
            reply => Err(response::respond(&self.opening, partition, reply).into()),
        }
    }

    /// Runs `step` in the new booking's opening, with the caller's rights there.
    async fn step(
        &self,
        opening: &OpeningId,
        step: Step,
    ) -> Result<Result<Map<String, Value>, StepFailure>, Problem> {
        let (_, venues) = authorize_at_venues(&self.caller, Right::Sell, opening)?;
        step.run(&self.state, opening, &self.sender.actor, venues).await
    }
}

impl Outcome {
    /// Fails if the new booking may exist, or may still be made.
    fn of(booked: Result<Map<String, Value>, StepFailure>) -> Result<Self, StepFailure> {
        match booked {
            Ok(booking) => Ok(Self::Made(booking)),
            Err(failure) if is_final(&failure) => Ok(Self::Refused),
            Err(failure) => Err(failure),
        }
    }
}

fn is_final(failure: &StepFailure) -> bool {
    FINAL_PROBLEMS.into_iter().any(|problem| failure.is(problem))
}

fn undone(new: &ExchangeLink) -> Problem {
    let detail = "the exchange was undone, because its hold has ended or changed, or the old ticket was used; reverse \
                  the difference";
    Problem::of(ProblemType::ExchangeUndone).detail(detail).with("difference", &new.difference)
}

fn id_reused() -> Problem {
    problems::from_refusal(&Refusal::IdReused)
}

/// The response's `as_of` covers both bookings.
fn respond_with_new_booking(
    status: StatusCode,
    mut booking: Map<String, Value>,
    old_as_of: &AsOf,
) -> Result<Response, Problem> {
    let new_as_of = booking.get("as_of").and_then(Value::as_str).unwrap_or_default();
    let new_as_of: AsOf = new_as_of.parse().map_err(Problem::internal)?;
    booking.insert("as_of".to_owned(), old_as_of.merged(&new_as_of).to_string().into());

    response::json_response(status, &booking)
}
