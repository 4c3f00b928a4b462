-- Stores each long name in an index as its `short_key`, and likewise in the columns that are joined with it.
--
-- Triggers do this, so that the projectors of 0.9.0 and of this release write the same row for one name, and their
-- `ON CONFLICT` clauses still match the primary keys. Reads and the booking view continue while this migration runs.

SET LOCAL lock_timeout = '5s';

-- Shortens the column that its argument names. A table without the column `whole_*` keeps only the key.
CREATE OR REPLACE FUNCTION analytics.shorten_column() RETURNS trigger LANGUAGE plpgsql AS $$
DECLARE whole constant text := to_jsonb(NEW) ->> TG_ARGV[0];
BEGIN
    RETURN jsonb_populate_record(NEW, jsonb_build_object(TG_ARGV[0], analytics.short_key(whole), 'whole_' || TG_ARGV[0], whole));
END $$;

CREATE OR REPLACE FUNCTION analytics.shorten_venue_keys() RETURNS trigger LANGUAGE plpgsql AS $$
BEGIN
    NEW.venue_keys := analytics.short_keys(NEW.venue_keys);
    RETURN NEW;
END $$;

-- Postgres compresses index entries, so a table may already have long names. Each UPDATE passes them through the new trigger.
DO $$
DECLARE
    -- A row for each fan is too many to scan. Only the openings with a long venue can have a long key there.
    with_long_venue constant text :=
        'opening = ANY(ARRAY(SELECT opening FROM analytics.demand_venues WHERE whole_venue_key IS NOT NULL))';
    shortened record;
BEGIN
    FOR shortened IN
        SELECT * FROM (VALUES
            ('analytics.till', 'venue', 'true'),
            ('analytics.films', 'film_key', 'true'),
            ('analytics.demand_venues', 'venue_key', 'true'),
            ('analytics.demand_showings', 'venue_key', 'true'),
            ('analytics.demand_fans', 'venue_key', with_long_venue),
            ('analytics.demand_waits', 'venue_key', with_long_venue),
            ('analytics.demand_calls', 'venue_key', with_long_venue),
            ('directory_halls', 'hall_key', 'true'),
            ('directory_showings', 'venue_key', 'true'),
            ('analytics.key_till', 'venue', 'true'),
            ('shown_names', 'venue_key', 'true'),
            ('shown_names', 'hall_key', 'true')
        ) columns (relation, name, scope)
    LOOP
        EXECUTE format('DROP TRIGGER IF EXISTS shorten_%2$s ON %1$s', shortened.relation, shortened.name);
        EXECUTE format('CREATE TRIGGER shorten_%2$s BEFORE INSERT OR UPDATE OF %2$I ON %1$s FOR EACH ROW
                        WHEN (octet_length(NEW.%2$I) > 1000) EXECUTE FUNCTION analytics.shorten_column(%2$L)',
                       shortened.relation, shortened.name);
        EXECUTE format('UPDATE %1$s SET %2$I = %2$I WHERE %3$s AND octet_length(%2$I) > 1000',
                       shortened.relation, shortened.name, shortened.scope);
    END LOOP;
END $$;

CREATE TRIGGER shorten_venue_keys BEFORE INSERT OR UPDATE OF venue_keys ON directory_openings FOR EACH ROW
EXECUTE FUNCTION analytics.shorten_venue_keys();
UPDATE directory_openings SET venue_keys = venue_keys WHERE venue_keys <> analytics.short_keys(venue_keys);
