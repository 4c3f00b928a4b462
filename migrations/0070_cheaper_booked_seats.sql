-- Makes the views of booked seats cheaper for each opening, booking and seat. They keep their columns and rows.
--
-- Index lookups are most of their cost. So whatever only some columns need is a subquery in the select list, which
-- Postgres skips if those columns are not selected. Migration 0028 explains the LATERAL subqueries.

SET LOCAL lock_timeout = '5s';

-- The next migration indexes it. Postgres declares its own `AT TIME ZONE` immutable too.
ALTER FUNCTION analytics.business_day(timestamptz, text) IMMUTABLE;

CREATE OR REPLACE VIEW analytics.booked_seats_v3 AS
SELECT openings.opening, openings.rehearsal, showing, film, film_key, sold.title, starts_at, ends_at, business_day, venue, hall, seat,
       zone, "row", number, category, ticket_type, sold_by, channel, ticket, booking, booked_at, cancelled_at, currency, paid,
       (paid - due) * (NOT is_paid_at_venue)::integer AS paid_online, (paid - due) * is_paid_at_venue::integer AS collected,
       CASE WHEN paid > due THEN paid_at END AS collected_at,
       CASE WHEN paid > due AND is_paid_at_venue THEN analytics.business_day(paid_at, time_zone) END AS collected_day,
       due, refunded, refund_paid_at, checked_in_at, sold.as_of, sold.behind,
       -- Migration 0057 explains these two.
       coalesce((
           SELECT name FROM shown_names
           WHERE EXISTS (SELECT FROM shown_names) AND hall_key = '-'
                 AND venue_key = (SELECT venue_key FROM directory_showings WHERE venue = sold.venue LIMIT 1)
           ORDER BY at DESC, opening DESC, at_offset DESC, nth DESC LIMIT 1
       ), venue) AS venue_name,
       coalesce((
           SELECT name FROM shown_names
           WHERE EXISTS (SELECT FROM shown_names)
                 AND hall_key = (SELECT hall_key FROM directory_halls WHERE opening = openings.opening AND plan = sold.plan)
                 AND venue_key = CASE WHEN sold.venue IS NULL THEN ''
                                      ELSE (SELECT venue_key FROM directory_showings WHERE venue = sold.venue LIMIT 1) END
           ORDER BY at DESC, opening DESC, at_offset DESC, nth DESC LIMIT 1
       ), hall) AS hall_name,
       (SELECT film_code FROM analytics.films WHERE opening = openings.opening AND showing = sold.showing) AS film_code,
       (SELECT distributor FROM analytics.films WHERE opening = openings.opening AND showing = sold.showing) AS distributor
FROM analytics.openings_v1 openings
CROSS JOIN LATERAL (
    SELECT booked.showing, shown.body ->> 'title' AS title, shown.body ->> 'venue' AS venue, shown.body ->> 'plan' AS plan,
           -- A subquery that names only the opening runs once for all its seats, and never for an opening without any.
           (SELECT as_of FROM till_freshness WHERE opening = openings.opening) AS as_of,
           (SELECT behind FROM till_freshness WHERE opening = openings.opening) AS behind,
           (SELECT jsonb_object_agg(showing, spelling) FROM (
                SELECT showing, first_value(spelling) OVER (PARTITION BY film_key ORDER BY at_offset, nth) AS spelling
                FROM analytics.films WHERE opening = openings.opening
            ) spellings) ->> booked.showing AS film,
           (SELECT coalesce(whole_film_key, film_key) FROM analytics.films
            WHERE opening = booked.opening AND showing = booked.showing) AS film_key,
           analytics.moment((shown.body ->> 'starts_at')::bigint) AS starts_at, shown.body ->> 'time_zone' AS time_zone,
           analytics.showing_end(shown.body, (
               SELECT (rules ->> 'sold_until_s')::bigint FROM analytics.openings_v1 WHERE opening = openings.opening
           )) AS ends_at,
           analytics.business_day(analytics.moment((shown.body ->> 'starts_at')::bigint), shown.body ->> 'time_zone') AS business_day,
           coalesce((
               SELECT hall_name FROM analytics.plans
               WHERE opening = booked.opening AND plan = shown.body ->> 'plan' AND hall_name ~ '\S'
           ), shown.body ->> 'plan') AS hall,
           seats.seat, place.zone, place."row", place.number, place.category, seats.fare ->> 'ticket_type' AS ticket_type,
           CASE WHEN sale.is_by_staff THEN 'staff'
                WHEN analytics.channel(booked.ticket) IS NULL THEN 'queue' ELSE 'channel' END AS sold_by,
           analytics.channel(booked.ticket) AS channel, nullif(encode(booked.ticket, 'hex'), repeat('0', 64)) AS ticket,
           booked.booking, analytics.moment(booked.at) AS booked_at, analytics.moment(seats.cancelled_at) AS cancelled_at,
           price.currency, price.amount * (seats.cancelled_at IS NULL OR seats.is_refunded)::integer AS paid,
           price.amount * (seats.cancelled_at IS NULL AND unpaid.booking IS NOT NULL)::integer AS due,
           sale.is_by_staff OR (
               SELECT count(*) > 0 FROM analytics.venue_payments WHERE opening = booked.opening AND booking = booked.booking
           ) AS is_paid_at_venue,
           analytics.moment(CASE WHEN sale.is_by_staff THEN booked.at ELSE (
               SELECT at FROM analytics.venue_payments WHERE opening = booked.opening AND booking = booked.booking
           ) END) AS paid_at,
           price.amount * seats.is_refunded::integer AS refunded, analytics.moment(seats.refund_paid_at) AS refund_paid_at,
           CASE WHEN seats.cancelled_at IS NULL THEN analytics.moment((
               SELECT min(entered_at) FROM analytics.check_ins
               WHERE opening = booked.opening AND booking = booked.booking AND undone_at IS NULL
                     AND (cardinality(check_ins.seats) = 0 OR seats.seat = ANY (check_ins.seats))
           )) END AS checked_in_at
    -- Showings and bookings are an ordinary join, so that Postgres starts from whichever the filter names.
    FROM analytics.changes shown
    JOIN analytics.seat_events booked ON booked.opening = shown.opening AND booked.showing = shown.body ->> 'showing'
    LEFT JOIN analytics.unpaid_bookings unpaid ON unpaid.opening = booked.opening AND unpaid.booking = booked.booking
    CROSS JOIN LATERAL (
        SELECT booked.ticket = decode(repeat('00', 32), 'hex') AS is_by_staff, EXISTS (
            SELECT FROM analytics.seat_events
            WHERE opening = booked.opening AND booking = booked.booking AND what IN ('cancelled', 'moved_from', 'moved_to')
        ) AS is_changed
        OFFSET 0
    ) sale
    CROSS JOIN LATERAL (
        -- Most bookings never change, so their own row has all their seats.
        SELECT seat, booked.fares -> seat AS fare, NULL::bigint AS cancelled_at, false AS is_refunded, NULL::bigint AS refund_paid_at
        FROM jsonb_array_elements_text(booked.seats) seat WHERE NOT sale.is_changed
        UNION ALL
        SELECT seat, fare, CASE WHEN what = 'cancelled' THEN steps.at END, refund.at IS NOT NULL, refund.paid_at
        FROM (
            SELECT seat, what, at, at_offset, fares -> seat AS fare,
                   row_number() OVER (PARTITION BY seat ORDER BY at_offset DESC, nth DESC) = 1 AS is_latest
            FROM analytics.seat_events events, jsonb_array_elements_text(events.seats) seat
            WHERE opening = booked.opening AND booking = booked.booking AND what <> 'refund'
        ) steps
        LEFT JOIN LATERAL (
            SELECT at, paid_at FROM analytics.refunds
            WHERE what = 'cancelled' AND opening = booked.opening AND booking = booked.booking AND at_offset = steps.at_offset
            LIMIT 1
        ) refund ON true
        WHERE sale.is_changed AND (what = 'cancelled' OR is_latest AND what <> 'moved_from')
    ) seats
    LEFT JOIN LATERAL (
        SELECT * FROM analytics.plan_seats
        WHERE opening = booked.opening AND plan = shown.body ->> 'plan' AND seat = seats.seat LIMIT 1
    ) place ON true
    CROSS JOIN LATERAL (
        SELECT CASE WHEN seats.fare IS NULL THEN place.currency ELSE seats.fare #>> '{price,currency}' END AS currency,
               CASE WHEN seats.fare IS NULL THEN place.amount ELSE (seats.fare #>> '{price,amount}')::bigint END AS amount
    ) price
    WHERE shown.opening = openings.opening AND booked.what IN ('booked', 'booked_late') AND shown.at_offset = (
        SELECT max(at_offset) FROM analytics.changes WHERE opening = shown.opening AND body ->> 'showing' = shown.body ->> 'showing')
    ORDER BY shown.opening
) sold;

CREATE OR REPLACE VIEW analytics.booked_seats_v2 AS
SELECT openings.opening, openings.rehearsal, sold.*, openings.as_of, openings.behind
FROM analytics.freshness_v1 openings
CROSS JOIN LATERAL (
    SELECT showing, title, starts_at, ends_at, business_day, venue, hall, seat, zone, "row", number, category, ticket_type,
           sold_by, channel, ticket, booking, booked_at, cancelled_at, currency, paid, paid_online, collected, collected_at,
           collected_day, due, refunded, refund_paid_at, checked_in_at
    FROM analytics.booked_seats_v3 WHERE opening = openings.opening ORDER BY opening
) sold;
