# The audit report.

## Units and shared words

language = en
report = Audit report
footer = { $opening }, records: { $records }, chain { $chain }
date = { $weekday } { $day } { $month } { $year }
month = { $name }
weekday = { $name }
unit-ms = { $n } ms
unit-s = { $n } s
unit-min = { $n } min
unit-h = { $n } h
unit-days = { $n ->
    [one] 1 day
   *[other] { $n } days
}
n-seats = { $n ->
    [one] 1 seat
   *[other] { $n } seats
}
n-visitors = { $n ->
    [one] 1 visitor
   *[other] { $n } visitors
}
n-tickets = { $n ->
    [one] 1 queue ticket
   *[other] { $n } queue tickets
}
n-bookings = { $n ->
    [one] 1 booking
   *[other] { $n } bookings
}
n-times = { $n ->
    [one] once
   *[other] { $n } times
}
n-checkpoints = { $n ->
    [one] 1 signed checkpoint
   *[other] { $n } signed checkpoints
}
n-receipts = { $n ->
    [one] 1 receipt
   *[other] { $n } receipts
}
amount = { $currency ->
    [KRW] { $amount } won
   *[other] { $amount } { $currency }
}
actor = { $kind ->
    [operator] staff key { $name }
    [merchant] shop { $name }
    [channel] sales channel { $name }
    [visitor] the visitor
    [timer] the server
   *[other] { $kind } { $name }
}
actor-by-role = { $kind ->
    [operator] the operator
    [merchant] the shop
    [channel] the sales channel
   *[other] { $kind }
}
actor-by-key = key { $name }
staff = Staff
source = source
queue-number = No. { $list }
and-more = { $list } and { $n } more
not-listed = { $n } more not listed.
omitted = Omitted
changed-setting = { $setting } from { $from } to { $to }

## Settings, by the names in src/settings.rs, and their values

setting-join = who may join
setting-groups = groups that may join
setting-rejoin = rejoining after a turn
setting-max_per_source = queue tickets per address
setting-max_per_source_after_draw = separate limit per address after the draw
setting-max_tickets = queue size
setting-phases = upcoming sale phases
setting-capacity = visitors inside at once
setting-admissions_per_minute = admissions per minute
setting-only_while_seats_last = admitting only while seats are left
setting-away_after_s = time until marked away
setting-misses = missed turns allowed
setting-enter_within_s = time to enter
setting-waitlist_enter_within_s = time to enter from the waitlist
setting-stay_for_s = time to choose seats
setting-hold_for_s = hold time
setting-max_extensions = hold extensions allowed
setting-max_payment_s = time for a slow payment
setting-max_seats = seat limit per person
setting-books_again = booking again in one visit
setting-payment = payment method
setting-late_payment_grace_s = grace period for late payments
setting-return_within_s = longest delay of returned seats
setting-sold_until_s = end of sales
setting-wheelchair_until_s = end of the wheelchair reservation
setting-companion_with_wheelchair = companion seats only with a wheelchair space
setting-no_single_seat = ban on leaving single seats
setting-booking_names_seats = naming the seats in each payment
setting-cancel_until_s = deadline for buyers to cancel
setting-opens_at = opening time
setting-drains_at = last time to join
setting-closes_at = closing time
setting-title = title
setting-titles = translated titles
setting-poster = poster
setting-starts_at = start time
setting-ends_at = end time
setting-cancelled = cancellation
setting-plan = seating plan
setting-released = released house seats
setting-prices = pricing
setting-time_zone = time zone
setting-venue = venue
setting-region = region
setting-external_id = external id
setting-film_code = film code
setting-age_rating = age rating
setting-distributor = distributor
setting-shares_hall = sharing the hall
setting-sale_ended = final end of the sale
value-on = on
value-off = off
value-unset = none
value-anyone = anyone
value-claim = signed-in visitors
value-merchant = paid at the shop
value-none = no payment
value-plan-prices = the seating plan’s prices
value-at-start = the start of the showing
value-before-start = { $time } before the showing
value-after-start = { $time } after the start of the showing

## Table columns

column-amount = Amount
column-bookings = Bookings
column-till-venue = At the venue
column-till-online = Online
column-till-method = At the venue, by method
column-taken = Taken
column-paid-out = Paid out
column-count = Count
column-due = Refund due since
column-event = Event
column-finding = Finding
column-from = From
column-gap = Length
column-incomplete-exchange = Unfinished or undone exchange
column-number = No.
column-payments = Payments
column-position = Position
column-promise = What was promised
column-reason = Reason
column-removed = Removed
column-shown = What the log shows
column-until = Until
column-value = Value
column-what = Action
column-when = When
column-who = Who

## Verdict

as-of = as of { $time } (times: { $zone })
verdict-held = All { $rules } rules held.
verdict-unprovable = { $n } things could not be checked.
verdict-broken = { $broken ->
    [one] 1 of { $rules } rules was broken.
   *[other] { $broken } of { $rules } rules were broken.
}
lead-opened = The queue opened at { $time } on { $date }.
lead-scheduled = The opening was scheduled for { $date } at { $time }, and admissions had not started by the last record.
lead-joined = In all, { $visitors } joined.
lead-no-showings = This opening has no showings.
lead-sold = Sold: { $sold } of { $seats } ({ $by_visitors } through the queue, { $by_staff } at the box office, { $by_channels } by sales channels).
lead-staff = The box office was still holding { $seats }.
lead-sold-out = The public sale first sold out at { $time }.
lead-venues = { $sold_out } of { $venues } venues sold out.
lead-still-waiting = { $n ->
    [0] Nobody was still waiting for a venue.
    [one] 1 visitor was still waiting for a venue.
   *[other] { $n } visitors were still waiting for a venue.
}
lead-cancelled = { $n ->
    [one] The organiser cancelled 1 showing.
   *[other] The organiser cancelled { $n } showings.
}
lead-not-closed = The opening had not closed by the last record.
notice-draw = The organiser could influence the draw.
notice-no-beacon = This opening has no beacon (a public random value). Whoever holds the draw key can try queue tickets until one wins, and so choose a winner. The log would not show it.
notice-late-lobby = The lobby closed only after the beacon (a public random value) was due. Whoever holds the draw key could have known the result in advance and chosen a winner.
notice-sources = Guests’ joins without a recorded address, to which the limit per address was not applied: { $n }.
notice-evidence = Evidence:
evidence-none = only the organiser’s log. It was not compared with any checkpoint or receipt, so a log that was consistently rewritten or cut off would pass.
evidence = the log was compared with { $checkpoints } and { $receipts }, which cover the first { $covered } of its { $records } records.
evidence-unwitnessed = Only the organiser’s signatures were verified, so a log that was rewritten or cut off, and signed afterwards, would pass.
evidence-witnessed = The first { $witnessed } were cosigned by { $names }. A rewrite before that, or of later records, could pass.
notice-excluded = The organiser excluded records from this audit, so they were not checked. Ask why. Positions: { $positions }.
notice-legacy = According to the log, usher 0.2 or older wrote { $n } of these records. They were checked against that release’s rules, which are fewer.
notice-quiet = According to the log, usher 0.3 or older left slots free while visitors waited. This was allowed before usher 0.4, so it does not count as a violation. Admissions that stopped early: { $n }.
notice-omitted = Reasons and messages typed by staff are omitted from this report, also in the details of violations, because they can contain names.

## Totals of actions, by the kinds in src/history/actions.rs

summary-note = Each record that a key caused is one action, and can be in several rows. The log shows no intent, and a count is no accusation. “Others present” is how often other visitors were waiting or had a turn. Seats count once per action, visitors once per row.
summary-more-keys = { $n ->
    [one] +1 key
   *[other] +{ $n } keys
}
column-times = Times
column-before-draw = Before the draw
column-others-present = Others present
column-seats = Seats
column-visitors = Visitors
column-keys = By key
kind-setup = Opening scheduled, with rules and prices
kind-schedule = Sale times changed, or sale ended
kind-notice = Messages, titles or details changed
kind-join-rules = Rules for joining or sale phases changed
kind-pace = Capacity or pace of admissions changed
kind-time-limits = Time limits changed
kind-seat-rules = Seat limit or seating rules changed
kind-payment-rules = Payment or cancellation rules changed
kind-source = Addresses exempted, blocked or reset
kind-removal = Queue tickets removed
kind-beacon = Draw triggered with the beacon’s value
kind-pause = Admissions paused or resumed
kind-bypass = Queue bypass at the gate turned on or off
kind-admission = Visitors admitted manually
kind-visit-end = Visits ended early
kind-new-showing = Showings added
kind-showing-time = Showing times changed
kind-showing-cancellation = Showings cancelled, with their bookings
kind-reinstatement = Cancelled showings reinstated
kind-plan = Seating plans added or replaced
kind-price = Prices or ticket types changed
kind-reserved = Seats kept off sale by the seating plan
kind-block = Seats blocked
kind-unblock = Blocked or house seats put on sale
kind-hold = Seats held without queueing
kind-set-aside = Seats taken from called visitors
kind-extension = Holds extended, or slow payments granted
kind-release = Holds released, or slow payments ended
kind-staff-sale = Seats booked for the box office
kind-channel-sale = Seats sold by a sales channel
kind-payment = Visitors’ payments confirmed
kind-late-payment = Seats booked after their hold expired
kind-unbooked-payment = Payments that booked nothing (refund due)
kind-discount = Bookings below the price
kind-surcharge = Bookings above the price
kind-ticket-type = Reduced ticket types sold without queueing
kind-move = Bookings moved to other seats
kind-exchange = Bookings exchanged
kind-cancellation = Bookings cancelled
kind-unpaid-entry = Unpaid bookings checked in
kind-door-correction = Check-ins undone, or door codes replaced
kind-other = Refunds, check-ins, exits and other steps

## Checks

broken-question = Which rules were broken?
broken-answer = { $n ->
    [one] The log shows 1 violation.
   *[other] The log shows { $n } violations.
}
checks-question = What was checked?
checks-answer = { $rules } rules, and { $questions } questions that the log cannot answer.
checks-note = The promises are the policy at opening time, or the latest policy if that time has not come. Later changes appear in blue below each promise. Each event is checked against the policy that applied to it.
finding-held = Held
finding-changed = Held, as changed
finding-broken = Broken
finding-unknown = Could not be checked
promise-draw = A draw decides the order of the lobby.
promise-numbers = Later arrivals queue behind the lobby, in order of arrival.
promise-order = Nobody is admitted ahead of a waiting visitor with a lower number, unless that visitor has passed up the free seats.
promise-capacity = At most { $visitors } admitted or inside at once.
promise-except-calls = Visitors who wait for a venue are called in that venue’s order, and may enter a full seat window.
promise-entry = Visitors enter and choose seats only after admission.
promise-seats = No seat of a showing has two holders.
promise-shares = At most { $seats } for each visitor.
promise-payments = Each payment is settled once.
promise-deadlines = No admission, visit or hold expires before its deadline.
promise-joins = Joins follow the rules for sign-in, addresses and rejoining.
promise-removals = Only operators remove queue tickets, and they give a reason.
promise-returns = Returned seats are withheld if the policy requires it.
promise-phases = Sale phases start on time and as announced.
promise-events = Every event was possible at its time, and its details are consistent.
promise-unchanged = The records form an unbroken chain that matches the evidence, if any.
shown-nothing = The log has no such record.
shown-no-draw = No draw had taken place.
shown-no-lobby = The lobby was empty, so there was nothing to draw.
shown-draw = Queue tickets drawn: { $n }. Repeating the draw gives the same order.
shown-numbers = Numbers assigned on arrival: { $n }, none out of order.
shown-order = Admissions: { $n }, none out of turn.
shown-capacity = The peak was { $n }.
shown-entry = Visits: { $n }, each after an admission.
shown-seats = Seats held: { $n }, never by two holders at once.
shown-shares = Bookings: { $n }, none over the limit that applied to it. Staff have no limit.
shown-payments = Confirmations: { $n }. Booked: { $bookings }. Not booked, refund required: { $refunds }.
shown-deadlines = None expired early, unless the organiser ended it.
shown-joins = Joins checked: { $n }.
shown-removals = Queue tickets removed: { $n }.
shown-returns = Seats withheld: { $n }.
shown-phases = Scheduled phases started: { $n }.
shown-events = Events checked: { $n }.
shown-unchanged = Records linked by hashes: { $n }.

## What a log cannot prove

limit-away = Were skipped visitors really away?
limit-away-why = Only the server saw their signals. Marked away or missed their turn: { $n }.
limit-quiet = Did admissions stop early for a good reason?
limit-quiet-why = usher 0.3 waited for visitors whose pages had been told to check back later, which the log does not record. Admissions that stopped early: { $n }.
limit-left = Did visitors really leave by choice?
limit-left-why = Visitors do not sign their requests. Recorded departures: { $n }.
limit-anonymous = Did one person have several places?
limit-anonymous-why = For some or all of the time, the policy did not require visitors to sign in.
limit-claims = Were signed-in visitors real and eligible?
limit-claims-why = The log has pseudonyms, but neither the sign-in claims nor their groups.
limit-sources = Were the network addresses real?
limit-sources-why = The log has only their pseudonyms. Joins with neither an address nor a sign-in: { $n }.
limit-actors = Who really performed the staff actions?
limit-actors-why = The log names a key, not the person who used it. Actions of staff, shops and sales channels: { $n }.
limit-payments = Was the money really paid?
limit-payments-why = The log has only the word of the shop or staff. Reported payments: { $n }.
limit-refunds = Did the refunds arrive?
limit-refunds-why = The log has only the word of the shop or staff. Reported refunds: { $n }.
limit-unreached = Who could not get through?
limit-unreached-why = People who could not reach the server, whose join it refused, or whom a gate let past the queue, have no queue ticket in the log.
limit-clock = Are the times correct?
limit-clock-why = They come from the organiser’s server.
limit-takeovers = Were server changes recorded truthfully?
limit-takeovers-why = The records of server changes (takeovers) are outside the hash chain, so no checkpoint or receipt covers them. They extend deadlines, and name the release whose rules apply.
limit-tail = Is the log complete and original?
limit-tail-why = Later records could have been cut off, and any record could have been rewritten before a witness cosigned it. Records without a verified cosignature: { $n }.

## Timeline

evening-question = What happened?
evening-answer = { $came } joined, and { $called } got a turn.
evening-answer-seats = { $came } joined, { $called } got a turn, and { $buyers } booked.
evening-chart = Visitors, admissions and staff actions over time
evening-note = Dark areas are admitted visitors or sold seats. Grey areas are visitors who were waiting or inside, or held seats. A dashed line is the capacity. Blue marks are actions other than ordinary sales, numbered as in the lists below.
chart-visitors = Visitors
chart-joined = { $came } joined, { $called } admitted
chart-inside = Admitted or inside
chart-most = peak { $n }
chart-seats = Seats, except box office
chart-sold = { $sold } of { $seats } sold
chart-sampled = The chart shows one in { $n }.
film-title = How one showing filled: { $showing }
film-caption = Bookings that still stand, at their current seats.

## Venues

venues-question = Where did visitors go without seats?
venues-text = A visitor counts for the venue that their latest request to wait named, or else their first entry. These are the senders’ statements, which the log cannot prove.
venues-note = Each visitor is in the first column from “Booked there” to “Left” that fits, as of the last record. A booking counts even if it was cancelled later, and without a stated venue it counts as elsewhere. The seats wanted are those of the visitors under “Asked to wait”. A venue sold out when it first had no seat left to book, apart from house seats and reserved wheelchair spaces; seats may have come back since.
venues-all = All
venues-not-stated = Not stated
column-venue = Venue
column-sold-out = First sold out
column-seats-booked = Seats booked
column-fans = Visitors
column-booked-there = Booked there
column-booked-elsewhere = Booked elsewhere
column-asked-to-wait = Asked to wait
column-queuing = Still queuing
column-left-queue = Left
column-seats-wanted = Seats wanted

## Waits and calls. The outcomes are named as in the exported tables.

waits-question = What became of those who waited for a venue?
waits-answer = Visitors who waited: { $visitors }. Waits: { $waits }. Calls: { $calls }.
waits-text = Every wait counts for its own venue, so a visitor can have several. A choice to wait counts neither as a departure nor as an absence in this report.
waits-old = Waits from before usher 0.10: { $n }. Each counts as one seat, and had no calls: the visitor’s page watched the venue, and the log does not show whether it stayed open.
calls-text = When seats become free at a venue, the server sets them aside for the waiting visitors whose parties fit, by queue number, and calls them. A visitor who declines, or whose call is withdrawn, goes on waiting.
column-wait-total = Waits
column-wait-held = Held seats
column-wait-changed = Changed
column-wait-stopped = Stopped
column-wait-missed = Missed a call
column-wait-left = Left
column-wait-open = Still waiting
column-call-total = Calls
column-call-held = Held there
column-call-held_other = Other showing
column-call-declined = Declined
column-call-changed = Changed
column-call-missed = Missed
column-call-left = Left
column-call-withdrawn = Withdrawn
column-call-open = Open

## Order and draw

order-question = Was the order kept?
order-held = Every recorded admission followed the rules for the order.
order-broken = No. The rules for the order were broken.
order-chart = Queue number by time of admission
order-text = Each dot is one admission. { $in_turn } of { $all } came as soon as the queue reached that number.
order-late = The others came later: { $away } because the visitor was marked away, and { $missed } because the visitor had missed an earlier turn. Thin lines show the delay.
order-requeued = Another { $requeued } went to visitors who had found no seats, or declined them, in an earlier turn.
order-waited = Another { $waited } went to visitors who had chosen to wait for a venue.
order-calls = Calls for a venue follow that venue’s own order, and are not in this chart: { $calls }.
draw-question = How was the order drawn?
draw-held = The order follows from the seed, the lobby and a public random value.
draw-open-to-influence = The order was computed correctly, but the organiser could have influenced it.
draw-broken = The draw was not held as announced.
draw-chart = Queue number by time of arrival
draw-text = Each dot is one visitor, by time of arrival and queue number.
draw-chance = The first { $part } in the lobby got number { $early } on average, and the last { $part } got { $late }. A random order usually gives { $mean } ± { $spread }.
draw-commitment = The opening was scheduled, with the hash of a secret seed.
draw-lobby = The lobby closed with { $tickets }. This is the hash of their list.
draw-beacon = Round { $round } of { $source }, the beacon chosen at scheduling, was released. Only a copy of the lobby’s hash from before this time proves that the lobby was fixed first.
draw-seed = The seed was revealed and the order was drawn.
draw-verify = Anyone can repeat the draw from the values that the server publishes:

## Removals

removals-question = Was anybody removed from the queue?
removals-none = The log has no removal by staff.
removals-answer = Staff removed { $tickets }, { $early } of them before the lobby closed.
removals-note = A removal before the lobby closes changes who is in the draw, and therefore the whole order. A later removal changes nobody’s number.
removals-sources = This opening limited queue tickets per source (network address). Joins with neither a sign-in nor a recorded source: { $joins }. The limit does not apply to such joins, and the log does not show why a source is missing.
removal-in-lobby = before the lobby closed
removal-before-draw = after the lobby closed, before the draw
removal-after-draw = after the draw
removal-numbers = Numbers: { $list }
removal-no-numbers = No numbers were assigned.
source-blocked = Blocked source { $source }.
source-exempt = Exempted source { $source } from the limit.
source-limited = Restored the normal limit for source { $source }.

## Seats

halls-title = Seats and bookings
halls-caption = Each solid bar covers adjacent seats of one booking, and faint seats are unsold. □ held by the box office, × blocked.
halls-more = Showings not drawn, because they have no bookings or for lack of space: { $n }.
hall-sold = { $seats } sold, { $bookings }
hall-cancelled = Cancelled by the organiser
hall-twice = A seat with two holders
seats-question = Did the rules for seats hold?
seats-held = Within each showing, no seat had two holders at once.
seats-broken = No. The rules for seats were broken.
wanted-title = Demand for each seat
wanted-caption = The larger the dot, the more often the seat was held, or requested without success. Showings in which no seat was requested twice are left out.
wanted-most = { $seat } was requested at least { $times }
holders-title = The seat in the busiest showings that changed hands most often: { $seat }
holders-caption = It was taken { $n } times. Grey is held, dark is booked, and the labels are queue numbers.
gaps-title = Time from one holder of a seat to the next
gaps-caption = In these halls, a freed seat was taken again { $times } (within 30 seconds: { $soon }).

## Takings

takings-question = What are the takings?
takings-answer = { $n ->
    [one] 1 booking stands.
   *[other] { $n } bookings stand.
}
takings-online = Paid online
takings-collected = Collected at the venue
takings-elsewhere = Of this, credit from other openings
takings-due = Still due
takings-free = Nothing to pay
takings-revenue = Revenue
takings-never = Never collected
takings-note = Amounts are the prices of the seats that are still booked. Sales channels count as paid online, and the box office as collected at the venue. A booking without a recorded payment is still due until its showing ends. If that was by { $time }, it counts as never collected, and is not revenue.

## Till

till-question = What was taken and paid out?
till-answer = { $n ->
    [one] Payments or refunds were recorded on 1 day.
   *[other] Payments or refunds were recorded on { $n } days.
}
till-note = A day runs from 05:00 to 05:00 in the time zone that the showing had at the time, or in UTC without one. A refund counts on the day when it was marked as paid, in the place where its payment was made. If staff repaid an online payment, it counts at the venue. A refund that fails afterwards counts as taken on that day. Of an exchange, only the difference counts, in the new booking’s opening.
till-cash = Cash
till-card = Card
till-other = Other
till-not-stated = Not stated
till-method-note = Staff stated these methods. The log cannot prove them.

## Payments

money-question = What happened to the payments?
payments-held = Each reported payment led to one booking or one refund due.
payments-broken = Not every payment was settled as promised.
money-all = Reported
money-credit-in = Credit from other openings
money-kept = Current bookings of visitors and sales channels
money-channel = Of these, sold by sales channel { $name }
money-house = Sold at the box office
money-due = Refunds due
money-refunded = Reported as refunded
money-given-back = Given back in exchanges
money-credit-out = Credit to other openings
money-note = Amounts are those that the shop stated, or else the prices when the seats were held. The log cannot prove that money was transferred.
money-exchanges-note = In an exchange, what was paid at the venue for the old booking is credit for the new one, and only the difference is a payment. Credit from other openings was reported there.
refund-cancelled = { $seats }: cancelled by { $who }.
refund-exchanged = { $seats }: exchanged by { $who }. An online payment is refunded instead of credited.
refund-showing-cancelled = { $seats }: the organiser cancelled the showing.
refund-plan-replaced = { $seats }: the hold had ended, and the organiser replaced the seating plan before the payment was confirmed.
refund-removed = { $seats }: an operator removed the visitor, which ended the hold.
refund-closed = { $seats }: the hold ended before its deadline, after the opening had closed.
refund-released = { $seats }: the hold was released before the payment was confirmed.
refund-visit-ended = { $seats }: the hold ended with the visit, before the payment was confirmed.
refund-seats-taken = { $seats }: the confirmation arrived { $time } after the hold had expired, and a seat was no longer available.
refund-showing-over = { $seats }: a slow payment was confirmed after the showing had ended.
refund-too-late = { $seats }: the confirmation arrived { $time } after the hold had expired.
refund-already-booked = { $seats }: already booked with another payment.
refund-other-seats = { $seats }: the payment was for other seats than the hold had.
refund-too-many = { $seats }: the booking would have exceeded the seat limit.
refund-paid = Reported as refunded.
refund-taken-over = Staff repaid the online payment at the venue.

## Exchanges, also for explanations

exchange-booking = booking { $booking } of { $seats }
exchange-booking-elsewhere = booking { $booking } of the showing { $showing } in the opening { $opening }
exchange-credit = The old payment of { $amount } counted as credit.
exchange-paid = The guest paid { $amount }.
exchange-given-back = The guest got { $amount } back.
exchange-no-difference = No money changed hands.
exchange-other-till = That is in the other opening’s till.
exchange-unfinished = The exchange is unfinished. Only the other opening shows whether the new booking exists.
exchange-old-stands = The new booking was never made, and the old one stayed valid.

## Staff actions

hand-question = Who stepped in?
hand-answer = { $n ->
    [one] In this log, staff, shops and sales channels acted once.
   *[other] In this log, staff, shops and sales channels acted { $n } times.
}
hand-note = These are the records behind the first page, numbered in order of time. A shortened list begins with the actions before the draw, and then those with others present. Among equals it keeps each key’s actions with a reason, and then its largest. The report’s JSON has the positions of further records.
act-scheduled = Scheduled the opening with { $count }.
act-reserved = Used a plan that blocks { $count }, sells them later or keeps them for the house.
act-reserved-in = Used a plan for “{ $title }” that blocks { $count }, sells them later or keeps them for the house.
act-rescheduled = Changed the opening: { $list }.
act-policy = Changed the policy: { $list }.
act-standard-prices = Set the standard prices of { $name }: { $list }.
act-standard-prices-from = Set the standard prices of { $name } from { $day }: { $list }.
act-plan-prices-from = Made the plan’s prices the standard of { $name } from { $day }.
act-place = Stated the location of { $name }.
act-out-of-service = Took { $count } of { $name } out of service: { $seats }.
act-in-service = Put { $count } of { $name } back in service: { $seats }.
act-renamed = Renamed { $id } to { $name }.
act-plan = Added the seating plan { $name }.
act-showing-added = Added the showing “{ $title }” at { $time }.
act-showing-changed = Changed the showing “{ $title }” ({ $time }): { $list }.
act-showing-cancelled = Cancelled the showing “{ $title }” at { $time }, with { $count } held or booked.
act-showing-reinstated = Reinstated the showing “{ $title }” at { $time }.
act-hall = Replaced the seating plan of “{ $title }” at { $time }.
act-house-seats = Released house seats of “{ $title }” at { $time }.
act-blocked = Blocked { $count }: { $seats }.
act-moved = Moved a booking from { $former } to { $seats }.
act-moved-and-blocked = Moved a booking from { $former } to { $seats }, and blocked its former seats.
act-moved-and-blocked-some = Moved a booking from { $former } to { $seats }, and blocked { $blocked }.
act-exchanged = Exchanged { $old } for { $new }.
act-exchange-started = Started to exchange { $old } for { $new }.
act-exchange-undone = Undid the exchange of { $old } for { $new }.
act-cancelled = Cancelled { $count }: { $seats }.
act-cancelled-and-blocked = Cancelled and blocked { $count }: { $seats }.
act-visit-ended = Ended the visit of { $who }.
act-message = Posted a message to all visitors.
act-message-removed = Removed the message.
act-gate-bypassed = Set the gate to let everybody through without queueing.
act-gate-queues = Set the gate to queue visitors.
act-gate-rollover = Set the gate’s rollover flag, which turns automatic admissions off.
act-gate-rollover-unexpected = Set the rollover flag, which turns automatic admissions off. The gate itself never sets it on an opening with showings.
act-gate-rollover-ended = Cleared the rollover flag, which turns automatic admissions back on.
act-paused = Paused admissions.
act-resumed = Resumed admissions.
act-drained = Stopped new joins.
act-closed = Closed the opening.
act-draw = Submitted the beacon’s value for the draw.
act-admitted = Admitted { $visitors } manually.
act-removed = Removed { $tickets }.
act-paid = Paid { $paid } instead of { $price }.
act-calls-withdrawn = Calls withdrawn: { $who }.
act-deadline = New deadline: { $time }.
act-step = { $event ->
    [SeatsUnblocked] Unblocked { $count }: { $seats }.
    [SeatsHeld] Held { $count } without queueing: { $seats }.
    [HoldSwapped] Changed a hold to { $count }: { $seats }.
    [HoldExtended] Extended the hold of { $seats }.
    [HoldReleased] Released a hold of { $count }: { $seats }.
    [PaymentStarted] Started a payment for { $seats }.
    [PaymentEnded] Ended a payment for { $seats }.
    [BookingConfirmed] Confirmed { $count }: { $seats }.
    [BookingExchanged] Booked { $count } in an exchange: { $seats }.
    [BookingPaid] Collected the payment for { $seats }.
    [CheckedIn] Checked in { $seats }.
    [CheckInUndone] Undid a check-in of { $seats }.
    [CodeReplaced] Replaced the door code of { $seats }.
    [RefundDue] Reported a payment that could not book { $seats }.
    [RefundPaid] Reported a refund as paid.
    [RefundFailed] Reported a refund as failed.
    [VisitorEntered] Started an admitted visitor’s visit.
    [VisitsEnded] Reported the end of a visit.
   *[other] { $event }
}

## Incidents

wrong-question = What else does the log show?
wrong-in-vain = Entries while the public sale was sold out: { $n }.
wrong-outages = { $n ->
    [one] In 1 period, the server extended any deadline that was about to pass.
   *[other] In { $n } periods, the server extended any deadline that was about to pass.
}
wrong-draw-delayed = While the draw was due, nothing was recorded for { $time }.
wrong-text = A server does this whenever it starts or resumes running a sale, and while it hears from no visitors. The log shows neither the cause nor whether anybody was kept out: visitors who close their pages look the same as visitors who cannot get through. Each extension left at least { $grace } seconds. A period runs from the record before it, or from when the draw was due, to the record after it. Only periods with a due draw, admissions or active buyers are listed.

## Reproducing the report

proof-question = How can I verify this report?
proof-answer = Generate it again from an extract of the log.
proof-ask = Ask the organiser for an extract of this opening. It contains no private keys and no other openings, and is made with:
proof-run = With the same version of usher, the command below produces an identical report.
proof-evidence = (It needs the same checkpoints, witness keys and receipts.)
proof-whole-log = Violations that involve another opening are an exception: to see those, pass the whole log as --log and leave out --as-of.
proof-log = Log
proof-positions = Partition { $partition }, positions { $from } to { $to }. Records of this opening: { $records }.
proof-first = First record
proof-last = Last record
proof-witnesses = Witnesses
proof-excluded = Excluded positions
proof-version = Generated by
