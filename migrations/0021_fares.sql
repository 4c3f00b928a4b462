-- Ticket types and amounts paid, slow payments, check-ins by seat, replaced codes, and venues. Null means what the
-- rows meant before, so nothing is read from the log again.

SET LOCAL statement_timeout = 0;

ALTER TABLE showings ADD COLUMN ends_at bigint, ADD COLUMN venue text, ADD COLUMN region text, ADD COLUMN prices jsonb;
COMMENT ON COLUMN showings.prices IS 'Prices that override the plan''s for new holds.';

ALTER TABLE holds ADD COLUMN fares jsonb, ADD COLUMN slow boolean NOT NULL DEFAULT false;
COMMENT ON COLUMN holds.fares IS 'Ticket type and price by seat. Other seats cost what their plan says.';
COMMENT ON COLUMN holds.slow IS 'Whether a payment with a deadline keeps it beyond the visit.';

ALTER TABLE bookings
    ADD COLUMN fares jsonb,
    ADD COLUMN former_references jsonb,
    ADD COLUMN seats_in integer,
    ADD COLUMN scans integer;
COMMENT ON COLUMN bookings.fares IS 'As in holds, with the amounts that were stated as paid.';
COMMENT ON COLUMN bookings.seats_in IS 'How many seats are checked in. Null unless a check-in lists seats.';
COMMENT ON COLUMN bookings.scans IS 'How often the most used seat was checked in. Null unless a check-in lists seats.';
CREATE INDEX bookings_with_fares ON bookings (opening, showing) WHERE fares IS NOT NULL;

ALTER TABLE refunds ADD COLUMN fares jsonb;
COMMENT ON COLUMN refunds.cancelled IS 'The seats that were cancelled or paid for. Null: those of the hold.';

ALTER TABLE analytics.seat_events ADD COLUMN IF NOT EXISTS fares jsonb;
ALTER TABLE analytics.plan_seats ADD COLUMN IF NOT EXISTS own_price boolean NOT NULL DEFAULT false;
UPDATE analytics.plan_seats AS seats SET own_price = true
FROM (SELECT opening, plan, jsonb_object_keys(body #> '{details,seat_prices}') AS seat FROM plans) AS own
WHERE own.opening = seats.opening AND own.plan = seats.plan AND own.seat = seats.seat;

-- Earlier releases accepted years that Postgres cannot represent, and one such showing broke whole views.
CREATE OR REPLACE FUNCTION analytics.moment(millis bigint) RETURNS timestamptz
LANGUAGE sql IMMUTABLE STRICT PARALLEL SAFE
AS $$ SELECT CASE WHEN millis >= -62135596800000 THEN to_timestamp(millis / 1000.0) END $$;

CREATE INDEX IF NOT EXISTS changes_by_showing ON analytics.changes (opening, (body ->> 'showing'), at_offset);

CREATE OR REPLACE VIEW analytics.seats_v1 AS
SELECT shown.opening,
       openings.rehearsal,
       shown.showing,
       seats.seat,
       seats.zone,
       seats."row",
       seats.number,
       seats.category,
       coalesce((changed.price ->> 'amount')::bigint, seats.amount) AS amount,
       coalesce(changed.price ->> 'currency', seats.currency) AS currency,
       openings.as_of, openings.behind
FROM (
    SELECT DISTINCT ON (opening, body ->> 'showing')
           opening, body ->> 'showing' AS showing, body ->> 'plan' AS plan, body -> 'prices' AS prices
    FROM analytics.changes WHERE body ? 'showing' ORDER BY opening, body ->> 'showing', at_offset DESC
) shown
JOIN analytics.openings_v1 openings USING (opening)
JOIN analytics.plan_seats seats USING (opening, plan)
CROSS JOIN LATERAL (
    SELECT coalesce(shown.prices -> 'seat_prices' -> seats.seat,
                    CASE WHEN NOT seats.own_price THEN shown.prices -> 'category_prices' -> seats.category END) AS price
) changed;
COMMENT ON COLUMN analytics.seats_v1.amount IS 'Its current standard price, in the currency''s smallest unit; null: none is known.';

CREATE OR REPLACE VIEW analytics.sales_v1 AS
SELECT shown.opening,
       openings.rehearsal,
       shown.showing,
       seats.category,
       coalesce(sold.fare -> 'price' ->> 'currency', seats.currency, changed.price ->> 'currency') AS currency,
       count(*) FILTER (WHERE NOT shown.cancelled AND NOT coalesce(off.off, seats.blocked)) AS seats,
       count(sold.seat) AS sold,
       coalesce(sum(CASE WHEN sold.fare IS NULL THEN seats.amount ELSE (sold.fare -> 'price' ->> 'amount')::bigint END)
                    FILTER (WHERE sold.seat IS NOT NULL), 0)::bigint AS revenue,
       openings.as_of, openings.behind
FROM (
    SELECT DISTINCT ON (opening, body ->> 'showing')
           opening, body ->> 'showing' AS showing, body ->> 'plan' AS plan, body -> 'prices' AS prices,
           body ? 'cancelled' AS cancelled
    FROM analytics.changes WHERE body ? 'showing' ORDER BY opening, body ->> 'showing', at_offset DESC
) shown
JOIN analytics.openings_v1 openings USING (opening)
JOIN analytics.plan_seats seats USING (opening, plan)
CROSS JOIN LATERAL (
    SELECT coalesce(shown.prices -> 'seat_prices' -> seats.seat, shown.prices -> 'category_prices' -> seats.category) AS price
) changed
LEFT JOIN (
    SELECT DISTINCT ON (opening, showing, seat) opening, showing, seat, what, fares -> seat AS fare
    FROM analytics.seat_events, jsonb_array_elements_text(seats) AS seat
    WHERE what IN ('booked', 'booked_late', 'cancelled', 'moved_from', 'moved_to')
          AND ticket <> decode(repeat('00', 32), 'hex')
    ORDER BY opening, showing, seat, at_offset DESC
) sold ON sold.opening = shown.opening AND sold.showing = shown.showing AND sold.seat = seats.seat
          AND sold.what NOT IN ('cancelled', 'moved_from')
LEFT JOIN (
    SELECT DISTINCT ON (opening, showing, seat) opening, showing, seat, what = 'blocked' AS off
    FROM analytics.seat_events, jsonb_array_elements_text(seats) AS seat
    WHERE what IN ('blocked', 'unblocked') ORDER BY opening, showing, seat, at_offset DESC
) off ON off.opening = shown.opening AND off.showing = shown.showing AND off.seat = seats.seat
GROUP BY shown.opening, openings.rehearsal, shown.showing, seats.category, 5, openings.as_of, openings.behind;
COMMENT ON VIEW analytics.sales_v1 IS 'What is sold of each showing, by category.';
COMMENT ON COLUMN analytics.sales_v1.seats IS 'Seats that are not blocked; 0 for a cancelled showing.';
COMMENT ON COLUMN analytics.sales_v1.revenue IS 'The amounts that the shop stated, or else the prices when the seats were held, in the currency''s smallest unit.';
COMMENT ON COLUMN analytics.evenings_v1.seats IS 'Seats that are not blocked, of all showings that are not cancelled.';

CREATE OR REPLACE VIEW analytics.sell_through_v1 AS
SELECT minutes.opening,
       minutes.showing,
       showings.title,
       analytics.moment(showings.starts_at) AS starts_at,
       analytics.moment(minutes.minute) AS minute,
       minutes.booked,
       minutes.cancelled,
       minutes.sold,
       hall.for_sale,
       round(minutes.sold::numeric / nullif(hall.for_sale, 0), 4) AS share,
       marks.partition || '.' || marks.position AS as_of,
       analytics.moment(marks.newest_at) AS as_of_at
FROM (
    SELECT opening, partition, showing, at / 60000 * 60000 AS minute,
           sum(booked)::bigint AS booked, sum(cancelled)::bigint AS cancelled,
           (sum(sum(booked) - sum(cancelled)) OVER so_far)::bigint AS sold,
           (sum(sum(blocked)) OVER so_far)::bigint AS blocked
    FROM analytics.sales
    GROUP BY opening, partition, showing, at / 60000
    WINDOW so_far AS (PARTITION BY opening, showing ORDER BY at / 60000)
) minutes
JOIN analytics.showings USING (opening, showing)
JOIN analytics.watermarks marks ON marks.partition = minutes.partition
CROSS JOIN LATERAL (
    SELECT CASE WHEN (
        SELECT body ? 'cancelled' FROM analytics.changes
        WHERE changes.opening = minutes.opening AND body ->> 'showing' = minutes.showing AND at < minutes.minute + 60000
        ORDER BY at_offset DESC LIMIT 1
    ) THEN 0 ELSE showings.seats - minutes.blocked END AS for_sale
) hall;
COMMENT ON COLUMN analytics.sell_through_v1.for_sale IS 'Seats of the hall at the minute''s end, without the blocked ones; 0 if the showing was cancelled by then.';
