--
-- PostgreSQL database dump
--

\restrict KjEw6VLJkK4ahPwYkMvdumcwEFHB6N2xHyv7ioyhA2JcYHbu6vvelYchMRz5CmM

-- Dumped from database version 15.18 (Debian 15.18-0+deb12u1)
-- Dumped by pg_dump version 15.18 (Debian 15.18-0+deb12u1)

SET statement_timeout = 0;
SET lock_timeout = 0;
SET idle_in_transaction_session_timeout = 0;
SET client_encoding = 'UTF8';
SET standard_conforming_strings = on;
SELECT pg_catalog.set_config('search_path', '', false);
SET check_function_bodies = false;
SET xmloption = content;
SET client_min_messages = warning;
SET row_security = off;

--
-- Name: analytics; Type: SCHEMA; Schema: -; Owner: -
--

CREATE SCHEMA analytics;


--
-- Name: SCHEMA analytics; Type: COMMENT; Schema: -; Owner: -
--

COMMENT ON SCHEMA analytics IS 'For analysts: read the views, by usher_analyst. Pure functions of the log, and as old as their as_of says.';


--
-- Name: usher_staff; Type: SCHEMA; Schema: -; Owner: -
--

CREATE SCHEMA usher_staff;


--
-- Name: usher_subjects; Type: SCHEMA; Schema: -; Owner: -
--

CREATE SCHEMA usher_subjects;


--
-- Name: usher_webhooks; Type: SCHEMA; Schema: -; Owner: -
--

CREATE SCHEMA usher_webhooks;


--
-- Name: moment(bigint); Type: FUNCTION; Schema: analytics; Owner: -
--

CREATE FUNCTION analytics.moment(millis bigint) RETURNS timestamp with time zone
    LANGUAGE sql IMMUTABLE STRICT PARALLEL SAFE
    AS $$ SELECT to_timestamp(millis / 1000.0) $$;


--
-- Name: FUNCTION moment(millis bigint); Type: COMMENT; Schema: analytics; Owner: -
--

COMMENT ON FUNCTION analytics.moment(millis bigint) IS 'Milliseconds since the epoch as a time.';


SET default_tablespace = '';

SET default_table_access_method = heap;

--
-- Name: changes; Type: TABLE; Schema: analytics; Owner: -
--

CREATE TABLE analytics.changes (
    opening text NOT NULL,
    partition integer NOT NULL,
    at_offset bigint NOT NULL,
    nth integer NOT NULL,
    at bigint NOT NULL,
    what text NOT NULL,
    body jsonb NOT NULL
);


--
-- Name: TABLE changes; Type: COMMENT; Schema: analytics; Owner: -
--

COMMENT ON TABLE analytics.changes IS 'What happened to openings themselves: their times, rules, showings and states.';


--
-- Name: marks; Type: TABLE; Schema: analytics; Owner: -
--

CREATE TABLE analytics.marks (
    partition integer NOT NULL,
    "position" bigint DEFAULT 0 NOT NULL,
    log_end bigint
);


--
-- Name: TABLE marks; Type: COMMENT; Schema: analytics; Owner: -
--

COMMENT ON TABLE analytics.marks IS 'How far these tables are, and the log.';


--
-- Name: openings_v1; Type: VIEW; Schema: analytics; Owner: -
--

CREATE VIEW analytics.openings_v1 AS
 SELECT scheduled.opening,
    (scheduled.body ->> 'title'::text) AS title,
    (((scheduled.body ->> 'title'::text) = 'A rehearsal'::text) OR (scheduled.opening ~~ 'rehearsal-%'::text)) AS rehearsal,
    analytics.moment(( SELECT min(opened.at) AS min
           FROM analytics.changes opened
          WHERE ((opened.opening = scheduled.opening) AND (opened.what = 'OpeningOpened'::text)))) AS opened_at,
    ( SELECT (rules.body -> 'policy'::text)
           FROM analytics.changes rules
          WHERE ((rules.opening = scheduled.opening) AND (rules.body ? 'policy'::text))
          ORDER BY rules.at_offset DESC
         LIMIT 1) AS rules,
    ((scheduled.partition || '.'::text) || marks."position") AS as_of,
        CASE
            WHEN (marks.log_end IS NOT NULL) THEN GREATEST((marks.log_end - marks."position"), (0)::bigint)
            ELSE NULL::bigint
        END AS behind
   FROM (analytics.changes scheduled
     JOIN analytics.marks USING (partition))
  WHERE (scheduled.what = 'OpeningScheduled'::text);


--
-- Name: VIEW openings_v1; Type: COMMENT; Schema: analytics; Owner: -
--

COMMENT ON VIEW analytics.openings_v1 IS 'Every opening with its rules as they were last; the other views have a row for each of these and more.';


--
-- Name: COLUMN openings_v1.opening; Type: COMMENT; Schema: analytics; Owner: -
--

COMMENT ON COLUMN analytics.openings_v1.opening IS 'The opening''s id.';


--
-- Name: COLUMN openings_v1.title; Type: COMMENT; Schema: analytics; Owner: -
--

COMMENT ON COLUMN analytics.openings_v1.title IS 'Its title when it was announced.';


--
-- Name: COLUMN openings_v1.rehearsal; Type: COMMENT; Schema: analytics; Owner: -
--

COMMENT ON COLUMN analytics.openings_v1.rehearsal IS 'Whether it was a rehearsal (usher rehearse), and no sale.';


--
-- Name: COLUMN openings_v1.opened_at; Type: COMMENT; Schema: analytics; Owner: -
--

COMMENT ON COLUMN analytics.openings_v1.opened_at IS 'When the first could be called; null: not yet.';


--
-- Name: COLUMN openings_v1.rules; Type: COMMENT; Schema: analytics; Owner: -
--

COMMENT ON COLUMN analytics.openings_v1.rules IS 'Its policy.';


--
-- Name: COLUMN openings_v1.as_of; Type: COMMENT; Schema: analytics; Owner: -
--

COMMENT ON COLUMN analytics.openings_v1.as_of IS 'The partition and the position of its log up to which all is counted, as in answers over HTTP.';


--
-- Name: COLUMN openings_v1.behind; Type: COMMENT; Schema: analytics; Owner: -
--

COMMENT ON COLUMN analytics.openings_v1.behind IS 'How many records the log has that are not counted yet.';


--
-- Name: changes_v1; Type: VIEW; Schema: analytics; Owner: -
--

CREATE VIEW analytics.changes_v1 AS
 SELECT changes.opening,
    openings.rehearsal,
    analytics.moment(changes.at) AS at,
    changes.what,
    (changes.body - 'showings'::text) AS details,
    openings.as_of,
    openings.behind
   FROM (analytics.changes
     JOIN analytics.openings_v1 openings USING (opening))
  WHERE (changes.what <> 'Showing'::text);


--
-- Name: VIEW changes_v1; Type: COMMENT; Schema: analytics; Owner: -
--

COMMENT ON VIEW analytics.changes_v1 IS 'Each change of an opening: its times, its rules, pauses, its end.';


--
-- Name: COLUMN changes_v1.opening; Type: COMMENT; Schema: analytics; Owner: -
--

COMMENT ON COLUMN analytics.changes_v1.opening IS 'The opening''s id.';


--
-- Name: COLUMN changes_v1.rehearsal; Type: COMMENT; Schema: analytics; Owner: -
--

COMMENT ON COLUMN analytics.changes_v1.rehearsal IS 'Whether it was a rehearsal, and no sale.';


--
-- Name: COLUMN changes_v1.at; Type: COMMENT; Schema: analytics; Owner: -
--

COMMENT ON COLUMN analytics.changes_v1.at IS 'When.';


--
-- Name: COLUMN changes_v1.what; Type: COMMENT; Schema: analytics; Owner: -
--

COMMENT ON COLUMN analytics.changes_v1.what IS 'The event''s type, as in docs/log.md.';


--
-- Name: COLUMN changes_v1.details; Type: COMMENT; Schema: analytics; Owner: -
--

COMMENT ON COLUMN analytics.changes_v1.details IS 'What is so from then on.';


--
-- Name: COLUMN changes_v1.as_of; Type: COMMENT; Schema: analytics; Owner: -
--

COMMENT ON COLUMN analytics.changes_v1.as_of IS 'As in openings_v1.';


--
-- Name: COLUMN changes_v1.behind; Type: COMMENT; Schema: analytics; Owner: -
--

COMMENT ON COLUMN analytics.changes_v1.behind IS 'As in openings_v1.';


--
-- Name: conflicts; Type: TABLE; Schema: analytics; Owner: -
--

CREATE TABLE analytics.conflicts (
    opening text NOT NULL,
    partition integer NOT NULL,
    at_offset bigint NOT NULL,
    since bigint NOT NULL,
    until bigint NOT NULL,
    showing text NOT NULL,
    seat text NOT NULL,
    count bigint NOT NULL
);


--
-- Name: conflicts_v1; Type: VIEW; Schema: analytics; Owner: -
--

CREATE VIEW analytics.conflicts_v1 AS
SELECT
    NULL::text AS opening,
    NULL::text AS showing,
    NULL::text AS seat,
    NULL::bigint AS refusals,
    NULL::timestamp with time zone AS since,
    NULL::timestamp with time zone AS until,
    NULL::text AS as_of,
    NULL::timestamp with time zone AS as_of_at;


--
-- Name: VIEW conflicts_v1; Type: COMMENT; Schema: analytics; Owner: -
--

COMMENT ON VIEW analytics.conflicts_v1 IS 'How often each seat was asked for in vain. The log counts refusals about once a minute, and of each count the 1,000 most refused seats.';


--
-- Name: COLUMN conflicts_v1.opening; Type: COMMENT; Schema: analytics; Owner: -
--

COMMENT ON COLUMN analytics.conflicts_v1.opening IS 'The opening''s id.';


--
-- Name: COLUMN conflicts_v1.showing; Type: COMMENT; Schema: analytics; Owner: -
--

COMMENT ON COLUMN analytics.conflicts_v1.showing IS 'The showing''s id.';


--
-- Name: COLUMN conflicts_v1.seat; Type: COMMENT; Schema: analytics; Owner: -
--

COMMENT ON COLUMN analytics.conflicts_v1.seat IS 'The seat''s id in its plan.';


--
-- Name: COLUMN conflicts_v1.refusals; Type: COMMENT; Schema: analytics; Owner: -
--

COMMENT ON COLUMN analytics.conflicts_v1.refusals IS 'Refused requests that named the seat as one that they could not have.';


--
-- Name: COLUMN conflicts_v1.since; Type: COMMENT; Schema: analytics; Owner: -
--

COMMENT ON COLUMN analytics.conflicts_v1.since IS 'From when the first of them were counted.';


--
-- Name: COLUMN conflicts_v1.until; Type: COMMENT; Schema: analytics; Owner: -
--

COMMENT ON COLUMN analytics.conflicts_v1.until IS 'Until when the last of them were counted.';


--
-- Name: COLUMN conflicts_v1.as_of; Type: COMMENT; Schema: analytics; Owner: -
--

COMMENT ON COLUMN analytics.conflicts_v1.as_of IS 'The partition and the position of its log up to which all is counted, as in answers over HTTP.';


--
-- Name: COLUMN conflicts_v1.as_of_at; Type: COMMENT; Schema: analytics; Owner: -
--

COMMENT ON COLUMN analytics.conflicts_v1.as_of_at IS 'When the newest event that is counted was decided.';


--
-- Name: visitors; Type: TABLE; Schema: analytics; Owner: -
--

CREATE TABLE analytics.visitors (
    opening text NOT NULL,
    partition integer NOT NULL,
    ticket bytea NOT NULL,
    joined_at bigint,
    admitted_at bigint,
    entered_at bigint,
    held_at bigint,
    booked_at bigint
)
WITH (fillfactor='70');


--
-- Name: TABLE visitors; Type: COMMENT; Schema: analytics; Owner: -
--

COMMENT ON TABLE analytics.visitors IS 'When each place in line first got so far. A place that was taken over with another ticket is one.';


--
-- Name: estimates_v1; Type: VIEW; Schema: analytics; Owner: -
--

CREATE VIEW analytics.estimates_v1 AS
 SELECT asked.opening,
    openings.rehearsal,
    analytics.moment(asked.minute) AS minute,
    (asked.nth - 1) AS ahead,
    ((((asked.nth * pace.ms))::double precision / (1000)::double precision) / (pace.called)::double precision) AS expected_s,
    (((asked.admitted_at - asked.minute))::double precision / (1000)::double precision) AS waited_s,
    openings.as_of,
    openings.behind
   FROM ((((( SELECT visitors.opening,
            minutes.minute,
            visitors.admitted_at,
            row_number() OVER (PARTITION BY visitors.opening, minutes.minute ORDER BY visitors.admitted_at) AS nth,
            count(*) OVER (PARTITION BY visitors.opening, minutes.minute) AS waiting
           FROM (( SELECT opened.opening,
                    generate_series((((min(opened.at) / 60000) * 60000) + 60000), max(visitors_1.admitted_at), (60000)::bigint) AS minute
                   FROM (analytics.changes opened
                     JOIN analytics.visitors visitors_1 USING (opening))
                  WHERE (opened.what = 'OpeningOpened'::text)
                  GROUP BY opened.opening) minutes
             JOIN analytics.visitors ON (((visitors.opening = minutes.opening) AND (visitors.joined_at < minutes.minute) AND (visitors.admitted_at >= minutes.minute))))) asked
     CROSS JOIN LATERAL ( SELECT GREATEST(((max(began_1.at) / 10000) * 10000), (asked.minute - 300000)) AS at
           FROM analytics.changes began_1
          WHERE ((began_1.opening = asked.opening) AND (began_1.at < asked.minute) AND (began_1.what = ANY (ARRAY['OpeningOpened'::text, 'OpeningResumed'::text])))) began)
     CROSS JOIN LATERAL ( SELECT (((min(visitors.admitted_at) / 10000) * 10000) + 10000) AS at
           FROM analytics.visitors
          WHERE ((visitors.opening = asked.opening) AND (visitors.admitted_at >= began.at) AND (visitors.admitted_at < asked.minute))) first)
     CROSS JOIN LATERAL ( SELECT (asked.minute - first.at) AS ms,
            count(*) AS called
           FROM analytics.visitors
          WHERE ((visitors.opening = asked.opening) AND (visitors.admitted_at >= first.at) AND (visitors.admitted_at < asked.minute))) pace)
     JOIN analytics.openings_v1 openings ON ((openings.opening = asked.opening)))
  WHERE ((pace.called > 0) AND (((asked.nth = ((asked.waiting + 3) / 4)) OR (asked.nth = (((asked.waiting * 2) + 3) / 4))) OR (asked.nth = (((asked.waiting * 3) + 3) / 4))));


--
-- Name: VIEW estimates_v1; Type: COMMENT; Schema: analytics; Owner: -
--

COMMENT ON VIEW analytics.estimates_v1 IS 'What people would have been told each minute, and how it was: of those who waited and were called later, who stood a quarter, half and three quarters back. The pace is that of first calls in whole ten seconds of the last five minutes.';


--
-- Name: COLUMN estimates_v1.opening; Type: COMMENT; Schema: analytics; Owner: -
--

COMMENT ON COLUMN analytics.estimates_v1.opening IS 'The opening''s id.';


--
-- Name: COLUMN estimates_v1.rehearsal; Type: COMMENT; Schema: analytics; Owner: -
--

COMMENT ON COLUMN analytics.estimates_v1.rehearsal IS 'Whether it was a rehearsal, and no sale.';


--
-- Name: COLUMN estimates_v1.minute; Type: COMMENT; Schema: analytics; Owner: -
--

COMMENT ON COLUMN analytics.estimates_v1.minute IS 'When.';


--
-- Name: COLUMN estimates_v1.ahead; Type: COMMENT; Schema: analytics; Owner: -
--

COMMENT ON COLUMN analytics.estimates_v1.ahead IS 'How many were called before them from then on.';


--
-- Name: COLUMN estimates_v1.expected_s; Type: COMMENT; Schema: analytics; Owner: -
--

COMMENT ON COLUMN analytics.estimates_v1.expected_s IS 'How long they would have to wait at that pace, in seconds.';


--
-- Name: COLUMN estimates_v1.waited_s; Type: COMMENT; Schema: analytics; Owner: -
--

COMMENT ON COLUMN analytics.estimates_v1.waited_s IS 'How long they waited from then on.';


--
-- Name: COLUMN estimates_v1.as_of; Type: COMMENT; Schema: analytics; Owner: -
--

COMMENT ON COLUMN analytics.estimates_v1.as_of IS 'As in openings_v1.';


--
-- Name: COLUMN estimates_v1.behind; Type: COMMENT; Schema: analytics; Owner: -
--

COMMENT ON COLUMN analytics.estimates_v1.behind IS 'As in openings_v1.';


--
-- Name: plan_seats; Type: TABLE; Schema: analytics; Owner: -
--

CREATE TABLE analytics.plan_seats (
    opening text NOT NULL,
    partition integer NOT NULL,
    plan text NOT NULL,
    seat text NOT NULL,
    category text NOT NULL,
    blocked boolean NOT NULL,
    amount bigint,
    currency text,
    zone text DEFAULT ''::text NOT NULL,
    "row" text DEFAULT ''::text NOT NULL,
    number text DEFAULT ''::text NOT NULL
);


--
-- Name: COLUMN plan_seats.amount; Type: COMMENT; Schema: analytics; Owner: -
--

COMMENT ON COLUMN analytics.plan_seats.amount IS 'Its own price or its category''s, in the currency''s smallest unit.';


--
-- Name: seat_events; Type: TABLE; Schema: analytics; Owner: -
--

CREATE TABLE analytics.seat_events (
    opening text NOT NULL,
    partition integer NOT NULL,
    at_offset bigint NOT NULL,
    nth integer NOT NULL,
    at bigint NOT NULL,
    what text NOT NULL,
    hold uuid,
    booking uuid,
    ticket bytea,
    showing text NOT NULL,
    seats jsonb NOT NULL,
    reason text,
    times bigint DEFAULT 1 NOT NULL
);


--
-- Name: TABLE seat_events; Type: COMMENT; Schema: analytics; Owner: -
--

COMMENT ON TABLE analytics.seat_events IS 'What happened to seats: held, swapped, extended, paying, released, expired, booked, booked_late, cancelled, refund, refused.';


--
-- Name: sales_v1; Type: VIEW; Schema: analytics; Owner: -
--

CREATE VIEW analytics.sales_v1 AS
 SELECT shown.opening,
    openings.rehearsal,
    shown.showing,
    seats.category,
    seats.currency,
    count(*) FILTER (WHERE (NOT COALESCE(off.off, seats.blocked))) AS seats,
    (COALESCE(sum(sold.sold), (0)::numeric))::bigint AS sold,
    (COALESCE(sum((seats.amount * sold.sold)), (0)::numeric))::bigint AS revenue,
    openings.as_of,
    openings.behind
   FROM ((((( SELECT changes.opening,
            (changes.body ->> 'showing'::text) AS showing,
            (changes.body ->> 'plan'::text) AS plan
           FROM analytics.changes
          WHERE (changes.what = 'Showing'::text)) shown
     JOIN analytics.openings_v1 openings USING (opening))
     JOIN analytics.plan_seats seats USING (opening, plan))
     LEFT JOIN ( SELECT seat_events.opening,
            seat_events.showing,
            seat.value AS seat,
            sum(
                CASE
                    WHEN (seat_events.what = ANY (ARRAY['cancelled'::text, 'moved_from'::text])) THEN '-1'::integer
                    ELSE 1
                END) AS sold
           FROM analytics.seat_events,
            LATERAL jsonb_array_elements_text(seat_events.seats) seat(value)
          WHERE ((seat_events.what = ANY (ARRAY['booked'::text, 'booked_late'::text, 'cancelled'::text, 'moved_from'::text, 'moved_to'::text])) AND (seat_events.ticket <> decode(repeat('00'::text, 32), 'hex'::text)))
          GROUP BY seat_events.opening, seat_events.showing, seat.value) sold ON (((sold.opening = shown.opening) AND (sold.showing = shown.showing) AND (sold.seat = seats.seat))))
     LEFT JOIN ( SELECT DISTINCT ON (seat_events.opening, seat_events.showing, seat.value) seat_events.opening,
            seat_events.showing,
            seat.value AS seat,
            (seat_events.what = 'blocked'::text) AS off
           FROM analytics.seat_events,
            LATERAL jsonb_array_elements_text(seat_events.seats) seat(value)
          WHERE (seat_events.what = ANY (ARRAY['blocked'::text, 'unblocked'::text]))
          ORDER BY seat_events.opening, seat_events.showing, seat.value, seat_events.at_offset DESC) off ON (((off.opening = shown.opening) AND (off.showing = shown.showing) AND (off.seat = seats.seat))))
  GROUP BY shown.opening, openings.rehearsal, shown.showing, seats.category, seats.currency, openings.as_of, openings.behind;


--
-- Name: VIEW sales_v1; Type: COMMENT; Schema: analytics; Owner: -
--

COMMENT ON VIEW analytics.sales_v1 IS 'What is sold of each showing, by category. What the shop took is in its own books: this is the list price of the seats that are booked.';


--
-- Name: COLUMN sales_v1.opening; Type: COMMENT; Schema: analytics; Owner: -
--

COMMENT ON COLUMN analytics.sales_v1.opening IS 'The opening''s id.';


--
-- Name: COLUMN sales_v1.rehearsal; Type: COMMENT; Schema: analytics; Owner: -
--

COMMENT ON COLUMN analytics.sales_v1.rehearsal IS 'Whether it was a rehearsal, and no sale.';


--
-- Name: COLUMN sales_v1.showing; Type: COMMENT; Schema: analytics; Owner: -
--

COMMENT ON COLUMN analytics.sales_v1.showing IS 'The showing''s id.';


--
-- Name: COLUMN sales_v1.category; Type: COMMENT; Schema: analytics; Owner: -
--

COMMENT ON COLUMN analytics.sales_v1.category IS 'The seats'' price category.';


--
-- Name: COLUMN sales_v1.currency; Type: COMMENT; Schema: analytics; Owner: -
--

COMMENT ON COLUMN analytics.sales_v1.currency IS 'ISO 4217; null: no price is known.';


--
-- Name: COLUMN sales_v1.seats; Type: COMMENT; Schema: analytics; Owner: -
--

COMMENT ON COLUMN analytics.sales_v1.seats IS 'Seats that are not blocked.';


--
-- Name: COLUMN sales_v1.sold; Type: COMMENT; Schema: analytics; Owner: -
--

COMMENT ON COLUMN analytics.sales_v1.sold IS 'Seats that are booked, less cancelled ones, without the house''s.';


--
-- Name: COLUMN sales_v1.revenue; Type: COMMENT; Schema: analytics; Owner: -
--

COMMENT ON COLUMN analytics.sales_v1.revenue IS 'Their list price, in the currency''s smallest unit.';


--
-- Name: COLUMN sales_v1.as_of; Type: COMMENT; Schema: analytics; Owner: -
--

COMMENT ON COLUMN analytics.sales_v1.as_of IS 'As in openings_v1.';


--
-- Name: COLUMN sales_v1.behind; Type: COMMENT; Schema: analytics; Owner: -
--

COMMENT ON COLUMN analytics.sales_v1.behind IS 'As in openings_v1.';


--
-- Name: evenings_v1; Type: VIEW; Schema: analytics; Owner: -
--

CREATE VIEW analytics.evenings_v1 AS
 SELECT openings.opening,
    openings.rehearsal,
    openings.opened_at,
    line.came,
    line.called,
    (line.came - line.called) AS never_called,
    line.p50_s,
    line.p95_s,
    line.buyers,
    hall.seats,
    hall.sold,
    (((mostly.at - opened.at))::numeric / 1000.0) AS mostly_sold_after_s,
    ((pauses.ms)::numeric / 1000.0) AS paused_s,
    pauses.rules_changed,
    openings.rules,
    openings.as_of,
    openings.behind
   FROM (((((analytics.openings_v1 openings
     CROSS JOIN LATERAL ( SELECT min(opened_1.at) AS at
           FROM analytics.changes opened_1
          WHERE ((opened_1.opening = openings.opening) AND (opened_1.what = 'OpeningOpened'::text))) opened)
     CROSS JOIN LATERAL ( SELECT count(*) AS came,
            count(waited.admitted_at) AS called,
            count(waited.booked_at) AS buyers,
            percentile_cont((0.5)::double precision) WITHIN GROUP (ORDER BY waited.waited_s) AS p50_s,
            percentile_cont((0.95)::double precision) WITHIN GROUP (ORDER BY waited.waited_s) AS p95_s
           FROM ( SELECT visitors.admitted_at,
                    visitors.booked_at,
                    ((((visitors.admitted_at - GREATEST(visitors.joined_at, opened.at)))::numeric / 1000.0))::double precision AS waited_s
                   FROM analytics.visitors
                  WHERE (visitors.opening = openings.opening)) waited) line)
     CROSS JOIN LATERAL ( SELECT (COALESCE(sum(sales.seats), (0)::numeric))::bigint AS seats,
            (COALESCE(sum(sales.sold), (0)::numeric))::bigint AS sold
           FROM analytics.sales_v1 sales
          WHERE (sales.opening = openings.opening)) hall)
     CROSS JOIN LATERAL ( SELECT min(so_far.at) AS at
           FROM ( SELECT events.at,
                    sum((
                        CASE events.what
                            WHEN 'cancelled'::text THEN '-1'::integer
                            ELSE 1
                        END * jsonb_array_length(events.seats))) OVER (ORDER BY events.at_offset, events.nth) AS sold
                   FROM analytics.seat_events events
                  WHERE ((events.opening = openings.opening) AND (events.what = ANY (ARRAY['booked'::text, 'booked_late'::text, 'cancelled'::text])) AND (events.ticket <> decode(repeat('00'::text, 32), 'hex'::text)))) so_far
          WHERE ((so_far.sold * 20) >= (hall.seats * 19))) mostly)
     CROSS JOIN LATERAL ( SELECT (COALESCE(sum((states.until - states.at)) FILTER (WHERE (states.what = 'OpeningPaused'::text)), (0)::numeric))::bigint AS ms,
            count(*) FILTER (WHERE (states.what = 'PolicyChanged'::text)) AS rules_changed
           FROM ( SELECT changed.what,
                    changed.at,
                    lead(changed.at) OVER (PARTITION BY (changed.what = 'PolicyChanged'::text) ORDER BY changed.at_offset) AS until
                   FROM analytics.changes changed
                  WHERE ((changed.opening = openings.opening) AND (changed.what = ANY (ARRAY['OpeningPaused'::text, 'OpeningResumed'::text, 'OpeningDrained'::text, 'OpeningClosed'::text, 'PolicyChanged'::text])))) states) pauses);


--
-- Name: VIEW evenings_v1; Type: COMMENT; Schema: analytics; Owner: -
--

COMMENT ON VIEW analytics.evenings_v1 IS 'Openings beside each other, each with its rules: how many came, how long they waited, what was sold how soon.';


--
-- Name: COLUMN evenings_v1.opening; Type: COMMENT; Schema: analytics; Owner: -
--

COMMENT ON COLUMN analytics.evenings_v1.opening IS 'The opening''s id.';


--
-- Name: COLUMN evenings_v1.rehearsal; Type: COMMENT; Schema: analytics; Owner: -
--

COMMENT ON COLUMN analytics.evenings_v1.rehearsal IS 'Whether it was a rehearsal, and no sale.';


--
-- Name: COLUMN evenings_v1.opened_at; Type: COMMENT; Schema: analytics; Owner: -
--

COMMENT ON COLUMN analytics.evenings_v1.opened_at IS 'When the first could be called; null: not yet.';


--
-- Name: COLUMN evenings_v1.came; Type: COMMENT; Schema: analytics; Owner: -
--

COMMENT ON COLUMN analytics.evenings_v1.came IS 'Places in line.';


--
-- Name: COLUMN evenings_v1.called; Type: COMMENT; Schema: analytics; Owner: -
--

COMMENT ON COLUMN analytics.evenings_v1.called IS 'Of these: who was called.';


--
-- Name: COLUMN evenings_v1.never_called; Type: COMMENT; Schema: analytics; Owner: -
--

COMMENT ON COLUMN analytics.evenings_v1.never_called IS 'Of these: who was not.';


--
-- Name: COLUMN evenings_v1.p50_s; Type: COMMENT; Schema: analytics; Owner: -
--

COMMENT ON COLUMN analytics.evenings_v1.p50_s IS 'Half of the called waited no longer, in seconds: from the opening on, or from coming if that was later.';


--
-- Name: COLUMN evenings_v1.p95_s; Type: COMMENT; Schema: analytics; Owner: -
--

COMMENT ON COLUMN analytics.evenings_v1.p95_s IS 'Nineteen of twenty waited no longer.';


--
-- Name: COLUMN evenings_v1.buyers; Type: COMMENT; Schema: analytics; Owner: -
--

COMMENT ON COLUMN analytics.evenings_v1.buyers IS 'Who booked at least once, cancelled later or not.';


--
-- Name: COLUMN evenings_v1.seats; Type: COMMENT; Schema: analytics; Owner: -
--

COMMENT ON COLUMN analytics.evenings_v1.seats IS 'Seats that are not blocked, of all showings.';


--
-- Name: COLUMN evenings_v1.sold; Type: COMMENT; Schema: analytics; Owner: -
--

COMMENT ON COLUMN analytics.evenings_v1.sold IS 'Seats that are booked, less cancelled ones, without the house''s.';


--
-- Name: COLUMN evenings_v1.mostly_sold_after_s; Type: COMMENT; Schema: analytics; Owner: -
--

COMMENT ON COLUMN analytics.evenings_v1.mostly_sold_after_s IS 'How long after the opening nineteen of twenty seats were sold, in seconds; null: not yet.';


--
-- Name: COLUMN evenings_v1.paused_s; Type: COMMENT; Schema: analytics; Owner: -
--

COMMENT ON COLUMN analytics.evenings_v1.paused_s IS 'How long staff had paused it, in seconds.';


--
-- Name: COLUMN evenings_v1.rules_changed; Type: COMMENT; Schema: analytics; Owner: -
--

COMMENT ON COLUMN analytics.evenings_v1.rules_changed IS 'How often its rules were changed.';


--
-- Name: COLUMN evenings_v1.rules; Type: COMMENT; Schema: analytics; Owner: -
--

COMMENT ON COLUMN analytics.evenings_v1.rules IS 'Its policy as it was last.';


--
-- Name: COLUMN evenings_v1.as_of; Type: COMMENT; Schema: analytics; Owner: -
--

COMMENT ON COLUMN analytics.evenings_v1.as_of IS 'As in openings_v1.';


--
-- Name: COLUMN evenings_v1.behind; Type: COMMENT; Schema: analytics; Owner: -
--

COMMENT ON COLUMN analytics.evenings_v1.behind IS 'As in openings_v1.';


--
-- Name: openings; Type: TABLE; Schema: analytics; Owner: -
--

CREATE TABLE analytics.openings (
    opening text NOT NULL,
    partition integer NOT NULL,
    title text NOT NULL,
    opens_at bigint NOT NULL
);


--
-- Name: watermarks; Type: TABLE; Schema: analytics; Owner: -
--

CREATE TABLE analytics.watermarks (
    partition integer NOT NULL,
    "position" bigint NOT NULL,
    newest_at bigint NOT NULL
);


--
-- Name: TABLE watermarks; Type: COMMENT; Schema: analytics; Owner: -
--

COMMENT ON TABLE analytics.watermarks IS 'How far the log is counted, written in the same transaction as what it says.';


--
-- Name: COLUMN watermarks.newest_at; Type: COMMENT; Schema: analytics; Owner: -
--

COMMENT ON COLUMN analytics.watermarks.newest_at IS 'Milliseconds since the epoch, as all times of these tables.';


--
-- Name: funnel_v1; Type: VIEW; Schema: analytics; Owner: -
--

CREATE VIEW analytics.funnel_v1 AS
 SELECT openings.opening,
    openings.title,
    analytics.moment(openings.opens_at) AS opens_at,
    counts.joined,
    counts.admitted,
    counts.entered,
    counts.held,
    counts.booked,
    ((marks.partition || '.'::text) || marks."position") AS as_of,
    analytics.moment(marks.newest_at) AS as_of_at
   FROM ((analytics.openings
     JOIN analytics.watermarks marks USING (partition))
     CROSS JOIN LATERAL ( SELECT count(visitors.joined_at) AS joined,
            count(visitors.admitted_at) AS admitted,
            count(visitors.entered_at) AS entered,
            count(visitors.held_at) AS held,
            count(visitors.booked_at) AS booked
           FROM analytics.visitors
          WHERE (visitors.opening = openings.opening)) counts);


--
-- Name: VIEW funnel_v1; Type: COMMENT; Schema: analytics; Owner: -
--

COMMENT ON VIEW analytics.funnel_v1 IS 'How many places in line got how far, for each opening. Each place counts once in each column that it ever reached; a place taken over with another ticket stays one place.';


--
-- Name: COLUMN funnel_v1.opening; Type: COMMENT; Schema: analytics; Owner: -
--

COMMENT ON COLUMN analytics.funnel_v1.opening IS 'The opening''s id.';


--
-- Name: COLUMN funnel_v1.title; Type: COMMENT; Schema: analytics; Owner: -
--

COMMENT ON COLUMN analytics.funnel_v1.title IS 'Its title, as visitors read it now.';


--
-- Name: COLUMN funnel_v1.opens_at; Type: COMMENT; Schema: analytics; Owner: -
--

COMMENT ON COLUMN analytics.funnel_v1.opens_at IS 'When its lobby closes and its line starts to move, as it is scheduled now.';


--
-- Name: COLUMN funnel_v1.joined; Type: COMMENT; Schema: analytics; Owner: -
--

COMMENT ON COLUMN analytics.funnel_v1.joined IS 'Places that were taken in the lobby or in line.';


--
-- Name: COLUMN funnel_v1.admitted; Type: COMMENT; Schema: analytics; Owner: -
--

COMMENT ON COLUMN analytics.funnel_v1.admitted IS 'Of these: whose turn came at least once.';


--
-- Name: COLUMN funnel_v1.entered; Type: COMMENT; Schema: analytics; Owner: -
--

COMMENT ON COLUMN analytics.funnel_v1.entered IS 'Of these: who entered the seat window.';


--
-- Name: COLUMN funnel_v1.held; Type: COMMENT; Schema: analytics; Owner: -
--

COMMENT ON COLUMN analytics.funnel_v1.held IS 'Of these: who held seats at least once.';


--
-- Name: COLUMN funnel_v1.booked; Type: COMMENT; Schema: analytics; Owner: -
--

COMMENT ON COLUMN analytics.funnel_v1.booked IS 'Of these: who booked at least once, cancelled later or not.';


--
-- Name: COLUMN funnel_v1.as_of; Type: COMMENT; Schema: analytics; Owner: -
--

COMMENT ON COLUMN analytics.funnel_v1.as_of IS 'The partition and the position of its log up to which all is counted, as in answers over HTTP.';


--
-- Name: COLUMN funnel_v1.as_of_at; Type: COMMENT; Schema: analytics; Owner: -
--

COMMENT ON COLUMN analytics.funnel_v1.as_of_at IS 'When the newest event that is counted was decided.';


--
-- Name: holds; Type: TABLE; Schema: analytics; Owner: -
--

CREATE TABLE analytics.holds (
    opening text NOT NULL,
    partition integer NOT NULL,
    hold uuid NOT NULL,
    ticket bytea NOT NULL,
    showing text NOT NULL,
    seats integer NOT NULL,
    swaps integer DEFAULT 0 NOT NULL,
    extensions integer DEFAULT 0 NOT NULL,
    outcome smallint DEFAULT 0 NOT NULL,
    held_at bigint NOT NULL,
    ended_at bigint
)
WITH (fillfactor='70');


--
-- Name: COLUMN holds.outcome; Type: COMMENT; Schema: analytics; Owner: -
--

COMMENT ON COLUMN analytics.holds.outcome IS '0 live, 1 released, 2 expired, 3 booked, 4 booked after it had expired';


--
-- Name: holds_v1; Type: VIEW; Schema: analytics; Owner: -
--

CREATE VIEW analytics.holds_v1 AS
 SELECT holds.opening,
    holds.showing,
    holds.hold,
    encode(holds.ticket, 'hex'::text) AS ticket,
    holds.seats,
    holds.swaps,
    holds.extensions,
    (ARRAY['live'::text, 'released'::text, 'expired'::text, 'booked'::text, 'booked_late'::text])[(holds.outcome + 1)] AS outcome,
    analytics.moment(holds.held_at) AS held_at,
    analytics.moment(holds.ended_at) AS ended_at,
    (((holds.ended_at - holds.held_at))::numeric / 1000.0) AS duration_s,
    ((marks.partition || '.'::text) || marks."position") AS as_of,
    analytics.moment(marks.newest_at) AS as_of_at
   FROM (analytics.holds
     JOIN analytics.watermarks marks USING (partition));


--
-- Name: VIEW holds_v1; Type: COMMENT; Schema: analytics; Owner: -
--

COMMENT ON VIEW analytics.holds_v1 IS 'Every hold, how it ended and how long it lasted.';


--
-- Name: COLUMN holds_v1.opening; Type: COMMENT; Schema: analytics; Owner: -
--

COMMENT ON COLUMN analytics.holds_v1.opening IS 'The opening''s id.';


--
-- Name: COLUMN holds_v1.showing; Type: COMMENT; Schema: analytics; Owner: -
--

COMMENT ON COLUMN analytics.holds_v1.showing IS 'The showing''s id.';


--
-- Name: COLUMN holds_v1.hold; Type: COMMENT; Schema: analytics; Owner: -
--

COMMENT ON COLUMN analytics.holds_v1.hold IS 'The hold''s id.';


--
-- Name: COLUMN holds_v1.ticket; Type: COMMENT; Schema: analytics; Owner: -
--

COMMENT ON COLUMN analytics.holds_v1.ticket IS 'The pseudonym of whose hold it is, in hexadecimal.';


--
-- Name: COLUMN holds_v1.seats; Type: COMMENT; Schema: analytics; Owner: -
--

COMMENT ON COLUMN analytics.holds_v1.seats IS 'How many seats it holds, after its last swap.';


--
-- Name: COLUMN holds_v1.swaps; Type: COMMENT; Schema: analytics; Owner: -
--

COMMENT ON COLUMN analytics.holds_v1.swaps IS 'How often its seats were exchanged for others.';


--
-- Name: COLUMN holds_v1.extensions; Type: COMMENT; Schema: analytics; Owner: -
--

COMMENT ON COLUMN analytics.holds_v1.extensions IS 'How often it was made to last longer.';


--
-- Name: COLUMN holds_v1.outcome; Type: COMMENT; Schema: analytics; Owner: -
--

COMMENT ON COLUMN analytics.holds_v1.outcome IS 'live; released (by its visitor, or with the end of the visit); expired; booked; booked_late (paid after it had expired, while its seats were still free).';


--
-- Name: COLUMN holds_v1.held_at; Type: COMMENT; Schema: analytics; Owner: -
--

COMMENT ON COLUMN analytics.holds_v1.held_at IS 'When it began.';


--
-- Name: COLUMN holds_v1.ended_at; Type: COMMENT; Schema: analytics; Owner: -
--

COMMENT ON COLUMN analytics.holds_v1.ended_at IS 'When it was released, expired or booked, whichever came last; null while it lives.';


--
-- Name: COLUMN holds_v1.duration_s; Type: COMMENT; Schema: analytics; Owner: -
--

COMMENT ON COLUMN analytics.holds_v1.duration_s IS 'Seconds between the two; null while it lives.';


--
-- Name: COLUMN holds_v1.as_of; Type: COMMENT; Schema: analytics; Owner: -
--

COMMENT ON COLUMN analytics.holds_v1.as_of IS 'The partition and the position of its log up to which all is counted, as in answers over HTTP.';


--
-- Name: COLUMN holds_v1.as_of_at; Type: COMMENT; Schema: analytics; Owner: -
--

COMMENT ON COLUMN analytics.holds_v1.as_of_at IS 'When the newest event that is counted was decided.';


--
-- Name: holds_v2; Type: VIEW; Schema: analytics; Owner: -
--

CREATE VIEW analytics.holds_v2 AS
 SELECT holds.opening,
    openings.rehearsal,
    holds.showing,
    holds.hold,
    NULLIF(encode(holds.ticket, 'hex'::text), repeat('0'::text, 64)) AS ticket,
    holds.seats,
        CASE holds.outcome
            WHEN 'held'::text THEN 'live'::text
            ELSE holds.outcome
        END AS outcome,
        CASE
            WHEN (holds.outcome ~~ 'booked%'::text) THEN (jsonb_array_length(holds.seats) - holds.cancelled)
            ELSE (0)::bigint
        END AS booked,
    holds.cancelled,
    holds.refund,
    analytics.moment(holds.held_at) AS held_at,
    analytics.moment(holds.paying_at) AS paying_at,
    analytics.moment(holds.ended_at) AS ended_at,
    (((holds.ended_at - holds.held_at))::numeric / 1000.0) AS duration_s,
    openings.as_of,
    openings.behind
   FROM (( SELECT events.opening,
            events.hold,
            min(events.showing) FILTER (WHERE (events.what = 'held'::text)) AS showing,
            (array_agg(events.ticket ORDER BY events.at_offset))[1] AS ticket,
            (jsonb_agg(events.seats ORDER BY events.at_offset DESC) FILTER (WHERE (events.what = ANY (ARRAY['held'::text, 'swapped'::text]))) -> 0) AS seats,
            (array_agg(events.what ORDER BY events.at_offset DESC) FILTER (WHERE (events.what = ANY (ARRAY['held'::text, 'released'::text, 'expired'::text, 'booked'::text, 'booked_late'::text]))))[1] AS outcome,
            COALESCE(sum(jsonb_array_length(events.seats)) FILTER (WHERE (events.what = 'cancelled'::text)), (0)::bigint) AS cancelled,
            min(events.reason) FILTER (WHERE (events.what = 'refund'::text)) AS refund,
            min(events.at) FILTER (WHERE (events.what = 'held'::text)) AS held_at,
            min(events.at) FILTER (WHERE (events.what = 'paying'::text)) AS paying_at,
            max(events.at) FILTER (WHERE (events.what = ANY (ARRAY['released'::text, 'expired'::text, 'booked'::text, 'booked_late'::text]))) AS ended_at
           FROM ( SELECT events_1.opening,
                    COALESCE(events_1.hold, booked.hold) AS hold,
                    events_1.showing,
                    events_1.ticket,
                    events_1.at_offset,
                    events_1.at,
                    events_1.what,
                    events_1.seats,
                    events_1.reason
                   FROM (analytics.seat_events events_1
                     LEFT JOIN analytics.seat_events booked ON (((events_1.what = 'cancelled'::text) AND (booked.opening = events_1.opening) AND (booked.booking = events_1.booking) AND (booked.what = ANY (ARRAY['booked'::text, 'booked_late'::text])))))) events
          WHERE (events.hold IS NOT NULL)
          GROUP BY events.opening, events.hold) holds
     JOIN analytics.openings_v1 openings USING (opening));


--
-- Name: VIEW holds_v2; Type: COMMENT; Schema: analytics; Owner: -
--

COMMENT ON VIEW analytics.holds_v2 IS 'Every hold with its seats by name, how it ended, and what became of it since. Sold is what its column booked adds up to, without the house.';


--
-- Name: COLUMN holds_v2.opening; Type: COMMENT; Schema: analytics; Owner: -
--

COMMENT ON COLUMN analytics.holds_v2.opening IS 'The opening''s id.';


--
-- Name: COLUMN holds_v2.rehearsal; Type: COMMENT; Schema: analytics; Owner: -
--

COMMENT ON COLUMN analytics.holds_v2.rehearsal IS 'Whether it was a rehearsal, and no sale.';


--
-- Name: COLUMN holds_v2.showing; Type: COMMENT; Schema: analytics; Owner: -
--

COMMENT ON COLUMN analytics.holds_v2.showing IS 'The showing''s id.';


--
-- Name: COLUMN holds_v2.hold; Type: COMMENT; Schema: analytics; Owner: -
--

COMMENT ON COLUMN analytics.holds_v2.hold IS 'The hold''s id.';


--
-- Name: COLUMN holds_v2.ticket; Type: COMMENT; Schema: analytics; Owner: -
--

COMMENT ON COLUMN analytics.holds_v2.ticket IS 'The pseudonym of whose hold it is, in hexadecimal; null: the house''s.';


--
-- Name: COLUMN holds_v2.seats; Type: COMMENT; Schema: analytics; Owner: -
--

COMMENT ON COLUMN analytics.holds_v2.seats IS 'Its seats, as they were last.';


--
-- Name: COLUMN holds_v2.outcome; Type: COMMENT; Schema: analytics; Owner: -
--

COMMENT ON COLUMN analytics.holds_v2.outcome IS 'live, released, expired, booked or booked_late.';


--
-- Name: COLUMN holds_v2.booked; Type: COMMENT; Schema: analytics; Owner: -
--

COMMENT ON COLUMN analytics.holds_v2.booked IS 'How many of its seats are booked still.';


--
-- Name: COLUMN holds_v2.cancelled; Type: COMMENT; Schema: analytics; Owner: -
--

COMMENT ON COLUMN analytics.holds_v2.cancelled IS 'How many were booked, and were cancelled.';


--
-- Name: COLUMN holds_v2.refund; Type: COMMENT; Schema: analytics; Owner: -
--

COMMENT ON COLUMN analytics.holds_v2.refund IS 'Why a payment for it had to go back, if one had to.';


--
-- Name: COLUMN holds_v2.held_at; Type: COMMENT; Schema: analytics; Owner: -
--

COMMENT ON COLUMN analytics.holds_v2.held_at IS 'When it began.';


--
-- Name: COLUMN holds_v2.paying_at; Type: COMMENT; Schema: analytics; Owner: -
--

COMMENT ON COLUMN analytics.holds_v2.paying_at IS 'When somebody began to pay; null: nobody said so.';


--
-- Name: COLUMN holds_v2.ended_at; Type: COMMENT; Schema: analytics; Owner: -
--

COMMENT ON COLUMN analytics.holds_v2.ended_at IS 'When it was released, expired or booked, whichever came last; null while it lives.';


--
-- Name: COLUMN holds_v2.duration_s; Type: COMMENT; Schema: analytics; Owner: -
--

COMMENT ON COLUMN analytics.holds_v2.duration_s IS 'Seconds between the two.';


--
-- Name: COLUMN holds_v2.as_of; Type: COMMENT; Schema: analytics; Owner: -
--

COMMENT ON COLUMN analytics.holds_v2.as_of IS 'As in openings_v1.';


--
-- Name: COLUMN holds_v2.behind; Type: COMMENT; Schema: analytics; Owner: -
--

COMMENT ON COLUMN analytics.holds_v2.behind IS 'As in openings_v1.';


--
-- Name: plans; Type: TABLE; Schema: analytics; Owner: -
--

CREATE TABLE analytics.plans (
    opening text NOT NULL,
    partition integer NOT NULL,
    plan text NOT NULL,
    seats integer NOT NULL,
    blocked integer NOT NULL,
    seat_ids text[],
    on_sale text[]
);


--
-- Name: COLUMN plans.on_sale; Type: COMMENT; Schema: analytics; Owner: -
--

COMMENT ON COLUMN analytics.plans.on_sale IS 'Those of its seats that a new showing has not blocked.';


--
-- Name: refusals; Type: TABLE; Schema: analytics; Owner: -
--

CREATE TABLE analytics.refusals (
    opening text NOT NULL,
    partition integer NOT NULL,
    at_offset bigint NOT NULL,
    since bigint NOT NULL,
    until bigint NOT NULL,
    reason text NOT NULL,
    count bigint NOT NULL
);


--
-- Name: refusals_v1; Type: VIEW; Schema: analytics; Owner: -
--

CREATE VIEW analytics.refusals_v1 AS
 SELECT refusals.opening,
    refusals.reason,
    analytics.moment(refusals.since) AS since,
    analytics.moment(refusals.until) AS until,
    refusals.count AS refusals,
    ((marks.partition || '.'::text) || marks."position") AS as_of,
    analytics.moment(marks.newest_at) AS as_of_at
   FROM (analytics.refusals
     JOIN analytics.watermarks marks USING (partition));


--
-- Name: VIEW refusals_v1; Type: COMMENT; Schema: analytics; Owner: -
--

COMMENT ON VIEW analytics.refusals_v1 IS 'Refused commands by reason, about a minute in each row.';


--
-- Name: COLUMN refusals_v1.opening; Type: COMMENT; Schema: analytics; Owner: -
--

COMMENT ON COLUMN analytics.refusals_v1.opening IS 'The opening''s id.';


--
-- Name: COLUMN refusals_v1.reason; Type: COMMENT; Schema: analytics; Owner: -
--

COMMENT ON COLUMN analytics.refusals_v1.reason IS 'The problem''s type, without its urn.';


--
-- Name: COLUMN refusals_v1.since; Type: COMMENT; Schema: analytics; Owner: -
--

COMMENT ON COLUMN analytics.refusals_v1.since IS 'From when they were counted.';


--
-- Name: COLUMN refusals_v1.until; Type: COMMENT; Schema: analytics; Owner: -
--

COMMENT ON COLUMN analytics.refusals_v1.until IS 'Until when.';


--
-- Name: COLUMN refusals_v1.refusals; Type: COMMENT; Schema: analytics; Owner: -
--

COMMENT ON COLUMN analytics.refusals_v1.refusals IS 'How many there were.';


--
-- Name: COLUMN refusals_v1.as_of; Type: COMMENT; Schema: analytics; Owner: -
--

COMMENT ON COLUMN analytics.refusals_v1.as_of IS 'The partition and the position of its log up to which all is counted, as in answers over HTTP.';


--
-- Name: COLUMN refusals_v1.as_of_at; Type: COMMENT; Schema: analytics; Owner: -
--

COMMENT ON COLUMN analytics.refusals_v1.as_of_at IS 'When the newest event that is counted was decided.';


--
-- Name: sales; Type: TABLE; Schema: analytics; Owner: -
--

CREATE TABLE analytics.sales (
    opening text NOT NULL,
    partition integer NOT NULL,
    at_offset bigint NOT NULL,
    showing text NOT NULL,
    at bigint NOT NULL,
    booked integer NOT NULL,
    cancelled integer NOT NULL,
    blocked integer NOT NULL
);


--
-- Name: TABLE sales; Type: COMMENT; Schema: analytics; Owner: -
--

COMMENT ON TABLE analytics.sales IS 'What an event changed in how many seats of a showing are booked, or not for sale.';


--
-- Name: seats_v1; Type: VIEW; Schema: analytics; Owner: -
--

CREATE VIEW analytics.seats_v1 AS
 SELECT shown.opening,
    openings.rehearsal,
    (shown.body ->> 'showing'::text) AS showing,
    seats.seat,
    seats.zone,
    seats."row",
    seats.number,
    seats.category,
    seats.amount,
    seats.currency,
    openings.as_of,
    openings.behind
   FROM ((analytics.changes shown
     JOIN analytics.openings_v1 openings USING (opening))
     JOIN analytics.plan_seats seats ON (((seats.opening = shown.opening) AND (seats.plan = (shown.body ->> 'plan'::text)))))
  WHERE (shown.what = 'Showing'::text);


--
-- Name: VIEW seats_v1; Type: COMMENT; Schema: analytics; Owner: -
--

COMMENT ON VIEW analytics.seats_v1 IS 'Every seat of every showing: what people call it and what it costs. The other views name seats by their id: join them by opening, showing and seat.';


--
-- Name: COLUMN seats_v1.opening; Type: COMMENT; Schema: analytics; Owner: -
--

COMMENT ON COLUMN analytics.seats_v1.opening IS 'The opening''s id.';


--
-- Name: COLUMN seats_v1.rehearsal; Type: COMMENT; Schema: analytics; Owner: -
--

COMMENT ON COLUMN analytics.seats_v1.rehearsal IS 'Whether it was a rehearsal, and no sale.';


--
-- Name: COLUMN seats_v1.showing; Type: COMMENT; Schema: analytics; Owner: -
--

COMMENT ON COLUMN analytics.seats_v1.showing IS 'The showing''s id.';


--
-- Name: COLUMN seats_v1.seat; Type: COMMENT; Schema: analytics; Owner: -
--

COMMENT ON COLUMN analytics.seats_v1.seat IS 'The seat''s id in its plan.';


--
-- Name: COLUMN seats_v1.zone; Type: COMMENT; Schema: analytics; Owner: -
--

COMMENT ON COLUMN analytics.seats_v1.zone IS 'The floor or part of the hall; empty where the plan names none.';


--
-- Name: COLUMN seats_v1."row"; Type: COMMENT; Schema: analytics; Owner: -
--

COMMENT ON COLUMN analytics.seats_v1."row" IS 'Its row, or its table, as people read it.';


--
-- Name: COLUMN seats_v1.number; Type: COMMENT; Schema: analytics; Owner: -
--

COMMENT ON COLUMN analytics.seats_v1.number IS 'Its number in the row, likewise.';


--
-- Name: COLUMN seats_v1.category; Type: COMMENT; Schema: analytics; Owner: -
--

COMMENT ON COLUMN analytics.seats_v1.category IS 'Its price category.';


--
-- Name: COLUMN seats_v1.amount; Type: COMMENT; Schema: analytics; Owner: -
--

COMMENT ON COLUMN analytics.seats_v1.amount IS 'Its price, in the currency''s smallest unit; null: none is known.';


--
-- Name: COLUMN seats_v1.currency; Type: COMMENT; Schema: analytics; Owner: -
--

COMMENT ON COLUMN analytics.seats_v1.currency IS 'ISO 4217.';


--
-- Name: COLUMN seats_v1.as_of; Type: COMMENT; Schema: analytics; Owner: -
--

COMMENT ON COLUMN analytics.seats_v1.as_of IS 'As in openings_v1.';


--
-- Name: COLUMN seats_v1.behind; Type: COMMENT; Schema: analytics; Owner: -
--

COMMENT ON COLUMN analytics.seats_v1.behind IS 'As in openings_v1.';


--
-- Name: showings; Type: TABLE; Schema: analytics; Owner: -
--

CREATE TABLE analytics.showings (
    opening text NOT NULL,
    partition integer NOT NULL,
    showing text NOT NULL,
    title text NOT NULL,
    starts_at bigint NOT NULL,
    seats integer NOT NULL,
    plan text
);


--
-- Name: sell_through_v1; Type: VIEW; Schema: analytics; Owner: -
--

CREATE VIEW analytics.sell_through_v1 AS
 SELECT minutes.opening,
    minutes.showing,
    showings.title,
    analytics.moment(showings.starts_at) AS starts_at,
    analytics.moment(minutes.minute) AS minute,
    minutes.booked,
    minutes.cancelled,
    minutes.sold,
    (showings.seats - minutes.blocked) AS for_sale,
    round(((minutes.sold)::numeric / (NULLIF((showings.seats - minutes.blocked), 0))::numeric), 4) AS share,
    ((marks.partition || '.'::text) || marks."position") AS as_of,
    analytics.moment(marks.newest_at) AS as_of_at
   FROM ((( SELECT sales.opening,
            sales.partition,
            sales.showing,
            ((sales.at / 60000) * 60000) AS minute,
            sum(sales.booked) AS booked,
            sum(sales.cancelled) AS cancelled,
            (sum((sum(sales.booked) - sum(sales.cancelled))) OVER so_far)::bigint AS sold,
            (sum(sum(sales.blocked)) OVER so_far)::bigint AS blocked
           FROM analytics.sales
          GROUP BY sales.opening, sales.partition, sales.showing, (sales.at / 60000)
          WINDOW so_far AS (PARTITION BY sales.opening, sales.showing ORDER BY (sales.at / 60000))) minutes
     JOIN analytics.showings USING (opening, showing))
     JOIN analytics.watermarks marks ON ((marks.partition = minutes.partition)));


--
-- Name: VIEW sell_through_v1; Type: COMMENT; Schema: analytics; Owner: -
--

COMMENT ON VIEW analytics.sell_through_v1 IS 'How a showing sells: a row for each minute in which something changed.';


--
-- Name: COLUMN sell_through_v1.opening; Type: COMMENT; Schema: analytics; Owner: -
--

COMMENT ON COLUMN analytics.sell_through_v1.opening IS 'The opening''s id.';


--
-- Name: COLUMN sell_through_v1.showing; Type: COMMENT; Schema: analytics; Owner: -
--

COMMENT ON COLUMN analytics.sell_through_v1.showing IS 'The showing''s id.';


--
-- Name: COLUMN sell_through_v1.title; Type: COMMENT; Schema: analytics; Owner: -
--

COMMENT ON COLUMN analytics.sell_through_v1.title IS 'What is shown.';


--
-- Name: COLUMN sell_through_v1.starts_at; Type: COMMENT; Schema: analytics; Owner: -
--

COMMENT ON COLUMN analytics.sell_through_v1.starts_at IS 'When it starts.';


--
-- Name: COLUMN sell_through_v1.minute; Type: COMMENT; Schema: analytics; Owner: -
--

COMMENT ON COLUMN analytics.sell_through_v1.minute IS 'The minute''s beginning.';


--
-- Name: COLUMN sell_through_v1.booked; Type: COMMENT; Schema: analytics; Owner: -
--

COMMENT ON COLUMN analytics.sell_through_v1.booked IS 'Seats booked in this minute.';


--
-- Name: COLUMN sell_through_v1.cancelled; Type: COMMENT; Schema: analytics; Owner: -
--

COMMENT ON COLUMN analytics.sell_through_v1.cancelled IS 'Booked seats given back in this minute.';


--
-- Name: COLUMN sell_through_v1.sold; Type: COMMENT; Schema: analytics; Owner: -
--

COMMENT ON COLUMN analytics.sell_through_v1.sold IS 'Seats that were booked at the minute''s end.';


--
-- Name: COLUMN sell_through_v1.for_sale; Type: COMMENT; Schema: analytics; Owner: -
--

COMMENT ON COLUMN analytics.sell_through_v1.for_sale IS 'Seats of the hall at the minute''s end, without the blocked ones.';


--
-- Name: COLUMN sell_through_v1.share; Type: COMMENT; Schema: analytics; Owner: -
--

COMMENT ON COLUMN analytics.sell_through_v1.share IS 'sold / for_sale, to four digits; null when none is for sale.';


--
-- Name: COLUMN sell_through_v1.as_of; Type: COMMENT; Schema: analytics; Owner: -
--

COMMENT ON COLUMN analytics.sell_through_v1.as_of IS 'The partition and the position of its log up to which all is counted, as in answers over HTTP.';


--
-- Name: COLUMN sell_through_v1.as_of_at; Type: COMMENT; Schema: analytics; Owner: -
--

COMMENT ON COLUMN analytics.sell_through_v1.as_of_at IS 'When the newest event that is counted was decided.';


--
-- Name: sell_through_v2; Type: VIEW; Schema: analytics; Owner: -
--

CREATE VIEW analytics.sell_through_v2 AS
 SELECT sold.opening,
    openings.rehearsal,
    sold.showing,
    sold.category,
    analytics.moment(sold.minute) AS minute,
    sold.booked,
    sold.cancelled,
    (sum(sold.more) OVER (PARTITION BY sold.opening, sold.showing, sold.category ORDER BY sold.minute))::bigint AS sold,
    hall.seats,
    openings.as_of,
    openings.behind
   FROM ((( SELECT events.opening,
            events.showing,
            places.category,
            ((events.at / 60000) * 60000) AS minute,
            count(*) FILTER (WHERE (events.what = ANY (ARRAY['booked'::text, 'booked_late'::text]))) AS booked,
            count(*) FILTER (WHERE (events.what = 'cancelled'::text)) AS cancelled,
            sum(
                CASE
                    WHEN (events.what = ANY (ARRAY['cancelled'::text, 'moved_from'::text])) THEN '-1'::integer
                    ELSE 1
                END) AS more
           FROM (((analytics.seat_events events
             CROSS JOIN LATERAL jsonb_array_elements_text(events.seats) taken(seat))
             JOIN analytics.changes shown ON (((shown.opening = events.opening) AND (shown.what = 'Showing'::text) AND ((shown.body ->> 'showing'::text) = events.showing))))
             JOIN analytics.plan_seats places ON (((places.opening = events.opening) AND (places.plan = (shown.body ->> 'plan'::text)) AND (places.seat = taken.seat))))
          WHERE ((events.what = ANY (ARRAY['booked'::text, 'booked_late'::text, 'cancelled'::text, 'moved_from'::text, 'moved_to'::text])) AND (events.ticket <> decode(repeat('00'::text, 32), 'hex'::text)))
          GROUP BY events.opening, events.showing, places.category, (events.at / 60000)) sold
     JOIN ( SELECT sales_v1.opening,
            sales_v1.showing,
            sales_v1.category,
            (sum(sales_v1.seats))::bigint AS seats
           FROM analytics.sales_v1
          GROUP BY sales_v1.opening, sales_v1.showing, sales_v1.category) hall ON (((hall.opening = sold.opening) AND (hall.showing = sold.showing) AND (hall.category = sold.category))))
     JOIN analytics.openings_v1 openings ON ((openings.opening = sold.opening)))
  WHERE (((sold.booked + sold.cancelled) > 0) OR (sold.more <> 0));


--
-- Name: VIEW sell_through_v2; Type: COMMENT; Schema: analytics; Owner: -
--

COMMENT ON VIEW analytics.sell_through_v2 IS 'How fast each price category of a showing sold: a row for each minute in which something was booked or cancelled, without the house''s.';


--
-- Name: COLUMN sell_through_v2.opening; Type: COMMENT; Schema: analytics; Owner: -
--

COMMENT ON COLUMN analytics.sell_through_v2.opening IS 'The opening''s id.';


--
-- Name: COLUMN sell_through_v2.rehearsal; Type: COMMENT; Schema: analytics; Owner: -
--

COMMENT ON COLUMN analytics.sell_through_v2.rehearsal IS 'Whether it was a rehearsal, and no sale.';


--
-- Name: COLUMN sell_through_v2.showing; Type: COMMENT; Schema: analytics; Owner: -
--

COMMENT ON COLUMN analytics.sell_through_v2.showing IS 'The showing''s id.';


--
-- Name: COLUMN sell_through_v2.category; Type: COMMENT; Schema: analytics; Owner: -
--

COMMENT ON COLUMN analytics.sell_through_v2.category IS 'The seats'' price category.';


--
-- Name: COLUMN sell_through_v2.minute; Type: COMMENT; Schema: analytics; Owner: -
--

COMMENT ON COLUMN analytics.sell_through_v2.minute IS 'The minute''s beginning.';


--
-- Name: COLUMN sell_through_v2.booked; Type: COMMENT; Schema: analytics; Owner: -
--

COMMENT ON COLUMN analytics.sell_through_v2.booked IS 'Seats that were booked in it.';


--
-- Name: COLUMN sell_through_v2.cancelled; Type: COMMENT; Schema: analytics; Owner: -
--

COMMENT ON COLUMN analytics.sell_through_v2.cancelled IS 'Seats that were cancelled in it.';


--
-- Name: COLUMN sell_through_v2.sold; Type: COMMENT; Schema: analytics; Owner: -
--

COMMENT ON COLUMN analytics.sell_through_v2.sold IS 'Seats that were sold at its end.';


--
-- Name: COLUMN sell_through_v2.seats; Type: COMMENT; Schema: analytics; Owner: -
--

COMMENT ON COLUMN analytics.sell_through_v2.seats IS 'Seats that are for sale now.';


--
-- Name: COLUMN sell_through_v2.as_of; Type: COMMENT; Schema: analytics; Owner: -
--

COMMENT ON COLUMN analytics.sell_through_v2.as_of IS 'As in openings_v1.';


--
-- Name: COLUMN sell_through_v2.behind; Type: COMMENT; Schema: analytics; Owner: -
--

COMMENT ON COLUMN analytics.sell_through_v2.behind IS 'As in openings_v1.';


--
-- Name: waiting_v1; Type: VIEW; Schema: analytics; Owner: -
--

CREATE VIEW analytics.waiting_v1 AS
 SELECT arrived.opening,
    arrived.rehearsal,
    analytics.moment(arrived.minute) AS minute,
    count(*) AS came,
    count(arrived.waited_s) AS called,
    (count(*) - count(arrived.waited_s)) AS never_called,
    percentile_cont((0.5)::double precision) WITHIN GROUP (ORDER BY arrived.waited_s) AS p50_s,
    percentile_cont((0.95)::double precision) WITHIN GROUP (ORDER BY arrived.waited_s) AS p95_s,
    percentile_cont((0.99)::double precision) WITHIN GROUP (ORDER BY arrived.waited_s) AS p99_s,
    min(((marks.partition || '.'::text) || marks."position")) AS as_of,
        CASE
            WHEN (min(ends.log_end) IS NOT NULL) THEN GREATEST(min((ends.log_end - marks."position")), (0)::bigint)
            ELSE NULL::bigint
        END AS behind
   FROM ((( SELECT visitors.opening,
            visitors.partition,
            openings.rehearsal,
            ((visitors.joined_at / 60000) * 60000) AS minute,
            (EXTRACT(epoch FROM (analytics.moment(visitors.admitted_at) - GREATEST(analytics.moment(visitors.joined_at), openings.opened_at))))::double precision AS waited_s
           FROM (analytics.visitors
             JOIN analytics.openings_v1 openings USING (opening))) arrived
     JOIN analytics.watermarks marks USING (partition))
     LEFT JOIN analytics.marks ends ON ((ends.partition = arrived.partition)))
  GROUP BY arrived.opening, arrived.rehearsal, arrived.minute;


--
-- Name: VIEW waiting_v1; Type: COMMENT; Schema: analytics; Owner: -
--

COMMENT ON VIEW analytics.waiting_v1 IS 'How long people waited for their first call, by the minute in which they came: from the opening on, or from coming if that was later.';


--
-- Name: COLUMN waiting_v1.opening; Type: COMMENT; Schema: analytics; Owner: -
--

COMMENT ON COLUMN analytics.waiting_v1.opening IS 'The opening''s id.';


--
-- Name: COLUMN waiting_v1.rehearsal; Type: COMMENT; Schema: analytics; Owner: -
--

COMMENT ON COLUMN analytics.waiting_v1.rehearsal IS 'Whether it was a rehearsal, and no sale.';


--
-- Name: COLUMN waiting_v1.minute; Type: COMMENT; Schema: analytics; Owner: -
--

COMMENT ON COLUMN analytics.waiting_v1.minute IS 'The minute''s beginning.';


--
-- Name: COLUMN waiting_v1.came; Type: COMMENT; Schema: analytics; Owner: -
--

COMMENT ON COLUMN analytics.waiting_v1.came IS 'Who came in it.';


--
-- Name: COLUMN waiting_v1.called; Type: COMMENT; Schema: analytics; Owner: -
--

COMMENT ON COLUMN analytics.waiting_v1.called IS 'Of these: who was called.';


--
-- Name: COLUMN waiting_v1.never_called; Type: COMMENT; Schema: analytics; Owner: -
--

COMMENT ON COLUMN analytics.waiting_v1.never_called IS 'Of these: who was not, and is in no time beside it.';


--
-- Name: COLUMN waiting_v1.p50_s; Type: COMMENT; Schema: analytics; Owner: -
--

COMMENT ON COLUMN analytics.waiting_v1.p50_s IS 'Half of the called waited no longer, in seconds.';


--
-- Name: COLUMN waiting_v1.p95_s; Type: COMMENT; Schema: analytics; Owner: -
--

COMMENT ON COLUMN analytics.waiting_v1.p95_s IS 'Nineteen of twenty waited no longer.';


--
-- Name: COLUMN waiting_v1.p99_s; Type: COMMENT; Schema: analytics; Owner: -
--

COMMENT ON COLUMN analytics.waiting_v1.p99_s IS '99 of 100 waited no longer.';


--
-- Name: COLUMN waiting_v1.as_of; Type: COMMENT; Schema: analytics; Owner: -
--

COMMENT ON COLUMN analytics.waiting_v1.as_of IS 'The partition and the position of its log up to which all is counted, as in answers over HTTP.';


--
-- Name: COLUMN waiting_v1.behind; Type: COMMENT; Schema: analytics; Owner: -
--

COMMENT ON COLUMN analytics.waiting_v1.behind IS 'How many records the log has that are not counted yet.';


--
-- Name: wanted_v1; Type: VIEW; Schema: analytics; Owner: -
--

CREATE VIEW analytics.wanted_v1 AS
 SELECT wanted.opening,
    openings.rehearsal,
    wanted.showing,
    wanted.seat,
    wanted.holds,
    wanted.refusals,
    (EXTRACT(epoch FROM (analytics.moment(wanted.first_at) - openings.opened_at)))::double precision AS taken_after_s,
    openings.as_of,
    openings.behind
   FROM (( SELECT seat_events.opening,
            seat_events.showing,
            seat.value AS seat,
            count(DISTINCT seat_events.hold) FILTER (WHERE (seat_events.what = ANY (ARRAY['held'::text, 'swapped'::text]))) AS holds,
            (COALESCE(sum(seat_events.times) FILTER (WHERE (seat_events.what = 'refused'::text)), (0)::numeric))::bigint AS refusals,
            min(seat_events.at) FILTER (WHERE (seat_events.what = ANY (ARRAY['held'::text, 'swapped'::text]))) AS first_at
           FROM analytics.seat_events,
            LATERAL jsonb_array_elements_text(seat_events.seats) seat(value)
          WHERE ((seat_events.what = ANY (ARRAY['held'::text, 'swapped'::text, 'refused'::text])) AND (seat_events.ticket IS DISTINCT FROM decode(repeat('00'::text, 32), 'hex'::text)))
          GROUP BY seat_events.opening, seat_events.showing, seat.value) wanted
     JOIN analytics.openings_v1 openings USING (opening));


--
-- Name: VIEW wanted_v1; Type: COMMENT; Schema: analytics; Owner: -
--

COMMENT ON VIEW analytics.wanted_v1 IS 'How much each seat was wanted: who got the best ones at once was refused nothing, so refusals alone do not tell.';


--
-- Name: COLUMN wanted_v1.opening; Type: COMMENT; Schema: analytics; Owner: -
--

COMMENT ON COLUMN analytics.wanted_v1.opening IS 'The opening''s id.';


--
-- Name: COLUMN wanted_v1.rehearsal; Type: COMMENT; Schema: analytics; Owner: -
--

COMMENT ON COLUMN analytics.wanted_v1.rehearsal IS 'Whether it was a rehearsal, and no sale.';


--
-- Name: COLUMN wanted_v1.showing; Type: COMMENT; Schema: analytics; Owner: -
--

COMMENT ON COLUMN analytics.wanted_v1.showing IS 'The showing''s id.';


--
-- Name: COLUMN wanted_v1.seat; Type: COMMENT; Schema: analytics; Owner: -
--

COMMENT ON COLUMN analytics.wanted_v1.seat IS 'The seat''s id in its plan.';


--
-- Name: COLUMN wanted_v1.holds; Type: COMMENT; Schema: analytics; Owner: -
--

COMMENT ON COLUMN analytics.wanted_v1.holds IS 'How many holds had it, one after the other, without the house''s.';


--
-- Name: COLUMN wanted_v1.refusals; Type: COMMENT; Schema: analytics; Owner: -
--

COMMENT ON COLUMN analytics.wanted_v1.refusals IS 'How often it was asked for in vain. Of each minute the 1,000 most refused seats are counted.';


--
-- Name: COLUMN wanted_v1.taken_after_s; Type: COMMENT; Schema: analytics; Owner: -
--

COMMENT ON COLUMN analytics.wanted_v1.taken_after_s IS 'How long after the opening it was held first, in seconds.';


--
-- Name: COLUMN wanted_v1.as_of; Type: COMMENT; Schema: analytics; Owner: -
--

COMMENT ON COLUMN analytics.wanted_v1.as_of IS 'As in openings_v1.';


--
-- Name: COLUMN wanted_v1.behind; Type: COMMENT; Schema: analytics; Owner: -
--

COMMENT ON COLUMN analytics.wanted_v1.behind IS 'As in openings_v1.';


--
-- Name: _sqlx_migrations; Type: TABLE; Schema: public; Owner: -
--

CREATE TABLE public._sqlx_migrations (
    version bigint NOT NULL,
    description text NOT NULL,
    installed_on timestamp with time zone DEFAULT now() NOT NULL,
    success boolean NOT NULL,
    checksum bytea NOT NULL,
    execution_time bigint NOT NULL
);


--
-- Name: acts; Type: TABLE; Schema: public; Owner: -
--

CREATE TABLE public.acts (
    id bigint NOT NULL,
    projection text NOT NULL,
    partition integer NOT NULL,
    what text NOT NULL,
    at_offset bigint NOT NULL,
    by_whom text NOT NULL,
    reason text NOT NULL,
    acted_at bigint NOT NULL
);


--
-- Name: TABLE acts; Type: COMMENT; Schema: public; Owner: -
--

COMMENT ON TABLE public.acts IS 'What operators did about stopped projections.';


--
-- Name: acts_id_seq; Type: SEQUENCE; Schema: public; Owner: -
--

ALTER TABLE public.acts ALTER COLUMN id ADD GENERATED ALWAYS AS IDENTITY (
    SEQUENCE NAME public.acts_id_seq
    START WITH 1
    INCREMENT BY 1
    NO MINVALUE
    NO MAXVALUE
    CACHE 1
);


--
-- Name: bookings; Type: TABLE; Schema: public; Owner: -
--

CREATE TABLE public.bookings (
    opening text NOT NULL,
    booking uuid NOT NULL,
    ticket bytea NOT NULL,
    hold uuid NOT NULL,
    showing text NOT NULL,
    seats jsonb NOT NULL,
    cancelled boolean NOT NULL,
    payment_reference text NOT NULL,
    late boolean NOT NULL,
    reference text,
    booked_at bigint,
    check_ins jsonb DEFAULT '[]'::jsonb NOT NULL
);


--
-- Name: COLUMN bookings.seats; Type: COMMENT; Schema: public; Owner: -
--

COMMENT ON COLUMN public.bookings.seats IS 'The seats that are still booked.';


--
-- Name: COLUMN bookings.reference; Type: COMMENT; Schema: public; Owner: -
--

COMMENT ON COLUMN public.bookings.reference IS 'Unique in its opening; null for bookings older than references.';


--
-- Name: COLUMN bookings.check_ins; Type: COMMENT; Schema: public; Owner: -
--

COMMENT ON COLUMN public.bookings.check_ins IS 'When and at which door its guests came in, each time.';


--
-- Name: changed_seats; Type: TABLE; Schema: public; Owner: -
--

CREATE TABLE public.changed_seats (
    opening text NOT NULL,
    showing text NOT NULL,
    seat text NOT NULL,
    was smallint NOT NULL,
    state smallint NOT NULL,
    version bigint NOT NULL
)
WITH (fillfactor='60');


--
-- Name: TABLE changed_seats; Type: COMMENT; Schema: public; Owner: -
--

COMMENT ON TABLE public.changed_seats IS 'The seats that something happened to; all others are as their plan says.';


--
-- Name: COLUMN changed_seats.was; Type: COMMENT; Schema: public; Owner: -
--

COMMENT ON COLUMN public.changed_seats.was IS 'Its state before the last change, by which the showing''s counts changed.';


--
-- Name: COLUMN changed_seats.state; Type: COMMENT; Schema: public; Owner: -
--

COMMENT ON COLUMN public.changed_seats.state IS '0 free, 1 held, 2 booked, 3 blocked';


--
-- Name: COLUMN changed_seats.version; Type: COMMENT; Schema: public; Owner: -
--

COMMENT ON COLUMN public.changed_seats.version IS 'The showing''s version that changed the seat last.';


--
-- Name: holds; Type: TABLE; Schema: public; Owner: -
--

CREATE TABLE public.holds (
    opening text NOT NULL,
    hold uuid NOT NULL,
    ticket bytea NOT NULL,
    showing text NOT NULL,
    seats jsonb NOT NULL,
    state smallint NOT NULL,
    expires_at bigint NOT NULL,
    given bigint NOT NULL,
    former_plan text
)
WITH (fillfactor='70');


--
-- Name: COLUMN holds.state; Type: COMMENT; Schema: public; Owner: -
--

COMMENT ON COLUMN public.holds.state IS '0 live, 1 released, 2 expired, 3 booked';


--
-- Name: COLUMN holds.given; Type: COMMENT; Schema: public; Owner: -
--

COMMENT ON COLUMN public.holds.given IS 'The offset of the event that gave the deadline.';


--
-- Name: COLUMN holds.former_plan; Type: COMMENT; Schema: public; Owner: -
--

COMMENT ON COLUMN public.holds.former_plan IS 'The plan that its seats are of, where its showing began anew since.';


--
-- Name: log_ends; Type: TABLE; Schema: public; Owner: -
--

CREATE TABLE public.log_ends (
    projection text NOT NULL,
    partition integer NOT NULL,
    log_end bigint NOT NULL,
    seen_at bigint NOT NULL
)
WITH (fillfactor='50');


--
-- Name: TABLE log_ends; Type: COMMENT; Schema: public; Owner: -
--

COMMENT ON TABLE public.log_ends IS 'How far each projection could be; its place says how far it is.';


--
-- Name: COLUMN log_ends.log_end; Type: COMMENT; Schema: public; Owner: -
--

COMMENT ON COLUMN public.log_ends.log_end IS 'The log''s next offset.';


--
-- Name: COLUMN log_ends.seen_at; Type: COMMENT; Schema: public; Owner: -
--

COMMENT ON COLUMN public.log_ends.seen_at IS 'When its projector looked: at most a second ago, while it runs.';


--
-- Name: operated; Type: TABLE; Schema: public; Owner: -
--

CREATE TABLE public.operated (
    opening text NOT NULL,
    at_offset bigint NOT NULL,
    at bigint NOT NULL,
    by_whom text NOT NULL,
    what text NOT NULL,
    detail text NOT NULL
);


--
-- Name: TABLE operated; Type: COMMENT; Schema: public; Owner: -
--

COMMENT ON TABLE public.operated IS 'What operators did, by the log.';


--
-- Name: COLUMN operated.by_whom; Type: COMMENT; Schema: public; Owner: -
--

COMMENT ON COLUMN public.operated.by_whom IS 'The name of the operator''s key.';


--
-- Name: COLUMN operated.what; Type: COMMENT; Schema: public; Owner: -
--

COMMENT ON COLUMN public.operated.what IS 'The event''s type.';


--
-- Name: places; Type: TABLE; Schema: public; Owner: -
--

CREATE TABLE public.places (
    projection text NOT NULL,
    partition integer NOT NULL,
    "position" bigint NOT NULL,
    tenure bigint DEFAULT 0 NOT NULL,
    n bigint DEFAULT 0 NOT NULL,
    open boolean DEFAULT false NOT NULL,
    claim_offset bigint,
    claim_at bigint
);


--
-- Name: TABLE places; Type: COMMENT; Schema: public; Owner: -
--

COMMENT ON TABLE public.places IS 'How far each projection of each partition is; written in the same transaction as its views.';


--
-- Name: COLUMN places."position"; Type: COMMENT; Schema: public; Owner: -
--

COMMENT ON COLUMN public.places."position" IS 'The next offset to apply.';


--
-- Name: COLUMN places.tenure; Type: COMMENT; Schema: public; Owner: -
--

COMMENT ON COLUMN public.places.tenure IS 'The newest claim''s tenure; 64 bits without a sign, stored as they are.';


--
-- Name: plans; Type: TABLE; Schema: public; Owner: -
--

CREATE TABLE public.plans (
    opening text NOT NULL,
    plan text NOT NULL,
    body jsonb NOT NULL,
    seats text[] NOT NULL,
    first smallint[] NOT NULL
);


--
-- Name: COLUMN plans.seats; Type: COMMENT; Schema: public; Owner: -
--

COMMENT ON COLUMN public.plans.seats IS 'The seats'' ids, ascending by their bytes.';


--
-- Name: COLUMN plans.first; Type: COMMENT; Schema: public; Owner: -
--

COMMENT ON COLUMN public.plans.first IS 'What each of them is in a new showing, as in changed_seats.state.';


--
-- Name: refunds; Type: TABLE; Schema: public; Owner: -
--

CREATE TABLE public.refunds (
    opening text NOT NULL,
    booking uuid NOT NULL,
    seats_left integer NOT NULL,
    payment_reference text NOT NULL,
    hold uuid,
    cancelled jsonb,
    due_at bigint,
    paid_at bigint
);


--
-- Name: TABLE refunds; Type: COMMENT; Schema: public; Owner: -
--

COMMENT ON TABLE public.refunds IS 'Money that must go back, or has.';


--
-- Name: COLUMN refunds.hold; Type: COMMENT; Schema: public; Owner: -
--

COMMENT ON COLUMN public.refunds.hold IS 'The hold that was paid for in vain: its settlement says why. Null: a booking was cancelled.';


--
-- Name: COLUMN refunds.cancelled; Type: COMMENT; Schema: public; Owner: -
--

COMMENT ON COLUMN public.refunds.cancelled IS 'The seats that were cancelled.';


--
-- Name: seat_steps; Type: TABLE; Schema: public; Owner: -
--

CREATE TABLE public.seat_steps (
    opening text NOT NULL,
    showing text NOT NULL,
    at_offset bigint NOT NULL,
    nth integer NOT NULL,
    seats jsonb NOT NULL,
    step text NOT NULL
);


--
-- Name: TABLE seat_steps; Type: COMMENT; Schema: public; Owner: -
--

COMMENT ON TABLE public.seat_steps IS 'What happened to seats, and by whom, as JSON. No index by seat: it is written in the rush, and read by a click.';


--
-- Name: showings; Type: TABLE; Schema: public; Owner: -
--

CREATE TABLE public.showings (
    opening text NOT NULL,
    showing text NOT NULL,
    rank bigint NOT NULL,
    title text NOT NULL,
    starts_at bigint NOT NULL,
    plan text NOT NULL,
    version bigint DEFAULT 0 NOT NULL,
    free bigint DEFAULT 0 NOT NULL,
    held bigint DEFAULT 0 NOT NULL,
    booked bigint DEFAULT 0 NOT NULL,
    blocked bigint DEFAULT 0 NOT NULL,
    time_zone text,
    titles jsonb DEFAULT '{}'::jsonb NOT NULL,
    cancelled boolean DEFAULT false NOT NULL,
    released jsonb DEFAULT '[]'::jsonb NOT NULL
);


--
-- Name: COLUMN showings.starts_at; Type: COMMENT; Schema: public; Owner: -
--

COMMENT ON COLUMN public.showings.starts_at IS 'Milliseconds since the epoch, as all times here.';


--
-- Name: COLUMN showings.version; Type: COMMENT; Schema: public; Owner: -
--

COMMENT ON COLUMN public.showings.version IS 'Counts the events that changed a seat of the showing.';


--
-- Name: COLUMN showings.free; Type: COMMENT; Schema: public; Owner: -
--

COMMENT ON COLUMN public.showings.free IS 'How many of its seats are free now; likewise held, booked and blocked.';


--
-- Name: COLUMN showings.time_zone; Type: COMMENT; Schema: public; Owner: -
--

COMMENT ON COLUMN public.showings.time_zone IS 'The venue''s, by its IANA name; null: none is known.';


--
-- Name: COLUMN showings.titles; Type: COMMENT; Schema: public; Owner: -
--

COMMENT ON COLUMN public.showings.titles IS 'The title in other languages, by their tags.';


--
-- Name: COLUMN showings.released; Type: COMMENT; Schema: public; Owner: -
--

COMMENT ON COLUMN public.showings.released IS 'Seats of the kind house that are on sale all the same.';


--
-- Name: seats; Type: VIEW; Schema: public; Owner: -
--

CREATE VIEW public.seats AS
 SELECT showings.opening,
    showings.showing,
    hall.seat,
    COALESCE(changed_seats.state, hall.first) AS state,
    COALESCE(changed_seats.version, (0)::bigint) AS version
   FROM (((public.showings
     JOIN public.plans ON (((plans.opening = showings.opening) AND (plans.plan = showings.plan))))
     CROSS JOIN LATERAL UNNEST(plans.seats, plans.first) hall(seat, first))
     LEFT JOIN public.changed_seats ON (((changed_seats.opening = showings.opening) AND (changed_seats.showing = showings.showing) AND (changed_seats.seat = hall.seat))));


--
-- Name: VIEW seats; Type: COMMENT; Schema: public; Owner: -
--

COMMENT ON VIEW public.seats IS 'Every seat of every showing as it is now.';


--
-- Name: settlements; Type: TABLE; Schema: public; Owner: -
--

CREATE TABLE public.settlements (
    opening text NOT NULL,
    hold uuid NOT NULL,
    payment_reference text NOT NULL,
    booking uuid NOT NULL,
    refund text
);


--
-- Name: COLUMN settlements.refund; Type: COMMENT; Schema: public; Owner: -
--

COMMENT ON COLUMN public.settlements.refund IS 'Why the money must go back; null: it is booked.';


--
-- Name: showings_rank_seq; Type: SEQUENCE; Schema: public; Owner: -
--

ALTER TABLE public.showings ALTER COLUMN rank ADD GENERATED ALWAYS AS IDENTITY (
    SEQUENCE NAME public.showings_rank_seq
    START WITH 1
    INCREMENT BY 1
    NO MINVALUE
    NO MAXVALUE
    CACHE 1
);


--
-- Name: stops; Type: TABLE; Schema: public; Owner: -
--

CREATE TABLE public.stops (
    projection text NOT NULL,
    partition integer NOT NULL,
    at_offset bigint NOT NULL,
    reason text NOT NULL,
    stopped_at bigint NOT NULL
);


--
-- Name: TABLE stops; Type: COMMENT; Schema: public; Owner: -
--

COMMENT ON TABLE public.stops IS 'Projections that met a record they cannot apply, until an operator resumes or skips.';


--
-- Name: ticket_history; Type: TABLE; Schema: public; Owner: -
--

CREATE TABLE public.ticket_history (
    opening text NOT NULL,
    ticket bytea NOT NULL,
    at_offset bigint NOT NULL,
    at bigint NOT NULL,
    what text NOT NULL,
    details jsonb,
    for_all boolean DEFAULT false NOT NULL
);


--
-- Name: TABLE ticket_history; Type: COMMENT; Schema: public; Owner: -
--

COMMENT ON TABLE public.ticket_history IS 'What happened to each ticket, by the log; a projection with a place of its own.';


--
-- Name: COLUMN ticket_history.details; Type: COMMENT; Schema: public; Owner: -
--

COMMENT ON COLUMN public.ticket_history.details IS 'What the event says of this ticket.';


--
-- Name: COLUMN ticket_history.for_all; Type: COMMENT; Schema: public; Owner: -
--

COMMENT ON COLUMN public.ticket_history.for_all IS 'It happened to all who wait, and stands under the house''s ticket.';


--
-- Name: keys; Type: TABLE; Schema: usher_staff; Owner: -
--

CREATE TABLE usher_staff.keys (
    is_the_one boolean DEFAULT true NOT NULL,
    register jsonb NOT NULL,
    CONSTRAINT keys_is_the_one_check CHECK (is_the_one)
);


--
-- Name: TABLE keys; Type: COMMENT; Schema: usher_staff; Owner: -
--

COMMENT ON TABLE usher_staff.keys IS 'One document, as `serve` has it in keys.json: it is small, and read and changed as a whole. Keys stand in it by their hashes.';


--
-- Name: keys; Type: TABLE; Schema: usher_subjects; Owner: -
--

CREATE TABLE usher_subjects.keys (
    opening text NOT NULL,
    key bytea,
    made_at timestamp with time zone DEFAULT now() NOT NULL,
    destroyed_at timestamp with time zone,
    CONSTRAINT keys_check CHECK (((key IS NULL) = (destroyed_at IS NOT NULL))),
    CONSTRAINT keys_key_check CHECK ((octet_length(key) = 32))
);


--
-- Name: TABLE keys; Type: COMMENT; Schema: usher_subjects; Owner: -
--

COMMENT ON TABLE usher_subjects.keys IS 'A key that was destroyed leaves its row, so that no other takes its place.';


--
-- Name: lines; Type: TABLE; Schema: usher_webhooks; Owner: -
--

CREATE TABLE usher_webhooks.lines (
    receiver text NOT NULL,
    opening text NOT NULL,
    due_at timestamp with time zone DEFAULT now() NOT NULL,
    lease uuid,
    leased_until timestamp with time zone,
    written_to bigint DEFAULT '-1'::integer NOT NULL,
    CONSTRAINT lines_check CHECK (((lease IS NULL) = (leased_until IS NULL)))
);


--
-- Name: TABLE lines; Type: COMMENT; Schema: usher_webhooks; Owner: -
--

COMMENT ON TABLE usher_webhooks.lines IS 'One courier at a time has a line, so that a receiver is told of an opening in order.';


--
-- Name: COLUMN lines.written_to; Type: COMMENT; Schema: usher_webhooks; Owner: -
--

COMMENT ON COLUMN usher_webhooks.lines.written_to IS 'The last event whose messages were written: those up to it are not written again.';


--
-- Name: messages; Type: TABLE; Schema: usher_webhooks; Owner: -
--

CREATE TABLE usher_webhooks.messages (
    receiver text NOT NULL,
    opening text NOT NULL,
    at_offset bigint NOT NULL,
    part integer NOT NULL,
    id text NOT NULL,
    kind text NOT NULL,
    body text NOT NULL,
    since bigint NOT NULL,
    attempts integer DEFAULT 0 NOT NULL,
    refusals integer DEFAULT 0 NOT NULL,
    fault text,
    died_at timestamp with time zone
);


--
-- Name: TABLE messages; Type: COMMENT; Schema: usher_webhooks; Owner: -
--

COMMENT ON TABLE usher_webhooks.messages IS 'A message goes when it is delivered; one with died_at is a dead letter, sent again when an operator redrives it.';


--
-- Name: receivers; Type: TABLE; Schema: usher_webhooks; Owner: -
--

CREATE TABLE usher_webhooks.receivers (
    name text NOT NULL,
    since bigint NOT NULL
);


--
-- Name: TABLE receivers; Type: COMMENT; Schema: usher_webhooks; Owner: -
--

COMMENT ON TABLE usher_webhooks.receivers IS 'Since when each receiver is told, in milliseconds since the epoch: of nothing that happened before.';


--
-- Data for Name: changes; Type: TABLE DATA; Schema: analytics; Owner: -
--

INSERT INTO analytics.changes VALUES ('staff', 3, 1, 0, 1798200244727, 'OpeningScheduled', '{"title": "Staff at work", "policy": {"misses": 1, "payment": "merchant", "capacity": 200, "max_seats": 4, "hold_for_s": 300, "stay_for_s": 600, "max_tickets": 2000000, "away_after_s": 600, "enter_within_s": 120, "max_extensions": 1, "booking_names_seats": true, "late_payment_grace_s": 600, "admissions_per_minute": null}, "opens_at": 1798200244725, "closes_at": 4102603200000, "drains_at": null}');
INSERT INTO analytics.changes VALUES ('staff', 3, 4, 0, 1798200244729, 'OpeningOpened', '{}');
INSERT INTO analytics.changes VALUES ('staff', 3, 37, 0, 1798200245275, 'ShowingChanged', '{"plan": "hall", "title": "Late evening", "showing": "evening", "released": ["S0"], "starts_at": 4105195200000, "time_zone": "Asia/Seoul"}');
INSERT INTO analytics.changes VALUES ('staff', 3, 38, 0, 1798200245293, 'HallChanged', '{"plan": "larger", "title": "Late evening", "showing": "evening", "released": ["S0"], "starts_at": 4105195200000, "time_zone": "Asia/Seoul"}');
INSERT INTO analytics.changes VALUES ('staff', 3, 1, 1, 1798200244727, 'Showing', '{"plan": "larger", "title": "Evening", "showing": "evening", "starts_at": 4105195200000, "time_zone": "Asia/Seoul"}');
INSERT INTO analytics.changes VALUES ('evening', 0, 1, 0, 1798200245365, 'OpeningScheduled', '{"title": "A journey", "policy": {"misses": 1, "payment": "none", "capacity": 10, "max_seats": 4, "hold_for_s": 300, "stay_for_s": 600, "max_tickets": 2000000, "away_after_s": 600, "enter_within_s": 60, "max_extensions": 1, "late_payment_grace_s": 600, "admissions_per_minute": null}, "opens_at": 1798200247362, "closes_at": 1798203845362, "drains_at": null}');
INSERT INTO analytics.changes VALUES ('evening', 0, 1, 1, 1798200245365, 'Showing', '{"plan": "hall", "title": "Evening", "showing": "evening", "starts_at": 1893528000000}');
INSERT INTO analytics.changes VALUES ('evening', 0, 6, 0, 1798200247362, 'OpeningOpened', '{}');
INSERT INTO analytics.changes VALUES ('claims', 1, 1, 0, 1798200247446, 'OpeningScheduled', '{"title": "For years", "policy": {"join": "claim", "misses": 1, "payment": "merchant", "capacity": 10, "max_seats": 4, "hold_for_s": 300, "stay_for_s": 600, "max_tickets": 2000000, "away_after_s": 600, "enter_within_s": 120, "max_extensions": 1, "late_payment_grace_s": 600, "admissions_per_minute": null}, "opens_at": 4102516800000, "closes_at": 4102603200000, "drains_at": null}');
INSERT INTO analytics.changes VALUES ('claims', 1, 1, 1, 1798200247446, 'Showing', '{"plan": "hall", "title": "Evening", "showing": "evening", "starts_at": 4105195200000}');
INSERT INTO analytics.changes VALUES ('lobby', 2, 1, 0, 1798200247539, 'OpeningScheduled', '{"title": "For years", "policy": {"misses": 1, "payment": "merchant", "capacity": 10, "max_seats": 4, "hold_for_s": 300, "stay_for_s": 600, "max_tickets": 2000000, "away_after_s": 600, "enter_within_s": 120, "max_extensions": 1, "late_payment_grace_s": 600, "admissions_per_minute": null}, "opens_at": 4102516800000, "closes_at": 4102603200000, "drains_at": null}');
INSERT INTO analytics.changes VALUES ('lobby', 2, 1, 1, 1798200247539, 'Showing', '{"plan": "hall", "title": "Evening", "showing": "evening", "starts_at": 4105195200000}');


--
-- Data for Name: conflicts; Type: TABLE DATA; Schema: analytics; Owner: -
--



--
-- Data for Name: holds; Type: TABLE DATA; Schema: analytics; Owner: -
--

INSERT INTO analytics.holds VALUES ('staff', 3, '43013fe9-8691-42d9-aa2c-a78327a353c3', '\x08db72ef0ac090a58dfa7e3189fec673fc4e1c2c036098c00d33e43246c65016', 'evening', 1, 0, 0, 3, 1798200244801, 1798200244858);
INSERT INTO analytics.holds VALUES ('staff', 3, '45d242ba-1978-43c2-9413-0d65a41ff9b4', '\x34d7ee2ca7c94c894aed2ea608370348d4dfb6acdef56ba08eb28787543853e0', 'evening', 1, 0, 0, 3, 1798200244985, 1798200245040);
INSERT INTO analytics.holds VALUES ('staff', 3, 'f658b365-0b05-46aa-8608-e37365f0764f', '\x801a0dfd7a90a651375b9e7092a1342041ff2fb727592b87d172c2b48645b0e6', 'evening', 1, 0, 0, 3, 1798200245133, 1798200245167);
INSERT INTO analytics.holds VALUES ('evening', 0, '06cdf41d-8e53-40dc-80cb-175629b67664', '\x4a73d7e1d459f37d877d43d75e703924f135d11f52d2b486ccc64d21754d69a5', 'evening', 2, 0, 0, 3, 1798200247419, 1798200247424);


--
-- Data for Name: marks; Type: TABLE DATA; Schema: analytics; Owner: -
--

INSERT INTO analytics.marks VALUES (2, 7, 7);
INSERT INTO analytics.marks VALUES (3, 39, 39);
INSERT INTO analytics.marks VALUES (0, 12, 11);
INSERT INTO analytics.marks VALUES (1, 4, 3);


--
-- Data for Name: openings; Type: TABLE DATA; Schema: analytics; Owner: -
--

INSERT INTO analytics.openings VALUES ('staff', 3, 'Staff at work', 1798200244725);
INSERT INTO analytics.openings VALUES ('evening', 0, 'A journey', 1798200247362);
INSERT INTO analytics.openings VALUES ('claims', 1, 'For years', 4102516800000);
INSERT INTO analytics.openings VALUES ('lobby', 2, 'For years', 4102516800000);


--
-- Data for Name: plan_seats; Type: TABLE DATA; Schema: analytics; Owner: -
--

INSERT INTO analytics.plan_seats VALUES ('staff', 3, 'hall', 'S0', 'All', false, NULL, NULL, '', '', '');
INSERT INTO analytics.plan_seats VALUES ('staff', 3, 'hall', 'S1', 'All', false, NULL, NULL, '', '', '');
INSERT INTO analytics.plan_seats VALUES ('staff', 3, 'hall', 'S2', 'All', false, NULL, NULL, '', '', '');
INSERT INTO analytics.plan_seats VALUES ('staff', 3, 'hall', 'S3', 'All', false, NULL, NULL, '', '', '');
INSERT INTO analytics.plan_seats VALUES ('staff', 3, 'hall', 'S4', 'All', false, NULL, NULL, '', '', '');
INSERT INTO analytics.plan_seats VALUES ('staff', 3, 'hall', 'S5', 'All', false, NULL, NULL, '', '', '');
INSERT INTO analytics.plan_seats VALUES ('staff', 3, 'larger', 'S0', 'All', false, NULL, NULL, '', '', '');
INSERT INTO analytics.plan_seats VALUES ('staff', 3, 'larger', 'S1', 'All', false, NULL, NULL, '', '', '');
INSERT INTO analytics.plan_seats VALUES ('staff', 3, 'larger', 'S2', 'All', false, NULL, NULL, '', '', '');
INSERT INTO analytics.plan_seats VALUES ('staff', 3, 'larger', 'S3', 'All', false, NULL, NULL, '', '', '');
INSERT INTO analytics.plan_seats VALUES ('staff', 3, 'larger', 'S4', 'All', false, NULL, NULL, '', '', '');
INSERT INTO analytics.plan_seats VALUES ('staff', 3, 'larger', 'S5', 'All', false, NULL, NULL, '', '', '');
INSERT INTO analytics.plan_seats VALUES ('staff', 3, 'larger', 'S6', 'All', false, NULL, NULL, '', '', '');
INSERT INTO analytics.plan_seats VALUES ('evening', 0, 'hall', 'S0', 'All', false, NULL, NULL, '', '', '');
INSERT INTO analytics.plan_seats VALUES ('evening', 0, 'hall', 'S1', 'All', false, NULL, NULL, '', '', '');
INSERT INTO analytics.plan_seats VALUES ('evening', 0, 'hall', 'S2', 'All', false, NULL, NULL, '', '', '');
INSERT INTO analytics.plan_seats VALUES ('evening', 0, 'hall', 'S3', 'All', false, NULL, NULL, '', '', '');
INSERT INTO analytics.plan_seats VALUES ('evening', 0, 'hall', 'S4', 'All', false, NULL, NULL, '', '', '');
INSERT INTO analytics.plan_seats VALUES ('evening', 0, 'hall', 'S5', 'All', false, NULL, NULL, '', '', '');
INSERT INTO analytics.plan_seats VALUES ('evening', 0, 'hall', 'S6', 'All', false, NULL, NULL, '', '', '');
INSERT INTO analytics.plan_seats VALUES ('evening', 0, 'hall', 'S7', 'All', false, NULL, NULL, '', '', '');
INSERT INTO analytics.plan_seats VALUES ('evening', 0, 'hall', 'S8', 'All', false, NULL, NULL, '', '', '');
INSERT INTO analytics.plan_seats VALUES ('evening', 0, 'hall', 'S9', 'All', false, NULL, NULL, '', '', '');
INSERT INTO analytics.plan_seats VALUES ('evening', 0, 'hall', 'S10', 'All', false, NULL, NULL, '', '', '');
INSERT INTO analytics.plan_seats VALUES ('evening', 0, 'hall', 'S11', 'All', false, NULL, NULL, '', '', '');
INSERT INTO analytics.plan_seats VALUES ('evening', 0, 'hall', 'S12', 'All', false, NULL, NULL, '', '', '');
INSERT INTO analytics.plan_seats VALUES ('evening', 0, 'hall', 'S13', 'All', false, NULL, NULL, '', '', '');
INSERT INTO analytics.plan_seats VALUES ('evening', 0, 'hall', 'S14', 'All', false, NULL, NULL, '', '', '');
INSERT INTO analytics.plan_seats VALUES ('evening', 0, 'hall', 'S15', 'All', false, NULL, NULL, '', '', '');
INSERT INTO analytics.plan_seats VALUES ('evening', 0, 'hall', 'S16', 'All', false, NULL, NULL, '', '', '');
INSERT INTO analytics.plan_seats VALUES ('evening', 0, 'hall', 'S17', 'All', false, NULL, NULL, '', '', '');
INSERT INTO analytics.plan_seats VALUES ('evening', 0, 'hall', 'S18', 'All', false, NULL, NULL, '', '', '');
INSERT INTO analytics.plan_seats VALUES ('evening', 0, 'hall', 'S19', 'All', false, NULL, NULL, '', '', '');
INSERT INTO analytics.plan_seats VALUES ('evening', 0, 'hall', 'S20', 'All', false, NULL, NULL, '', '', '');
INSERT INTO analytics.plan_seats VALUES ('evening', 0, 'hall', 'S21', 'All', false, NULL, NULL, '', '', '');
INSERT INTO analytics.plan_seats VALUES ('evening', 0, 'hall', 'S22', 'All', false, NULL, NULL, '', '', '');
INSERT INTO analytics.plan_seats VALUES ('evening', 0, 'hall', 'S23', 'All', false, NULL, NULL, '', '', '');
INSERT INTO analytics.plan_seats VALUES ('evening', 0, 'hall', 'S24', 'All', false, NULL, NULL, '', '', '');
INSERT INTO analytics.plan_seats VALUES ('evening', 0, 'hall', 'S25', 'All', false, NULL, NULL, '', '', '');
INSERT INTO analytics.plan_seats VALUES ('evening', 0, 'hall', 'S26', 'All', false, NULL, NULL, '', '', '');
INSERT INTO analytics.plan_seats VALUES ('evening', 0, 'hall', 'S27', 'All', false, NULL, NULL, '', '', '');
INSERT INTO analytics.plan_seats VALUES ('evening', 0, 'hall', 'S28', 'All', false, NULL, NULL, '', '', '');
INSERT INTO analytics.plan_seats VALUES ('evening', 0, 'hall', 'S29', 'All', false, NULL, NULL, '', '', '');
INSERT INTO analytics.plan_seats VALUES ('evening', 0, 'hall', 'S30', 'All', false, NULL, NULL, '', '', '');
INSERT INTO analytics.plan_seats VALUES ('evening', 0, 'hall', 'S31', 'All', false, NULL, NULL, '', '', '');
INSERT INTO analytics.plan_seats VALUES ('evening', 0, 'hall', 'S32', 'All', false, NULL, NULL, '', '', '');
INSERT INTO analytics.plan_seats VALUES ('evening', 0, 'hall', 'S33', 'All', false, NULL, NULL, '', '', '');
INSERT INTO analytics.plan_seats VALUES ('evening', 0, 'hall', 'S34', 'All', false, NULL, NULL, '', '', '');
INSERT INTO analytics.plan_seats VALUES ('evening', 0, 'hall', 'S35', 'All', false, NULL, NULL, '', '', '');
INSERT INTO analytics.plan_seats VALUES ('evening', 0, 'hall', 'S36', 'All', false, NULL, NULL, '', '', '');
INSERT INTO analytics.plan_seats VALUES ('evening', 0, 'hall', 'S37', 'All', false, NULL, NULL, '', '', '');
INSERT INTO analytics.plan_seats VALUES ('evening', 0, 'hall', 'S38', 'All', false, NULL, NULL, '', '', '');
INSERT INTO analytics.plan_seats VALUES ('evening', 0, 'hall', 'S39', 'All', false, NULL, NULL, '', '', '');
INSERT INTO analytics.plan_seats VALUES ('claims', 1, 'hall', 'S0', 'All', false, NULL, NULL, '', '', '');
INSERT INTO analytics.plan_seats VALUES ('lobby', 2, 'hall', 'S0', 'All', false, NULL, NULL, '', '', '');


--
-- Data for Name: plans; Type: TABLE DATA; Schema: analytics; Owner: -
--

INSERT INTO analytics.plans VALUES ('staff', 3, 'hall', 6, 0, '{S0,S1,S2,S3,S4,S5}', '{S0,S1,S2,S3,S4,S5}');
INSERT INTO analytics.plans VALUES ('staff', 3, 'larger', 7, 0, '{S0,S1,S2,S3,S4,S5,S6}', '{S0,S1,S2,S3,S4,S5,S6}');
INSERT INTO analytics.plans VALUES ('evening', 0, 'hall', 40, 0, '{S0,S1,S2,S3,S4,S5,S6,S7,S8,S9,S10,S11,S12,S13,S14,S15,S16,S17,S18,S19,S20,S21,S22,S23,S24,S25,S26,S27,S28,S29,S30,S31,S32,S33,S34,S35,S36,S37,S38,S39}', '{S0,S1,S2,S3,S4,S5,S6,S7,S8,S9,S10,S11,S12,S13,S14,S15,S16,S17,S18,S19,S20,S21,S22,S23,S24,S25,S26,S27,S28,S29,S30,S31,S32,S33,S34,S35,S36,S37,S38,S39}');
INSERT INTO analytics.plans VALUES ('claims', 1, 'hall', 1, 0, '{S0}', '{S0}');
INSERT INTO analytics.plans VALUES ('lobby', 2, 'hall', 1, 0, '{S0}', '{S0}');


--
-- Data for Name: refusals; Type: TABLE DATA; Schema: analytics; Owner: -
--

INSERT INTO analytics.refusals VALUES ('evening', 0, 11, 1798200245381, 1798200247656, 'not-your-turn', 38);
INSERT INTO analytics.refusals VALUES ('claims', 1, 3, 1798200247460, 1798200247726, 'claim-needed', 1);


--
-- Data for Name: sales; Type: TABLE DATA; Schema: analytics; Owner: -
--

INSERT INTO analytics.sales VALUES ('staff', 3, 1, 'evening', 1798200244727, 0, 0, 0);
INSERT INTO analytics.sales VALUES ('staff', 3, 11, 'evening', 1798200244858, 1, 0, 0);
INSERT INTO analytics.sales VALUES ('staff', 3, 20, 'evening', 1798200245040, 1, 0, 0);
INSERT INTO analytics.sales VALUES ('staff', 3, 29, 'evening', 1798200245167, 1, 0, 0);
INSERT INTO analytics.sales VALUES ('staff', 3, 34, 'evening', 1798200245264, 0, 1, 0);
INSERT INTO analytics.sales VALUES ('staff', 3, 38, 'evening', 1798200245293, 0, 0, -1);
INSERT INTO analytics.sales VALUES ('evening', 0, 1, 'evening', 1798200245365, 0, 0, 0);
INSERT INTO analytics.sales VALUES ('evening', 0, 10, 'evening', 1798200247424, 2, 0, 0);
INSERT INTO analytics.sales VALUES ('claims', 1, 1, 'evening', 1798200247446, 0, 0, 0);
INSERT INTO analytics.sales VALUES ('lobby', 2, 1, 'evening', 1798200247539, 0, 0, 0);


--
-- Data for Name: seat_events; Type: TABLE DATA; Schema: analytics; Owner: -
--

INSERT INTO analytics.seat_events VALUES ('staff', 3, 8, 0, 1798200244801, 'held', '43013fe9-8691-42d9-aa2c-a78327a353c3', NULL, '\x08db72ef0ac090a58dfa7e3189fec673fc4e1c2c036098c00d33e43246c65016', 'evening', '["S1"]', NULL, 1);
INSERT INTO analytics.seat_events VALUES ('staff', 3, 9, 0, 1798200244814, 'paying', '43013fe9-8691-42d9-aa2c-a78327a353c3', NULL, '\x08db72ef0ac090a58dfa7e3189fec673fc4e1c2c036098c00d33e43246c65016', '', '[]', NULL, 1);
INSERT INTO analytics.seat_events VALUES ('staff', 3, 11, 0, 1798200244858, 'booked', '43013fe9-8691-42d9-aa2c-a78327a353c3', '830e0b0c-b333-4ab4-9194-5d0d31ee3a3e', '\x08db72ef0ac090a58dfa7e3189fec673fc4e1c2c036098c00d33e43246c65016', 'evening', '["S1"]', NULL, 1);
INSERT INTO analytics.seat_events VALUES ('staff', 3, 17, 0, 1798200244985, 'held', '45d242ba-1978-43c2-9413-0d65a41ff9b4', NULL, '\x34d7ee2ca7c94c894aed2ea608370348d4dfb6acdef56ba08eb28787543853e0', 'evening', '["S2"]', NULL, 1);
INSERT INTO analytics.seat_events VALUES ('staff', 3, 18, 0, 1798200245005, 'paying', '45d242ba-1978-43c2-9413-0d65a41ff9b4', NULL, '\x34d7ee2ca7c94c894aed2ea608370348d4dfb6acdef56ba08eb28787543853e0', '', '[]', NULL, 1);
INSERT INTO analytics.seat_events VALUES ('staff', 3, 20, 0, 1798200245040, 'booked', '45d242ba-1978-43c2-9413-0d65a41ff9b4', 'e5f941e4-44ac-4156-b1a4-22f7cd3fd54f', '\x34d7ee2ca7c94c894aed2ea608370348d4dfb6acdef56ba08eb28787543853e0', 'evening', '["S2"]', NULL, 1);
INSERT INTO analytics.seat_events VALUES ('staff', 3, 26, 0, 1798200245133, 'held', 'f658b365-0b05-46aa-8608-e37365f0764f', NULL, '\x801a0dfd7a90a651375b9e7092a1342041ff2fb727592b87d172c2b48645b0e6', 'evening', '["S3"]', NULL, 1);
INSERT INTO analytics.seat_events VALUES ('staff', 3, 27, 0, 1798200245137, 'paying', 'f658b365-0b05-46aa-8608-e37365f0764f', NULL, '\x801a0dfd7a90a651375b9e7092a1342041ff2fb727592b87d172c2b48645b0e6', '', '[]', NULL, 1);
INSERT INTO analytics.seat_events VALUES ('staff', 3, 29, 0, 1798200245167, 'booked', 'f658b365-0b05-46aa-8608-e37365f0764f', '158151c7-c1c9-457b-8346-a4f6b02b53f3', '\x801a0dfd7a90a651375b9e7092a1342041ff2fb727592b87d172c2b48645b0e6', 'evening', '["S3"]', NULL, 1);
INSERT INTO analytics.seat_events VALUES ('staff', 3, 33, 0, 1798200245260, 'moved_from', NULL, 'e5f941e4-44ac-4156-b1a4-22f7cd3fd54f', '\x34d7ee2ca7c94c894aed2ea608370348d4dfb6acdef56ba08eb28787543853e0', 'evening', '["S2"]', NULL, 1);
INSERT INTO analytics.seat_events VALUES ('staff', 3, 33, 1, 1798200245260, 'moved_to', NULL, 'e5f941e4-44ac-4156-b1a4-22f7cd3fd54f', '\x34d7ee2ca7c94c894aed2ea608370348d4dfb6acdef56ba08eb28787543853e0', 'evening', '["S4"]', NULL, 1);
INSERT INTO analytics.seat_events VALUES ('staff', 3, 34, 0, 1798200245264, 'cancelled', NULL, '158151c7-c1c9-457b-8346-a4f6b02b53f3', '\x801a0dfd7a90a651375b9e7092a1342041ff2fb727592b87d172c2b48645b0e6', 'evening', '["S3"]', NULL, 1);
INSERT INTO analytics.seat_events VALUES ('staff', 3, 36, 0, 1798200245271, 'unblocked', NULL, NULL, NULL, 'evening', '[]', NULL, 1);
INSERT INTO analytics.seat_events VALUES ('evening', 0, 9, 0, 1798200247419, 'held', '06cdf41d-8e53-40dc-80cb-175629b67664', NULL, '\x4a73d7e1d459f37d877d43d75e703924f135d11f52d2b486ccc64d21754d69a5', 'evening', '["S7", "S8"]', NULL, 1);
INSERT INTO analytics.seat_events VALUES ('evening', 0, 10, 0, 1798200247424, 'booked', '06cdf41d-8e53-40dc-80cb-175629b67664', '7164bcf7-1307-4df9-8b5d-e94140f2fe9b', '\x4a73d7e1d459f37d877d43d75e703924f135d11f52d2b486ccc64d21754d69a5', 'evening', '["S7", "S8"]', NULL, 1);


--
-- Data for Name: showings; Type: TABLE DATA; Schema: analytics; Owner: -
--

INSERT INTO analytics.showings VALUES ('staff', 3, 'evening', 'Late evening', 4105195200000, 6, 'larger');
INSERT INTO analytics.showings VALUES ('evening', 0, 'evening', 'Evening', 1893528000000, 40, 'hall');
INSERT INTO analytics.showings VALUES ('claims', 1, 'evening', 'Evening', 4105195200000, 1, 'hall');
INSERT INTO analytics.showings VALUES ('lobby', 2, 'evening', 'Evening', 4105195200000, 1, 'hall');


--
-- Data for Name: visitors; Type: TABLE DATA; Schema: analytics; Owner: -
--

INSERT INTO analytics.visitors VALUES ('staff', 3, '\x08db72ef0ac090a58dfa7e3189fec673fc4e1c2c036098c00d33e43246c65016', 1798200244772, 1798200244772, 1798200244779, 1798200244801, 1798200244858);
INSERT INTO analytics.visitors VALUES ('staff', 3, '\x34d7ee2ca7c94c894aed2ea608370348d4dfb6acdef56ba08eb28787543853e0', 1798200244956, 1798200244956, 1798200244966, 1798200244985, 1798200245040);
INSERT INTO analytics.visitors VALUES ('staff', 3, '\x801a0dfd7a90a651375b9e7092a1342041ff2fb727592b87d172c2b48645b0e6', 1798200245108, 1798200245108, 1798200245117, 1798200245133, 1798200245167);
INSERT INTO analytics.visitors VALUES ('evening', 0, '\x4a73d7e1d459f37d877d43d75e703924f135d11f52d2b486ccc64d21754d69a5', 1798200245374, 1798200247362, 1798200247410, 1798200247419, 1798200247424);
INSERT INTO analytics.visitors VALUES ('claims', 1, '\x2756f15fb4951d07eb9bbb7ff4f60d033de72c3f6733d7decc5dcb424a198ad0', 1798200247529, NULL, NULL, NULL, NULL);
INSERT INTO analytics.visitors VALUES ('lobby', 2, '\x88d0231015ff476af4e034cdef07ee7125271336cee45f154174bf8382f14584', 1798200247550, NULL, NULL, NULL, NULL);
INSERT INTO analytics.visitors VALUES ('lobby', 2, '\xd51318ef3066ba5c1fb4f8932efe531d33b286a484704eb47b7829a3885282ca', 1798200247563, NULL, NULL, NULL, NULL);
INSERT INTO analytics.visitors VALUES ('lobby', 2, '\xc6aa3a7a6116d7133d94fdea9504f9d8dfc5f4d82c70e4232340e507bca5df89', 1798200247570, NULL, NULL, NULL, NULL);
INSERT INTO analytics.visitors VALUES ('lobby', 2, '\xae7702a25608368a8cd63114994a0e420d9a0ee4d6393f3dc334126f55241f45', 1798200247576, NULL, NULL, NULL, NULL);
INSERT INTO analytics.visitors VALUES ('lobby', 2, '\xb5d460afc09cf0d82cedcfdc0fbdd3420e5b7c3fa1eb2fbbec6cbad4db9a5bcf', 1798200247584, NULL, NULL, NULL, NULL);


--
-- Data for Name: watermarks; Type: TABLE DATA; Schema: analytics; Owner: -
--

INSERT INTO analytics.watermarks VALUES (3, 39, 1798200245293);
INSERT INTO analytics.watermarks VALUES (2, 7, 1798200247584);
INSERT INTO analytics.watermarks VALUES (0, 12, 1798200247656);
INSERT INTO analytics.watermarks VALUES (1, 4, 1798200247726);


--
-- Data for Name: _sqlx_migrations; Type: TABLE DATA; Schema: public; Owner: -
--

INSERT INTO public._sqlx_migrations VALUES (1, 'views', '2026-12-25 12:04:01.993316+00', true, '\x7c7bc77c7fd7dcd0b5faf2d860aaf03c3bf13e26122bcd95fb7623085437584b55af5309e983c8eceed399d43a2e94ca', 22948785);
INSERT INTO public._sqlx_migrations VALUES (2, 'operated', '2026-12-25 12:04:02.017286+00', true, '\xf16b3679bc8a0cb8aa5b416394de30f9c4a8ad7363778ff4519888ddb35e9c71b6d948f7724e3cb77472e9e85f7d5060', 13452130);
INSERT INTO public._sqlx_migrations VALUES (3, 'subject keys', '2026-12-25 12:04:02.031487+00', true, '\x4ee55346964cd4010e2a47298e576ec9a45c87fd2e55b68fa19fc93ebb15774b618f0ae090f9617fbb3e32c9a7309d6c', 3996941);
INSERT INTO public._sqlx_migrations VALUES (4, 'analytics', '2026-12-25 12:04:02.035984+00', true, '\x3a2fb1f019276254a510a0be708eca0a400955d5f837140e7475b4c33f4d62e6929d9f8aee2c04a4b382a0762acdd966', 29064602);
INSERT INTO public._sqlx_migrations VALUES (5, 'references', '2026-12-25 12:04:02.065814+00', true, '\x157c799ff4ff852cb46e87e81b99f89d959c68d90dc9e82f3ba99e09ea25afbc2e4b2303f86561aa2a8fa45c51b6c808', 2240784);
INSERT INTO public._sqlx_migrations VALUES (6, 'webhooks', '2026-12-25 12:04:02.06857+00', true, '\x70dd76763a5a1335a08cafaa1c4d1fb01a99ecbf0828af91394840e2d50a4e05369fb10ff68caec7ce99ec768ca3158d', 8563058);
INSERT INTO public._sqlx_migrations VALUES (7, 'log ends', '2026-12-25 12:04:02.077771+00', true, '\xfb600cc008b3de83958c1d7ab8275162aef64b0d0ca79e8c66e25fc8b191c016a70d48f7f76ea45e39ddee5288e35be3', 3108949);
INSERT INTO public._sqlx_migrations VALUES (8, 'changed seats', '2026-12-25 12:04:02.081373+00', true, '\x54d0d47c1310a88b1c1d1ec77bc8c3ad10455ce1d0fff6700782edd0473fa95f720ee71d5cbb9cedaebe9dae263c17cc', 7982792);
INSERT INTO public._sqlx_migrations VALUES (9, 'seat events', '2026-12-25 12:04:02.089897+00', true, '\x275107ffad017dda9a19688958cb31472734627b4d79de2392c083dac9a82023fa7dfaf4eb80db84bad88574f780e1aa', 20003472);
INSERT INTO public._sqlx_migrations VALUES (10, 'evenings', '2026-12-25 12:04:02.110571+00', true, '\xa3a311c3824e5ac9b188b57e1b2cf9baaa51091079c6e752db359bedcca24315737edfa17e2b7644a2f842ef82040849', 11654304);
INSERT INTO public._sqlx_migrations VALUES (11, 'history details', '2026-12-25 12:04:02.123059+00', true, '\x333a1ea142318537dff87a4474d2b51f835137795f94def11babb8e108643beca1fb15446c0f73a1d992f957ea0909ce', 1250851);
INSERT INTO public._sqlx_migrations VALUES (12, 'seat names', '2026-12-25 12:04:02.124718+00', true, '\x32dbf05e3f0032faccf67b18a26f42a090922f27d7642a04287d16a1121b9b9cac25a78018ff7d86e09fdcc44dd2cace', 3513778);
INSERT INTO public._sqlx_migrations VALUES (13, 'changed showings', '2026-12-25 12:04:02.128705+00', true, '\x81ec72f187b1e9b9a867c7cd9305c6cb1d8b5480b7f1fa0c53b8767a4b7a653dcf5348276c8282353c7ed13727f2ef1a', 1346801);
INSERT INTO public._sqlx_migrations VALUES (14, 'staff lists', '2026-12-25 12:04:02.130484+00', true, '\x6139f7b18c08d7126ebc30aca426f4187b7840fe220eec68fe953757b654b0f8dfe0a450939d4757cbd0e333e0318a60', 11683449);
INSERT INTO public._sqlx_migrations VALUES (15, 'changed halls', '2026-12-25 12:04:02.142946+00', true, '\x084438001e4a91dba5698ea89f14f327afb4025b351b38917e13b2ac0dcc385b99c8f34076d34dea3c5414f4f6f20f76', 2180261);
INSERT INTO public._sqlx_migrations VALUES (16, 'moved bookings', '2026-12-25 12:04:02.145566+00', true, '\x973d7985b27d9c0f21292f3d90b7e6be94e8f68c2b349e566301720a84dc20d2908f099028adc7e2b1e78bfb0cca6976', 8073862);
INSERT INTO public._sqlx_migrations VALUES (17, 'staff keys', '2026-12-25 12:04:02.154409+00', true, '\x693c3a0309b6183599304f2e6e501845a6e7e95bb5e20c93a1491efc15ec64cb6cf4cc40370a0435771a8c5ad96b7f5e', 6407594);


--
-- Data for Name: acts; Type: TABLE DATA; Schema: public; Owner: -
--



--
-- Data for Name: bookings; Type: TABLE DATA; Schema: public; Owner: -
--

INSERT INTO public.bookings VALUES ('staff', '830e0b0c-b333-4ab4-9194-5d0d31ee3a3e', '\x08db72ef0ac090a58dfa7e3189fec673fc4e1c2c036098c00d33e43246c65016', '43013fe9-8691-42d9-aa2c-a78327a353c3', 'evening', '["S1"]', false, 'paid for S1', false, 'WFY-A9TW', 1798200244858, '[{"at": 1798200245242, "door": "operator-1"}]');
INSERT INTO public.bookings VALUES ('staff', 'e5f941e4-44ac-4156-b1a4-22f7cd3fd54f', '\x34d7ee2ca7c94c894aed2ea608370348d4dfb6acdef56ba08eb28787543853e0', '45d242ba-1978-43c2-9413-0d65a41ff9b4', 'evening', '["S4"]', false, 'paid for S2', false, 'RXN-AAKA', 1798200245040, '[]');
INSERT INTO public.bookings VALUES ('staff', '158151c7-c1c9-457b-8346-a4f6b02b53f3', '\x801a0dfd7a90a651375b9e7092a1342041ff2fb727592b87d172c2b48645b0e6', 'f658b365-0b05-46aa-8608-e37365f0764f', 'evening', '[]', true, 'paid for S3', false, 'QGE-ACCK', 1798200245167, '[]');
INSERT INTO public.bookings VALUES ('evening', '7164bcf7-1307-4df9-8b5d-e94140f2fe9b', '\x4a73d7e1d459f37d877d43d75e703924f135d11f52d2b486ccc64d21754d69a5', '06cdf41d-8e53-40dc-80cb-175629b67664', 'evening', '["S7", "S8"]', false, 'none', false, '76T-CHWP', 1798200247424, '[]');


--
-- Data for Name: changed_seats; Type: TABLE DATA; Schema: public; Owner: -
--

INSERT INTO public.changed_seats VALUES ('staff', 'evening', 'S0', 0, 0, 9);
INSERT INTO public.changed_seats VALUES ('staff', 'evening', 'S1', 2, 2, 9);
INSERT INTO public.changed_seats VALUES ('staff', 'evening', 'S2', 0, 0, 9);
INSERT INTO public.changed_seats VALUES ('staff', 'evening', 'S3', 0, 0, 9);
INSERT INTO public.changed_seats VALUES ('staff', 'evening', 'S4', 2, 2, 9);
INSERT INTO public.changed_seats VALUES ('staff', 'evening', 'S5', 0, 0, 9);
INSERT INTO public.changed_seats VALUES ('staff', 'evening', 'S6', 0, 0, 9);
INSERT INTO public.changed_seats VALUES ('evening', 'evening', 'S8', 1, 2, 2);
INSERT INTO public.changed_seats VALUES ('evening', 'evening', 'S7', 1, 2, 2);


--
-- Data for Name: holds; Type: TABLE DATA; Schema: public; Owner: -
--

INSERT INTO public.holds VALUES ('staff', '43013fe9-8691-42d9-aa2c-a78327a353c3', '\x08db72ef0ac090a58dfa7e3189fec673fc4e1c2c036098c00d33e43246c65016', 'evening', '["S1"]', 3, 1798200544801, 8, NULL);
INSERT INTO public.holds VALUES ('staff', '45d242ba-1978-43c2-9413-0d65a41ff9b4', '\x34d7ee2ca7c94c894aed2ea608370348d4dfb6acdef56ba08eb28787543853e0', 'evening', '["S2"]', 3, 1798200544985, 17, NULL);
INSERT INTO public.holds VALUES ('staff', 'f658b365-0b05-46aa-8608-e37365f0764f', '\x801a0dfd7a90a651375b9e7092a1342041ff2fb727592b87d172c2b48645b0e6', 'evening', '["S3"]', 3, 1798200545133, 26, NULL);
INSERT INTO public.holds VALUES ('evening', '06cdf41d-8e53-40dc-80cb-175629b67664', '\x4a73d7e1d459f37d877d43d75e703924f135d11f52d2b486ccc64d21754d69a5', 'evening', '["S7", "S8"]', 3, 1798200547419, 9, NULL);


--
-- Data for Name: log_ends; Type: TABLE DATA; Schema: public; Owner: -
--

INSERT INTO public.log_ends VALUES ('history', 0, 11, 1798200247638);
INSERT INTO public.log_ends VALUES ('history', 1, 3, 1798200247638);
INSERT INTO public.log_ends VALUES ('history', 2, 7, 1798200247638);
INSERT INTO public.log_ends VALUES ('history', 3, 39, 1798200247638);
INSERT INTO public.log_ends VALUES ('seat_events', 0, 11, 1798200247638);
INSERT INTO public.log_ends VALUES ('seat_events', 1, 3, 1798200247638);
INSERT INTO public.log_ends VALUES ('seat_events', 2, 7, 1798200247638);
INSERT INTO public.log_ends VALUES ('seat_events', 3, 39, 1798200247638);
INSERT INTO public.log_ends VALUES ('booking', 0, 11, 1798200247638);
INSERT INTO public.log_ends VALUES ('booking', 1, 3, 1798200247638);
INSERT INTO public.log_ends VALUES ('booking', 2, 7, 1798200247638);
INSERT INTO public.log_ends VALUES ('booking', 3, 39, 1798200247638);
INSERT INTO public.log_ends VALUES ('analytics', 0, 11, 1798200247638);
INSERT INTO public.log_ends VALUES ('analytics', 1, 3, 1798200247638);
INSERT INTO public.log_ends VALUES ('analytics', 2, 7, 1798200247638);
INSERT INTO public.log_ends VALUES ('analytics', 3, 39, 1798200247638);


--
-- Data for Name: operated; Type: TABLE DATA; Schema: public; Owner: -
--

INSERT INTO public.operated VALUES ('staff', 1, 1798200244727, 'retired', 'OpeningScheduled', '');
INSERT INTO public.operated VALUES ('staff', 33, 1798200245260, 'operator-1', 'BookingMoved', 'evening: S2 → S4');
INSERT INTO public.operated VALUES ('staff', 34, 1798200245264, 'operator-1', 'BookingCancelled', '158151c7-c1c9-457b-8346-a4f6b02b53f3');
INSERT INTO public.operated VALUES ('staff', 35, 1798200245269, 'operator-1', 'RefundPaid', 'paid for S3');
INSERT INTO public.operated VALUES ('staff', 36, 1798200245271, 'operator-1', 'HouseSeatsReleased', 'evening: S0');
INSERT INTO public.operated VALUES ('staff', 37, 1798200245275, 'operator-1', 'ShowingChanged', 'evening: Late evening, 2100-02-01T20:00:00Z');
INSERT INTO public.operated VALUES ('staff', 38, 1798200245293, 'operator-1', 'HallChanged', 'evening: larger');
INSERT INTO public.operated VALUES ('evening', 1, 1798200245365, 'operator', 'OpeningScheduled', '');
INSERT INTO public.operated VALUES ('claims', 1, 1798200247446, 'operator', 'OpeningScheduled', '');
INSERT INTO public.operated VALUES ('lobby', 1, 1798200247539, 'operator', 'OpeningScheduled', '');


--
-- Data for Name: places; Type: TABLE DATA; Schema: public; Owner: -
--

INSERT INTO public.places VALUES ('booking', 2, 7, 3310014879004657886, 6, true, 0, 1798200242890);
INSERT INTO public.places VALUES ('seat_events', 2, 7, 3310014879004657886, 6, true, 0, 1798200242890);
INSERT INTO public.places VALUES ('history', 2, 7, 3310014879004657886, 6, true, 0, 1798200242890);
INSERT INTO public.places VALUES ('webhooks', 2, 7, 3310014879004657886, 6, true, 0, 1798200242890);
INSERT INTO public.places VALUES ('analytics', 2, 7, 3310014879004657886, 6, true, 0, 1798200242890);
INSERT INTO public.places VALUES ('webhooks', 0, 12, 3333609991851454770, 11, true, 0, 1798200242890);
INSERT INTO public.places VALUES ('analytics', 0, 12, 3333609991851454770, 11, true, 0, 1798200242890);
INSERT INTO public.places VALUES ('history', 0, 12, 3333609991851454770, 11, true, 0, 1798200242890);
INSERT INTO public.places VALUES ('seat_events', 0, 12, 3333609991851454770, 11, true, 0, 1798200242890);
INSERT INTO public.places VALUES ('booking', 0, 12, 3333609991851454770, 11, true, 0, 1798200242890);
INSERT INTO public.places VALUES ('history', 1, 4, -2309118731668818788, 3, true, 0, 1798200242888);
INSERT INTO public.places VALUES ('booking', 1, 4, -2309118731668818788, 3, true, 0, 1798200242888);
INSERT INTO public.places VALUES ('analytics', 1, 4, -2309118731668818788, 3, true, 0, 1798200242888);
INSERT INTO public.places VALUES ('seat_events', 1, 4, -2309118731668818788, 3, true, 0, 1798200242888);
INSERT INTO public.places VALUES ('webhooks', 1, 4, -2309118731668818788, 3, true, 0, 1798200242888);
INSERT INTO public.places VALUES ('analytics', 3, 39, -1427256731263205641, 38, true, 0, 1798200242888);
INSERT INTO public.places VALUES ('history', 3, 39, -1427256731263205641, 38, true, 0, 1798200242888);
INSERT INTO public.places VALUES ('webhooks', 3, 39, -1427256731263205641, 38, true, 0, 1798200242888);
INSERT INTO public.places VALUES ('seat_events', 3, 39, -1427256731263205641, 38, true, 0, 1798200242888);
INSERT INTO public.places VALUES ('booking', 3, 39, -1427256731263205641, 38, true, 0, 1798200242888);


--
-- Data for Name: plans; Type: TABLE DATA; Schema: public; Owner: -
--

INSERT INTO public.plans VALUES ('staff', 'hall', '{"details": {"kinds": {"S0": "house"}, "blocked": {}, "seat_prices": {}, "category_prices": {}}, "seating": {"name": "Hall", "size": {"width": 0.0, "height": 0.0}, "zones": [{"name": "", "rows": [{"seats": [{"category": "All", "position": {"x": 0.0, "y": 0.0}, "seat_guid": "S0", "seat_number": ""}, {"category": "All", "position": {"x": 0.0, "y": 0.0}, "seat_guid": "S1", "seat_number": ""}, {"category": "All", "position": {"x": 0.0, "y": 0.0}, "seat_guid": "S2", "seat_number": ""}, {"category": "All", "position": {"x": 0.0, "y": 0.0}, "seat_guid": "S3", "seat_number": ""}, {"category": "All", "position": {"x": 0.0, "y": 0.0}, "seat_guid": "S4", "seat_number": ""}, {"category": "All", "position": {"x": 0.0, "y": 0.0}, "seat_guid": "S5", "seat_number": ""}], "position": {"x": 0.0, "y": 0.0}, "row_number": ""}], "position": {"x": 0.0, "y": 0.0}}], "categories": [{"name": "All", "color": ""}]}}', '{S0,S1,S2,S3,S4,S5}', '{0,0,0,0,0,0}');
INSERT INTO public.plans VALUES ('staff', 'larger', '{"details": {"kinds": {"S0": "house"}, "blocked": {}, "seat_prices": {}, "category_prices": {}}, "seating": {"name": "Hall", "size": {"width": 0.0, "height": 0.0}, "zones": [{"name": "", "rows": [{"seats": [{"category": "All", "position": {"x": 0.0, "y": 0.0}, "seat_guid": "S0", "seat_number": ""}, {"category": "All", "position": {"x": 0.0, "y": 0.0}, "seat_guid": "S1", "seat_number": ""}, {"category": "All", "position": {"x": 0.0, "y": 0.0}, "seat_guid": "S2", "seat_number": ""}, {"category": "All", "position": {"x": 0.0, "y": 0.0}, "seat_guid": "S3", "seat_number": ""}, {"category": "All", "position": {"x": 0.0, "y": 0.0}, "seat_guid": "S4", "seat_number": ""}, {"category": "All", "position": {"x": 0.0, "y": 0.0}, "seat_guid": "S5", "seat_number": ""}, {"category": "All", "position": {"x": 0.0, "y": 0.0}, "seat_guid": "S6", "seat_number": ""}], "position": {"x": 0.0, "y": 0.0}, "row_number": ""}], "position": {"x": 0.0, "y": 0.0}}], "categories": [{"name": "All", "color": ""}]}}', '{S0,S1,S2,S3,S4,S5,S6}', '{0,0,0,0,0,0,0}');
INSERT INTO public.plans VALUES ('evening', 'hall', '{"details": {"kinds": {}, "blocked": {}, "seat_prices": {}, "category_prices": {}}, "seating": {"name": "Hall", "size": {"width": 0.0, "height": 0.0}, "zones": [{"name": "", "rows": [{"seats": [{"category": "All", "position": {"x": 0.0, "y": 0.0}, "seat_guid": "S0", "seat_number": ""}, {"category": "All", "position": {"x": 0.0, "y": 0.0}, "seat_guid": "S1", "seat_number": ""}, {"category": "All", "position": {"x": 0.0, "y": 0.0}, "seat_guid": "S2", "seat_number": ""}, {"category": "All", "position": {"x": 0.0, "y": 0.0}, "seat_guid": "S3", "seat_number": ""}, {"category": "All", "position": {"x": 0.0, "y": 0.0}, "seat_guid": "S4", "seat_number": ""}, {"category": "All", "position": {"x": 0.0, "y": 0.0}, "seat_guid": "S5", "seat_number": ""}, {"category": "All", "position": {"x": 0.0, "y": 0.0}, "seat_guid": "S6", "seat_number": ""}, {"category": "All", "position": {"x": 0.0, "y": 0.0}, "seat_guid": "S7", "seat_number": ""}, {"category": "All", "position": {"x": 0.0, "y": 0.0}, "seat_guid": "S8", "seat_number": ""}, {"category": "All", "position": {"x": 0.0, "y": 0.0}, "seat_guid": "S9", "seat_number": ""}, {"category": "All", "position": {"x": 0.0, "y": 0.0}, "seat_guid": "S10", "seat_number": ""}, {"category": "All", "position": {"x": 0.0, "y": 0.0}, "seat_guid": "S11", "seat_number": ""}, {"category": "All", "position": {"x": 0.0, "y": 0.0}, "seat_guid": "S12", "seat_number": ""}, {"category": "All", "position": {"x": 0.0, "y": 0.0}, "seat_guid": "S13", "seat_number": ""}, {"category": "All", "position": {"x": 0.0, "y": 0.0}, "seat_guid": "S14", "seat_number": ""}, {"category": "All", "position": {"x": 0.0, "y": 0.0}, "seat_guid": "S15", "seat_number": ""}, {"category": "All", "position": {"x": 0.0, "y": 0.0}, "seat_guid": "S16", "seat_number": ""}, {"category": "All", "position": {"x": 0.0, "y": 0.0}, "seat_guid": "S17", "seat_number": ""}, {"category": "All", "position": {"x": 0.0, "y": 0.0}, "seat_guid": "S18", "seat_number": ""}, {"category": "All", "position": {"x": 0.0, "y": 0.0}, "seat_guid": "S19", "seat_number": ""}], "position": {"x": 0.0, "y": 0.0}, "row_number": ""}, {"seats": [{"category": "All", "position": {"x": 0.0, "y": 0.0}, "seat_guid": "S20", "seat_number": ""}, {"category": "All", "position": {"x": 0.0, "y": 0.0}, "seat_guid": "S21", "seat_number": ""}, {"category": "All", "position": {"x": 0.0, "y": 0.0}, "seat_guid": "S22", "seat_number": ""}, {"category": "All", "position": {"x": 0.0, "y": 0.0}, "seat_guid": "S23", "seat_number": ""}, {"category": "All", "position": {"x": 0.0, "y": 0.0}, "seat_guid": "S24", "seat_number": ""}, {"category": "All", "position": {"x": 0.0, "y": 0.0}, "seat_guid": "S25", "seat_number": ""}, {"category": "All", "position": {"x": 0.0, "y": 0.0}, "seat_guid": "S26", "seat_number": ""}, {"category": "All", "position": {"x": 0.0, "y": 0.0}, "seat_guid": "S27", "seat_number": ""}, {"category": "All", "position": {"x": 0.0, "y": 0.0}, "seat_guid": "S28", "seat_number": ""}, {"category": "All", "position": {"x": 0.0, "y": 0.0}, "seat_guid": "S29", "seat_number": ""}, {"category": "All", "position": {"x": 0.0, "y": 0.0}, "seat_guid": "S30", "seat_number": ""}, {"category": "All", "position": {"x": 0.0, "y": 0.0}, "seat_guid": "S31", "seat_number": ""}, {"category": "All", "position": {"x": 0.0, "y": 0.0}, "seat_guid": "S32", "seat_number": ""}, {"category": "All", "position": {"x": 0.0, "y": 0.0}, "seat_guid": "S33", "seat_number": ""}, {"category": "All", "position": {"x": 0.0, "y": 0.0}, "seat_guid": "S34", "seat_number": ""}, {"category": "All", "position": {"x": 0.0, "y": 0.0}, "seat_guid": "S35", "seat_number": ""}, {"category": "All", "position": {"x": 0.0, "y": 0.0}, "seat_guid": "S36", "seat_number": ""}, {"category": "All", "position": {"x": 0.0, "y": 0.0}, "seat_guid": "S37", "seat_number": ""}, {"category": "All", "position": {"x": 0.0, "y": 0.0}, "seat_guid": "S38", "seat_number": ""}, {"category": "All", "position": {"x": 0.0, "y": 0.0}, "seat_guid": "S39", "seat_number": ""}], "position": {"x": 0.0, "y": 0.0}, "row_number": ""}], "position": {"x": 0.0, "y": 0.0}}], "categories": [{"name": "All", "color": ""}]}}', '{S0,S1,S10,S11,S12,S13,S14,S15,S16,S17,S18,S19,S2,S20,S21,S22,S23,S24,S25,S26,S27,S28,S29,S3,S30,S31,S32,S33,S34,S35,S36,S37,S38,S39,S4,S5,S6,S7,S8,S9}', '{0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0}');
INSERT INTO public.plans VALUES ('claims', 'hall', '{"details": {"kinds": {}, "blocked": {}, "seat_prices": {}, "category_prices": {}}, "seating": {"name": "Hall", "size": {"width": 0.0, "height": 0.0}, "zones": [{"name": "", "rows": [{"seats": [{"category": "All", "position": {"x": 0.0, "y": 0.0}, "seat_guid": "S0", "seat_number": ""}], "position": {"x": 0.0, "y": 0.0}, "row_number": ""}], "position": {"x": 0.0, "y": 0.0}}], "categories": [{"name": "All", "color": ""}]}}', '{S0}', '{0}');
INSERT INTO public.plans VALUES ('lobby', 'hall', '{"details": {"kinds": {}, "blocked": {}, "seat_prices": {}, "category_prices": {}}, "seating": {"name": "Hall", "size": {"width": 0.0, "height": 0.0}, "zones": [{"name": "", "rows": [{"seats": [{"category": "All", "position": {"x": 0.0, "y": 0.0}, "seat_guid": "S0", "seat_number": ""}], "position": {"x": 0.0, "y": 0.0}, "row_number": ""}], "position": {"x": 0.0, "y": 0.0}}], "categories": [{"name": "All", "color": ""}]}}', '{S0}', '{0}');


--
-- Data for Name: refunds; Type: TABLE DATA; Schema: public; Owner: -
--

INSERT INTO public.refunds VALUES ('staff', '158151c7-c1c9-457b-8346-a4f6b02b53f3', 0, 'paid for S3', NULL, '["S3"]', 1798200245264, 1798200245269);


--
-- Data for Name: seat_steps; Type: TABLE DATA; Schema: public; Owner: -
--

INSERT INTO public.seat_steps VALUES ('staff', 'evening', 8, 1, '["S1"]', '{"at":1798200244801,"what":"SeatsHeld","state":"held","ticket":"08db72ef0ac090a58dfa7e3189fec673fc4e1c2c036098c00d33e43246c65016"}');
INSERT INTO public.seat_steps VALUES ('staff', 'evening', 11, 3, '["S1"]', '{"at":1798200244858,"what":"BookingConfirmed","state":"booked","ticket":"08db72ef0ac090a58dfa7e3189fec673fc4e1c2c036098c00d33e43246c65016","booking":"830e0b0c-b333-4ab4-9194-5d0d31ee3a3e"}');
INSERT INTO public.seat_steps VALUES ('staff', 'evening', 17, 1, '["S2"]', '{"at":1798200244985,"what":"SeatsHeld","state":"held","ticket":"34d7ee2ca7c94c894aed2ea608370348d4dfb6acdef56ba08eb28787543853e0"}');
INSERT INTO public.seat_steps VALUES ('staff', 'evening', 20, 3, '["S2"]', '{"at":1798200245040,"what":"BookingConfirmed","state":"booked","ticket":"34d7ee2ca7c94c894aed2ea608370348d4dfb6acdef56ba08eb28787543853e0","booking":"e5f941e4-44ac-4156-b1a4-22f7cd3fd54f"}');
INSERT INTO public.seat_steps VALUES ('staff', 'evening', 26, 1, '["S3"]', '{"at":1798200245133,"what":"SeatsHeld","state":"held","ticket":"801a0dfd7a90a651375b9e7092a1342041ff2fb727592b87d172c2b48645b0e6"}');
INSERT INTO public.seat_steps VALUES ('staff', 'evening', 29, 3, '["S3"]', '{"at":1798200245167,"what":"BookingConfirmed","state":"booked","ticket":"801a0dfd7a90a651375b9e7092a1342041ff2fb727592b87d172c2b48645b0e6","booking":"158151c7-c1c9-457b-8346-a4f6b02b53f3"}');
INSERT INTO public.seat_steps VALUES ('staff', 'evening', 33, 2, '["S2"]', '{"at":1798200245260,"what":"BookingMoved","state":"free","ticket":"34d7ee2ca7c94c894aed2ea608370348d4dfb6acdef56ba08eb28787543853e0","booking":"e5f941e4-44ac-4156-b1a4-22f7cd3fd54f","by":"operator-1"}');
INSERT INTO public.seat_steps VALUES ('staff', 'evening', 33, 3, '["S4"]', '{"at":1798200245260,"what":"BookingMoved","state":"booked","ticket":"34d7ee2ca7c94c894aed2ea608370348d4dfb6acdef56ba08eb28787543853e0","booking":"e5f941e4-44ac-4156-b1a4-22f7cd3fd54f","by":"operator-1"}');
INSERT INTO public.seat_steps VALUES ('staff', 'evening', 34, 3, '["S3"]', '{"at":1798200245264,"what":"BookingCancelled","state":"free","ticket":"801a0dfd7a90a651375b9e7092a1342041ff2fb727592b87d172c2b48645b0e6","booking":"158151c7-c1c9-457b-8346-a4f6b02b53f3","by":"operator-1"}');
INSERT INTO public.seat_steps VALUES ('evening', 'evening', 9, 1, '["S7", "S8"]', '{"at":1798200247419,"what":"SeatsHeld","state":"held","ticket":"4a73d7e1d459f37d877d43d75e703924f135d11f52d2b486ccc64d21754d69a5"}');
INSERT INTO public.seat_steps VALUES ('evening', 'evening', 10, 3, '["S7", "S8"]', '{"at":1798200247424,"what":"BookingConfirmed","state":"booked","ticket":"4a73d7e1d459f37d877d43d75e703924f135d11f52d2b486ccc64d21754d69a5","booking":"7164bcf7-1307-4df9-8b5d-e94140f2fe9b"}');


--
-- Data for Name: settlements; Type: TABLE DATA; Schema: public; Owner: -
--

INSERT INTO public.settlements VALUES ('staff', '43013fe9-8691-42d9-aa2c-a78327a353c3', 'paid for S1', '830e0b0c-b333-4ab4-9194-5d0d31ee3a3e', NULL);
INSERT INTO public.settlements VALUES ('staff', '45d242ba-1978-43c2-9413-0d65a41ff9b4', 'paid for S2', 'e5f941e4-44ac-4156-b1a4-22f7cd3fd54f', NULL);
INSERT INTO public.settlements VALUES ('staff', 'f658b365-0b05-46aa-8608-e37365f0764f', 'paid for S3', '158151c7-c1c9-457b-8346-a4f6b02b53f3', NULL);
INSERT INTO public.settlements VALUES ('evening', '06cdf41d-8e53-40dc-80cb-175629b67664', 'none', '7164bcf7-1307-4df9-8b5d-e94140f2fe9b', NULL);


--
-- Data for Name: showings; Type: TABLE DATA; Schema: public; Owner: -
--

INSERT INTO public.showings OVERRIDING SYSTEM VALUE VALUES ('staff', 'evening', 1, 'Late evening', 4105195200000, 'larger', 9, 5, 0, 2, 0, 'Asia/Seoul', '{}', false, '["S0"]');
INSERT INTO public.showings OVERRIDING SYSTEM VALUE VALUES ('evening', 'evening', 2, 'Evening', 1893528000000, 'hall', 2, 38, 0, 2, 0, NULL, '{}', false, '[]');
INSERT INTO public.showings OVERRIDING SYSTEM VALUE VALUES ('claims', 'evening', 3, 'Evening', 4105195200000, 'hall', 0, 1, 0, 0, 0, NULL, '{}', false, '[]');
INSERT INTO public.showings OVERRIDING SYSTEM VALUE VALUES ('lobby', 'evening', 4, 'Evening', 4105195200000, 'hall', 0, 1, 0, 0, 0, NULL, '{}', false, '[]');


--
-- Data for Name: stops; Type: TABLE DATA; Schema: public; Owner: -
--



--
-- Data for Name: ticket_history; Type: TABLE DATA; Schema: public; Owner: -
--

INSERT INTO public.ticket_history VALUES ('staff', '\x0000000000000000000000000000000000000000000000000000000000000000', 3, 1798200244729, 'DrawHeld', '{}', true);
INSERT INTO public.ticket_history VALUES ('staff', '\x0000000000000000000000000000000000000000000000000000000000000000', 4, 1798200244729, 'OpeningOpened', '{}', true);
INSERT INTO public.ticket_history VALUES ('staff', '\x08db72ef0ac090a58dfa7e3189fec673fc4e1c2c036098c00d33e43246c65016', 5, 1798200244772, 'VisitorJoined', '{"state": "waiting", "number": 1}', false);
INSERT INTO public.ticket_history VALUES ('staff', '\x08db72ef0ac090a58dfa7e3189fec673fc4e1c2c036098c00d33e43246c65016', 6, 1798200244772, 'VisitorsAdmitted', '{"until": 1798200364772, "number": 1}', false);
INSERT INTO public.ticket_history VALUES ('staff', '\x08db72ef0ac090a58dfa7e3189fec673fc4e1c2c036098c00d33e43246c65016', 7, 1798200244779, 'VisitorEntered', '{"until": 1798200844779}', false);
INSERT INTO public.ticket_history VALUES ('staff', '\x08db72ef0ac090a58dfa7e3189fec673fc4e1c2c036098c00d33e43246c65016', 8, 1798200244801, 'SeatsHeld', '{"seats": [{"seats": ["S1"], "showing": "evening"}], "until": 1798200544801}', false);
INSERT INTO public.ticket_history VALUES ('staff', '\x08db72ef0ac090a58dfa7e3189fec673fc4e1c2c036098c00d33e43246c65016', 9, 1798200244814, 'PaymentStarted', '{}', false);
INSERT INTO public.ticket_history VALUES ('staff', '\x08db72ef0ac090a58dfa7e3189fec673fc4e1c2c036098c00d33e43246c65016', 10, 1798200244835, 'PaymentEnded', '{}', false);
INSERT INTO public.ticket_history VALUES ('staff', '\x08db72ef0ac090a58dfa7e3189fec673fc4e1c2c036098c00d33e43246c65016', 11, 1798200244858, 'BookingConfirmed', '{"seats": [{"seats": ["S1"], "showing": "evening"}], "reference": "WFY-A9TW"}', false);
INSERT INTO public.ticket_history VALUES ('staff', '\x34d7ee2ca7c94c894aed2ea608370348d4dfb6acdef56ba08eb28787543853e0', 14, 1798200244956, 'VisitorJoined', '{"state": "waiting", "number": 2}', false);
INSERT INTO public.ticket_history VALUES ('staff', '\x34d7ee2ca7c94c894aed2ea608370348d4dfb6acdef56ba08eb28787543853e0', 15, 1798200244956, 'VisitorsAdmitted', '{"until": 1798200364956, "number": 2}', false);
INSERT INTO public.ticket_history VALUES ('staff', '\x34d7ee2ca7c94c894aed2ea608370348d4dfb6acdef56ba08eb28787543853e0', 16, 1798200244966, 'VisitorEntered', '{"until": 1798200844966}', false);
INSERT INTO public.ticket_history VALUES ('staff', '\x34d7ee2ca7c94c894aed2ea608370348d4dfb6acdef56ba08eb28787543853e0', 17, 1798200244985, 'SeatsHeld', '{"seats": [{"seats": ["S2"], "showing": "evening"}], "until": 1798200544985}', false);
INSERT INTO public.ticket_history VALUES ('staff', '\x34d7ee2ca7c94c894aed2ea608370348d4dfb6acdef56ba08eb28787543853e0', 18, 1798200245005, 'PaymentStarted', '{}', false);
INSERT INTO public.ticket_history VALUES ('staff', '\x34d7ee2ca7c94c894aed2ea608370348d4dfb6acdef56ba08eb28787543853e0', 19, 1798200245022, 'PaymentEnded', '{}', false);
INSERT INTO public.ticket_history VALUES ('staff', '\x34d7ee2ca7c94c894aed2ea608370348d4dfb6acdef56ba08eb28787543853e0', 20, 1798200245040, 'BookingConfirmed', '{"seats": [{"seats": ["S2"], "showing": "evening"}], "reference": "RXN-AAKA"}', false);
INSERT INTO public.ticket_history VALUES ('staff', '\x801a0dfd7a90a651375b9e7092a1342041ff2fb727592b87d172c2b48645b0e6', 23, 1798200245108, 'VisitorJoined', '{"state": "waiting", "number": 3}', false);
INSERT INTO public.ticket_history VALUES ('staff', '\x801a0dfd7a90a651375b9e7092a1342041ff2fb727592b87d172c2b48645b0e6', 24, 1798200245108, 'VisitorsAdmitted', '{"until": 1798200365108, "number": 3}', false);
INSERT INTO public.ticket_history VALUES ('staff', '\x801a0dfd7a90a651375b9e7092a1342041ff2fb727592b87d172c2b48645b0e6', 25, 1798200245117, 'VisitorEntered', '{"until": 1798200845117}', false);
INSERT INTO public.ticket_history VALUES ('staff', '\x801a0dfd7a90a651375b9e7092a1342041ff2fb727592b87d172c2b48645b0e6', 26, 1798200245133, 'SeatsHeld', '{"seats": [{"seats": ["S3"], "showing": "evening"}], "until": 1798200545133}', false);
INSERT INTO public.ticket_history VALUES ('staff', '\x801a0dfd7a90a651375b9e7092a1342041ff2fb727592b87d172c2b48645b0e6', 27, 1798200245137, 'PaymentStarted', '{}', false);
INSERT INTO public.ticket_history VALUES ('staff', '\x801a0dfd7a90a651375b9e7092a1342041ff2fb727592b87d172c2b48645b0e6', 28, 1798200245156, 'PaymentEnded', '{}', false);
INSERT INTO public.ticket_history VALUES ('staff', '\x801a0dfd7a90a651375b9e7092a1342041ff2fb727592b87d172c2b48645b0e6', 29, 1798200245167, 'BookingConfirmed', '{"seats": [{"seats": ["S3"], "showing": "evening"}], "reference": "QGE-ACCK"}', false);
INSERT INTO public.ticket_history VALUES ('staff', '\x08db72ef0ac090a58dfa7e3189fec673fc4e1c2c036098c00d33e43246c65016', 32, 1798200245242, 'CheckedIn', '{"door": "operator-1"}', false);
INSERT INTO public.ticket_history VALUES ('staff', '\x34d7ee2ca7c94c894aed2ea608370348d4dfb6acdef56ba08eb28787543853e0', 33, 1798200245260, 'BookingMoved', '{"seats": [{"seats": ["S4"], "showing": "evening"}]}', false);
INSERT INTO public.ticket_history VALUES ('staff', '\x801a0dfd7a90a651375b9e7092a1342041ff2fb727592b87d172c2b48645b0e6', 34, 1798200245264, 'BookingCancelled', '{"seats": [{"seats": ["S3"], "showing": "evening"}]}', false);
INSERT INTO public.ticket_history VALUES ('staff', '\x801a0dfd7a90a651375b9e7092a1342041ff2fb727592b87d172c2b48645b0e6', 35, 1798200245269, 'RefundPaid', '{}', false);
INSERT INTO public.ticket_history VALUES ('evening', '\x4a73d7e1d459f37d877d43d75e703924f135d11f52d2b486ccc64d21754d69a5', 2, 1798200245374, 'VisitorJoined', '{"state": "lobby"}', false);
INSERT INTO public.ticket_history VALUES ('evening', '\x0000000000000000000000000000000000000000000000000000000000000000', 5, 1798200247362, 'DrawHeld', '{}', true);
INSERT INTO public.ticket_history VALUES ('evening', '\x0000000000000000000000000000000000000000000000000000000000000000', 6, 1798200247362, 'OpeningOpened', '{}', true);
INSERT INTO public.ticket_history VALUES ('evening', '\x4a73d7e1d459f37d877d43d75e703924f135d11f52d2b486ccc64d21754d69a5', 7, 1798200247362, 'VisitorsAdmitted', '{"until": 1798200307362, "number": 1}', false);
INSERT INTO public.ticket_history VALUES ('evening', '\x4a73d7e1d459f37d877d43d75e703924f135d11f52d2b486ccc64d21754d69a5', 8, 1798200247410, 'VisitorEntered', '{"until": 1798200847410}', false);
INSERT INTO public.ticket_history VALUES ('evening', '\x4a73d7e1d459f37d877d43d75e703924f135d11f52d2b486ccc64d21754d69a5', 9, 1798200247419, 'SeatsHeld', '{"seats": [{"seats": ["S7", "S8"], "showing": "evening"}], "until": 1798200547419}', false);
INSERT INTO public.ticket_history VALUES ('evening', '\x4a73d7e1d459f37d877d43d75e703924f135d11f52d2b486ccc64d21754d69a5', 10, 1798200247424, 'BookingConfirmed', '{"seats": [{"seats": ["S7", "S8"], "showing": "evening"}], "reference": "76T-CHWP"}', false);
INSERT INTO public.ticket_history VALUES ('claims', '\x2756f15fb4951d07eb9bbb7ff4f60d033de72c3f6733d7decc5dcb424a198ad0', 2, 1798200247529, 'VisitorJoined', '{"state": "lobby"}', false);
INSERT INTO public.ticket_history VALUES ('lobby', '\x88d0231015ff476af4e034cdef07ee7125271336cee45f154174bf8382f14584', 2, 1798200247550, 'VisitorJoined', '{"state": "lobby"}', false);
INSERT INTO public.ticket_history VALUES ('lobby', '\xd51318ef3066ba5c1fb4f8932efe531d33b286a484704eb47b7829a3885282ca', 3, 1798200247563, 'VisitorJoined', '{"state": "lobby"}', false);
INSERT INTO public.ticket_history VALUES ('lobby', '\xc6aa3a7a6116d7133d94fdea9504f9d8dfc5f4d82c70e4232340e507bca5df89', 4, 1798200247570, 'VisitorJoined', '{"state": "lobby"}', false);
INSERT INTO public.ticket_history VALUES ('lobby', '\xae7702a25608368a8cd63114994a0e420d9a0ee4d6393f3dc334126f55241f45', 5, 1798200247576, 'VisitorJoined', '{"state": "lobby"}', false);
INSERT INTO public.ticket_history VALUES ('lobby', '\xb5d460afc09cf0d82cedcfdc0fbdd3420e5b7c3fa1eb2fbbec6cbad4db9a5bcf', 6, 1798200247584, 'VisitorJoined', '{"state": "lobby"}', false);


--
-- Data for Name: keys; Type: TABLE DATA; Schema: usher_staff; Owner: -
--

INSERT INTO usher_staff.keys VALUES (true, '{"made": [{"act": {"at": "2026-12-25T12:04:04.743Z", "by": "operator"}, "kind": "merchant", "name": "merchant-1", "sha256": "90270513a72a47b5471a5efa77d9609ac05b9c616a7efba3bb927bcadb4909dd", "prefixes": []}, {"act": {"at": "2026-12-25T12:04:04.76Z", "by": "operator"}, "kind": "operator", "name": "operator-1", "sha256": "bae2b6dcd35cc1ebd552ebd9cee345f235031615f2772c43ac259f836298ed78", "prefixes": []}, {"act": {"at": "2026-12-25T12:04:04.953Z", "by": "operator"}, "kind": "door", "name": "door-1", "sha256": "a88d5ac4ce91f2c89bd3f9099483900ec02838f02e31d773c32cfe951f84b1e6", "prefixes": []}], "withdrawn": [{"act": {"at": "2026-12-25T12:04:05.309Z", "by": "operator"}, "sha256": "bae2b6dcd35cc1ebd552ebd9cee345f235031615f2772c43ac259f836298ed78"}, {"act": {"at": "2026-12-25T12:04:05.314Z", "by": "operator"}, "sha256": "c60ce955f66808ca48629673de73de986b325f77b3ae33416838e95045ad4e85"}]}');


--
-- Data for Name: keys; Type: TABLE DATA; Schema: usher_subjects; Owner: -
--

INSERT INTO usher_subjects.keys VALUES ('claims', '\x9485d388336211ecc8a3557bacfdc802ac3796eb38f6a9a315882abd8dd78786', '2026-12-25 12:04:07.526812+00', NULL);


--
-- Data for Name: lines; Type: TABLE DATA; Schema: usher_webhooks; Owner: -
--

INSERT INTO usher_webhooks.lines VALUES ('shop', 'staff', '2026-12-25 12:04:08.079438+00', NULL, NULL, 38);
INSERT INTO usher_webhooks.lines VALUES ('shop', 'evening', '2026-12-25 12:04:08.821574+00', NULL, NULL, 10);


--
-- Data for Name: messages; Type: TABLE DATA; Schema: usher_webhooks; Owner: -
--

INSERT INTO usher_webhooks.messages VALUES ('shop', 'staff', 11, 0, 'staff-11-0-5e34d9fd', 'booking.confirmed', '{"data":{"booking":"830e0b0c-b333-4ab4-9194-5d0d31ee3a3e","hold":"43013fe9-8691-42d9-aa2c-a78327a353c3","late":false,"opening":"staff","payment_reference":"paid for S1","reference":"WFY-A9TW","seats":["S1"],"showing":"evening","ticket":"08db72ef0ac090a58dfa7e3189fec673fc4e1c2c036098c00d33e43246c65016"},"datacontenttype":"application/json","id":"staff-11-0-5e34d9fd","sequence":"00000000000000000011.0000","source":"/v1/openings/staff","specversion":"1.0","subject":"bookings/830e0b0c-b333-4ab4-9194-5d0d31ee3a3e","time":"2026-12-25T12:04:04.858Z","type":"booking.confirmed"}', 1798200244858, 0, 0, NULL, NULL);
INSERT INTO usher_webhooks.messages VALUES ('shop', 'staff', 17, 0, 'staff-17-0-d013c76c', 'seats.held', '{"data":{"expires_at":"2026-12-25T12:09:04.985Z","hold":"45d242ba-1978-43c2-9413-0d65a41ff9b4","opening":"staff","seats":["S2"],"showing":"evening","ticket":"34d7ee2ca7c94c894aed2ea608370348d4dfb6acdef56ba08eb28787543853e0"},"datacontenttype":"application/json","id":"staff-17-0-d013c76c","sequence":"00000000000000000017.0000","source":"/v1/openings/staff","specversion":"1.0","subject":"holds/45d242ba-1978-43c2-9413-0d65a41ff9b4","time":"2026-12-25T12:04:04.985Z","type":"seats.held"}', 1798200244985, 0, 0, NULL, NULL);
INSERT INTO usher_webhooks.messages VALUES ('shop', 'staff', 20, 0, 'staff-20-0-578ae55c', 'booking.confirmed', '{"data":{"booking":"e5f941e4-44ac-4156-b1a4-22f7cd3fd54f","hold":"45d242ba-1978-43c2-9413-0d65a41ff9b4","late":false,"opening":"staff","payment_reference":"paid for S2","reference":"RXN-AAKA","seats":["S2"],"showing":"evening","ticket":"34d7ee2ca7c94c894aed2ea608370348d4dfb6acdef56ba08eb28787543853e0"},"datacontenttype":"application/json","id":"staff-20-0-578ae55c","sequence":"00000000000000000020.0000","source":"/v1/openings/staff","specversion":"1.0","subject":"bookings/e5f941e4-44ac-4156-b1a4-22f7cd3fd54f","time":"2026-12-25T12:04:05.04Z","type":"booking.confirmed"}', 1798200245040, 0, 0, NULL, NULL);
INSERT INTO usher_webhooks.messages VALUES ('shop', 'staff', 26, 0, 'staff-26-0-3c2dda82', 'seats.held', '{"data":{"expires_at":"2026-12-25T12:09:05.133Z","hold":"f658b365-0b05-46aa-8608-e37365f0764f","opening":"staff","seats":["S3"],"showing":"evening","ticket":"801a0dfd7a90a651375b9e7092a1342041ff2fb727592b87d172c2b48645b0e6"},"datacontenttype":"application/json","id":"staff-26-0-3c2dda82","sequence":"00000000000000000026.0000","source":"/v1/openings/staff","specversion":"1.0","subject":"holds/f658b365-0b05-46aa-8608-e37365f0764f","time":"2026-12-25T12:04:05.133Z","type":"seats.held"}', 1798200245133, 0, 0, NULL, NULL);
INSERT INTO usher_webhooks.messages VALUES ('shop', 'staff', 29, 0, 'staff-29-0-24efbd7d', 'booking.confirmed', '{"data":{"booking":"158151c7-c1c9-457b-8346-a4f6b02b53f3","hold":"f658b365-0b05-46aa-8608-e37365f0764f","late":false,"opening":"staff","payment_reference":"paid for S3","reference":"QGE-ACCK","seats":["S3"],"showing":"evening","ticket":"801a0dfd7a90a651375b9e7092a1342041ff2fb727592b87d172c2b48645b0e6"},"datacontenttype":"application/json","id":"staff-29-0-24efbd7d","sequence":"00000000000000000029.0000","source":"/v1/openings/staff","specversion":"1.0","subject":"bookings/158151c7-c1c9-457b-8346-a4f6b02b53f3","time":"2026-12-25T12:04:05.167Z","type":"booking.confirmed"}', 1798200245167, 0, 0, NULL, NULL);
INSERT INTO usher_webhooks.messages VALUES ('shop', 'staff', 33, 0, 'staff-33-0-118bd8a0', 'booking.moved', '{"data":{"booking":"e5f941e4-44ac-4156-b1a4-22f7cd3fd54f","left":["S2"],"opening":"staff","payment_reference":"paid for S2","seats":["S4"],"showing":"evening","taken":["S4"],"ticket":"34d7ee2ca7c94c894aed2ea608370348d4dfb6acdef56ba08eb28787543853e0"},"datacontenttype":"application/json","id":"staff-33-0-118bd8a0","sequence":"00000000000000000033.0000","source":"/v1/openings/staff","specversion":"1.0","subject":"bookings/e5f941e4-44ac-4156-b1a4-22f7cd3fd54f","time":"2026-12-25T12:04:05.26Z","type":"booking.moved"}', 1798200245260, 0, 0, NULL, NULL);
INSERT INTO usher_webhooks.messages VALUES ('shop', 'staff', 34, 0, 'staff-34-0-c528842e', 'booking.cancelled', '{"data":{"booking":"158151c7-c1c9-457b-8346-a4f6b02b53f3","freed":["S3"],"opening":"staff","payment_reference":"paid for S3","refund":"158151c7-c1c9-457b-8346-a4f6b02b53f3.0","remaining":[],"showing":"evening","ticket":"801a0dfd7a90a651375b9e7092a1342041ff2fb727592b87d172c2b48645b0e6"},"datacontenttype":"application/json","id":"staff-34-0-c528842e","sequence":"00000000000000000034.0000","source":"/v1/openings/staff","specversion":"1.0","subject":"bookings/158151c7-c1c9-457b-8346-a4f6b02b53f3","time":"2026-12-25T12:04:05.264Z","type":"booking.cancelled"}', 1798200245264, 0, 0, NULL, NULL);
INSERT INTO usher_webhooks.messages VALUES ('shop', 'staff', 35, 0, 'staff-35-0-8815f8d8', 'refund.paid', '{"data":{"booking":"158151c7-c1c9-457b-8346-a4f6b02b53f3","opening":"staff","payment_reference":"paid for S3","refund":"158151c7-c1c9-457b-8346-a4f6b02b53f3.0","ticket":"801a0dfd7a90a651375b9e7092a1342041ff2fb727592b87d172c2b48645b0e6"},"datacontenttype":"application/json","id":"staff-35-0-8815f8d8","sequence":"00000000000000000035.0000","source":"/v1/openings/staff","specversion":"1.0","subject":"bookings/158151c7-c1c9-457b-8346-a4f6b02b53f3","time":"2026-12-25T12:04:05.269Z","type":"refund.paid"}', 1798200245269, 0, 0, NULL, NULL);
INSERT INTO usher_webhooks.messages VALUES ('shop', 'staff', 37, 0, 'staff-37-0-16d8e24a', 'showing.changed', '{"data":{"cancelled":false,"opening":"staff","plan":"hall","showing":"evening","starts_at":"2100-02-01T20:00:00Z","time_zone":"Asia/Seoul","title":"Late evening","titles":{}},"datacontenttype":"application/json","id":"staff-37-0-16d8e24a","sequence":"00000000000000000037.0000","source":"/v1/openings/staff","specversion":"1.0","subject":"showings/evening","time":"2026-12-25T12:04:05.275Z","type":"showing.changed"}', 1798200245275, 0, 0, NULL, NULL);
INSERT INTO usher_webhooks.messages VALUES ('shop', 'staff', 38, 0, 'staff-38-0-e548c4bd', 'showing.changed', '{"data":{"cancelled":false,"opening":"staff","plan":"larger","showing":"evening","starts_at":"2100-02-01T20:00:00Z","time_zone":"Asia/Seoul","title":"Late evening","titles":{}},"datacontenttype":"application/json","id":"staff-38-0-e548c4bd","sequence":"00000000000000000038.0000","source":"/v1/openings/staff","specversion":"1.0","subject":"showings/evening","time":"2026-12-25T12:04:05.293Z","type":"showing.changed"}', 1798200245293, 0, 0, NULL, NULL);
INSERT INTO usher_webhooks.messages VALUES ('shop', 'staff', 8, 0, 'staff-8-0-54a48b9f', 'seats.held', '{"data":{"expires_at":"2026-12-25T12:09:04.801Z","hold":"43013fe9-8691-42d9-aa2c-a78327a353c3","opening":"staff","seats":["S1"],"showing":"evening","ticket":"08db72ef0ac090a58dfa7e3189fec673fc4e1c2c036098c00d33e43246c65016"},"datacontenttype":"application/json","id":"staff-8-0-54a48b9f","sequence":"00000000000000000008.0000","source":"/v1/openings/staff","specversion":"1.0","subject":"holds/43013fe9-8691-42d9-aa2c-a78327a353c3","time":"2026-12-25T12:04:04.801Z","type":"seats.held"}', 1798200244801, 2, 0, 'answered 503 Service Unavailable', NULL);
INSERT INTO usher_webhooks.messages VALUES ('shop', 'evening', 9, 0, 'evening-9-0-164f749b', 'seats.held', '{"data":{"expires_at":"2026-12-25T12:09:07.419Z","hold":"06cdf41d-8e53-40dc-80cb-175629b67664","opening":"evening","seats":["S7","S8"],"showing":"evening","ticket":"4a73d7e1d459f37d877d43d75e703924f135d11f52d2b486ccc64d21754d69a5"},"datacontenttype":"application/json","id":"evening-9-0-164f749b","sequence":"00000000000000000009.0000","source":"/v1/openings/evening","specversion":"1.0","subject":"holds/06cdf41d-8e53-40dc-80cb-175629b67664","time":"2026-12-25T12:04:07.419Z","type":"seats.held"}', 1798200247419, 1, 0, 'answered 503 Service Unavailable', NULL);
INSERT INTO usher_webhooks.messages VALUES ('shop', 'evening', 10, 0, 'evening-10-0-7ab719c9', 'booking.confirmed', '{"data":{"booking":"7164bcf7-1307-4df9-8b5d-e94140f2fe9b","hold":"06cdf41d-8e53-40dc-80cb-175629b67664","late":false,"opening":"evening","payment_reference":"none","reference":"76T-CHWP","seats":["S7","S8"],"showing":"evening","ticket":"4a73d7e1d459f37d877d43d75e703924f135d11f52d2b486ccc64d21754d69a5"},"datacontenttype":"application/json","id":"evening-10-0-7ab719c9","sequence":"00000000000000000010.0000","source":"/v1/openings/evening","specversion":"1.0","subject":"bookings/7164bcf7-1307-4df9-8b5d-e94140f2fe9b","time":"2026-12-25T12:04:07.424Z","type":"booking.confirmed"}', 1798200247424, 0, 0, NULL, NULL);


--
-- Data for Name: receivers; Type: TABLE DATA; Schema: usher_webhooks; Owner: -
--

INSERT INTO usher_webhooks.receivers VALUES ('shop', 1798200242594);


--
-- Name: acts_id_seq; Type: SEQUENCE SET; Schema: public; Owner: -
--

SELECT pg_catalog.setval('public.acts_id_seq', 1, false);


--
-- Name: showings_rank_seq; Type: SEQUENCE SET; Schema: public; Owner: -
--

SELECT pg_catalog.setval('public.showings_rank_seq', 4, true);


--
-- Name: changes changes_pkey; Type: CONSTRAINT; Schema: analytics; Owner: -
--

ALTER TABLE ONLY analytics.changes
    ADD CONSTRAINT changes_pkey PRIMARY KEY (opening, at_offset, nth);


--
-- Name: conflicts conflicts_pkey; Type: CONSTRAINT; Schema: analytics; Owner: -
--

ALTER TABLE ONLY analytics.conflicts
    ADD CONSTRAINT conflicts_pkey PRIMARY KEY (opening, at_offset, showing, seat);


--
-- Name: holds holds_pkey; Type: CONSTRAINT; Schema: analytics; Owner: -
--

ALTER TABLE ONLY analytics.holds
    ADD CONSTRAINT holds_pkey PRIMARY KEY (opening, hold);


--
-- Name: marks marks_pkey; Type: CONSTRAINT; Schema: analytics; Owner: -
--

ALTER TABLE ONLY analytics.marks
    ADD CONSTRAINT marks_pkey PRIMARY KEY (partition);


--
-- Name: openings openings_pkey; Type: CONSTRAINT; Schema: analytics; Owner: -
--

ALTER TABLE ONLY analytics.openings
    ADD CONSTRAINT openings_pkey PRIMARY KEY (opening);


--
-- Name: plan_seats plan_seats_pkey; Type: CONSTRAINT; Schema: analytics; Owner: -
--

ALTER TABLE ONLY analytics.plan_seats
    ADD CONSTRAINT plan_seats_pkey PRIMARY KEY (opening, plan, seat);


--
-- Name: plans plans_pkey; Type: CONSTRAINT; Schema: analytics; Owner: -
--

ALTER TABLE ONLY analytics.plans
    ADD CONSTRAINT plans_pkey PRIMARY KEY (opening, plan);


--
-- Name: refusals refusals_pkey; Type: CONSTRAINT; Schema: analytics; Owner: -
--

ALTER TABLE ONLY analytics.refusals
    ADD CONSTRAINT refusals_pkey PRIMARY KEY (opening, at_offset, reason);


--
-- Name: sales sales_pkey; Type: CONSTRAINT; Schema: analytics; Owner: -
--

ALTER TABLE ONLY analytics.sales
    ADD CONSTRAINT sales_pkey PRIMARY KEY (opening, at_offset, showing);


--
-- Name: seat_events seat_events_pkey; Type: CONSTRAINT; Schema: analytics; Owner: -
--

ALTER TABLE ONLY analytics.seat_events
    ADD CONSTRAINT seat_events_pkey PRIMARY KEY (opening, at_offset, nth);


--
-- Name: showings showings_pkey; Type: CONSTRAINT; Schema: analytics; Owner: -
--

ALTER TABLE ONLY analytics.showings
    ADD CONSTRAINT showings_pkey PRIMARY KEY (opening, showing);


--
-- Name: visitors visitors_pkey; Type: CONSTRAINT; Schema: analytics; Owner: -
--

ALTER TABLE ONLY analytics.visitors
    ADD CONSTRAINT visitors_pkey PRIMARY KEY (opening, ticket);


--
-- Name: watermarks watermarks_pkey; Type: CONSTRAINT; Schema: analytics; Owner: -
--

ALTER TABLE ONLY analytics.watermarks
    ADD CONSTRAINT watermarks_pkey PRIMARY KEY (partition);


--
-- Name: _sqlx_migrations _sqlx_migrations_pkey; Type: CONSTRAINT; Schema: public; Owner: -
--

ALTER TABLE ONLY public._sqlx_migrations
    ADD CONSTRAINT _sqlx_migrations_pkey PRIMARY KEY (version);


--
-- Name: acts acts_pkey; Type: CONSTRAINT; Schema: public; Owner: -
--

ALTER TABLE ONLY public.acts
    ADD CONSTRAINT acts_pkey PRIMARY KEY (id);


--
-- Name: bookings bookings_pkey; Type: CONSTRAINT; Schema: public; Owner: -
--

ALTER TABLE ONLY public.bookings
    ADD CONSTRAINT bookings_pkey PRIMARY KEY (opening, booking);


--
-- Name: changed_seats changed_seats_pkey; Type: CONSTRAINT; Schema: public; Owner: -
--

ALTER TABLE ONLY public.changed_seats
    ADD CONSTRAINT changed_seats_pkey PRIMARY KEY (opening, showing, seat);


--
-- Name: holds holds_pkey; Type: CONSTRAINT; Schema: public; Owner: -
--

ALTER TABLE ONLY public.holds
    ADD CONSTRAINT holds_pkey PRIMARY KEY (opening, hold);


--
-- Name: log_ends log_ends_pkey; Type: CONSTRAINT; Schema: public; Owner: -
--

ALTER TABLE ONLY public.log_ends
    ADD CONSTRAINT log_ends_pkey PRIMARY KEY (projection, partition);


--
-- Name: operated operated_pkey; Type: CONSTRAINT; Schema: public; Owner: -
--

ALTER TABLE ONLY public.operated
    ADD CONSTRAINT operated_pkey PRIMARY KEY (opening, at_offset);


--
-- Name: places places_pkey; Type: CONSTRAINT; Schema: public; Owner: -
--

ALTER TABLE ONLY public.places
    ADD CONSTRAINT places_pkey PRIMARY KEY (projection, partition);


--
-- Name: plans plans_pkey; Type: CONSTRAINT; Schema: public; Owner: -
--

ALTER TABLE ONLY public.plans
    ADD CONSTRAINT plans_pkey PRIMARY KEY (opening, plan);


--
-- Name: refunds refunds_pkey; Type: CONSTRAINT; Schema: public; Owner: -
--

ALTER TABLE ONLY public.refunds
    ADD CONSTRAINT refunds_pkey PRIMARY KEY (opening, booking, seats_left);


--
-- Name: seat_steps seat_steps_pkey; Type: CONSTRAINT; Schema: public; Owner: -
--

ALTER TABLE ONLY public.seat_steps
    ADD CONSTRAINT seat_steps_pkey PRIMARY KEY (opening, showing, at_offset, nth);


--
-- Name: settlements settlements_pkey; Type: CONSTRAINT; Schema: public; Owner: -
--

ALTER TABLE ONLY public.settlements
    ADD CONSTRAINT settlements_pkey PRIMARY KEY (opening, hold, payment_reference);


--
-- Name: showings showings_pkey; Type: CONSTRAINT; Schema: public; Owner: -
--

ALTER TABLE ONLY public.showings
    ADD CONSTRAINT showings_pkey PRIMARY KEY (opening, showing);


--
-- Name: stops stops_pkey; Type: CONSTRAINT; Schema: public; Owner: -
--

ALTER TABLE ONLY public.stops
    ADD CONSTRAINT stops_pkey PRIMARY KEY (projection, partition);


--
-- Name: ticket_history ticket_history_pkey; Type: CONSTRAINT; Schema: public; Owner: -
--

ALTER TABLE ONLY public.ticket_history
    ADD CONSTRAINT ticket_history_pkey PRIMARY KEY (opening, ticket, at_offset);


--
-- Name: keys keys_pkey; Type: CONSTRAINT; Schema: usher_staff; Owner: -
--

ALTER TABLE ONLY usher_staff.keys
    ADD CONSTRAINT keys_pkey PRIMARY KEY (is_the_one);


--
-- Name: keys keys_pkey; Type: CONSTRAINT; Schema: usher_subjects; Owner: -
--

ALTER TABLE ONLY usher_subjects.keys
    ADD CONSTRAINT keys_pkey PRIMARY KEY (opening);


--
-- Name: lines lines_pkey; Type: CONSTRAINT; Schema: usher_webhooks; Owner: -
--

ALTER TABLE ONLY usher_webhooks.lines
    ADD CONSTRAINT lines_pkey PRIMARY KEY (receiver, opening);


--
-- Name: messages messages_pkey; Type: CONSTRAINT; Schema: usher_webhooks; Owner: -
--

ALTER TABLE ONLY usher_webhooks.messages
    ADD CONSTRAINT messages_pkey PRIMARY KEY (receiver, opening, at_offset, part);


--
-- Name: receivers receivers_pkey; Type: CONSTRAINT; Schema: usher_webhooks; Owner: -
--

ALTER TABLE ONLY usher_webhooks.receivers
    ADD CONSTRAINT receivers_pkey PRIMARY KEY (name);


--
-- Name: seat_events_by_booking; Type: INDEX; Schema: analytics; Owner: -
--

CREATE INDEX seat_events_by_booking ON analytics.seat_events USING btree (opening, booking) WHERE (booking IS NOT NULL);


--
-- Name: bookings_reference; Type: INDEX; Schema: public; Owner: -
--

CREATE UNIQUE INDEX bookings_reference ON public.bookings USING btree (opening, reference);


--
-- Name: messages_waiting; Type: INDEX; Schema: usher_webhooks; Owner: -
--

CREATE INDEX messages_waiting ON usher_webhooks.messages USING btree (receiver, opening, at_offset, part) WHERE (died_at IS NULL);


--
-- Name: conflicts_v1 _RETURN; Type: RULE; Schema: analytics; Owner: -
--

CREATE OR REPLACE VIEW analytics.conflicts_v1 AS
 SELECT conflicts.opening,
    conflicts.showing,
    conflicts.seat,
    (sum(conflicts.count))::bigint AS refusals,
    analytics.moment(min(conflicts.since)) AS since,
    analytics.moment(max(conflicts.until)) AS until,
    ((marks.partition || '.'::text) || marks."position") AS as_of,
    analytics.moment(marks.newest_at) AS as_of_at
   FROM (analytics.conflicts
     JOIN analytics.watermarks marks USING (partition))
  GROUP BY conflicts.opening, conflicts.showing, conflicts.seat, marks.partition;


--
-- PostgreSQL database dump complete
--

\unrestrict KjEw6VLJkK4ahPwYkMvdumcwEFHB6N2xHyv7ioyhA2JcYHbu6vvelYchMRz5CmM

