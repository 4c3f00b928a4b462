-- Speeds up a filter on `business_day`, which converts every showing's start. The results are the same.
--
-- Postgres does not inline a STRICT function that contains CASE, and it divides floats much faster than numerics.

SET LOCAL lock_timeout = '5s';

CREATE OR REPLACE FUNCTION analytics.moment(millis bigint) RETURNS timestamptz
LANGUAGE sql IMMUTABLE PARALLEL SAFE
AS $$ SELECT CASE WHEN millis >= -62135596800000 THEN to_timestamp(millis::float8 / 1000) END $$;

-- The table's comment said that it has no index by seat, which the previous migration adds.
COMMENT ON TABLE seat_steps IS 'What happened to seats, and by whom, as JSON.';
