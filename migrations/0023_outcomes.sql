-- Views of visitors, bookings, refunds, check-ins and showings.
--
-- What the existing tables lack comes from a new projection, `outcomes`. It has no checkpoint yet, so it reads the log
-- from the start and fills in earlier openings. Resetting `seat_events` instead would not be safe: an older projector
-- that still runs during the upgrade would rebuild it without the new rows.

SET LOCAL statement_timeout = 0;

CREATE TABLE IF NOT EXISTS analytics.outcome_marks (
    partition integer PRIMARY KEY,
    position  bigint  NOT NULL
);
COMMENT ON TABLE analytics.outcome_marks IS 'How far the projection outcomes has read the log.';

CREATE TABLE IF NOT EXISTS analytics.statuses (
    opening   text    NOT NULL,
    partition integer NOT NULL,
    ticket    bytea   NOT NULL,
    status    text    NOT NULL,
    at        bigint  NOT NULL,
    PRIMARY KEY (opening, ticket)
) WITH (fillfactor = 70);
COMMENT ON TABLE analytics.statuses IS 'The latest status of each queue ticket that has done more than join.';

CREATE TABLE IF NOT EXISTS analytics.refunds (
    opening    text    NOT NULL,
    partition  integer NOT NULL,
    booking    uuid    NOT NULL,
    seats_left bigint  NOT NULL,
    at_offset  bigint  NOT NULL,
    at         bigint  NOT NULL,
    hold       uuid,
    reason     text,
    seats      jsonb   NOT NULL,
    fares      jsonb   NOT NULL,
    paid_at    bigint,
    PRIMARY KEY (opening, booking, seats_left)
);
COMMENT ON COLUMN analytics.refunds.reason IS 'Why a payment for the hold booked nothing. Both are null for a cancellation.';
COMMENT ON COLUMN analytics.refunds.seats IS 'Empty: those of the hold, or unknown ones if the reason is other-seats.';

CREATE TABLE IF NOT EXISTS analytics.check_ins (
    opening    text    NOT NULL,
    partition  integer NOT NULL,
    booking    uuid    NOT NULL,
    at_offset  bigint  NOT NULL,
    at         bigint  NOT NULL,
    check_in   uuid    NOT NULL,
    door       text    NOT NULL,
    seats      text[]  NOT NULL,
    entered_at bigint  NOT NULL,
    undone_at  bigint,
    PRIMARY KEY (opening, booking, at_offset)
);
COMMENT ON COLUMN analytics.check_ins.door IS 'A hash of the door''s name, which is free text.';
COMMENT ON COLUMN analytics.check_ins.seats IS 'Where its guests sit now; empty for the whole booking.';

CREATE TABLE IF NOT EXISTS analytics.halls (
    opening   text    NOT NULL,
    partition integer NOT NULL,
    showing   text    NOT NULL,
    at_offset bigint  NOT NULL,
    plan      text    NOT NULL,
    fresh     boolean NOT NULL,
    PRIMARY KEY (opening, showing, at_offset)
);
COMMENT ON TABLE analytics.halls IS 'Each plan that a showing has had, and whether its seats started afresh with it.';

CREATE TABLE IF NOT EXISTS analytics.withheld (
    opening   text    NOT NULL,
    partition integer NOT NULL,
    showing   text    NOT NULL,
    seat      text    NOT NULL,
    at_offset bigint  NOT NULL,
    withheld  boolean NOT NULL,
    PRIMARY KEY (opening, showing, seat, at_offset)
);
COMMENT ON TABLE analytics.withheld IS 'When a returned seat was withheld, or staff blocked it for good. Its release time is secret, and is not stored.';

CREATE INDEX IF NOT EXISTS seat_events_by_hold ON analytics.seat_events (opening, hold) WHERE what IN ('held', 'swapped');

CREATE OR REPLACE VIEW analytics.freshness_v1 AS
SELECT openings.opening,
       openings.rehearsal,
       known.partition || '.' || slowest.position AS as_of,
       CASE WHEN marks.log_end IS NOT NULL THEN greatest(marks.log_end - slowest.position, 0) END AS behind
FROM analytics.openings_v1 openings
JOIN analytics.changes known ON known.opening = openings.opening AND known.what = 'OpeningScheduled'
JOIN analytics.marks ON marks.partition = known.partition
LEFT JOIN analytics.watermarks ON watermarks.partition = known.partition
LEFT JOIN analytics.outcome_marks ON outcome_marks.partition = known.partition
CROSS JOIN LATERAL (
    SELECT least(marks.position, coalesce(watermarks.position, 0), coalesce(outcome_marks.position, 0)) AS position
) slowest;
COMMENT ON VIEW analytics.freshness_v1 IS 'How current visitors_v1, bookings_v1, refunds_v1, check_ins_v1 and showings_v1 are. They combine three projections, so their rows may be incomplete until behind is 0.';
COMMENT ON COLUMN analytics.freshness_v1.opening IS 'The opening''s id.';
COMMENT ON COLUMN analytics.freshness_v1.rehearsal IS 'Whether it was a rehearsal, and no sale.';
COMMENT ON COLUMN analytics.freshness_v1.as_of IS 'The partition, and the log position that the slowest of the projections has reached.';
COMMENT ON COLUMN analytics.freshness_v1.behind IS 'How many records that projection has not applied yet.';

CREATE OR REPLACE VIEW analytics.visitors_v1 AS
SELECT visitors.opening,
       freshness.rehearsal,
       encode(visitors.ticket, 'hex') AS ticket,
       CASE WHEN visitors.booked_at IS NOT NULL THEN 'booked'
            WHEN paying.at IS NOT NULL THEN 'paying'
            WHEN visitors.held_at IS NOT NULL THEN 'held'
            WHEN visitors.entered_at IS NOT NULL THEN 'entered'
            WHEN visitors.admitted_at IS NOT NULL THEN 'admitted'
            ELSE 'joined' END AS stage,
       coalesce(statuses.status, 'waiting') AS status,
       analytics.moment(coalesce(statuses.at, visitors.joined_at)) AS status_at,
       analytics.moment(visitors.joined_at) AS joined_at,
       analytics.moment(visitors.admitted_at) AS admitted_at,
       analytics.moment(visitors.entered_at) AS entered_at,
       analytics.moment(visitors.held_at) AS held_at,
       analytics.moment(paying.at) AS paying_at,
       analytics.moment(visitors.booked_at) AS booked_at,
       (visitors.admitted_at - greatest(visitors.joined_at, opened.at))::double precision / 1000 AS waited_s,
       freshness.as_of, freshness.behind
FROM analytics.visitors
JOIN analytics.freshness_v1 freshness USING (opening)
LEFT JOIN analytics.statuses USING (opening, ticket)
LEFT JOIN (
    SELECT opening, ticket, min(at) AS at FROM analytics.seat_events WHERE what = 'paying' GROUP BY opening, ticket
) paying USING (opening, ticket)
LEFT JOIN (
    SELECT opening, min(at) AS at FROM analytics.changes WHERE what = 'OpeningOpened' GROUP BY opening
) opened USING (opening);
COMMENT ON VIEW analytics.visitors_v1 IS 'Every visitor: how far they got, and what became of them. A visitor who changed devices counts once.';
COMMENT ON COLUMN analytics.visitors_v1.opening IS 'The opening''s id.';
COMMENT ON COLUMN analytics.visitors_v1.rehearsal IS 'Whether it was a rehearsal, and no sale.';
COMMENT ON COLUMN analytics.visitors_v1.ticket IS 'The visitor''s pseudonym: their latest queue ticket, in hexadecimal.';
COMMENT ON COLUMN analytics.visitors_v1.stage IS 'The furthest stage reached: joined, admitted, entered, held, paying or booked.';
COMMENT ON COLUMN analytics.visitors_v1.status IS 'The latest status: waiting, waitlisted, away (no heartbeats), admitted, missed (did not enter in time), inside, finished (visit ended with a booking), left, timed_out (visit ran out) or removed (by staff). Closing the opening does not change it.';
COMMENT ON COLUMN analytics.visitors_v1.status_at IS 'When the status was last set.';
COMMENT ON COLUMN analytics.visitors_v1.joined_at IS 'When they joined the lobby or the queue.';
COMMENT ON COLUMN analytics.visitors_v1.admitted_at IS 'When they were first admitted; null: never.';
COMMENT ON COLUMN analytics.visitors_v1.entered_at IS 'When they entered the seat window; null: never.';
COMMENT ON COLUMN analytics.visitors_v1.held_at IS 'When they first held seats; null: never.';
COMMENT ON COLUMN analytics.visitors_v1.paying_at IS 'When they first began to pay; null: no start of a payment was reported.';
COMMENT ON COLUMN analytics.visitors_v1.booked_at IS 'When they first booked, even if they cancelled later; null: never.';
COMMENT ON COLUMN analytics.visitors_v1.waited_s IS 'Seconds until their first admission, from the opening or from joining, whichever was later.';
COMMENT ON COLUMN analytics.visitors_v1.as_of IS 'As in freshness_v1.';
COMMENT ON COLUMN analytics.visitors_v1.behind IS 'As in freshness_v1.';

CREATE OR REPLACE VIEW analytics.bookings_v1 AS
SELECT booked.opening,
       freshness.rehearsal,
       booked.showing,
       booked.hold,
       nullif(encode(booked.ticket, 'hex'), repeat('0', 64)) AS ticket,
       booked.booking,
       analytics.moment(booked.at) AS booked_at,
       booked.what = 'booked_late' AS late,
       kept.seats,
       kept.booked,
       jsonb_array_length(booked.seats) - kept.booked AS cancelled,
       kept.currency,
       CASE WHEN kept.currency IS NOT NULL THEN kept.amount END AS amount,
       kept.checked_in,
       analytics.moment(scans.first_at) AS checked_in_at,
       CASE WHEN bool_or(kept.checked_in > 0) OVER (PARTITION BY booked.opening, booked.showing)
            THEN kept.booked - kept.checked_in END AS no_shows,
       freshness.as_of, freshness.behind
FROM analytics.seat_events booked
JOIN analytics.freshness_v1 freshness USING (opening)
JOIN analytics.changes shown
    ON shown.opening = booked.opening AND shown.what = 'Showing' AND shown.body ->> 'showing' = booked.showing
CROSS JOIN LATERAL (
    SELECT min(entered_at) AS first_at, bool_or(seat IS NULL) AS is_whole, array_agg(seat) AS seats
    FROM analytics.check_ins LEFT JOIN unnest(check_ins.seats) seat ON true
    WHERE check_ins.opening = booked.opening AND check_ins.booking = booked.booking AND undone_at IS NULL
) scans
CROSS JOIN LATERAL (
    SELECT coalesce(jsonb_agg(latest.seat ORDER BY latest.seat COLLATE "C"), '[]') AS seats,
           count(*) AS booked,
           count(*) FILTER (WHERE scans.is_whole OR latest.seat = ANY (scans.seats)) AS checked_in,
           CASE WHEN min(price.currency) = max(price.currency) THEN min(price.currency) END AS currency,
           sum(price.amount)::bigint AS amount
    FROM (
        SELECT DISTINCT ON (seat) seat, what, fares -> seat AS fare
        FROM analytics.seat_events events, jsonb_array_elements_text(events.seats) seat
        WHERE events.opening = booked.opening AND events.booking = booked.booking AND what <> 'refund'
        ORDER BY seat, at_offset DESC, nth DESC
    ) latest
    LEFT JOIN LATERAL (
        SELECT latest.fare #>> '{price,currency}' AS currency, (latest.fare #>> '{price,amount}')::bigint AS amount
        WHERE latest.fare IS NOT NULL
        UNION ALL
        SELECT currency, amount FROM analytics.plan_seats
        WHERE latest.fare IS NULL AND opening = booked.opening AND plan = shown.body ->> 'plan' AND seat = latest.seat
    ) price ON true
    WHERE latest.what NOT IN ('cancelled', 'moved_from')
) kept
WHERE booked.what IN ('booked', 'booked_late');
COMMENT ON VIEW analytics.bookings_v1 IS 'Every booking, including cancelled ones and those of staff, with its current seats and how many of its guests came.';
COMMENT ON COLUMN analytics.bookings_v1.opening IS 'The opening''s id.';
COMMENT ON COLUMN analytics.bookings_v1.rehearsal IS 'Whether it was a rehearsal, and no sale.';
COMMENT ON COLUMN analytics.bookings_v1.showing IS 'The showing''s id.';
COMMENT ON COLUMN analytics.bookings_v1.hold IS 'The id of the hold that was paid for, as in holds_v2.';
COMMENT ON COLUMN analytics.bookings_v1.ticket IS 'The visitor''s pseudonym, as in visitors_v1; null for staff bookings.';
COMMENT ON COLUMN analytics.bookings_v1.booking IS 'The booking''s id. It is not the reference that guests read out.';
COMMENT ON COLUMN analytics.bookings_v1.booked_at IS 'When it was confirmed.';
COMMENT ON COLUMN analytics.bookings_v1.late IS 'Whether the payment came after the hold had expired.';
COMMENT ON COLUMN analytics.bookings_v1.seats IS 'The ids of its seats after all moves and cancellations, sorted.';
COMMENT ON COLUMN analytics.bookings_v1.booked IS 'How many seats it has now; 0: it is cancelled.';
COMMENT ON COLUMN analytics.bookings_v1.cancelled IS 'How many of its seats were cancelled.';
COMMENT ON COLUMN analytics.bookings_v1.currency IS 'ISO 4217; null if the amount is null.';
COMMENT ON COLUMN analytics.bookings_v1.amount IS 'What was paid for its current seats, in the currency''s smallest unit; null: it has no seats, or no price is known.';
COMMENT ON COLUMN analytics.bookings_v1.checked_in IS 'How many of its current seats are checked in.';
COMMENT ON COLUMN analytics.bookings_v1.checked_in_at IS 'When its first guests came in, not counting undone check-ins; null: nobody did.';
COMMENT ON COLUMN analytics.bookings_v1.no_shows IS 'Its seats without a check-in so far; null while no seat of the showing is checked in.';
COMMENT ON COLUMN analytics.bookings_v1.as_of IS 'As in freshness_v1.';
COMMENT ON COLUMN analytics.bookings_v1.behind IS 'As in freshness_v1.';

CREATE OR REPLACE VIEW analytics.refunds_v1 AS
SELECT refunds.opening,
       freshness.rehearsal,
       held.showing,
       held.hold,
       nullif(encode(held.ticket, 'hex'), repeat('0', 64)) AS ticket,
       booked.booking,
       refunds.booking || '.' || refunds.seats_left AS refund,
       -- The log says too-late also for a payment for a cancelled showing.
       CASE WHEN coalesce(refunds.reason, 'too-late') = 'too-late' AND (
           SELECT body ? 'cancelled' FROM analytics.changes
           WHERE opening = refunds.opening AND body ->> 'showing' = held.showing AND at_offset < refunds.at_offset
           ORDER BY at_offset DESC LIMIT 1
       ) THEN 'showing-cancelled' ELSE coalesce(refunds.reason, 'cancelled') END AS reason,
       owed.currency,
       CASE WHEN owed.currency IS NOT NULL THEN owed.amount END AS amount,
       analytics.moment(refunds.at) AS due_at,
       analytics.moment(refunds.paid_at) AS paid_at,
       freshness.as_of, freshness.behind
FROM analytics.refunds
JOIN analytics.freshness_v1 freshness USING (opening)
LEFT JOIN analytics.seat_events booked
    ON refunds.hold IS NULL AND booked.opening = refunds.opening AND booked.booking = refunds.booking
       AND booked.what IN ('booked', 'booked_late')
CROSS JOIN LATERAL (
    SELECT showing, hold, ticket, seats, at_offset FROM analytics.seat_events
    WHERE opening = refunds.opening AND hold = coalesce(refunds.hold, booked.hold) AND what IN ('held', 'swapped')
          AND at_offset < refunds.at_offset
    ORDER BY at_offset DESC LIMIT 1
) held
CROSS JOIN LATERAL (
    -- A hold costs what its plan said, even if the showing has another one by now.
    SELECT plan FROM analytics.halls
    WHERE opening = refunds.opening AND showing = held.showing
          AND at_offset < CASE WHEN refunds.hold IS NULL THEN refunds.at_offset ELSE held.at_offset END
    ORDER BY at_offset DESC LIMIT 1
) hall
CROSS JOIN LATERAL (
    SELECT CASE WHEN min(price.currency) = max(price.currency) THEN min(price.currency) END AS currency,
           sum(price.amount)::bigint AS amount
    FROM jsonb_array_elements_text(
        CASE WHEN refunds.seats <> '[]' OR refunds.reason = 'other-seats' THEN refunds.seats ELSE held.seats END
    ) paid (seat)
    CROSS JOIN LATERAL (
        SELECT refunds.fares -> paid.seat #>> '{price,currency}' AS currency,
               (refunds.fares -> paid.seat #>> '{price,amount}')::bigint AS amount
        WHERE refunds.fares ? paid.seat
        UNION ALL
        SELECT currency, amount FROM analytics.plan_seats
        WHERE NOT refunds.fares ? paid.seat AND opening = refunds.opening AND plan = hall.plan AND seat = paid.seat
    ) price
) owed;
COMMENT ON VIEW analytics.refunds_v1 IS 'Every refund: for cancelled seats that were paid for, or for a payment that booked nothing. Those without paid_at are still owed.';
COMMENT ON COLUMN analytics.refunds_v1.opening IS 'The opening''s id.';
COMMENT ON COLUMN analytics.refunds_v1.rehearsal IS 'Whether it was a rehearsal, and no sale.';
COMMENT ON COLUMN analytics.refunds_v1.showing IS 'The showing''s id.';
COMMENT ON COLUMN analytics.refunds_v1.hold IS 'The id of the hold that was paid for, as in holds_v2.';
COMMENT ON COLUMN analytics.refunds_v1.ticket IS 'The visitor''s pseudonym, as in visitors_v1; null for staff bookings.';
COMMENT ON COLUMN analytics.refunds_v1.booking IS 'The id of the booking whose seats were cancelled; null: the payment booked nothing.';
COMMENT ON COLUMN analytics.refunds_v1.refund IS 'The refund''s id, as in the HTTP API.';
COMMENT ON COLUMN analytics.refunds_v1.reason IS 'cancelled or showing-cancelled; or why the payment booked nothing: seats-taken, too-late, hold-released, already-booked, other-seats or too-many-seats.';
COMMENT ON COLUMN analytics.refunds_v1.currency IS 'ISO 4217; null if the amount is null.';
COMMENT ON COLUMN analytics.refunds_v1.amount IS 'The amount to refund, in the currency''s smallest unit; null: it is unknown.';
COMMENT ON COLUMN analytics.refunds_v1.due_at IS 'When it became due.';
COMMENT ON COLUMN analytics.refunds_v1.paid_at IS 'When staff or the shop marked it as paid; null: it is still owed.';
COMMENT ON COLUMN analytics.refunds_v1.as_of IS 'As in freshness_v1.';
COMMENT ON COLUMN analytics.refunds_v1.behind IS 'As in freshness_v1.';

CREATE OR REPLACE VIEW analytics.check_ins_v1 AS
SELECT check_ins.opening,
       freshness.rehearsal,
       booked.showing,
       booked.hold,
       nullif(encode(booked.ticket, 'hex'), repeat('0', 64)) AS ticket,
       check_ins.booking,
       check_ins.check_in,
       doors.number AS door,
       coalesce(nullif(cardinality(check_ins.seats), 0), jsonb_array_length(booked.seats) - (
           SELECT coalesce(sum(jsonb_array_length(seats)), 0) FROM analytics.seat_events
           WHERE opening = check_ins.opening AND booking = check_ins.booking AND what = 'cancelled'
                 AND at_offset < check_ins.at_offset
       )) AS guests,
       analytics.moment(check_ins.entered_at) AS entered_at,
       analytics.moment(check_ins.at) AS recorded_at,
       analytics.moment(check_ins.undone_at) AS undone_at,
       freshness.as_of, freshness.behind
FROM analytics.check_ins
JOIN analytics.freshness_v1 freshness USING (opening)
JOIN (
    SELECT opening, door, row_number() OVER (PARTITION BY opening ORDER BY min(at_offset)) AS number
    FROM analytics.check_ins GROUP BY opening, door
) doors USING (opening, door)
JOIN analytics.seat_events booked USING (opening, booking)
WHERE booked.what IN ('booked', 'booked_late');
COMMENT ON VIEW analytics.check_ins_v1 IS 'Every check-in, including undone ones. A door without a network may check a seat in a second time, so count attendance in bookings_v1.';
COMMENT ON COLUMN analytics.check_ins_v1.opening IS 'The opening''s id.';
COMMENT ON COLUMN analytics.check_ins_v1.rehearsal IS 'Whether it was a rehearsal, and no sale.';
COMMENT ON COLUMN analytics.check_ins_v1.showing IS 'The showing''s id.';
COMMENT ON COLUMN analytics.check_ins_v1.hold IS 'The id of the hold that was paid for, as in holds_v2.';
COMMENT ON COLUMN analytics.check_ins_v1.ticket IS 'The visitor''s pseudonym, as in visitors_v1; null for staff bookings.';
COMMENT ON COLUMN analytics.check_ins_v1.booking IS 'The booking''s id.';
COMMENT ON COLUMN analytics.check_ins_v1.check_in IS 'The check-in''s id.';
COMMENT ON COLUMN analytics.check_ins_v1.door IS 'The door''s number within the opening, from 1, in the order of first use. Door names are free text, and are left out.';
COMMENT ON COLUMN analytics.check_ins_v1.guests IS 'How many seats it checked in.';
COMMENT ON COLUMN analytics.check_ins_v1.entered_at IS 'When the guests came in.';
COMMENT ON COLUMN analytics.check_ins_v1.recorded_at IS 'When usher learned of it; later than entered_at if the door had no network.';
COMMENT ON COLUMN analytics.check_ins_v1.undone_at IS 'When staff undid it; null: it stands.';
COMMENT ON COLUMN analytics.check_ins_v1.as_of IS 'As in freshness_v1.';
COMMENT ON COLUMN analytics.check_ins_v1.behind IS 'As in freshness_v1.';

CREATE OR REPLACE VIEW analytics.showings_v1 AS
SELECT shown.opening,
       freshness.rehearsal,
       shown.showing,
       shown.body ->> 'title' AS title,
       analytics.moment((shown.body ->> 'starts_at')::bigint) AS starts_at,
       shown.body ->> 'time_zone' AS time_zone,
       shown.body ->> 'venue' AS venue,
       shown.body ->> 'region' AS region,
       shown.body ->> 'external_id' AS external_id,
       shown.body ? 'cancelled' AS cancelled,
       hall.total_seats,
       hall.off_sale - hall.withheld AS blocked,
       hall.withheld,
       hall.total_seats - hall.off_sale - coalesce(holds.held, 0) - coalesce(guests.booked, 0) AS free,
       coalesce(holds.held, 0) AS held,
       coalesce(guests.booked, 0) - coalesce(guests.house_booked, 0) AS sold,
       coalesce(guests.house_booked, 0) AS house_booked,
       coalesce(guests.checked_in, 0) AS checked_in,
       guests.no_shows,
       freshness.as_of, freshness.behind
FROM (
    SELECT DISTINCT ON (opening, body ->> 'showing') opening, body ->> 'showing' AS showing, body
    FROM analytics.changes WHERE body ? 'showing' ORDER BY opening, body ->> 'showing', at_offset DESC
) shown
JOIN analytics.freshness_v1 freshness USING (opening)
JOIN (
    SELECT opening, showing, count(*) AS total_seats, count(*) FILTER (WHERE state <> 'unblocked') AS off_sale,
           count(*) FILTER (WHERE state = 'withheld') AS withheld
    FROM (
        -- The latest of what the plan and the events say of each seat in the current plan.
        SELECT opening, showing, (array_agg(state ORDER BY at_offset DESC, state = 'withheld' DESC))[1] AS state
        FROM (
            SELECT opening, body ->> 'showing' AS showing, seat, -1 AS at_offset,
                   CASE WHEN blocked THEN 'blocked' ELSE 'unblocked' END AS state
            FROM analytics.changes JOIN analytics.plan_seats USING (opening)
            WHERE what = 'Showing' AND plan = body ->> 'plan'
            UNION ALL
            SELECT opening, showing, jsonb_array_elements_text(seats), at_offset, what
            FROM analytics.seat_events WHERE what IN ('blocked', 'unblocked')
            UNION ALL
            SELECT opening, showing, seat, at_offset, CASE WHEN withheld THEN 'withheld' ELSE 'blocked' END
            FROM analytics.withheld noted
            WHERE NOT EXISTS (
                SELECT FROM analytics.halls
                WHERE opening = noted.opening AND showing = noted.showing AND at_offset > noted.at_offset AND fresh
            )
        ) states
        GROUP BY opening, showing, seat HAVING min(at_offset) = -1
    ) seats
    GROUP BY opening, showing
) hall USING (opening, showing)
LEFT JOIN (
    SELECT opening, showing, sum(jsonb_array_length(seats)) AS held FROM analytics.holds_v2
    WHERE outcome = 'live' GROUP BY opening, showing
) holds USING (opening, showing)
LEFT JOIN (
    SELECT opening, showing, sum(booked)::bigint AS booked, sum(checked_in)::bigint AS checked_in,
           sum(no_shows)::bigint AS no_shows, (sum(booked) FILTER (WHERE ticket IS NULL))::bigint AS house_booked
    FROM analytics.bookings_v1 GROUP BY opening, showing
) guests USING (opening, showing);
COMMENT ON VIEW analytics.showings_v1 IS 'Every showing with its seats as they are now. Each seat is in exactly one of blocked, withheld, free, held, sold and house_booked.';
COMMENT ON COLUMN analytics.showings_v1.opening IS 'The opening''s id.';
COMMENT ON COLUMN analytics.showings_v1.rehearsal IS 'Whether it was a rehearsal, and no sale.';
COMMENT ON COLUMN analytics.showings_v1.showing IS 'The showing''s id.';
COMMENT ON COLUMN analytics.showings_v1.title IS 'What is shown.';
COMMENT ON COLUMN analytics.showings_v1.starts_at IS 'When it starts.';
COMMENT ON COLUMN analytics.showings_v1.time_zone IS 'The venue''s time zone, by its IANA name; null: none was given.';
COMMENT ON COLUMN analytics.showings_v1.venue IS 'The cinema or theatre; null: none was given.';
COMMENT ON COLUMN analytics.showings_v1.region IS 'The venue''s city or region; null: none was given.';
COMMENT ON COLUMN analytics.showings_v1.external_id IS 'Its id in the operator''s own system; null: none was given.';
COMMENT ON COLUMN analytics.showings_v1.cancelled IS 'Whether it is cancelled. Its free seats are then not for sale.';
COMMENT ON COLUMN analytics.showings_v1.total_seats IS 'All seats of its current plan.';
COMMENT ON COLUMN analytics.showings_v1.blocked IS 'Seats that the plan or staff keep off sale. Withheld seats are not included.';
COMMENT ON COLUMN analytics.showings_v1.withheld IS 'Returned seats that go on sale again after a random delay. The other views count them as blocked, and the audit report as for sale.';
COMMENT ON COLUMN analytics.showings_v1.free IS 'Seats that nobody has, including those that only staff can book.';
COMMENT ON COLUMN analytics.showings_v1.held IS 'Seats in live holds of visitors or staff.';
COMMENT ON COLUMN analytics.showings_v1.sold IS 'Seats that visitors have booked and not cancelled.';
COMMENT ON COLUMN analytics.showings_v1.house_booked IS 'The same for staff bookings.';
COMMENT ON COLUMN analytics.showings_v1.checked_in IS 'Booked seats that are checked in.';
COMMENT ON COLUMN analytics.showings_v1.no_shows IS 'Booked seats without a check-in so far; null while no seat is checked in.';
COMMENT ON COLUMN analytics.showings_v1.as_of IS 'As in freshness_v1.';
COMMENT ON COLUMN analytics.showings_v1.behind IS 'As in freshness_v1.';

-- Roles from `usher migrate --analyst` can read the new views without running it again.
DO $$
DECLARE analyst regrole;
BEGIN
    FOR analyst IN
        SELECT grantee FROM pg_class, aclexplode(relacl)
        WHERE pg_class.oid = 'analytics.funnel_v1'::regclass AND privilege_type = 'SELECT'
              AND shobj_description(grantee, 'pg_authid') LIKE 'Made by usher migrate:%'
    LOOP
        EXECUTE format('GRANT SELECT ON analytics.freshness_v1, analytics.visitors_v1, analytics.bookings_v1,
                        analytics.refunds_v1, analytics.check_ins_v1, analytics.showings_v1 TO %s', analyst);
    END LOOP;
END $$;
