-- Adds the directory, which answers questions across openings, and each staff key's share of the till.
--
-- They come from a new projection, `directory`. It has no checkpoint yet, so it reads the log from the start and fills in
-- earlier openings. Older projectors that still run do not touch its tables.

SET LOCAL lock_timeout = '5s';

CREATE TABLE IF NOT EXISTS directory_openings (
    opening       text    PRIMARY KEY,
    partition     integer NOT NULL,
    current_until bigint  NOT NULL,
    venue_keys    text[]  NOT NULL,
    entry         jsonb   NOT NULL
);
CREATE INDEX IF NOT EXISTS directory_openings_current ON directory_openings (current_until);
CREATE INDEX IF NOT EXISTS directory_openings_by_venue ON directory_openings USING gin (venue_keys);

CREATE TABLE IF NOT EXISTS directory_halls (
    opening   text    NOT NULL,
    partition integer NOT NULL,
    plan      text    NOT NULL,
    hall      text    NOT NULL,
    hall_key  text    NOT NULL,
    PRIMARY KEY (opening, plan)
);

CREATE TABLE IF NOT EXISTS directory_showings (
    opening     text    NOT NULL,
    partition   integer NOT NULL,
    showing     text    NOT NULL,
    title       text    NOT NULL,
    plan        text    NOT NULL,
    venue       text,
    venue_key   text    NOT NULL,
    region      text,
    time_zone   text,
    starts_at   bigint  NOT NULL,
    ends_at     bigint,
    cancelled   boolean NOT NULL,
    external_id text,
    PRIMARY KEY (opening, showing)
);
CREATE INDEX IF NOT EXISTS directory_showings_by_external_id ON directory_showings USING hash (external_id);

CREATE TABLE IF NOT EXISTS directory_payments (
    opening           text    NOT NULL,
    partition         integer NOT NULL,
    payment_reference text    NOT NULL,
    PRIMARY KEY (opening, payment_reference)
);

CREATE TABLE IF NOT EXISTS directory_facts (LIKE analytics.till_facts INCLUDING ALL);

CREATE TABLE IF NOT EXISTS analytics.key_till (
    LIKE analytics.till,
    key_name text NOT NULL,
    PRIMARY KEY (opening, day, venue, payment_place, currency, key_name)
);

CREATE OR REPLACE VIEW analytics.till_by_key_v1 AS
SELECT openings.opening, openings.rehearsal, days.*, reached.partition || '.' || slowest.position AS as_of,
       openings.behind + reached.position - slowest.position AS behind
FROM analytics.freshness_v1 openings
CROSS JOIN LATERAL (
    SELECT split_part(openings.as_of, '.', 1)::integer AS partition, split_part(openings.as_of, '.', 2)::bigint AS position
) reached
CROSS JOIN LATERAL (
    SELECT least(reached.position, coalesce(max(places.position), 0)) AS position
    FROM places WHERE projection = 'directory' AND places.partition = reached.partition
) slowest
CROSS JOIN LATERAL (
    SELECT key_name, day AS business_day, nullif(venue, '') AS venue, payment_place, currency, taken, paid_out
    FROM analytics.key_till WHERE opening = openings.opening ORDER BY opening
) days;
COMMENT ON VIEW analytics.till_by_key_v1 IS 'The part of till_v1 that each staff key took and paid out.';
COMMENT ON COLUMN analytics.till_by_key_v1.key_name IS 'The staff key that recorded the payments and refunds.';

DO $$
DECLARE described record;
BEGIN
    FOR described IN
        SELECT attname, col_description(attrelid, attnum) AS comment
        FROM pg_attribute WHERE attrelid = 'analytics.till_v1'::regclass
    LOOP
        EXECUTE format('COMMENT ON COLUMN analytics.till_by_key_v1.%I IS %L', described.attname, described.comment);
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
        EXECUTE format('GRANT SELECT ON analytics.till_by_key_v1 TO %s', analyst);
    END LOOP;
END $$;
