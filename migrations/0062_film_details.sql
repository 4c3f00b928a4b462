-- Stores each showing's film code, age rating and distributor for the timetable and for analysts.
--
-- Null is right for the existing rows, because no earlier release accepted these values.

SET LOCAL lock_timeout = '5s';

ALTER TABLE directory_showings
    ADD COLUMN IF NOT EXISTS film_code text,
    ADD COLUMN IF NOT EXISTS age_rating text,
    ADD COLUMN IF NOT EXISTS distributor text;

-- `film_code` and `distributor` can come from the opening's other showings.
ALTER TABLE analytics.films
    ADD COLUMN IF NOT EXISTS stated_code text,
    ADD COLUMN IF NOT EXISTS stated_distributor text,
    ADD COLUMN IF NOT EXISTS film_code text,
    ADD COLUMN IF NOT EXISTS distributor text;
