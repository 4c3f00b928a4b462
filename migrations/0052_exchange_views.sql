-- Adds exchanges_v1, and says how the other views count an exchange. They keep their columns and their earlier rows.

SET LOCAL lock_timeout = '5s';

CREATE OR REPLACE VIEW analytics.exchanges_v1 AS
SELECT openings.opening, openings.rehearsal, sides.*, openings.as_of, openings.behind
FROM analytics.freshness_v1 openings
CROSS JOIN LATERAL (
    SELECT booking, showing, side, other_opening, other_booking, other_showing, analytics.moment(at) AS exchanged_at,
           credit, difference, currency
    FROM analytics.exchanges WHERE opening = openings.opening ORDER BY opening
) sides;
COMMENT ON VIEW analytics.exchanges_v1 IS 'Every finished exchange, with one row for its old booking and one for its new one, each in that booking''s opening. Both rows have the same amounts, so add up only one side.';
COMMENT ON COLUMN analytics.exchanges_v1.opening IS 'The opening''s id.';
COMMENT ON COLUMN analytics.exchanges_v1.rehearsal IS 'Whether the opening is a rehearsal with simulated visitors.';
COMMENT ON COLUMN analytics.exchanges_v1.booking IS 'The booking''s id, as in bookings_v1.';
COMMENT ON COLUMN analytics.exchanges_v1.showing IS 'The booking''s showing.';
COMMENT ON COLUMN analytics.exchanges_v1.side IS 'old: the exchange ended this booking; new: it made this booking.';
COMMENT ON COLUMN analytics.exchanges_v1.other_opening IS 'The other booking''s opening.';
COMMENT ON COLUMN analytics.exchanges_v1.other_booking IS 'The other booking''s id.';
COMMENT ON COLUMN analytics.exchanges_v1.other_showing IS 'The other booking''s showing.';
COMMENT ON COLUMN analytics.exchanges_v1.exchanged_at IS 'When this booking was ended or made.';
COMMENT ON COLUMN analytics.exchanges_v1.credit IS 'What was paid at the venue for the old booking and counts towards the new one, in the currency''s smallest unit; null: the new seats have no price.';
COMMENT ON COLUMN analytics.exchanges_v1.difference IS 'The new booking''s price less credit. It is the only money that moved, and is negative if the guest got money back; null: the new seats have no price.';
COMMENT ON COLUMN analytics.exchanges_v1.currency IS 'ISO 4217; null if the amounts are null.';
COMMENT ON COLUMN analytics.exchanges_v1.as_of IS 'The partition and log position that the row reflects, as in the HTTP API.';
COMMENT ON COLUMN analytics.exchanges_v1.behind IS 'How many records of the log are not applied yet.';

-- One exchange's event can both hold and book seats, so these two views now order a hold's rows within an event too.
CREATE OR REPLACE VIEW analytics.holds_v2 AS
SELECT openings.opening, openings.rehearsal, holds.showing, holds.hold,
       nullif(encode(holds.ticket, 'hex'), repeat('0', 64)) AS ticket, holds.seats,
       CASE holds.outcome WHEN 'held' THEN 'live' ELSE holds.outcome END AS outcome,
       CASE WHEN holds.outcome LIKE 'booked%' THEN jsonb_array_length(holds.seats) - holds.cancelled ELSE 0 END AS booked,
       holds.cancelled, holds.refund, analytics.moment(holds.held_at) AS held_at,
       analytics.moment(holds.paying_at) AS paying_at, analytics.moment(holds.ended_at) AS ended_at,
       (holds.ended_at - holds.held_at) / 1000.0 AS duration_s, openings.as_of, openings.behind
FROM analytics.openings_v1 openings
CROSS JOIN LATERAL (
    -- A cancellation names only the booking.
    SELECT CASE WHEN what <> 'cancelled' THEN hold ELSE (
               SELECT hold FROM analytics.seat_events
               WHERE opening = events.opening AND booking = events.booking AND what IN ('booked', 'booked_late') LIMIT 1
           ) END AS hold,
           min(showing) FILTER (WHERE what = 'held') AS showing, (array_agg(ticket ORDER BY at_offset))[1] AS ticket,
           jsonb_agg(seats ORDER BY at_offset DESC) FILTER (WHERE what IN ('held', 'swapped')) -> 0 AS seats,
           (array_agg(what ORDER BY at_offset DESC, nth DESC)
               FILTER (WHERE what IN ('held', 'released', 'expired', 'booked', 'booked_late')))[1] AS outcome,
           coalesce(sum(jsonb_array_length(seats)) FILTER (WHERE what = 'cancelled'), 0)::bigint AS cancelled,
           min(reason) FILTER (WHERE what = 'refund') AS refund, min(at) FILTER (WHERE what = 'held') AS held_at,
           min(at) FILTER (WHERE what = 'paying') AS paying_at,
           max(at) FILTER (WHERE what IN ('released', 'expired', 'booked', 'booked_late')) AS ended_at
    FROM analytics.seat_events events WHERE opening = openings.opening AND (hold IS NOT NULL OR what = 'cancelled')
    GROUP BY 1
) holds;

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
           CASE WHEN shown.body ? 'cancelled' THEN 0 WHEN shown.body ? 'sale_ended' THEN holds.held + guests.booked
                ELSE hall.seats - (hall.blocked + changed.off_sale - changed.withheld) END AS capacity,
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
            ORDER BY hold, at_offset DESC, nth DESC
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

DO $$
DECLARE described record;
BEGIN
    FOR described IN
        SELECT view, attname, comment
        FROM (VALUES
            (ARRAY['booked_seats_v2', 'booked_seats_v3'], 'cancelled_at',
             'When the seat was cancelled, or its booking was exchanged (see exchanges_v1); null: it is still booked.'),
            (ARRAY['booked_seats_v2', 'booked_seats_v3'], 'paid',
             'The seat''s price, in the currency''s smallest unit; null: unknown. It is 0 if the seat was cancelled unpaid, or if an exchange credited its payment to the new booking.'),
            (ARRAY['booked_seats_v2', 'booked_seats_v3'], 'collected_at',
             'When staff took collected, or made the exchange that credited it; null if that is 0.'),
            (ARRAY['bookings_v1'], 'cancelled', 'How many of its seats were cancelled or exchanged.'),
            (ARRAY['holds_v2'], 'cancelled', 'How many of its seats were booked and then cancelled or exchanged.'),
            (ARRAY['showings_v2'], 'capacity',
             'The seats that can be occupied: total_seats less blocked, 0 if the showing is cancelled, or the held and booked seats with sale_ended.'),
            (ARRAY['sell_through_v1'], 'cancelled', 'Seats cancelled in this minute, or given up in an exchange.'),
            (ARRAY['refunds_v2'], 'payment_place',
             'Where the payment was made: venue or online. The refund is repaid there too, unless staff took it over.'),
            (ARRAY['till_v1', 'till_v2', 'till_by_key_v1', 'till_by_key_v2'], 'taken',
             'The day''s payments, including those that were refunded later or booked nothing, in the currency''s smallest unit. Of an exchange, only the difference counts.'),
            (ARRAY['till_v1', 'till_v2', 'till_by_key_v1', 'till_by_key_v2'], 'paid_out',
             'The refunds that were marked as paid on that day, and the differences that exchanges gave back.')
        ) reworded (views, attname, comment), unnest(views) view
    LOOP
        EXECUTE format('COMMENT ON COLUMN analytics.%I.%I IS %L', described.view, described.attname, described.comment);
    END LOOP;
END $$;

-- Give existing analyst roles the new view, so that `usher migrate --analyst` need not run again.
DO $$
DECLARE analyst regrole;
BEGIN
    FOR analyst IN
        SELECT grantee FROM pg_class, aclexplode(relacl)
        WHERE pg_class.oid = 'analytics.funnel_v1'::regclass AND privilege_type = 'SELECT'
              AND shobj_description(grantee, 'pg_authid') LIKE 'Made by usher migrate:%'
    LOOP
        EXECUTE format('GRANT SELECT ON analytics.exchanges_v1 TO %s', analyst);
    END LOOP;
END $$;
