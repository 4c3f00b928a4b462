-- Lets a filter on `business_day` or `showing` select the showings before any booking is read. The views keep their
-- columns and rows. Migration 0028 explains the LATERAL subqueries.
--
-- The business day is a column of the second versions, so these now have the definitions, and the first select from them.

SET LOCAL lock_timeout = '5s';

-- Showings and bookings are an ordinary join, so that Postgres starts from whichever the filter names.
CREATE OR REPLACE VIEW analytics.booked_seats_v2 AS
SELECT openings.opening, openings.rehearsal, sold.*, fresh.as_of, fresh.behind
FROM analytics.openings_v1 openings
CROSS JOIN LATERAL (SELECT (openings.rules ->> 'sold_until_s')::bigint AS sold_until_s OFFSET 0) policy
CROSS JOIN LATERAL (SELECT as_of, behind FROM analytics.freshness_v1 WHERE opening = openings.opening OFFSET 0) fresh
CROSS JOIN LATERAL (
    SELECT booked.showing, shown.body ->> 'title' AS title,
           analytics.moment((shown.body ->> 'starts_at')::bigint) AS starts_at,
           analytics.showing_end(shown.body, policy.sold_until_s) AS ends_at,
           analytics.business_day(analytics.moment((shown.body ->> 'starts_at')::bigint), shown.body ->> 'time_zone') AS business_day,
           shown.body ->> 'venue' AS venue,
           coalesce((
               SELECT hall_name FROM analytics.plans
               WHERE opening = booked.opening AND plan = shown.body ->> 'plan' AND hall_name ~ '\S'
           ), shown.body ->> 'plan') AS hall,
           seats.seat, seats.zone, seats."row", seats.number, seats.category, seats.ticket_type,
           CASE WHEN booked.ticket = decode(repeat('00', 32), 'hex') THEN 'staff'
                WHEN analytics.channel(booked.ticket) IS NULL THEN 'queue' ELSE 'channel' END AS sold_by,
           analytics.channel(booked.ticket) AS channel, nullif(encode(booked.ticket, 'hex'), repeat('0', 64)) AS ticket,
           booked.booking, analytics.moment(booked.at) AS booked_at, seats.cancelled_at, seats.currency, seats.paid,
           (seats.paid - seats.due) * (NOT payment.at_venue)::integer AS paid_online,
           (seats.paid - seats.due) * payment.at_venue::integer AS collected,
           CASE WHEN seats.paid > seats.due THEN payment.at END AS collected_at,
           CASE WHEN seats.paid > seats.due AND payment.at_venue
                THEN analytics.business_day(payment.at, shown.body ->> 'time_zone') END AS collected_day,
           seats.due, seats.refunded, seats.refund_paid_at, seats.checked_in_at
    FROM analytics.changes shown
    JOIN analytics.seat_events booked ON booked.opening = shown.opening AND booked.showing = shown.body ->> 'showing'
    CROSS JOIN LATERAL (
        SELECT steps.seat, place.zone, place."row", place.number, place.category, steps.fare ->> 'ticket_type' AS ticket_type,
               CASE WHEN steps.what = 'cancelled' THEN analytics.moment(steps.at) END AS cancelled_at, price.currency,
               price.amount * (steps.what <> 'cancelled' OR refund.at IS NOT NULL)::integer AS paid,
               price.amount * (steps.what <> 'cancelled' AND (
                   SELECT count(*) > 0 FROM analytics.unpaid_bookings WHERE opening = booked.opening AND booking = booked.booking
               ))::integer AS due,
               price.amount * (refund.at IS NOT NULL)::integer AS refunded, analytics.moment(refund.paid_at) AS refund_paid_at,
               CASE WHEN steps.what <> 'cancelled' THEN analytics.moment((
                   SELECT min(entered_at) FROM analytics.check_ins
                   WHERE opening = booked.opening AND booking = booked.booking AND undone_at IS NULL
                         AND (cardinality(check_ins.seats) = 0 OR steps.seat = ANY (check_ins.seats))
               )) END AS checked_in_at
        FROM (
            SELECT seat, what, at, at_offset, fares -> seat AS fare,
                   row_number() OVER (PARTITION BY seat ORDER BY at_offset DESC, nth DESC) = 1 AS is_latest
            FROM analytics.seat_events events, jsonb_array_elements_text(events.seats) seat
            WHERE opening = booked.opening AND booking = booked.booking AND what <> 'refund'
        ) steps
        LEFT JOIN LATERAL (
            SELECT * FROM analytics.plan_seats
            WHERE opening = booked.opening AND plan = shown.body ->> 'plan' AND seat = steps.seat LIMIT 1
        ) place ON true
        LEFT JOIN LATERAL (
            SELECT at, paid_at FROM analytics.refunds
            WHERE steps.what = 'cancelled' AND opening = booked.opening AND booking = booked.booking AND at_offset = steps.at_offset
            LIMIT 1
        ) refund ON true
        CROSS JOIN LATERAL (
            SELECT CASE WHEN steps.fare IS NULL THEN place.currency ELSE steps.fare #>> '{price,currency}' END AS currency,
                   CASE WHEN steps.fare IS NULL THEN place.amount ELSE (steps.fare #>> '{price,amount}')::bigint END AS amount
        ) price
        WHERE steps.what = 'cancelled' OR steps.is_latest AND steps.what <> 'moved_from' ORDER BY booked.opening
    ) seats
    CROSS JOIN LATERAL (
        SELECT booked.ticket = decode(repeat('00', 32), 'hex') OR count(*) > 0 AS at_venue,
               analytics.moment(CASE WHEN booked.ticket = decode(repeat('00', 32), 'hex') THEN booked.at ELSE min(at) END) AS at
        FROM analytics.venue_payments WHERE opening = booked.opening AND booking = booked.booking
    ) payment
    WHERE shown.opening = openings.opening AND booked.what IN ('booked', 'booked_late') AND shown.at_offset = (
        SELECT max(at_offset) FROM analytics.changes WHERE opening = shown.opening AND body ->> 'showing' = shown.body ->> 'showing')
    ORDER BY shown.opening
) sold;

CREATE OR REPLACE VIEW analytics.booked_seats_v1 AS
SELECT opening, rehearsal, showing, title, starts_at, venue, hall, seat, zone, "row", number, category, ticket_type, sold_by,
       channel, ticket, booking, booked_at, cancelled_at, currency, paid, due, refunded, refund_paid_at, checked_in_at,
       as_of, behind
FROM analytics.booked_seats_v2;

CREATE OR REPLACE VIEW analytics.showings_v2 AS
SELECT openings.opening, openings.rehearsal, listed.*, fresh.as_of, fresh.behind
FROM analytics.openings_v1 openings
CROSS JOIN LATERAL (SELECT (openings.rules ->> 'sold_until_s')::bigint AS sold_until_s OFFSET 0) policy
CROSS JOIN LATERAL (SELECT as_of, behind FROM analytics.freshness_v1 WHERE opening = openings.opening OFFSET 0) fresh
CROSS JOIN LATERAL (
    SELECT shown.body ->> 'showing' AS showing, shown.body ->> 'title' AS title,
           analytics.moment((shown.body ->> 'starts_at')::bigint) AS starts_at,
           analytics.showing_end(shown.body, policy.sold_until_s) AS ends_at,
           analytics.business_day(analytics.moment((shown.body ->> 'starts_at')::bigint), shown.body ->> 'time_zone') AS business_day,
           shown.body ->> 'time_zone' AS time_zone, shown.body ->> 'venue' AS venue,
           coalesce((
               SELECT hall_name FROM analytics.plans
               WHERE opening = shown.opening AND plan = shown.body ->> 'plan' AND hall_name ~ '\S'
           ), shown.body ->> 'plan') AS hall,
           shown.body ->> 'region' AS region, shown.body ->> 'external_id' AS external_id, shown.body ? 'cancelled' AS cancelled,
           CASE WHEN shown.body ? 'cancelled' THEN 0 ELSE hall.seats - (hall.blocked + changed.off_sale - changed.withheld) END AS capacity,
           hall.seats AS total_seats, hall.blocked + changed.off_sale - changed.withheld AS blocked, changed.withheld,
           hall.seats - hall.blocked - changed.off_sale - holds.held - guests.booked AS free, holds.held,
           guests.booked - guests.house_booked AS sold, guests.house_booked, guests.checked_in,
           CASE WHEN guests.checked_in > 0 THEN guests.booked - guests.checked_in END AS no_shows
    FROM analytics.changes shown
    CROSS JOIN LATERAL (
        -- The subquery names only the opening, so it counts each plan once, however many showings share it.
        SELECT coalesce((counts ->> 0)::bigint, 0) AS seats, coalesce((counts ->> 1)::bigint, 0) AS blocked
        FROM jsonb_extract_path((
            SELECT jsonb_object_agg(plan, counts) FROM (
                SELECT plan, jsonb_build_array(count(*), count(*) FILTER (WHERE blocked)) AS counts
                FROM analytics.plan_seats WHERE opening = openings.opening GROUP BY plan
            ) plans
        ), shown.body ->> 'plan') counts
    ) hall
    CROSS JOIN LATERAL (
        -- How each seat's latest event changes the plan's counts.
        SELECT coalesce(sum((state <> 'unblocked')::integer - planned.blocked::integer), 0) AS off_sale,
               count(*) FILTER (WHERE state = 'withheld') AS withheld
        FROM (
            SELECT seat, (array_agg(state ORDER BY at_offset DESC, state = 'withheld' DESC))[1] AS state
            FROM (
                SELECT jsonb_array_elements_text(seats) AS seat, at_offset, what AS state FROM analytics.seat_events
                WHERE opening = shown.opening AND showing = shown.body ->> 'showing' AND what IN ('blocked', 'unblocked')
                UNION ALL
                SELECT seat, at_offset, CASE WHEN withheld THEN 'withheld' ELSE 'blocked' END FROM analytics.withheld
                WHERE opening = shown.opening AND showing = shown.body ->> 'showing' AND at_offset >= (
                    SELECT max(at_offset) FROM analytics.halls
                    WHERE opening = shown.opening AND showing = shown.body ->> 'showing' AND halls.fresh)
            ) states
            GROUP BY seat
        ) latest, LATERAL (
            SELECT blocked FROM analytics.plan_seats
            WHERE opening = shown.opening AND plan = shown.body ->> 'plan' AND seat = latest.seat LIMIT 1
        ) planned
    ) changed
    CROSS JOIN LATERAL (
        -- A hold is live while its latest event gives it seats.
        SELECT coalesce(sum(jsonb_array_length(seats)) FILTER (WHERE what IN ('held', 'swapped')), 0) AS held
        FROM (
            SELECT DISTINCT ON (hold) what, seats FROM analytics.seat_events
            WHERE opening = shown.opening AND showing = shown.body ->> 'showing'
                  AND what IN ('held', 'swapped', 'released', 'expired', 'booked', 'booked_late')
            ORDER BY hold, at_offset DESC
        ) latest
    ) holds
    CROSS JOIN LATERAL (
        SELECT coalesce(sum(booked), 0)::bigint AS booked, coalesce(sum(checked_in), 0)::bigint AS checked_in,
               coalesce(sum(booked) FILTER (WHERE ticket IS NULL), 0)::bigint AS house_booked
        FROM analytics.bookings_v1 WHERE opening = shown.opening AND showing = shown.body ->> 'showing'
    ) guests
    WHERE shown.opening = openings.opening AND shown.at_offset = (
        SELECT max(at_offset) FROM analytics.changes WHERE opening = shown.opening AND body ->> 'showing' = shown.body ->> 'showing')
    ORDER BY shown.opening
) listed;

CREATE OR REPLACE VIEW analytics.showings_v1 AS
SELECT opening, rehearsal, showing, title, starts_at, time_zone, venue, region, external_id, cancelled, total_seats, blocked,
       withheld, free, held, sold, house_booked, checked_in, no_shows, as_of, behind
FROM analytics.showings_v2;
