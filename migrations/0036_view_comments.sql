-- Rewords the comments from which the manual's list of SQL views is generated.

SET LOCAL lock_timeout = '5s';

COMMENT ON VIEW analytics.changes_v1 IS 'Every change to an opening: its times, rules, pauses, gate and end.';
COMMENT ON VIEW analytics.conflicts_v1 IS 'How often each seat was refused. Refusals are counted about once a minute, for the 1,000 most refused seats.';
COMMENT ON VIEW analytics.estimates_v1 IS 'Estimated and actual waits for each minute, of the visitors at a quarter, half and three quarters of the queue who were later admitted. The estimate uses the rate of first admissions over the last five minutes.';
COMMENT ON VIEW analytics.evenings_v1 IS 'One row per opening, for comparing them: arrivals, waits, sales and rules.';
COMMENT ON VIEW analytics.funnel_v1 IS 'How many visitors of each opening reached each stage. A visitor counts once in every stage that they reached, also after changing devices.';
COMMENT ON VIEW analytics.holds_v2 IS 'Every hold with its seats'' labels, its outcome, and later cancellations and refunds. Without the house''s holds, booked adds up to the seats sold.';
COMMENT ON VIEW analytics.openings_v1 IS 'Every opening with its current rules.';
COMMENT ON VIEW analytics.refusals_v1 IS 'Refused commands by reason, with a row for about each minute. A crash of the owner loses up to a minute of them.';
COMMENT ON VIEW analytics.sales_v1 IS 'Seats sold, by showing and category of its latest plan. A moved booking counts in its new category.';
COMMENT ON VIEW analytics.seats_v1 IS 'Every seat of each showing''s latest plan, with its label and price. Other views have only seat ids: join them on opening, showing and seat.';
COMMENT ON VIEW analytics.sell_through_v1 IS 'Each showing''s sales over time, with a row for each minute that had a change.';
COMMENT ON VIEW analytics.sell_through_v2 IS 'Each showing''s sales over time by category, with a row for each minute that had a booking or cancellation. It leaves out box office sales.';
COMMENT ON VIEW analytics.waiting_v1 IS 'Waits until the first admission, by minute of arrival. A wait starts at opening time or at the join, whichever was later.';
COMMENT ON VIEW analytics.wanted_v1 IS 'Demand for each seat: how often it was held and refused, and how soon it was taken.';

-- A row without a view applies to that column in every view, unless the view has a row of its own.
DO $$
DECLARE described record;
BEGIN
    FOR described IN
        SELECT DISTINCT ON (attrelid, attname) attrelid::regclass AS view, attname, comment
        FROM pg_attribute
        JOIN pg_class ON pg_class.oid = attrelid AND relkind = 'v' AND relnamespace = 'analytics'::regnamespace
        JOIN (VALUES
            (NULL, 'as_of', 'The partition and log position that the row reflects, as in the HTTP API.'),
            (NULL, 'as_of_at', 'The time of the latest event that the row reflects.'),
            (NULL, 'behind', 'How many records of the log are not applied yet.'),
            (NULL, 'rehearsal', 'Whether the opening is a rehearsal with simulated visitors.'),
            (NULL, 'opened_at', 'When admissions began; null: not yet.'),
            (NULL, 'rules', 'The opening''s current policy.'),
            (NULL, 'minute', 'The start of the minute.'),
            (NULL, 'zone', 'The floor or section; empty if the plan names none.'),
            (NULL, 'row', 'The label of the seat''s row or table.'),
            (NULL, 'number', 'The label of the seat within its row.'),
            (NULL, 'came', 'Visitors who joined.'),
            (NULL, 'called', 'Those of them who were admitted.'),
            (NULL, 'never_called', 'Those of them who were never admitted. They count in no wait.'),
            (NULL, 'p50_s', 'The median wait of the admitted visitors, in seconds.'),
            (NULL, 'p95_s', 'The 95th percentile of that wait.'),
            (NULL, 'p99_s', 'The 99th percentile of that wait.'),
            (NULL, 'since', 'The start of the period in which these refusals were counted.'),
            (NULL, 'until', 'The end of that period.'),
            (NULL, 'ended_at', 'When the hold was released, expired or booked, whichever came last; null while it is active.'),
            (NULL, 'duration_s', 'Seconds from held_at to ended_at.'),
            ('changes_v1', 'at', 'The time of the change.'),
            ('changes_v1', 'what', 'The event''s type, as in docs/reference/log-events.md.'),
            ('changes_v1', 'details', 'The new values.'),
            ('conflicts_v1', 'refusals', 'Requests that were refused because of this seat.'),
            ('estimates_v1', 'ahead', 'How many others were admitted between that minute and the visitor.'),
            ('estimates_v1', 'expected_s', 'The estimated remaining wait, in seconds.'),
            ('estimates_v1', 'waited_s', 'The actual remaining wait, in seconds.'),
            ('evenings_v1', 'buyers', 'Visitors who booked at least once, even if they cancelled later.'),
            ('evenings_v1', 'mostly_sold_after_s', 'Seconds from opening time until 95% of the seats were sold; null: not yet.'),
            ('funnel_v1', 'title', 'The opening''s current title.'),
            ('funnel_v1', 'opens_at', 'The opening time, as it is scheduled now.'),
            ('funnel_v1', 'joined', 'Visitors who joined the lobby or the queue.'),
            ('funnel_v1', 'admitted', 'Those who were admitted at least once.'),
            ('funnel_v1', 'entered', 'Those who entered the seat window.'),
            ('funnel_v1', 'held', 'Those who held seats at least once.'),
            ('funnel_v1', 'booked', 'Those who booked at least once, even if they cancelled later.'),
            ('holds_v1', 'ticket', 'The holder''s queue ticket, in hexadecimal.'),
            ('holds_v1', 'extensions', 'How often it was extended.'),
            ('holds_v2', 'ticket', 'The holder''s queue ticket, in hexadecimal; null for staff holds.'),
            ('holds_v2', 'seats', 'Its seats after the last swap. Moving the booking does not change them.'),
            ('holds_v2', 'booked', 'How many of its seats are still booked.'),
            ('holds_v2', 'cancelled', 'How many of its seats were booked and then cancelled.'),
            ('holds_v2', 'refund', 'Why a payment for it had to be refunded, if one had to.'),
            ('holds_v2', 'paying_at', 'When its payment started; null: no start was reported.'),
            ('openings_v1', 'title', 'The opening''s title when it was scheduled.'),
            ('refusals_v1', 'reason', 'The name of the problem type.'),
            ('sell_through_v1', 'title', 'The film or performance.'),
            ('sell_through_v1', 'cancelled', 'Seats cancelled in this minute.'),
            ('showings_v1', 'title', 'The film or performance.'),
            ('showings_v2', 'title', 'The film or performance.'),
            ('wanted_v1', 'holds', 'How many holds included the seat, without staff holds.'),
            ('wanted_v1', 'refusals', 'How often the seat was refused, as in conflicts_v1.'),
            ('wanted_v1', 'taken_after_s', 'Seconds from opening time until the seat was first held.')
        ) reworded (view, attname, comment) USING (attname)
        WHERE relname = reworded.view OR (reworded.view IS NULL AND relname ~ '_v[0-9]+$')
        ORDER BY attrelid, attname, reworded.view NULLS LAST
    LOOP
        EXECUTE format('COMMENT ON COLUMN %s.%I IS %L', described.view, described.attname, described.comment);
    END LOOP;
END $$;
