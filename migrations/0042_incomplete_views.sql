-- Lets SQL readers see that a view is being rebuilt. `behind` cannot say so while the view has no rows.
--
-- The function runs as its owner, so every role that may use the schema can call it without a privilege on `rebuilds`.

SET LOCAL lock_timeout = '5s';

DO $$
BEGIN
    EXECUTE format(
        'CREATE OR REPLACE FUNCTION analytics.rebuilding() RETURNS SETOF text
         LANGUAGE sql STABLE SECURITY DEFINER SET search_path = pg_catalog, pg_temp AS %L',
        format('SELECT DISTINCT projection FROM %I.rebuilds WHERE rebuilding ORDER BY 1', current_schema()));
END $$;
COMMENT ON FUNCTION analytics.rebuilding() IS 'The projections that are being rebuilt. Views may lack rows until it returns none.';

COMMENT ON COLUMN rebuilds.generation IS 'Changes whenever the view starts from an empty state. Query instances then drop their caches. All zeros: `usher projector rebuild` has yet to clear the view.';
COMMENT ON COLUMN rebuilds.rebuilding IS 'The view is being rebuilt and has not caught up with the log. Queries answer 503.';
