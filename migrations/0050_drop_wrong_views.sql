-- Drops the five superseded views whose revenue or sales are wrong. No other view of usher and no process of 0.9.0 reads
-- them.
--
-- A view on which an analyst's own object depends stays as it is, and `usher migrate` warns of it.

SET LOCAL lock_timeout = '5s';

DO $$
DECLARE retired text;
BEGIN
    -- The first two read sales_v1, so they must go before it.
    FOREACH retired IN ARRAY ARRAY['evenings_v1', 'sell_through_v2', 'sales_v1', 'booked_seats_v1', 'showings_v1'] LOOP
        BEGIN
            EXECUTE format('DROP VIEW IF EXISTS analytics.%I RESTRICT', retired);
        EXCEPTION WHEN dependent_objects_still_exist THEN
            NULL;
        END;
    END LOOP;
END $$;
