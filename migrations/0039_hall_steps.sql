-- Adds the steps from which `GET .../halls` tells a price rise from a band, and a new showing from a released seat.

SET LOCAL lock_timeout = '5s';

CREATE TABLE IF NOT EXISTS hall_steps (
    opening   text   NOT NULL,
    at_offset bigint NOT NULL,
    step      jsonb  NOT NULL,
    PRIMARY KEY (opening, at_offset)
);
COMMENT ON TABLE hall_steps IS 'Showings that were added, cancelled or repriced after publishing, and changes of standard prices.';

-- The analytics tables have every earlier version of each showing.
INSERT INTO hall_steps (opening, at_offset, step)
SELECT opening, at_offset, step
FROM (
    SELECT opening, at_offset, nth, at, what, body, body -> 'showing' AS showing,
           lag(body) OVER (PARTITION BY opening, body ->> 'showing' ORDER BY at_offset) AS former
    FROM analytics.changes WHERE what IN ('Showing', 'ShowingChanged', 'HallChanged')
) versions, LATERAL (
    SELECT CASE
        WHEN what <> 'ShowingChanged' OR (former ? 'cancelled' AND NOT body ? 'cancelled')
            THEN jsonb_build_object('added', jsonb_build_object('showing', showing, 'at', at))
        WHEN body ? 'cancelled' AND NOT former ? 'cancelled'
            THEN jsonb_build_object('cancelled', jsonb_build_object('showing', showing))
        WHEN body -> 'prices' IS DISTINCT FROM former -> 'prices'
            THEN jsonb_build_object('repriced', jsonb_build_object(
                'showing', showing, 'at', at,
                'before', coalesce(former -> 'prices', '{}'), 'after', coalesce(body -> 'prices', '{}')))
    END AS step
) found
-- The showings that an opening was published with follow its own row.
WHERE nth = 0 AND step IS NOT NULL
ON CONFLICT DO NOTHING;
