//! Routes for door codes: the signed QR codes that guests show at the door.

use std::fmt::Write;

use axum::extract::State;
use axum::response::{ErrorResponse, Response};
use fast_qr::{ECL, QRBuilder, QRCode};
use serde::{Deserialize, Serialize};
use usher_events::ids::{BookingId, OpeningId, SeatId, ShowingId};
use usher_events::plan::{Money, SeatLabel};
use usher_events::time::{Timestamp, rfc3339};
use usher_http::as_of::AsOf;
use usher_http::body::{IdempotencyKey, Json, Path};
use usher_http::door_code::DoorCode;
use usher_http::problem::Problem;
use usher_http::receipt::ReceiptKeys;
use usher_opening::{AdmissionTicket, CheckIn, Command, Refusal};
use utoipa::ToSchema;
use utoipa_axum::router::OpenApiRouter;
use utoipa_axum::routes;

use super::callers::{BookingManager, Seller};
use super::openapi::BookingResponse;
use super::response::no_store_response;
use super::sender::Sender;
use super::tickets::EmptyBody;
use super::{SharedState, problems, response};
use crate::writer::{Priority, Read};

pub(super) fn routes() -> OpenApiRouter<SharedState> {
    OpenApiRouter::new().routes(routes!(get_door_code, replace_door_code)).routes(routes!(look_up_door_code))
}

/// The capacity of the largest QR code, in bytes.
const MAX_DOOR_CODE_BYTES: usize = 2_953;

/// The maximum total size of the seat labels in a door code, in bytes. A larger QR code is too dense to scan
/// from a phone screen.
const MAX_LABEL_BYTES: usize = 400;

/// Returns the seat labels that fit in a door code, and the total number of seats if some were left out.
fn fitting_seat_labels(places: &[SeatLabel]) -> (Vec<String>, Option<usize>) {
    let mut bytes = 0;
    let fits = |label: &String| {
        bytes += label.len() + 3;
        bytes <= MAX_LABEL_BYTES
    };
    let labels: Vec<String> = places.iter().map(SeatLabel::text).take_while(fits).collect();
    let count = (labels.len() < places.len()).then_some(places.len());
    (labels, count)
}

fn sign_door_code(
    keys: &ReceiptKeys,
    opening: &OpeningId,
    ticket: &AdmissionTicket,
) -> Result<String, Problem> {
    let AdmissionTicket { booking, reference, showing, places, .. } = ticket;
    let (seats, count) = fitting_seat_labels(&places.places());
    keys.sign_booking(&DoorCode {
        opening: opening.clone(),
        showing: showing.clone(),
        reference: reference.clone().unwrap_or_else(|| booking.0.to_string()),
        booking: Some(*booking),
        seats,
        count,
    })
}

/// Renders a door code as a QR code. Returns the SVG path and the width in modules.
fn render_qr(code: &str) -> Result<(String, usize), Problem> {
    // Use the lowest error correction: a screen cannot be damaged like paper, and a smaller code scans
    // faster.
    let drawn = QRBuilder::new(code).ecl(ECL::L).build().map_err(Problem::internal)?;
    Ok((qr_svg_path(&drawn), drawn.size))
}

/// A booking's door code.
#[derive(Serialize, ToSchema)]
#[schema(as = CodeAnswer)]
struct DoorCodeResponse {
    /// A JWT containing the showing, the booking reference and the seats.
    #[schema(example = "eyJ0eXAiOiJ1c2hlci1ib29raW5nK2p3dCIsImFsZyI6IkVkRFNBIn0...")]
    code: String,
    /// The code as a QR code: an SVG path of its dark modules, to be drawn with a stroke width of one unit.
    #[schema(example = "M0 0.5h7M8 0.5h1M11 0.5h3")]
    qr: String,
    /// Width and height of the QR code in modules, excluding the quiet zone.
    #[schema(example = 61)]
    qr_size: usize,
    #[schema(value_type = String, example = "3.1042")]
    as_of: AsOf,
}

/// Builds an SVG path with one horizontal line for each run of dark QR modules.
fn qr_svg_path(code: &QRCode) -> String {
    let mut path = String::new();
    for y in 0..code.size {
        let mut x = 0;
        for run in code[y].chunk_by(|a, b| a.value() == b.value()) {
            if run[0].value() {
                // Writing to a string cannot fail.
                let _ = write!(path, "M{x} {y}.5h{}", run.len());
            }
            x += run.len();
        }
    }
    path
}

/// Get a booking's door code.
///
/// The code is signed, so a door can verify it offline with the keys at `/.well-known/usher-receipts.json`. It
/// admits whoever presents it, and the visitor can keep it or pass it on.
#[utoipa::path(
    post, path = "/v1/openings/{opening}/bookings/{booking}/code", operation_id = "code", tag = "seats",
    security(("visitor" = []), ("merchant" = []), ("operator" = []), ("channel" = [])),
    params(("opening" = String, Path), ("booking" = uuid::Uuid, Path)),
    request_body = EmptyBody,
    responses(
        (status = 200, description = "The code, which is the same for every request", body = DoorCodeResponse),
        (status = 404, description = "Problem `unknown-opening` or `unknown-booking`"),
        (status = 409, description = "Problem `booking-cancelled`")
    )
)]
async fn get_door_code(
    State(state): State<SharedState>,
    Path((opening, booking)): Path<(OpeningId, BookingId)>,
    BookingManager(sender): BookingManager,
    Json(EmptyBody {}): Json<EmptyBody>,
) -> Result<Response, ErrorResponse> {
    let keys = &*state.receipts;
    let Sender { actor, venues, .. } = sender;
    state.record_read_by(&opening, &actor);

    let read =
        Read::new(Priority::High, move |opening| opening.admission_ticket_for(&actor, &venues, booking));
    let (ticket, as_of) = state.read(&opening, read.proving_ownership()).await?;

    let code = sign_door_code(keys, &opening, &ticket)?;
    let (qr, qr_size) = render_qr(&code)?;
    Ok(no_store_response(&DoorCodeResponse { code, qr, qr_size, as_of })?)
}

/// Replace a leaked door code.
///
/// The booking gets a new reference, and with it a new code. Doors refuse the former ones. The shop is notified by
/// webhook.
#[utoipa::path(
    delete, path = "/v1/openings/{opening}/bookings/{booking}/code", operation_id = "replace_code", tag = "seats",
    security(("merchant" = []), ("operator" = []), ("channel" = [])),
    params(("opening" = String, Path), ("booking" = uuid::Uuid, Path), ("Idempotency-Key" = uuid::Uuid, Header)),
    responses(
        (status = 200, description = "The booking with its new reference", body = BookingResponse),
        (status = 404, description = "Problem `unknown-opening` or `unknown-booking`"),
        (status = 409, description = "Problem `booking-cancelled`"),
        (status = 422, description = "Problem `id-reused`")
    )
)]
async fn replace_door_code(
    State(state): State<SharedState>,
    Path((opening, booking)): Path<(OpeningId, BookingId)>,
    Seller(sender): Seller,
    IdempotencyKey(id): IdempotencyKey,
) -> Result<Response, Problem> {
    response::created_as_ok(state.decide(opening, Some(id), sender, Command::ReplaceCode { booking }).await)
}

/// A door code that was saved or sent to another device.
#[derive(Debug, Deserialize, utoipa::ToSchema)]
#[serde(deny_unknown_fields)]
struct CodeBody {
    /// The door code, exactly as issued.
    #[schema(example = "eyJ0eXAiOiJ1c2hlci1ib29raW5nK2p3dCIsImFsZyI6IkVkRFNBIn0...")]
    code: String,
}

/// The booking that a door code belongs to.
#[derive(Serialize, ToSchema)]
#[schema(as = CodedAnswer)]
pub(super) struct AdmissionTicketResponse {
    /// The door code. Omitted if the request contained it.
    #[serde(skip_serializing_if = "Option::is_none")]
    code: Option<String>,
    /// The QR code, as returned to the visitor who booked.
    #[schema(example = "M0 0.5h7M8 0.5h1M11 0.5h3")]
    qr: String,
    #[schema(example = 61)]
    qr_size: usize,
    #[schema(value_type = uuid::Uuid)]
    booking: BookingId,
    /// Human-readable booking reference.
    #[schema(required = true, example = "K7M-4QXA")]
    reference: Option<String>,
    #[schema(value_type = String, example = "gangnam-1-1900")]
    showing: ShowingId,
    #[schema(value_type = Vec<String>, example = json!(["G7", "G8"]))]
    seats: Vec<SeatId>,
    /// Each seat's label, ticket type and price.
    #[schema(example = json!([{
        "seat": "G7", "zone": "Floor", "row": "G", "number": "7", "category": "Prime", "ticket_type": "Youth",
        "price": {"amount": 9000, "currency": "KRW"},
    }]))]
    places: Vec<SeatLabel>,
    /// The amount to pay at the venue. Omitted if nothing is due.
    #[serde(skip_serializing_if = "Option::is_none")]
    due: Option<Money>,
    /// When the ticket was used. Omitted if nobody has checked in.
    #[serde(skip_serializing_if = "Vec::is_empty")]
    #[schema(required = false)]
    check_ins: Vec<TicketUse>,
    #[schema(value_type = String, example = "3.1042")]
    as_of: AsOf,
}

/// A check-in, as the ticket's holder sees it.
#[derive(Serialize, ToSchema)]
struct TicketUse {
    #[serde(with = "rfc3339")]
    #[schema(value_type = String, format = DateTime, example = "2026-03-02T09:41:00Z")]
    at: Timestamp,
    /// The seats that were checked in; empty for the whole booking.
    #[schema(value_type = Vec<String>, example = json!(["G7"]))]
    seats: Vec<SeatId>,
}

impl AdmissionTicketResponse {
    fn new(ticket: AdmissionTicket, code: &str, as_of: AsOf) -> Result<Self, Problem> {
        let AdmissionTicket { booking, reference, showing, seats, places, due, check_ins, .. } = ticket;
        let (qr, qr_size) = render_qr(code)?;
        let places = places.places();
        let check_ins =
            check_ins.into_iter().map(|CheckIn { at, seats, .. }| TicketUse { at, seats }).collect();
        Ok(Self {
            code: None,
            qr,
            qr_size,
            booking,
            reference,
            showing,
            seats,
            places,
            due,
            check_ins,
            as_of,
        })
    }

    /// Describes a ticket to its owner, who does not have the door code yet.
    pub(super) fn with_code(
        ticket: AdmissionTicket,
        keys: &ReceiptKeys,
        opening: &OpeningId,
        as_of: AsOf,
    ) -> Result<Self, Problem> {
        let code = sign_door_code(keys, opening, &ticket)?;
        let response = Self::new(ticket, &code, as_of)?;
        Ok(Self { code: Some(code), ..response })
    }
}

/// Look up an admission ticket by its door code.
///
/// Lets the owner open the ticket on another device. Only the code is required, e.g. from a link that they sent to
/// themselves or from the organiser's e-mail.
#[utoipa::path(
    post, path = "/v1/openings/{opening}/codes", operation_id = "coded", tag = "seats",
    params(("opening" = String, Path)),
    request_body = CodeBody,
    responses(
        (status = 200, description = "The current booking", body = AdmissionTicketResponse),
        (status = 404, description = "Problem `unknown-opening`; `unknown-booking`: no booking in this opening has \
            this code"),
        (status = 409, description = "Problem `booking-cancelled` or `code-replaced`")
    )
)]
async fn look_up_door_code(
    State(state): State<SharedState>,
    Path(opening): Path<OpeningId>,
    Json(CodeBody { code }): Json<CodeBody>,
) -> Result<Response, ErrorResponse> {
    state.check_opening_known(&opening)?;
    let unknown = || problems::from_refusal(&Refusal::UnknownBooking);
    let door_code = verify_door_code(&state, &code);
    let door_code = door_code.filter(|door_code| door_code.opening == opening).ok_or_else(unknown)?;

    let read = Read::new(Priority::High, move |opening| {
        opening.admission_ticket(opening.booking_with_code(&door_code.reference, door_code.booking)?)
    });
    let (ticket, as_of) = state.read(&opening, read.proving_ownership()).await?;
    Ok(no_store_response(&AdmissionTicketResponse::new(ticket, &code, as_of)?)?)
}

/// Refuses a code whose reference is unknown, or belongs to another booking. A replaced code passes, because an offline
/// door's check-in is recorded even then.
pub(super) async fn check_booking_known(state: &SharedState, code: &DoorCode) -> Result<(), ErrorResponse> {
    let DoorCode { reference, booking, .. } = code.clone();
    let read =
        Read::new(Priority::High, move |opening| match opening.booking_with_code(&reference, booking) {
            Ok(_) | Err(Refusal::CodeReplaced) => Ok(()),
            Err(refusal) => Err(refusal),
        });

    state.read(&code.opening, read.proving_ownership()).await.map(drop)
}

/// Decodes a door code. Returns `None` if this deployment did not sign it.
pub(super) fn verify_door_code(state: &SharedState, code: &str) -> Option<DoorCode> {
    Some(code)
        .filter(|code| code.len() <= MAX_DOOR_CODE_BYTES)
        .and_then(|code| state.receipts.read_booking(code).ok())
}
