-- Splits the money that moved at the venue by the payment method that staff stated.
--
-- What is not stated has no columns: it is the rest of `taken` and `paid_out`. So the existing rows need no rebuild, and the
-- parts still add up if an older projector adds to a row.

SET LOCAL lock_timeout = '5s';

ALTER TABLE analytics.till
    ADD COLUMN IF NOT EXISTS cash_taken bigint NOT NULL DEFAULT 0,
    ADD COLUMN IF NOT EXISTS cash_paid_out bigint NOT NULL DEFAULT 0,
    ADD COLUMN IF NOT EXISTS card_taken bigint NOT NULL DEFAULT 0,
    ADD COLUMN IF NOT EXISTS card_paid_out bigint NOT NULL DEFAULT 0,
    ADD COLUMN IF NOT EXISTS other_taken bigint NOT NULL DEFAULT 0,
    ADD COLUMN IF NOT EXISTS other_paid_out bigint NOT NULL DEFAULT 0;

ALTER TABLE analytics.key_till
    ADD COLUMN IF NOT EXISTS cash_taken bigint NOT NULL DEFAULT 0,
    ADD COLUMN IF NOT EXISTS cash_paid_out bigint NOT NULL DEFAULT 0,
    ADD COLUMN IF NOT EXISTS card_taken bigint NOT NULL DEFAULT 0,
    ADD COLUMN IF NOT EXISTS card_paid_out bigint NOT NULL DEFAULT 0,
    ADD COLUMN IF NOT EXISTS other_taken bigint NOT NULL DEFAULT 0,
    ADD COLUMN IF NOT EXISTS other_paid_out bigint NOT NULL DEFAULT 0;

CREATE OR REPLACE VIEW analytics.till_v2 AS
SELECT openings.opening, openings.rehearsal, days.*, openings.as_of, openings.behind
FROM till_freshness openings
CROSS JOIN LATERAL (
    SELECT day AS business_day, nullif(venue, '') AS venue, payment_place, currency, taken, paid_out, methods.*
    FROM analytics.till
    LEFT JOIN LATERAL (
        SELECT cash_taken, cash_paid_out, card_taken, card_paid_out, other_taken, other_paid_out,
               taken - cash_taken - card_taken - other_taken AS not_stated_taken,
               paid_out - cash_paid_out - card_paid_out - other_paid_out AS not_stated_paid_out
        WHERE payment_place = 'venue'
    ) methods ON true
    WHERE opening = openings.opening ORDER BY opening
) days;
COMMENT ON VIEW analytics.till_v2 IS 'The money taken and paid out on each business day, including the box office, and how staff say that it was paid. The four methods add up to taken and paid_out. A day that is over never changes. It is not revenue, because it includes refunds that are still owed, and lacks payments that are still due.';

CREATE OR REPLACE VIEW analytics.till_by_key_v2 AS
SELECT openings.opening, openings.rehearsal, days.*, reached.partition || '.' || slowest.position AS as_of,
       openings.behind + reached.position - slowest.position AS behind
FROM analytics.freshness_v1 openings
CROSS JOIN LATERAL (
    SELECT split_part(openings.as_of, '.', 1)::integer AS partition, split_part(openings.as_of, '.', 2)::bigint AS position
) reached
CROSS JOIN LATERAL (
    SELECT least(reached.position, coalesce(max(places.position), 0)) AS position
    FROM places WHERE projection = 'directory' AND places.partition = reached.partition
) slowest
CROSS JOIN LATERAL (
    SELECT key_name, day AS business_day, nullif(venue, '') AS venue, payment_place, currency, taken, paid_out, methods.*
    FROM analytics.key_till
    LEFT JOIN LATERAL (
        SELECT cash_taken, cash_paid_out, card_taken, card_paid_out, other_taken, other_paid_out,
               taken - cash_taken - card_taken - other_taken AS not_stated_taken,
               paid_out - cash_paid_out - card_paid_out - other_paid_out AS not_stated_paid_out
        WHERE payment_place = 'venue'
    ) methods ON true
    WHERE opening = openings.opening ORDER BY opening
) days;
COMMENT ON VIEW analytics.till_by_key_v2 IS 'The part of till_v2 that each staff key took and paid out.';

COMMENT ON VIEW analytics.till_v1 IS 'Superseded by till_v2, which has the same rows and adds the payment methods.';
COMMENT ON VIEW analytics.till_by_key_v1 IS 'Superseded by till_by_key_v2, which has the same rows and adds the payment methods.';

DO $$
DECLARE described record;
BEGIN
    FOR described IN
        SELECT views.later AS view, attname, col_description(source.attrelid, source.attnum) AS comment
        FROM (VALUES ('till_v2', 'till_v1'), ('till_by_key_v2', 'till_by_key_v1')) views (later, earlier)
        JOIN pg_attribute source ON source.attrelid = ('analytics.' || views.earlier)::regclass
        UNION ALL
        SELECT view, method || '_' || amount, format('The part of %s %s; null: online payments.', amount, meaning)
        FROM unnest(ARRAY['till_v2', 'till_by_key_v2']) view, unnest(ARRAY['taken', 'paid_out']) amount,
             (VALUES ('cash', 'that staff stated as cash'), ('card', 'that staff stated as paid by card'),
                     ('other', 'that staff stated as paid in another way'), ('not_stated', 'for which no method was stated'))
             methods (method, meaning)
    LOOP
        EXECUTE format('COMMENT ON COLUMN analytics.%I.%I IS %L', described.view, described.attname, described.comment);
    END LOOP;
END $$;

-- Give existing analyst roles the new views, so that `usher migrate --analyst` need not run again.
DO $$
DECLARE analyst regrole;
BEGIN
    FOR analyst IN
        SELECT grantee FROM pg_class, aclexplode(relacl)
        WHERE pg_class.oid = 'analytics.funnel_v1'::regclass AND privilege_type = 'SELECT'
              AND shobj_description(grantee, 'pg_authid') LIKE 'Made by usher migrate:%'
    LOOP
        EXECUTE format('GRANT SELECT ON analytics.till_v2, analytics.till_by_key_v2 TO %s', analyst);
    END LOOP;
END $$;
