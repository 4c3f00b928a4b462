# `usher audit why`.

## Errors

why-unknown-ticket = nobody joined this opening with ticket { $ticket }
why-unused-ticket = this ticket belongs to { $who }, which held no seats in this opening
why-unknown-seat = no showing has a seat `{ $name }`: use SHOWING/SEAT, such as `{ $example }`
why-ambiguous = `{ $name }` is ambiguous. Use one of these: { $list }
why-unknown-booking = no booking has the reference, id or payment reference `{ $name }`

## Names, used as $who and $actor

why-box-office = the box office
why-unnumbered = ticket { $ticket }...
why-numbered = number { $number }
why-channel = sales channel `{ $name }`
why-merchant = shop key `{ $name }`
why-operator = staff key `{ $name }`
why-system = the server
why-visitor = the visitor

## Shared

why-reason = Reason: “{ $reason }”.
why-reason-omitted = The reason is omitted.
why-milliseconds = { $ms } ms

## The queue

why-ticket-title = Ticket { $ticket } is number { $number } in `{ $opening }`.
why-ticket-title-unnumbered = Ticket { $ticket } has no number in `{ $opening }`.
why-ticket-title-reserved = Ticket { $ticket } belongs to { $who }, which sells seats in `{ $opening }` without queueing.
why-joined-lobby = Joined the lobby. Arrival time does not affect the draw.
why-joined = Joined the queue as number { $number }.
why-drawn = Drew number { $number } of { $drawn }.
why-ahead =
    { $ahead ->
        [0] Nobody was waiting ahead.
        [one] 1 visitor was waiting ahead.
       *[other] { $ahead } visitors were waiting ahead.
    }
why-ticket-moved = Continued with a new ticket and kept the place.
why-away = Was marked away by the server. Visitors who are away are skipped, but keep their place.
why-returned = Returned and kept the place.
why-waitlisted = Joined the waitlist, which keeps the place without an open page.
why-admitted = Was admitted, and could enter until { $until }.
why-admitted-by-staff = Was admitted manually by { $actor }, and could enter until { $until }.
why-missed = Did not enter in time, but kept the place.
why-missed-last =
    { $misses ->
        [one] Did not enter in time, and lost the place.
       *[other] Did not enter in time, and lost the place after { $misses } missed admissions.
    }
why-missed-closed = The admission lapsed. The sale had closed before the time to enter ran out.
why-entered = Entered seat selection, and could choose until { $until }.
why-turn-ended =
    { $free ->
        [0] Ended the turn while no seat was free.
        [one] Ended the turn without holding seats, while 1 seat was free.
       *[other] Ended the turn without holding seats, while { $free } seats were free.
    }
why-turn-ended-wheelchair = Reserved wheelchair spaces among them: { $spaces }.
why-turn-ended-kept = The visitor kept the place, to be admitted again when other seats are free.
why-requeued = The seats ran out during this turn. The visitor kept the place, and no miss was counted.
why-requeued-waitlisted = The place is on the waitlist, which keeps it without an open page.
why-abandoned = The ticket ended after a long absence, under the limit per address.
why-left = The visitor gave up the place.
why-left-window = { $actor } ended the visit.
why-visit-over = The time for choosing seats ran out.
why-removed = { $actor } removed the ticket from the queue.
why-removed-source =
    { $tickets ->
        [one] The removal covered 1 ticket from source { $source }.
       *[other] The removal covered { $tickets } tickets from source { $source }.
    }

## Waiting

why-waited = The wait took { $duration }.
why-admitted-ahead =
    { $visitors ->
        [one] 1 visitor with a lower number was admitted during the wait.
       *[other] { $visitors } visitors with lower numbers were admitted during the wait.
    }
why-capacity = Seat selection had room for { $capacity } at a time.
why-capacity-and-rate = Seat selection had room for { $capacity } at a time, and admissions were limited to { $rate } a minute.
why-while-seats-last = Automatic admissions ran only while seats were available.
why-paused = Staff had paused automatic admissions for { $duration }.
why-was-away = The visitor was marked away for { $duration }.
why-never-admitted = Was never admitted.
why-not-admitted-yet = Has not been admitted yet.
why-never-readmitted = Was not admitted again after returning.
why-not-readmitted-yet = Has not been admitted again since returning.
why-no-other-turn = Did not get another turn.
why-no-other-turn-yet = Has not had another turn yet.
why-end-left = The visitor left at { $time }.
why-end-removed = The ticket was removed at { $time }.
why-end-closed = The sale closed at { $time }.
why-end-of-log = The log ends at { $time }.
why-still-ahead =
    { $ahead ->
        [0] Nobody was waiting ahead at that time.
        [one] 1 visitor was still waiting ahead.
       *[other] { $ahead } visitors were still waiting ahead.
    }
why-sold-out = The seats first sold out at { $time }.

## Waiting for a venue

why-venue-stated = The request named { $venue } as the visitor's venue.
why-chose-to-wait = Chose to wait for { $venue }, and kept the place.
why-chose-to-wait-unstated = Chose to wait for a venue, and kept the place. The log does not say for which.
why-venue-seats =
    { $free ->
        [0] { $venue } had no free seat.
        [one] { $venue } had 1 free seat.
       *[other] { $venue } had { $free } free seats.
    }
why-venue-reserved = That leaves out those reserved for wheelchair users and their companions: { $reserved }.
why-venues-sold-out = Sold out during this turn, counting held seats as taken: { $venues }.
why-venues-had-seats = No venue was sold out during this turn.
why-wait-began = The wait began. It lasts until the visitor asks for another turn, and no miss is counted.
why-wait-ended = Asked for another turn, with the same place.
why-waited-for-venue = The visitor was waiting for a venue by choice for { $duration }.
why-abandoned-while-waiting = The ticket ended during the wait for a venue, under the limit per address.
why-still-waiting = Until then, the visitor was still waiting for { $venue }.
why-still-waiting-unstated = Until then, the visitor was still waiting for a venue.
why-venue-off-sale = From { $time }, nothing was on sale at { $venue }: its showings were over, cancelled, or listed under another venue.
why-none-came-back = No seats became free at { $venue } during the wait.
why-came-back =
    { $times ->
        [one] Seats became free at { $venue } once during the wait, at { $time }.
       *[other] Seats became free at { $venue } { $times } times during the wait, first at { $time }.
    }
why-came-back-peak =
    { $free ->
        [one] At most 1 was then free there.
       *[other] At most { $free } were then free there.
    }
why-came-back-reserved = Reserved for wheelchair users and their companions among them: { $reserved }.
why-none-came-back-unstated = During the wait, no seats became free at the venues that had been sold out.
why-came-back-unstated = During the wait, seats became free at these venues that had been sold out: { $venues }.

## Calls. The outcomes are named as in the log.

why-party =
    { $seats ->
        [one] 1 seat
       *[other] { $seats } seats
    }
why-party-wheelchair =
    { $seats ->
        [one] 1 wheelchair space
       *[other] { $seats } seats including a wheelchair space
    }
why-wait-party = Asked for { $party }.
why-wait-ahead =
    { $ahead ->
        [0] Nobody with a lower number was waiting for it.
        [one] 1 visitor with a lower number was waiting for it.
       *[other] { $ahead } visitors with lower numbers were waiting for it.
    }
why-wait-stopped = Stopped waiting for the venue, and queued for a turn with the same number.
why-wait-over = The wait for { $venue } ended after { $duration }.
why-called = Was called, and could enter until { $until }. Set aside: { $party } ({ $showing }).
why-call-held = The call ended with a hold in that showing.
why-call-held_other = The call ended with a hold in another showing, and its seats were no longer set aside.
why-call-missed = The call was missed, and its seats were no longer set aside.
why-call-left = The call ended with the visit, and its seats were no longer set aside.
why-call-changed = The call ended because the visitor chose another venue or party, and its seats were no longer set aside.
why-call-declined = Declined the call, and went on waiting for seats that become free later.
why-call-withdrawn = The call was withdrawn, because staff had taken the seats, they had gone off sale or to another venue, or the sale had closed. The visitor went on waiting.
why-calls-none = Nobody was called there. A showing calls only parties that fit and have not passed it up, and not during a pause or the last hour of its sale.
why-calls-lower =
    { $calls ->
        [one] 1 call there went to a lower number.
       *[other] { $calls } calls there went to lower numbers.
    }
why-calls-higher =
    { $calls ->
        [one] 1 call there went to a higher number.
       *[other] { $calls } calls there went to higher numbers.
    } The rules allow that while this visitor has a call, or if this party does not fit or has passed up those seats.

## Holds

why-held = Held { $seats } until { $until }.
why-held-by-staff = { $actor } held { $seats } for the box office until { $until }.
why-swapped = Changed the hold to { $seats }.
why-extended = { $actor } extended the hold until { $until }.
why-extended-for-payment = The hold was extended until { $until } because a payment was in progress.
why-payment-started = A payment started.
why-slow-payment-started = { $actor } started a slow payment, due by { $until }.
why-payment-failed = A payment failed or was abandoned.
why-slow-payment-failed = The slow payment failed or was abandoned. The hold's deadline became { $until }.
why-hold-expired = The hold expired: no booking was confirmed by { $until }.
why-hold-slow-payment-overdue = The hold expired: the slow payment was not confirmed by its deadline, { $until }.
why-hold-payment-failed = The hold ended together with its slow payment.
why-hold-showing-cancelled = The hold ended because the venue cancelled the showing.
why-hold-ended = That ended the hold.
why-hold-released = { $actor } released the hold.

## Bookings and refunds

why-booking-title = `{ $name }` in `{ $opening }` belongs to { $who }.
why-booking-more = For this visitor's full history, run the same command with this option in place of --booking:
why-booked = { $actor } confirmed the booking of { $seats }.
why-reference = Booking reference: { $reference }.
why-payment-reference = Payment reference: { $payment }.
why-booked-late = The hold had ended, but its seats were still free.
why-exception = This relied on a changed rule: { $actor } set “{ $rule }” to { $used } at { $time }. At opening time it was { $promised }.
why-changed-price = The seats were held after { $actor } changed the showing's prices at { $time }.
why-exception-ended = The change lasted { $duration }.
why-cancelled = { $actor } cancelled the booking of { $seats }.
why-cancelled-with-showing = The booking of { $seats } ended because the venue cancelled the showing.
why-cancelled-refund = A refund became due.
why-moved = { $actor } moved the booking to { $seats }.
why-exchanged = { $actor } exchanged { $old } for { $new }.
why-exchanged-from = It was exchanged from { $old }.
why-exchanged-refund = The old booking was paid online, so a refund became due.
why-exchange-started = { $actor } started to exchange { $old } for { $new }.
why-exchange-undone = { $actor } undid the exchange of { $old } for { $new }.
why-checked-in = Checked in at door `{ $door }` at { $time }.
why-check-in-undone = { $actor } undid the check-in at door `{ $door }`.
why-code-replaced = { $actor } replaced the door code. The new booking reference is { $reference }.
why-refund-due = Payment { $payment } booked nothing, so a refund became due.
why-refund-showing-cancelled = The venue had cancelled the showing.
why-refund-hall-changed = The hold had expired, and the venue had moved the showing to another hall.
why-refund-showing-over = It was a slow payment, and was reported after the showing had ended.
why-refund-too-late = It was reported after the hold and the grace period had ended.
why-refund-seats-taken = The hold had ended, and at least one of its seats was no longer available.
why-refund-removed = Staff had removed the ticket, which ended the hold.
why-refund-hold-released = The hold had been released.
why-refund-already-booked = The hold had already been booked with another payment.
why-refund-other-seats = It was for different seats than the hold had.
why-refund-too-many-seats = The booking would have exceeded the seat limit per person.
why-paid = { $actor } recorded a payment of { $amount } at the venue.
why-paid-offline = { $actor } recorded a payment of { $amount } at the venue, and stated that it was taken at { $time }.
why-refund-paid = { $actor } recorded the refund as paid.
why-refund-failed = { $actor } reported that the refund had failed, which left it to staff.
why-refund-taken-over = { $actor } took the refund over from the shop, and paid it at the venue.

## Seats

why-seat-title =
    { $holders ->
        [0] Seat { $seat } was never held or booked.
        [one] Seat { $seat } had 1 holder.
       *[other] Seat { $seat } had { $holders } holders.
    }
why-seat-held = { $who } held the seat.
why-seat-held-by-staff = { $actor } held the seat for the box office, without queueing.
why-seat-booked = { $who } booked the seat.
why-seat-booked-by-staff = { $actor } booked the seat for the box office.
why-seat-moved-in = { $actor } moved the booking of { $who } to this seat.
why-seat-moved-out = { $actor } moved the booking to another seat.
why-seat-swapped = { $actor } changed the hold and gave up this seat.
why-seat-had = { $who } had the seat for { $duration }.
why-seat-refused =
    { $requests ->
        [one] 1 request for the seat was refused since { $since }.
       *[other] { $requests } requests for the seat were refused since { $since }.
    }
why-blocked = { $actor } took the seat off sale.
why-withheld = The returned seat was withheld from sale for a while.
why-out-of-service = The seat was blocked, because staff had taken it out of service.
why-in-service = The seat went on sale, because staff had put it back in service.
why-sale-ended = { $actor } ended the showing’s sale for good.
why-released = { $actor } put the seat on sale.
why-released-on-time = The seat went on sale automatically.
why-plan-blocked = The seating plan blocked the seat.
why-plan-later = The seating plan kept the seat off sale until { $time }.
why-plan-house = The seating plan reserved the seat for the box office.
why-showing-cancelled = { $actor } cancelled the showing.
why-showing-reinstated = { $actor } reinstated the showing.
why-hall-changed = { $actor } changed the showing's seating plan.
why-benefit-booked = { $actor } freed the seat at { $time }. After { $duration } it went to { $who }, and was booked.
why-benefit-held = { $actor } freed the seat at { $time }. After { $duration } it went to { $who }, but was not booked with that hold.

## A seat at a given time

why-at-held = At { $time } the seat was held by { $who }.
why-at-booked = At { $time } the seat was booked by { $who }.
why-at-span = They had it from { $from } until { $until }.
why-at-open-span = They had it from { $from } until the end of the log.
why-at-free = At { $time } the seat was free.
why-at-no-sale = At { $time } the seat was free, but its sale was not open.
why-at-off-sale = At { $time } the seat was not on sale.
why-at-cancelled = At { $time } the seat was not on sale, because the showing was cancelled.
