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
n-cases = { $n ->
    [one] 1 case
   *[other] { $n } cases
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
channel = Sales channel { $name }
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
column-taken = Taken
column-paid-out = Paid out
column-count = Count
column-due = Refund due since
column-event = Event
column-finding = Finding
column-from = From
column-gap = Gap
column-number = No.
column-payments = Payments
column-position = Position
column-promise = What was promised
column-reason = Reason
column-removed = Removed
column-result = Result
column-shown = What the log shows
column-until = Until
column-value = Value
column-what = Action
column-when = When
column-who = Who

## Verdict

as-of = as of { $time } (all times: { $zone })
verdict-held = All { $rules } rules held.
verdict-unprovable = { $n } things could not be checked.
verdict-broken = { $broken ->
    [one] 1 of { $rules } rules was broken.
   *[other] { $broken } of { $rules } rules were broken.
}
lead-opened = The queue opened at { $time } on { $date }.
lead-scheduled = The opening was scheduled for { $date } at { $time }, and admissions had not started by the last record.
lead-joined = In all, { $visitors } joined.
lead-no-showings = This opening has no showings, so it sold no seats.
lead-sold = Visitors have booked { $sold } of the { $seats } on public sale.
lead-sold-with-channels = Of the { $seats } on public sale, visitors have booked { $sold } and sales channels have sold { $by_channels }.
lead-staff = Staff took { $seats } outside the public sale.
lead-sold-out = It first sold out at { $time }.
lead-cancelled = { $n ->
    [one] The organiser cancelled 1 showing.
   *[other] The organiser cancelled { $n } showings.
}
lead-not-closed = The opening had not closed by the last record.
notice-draw = The organiser could influence the draw.
notice-no-beacon = This opening has no beacon (a public random value). Whoever holds the draw key can try queue tickets until one wins, and so choose a winner. The log would not show it.
notice-late-lobby = The lobby closed only after the beacon (a public random value) was due. Whoever holds the draw key could have known the result in advance and chosen a winner.
notice-evidence = Evidence:
evidence-none = only the organiser’s log. It was not compared with any checkpoint or receipt, so a log that was consistently rewritten or cut off would pass.
evidence = the log was compared with { $checkpoints } and { $receipts }, which cover the first { $covered } of its { $records } records. { $witnesses ->
    [0] No witness signature was verified.
   *[other] Cosigned by: { $names }.
}
notice-excluded = The organiser excluded records from this audit, so they were not checked. Ask why. Positions: { $positions }.
notice-legacy = According to the log, usher 0.2 or older wrote { $n } of these records. They were checked against that release’s rules, which are fewer.
notice-quiet = According to the log, usher 0.3 or older left slots free while visitors waited. This was allowed before usher 0.4, so it does not count as a violation. Admissions that stopped early: { $n }.
notice-omitted = Reasons and messages typed by staff are omitted from this report, as are the details of any violation, because they can contain names.

## Totals of actions, by the kinds in src/history/actions.rs

summary-note = Each record that a key caused is one action, and can be in several rows. The log shows no intent, and a count is no accusation. “Others present” is how often other visitors were waiting or choosing. Seats count once per action, visitors once per row.
summary-absent = No key did any of these:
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
kind-cancellation = Bookings cancelled
kind-unpaid-entry = Unpaid bookings checked in
kind-door-correction = Check-ins undone, or door codes replaced
kind-other = Payment attempts, refunds, check-ins, exits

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
promise-entry = Visitors enter and choose seats only after admission.
promise-seats = No seat has two holders.
promise-shares = At most { $seats } for each visitor.
promise-payments = Each payment is settled once.
promise-deadlines = No admission, visit or hold expires before its deadline.
promise-joins = Joins follow the rules for sign-in, addresses and rejoining.
promise-removals = Only operators remove queue tickets, and they give a reason.
promise-returns = Returned seats are withheld if the policy requires it.
promise-phases = Sale phases start on time and as announced.
promise-events = Every event was possible at its time, and its details are consistent.
promise-unchanged = The records form an unbroken chain that matches the evidence, if any.
shown-nothing = No cases occurred.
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
limit-unreached-why = People who could not reach the server, or whose join it refused, have no queue ticket in the log.
limit-clock = Are the times correct?
limit-clock-why = They come from the organiser’s server.
limit-takeovers = Were server changes recorded truthfully?
limit-takeovers-why = The records of server changes (takeovers) are outside the hash chain, so no checkpoint or receipt covers them. They extend deadlines, and name the release whose rules apply.
limit-tail = Is the log complete and original?
limit-tail-why = Later records could have been cut off. Records that no checkpoint or receipt covers, and that could have been rewritten: { $n }.

## Cases

benefits-question = Where could a closer look start?
benefits-answer = A search for common patterns found { $cases }.
benefits-text = A case is no evidence of a favour. The search also finds visitors who were lucky or had a coupon, and it misses many favours. Visitors are identified by their queue number. This command shows what happened to a seat:
benefit-underpayment = Payments below the price
benefit-underpayment-note = Less was paid than the price of the seats and ticket types at that time. This includes ordinary discounts and complimentary seats. The largest reductions come first.
benefit-after-check-in = Cancellations after check-in
benefit-after-check-in-note = The guests had been checked in, and then got their money back or no longer owed it. Cancelled showings are left out.
benefit-staff-booking = Seats booked by staff ahead of visitors
benefit-staff-booking-note = Staff took these seats while visitors had to wait for them. The log does not say for whom. Bookings that were cancelled later are included.
benefit-release = Seats kept back, then freed for the next buyer
benefit-release-note = These seats were blocked, reserved for the house, or held by staff or a sales channel, and were taken soon after they became free. Refusals are counted about once a minute, so their number is approximate. The fastest come first.
benefit-move = Bookings moved out of turn
benefit-move-note = Staff or the shop moved these bookings to seats that other visitors could not take, or were waiting for.
benefit-temporary-rule = Gains from a reverted rule or price
benefit-temporary-rule-note = A setting or price was changed and later changed back. These bookings got something that was not allowed before or afterwards. The briefest changes come first.
benefit-reassignment = Seats taken back, then freed for the next buyer
benefit-reassignment-note = Staff or a shop ended a customer’s hold or booking, and somebody else took the seats within 30 seconds. The customer may have asked for it, or failed to pay. The fastest come first.
benefit-removal = Removals from the queue
benefit-removal-note = Removing a waiting visitor moves everybody behind them forward. A removal from the lobby changes the draw.
benefit-admission = Manual admissions
benefit-admission-note = Staff admitted these visitors without waiting for automatic admission. The order of the queue still applies.
benefit-exemption = Exemptions from the address limit
benefit-exemption-note = An exempt network address can take any number of queue tickets.
benefit-queue-access = Exceptions in access to the queue
benefit-queue-access-note = Staff opened early at short notice, bypassed the queue, or changed who could join it and then changed that back.
benefit-seat-access = Exceptions in access to seats
benefit-seat-access-note = Staff ended a visit while others waited, restarted a sale, or changed who could take seats and then changed that back.
case-underpaid = { $who } got { $count } below the price: { $seats } ({ $showing }).
case-admitted-unpaid = { $who } was checked in, and no payment was recorded: { $seats } ({ $showing }).
case-after-check-in = { $who } had { $count } cancelled after check-in: { $seats } ({ $showing }).
case-staff-booking = Staff booked { $count }: { $seats } ({ $showing }).
case-taken-and-booked = { $who } took { $count } after { $time } and booked: { $seats } ({ $showing }).
case-taken = { $who } held { $count } after { $time }, without a booking: { $seats } ({ $showing }).
case-move = { $who } got { $seats } instead of { $former } ({ $showing }).
case-temporary-rule = { $who } booked { $count } under a change that lasted { $time } ({ $setting }: { $value }): { $seats } ({ $showing }).
case-temporary-move = { $who } got { $seats } instead of { $former } under a change that lasted { $time } ({ $setting }: { $value }), in { $showing }.
case-late-cancellation = { $who } cancelled under a change that lasted { $time } ({ $setting }: { $value }). The booking was for { $seats } ({ $showing }).
case-many-gained = Bookings of { $count } in all gained from a change that lasted { $time } ({ $setting }: { $value }).
case-reverted = A change was reverted after { $time } ({ $setting }: { $value }). The log does not show whether anybody gained.
case-opened-early = { $who } booked { $count } before the announced opening time: { $seats } ({ $showing }).
case-many-early = Visitors booked { $count } before the announced opening time.
case-restarted = { $who } was already inside when a stopped sale was restarted, and held { $count } after { $time }: { $seats } ({ $showing }).
case-removal = Removed: { $who }.
case-visit-ended = Visit ended early: { $who }.
case-admission = Admitted: { $who }.
case-exemption = Exempted source { $source }.
case-bypass = The gate let everybody through without queueing.
given-before-opening = The sale had not opened.
given-presale = A presale was under way.
given-queue = { $n ->
    [one] 1 visitor was waiting.
   *[other] { $n } visitors were waiting.
}
given-last-seats = Too few seats remained for the visitors who were choosing.
given-house-seats = Visitors cannot take house seats.
given-just-freed = The seats had just been freed.
given-refused = { $n ->
    [one] 1 request had been refused.
   *[other] { $n } requests had been refused.
}
given-paid = Paid { $paid } of { $price }.
given-undone = The check-in had been undone.

## Timeline

evening-question = What happened?
evening-answer = { $came } joined, and { $called } got a turn.
evening-chart = Visitors, admissions and staff actions over time
evening-note = Dark areas are admitted visitors or sold seats. Grey areas are visitors who were waiting or inside, or held seats. A dashed line is the capacity. Blue marks are actions other than ordinary sales, numbered as in the lists below.
chart-visitors = Visitors
chart-joined = { $came } joined, { $called } admitted
chart-inside = Admitted or inside
chart-most = peak { $n }
chart-seats = Seats
chart-sold = { $sold } of { $seats } sold
chart-sampled = The chart shows one in { $n }.
film-title = How one showing filled: { $showing }
film-caption = Bookings that still stand, at their current seats.

## Order and draw

order-question = Was the order kept?
order-held = Nobody was admitted out of turn.
order-broken = No. The rules for the order were broken.
order-chart = Queue number by time of admission
order-text = Each dot is one admission. { $in_turn } of { $all } came as soon as the queue reached that number. A visitor who overtook others would appear above the line of dots.
order-late = The others came later: { $away } because the visitor was marked away, and { $missed } because the visitor had missed an earlier turn. Thin lines show the delay.
order-requeued = Another { $requeued } went to visitors who had found no seats, or declined them, in an earlier turn.
draw-question = Was the draw fair?
draw-held = The order follows from the seed, the lobby and a public random value.
draw-without-beacon = The order was computed correctly, but the organiser could have influenced it.
draw-broken = No. The draw was not held as announced.
draw-chart = Queue number by time of arrival
draw-text = Each dot is one visitor, by time of arrival and queue number. Visitors who arrived after the lobby closed were numbered in order.
draw-chance = The first { $part } in the lobby got number { $early } on average, and the last { $part } got { $late }. A random order usually gives { $mean } ± { $spread }.
draw-commitment = The opening was scheduled, with the hash of a secret seed.
draw-lobby = The lobby closed with { $tickets }. This is the hash of their list.
draw-beacon = Round { $round } of { $source }, the beacon chosen at scheduling, was released. Only a copy of the lobby’s hash from before this time proves that the lobby was fixed first.
draw-seed = The seed was revealed and the order was drawn.
draw-verify = Anyone can repeat the draw from the values that the server publishes:

## Removals

removals-question = Was anybody removed from the queue?
removals-none = No queue ticket was removed.
removals-answer = Staff removed { $tickets }, { $early } of them before the lobby closed.
removals-note = A removal before the lobby closes changes who is in the draw, and therefore the whole order. A later removal changes nobody’s number.
removals-sources = This opening limited queue tickets per source (network address). Joins with neither a sign-in nor a recorded source: { $joins }. The limit does not apply to such joins, which occur when the address is private or in an exempt network, or the opening’s key is unavailable.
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
halls-caption = Each solid bar covers adjacent seats of one booking, and faint seats are unsold. □ held or booked by staff, × blocked.
halls-more = Showings not drawn, because they have no bookings or for lack of space: { $n }.
hall-sold = { $seats } sold, { $bookings }
hall-cancelled = Cancelled by the organiser
hall-twice = A seat with two holders
seats-question = Were seats allocated correctly?
seats-held = No seat had two holders at once.
seats-broken = No. The rules for seats were broken.
wanted-title = Demand for each seat
wanted-caption = The larger the dot, the more often the seat was held, or requested without success.
wanted-most = { $seat } was requested { $times }
holders-title = The seat in these halls that changed hands most often: { $seat }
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
takings-due = Still due
takings-free = Nothing to pay
takings-revenue = Revenue
takings-never = Never collected
takings-note = Amounts are the prices of the seats that are still booked. Sales channels count as paid online, and the box office as collected at the venue. An unpaid booking is still due until its showing ends. If that was by { $time }, it was never collected, and is not revenue.

## Till

till-question = What was taken and paid out?
till-answer = { $n ->
    [one] Money moved on 1 day.
   *[other] Money moved on { $n } days.
}
till-note = A day runs from 05:00 to 05:00 in the time zone that the showing had at the time, or in UTC without one. A refund counts on the day when it was marked as paid, in the place where its payment was made.

## Payments

money-question = What happened to the payments?
payments-held = Each payment was settled once.
payments-broken = Not every payment was settled as promised.
money-all = Reported
money-kept = Paid for customers’ current bookings
money-channel = Of these, sold by sales channel { $name }
money-house = Booked by staff
money-due = Refunds due
money-refunded = Reported as refunded
money-note = Amounts are those that the shop stated, or else the prices when the seats were held. The log cannot prove that money was transferred.
refund-cancelled = { $seats }: cancelled by { $who }.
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

## Staff actions

hand-question = Who stepped in?
hand-answer = { $n ->
    [one] Staff, shops and sales channels acted once.
   *[other] Staff, shops and sales channels acted { $n } times.
}
hand-note = These are the records behind the first page, numbered in order of time. A shortened list keeps each key’s actions with a reason, and then its largest. The report’s JSON has the positions of further records.
act-scheduled = Scheduled the opening with { $count }.
act-reserved = Used a plan that blocks { $count }, sells them later or keeps them for the house.
act-rescheduled = Changed the opening: { $list }.
act-policy = Changed the policy: { $list }.
act-standard-prices = Set the standard prices of { $name }: { $list }.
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
act-cancelled = Cancelled { $count }: { $seats }.
act-cancelled-and-blocked = Cancelled and blocked { $count }: { $seats }.
act-visit-ended = Ended the visit of { $who }.
act-message = Posted a message to all visitors.
act-message-removed = Removed the message.
act-gate-bypassed = Set the gate to let everybody through without queueing.
act-gate-queues = Set the gate to queue visitors.
act-gate-rollover = Turned automatic admissions off, because the gate was replacing one opening with another.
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
    [BookingPaid] Collected the payment for { $seats }.
    [CheckedIn] Checked in { $seats }.
    [CheckInUndone] Undid a check-in of { $seats }.
    [CodeReplaced] Replaced the door code of { $seats }.
    [RefundDue] Reported a payment that could not book { $seats }.
    [RefundPaid] Reported a refund as paid.
    [VisitorEntered] Started an admitted visitor’s visit.
    [VisitsEnded] Reported the end of a visit.
   *[other] { $event }
}

## Incidents

wrong-question = What went wrong?
wrong-nothing = The log shows no outage that could have affected visitors, and no entry while sold out.
wrong-in-vain = { $visitors } entered while all seats were sold.
wrong-outages = The sale was interrupted { $times }: the server was restarted, replaced or unreachable, or its clock jumped.
wrong-draw-delayed = A server outage or restart may have delayed the draw by up to { $time }.
wrong-text = The log does not show when a server stopped. Each gap runs from the last record, or from when the draw was due, to the next record. A stopped server was down no longer than that; an unreachable one may have been cut off earlier. The log does not record the cause, so a jump of the server’s clock looks like an outage of that length. Outages with no visitor’s record between them can share one gap. Running deadlines were extended to at least { $grace } seconds after each restart, and for up to ten minutes while visitors were cut off.

## Reproducing the report

proof-question = How can I verify this report?
proof-answer = Generate it again from an extract of the log.
proof-ask = Ask the organiser for an extract of this opening. It contains no private keys and no other openings, and is made with:
proof-run = With the same version of usher, this command produces an identical report:
proof-evidence = (It needs the same checkpoints, witness keys and receipts.)
proof-log = Log
proof-positions = Partition { $partition }, positions { $from } to { $to }. Records of this opening: { $records }.
proof-first = First record
proof-last = Last record
proof-witnesses = Witnesses
proof-excluded = Excluded positions
proof-version = Generated by
