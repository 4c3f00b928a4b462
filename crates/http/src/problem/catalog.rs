//! Every problem type of the API. The API reference lists them in this order.
//!
//! An entry has the status, the stable name, the title, the cause and the remedy. It may end with an example
//! of the type's own [fields](super::fields).

use super::problem_type::problem_types;

problem_types! {
    // Any request.
    Malformed = BAD_REQUEST "malformed" "Malformed request",
        cause: "The JSON, a parameter or a header cannot be parsed, or a parameter is unknown.",
        remedy: "Correct what `field` and `detail` name.",
        fields: {"field": "seats"};
    Invalid = UNPROCESSABLE_ENTITY "invalid" "Invalid field value",
        cause: "A field is unknown, missing, of the wrong type or out of range, or contradicts another.",
        remedy: "Correct what `field` and `detail` name.",
        fields: {"field": "seats"};
    TooLarge = PAYLOAD_TOO_LARGE "too-large" "The request is too large",
        cause: "The body, or the event that it would produce, exceeds a size limit.",
        remedy: "Send less at once. Add plans and showings one by one.",
        fields: {"max_bytes": 65536};
    UnsupportedMediaType = UNSUPPORTED_MEDIA_TYPE "unsupported-media-type" "The body is not JSON",
        cause: "The request has a body that is not declared as JSON.",
        remedy: "Send `Content-Type: application/json`.";
    MethodNotAllowed = METHOD_NOT_ALLOWED "method-not-allowed" "Method not allowed",
        cause: "The route does not support this method.",
        remedy: "Use a method from the `Allow` header.";
    NotFound = NOT_FOUND "not-found" "Resource not found",
        cause: "The route or resource does not exist, or the caller may not see it. `detail` says which.",
        remedy: "Check the ids. To read your own write, pass its `as_of` as `?after=`.";
    Unauthorized = UNAUTHORIZED "unauthorized" "Authentication required",
        cause: "The credential is missing, unknown or revoked.",
        remedy: "Send a secret, pass or API key as `Authorization: Bearer`.";
    Forbidden = FORBIDDEN "forbidden" "Permission denied",
        cause: "The credential is valid, but not for this action, opening or ticket. If `reason` is `other-venue`, the key is for another venue than the showing's.",
        remedy: "Use a credential with one of the route's roles.";
    PassRefused = UNAUTHORIZED "pass-refused" "Pass rejected",
        cause: "The pass has expired, is for another opening, or is not validly signed.",
        remedy: "Get a new pass with `PUT .../entry`.";
    IdReused = UNPROCESSABLE_ENTITY "id-reused" "Id reused with different content",
        cause: "The id was already accepted with different content.",
        remedy: "Retry with the original content, or use a new id for a new action.";
    IdInUse = CONFLICT "id-in-use" "The id is in use",
        cause: "The id belongs to another visitor, or the queue ticket to somebody whom the claim does not name.",
        remedy: "Generate a new random UUID, or join with a new secret.";
    Internal = INTERNAL_SERVER_ERROR "internal" "Internal server error",
        cause: "usher failed unexpectedly, and logged the cause.",
        remedy: "Retry with the same id. If it persists, give the operator the `X-Request-Id`.";

    // Openings, plans and showings.
    UnknownOpening = NOT_FOUND "unknown-opening" "Opening not found",
        cause: "No opening has this id.",
        remedy: "Check the id, or schedule the opening first.";
    UnknownPlan = NOT_FOUND "unknown-plan" "Plan not found",
        cause: "The opening has no plan of this name.",
        remedy: "Add it with `PUT .../plans/{plan}`.";
    UnknownShowing = NOT_FOUND "unknown-showing" "Showing not found",
        cause: "The opening has no such showing on sale.",
        remedy: "Reload the showings and choose another.",
        fields: {"showing": "gangnam-1-1900"};
    Archived = GONE "archived" "The opening is archived",
        cause: "Half a year has passed since the opening's close and its last showing.",
        remedy: "Use queries and exports. The opening accepts no more commands.",
        fields: {"over_at": "2026-03-01T11:15:00Z"};
    WrongState = CONFLICT "wrong-state" "The opening's state does not allow this",
        cause: "The opening's `state` does not allow the action.",
        remedy: "Read the status. A closed opening never reopens.",
        fields: {"state": "closed"};
    LobbyClosed = CONFLICT "lobby-closed" "The lobby is closed",
        cause: "The draw has begun, so the opening time cannot change.",
        remedy: "Pause the opening to delay admissions.";
    NoBeacon = CONFLICT "no-beacon" "The draw does not use a beacon",
        cause: "The opening was scheduled without a randomness beacon.",
        remedy: "Submit no round. A beacon cannot be added later.";
    HallInUse = CONFLICT "hall-in-use" "The hall is in use",
        cause: "Another showing is in the hall at that time, as `overlaps` lists. Or seats are held or were booked, and a new plan does not keep `seat` with its label and price.",
        remedy: "Choose another time or hall, or move the other showing. For a new plan, use one that only adds seats.",
        fields: {"showing": "gangnam-1-1900", "overlaps": [{
            "showing": "gangnam-1-1900", "venue": "Lumen Gangnam", "hall": "Hall 1",
            "starts_at": "2036-03-02T09:30:00Z", "ends_at": "2036-03-02T11:30:00Z",
            "other": {"opening": "gangnam-w10", "showing": "hall-1-0302-1830", "title": "Paper Moons"}
        }]};
    OutOfService = CONFLICT "out-of-service" "The seat is out of service",
        cause: "The seat is out of service in the whole hall, so one showing cannot put it on sale.",
        remedy: "Put it back in service with `PATCH /v1/openings/{opening}/halls`.",
        fields: {"seat": "G7"};
    NothingToAdmit = CONFLICT "nothing-to-admit" "Nobody can be admitted now",
        cause: "The seat window is full, or no present visitor is waiting.",
        remedy: "Wait, or raise the policy's `capacity`.",
        fields: {"free_slots": 0, "present": 812};
    UnknownSource = NOT_FOUND "unknown-source" "Source not found",
        cause: "No queue ticket came from this source.",
        remedy: "Take the source from `POST .../source-reports`.";
    WrongSeed = CONFLICT "wrong-seed" "The command cannot be processed now",
        cause: "The seed of usher's own draw command does not match the commitment.",
        remedy: "The operator must restore the draw key with which the opening was scheduled.";
    NotDue = CONFLICT "not-due" "The command cannot be processed now",
        cause: "One of usher's own timers fired before its deadline.",
        remedy: "None. Clients do not receive it.";
    KeyNeeded = CONFLICT "key-needed" "The command cannot be processed now",
        cause: "A join reached the writer without the opening's subject key.",
        remedy: "None. usher fetches the key and repeats the join.";

    // The queue.
    UnknownTicket = NOT_FOUND "unknown-ticket" "Ticket not found",
        cause: "This queue ticket has not joined the opening.",
        remedy: "Join with `PUT .../tickets/{ticket}`.";
    TooManyJoins = TOO_MANY_REQUESTS "too-many-joins" "Join rate limit exceeded",
        cause: "Joins, or requests for a member's tickets, exceed the rate limit that `limit` names.",
        remedy: "Retry after `Retry-After`. In the lobby, a later join has the same chance.";
    Full = CONFLICT "full" "The opening is full",
        cause: "The opening has as many live queue tickets as `max_tickets` allows, or has issued its lifetime limit.",
        remedy: "Try again when others have left. At the lifetime limit, the operator must schedule a new opening.",
        fields: {"max_tickets": 2000000};
    SourceLimit = CONFLICT "source-limit" "Too many queue tickets from this address",
        cause: "This network address has reached its limit of queue tickets.",
        remedy: "Join with an entry claim, or again at `retry_at`.",
        fields: {"max_tickets": 10, "retry_at": "2026-03-01T11:15:00Z"};
    SourceBlocked = FORBIDDEN "source-blocked" "This address is blocked",
        cause: "The operator has blocked this network address.",
        remedy: "Join with an entry claim.";
    ClaimNeeded = FORBIDDEN "claim-needed" "Entry claim required",
        cause: "The opening admits only people with an entry claim.",
        remedy: "Sign the visitor in, and join with `claim`.";
    ClaimRefused = FORBIDDEN "claim-refused" "Entry claim rejected",
        cause: "The entry claim has expired or cannot be verified. `reason` says why.",
        remedy: "Issue a new claim.";
    NotInGroup = FORBIDDEN "not-in-group" "This phase is for other groups",
        cause: "The entry claim names none of the groups of the current phase.",
        remedy: "Join again at `retry_at`, if there is a later phase.",
        fields: {"retry_at": "2026-03-01T11:15:00Z"};
    SubjectsDestroyed = GONE "subjects-destroyed" "Subject key destroyed",
        cause: "The operator has destroyed the key with which the opening recognises people.",
        remedy: "None. The opening accepts no more entry claims.";
    InsideElsewhere = CONFLICT "inside-elsewhere" "The person is inside with another ticket",
        cause: "The same person is in the seat window with another queue ticket.",
        remedy: "Continue on that device, or join after the visit has ended.";
    AlreadyServed = CONFLICT "already-served" "The person already had their turn",
        cause: "The person has had their turn in this opening.",
        remedy: "None, unless the operator turns on the policy's `rejoin`.",
        fields: {"state": "done"};
    TooManyTickets = CONFLICT "too-many-tickets" "The person has had too many tickets",
        cause: "The person has joined this opening 16 times, counting every visit and change of device.",
        remedy: "Continue on the latest device if it still has a place. Otherwise buy at the box office.";
    NotYourTurn = FORBIDDEN "not-your-turn" "It is not this visitor's turn",
        cause: "The visitor has not been admitted yet.",
        remedy: "Keep sending heartbeats, and enter once the ticket is `admitted`.",
        fields: {"state": "waiting", "number": 1251, "position": 48, "serving_number": 1200};
    NotInside = FORBIDDEN "not-inside" "The visitor is not in the seat window",
        cause: "The visitor has not entered the seat window, or the visit has ended.",
        remedy: "If `state` is `admitted`, enter with `PUT .../entry`.",
        fields: {"state": "admitted"};
    Gone = GONE "gone" "The queue ticket is no longer active",
        cause: "The queue ticket is in a final state.",
        remedy: "Stop sending heartbeats. To queue again, join with a new secret.",
        fields: {"state": "spent"};
    NoWaitlist = CONFLICT "no-waitlist" "The waitlist is not available",
        cause: "The policy has no waitlist, seats are left, or the visitor is not waiting. `reason` says which.",
        remedy: "Keep waiting in the queue.",
        fields: {"reason": "seats-left"};
    CannotDecline = CONFLICT "cannot-decline" "The admission cannot be declined",
        cause: "The policy does not allow it, the visitor is not admitted, or has held seats. `reason` says which.",
        remedy: "Continue the visit, or leave.",
        fields: {"reason": "held-seats"};
    VisitorsFirst = CONFLICT "visitors-first" "Visitors come first",
        cause: "The seats are set aside for visitors who have waited for the venue (`set-aside`). Or a sales channel asked \
            for seats while the sale is not open to everyone, or visitors need them.",
        remedy: "Choose another showing, or retry later. `reason` says what is in the way. Existing holds can still be booked.",
        fields: {"reason": "visitors-waiting"};
    SalesPaused = CONFLICT "sales-paused" "Sales are paused",
        cause: "The log was restored or has lost records, so free seats may belong to lost bookings. Only staff can take seats.",
        remedy: "Retry once the status no longer has `sales_paused`. The visitor keeps their turn, and existing holds can be booked.";
    QueueFirst = UNAUTHORIZED "queue-first" "Waiting room",
        cause: "The gate protects this site, and the visitor has not been admitted.",
        remedy: "Open `waiting_room` in a browser.";

    // Seats and holds.
    UnknownSeats = UNPROCESSABLE_ENTITY "unknown-seats" "Unknown seats",
        cause: "The showing's plan, or the booking that the request names, has none of the ids in `seats`.",
        remedy: "Reload the plan or the booking, and use each seat's `seat_guid`.",
        fields: {"showing": "gangnam-1-1900", "seats": ["Z99"]};
    SeatsTaken = CONFLICT "seats-taken" "Some seats are unavailable",
        cause: "Some seats are not free for this visitor. Nothing was held.",
        remedy: "Offer `alternative`, or let the visitor choose again.",
        fields: {"showing": "gangnam-1-1900", "seats": [{"seat": "G8", "why": "held"}],
                 "alternative": ["G5", "G6"]};
    PlaceRule = CONFLICT "place-rule" "Seat rule violated",
        cause: "The selection violates the seating rule in `rule`.",
        remedy: "Offer `alternative`, or let the visitor choose again.",
        fields: {"showing": "gangnam-1-1900", "rule": "house_kept",
                 "seats": [{"seat": "G9", "rule": "house_kept"}]};
    NoSuchChoice = CONFLICT "no-such-choice" "No free seats match the request",
        cause: "No free seats match `best`.",
        remedy: "Set `best.relax` to `would_do`, or ask for fewer seats.",
        fields: {"showing": "gangnam-1-1900", "count": 4, "free": 9, "would_do": "split"};
    TooManySeats = CONFLICT "too-many-seats" "Per-visitor seat limit exceeded",
        cause: "Held, booked and requested seats together exceed `max_seats`.",
        remedy: "Ask for fewer seats, or release a hold.",
        fields: {"max_seats": 4, "held": 2, "booked": 0};
    TooManyChoices = CONFLICT "too-many-choices" "Too many seat selections",
        cause: "The visitor has changed their selection too often in this visit, or what they wait for.",
        remedy: "Book the seats that are held, or go on waiting.";
    TooLateToHold = CONFLICT "too-late-to-hold" "The deadline for new holds has passed",
        cause: "The visit's own time is over, and only a hold prolongs it.",
        remedy: "Book the seats that are held.",
        fields: {"until": "2026-03-01T11:15:00Z"};
    SaleOver = CONFLICT "sale-over" "The showing is no longer on sale",
        cause: "Sales for the showing ended at `until`.",
        remedy: "Choose another showing.",
        fields: {"showing": "gangnam-1-1900", "until": "2026-03-01T11:15:00Z"};
    UnknownHold = NOT_FOUND "unknown-hold" "Hold not found",
        cause: "The caller has no hold with this id.",
        remedy: "Check the id and the credential.";
    HoldOver = CONFLICT "hold-over" "The hold has ended",
        cause: "The hold has expired or was released.",
        remedy: "Hold seats again with a new id.",
        fields: {"hold": "4a3ba2e1-7c0d-4f6b-9a55-0d1f3c8e2b47", "expired_at": "2026-03-01T11:15:00Z"};
    HoldBooked = CONFLICT "hold-booked" "The hold is booked",
        cause: "The hold has become a booking.",
        remedy: "Change or cancel the booking instead.",
        fields: {"hold": "4a3ba2e1-7c0d-4f6b-9a55-0d1f3c8e2b47"};
    NoMoreExtensions = CONFLICT "no-more-extensions" "Hold extension limit reached",
        cause: "The visitor has used all of their hold extensions.",
        remedy: "Book before the hold's `expires_at`.",
        fields: {"max_extensions": 1};
    PaymentUnderWay = CONFLICT "payment-under-way" "Payment in progress",
        cause: "A payment has locked the hold's seats.",
        remedy: "Wait until the shop confirms or ends the payment.",
        fields: {"hold": "4a3ba2e1-7c0d-4f6b-9a55-0d1f3c8e2b47"};
    VisitorReleases = FORBIDDEN "visitor-releases" "Only the visitor can release this hold",
        cause: "A shop can release a hold only while it has a payment with `pay_by`.",
        remedy: "Let the visitor release the hold, or let it expire.",
        fields: {"hold": "4a3ba2e1-7c0d-4f6b-9a55-0d1f3c8e2b47"};

    // Bookings, refunds and check-in.
    MerchantConfirms = FORBIDDEN "merchant-confirms" "Merchant confirmation required",
        cause: "The policy's `payment` is `merchant`, so visitors cannot confirm bookings.",
        remedy: "Confirm from the shop's server, with a merchant key.";
    MerchantCancels = FORBIDDEN "merchant-cancels" "Merchant cancellation required",
        cause: "The policy does not let visitors cancel, or its deadline has passed.",
        remedy: "Ask the shop or the box office to cancel.",
        fields: {"until": "2026-03-01T11:15:00Z"};
    RefundDue = CONFLICT "refund-due" "Booking failed, refund due",
        cause: "The payment was recorded, but could not be booked. `reason` says why.",
        remedy: "Refund `amount` once, and report it with `PUT .../refunds/{refund}/payment`.",
        fields: {"reason": "too-late", "cause": "too-late", "refund": "528ca33d-6f0e-4c1b-9a57-0d1c2b3a4f5e.0",
                 "amount": {"amount": 38000, "currency": "KRW"}};
    UnknownBooking = NOT_FOUND "unknown-booking" "Booking not found",
        cause: "The caller has no booking with this id, code or reference.",
        remedy: "Check the id and the credential.";
    UnknownRefund = NOT_FOUND "unknown-refund" "Refund not found",
        cause: "The opening has no refund with this id.",
        remedy: "Take the id from the webhook or from `GET .../refunds`.";
    BookingCancelled = CONFLICT "booking-cancelled" "The booking was cancelled",
        cause: "The booking has been cancelled. If it was exchanged, `exchanged_for` names the new booking.",
        remedy: "Book new seats. At the door, refuse entry, or ask for the new ticket.";
    ExchangeUnfinished = CONFLICT "exchange-unfinished" "The booking has an unfinished exchange",
        cause: "An exchange for a booking in another opening was interrupted. `unfinished_exchange` names that booking.",
        remedy: "Have the box office finish or undo the exchange.",
        fields: {"unfinished_exchange": {"opening": "gangnam-week-10", "booking": "528ca33d-6f0e-4c1b-9a57-0d1c2b3a4f5e",
                                         "showing": "gangnam-1-1900"}};
    ExchangeUndone = CONFLICT "exchange-undone" "The exchange was undone",
        cause: "An exchange across openings had started, but its hold has since ended or changed, or the old ticket was used.",
        remedy: "Reverse `difference` with the guest, who keeps the old booking.",
        fields: {"difference": {"amount": 3000, "currency": "KRW"}};
    OtherDifference = CONFLICT "other-difference" "The exchange has another difference",
        cause: "The old booking or the hold has changed since you computed the difference. Nothing was exchanged.",
        remedy: "Settle `difference` with the guest, and send it.",
        fields: {"difference": {"amount": -3000, "currency": "KRW"}};
    RepaidElsewhere = CONFLICT "repaid-elsewhere" "The refund is not yours to pay",
        cause: "Whoever took the money repays it: the shop if `payment_place` is `online`, and otherwise staff. It is also `venue` once the shop has reported the refund as failed.",
        remedy: "Leave the refund to them. If the shop cannot pay it, staff can send `take_over=true`.",
        fields: {"payment_place": "online"};
    AlreadyRepaid = CONFLICT "already-repaid" "Somebody else has paid the refund",
        cause: "The shop or another staff key has marked the refund as paid.",
        remedy: "Do not pay it. If you already have, the guest has been paid twice: tell a manager.",
        fields: {"paid_at": "2026-03-01T11:15:00Z", "by_staff": true};
    PaymentDue = CONFLICT "payment-due" "Payment due",
        cause: "The booking has not been paid for, or the amount that was sent is not what is due.",
        remedy: "Collect `due`, and record it with `PUT .../bookings/{booking}/payment`.",
        fields: {"booking": "528ca33d-6f0e-4c1b-9a57-0d1c2b3a4f5e", "due": {"amount": 38000, "currency": "KRW"}};
    NothingDue = CONFLICT "nothing-due" "Nothing is due",
        cause: "The booking is already paid for, or its seats are free.",
        remedy: "Collect nothing. If you already took the money, check `paid_at` and return it.";
    CodeReplaced = CONFLICT "code-replaced" "The code was replaced",
        cause: "The booking has a new door code and reference.",
        remedy: "Ask the guest for the new ticket.";
    OtherShowing = CONFLICT "other-showing" "The booking is for another showing",
        cause: "The booking is for another showing than the door's.",
        remedy: "Send the guest to `showing`.",
        fields: {"showing": "gangnam-1-1900"};
    WrongTime = CONFLICT "wrong-time" "The ticket is for another time",
        cause: "The check-in names no showing, and the ticket admits only between `from` and `until`.",
        remedy: "Refuse entry. To admit the guests anyway, repeat the request with `showing`.",
        fields: {"showing": "gangnam-1-1900", "starts_at": "2026-03-02T10:00:00Z", "from": "2026-03-02T09:00:00Z",
                 "until": "2026-03-02T12:00:00Z"};
    AlreadyIn = CONFLICT "already-in" "Already checked in",
        cause: "The seats have already been checked in.",
        remedy: "Refuse entry, or undo the first check-in if it was a mistake.",
        fields: {"reference": "K7M-4QXA", "at": "2026-03-01T11:15:00Z", "door": "North"};
    UnknownCheckIn = NOT_FOUND "unknown-check-in" "Check-in not found",
        cause: "The opening has no check-in with this id.",
        remedy: "Take the id from the booking's `check_ins`.";

    // Keys, extracts and rehearsals.
    NameTaken = CONFLICT "name-taken" "Key name already used",
        cause: "A key has or had this name.",
        remedy: "Choose another name. If the response with the key was lost, revoke that key.";
    TooManyKeys = CONFLICT "too-many-keys" "Too many keys",
        cause: "The limit of active keys, or of keys ever created, is reached.",
        remedy: "Revoke unused keys, or add keys to `auth.keys`.";
    OwnKey = CONFLICT "own-key" "A key cannot revoke itself",
        cause: "The request would revoke the key that it was sent with.",
        remedy: "Revoke it with another operator key.";
    KeysNotKept = CONFLICT "keys-not-kept" "No key store is configured",
        cause: "This instance has nowhere to store keys.",
        remedy: "Set `postgres.url`, or list keys in `auth.keys`.";
    ExtractRunning = CONFLICT "extract-running" "Another extract is being downloaded",
        cause: "The instance makes one extract at a time.",
        remedy: "Try again when the other download has finished.";
    RehearsalRunning = CONFLICT "rehearsal-running" "Another rehearsal is running",
        cause: "The instance runs one rehearsal at a time.",
        remedy: "Try again when the other rehearsal has finished.";

    // Temporary failures.
    Starting = SERVICE_UNAVAILABLE "starting" "Service temporarily unavailable",
        cause: "The instance is still replaying the log.",
        remedy: "Retry with the same id after `Retry-After`.";
    TimedOut = SERVICE_UNAVAILABLE "timed-out" "Service temporarily unavailable",
        cause: "The request exceeded `http.timeout_s`. A command may still take effect.",
        remedy: "Retry with the same id after `Retry-After`.",
        fields: {"timeout_s": 30};
    TooManyConnections = SERVICE_UNAVAILABLE "too-many-connections" "Service temporarily unavailable",
        cause: "The instance is near its limit of open files.",
        remedy: "Retry with the same id after `Retry-After`.";
    Overloaded = SERVICE_UNAVAILABLE "overloaded" "Service temporarily unavailable",
        cause: "Too many commands are waiting for the opening's writer.",
        remedy: "Retry with the same id after `Retry-After`.";
    OutcomeUnknown = SERVICE_UNAVAILABLE "outcome-unknown" "Service temporarily unavailable",
        cause: "The log did not confirm the command, which may or may not have taken effect.",
        remedy: "Retry with the same id after `Retry-After`.";
    OwnerChanged = SERVICE_UNAVAILABLE "owner-changed" "Service temporarily unavailable",
        cause: "The opening's writer is restarting, or is moving between instances.",
        remedy: "Retry with the same id after `Retry-After`.";
    OwnerUnreachable = SERVICE_UNAVAILABLE "owner-unreachable" "Service temporarily unavailable",
        cause: "The instance that owns the opening does not respond.",
        remedy: "Retry with the same id after `Retry-After`.";
    OlderInstances = SERVICE_UNAVAILABLE "older-instances" "Unavailable during the upgrade",
        cause: "An instance of an older release is running. It could not read the resulting event, or would not check halls for overlaps.",
        remedy: "Retry with the same id once all instances are upgraded.";
    HallsUnchecked = SERVICE_UNAVAILABLE "halls-unchecked" "Service temporarily unavailable",
        cause: "The writer of another partition did not say whether its openings use the same halls. Nothing was changed.",
        remedy: "Retry with the same id after `Retry-After`.";
    LogEndangered = SERVICE_UNAVAILABLE "log-endangered" "Service temporarily unavailable",
        cause: "The Kafka topic allows records to be deleted, or has lost some.",
        remedy: "The operator must repair the topic. Then retry with the same id.";
    ClaimsUnavailable = SERVICE_UNAVAILABLE "claims-unavailable" "Service temporarily unavailable",
        cause: "The keys that verify or hash entry claims cannot be read.",
        remedy: "Retry with the same id after `Retry-After`.";
    KeysUnavailable = SERVICE_UNAVAILABLE "keys-unavailable" "Service temporarily unavailable",
        cause: "The key store cannot be reached, or a change is not in the log yet.",
        remedy: "Retry after `Retry-After`.";
    QueueUnavailable = SERVICE_UNAVAILABLE "queue-unavailable" "Service temporarily unavailable",
        cause: "The gate cannot reach the waiting room.",
        remedy: "Retry after `Retry-After`.";
    ViewBehind = SERVICE_UNAVAILABLE "view-behind" "Service temporarily unavailable",
        cause: "The view has not reached the position in `?after=` in time.",
        remedy: "Retry after `Retry-After`. For an older response, omit `after`.",
        fields: {"after": "3.1042"};
    ViewUnavailable = SERVICE_UNAVAILABLE "view-unavailable" "Service temporarily unavailable",
        cause: "Redis or Postgres cannot be read. Commands still work.",
        remedy: "Retry after `Retry-After`.";
    ViewFilling = SERVICE_UNAVAILABLE "view-filling" "Service temporarily unavailable",
        cause: "A view is being rebuilt from the log, or has stalled and may lack what was requested.",
        remedy: "Retry after `Retry-After`.";
    TooManyListeners = SERVICE_UNAVAILABLE "too-many-listeners" "Service temporarily unavailable",
        cause: "The instance has reached its limit of event streams.",
        remedy: "Poll the status instead.";
    OutboxUnavailable = SERVICE_UNAVAILABLE "outbox-unavailable" "Service temporarily unavailable",
        cause: "The webhook outbox in Postgres cannot be read.",
        remedy: "Retry after `Retry-After`.";
    ExtractUnavailable = SERVICE_UNAVAILABLE "extract-unavailable" "Service temporarily unavailable",
        cause: "The log cannot be read, or the extract cannot be written.",
        remedy: "Retry after `Retry-After`.";
    RehearsalUnavailable = SERVICE_UNAVAILABLE "rehearsal-unavailable" "Service temporarily unavailable",
        cause: "The instance cannot start the rehearsal's process.",
        remedy: "Run `usher rehearse` on another machine.";
}
