-- Adds the demand for each venue: the fans who came for it, what became of them, and when it sold out.
--
-- It comes from a new projection, `demand`. That has no checkpoint yet, so it reads the log from the start and fills in
-- earlier openings. Older projectors that still run do not touch its tables. A `venue_key` of '-' means no venue, and
-- `state` is what the projection remembers between batches.

SET LOCAL lock_timeout = '5s';

CREATE TABLE IF NOT EXISTS analytics.demand_venues (
    opening          text    NOT NULL,
    partition        integer NOT NULL,
    venue_key        text    NOT NULL,
    venue            text,
    region           text,
    sold_out_at      bigint,
    booked_there     bigint  NOT NULL,
    booked_elsewhere bigint  NOT NULL,
    asked_to_wait    bigint  NOT NULL,
    queuing          bigint  NOT NULL,
    left_queue       bigint  NOT NULL,
    PRIMARY KEY (opening, venue_key)
);

CREATE TABLE IF NOT EXISTS analytics.demand_fans (
    opening          text    NOT NULL,
    partition        integer NOT NULL,
    ticket           text    COLLATE "C" NOT NULL,
    venue_key        text    NOT NULL,
    outcome          text    NOT NULL,
    asked_to_wait_at bigint,
    state            jsonb   NOT NULL,
    PRIMARY KEY (opening, ticket)
);

CREATE TABLE IF NOT EXISTS analytics.demand_showings (
    opening   text    NOT NULL,
    partition integer NOT NULL,
    showing   text    NOT NULL,
    venue_key text    NOT NULL,
    state     jsonb   NOT NULL,
    PRIMARY KEY (opening, showing),
    UNIQUE (opening, venue_key, showing)
);

CREATE TABLE IF NOT EXISTS analytics.demand_plans (
    opening   text    NOT NULL,
    partition integer NOT NULL,
    plan      text    NOT NULL,
    state     jsonb   NOT NULL,
    PRIMARY KEY (opening, plan)
);

CREATE TABLE IF NOT EXISTS analytics.demand_policies (
    opening   text    PRIMARY KEY,
    partition integer NOT NULL,
    state     jsonb   NOT NULL
);

-- freshness_v1, with the lag of the new projection. It is outside the schema analytics, because analysts do not need it.
CREATE OR REPLACE VIEW demand_freshness AS
SELECT openings.opening, openings.rehearsal, reached.partition || '.' || slowest.position AS as_of,
       openings.behind + reached.position - slowest.position AS behind
FROM analytics.freshness_v1 openings
CROSS JOIN LATERAL (
    SELECT split_part(openings.as_of, '.', 1)::integer AS partition, split_part(openings.as_of, '.', 2)::bigint AS position
) reached
CROSS JOIN LATERAL (
    SELECT least(reached.position, coalesce(max(places.position), 0)) AS position
    FROM places WHERE projection = 'demand' AND places.partition = reached.partition
) slowest;

CREATE OR REPLACE VIEW analytics.venue_demand_v1 AS
SELECT openings.opening, openings.rehearsal, venues.*, openings.as_of, openings.behind
FROM demand_freshness openings
CROSS JOIN LATERAL (
    SELECT venue, region, coalesce(seats, 0) AS seats, coalesce(seats_booked, 0) AS seats_booked,
           analytics.moment(sold_out_at) AS sold_out_at,
           booked_there + booked_elsewhere + asked_to_wait + queuing + left_queue AS fans,
           booked_there, booked_elsewhere, asked_to_wait, queuing, left_queue
    FROM analytics.demand_venues
    LEFT JOIN (
        SELECT (SELECT venue_key FROM analytics.demand_showings WHERE opening = shown.opening AND showing = shown.showing)
                   AS venue_key,
               sum(capacity)::bigint AS seats, sum(sold + house_booked)::bigint AS seats_booked
        FROM analytics.showings_v2 shown WHERE shown.opening = openings.opening AND NOT cancelled GROUP BY 1
    ) halls USING (venue_key)
    WHERE opening = openings.opening ORDER BY opening
) venues;
COMMENT ON VIEW analytics.venue_demand_v1 IS 'Each venue''s seats, when it sold out, and what became of the fans who came for it. Every visitor counts in one row, and in the first of its five parts that fits.';

CREATE OR REPLACE VIEW analytics.visitor_venues_v1 AS
SELECT openings.opening, openings.rehearsal, fans.*, openings.as_of, openings.behind
FROM demand_freshness openings
CROSS JOIN LATERAL (
    SELECT ticket COLLATE "default" AS ticket,
           (SELECT venue FROM analytics.demand_venues WHERE opening = fan.opening AND venue_key = fan.venue_key) AS venue,
           outcome, analytics.moment(asked_to_wait_at) AS asked_to_wait_at
    FROM analytics.demand_fans fan
    WHERE opening = openings.opening AND (venue_key <> '-' OR asked_to_wait_at IS NOT NULL) ORDER BY opening
) fans;
COMMENT ON VIEW analytics.visitor_venues_v1 IS 'The visitors who stated a venue, or asked to wait for one. Join it to visitors_v1 by opening and ticket.';

-- Copy the descriptions of the columns that every view has.
DO $$
DECLARE described record;
BEGIN
    FOR described IN
        SELECT view, attname, col_description(attrelid, attnum) AS comment
        FROM unnest(ARRAY['venue_demand_v1', 'visitor_venues_v1']) view, pg_attribute
        WHERE attrelid = 'analytics.freshness_v1'::regclass
    LOOP
        EXECUTE format('COMMENT ON COLUMN analytics.%I.%I IS %L', described.view, described.attname, described.comment);
    END LOOP;
END $$;
COMMENT ON COLUMN analytics.venue_demand_v1.venue IS 'The venue, as its first showing spells it; null: the fans who stated none, and the showings that name none.';
COMMENT ON COLUMN analytics.venue_demand_v1.region IS 'The venue''s region; null: none was given.';
COMMENT ON COLUMN analytics.venue_demand_v1.seats IS 'The capacity of its showings, as in showings_v2.';
COMMENT ON COLUMN analytics.venue_demand_v1.seats_booked IS 'The seats that are booked now, by any seller, in showings that are not cancelled.';
COMMENT ON COLUMN analytics.venue_demand_v1.sold_out_at IS 'When its showings on sale first had no seat left to book, apart from house seats and reserved wheelchair spaces; null: never.';
COMMENT ON COLUMN analytics.venue_demand_v1.fans IS 'The visitors whose latest wait, or else whose first entry, stated this venue. The log cannot prove a statement.';
COMMENT ON COLUMN analytics.venue_demand_v1.booked_there IS 'Those who booked at this venue, even if they cancelled later.';
COMMENT ON COLUMN analytics.venue_demand_v1.booked_elsewhere IS 'Those who booked only at other venues. For fans who stated none, that is any venue.';
COMMENT ON COLUMN analytics.venue_demand_v1.asked_to_wait IS 'Those who chose to wait for it, have held no seats since, and still had their place, also at the close.';
COMMENT ON COLUMN analytics.venue_demand_v1.queuing IS 'The others who still had their place, or were choosing seats.';
COMMENT ON COLUMN analytics.venue_demand_v1.left_queue IS 'Those whose queue ticket ended without a booking.';
COMMENT ON COLUMN analytics.visitor_venues_v1.ticket IS 'The visitor''s pseudonym, as in visitors_v1.';
COMMENT ON COLUMN analytics.visitor_venues_v1.venue IS 'The venue that their latest wait, or else their first entry, stated, as in venue_demand_v1; null: not stated.';
COMMENT ON COLUMN analytics.visitor_venues_v1.outcome IS 'The column of venue_demand_v1 that counts them: booked_there, booked_elsewhere, asked_to_wait, queuing or left_queue.';
COMMENT ON COLUMN analytics.visitor_venues_v1.asked_to_wait_at IS 'When they last chose to wait for a venue; null: never.';

-- Give existing analyst roles the new views, so that `usher migrate --analyst` need not run again.
DO $$
DECLARE analyst regrole;
BEGIN
    FOR analyst IN
        SELECT grantee FROM pg_class, aclexplode(relacl)
        WHERE pg_class.oid = 'analytics.funnel_v1'::regclass AND privilege_type = 'SELECT'
              AND shobj_description(grantee, 'pg_authid') LIKE 'Made by usher migrate:%'
    LOOP
        EXECUTE format('GRANT SELECT ON analytics.venue_demand_v1, analytics.visitor_venues_v1 TO %s', analyst);
    END LOOP;
END $$;
