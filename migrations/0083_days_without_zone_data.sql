-- Lets a filter on `business_day` use indexes that do not depend on time zone data. An index of the business day itself
-- returns wrong rows once a zone's rules have changed.
--
-- A showing's business day is within one day of its business day in UTC. `dated_changes` lists each change once for each
-- of these candidates, and keeps the one that is right by the current rules. Postgres pushes a filter into each branch,
-- whose expression the next migration indexes. The views keep their columns and rows.

SET LOCAL lock_timeout = '5s';

ALTER FUNCTION analytics.business_day(timestamptz, text) STABLE;

CREATE OR REPLACE FUNCTION analytics.utc_day(showing jsonb) RETURNS date
LANGUAGE sql IMMUTABLE PARALLEL SAFE
AS $$ SELECT (analytics.moment((showing ->> 'starts_at')::bigint) AT TIME ZONE interval '-5 hours')::date $$;
COMMENT ON FUNCTION analytics.utc_day(jsonb) IS 'The business day that a showing would have in UTC.';

-- The check is outside the branches, because Postgres cannot pass a join's key into a branch that has a WHERE.
CREATE OR REPLACE VIEW dated_changes AS
SELECT * FROM (
    SELECT opening, at_offset, body, analytics.utc_day(body) - 1 AS business_day FROM analytics.changes
    UNION ALL
    SELECT opening, at_offset, body, analytics.utc_day(body) FROM analytics.changes
    UNION ALL
    SELECT opening, at_offset, body, analytics.utc_day(body) + 1 FROM analytics.changes
    UNION ALL
    -- For a zone that Postgres does not know.
    SELECT opening, at_offset, body, NULL FROM analytics.changes
) candidates
WHERE business_day IS NOT DISTINCT FROM analytics.business_day(analytics.moment((body ->> 'starts_at')::bigint), body ->> 'time_zone');

DO $$
DECLARE
    view text;
    definition text;
BEGIN
    FOREACH view IN ARRAY ARRAY['analytics.booked_seats_v3', 'analytics.showings_v2'] LOOP
        definition := pg_get_viewdef(view::regclass);
        definition := regexp_replace(definition, '(analytics\.)?changes shown\M', 'dated_changes shown');
        definition := regexp_replace(definition, '(analytics\.)?business_day\(.*\) AS business_day', 'shown.business_day', 'n');
        EXECUTE format('CREATE OR REPLACE VIEW %s AS %s', view, definition);
    END LOOP;
END $$;
