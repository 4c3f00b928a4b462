-- Leaves rehearsals out of the analytics views, unless the session has run `SET usher.rehearsals = on`.

SET LOCAL lock_timeout = '5s';

-- Up to 0.9.0, only the title or the id marked a rehearsal.
CREATE OR REPLACE FUNCTION analytics.is_rehearsal(opening text, scheduled jsonb) RETURNS boolean
LANGUAGE sql IMMUTABLE PARALLEL SAFE
AS $$
    SELECT coalesce((scheduled ->> 'rehearsal')::boolean, scheduled ->> 'title' = 'A rehearsal' OR opening ~ '^rehearsal-1[0-9]{9}$')
$$;
COMMENT ON FUNCTION analytics.is_rehearsal(text, jsonb) IS 'Whether an opening is a rehearsal, given the body of its OpeningScheduled.';

-- After a RESET, the setting is an empty string.
CREATE OR REPLACE FUNCTION analytics.includes_rehearsals() RETURNS boolean
LANGUAGE sql STABLE PARALLEL SAFE
AS $$ SELECT coalesce(nullif(current_setting('usher.rehearsals', true), '')::boolean, false) $$;
COMMENT ON FUNCTION analytics.includes_rehearsals() IS 'Whether this session''s views include rehearsals.';

CREATE OR REPLACE VIEW analytics.openings_v1 AS
SELECT opening, body ->> 'title' AS title, analytics.is_rehearsal(opening, body) AS rehearsal,
       analytics.moment((
           SELECT min(at) FROM analytics.changes WHERE opening = scheduled.opening AND what = 'OpeningOpened'
       )) AS opened_at,
       (SELECT body -> 'policy' FROM analytics.changes WHERE opening = scheduled.opening AND body ? 'policy'
        ORDER BY at_offset DESC LIMIT 1) AS rules,
       partition || '.' || marks.position AS as_of,
       CASE WHEN marks.log_end IS NOT NULL THEN greatest(marks.log_end - marks.position, 0) END AS behind
FROM analytics.changes scheduled JOIN analytics.marks USING (partition)
WHERE what = 'OpeningScheduled' AND (SELECT analytics.require_built('{seat_events}'))
      -- Postgres expects IS NOT NULL to keep nearly all rows, and a plain condition only half, which changes its plans.
      AND nullif(analytics.includes_rehearsals() OR NOT analytics.is_rehearsal(opening, body), false) IS NOT NULL;

-- All other views start from openings_v1. These do not, so that they need not wait for its projection.
DO $$
DECLARE view text;
BEGIN
    FOREACH view IN ARRAY ARRAY['conflicts_v1', 'funnel_v1', 'holds_v1', 'refusals_v1', 'sell_through_v1'] LOOP
        EXECUTE format($sql$
            CREATE OR REPLACE VIEW analytics.%I AS SELECT * FROM (%s) listed
            WHERE analytics.includes_rehearsals() OR (
                SELECT analytics.is_rehearsal(opening, body) FROM analytics.changes
                WHERE opening = listed.opening AND what = 'OpeningScheduled' LIMIT 1
            ) IS NOT TRUE
        $sql$, view, rtrim(pg_get_viewdef(('analytics.' || view)::regclass), ';'));
    END LOOP;
END $$;
