-- The same rows in showings_v1, without expanding every seat of every showing: a chain's week has ten million. Seats
-- are counted once per plan, and corrected for those that an event has blocked or unblocked.

CREATE OR REPLACE VIEW analytics.showings_v1 AS
SELECT shown.opening,
       freshness.rehearsal,
       shown.showing,
       shown.body ->> 'title' AS title,
       analytics.moment((shown.body ->> 'starts_at')::bigint) AS starts_at,
       shown.body ->> 'time_zone' AS time_zone,
       shown.body ->> 'venue' AS venue,
       shown.body ->> 'region' AS region,
       shown.body ->> 'external_id' AS external_id,
       shown.body ? 'cancelled' AS cancelled,
       hall.total_seats,
       hall.off_sale - hall.withheld AS blocked,
       hall.withheld,
       hall.total_seats - hall.off_sale - coalesce(holds.held, 0) - coalesce(guests.booked, 0) AS free,
       coalesce(holds.held, 0) AS held,
       coalesce(guests.booked, 0) - coalesce(guests.house_booked, 0) AS sold,
       coalesce(guests.house_booked, 0) AS house_booked,
       coalesce(guests.checked_in, 0) AS checked_in,
       guests.no_shows,
       freshness.as_of, freshness.behind
FROM (
    SELECT DISTINCT ON (opening, body ->> 'showing') opening, body ->> 'showing' AS showing, body
    FROM analytics.changes WHERE body ? 'showing' ORDER BY opening, body ->> 'showing', at_offset DESC
) shown
JOIN analytics.freshness_v1 freshness USING (opening)
JOIN (
    SELECT opening, showing, sum(seats)::bigint AS total_seats, sum(off_sale)::bigint AS off_sale,
           sum(withheld)::bigint AS withheld
    FROM (
        -- What the current plan says.
        SELECT opening, body ->> 'showing' AS showing, plans.seats, plans.blocked AS off_sale, 0 AS withheld
        FROM analytics.changes JOIN (
            SELECT opening, plan, count(*) AS seats, count(*) FILTER (WHERE blocked) AS blocked
            FROM analytics.plan_seats GROUP BY opening, plan
        ) plans USING (opening)
        WHERE what = 'Showing' AND plan = body ->> 'plan'
        UNION ALL
        -- The difference that the latest event makes to a seat of that plan.
        SELECT latest.opening, latest.showing, 0, (state <> 'unblocked')::integer - plan_seats.blocked::integer,
               (state = 'withheld')::integer
        FROM (
            SELECT opening, showing, seat, (array_agg(state ORDER BY at_offset DESC, state = 'withheld' DESC))[1] AS state
            FROM (
                SELECT opening, showing, jsonb_array_elements_text(seats) AS seat, at_offset, what AS state
                FROM analytics.seat_events WHERE what IN ('blocked', 'unblocked')
                UNION ALL
                SELECT opening, showing, seat, at_offset, CASE WHEN withheld THEN 'withheld' ELSE 'blocked' END
                FROM analytics.withheld noted
                WHERE NOT EXISTS (
                    SELECT FROM analytics.halls
                    WHERE opening = noted.opening AND showing = noted.showing AND at_offset > noted.at_offset AND fresh
                )
            ) states
            GROUP BY opening, showing, seat
        ) latest
        JOIN analytics.changes
            ON changes.opening = latest.opening AND what = 'Showing' AND body ->> 'showing' = latest.showing
        JOIN analytics.plan_seats
            ON plan_seats.opening = latest.opening AND plan = body ->> 'plan' AND plan_seats.seat = latest.seat
    ) parts
    GROUP BY opening, showing
) hall USING (opening, showing)
LEFT JOIN (
    SELECT opening, showing, sum(jsonb_array_length(seats)) AS held FROM analytics.holds_v2
    WHERE outcome = 'live' GROUP BY opening, showing
) holds USING (opening, showing)
LEFT JOIN (
    SELECT opening, showing, sum(booked)::bigint AS booked, sum(checked_in)::bigint AS checked_in,
           sum(no_shows)::bigint AS no_shows, (sum(booked) FILTER (WHERE ticket IS NULL))::bigint AS house_booked
    FROM analytics.bookings_v1 GROUP BY opening, showing
) guests USING (opening, showing);
