-- Adds the names of renamed venues and halls to the current analytics views, and reads a rehearsal from its field.

SET LOCAL lock_timeout = '5s';

-- This repeats the rule in `events/src/rehearsal.rs`.
CREATE OR REPLACE VIEW analytics.openings_v1 AS
SELECT scheduled.opening,
       scheduled.body ->> 'title' AS title,
       coalesce((scheduled.body ->> 'rehearsal')::boolean,
                scheduled.body ->> 'title' = 'A rehearsal' OR scheduled.opening ~ '^rehearsal-1[0-9]{9}$') AS rehearsal,
       analytics.moment((SELECT min(at) FROM analytics.changes opened
                         WHERE opened.opening = scheduled.opening AND what = 'OpeningOpened')) AS opened_at,
       (SELECT body -> 'policy' FROM analytics.changes rules
        WHERE rules.opening = scheduled.opening AND body ? 'policy' ORDER BY at_offset DESC LIMIT 1) AS rules,
       scheduled.partition || '.' || marks.position AS as_of,
       CASE WHEN marks.log_end IS NOT NULL THEN greatest(marks.log_end - marks.position, 0) END AS behind
FROM analytics.changes scheduled
JOIN analytics.marks USING (partition)
WHERE scheduled.what = 'OpeningScheduled';

-- Appends the columns to each view's existing definition, whose rows are `listed`. They are subqueries in the select
-- list, so a query that omits them pays nothing, and filters still reach the tables.
DO $$
DECLARE
    -- SQL cannot compute the keys by which names are compared, because its `lower` depends on the database's locale. The
    -- directory has them. Postgres evaluates the EXISTS once, and skips all lookups if nothing was ever renamed.
    name_of constant text := $sql$
        coalesce((
            SELECT name FROM shown_names
            WHERE EXISTS (SELECT FROM shown_names) AND hall_key = %2$s AND venue_key = CASE
                WHEN listed.venue IS NULL THEN %3$L
                ELSE (SELECT venue_key FROM directory_showings WHERE venue = listed.venue LIMIT 1) END
            ORDER BY at DESC, opening DESC, at_offset DESC, nth DESC LIMIT 1
        ), listed.%1$s) AS %1$s_name $sql$;
    showing constant text := $sql$ (
        SELECT body FROM analytics.changes WHERE opening = listed.opening AND body ->> 'showing' = listed.showing
        ORDER BY at_offset DESC LIMIT 1
    ) $sql$;
    hall_key constant text := format(
        $sql$ (SELECT hall_key FROM directory_halls WHERE opening = listed.opening AND plan = %s ->> 'plan') $sql$, showing);

    venue_name constant text := format(name_of, 'venue', quote_literal('-'), NULL);
    hall_name constant text := format(name_of, 'hall', hall_key, '');
    flags constant text := format($sql$ %1$s ? 'shares_hall' AS shares_hall, %1$s ? 'sale_ended' AS sale_ended $sql$, showing);
    extended record;
BEGIN
    FOR extended IN
        SELECT * FROM (VALUES
            ('showings_v2', ARRAY[venue_name, hall_name, flags]), ('booked_seats_v3', ARRAY[venue_name, hall_name]),
            ('till_v2', ARRAY[venue_name]), ('till_by_key_v2', ARRAY[venue_name]),
            ('venue_demand_v1', ARRAY[venue_name]), ('visitor_venues_v1', ARRAY[venue_name])
        ) views (view, columns)
    LOOP
        EXECUTE format('CREATE OR REPLACE VIEW analytics.%I AS SELECT listed.*, %s FROM (%s) listed',
                       extended.view, array_to_string(extended.columns, ','),
                       rtrim(pg_get_viewdef(('analytics.' || extended.view)::regclass), ';'));
        EXECUTE format('COMMENT ON COLUMN analytics.%I.venue_name IS %L', extended.view,
                       'The venue''s latest name, for display. It equals venue unless the venue was renamed. Group and join by venue.');
    END LOOP;
END $$;

COMMENT ON COLUMN analytics.showings_v2.hall_name IS 'The hall''s latest name, for display. It equals hall unless the hall was renamed.';
COMMENT ON COLUMN analytics.booked_seats_v3.hall_name IS 'The hall''s latest name, for display. It equals hall unless the hall was renamed.';
COMMENT ON COLUMN analytics.showings_v2.shares_hall IS 'Whether another showing may sell the seats that its plan blocks, at the same time.';
COMMENT ON COLUMN analytics.showings_v2.sale_ended IS 'Whether staff ended its sale for good. Its free seats can then no longer be booked.';
