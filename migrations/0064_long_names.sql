-- Prepares for names that are too long for an index. An index entry holds about 2,700 bytes, and a name may have 8,000.
--
-- An indexed column stores a long text as its `short_key`. Where readers need the text itself, the column `whole_*` has it.
-- The next migration adds the triggers that do this.

SET LOCAL lock_timeout = '5s';

-- Two keys and an id fit into one entry. No name has a control character, so none equals a digest.
CREATE OR REPLACE FUNCTION analytics.short_key(whole text) RETURNS text LANGUAGE sql STABLE PARALLEL SAFE AS $$
    SELECT CASE WHEN octet_length(whole) > 1000 THEN chr(1) || encode(sha256(convert_to(whole, 'UTF8')), 'hex') ELSE whole END
$$;

CREATE OR REPLACE FUNCTION analytics.short_keys(wholes text[]) RETURNS text[] LANGUAGE sql STABLE STRICT PARALLEL SAFE AS $$
    SELECT ARRAY(SELECT analytics.short_key(whole) FROM unnest(wholes) whole)
$$;

ALTER TABLE analytics.till ADD COLUMN IF NOT EXISTS whole_venue text;
ALTER TABLE analytics.key_till ADD COLUMN IF NOT EXISTS whole_venue text;
ALTER TABLE analytics.films ADD COLUMN IF NOT EXISTS whole_film_key text;
ALTER TABLE analytics.demand_venues ADD COLUMN IF NOT EXISTS whole_venue_key text;

-- Replaces one expression in each view's existing definition.
DO $$
DECLARE changed record;
BEGIN
    FOR changed IN
        SELECT ('analytics.' || view)::regclass AS view, pattern, replacement
        FROM (VALUES
            (ARRAY['till_v1', 'till_v2', 'till_by_key_v1', 'till_by_key_v2'],
             'NULLIF\((\w+\.)?venue,', 'NULLIF(COALESCE(\1whole_venue, \1venue),'),
            (ARRAY['booked_seats_v3'],
             'SELECT own\.film_key,', 'SELECT COALESCE(own.whole_film_key, own.film_key) AS film_key,')
        ) changes (views, pattern, replacement), unnest(views) view
    LOOP
        EXECUTE format('CREATE OR REPLACE VIEW %s AS %s', changed.view,
                       regexp_replace(pg_get_viewdef(changed.view), changed.pattern, changed.replacement));
    END LOOP;
END $$;
