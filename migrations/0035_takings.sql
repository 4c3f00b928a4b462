-- Adds booked_seats_v2 and showings_v2, which tell how and when each seat was paid for, and on which business day a
-- showing is. Also narrows the ids that mark a rehearsal.

SET LOCAL lock_timeout = '5s';

-- Include the unpaid bookings. An older projector may still be running, and it only removes them from unpaid_bookings.
INSERT INTO analytics.venue_payments (opening, partition, booking, at)
SELECT opening, openings.partition, booking, collected_at FROM bookings JOIN analytics.openings USING (opening)
WHERE collected_at IS NOT NULL OR is_unpaid(bookings)
ON CONFLICT DO NOTHING;

-- Up to release 0.4.0, the rehearsal of a draft kept the draft's title, so its generated id also counts.
CREATE OR REPLACE VIEW analytics.openings_v1 AS
SELECT scheduled.opening,
       scheduled.body ->> 'title' AS title,
       scheduled.body ->> 'title' = 'A rehearsal' OR scheduled.opening ~ '^rehearsal-1[0-9]{9}$' AS rehearsal,
       analytics.moment((SELECT min(at) FROM analytics.changes opened
                         WHERE opened.opening = scheduled.opening AND what = 'OpeningOpened')) AS opened_at,
       (SELECT body -> 'policy' FROM analytics.changes rules
        WHERE rules.opening = scheduled.opening AND body ? 'policy' ORDER BY at_offset DESC LIMIT 1) AS rules,
       scheduled.partition || '.' || marks.position AS as_of,
       CASE WHEN marks.log_end IS NOT NULL THEN greatest(marks.log_end - marks.position, 0) END AS behind
FROM analytics.changes scheduled
JOIN analytics.marks USING (partition)
WHERE scheduled.what = 'OpeningScheduled';

-- The colon selects the IANA zone: without it, Postgres reads `CET` as a fixed offset. Postgres may lack a zone that
-- usher knows, and one such showing must not fail every query.
CREATE OR REPLACE FUNCTION analytics.business_day(at timestamptz, time_zone text) RETURNS date
LANGUAGE plpgsql STABLE
AS $$
BEGIN
    RETURN (at AT TIME ZONE (':' || coalesce(time_zone, 'UTC')) - interval '5 hours')::date;
EXCEPTION WHEN invalid_parameter_value THEN
    RETURN NULL;
END $$;
COMMENT ON FUNCTION analytics.business_day(timestamptz, text) IS 'The day from 05:00 to 05:00 in a time zone, or in UTC for null. Null if Postgres does not know the zone.';

CREATE OR REPLACE FUNCTION analytics.showing_end(showing jsonb, sold_until_s bigint) RETURNS timestamptz
LANGUAGE sql STABLE PARALLEL SAFE
AS $$
    SELECT analytics.moment(coalesce((showing ->> 'ends_at')::bigint,
                                     (showing ->> 'starts_at')::bigint + 1000 * greatest(coalesce(sold_until_s, 86400), 0)))
$$;
COMMENT ON FUNCTION analytics.showing_end(jsonb, bigint) IS 'A showing''s end or, without one, the end of its sale, but not before its start.';

-- `OFFSET 0` makes Postgres evaluate a subquery once, instead of for each use of its columns.
CREATE OR REPLACE VIEW analytics.booked_seats_v2 AS
SELECT openings.opening, openings.rehearsal, sold.*
FROM analytics.openings_v1 openings
CROSS JOIN LATERAL (SELECT (openings.rules ->> 'sold_until_s')::bigint AS sold_until_s OFFSET 0) policy
CROSS JOIN LATERAL (
    SELECT showing, title, starts_at, analytics.showing_end(shown.body, policy.sold_until_s) AS ends_at,
           analytics.business_day(starts_at, shown.body ->> 'time_zone') AS business_day, venue, hall,
           seat, zone, "row", number, category, ticket_type, sold_by, channel, ticket, booking, booked_at, cancelled_at,
           currency, paid, (paid - due) * (NOT payment.at_venue)::integer AS paid_online,
           (paid - due) * payment.at_venue::integer AS collected,
           CASE WHEN paid > due THEN payment.at END AS collected_at,
           CASE WHEN paid > due AND payment.at_venue
                THEN analytics.business_day(payment.at, shown.body ->> 'time_zone') END AS collected_day,
           due, refunded, refund_paid_at, checked_in_at, as_of, behind
    FROM analytics.booked_seats_v1 seats
    CROSS JOIN LATERAL (
        SELECT body FROM analytics.changes WHERE opening = seats.opening AND body ->> 'showing' = seats.showing
        ORDER BY at_offset DESC LIMIT 1
    ) shown
    CROSS JOIN LATERAL (
        SELECT seats.sold_by = 'staff' OR count(*) > 0 AS at_venue,
               CASE WHEN seats.sold_by = 'staff' THEN seats.booked_at ELSE analytics.moment(min(at)) END AS at
        FROM analytics.venue_payments WHERE opening = seats.opening AND booking = seats.booking
    ) payment
    WHERE seats.opening = openings.opening ORDER BY seats.opening
) sold;
COMMENT ON VIEW analytics.booked_seats_v2 IS 'Every seat that was booked, by any seller. Revenue is paid_online + collected + due of the seats without cancelled_at, but due counts only until ends_at: after that, it was never collected.';

CREATE OR REPLACE VIEW analytics.showings_v2 AS
SELECT openings.opening, openings.rehearsal, listed.*
FROM analytics.openings_v1 openings
CROSS JOIN LATERAL (SELECT (openings.rules ->> 'sold_until_s')::bigint AS sold_until_s OFFSET 0) policy
CROSS JOIN LATERAL (
    SELECT showing, title, starts_at, analytics.showing_end(shown.body, policy.sold_until_s) AS ends_at,
           analytics.business_day(starts_at, time_zone) AS business_day, time_zone, venue,
           coalesce((
               SELECT hall_name FROM analytics.plans
               WHERE opening = showings.opening AND plan = shown.body ->> 'plan' AND hall_name ~ '\S'
           ), shown.body ->> 'plan') AS hall,
           region, external_id, cancelled, CASE WHEN cancelled THEN 0 ELSE total_seats - blocked END AS capacity,
           total_seats, blocked, withheld, free, held, sold, house_booked, checked_in, no_shows, as_of, behind
    FROM analytics.showings_v1 showings
    CROSS JOIN LATERAL (
        SELECT body FROM analytics.changes WHERE opening = showings.opening AND body ->> 'showing' = showings.showing
        ORDER BY at_offset DESC LIMIT 1
    ) shown
    WHERE showings.opening = openings.opening ORDER BY showings.opening
) listed;
COMMENT ON VIEW analytics.showings_v2 IS 'Every showing as it is now, with its hall, capacity, seats by state and attendance.';

COMMENT ON COLUMN analytics.openings_v1.rehearsal IS 'Whether usher rehearse created it: its first title is "A rehearsal", or its id is rehearsal- and a Unix time.';
COMMENT ON COLUMN analytics.sales_v1.revenue IS 'Not the whole revenue: it leaves out box office sales, and includes amounts that were never collected. Use booked_seats_v2. In the currency''s smallest unit.';
COMMENT ON COLUMN analytics.sales_v1.sold IS 'Seats that visitors and sales channels have booked. It leaves out box office sales.';
COMMENT ON COLUMN analytics.evenings_v1.sold IS 'Seats that visitors and sales channels have booked. It leaves out box office sales.';
COMMENT ON COLUMN analytics.sell_through_v2.sold IS 'Seats that visitors and sales channels had booked by the end of the minute. It leaves out box office sales.';
COMMENT ON COLUMN analytics.showings_v1.sold IS 'Seats that visitors and sales channels have booked. Box office sales are in house_booked.';
COMMENT ON COLUMN analytics.bookings_v1.amount IS 'The price of its current seats, paid or not, in the currency''s smallest unit. For revenue, use booked_seats_v2.';
COMMENT ON VIEW analytics.booked_seats_v1 IS 'Every seat that was booked, including cancelled ones. A moved booking has only its new seats. sum(paid - refunded) includes amounts that were never collected; for revenue, use booked_seats_v2.';

-- Describe the new columns, and copy the descriptions of the others from the previous versions.
DO $$
DECLARE described record;
BEGIN
    FOR described IN
        SELECT attrelid::regclass AS view, attname, coalesce(added.comment, (
                   SELECT col_description(attrelid, attnum) FROM pg_attribute earlier
                   WHERE attrelid = replace(columns.attrelid::regclass::text, '_v2', '_v1')::regclass AND attname = columns.attname
               )) AS comment
        FROM pg_attribute columns
        LEFT JOIN (VALUES
            ('ends_at', 'When the showing ends. If no end was given, when its sale ends (sold_until_s), but not before it starts.'),
            ('business_day', 'The day that the showing counts towards, from 05:00 to 05:00 in its time zone, or in UTC without one.'),
            ('hall', 'The name of the showing''s current hall, or its plan''s id if it has none.'),
            ('capacity', 'The seats that can be occupied: total_seats less blocked, or 0 if the showing is cancelled.'),
            ('paid_online', 'The part of paid that the shop or a sales channel took, before any refund.'),
            ('collected', 'The part of paid that staff took at the venue, including box office sales, before any refund.'),
            ('collected_at', 'When staff took collected; null if that is 0.'),
            ('collected_day', 'The business day of collected_at, in the showing''s time zone.'),
            ('due', 'The part of paid that is unpaid. It is still due until ends_at, and never collected after that.')
        ) added (attname, comment) USING (attname)
        WHERE attrelid IN ('analytics.booked_seats_v2'::regclass, 'analytics.showings_v2'::regclass)
    LOOP
        EXECUTE format('COMMENT ON COLUMN %s.%I IS %L', described.view, described.attname, described.comment);
    END LOOP;
END $$;

-- Give existing analyst roles the new views, so that `usher migrate --analyst` need not run again.
DO $$
DECLARE analyst regrole;
BEGIN
    FOR analyst IN
        SELECT grantee FROM pg_class, aclexplode(relacl)
        WHERE pg_class.oid = 'analytics.funnel_v1'::regclass AND privilege_type = 'SELECT'
              AND shobj_description(grantee, 'pg_authid') LIKE 'Made by usher migrate:%'
    LOOP
        EXECUTE format('GRANT SELECT ON analytics.booked_seats_v2, analytics.showings_v2 TO %s', analyst);
    END LOOP;
END $$;
