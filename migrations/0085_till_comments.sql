-- Describes how the till counts offline payments and refunds that fail.

SET LOCAL lock_timeout = '5s';

COMMENT ON VIEW analytics.till_v2 IS 'The money taken and paid out on each business day, including the box office, and how staff say that it was paid. The four methods add up to taken and paid_out. A day that is over changes only when an offline door uploads its payments. It is not revenue, because it includes refunds that are still owed, and lacks payments that are still due.';

DO $$
DECLARE view text;
BEGIN
    FOREACH view IN ARRAY ARRAY['till_v1', 'till_v2', 'till_by_key_v1', 'till_by_key_v2'] LOOP
        EXECUTE format('COMMENT ON COLUMN analytics.%I.taken IS %L', view,
                       'The day''s payments, including those that were refunded later or booked nothing, and paid refunds that came back, in the currency''s smallest unit. Of an exchange, only the difference counts.');
    END LOOP;
END $$;
