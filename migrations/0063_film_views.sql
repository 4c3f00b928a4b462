-- Appends the film's details to two analytics views, in the way that `0057_named_views.sql` explains.

SET LOCAL lock_timeout = '5s';

DO $$
DECLARE
    stated constant text := $sql$ (
        SELECT body ->> %1$L FROM analytics.changes WHERE opening = listed.opening AND body ->> 'showing' = listed.showing
        ORDER BY at_offset DESC LIMIT 1
    ) AS %1$I $sql$;
    of_film constant text := $sql$ (
        SELECT %1$I FROM analytics.films WHERE opening = listed.opening AND showing = listed.showing
    ) AS %1$I $sql$;
    extended record;
BEGIN
    FOR extended IN
        SELECT * FROM (VALUES
            ('showings_v2', ARRAY[format(stated, 'film_code'), format(stated, 'age_rating'), format(stated, 'distributor')]),
            ('booked_seats_v3', ARRAY[format(of_film, 'film_code'), format(of_film, 'distributor')])
        ) views (view, columns)
    LOOP
        EXECUTE format('CREATE OR REPLACE VIEW analytics.%I AS SELECT listed.*, %s FROM (%s) listed',
                       extended.view, array_to_string(extended.columns, ','),
                       rtrim(pg_get_viewdef(('analytics.' || extended.view)::regclass), ';'));
    END LOOP;
END $$;

COMMENT ON COLUMN analytics.showings_v2.film_code IS 'The film''s code, if the showing states one.';
COMMENT ON COLUMN analytics.showings_v2.age_rating IS 'The film''s age rating, if the showing states one.';
COMMENT ON COLUMN analytics.showings_v2.distributor IS 'The film''s distributor, if the showing states one.';
COMMENT ON COLUMN analytics.booked_seats_v3.film IS 'The title of the opening''s first showing with this film_key.';
COMMENT ON COLUMN analytics.booked_seats_v3.film_key IS 'The title in lower case and without spaces. Group by coalesce(film_code, film_key) to total a film as the report does.';
COMMENT ON COLUMN analytics.booked_seats_v3.film_code IS 'The showing''s film code, or else the only one among the opening''s showings with this film_key.';
COMMENT ON COLUMN analytics.booked_seats_v3.distributor IS 'The showing''s distributor, or else the only one among the opening''s showings of its film.';
