-- Makes each analytics view fail while a projection that it reads is being rebuilt, instead of returning partial rows.

SET LOCAL lock_timeout = '5s';

-- An empty database is rebuilt too, although nothing flags it.
DO $$
BEGIN
    EXECUTE format(
        'CREATE OR REPLACE FUNCTION analytics.rebuilding() RETURNS SETOF text
         LANGUAGE sql STABLE PARALLEL SAFE SECURITY DEFINER SET search_path = pg_catalog, pg_temp AS %L',
        format('SELECT projection FROM %1$I.rebuilds WHERE rebuilding
                UNION
                SELECT projection FROM %1$I.log_ends LEFT JOIN %1$I.places USING (projection, partition)
                WHERE coalesce(position, 0) < first_log_end
                ORDER BY 1', current_schema()));
END $$;
COMMENT ON FUNCTION analytics.rebuilding() IS 'The projections that are being rebuilt. The views that read them fail meanwhile.';

CREATE OR REPLACE FUNCTION analytics.require_built(projections text[]) RETURNS boolean
LANGUAGE plpgsql STABLE PARALLEL SAFE
AS $$
DECLARE incomplete constant text := (SELECT min(name) FROM analytics.rebuilding() name WHERE name = ANY (projections));
BEGIN
    IF incomplete IS NOT NULL THEN
        RAISE object_not_in_prerequisite_state USING
            MESSAGE = format('usher is rebuilding the projection "%s", so this view would be incomplete', incomplete),
            HINT = 'Try again later. SELECT analytics.rebuilding() lists the projections that are being rebuilt.';
    END IF;
    RETURN true;
END $$;
COMMENT ON FUNCTION analytics.require_built(text[]) IS 'Fails if one of the projections is being rebuilt, and otherwise returns true.';

-- The check is a subquery without outer references, so Postgres runs it once, and even if the tables are empty.
-- `booking` and `directory` supply the names of venues and halls.
DO $$
DECLARE guarded record;
BEGIN
    FOR guarded IN
        SELECT unnest(views::text[]) AS view, projections FROM (VALUES
            ('{changes_v1, holds_v2, openings_v1, seats_v1, wanted_v1}', '{seat_events}'),
            ('{conflicts_v1, funnel_v1, holds_v1, refusals_v1, sell_through_v1, waiting_v1}', '{seat_events, analytics}'),
            ('{bookings_v1, channels_v1, check_ins_v1, estimates_v1, exchanges_v1, freshness_v1, refunds_v1, visitors_v1}',
             '{seat_events, analytics, outcomes}'),
            ('{refunds_v2, till_v1}', '{seat_events, analytics, outcomes, till}'),
            ('{till_by_key_v1}', '{seat_events, analytics, outcomes, directory}'),
            ('{showings_v2, till_by_key_v2}', '{seat_events, analytics, outcomes, booking, directory}'),
            ('{booked_seats_v2, booked_seats_v3, till_v2}', '{seat_events, analytics, outcomes, booking, directory, till}'),
            ('{venue_calls_v1, venue_demand_v1, venue_waits_v1, visitor_venues_v1}',
             '{seat_events, analytics, outcomes, booking, directory, demand}')
        ) needs (views, projections)
    LOOP
        EXECUTE format('CREATE OR REPLACE VIEW analytics.%I AS SELECT * FROM (%s) listed WHERE (SELECT analytics.require_built(%L))',
                       guarded.view, rtrim(pg_get_viewdef(('analytics.' || guarded.view)::regclass), ';'), guarded.projections);
    END LOOP;
END $$;
