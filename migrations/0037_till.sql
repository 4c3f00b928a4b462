-- Adds the till, where each refund's payment was made, and each showing's film.
--
-- They come from a new projection, `till`. It has no checkpoint yet, so it reads the log from the start and fills in
-- earlier openings. Older projectors that still run do not touch its tables.

SET LOCAL lock_timeout = '5s';

CREATE TABLE IF NOT EXISTS analytics.till (
    opening       text    NOT NULL,
    partition     integer NOT NULL,
    day           date    NOT NULL,
    venue         text    NOT NULL,
    payment_place text    NOT NULL,
    currency      text    NOT NULL,
    taken         bigint  NOT NULL,
    paid_out      bigint  NOT NULL,
    PRIMARY KEY (opening, day, venue, payment_place, currency)
);

CREATE TABLE IF NOT EXISTS analytics.till_facts (
    opening   text    NOT NULL,
    partition integer NOT NULL,
    key       text    NOT NULL,
    value     jsonb   NOT NULL,
    PRIMARY KEY (opening, key)
);

CREATE TABLE IF NOT EXISTS analytics.films (
    opening   text    NOT NULL,
    partition integer NOT NULL,
    showing   text    NOT NULL,
    at_offset bigint  NOT NULL,
    nth       integer NOT NULL,
    film_key  text    NOT NULL,
    spelling  text    NOT NULL,
    PRIMARY KEY (opening, showing),
    UNIQUE (opening, film_key, at_offset, nth)
);

-- freshness_v1, with the lag of the new projection. It is outside the schema analytics, because analysts do not need it.
CREATE OR REPLACE VIEW till_freshness AS
SELECT openings.opening, openings.rehearsal, reached.partition || '.' || slowest.position AS as_of,
       openings.behind + reached.position - slowest.position AS behind
FROM analytics.freshness_v1 openings
CROSS JOIN LATERAL (
    SELECT split_part(openings.as_of, '.', 1)::integer AS partition, split_part(openings.as_of, '.', 2)::bigint AS position
) reached
CROSS JOIN LATERAL (
    SELECT least(reached.position, coalesce(max(places.position), 0)) AS position
    FROM places WHERE projection = 'till' AND places.partition = reached.partition
) slowest;

CREATE OR REPLACE VIEW analytics.till_v1 AS
SELECT openings.opening, openings.rehearsal, days.*, openings.as_of, openings.behind
FROM till_freshness openings
CROSS JOIN LATERAL (
    SELECT day AS business_day, nullif(venue, '') AS venue, payment_place, currency, taken, paid_out
    FROM analytics.till WHERE opening = openings.opening ORDER BY opening
) days;
COMMENT ON VIEW analytics.till_v1 IS 'The money taken and paid out on each business day. A day that is over never changes.';

CREATE OR REPLACE VIEW analytics.refunds_v2 AS
SELECT openings.opening, openings.rehearsal, due.*, openings.as_of, openings.behind
FROM till_freshness openings
CROSS JOIN LATERAL (
    SELECT showing, hold, ticket, booking, refund, reason, currency, amount, due_at, paid_at,
           (SELECT value ->> 'place' FROM analytics.till_facts
            WHERE opening = refunds.opening AND key = 'refund/' || refunds.refund) AS payment_place
    FROM analytics.refunds_v1 refunds WHERE refunds.opening = openings.opening ORDER BY refunds.opening
) due;
COMMENT ON VIEW analytics.refunds_v2 IS 'Every refund, due or paid, and where its payment was made.';

CREATE OR REPLACE VIEW analytics.booked_seats_v3 AS
SELECT openings.opening, openings.rehearsal, sold.*, openings.as_of, openings.behind
FROM till_freshness openings
CROSS JOIN LATERAL (
    SELECT showing, named.film, named.film_key, title, starts_at, ends_at, business_day, venue, hall, seat, zone, "row",
           number, category, ticket_type, sold_by, channel, ticket, booking, booked_at, cancelled_at, currency, paid,
           paid_online, collected, collected_at, collected_day, due, refunded, refund_paid_at, checked_in_at
    FROM analytics.booked_seats_v2 seats
    LEFT JOIN LATERAL (
        SELECT film_key, (SELECT spelling FROM analytics.films WHERE opening = own.opening AND film_key = own.film_key
                          ORDER BY at_offset, nth LIMIT 1) AS film
        FROM analytics.films own WHERE opening = seats.opening AND showing = seats.showing LIMIT 1
    ) named ON true
    WHERE seats.opening = openings.opening ORDER BY seats.opening
) sold;
COMMENT ON VIEW analytics.booked_seats_v3 IS 'Every seat that was booked, by any seller, with its film. Revenue is paid_online + collected + due of the seats without cancelled_at, but due counts only until ends_at: after that, it was never collected.';

-- Copy the descriptions of the columns that earlier views have too.
DO $$
DECLARE described record;
BEGIN
    FOR described IN
        SELECT views.later AS view, attname, col_description(source.attrelid, source.attnum) AS comment
        FROM (VALUES ('till_v1', 'freshness_v1'), ('refunds_v2', 'refunds_v1'), ('booked_seats_v3', 'booked_seats_v2'))
             views (later, earlier)
        JOIN pg_attribute source ON source.attrelid = ('analytics.' || views.earlier)::regclass
    LOOP
        EXECUTE format('COMMENT ON COLUMN analytics.%I.%I IS %L', described.view, described.attname, described.comment);
    END LOOP;
END $$;
COMMENT ON COLUMN analytics.till_v1.business_day IS 'From 05:00 to 05:00 in the time zone that the showing had when the money moved, or in UTC without one.';
COMMENT ON COLUMN analytics.till_v1.venue IS 'The showing''s venue when the money moved; null: it had none.';
COMMENT ON COLUMN analytics.till_v1.payment_place IS 'venue (the box office and the doors) or online (the shop and sales channels).';
COMMENT ON COLUMN analytics.till_v1.currency IS 'ISO 4217.';
COMMENT ON COLUMN analytics.till_v1.taken IS 'The day''s payments, including those that were refunded later or booked nothing, in the currency''s smallest unit.';
COMMENT ON COLUMN analytics.till_v1.paid_out IS 'The refunds that were marked as paid on that day.';
COMMENT ON COLUMN analytics.refunds_v2.payment_place IS 'Where the payment was made, and where the refund counts as repaid: venue or online.';
COMMENT ON COLUMN analytics.booked_seats_v3.film IS 'The film as in the report: the title of the opening''s first showing with this film_key.';
COMMENT ON COLUMN analytics.booked_seats_v3.film_key IS 'The title in lower case and without spaces. Group by it to total a film over several openings.';

-- Give existing analyst roles the new views, so that `usher migrate --analyst` need not run again.
DO $$
DECLARE analyst regrole;
BEGIN
    FOR analyst IN
        SELECT grantee FROM pg_class, aclexplode(relacl)
        WHERE pg_class.oid = 'analytics.funnel_v1'::regclass AND privilege_type = 'SELECT'
              AND shobj_description(grantee, 'pg_authid') LIKE 'Made by usher migrate:%'
    LOOP
        EXECUTE format('GRANT SELECT ON analytics.till_v1, analytics.refunds_v2, analytics.booked_seats_v3 TO %s', analyst);
    END LOOP;
END $$;
