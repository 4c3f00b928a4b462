-- Adds each wait for a venue, each call, and the seats that are wanted at each venue.
--
-- The `demand` projection fills the new tables from its checkpoint on. Rebuild it to list earlier waits too.

SET LOCAL lock_timeout = '5s';

-- The seats that the waiting fans want beyond one each. The default is therefore right for existing rows, and for those
-- that an older projector still writes.
ALTER TABLE analytics.demand_venues ADD COLUMN IF NOT EXISTS extra_seats bigint NOT NULL DEFAULT 0;

-- The unique constraints only index the rows of a queue ticket, which follow its place when that moves.
CREATE TABLE IF NOT EXISTS analytics.demand_waits (
    opening    text    NOT NULL,
    partition  integer NOT NULL,
    wait       bigint  NOT NULL,
    ticket     text    COLLATE "C" NOT NULL,
    venue_key  text    NOT NULL,
    seats      bigint  NOT NULL,
    wheelchair boolean NOT NULL,
    started_at bigint  NOT NULL,
    ended_at   bigint,
    outcome    text,
    PRIMARY KEY (opening, wait),
    UNIQUE (opening, ticket, wait)
);

CREATE TABLE IF NOT EXISTS analytics.demand_calls (
    opening    text    NOT NULL,
    partition  integer NOT NULL,
    at_offset  bigint  NOT NULL,
    number     bigint  NOT NULL,
    wait       bigint  NOT NULL,
    ticket     text    COLLATE "C" NOT NULL,
    venue_key  text    NOT NULL,
    showing    text    NOT NULL,
    seats      bigint  NOT NULL,
    wheelchair boolean NOT NULL,
    called_at  bigint  NOT NULL,
    enter_by   bigint  NOT NULL,
    ended_at   bigint,
    outcome    text,
    PRIMARY KEY (opening, at_offset, number),
    UNIQUE (opening, ticket, at_offset, number)
);

-- The venues with their latest names, as in 0057. It is outside the schema analytics, because analysts do not need it.
CREATE OR REPLACE VIEW demand_venue_names AS
SELECT opening, venue_key, venue,
       coalesce((
           SELECT name FROM shown_names
           WHERE EXISTS (SELECT FROM shown_names) AND hall_key = '-' AND shown_names.venue_key = venues.venue_key
                 AND venues.venue IS NOT NULL
           ORDER BY at DESC, opening DESC, at_offset DESC, nth DESC LIMIT 1
       ), venue) AS venue_name
FROM analytics.demand_venues venues;

CREATE OR REPLACE VIEW analytics.venue_demand_v1 AS
SELECT openings.opening, openings.rehearsal, venue, region, seats, seats_booked, sold_out_at, fans, booked_there,
       booked_elsewhere, asked_to_wait, queuing, left_queue, openings.as_of, openings.behind,
       (SELECT venue_name FROM demand_venue_names WHERE opening = openings.opening AND venue_key = venues.venue_key)
           AS venue_name,
       seats_wanted
FROM demand_freshness openings
CROSS JOIN LATERAL (
    SELECT venue_key, venue, region, coalesce(seats, 0) AS seats, coalesce(seats_booked, 0) AS seats_booked,
           analytics.moment(sold_out_at) AS sold_out_at,
           booked_there + booked_elsewhere + asked_to_wait + queuing + left_queue AS fans,
           booked_there, booked_elsewhere, asked_to_wait, queuing, left_queue, asked_to_wait + extra_seats AS seats_wanted
    FROM analytics.demand_venues
    LEFT JOIN (
        SELECT (SELECT venue_key FROM analytics.demand_showings WHERE opening = shown.opening AND showing = shown.showing)
                   AS venue_key,
               sum(capacity)::bigint AS seats, sum(sold + house_booked)::bigint AS seats_booked
        FROM analytics.showings_v2 shown WHERE shown.opening = openings.opening AND NOT cancelled GROUP BY 1
    ) halls USING (venue_key)
    WHERE opening = openings.opening ORDER BY opening
) venues;

CREATE OR REPLACE VIEW analytics.venue_waits_v1 AS
SELECT openings.opening, openings.rehearsal, waits.*, openings.as_of, openings.behind
FROM demand_freshness openings
CROSS JOIN LATERAL (
    SELECT wait, ticket COLLATE "default" AS ticket,
           (SELECT venue FROM demand_venue_names WHERE opening = own.opening AND venue_key = own.venue_key) AS venue,
           (SELECT venue_name FROM demand_venue_names WHERE opening = own.opening AND venue_key = own.venue_key) AS venue_name,
           seats, wheelchair, analytics.moment(started_at) AS started_at, analytics.moment(ended_at) AS ended_at, outcome
    FROM analytics.demand_waits own WHERE opening = openings.opening ORDER BY opening
) waits;
COMMENT ON VIEW analytics.venue_waits_v1 IS 'Each wait for a venue, with its party and how it ended. A visitor can have several.';

CREATE OR REPLACE VIEW analytics.venue_calls_v1 AS
SELECT openings.opening, openings.rehearsal, calls.*, openings.as_of, openings.behind
FROM demand_freshness openings
CROSS JOIN LATERAL (
    SELECT wait, ticket COLLATE "default" AS ticket, number,
           (SELECT venue FROM demand_venue_names WHERE opening = own.opening AND venue_key = own.venue_key) AS venue,
           (SELECT venue_name FROM demand_venue_names WHERE opening = own.opening AND venue_key = own.venue_key) AS venue_name,
           showing, seats, wheelchair, analytics.moment(called_at) AS called_at, analytics.moment(enter_by) AS enter_by,
           analytics.moment(ended_at) AS ended_at, outcome
    FROM analytics.demand_calls own WHERE opening = openings.opening ORDER BY opening
) calls;
COMMENT ON VIEW analytics.venue_calls_v1 IS 'Each call of a visitor who waited for a venue, with the seats that were set aside and its outcome. Join it to venue_waits_v1 by opening and wait.';

-- Copy the descriptions of the columns that visitor_venues_v1 has too.
DO $$
DECLARE described record;
BEGIN
    FOR described IN
        SELECT view, attname, col_description(attrelid, attnum) AS comment
        FROM unnest(ARRAY['venue_waits_v1', 'venue_calls_v1']) view, pg_attribute
        WHERE attrelid = 'analytics.visitor_venues_v1'::regclass
              AND attname IN ('opening', 'rehearsal', 'ticket', 'venue_name', 'as_of', 'behind')
    LOOP
        EXECUTE format('COMMENT ON COLUMN analytics.%I.%I IS %L', described.view, described.attname, described.comment);
    END LOOP;
END $$;
COMMENT ON COLUMN analytics.venue_demand_v1.asked_to_wait IS 'Those who wait for it or are being called, or still waited at the close.';
COMMENT ON COLUMN analytics.venue_demand_v1.seats_wanted IS 'The seats that the fans in asked_to_wait want together.';
COMMENT ON COLUMN analytics.venue_waits_v1.wait IS 'Identifies the wait in its opening. It is the log offset of the record that started it.';
COMMENT ON COLUMN analytics.venue_waits_v1.venue IS 'The venue, as in venue_demand_v1; null: a wait from before 0.10.0 that stated none.';
COMMENT ON COLUMN analytics.venue_waits_v1.seats IS 'The size of the party. A wait from before 0.10.0 is for one seat.';
COMMENT ON COLUMN analytics.venue_waits_v1.wheelchair IS 'Whether one of the seats must be a wheelchair space.';
COMMENT ON COLUMN analytics.venue_waits_v1.started_at IS 'When the visitor chose to wait.';
COMMENT ON COLUMN analytics.venue_waits_v1.ended_at IS 'When the wait ended; null: it goes on, or did at the close.';
COMMENT ON COLUMN analytics.venue_waits_v1.outcome IS 'held (seats at any venue), stopped (asked for an ordinary turn), changed (another wait replaced it), missed (a call) or left (the queue ticket ended); null: it has not ended.';
COMMENT ON COLUMN analytics.venue_calls_v1.wait IS 'The visitor''s wait, as in venue_waits_v1.';
COMMENT ON COLUMN analytics.venue_calls_v1.number IS 'The visitor''s queue number.';
COMMENT ON COLUMN analytics.venue_calls_v1.venue IS 'The venue, as in venue_demand_v1.';
COMMENT ON COLUMN analytics.venue_calls_v1.showing IS 'The showing in which seats were set aside.';
COMMENT ON COLUMN analytics.venue_calls_v1.seats IS 'How many seats were set aside.';
COMMENT ON COLUMN analytics.venue_calls_v1.wheelchair IS 'Whether one of them was a wheelchair space.';
COMMENT ON COLUMN analytics.venue_calls_v1.called_at IS 'When the visitor was called.';
COMMENT ON COLUMN analytics.venue_calls_v1.enter_by IS 'The deadline for entering the seat window.';
COMMENT ON COLUMN analytics.venue_calls_v1.ended_at IS 'When the call ended; null: the seats are still set aside.';
COMMENT ON COLUMN analytics.venue_calls_v1.outcome IS 'held (seats in this showing), held_other (in another), declined, changed (waits for another venue or party), missed, left (the visit or the queue ticket ended) or withdrawn (staff took the seats, or they went off sale); null: it has not ended.';

-- Give existing analyst roles the new views, so that `usher migrate --analyst` need not run again.
DO $$
DECLARE analyst regrole;
BEGIN
    FOR analyst IN
        SELECT grantee FROM pg_class, aclexplode(relacl)
        WHERE pg_class.oid = 'analytics.funnel_v1'::regclass AND privilege_type = 'SELECT'
              AND shobj_description(grantee, 'pg_authid') LIKE 'Made by usher migrate:%'
    LOOP
        EXECUTE format('GRANT SELECT ON analytics.venue_waits_v1, analytics.venue_calls_v1 TO %s', analyst);
    END LOOP;
END $$;
