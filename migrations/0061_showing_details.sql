-- A showing's film details, the basis of its prices, and its last import's mark.

SET LOCAL lock_timeout = '5s';

ALTER TABLE showings
    ADD COLUMN IF NOT EXISTS film_code text,
    ADD COLUMN IF NOT EXISTS age_rating text,
    ADD COLUMN IF NOT EXISTS distributor text,
    ADD COLUMN IF NOT EXISTS price_basis jsonb,
    ADD COLUMN IF NOT EXISTS import_mark text;
