-- Adds booked_seats_v1, and makes a filter on `opening` reach the tables. Existing views keep their columns and rows.
--
-- Postgres carries `opening = 'a'` across a join, but not `opening IN ('a', 'b')`. So each view starts with one row per
-- opening, and computes that opening's rows in a LATERAL subquery. A subquery that does not aggregate ends with
-- `ORDER BY opening`. That sorts nothing, but it stops Postgres from flattening the subquery into an ordinary join.
-- Unlike `OFFSET 0`, it lets other filters in, such as a booking's id.

-- Only views are replaced, so no write waits. Fail rather than queue behind a long query.
SET LOCAL lock_timeout = '5s';

CREATE OR REPLACE FUNCTION analytics.channel(ticket bytea) RETURNS text
LANGUAGE sql IMMUTABLE PARALLEL SAFE
AS $$
    SELECT CASE WHEN substring(ticket FOR 2) = '\x0001'
                THEN substring(translate(encode(substring(ticket FROM 3), 'base64'), '+', '-') FROM '^([-0-9a-z]+)A*$') END
$$;
COMMENT ON FUNCTION analytics.channel(bytea) IS 'The name of the sales channel that a ticket is reserved for, or null.';

CREATE OR REPLACE VIEW analytics.freshness_v1 AS
SELECT openings.opening, openings.rehearsal, slowest.partition || '.' || slowest.position AS as_of,
       CASE WHEN slowest.log_end IS NOT NULL THEN greatest(slowest.log_end - slowest.position, 0) END AS behind
FROM analytics.openings_v1 openings
CROSS JOIN LATERAL (
    SELECT partition, marks.log_end,
           least(marks.position, coalesce(watermarks.position, 0), coalesce(outcome_marks.position, 0)) AS position
    FROM analytics.marks
    LEFT JOIN analytics.watermarks USING (partition)
    LEFT JOIN analytics.outcome_marks USING (partition)
    WHERE partition = (SELECT partition FROM analytics.changes WHERE opening = openings.opening ORDER BY at_offset LIMIT 1)
    LIMIT 1
) slowest;

CREATE OR REPLACE VIEW analytics.changes_v1 AS
SELECT openings.opening, openings.rehearsal, changed.*, openings.as_of, openings.behind
FROM analytics.openings_v1 openings
CROSS JOIN LATERAL (
    SELECT analytics.moment(at) AS at, what, body - 'showings' AS details FROM analytics.changes
    WHERE opening = openings.opening AND what <> 'Showing' ORDER BY opening
) changed;

CREATE OR REPLACE VIEW analytics.channels_v1 AS
SELECT openings.opening, openings.rehearsal, channels.*, openings.as_of, openings.behind
FROM analytics.freshness_v1 openings
CROSS JOIN LATERAL (
    SELECT DISTINCT analytics.channel(ticket) AS channel, encode(ticket, 'hex') AS ticket FROM analytics.seat_events
    WHERE opening = openings.opening AND what = 'held' AND analytics.channel(ticket) IS NOT NULL
) channels;

CREATE OR REPLACE VIEW analytics.waiting_v1 AS
SELECT openings.opening, openings.rehearsal, analytics.moment(waits.minute) AS minute,
       waits.came, waits.called, waits.came - waits.called AS never_called, waits.p50_s, waits.p95_s, waits.p99_s,
       marks.partition || '.' || marks.position AS as_of,
       CASE WHEN ends.log_end IS NOT NULL THEN greatest(ends.log_end - marks.position, 0) END AS behind
FROM analytics.openings_v1 openings
CROSS JOIN LATERAL (
    SELECT partition, joined_at / 60000 * 60000 AS minute, count(*) AS came, count(waited_s) AS called,
           percentile_cont(0.5) WITHIN GROUP (ORDER BY waited_s) AS p50_s,
           percentile_cont(0.95) WITHIN GROUP (ORDER BY waited_s) AS p95_s,
           percentile_cont(0.99) WITHIN GROUP (ORDER BY waited_s) AS p99_s
    FROM (
        SELECT partition, joined_at, (admitted_at - greatest(joined_at, (
                   SELECT min(at) FROM analytics.changes WHERE opening = openings.opening AND what = 'OpeningOpened'
               )))::double precision / 1000 AS waited_s
        FROM analytics.visitors WHERE opening = openings.opening ORDER BY opening
    ) arrived
    GROUP BY 1, 2
) waits
JOIN analytics.watermarks marks USING (partition)
LEFT JOIN analytics.marks ends USING (partition);

CREATE OR REPLACE VIEW analytics.visitors_v1 AS
SELECT openings.opening, openings.rehearsal, visited.*, openings.as_of, openings.behind
FROM analytics.freshness_v1 openings
CROSS JOIN LATERAL (
    SELECT encode(ticket, 'hex') AS ticket,
           CASE WHEN booked_at IS NOT NULL THEN 'booked'
                WHEN paying.at IS NOT NULL THEN 'paying'
                WHEN held_at IS NOT NULL THEN 'held'
                WHEN entered_at IS NOT NULL THEN 'entered'
                WHEN admitted_at IS NOT NULL THEN 'admitted'
                ELSE 'joined' END AS stage,
           coalesce(statuses.status, 'waiting') AS status, analytics.moment(coalesce(statuses.at, joined_at)) AS status_at,
           analytics.moment(joined_at) AS joined_at, analytics.moment(admitted_at) AS admitted_at,
           analytics.moment(entered_at) AS entered_at, analytics.moment(held_at) AS held_at,
           analytics.moment(paying.at) AS paying_at, analytics.moment(booked_at) AS booked_at,
           (admitted_at - greatest(joined_at, (
               SELECT min(at) FROM analytics.changes WHERE opening = openings.opening AND what = 'OpeningOpened'
           )))::double precision / 1000 AS waited_s
    FROM analytics.visitors
    LEFT JOIN analytics.statuses USING (opening, ticket)
    LEFT JOIN (
        SELECT ticket, min(at) AS at FROM analytics.seat_events
        WHERE opening = openings.opening AND what = 'paying' GROUP BY ticket
    ) paying USING (ticket)
    WHERE opening = openings.opening ORDER BY opening
) visited;

-- Reads the visitors once. They are sorted by admission into arrays, in which width_bucket counts by binary search.
CREATE OR REPLACE VIEW analytics.estimates_v1 AS
SELECT openings.opening, openings.rehearsal, estimates.*, openings.as_of, openings.behind
FROM analytics.freshness_v1 openings
CROSS JOIN LATERAL (
    SELECT min(at) FILTER (WHERE what = 'OpeningOpened') AS opened_at, array_agg(at ORDER BY at) AS times
    FROM analytics.changes WHERE opening = openings.opening AND what IN ('OpeningOpened', 'OpeningResumed')
) starts
CROSS JOIN LATERAL (
    SELECT array_agg(admitted_at ORDER BY admitted_at, joined_at) AS admitted,
           array_agg(coalesce(joined_at, admitted_at) ORDER BY admitted_at, joined_at) AS joined
    FROM analytics.visitors WHERE opening = openings.opening AND admitted_at IS NOT NULL AND starts.opened_at IS NOT NULL
) queue
CROSS JOIN LATERAL (
    SELECT analytics.moment(minute) AS minute, nth - 1 AS ahead,
           (nth * (minute - pace.since))::double precision / 1000 / pace.called AS expected_s,
           ((
               SELECT queue.admitted[place]
               FROM generate_series(width_bucket(admitted_in - 1, queue.admitted) + 1,
                                    width_bucket(admitted_in + 59999, queue.admitted)) place
               WHERE queue.joined[place] < minute ORDER BY place OFFSET nth - earlier - 1 LIMIT 1
           ) - minute)::double precision / 1000 AS waited_s
    FROM (
        -- Those who were waiting at each minute, grouped by the minute of their admission.
        SELECT minute, admitted_in, sum(visitors) AS visitors,
               (sum(sum(visitors)) OVER (PARTITION BY minute ORDER BY admitted_in) - sum(visitors))::bigint AS earlier,
               (sum(sum(visitors)) OVER (PARTITION BY minute))::bigint AS waiting
        FROM (
            SELECT greatest(joined_at, starts.opened_at) / 60000 * 60000 AS joined_in,
                   admitted_at / 60000 * 60000 AS admitted_in, count(*) AS visitors
            FROM (SELECT unnest(queue.joined) AS joined_at, unnest(queue.admitted) AS admitted_at) visitor GROUP BY 1, 2
        ) cohorts
        CROSS JOIN generate_series(joined_in + 60000, admitted_in, 60000) minute
        GROUP BY minute, admitted_in
    ) groups
    CROSS JOIN LATERAL (
        SELECT DISTINCT (waiting * quarter + 3) / 4 AS nth FROM (VALUES (1), (2), (3)) quarters (quarter)
        WHERE (waiting * quarter + 3) / 4 BETWEEN earlier + 1 AND earlier + visitors
    ) sampled
    CROSS JOIN LATERAL (
        -- The pace counts from the last start or resumption, and for five minutes at most.
        SELECT since, width_bucket(minute - 1, queue.admitted) - width_bucket(since - 1, queue.admitted) AS called
        FROM greatest(starts.times[width_bucket(minute - 1, starts.times)] / 10000 * 10000, minute - 300000) began
        CROSS JOIN LATERAL (SELECT queue.admitted[width_bucket(began - 1, queue.admitted) + 1] / 10000 * 10000 + 10000 AS since) first
        WHERE sampled.nth > 0 LIMIT 1
    ) pace
    WHERE pace.called > 0 OFFSET 0
) estimates;

CREATE OR REPLACE VIEW analytics.holds_v2 AS
SELECT openings.opening, openings.rehearsal, holds.showing, holds.hold,
       nullif(encode(holds.ticket, 'hex'), repeat('0', 64)) AS ticket, holds.seats,
       CASE holds.outcome WHEN 'held' THEN 'live' ELSE holds.outcome END AS outcome,
       CASE WHEN holds.outcome LIKE 'booked%' THEN jsonb_array_length(holds.seats) - holds.cancelled ELSE 0 END AS booked,
       holds.cancelled, holds.refund, analytics.moment(holds.held_at) AS held_at,
       analytics.moment(holds.paying_at) AS paying_at, analytics.moment(holds.ended_at) AS ended_at,
       (holds.ended_at - holds.held_at) / 1000.0 AS duration_s, openings.as_of, openings.behind
FROM analytics.openings_v1 openings
CROSS JOIN LATERAL (
    -- A cancellation names only the booking.
    SELECT CASE WHEN what <> 'cancelled' THEN hold ELSE (
               SELECT hold FROM analytics.seat_events
               WHERE opening = events.opening AND booking = events.booking AND what IN ('booked', 'booked_late') LIMIT 1
           ) END AS hold,
           min(showing) FILTER (WHERE what = 'held') AS showing, (array_agg(ticket ORDER BY at_offset))[1] AS ticket,
           jsonb_agg(seats ORDER BY at_offset DESC) FILTER (WHERE what IN ('held', 'swapped')) -> 0 AS seats,
           (array_agg(what ORDER BY at_offset DESC)
               FILTER (WHERE what IN ('held', 'released', 'expired', 'booked', 'booked_late')))[1] AS outcome,
           coalesce(sum(jsonb_array_length(seats)) FILTER (WHERE what = 'cancelled'), 0)::bigint AS cancelled,
           min(reason) FILTER (WHERE what = 'refund') AS refund, min(at) FILTER (WHERE what = 'held') AS held_at,
           min(at) FILTER (WHERE what = 'paying') AS paying_at,
           max(at) FILTER (WHERE what IN ('released', 'expired', 'booked', 'booked_late')) AS ended_at
    FROM analytics.seat_events events WHERE opening = openings.opening AND (hold IS NOT NULL OR what = 'cancelled')
    GROUP BY 1
) holds;

CREATE OR REPLACE VIEW analytics.wanted_v1 AS
SELECT openings.opening, openings.rehearsal, wanted.*, openings.as_of, openings.behind
FROM analytics.openings_v1 openings
CROSS JOIN LATERAL (
    SELECT showing, seat, count(DISTINCT hold) FILTER (WHERE what <> 'refused') AS holds,
           coalesce(sum(times) FILTER (WHERE what = 'refused'), 0)::bigint AS refusals,
           extract(epoch FROM analytics.moment(min(at) FILTER (WHERE what <> 'refused')) - openings.opened_at)
               ::double precision AS taken_after_s
    FROM analytics.seat_events, jsonb_array_elements_text(seats) AS seat
    WHERE opening = openings.opening AND what IN ('held', 'swapped', 'refused')
          AND ticket IS DISTINCT FROM decode(repeat('00', 32), 'hex')
    GROUP BY showing, seat
) wanted;

CREATE OR REPLACE VIEW analytics.conflicts_v1 AS
SELECT openings.opening, refused.*, marks.partition || '.' || marks.position AS as_of,
       analytics.moment(marks.newest_at) AS as_of_at
FROM analytics.openings
JOIN analytics.watermarks marks USING (partition)
CROSS JOIN LATERAL (
    SELECT showing, seat, sum(count)::bigint AS refusals, analytics.moment(min(since)) AS since,
           analytics.moment(max(until)) AS until
    FROM analytics.conflicts WHERE opening = openings.opening GROUP BY showing, seat
) refused;

CREATE OR REPLACE VIEW analytics.seats_v1 AS
SELECT openings.opening, openings.rehearsal, shown.showing, seats.*, openings.as_of, openings.behind
FROM analytics.openings_v1 openings
CROSS JOIN LATERAL (
    SELECT DISTINCT ON (body ->> 'showing') body ->> 'showing' AS showing, body ->> 'plan' AS plan, body -> 'prices' AS prices
    FROM analytics.changes WHERE opening = openings.opening AND body ? 'showing' ORDER BY body ->> 'showing', at_offset DESC
) shown
CROSS JOIN LATERAL (
    SELECT seat, zone, "row", number, category, coalesce((changed.price ->> 'amount')::bigint, amount) AS amount,
           coalesce(changed.price ->> 'currency', currency) AS currency
    FROM analytics.plan_seats, LATERAL (
        SELECT coalesce(shown.prices -> 'seat_prices' -> seat,
                        CASE WHEN NOT own_price THEN shown.prices -> 'category_prices' -> category END) AS price
    ) changed
    WHERE opening = openings.opening AND plan = shown.plan ORDER BY opening
) seats;

CREATE OR REPLACE VIEW analytics.sales_v1 AS
SELECT openings.opening, openings.rehearsal, sales.*, openings.as_of, openings.behind
FROM analytics.openings_v1 openings
CROSS JOIN LATERAL (
    SELECT shown.showing, seats.category,
           coalesce(latest.fare #>> '{price,currency}', seats.currency,
                    coalesce(shown.prices -> 'seat_prices' -> seats.seat,
                             shown.prices -> 'category_prices' -> seats.category) ->> 'currency') AS currency,
           count(*) FILTER (WHERE NOT shown.cancelled AND NOT coalesce(latest.blocked, seats.blocked)) AS seats,
           count(*) FILTER (WHERE latest.sold) AS sold,
           coalesce(sum(CASE WHEN latest.fare IS NULL THEN seats.amount ELSE (latest.fare #>> '{price,amount}')::bigint END)
                        FILTER (WHERE latest.sold), 0)::bigint AS revenue
    FROM (
        SELECT DISTINCT ON (body ->> 'showing')
               body ->> 'showing' AS showing, body ->> 'plan' AS plan, body -> 'prices' AS prices, body ? 'cancelled' AS cancelled
        FROM analytics.changes WHERE opening = openings.opening AND body ? 'showing' ORDER BY body ->> 'showing', at_offset DESC
    ) shown
    JOIN analytics.plan_seats seats ON seats.opening = openings.opening AND seats.plan = shown.plan
    LEFT JOIN (
        -- What the last sale and the last block say about each seat.
        SELECT showing, seat, bool_or(what = 'blocked') FILTER (WHERE is_block) AS blocked,
               bool_or(what IN ('booked', 'booked_late', 'moved_to')) AS sold,
               (array_agg(fare) FILTER (WHERE what IN ('booked', 'booked_late', 'moved_to')))[1] AS fare
        FROM (
            SELECT DISTINCT ON (showing, seat, is_block)
                   showing, seat, what IN ('blocked', 'unblocked') AS is_block, what, fares -> seat AS fare
            FROM analytics.seat_events, jsonb_array_elements_text(seats) AS seat
            WHERE opening = openings.opening AND ticket IS DISTINCT FROM decode(repeat('00', 32), 'hex')
                  AND what IN ('booked', 'booked_late', 'cancelled', 'moved_from', 'moved_to', 'blocked', 'unblocked')
            ORDER BY showing, seat, is_block, at_offset DESC
        ) events
        GROUP BY showing, seat
    ) latest ON latest.showing = shown.showing AND latest.seat = seats.seat
    GROUP BY 1, 2, 3
) sales;

CREATE OR REPLACE VIEW analytics.sell_through_v1 AS
SELECT openings.opening, minutes.showing, shown.title, analytics.moment(shown.starts_at) AS starts_at,
       analytics.moment(minutes.minute) AS minute, minutes.booked, minutes.cancelled, minutes.sold, shown.for_sale,
       round(minutes.sold::numeric / nullif(shown.for_sale, 0), 4) AS share,
       marks.partition || '.' || marks.position AS as_of, analytics.moment(marks.newest_at) AS as_of_at
FROM analytics.openings
JOIN analytics.watermarks marks USING (partition)
CROSS JOIN LATERAL (
    SELECT showing, at / 60000 * 60000 AS minute, sum(booked)::bigint AS booked, sum(cancelled)::bigint AS cancelled,
           (sum(sum(booked) - sum(cancelled)) OVER so_far)::bigint AS sold, (sum(sum(blocked)) OVER so_far)::bigint AS blocked
    FROM analytics.sales WHERE opening = openings.opening GROUP BY showing, at / 60000
    WINDOW so_far AS (PARTITION BY showing ORDER BY at / 60000)
) minutes
CROSS JOIN LATERAL (
    SELECT title, starts_at, CASE WHEN (
        SELECT body ? 'cancelled' FROM analytics.changes
        WHERE opening = openings.opening AND body ->> 'showing' = minutes.showing AND at < minutes.minute + 60000
        ORDER BY at_offset DESC LIMIT 1
    ) THEN 0 ELSE seats - minutes.blocked END AS for_sale
    FROM analytics.showings WHERE opening = openings.opening AND showing = minutes.showing LIMIT 1
) shown;

CREATE OR REPLACE VIEW analytics.sell_through_v2 AS
SELECT openings.opening, openings.rehearsal, sold.showing, sold.category, analytics.moment(sold.minute) AS minute,
       sold.booked, sold.cancelled, sold.sold, sold.seats, openings.as_of, openings.behind
FROM analytics.openings_v1 openings
CROSS JOIN LATERAL (
    SELECT showing, category, minute, booked, cancelled, more,
           (sum(more) OVER (PARTITION BY showing, category ORDER BY minute))::bigint AS sold,
           (sum(seats) OVER (PARTITION BY showing, category))::bigint AS seats
    FROM (
        SELECT events.showing, places.category, at / 60000 * 60000 AS minute,
               count(*) FILTER (WHERE what IN ('booked', 'booked_late')) AS booked,
               count(*) FILTER (WHERE what = 'cancelled') AS cancelled,
               sum(CASE WHEN what IN ('cancelled', 'moved_from') THEN -1 ELSE 1 END) AS more, 0 AS seats
        FROM analytics.seat_events events, LATERAL (
            SELECT body ->> 'plan' AS plan FROM analytics.changes
            WHERE opening = events.opening AND body ->> 'showing' = events.showing ORDER BY at_offset DESC LIMIT 1
        ) shown, jsonb_array_elements_text(events.seats) AS taken, LATERAL (
            SELECT category FROM analytics.plan_seats WHERE opening = events.opening AND plan = shown.plan AND seat = taken LIMIT 1
        ) places
        WHERE opening = openings.opening AND what IN ('booked', 'booked_late', 'cancelled', 'moved_from', 'moved_to')
              AND ticket <> decode(repeat('00', 32), 'hex')
        GROUP BY 1, 2, 3
        UNION ALL
        SELECT showing, category, NULL, 0, 0, 0, seats FROM analytics.sales_v1 WHERE opening = openings.opening
    ) parts
) sold
WHERE sold.booked + sold.cancelled > 0 OR sold.more <> 0;

CREATE OR REPLACE VIEW analytics.evenings_v1 AS
SELECT openings.opening, openings.rehearsal, openings.opened_at, queue.came, queue.called,
       queue.came - queue.called AS never_called, queue.p50_s, queue.p95_s, queue.buyers, hall.seats, hall.sold,
       (mostly.at - changed.opened_at) / 1000.0 AS mostly_sold_after_s, changed.paused_ms / 1000.0 AS paused_s,
       changed.rules_changed, openings.rules, freshness.as_of, freshness.behind
FROM analytics.openings_v1 openings
CROSS JOIN LATERAL (SELECT as_of, behind FROM analytics.freshness_v1 WHERE opening = openings.opening LIMIT 1) freshness
CROSS JOIN LATERAL (
    SELECT min(at) FILTER (WHERE what = 'OpeningOpened') AS opened_at,
           coalesce(sum(until - at) FILTER (WHERE what = 'OpeningPaused'), 0)::bigint AS paused_ms,
           count(*) FILTER (WHERE what = 'PolicyChanged') AS rules_changed
    FROM (
        SELECT what, at, lead(at) OVER (PARTITION BY what = 'PolicyChanged' ORDER BY at_offset) AS until
        FROM analytics.changes WHERE opening = openings.opening
             AND what IN ('OpeningOpened', 'OpeningPaused', 'OpeningResumed', 'OpeningDrained', 'OpeningClosed', 'PolicyChanged')
    ) states
) changed
CROSS JOIN LATERAL (
    SELECT count(*) AS came, count(admitted_at) AS called, count(booked_at) AS buyers,
           percentile_cont(0.5) WITHIN GROUP (ORDER BY waited_s) AS p50_s,
           percentile_cont(0.95) WITHIN GROUP (ORDER BY waited_s) AS p95_s
    FROM analytics.visitors,
         LATERAL (SELECT ((admitted_at - greatest(joined_at, changed.opened_at)) / 1000.0)::double precision AS waited_s) waited
    WHERE opening = openings.opening
) queue
CROSS JOIN LATERAL (
    SELECT coalesce(sum(seats), 0)::bigint AS seats, coalesce(sum(sold), 0)::bigint AS sold
    FROM analytics.sales_v1 WHERE opening = openings.opening
) hall
CROSS JOIN LATERAL (
    SELECT min(at) AS at FROM (
        SELECT at, sum(CASE what WHEN 'cancelled' THEN -1 ELSE 1 END * jsonb_array_length(seats))
                       OVER (ORDER BY at_offset, nth) AS sold
        FROM analytics.seat_events WHERE opening = openings.opening AND what IN ('booked', 'booked_late', 'cancelled')
             AND ticket <> decode(repeat('00', 32), 'hex')
    ) so_far WHERE so_far.sold * 20 >= hall.seats * 19
) mostly;

CREATE OR REPLACE VIEW analytics.booked_seats_v1 AS
SELECT openings.opening, openings.rehearsal, sold.*, openings.as_of, openings.behind
FROM analytics.freshness_v1 openings
CROSS JOIN LATERAL (
    SELECT booked.showing, shown.title, analytics.moment(shown.starts_at) AS starts_at, shown.venue, shown.hall,
           seats.seat, place.zone, place."row", place.number, place.category, seats.fare ->> 'ticket_type' AS ticket_type,
           CASE WHEN booked.ticket = decode(repeat('00', 32), 'hex') THEN 'staff'
                WHEN analytics.channel(booked.ticket) IS NULL THEN 'queue' ELSE 'channel' END AS sold_by,
           analytics.channel(booked.ticket) AS channel, nullif(encode(booked.ticket, 'hex'), repeat('0', 64)) AS ticket,
           booked.booking, analytics.moment(booked.at) AS booked_at,
           CASE WHEN seats.what = 'cancelled' THEN analytics.moment(seats.at) END AS cancelled_at, price.currency,
           price.amount * (seats.what <> 'cancelled' OR refund.at IS NOT NULL)::integer AS paid,
           price.amount * (refund.at IS NOT NULL)::integer AS refunded, analytics.moment(refund.paid_at) AS refund_paid_at,
           CASE WHEN seats.what <> 'cancelled' THEN analytics.moment((
               SELECT min(entered_at) FROM analytics.check_ins
               WHERE opening = booked.opening AND booking = booked.booking AND undone_at IS NULL
                     AND (cardinality(check_ins.seats) = 0 OR seats.seat = ANY (check_ins.seats))
           )) END AS checked_in_at
    FROM analytics.seat_events booked
    CROSS JOIN LATERAL (
        SELECT body ->> 'title' AS title, (body ->> 'starts_at')::bigint AS starts_at, body ->> 'venue' AS venue, body ->> 'plan' AS hall
        FROM analytics.changes WHERE opening = booked.opening AND body ->> 'showing' = booked.showing
        ORDER BY at_offset DESC LIMIT 1
    ) shown
    JOIN LATERAL (
        SELECT seat, what, at, at_offset, fares -> seat AS fare,
               row_number() OVER (PARTITION BY seat ORDER BY at_offset DESC, nth DESC) = 1 AS is_latest
        FROM analytics.seat_events events, jsonb_array_elements_text(events.seats) seat
        WHERE opening = booked.opening AND booking = booked.booking AND what <> 'refund'
    ) seats ON seats.what = 'cancelled' OR seats.is_latest AND seats.what <> 'moved_from'
    LEFT JOIN LATERAL (
        SELECT * FROM analytics.plan_seats WHERE opening = booked.opening AND plan = shown.hall AND seat = seats.seat LIMIT 1
    ) place ON true
    LEFT JOIN LATERAL (
        SELECT at, paid_at FROM analytics.refunds
        WHERE seats.what = 'cancelled' AND opening = booked.opening AND booking = booked.booking AND at_offset = seats.at_offset
        LIMIT 1
    ) refund ON true
    CROSS JOIN LATERAL (
        SELECT CASE WHEN seats.fare IS NULL THEN place.currency ELSE seats.fare #>> '{price,currency}' END AS currency,
               CASE WHEN seats.fare IS NULL THEN place.amount ELSE (seats.fare #>> '{price,amount}')::bigint END AS amount
    ) price
    WHERE booked.opening = openings.opening AND booked.what IN ('booked', 'booked_late') ORDER BY booked.opening
) sold;
COMMENT ON VIEW analytics.booked_seats_v1 IS 'Every seat that was booked, including cancelled ones. A moved booking has only its new seats. Revenue is sum(paid - refunded); sales_v1 leaves out what staff sold.';
DO $$
DECLARE described record;
BEGIN
    FOR described IN VALUES
        ('opening', 'The opening''s id.'), ('rehearsal', 'Whether it was a rehearsal, and no sale.'),
        ('showing', 'The showing''s id.'), ('title', 'The film or performance.'), ('starts_at', 'When the showing starts.'),
        ('venue', 'The cinema or theatre; null: none was given.'), ('hall', 'The name of the showing''s current plan.'),
        ('seat', 'The seat''s id in its plan.'), ('zone', 'As in seats_v1.'), ('row', 'As in seats_v1.'),
        ('number', 'As in seats_v1.'), ('category', 'The seat''s price category.'),
        ('ticket_type', 'Such as Adult or Youth; null: the showing had no ticket types.'),
        ('sold_by', 'queue (a visitor), channel (a sales channel) or staff (the box office).'),
        ('channel', 'The sales channel''s name; null unless sold_by is channel.'),
        ('ticket', 'As in bookings_v1.'), ('booking', 'The booking''s id.'), ('booked_at', 'When the booking was confirmed.'),
        ('cancelled_at', 'When the seat was cancelled; null: it is still booked.'),
        ('currency', 'ISO 4217; null: no price is known, and paid and refunded are null too.'),
        ('paid', 'What was paid for the seat, in the currency''s smallest unit; 0 if it was cancelled as unpaid.'),
        ('refunded', 'What its cancellation refunds, whether or not that was paid out yet; otherwise 0.'),
        ('refund_paid_at', 'When the refund was marked as paid; null: there is none, or it is still owed.'),
        ('checked_in_at', 'When its guest first came in, not counting undone check-ins; null: nobody did, or it is cancelled.'),
        ('as_of', 'As in freshness_v1.'), ('behind', 'As in freshness_v1.')
    LOOP
        EXECUTE format('COMMENT ON COLUMN analytics.booked_seats_v1.%I IS %L', described.column1, described.column2);
    END LOOP;
END $$;

CREATE OR REPLACE VIEW analytics.bookings_v1 AS
SELECT openings.opening, openings.rehearsal, bookings.*, openings.as_of, openings.behind
FROM analytics.freshness_v1 openings
CROSS JOIN LATERAL (
    SELECT booked.showing, booked.hold, nullif(encode(booked.ticket, 'hex'), repeat('0', 64)) AS ticket, booked.booking,
           analytics.moment(booked.at) AS booked_at, booked.what = 'booked_late' AS late, kept.seats, kept.booked,
           jsonb_array_length(booked.seats) - kept.booked AS cancelled, kept.currency,
           CASE WHEN kept.currency IS NOT NULL THEN kept.amount END AS amount, kept.checked_in,
           analytics.moment(scans.first_at) AS checked_in_at,
           -- The showings that have guests. The list is computed once per opening, and only if a row needs it.
           CASE WHEN kept.checked_in > 0 OR booked.showing IN (
               SELECT DISTINCT (
                   SELECT showing FROM (
                       SELECT DISTINCT ON (seat) showing, seat, what
                       FROM analytics.seat_events events, jsonb_array_elements_text(events.seats) seat
                       WHERE opening = scan.opening AND booking = scan.booking AND what <> 'refund'
                       ORDER BY seat, at_offset DESC, nth DESC
                   ) latest
                   WHERE what NOT IN ('cancelled', 'moved_from') AND (cardinality(scan.seats) = 0 OR seat = ANY (scan.seats)) LIMIT 1
               )
               FROM analytics.check_ins scan WHERE opening = openings.opening AND undone_at IS NULL
           ) THEN kept.booked - kept.checked_in END AS no_shows
    FROM analytics.seat_events booked
    CROSS JOIN LATERAL (
        SELECT min(entered_at) AS first_at, bool_or(seat IS NULL) AS is_whole, array_agg(seat) AS seats
        FROM analytics.check_ins LEFT JOIN unnest(check_ins.seats) seat ON true
        WHERE opening = booked.opening AND booking = booked.booking AND undone_at IS NULL
    ) scans
    CROSS JOIN LATERAL (
        SELECT coalesce(jsonb_agg(latest.seat ORDER BY latest.seat COLLATE "C"), '[]') AS seats, count(*) AS booked,
               count(*) FILTER (WHERE scans.is_whole OR latest.seat = ANY (scans.seats)) AS checked_in,
               CASE WHEN min(price.currency) = max(price.currency) THEN min(price.currency) END AS currency,
               sum(price.amount)::bigint AS amount
        FROM (
            SELECT DISTINCT ON (seat) seat, what, fares -> seat AS fare
            FROM analytics.seat_events events, jsonb_array_elements_text(events.seats) seat
            WHERE opening = booked.opening AND booking = booked.booking AND what <> 'refund'
            ORDER BY seat, at_offset DESC, nth DESC
        ) latest
        LEFT JOIN LATERAL (
            SELECT latest.fare #>> '{price,currency}' AS currency, (latest.fare #>> '{price,amount}')::bigint AS amount
            WHERE latest.fare IS NOT NULL
            UNION ALL
            SELECT currency, amount FROM analytics.plan_seats
            WHERE latest.fare IS NULL AND opening = booked.opening AND seat = latest.seat AND plan = (
                SELECT body ->> 'plan' FROM analytics.changes
                WHERE opening = booked.opening AND body ->> 'showing' = booked.showing ORDER BY at_offset DESC LIMIT 1)
        ) price ON true
        WHERE latest.what NOT IN ('cancelled', 'moved_from')
    ) kept
    WHERE booked.opening = openings.opening AND booked.what IN ('booked', 'booked_late') ORDER BY booked.opening
) bookings;

CREATE OR REPLACE VIEW analytics.refunds_v1 AS
SELECT openings.opening, openings.rehearsal, due.*, openings.as_of, openings.behind
FROM analytics.freshness_v1 openings
CROSS JOIN LATERAL (
    SELECT held.showing, held.hold, nullif(encode(held.ticket, 'hex'), repeat('0', 64)) AS ticket, booked.booking,
           refunds.booking || '.' || refunds.seats_left AS refund,
           -- The log also says too-late for a payment for a cancelled showing.
           CASE WHEN coalesce(refunds.reason, 'too-late') = 'too-late' AND (
               SELECT body ? 'cancelled' FROM analytics.changes
               WHERE opening = refunds.opening AND body ->> 'showing' = held.showing AND at_offset < refunds.at_offset
               ORDER BY at_offset DESC LIMIT 1
           ) THEN 'showing-cancelled' ELSE coalesce(refunds.reason, 'cancelled') END AS reason,
           owed.currency, CASE WHEN owed.currency IS NOT NULL THEN owed.amount END AS amount,
           analytics.moment(refunds.at) AS due_at, analytics.moment(refunds.paid_at) AS paid_at
    FROM analytics.refunds
    LEFT JOIN LATERAL (
        SELECT booking, hold FROM analytics.seat_events
        WHERE refunds.hold IS NULL AND opening = refunds.opening AND booking = refunds.booking AND what IN ('booked', 'booked_late')
        LIMIT 1
    ) booked ON true
    CROSS JOIN LATERAL (
        -- The unary plus keeps Postgres on the index by hold, instead of walking the opening's events backwards.
        SELECT showing, hold, ticket, seats, at_offset FROM analytics.seat_events
        WHERE opening = refunds.opening AND hold = coalesce(refunds.hold, booked.hold) AND what IN ('held', 'swapped')
              AND +at_offset < refunds.at_offset
        ORDER BY +at_offset DESC LIMIT 1
    ) held
    CROSS JOIN LATERAL (
        -- A hold costs what its plan said, even if the showing has another one by now.
        SELECT plan FROM analytics.halls
        WHERE opening = refunds.opening AND showing = held.showing
              AND at_offset < CASE WHEN refunds.hold IS NULL THEN refunds.at_offset ELSE held.at_offset END
        ORDER BY at_offset DESC LIMIT 1
    ) hall
    CROSS JOIN LATERAL (
        SELECT CASE WHEN min(price.currency) = max(price.currency) THEN min(price.currency) END AS currency,
               sum(price.amount)::bigint AS amount
        FROM jsonb_array_elements_text(
            CASE WHEN refunds.seats <> '[]' OR refunds.reason = 'other-seats' THEN refunds.seats ELSE held.seats END
        ) paid (seat)
        CROSS JOIN LATERAL (
            SELECT refunds.fares -> paid.seat #>> '{price,currency}' AS currency,
                   (refunds.fares -> paid.seat #>> '{price,amount}')::bigint AS amount
            WHERE refunds.fares ? paid.seat
            UNION ALL
            SELECT currency, amount FROM analytics.plan_seats
            WHERE NOT refunds.fares ? paid.seat AND opening = refunds.opening AND plan = hall.plan AND seat = paid.seat
        ) price
    ) owed
    WHERE refunds.opening = openings.opening ORDER BY refunds.opening
) due;

CREATE OR REPLACE VIEW analytics.check_ins_v1 AS
SELECT openings.opening, openings.rehearsal, booked.showing, booked.hold,
       nullif(encode(booked.ticket, 'hex'), repeat('0', 64)) AS ticket, scans.booking, scans.check_in, scans.door,
       coalesce(nullif(cardinality(scans.seats), 0), jsonb_array_length(booked.seats) - (
           SELECT coalesce(sum(jsonb_array_length(seats)), 0) FROM analytics.seat_events
           WHERE opening = openings.opening AND booking = scans.booking AND what = 'cancelled' AND at_offset < scans.at_offset
       )) AS guests,
       analytics.moment(scans.entered_at) AS entered_at, analytics.moment(scans.at) AS recorded_at,
       analytics.moment(scans.undone_at) AS undone_at, openings.as_of, openings.behind
FROM analytics.freshness_v1 openings
CROSS JOIN LATERAL (
    SELECT booking, check_in, seats, at_offset, at, entered_at, undone_at, dense_rank() OVER (ORDER BY first_use) AS door
    FROM (
        SELECT *, min(at_offset) OVER (PARTITION BY door) AS first_use FROM analytics.check_ins WHERE opening = openings.opening
    ) doors
) scans
CROSS JOIN LATERAL (
    SELECT showing, hold, ticket, seats FROM analytics.seat_events
    WHERE opening = openings.opening AND booking = scans.booking AND what IN ('booked', 'booked_late') LIMIT 1
) booked;

CREATE OR REPLACE VIEW analytics.showings_v1 AS
SELECT openings.opening, openings.rehearsal, counts.showing, shown.body ->> 'title' AS title,
       analytics.moment((shown.body ->> 'starts_at')::bigint) AS starts_at, shown.body ->> 'time_zone' AS time_zone,
       shown.body ->> 'venue' AS venue, shown.body ->> 'region' AS region, shown.body ->> 'external_id' AS external_id,
       shown.body ? 'cancelled' AS cancelled, counts.total_seats, counts.off_sale - counts.withheld AS blocked, counts.withheld,
       counts.total_seats - counts.off_sale - counts.held - counts.booked AS free, counts.held,
       counts.booked - counts.house_booked AS sold, counts.house_booked, counts.checked_in,
       CASE WHEN counts.checked_in > 0 THEN counts.booked - counts.checked_in END AS no_shows,
       openings.as_of, openings.behind
FROM analytics.freshness_v1 openings
CROSS JOIN LATERAL (
    SELECT showing, sum(seats)::bigint AS total_seats, sum(off_sale)::bigint AS off_sale, sum(withheld)::bigint AS withheld,
           sum(held)::bigint AS held, sum(booked)::bigint AS booked, sum(house_booked)::bigint AS house_booked,
           sum(checked_in)::bigint AS checked_in
    FROM (
        -- What the current plan says. Seats are counted once per plan, however many showings share it.
        SELECT unnest(showings), hall.seats, hall.blocked, 0, 0, 0, 0, 0
        FROM (
            SELECT body ->> 'plan' AS plan, array_agg(body ->> 'showing') AS showings FROM analytics.changes
            WHERE opening = openings.opening AND what = 'Showing' GROUP BY 1
        ) plans, LATERAL (
            SELECT count(*) AS seats, count(*) FILTER (WHERE blocked) AS blocked FROM analytics.plan_seats
            WHERE opening = openings.opening AND plan = plans.plan
        ) hall
        UNION ALL
        -- The difference that the latest event makes to a seat of that plan.
        SELECT showing, 0, (state <> 'unblocked')::integer - planned.blocked::integer, (state = 'withheld')::integer, 0, 0, 0, 0
        FROM (
            SELECT showing, seat, (array_agg(state ORDER BY at_offset DESC, state = 'withheld' DESC))[1] AS state
            FROM (
                SELECT showing, jsonb_array_elements_text(seats) AS seat, at_offset, what AS state
                FROM analytics.seat_events WHERE opening = openings.opening AND what IN ('blocked', 'unblocked')
                UNION ALL
                SELECT showing, seat, at_offset, CASE WHEN withheld THEN 'withheld' ELSE 'blocked' END
                FROM analytics.withheld noted WHERE opening = openings.opening AND at_offset >= (
                    SELECT max(at_offset) FROM analytics.halls WHERE opening = noted.opening AND showing = noted.showing AND fresh)
            ) states
            GROUP BY showing, seat
        ) latest, LATERAL (
            SELECT blocked FROM analytics.plan_seats WHERE opening = openings.opening AND seat = latest.seat AND plan = (
                SELECT body ->> 'plan' FROM analytics.changes
                WHERE opening = openings.opening AND body ->> 'showing' = latest.showing ORDER BY at_offset DESC LIMIT 1)
            LIMIT 1
        ) planned
        UNION ALL
        SELECT showing, 0, 0, 0, jsonb_array_length(seats), 0, 0, 0 FROM analytics.holds_v2
        WHERE opening = openings.opening AND outcome = 'live'
        UNION ALL
        SELECT showing, 0, 0, 0, 0, booked, booked * (ticket IS NULL)::integer, checked_in FROM analytics.bookings_v1
        WHERE opening = openings.opening
    ) parts (showing, seats, off_sale, withheld, held, booked, house_booked, checked_in)
    GROUP BY showing
) counts
CROSS JOIN LATERAL (
    SELECT body FROM analytics.changes WHERE opening = openings.opening AND body ->> 'showing' = counts.showing
    ORDER BY at_offset DESC LIMIT 1
) shown;

-- Roles from `usher migrate --analyst` get the new view and the new settings without running it again.
DO $$
DECLARE
    analyst regrole;
    setting record;
BEGIN
    FOR analyst IN
        SELECT grantee FROM pg_class, aclexplode(relacl)
        WHERE pg_class.oid = 'analytics.funnel_v1'::regclass AND privilege_type = 'SELECT'
              AND shobj_description(grantee, 'pg_authid') LIKE 'Made by usher migrate:%'
    LOOP
        EXECUTE format('GRANT SELECT ON analytics.booked_seats_v1 TO %s', analyst);
        FOR setting IN
            SELECT * FROM (VALUES ('enable_seqscan', 'off'), ('temp_file_limit', '2GB')) settings (name, value)
            WHERE NOT EXISTS (SELECT FROM pg_roles, unnest(rolconfig) chosen WHERE oid = analyst AND chosen LIKE name || '=%')
        LOOP
            BEGIN
                EXECUTE format('ALTER ROLE %s SET %I = %L', analyst, setting.name, setting.value);
            EXCEPTION WHEN insufficient_privilege THEN
                RAISE WARNING 'not permitted: ALTER ROLE % SET % = %', analyst, setting.name, quote_literal(setting.value);
            END;
        END LOOP;
    END LOOP;
END $$;
