--
-- PostgreSQL database dump
--

\restrict akbT6sqlYVHmPx80HiUIwBtJG28S750DgRhTOtVclpyBtTUKvUagQ5aCZGgF4V1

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
-- Name: usher_snapshots; Type: SCHEMA; Schema: -; Owner: -
--

CREATE SCHEMA usher_snapshots;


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
-- Name: business_day(timestamp with time zone, text); Type: FUNCTION; Schema: analytics; Owner: -
--

CREATE FUNCTION analytics.business_day(at timestamp with time zone, time_zone text) RETURNS date
    LANGUAGE plpgsql STABLE
    AS $$
BEGIN
    RETURN (at AT TIME ZONE (':' || coalesce(time_zone, 'UTC')) - interval '5 hours')::date;
EXCEPTION WHEN invalid_parameter_value THEN
    RETURN NULL;
END $$;


--
-- Name: FUNCTION business_day(at timestamp with time zone, time_zone text); Type: COMMENT; Schema: analytics; Owner: -
--

COMMENT ON FUNCTION analytics.business_day(at timestamp with time zone, time_zone text) IS 'The day from 05:00 to 05:00 in a time zone, or in UTC for null. Null if Postgres does not know the zone.';


--
-- Name: channel(bytea); Type: FUNCTION; Schema: analytics; Owner: -
--

CREATE FUNCTION analytics.channel(ticket bytea) RETURNS text
    LANGUAGE sql IMMUTABLE PARALLEL SAFE
    AS $_$
    SELECT CASE WHEN substring(ticket FOR 2) = '\x0001'
                THEN substring(translate(encode(substring(ticket FROM 3), 'base64'), '+', '-') FROM '^([-0-9a-z]+)A*$') END
$_$;


--
-- Name: FUNCTION channel(ticket bytea); Type: COMMENT; Schema: analytics; Owner: -
--

COMMENT ON FUNCTION analytics.channel(ticket bytea) IS 'The name of the sales channel that a ticket is reserved for, or null.';


--
-- Name: moment(bigint); Type: FUNCTION; Schema: analytics; Owner: -
--

CREATE FUNCTION analytics.moment(millis bigint) RETURNS timestamp with time zone
    LANGUAGE sql IMMUTABLE STRICT PARALLEL SAFE
    AS $$ SELECT CASE WHEN millis >= -62135596800000 THEN to_timestamp(millis / 1000.0) END $$;


--
-- Name: FUNCTION moment(millis bigint); Type: COMMENT; Schema: analytics; Owner: -
--

COMMENT ON FUNCTION analytics.moment(millis bigint) IS 'Milliseconds since the epoch as a time.';


--
-- Name: showing_end(jsonb, bigint); Type: FUNCTION; Schema: analytics; Owner: -
--

CREATE FUNCTION analytics.showing_end(showing jsonb, sold_until_s bigint) RETURNS timestamp with time zone
    LANGUAGE sql STABLE PARALLEL SAFE
    AS $$
    SELECT analytics.moment(coalesce((showing ->> 'ends_at')::bigint,
                                     (showing ->> 'starts_at')::bigint + 1000 * greatest(coalesce(sold_until_s, 86400), 0)))
$$;


--
-- Name: FUNCTION showing_end(showing jsonb, sold_until_s bigint); Type: COMMENT; Schema: analytics; Owner: -
--

COMMENT ON FUNCTION analytics.showing_end(showing jsonb, sold_until_s bigint) IS 'A showing''s end or, without one, the end of its sale, but not before its start.';


SET default_tablespace = '';

SET default_table_access_method = heap;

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
    check_ins jsonb DEFAULT '[]'::jsonb NOT NULL,
    fares jsonb,
    former_references jsonb,
    seats_in integer,
    scans integer,
    changed bigint DEFAULT 0 NOT NULL,
    by_visitor boolean,
    collected_at bigint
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
-- Name: COLUMN bookings.fares; Type: COMMENT; Schema: public; Owner: -
--

COMMENT ON COLUMN public.bookings.fares IS 'As in holds, with the amounts that were stated as paid.';


--
-- Name: COLUMN bookings.seats_in; Type: COMMENT; Schema: public; Owner: -
--

COMMENT ON COLUMN public.bookings.seats_in IS 'How many seats are checked in. Null unless a check-in lists seats.';


--
-- Name: COLUMN bookings.scans; Type: COMMENT; Schema: public; Owner: -
--

COMMENT ON COLUMN public.bookings.scans IS 'How often the most used seat was checked in. Null unless a check-in lists seats.';


--
-- Name: COLUMN bookings.changed; Type: COMMENT; Schema: public; Owner: -
--

COMMENT ON COLUMN public.bookings.changed IS 'As in refunds.';


--
-- Name: COLUMN bookings.by_visitor; Type: COMMENT; Schema: public; Owner: -
--

COMMENT ON COLUMN public.bookings.by_visitor IS 'Whether the visitor confirmed the booking; null if an older release wrote the row.';


--
-- Name: COLUMN bookings.collected_at; Type: COMMENT; Schema: public; Owner: -
--

COMMENT ON COLUMN public.bookings.collected_at IS 'When staff recorded the payment at the venue.';


--
-- Name: is_unpaid(public.bookings); Type: FUNCTION; Schema: public; Owner: -
--

CREATE FUNCTION public.is_unpaid(booking public.bookings) RETURNS boolean
    LANGUAGE sql STABLE PARALLEL SAFE
    AS $$
    SELECT booking.collected_at IS NULL AND coalesce(booking.by_visitor, booking.payment_reference = 'none-' || booking.hold)
$$;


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
-- Name: check_ins; Type: TABLE; Schema: analytics; Owner: -
--

CREATE TABLE analytics.check_ins (
    opening text NOT NULL,
    partition integer NOT NULL,
    booking uuid NOT NULL,
    at_offset bigint NOT NULL,
    at bigint NOT NULL,
    check_in uuid NOT NULL,
    door text NOT NULL,
    seats text[] NOT NULL,
    entered_at bigint NOT NULL,
    undone_at bigint
);


--
-- Name: COLUMN check_ins.door; Type: COMMENT; Schema: analytics; Owner: -
--

COMMENT ON COLUMN analytics.check_ins.door IS 'A hash of the door''s name, which is free text.';


--
-- Name: COLUMN check_ins.seats; Type: COMMENT; Schema: analytics; Owner: -
--

COMMENT ON COLUMN analytics.check_ins.seats IS 'Where its guests sit now; empty for the whole booking.';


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
    (((scheduled.body ->> 'title'::text) = 'A rehearsal'::text) OR (scheduled.opening ~ '^rehearsal-1[0-9]{9}$'::text)) AS rehearsal,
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

COMMENT ON VIEW analytics.openings_v1 IS 'Every opening with its current rules.';


--
-- Name: COLUMN openings_v1.opening; Type: COMMENT; Schema: analytics; Owner: -
--

COMMENT ON COLUMN analytics.openings_v1.opening IS 'The opening''s id.';


--
-- Name: COLUMN openings_v1.title; Type: COMMENT; Schema: analytics; Owner: -
--

COMMENT ON COLUMN analytics.openings_v1.title IS 'The opening''s title when it was scheduled.';


--
-- Name: COLUMN openings_v1.rehearsal; Type: COMMENT; Schema: analytics; Owner: -
--

COMMENT ON COLUMN analytics.openings_v1.rehearsal IS 'Whether the opening is a rehearsal with simulated visitors.';


--
-- Name: COLUMN openings_v1.opened_at; Type: COMMENT; Schema: analytics; Owner: -
--

COMMENT ON COLUMN analytics.openings_v1.opened_at IS 'When admissions began; null: not yet.';


--
-- Name: COLUMN openings_v1.rules; Type: COMMENT; Schema: analytics; Owner: -
--

COMMENT ON COLUMN analytics.openings_v1.rules IS 'The opening''s current policy.';


--
-- Name: COLUMN openings_v1.as_of; Type: COMMENT; Schema: analytics; Owner: -
--

COMMENT ON COLUMN analytics.openings_v1.as_of IS 'The partition and log position that the row reflects, as in the HTTP API.';


--
-- Name: COLUMN openings_v1.behind; Type: COMMENT; Schema: analytics; Owner: -
--

COMMENT ON COLUMN analytics.openings_v1.behind IS 'How many records of the log are not applied yet.';


--
-- Name: outcome_marks; Type: TABLE; Schema: analytics; Owner: -
--

CREATE TABLE analytics.outcome_marks (
    partition integer NOT NULL,
    "position" bigint NOT NULL
);


--
-- Name: TABLE outcome_marks; Type: COMMENT; Schema: analytics; Owner: -
--

COMMENT ON TABLE analytics.outcome_marks IS 'How far the projection outcomes has read the log.';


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
-- Name: freshness_v1; Type: VIEW; Schema: analytics; Owner: -
--

CREATE VIEW analytics.freshness_v1 AS
 SELECT openings.opening,
    openings.rehearsal,
    ((slowest.partition || '.'::text) || slowest."position") AS as_of,
        CASE
            WHEN (slowest.log_end IS NOT NULL) THEN GREATEST((slowest.log_end - slowest."position"), (0)::bigint)
            ELSE NULL::bigint
        END AS behind
   FROM (analytics.openings_v1 openings
     CROSS JOIN LATERAL ( SELECT marks.partition,
            marks.log_end,
            LEAST(marks."position", COALESCE(watermarks."position", (0)::bigint), COALESCE(outcome_marks."position", (0)::bigint)) AS "position"
           FROM ((analytics.marks
             LEFT JOIN analytics.watermarks USING (partition))
             LEFT JOIN analytics.outcome_marks USING (partition))
          WHERE (marks.partition = ( SELECT changes.partition
                   FROM analytics.changes
                  WHERE (changes.opening = openings.opening)
                  ORDER BY changes.at_offset
                 LIMIT 1))
         LIMIT 1) slowest);


--
-- Name: VIEW freshness_v1; Type: COMMENT; Schema: analytics; Owner: -
--

COMMENT ON VIEW analytics.freshness_v1 IS 'How current visitors_v1, bookings_v1, refunds_v1, check_ins_v1 and showings_v1 are. They combine three projections, so their rows may be incomplete until behind is 0.';


--
-- Name: COLUMN freshness_v1.opening; Type: COMMENT; Schema: analytics; Owner: -
--

COMMENT ON COLUMN analytics.freshness_v1.opening IS 'The opening''s id.';


--
-- Name: COLUMN freshness_v1.rehearsal; Type: COMMENT; Schema: analytics; Owner: -
--

COMMENT ON COLUMN analytics.freshness_v1.rehearsal IS 'Whether the opening is a rehearsal with simulated visitors.';


--
-- Name: COLUMN freshness_v1.as_of; Type: COMMENT; Schema: analytics; Owner: -
--

COMMENT ON COLUMN analytics.freshness_v1.as_of IS 'The partition and log position that the row reflects, as in the HTTP API.';


--
-- Name: COLUMN freshness_v1.behind; Type: COMMENT; Schema: analytics; Owner: -
--

COMMENT ON COLUMN analytics.freshness_v1.behind IS 'How many records of the log are not applied yet.';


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
    number text DEFAULT ''::text NOT NULL,
    own_price boolean DEFAULT false NOT NULL
);


--
-- Name: COLUMN plan_seats.amount; Type: COMMENT; Schema: analytics; Owner: -
--

COMMENT ON COLUMN analytics.plan_seats.amount IS 'Its own price or its category''s, in the currency''s smallest unit.';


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
    on_sale text[],
    hall_name text
);


--
-- Name: COLUMN plans.on_sale; Type: COMMENT; Schema: analytics; Owner: -
--

COMMENT ON COLUMN analytics.plans.on_sale IS 'Those of its seats that a new showing has not blocked.';


--
-- Name: COLUMN plans.hall_name; Type: COMMENT; Schema: analytics; Owner: -
--

COMMENT ON COLUMN analytics.plans.hall_name IS 'The hall''s name for people, which may be blank.';


--
-- Name: refunds; Type: TABLE; Schema: analytics; Owner: -
--

CREATE TABLE analytics.refunds (
    opening text NOT NULL,
    partition integer NOT NULL,
    booking uuid NOT NULL,
    seats_left bigint NOT NULL,
    at_offset bigint NOT NULL,
    at bigint NOT NULL,
    hold uuid,
    reason text,
    seats jsonb NOT NULL,
    fares jsonb NOT NULL,
    paid_at bigint
);


--
-- Name: COLUMN refunds.reason; Type: COMMENT; Schema: analytics; Owner: -
--

COMMENT ON COLUMN analytics.refunds.reason IS 'Why a payment for the hold booked nothing. Both are null for a cancellation.';


--
-- Name: COLUMN refunds.seats; Type: COMMENT; Schema: analytics; Owner: -
--

COMMENT ON COLUMN analytics.refunds.seats IS 'Empty: those of the hold, or unknown ones if the reason is other-seats.';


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
    times bigint DEFAULT 1 NOT NULL,
    fares jsonb
);


--
-- Name: TABLE seat_events; Type: COMMENT; Schema: analytics; Owner: -
--

COMMENT ON TABLE analytics.seat_events IS 'What happened to seats: held, swapped, extended, paying, released, expired, booked, booked_late, cancelled, refund, refused.';


--
-- Name: unpaid_bookings; Type: TABLE; Schema: analytics; Owner: -
--

CREATE TABLE analytics.unpaid_bookings (
    opening text NOT NULL,
    partition integer NOT NULL,
    booking uuid NOT NULL
);


--
-- Name: TABLE unpaid_bookings; Type: COMMENT; Schema: analytics; Owner: -
--

COMMENT ON TABLE analytics.unpaid_bookings IS 'Bookings that their visitors confirmed, until staff record the payment.';


--
-- Name: booked_seats_v1; Type: VIEW; Schema: analytics; Owner: -
--

CREATE VIEW analytics.booked_seats_v1 AS
 SELECT openings.opening,
    openings.rehearsal,
    sold.showing,
    sold.title,
    sold.starts_at,
    sold.venue,
    sold.hall,
    sold.seat,
    sold.zone,
    sold."row",
    sold.number,
    sold.category,
    sold.ticket_type,
    sold.sold_by,
    sold.channel,
    sold.ticket,
    sold.booking,
    sold.booked_at,
    sold.cancelled_at,
    sold.currency,
    sold.paid,
    sold.due,
    sold.refunded,
    sold.refund_paid_at,
    sold.checked_in_at,
    openings.as_of,
    openings.behind
   FROM (analytics.freshness_v1 openings
     CROSS JOIN LATERAL ( SELECT booked.showing,
            shown.title,
            analytics.moment(shown.starts_at) AS starts_at,
            shown.venue,
            COALESCE(( SELECT plans.hall_name
                   FROM analytics.plans
                  WHERE ((plans.opening = booked.opening) AND (plans.plan = shown.plan) AND (plans.hall_name ~ '\S'::text))), shown.plan) AS hall,
            seats.seat,
            place.zone,
            place."row",
            place.number,
            place.category,
            (seats.fare ->> 'ticket_type'::text) AS ticket_type,
                CASE
                    WHEN (booked.ticket = decode(repeat('00'::text, 32), 'hex'::text)) THEN 'staff'::text
                    WHEN (analytics.channel(booked.ticket) IS NULL) THEN 'queue'::text
                    ELSE 'channel'::text
                END AS sold_by,
            analytics.channel(booked.ticket) AS channel,
            NULLIF(encode(booked.ticket, 'hex'::text), repeat('0'::text, 64)) AS ticket,
            booked.booking,
            analytics.moment(booked.at) AS booked_at,
                CASE
                    WHEN (seats.what = 'cancelled'::text) THEN analytics.moment(seats.at)
                    ELSE NULL::timestamp with time zone
                END AS cancelled_at,
            price.currency,
            (price.amount * (((seats.what <> 'cancelled'::text) OR (refund.at IS NOT NULL)))::integer) AS paid,
            (price.amount * (((seats.what <> 'cancelled'::text) AND ( SELECT (count(*) > 0)
                   FROM analytics.unpaid_bookings
                  WHERE ((unpaid_bookings.opening = booked.opening) AND (unpaid_bookings.booking = booked.booking)))))::integer) AS due,
            (price.amount * ((refund.at IS NOT NULL))::integer) AS refunded,
            analytics.moment(refund.paid_at) AS refund_paid_at,
                CASE
                    WHEN (seats.what <> 'cancelled'::text) THEN analytics.moment(( SELECT min(check_ins.entered_at) AS min
                       FROM analytics.check_ins
                      WHERE ((check_ins.opening = booked.opening) AND (check_ins.booking = booked.booking) AND (check_ins.undone_at IS NULL) AND ((cardinality(check_ins.seats) = 0) OR (seats.seat = ANY (check_ins.seats))))))
                    ELSE NULL::timestamp with time zone
                END AS checked_in_at
           FROM (((((analytics.seat_events booked
             CROSS JOIN LATERAL ( SELECT (changes.body ->> 'title'::text) AS title,
                    ((changes.body ->> 'starts_at'::text))::bigint AS starts_at,
                    (changes.body ->> 'venue'::text) AS venue,
                    (changes.body ->> 'plan'::text) AS plan
                   FROM analytics.changes
                  WHERE ((changes.opening = booked.opening) AND ((changes.body ->> 'showing'::text) = booked.showing))
                  ORDER BY changes.at_offset DESC
                 LIMIT 1) shown)
             JOIN LATERAL ( SELECT seat.value AS seat,
                    events.what,
                    events.at,
                    events.at_offset,
                    (events.fares -> seat.value) AS fare,
                    (row_number() OVER (PARTITION BY seat.value ORDER BY events.at_offset DESC, events.nth DESC) = 1) AS is_latest
                   FROM analytics.seat_events events,
                    LATERAL jsonb_array_elements_text(events.seats) seat(value)
                  WHERE ((events.opening = booked.opening) AND (events.booking = booked.booking) AND (events.what <> 'refund'::text))) seats ON (((seats.what = 'cancelled'::text) OR (seats.is_latest AND (seats.what <> 'moved_from'::text)))))
             LEFT JOIN LATERAL ( SELECT plan_seats.opening,
                    plan_seats.partition,
                    plan_seats.plan,
                    plan_seats.seat,
                    plan_seats.category,
                    plan_seats.blocked,
                    plan_seats.amount,
                    plan_seats.currency,
                    plan_seats.zone,
                    plan_seats."row",
                    plan_seats.number,
                    plan_seats.own_price
                   FROM analytics.plan_seats
                  WHERE ((plan_seats.opening = booked.opening) AND (plan_seats.plan = shown.plan) AND (plan_seats.seat = seats.seat))
                 LIMIT 1) place ON (true))
             LEFT JOIN LATERAL ( SELECT refunds.at,
                    refunds.paid_at
                   FROM analytics.refunds
                  WHERE ((seats.what = 'cancelled'::text) AND (refunds.opening = booked.opening) AND (refunds.booking = booked.booking) AND (refunds.at_offset = seats.at_offset))
                 LIMIT 1) refund ON (true))
             CROSS JOIN LATERAL ( SELECT
                        CASE
                            WHEN (seats.fare IS NULL) THEN place.currency
                            ELSE (seats.fare #>> '{price,currency}'::text[])
                        END AS currency,
                        CASE
                            WHEN (seats.fare IS NULL) THEN place.amount
                            ELSE ((seats.fare #>> '{price,amount}'::text[]))::bigint
                        END AS amount) price)
          WHERE ((booked.opening = openings.opening) AND (booked.what = ANY (ARRAY['booked'::text, 'booked_late'::text])))
          ORDER BY booked.opening) sold);


--
-- Name: VIEW booked_seats_v1; Type: COMMENT; Schema: analytics; Owner: -
--

COMMENT ON VIEW analytics.booked_seats_v1 IS 'Every seat that was booked, including cancelled ones. A moved booking has only its new seats. sum(paid - refunded) includes amounts that were never collected; for revenue, use booked_seats_v2.';


--
-- Name: COLUMN booked_seats_v1.opening; Type: COMMENT; Schema: analytics; Owner: -
--

COMMENT ON COLUMN analytics.booked_seats_v1.opening IS 'The opening''s id.';


--
-- Name: COLUMN booked_seats_v1.rehearsal; Type: COMMENT; Schema: analytics; Owner: -
--

COMMENT ON COLUMN analytics.booked_seats_v1.rehearsal IS 'Whether the opening is a rehearsal with simulated visitors.';


--
-- Name: COLUMN booked_seats_v1.showing; Type: COMMENT; Schema: analytics; Owner: -
--

COMMENT ON COLUMN analytics.booked_seats_v1.showing IS 'The showing''s id.';


--
-- Name: COLUMN booked_seats_v1.title; Type: COMMENT; Schema: analytics; Owner: -
--

COMMENT ON COLUMN analytics.booked_seats_v1.title IS 'The film or performance.';


--
-- Name: COLUMN booked_seats_v1.starts_at; Type: COMMENT; Schema: analytics; Owner: -
--

COMMENT ON COLUMN analytics.booked_seats_v1.starts_at IS 'When the showing starts.';


--
-- Name: COLUMN booked_seats_v1.venue; Type: COMMENT; Schema: analytics; Owner: -
--

COMMENT ON COLUMN analytics.booked_seats_v1.venue IS 'The cinema or theatre; null: none was given.';


--
-- Name: COLUMN booked_seats_v1.hall; Type: COMMENT; Schema: analytics; Owner: -
--

COMMENT ON COLUMN analytics.booked_seats_v1.hall IS 'The name of the showing''s current hall, or its plan''s id if it has none.';


--
-- Name: COLUMN booked_seats_v1.seat; Type: COMMENT; Schema: analytics; Owner: -
--

COMMENT ON COLUMN analytics.booked_seats_v1.seat IS 'The seat''s id in its plan.';


--
-- Name: COLUMN booked_seats_v1.zone; Type: COMMENT; Schema: analytics; Owner: -
--

COMMENT ON COLUMN analytics.booked_seats_v1.zone IS 'The floor or section; empty if the plan names none.';


--
-- Name: COLUMN booked_seats_v1."row"; Type: COMMENT; Schema: analytics; Owner: -
--

COMMENT ON COLUMN analytics.booked_seats_v1."row" IS 'The label of the seat''s row or table.';


--
-- Name: COLUMN booked_seats_v1.number; Type: COMMENT; Schema: analytics; Owner: -
--

COMMENT ON COLUMN analytics.booked_seats_v1.number IS 'The label of the seat within its row.';


--
-- Name: COLUMN booked_seats_v1.category; Type: COMMENT; Schema: analytics; Owner: -
--

COMMENT ON COLUMN analytics.booked_seats_v1.category IS 'The seat''s price category.';


--
-- Name: COLUMN booked_seats_v1.ticket_type; Type: COMMENT; Schema: analytics; Owner: -
--

COMMENT ON COLUMN analytics.booked_seats_v1.ticket_type IS 'Such as Adult or Youth; null: the showing had no ticket types.';


--
-- Name: COLUMN booked_seats_v1.sold_by; Type: COMMENT; Schema: analytics; Owner: -
--

COMMENT ON COLUMN analytics.booked_seats_v1.sold_by IS 'queue (a visitor), channel (a sales channel) or staff (the box office).';


--
-- Name: COLUMN booked_seats_v1.channel; Type: COMMENT; Schema: analytics; Owner: -
--

COMMENT ON COLUMN analytics.booked_seats_v1.channel IS 'The sales channel''s name; null unless sold_by is channel.';


--
-- Name: COLUMN booked_seats_v1.ticket; Type: COMMENT; Schema: analytics; Owner: -
--

COMMENT ON COLUMN analytics.booked_seats_v1.ticket IS 'As in bookings_v1.';


--
-- Name: COLUMN booked_seats_v1.booking; Type: COMMENT; Schema: analytics; Owner: -
--

COMMENT ON COLUMN analytics.booked_seats_v1.booking IS 'The booking''s id.';


--
-- Name: COLUMN booked_seats_v1.booked_at; Type: COMMENT; Schema: analytics; Owner: -
--

COMMENT ON COLUMN analytics.booked_seats_v1.booked_at IS 'When the booking was confirmed.';


--
-- Name: COLUMN booked_seats_v1.cancelled_at; Type: COMMENT; Schema: analytics; Owner: -
--

COMMENT ON COLUMN analytics.booked_seats_v1.cancelled_at IS 'When the seat was cancelled; null: it is still booked.';


--
-- Name: COLUMN booked_seats_v1.currency; Type: COMMENT; Schema: analytics; Owner: -
--

COMMENT ON COLUMN analytics.booked_seats_v1.currency IS 'ISO 4217; null: no price is known, and the amounts are null too.';


--
-- Name: COLUMN booked_seats_v1.paid; Type: COMMENT; Schema: analytics; Owner: -
--

COMMENT ON COLUMN analytics.booked_seats_v1.paid IS 'What the seat was sold for, in the currency''s smallest unit, including due; 0 if it was cancelled as unpaid.';


--
-- Name: COLUMN booked_seats_v1.due; Type: COMMENT; Schema: analytics; Owner: -
--

COMMENT ON COLUMN analytics.booked_seats_v1.due IS 'The part of paid that staff have not recorded as collected at the venue; otherwise 0.';


--
-- Name: COLUMN booked_seats_v1.refunded; Type: COMMENT; Schema: analytics; Owner: -
--

COMMENT ON COLUMN analytics.booked_seats_v1.refunded IS 'What its cancellation refunds, whether or not that was paid out yet; otherwise 0.';


--
-- Name: COLUMN booked_seats_v1.refund_paid_at; Type: COMMENT; Schema: analytics; Owner: -
--

COMMENT ON COLUMN analytics.booked_seats_v1.refund_paid_at IS 'When the refund was marked as paid; null: there is none, or it is still owed.';


--
-- Name: COLUMN booked_seats_v1.checked_in_at; Type: COMMENT; Schema: analytics; Owner: -
--

COMMENT ON COLUMN analytics.booked_seats_v1.checked_in_at IS 'When its guest first came in, not counting undone check-ins; null: nobody did, or it is cancelled.';


--
-- Name: COLUMN booked_seats_v1.as_of; Type: COMMENT; Schema: analytics; Owner: -
--

COMMENT ON COLUMN analytics.booked_seats_v1.as_of IS 'The partition and log position that the row reflects, as in the HTTP API.';


--
-- Name: COLUMN booked_seats_v1.behind; Type: COMMENT; Schema: analytics; Owner: -
--

COMMENT ON COLUMN analytics.booked_seats_v1.behind IS 'How many records of the log are not applied yet.';


--
-- Name: venue_payments; Type: TABLE; Schema: analytics; Owner: -
--

CREATE TABLE analytics.venue_payments (
    opening text NOT NULL,
    partition integer NOT NULL,
    booking uuid NOT NULL,
    at bigint
);


--
-- Name: TABLE venue_payments; Type: COMMENT; Schema: analytics; Owner: -
--

COMMENT ON TABLE analytics.venue_payments IS 'Bookings that were paid at the venue, unless they are in unpaid_bookings.';


--
-- Name: COLUMN venue_payments.at; Type: COMMENT; Schema: analytics; Owner: -
--

COMMENT ON COLUMN analytics.venue_payments.at IS 'When staff recorded the payment; null if an older release projected it.';


--
-- Name: booked_seats_v2; Type: VIEW; Schema: analytics; Owner: -
--

CREATE VIEW analytics.booked_seats_v2 AS
 SELECT openings.opening,
    openings.rehearsal,
    sold.showing,
    sold.title,
    sold.starts_at,
    sold.ends_at,
    sold.business_day,
    sold.venue,
    sold.hall,
    sold.seat,
    sold.zone,
    sold."row",
    sold.number,
    sold.category,
    sold.ticket_type,
    sold.sold_by,
    sold.channel,
    sold.ticket,
    sold.booking,
    sold.booked_at,
    sold.cancelled_at,
    sold.currency,
    sold.paid,
    sold.paid_online,
    sold.collected,
    sold.collected_at,
    sold.collected_day,
    sold.due,
    sold.refunded,
    sold.refund_paid_at,
    sold.checked_in_at,
    sold.as_of,
    sold.behind
   FROM ((analytics.openings_v1 openings
     CROSS JOIN LATERAL ( SELECT ((openings.rules ->> 'sold_until_s'::text))::bigint AS sold_until_s
         OFFSET 0) policy)
     CROSS JOIN LATERAL ( SELECT seats.showing,
            seats.title,
            seats.starts_at,
            analytics.showing_end(shown.body, policy.sold_until_s) AS ends_at,
            analytics.business_day(seats.starts_at, (shown.body ->> 'time_zone'::text)) AS business_day,
            seats.venue,
            seats.hall,
            seats.seat,
            seats.zone,
            seats."row",
            seats.number,
            seats.category,
            seats.ticket_type,
            seats.sold_by,
            seats.channel,
            seats.ticket,
            seats.booking,
            seats.booked_at,
            seats.cancelled_at,
            seats.currency,
            seats.paid,
            ((seats.paid - seats.due) * ((NOT payment.at_venue))::integer) AS paid_online,
            ((seats.paid - seats.due) * (payment.at_venue)::integer) AS collected,
                CASE
                    WHEN (seats.paid > seats.due) THEN payment.at
                    ELSE NULL::timestamp with time zone
                END AS collected_at,
                CASE
                    WHEN ((seats.paid > seats.due) AND payment.at_venue) THEN analytics.business_day(payment.at, (shown.body ->> 'time_zone'::text))
                    ELSE NULL::date
                END AS collected_day,
            seats.due,
            seats.refunded,
            seats.refund_paid_at,
            seats.checked_in_at,
            seats.as_of,
            seats.behind
           FROM ((analytics.booked_seats_v1 seats
             CROSS JOIN LATERAL ( SELECT changes.body
                   FROM analytics.changes
                  WHERE ((changes.opening = seats.opening) AND ((changes.body ->> 'showing'::text) = seats.showing))
                  ORDER BY changes.at_offset DESC
                 LIMIT 1) shown)
             CROSS JOIN LATERAL ( SELECT ((seats.sold_by = 'staff'::text) OR (count(*) > 0)) AS at_venue,
                        CASE
                            WHEN (seats.sold_by = 'staff'::text) THEN seats.booked_at
                            ELSE analytics.moment(min(venue_payments.at))
                        END AS at
                   FROM analytics.venue_payments
                  WHERE ((venue_payments.opening = seats.opening) AND (venue_payments.booking = seats.booking))) payment)
          WHERE (seats.opening = openings.opening)
          ORDER BY seats.opening) sold);


--
-- Name: VIEW booked_seats_v2; Type: COMMENT; Schema: analytics; Owner: -
--

COMMENT ON VIEW analytics.booked_seats_v2 IS 'Every seat that was booked, by any seller. Revenue is paid_online + collected + due of the seats without cancelled_at, but due counts only until ends_at: after that, it was never collected.';


--
-- Name: COLUMN booked_seats_v2.opening; Type: COMMENT; Schema: analytics; Owner: -
--

COMMENT ON COLUMN analytics.booked_seats_v2.opening IS 'The opening''s id.';


--
-- Name: COLUMN booked_seats_v2.rehearsal; Type: COMMENT; Schema: analytics; Owner: -
--

COMMENT ON COLUMN analytics.booked_seats_v2.rehearsal IS 'Whether the opening is a rehearsal with simulated visitors.';


--
-- Name: COLUMN booked_seats_v2.showing; Type: COMMENT; Schema: analytics; Owner: -
--

COMMENT ON COLUMN analytics.booked_seats_v2.showing IS 'The showing''s id.';


--
-- Name: COLUMN booked_seats_v2.title; Type: COMMENT; Schema: analytics; Owner: -
--

COMMENT ON COLUMN analytics.booked_seats_v2.title IS 'The film or performance.';


--
-- Name: COLUMN booked_seats_v2.starts_at; Type: COMMENT; Schema: analytics; Owner: -
--

COMMENT ON COLUMN analytics.booked_seats_v2.starts_at IS 'When the showing starts.';


--
-- Name: COLUMN booked_seats_v2.ends_at; Type: COMMENT; Schema: analytics; Owner: -
--

COMMENT ON COLUMN analytics.booked_seats_v2.ends_at IS 'When the showing ends. If no end was given, when its sale ends (sold_until_s), but not before it starts.';


--
-- Name: COLUMN booked_seats_v2.business_day; Type: COMMENT; Schema: analytics; Owner: -
--

COMMENT ON COLUMN analytics.booked_seats_v2.business_day IS 'The day that the showing counts towards, from 05:00 to 05:00 in its time zone, or in UTC without one.';


--
-- Name: COLUMN booked_seats_v2.venue; Type: COMMENT; Schema: analytics; Owner: -
--

COMMENT ON COLUMN analytics.booked_seats_v2.venue IS 'The cinema or theatre; null: none was given.';


--
-- Name: COLUMN booked_seats_v2.hall; Type: COMMENT; Schema: analytics; Owner: -
--

COMMENT ON COLUMN analytics.booked_seats_v2.hall IS 'The name of the showing''s current hall, or its plan''s id if it has none.';


--
-- Name: COLUMN booked_seats_v2.seat; Type: COMMENT; Schema: analytics; Owner: -
--

COMMENT ON COLUMN analytics.booked_seats_v2.seat IS 'The seat''s id in its plan.';


--
-- Name: COLUMN booked_seats_v2.zone; Type: COMMENT; Schema: analytics; Owner: -
--

COMMENT ON COLUMN analytics.booked_seats_v2.zone IS 'The floor or section; empty if the plan names none.';


--
-- Name: COLUMN booked_seats_v2."row"; Type: COMMENT; Schema: analytics; Owner: -
--

COMMENT ON COLUMN analytics.booked_seats_v2."row" IS 'The label of the seat''s row or table.';


--
-- Name: COLUMN booked_seats_v2.number; Type: COMMENT; Schema: analytics; Owner: -
--

COMMENT ON COLUMN analytics.booked_seats_v2.number IS 'The label of the seat within its row.';


--
-- Name: COLUMN booked_seats_v2.category; Type: COMMENT; Schema: analytics; Owner: -
--

COMMENT ON COLUMN analytics.booked_seats_v2.category IS 'The seat''s price category.';


--
-- Name: COLUMN booked_seats_v2.ticket_type; Type: COMMENT; Schema: analytics; Owner: -
--

COMMENT ON COLUMN analytics.booked_seats_v2.ticket_type IS 'Such as Adult or Youth; null: the showing had no ticket types.';


--
-- Name: COLUMN booked_seats_v2.sold_by; Type: COMMENT; Schema: analytics; Owner: -
--

COMMENT ON COLUMN analytics.booked_seats_v2.sold_by IS 'queue (a visitor), channel (a sales channel) or staff (the box office).';


--
-- Name: COLUMN booked_seats_v2.channel; Type: COMMENT; Schema: analytics; Owner: -
--

COMMENT ON COLUMN analytics.booked_seats_v2.channel IS 'The sales channel''s name; null unless sold_by is channel.';


--
-- Name: COLUMN booked_seats_v2.ticket; Type: COMMENT; Schema: analytics; Owner: -
--

COMMENT ON COLUMN analytics.booked_seats_v2.ticket IS 'As in bookings_v1.';


--
-- Name: COLUMN booked_seats_v2.booking; Type: COMMENT; Schema: analytics; Owner: -
--

COMMENT ON COLUMN analytics.booked_seats_v2.booking IS 'The booking''s id.';


--
-- Name: COLUMN booked_seats_v2.booked_at; Type: COMMENT; Schema: analytics; Owner: -
--

COMMENT ON COLUMN analytics.booked_seats_v2.booked_at IS 'When the booking was confirmed.';


--
-- Name: COLUMN booked_seats_v2.cancelled_at; Type: COMMENT; Schema: analytics; Owner: -
--

COMMENT ON COLUMN analytics.booked_seats_v2.cancelled_at IS 'When the seat was cancelled; null: it is still booked.';


--
-- Name: COLUMN booked_seats_v2.currency; Type: COMMENT; Schema: analytics; Owner: -
--

COMMENT ON COLUMN analytics.booked_seats_v2.currency IS 'ISO 4217; null: no price is known, and the amounts are null too.';


--
-- Name: COLUMN booked_seats_v2.paid; Type: COMMENT; Schema: analytics; Owner: -
--

COMMENT ON COLUMN analytics.booked_seats_v2.paid IS 'What the seat was sold for, in the currency''s smallest unit, including due; 0 if it was cancelled as unpaid.';


--
-- Name: COLUMN booked_seats_v2.paid_online; Type: COMMENT; Schema: analytics; Owner: -
--

COMMENT ON COLUMN analytics.booked_seats_v2.paid_online IS 'The part of paid that the shop or a sales channel took, before any refund.';


--
-- Name: COLUMN booked_seats_v2.collected; Type: COMMENT; Schema: analytics; Owner: -
--

COMMENT ON COLUMN analytics.booked_seats_v2.collected IS 'The part of paid that staff took at the venue, including box office sales, before any refund.';


--
-- Name: COLUMN booked_seats_v2.collected_at; Type: COMMENT; Schema: analytics; Owner: -
--

COMMENT ON COLUMN analytics.booked_seats_v2.collected_at IS 'When staff took collected; null if that is 0.';


--
-- Name: COLUMN booked_seats_v2.collected_day; Type: COMMENT; Schema: analytics; Owner: -
--

COMMENT ON COLUMN analytics.booked_seats_v2.collected_day IS 'The business day of collected_at, in the showing''s time zone.';


--
-- Name: COLUMN booked_seats_v2.due; Type: COMMENT; Schema: analytics; Owner: -
--

COMMENT ON COLUMN analytics.booked_seats_v2.due IS 'The part of paid that is unpaid. It is still due until ends_at, and never collected after that.';


--
-- Name: COLUMN booked_seats_v2.refunded; Type: COMMENT; Schema: analytics; Owner: -
--

COMMENT ON COLUMN analytics.booked_seats_v2.refunded IS 'What its cancellation refunds, whether or not that was paid out yet; otherwise 0.';


--
-- Name: COLUMN booked_seats_v2.refund_paid_at; Type: COMMENT; Schema: analytics; Owner: -
--

COMMENT ON COLUMN analytics.booked_seats_v2.refund_paid_at IS 'When the refund was marked as paid; null: there is none, or it is still owed.';


--
-- Name: COLUMN booked_seats_v2.checked_in_at; Type: COMMENT; Schema: analytics; Owner: -
--

COMMENT ON COLUMN analytics.booked_seats_v2.checked_in_at IS 'When its guest first came in, not counting undone check-ins; null: nobody did, or it is cancelled.';


--
-- Name: COLUMN booked_seats_v2.as_of; Type: COMMENT; Schema: analytics; Owner: -
--

COMMENT ON COLUMN analytics.booked_seats_v2.as_of IS 'The partition and log position that the row reflects, as in the HTTP API.';


--
-- Name: COLUMN booked_seats_v2.behind; Type: COMMENT; Schema: analytics; Owner: -
--

COMMENT ON COLUMN analytics.booked_seats_v2.behind IS 'How many records of the log are not applied yet.';


--
-- Name: films; Type: TABLE; Schema: analytics; Owner: -
--

CREATE TABLE analytics.films (
    opening text NOT NULL,
    partition integer NOT NULL,
    showing text NOT NULL,
    at_offset bigint NOT NULL,
    nth integer NOT NULL,
    film_key text NOT NULL,
    spelling text NOT NULL
);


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
-- Name: till_freshness; Type: VIEW; Schema: public; Owner: -
--

CREATE VIEW public.till_freshness AS
 SELECT openings.opening,
    openings.rehearsal,
    ((reached.partition || '.'::text) || slowest."position") AS as_of,
    ((openings.behind + reached."position") - slowest."position") AS behind
   FROM ((analytics.freshness_v1 openings
     CROSS JOIN LATERAL ( SELECT (split_part(openings.as_of, '.'::text, 1))::integer AS partition,
            (split_part(openings.as_of, '.'::text, 2))::bigint AS "position") reached)
     CROSS JOIN LATERAL ( SELECT LEAST(reached."position", COALESCE(max(places."position"), (0)::bigint)) AS "position"
           FROM public.places
          WHERE ((places.projection = 'till'::text) AND (places.partition = reached.partition))) slowest);


--
-- Name: booked_seats_v3; Type: VIEW; Schema: analytics; Owner: -
--

CREATE VIEW analytics.booked_seats_v3 AS
 SELECT openings.opening,
    openings.rehearsal,
    sold.showing,
    sold.film,
    sold.film_key,
    sold.title,
    sold.starts_at,
    sold.ends_at,
    sold.business_day,
    sold.venue,
    sold.hall,
    sold.seat,
    sold.zone,
    sold."row",
    sold.number,
    sold.category,
    sold.ticket_type,
    sold.sold_by,
    sold.channel,
    sold.ticket,
    sold.booking,
    sold.booked_at,
    sold.cancelled_at,
    sold.currency,
    sold.paid,
    sold.paid_online,
    sold.collected,
    sold.collected_at,
    sold.collected_day,
    sold.due,
    sold.refunded,
    sold.refund_paid_at,
    sold.checked_in_at,
    openings.as_of,
    openings.behind
   FROM (public.till_freshness openings
     CROSS JOIN LATERAL ( SELECT seats.showing,
            named.film,
            named.film_key,
            seats.title,
            seats.starts_at,
            seats.ends_at,
            seats.business_day,
            seats.venue,
            seats.hall,
            seats.seat,
            seats.zone,
            seats."row",
            seats.number,
            seats.category,
            seats.ticket_type,
            seats.sold_by,
            seats.channel,
            seats.ticket,
            seats.booking,
            seats.booked_at,
            seats.cancelled_at,
            seats.currency,
            seats.paid,
            seats.paid_online,
            seats.collected,
            seats.collected_at,
            seats.collected_day,
            seats.due,
            seats.refunded,
            seats.refund_paid_at,
            seats.checked_in_at
           FROM (analytics.booked_seats_v2 seats
             LEFT JOIN LATERAL ( SELECT own.film_key,
                    ( SELECT films.spelling
                           FROM analytics.films
                          WHERE ((films.opening = own.opening) AND (films.film_key = own.film_key))
                          ORDER BY films.at_offset, films.nth
                         LIMIT 1) AS film
                   FROM analytics.films own
                  WHERE ((own.opening = seats.opening) AND (own.showing = seats.showing))
                 LIMIT 1) named ON (true))
          WHERE (seats.opening = openings.opening)
          ORDER BY seats.opening) sold);


--
-- Name: VIEW booked_seats_v3; Type: COMMENT; Schema: analytics; Owner: -
--

COMMENT ON VIEW analytics.booked_seats_v3 IS 'Every seat that was booked, by any seller, with its film. Revenue is paid_online + collected + due of the seats without cancelled_at, but due counts only until ends_at: after that, it was never collected.';


--
-- Name: COLUMN booked_seats_v3.opening; Type: COMMENT; Schema: analytics; Owner: -
--

COMMENT ON COLUMN analytics.booked_seats_v3.opening IS 'The opening''s id.';


--
-- Name: COLUMN booked_seats_v3.rehearsal; Type: COMMENT; Schema: analytics; Owner: -
--

COMMENT ON COLUMN analytics.booked_seats_v3.rehearsal IS 'Whether the opening is a rehearsal with simulated visitors.';


--
-- Name: COLUMN booked_seats_v3.showing; Type: COMMENT; Schema: analytics; Owner: -
--

COMMENT ON COLUMN analytics.booked_seats_v3.showing IS 'The showing''s id.';


--
-- Name: COLUMN booked_seats_v3.film; Type: COMMENT; Schema: analytics; Owner: -
--

COMMENT ON COLUMN analytics.booked_seats_v3.film IS 'The film as in the report: the title of the opening''s first showing with this film_key.';


--
-- Name: COLUMN booked_seats_v3.film_key; Type: COMMENT; Schema: analytics; Owner: -
--

COMMENT ON COLUMN analytics.booked_seats_v3.film_key IS 'The title in lower case and without spaces. Group by it to total a film over several openings.';


--
-- Name: COLUMN booked_seats_v3.title; Type: COMMENT; Schema: analytics; Owner: -
--

COMMENT ON COLUMN analytics.booked_seats_v3.title IS 'The film or performance.';


--
-- Name: COLUMN booked_seats_v3.starts_at; Type: COMMENT; Schema: analytics; Owner: -
--

COMMENT ON COLUMN analytics.booked_seats_v3.starts_at IS 'When the showing starts.';


--
-- Name: COLUMN booked_seats_v3.ends_at; Type: COMMENT; Schema: analytics; Owner: -
--

COMMENT ON COLUMN analytics.booked_seats_v3.ends_at IS 'When the showing ends. If no end was given, when its sale ends (sold_until_s), but not before it starts.';


--
-- Name: COLUMN booked_seats_v3.business_day; Type: COMMENT; Schema: analytics; Owner: -
--

COMMENT ON COLUMN analytics.booked_seats_v3.business_day IS 'The day that the showing counts towards, from 05:00 to 05:00 in its time zone, or in UTC without one.';


--
-- Name: COLUMN booked_seats_v3.venue; Type: COMMENT; Schema: analytics; Owner: -
--

COMMENT ON COLUMN analytics.booked_seats_v3.venue IS 'The cinema or theatre; null: none was given.';


--
-- Name: COLUMN booked_seats_v3.hall; Type: COMMENT; Schema: analytics; Owner: -
--

COMMENT ON COLUMN analytics.booked_seats_v3.hall IS 'The name of the showing''s current hall, or its plan''s id if it has none.';


--
-- Name: COLUMN booked_seats_v3.seat; Type: COMMENT; Schema: analytics; Owner: -
--

COMMENT ON COLUMN analytics.booked_seats_v3.seat IS 'The seat''s id in its plan.';


--
-- Name: COLUMN booked_seats_v3.zone; Type: COMMENT; Schema: analytics; Owner: -
--

COMMENT ON COLUMN analytics.booked_seats_v3.zone IS 'The floor or section; empty if the plan names none.';


--
-- Name: COLUMN booked_seats_v3."row"; Type: COMMENT; Schema: analytics; Owner: -
--

COMMENT ON COLUMN analytics.booked_seats_v3."row" IS 'The label of the seat''s row or table.';


--
-- Name: COLUMN booked_seats_v3.number; Type: COMMENT; Schema: analytics; Owner: -
--

COMMENT ON COLUMN analytics.booked_seats_v3.number IS 'The label of the seat within its row.';


--
-- Name: COLUMN booked_seats_v3.category; Type: COMMENT; Schema: analytics; Owner: -
--

COMMENT ON COLUMN analytics.booked_seats_v3.category IS 'The seat''s price category.';


--
-- Name: COLUMN booked_seats_v3.ticket_type; Type: COMMENT; Schema: analytics; Owner: -
--

COMMENT ON COLUMN analytics.booked_seats_v3.ticket_type IS 'Such as Adult or Youth; null: the showing had no ticket types.';


--
-- Name: COLUMN booked_seats_v3.sold_by; Type: COMMENT; Schema: analytics; Owner: -
--

COMMENT ON COLUMN analytics.booked_seats_v3.sold_by IS 'queue (a visitor), channel (a sales channel) or staff (the box office).';


--
-- Name: COLUMN booked_seats_v3.channel; Type: COMMENT; Schema: analytics; Owner: -
--

COMMENT ON COLUMN analytics.booked_seats_v3.channel IS 'The sales channel''s name; null unless sold_by is channel.';


--
-- Name: COLUMN booked_seats_v3.ticket; Type: COMMENT; Schema: analytics; Owner: -
--

COMMENT ON COLUMN analytics.booked_seats_v3.ticket IS 'As in bookings_v1.';


--
-- Name: COLUMN booked_seats_v3.booking; Type: COMMENT; Schema: analytics; Owner: -
--

COMMENT ON COLUMN analytics.booked_seats_v3.booking IS 'The booking''s id.';


--
-- Name: COLUMN booked_seats_v3.booked_at; Type: COMMENT; Schema: analytics; Owner: -
--

COMMENT ON COLUMN analytics.booked_seats_v3.booked_at IS 'When the booking was confirmed.';


--
-- Name: COLUMN booked_seats_v3.cancelled_at; Type: COMMENT; Schema: analytics; Owner: -
--

COMMENT ON COLUMN analytics.booked_seats_v3.cancelled_at IS 'When the seat was cancelled; null: it is still booked.';


--
-- Name: COLUMN booked_seats_v3.currency; Type: COMMENT; Schema: analytics; Owner: -
--

COMMENT ON COLUMN analytics.booked_seats_v3.currency IS 'ISO 4217; null: no price is known, and the amounts are null too.';


--
-- Name: COLUMN booked_seats_v3.paid; Type: COMMENT; Schema: analytics; Owner: -
--

COMMENT ON COLUMN analytics.booked_seats_v3.paid IS 'What the seat was sold for, in the currency''s smallest unit, including due; 0 if it was cancelled as unpaid.';


--
-- Name: COLUMN booked_seats_v3.paid_online; Type: COMMENT; Schema: analytics; Owner: -
--

COMMENT ON COLUMN analytics.booked_seats_v3.paid_online IS 'The part of paid that the shop or a sales channel took, before any refund.';


--
-- Name: COLUMN booked_seats_v3.collected; Type: COMMENT; Schema: analytics; Owner: -
--

COMMENT ON COLUMN analytics.booked_seats_v3.collected IS 'The part of paid that staff took at the venue, including box office sales, before any refund.';


--
-- Name: COLUMN booked_seats_v3.collected_at; Type: COMMENT; Schema: analytics; Owner: -
--

COMMENT ON COLUMN analytics.booked_seats_v3.collected_at IS 'When staff took collected; null if that is 0.';


--
-- Name: COLUMN booked_seats_v3.collected_day; Type: COMMENT; Schema: analytics; Owner: -
--

COMMENT ON COLUMN analytics.booked_seats_v3.collected_day IS 'The business day of collected_at, in the showing''s time zone.';


--
-- Name: COLUMN booked_seats_v3.due; Type: COMMENT; Schema: analytics; Owner: -
--

COMMENT ON COLUMN analytics.booked_seats_v3.due IS 'The part of paid that is unpaid. It is still due until ends_at, and never collected after that.';


--
-- Name: COLUMN booked_seats_v3.refunded; Type: COMMENT; Schema: analytics; Owner: -
--

COMMENT ON COLUMN analytics.booked_seats_v3.refunded IS 'What its cancellation refunds, whether or not that was paid out yet; otherwise 0.';


--
-- Name: COLUMN booked_seats_v3.refund_paid_at; Type: COMMENT; Schema: analytics; Owner: -
--

COMMENT ON COLUMN analytics.booked_seats_v3.refund_paid_at IS 'When the refund was marked as paid; null: there is none, or it is still owed.';


--
-- Name: COLUMN booked_seats_v3.checked_in_at; Type: COMMENT; Schema: analytics; Owner: -
--

COMMENT ON COLUMN analytics.booked_seats_v3.checked_in_at IS 'When its guest first came in, not counting undone check-ins; null: nobody did, or it is cancelled.';


--
-- Name: COLUMN booked_seats_v3.as_of; Type: COMMENT; Schema: analytics; Owner: -
--

COMMENT ON COLUMN analytics.booked_seats_v3.as_of IS 'The partition and log position that the row reflects, as in the HTTP API.';


--
-- Name: COLUMN booked_seats_v3.behind; Type: COMMENT; Schema: analytics; Owner: -
--

COMMENT ON COLUMN analytics.booked_seats_v3.behind IS 'How many records of the log are not applied yet.';


--
-- Name: bookings_v1; Type: VIEW; Schema: analytics; Owner: -
--

CREATE VIEW analytics.bookings_v1 AS
 SELECT openings.opening,
    openings.rehearsal,
    bookings.showing,
    bookings.hold,
    bookings.ticket,
    bookings.booking,
    bookings.booked_at,
    bookings.late,
    bookings.seats,
    bookings.booked,
    bookings.cancelled,
    bookings.currency,
    bookings.amount,
    bookings.checked_in,
    bookings.checked_in_at,
    bookings.no_shows,
    openings.as_of,
    openings.behind
   FROM (analytics.freshness_v1 openings
     CROSS JOIN LATERAL ( SELECT booked.showing,
            booked.hold,
            NULLIF(encode(booked.ticket, 'hex'::text), repeat('0'::text, 64)) AS ticket,
            booked.booking,
            analytics.moment(booked.at) AS booked_at,
            (booked.what = 'booked_late'::text) AS late,
            kept.seats,
            kept.booked,
            (jsonb_array_length(booked.seats) - kept.booked) AS cancelled,
            kept.currency,
                CASE
                    WHEN (kept.currency IS NOT NULL) THEN kept.amount
                    ELSE NULL::bigint
                END AS amount,
            kept.checked_in,
            analytics.moment(scans.first_at) AS checked_in_at,
                CASE
                    WHEN ((kept.checked_in > 0) OR (booked.showing IN ( SELECT DISTINCT ( SELECT latest.showing
                               FROM ( SELECT DISTINCT ON (seat.value) events.showing,
                                        seat.value AS seat,
                                        events.what
                                       FROM analytics.seat_events events,
                                        LATERAL jsonb_array_elements_text(events.seats) seat(value)
                                      WHERE ((events.opening = scan.opening) AND (events.booking = scan.booking) AND (events.what <> 'refund'::text))
                                      ORDER BY seat.value, events.at_offset DESC, events.nth DESC) latest
                              WHERE ((latest.what <> ALL (ARRAY['cancelled'::text, 'moved_from'::text])) AND ((cardinality(scan.seats) = 0) OR (latest.seat = ANY (scan.seats))))
                             LIMIT 1) AS showing
                       FROM analytics.check_ins scan
                      WHERE ((scan.opening = openings.opening) AND (scan.undone_at IS NULL))))) THEN (kept.booked - kept.checked_in)
                    ELSE NULL::bigint
                END AS no_shows
           FROM ((analytics.seat_events booked
             CROSS JOIN LATERAL ( SELECT min(check_ins.entered_at) AS first_at,
                    bool_or((seat.seat IS NULL)) AS is_whole,
                    array_agg(seat.seat) AS seats
                   FROM (analytics.check_ins
                     LEFT JOIN LATERAL unnest(check_ins.seats) seat(seat) ON (true))
                  WHERE ((check_ins.opening = booked.opening) AND (check_ins.booking = booked.booking) AND (check_ins.undone_at IS NULL))) scans)
             CROSS JOIN LATERAL ( SELECT COALESCE(jsonb_agg(latest.seat ORDER BY (latest.seat COLLATE "C")), '[]'::jsonb) AS seats,
                    count(*) AS booked,
                    count(*) FILTER (WHERE (scans.is_whole OR (latest.seat = ANY (scans.seats)))) AS checked_in,
                        CASE
                            WHEN (min(price.currency) = max(price.currency)) THEN min(price.currency)
                            ELSE NULL::text
                        END AS currency,
                    (sum(price.amount))::bigint AS amount
                   FROM (( SELECT DISTINCT ON (seat.value) seat.value AS seat,
                            events.what,
                            (events.fares -> seat.value) AS fare
                           FROM analytics.seat_events events,
                            LATERAL jsonb_array_elements_text(events.seats) seat(value)
                          WHERE ((events.opening = booked.opening) AND (events.booking = booked.booking) AND (events.what <> 'refund'::text))
                          ORDER BY seat.value, events.at_offset DESC, events.nth DESC) latest
                     LEFT JOIN LATERAL ( SELECT (latest.fare #>> '{price,currency}'::text[]) AS currency,
                            ((latest.fare #>> '{price,amount}'::text[]))::bigint AS amount
                          WHERE (latest.fare IS NOT NULL)
                        UNION ALL
                         SELECT plan_seats.currency,
                            plan_seats.amount
                           FROM analytics.plan_seats
                          WHERE ((latest.fare IS NULL) AND (plan_seats.opening = booked.opening) AND (plan_seats.seat = latest.seat) AND (plan_seats.plan = ( SELECT (changes.body ->> 'plan'::text)
                                   FROM analytics.changes
                                  WHERE ((changes.opening = booked.opening) AND ((changes.body ->> 'showing'::text) = booked.showing))
                                  ORDER BY changes.at_offset DESC
                                 LIMIT 1)))) price ON (true))
                  WHERE (latest.what <> ALL (ARRAY['cancelled'::text, 'moved_from'::text]))) kept)
          WHERE ((booked.opening = openings.opening) AND (booked.what = ANY (ARRAY['booked'::text, 'booked_late'::text])))
          ORDER BY booked.opening) bookings);


--
-- Name: VIEW bookings_v1; Type: COMMENT; Schema: analytics; Owner: -
--

COMMENT ON VIEW analytics.bookings_v1 IS 'Every booking, including cancelled ones and those of staff, with its current seats and how many of its guests came.';


--
-- Name: COLUMN bookings_v1.opening; Type: COMMENT; Schema: analytics; Owner: -
--

COMMENT ON COLUMN analytics.bookings_v1.opening IS 'The opening''s id.';


--
-- Name: COLUMN bookings_v1.rehearsal; Type: COMMENT; Schema: analytics; Owner: -
--

COMMENT ON COLUMN analytics.bookings_v1.rehearsal IS 'Whether the opening is a rehearsal with simulated visitors.';


--
-- Name: COLUMN bookings_v1.showing; Type: COMMENT; Schema: analytics; Owner: -
--

COMMENT ON COLUMN analytics.bookings_v1.showing IS 'The showing''s id.';


--
-- Name: COLUMN bookings_v1.hold; Type: COMMENT; Schema: analytics; Owner: -
--

COMMENT ON COLUMN analytics.bookings_v1.hold IS 'The id of the hold that was paid for, as in holds_v2.';


--
-- Name: COLUMN bookings_v1.ticket; Type: COMMENT; Schema: analytics; Owner: -
--

COMMENT ON COLUMN analytics.bookings_v1.ticket IS 'The visitor''s pseudonym, as in visitors_v1; null for staff bookings.';


--
-- Name: COLUMN bookings_v1.booking; Type: COMMENT; Schema: analytics; Owner: -
--

COMMENT ON COLUMN analytics.bookings_v1.booking IS 'The booking''s id. It is not the reference that guests read out.';


--
-- Name: COLUMN bookings_v1.booked_at; Type: COMMENT; Schema: analytics; Owner: -
--

COMMENT ON COLUMN analytics.bookings_v1.booked_at IS 'When it was confirmed.';


--
-- Name: COLUMN bookings_v1.late; Type: COMMENT; Schema: analytics; Owner: -
--

COMMENT ON COLUMN analytics.bookings_v1.late IS 'Whether the payment came after the hold had expired.';


--
-- Name: COLUMN bookings_v1.seats; Type: COMMENT; Schema: analytics; Owner: -
--

COMMENT ON COLUMN analytics.bookings_v1.seats IS 'The ids of its seats after all moves and cancellations, sorted.';


--
-- Name: COLUMN bookings_v1.booked; Type: COMMENT; Schema: analytics; Owner: -
--

COMMENT ON COLUMN analytics.bookings_v1.booked IS 'How many seats it has now; 0: it is cancelled.';


--
-- Name: COLUMN bookings_v1.cancelled; Type: COMMENT; Schema: analytics; Owner: -
--

COMMENT ON COLUMN analytics.bookings_v1.cancelled IS 'How many of its seats were cancelled.';


--
-- Name: COLUMN bookings_v1.currency; Type: COMMENT; Schema: analytics; Owner: -
--

COMMENT ON COLUMN analytics.bookings_v1.currency IS 'ISO 4217; null if the amount is null.';


--
-- Name: COLUMN bookings_v1.amount; Type: COMMENT; Schema: analytics; Owner: -
--

COMMENT ON COLUMN analytics.bookings_v1.amount IS 'The price of its current seats, paid or not, in the currency''s smallest unit. For revenue, use booked_seats_v2.';


--
-- Name: COLUMN bookings_v1.checked_in; Type: COMMENT; Schema: analytics; Owner: -
--

COMMENT ON COLUMN analytics.bookings_v1.checked_in IS 'How many of its current seats are checked in.';


--
-- Name: COLUMN bookings_v1.checked_in_at; Type: COMMENT; Schema: analytics; Owner: -
--

COMMENT ON COLUMN analytics.bookings_v1.checked_in_at IS 'When its first guests came in, not counting undone check-ins; null: nobody did.';


--
-- Name: COLUMN bookings_v1.no_shows; Type: COMMENT; Schema: analytics; Owner: -
--

COMMENT ON COLUMN analytics.bookings_v1.no_shows IS 'Its seats without a check-in so far; null while no seat of the showing is checked in.';


--
-- Name: COLUMN bookings_v1.as_of; Type: COMMENT; Schema: analytics; Owner: -
--

COMMENT ON COLUMN analytics.bookings_v1.as_of IS 'The partition and log position that the row reflects, as in the HTTP API.';


--
-- Name: COLUMN bookings_v1.behind; Type: COMMENT; Schema: analytics; Owner: -
--

COMMENT ON COLUMN analytics.bookings_v1.behind IS 'How many records of the log are not applied yet.';


--
-- Name: changes_v1; Type: VIEW; Schema: analytics; Owner: -
--

CREATE VIEW analytics.changes_v1 AS
 SELECT openings.opening,
    openings.rehearsal,
    changed.at,
    changed.what,
    changed.details,
    openings.as_of,
    openings.behind
   FROM (analytics.openings_v1 openings
     CROSS JOIN LATERAL ( SELECT analytics.moment(changes.at) AS at,
            changes.what,
            (changes.body - 'showings'::text) AS details
           FROM analytics.changes
          WHERE ((changes.opening = openings.opening) AND (changes.what <> 'Showing'::text))
          ORDER BY changes.opening) changed);


--
-- Name: VIEW changes_v1; Type: COMMENT; Schema: analytics; Owner: -
--

COMMENT ON VIEW analytics.changes_v1 IS 'Every change to an opening: its times, rules, pauses, gate and end.';


--
-- Name: COLUMN changes_v1.opening; Type: COMMENT; Schema: analytics; Owner: -
--

COMMENT ON COLUMN analytics.changes_v1.opening IS 'The opening''s id.';


--
-- Name: COLUMN changes_v1.rehearsal; Type: COMMENT; Schema: analytics; Owner: -
--

COMMENT ON COLUMN analytics.changes_v1.rehearsal IS 'Whether the opening is a rehearsal with simulated visitors.';


--
-- Name: COLUMN changes_v1.at; Type: COMMENT; Schema: analytics; Owner: -
--

COMMENT ON COLUMN analytics.changes_v1.at IS 'The time of the change.';


--
-- Name: COLUMN changes_v1.what; Type: COMMENT; Schema: analytics; Owner: -
--

COMMENT ON COLUMN analytics.changes_v1.what IS 'The event''s type, as in docs/reference/log-events.md.';


--
-- Name: COLUMN changes_v1.details; Type: COMMENT; Schema: analytics; Owner: -
--

COMMENT ON COLUMN analytics.changes_v1.details IS 'The new values.';


--
-- Name: COLUMN changes_v1.as_of; Type: COMMENT; Schema: analytics; Owner: -
--

COMMENT ON COLUMN analytics.changes_v1.as_of IS 'The partition and log position that the row reflects, as in the HTTP API.';


--
-- Name: COLUMN changes_v1.behind; Type: COMMENT; Schema: analytics; Owner: -
--

COMMENT ON COLUMN analytics.changes_v1.behind IS 'How many records of the log are not applied yet.';


--
-- Name: channels_v1; Type: VIEW; Schema: analytics; Owner: -
--

CREATE VIEW analytics.channels_v1 AS
 SELECT openings.opening,
    openings.rehearsal,
    channels.channel,
    channels.ticket,
    openings.as_of,
    openings.behind
   FROM (analytics.freshness_v1 openings
     CROSS JOIN LATERAL ( SELECT DISTINCT analytics.channel(seat_events.ticket) AS channel,
            encode(seat_events.ticket, 'hex'::text) AS ticket
           FROM analytics.seat_events
          WHERE ((seat_events.opening = openings.opening) AND (seat_events.what = 'held'::text) AND (analytics.channel(seat_events.ticket) IS NOT NULL))) channels);


--
-- Name: VIEW channels_v1; Type: COMMENT; Schema: analytics; Owner: -
--

COMMENT ON VIEW analytics.channels_v1 IS 'Every sales channel that has held seats. Join it to holds, bookings, refunds and check-ins on opening and ticket.';


--
-- Name: COLUMN channels_v1.opening; Type: COMMENT; Schema: analytics; Owner: -
--

COMMENT ON COLUMN analytics.channels_v1.opening IS 'The opening''s id.';


--
-- Name: COLUMN channels_v1.rehearsal; Type: COMMENT; Schema: analytics; Owner: -
--

COMMENT ON COLUMN analytics.channels_v1.rehearsal IS 'Whether the opening is a rehearsal with simulated visitors.';


--
-- Name: COLUMN channels_v1.channel; Type: COMMENT; Schema: analytics; Owner: -
--

COMMENT ON COLUMN analytics.channels_v1.channel IS 'The name of the channel''s API key.';


--
-- Name: COLUMN channels_v1.ticket; Type: COMMENT; Schema: analytics; Owner: -
--

COMMENT ON COLUMN analytics.channels_v1.ticket IS 'What the column ticket of other views holds for the channel''s sales.';


--
-- Name: COLUMN channels_v1.as_of; Type: COMMENT; Schema: analytics; Owner: -
--

COMMENT ON COLUMN analytics.channels_v1.as_of IS 'The partition and log position that the row reflects, as in the HTTP API.';


--
-- Name: COLUMN channels_v1.behind; Type: COMMENT; Schema: analytics; Owner: -
--

COMMENT ON COLUMN analytics.channels_v1.behind IS 'How many records of the log are not applied yet.';


--
-- Name: check_ins_v1; Type: VIEW; Schema: analytics; Owner: -
--

CREATE VIEW analytics.check_ins_v1 AS
 SELECT openings.opening,
    openings.rehearsal,
    booked.showing,
    booked.hold,
    NULLIF(encode(booked.ticket, 'hex'::text), repeat('0'::text, 64)) AS ticket,
    scans.booking,
    scans.check_in,
    scans.door,
    COALESCE((NULLIF(cardinality(scans.seats), 0))::bigint, (jsonb_array_length(booked.seats) - ( SELECT COALESCE(sum(jsonb_array_length(seat_events.seats)), (0)::bigint) AS "coalesce"
           FROM analytics.seat_events
          WHERE ((seat_events.opening = openings.opening) AND (seat_events.booking = scans.booking) AND (seat_events.what = 'cancelled'::text) AND (seat_events.at_offset < scans.at_offset))))) AS guests,
    analytics.moment(scans.entered_at) AS entered_at,
    analytics.moment(scans.at) AS recorded_at,
    analytics.moment(scans.undone_at) AS undone_at,
    openings.as_of,
    openings.behind
   FROM ((analytics.freshness_v1 openings
     CROSS JOIN LATERAL ( SELECT doors.booking,
            doors.check_in,
            doors.seats,
            doors.at_offset,
            doors.at,
            doors.entered_at,
            doors.undone_at,
            dense_rank() OVER (ORDER BY doors.first_use) AS door
           FROM ( SELECT check_ins.opening,
                    check_ins.partition,
                    check_ins.booking,
                    check_ins.at_offset,
                    check_ins.at,
                    check_ins.check_in,
                    check_ins.door,
                    check_ins.seats,
                    check_ins.entered_at,
                    check_ins.undone_at,
                    min(check_ins.at_offset) OVER (PARTITION BY check_ins.door) AS first_use
                   FROM analytics.check_ins
                  WHERE (check_ins.opening = openings.opening)) doors) scans)
     CROSS JOIN LATERAL ( SELECT seat_events.showing,
            seat_events.hold,
            seat_events.ticket,
            seat_events.seats
           FROM analytics.seat_events
          WHERE ((seat_events.opening = openings.opening) AND (seat_events.booking = scans.booking) AND (seat_events.what = ANY (ARRAY['booked'::text, 'booked_late'::text])))
         LIMIT 1) booked);


--
-- Name: VIEW check_ins_v1; Type: COMMENT; Schema: analytics; Owner: -
--

COMMENT ON VIEW analytics.check_ins_v1 IS 'Every check-in, including undone ones. A door without a network may check a seat in a second time, so count attendance in bookings_v1.';


--
-- Name: COLUMN check_ins_v1.opening; Type: COMMENT; Schema: analytics; Owner: -
--

COMMENT ON COLUMN analytics.check_ins_v1.opening IS 'The opening''s id.';


--
-- Name: COLUMN check_ins_v1.rehearsal; Type: COMMENT; Schema: analytics; Owner: -
--

COMMENT ON COLUMN analytics.check_ins_v1.rehearsal IS 'Whether the opening is a rehearsal with simulated visitors.';


--
-- Name: COLUMN check_ins_v1.showing; Type: COMMENT; Schema: analytics; Owner: -
--

COMMENT ON COLUMN analytics.check_ins_v1.showing IS 'The showing''s id.';


--
-- Name: COLUMN check_ins_v1.hold; Type: COMMENT; Schema: analytics; Owner: -
--

COMMENT ON COLUMN analytics.check_ins_v1.hold IS 'The id of the hold that was paid for, as in holds_v2.';


--
-- Name: COLUMN check_ins_v1.ticket; Type: COMMENT; Schema: analytics; Owner: -
--

COMMENT ON COLUMN analytics.check_ins_v1.ticket IS 'The visitor''s pseudonym, as in visitors_v1; null for staff bookings.';


--
-- Name: COLUMN check_ins_v1.booking; Type: COMMENT; Schema: analytics; Owner: -
--

COMMENT ON COLUMN analytics.check_ins_v1.booking IS 'The booking''s id.';


--
-- Name: COLUMN check_ins_v1.check_in; Type: COMMENT; Schema: analytics; Owner: -
--

COMMENT ON COLUMN analytics.check_ins_v1.check_in IS 'The check-in''s id.';


--
-- Name: COLUMN check_ins_v1.door; Type: COMMENT; Schema: analytics; Owner: -
--

COMMENT ON COLUMN analytics.check_ins_v1.door IS 'The door''s number within the opening, from 1, in the order of first use. Door names are free text, and are left out.';


--
-- Name: COLUMN check_ins_v1.guests; Type: COMMENT; Schema: analytics; Owner: -
--

COMMENT ON COLUMN analytics.check_ins_v1.guests IS 'How many seats it checked in.';


--
-- Name: COLUMN check_ins_v1.entered_at; Type: COMMENT; Schema: analytics; Owner: -
--

COMMENT ON COLUMN analytics.check_ins_v1.entered_at IS 'When the guests came in.';


--
-- Name: COLUMN check_ins_v1.recorded_at; Type: COMMENT; Schema: analytics; Owner: -
--

COMMENT ON COLUMN analytics.check_ins_v1.recorded_at IS 'When usher learned of it; later than entered_at if the door had no network.';


--
-- Name: COLUMN check_ins_v1.undone_at; Type: COMMENT; Schema: analytics; Owner: -
--

COMMENT ON COLUMN analytics.check_ins_v1.undone_at IS 'When staff undid it; null: it stands.';


--
-- Name: COLUMN check_ins_v1.as_of; Type: COMMENT; Schema: analytics; Owner: -
--

COMMENT ON COLUMN analytics.check_ins_v1.as_of IS 'The partition and log position that the row reflects, as in the HTTP API.';


--
-- Name: COLUMN check_ins_v1.behind; Type: COMMENT; Schema: analytics; Owner: -
--

COMMENT ON COLUMN analytics.check_ins_v1.behind IS 'How many records of the log are not applied yet.';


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
-- Name: openings; Type: TABLE; Schema: analytics; Owner: -
--

CREATE TABLE analytics.openings (
    opening text NOT NULL,
    partition integer NOT NULL,
    title text NOT NULL,
    opens_at bigint NOT NULL
);


--
-- Name: conflicts_v1; Type: VIEW; Schema: analytics; Owner: -
--

CREATE VIEW analytics.conflicts_v1 AS
 SELECT openings.opening,
    refused.showing,
    refused.seat,
    refused.refusals,
    refused.since,
    refused.until,
    ((marks.partition || '.'::text) || marks."position") AS as_of,
    analytics.moment(marks.newest_at) AS as_of_at
   FROM ((analytics.openings
     JOIN analytics.watermarks marks USING (partition))
     CROSS JOIN LATERAL ( SELECT conflicts.showing,
            conflicts.seat,
            (sum(conflicts.count))::bigint AS refusals,
            analytics.moment(min(conflicts.since)) AS since,
            analytics.moment(max(conflicts.until)) AS until
           FROM analytics.conflicts
          WHERE (conflicts.opening = openings.opening)
          GROUP BY conflicts.showing, conflicts.seat) refused);


--
-- Name: VIEW conflicts_v1; Type: COMMENT; Schema: analytics; Owner: -
--

COMMENT ON VIEW analytics.conflicts_v1 IS 'How often each seat was refused. Refusals are counted about once a minute, for the 1,000 most refused seats.';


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

COMMENT ON COLUMN analytics.conflicts_v1.refusals IS 'Requests that were refused because of this seat.';


--
-- Name: COLUMN conflicts_v1.since; Type: COMMENT; Schema: analytics; Owner: -
--

COMMENT ON COLUMN analytics.conflicts_v1.since IS 'The start of the period in which these refusals were counted.';


--
-- Name: COLUMN conflicts_v1.until; Type: COMMENT; Schema: analytics; Owner: -
--

COMMENT ON COLUMN analytics.conflicts_v1.until IS 'The end of that period.';


--
-- Name: COLUMN conflicts_v1.as_of; Type: COMMENT; Schema: analytics; Owner: -
--

COMMENT ON COLUMN analytics.conflicts_v1.as_of IS 'The partition and log position that the row reflects, as in the HTTP API.';


--
-- Name: COLUMN conflicts_v1.as_of_at; Type: COMMENT; Schema: analytics; Owner: -
--

COMMENT ON COLUMN analytics.conflicts_v1.as_of_at IS 'The time of the latest event that the row reflects.';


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
 SELECT openings.opening,
    openings.rehearsal,
    estimates.minute,
    estimates.ahead,
    estimates.expected_s,
    estimates.waited_s,
    openings.as_of,
    openings.behind
   FROM (((analytics.freshness_v1 openings
     CROSS JOIN LATERAL ( SELECT min(changes.at) FILTER (WHERE (changes.what = 'OpeningOpened'::text)) AS opened_at,
            array_agg(changes.at ORDER BY changes.at) AS times
           FROM analytics.changes
          WHERE ((changes.opening = openings.opening) AND (changes.what = ANY (ARRAY['OpeningOpened'::text, 'OpeningResumed'::text])))) starts)
     CROSS JOIN LATERAL ( SELECT array_agg(visitors.admitted_at ORDER BY visitors.admitted_at, visitors.joined_at) AS admitted,
            array_agg(COALESCE(visitors.joined_at, visitors.admitted_at) ORDER BY visitors.admitted_at, visitors.joined_at) AS joined
           FROM analytics.visitors
          WHERE ((visitors.opening = openings.opening) AND (visitors.admitted_at IS NOT NULL) AND (starts.opened_at IS NOT NULL))) queue)
     CROSS JOIN LATERAL ( SELECT analytics.moment(groups.minute) AS minute,
            (sampled.nth - 1) AS ahead,
            ((((sampled.nth * (groups.minute - pace.since)))::double precision / (1000)::double precision) / (pace.called)::double precision) AS expected_s,
            (((( SELECT queue.admitted[place.place] AS admitted
                   FROM generate_series((width_bucket((groups.admitted_in - 1), queue.admitted) + 1), width_bucket((groups.admitted_in + 59999), queue.admitted)) place(place)
                  WHERE (queue.joined[place.place] < groups.minute)
                  ORDER BY place.place
                 OFFSET ((sampled.nth - groups.earlier) - 1)
                 LIMIT 1) - groups.minute))::double precision / (1000)::double precision) AS waited_s
           FROM ((( SELECT minute.minute,
                    cohorts.admitted_in,
                    sum(cohorts.visitors) AS visitors,
                    ((sum(sum(cohorts.visitors)) OVER (PARTITION BY minute.minute ORDER BY cohorts.admitted_in) - sum(cohorts.visitors)))::bigint AS earlier,
                    (sum(sum(cohorts.visitors)) OVER (PARTITION BY minute.minute))::bigint AS waiting
                   FROM (( SELECT ((GREATEST(visitor.joined_at, starts.opened_at) / 60000) * 60000) AS joined_in,
                            ((visitor.admitted_at / 60000) * 60000) AS admitted_in,
                            count(*) AS visitors
                           FROM ( SELECT unnest(queue.joined) AS joined_at,
                                    unnest(queue.admitted) AS admitted_at) visitor
                          GROUP BY ((GREATEST(visitor.joined_at, starts.opened_at) / 60000) * 60000), ((visitor.admitted_at / 60000) * 60000)) cohorts
                     CROSS JOIN LATERAL generate_series((cohorts.joined_in + 60000), cohorts.admitted_in, (60000)::bigint) minute(minute))
                  GROUP BY minute.minute, cohorts.admitted_in) groups
             CROSS JOIN LATERAL ( SELECT DISTINCT (((groups.waiting * quarters.quarter) + 3) / 4) AS nth
                   FROM ( VALUES (1), (2), (3)) quarters(quarter)
                  WHERE (((((groups.waiting * quarters.quarter) + 3) / 4) >= (groups.earlier + 1)) AND (((((groups.waiting * quarters.quarter) + 3) / 4))::numeric <= ((groups.earlier)::numeric + groups.visitors)))) sampled)
             CROSS JOIN LATERAL ( SELECT first.since,
                    (width_bucket((groups.minute - 1), queue.admitted) - width_bucket((first.since - 1), queue.admitted)) AS called
                   FROM (GREATEST(((starts.times[width_bucket((groups.minute - 1), starts.times)] / 10000) * 10000), (groups.minute - 300000)) began(began)
                     CROSS JOIN LATERAL ( SELECT (((queue.admitted[(width_bucket((began.began - 1), queue.admitted) + 1)] / 10000) * 10000) + 10000) AS since) first)
                  WHERE (sampled.nth > 0)
                 LIMIT 1) pace)
          WHERE (pace.called > 0)
         OFFSET 0) estimates);


--
-- Name: VIEW estimates_v1; Type: COMMENT; Schema: analytics; Owner: -
--

COMMENT ON VIEW analytics.estimates_v1 IS 'Estimated and actual waits for each minute, of the visitors at a quarter, half and three quarters of the queue who were later admitted. The estimate uses the rate of first admissions over the last five minutes.';


--
-- Name: COLUMN estimates_v1.opening; Type: COMMENT; Schema: analytics; Owner: -
--

COMMENT ON COLUMN analytics.estimates_v1.opening IS 'The opening''s id.';


--
-- Name: COLUMN estimates_v1.rehearsal; Type: COMMENT; Schema: analytics; Owner: -
--

COMMENT ON COLUMN analytics.estimates_v1.rehearsal IS 'Whether the opening is a rehearsal with simulated visitors.';


--
-- Name: COLUMN estimates_v1.minute; Type: COMMENT; Schema: analytics; Owner: -
--

COMMENT ON COLUMN analytics.estimates_v1.minute IS 'The start of the minute.';


--
-- Name: COLUMN estimates_v1.ahead; Type: COMMENT; Schema: analytics; Owner: -
--

COMMENT ON COLUMN analytics.estimates_v1.ahead IS 'How many others were admitted between that minute and the visitor.';


--
-- Name: COLUMN estimates_v1.expected_s; Type: COMMENT; Schema: analytics; Owner: -
--

COMMENT ON COLUMN analytics.estimates_v1.expected_s IS 'The estimated remaining wait, in seconds.';


--
-- Name: COLUMN estimates_v1.waited_s; Type: COMMENT; Schema: analytics; Owner: -
--

COMMENT ON COLUMN analytics.estimates_v1.waited_s IS 'The actual remaining wait, in seconds.';


--
-- Name: COLUMN estimates_v1.as_of; Type: COMMENT; Schema: analytics; Owner: -
--

COMMENT ON COLUMN analytics.estimates_v1.as_of IS 'The partition and log position that the row reflects, as in the HTTP API.';


--
-- Name: COLUMN estimates_v1.behind; Type: COMMENT; Schema: analytics; Owner: -
--

COMMENT ON COLUMN analytics.estimates_v1.behind IS 'How many records of the log are not applied yet.';


--
-- Name: sales_v1; Type: VIEW; Schema: analytics; Owner: -
--

CREATE VIEW analytics.sales_v1 AS
 SELECT openings.opening,
    openings.rehearsal,
    sales.showing,
    sales.category,
    sales.currency,
    sales.seats,
    sales.sold,
    sales.revenue,
    openings.as_of,
    openings.behind
   FROM (analytics.openings_v1 openings
     CROSS JOIN LATERAL ( SELECT shown.showing,
            seats.category,
            COALESCE((latest.fare #>> '{price,currency}'::text[]), seats.currency, (COALESCE(((shown.prices -> 'seat_prices'::text) -> seats.seat), ((shown.prices -> 'category_prices'::text) -> seats.category)) ->> 'currency'::text)) AS currency,
            count(*) FILTER (WHERE ((NOT shown.cancelled) AND (NOT COALESCE(latest.blocked, seats.blocked)))) AS seats,
            count(*) FILTER (WHERE latest.sold) AS sold,
            (COALESCE(sum(
                CASE
                    WHEN (latest.fare IS NULL) THEN seats.amount
                    ELSE ((latest.fare #>> '{price,amount}'::text[]))::bigint
                END) FILTER (WHERE latest.sold), (0)::numeric))::bigint AS revenue
           FROM ((( SELECT DISTINCT ON ((changes.body ->> 'showing'::text)) (changes.body ->> 'showing'::text) AS showing,
                    (changes.body ->> 'plan'::text) AS plan,
                    (changes.body -> 'prices'::text) AS prices,
                    (changes.body ? 'cancelled'::text) AS cancelled
                   FROM analytics.changes
                  WHERE ((changes.opening = openings.opening) AND (changes.body ? 'showing'::text))
                  ORDER BY (changes.body ->> 'showing'::text), changes.at_offset DESC) shown
             JOIN analytics.plan_seats seats ON (((seats.opening = openings.opening) AND (seats.plan = shown.plan))))
             LEFT JOIN ( SELECT events.showing,
                    events.seat,
                    bool_or((events.what = 'blocked'::text)) FILTER (WHERE events.is_block) AS blocked,
                    bool_or((events.what = ANY (ARRAY['booked'::text, 'booked_late'::text, 'moved_to'::text]))) AS sold,
                    (array_agg(events.fare) FILTER (WHERE (events.what = ANY (ARRAY['booked'::text, 'booked_late'::text, 'moved_to'::text]))))[1] AS fare
                   FROM ( SELECT DISTINCT ON (seat_events.showing, seat.value, (seat_events.what = ANY (ARRAY['blocked'::text, 'unblocked'::text]))) seat_events.showing,
                            seat.value AS seat,
                            (seat_events.what = ANY (ARRAY['blocked'::text, 'unblocked'::text])) AS is_block,
                            seat_events.what,
                            (seat_events.fares -> seat.value) AS fare
                           FROM analytics.seat_events,
                            LATERAL jsonb_array_elements_text(seat_events.seats) seat(value)
                          WHERE ((seat_events.opening = openings.opening) AND (seat_events.ticket IS DISTINCT FROM decode(repeat('00'::text, 32), 'hex'::text)) AND (seat_events.what = ANY (ARRAY['booked'::text, 'booked_late'::text, 'cancelled'::text, 'moved_from'::text, 'moved_to'::text, 'blocked'::text, 'unblocked'::text])))
                          ORDER BY seat_events.showing, seat.value, (seat_events.what = ANY (ARRAY['blocked'::text, 'unblocked'::text])), seat_events.at_offset DESC) events
                  GROUP BY events.showing, events.seat) latest ON (((latest.showing = shown.showing) AND (latest.seat = seats.seat))))
          GROUP BY shown.showing, seats.category, COALESCE((latest.fare #>> '{price,currency}'::text[]), seats.currency, (COALESCE(((shown.prices -> 'seat_prices'::text) -> seats.seat), ((shown.prices -> 'category_prices'::text) -> seats.category)) ->> 'currency'::text))) sales);


--
-- Name: VIEW sales_v1; Type: COMMENT; Schema: analytics; Owner: -
--

COMMENT ON VIEW analytics.sales_v1 IS 'Seats sold, by showing and category of its latest plan. A moved booking counts in its new category.';


--
-- Name: COLUMN sales_v1.opening; Type: COMMENT; Schema: analytics; Owner: -
--

COMMENT ON COLUMN analytics.sales_v1.opening IS 'The opening''s id.';


--
-- Name: COLUMN sales_v1.rehearsal; Type: COMMENT; Schema: analytics; Owner: -
--

COMMENT ON COLUMN analytics.sales_v1.rehearsal IS 'Whether the opening is a rehearsal with simulated visitors.';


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

COMMENT ON COLUMN analytics.sales_v1.seats IS 'Seats that are not blocked; 0 for a cancelled showing.';


--
-- Name: COLUMN sales_v1.sold; Type: COMMENT; Schema: analytics; Owner: -
--

COMMENT ON COLUMN analytics.sales_v1.sold IS 'Seats that visitors and sales channels have booked. It leaves out box office sales.';


--
-- Name: COLUMN sales_v1.revenue; Type: COMMENT; Schema: analytics; Owner: -
--

COMMENT ON COLUMN analytics.sales_v1.revenue IS 'Not the whole revenue: it leaves out box office sales, and includes amounts that were never collected. Use booked_seats_v2. In the currency''s smallest unit.';


--
-- Name: COLUMN sales_v1.as_of; Type: COMMENT; Schema: analytics; Owner: -
--

COMMENT ON COLUMN analytics.sales_v1.as_of IS 'The partition and log position that the row reflects, as in the HTTP API.';


--
-- Name: COLUMN sales_v1.behind; Type: COMMENT; Schema: analytics; Owner: -
--

COMMENT ON COLUMN analytics.sales_v1.behind IS 'How many records of the log are not applied yet.';


--
-- Name: evenings_v1; Type: VIEW; Schema: analytics; Owner: -
--

CREATE VIEW analytics.evenings_v1 AS
 SELECT openings.opening,
    openings.rehearsal,
    openings.opened_at,
    queue.came,
    queue.called,
    (queue.came - queue.called) AS never_called,
    queue.p50_s,
    queue.p95_s,
    queue.buyers,
    hall.seats,
    hall.sold,
    (((mostly.at - changed.opened_at))::numeric / 1000.0) AS mostly_sold_after_s,
    ((changed.paused_ms)::numeric / 1000.0) AS paused_s,
    changed.rules_changed,
    openings.rules,
    freshness.as_of,
    freshness.behind
   FROM (((((analytics.openings_v1 openings
     CROSS JOIN LATERAL ( SELECT freshness_v1.as_of,
            freshness_v1.behind
           FROM analytics.freshness_v1
          WHERE (freshness_v1.opening = openings.opening)
         LIMIT 1) freshness)
     CROSS JOIN LATERAL ( SELECT min(states.at) FILTER (WHERE (states.what = 'OpeningOpened'::text)) AS opened_at,
            (COALESCE(sum((states.until - states.at)) FILTER (WHERE (states.what = 'OpeningPaused'::text)), (0)::numeric))::bigint AS paused_ms,
            count(*) FILTER (WHERE (states.what = 'PolicyChanged'::text)) AS rules_changed
           FROM ( SELECT changes.what,
                    changes.at,
                    lead(changes.at) OVER (PARTITION BY (changes.what = 'PolicyChanged'::text) ORDER BY changes.at_offset) AS until
                   FROM analytics.changes
                  WHERE ((changes.opening = openings.opening) AND (changes.what = ANY (ARRAY['OpeningOpened'::text, 'OpeningPaused'::text, 'OpeningResumed'::text, 'OpeningDrained'::text, 'OpeningClosed'::text, 'PolicyChanged'::text])))) states) changed)
     CROSS JOIN LATERAL ( SELECT count(*) AS came,
            count(visitors.admitted_at) AS called,
            count(visitors.booked_at) AS buyers,
            percentile_cont((0.5)::double precision) WITHIN GROUP (ORDER BY waited.waited_s) AS p50_s,
            percentile_cont((0.95)::double precision) WITHIN GROUP (ORDER BY waited.waited_s) AS p95_s
           FROM analytics.visitors,
            LATERAL ( SELECT ((((visitors.admitted_at - GREATEST(visitors.joined_at, changed.opened_at)))::numeric / 1000.0))::double precision AS waited_s) waited
          WHERE (visitors.opening = openings.opening)) queue)
     CROSS JOIN LATERAL ( SELECT (COALESCE(sum(sales_v1.seats), (0)::numeric))::bigint AS seats,
            (COALESCE(sum(sales_v1.sold), (0)::numeric))::bigint AS sold
           FROM analytics.sales_v1
          WHERE (sales_v1.opening = openings.opening)) hall)
     CROSS JOIN LATERAL ( SELECT min(so_far.at) AS at
           FROM ( SELECT seat_events.at,
                    sum((
                        CASE seat_events.what
                            WHEN 'cancelled'::text THEN '-1'::integer
                            ELSE 1
                        END * jsonb_array_length(seat_events.seats))) OVER (ORDER BY seat_events.at_offset, seat_events.nth) AS sold
                   FROM analytics.seat_events
                  WHERE ((seat_events.opening = openings.opening) AND (seat_events.what = ANY (ARRAY['booked'::text, 'booked_late'::text, 'cancelled'::text])) AND (seat_events.ticket <> decode(repeat('00'::text, 32), 'hex'::text)))) so_far
          WHERE ((so_far.sold * 20) >= (hall.seats * 19))) mostly);


--
-- Name: VIEW evenings_v1; Type: COMMENT; Schema: analytics; Owner: -
--

COMMENT ON VIEW analytics.evenings_v1 IS 'One row per opening, for comparing them: arrivals, waits, sales and rules.';


--
-- Name: COLUMN evenings_v1.opening; Type: COMMENT; Schema: analytics; Owner: -
--

COMMENT ON COLUMN analytics.evenings_v1.opening IS 'The opening''s id.';


--
-- Name: COLUMN evenings_v1.rehearsal; Type: COMMENT; Schema: analytics; Owner: -
--

COMMENT ON COLUMN analytics.evenings_v1.rehearsal IS 'Whether the opening is a rehearsal with simulated visitors.';


--
-- Name: COLUMN evenings_v1.opened_at; Type: COMMENT; Schema: analytics; Owner: -
--

COMMENT ON COLUMN analytics.evenings_v1.opened_at IS 'When admissions began; null: not yet.';


--
-- Name: COLUMN evenings_v1.came; Type: COMMENT; Schema: analytics; Owner: -
--

COMMENT ON COLUMN analytics.evenings_v1.came IS 'Visitors who joined.';


--
-- Name: COLUMN evenings_v1.called; Type: COMMENT; Schema: analytics; Owner: -
--

COMMENT ON COLUMN analytics.evenings_v1.called IS 'Those of them who were admitted.';


--
-- Name: COLUMN evenings_v1.never_called; Type: COMMENT; Schema: analytics; Owner: -
--

COMMENT ON COLUMN analytics.evenings_v1.never_called IS 'Those of them who were never admitted. They count in no wait.';


--
-- Name: COLUMN evenings_v1.p50_s; Type: COMMENT; Schema: analytics; Owner: -
--

COMMENT ON COLUMN analytics.evenings_v1.p50_s IS 'The median wait of the admitted visitors, in seconds.';


--
-- Name: COLUMN evenings_v1.p95_s; Type: COMMENT; Schema: analytics; Owner: -
--

COMMENT ON COLUMN analytics.evenings_v1.p95_s IS 'The 95th percentile of that wait.';


--
-- Name: COLUMN evenings_v1.buyers; Type: COMMENT; Schema: analytics; Owner: -
--

COMMENT ON COLUMN analytics.evenings_v1.buyers IS 'Visitors who booked at least once, even if they cancelled later.';


--
-- Name: COLUMN evenings_v1.seats; Type: COMMENT; Schema: analytics; Owner: -
--

COMMENT ON COLUMN analytics.evenings_v1.seats IS 'Seats that are not blocked, of all showings that are not cancelled.';


--
-- Name: COLUMN evenings_v1.sold; Type: COMMENT; Schema: analytics; Owner: -
--

COMMENT ON COLUMN analytics.evenings_v1.sold IS 'Seats that visitors and sales channels have booked. It leaves out box office sales.';


--
-- Name: COLUMN evenings_v1.mostly_sold_after_s; Type: COMMENT; Schema: analytics; Owner: -
--

COMMENT ON COLUMN analytics.evenings_v1.mostly_sold_after_s IS 'Seconds from opening time until 95% of the seats were sold; null: not yet.';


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

COMMENT ON COLUMN analytics.evenings_v1.rules IS 'The opening''s current policy.';


--
-- Name: COLUMN evenings_v1.as_of; Type: COMMENT; Schema: analytics; Owner: -
--

COMMENT ON COLUMN analytics.evenings_v1.as_of IS 'The partition and log position that the row reflects, as in the HTTP API.';


--
-- Name: COLUMN evenings_v1.behind; Type: COMMENT; Schema: analytics; Owner: -
--

COMMENT ON COLUMN analytics.evenings_v1.behind IS 'How many records of the log are not applied yet.';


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

COMMENT ON VIEW analytics.funnel_v1 IS 'How many visitors of each opening reached each stage. A visitor counts once in every stage that they reached, also after changing devices.';


--
-- Name: COLUMN funnel_v1.opening; Type: COMMENT; Schema: analytics; Owner: -
--

COMMENT ON COLUMN analytics.funnel_v1.opening IS 'The opening''s id.';


--
-- Name: COLUMN funnel_v1.title; Type: COMMENT; Schema: analytics; Owner: -
--

COMMENT ON COLUMN analytics.funnel_v1.title IS 'The opening''s current title.';


--
-- Name: COLUMN funnel_v1.opens_at; Type: COMMENT; Schema: analytics; Owner: -
--

COMMENT ON COLUMN analytics.funnel_v1.opens_at IS 'The opening time, as it is scheduled now.';


--
-- Name: COLUMN funnel_v1.joined; Type: COMMENT; Schema: analytics; Owner: -
--

COMMENT ON COLUMN analytics.funnel_v1.joined IS 'Visitors who joined the lobby or the queue.';


--
-- Name: COLUMN funnel_v1.admitted; Type: COMMENT; Schema: analytics; Owner: -
--

COMMENT ON COLUMN analytics.funnel_v1.admitted IS 'Those who were admitted at least once.';


--
-- Name: COLUMN funnel_v1.entered; Type: COMMENT; Schema: analytics; Owner: -
--

COMMENT ON COLUMN analytics.funnel_v1.entered IS 'Those who entered the seat window.';


--
-- Name: COLUMN funnel_v1.held; Type: COMMENT; Schema: analytics; Owner: -
--

COMMENT ON COLUMN analytics.funnel_v1.held IS 'Those who held seats at least once.';


--
-- Name: COLUMN funnel_v1.booked; Type: COMMENT; Schema: analytics; Owner: -
--

COMMENT ON COLUMN analytics.funnel_v1.booked IS 'Those who booked at least once, even if they cancelled later.';


--
-- Name: COLUMN funnel_v1.as_of; Type: COMMENT; Schema: analytics; Owner: -
--

COMMENT ON COLUMN analytics.funnel_v1.as_of IS 'The partition and log position that the row reflects, as in the HTTP API.';


--
-- Name: COLUMN funnel_v1.as_of_at; Type: COMMENT; Schema: analytics; Owner: -
--

COMMENT ON COLUMN analytics.funnel_v1.as_of_at IS 'The time of the latest event that the row reflects.';


--
-- Name: halls; Type: TABLE; Schema: analytics; Owner: -
--

CREATE TABLE analytics.halls (
    opening text NOT NULL,
    partition integer NOT NULL,
    showing text NOT NULL,
    at_offset bigint NOT NULL,
    plan text NOT NULL,
    fresh boolean NOT NULL
);


--
-- Name: TABLE halls; Type: COMMENT; Schema: analytics; Owner: -
--

COMMENT ON TABLE analytics.halls IS 'Each plan that a showing has had, and whether its seats started afresh with it.';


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

COMMENT ON COLUMN analytics.holds_v1.ticket IS 'The holder''s queue ticket, in hexadecimal.';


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

COMMENT ON COLUMN analytics.holds_v1.extensions IS 'How often it was extended.';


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

COMMENT ON COLUMN analytics.holds_v1.ended_at IS 'When the hold was released, expired or booked, whichever came last; null while it is active.';


--
-- Name: COLUMN holds_v1.duration_s; Type: COMMENT; Schema: analytics; Owner: -
--

COMMENT ON COLUMN analytics.holds_v1.duration_s IS 'Seconds from held_at to ended_at.';


--
-- Name: COLUMN holds_v1.as_of; Type: COMMENT; Schema: analytics; Owner: -
--

COMMENT ON COLUMN analytics.holds_v1.as_of IS 'The partition and log position that the row reflects, as in the HTTP API.';


--
-- Name: COLUMN holds_v1.as_of_at; Type: COMMENT; Schema: analytics; Owner: -
--

COMMENT ON COLUMN analytics.holds_v1.as_of_at IS 'The time of the latest event that the row reflects.';


--
-- Name: holds_v2; Type: VIEW; Schema: analytics; Owner: -
--

CREATE VIEW analytics.holds_v2 AS
 SELECT openings.opening,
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
   FROM (analytics.openings_v1 openings
     CROSS JOIN LATERAL ( SELECT
                CASE
                    WHEN (events.what <> 'cancelled'::text) THEN events.hold
                    ELSE ( SELECT seat_events.hold
                       FROM analytics.seat_events
                      WHERE ((seat_events.opening = events.opening) AND (seat_events.booking = events.booking) AND (seat_events.what = ANY (ARRAY['booked'::text, 'booked_late'::text])))
                     LIMIT 1)
                END AS hold,
            min(events.showing) FILTER (WHERE (events.what = 'held'::text)) AS showing,
            (array_agg(events.ticket ORDER BY events.at_offset))[1] AS ticket,
            (jsonb_agg(events.seats ORDER BY events.at_offset DESC) FILTER (WHERE (events.what = ANY (ARRAY['held'::text, 'swapped'::text]))) -> 0) AS seats,
            (array_agg(events.what ORDER BY events.at_offset DESC) FILTER (WHERE (events.what = ANY (ARRAY['held'::text, 'released'::text, 'expired'::text, 'booked'::text, 'booked_late'::text]))))[1] AS outcome,
            COALESCE(sum(jsonb_array_length(events.seats)) FILTER (WHERE (events.what = 'cancelled'::text)), (0)::bigint) AS cancelled,
            min(events.reason) FILTER (WHERE (events.what = 'refund'::text)) AS refund,
            min(events.at) FILTER (WHERE (events.what = 'held'::text)) AS held_at,
            min(events.at) FILTER (WHERE (events.what = 'paying'::text)) AS paying_at,
            max(events.at) FILTER (WHERE (events.what = ANY (ARRAY['released'::text, 'expired'::text, 'booked'::text, 'booked_late'::text]))) AS ended_at
           FROM analytics.seat_events events
          WHERE ((events.opening = openings.opening) AND ((events.hold IS NOT NULL) OR (events.what = 'cancelled'::text)))
          GROUP BY
                CASE
                    WHEN (events.what <> 'cancelled'::text) THEN events.hold
                    ELSE ( SELECT seat_events.hold
                       FROM analytics.seat_events
                      WHERE ((seat_events.opening = events.opening) AND (seat_events.booking = events.booking) AND (seat_events.what = ANY (ARRAY['booked'::text, 'booked_late'::text])))
                     LIMIT 1)
                END) holds);


--
-- Name: VIEW holds_v2; Type: COMMENT; Schema: analytics; Owner: -
--

COMMENT ON VIEW analytics.holds_v2 IS 'Every hold with its seats'' labels, its outcome, and later cancellations and refunds. Without the house''s holds, booked adds up to the seats sold.';


--
-- Name: COLUMN holds_v2.opening; Type: COMMENT; Schema: analytics; Owner: -
--

COMMENT ON COLUMN analytics.holds_v2.opening IS 'The opening''s id.';


--
-- Name: COLUMN holds_v2.rehearsal; Type: COMMENT; Schema: analytics; Owner: -
--

COMMENT ON COLUMN analytics.holds_v2.rehearsal IS 'Whether the opening is a rehearsal with simulated visitors.';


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

COMMENT ON COLUMN analytics.holds_v2.ticket IS 'The holder''s queue ticket, in hexadecimal; null for staff holds.';


--
-- Name: COLUMN holds_v2.seats; Type: COMMENT; Schema: analytics; Owner: -
--

COMMENT ON COLUMN analytics.holds_v2.seats IS 'Its seats after the last swap. Moving the booking does not change them.';


--
-- Name: COLUMN holds_v2.outcome; Type: COMMENT; Schema: analytics; Owner: -
--

COMMENT ON COLUMN analytics.holds_v2.outcome IS 'live, released, expired, booked or booked_late.';


--
-- Name: COLUMN holds_v2.booked; Type: COMMENT; Schema: analytics; Owner: -
--

COMMENT ON COLUMN analytics.holds_v2.booked IS 'How many of its seats are still booked.';


--
-- Name: COLUMN holds_v2.cancelled; Type: COMMENT; Schema: analytics; Owner: -
--

COMMENT ON COLUMN analytics.holds_v2.cancelled IS 'How many of its seats were booked and then cancelled.';


--
-- Name: COLUMN holds_v2.refund; Type: COMMENT; Schema: analytics; Owner: -
--

COMMENT ON COLUMN analytics.holds_v2.refund IS 'Why a payment for it had to be refunded, if one had to.';


--
-- Name: COLUMN holds_v2.held_at; Type: COMMENT; Schema: analytics; Owner: -
--

COMMENT ON COLUMN analytics.holds_v2.held_at IS 'When it began.';


--
-- Name: COLUMN holds_v2.paying_at; Type: COMMENT; Schema: analytics; Owner: -
--

COMMENT ON COLUMN analytics.holds_v2.paying_at IS 'When its payment started; null: no start was reported.';


--
-- Name: COLUMN holds_v2.ended_at; Type: COMMENT; Schema: analytics; Owner: -
--

COMMENT ON COLUMN analytics.holds_v2.ended_at IS 'When the hold was released, expired or booked, whichever came last; null while it is active.';


--
-- Name: COLUMN holds_v2.duration_s; Type: COMMENT; Schema: analytics; Owner: -
--

COMMENT ON COLUMN analytics.holds_v2.duration_s IS 'Seconds from held_at to ended_at.';


--
-- Name: COLUMN holds_v2.as_of; Type: COMMENT; Schema: analytics; Owner: -
--

COMMENT ON COLUMN analytics.holds_v2.as_of IS 'The partition and log position that the row reflects, as in the HTTP API.';


--
-- Name: COLUMN holds_v2.behind; Type: COMMENT; Schema: analytics; Owner: -
--

COMMENT ON COLUMN analytics.holds_v2.behind IS 'How many records of the log are not applied yet.';


--
-- Name: refunds_v1; Type: VIEW; Schema: analytics; Owner: -
--

CREATE VIEW analytics.refunds_v1 AS
 SELECT openings.opening,
    openings.rehearsal,
    due.showing,
    due.hold,
    due.ticket,
    due.booking,
    due.refund,
    due.reason,
    due.currency,
    due.amount,
    due.due_at,
    due.paid_at,
    openings.as_of,
    openings.behind
   FROM (analytics.freshness_v1 openings
     CROSS JOIN LATERAL ( SELECT held.showing,
            held.hold,
            NULLIF(encode(held.ticket, 'hex'::text), repeat('0'::text, 64)) AS ticket,
            booked.booking,
            ((refunds.booking || '.'::text) || refunds.seats_left) AS refund,
                CASE
                    WHEN ((COALESCE(refunds.reason, 'too-late'::text) = 'too-late'::text) AND ( SELECT (changes.body ? 'cancelled'::text)
                       FROM analytics.changes
                      WHERE ((changes.opening = refunds.opening) AND ((changes.body ->> 'showing'::text) = held.showing) AND (changes.at_offset < refunds.at_offset))
                      ORDER BY changes.at_offset DESC
                     LIMIT 1)) THEN 'showing-cancelled'::text
                    ELSE COALESCE(refunds.reason, 'cancelled'::text)
                END AS reason,
            owed.currency,
                CASE
                    WHEN (owed.currency IS NOT NULL) THEN owed.amount
                    ELSE NULL::bigint
                END AS amount,
            analytics.moment(refunds.at) AS due_at,
            analytics.moment(refunds.paid_at) AS paid_at
           FROM ((((analytics.refunds
             LEFT JOIN LATERAL ( SELECT seat_events.booking,
                    seat_events.hold
                   FROM analytics.seat_events
                  WHERE ((refunds.hold IS NULL) AND (seat_events.opening = refunds.opening) AND (seat_events.booking = refunds.booking) AND (seat_events.what = ANY (ARRAY['booked'::text, 'booked_late'::text])))
                 LIMIT 1) booked ON (true))
             CROSS JOIN LATERAL ( SELECT seat_events.showing,
                    seat_events.hold,
                    seat_events.ticket,
                    seat_events.seats,
                    seat_events.at_offset
                   FROM analytics.seat_events
                  WHERE ((seat_events.opening = refunds.opening) AND (seat_events.hold = COALESCE(refunds.hold, booked.hold)) AND (seat_events.what = ANY (ARRAY['held'::text, 'swapped'::text])) AND ((+ seat_events.at_offset) < refunds.at_offset))
                  ORDER BY (+ seat_events.at_offset) DESC
                 LIMIT 1) held)
             CROSS JOIN LATERAL ( SELECT halls.plan
                   FROM analytics.halls
                  WHERE ((halls.opening = refunds.opening) AND (halls.showing = held.showing) AND (halls.at_offset <
                        CASE
                            WHEN (refunds.hold IS NULL) THEN refunds.at_offset
                            ELSE held.at_offset
                        END))
                  ORDER BY halls.at_offset DESC
                 LIMIT 1) hall)
             CROSS JOIN LATERAL ( SELECT
                        CASE
                            WHEN (min(price.currency) = max(price.currency)) THEN min(price.currency)
                            ELSE NULL::text
                        END AS currency,
                    (sum(price.amount))::bigint AS amount
                   FROM (jsonb_array_elements_text(
                        CASE
                            WHEN ((refunds.seats <> '[]'::jsonb) OR (refunds.reason = 'other-seats'::text)) THEN refunds.seats
                            ELSE held.seats
                        END) paid(seat)
                     CROSS JOIN LATERAL ( SELECT ((refunds.fares -> paid.seat) #>> '{price,currency}'::text[]) AS currency,
                            (((refunds.fares -> paid.seat) #>> '{price,amount}'::text[]))::bigint AS amount
                          WHERE (refunds.fares ? paid.seat)
                        UNION ALL
                         SELECT plan_seats.currency,
                            plan_seats.amount
                           FROM analytics.plan_seats
                          WHERE ((NOT (refunds.fares ? paid.seat)) AND (plan_seats.opening = refunds.opening) AND (plan_seats.plan = hall.plan) AND (plan_seats.seat = paid.seat))) price)) owed)
          WHERE (refunds.opening = openings.opening)
          ORDER BY refunds.opening) due);


--
-- Name: VIEW refunds_v1; Type: COMMENT; Schema: analytics; Owner: -
--

COMMENT ON VIEW analytics.refunds_v1 IS 'Every refund: for cancelled seats that were paid for, or for a payment that booked nothing. Those without paid_at are still owed.';


--
-- Name: COLUMN refunds_v1.opening; Type: COMMENT; Schema: analytics; Owner: -
--

COMMENT ON COLUMN analytics.refunds_v1.opening IS 'The opening''s id.';


--
-- Name: COLUMN refunds_v1.rehearsal; Type: COMMENT; Schema: analytics; Owner: -
--

COMMENT ON COLUMN analytics.refunds_v1.rehearsal IS 'Whether the opening is a rehearsal with simulated visitors.';


--
-- Name: COLUMN refunds_v1.showing; Type: COMMENT; Schema: analytics; Owner: -
--

COMMENT ON COLUMN analytics.refunds_v1.showing IS 'The showing''s id.';


--
-- Name: COLUMN refunds_v1.hold; Type: COMMENT; Schema: analytics; Owner: -
--

COMMENT ON COLUMN analytics.refunds_v1.hold IS 'The id of the hold that was paid for, as in holds_v2.';


--
-- Name: COLUMN refunds_v1.ticket; Type: COMMENT; Schema: analytics; Owner: -
--

COMMENT ON COLUMN analytics.refunds_v1.ticket IS 'The visitor''s pseudonym, as in visitors_v1; null for staff bookings.';


--
-- Name: COLUMN refunds_v1.booking; Type: COMMENT; Schema: analytics; Owner: -
--

COMMENT ON COLUMN analytics.refunds_v1.booking IS 'The id of the booking whose seats were cancelled; null: the payment booked nothing.';


--
-- Name: COLUMN refunds_v1.refund; Type: COMMENT; Schema: analytics; Owner: -
--

COMMENT ON COLUMN analytics.refunds_v1.refund IS 'The refund''s id, as in the HTTP API.';


--
-- Name: COLUMN refunds_v1.reason; Type: COMMENT; Schema: analytics; Owner: -
--

COMMENT ON COLUMN analytics.refunds_v1.reason IS 'cancelled or showing-cancelled; or why the payment booked nothing: seats-taken, too-late, hold-released, already-booked, other-seats or too-many-seats.';


--
-- Name: COLUMN refunds_v1.currency; Type: COMMENT; Schema: analytics; Owner: -
--

COMMENT ON COLUMN analytics.refunds_v1.currency IS 'ISO 4217; null if the amount is null.';


--
-- Name: COLUMN refunds_v1.amount; Type: COMMENT; Schema: analytics; Owner: -
--

COMMENT ON COLUMN analytics.refunds_v1.amount IS 'The amount to refund, in the currency''s smallest unit; null: it is unknown.';


--
-- Name: COLUMN refunds_v1.due_at; Type: COMMENT; Schema: analytics; Owner: -
--

COMMENT ON COLUMN analytics.refunds_v1.due_at IS 'When it became due.';


--
-- Name: COLUMN refunds_v1.paid_at; Type: COMMENT; Schema: analytics; Owner: -
--

COMMENT ON COLUMN analytics.refunds_v1.paid_at IS 'When staff or the shop marked it as paid; null: it is still owed.';


--
-- Name: COLUMN refunds_v1.as_of; Type: COMMENT; Schema: analytics; Owner: -
--

COMMENT ON COLUMN analytics.refunds_v1.as_of IS 'The partition and log position that the row reflects, as in the HTTP API.';


--
-- Name: COLUMN refunds_v1.behind; Type: COMMENT; Schema: analytics; Owner: -
--

COMMENT ON COLUMN analytics.refunds_v1.behind IS 'How many records of the log are not applied yet.';


--
-- Name: till_facts; Type: TABLE; Schema: analytics; Owner: -
--

CREATE TABLE analytics.till_facts (
    opening text NOT NULL,
    partition integer NOT NULL,
    key text NOT NULL,
    value jsonb NOT NULL
);


--
-- Name: refunds_v2; Type: VIEW; Schema: analytics; Owner: -
--

CREATE VIEW analytics.refunds_v2 AS
 SELECT openings.opening,
    openings.rehearsal,
    due.showing,
    due.hold,
    due.ticket,
    due.booking,
    due.refund,
    due.reason,
    due.currency,
    due.amount,
    due.due_at,
    due.paid_at,
    due.payment_place,
    openings.as_of,
    openings.behind
   FROM (public.till_freshness openings
     CROSS JOIN LATERAL ( SELECT refunds.showing,
            refunds.hold,
            refunds.ticket,
            refunds.booking,
            refunds.refund,
            refunds.reason,
            refunds.currency,
            refunds.amount,
            refunds.due_at,
            refunds.paid_at,
            ( SELECT (till_facts.value ->> 'place'::text)
                   FROM analytics.till_facts
                  WHERE ((till_facts.opening = refunds.opening) AND (till_facts.key = ('refund/'::text || refunds.refund)))) AS payment_place
           FROM analytics.refunds_v1 refunds
          WHERE (refunds.opening = openings.opening)
          ORDER BY refunds.opening) due);


--
-- Name: VIEW refunds_v2; Type: COMMENT; Schema: analytics; Owner: -
--

COMMENT ON VIEW analytics.refunds_v2 IS 'Every refund, due or paid, and where its payment was made.';


--
-- Name: COLUMN refunds_v2.opening; Type: COMMENT; Schema: analytics; Owner: -
--

COMMENT ON COLUMN analytics.refunds_v2.opening IS 'The opening''s id.';


--
-- Name: COLUMN refunds_v2.rehearsal; Type: COMMENT; Schema: analytics; Owner: -
--

COMMENT ON COLUMN analytics.refunds_v2.rehearsal IS 'Whether the opening is a rehearsal with simulated visitors.';


--
-- Name: COLUMN refunds_v2.showing; Type: COMMENT; Schema: analytics; Owner: -
--

COMMENT ON COLUMN analytics.refunds_v2.showing IS 'The showing''s id.';


--
-- Name: COLUMN refunds_v2.hold; Type: COMMENT; Schema: analytics; Owner: -
--

COMMENT ON COLUMN analytics.refunds_v2.hold IS 'The id of the hold that was paid for, as in holds_v2.';


--
-- Name: COLUMN refunds_v2.ticket; Type: COMMENT; Schema: analytics; Owner: -
--

COMMENT ON COLUMN analytics.refunds_v2.ticket IS 'The visitor''s pseudonym, as in visitors_v1; null for staff bookings.';


--
-- Name: COLUMN refunds_v2.booking; Type: COMMENT; Schema: analytics; Owner: -
--

COMMENT ON COLUMN analytics.refunds_v2.booking IS 'The id of the booking whose seats were cancelled; null: the payment booked nothing.';


--
-- Name: COLUMN refunds_v2.refund; Type: COMMENT; Schema: analytics; Owner: -
--

COMMENT ON COLUMN analytics.refunds_v2.refund IS 'The refund''s id, as in the HTTP API.';


--
-- Name: COLUMN refunds_v2.reason; Type: COMMENT; Schema: analytics; Owner: -
--

COMMENT ON COLUMN analytics.refunds_v2.reason IS 'cancelled or showing-cancelled; or why the payment booked nothing: seats-taken, too-late, hold-released, already-booked, other-seats or too-many-seats.';


--
-- Name: COLUMN refunds_v2.currency; Type: COMMENT; Schema: analytics; Owner: -
--

COMMENT ON COLUMN analytics.refunds_v2.currency IS 'ISO 4217; null if the amount is null.';


--
-- Name: COLUMN refunds_v2.amount; Type: COMMENT; Schema: analytics; Owner: -
--

COMMENT ON COLUMN analytics.refunds_v2.amount IS 'The amount to refund, in the currency''s smallest unit; null: it is unknown.';


--
-- Name: COLUMN refunds_v2.due_at; Type: COMMENT; Schema: analytics; Owner: -
--

COMMENT ON COLUMN analytics.refunds_v2.due_at IS 'When it became due.';


--
-- Name: COLUMN refunds_v2.paid_at; Type: COMMENT; Schema: analytics; Owner: -
--

COMMENT ON COLUMN analytics.refunds_v2.paid_at IS 'When staff or the shop marked it as paid; null: it is still owed.';


--
-- Name: COLUMN refunds_v2.payment_place; Type: COMMENT; Schema: analytics; Owner: -
--

COMMENT ON COLUMN analytics.refunds_v2.payment_place IS 'Where the payment was made, and where the refund counts as repaid: venue or online.';


--
-- Name: COLUMN refunds_v2.as_of; Type: COMMENT; Schema: analytics; Owner: -
--

COMMENT ON COLUMN analytics.refunds_v2.as_of IS 'The partition and log position that the row reflects, as in the HTTP API.';


--
-- Name: COLUMN refunds_v2.behind; Type: COMMENT; Schema: analytics; Owner: -
--

COMMENT ON COLUMN analytics.refunds_v2.behind IS 'How many records of the log are not applied yet.';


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

COMMENT ON VIEW analytics.refusals_v1 IS 'Refused commands by reason, with a row for about each minute. A crash of the owner loses up to a minute of them.';


--
-- Name: COLUMN refusals_v1.opening; Type: COMMENT; Schema: analytics; Owner: -
--

COMMENT ON COLUMN analytics.refusals_v1.opening IS 'The opening''s id.';


--
-- Name: COLUMN refusals_v1.reason; Type: COMMENT; Schema: analytics; Owner: -
--

COMMENT ON COLUMN analytics.refusals_v1.reason IS 'The name of the problem type.';


--
-- Name: COLUMN refusals_v1.since; Type: COMMENT; Schema: analytics; Owner: -
--

COMMENT ON COLUMN analytics.refusals_v1.since IS 'The start of the period in which these refusals were counted.';


--
-- Name: COLUMN refusals_v1.until; Type: COMMENT; Schema: analytics; Owner: -
--

COMMENT ON COLUMN analytics.refusals_v1.until IS 'The end of that period.';


--
-- Name: COLUMN refusals_v1.refusals; Type: COMMENT; Schema: analytics; Owner: -
--

COMMENT ON COLUMN analytics.refusals_v1.refusals IS 'How many there were.';


--
-- Name: COLUMN refusals_v1.as_of; Type: COMMENT; Schema: analytics; Owner: -
--

COMMENT ON COLUMN analytics.refusals_v1.as_of IS 'The partition and log position that the row reflects, as in the HTTP API.';


--
-- Name: COLUMN refusals_v1.as_of_at; Type: COMMENT; Schema: analytics; Owner: -
--

COMMENT ON COLUMN analytics.refusals_v1.as_of_at IS 'The time of the latest event that the row reflects.';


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
 SELECT openings.opening,
    openings.rehearsal,
    shown.showing,
    seats.seat,
    seats.zone,
    seats."row",
    seats.number,
    seats.category,
    seats.amount,
    seats.currency,
    openings.as_of,
    openings.behind
   FROM ((analytics.openings_v1 openings
     CROSS JOIN LATERAL ( SELECT DISTINCT ON ((changes.body ->> 'showing'::text)) (changes.body ->> 'showing'::text) AS showing,
            (changes.body ->> 'plan'::text) AS plan,
            (changes.body -> 'prices'::text) AS prices
           FROM analytics.changes
          WHERE ((changes.opening = openings.opening) AND (changes.body ? 'showing'::text))
          ORDER BY (changes.body ->> 'showing'::text), changes.at_offset DESC) shown)
     CROSS JOIN LATERAL ( SELECT plan_seats.seat,
            plan_seats.zone,
            plan_seats."row",
            plan_seats.number,
            plan_seats.category,
            COALESCE(((changed.price ->> 'amount'::text))::bigint, plan_seats.amount) AS amount,
            COALESCE((changed.price ->> 'currency'::text), plan_seats.currency) AS currency
           FROM analytics.plan_seats,
            LATERAL ( SELECT COALESCE(((shown.prices -> 'seat_prices'::text) -> plan_seats.seat),
                        CASE
                            WHEN (NOT plan_seats.own_price) THEN ((shown.prices -> 'category_prices'::text) -> plan_seats.category)
                            ELSE NULL::jsonb
                        END) AS price) changed
          WHERE ((plan_seats.opening = openings.opening) AND (plan_seats.plan = shown.plan))
          ORDER BY plan_seats.opening) seats);


--
-- Name: VIEW seats_v1; Type: COMMENT; Schema: analytics; Owner: -
--

COMMENT ON VIEW analytics.seats_v1 IS 'Every seat of each showing''s latest plan, with its label and price. Other views have only seat ids: join them on opening, showing and seat.';


--
-- Name: COLUMN seats_v1.opening; Type: COMMENT; Schema: analytics; Owner: -
--

COMMENT ON COLUMN analytics.seats_v1.opening IS 'The opening''s id.';


--
-- Name: COLUMN seats_v1.rehearsal; Type: COMMENT; Schema: analytics; Owner: -
--

COMMENT ON COLUMN analytics.seats_v1.rehearsal IS 'Whether the opening is a rehearsal with simulated visitors.';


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

COMMENT ON COLUMN analytics.seats_v1.zone IS 'The floor or section; empty if the plan names none.';


--
-- Name: COLUMN seats_v1."row"; Type: COMMENT; Schema: analytics; Owner: -
--

COMMENT ON COLUMN analytics.seats_v1."row" IS 'The label of the seat''s row or table.';


--
-- Name: COLUMN seats_v1.number; Type: COMMENT; Schema: analytics; Owner: -
--

COMMENT ON COLUMN analytics.seats_v1.number IS 'The label of the seat within its row.';


--
-- Name: COLUMN seats_v1.category; Type: COMMENT; Schema: analytics; Owner: -
--

COMMENT ON COLUMN analytics.seats_v1.category IS 'Its price category.';


--
-- Name: COLUMN seats_v1.amount; Type: COMMENT; Schema: analytics; Owner: -
--

COMMENT ON COLUMN analytics.seats_v1.amount IS 'Its current standard price, in the currency''s smallest unit; null: none is known.';


--
-- Name: COLUMN seats_v1.currency; Type: COMMENT; Schema: analytics; Owner: -
--

COMMENT ON COLUMN analytics.seats_v1.currency IS 'ISO 4217.';


--
-- Name: COLUMN seats_v1.as_of; Type: COMMENT; Schema: analytics; Owner: -
--

COMMENT ON COLUMN analytics.seats_v1.as_of IS 'The partition and log position that the row reflects, as in the HTTP API.';


--
-- Name: COLUMN seats_v1.behind; Type: COMMENT; Schema: analytics; Owner: -
--

COMMENT ON COLUMN analytics.seats_v1.behind IS 'How many records of the log are not applied yet.';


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
 SELECT openings.opening,
    minutes.showing,
    shown.title,
    analytics.moment(shown.starts_at) AS starts_at,
    analytics.moment(minutes.minute) AS minute,
    minutes.booked,
    minutes.cancelled,
    minutes.sold,
    shown.for_sale,
    round(((minutes.sold)::numeric / (NULLIF(shown.for_sale, 0))::numeric), 4) AS share,
    ((marks.partition || '.'::text) || marks."position") AS as_of,
    analytics.moment(marks.newest_at) AS as_of_at
   FROM (((analytics.openings
     JOIN analytics.watermarks marks USING (partition))
     CROSS JOIN LATERAL ( SELECT sales.showing,
            ((sales.at / 60000) * 60000) AS minute,
            sum(sales.booked) AS booked,
            sum(sales.cancelled) AS cancelled,
            (sum((sum(sales.booked) - sum(sales.cancelled))) OVER so_far)::bigint AS sold,
            (sum(sum(sales.blocked)) OVER so_far)::bigint AS blocked
           FROM analytics.sales
          WHERE (sales.opening = openings.opening)
          GROUP BY sales.showing, (sales.at / 60000)
          WINDOW so_far AS (PARTITION BY sales.showing ORDER BY (sales.at / 60000))) minutes)
     CROSS JOIN LATERAL ( SELECT showings.title,
            showings.starts_at,
                CASE
                    WHEN ( SELECT (changes.body ? 'cancelled'::text)
                       FROM analytics.changes
                      WHERE ((changes.opening = openings.opening) AND ((changes.body ->> 'showing'::text) = minutes.showing) AND (changes.at < (minutes.minute + 60000)))
                      ORDER BY changes.at_offset DESC
                     LIMIT 1) THEN (0)::bigint
                    ELSE (showings.seats - minutes.blocked)
                END AS for_sale
           FROM analytics.showings
          WHERE ((showings.opening = openings.opening) AND (showings.showing = minutes.showing))
         LIMIT 1) shown);


--
-- Name: VIEW sell_through_v1; Type: COMMENT; Schema: analytics; Owner: -
--

COMMENT ON VIEW analytics.sell_through_v1 IS 'Each showing''s sales over time, with a row for each minute that had a change.';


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

COMMENT ON COLUMN analytics.sell_through_v1.title IS 'The film or performance.';


--
-- Name: COLUMN sell_through_v1.starts_at; Type: COMMENT; Schema: analytics; Owner: -
--

COMMENT ON COLUMN analytics.sell_through_v1.starts_at IS 'When it starts.';


--
-- Name: COLUMN sell_through_v1.minute; Type: COMMENT; Schema: analytics; Owner: -
--

COMMENT ON COLUMN analytics.sell_through_v1.minute IS 'The start of the minute.';


--
-- Name: COLUMN sell_through_v1.booked; Type: COMMENT; Schema: analytics; Owner: -
--

COMMENT ON COLUMN analytics.sell_through_v1.booked IS 'Seats booked in this minute.';


--
-- Name: COLUMN sell_through_v1.cancelled; Type: COMMENT; Schema: analytics; Owner: -
--

COMMENT ON COLUMN analytics.sell_through_v1.cancelled IS 'Seats cancelled in this minute.';


--
-- Name: COLUMN sell_through_v1.sold; Type: COMMENT; Schema: analytics; Owner: -
--

COMMENT ON COLUMN analytics.sell_through_v1.sold IS 'Seats that were booked at the minute''s end.';


--
-- Name: COLUMN sell_through_v1.for_sale; Type: COMMENT; Schema: analytics; Owner: -
--

COMMENT ON COLUMN analytics.sell_through_v1.for_sale IS 'Seats of the hall at the minute''s end, without the blocked ones; 0 if the showing was cancelled by then.';


--
-- Name: COLUMN sell_through_v1.share; Type: COMMENT; Schema: analytics; Owner: -
--

COMMENT ON COLUMN analytics.sell_through_v1.share IS 'sold / for_sale, to four digits; null when none is for sale.';


--
-- Name: COLUMN sell_through_v1.as_of; Type: COMMENT; Schema: analytics; Owner: -
--

COMMENT ON COLUMN analytics.sell_through_v1.as_of IS 'The partition and log position that the row reflects, as in the HTTP API.';


--
-- Name: COLUMN sell_through_v1.as_of_at; Type: COMMENT; Schema: analytics; Owner: -
--

COMMENT ON COLUMN analytics.sell_through_v1.as_of_at IS 'The time of the latest event that the row reflects.';


--
-- Name: sell_through_v2; Type: VIEW; Schema: analytics; Owner: -
--

CREATE VIEW analytics.sell_through_v2 AS
 SELECT openings.opening,
    openings.rehearsal,
    sold.showing,
    sold.category,
    analytics.moment(sold.minute) AS minute,
    sold.booked,
    sold.cancelled,
    sold.sold,
    sold.seats,
    openings.as_of,
    openings.behind
   FROM (analytics.openings_v1 openings
     CROSS JOIN LATERAL ( SELECT parts.showing,
            parts.category,
            parts.minute,
            parts.booked,
            parts.cancelled,
            parts.more,
            (sum(parts.more) OVER (PARTITION BY parts.showing, parts.category ORDER BY parts.minute))::bigint AS sold,
            (sum(parts.seats) OVER (PARTITION BY parts.showing, parts.category))::bigint AS seats
           FROM ( SELECT events.showing,
                    places.category,
                    ((events.at / 60000) * 60000) AS minute,
                    count(*) FILTER (WHERE (events.what = ANY (ARRAY['booked'::text, 'booked_late'::text]))) AS booked,
                    count(*) FILTER (WHERE (events.what = 'cancelled'::text)) AS cancelled,
                    sum(
                        CASE
                            WHEN (events.what = ANY (ARRAY['cancelled'::text, 'moved_from'::text])) THEN '-1'::integer
                            ELSE 1
                        END) AS more,
                    0 AS seats
                   FROM analytics.seat_events events,
                    LATERAL ( SELECT (changes.body ->> 'plan'::text) AS plan
                           FROM analytics.changes
                          WHERE ((changes.opening = events.opening) AND ((changes.body ->> 'showing'::text) = events.showing))
                          ORDER BY changes.at_offset DESC
                         LIMIT 1) shown,
                    LATERAL jsonb_array_elements_text(events.seats) taken(value),
                    LATERAL ( SELECT plan_seats.category
                           FROM analytics.plan_seats
                          WHERE ((plan_seats.opening = events.opening) AND (plan_seats.plan = shown.plan) AND (plan_seats.seat = taken.value))
                         LIMIT 1) places
                  WHERE ((events.opening = openings.opening) AND (events.what = ANY (ARRAY['booked'::text, 'booked_late'::text, 'cancelled'::text, 'moved_from'::text, 'moved_to'::text])) AND (events.ticket <> decode(repeat('00'::text, 32), 'hex'::text)))
                  GROUP BY events.showing, places.category, ((events.at / 60000) * 60000)
                UNION ALL
                 SELECT sales_v1.showing,
                    sales_v1.category,
                    NULL::bigint,
                    0,
                    0,
                    0,
                    sales_v1.seats
                   FROM analytics.sales_v1
                  WHERE (sales_v1.opening = openings.opening)) parts) sold)
  WHERE (((sold.booked + sold.cancelled) > 0) OR (sold.more <> 0));


--
-- Name: VIEW sell_through_v2; Type: COMMENT; Schema: analytics; Owner: -
--

COMMENT ON VIEW analytics.sell_through_v2 IS 'Each showing''s sales over time by category, with a row for each minute that had a booking or cancellation. It leaves out box office sales.';


--
-- Name: COLUMN sell_through_v2.opening; Type: COMMENT; Schema: analytics; Owner: -
--

COMMENT ON COLUMN analytics.sell_through_v2.opening IS 'The opening''s id.';


--
-- Name: COLUMN sell_through_v2.rehearsal; Type: COMMENT; Schema: analytics; Owner: -
--

COMMENT ON COLUMN analytics.sell_through_v2.rehearsal IS 'Whether the opening is a rehearsal with simulated visitors.';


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

COMMENT ON COLUMN analytics.sell_through_v2.minute IS 'The start of the minute.';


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

COMMENT ON COLUMN analytics.sell_through_v2.sold IS 'Seats that visitors and sales channels had booked by the end of the minute. It leaves out box office sales.';


--
-- Name: COLUMN sell_through_v2.seats; Type: COMMENT; Schema: analytics; Owner: -
--

COMMENT ON COLUMN analytics.sell_through_v2.seats IS 'Seats that are for sale now.';


--
-- Name: COLUMN sell_through_v2.as_of; Type: COMMENT; Schema: analytics; Owner: -
--

COMMENT ON COLUMN analytics.sell_through_v2.as_of IS 'The partition and log position that the row reflects, as in the HTTP API.';


--
-- Name: COLUMN sell_through_v2.behind; Type: COMMENT; Schema: analytics; Owner: -
--

COMMENT ON COLUMN analytics.sell_through_v2.behind IS 'How many records of the log are not applied yet.';


--
-- Name: withheld; Type: TABLE; Schema: analytics; Owner: -
--

CREATE TABLE analytics.withheld (
    opening text NOT NULL,
    partition integer NOT NULL,
    showing text NOT NULL,
    seat text NOT NULL,
    at_offset bigint NOT NULL,
    withheld boolean NOT NULL
);


--
-- Name: TABLE withheld; Type: COMMENT; Schema: analytics; Owner: -
--

COMMENT ON TABLE analytics.withheld IS 'When a returned seat was withheld, or staff blocked it for good. Its release time is secret, and is not stored.';


--
-- Name: showings_v1; Type: VIEW; Schema: analytics; Owner: -
--

CREATE VIEW analytics.showings_v1 AS
 SELECT openings.opening,
    openings.rehearsal,
    counts.showing,
    (shown.body ->> 'title'::text) AS title,
    analytics.moment(((shown.body ->> 'starts_at'::text))::bigint) AS starts_at,
    (shown.body ->> 'time_zone'::text) AS time_zone,
    (shown.body ->> 'venue'::text) AS venue,
    (shown.body ->> 'region'::text) AS region,
    (shown.body ->> 'external_id'::text) AS external_id,
    (shown.body ? 'cancelled'::text) AS cancelled,
    counts.total_seats,
    (counts.off_sale - counts.withheld) AS blocked,
    counts.withheld,
    (((counts.total_seats - counts.off_sale) - counts.held) - counts.booked) AS free,
    counts.held,
    (counts.booked - counts.house_booked) AS sold,
    counts.house_booked,
    counts.checked_in,
        CASE
            WHEN (counts.checked_in > 0) THEN (counts.booked - counts.checked_in)
            ELSE NULL::bigint
        END AS no_shows,
    openings.as_of,
    openings.behind
   FROM ((analytics.freshness_v1 openings
     CROSS JOIN LATERAL ( SELECT parts.showing,
            (sum(parts.seats))::bigint AS total_seats,
            (sum(parts.off_sale))::bigint AS off_sale,
            sum(parts.withheld) AS withheld,
            sum(parts.held) AS held,
            (sum(parts.booked))::bigint AS booked,
            (sum(parts.house_booked))::bigint AS house_booked,
            (sum(parts.checked_in))::bigint AS checked_in
           FROM ( SELECT unnest(plans.showings) AS unnest,
                    hall.seats,
                    hall.blocked,
                    0 AS "?column?",
                    0 AS "?column?",
                    0 AS "?column?",
                    0 AS "?column?",
                    0 AS "?column?"
                   FROM ( SELECT (changes.body ->> 'plan'::text) AS plan,
                            array_agg((changes.body ->> 'showing'::text)) AS showings
                           FROM analytics.changes
                          WHERE ((changes.opening = openings.opening) AND (changes.what = 'Showing'::text))
                          GROUP BY (changes.body ->> 'plan'::text)) plans,
                    LATERAL ( SELECT count(*) AS seats,
                            count(*) FILTER (WHERE plan_seats.blocked) AS blocked
                           FROM analytics.plan_seats
                          WHERE ((plan_seats.opening = openings.opening) AND (plan_seats.plan = plans.plan))) hall
                UNION ALL
                 SELECT latest.showing,
                    0,
                    (((latest.state <> 'unblocked'::text))::integer - (planned.blocked)::integer),
                    ((latest.state = 'withheld'::text))::integer AS int4,
                    0,
                    0,
                    0,
                    0
                   FROM ( SELECT states.showing,
                            states.seat,
                            (array_agg(states.state ORDER BY states.at_offset DESC, (states.state = 'withheld'::text) DESC))[1] AS state
                           FROM ( SELECT seat_events.showing,
                                    jsonb_array_elements_text(seat_events.seats) AS seat,
                                    seat_events.at_offset,
                                    seat_events.what AS state
                                   FROM analytics.seat_events
                                  WHERE ((seat_events.opening = openings.opening) AND (seat_events.what = ANY (ARRAY['blocked'::text, 'unblocked'::text])))
                                UNION ALL
                                 SELECT noted.showing,
                                    noted.seat,
                                    noted.at_offset,
CASE
 WHEN noted.withheld THEN 'withheld'::text
 ELSE 'blocked'::text
END AS "case"
                                   FROM analytics.withheld noted
                                  WHERE ((noted.opening = openings.opening) AND (noted.at_offset >= ( SELECT max(halls.at_offset) AS max
   FROM analytics.halls
  WHERE ((halls.opening = noted.opening) AND (halls.showing = noted.showing) AND halls.fresh))))) states
                          GROUP BY states.showing, states.seat) latest,
                    LATERAL ( SELECT plan_seats.blocked
                           FROM analytics.plan_seats
                          WHERE ((plan_seats.opening = openings.opening) AND (plan_seats.seat = latest.seat) AND (plan_seats.plan = ( SELECT (changes.body ->> 'plan'::text)
                                   FROM analytics.changes
                                  WHERE ((changes.opening = openings.opening) AND ((changes.body ->> 'showing'::text) = latest.showing))
                                  ORDER BY changes.at_offset DESC
                                 LIMIT 1)))
                         LIMIT 1) planned
                UNION ALL
                 SELECT holds_v2.showing,
                    0,
                    0,
                    0,
                    jsonb_array_length(holds_v2.seats) AS jsonb_array_length,
                    0,
                    0,
                    0
                   FROM analytics.holds_v2
                  WHERE ((holds_v2.opening = openings.opening) AND (holds_v2.outcome = 'live'::text))
                UNION ALL
                 SELECT bookings_v1.showing,
                    0,
                    0,
                    0,
                    0,
                    bookings_v1.booked,
                    (bookings_v1.booked * ((bookings_v1.ticket IS NULL))::integer),
                    bookings_v1.checked_in
                   FROM analytics.bookings_v1
                  WHERE (bookings_v1.opening = openings.opening)) parts(showing, seats, off_sale, withheld, held, booked, house_booked, checked_in)
          GROUP BY parts.showing) counts)
     CROSS JOIN LATERAL ( SELECT changes.body
           FROM analytics.changes
          WHERE ((changes.opening = openings.opening) AND ((changes.body ->> 'showing'::text) = counts.showing))
          ORDER BY changes.at_offset DESC
         LIMIT 1) shown);


--
-- Name: VIEW showings_v1; Type: COMMENT; Schema: analytics; Owner: -
--

COMMENT ON VIEW analytics.showings_v1 IS 'Every showing with its seats as they are now. Each seat is in exactly one of blocked, withheld, free, held, sold and house_booked.';


--
-- Name: COLUMN showings_v1.opening; Type: COMMENT; Schema: analytics; Owner: -
--

COMMENT ON COLUMN analytics.showings_v1.opening IS 'The opening''s id.';


--
-- Name: COLUMN showings_v1.rehearsal; Type: COMMENT; Schema: analytics; Owner: -
--

COMMENT ON COLUMN analytics.showings_v1.rehearsal IS 'Whether the opening is a rehearsal with simulated visitors.';


--
-- Name: COLUMN showings_v1.showing; Type: COMMENT; Schema: analytics; Owner: -
--

COMMENT ON COLUMN analytics.showings_v1.showing IS 'The showing''s id.';


--
-- Name: COLUMN showings_v1.title; Type: COMMENT; Schema: analytics; Owner: -
--

COMMENT ON COLUMN analytics.showings_v1.title IS 'The film or performance.';


--
-- Name: COLUMN showings_v1.starts_at; Type: COMMENT; Schema: analytics; Owner: -
--

COMMENT ON COLUMN analytics.showings_v1.starts_at IS 'When it starts.';


--
-- Name: COLUMN showings_v1.time_zone; Type: COMMENT; Schema: analytics; Owner: -
--

COMMENT ON COLUMN analytics.showings_v1.time_zone IS 'The venue''s time zone, by its IANA name; null: none was given.';


--
-- Name: COLUMN showings_v1.venue; Type: COMMENT; Schema: analytics; Owner: -
--

COMMENT ON COLUMN analytics.showings_v1.venue IS 'The cinema or theatre; null: none was given.';


--
-- Name: COLUMN showings_v1.region; Type: COMMENT; Schema: analytics; Owner: -
--

COMMENT ON COLUMN analytics.showings_v1.region IS 'The venue''s city or region; null: none was given.';


--
-- Name: COLUMN showings_v1.external_id; Type: COMMENT; Schema: analytics; Owner: -
--

COMMENT ON COLUMN analytics.showings_v1.external_id IS 'Its id in the operator''s own system; null: none was given.';


--
-- Name: COLUMN showings_v1.cancelled; Type: COMMENT; Schema: analytics; Owner: -
--

COMMENT ON COLUMN analytics.showings_v1.cancelled IS 'Whether it is cancelled. Its free seats are then not for sale.';


--
-- Name: COLUMN showings_v1.total_seats; Type: COMMENT; Schema: analytics; Owner: -
--

COMMENT ON COLUMN analytics.showings_v1.total_seats IS 'All seats of its current plan.';


--
-- Name: COLUMN showings_v1.blocked; Type: COMMENT; Schema: analytics; Owner: -
--

COMMENT ON COLUMN analytics.showings_v1.blocked IS 'Seats that the plan or staff keep off sale. Withheld seats are not included.';


--
-- Name: COLUMN showings_v1.withheld; Type: COMMENT; Schema: analytics; Owner: -
--

COMMENT ON COLUMN analytics.showings_v1.withheld IS 'Returned seats that go on sale again after a random delay. The other views count them as blocked, and the audit report as for sale.';


--
-- Name: COLUMN showings_v1.free; Type: COMMENT; Schema: analytics; Owner: -
--

COMMENT ON COLUMN analytics.showings_v1.free IS 'Seats that nobody has, including those that only staff can book.';


--
-- Name: COLUMN showings_v1.held; Type: COMMENT; Schema: analytics; Owner: -
--

COMMENT ON COLUMN analytics.showings_v1.held IS 'Seats in live holds of visitors or staff.';


--
-- Name: COLUMN showings_v1.sold; Type: COMMENT; Schema: analytics; Owner: -
--

COMMENT ON COLUMN analytics.showings_v1.sold IS 'Seats that visitors and sales channels have booked. Box office sales are in house_booked.';


--
-- Name: COLUMN showings_v1.house_booked; Type: COMMENT; Schema: analytics; Owner: -
--

COMMENT ON COLUMN analytics.showings_v1.house_booked IS 'The same for staff bookings.';


--
-- Name: COLUMN showings_v1.checked_in; Type: COMMENT; Schema: analytics; Owner: -
--

COMMENT ON COLUMN analytics.showings_v1.checked_in IS 'Booked seats that are checked in.';


--
-- Name: COLUMN showings_v1.no_shows; Type: COMMENT; Schema: analytics; Owner: -
--

COMMENT ON COLUMN analytics.showings_v1.no_shows IS 'Booked seats without a check-in so far; null while no seat is checked in.';


--
-- Name: COLUMN showings_v1.as_of; Type: COMMENT; Schema: analytics; Owner: -
--

COMMENT ON COLUMN analytics.showings_v1.as_of IS 'The partition and log position that the row reflects, as in the HTTP API.';


--
-- Name: COLUMN showings_v1.behind; Type: COMMENT; Schema: analytics; Owner: -
--

COMMENT ON COLUMN analytics.showings_v1.behind IS 'How many records of the log are not applied yet.';


--
-- Name: showings_v2; Type: VIEW; Schema: analytics; Owner: -
--

CREATE VIEW analytics.showings_v2 AS
 SELECT openings.opening,
    openings.rehearsal,
    listed.showing,
    listed.title,
    listed.starts_at,
    listed.ends_at,
    listed.business_day,
    listed.time_zone,
    listed.venue,
    listed.hall,
    listed.region,
    listed.external_id,
    listed.cancelled,
    listed.capacity,
    listed.total_seats,
    listed.blocked,
    listed.withheld,
    listed.free,
    listed.held,
    listed.sold,
    listed.house_booked,
    listed.checked_in,
    listed.no_shows,
    listed.as_of,
    listed.behind
   FROM ((analytics.openings_v1 openings
     CROSS JOIN LATERAL ( SELECT ((openings.rules ->> 'sold_until_s'::text))::bigint AS sold_until_s
         OFFSET 0) policy)
     CROSS JOIN LATERAL ( SELECT showings.showing,
            showings.title,
            showings.starts_at,
            analytics.showing_end(shown.body, policy.sold_until_s) AS ends_at,
            analytics.business_day(showings.starts_at, showings.time_zone) AS business_day,
            showings.time_zone,
            showings.venue,
            COALESCE(( SELECT plans.hall_name
                   FROM analytics.plans
                  WHERE ((plans.opening = showings.opening) AND (plans.plan = (shown.body ->> 'plan'::text)) AND (plans.hall_name ~ '\S'::text))), (shown.body ->> 'plan'::text)) AS hall,
            showings.region,
            showings.external_id,
            showings.cancelled,
                CASE
                    WHEN showings.cancelled THEN (0)::bigint
                    ELSE (showings.total_seats - showings.blocked)
                END AS capacity,
            showings.total_seats,
            showings.blocked,
            showings.withheld,
            showings.free,
            showings.held,
            showings.sold,
            showings.house_booked,
            showings.checked_in,
            showings.no_shows,
            showings.as_of,
            showings.behind
           FROM (analytics.showings_v1 showings
             CROSS JOIN LATERAL ( SELECT changes.body
                   FROM analytics.changes
                  WHERE ((changes.opening = showings.opening) AND ((changes.body ->> 'showing'::text) = showings.showing))
                  ORDER BY changes.at_offset DESC
                 LIMIT 1) shown)
          WHERE (showings.opening = openings.opening)
          ORDER BY showings.opening) listed);


--
-- Name: VIEW showings_v2; Type: COMMENT; Schema: analytics; Owner: -
--

COMMENT ON VIEW analytics.showings_v2 IS 'Every showing as it is now, with its hall, capacity, seats by state and attendance.';


--
-- Name: COLUMN showings_v2.opening; Type: COMMENT; Schema: analytics; Owner: -
--

COMMENT ON COLUMN analytics.showings_v2.opening IS 'The opening''s id.';


--
-- Name: COLUMN showings_v2.rehearsal; Type: COMMENT; Schema: analytics; Owner: -
--

COMMENT ON COLUMN analytics.showings_v2.rehearsal IS 'Whether the opening is a rehearsal with simulated visitors.';


--
-- Name: COLUMN showings_v2.showing; Type: COMMENT; Schema: analytics; Owner: -
--

COMMENT ON COLUMN analytics.showings_v2.showing IS 'The showing''s id.';


--
-- Name: COLUMN showings_v2.title; Type: COMMENT; Schema: analytics; Owner: -
--

COMMENT ON COLUMN analytics.showings_v2.title IS 'The film or performance.';


--
-- Name: COLUMN showings_v2.starts_at; Type: COMMENT; Schema: analytics; Owner: -
--

COMMENT ON COLUMN analytics.showings_v2.starts_at IS 'When it starts.';


--
-- Name: COLUMN showings_v2.ends_at; Type: COMMENT; Schema: analytics; Owner: -
--

COMMENT ON COLUMN analytics.showings_v2.ends_at IS 'When the showing ends. If no end was given, when its sale ends (sold_until_s), but not before it starts.';


--
-- Name: COLUMN showings_v2.business_day; Type: COMMENT; Schema: analytics; Owner: -
--

COMMENT ON COLUMN analytics.showings_v2.business_day IS 'The day that the showing counts towards, from 05:00 to 05:00 in its time zone, or in UTC without one.';


--
-- Name: COLUMN showings_v2.time_zone; Type: COMMENT; Schema: analytics; Owner: -
--

COMMENT ON COLUMN analytics.showings_v2.time_zone IS 'The venue''s time zone, by its IANA name; null: none was given.';


--
-- Name: COLUMN showings_v2.venue; Type: COMMENT; Schema: analytics; Owner: -
--

COMMENT ON COLUMN analytics.showings_v2.venue IS 'The cinema or theatre; null: none was given.';


--
-- Name: COLUMN showings_v2.hall; Type: COMMENT; Schema: analytics; Owner: -
--

COMMENT ON COLUMN analytics.showings_v2.hall IS 'The name of the showing''s current hall, or its plan''s id if it has none.';


--
-- Name: COLUMN showings_v2.region; Type: COMMENT; Schema: analytics; Owner: -
--

COMMENT ON COLUMN analytics.showings_v2.region IS 'The venue''s city or region; null: none was given.';


--
-- Name: COLUMN showings_v2.external_id; Type: COMMENT; Schema: analytics; Owner: -
--

COMMENT ON COLUMN analytics.showings_v2.external_id IS 'Its id in the operator''s own system; null: none was given.';


--
-- Name: COLUMN showings_v2.cancelled; Type: COMMENT; Schema: analytics; Owner: -
--

COMMENT ON COLUMN analytics.showings_v2.cancelled IS 'Whether it is cancelled. Its free seats are then not for sale.';


--
-- Name: COLUMN showings_v2.capacity; Type: COMMENT; Schema: analytics; Owner: -
--

COMMENT ON COLUMN analytics.showings_v2.capacity IS 'The seats that can be occupied: total_seats less blocked, or 0 if the showing is cancelled.';


--
-- Name: COLUMN showings_v2.total_seats; Type: COMMENT; Schema: analytics; Owner: -
--

COMMENT ON COLUMN analytics.showings_v2.total_seats IS 'All seats of its current plan.';


--
-- Name: COLUMN showings_v2.blocked; Type: COMMENT; Schema: analytics; Owner: -
--

COMMENT ON COLUMN analytics.showings_v2.blocked IS 'Seats that the plan or staff keep off sale. Withheld seats are not included.';


--
-- Name: COLUMN showings_v2.withheld; Type: COMMENT; Schema: analytics; Owner: -
--

COMMENT ON COLUMN analytics.showings_v2.withheld IS 'Returned seats that go on sale again after a random delay. The other views count them as blocked, and the audit report as for sale.';


--
-- Name: COLUMN showings_v2.free; Type: COMMENT; Schema: analytics; Owner: -
--

COMMENT ON COLUMN analytics.showings_v2.free IS 'Seats that nobody has, including those that only staff can book.';


--
-- Name: COLUMN showings_v2.held; Type: COMMENT; Schema: analytics; Owner: -
--

COMMENT ON COLUMN analytics.showings_v2.held IS 'Seats in live holds of visitors or staff.';


--
-- Name: COLUMN showings_v2.sold; Type: COMMENT; Schema: analytics; Owner: -
--

COMMENT ON COLUMN analytics.showings_v2.sold IS 'Seats that visitors and sales channels have booked. Box office sales are in house_booked.';


--
-- Name: COLUMN showings_v2.house_booked; Type: COMMENT; Schema: analytics; Owner: -
--

COMMENT ON COLUMN analytics.showings_v2.house_booked IS 'The same for staff bookings.';


--
-- Name: COLUMN showings_v2.checked_in; Type: COMMENT; Schema: analytics; Owner: -
--

COMMENT ON COLUMN analytics.showings_v2.checked_in IS 'Booked seats that are checked in.';


--
-- Name: COLUMN showings_v2.no_shows; Type: COMMENT; Schema: analytics; Owner: -
--

COMMENT ON COLUMN analytics.showings_v2.no_shows IS 'Booked seats without a check-in so far; null while no seat is checked in.';


--
-- Name: COLUMN showings_v2.as_of; Type: COMMENT; Schema: analytics; Owner: -
--

COMMENT ON COLUMN analytics.showings_v2.as_of IS 'The partition and log position that the row reflects, as in the HTTP API.';


--
-- Name: COLUMN showings_v2.behind; Type: COMMENT; Schema: analytics; Owner: -
--

COMMENT ON COLUMN analytics.showings_v2.behind IS 'How many records of the log are not applied yet.';


--
-- Name: statuses; Type: TABLE; Schema: analytics; Owner: -
--

CREATE TABLE analytics.statuses (
    opening text NOT NULL,
    partition integer NOT NULL,
    ticket bytea NOT NULL,
    status text NOT NULL,
    at bigint NOT NULL
)
WITH (fillfactor='70');


--
-- Name: TABLE statuses; Type: COMMENT; Schema: analytics; Owner: -
--

COMMENT ON TABLE analytics.statuses IS 'The latest status of each queue ticket that has done more than join.';


--
-- Name: till; Type: TABLE; Schema: analytics; Owner: -
--

CREATE TABLE analytics.till (
    opening text NOT NULL,
    partition integer NOT NULL,
    day date NOT NULL,
    venue text NOT NULL,
    payment_place text NOT NULL,
    currency text NOT NULL,
    taken bigint NOT NULL,
    paid_out bigint NOT NULL
);


--
-- Name: till_v1; Type: VIEW; Schema: analytics; Owner: -
--

CREATE VIEW analytics.till_v1 AS
 SELECT openings.opening,
    openings.rehearsal,
    days.business_day,
    days.venue,
    days.payment_place,
    days.currency,
    days.taken,
    days.paid_out,
    openings.as_of,
    openings.behind
   FROM (public.till_freshness openings
     CROSS JOIN LATERAL ( SELECT till.day AS business_day,
            NULLIF(till.venue, ''::text) AS venue,
            till.payment_place,
            till.currency,
            till.taken,
            till.paid_out
           FROM analytics.till
          WHERE (till.opening = openings.opening)
          ORDER BY till.opening) days);


--
-- Name: VIEW till_v1; Type: COMMENT; Schema: analytics; Owner: -
--

COMMENT ON VIEW analytics.till_v1 IS 'The money taken and paid out on each business day. A day that is over never changes.';


--
-- Name: COLUMN till_v1.opening; Type: COMMENT; Schema: analytics; Owner: -
--

COMMENT ON COLUMN analytics.till_v1.opening IS 'The opening''s id.';


--
-- Name: COLUMN till_v1.rehearsal; Type: COMMENT; Schema: analytics; Owner: -
--

COMMENT ON COLUMN analytics.till_v1.rehearsal IS 'Whether the opening is a rehearsal with simulated visitors.';


--
-- Name: COLUMN till_v1.business_day; Type: COMMENT; Schema: analytics; Owner: -
--

COMMENT ON COLUMN analytics.till_v1.business_day IS 'From 05:00 to 05:00 in the time zone that the showing had when the money moved, or in UTC without one.';


--
-- Name: COLUMN till_v1.venue; Type: COMMENT; Schema: analytics; Owner: -
--

COMMENT ON COLUMN analytics.till_v1.venue IS 'The showing''s venue when the money moved; null: it had none.';


--
-- Name: COLUMN till_v1.payment_place; Type: COMMENT; Schema: analytics; Owner: -
--

COMMENT ON COLUMN analytics.till_v1.payment_place IS 'venue (the box office and the doors) or online (the shop and sales channels).';


--
-- Name: COLUMN till_v1.currency; Type: COMMENT; Schema: analytics; Owner: -
--

COMMENT ON COLUMN analytics.till_v1.currency IS 'ISO 4217.';


--
-- Name: COLUMN till_v1.taken; Type: COMMENT; Schema: analytics; Owner: -
--

COMMENT ON COLUMN analytics.till_v1.taken IS 'The day''s payments, including those that were refunded later or booked nothing, in the currency''s smallest unit.';


--
-- Name: COLUMN till_v1.paid_out; Type: COMMENT; Schema: analytics; Owner: -
--

COMMENT ON COLUMN analytics.till_v1.paid_out IS 'The refunds that were marked as paid on that day.';


--
-- Name: COLUMN till_v1.as_of; Type: COMMENT; Schema: analytics; Owner: -
--

COMMENT ON COLUMN analytics.till_v1.as_of IS 'The partition and log position that the row reflects, as in the HTTP API.';


--
-- Name: COLUMN till_v1.behind; Type: COMMENT; Schema: analytics; Owner: -
--

COMMENT ON COLUMN analytics.till_v1.behind IS 'How many records of the log are not applied yet.';


--
-- Name: visitors_v1; Type: VIEW; Schema: analytics; Owner: -
--

CREATE VIEW analytics.visitors_v1 AS
 SELECT openings.opening,
    openings.rehearsal,
    visited.ticket,
    visited.stage,
    visited.status,
    visited.status_at,
    visited.joined_at,
    visited.admitted_at,
    visited.entered_at,
    visited.held_at,
    visited.paying_at,
    visited.booked_at,
    visited.waited_s,
    openings.as_of,
    openings.behind
   FROM (analytics.freshness_v1 openings
     CROSS JOIN LATERAL ( SELECT encode(visitors.ticket, 'hex'::text) AS ticket,
                CASE
                    WHEN (visitors.booked_at IS NOT NULL) THEN 'booked'::text
                    WHEN (paying.at IS NOT NULL) THEN 'paying'::text
                    WHEN (visitors.held_at IS NOT NULL) THEN 'held'::text
                    WHEN (visitors.entered_at IS NOT NULL) THEN 'entered'::text
                    WHEN (visitors.admitted_at IS NOT NULL) THEN 'admitted'::text
                    ELSE 'joined'::text
                END AS stage,
            COALESCE(statuses.status, 'waiting'::text) AS status,
            analytics.moment(COALESCE(statuses.at, visitors.joined_at)) AS status_at,
            analytics.moment(visitors.joined_at) AS joined_at,
            analytics.moment(visitors.admitted_at) AS admitted_at,
            analytics.moment(visitors.entered_at) AS entered_at,
            analytics.moment(visitors.held_at) AS held_at,
            analytics.moment(paying.at) AS paying_at,
            analytics.moment(visitors.booked_at) AS booked_at,
            (((visitors.admitted_at - GREATEST(visitors.joined_at, ( SELECT min(changes.at) AS min
                   FROM analytics.changes
                  WHERE ((changes.opening = openings.opening) AND (changes.what = 'OpeningOpened'::text))))))::double precision / (1000)::double precision) AS waited_s
           FROM ((analytics.visitors
             LEFT JOIN analytics.statuses USING (opening, ticket))
             LEFT JOIN ( SELECT seat_events.ticket,
                    min(seat_events.at) AS at
                   FROM analytics.seat_events
                  WHERE ((seat_events.opening = openings.opening) AND (seat_events.what = 'paying'::text))
                  GROUP BY seat_events.ticket) paying USING (ticket))
          WHERE (visitors.opening = openings.opening)
          ORDER BY visitors.opening) visited);


--
-- Name: VIEW visitors_v1; Type: COMMENT; Schema: analytics; Owner: -
--

COMMENT ON VIEW analytics.visitors_v1 IS 'Every visitor: how far they got, and what became of them. A visitor who changed devices counts once.';


--
-- Name: COLUMN visitors_v1.opening; Type: COMMENT; Schema: analytics; Owner: -
--

COMMENT ON COLUMN analytics.visitors_v1.opening IS 'The opening''s id.';


--
-- Name: COLUMN visitors_v1.rehearsal; Type: COMMENT; Schema: analytics; Owner: -
--

COMMENT ON COLUMN analytics.visitors_v1.rehearsal IS 'Whether the opening is a rehearsal with simulated visitors.';


--
-- Name: COLUMN visitors_v1.ticket; Type: COMMENT; Schema: analytics; Owner: -
--

COMMENT ON COLUMN analytics.visitors_v1.ticket IS 'The visitor''s pseudonym: their latest queue ticket, in hexadecimal.';


--
-- Name: COLUMN visitors_v1.stage; Type: COMMENT; Schema: analytics; Owner: -
--

COMMENT ON COLUMN analytics.visitors_v1.stage IS 'The furthest stage reached: joined, admitted, entered, held, paying or booked.';


--
-- Name: COLUMN visitors_v1.status; Type: COMMENT; Schema: analytics; Owner: -
--

COMMENT ON COLUMN analytics.visitors_v1.status IS 'The latest status: waiting, waitlisted, away (no heartbeats), admitted, missed (did not enter in time), inside, finished (visit ended with a booking), left, timed_out (visit ran out) or removed (by staff). Closing the opening does not change it.';


--
-- Name: COLUMN visitors_v1.status_at; Type: COMMENT; Schema: analytics; Owner: -
--

COMMENT ON COLUMN analytics.visitors_v1.status_at IS 'When the status was last set.';


--
-- Name: COLUMN visitors_v1.joined_at; Type: COMMENT; Schema: analytics; Owner: -
--

COMMENT ON COLUMN analytics.visitors_v1.joined_at IS 'When they joined the lobby or the queue.';


--
-- Name: COLUMN visitors_v1.admitted_at; Type: COMMENT; Schema: analytics; Owner: -
--

COMMENT ON COLUMN analytics.visitors_v1.admitted_at IS 'When they were first admitted; null: never.';


--
-- Name: COLUMN visitors_v1.entered_at; Type: COMMENT; Schema: analytics; Owner: -
--

COMMENT ON COLUMN analytics.visitors_v1.entered_at IS 'When they entered the seat window; null: never.';


--
-- Name: COLUMN visitors_v1.held_at; Type: COMMENT; Schema: analytics; Owner: -
--

COMMENT ON COLUMN analytics.visitors_v1.held_at IS 'When they first held seats; null: never.';


--
-- Name: COLUMN visitors_v1.paying_at; Type: COMMENT; Schema: analytics; Owner: -
--

COMMENT ON COLUMN analytics.visitors_v1.paying_at IS 'When they first began to pay; null: no start of a payment was reported.';


--
-- Name: COLUMN visitors_v1.booked_at; Type: COMMENT; Schema: analytics; Owner: -
--

COMMENT ON COLUMN analytics.visitors_v1.booked_at IS 'When they first booked, even if they cancelled later; null: never.';


--
-- Name: COLUMN visitors_v1.waited_s; Type: COMMENT; Schema: analytics; Owner: -
--

COMMENT ON COLUMN analytics.visitors_v1.waited_s IS 'Seconds until their first admission, from the opening or from joining, whichever was later.';


--
-- Name: COLUMN visitors_v1.as_of; Type: COMMENT; Schema: analytics; Owner: -
--

COMMENT ON COLUMN analytics.visitors_v1.as_of IS 'The partition and log position that the row reflects, as in the HTTP API.';


--
-- Name: COLUMN visitors_v1.behind; Type: COMMENT; Schema: analytics; Owner: -
--

COMMENT ON COLUMN analytics.visitors_v1.behind IS 'How many records of the log are not applied yet.';


--
-- Name: waiting_v1; Type: VIEW; Schema: analytics; Owner: -
--

CREATE VIEW analytics.waiting_v1 AS
 SELECT openings.opening,
    openings.rehearsal,
    analytics.moment(waits.minute) AS minute,
    waits.came,
    waits.called,
    (waits.came - waits.called) AS never_called,
    waits.p50_s,
    waits.p95_s,
    waits.p99_s,
    ((marks.partition || '.'::text) || marks."position") AS as_of,
        CASE
            WHEN (ends.log_end IS NOT NULL) THEN GREATEST((ends.log_end - marks."position"), (0)::bigint)
            ELSE NULL::bigint
        END AS behind
   FROM (((analytics.openings_v1 openings
     CROSS JOIN LATERAL ( SELECT arrived.partition,
            ((arrived.joined_at / 60000) * 60000) AS minute,
            count(*) AS came,
            count(arrived.waited_s) AS called,
            percentile_cont((0.5)::double precision) WITHIN GROUP (ORDER BY arrived.waited_s) AS p50_s,
            percentile_cont((0.95)::double precision) WITHIN GROUP (ORDER BY arrived.waited_s) AS p95_s,
            percentile_cont((0.99)::double precision) WITHIN GROUP (ORDER BY arrived.waited_s) AS p99_s
           FROM ( SELECT visitors.partition,
                    visitors.joined_at,
                    (((visitors.admitted_at - GREATEST(visitors.joined_at, ( SELECT min(changes.at) AS min
                           FROM analytics.changes
                          WHERE ((changes.opening = openings.opening) AND (changes.what = 'OpeningOpened'::text))))))::double precision / (1000)::double precision) AS waited_s
                   FROM analytics.visitors
                  WHERE (visitors.opening = openings.opening)
                  ORDER BY visitors.opening) arrived
          GROUP BY arrived.partition, ((arrived.joined_at / 60000) * 60000)) waits)
     JOIN analytics.watermarks marks USING (partition))
     LEFT JOIN analytics.marks ends USING (partition));


--
-- Name: VIEW waiting_v1; Type: COMMENT; Schema: analytics; Owner: -
--

COMMENT ON VIEW analytics.waiting_v1 IS 'Waits until the first admission, by minute of arrival. A wait starts at opening time or at the join, whichever was later.';


--
-- Name: COLUMN waiting_v1.opening; Type: COMMENT; Schema: analytics; Owner: -
--

COMMENT ON COLUMN analytics.waiting_v1.opening IS 'The opening''s id.';


--
-- Name: COLUMN waiting_v1.rehearsal; Type: COMMENT; Schema: analytics; Owner: -
--

COMMENT ON COLUMN analytics.waiting_v1.rehearsal IS 'Whether the opening is a rehearsal with simulated visitors.';


--
-- Name: COLUMN waiting_v1.minute; Type: COMMENT; Schema: analytics; Owner: -
--

COMMENT ON COLUMN analytics.waiting_v1.minute IS 'The start of the minute.';


--
-- Name: COLUMN waiting_v1.came; Type: COMMENT; Schema: analytics; Owner: -
--

COMMENT ON COLUMN analytics.waiting_v1.came IS 'Visitors who joined.';


--
-- Name: COLUMN waiting_v1.called; Type: COMMENT; Schema: analytics; Owner: -
--

COMMENT ON COLUMN analytics.waiting_v1.called IS 'Those of them who were admitted.';


--
-- Name: COLUMN waiting_v1.never_called; Type: COMMENT; Schema: analytics; Owner: -
--

COMMENT ON COLUMN analytics.waiting_v1.never_called IS 'Those of them who were never admitted. They count in no wait.';


--
-- Name: COLUMN waiting_v1.p50_s; Type: COMMENT; Schema: analytics; Owner: -
--

COMMENT ON COLUMN analytics.waiting_v1.p50_s IS 'The median wait of the admitted visitors, in seconds.';


--
-- Name: COLUMN waiting_v1.p95_s; Type: COMMENT; Schema: analytics; Owner: -
--

COMMENT ON COLUMN analytics.waiting_v1.p95_s IS 'The 95th percentile of that wait.';


--
-- Name: COLUMN waiting_v1.p99_s; Type: COMMENT; Schema: analytics; Owner: -
--

COMMENT ON COLUMN analytics.waiting_v1.p99_s IS 'The 99th percentile of that wait.';


--
-- Name: COLUMN waiting_v1.as_of; Type: COMMENT; Schema: analytics; Owner: -
--

COMMENT ON COLUMN analytics.waiting_v1.as_of IS 'The partition and log position that the row reflects, as in the HTTP API.';


--
-- Name: COLUMN waiting_v1.behind; Type: COMMENT; Schema: analytics; Owner: -
--

COMMENT ON COLUMN analytics.waiting_v1.behind IS 'How many records of the log are not applied yet.';


--
-- Name: wanted_v1; Type: VIEW; Schema: analytics; Owner: -
--

CREATE VIEW analytics.wanted_v1 AS
 SELECT openings.opening,
    openings.rehearsal,
    wanted.showing,
    wanted.seat,
    wanted.holds,
    wanted.refusals,
    wanted.taken_after_s,
    openings.as_of,
    openings.behind
   FROM (analytics.openings_v1 openings
     CROSS JOIN LATERAL ( SELECT seat_events.showing,
            seat.value AS seat,
            count(DISTINCT seat_events.hold) FILTER (WHERE (seat_events.what <> 'refused'::text)) AS holds,
            (COALESCE(sum(seat_events.times) FILTER (WHERE (seat_events.what = 'refused'::text)), (0)::numeric))::bigint AS refusals,
            (EXTRACT(epoch FROM (analytics.moment(min(seat_events.at) FILTER (WHERE (seat_events.what <> 'refused'::text))) - openings.opened_at)))::double precision AS taken_after_s
           FROM analytics.seat_events,
            LATERAL jsonb_array_elements_text(seat_events.seats) seat(value)
          WHERE ((seat_events.opening = openings.opening) AND (seat_events.what = ANY (ARRAY['held'::text, 'swapped'::text, 'refused'::text])) AND (seat_events.ticket IS DISTINCT FROM decode(repeat('00'::text, 32), 'hex'::text)))
          GROUP BY seat_events.showing, seat.value) wanted);


--
-- Name: VIEW wanted_v1; Type: COMMENT; Schema: analytics; Owner: -
--

COMMENT ON VIEW analytics.wanted_v1 IS 'Demand for each seat: how often it was held and refused, and how soon it was taken.';


--
-- Name: COLUMN wanted_v1.opening; Type: COMMENT; Schema: analytics; Owner: -
--

COMMENT ON COLUMN analytics.wanted_v1.opening IS 'The opening''s id.';


--
-- Name: COLUMN wanted_v1.rehearsal; Type: COMMENT; Schema: analytics; Owner: -
--

COMMENT ON COLUMN analytics.wanted_v1.rehearsal IS 'Whether the opening is a rehearsal with simulated visitors.';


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

COMMENT ON COLUMN analytics.wanted_v1.holds IS 'How many holds included the seat, without staff holds.';


--
-- Name: COLUMN wanted_v1.refusals; Type: COMMENT; Schema: analytics; Owner: -
--

COMMENT ON COLUMN analytics.wanted_v1.refusals IS 'How often the seat was refused, as in conflicts_v1.';


--
-- Name: COLUMN wanted_v1.taken_after_s; Type: COMMENT; Schema: analytics; Owner: -
--

COMMENT ON COLUMN analytics.wanted_v1.taken_after_s IS 'Seconds from opening time until the seat was first held.';


--
-- Name: COLUMN wanted_v1.as_of; Type: COMMENT; Schema: analytics; Owner: -
--

COMMENT ON COLUMN analytics.wanted_v1.as_of IS 'The partition and log position that the row reflects, as in the HTTP API.';


--
-- Name: COLUMN wanted_v1.behind; Type: COMMENT; Schema: analytics; Owner: -
--

COMMENT ON COLUMN analytics.wanted_v1.behind IS 'How many records of the log are not applied yet.';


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
-- Name: archived_queues; Type: TABLE; Schema: public; Owner: -
--

CREATE TABLE public.archived_queues (
    opening text NOT NULL,
    source text NOT NULL,
    cohort bytea NOT NULL,
    drawn bytea NOT NULL,
    cohort_index bytea,
    order_index bytea
);


--
-- Name: COLUMN archived_queues.source; Type: COMMENT; Schema: public; Owner: -
--

COMMENT ON COLUMN public.archived_queues.source IS 'The checkpoint after the last event included, as the opening''s status in Redis names it.';


--
-- Name: COLUMN archived_queues.cohort; Type: COMMENT; Schema: public; Owner: -
--

COMMENT ON COLUMN public.archived_queues.cohort IS 'Tickets of 32 bytes each in ascending order; `drawn` has them in drawn order.';


--
-- Name: COLUMN archived_queues.cohort_index; Type: COMMENT; Schema: public; Owner: -
--

COMMENT ON COLUMN public.archived_queues.cohort_index IS 'The first ticket and the Merkle root of every 32 in `cohort`; null if an older release wrote the row.';


--
-- Name: COLUMN archived_queues.order_index; Type: COMMENT; Schema: public; Owner: -
--

COMMENT ON COLUMN public.archived_queues.order_index IS 'The same for `drawn`.';


--
-- Name: archived_tickets; Type: TABLE; Schema: public; Owner: -
--

CREATE TABLE public.archived_tickets (
    opening text NOT NULL,
    ticket bytea NOT NULL,
    state "char" NOT NULL,
    number integer,
    ahead integer,
    deadline_at bigint,
    deadline_given bigint,
    moved_from bytea,
    moved_to bytea
);


--
-- Name: COLUMN archived_tickets.state; Type: COMMENT; Schema: public; Owner: -
--

COMMENT ON COLUMN public.archived_tickets.state IS 'The same letter as in Redis; W is waiting.';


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
    former_plan text,
    fares jsonb,
    slow boolean DEFAULT false NOT NULL,
    changed bigint DEFAULT 0 NOT NULL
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
-- Name: COLUMN holds.fares; Type: COMMENT; Schema: public; Owner: -
--

COMMENT ON COLUMN public.holds.fares IS 'Ticket type and price by seat. Other seats cost what their plan says.';


--
-- Name: COLUMN holds.slow; Type: COMMENT; Schema: public; Owner: -
--

COMMENT ON COLUMN public.holds.slow IS 'Whether a payment with a deadline keeps it beyond the visit.';


--
-- Name: COLUMN holds.changed; Type: COMMENT; Schema: public; Owner: -
--

COMMENT ON COLUMN public.holds.changed IS 'As in refunds.';


--
-- Name: log_ends; Type: TABLE; Schema: public; Owner: -
--

CREATE TABLE public.log_ends (
    projection text NOT NULL,
    partition integer NOT NULL,
    log_end bigint NOT NULL,
    seen_at bigint NOT NULL,
    deferred_until timestamp with time zone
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
-- Name: COLUMN log_ends.deferred_until; Type: COMMENT; Schema: public; Owner: -
--

COMMENT ON COLUMN public.log_ends.deferred_until IS 'Renewed every second while the projection waits for a stampede to pass.';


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
-- Name: protected_partitions; Type: TABLE; Schema: public; Owner: -
--

CREATE TABLE public.protected_partitions (
    partition integer NOT NULL,
    topic text NOT NULL
);


--
-- Name: TABLE protected_partitions; Type: COMMENT; Schema: public; Owner: -
--

COMMENT ON TABLE public.protected_partitions IS 'The booking view matched this topic. If it no longer does, Kafka has lost records.';


--
-- Name: queue_summaries; Type: TABLE; Schema: public; Owner: -
--

CREATE TABLE public.queue_summaries (
    partition integer NOT NULL,
    layout integer NOT NULL,
    fingerprint bytea NOT NULL,
    replay_from text NOT NULL,
    furthest text NOT NULL,
    openings text[] NOT NULL,
    positions bigint[] NOT NULL,
    packed_keys bytea[] NOT NULL
);


--
-- Name: TABLE queue_summaries; Type: COMMENT; Schema: public; Owner: -
--

COMMENT ON TABLE public.queue_summaries IS 'What Redis keeps of the openings in `archived_queues`. A cache: deleting rows is safe.';


--
-- Name: COLUMN queue_summaries.replay_from; Type: COMMENT; Schema: public; Owner: -
--

COMMENT ON COLUMN public.queue_summaries.replay_from IS 'The checkpoint before which only these openings were scheduled.';


--
-- Name: COLUMN queue_summaries.furthest; Type: COMMENT; Schema: public; Owner: -
--

COMMENT ON COLUMN public.queue_summaries.furthest IS 'The checkpoint after the newest record that the row reflects.';


--
-- Name: rebuilds; Type: TABLE; Schema: public; Owner: -
--

CREATE TABLE public.rebuilds (
    projection text NOT NULL,
    partition integer NOT NULL,
    generation uuid,
    rebuilding boolean DEFAULT false NOT NULL
);


--
-- Name: COLUMN rebuilds.generation; Type: COMMENT; Schema: public; Owner: -
--

COMMENT ON COLUMN public.rebuilds.generation IS 'Changes whenever the view starts from an empty state. Query instances then drop their caches.';


--
-- Name: COLUMN rebuilds.rebuilding; Type: COMMENT; Schema: public; Owner: -
--

COMMENT ON COLUMN public.rebuilds.rebuilding IS 'The view was built from another log and has not caught up with this one. Queries answer 503.';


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
    paid_at bigint,
    fares jsonb,
    changed bigint DEFAULT 0 NOT NULL,
    showing_cancelled boolean DEFAULT false NOT NULL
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

COMMENT ON COLUMN public.refunds.cancelled IS 'The seats that were cancelled or paid for. Null: those of the hold.';


--
-- Name: COLUMN refunds.changed; Type: COMMENT; Schema: public; Owner: -
--

COMMENT ON COLUMN public.refunds.changed IS 'The log offset of the last change; 0 if an older release wrote the row.';


--
-- Name: COLUMN refunds.showing_cancelled; Type: COMMENT; Schema: public; Owner: -
--

COMMENT ON COLUMN public.refunds.showing_cancelled IS 'Whether the showing was cancelled when the refund became due.';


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
    released jsonb DEFAULT '[]'::jsonb NOT NULL,
    ends_at bigint,
    venue text,
    region text,
    prices jsonb,
    external_id text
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
-- Name: COLUMN showings.prices; Type: COMMENT; Schema: public; Owner: -
--

COMMENT ON COLUMN public.showings.prices IS 'Prices that override the plan''s for new holds.';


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
-- Name: chunks; Type: TABLE; Schema: usher_snapshots; Owner: -
--

CREATE TABLE usher_snapshots.chunks (
    version text NOT NULL,
    partition bigint NOT NULL,
    part text NOT NULL COLLATE pg_catalog."C",
    n integer NOT NULL,
    digest bytea NOT NULL,
    bytes bytea NOT NULL
);
ALTER TABLE ONLY usher_snapshots.chunks ALTER COLUMN bytes SET STORAGE EXTERNAL;


--
-- Name: heads; Type: TABLE; Schema: usher_snapshots; Owner: -
--

CREATE TABLE usher_snapshots.heads (
    version text NOT NULL,
    partition bigint NOT NULL,
    "position" bigint DEFAULT 0 NOT NULL,
    tenure bigint DEFAULT 0 NOT NULL,
    rank bigint DEFAULT 0 NOT NULL,
    used_at timestamp with time zone DEFAULT now() NOT NULL
);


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
-- Name: checkpoints; Type: TABLE; Schema: usher_webhooks; Owner: -
--

CREATE TABLE usher_webhooks.checkpoints (
    projection text NOT NULL,
    partition integer NOT NULL,
    "position" bigint NOT NULL,
    tenure bigint NOT NULL,
    n bigint NOT NULL,
    open boolean NOT NULL,
    claim_offset bigint,
    claim_at bigint
);


--
-- Name: TABLE checkpoints; Type: COMMENT; Schema: usher_webhooks; Owner: -
--

COMMENT ON TABLE usher_webhooks.checkpoints IS 'The outbox''s rows of `places` as of its newest message. They identify its log even after the views were dropped.';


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

INSERT INTO analytics.changes VALUES ('staff', 3, 2, 0, 1798818273857, 'OpeningScheduled', '{"title": "Staff at work", "policy": {"misses": 1, "payment": "merchant", "capacity": 200, "max_seats": 4, "hold_for_s": 300, "stay_for_s": 600, "max_tickets": 2000000, "away_after_s": 600, "enter_within_s": 120, "max_extensions": 1, "booking_names_seats": true, "late_payment_grace_s": 600, "admissions_per_minute": null}, "opens_at": 1798818273853, "closes_at": 4102603200000, "drains_at": null}');
INSERT INTO analytics.changes VALUES ('staff', 3, 5, 0, 1798818273859, 'OpeningOpened', '{}');
INSERT INTO analytics.changes VALUES ('staff', 3, 36, 0, 1798818274445, 'ShowingChanged', '{"plan": "hall", "title": "Late evening", "showing": "evening", "released": ["S0"], "starts_at": 4105195200000, "time_zone": "Asia/Seoul"}');
INSERT INTO analytics.changes VALUES ('staff', 3, 37, 0, 1798818274453, 'HallChanged', '{"plan": "larger", "title": "Late evening", "showing": "evening", "released": ["S0"], "starts_at": 4105195200000, "time_zone": "Asia/Seoul"}');
INSERT INTO analytics.changes VALUES ('staff', 3, 2, 1, 1798818273857, 'Showing', '{"plan": "larger", "title": "Evening", "showing": "evening", "starts_at": 4105195200000, "time_zone": "Asia/Seoul"}');
INSERT INTO analytics.changes VALUES ('fares', 3, 38, 0, 1798818274555, 'OpeningScheduled', '{"title": "Fares", "policy": {"misses": 1, "phases": [{"join": "claim", "groups": ["fan-club"], "max_seats": null, "starts_at": "2099-01-01T00:00:00Z"}], "rejoin": true, "payment": "merchant", "capacity": 200, "max_seats": 4, "hold_for_s": 300, "stay_for_s": 600, "max_tickets": 2000000, "away_after_s": 600, "max_payment_s": 86400, "enter_within_s": 120, "max_extensions": 1, "max_per_source": 10, "return_within_s": 600, "late_payment_grace_s": 600, "admissions_per_minute": null, "only_while_seats_last": true, "waitlist_enter_within_s": 1800, "max_per_source_after_draw": 100}, "opens_at": 1798818274553, "closes_at": 4102603200000, "drains_at": null}');
INSERT INTO analytics.changes VALUES ('fares', 3, 41, 0, 1798818274557, 'OpeningOpened', '{}');
INSERT INTO analytics.changes VALUES ('fares', 3, 85, 0, 1798818275063, 'OpeningRescheduled', '{"at": 1798818275063, "title": "Fares", "poster": "https://example.com/new.png", "opens_at": 1798818274553, "closes_at": 4102603200000, "drains_at": null}');
INSERT INTO analytics.changes VALUES ('fares', 3, 86, 0, 1798818275075, 'PolicyChanged', '{"at": 1798818275075, "policy": {"misses": 1, "phases": [{"join": "claim", "groups": ["fan-club"], "max_seats": null, "starts_at": "2099-01-01T00:00:00Z"}], "rejoin": true, "payment": "merchant", "capacity": 200, "max_seats": 4, "hold_for_s": 300, "stay_for_s": 600, "max_tickets": 2000000, "away_after_s": 600, "max_payment_s": 86400, "enter_within_s": 120, "max_extensions": 1, "max_per_source": 5, "return_within_s": 600, "late_payment_grace_s": 600, "admissions_per_minute": null, "only_while_seats_last": true, "waitlist_enter_within_s": 1800, "max_per_source_after_draw": 100}, "changed": ["max_per_source"]}');
INSERT INTO analytics.changes VALUES ('fares', 3, 88, 0, 1798818275100, 'HallChanged', '{"plan": "larger", "title": "Evening", "venue": "Gangnam", "prices": {"category_prices": {"All": {"amount": 13000, "currency": "KRW"}}}, "region": "Seoul", "ends_at": 4105202400000, "showing": "evening", "released": ["S0"], "starts_at": 4105195200000, "external_id": "show-1"}');
INSERT INTO analytics.changes VALUES ('fares', 3, 89, 0, 1798818275110, 'ShowingChanged', '{"plan": "larger", "title": "Evening", "venue": "Gangnam", "prices": {"category_prices": {"All": {"amount": 14000, "currency": "KRW"}}}, "region": "Seoul", "ends_at": 4105202400000, "showing": "evening", "released": ["S0"], "starts_at": 4105195200000, "external_id": "show-1"}');
INSERT INTO analytics.changes VALUES ('fares', 3, 90, 0, 1798818275118, 'Showing', '{"plan": "larger", "title": "Late", "venue": "Jamsil", "showing": "late", "starts_at": 4105281600000}');
INSERT INTO analytics.changes VALUES ('fares', 3, 38, 1, 1798818274555, 'Showing', '{"plan": "larger", "title": "Evening", "venue": "Gangnam", "prices": {"category_prices": {"All": {"amount": 13000, "currency": "KRW"}}}, "region": "Seoul", "ends_at": 4105202400000, "showing": "evening", "starts_at": 4105195200000, "external_id": "show-1"}');
INSERT INTO analytics.changes VALUES ('channels', 3, 91, 0, 1798818275193, 'OpeningScheduled', '{"title": "Channels", "policy": {"misses": 1, "payment": "none", "capacity": 200, "max_seats": 4, "hold_for_s": 300, "stay_for_s": 600, "max_tickets": 3000000, "away_after_s": 10, "enter_within_s": 5, "max_extensions": 1, "max_per_source": 1, "late_payment_grace_s": 600, "admissions_per_minute": null, "only_while_seats_last": true, "max_per_source_after_draw": 1}, "opens_at": 1798818275191, "closes_at": 4102603200000, "drains_at": null}');
INSERT INTO analytics.changes VALUES ('channels', 3, 91, 1, 1798818275193, 'Showing', '{"plan": "hall", "title": "Evening", "showing": "evening", "starts_at": 4105195200000}');
INSERT INTO analytics.changes VALUES ('channels', 3, 94, 0, 1798818275196, 'OpeningOpened', '{}');
INSERT INTO analytics.changes VALUES ('channels', 3, 131, 0, 1798818290685, 'GateChanged', '{"at": 1798818290685, "bypass": true, "rollover": false}');
INSERT INTO analytics.changes VALUES ('channels', 3, 132, 0, 1798818290700, 'PolicyChanged', '{"at": 1798818290700, "policy": {"misses": 1, "payment": "none", "capacity": 200, "max_seats": 4, "hold_for_s": 300, "stay_for_s": 600, "max_tickets": 4000000, "away_after_s": 10, "enter_within_s": 5, "max_extensions": 1, "max_per_source": 1, "late_payment_grace_s": 600, "admissions_per_minute": null, "only_while_seats_last": true, "max_per_source_after_draw": 1}, "changed": ["max_tickets"]}');
INSERT INTO analytics.changes VALUES ('evening', 0, 9, 0, 1798818290790, 'OpeningScheduled', '{"title": "A journey", "policy": {"misses": 1, "payment": "none", "capacity": 10, "max_seats": 4, "hold_for_s": 300, "stay_for_s": 600, "max_tickets": 2000000, "away_after_s": 600, "enter_within_s": 60, "max_extensions": 1, "late_payment_grace_s": 600, "admissions_per_minute": null}, "opens_at": 1798818292771, "closes_at": 1798821890771, "drains_at": null}');
INSERT INTO analytics.changes VALUES ('evening', 0, 9, 1, 1798818290790, 'Showing', '{"plan": "hall", "title": "Evening", "showing": "evening", "starts_at": 1893528000000}');
INSERT INTO analytics.changes VALUES ('evening', 0, 14, 0, 1798818292771, 'OpeningOpened', '{}');
INSERT INTO analytics.changes VALUES ('claims', 1, 2, 0, 1798818292844, 'OpeningScheduled', '{"title": "For years", "policy": {"join": "claim", "misses": 1, "payment": "merchant", "capacity": 10, "max_seats": 4, "hold_for_s": 300, "stay_for_s": 600, "max_tickets": 2000000, "away_after_s": 600, "enter_within_s": 120, "max_extensions": 1, "late_payment_grace_s": 600, "admissions_per_minute": null}, "opens_at": 4102516800000, "closes_at": 4102603200000, "drains_at": null}');
INSERT INTO analytics.changes VALUES ('claims', 1, 2, 1, 1798818292844, 'Showing', '{"plan": "hall", "title": "Evening", "showing": "evening", "starts_at": 4105195200000}');
INSERT INTO analytics.changes VALUES ('lobby', 2, 2, 0, 1798818292920, 'OpeningScheduled', '{"title": "For years", "policy": {"misses": 1, "payment": "merchant", "capacity": 10, "max_seats": 4, "hold_for_s": 300, "stay_for_s": 600, "max_tickets": 2000000, "away_after_s": 600, "enter_within_s": 120, "max_extensions": 1, "late_payment_grace_s": 600, "admissions_per_minute": null}, "opens_at": 4102516800000, "closes_at": 4102603200000, "drains_at": null}');
INSERT INTO analytics.changes VALUES ('lobby', 2, 2, 1, 1798818292920, 'Showing', '{"plan": "hall", "title": "Evening", "showing": "evening", "starts_at": 4105195200000}');


--
-- Data for Name: check_ins; Type: TABLE DATA; Schema: analytics; Owner: -
--

INSERT INTO analytics.check_ins VALUES ('staff', 3, 'd0c7c8d5-3240-49c2-8290-7a6ba0f5ab36', 31, 1798818274352, '46e0e8f6-1a30-47b9-9a59-8597870ac296', '99b6333569c2e999985f7a44f7e3b1fa295062a2d0aff5a1cbdc1a59ed3b324a', '{}', 1798818274352, NULL);
INSERT INTO analytics.check_ins VALUES ('fares', 3, '8b0b14d7-479d-48cd-8bef-a330f8cbef48', 79, 1798818275026, '08b53736-477a-4402-86da-ce9a77946b3d', '06e55b633481f7bb072957eabcf110c972e86691c3cfedabe088024bffe42f23', '{S1}', 1798818275026, NULL);
INSERT INTO analytics.check_ins VALUES ('fares', 3, '8b0b14d7-479d-48cd-8bef-a330f8cbef48', 76, 1798818275000, 'd15e92a6-14ea-4404-a3d0-5d69916d723b', '06e55b633481f7bb072957eabcf110c972e86691c3cfedabe088024bffe42f23', '{S2}', 1798818275000, 1798818275013);


--
-- Data for Name: conflicts; Type: TABLE DATA; Schema: analytics; Owner: -
--



--
-- Data for Name: films; Type: TABLE DATA; Schema: analytics; Owner: -
--

INSERT INTO analytics.films VALUES ('staff', 3, 'evening', 2, 0, 'lateevening', 'Late evening');
INSERT INTO analytics.films VALUES ('fares', 3, 'evening', 38, 0, 'evening', 'Evening');
INSERT INTO analytics.films VALUES ('fares', 3, 'late', 90, 0, 'late', 'Late');
INSERT INTO analytics.films VALUES ('channels', 3, 'evening', 91, 0, 'evening', 'Evening');
INSERT INTO analytics.films VALUES ('evening', 0, 'evening', 9, 0, 'evening', 'Evening');
INSERT INTO analytics.films VALUES ('claims', 1, 'evening', 2, 0, 'evening', 'Evening');
INSERT INTO analytics.films VALUES ('lobby', 2, 'evening', 2, 0, 'evening', 'Evening');


--
-- Data for Name: halls; Type: TABLE DATA; Schema: analytics; Owner: -
--

INSERT INTO analytics.halls VALUES ('staff', 3, 'evening', 2, 'hall', true);
INSERT INTO analytics.halls VALUES ('staff', 3, 'evening', 37, 'larger', false);
INSERT INTO analytics.halls VALUES ('fares', 3, 'evening', 38, 'hall', true);
INSERT INTO analytics.halls VALUES ('fares', 3, 'evening', 88, 'larger', false);
INSERT INTO analytics.halls VALUES ('fares', 3, 'late', 90, 'larger', true);
INSERT INTO analytics.halls VALUES ('channels', 3, 'evening', 91, 'hall', true);
INSERT INTO analytics.halls VALUES ('evening', 0, 'evening', 9, 'hall', true);
INSERT INTO analytics.halls VALUES ('claims', 1, 'evening', 2, 'hall', true);
INSERT INTO analytics.halls VALUES ('lobby', 2, 'evening', 2, 'hall', true);


--
-- Data for Name: holds; Type: TABLE DATA; Schema: analytics; Owner: -
--

INSERT INTO analytics.holds VALUES ('staff', 3, '666b024f-2aed-46d0-8e8c-3ae2a0fb50bf', '\xeb3e30d76856c4df29a6d3b393e1d0c1c7581e6a297a072e3453de29af86a28f', 'evening', 1, 0, 0, 3, 1798818273990, 1798818274025);
INSERT INTO analytics.holds VALUES ('staff', 3, '6648f209-ad8f-4db2-92b4-4917610f53ba', '\x378e48fdddd1a4d2e9afd482bfd190a2fdcbf298151068d8ada7b7d41fde7744', 'evening', 1, 0, 0, 3, 1798818274135, 1798818274166);
INSERT INTO analytics.holds VALUES ('staff', 3, '28e01aa5-a67a-4d89-ad36-eddfdab3d4a5', '\x09c1413a305583873acc8dc531a9f7f18a093b10835d65097f442abc1fe9e1d0', 'evening', 1, 0, 0, 3, 1798818274254, 1798818274305);
INSERT INTO analytics.holds VALUES ('fares', 3, 'd2a0acca-5c62-48e8-b0cc-4e6e31e2ac44', '\x05c051853989a50c4abe8a8846884de52b024345493cc419c0e2632eb4d6bf9b', 'evening', 2, 1, 0, 3, 1798818274639, 1798818274675);
INSERT INTO analytics.holds VALUES ('fares', 3, '876ef341-bf5d-49be-853d-f0d0a1b6ed33', '\xafecc109e2fc2783945cc1d02cfefee246ee5dc651cf53b0c446c3412a414d20', 'evening', 2, 1, 0, 3, 1798818274754, 1798818274836);
INSERT INTO analytics.holds VALUES ('channels', 3, '7c1df250-69fe-42f0-afe9-691ca21e0656', '\x1a4856e142532e2456c1a29e8a0dd7d35105235f956b14e88dfefde1dec04457', 'evening', 1, 0, 0, 3, 1798818275249, 1798818275256);
INSERT INTO analytics.holds VALUES ('channels', 3, 'b7881478-4133-45a4-83f0-f184743fe8f5', '\x0001922a2c93ed40000000000000000000000000000000000000000000000000', 'evening', 1, 0, 0, 3, 1798818275316, 1798818275327);
INSERT INTO analytics.holds VALUES ('evening', 0, '1db5b56d-7a89-409c-bd19-68f6c269b126', '\xabca2661c927e202a9be06d68d9f56ba911688055f520df7d740e364fdb416a4', 'evening', 2, 0, 0, 3, 1798818292792, 1798818292813);


--
-- Data for Name: marks; Type: TABLE DATA; Schema: analytics; Owner: -
--

INSERT INTO analytics.marks VALUES (1, 5, 2);
INSERT INTO analytics.marks VALUES (2, 8, 2);
INSERT INTO analytics.marks VALUES (3, 135, 134);
INSERT INTO analytics.marks VALUES (0, 20, 19);


--
-- Data for Name: openings; Type: TABLE DATA; Schema: analytics; Owner: -
--

INSERT INTO analytics.openings VALUES ('staff', 3, 'Staff at work', 1798818273853);
INSERT INTO analytics.openings VALUES ('fares', 3, 'Fares', 1798818274553);
INSERT INTO analytics.openings VALUES ('channels', 3, 'Channels', 1798818275191);
INSERT INTO analytics.openings VALUES ('evening', 0, 'A journey', 1798818292771);
INSERT INTO analytics.openings VALUES ('claims', 1, 'For years', 4102516800000);
INSERT INTO analytics.openings VALUES ('lobby', 2, 'For years', 4102516800000);


--
-- Data for Name: outcome_marks; Type: TABLE DATA; Schema: analytics; Owner: -
--

INSERT INTO analytics.outcome_marks VALUES (1, 5);
INSERT INTO analytics.outcome_marks VALUES (2, 8);
INSERT INTO analytics.outcome_marks VALUES (0, 20);
INSERT INTO analytics.outcome_marks VALUES (3, 135);


--
-- Data for Name: plan_seats; Type: TABLE DATA; Schema: analytics; Owner: -
--

INSERT INTO analytics.plan_seats VALUES ('staff', 3, 'hall', 'S0', 'All', false, NULL, NULL, '', '', '', false);
INSERT INTO analytics.plan_seats VALUES ('staff', 3, 'hall', 'S1', 'All', false, NULL, NULL, '', '', '', false);
INSERT INTO analytics.plan_seats VALUES ('staff', 3, 'hall', 'S2', 'All', false, NULL, NULL, '', '', '', false);
INSERT INTO analytics.plan_seats VALUES ('staff', 3, 'hall', 'S3', 'All', false, NULL, NULL, '', '', '', false);
INSERT INTO analytics.plan_seats VALUES ('staff', 3, 'hall', 'S4', 'All', false, NULL, NULL, '', '', '', false);
INSERT INTO analytics.plan_seats VALUES ('staff', 3, 'hall', 'S5', 'All', false, NULL, NULL, '', '', '', false);
INSERT INTO analytics.plan_seats VALUES ('staff', 3, 'larger', 'S0', 'All', false, NULL, NULL, '', '', '', false);
INSERT INTO analytics.plan_seats VALUES ('staff', 3, 'larger', 'S1', 'All', false, NULL, NULL, '', '', '', false);
INSERT INTO analytics.plan_seats VALUES ('staff', 3, 'larger', 'S2', 'All', false, NULL, NULL, '', '', '', false);
INSERT INTO analytics.plan_seats VALUES ('staff', 3, 'larger', 'S3', 'All', false, NULL, NULL, '', '', '', false);
INSERT INTO analytics.plan_seats VALUES ('staff', 3, 'larger', 'S4', 'All', false, NULL, NULL, '', '', '', false);
INSERT INTO analytics.plan_seats VALUES ('staff', 3, 'larger', 'S5', 'All', false, NULL, NULL, '', '', '', false);
INSERT INTO analytics.plan_seats VALUES ('staff', 3, 'larger', 'S6', 'All', false, NULL, NULL, '', '', '', false);
INSERT INTO analytics.plan_seats VALUES ('fares', 3, 'hall', 'S0', 'All', false, 12000, 'KRW', '', '', '', false);
INSERT INTO analytics.plan_seats VALUES ('fares', 3, 'hall', 'S1', 'All', false, 12000, 'KRW', '', '', '', false);
INSERT INTO analytics.plan_seats VALUES ('fares', 3, 'hall', 'S2', 'All', false, 12000, 'KRW', '', '', '', false);
INSERT INTO analytics.plan_seats VALUES ('fares', 3, 'hall', 'S3', 'All', false, 12000, 'KRW', '', '', '', false);
INSERT INTO analytics.plan_seats VALUES ('fares', 3, 'hall', 'S4', 'All', false, 12000, 'KRW', '', '', '', false);
INSERT INTO analytics.plan_seats VALUES ('fares', 3, 'larger', 'S0', 'All', false, 12000, 'KRW', '', '', '', false);
INSERT INTO analytics.plan_seats VALUES ('fares', 3, 'larger', 'S1', 'All', false, 12000, 'KRW', '', '', '', false);
INSERT INTO analytics.plan_seats VALUES ('fares', 3, 'larger', 'S2', 'All', false, 12000, 'KRW', '', '', '', false);
INSERT INTO analytics.plan_seats VALUES ('fares', 3, 'larger', 'S3', 'All', false, 12000, 'KRW', '', '', '', false);
INSERT INTO analytics.plan_seats VALUES ('fares', 3, 'larger', 'S4', 'All', false, 12000, 'KRW', '', '', '', false);
INSERT INTO analytics.plan_seats VALUES ('fares', 3, 'larger', 'S5', 'All', false, 12000, 'KRW', '', '', '', false);
INSERT INTO analytics.plan_seats VALUES ('channels', 3, 'hall', 'S0', 'All', false, 12000, 'KRW', '', '', '', false);
INSERT INTO analytics.plan_seats VALUES ('channels', 3, 'hall', 'S1', 'All', false, 12000, 'KRW', '', '', '', false);
INSERT INTO analytics.plan_seats VALUES ('channels', 3, 'hall', 'S2', 'All', false, 12000, 'KRW', '', '', '', false);
INSERT INTO analytics.plan_seats VALUES ('channels', 3, 'hall', 'S3', 'All', false, 12000, 'KRW', '', '', '', false);
INSERT INTO analytics.plan_seats VALUES ('channels', 3, 'hall', 'S4', 'All', false, 12000, 'KRW', '', '', '', false);
INSERT INTO analytics.plan_seats VALUES ('evening', 0, 'hall', 'S0', 'All', false, NULL, NULL, '', '', '', false);
INSERT INTO analytics.plan_seats VALUES ('evening', 0, 'hall', 'S1', 'All', false, NULL, NULL, '', '', '', false);
INSERT INTO analytics.plan_seats VALUES ('evening', 0, 'hall', 'S2', 'All', false, NULL, NULL, '', '', '', false);
INSERT INTO analytics.plan_seats VALUES ('evening', 0, 'hall', 'S3', 'All', false, NULL, NULL, '', '', '', false);
INSERT INTO analytics.plan_seats VALUES ('evening', 0, 'hall', 'S4', 'All', false, NULL, NULL, '', '', '', false);
INSERT INTO analytics.plan_seats VALUES ('evening', 0, 'hall', 'S5', 'All', false, NULL, NULL, '', '', '', false);
INSERT INTO analytics.plan_seats VALUES ('evening', 0, 'hall', 'S6', 'All', false, NULL, NULL, '', '', '', false);
INSERT INTO analytics.plan_seats VALUES ('evening', 0, 'hall', 'S7', 'All', false, NULL, NULL, '', '', '', false);
INSERT INTO analytics.plan_seats VALUES ('evening', 0, 'hall', 'S8', 'All', false, NULL, NULL, '', '', '', false);
INSERT INTO analytics.plan_seats VALUES ('evening', 0, 'hall', 'S9', 'All', false, NULL, NULL, '', '', '', false);
INSERT INTO analytics.plan_seats VALUES ('evening', 0, 'hall', 'S10', 'All', false, NULL, NULL, '', '', '', false);
INSERT INTO analytics.plan_seats VALUES ('evening', 0, 'hall', 'S11', 'All', false, NULL, NULL, '', '', '', false);
INSERT INTO analytics.plan_seats VALUES ('evening', 0, 'hall', 'S12', 'All', false, NULL, NULL, '', '', '', false);
INSERT INTO analytics.plan_seats VALUES ('evening', 0, 'hall', 'S13', 'All', false, NULL, NULL, '', '', '', false);
INSERT INTO analytics.plan_seats VALUES ('evening', 0, 'hall', 'S14', 'All', false, NULL, NULL, '', '', '', false);
INSERT INTO analytics.plan_seats VALUES ('evening', 0, 'hall', 'S15', 'All', false, NULL, NULL, '', '', '', false);
INSERT INTO analytics.plan_seats VALUES ('evening', 0, 'hall', 'S16', 'All', false, NULL, NULL, '', '', '', false);
INSERT INTO analytics.plan_seats VALUES ('evening', 0, 'hall', 'S17', 'All', false, NULL, NULL, '', '', '', false);
INSERT INTO analytics.plan_seats VALUES ('evening', 0, 'hall', 'S18', 'All', false, NULL, NULL, '', '', '', false);
INSERT INTO analytics.plan_seats VALUES ('evening', 0, 'hall', 'S19', 'All', false, NULL, NULL, '', '', '', false);
INSERT INTO analytics.plan_seats VALUES ('evening', 0, 'hall', 'S20', 'All', false, NULL, NULL, '', '', '', false);
INSERT INTO analytics.plan_seats VALUES ('evening', 0, 'hall', 'S21', 'All', false, NULL, NULL, '', '', '', false);
INSERT INTO analytics.plan_seats VALUES ('evening', 0, 'hall', 'S22', 'All', false, NULL, NULL, '', '', '', false);
INSERT INTO analytics.plan_seats VALUES ('evening', 0, 'hall', 'S23', 'All', false, NULL, NULL, '', '', '', false);
INSERT INTO analytics.plan_seats VALUES ('evening', 0, 'hall', 'S24', 'All', false, NULL, NULL, '', '', '', false);
INSERT INTO analytics.plan_seats VALUES ('evening', 0, 'hall', 'S25', 'All', false, NULL, NULL, '', '', '', false);
INSERT INTO analytics.plan_seats VALUES ('evening', 0, 'hall', 'S26', 'All', false, NULL, NULL, '', '', '', false);
INSERT INTO analytics.plan_seats VALUES ('evening', 0, 'hall', 'S27', 'All', false, NULL, NULL, '', '', '', false);
INSERT INTO analytics.plan_seats VALUES ('evening', 0, 'hall', 'S28', 'All', false, NULL, NULL, '', '', '', false);
INSERT INTO analytics.plan_seats VALUES ('evening', 0, 'hall', 'S29', 'All', false, NULL, NULL, '', '', '', false);
INSERT INTO analytics.plan_seats VALUES ('evening', 0, 'hall', 'S30', 'All', false, NULL, NULL, '', '', '', false);
INSERT INTO analytics.plan_seats VALUES ('evening', 0, 'hall', 'S31', 'All', false, NULL, NULL, '', '', '', false);
INSERT INTO analytics.plan_seats VALUES ('evening', 0, 'hall', 'S32', 'All', false, NULL, NULL, '', '', '', false);
INSERT INTO analytics.plan_seats VALUES ('evening', 0, 'hall', 'S33', 'All', false, NULL, NULL, '', '', '', false);
INSERT INTO analytics.plan_seats VALUES ('evening', 0, 'hall', 'S34', 'All', false, NULL, NULL, '', '', '', false);
INSERT INTO analytics.plan_seats VALUES ('evening', 0, 'hall', 'S35', 'All', false, NULL, NULL, '', '', '', false);
INSERT INTO analytics.plan_seats VALUES ('evening', 0, 'hall', 'S36', 'All', false, NULL, NULL, '', '', '', false);
INSERT INTO analytics.plan_seats VALUES ('evening', 0, 'hall', 'S37', 'All', false, NULL, NULL, '', '', '', false);
INSERT INTO analytics.plan_seats VALUES ('evening', 0, 'hall', 'S38', 'All', false, NULL, NULL, '', '', '', false);
INSERT INTO analytics.plan_seats VALUES ('evening', 0, 'hall', 'S39', 'All', false, NULL, NULL, '', '', '', false);
INSERT INTO analytics.plan_seats VALUES ('claims', 1, 'hall', 'S0', 'All', false, NULL, NULL, '', '', '', false);
INSERT INTO analytics.plan_seats VALUES ('lobby', 2, 'hall', 'S0', 'All', false, NULL, NULL, '', '', '', false);


--
-- Data for Name: plans; Type: TABLE DATA; Schema: analytics; Owner: -
--

INSERT INTO analytics.plans VALUES ('staff', 3, 'hall', 6, 0, '{S0,S1,S2,S3,S4,S5}', '{S0,S1,S2,S3,S4,S5}', 'Hall');
INSERT INTO analytics.plans VALUES ('staff', 3, 'larger', 7, 0, '{S0,S1,S2,S3,S4,S5,S6}', '{S0,S1,S2,S3,S4,S5,S6}', 'Hall');
INSERT INTO analytics.plans VALUES ('fares', 3, 'hall', 5, 0, '{S0,S1,S2,S3,S4}', '{S0,S1,S2,S3,S4}', 'Hall');
INSERT INTO analytics.plans VALUES ('fares', 3, 'larger', 6, 0, '{S0,S1,S2,S3,S4,S5}', '{S0,S1,S2,S3,S4,S5}', 'Hall');
INSERT INTO analytics.plans VALUES ('channels', 3, 'hall', 5, 0, '{S0,S1,S2,S3,S4}', '{S0,S1,S2,S3,S4}', 'Hall');
INSERT INTO analytics.plans VALUES ('evening', 0, 'hall', 40, 0, '{S0,S1,S2,S3,S4,S5,S6,S7,S8,S9,S10,S11,S12,S13,S14,S15,S16,S17,S18,S19,S20,S21,S22,S23,S24,S25,S26,S27,S28,S29,S30,S31,S32,S33,S34,S35,S36,S37,S38,S39}', '{S0,S1,S2,S3,S4,S5,S6,S7,S8,S9,S10,S11,S12,S13,S14,S15,S16,S17,S18,S19,S20,S21,S22,S23,S24,S25,S26,S27,S28,S29,S30,S31,S32,S33,S34,S35,S36,S37,S38,S39}', 'Hall');
INSERT INTO analytics.plans VALUES ('claims', 1, 'hall', 1, 0, '{S0}', '{S0}', 'Hall');
INSERT INTO analytics.plans VALUES ('lobby', 2, 'hall', 1, 0, '{S0}', '{S0}', 'Hall');


--
-- Data for Name: refunds; Type: TABLE DATA; Schema: analytics; Owner: -
--

INSERT INTO analytics.refunds VALUES ('staff', 3, '094389c5-ad26-4bb0-971a-d96ab12ee11f', 0, 33, 1798818274381, NULL, NULL, '["S3"]', '{}', 1798818274402);
INSERT INTO analytics.refunds VALUES ('fares', 3, '94a070ee-7da4-4a93-928b-5a7819903415', 0, 52, 1798818274690, 'd2a0acca-5c62-48e8-b0cc-4e6e31e2ac44', 'already-booked', '[]', '{"S1": {"price": {"amount": 10000, "currency": "KRW"}, "ticket_type": "Adult"}, "S3": {"price": {"amount": 8000, "currency": "KRW"}, "ticket_type": "Youth"}}', NULL);
INSERT INTO analytics.refunds VALUES ('fares', 3, '1b8612cb-0adc-4c85-b811-31acf38a7454', 0, 63, 1798818274846, '876ef341-bf5d-49be-853d-f0d0a1b6ed33', 'already-booked', '[]', '{"S3": {"price": {"amount": 10000, "currency": "KRW"}, "ticket_type": "Adult"}, "S4": {"price": {"amount": 8000, "currency": "KRW"}, "ticket_type": "Youth"}}', NULL);
INSERT INTO analytics.refunds VALUES ('fares', 3, '25885c10-eca4-4e53-8ea3-16caf70780dc', 1, 80, 1798818275034, NULL, NULL, '["S4"]', '{"S3": {"price": {"amount": 10000, "currency": "KRW"}, "ticket_type": "Adult"}, "S4": {"price": {"amount": 8000, "currency": "KRW"}, "ticket_type": "Youth"}}', NULL);


--
-- Data for Name: refusals; Type: TABLE DATA; Schema: analytics; Owner: -
--

INSERT INTO analytics.refusals VALUES ('channels', 3, 134, 1798818275345, 1798818293119, 'not-your-turn', 1);
INSERT INTO analytics.refusals VALUES ('channels', 3, 134, 1798818275345, 1798818293119, 'source-limit', 15);
INSERT INTO analytics.refusals VALUES ('evening', 0, 19, 1798818290845, 1798818293114, 'not-your-turn', 34);


--
-- Data for Name: sales; Type: TABLE DATA; Schema: analytics; Owner: -
--

INSERT INTO analytics.sales VALUES ('staff', 3, 2, 'evening', 1798818273857, 0, 0, 0);
INSERT INTO analytics.sales VALUES ('staff', 3, 12, 'evening', 1798818274025, 1, 0, 0);
INSERT INTO analytics.sales VALUES ('staff', 3, 20, 'evening', 1798818274166, 1, 0, 0);
INSERT INTO analytics.sales VALUES ('staff', 3, 28, 'evening', 1798818274305, 1, 0, 0);
INSERT INTO analytics.sales VALUES ('staff', 3, 33, 'evening', 1798818274381, 0, 1, 0);
INSERT INTO analytics.sales VALUES ('staff', 3, 37, 'evening', 1798818274453, 0, 0, -1);
INSERT INTO analytics.sales VALUES ('fares', 3, 38, 'evening', 1798818274555, 0, 0, 0);
INSERT INTO analytics.sales VALUES ('fares', 3, 51, 'evening', 1798818274675, 2, 0, 0);
INSERT INTO analytics.sales VALUES ('fares', 3, 62, 'evening', 1798818274836, 2, 0, 0);
INSERT INTO analytics.sales VALUES ('fares', 3, 80, 'evening', 1798818275034, 0, 1, 0);
INSERT INTO analytics.sales VALUES ('fares', 3, 81, 'evening', 1798818275034, 0, 0, 1);
INSERT INTO analytics.sales VALUES ('fares', 3, 88, 'evening', 1798818275100, 0, 0, -1);
INSERT INTO analytics.sales VALUES ('fares', 3, 90, 'late', 1798818275118, 0, 0, 0);
INSERT INTO analytics.sales VALUES ('channels', 3, 101, 'evening', 1798818275256, 1, 0, 0);
INSERT INTO analytics.sales VALUES ('channels', 3, 91, 'evening', 1798818275193, 0, 0, 0);
INSERT INTO analytics.sales VALUES ('channels', 3, 105, 'evening', 1798818275327, 1, 0, 0);
INSERT INTO analytics.sales VALUES ('evening', 0, 9, 'evening', 1798818290790, 0, 0, 0);
INSERT INTO analytics.sales VALUES ('claims', 1, 2, 'evening', 1798818292844, 0, 0, 0);
INSERT INTO analytics.sales VALUES ('evening', 0, 18, 'evening', 1798818292813, 2, 0, 0);
INSERT INTO analytics.sales VALUES ('lobby', 2, 2, 'evening', 1798818292920, 0, 0, 0);


--
-- Data for Name: seat_events; Type: TABLE DATA; Schema: analytics; Owner: -
--

INSERT INTO analytics.seat_events VALUES ('staff', 3, 9, 0, 1798818273990, 'held', '666b024f-2aed-46d0-8e8c-3ae2a0fb50bf', NULL, '\xeb3e30d76856c4df29a6d3b393e1d0c1c7581e6a297a072e3453de29af86a28f', 'evening', '["S1"]', NULL, 1, NULL);
INSERT INTO analytics.seat_events VALUES ('staff', 3, 10, 0, 1798818274002, 'paying', '666b024f-2aed-46d0-8e8c-3ae2a0fb50bf', NULL, '\xeb3e30d76856c4df29a6d3b393e1d0c1c7581e6a297a072e3453de29af86a28f', '', '[]', NULL, 1, NULL);
INSERT INTO analytics.seat_events VALUES ('staff', 3, 12, 0, 1798818274025, 'booked', '666b024f-2aed-46d0-8e8c-3ae2a0fb50bf', 'd0c7c8d5-3240-49c2-8290-7a6ba0f5ab36', '\xeb3e30d76856c4df29a6d3b393e1d0c1c7581e6a297a072e3453de29af86a28f', 'evening', '["S1"]', NULL, 1, NULL);
INSERT INTO analytics.seat_events VALUES ('staff', 3, 17, 0, 1798818274135, 'held', '6648f209-ad8f-4db2-92b4-4917610f53ba', NULL, '\x378e48fdddd1a4d2e9afd482bfd190a2fdcbf298151068d8ada7b7d41fde7744', 'evening', '["S2"]', NULL, 1, NULL);
INSERT INTO analytics.seat_events VALUES ('staff', 3, 18, 0, 1798818274145, 'paying', '6648f209-ad8f-4db2-92b4-4917610f53ba', NULL, '\x378e48fdddd1a4d2e9afd482bfd190a2fdcbf298151068d8ada7b7d41fde7744', '', '[]', NULL, 1, NULL);
INSERT INTO analytics.seat_events VALUES ('staff', 3, 20, 0, 1798818274166, 'booked', '6648f209-ad8f-4db2-92b4-4917610f53ba', '2db04124-3979-4998-b300-9b6fc434faf5', '\x378e48fdddd1a4d2e9afd482bfd190a2fdcbf298151068d8ada7b7d41fde7744', 'evening', '["S2"]', NULL, 1, NULL);
INSERT INTO analytics.seat_events VALUES ('staff', 3, 25, 0, 1798818274254, 'held', '28e01aa5-a67a-4d89-ad36-eddfdab3d4a5', NULL, '\x09c1413a305583873acc8dc531a9f7f18a093b10835d65097f442abc1fe9e1d0', 'evening', '["S3"]', NULL, 1, NULL);
INSERT INTO analytics.seat_events VALUES ('staff', 3, 26, 0, 1798818274270, 'paying', '28e01aa5-a67a-4d89-ad36-eddfdab3d4a5', NULL, '\x09c1413a305583873acc8dc531a9f7f18a093b10835d65097f442abc1fe9e1d0', '', '[]', NULL, 1, NULL);
INSERT INTO analytics.seat_events VALUES ('staff', 3, 28, 0, 1798818274305, 'booked', '28e01aa5-a67a-4d89-ad36-eddfdab3d4a5', '094389c5-ad26-4bb0-971a-d96ab12ee11f', '\x09c1413a305583873acc8dc531a9f7f18a093b10835d65097f442abc1fe9e1d0', 'evening', '["S3"]', NULL, 1, NULL);
INSERT INTO analytics.seat_events VALUES ('staff', 3, 32, 0, 1798818274365, 'moved_from', NULL, '2db04124-3979-4998-b300-9b6fc434faf5', '\x378e48fdddd1a4d2e9afd482bfd190a2fdcbf298151068d8ada7b7d41fde7744', 'evening', '["S2"]', NULL, 1, NULL);
INSERT INTO analytics.seat_events VALUES ('staff', 3, 32, 1, 1798818274365, 'moved_to', NULL, '2db04124-3979-4998-b300-9b6fc434faf5', '\x378e48fdddd1a4d2e9afd482bfd190a2fdcbf298151068d8ada7b7d41fde7744', 'evening', '["S4"]', NULL, 1, NULL);
INSERT INTO analytics.seat_events VALUES ('staff', 3, 33, 0, 1798818274381, 'cancelled', NULL, '094389c5-ad26-4bb0-971a-d96ab12ee11f', '\x09c1413a305583873acc8dc531a9f7f18a093b10835d65097f442abc1fe9e1d0', 'evening', '["S3"]', NULL, 1, NULL);
INSERT INTO analytics.seat_events VALUES ('fares', 3, 47, 0, 1798818274639, 'held', 'd2a0acca-5c62-48e8-b0cc-4e6e31e2ac44', NULL, '\x05c051853989a50c4abe8a8846884de52b024345493cc419c0e2632eb4d6bf9b', 'evening', '["S1"]', NULL, 1, '{"S1": {"price": {"amount": 13000, "currency": "KRW"}, "ticket_type": "Adult"}}');
INSERT INTO analytics.seat_events VALUES ('fares', 3, 48, 0, 1798818274649, 'swapped', 'd2a0acca-5c62-48e8-b0cc-4e6e31e2ac44', NULL, '\x05c051853989a50c4abe8a8846884de52b024345493cc419c0e2632eb4d6bf9b', 'evening', '["S1", "S3"]', NULL, 1, '{"S1": {"price": {"amount": 13000, "currency": "KRW"}, "ticket_type": "Adult"}, "S3": {"price": {"amount": 9000, "currency": "KRW"}, "ticket_type": "Youth"}}');
INSERT INTO analytics.seat_events VALUES ('fares', 3, 49, 0, 1798818274657, 'paying', 'd2a0acca-5c62-48e8-b0cc-4e6e31e2ac44', NULL, '\x05c051853989a50c4abe8a8846884de52b024345493cc419c0e2632eb4d6bf9b', '', '[]', NULL, 1, NULL);
INSERT INTO analytics.seat_events VALUES ('fares', 3, 51, 0, 1798818274675, 'booked', 'd2a0acca-5c62-48e8-b0cc-4e6e31e2ac44', '8b0b14d7-479d-48cd-8bef-a330f8cbef48', '\x05c051853989a50c4abe8a8846884de52b024345493cc419c0e2632eb4d6bf9b', 'evening', '["S1", "S3"]', NULL, 1, '{"S1": {"price": {"amount": 10000, "currency": "KRW"}, "ticket_type": "Adult"}, "S3": {"price": {"amount": 8000, "currency": "KRW"}, "ticket_type": "Youth"}}');
INSERT INTO analytics.seat_events VALUES ('fares', 3, 52, 0, 1798818274690, 'refund', 'd2a0acca-5c62-48e8-b0cc-4e6e31e2ac44', '94a070ee-7da4-4a93-928b-5a7819903415', '\x05c051853989a50c4abe8a8846884de52b024345493cc419c0e2632eb4d6bf9b', '', '[]', 'already-booked', 1, NULL);
INSERT INTO analytics.seat_events VALUES ('fares', 3, 53, 0, 1798818274707, 'moved_from', NULL, '8b0b14d7-479d-48cd-8bef-a330f8cbef48', '\x05c051853989a50c4abe8a8846884de52b024345493cc419c0e2632eb4d6bf9b', 'evening', '["S3"]', NULL, 1, '{"S3": {"price": {"amount": 8000, "currency": "KRW"}, "ticket_type": "Youth"}}');
INSERT INTO analytics.seat_events VALUES ('fares', 3, 53, 1, 1798818274707, 'moved_to', NULL, '8b0b14d7-479d-48cd-8bef-a330f8cbef48', '\x05c051853989a50c4abe8a8846884de52b024345493cc419c0e2632eb4d6bf9b', 'evening', '["S2"]', NULL, 1, '{"S2": {"price": {"amount": 8000, "currency": "KRW"}, "ticket_type": "Youth"}}');
INSERT INTO analytics.seat_events VALUES ('fares', 3, 58, 0, 1798818274754, 'held', '876ef341-bf5d-49be-853d-f0d0a1b6ed33', NULL, '\xafecc109e2fc2783945cc1d02cfefee246ee5dc651cf53b0c446c3412a414d20', 'evening', '["S3"]', NULL, 1, '{"S3": {"price": {"amount": 13000, "currency": "KRW"}, "ticket_type": "Adult"}}');
INSERT INTO analytics.seat_events VALUES ('fares', 3, 59, 0, 1798818274766, 'swapped', '876ef341-bf5d-49be-853d-f0d0a1b6ed33', NULL, '\xafecc109e2fc2783945cc1d02cfefee246ee5dc651cf53b0c446c3412a414d20', 'evening', '["S3", "S4"]', NULL, 1, '{"S3": {"price": {"amount": 13000, "currency": "KRW"}, "ticket_type": "Adult"}, "S4": {"price": {"amount": 9000, "currency": "KRW"}, "ticket_type": "Youth"}}');
INSERT INTO analytics.seat_events VALUES ('fares', 3, 60, 0, 1798818274787, 'paying', '876ef341-bf5d-49be-853d-f0d0a1b6ed33', NULL, '\xafecc109e2fc2783945cc1d02cfefee246ee5dc651cf53b0c446c3412a414d20', '', '[]', NULL, 1, NULL);
INSERT INTO analytics.seat_events VALUES ('fares', 3, 62, 0, 1798818274836, 'booked', '876ef341-bf5d-49be-853d-f0d0a1b6ed33', '25885c10-eca4-4e53-8ea3-16caf70780dc', '\xafecc109e2fc2783945cc1d02cfefee246ee5dc651cf53b0c446c3412a414d20', 'evening', '["S3", "S4"]', NULL, 1, '{"S3": {"price": {"amount": 10000, "currency": "KRW"}, "ticket_type": "Adult"}, "S4": {"price": {"amount": 8000, "currency": "KRW"}, "ticket_type": "Youth"}}');
INSERT INTO analytics.seat_events VALUES ('fares', 3, 63, 0, 1798818274846, 'refund', '876ef341-bf5d-49be-853d-f0d0a1b6ed33', '1b8612cb-0adc-4c85-b811-31acf38a7454', '\xafecc109e2fc2783945cc1d02cfefee246ee5dc651cf53b0c446c3412a414d20', '', '[]', 'already-booked', 1, NULL);
INSERT INTO analytics.seat_events VALUES ('fares', 3, 80, 0, 1798818275034, 'cancelled', NULL, '25885c10-eca4-4e53-8ea3-16caf70780dc', '\xafecc109e2fc2783945cc1d02cfefee246ee5dc651cf53b0c446c3412a414d20', 'evening', '["S4"]', NULL, 1, '{"S4": {"price": {"amount": 8000, "currency": "KRW"}, "ticket_type": "Youth"}}');
INSERT INTO analytics.seat_events VALUES ('fares', 3, 81, 0, 1798818275034, 'blocked', NULL, NULL, NULL, 'evening', '["S4"]', NULL, 1, NULL);
INSERT INTO analytics.seat_events VALUES ('channels', 3, 100, 0, 1798818275249, 'held', '7c1df250-69fe-42f0-afe9-691ca21e0656', NULL, '\x1a4856e142532e2456c1a29e8a0dd7d35105235f956b14e88dfefde1dec04457', 'evening', '["S0"]', NULL, 1, NULL);
INSERT INTO analytics.seat_events VALUES ('channels', 3, 101, 0, 1798818275256, 'booked', '7c1df250-69fe-42f0-afe9-691ca21e0656', '009f6ed8-ecef-468b-85a3-8f2a280d813b', '\x1a4856e142532e2456c1a29e8a0dd7d35105235f956b14e88dfefde1dec04457', 'evening', '["S0"]', NULL, 1, NULL);
INSERT INTO analytics.seat_events VALUES ('channels', 3, 104, 0, 1798818275316, 'held', 'b7881478-4133-45a4-83f0-f184743fe8f5', NULL, '\x0001922a2c93ed40000000000000000000000000000000000000000000000000', 'evening', '["S1"]', NULL, 1, NULL);
INSERT INTO analytics.seat_events VALUES ('channels', 3, 105, 0, 1798818275327, 'booked', 'b7881478-4133-45a4-83f0-f184743fe8f5', 'f82c8b7a-ca6a-4dea-b3dc-6eab6460218d', '\x0001922a2c93ed40000000000000000000000000000000000000000000000000', 'evening', '["S1"]', NULL, 1, NULL);
INSERT INTO analytics.seat_events VALUES ('evening', 0, 17, 0, 1798818292792, 'held', '1db5b56d-7a89-409c-bd19-68f6c269b126', NULL, '\xabca2661c927e202a9be06d68d9f56ba911688055f520df7d740e364fdb416a4', 'evening', '["S7", "S8"]', NULL, 1, NULL);
INSERT INTO analytics.seat_events VALUES ('evening', 0, 18, 0, 1798818292813, 'booked', '1db5b56d-7a89-409c-bd19-68f6c269b126', '97b18fec-6962-4d1f-8812-97cf4591a62a', '\xabca2661c927e202a9be06d68d9f56ba911688055f520df7d740e364fdb416a4', 'evening', '["S7", "S8"]', NULL, 1, NULL);


--
-- Data for Name: showings; Type: TABLE DATA; Schema: analytics; Owner: -
--

INSERT INTO analytics.showings VALUES ('staff', 3, 'evening', 'Late evening', 4105195200000, 6, 'larger');
INSERT INTO analytics.showings VALUES ('fares', 3, 'evening', 'Evening', 4105195200000, 5, 'larger');
INSERT INTO analytics.showings VALUES ('fares', 3, 'late', 'Late', 4105281600000, 6, 'larger');
INSERT INTO analytics.showings VALUES ('channels', 3, 'evening', 'Evening', 4105195200000, 5, 'hall');
INSERT INTO analytics.showings VALUES ('evening', 0, 'evening', 'Evening', 1893528000000, 40, 'hall');
INSERT INTO analytics.showings VALUES ('claims', 1, 'evening', 'Evening', 4105195200000, 1, 'hall');
INSERT INTO analytics.showings VALUES ('lobby', 2, 'evening', 'Evening', 4105195200000, 1, 'hall');


--
-- Data for Name: statuses; Type: TABLE DATA; Schema: analytics; Owner: -
--

INSERT INTO analytics.statuses VALUES ('staff', 3, '\xeb3e30d76856c4df29a6d3b393e1d0c1c7581e6a297a072e3453de29af86a28f', 'finished', 1798818274025);
INSERT INTO analytics.statuses VALUES ('staff', 3, '\x378e48fdddd1a4d2e9afd482bfd190a2fdcbf298151068d8ada7b7d41fde7744', 'finished', 1798818274166);
INSERT INTO analytics.statuses VALUES ('staff', 3, '\x09c1413a305583873acc8dc531a9f7f18a093b10835d65097f442abc1fe9e1d0', 'finished', 1798818274305);
INSERT INTO analytics.statuses VALUES ('fares', 3, '\x05c051853989a50c4abe8a8846884de52b024345493cc419c0e2632eb4d6bf9b', 'finished', 1798818274675);
INSERT INTO analytics.statuses VALUES ('fares', 3, '\xafecc109e2fc2783945cc1d02cfefee246ee5dc651cf53b0c446c3412a414d20', 'finished', 1798818274836);
INSERT INTO analytics.statuses VALUES ('fares', 3, '\x93e59671cdaeeee1e639dffa9240a1743d25b8606d7bdd8569a086a82a550c73', 'removed', 1798818274986);
INSERT INTO analytics.statuses VALUES ('fares', 3, '\x8b9fc830b62453627273aef706889396a3f8eb5061343d2e543df11bd0c54779', 'inside', 1798818275054);
INSERT INTO analytics.statuses VALUES ('fares', 3, '\x174748d280d442be24269967e747df42f4dc6f71beb917661389eb4b8de13e03', 'removed', 1798818274986);
INSERT INTO analytics.statuses VALUES ('channels', 3, '\x1a4856e142532e2456c1a29e8a0dd7d35105235f956b14e88dfefde1dec04457', 'finished', 1798818275256);
INSERT INTO analytics.statuses VALUES ('channels', 3, '\x1121e7b2415eb73ad7311502df9096162e7875ae8b9acc1a6742be3172bd22ec', 'away', 1798818290549);
INSERT INTO analytics.statuses VALUES ('channels', 3, '\x7893d6ec9c44a77953dfc04856d64dc817407ab43e222e7a71806367f84e1621', 'admitted', 1798818290549);
INSERT INTO analytics.statuses VALUES ('channels', 3, '\x55988054e7bf7410b96e8962d9134d03b878d4b7dc20062e259df99c9bf86ea0', 'admitted', 1798818290750);
INSERT INTO analytics.statuses VALUES ('evening', 0, '\xabca2661c927e202a9be06d68d9f56ba911688055f520df7d740e364fdb416a4', 'finished', 1798818292813);


--
-- Data for Name: till; Type: TABLE DATA; Schema: analytics; Owner: -
--

INSERT INTO analytics.till VALUES ('fares', 3, '2027-01-01', 'Gangnam', 'online', 'KRW', 72000, 0);
INSERT INTO analytics.till VALUES ('channels', 3, '2027-01-01', '', 'venue', 'KRW', 12000, 0);
INSERT INTO analytics.till VALUES ('channels', 3, '2027-01-01', '', 'online', 'KRW', 12000, 0);


--
-- Data for Name: till_facts; Type: TABLE DATA; Schema: analytics; Owner: -
--

INSERT INTO analytics.till_facts VALUES ('staff', 3, 'hold/666b024f-2aed-46d0-8e8c-3ae2a0fb50bf', '{"plan": "hall", "seats": ["S1"], "showing": "evening"}');
INSERT INTO analytics.till_facts VALUES ('staff', 3, 'hold/6648f209-ad8f-4db2-92b4-4917610f53ba', '{"plan": "hall", "seats": ["S2"], "showing": "evening"}');
INSERT INTO analytics.till_facts VALUES ('staff', 3, 'hold/28e01aa5-a67a-4d89-ad36-eddfdab3d4a5', '{"plan": "hall", "seats": ["S3"], "showing": "evening"}');
INSERT INTO analytics.till_facts VALUES ('staff', 3, 'refund/094389c5-ad26-4bb0-971a-d96ab12ee11f.0', '{"place": "online", "amount": null, "showing": "evening"}');
INSERT INTO analytics.till_facts VALUES ('staff', 3, 'showing/evening', '{"plan": "larger", "venue": {"name": null, "time_zone": "Asia/Seoul"}}');
INSERT INTO analytics.till_facts VALUES ('fares', 3, 'price/hall/S0', '{"amount": 12000, "currency": "KRW"}');
INSERT INTO analytics.till_facts VALUES ('fares', 3, 'price/hall/S4', '{"amount": 12000, "currency": "KRW"}');
INSERT INTO analytics.till_facts VALUES ('fares', 3, 'price/hall/S2', '{"amount": 12000, "currency": "KRW"}');
INSERT INTO analytics.till_facts VALUES ('fares', 3, 'price/hall/S3', '{"amount": 12000, "currency": "KRW"}');
INSERT INTO analytics.till_facts VALUES ('fares', 3, 'price/hall/S1', '{"amount": 12000, "currency": "KRW"}');
INSERT INTO analytics.till_facts VALUES ('fares', 3, 'hold/d2a0acca-5c62-48e8-b0cc-4e6e31e2ac44', '{"plan": "hall", "seats": ["S1", "S3"], "showing": "evening"}');
INSERT INTO analytics.till_facts VALUES ('fares', 3, 'refund/94a070ee-7da4-4a93-928b-5a7819903415.0', '{"place": "online", "amount": {"amount": 18000, "currency": "KRW"}, "showing": "evening"}');
INSERT INTO analytics.till_facts VALUES ('fares', 3, 'hold/876ef341-bf5d-49be-853d-f0d0a1b6ed33', '{"plan": "hall", "seats": ["S3", "S4"], "showing": "evening"}');
INSERT INTO analytics.till_facts VALUES ('fares', 3, 'refund/1b8612cb-0adc-4c85-b811-31acf38a7454.0', '{"place": "online", "amount": {"amount": 18000, "currency": "KRW"}, "showing": "evening"}');
INSERT INTO analytics.till_facts VALUES ('fares', 3, 'refund/25885c10-eca4-4e53-8ea3-16caf70780dc.1', '{"place": "online", "amount": {"amount": 8000, "currency": "KRW"}, "showing": "evening"}');
INSERT INTO analytics.till_facts VALUES ('fares', 3, 'price/larger/S3', '{"amount": 12000, "currency": "KRW"}');
INSERT INTO analytics.till_facts VALUES ('fares', 3, 'showing/late', '{"plan": "larger", "venue": {"name": "Jamsil", "time_zone": null}}');
INSERT INTO analytics.till_facts VALUES ('fares', 3, 'price/larger/S0', '{"amount": 12000, "currency": "KRW"}');
INSERT INTO analytics.till_facts VALUES ('fares', 3, 'price/larger/S4', '{"amount": 12000, "currency": "KRW"}');
INSERT INTO analytics.till_facts VALUES ('fares', 3, 'price/larger/S5', '{"amount": 12000, "currency": "KRW"}');
INSERT INTO analytics.till_facts VALUES ('fares', 3, 'price/larger/S1', '{"amount": 12000, "currency": "KRW"}');
INSERT INTO analytics.till_facts VALUES ('fares', 3, 'showing/evening', '{"plan": "larger", "venue": {"name": "Gangnam", "time_zone": null}}');
INSERT INTO analytics.till_facts VALUES ('fares', 3, 'price/larger/S2', '{"amount": 12000, "currency": "KRW"}');
INSERT INTO analytics.till_facts VALUES ('channels', 3, 'price/hall/S1', '{"amount": 12000, "currency": "KRW"}');
INSERT INTO analytics.till_facts VALUES ('channels', 3, 'price/hall/S0', '{"amount": 12000, "currency": "KRW"}');
INSERT INTO analytics.till_facts VALUES ('channels', 3, 'hold/7c1df250-69fe-42f0-afe9-691ca21e0656', '{"plan": "hall", "seats": ["S0"], "showing": "evening"}');
INSERT INTO analytics.till_facts VALUES ('channels', 3, 'price/hall/S3', '{"amount": 12000, "currency": "KRW"}');
INSERT INTO analytics.till_facts VALUES ('channels', 3, 'price/hall/S2', '{"amount": 12000, "currency": "KRW"}');
INSERT INTO analytics.till_facts VALUES ('channels', 3, 'showing/evening', '{"plan": "hall", "venue": {"name": null, "time_zone": null}}');
INSERT INTO analytics.till_facts VALUES ('channels', 3, 'price/hall/S4', '{"amount": 12000, "currency": "KRW"}');
INSERT INTO analytics.till_facts VALUES ('channels', 3, 'by-visitor/009f6ed8-ecef-468b-85a3-8f2a280d813b', 'true');
INSERT INTO analytics.till_facts VALUES ('channels', 3, 'hold/b7881478-4133-45a4-83f0-f184743fe8f5', '{"plan": "hall", "seats": ["S1"], "showing": "evening"}');
INSERT INTO analytics.till_facts VALUES ('evening', 0, 'showing/evening', '{"plan": "hall", "venue": {"name": null, "time_zone": null}}');
INSERT INTO analytics.till_facts VALUES ('claims', 1, 'showing/evening', '{"plan": "hall", "venue": {"name": null, "time_zone": null}}');
INSERT INTO analytics.till_facts VALUES ('evening', 0, 'by-visitor/97b18fec-6962-4d1f-8812-97cf4591a62a', 'true');
INSERT INTO analytics.till_facts VALUES ('evening', 0, 'hold/1db5b56d-7a89-409c-bd19-68f6c269b126', '{"plan": "hall", "seats": ["S7", "S8"], "showing": "evening"}');
INSERT INTO analytics.till_facts VALUES ('lobby', 2, 'showing/evening', '{"plan": "hall", "venue": {"name": null, "time_zone": null}}');


--
-- Data for Name: unpaid_bookings; Type: TABLE DATA; Schema: analytics; Owner: -
--

INSERT INTO analytics.unpaid_bookings VALUES ('evening', 0, '97b18fec-6962-4d1f-8812-97cf4591a62a');


--
-- Data for Name: venue_payments; Type: TABLE DATA; Schema: analytics; Owner: -
--

INSERT INTO analytics.venue_payments VALUES ('channels', 3, '009f6ed8-ecef-468b-85a3-8f2a280d813b', 1798818275263);


--
-- Data for Name: visitors; Type: TABLE DATA; Schema: analytics; Owner: -
--

INSERT INTO analytics.visitors VALUES ('staff', 3, '\xeb3e30d76856c4df29a6d3b393e1d0c1c7581e6a297a072e3453de29af86a28f', 1798818273951, 1798818273951, 1798818273971, 1798818273990, 1798818274025);
INSERT INTO analytics.visitors VALUES ('staff', 3, '\x378e48fdddd1a4d2e9afd482bfd190a2fdcbf298151068d8ada7b7d41fde7744', 1798818274101, 1798818274101, 1798818274119, 1798818274135, 1798818274166);
INSERT INTO analytics.visitors VALUES ('staff', 3, '\x09c1413a305583873acc8dc531a9f7f18a093b10835d65097f442abc1fe9e1d0', 1798818274235, 1798818274235, 1798818274246, 1798818274254, 1798818274305);
INSERT INTO analytics.visitors VALUES ('fares', 3, '\x05c051853989a50c4abe8a8846884de52b024345493cc419c0e2632eb4d6bf9b', 1798818274620, 1798818274620, 1798818274630, 1798818274639, 1798818274675);
INSERT INTO analytics.visitors VALUES ('fares', 3, '\xafecc109e2fc2783945cc1d02cfefee246ee5dc651cf53b0c446c3412a414d20', 1798818274732, 1798818274732, 1798818274744, 1798818274754, 1798818274836);
INSERT INTO analytics.visitors VALUES ('fares', 3, '\x174748d280d442be24269967e747df42f4dc6f71beb917661389eb4b8de13e03', 1798818274894, NULL, NULL, NULL, NULL);
INSERT INTO analytics.visitors VALUES ('fares', 3, '\x93e59671cdaeeee1e639dffa9240a1743d25b8606d7bdd8569a086a82a550c73', 1798818274887, NULL, NULL, NULL, NULL);
INSERT INTO analytics.visitors VALUES ('fares', 3, '\x8b9fc830b62453627273aef706889396a3f8eb5061343d2e543df11bd0c54779', 1798818274863, 1798818275045, 1798818275054, NULL, NULL);
INSERT INTO analytics.visitors VALUES ('channels', 3, '\x1a4856e142532e2456c1a29e8a0dd7d35105235f956b14e88dfefde1dec04457', 1798818275233, 1798818275233, 1798818275240, 1798818275249, 1798818275256);
INSERT INTO analytics.visitors VALUES ('channels', 3, '\x1121e7b2415eb73ad7311502df9096162e7875ae8b9acc1a6742be3172bd22ec', 1798818275334, 1798818275335, NULL, NULL, NULL);
INSERT INTO analytics.visitors VALUES ('channels', 3, '\x7893d6ec9c44a77953dfc04856d64dc817407ab43e222e7a71806367f84e1621', 1798818290549, 1798818290549, NULL, NULL, NULL);
INSERT INTO analytics.visitors VALUES ('channels', 3, '\x55988054e7bf7410b96e8962d9134d03b878d4b7dc20062e259df99c9bf86ea0', 1798818290571, 1798818290649, 1798818290653, NULL, NULL);
INSERT INTO analytics.visitors VALUES ('evening', 0, '\xabca2661c927e202a9be06d68d9f56ba911688055f520df7d740e364fdb416a4', 1798818290815, 1798818292771, 1798818292773, 1798818292792, 1798818292813);
INSERT INTO analytics.visitors VALUES ('claims', 1, '\xc3dfa63e0213ebcaf96e79e7514623495a0eee56f7ca01432146f1e2b9c313ed', 1798818292893, NULL, NULL, NULL, NULL);
INSERT INTO analytics.visitors VALUES ('lobby', 2, '\xec1b63a9db8e0273a57fa21d9996e2f09a104771384c94dba528aab3f2a7a420', 1798818292943, NULL, NULL, NULL, NULL);
INSERT INTO analytics.visitors VALUES ('lobby', 2, '\x47f585d5268c9ab23b6c971a273b1ced4492061759a5afa9a10714a0d83ba871', 1798818292955, NULL, NULL, NULL, NULL);
INSERT INTO analytics.visitors VALUES ('lobby', 2, '\x3b8d3a34929e1afa6859aa4d886f1539e627cb2def41fd871595cb4dbeb16851', 1798818292969, NULL, NULL, NULL, NULL);
INSERT INTO analytics.visitors VALUES ('lobby', 2, '\xd04a7c9d79c22566f1541dbd2934fc0d60933e26be36b04ce07e0369d5d2cea2', 1798818292987, NULL, NULL, NULL, NULL);
INSERT INTO analytics.visitors VALUES ('lobby', 2, '\xc0b1955212f11c09c39913d9f274dee07d7988bf42b3cb0227db48634a4f1e70', 1798818292997, NULL, NULL, NULL, NULL);


--
-- Data for Name: watermarks; Type: TABLE DATA; Schema: analytics; Owner: -
--

INSERT INTO analytics.watermarks VALUES (1, 5, 1798818292893);
INSERT INTO analytics.watermarks VALUES (2, 8, 1798818292997);
INSERT INTO analytics.watermarks VALUES (3, 135, 1798818293119);
INSERT INTO analytics.watermarks VALUES (0, 20, 1798818293114);


--
-- Data for Name: withheld; Type: TABLE DATA; Schema: analytics; Owner: -
--

INSERT INTO analytics.withheld VALUES ('fares', 3, 'evening', 'S4', 81, true);


--
-- Data for Name: _sqlx_migrations; Type: TABLE DATA; Schema: public; Owner: -
--

INSERT INTO public._sqlx_migrations VALUES (1, 'views', '2027-01-01 15:44:30.944359+00', true, '\x7c7bc77c7fd7dcd0b5faf2d860aaf03c3bf13e26122bcd95fb7623085437584b55af5309e983c8eceed399d43a2e94ca', 18173414);
INSERT INTO public._sqlx_migrations VALUES (2, 'operated', '2027-01-01 15:44:30.963583+00', true, '\xf16b3679bc8a0cb8aa5b416394de30f9c4a8ad7363778ff4519888ddb35e9c71b6d948f7724e3cb77472e9e85f7d5060', 8841546);
INSERT INTO public._sqlx_migrations VALUES (3, 'subject keys', '2027-01-01 15:44:30.972862+00', true, '\x4ee55346964cd4010e2a47298e576ec9a45c87fd2e55b68fa19fc93ebb15774b618f0ae090f9617fbb3e32c9a7309d6c', 3041539);
INSERT INTO public._sqlx_migrations VALUES (4, 'analytics', '2027-01-01 15:44:30.976148+00', true, '\x3a2fb1f019276254a510a0be708eca0a400955d5f837140e7475b4c33f4d62e6929d9f8aee2c04a4b382a0762acdd966', 25802988);
INSERT INTO public._sqlx_migrations VALUES (5, 'references', '2027-01-01 15:44:31.002583+00', true, '\x157c799ff4ff852cb46e87e81b99f89d959c68d90dc9e82f3ba99e09ea25afbc2e4b2303f86561aa2a8fa45c51b6c808', 1636097);
INSERT INTO public._sqlx_migrations VALUES (6, 'webhooks', '2027-01-01 15:44:31.004552+00', true, '\x70dd76763a5a1335a08cafaa1c4d1fb01a99ecbf0828af91394840e2d50a4e05369fb10ff68caec7ce99ec768ca3158d', 6258182);
INSERT INTO public._sqlx_migrations VALUES (7, 'log ends', '2027-01-01 15:44:31.011231+00', true, '\xfb600cc008b3de83958c1d7ab8275162aef64b0d0ca79e8c66e25fc8b191c016a70d48f7f76ea45e39ddee5288e35be3', 2173438);
INSERT INTO public._sqlx_migrations VALUES (8, 'changed seats', '2027-01-01 15:44:31.013659+00', true, '\x54d0d47c1310a88b1c1d1ec77bc8c3ad10455ce1d0fff6700782edd0473fa95f720ee71d5cbb9cedaebe9dae263c17cc', 8091514);
INSERT INTO public._sqlx_migrations VALUES (9, 'seat events', '2027-01-01 15:44:31.022126+00', true, '\x275107ffad017dda9a19688958cb31472734627b4d79de2392c083dac9a82023fa7dfaf4eb80db84bad88574f780e1aa', 25178920);
INSERT INTO public._sqlx_migrations VALUES (10, 'evenings', '2027-01-01 15:44:31.04787+00', true, '\xa3a311c3824e5ac9b188b57e1b2cf9baaa51091079c6e752db359bedcca24315737edfa17e2b7644a2f842ef82040849', 10730168);
INSERT INTO public._sqlx_migrations VALUES (11, 'history details', '2027-01-01 15:44:31.05904+00', true, '\x333a1ea142318537dff87a4474d2b51f835137795f94def11babb8e108643beca1fb15446c0f73a1d992f957ea0909ce', 1103729);
INSERT INTO public._sqlx_migrations VALUES (12, 'seat names', '2027-01-01 15:44:31.06035+00', true, '\x32dbf05e3f0032faccf67b18a26f42a090922f27d7642a04287d16a1121b9b9cac25a78018ff7d86e09fdcc44dd2cace', 2963344);
INSERT INTO public._sqlx_migrations VALUES (13, 'changed showings', '2027-01-01 15:44:31.063519+00', true, '\x81ec72f187b1e9b9a867c7cd9305c6cb1d8b5480b7f1fa0c53b8767a4b7a653dcf5348276c8282353c7ed13727f2ef1a', 1209272);
INSERT INTO public._sqlx_migrations VALUES (14, 'staff lists', '2027-01-01 15:44:31.064952+00', true, '\x6139f7b18c08d7126ebc30aca426f4187b7840fe220eec68fe953757b654b0f8dfe0a450939d4757cbd0e333e0318a60', 7094824);
INSERT INTO public._sqlx_migrations VALUES (15, 'changed halls', '2027-01-01 15:44:31.072683+00', true, '\x084438001e4a91dba5698ea89f14f327afb4025b351b38917e13b2ac0dcc385b99c8f34076d34dea3c5414f4f6f20f76', 4359250);
INSERT INTO public._sqlx_migrations VALUES (16, 'moved bookings', '2027-01-01 15:44:31.077056+00', true, '\x973d7985b27d9c0f21292f3d90b7e6be94e8f68c2b349e566301720a84dc20d2908f099028adc7e2b1e78bfb0cca6976', 9258166);
INSERT INTO public._sqlx_migrations VALUES (17, 'staff keys', '2027-01-01 15:44:31.087014+00', true, '\x693c3a0309b6183599304f2e6e501845a6e7e95bb5e20c93a1491efc15ec64cb6cf4cc40370a0435771a8c5ad96b7f5e', 2822936);
INSERT INTO public._sqlx_migrations VALUES (19, 'rebuilds', '2027-01-01 15:44:31.090117+00', true, '\x380fae8ad6ca757a4700ec33b41fea80ae1be228d2b3180c4c084b859cd9fafc79b449ce5348cf59c64dda86a78ee17c', 5384332);
INSERT INTO public._sqlx_migrations VALUES (20, 'archived queues', '2027-01-01 15:44:31.096285+00', true, '\x02f5fde45f8ce03ab99d02abdac38c80bb2c36de25a000d56d5f7e12c1b1a11ea1d7d1e5b735fe32aa3820f57637b74a', 7529580);
INSERT INTO public._sqlx_migrations VALUES (21, 'fares', '2027-01-01 15:44:31.104084+00', true, '\x4be59d409778f1a2ec234a8951ffdf0ed4dd1f4d3159ca0f9a07d313adf4343e48b107f325d20bd8ec1f8d4e43a23418', 15636316);
INSERT INTO public._sqlx_migrations VALUES (22, 'external ids', '2027-01-01 15:44:31.120067+00', true, '\x5c1d26f0620cebc1fddbb8e3039baf10bf892ec1392f6fbf33ca3efeac987eb96ec9f3c6a56b2dec81d2b51dc4e75149', 629926);
INSERT INTO public._sqlx_migrations VALUES (23, 'outcomes', '2027-01-01 15:44:31.120971+00', true, '\xe3444dcf5f9855eb285127bed33acf3bb83a1a48e8aba950097d0a05556b163186616f6b9dfce469ea0fb2bf7c06e2ab', 33023312);
INSERT INTO public._sqlx_migrations VALUES (24, 'showing totals', '2027-01-01 15:44:31.154532+00', true, '\x77cc3c97d11be8c19c23d0c20603705870dae5f6d0d1055233a6f97a69bdb81989fa4742ec81fbbcd5c5d5eb37185c67', 6046940);
INSERT INTO public._sqlx_migrations VALUES (25, 'snapshots', '2027-01-01 15:44:31.160779+00', true, '\xea43dff09d99d74227d3f2a04ddd91e99a0f56c6ad0353e6668e0868a71d4e1de3addd44ec15ead9c0ceb643b9730c96', 6218626);
INSERT INTO public._sqlx_migrations VALUES (26, 'deferred views', '2027-01-01 15:44:31.167335+00', true, '\x54382b87b5800a55155927539a2f327c41885de1655d07e3febb417b8bc948ad885a7ea5edd68e0d9a6c77abea32dbb3', 8667232);
INSERT INTO public._sqlx_migrations VALUES (27, 'direct sales', '2027-01-01 15:44:31.176259+00', true, '\x1f44575ce794f352719e7dbf36239aeee71cba49751df5dd1f1b08ef71c333bbab88283af44bc64cba9c163ccca91caa', 5774249);
INSERT INTO public._sqlx_migrations VALUES (28, 'filtered views', '2027-01-01 15:44:31.18228+00', true, '\xe916806a1cb0bab06d8753ab2570a0ee7ebcc8280a3d1b2110be36f1d308b6e536fa1ea2ec2c5d5fe7cba10479d8c610', 34986837);
INSERT INTO public._sqlx_migrations VALUES (29, 'filtered bookings', '2027-01-01 15:44:31.217663+00', true, '\x3c9859e4500fdc972230b25a3850a9bea2ddb981b610d4f4dfff348631f68432a0b436e499de4e7b4918df76429dd4dc', 18386428);
INSERT INTO public._sqlx_migrations VALUES (30, 'venue payments', '2027-01-01 15:44:31.236314+00', true, '\x28c47553022c72d5baf00c2cc3011cfda9f25ce72700df5a2252ddca338dda01697d27d2fe6c0ff2a158ff6d32d94e17', 3104347);
INSERT INTO public._sqlx_migrations VALUES (31, 'booked seats', '2027-01-01 15:44:31.239669+00', true, '\xa957fde63448b38cc3348f83186390bff8d57f5f0d7b870b13b89fca4b52caaf2f46c7c002620edb7265e3ea699cb469', 7820674);
INSERT INTO public._sqlx_migrations VALUES (32, 'recovery', '2027-01-01 15:44:31.247705+00', true, '\xc40415b926ce7e55d9e5065156213f2c37db06b491ea626ac91f759d8769ad2a2096369e97723ab62c6957e27c318518', 4122861);
INSERT INTO public._sqlx_migrations VALUES (33, 'draw indexes', '2027-01-01 15:44:31.252138+00', true, '\xe1e73e053930fb8b20277bc665ae36820621408a7cd2e5bbee9020e7b463ea83d7bdf79f68cb84eab39a9d5f73fb8fff', 843000);
INSERT INTO public._sqlx_migrations VALUES (34, 'venue payment times', '2027-01-01 15:44:31.25317+00', true, '\x69b7d6ba7ee168de243571e894f88bac660b2d8544f8b22aff5e906c7fc6e89c279442f7b40fbebc76247bcff5866ddb', 2085857);
INSERT INTO public._sqlx_migrations VALUES (35, 'takings', '2027-01-01 15:44:31.2555+00', true, '\xa284ab390290d8950e3562103a9ed44c1ffa35d5bbced426dd6f56143152234b5bed4b41b41179a5cfde4ad407e863fe', 16460191);
INSERT INTO public._sqlx_migrations VALUES (36, 'view comments', '2027-01-01 15:44:31.272279+00', true, '\xce96f2af1a9615bf5603df997a6194046ec370ed3b82e4df32569826aaee9f789074ca56a8f6ff88b78ac7a8bf9dc9c8', 17917290);
INSERT INTO public._sqlx_migrations VALUES (37, 'till', '2027-01-01 15:44:31.290436+00', true, '\xc2678f645ec39409314366fe0af288c6e4892f9f38309fbf9e64370282f63bd8789aa66697a8f182104ca34cd077ecb7', 17424052);


--
-- Data for Name: acts; Type: TABLE DATA; Schema: public; Owner: -
--



--
-- Data for Name: archived_queues; Type: TABLE DATA; Schema: public; Owner: -
--



--
-- Data for Name: archived_tickets; Type: TABLE DATA; Schema: public; Owner: -
--



--
-- Data for Name: bookings; Type: TABLE DATA; Schema: public; Owner: -
--

INSERT INTO public.bookings VALUES ('staff', 'd0c7c8d5-3240-49c2-8290-7a6ba0f5ab36', '\xeb3e30d76856c4df29a6d3b393e1d0c1c7581e6a297a072e3453de29af86a28f', '666b024f-2aed-46d0-8e8c-3ae2a0fb50bf', 'evening', '["S1"]', false, 'paid for S1', false, 'WFY-A9TW', 1798818274025, '[{"at": 1798818274352, "door": "operator-1", "seats": [], "check_in": "46e0e8f6-1a30-47b9-9a59-8597870ac296"}]', NULL, NULL, NULL, NULL, 31, false, NULL);
INSERT INTO public.bookings VALUES ('staff', '2db04124-3979-4998-b300-9b6fc434faf5', '\x378e48fdddd1a4d2e9afd482bfd190a2fdcbf298151068d8ada7b7d41fde7744', '6648f209-ad8f-4db2-92b4-4917610f53ba', 'evening', '["S4"]', false, 'paid for S2', false, 'RXN-AAKA', 1798818274166, '[]', NULL, NULL, NULL, NULL, 32, false, NULL);
INSERT INTO public.bookings VALUES ('staff', '094389c5-ad26-4bb0-971a-d96ab12ee11f', '\x09c1413a305583873acc8dc531a9f7f18a093b10835d65097f442abc1fe9e1d0', '28e01aa5-a67a-4d89-ad36-eddfdab3d4a5', 'evening', '[]', true, 'paid for S3', false, 'QGE-ACCK', 1798818274305, '[]', NULL, NULL, NULL, NULL, 33, false, NULL);
INSERT INTO public.bookings VALUES ('fares', '8b0b14d7-479d-48cd-8bef-a330f8cbef48', '\x05c051853989a50c4abe8a8846884de52b024345493cc419c0e2632eb4d6bf9b', 'd2a0acca-5c62-48e8-b0cc-4e6e31e2ac44', 'evening', '["S1", "S2"]', false, 'first', false, 'M3G-TNCW', 1798818274675, '[{"at": 1798818275026, "door": "operator", "seats": ["S1"], "check_in": "08b53736-477a-4402-86da-ce9a77946b3d"}]', '{"S1": {"price": {"amount": 10000, "currency": "KRW"}, "ticket_type": "Adult"}, "S2": {"price": {"amount": 8000, "currency": "KRW"}, "ticket_type": "Youth"}}', '["9WP-47MX"]', 1, 1, 79, false, NULL);
INSERT INTO public.bookings VALUES ('fares', '25885c10-eca4-4e53-8ea3-16caf70780dc', '\xafecc109e2fc2783945cc1d02cfefee246ee5dc651cf53b0c446c3412a414d20', '876ef341-bf5d-49be-853d-f0d0a1b6ed33', 'evening', '["S3"]', false, 'first', false, 'FY4-XWYP', 1798818274836, '[]', '{"S3": {"price": {"amount": 10000, "currency": "KRW"}, "ticket_type": "Adult"}}', NULL, NULL, NULL, 80, false, NULL);
INSERT INTO public.bookings VALUES ('channels', '009f6ed8-ecef-468b-85a3-8f2a280d813b', '\x1a4856e142532e2456c1a29e8a0dd7d35105235f956b14e88dfefde1dec04457', '7c1df250-69fe-42f0-afe9-691ca21e0656', 'evening', '["S0"]', false, 'none', false, 'KTM-CHFT', 1798818275256, '[]', NULL, NULL, NULL, NULL, 102, true, 1798818275263);
INSERT INTO public.bookings VALUES ('channels', 'f82c8b7a-ca6a-4dea-b3dc-6eab6460218d', '\x0001922a2c93ed40000000000000000000000000000000000000000000000000', 'b7881478-4133-45a4-83f0-f184743fe8f5', 'evening', '["S1"]', false, 'till-1', false, '87P-A36K', 1798818275327, '[]', NULL, NULL, NULL, NULL, 105, false, NULL);
INSERT INTO public.bookings VALUES ('evening', '97b18fec-6962-4d1f-8812-97cf4591a62a', '\xabca2661c927e202a9be06d68d9f56ba911688055f520df7d740e364fdb416a4', '1db5b56d-7a89-409c-bd19-68f6c269b126', 'evening', '["S7", "S8"]', false, 'none', false, '76T-CHWP', 1798818292813, '[]', NULL, NULL, NULL, NULL, 18, true, NULL);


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
INSERT INTO public.changed_seats VALUES ('fares', 'evening', 'S0', 0, 0, 10);
INSERT INTO public.changed_seats VALUES ('fares', 'evening', 'S1', 2, 2, 10);
INSERT INTO public.changed_seats VALUES ('fares', 'evening', 'S2', 2, 2, 10);
INSERT INTO public.changed_seats VALUES ('fares', 'evening', 'S3', 2, 2, 10);
INSERT INTO public.changed_seats VALUES ('fares', 'evening', 'S4', 3, 3, 10);
INSERT INTO public.changed_seats VALUES ('fares', 'evening', 'S5', 0, 0, 10);
INSERT INTO public.changed_seats VALUES ('channels', 'evening', 'S0', 0, 2, 2);
INSERT INTO public.changed_seats VALUES ('channels', 'evening', 'S1', 1, 2, 4);
INSERT INTO public.changed_seats VALUES ('evening', 'evening', 'S8', 1, 2, 2);
INSERT INTO public.changed_seats VALUES ('evening', 'evening', 'S7', 1, 2, 2);


--
-- Data for Name: holds; Type: TABLE DATA; Schema: public; Owner: -
--

INSERT INTO public.holds VALUES ('staff', '666b024f-2aed-46d0-8e8c-3ae2a0fb50bf', '\xeb3e30d76856c4df29a6d3b393e1d0c1c7581e6a297a072e3453de29af86a28f', 'evening', '["S1"]', 3, 1798818573990, 9, NULL, NULL, false, 12);
INSERT INTO public.holds VALUES ('staff', '6648f209-ad8f-4db2-92b4-4917610f53ba', '\x378e48fdddd1a4d2e9afd482bfd190a2fdcbf298151068d8ada7b7d41fde7744', 'evening', '["S2"]', 3, 1798818574135, 17, NULL, NULL, false, 20);
INSERT INTO public.holds VALUES ('staff', '28e01aa5-a67a-4d89-ad36-eddfdab3d4a5', '\x09c1413a305583873acc8dc531a9f7f18a093b10835d65097f442abc1fe9e1d0', 'evening', '["S3"]', 3, 1798818574254, 25, NULL, NULL, false, 28);
INSERT INTO public.holds VALUES ('fares', 'd2a0acca-5c62-48e8-b0cc-4e6e31e2ac44', '\x05c051853989a50c4abe8a8846884de52b024345493cc419c0e2632eb4d6bf9b', 'evening', '["S1", "S3"]', 3, 1798818574639, 50, NULL, '{"S1": {"price": {"amount": 13000, "currency": "KRW"}, "ticket_type": "Adult"}, "S3": {"price": {"amount": 9000, "currency": "KRW"}, "ticket_type": "Youth"}}', false, 51);
INSERT INTO public.holds VALUES ('fares', '876ef341-bf5d-49be-853d-f0d0a1b6ed33', '\xafecc109e2fc2783945cc1d02cfefee246ee5dc651cf53b0c446c3412a414d20', 'evening', '["S3", "S4"]', 3, 1798818574754, 61, NULL, '{"S3": {"price": {"amount": 13000, "currency": "KRW"}, "ticket_type": "Adult"}, "S4": {"price": {"amount": 9000, "currency": "KRW"}, "ticket_type": "Youth"}}', false, 62);
INSERT INTO public.holds VALUES ('channels', '7c1df250-69fe-42f0-afe9-691ca21e0656', '\x1a4856e142532e2456c1a29e8a0dd7d35105235f956b14e88dfefde1dec04457', 'evening', '["S0"]', 3, 1798818575249, 100, NULL, NULL, false, 101);
INSERT INTO public.holds VALUES ('channels', 'b7881478-4133-45a4-83f0-f184743fe8f5', '\x0001922a2c93ed40000000000000000000000000000000000000000000000000', 'evening', '["S1"]', 3, 1798818575316, 104, NULL, NULL, false, 105);
INSERT INTO public.holds VALUES ('evening', '1db5b56d-7a89-409c-bd19-68f6c269b126', '\xabca2661c927e202a9be06d68d9f56ba911688055f520df7d740e364fdb416a4', 'evening', '["S7", "S8"]', 3, 1798818592792, 17, NULL, NULL, false, 18);


--
-- Data for Name: log_ends; Type: TABLE DATA; Schema: public; Owner: -
--

INSERT INTO public.log_ends VALUES ('history', 0, 19, 1798818292836, NULL);
INSERT INTO public.log_ends VALUES ('history', 1, 2, 1798818292836, NULL);
INSERT INTO public.log_ends VALUES ('history', 2, 2, 1798818292836, NULL);
INSERT INTO public.log_ends VALUES ('history', 3, 134, 1798818292836, NULL);
INSERT INTO public.log_ends VALUES ('analytics', 0, 19, 1798818292836, NULL);
INSERT INTO public.log_ends VALUES ('analytics', 1, 2, 1798818292836, NULL);
INSERT INTO public.log_ends VALUES ('analytics', 2, 2, 1798818292836, NULL);
INSERT INTO public.log_ends VALUES ('analytics', 3, 134, 1798818292836, NULL);
INSERT INTO public.log_ends VALUES ('seat_events', 0, 19, 1798818292836, NULL);
INSERT INTO public.log_ends VALUES ('seat_events', 1, 2, 1798818292836, NULL);
INSERT INTO public.log_ends VALUES ('seat_events', 2, 2, 1798818292836, NULL);
INSERT INTO public.log_ends VALUES ('seat_events', 3, 134, 1798818292836, NULL);
INSERT INTO public.log_ends VALUES ('outcomes', 0, 19, 1798818292836, NULL);
INSERT INTO public.log_ends VALUES ('outcomes', 1, 2, 1798818292836, NULL);
INSERT INTO public.log_ends VALUES ('outcomes', 2, 2, 1798818292836, NULL);
INSERT INTO public.log_ends VALUES ('outcomes', 3, 134, 1798818292836, NULL);
INSERT INTO public.log_ends VALUES ('till', 0, 19, 1798818292836, NULL);
INSERT INTO public.log_ends VALUES ('till', 1, 2, 1798818292836, NULL);
INSERT INTO public.log_ends VALUES ('till', 2, 2, 1798818292836, NULL);
INSERT INTO public.log_ends VALUES ('till', 3, 134, 1798818292836, NULL);
INSERT INTO public.log_ends VALUES ('booking', 0, 19, 1798818292836, NULL);
INSERT INTO public.log_ends VALUES ('booking', 1, 2, 1798818292836, NULL);
INSERT INTO public.log_ends VALUES ('booking', 2, 2, 1798818292836, NULL);
INSERT INTO public.log_ends VALUES ('booking', 3, 134, 1798818292836, NULL);


--
-- Data for Name: operated; Type: TABLE DATA; Schema: public; Owner: -
--

INSERT INTO public.operated VALUES ('staff', 2, 1798818273857, 'retired', 'OpeningScheduled', '');
INSERT INTO public.operated VALUES ('staff', 32, 1798818274365, 'operator-1', 'BookingMoved', 'evening: S2 → S4');
INSERT INTO public.operated VALUES ('staff', 33, 1798818274381, 'operator-1', 'BookingCancelled', '094389c5-ad26-4bb0-971a-d96ab12ee11f');
INSERT INTO public.operated VALUES ('staff', 34, 1798818274402, 'operator-1', 'RefundPaid', 'paid for S3');
INSERT INTO public.operated VALUES ('staff', 35, 1798818274427, 'operator-1', 'HouseSeatsReleased', 'evening: S0');
INSERT INTO public.operated VALUES ('staff', 36, 1798818274445, 'operator-1', 'ShowingChanged', 'evening: Late evening, 2100-02-01T20:00:00Z');
INSERT INTO public.operated VALUES ('staff', 37, 1798818274453, 'operator-1', 'HallChanged', 'evening: larger');
INSERT INTO public.operated VALUES ('fares', 38, 1798818274555, 'operator', 'OpeningScheduled', '');
INSERT INTO public.operated VALUES ('fares', 49, 1798818274657, 'operator', 'PaymentStarted', '');
INSERT INTO public.operated VALUES ('fares', 50, 1798818274667, 'operator', 'PaymentEnded', '');
INSERT INTO public.operated VALUES ('fares', 53, 1798818274707, 'operator', 'BookingMoved', 'evening: S3 → S2');
INSERT INTO public.operated VALUES ('fares', 60, 1798818274787, 'operator', 'PaymentStarted', '');
INSERT INTO public.operated VALUES ('fares', 61, 1798818274810, 'operator', 'PaymentEnded', '');
INSERT INTO public.operated VALUES ('fares', 71, 1798818274940, 'operator', 'CodeReplaced', '8b0b14d7-479d-48cd-8bef-a330f8cbef48');
INSERT INTO public.operated VALUES ('fares', 73, 1798818274974, 'operator', 'SourceRuled', '93f572c75a8fc03a blocked: script');
INSERT INTO public.operated VALUES ('fares', 74, 1798818274986, 'operator', 'TicketsRemoved', '93f572c75a8fc03a × 2: script');
INSERT INTO public.operated VALUES ('fares', 77, 1798818275013, 'operator', 'CheckInUndone', '8b0b14d7-479d-48cd-8bef-a330f8cbef48');
INSERT INTO public.operated VALUES ('fares', 80, 1798818275034, 'operator', 'BookingCancelled', '25885c10-eca4-4e53-8ea3-16caf70780dc');
INSERT INTO public.operated VALUES ('fares', 82, 1798818275044, 'operator', 'HouseSeatsReleased', 'evening: S0');
INSERT INTO public.operated VALUES ('fares', 85, 1798818275063, 'operator', 'OpeningRescheduled', 'Fares, opens 2027-01-01T15:44:34.553Z, closes 2100-01-02T20:00:00Z');
INSERT INTO public.operated VALUES ('fares', 86, 1798818275075, 'operator', 'PolicyChanged', 'max_per_source 5');
INSERT INTO public.operated VALUES ('fares', 87, 1798818275091, 'operator', 'PlanAdded', 'larger');
INSERT INTO public.operated VALUES ('fares', 88, 1798818275100, 'operator', 'HallChanged', 'evening: larger');
INSERT INTO public.operated VALUES ('fares', 89, 1798818275110, 'operator', 'ShowingChanged', 'evening: Evening, 2100-02-01T20:00:00Z, All 14000 KRW');
INSERT INTO public.operated VALUES ('fares', 90, 1798818275118, 'operator', 'ShowingAdded', 'late');
INSERT INTO public.operated VALUES ('channels', 91, 1798818275193, 'operator', 'OpeningScheduled', '');
INSERT INTO public.operated VALUES ('channels', 102, 1798818275263, 'operator', 'BookingPaid', '009f6ed8-ecef-468b-85a3-8f2a280d813b, 12000 KRW');
INSERT INTO public.operated VALUES ('channels', 131, 1798818290685, 'operator', 'GateChanged', 'bypass');
INSERT INTO public.operated VALUES ('channels', 132, 1798818290700, 'operator', 'PolicyChanged', 'max_tickets 4000000');
INSERT INTO public.operated VALUES ('evening', 9, 1798818290790, 'operator', 'OpeningScheduled', '');
INSERT INTO public.operated VALUES ('claims', 2, 1798818292844, 'operator', 'OpeningScheduled', '');
INSERT INTO public.operated VALUES ('lobby', 2, 1798818292920, 'operator', 'OpeningScheduled', '');


--
-- Data for Name: places; Type: TABLE DATA; Schema: public; Owner: -
--

INSERT INTO public.places VALUES ('history', 3, 135, -9196121406646562343, 133, true, 1, 1798818273600);
INSERT INTO public.places VALUES ('till', 3, 135, -9196121406646562343, 133, true, 1, 1798818273600);
INSERT INTO public.places VALUES ('seat_events', 3, 135, -9196121406646562343, 133, true, 1, 1798818273600);
INSERT INTO public.places VALUES ('webhooks', 0, 20, -7514622797088072562, 18, true, 1, 1798818273611);
INSERT INTO public.places VALUES ('history', 0, 20, -7514622797088072562, 18, true, 1, 1798818273611);
INSERT INTO public.places VALUES ('webhooks', 1, 5, -9120416996837783777, 3, true, 1, 1798818273612);
INSERT INTO public.places VALUES ('booking', 1, 5, -9120416996837783777, 3, true, 1, 1798818273612);
INSERT INTO public.places VALUES ('webhooks', 3, 135, -9196121406646562343, 133, true, 1, 1798818273600);
INSERT INTO public.places VALUES ('booking', 3, 135, -9196121406646562343, 133, true, 1, 1798818273600);
INSERT INTO public.places VALUES ('till', 0, 20, -7514622797088072562, 18, true, 1, 1798818273611);
INSERT INTO public.places VALUES ('analytics', 3, 135, -9196121406646562343, 133, true, 1, 1798818273600);
INSERT INTO public.places VALUES ('outcomes', 3, 135, -9196121406646562343, 133, true, 1, 1798818273600);
INSERT INTO public.places VALUES ('outcomes', 0, 20, -7514622797088072562, 18, true, 1, 1798818273611);
INSERT INTO public.places VALUES ('seat_events', 0, 20, -7514622797088072562, 18, true, 1, 1798818273611);
INSERT INTO public.places VALUES ('analytics', 0, 20, -7514622797088072562, 18, true, 1, 1798818273611);
INSERT INTO public.places VALUES ('analytics', 1, 5, -9120416996837783777, 3, true, 1, 1798818273612);
INSERT INTO public.places VALUES ('history', 1, 5, -9120416996837783777, 3, true, 1, 1798818273612);
INSERT INTO public.places VALUES ('seat_events', 1, 5, -9120416996837783777, 3, true, 1, 1798818273612);
INSERT INTO public.places VALUES ('till', 1, 5, -9120416996837783777, 3, true, 1, 1798818273612);
INSERT INTO public.places VALUES ('outcomes', 1, 5, -9120416996837783777, 3, true, 1, 1798818273612);
INSERT INTO public.places VALUES ('webhooks', 2, 8, -6176205509107796651, 6, true, 1, 1798818273600);
INSERT INTO public.places VALUES ('booking', 2, 8, -6176205509107796651, 6, true, 1, 1798818273600);
INSERT INTO public.places VALUES ('seat_events', 2, 8, -6176205509107796651, 6, true, 1, 1798818273600);
INSERT INTO public.places VALUES ('till', 2, 8, -6176205509107796651, 6, true, 1, 1798818273600);
INSERT INTO public.places VALUES ('outcomes', 2, 8, -6176205509107796651, 6, true, 1, 1798818273600);
INSERT INTO public.places VALUES ('history', 2, 8, -6176205509107796651, 6, true, 1, 1798818273600);
INSERT INTO public.places VALUES ('analytics', 2, 8, -6176205509107796651, 6, true, 1, 1798818273600);
INSERT INTO public.places VALUES ('booking', 0, 20, -7514622797088072562, 18, true, 1, 1798818273611);


--
-- Data for Name: plans; Type: TABLE DATA; Schema: public; Owner: -
--

INSERT INTO public.plans VALUES ('staff', 'hall', '{"details": {"kinds": {"S0": "house"}, "blocked": {}, "seat_prices": {}, "category_prices": {}}, "seating": {"name": "Hall", "size": {"width": 0.0, "height": 0.0}, "zones": [{"name": "", "rows": [{"seats": [{"category": "All", "position": {"x": 0.0, "y": 0.0}, "seat_guid": "S0", "seat_number": ""}, {"category": "All", "position": {"x": 0.0, "y": 0.0}, "seat_guid": "S1", "seat_number": ""}, {"category": "All", "position": {"x": 0.0, "y": 0.0}, "seat_guid": "S2", "seat_number": ""}, {"category": "All", "position": {"x": 0.0, "y": 0.0}, "seat_guid": "S3", "seat_number": ""}, {"category": "All", "position": {"x": 0.0, "y": 0.0}, "seat_guid": "S4", "seat_number": ""}, {"category": "All", "position": {"x": 0.0, "y": 0.0}, "seat_guid": "S5", "seat_number": ""}], "position": {"x": 0.0, "y": 0.0}, "row_number": ""}], "position": {"x": 0.0, "y": 0.0}}], "categories": [{"name": "All", "color": ""}]}}', '{S0,S1,S2,S3,S4,S5}', '{0,0,0,0,0,0}');
INSERT INTO public.plans VALUES ('staff', 'larger', '{"details": {"kinds": {"S0": "house"}, "blocked": {}, "seat_prices": {}, "category_prices": {}}, "seating": {"name": "Hall", "size": {"width": 0.0, "height": 0.0}, "zones": [{"name": "", "rows": [{"seats": [{"category": "All", "position": {"x": 0.0, "y": 0.0}, "seat_guid": "S0", "seat_number": ""}, {"category": "All", "position": {"x": 0.0, "y": 0.0}, "seat_guid": "S1", "seat_number": ""}, {"category": "All", "position": {"x": 0.0, "y": 0.0}, "seat_guid": "S2", "seat_number": ""}, {"category": "All", "position": {"x": 0.0, "y": 0.0}, "seat_guid": "S3", "seat_number": ""}, {"category": "All", "position": {"x": 0.0, "y": 0.0}, "seat_guid": "S4", "seat_number": ""}, {"category": "All", "position": {"x": 0.0, "y": 0.0}, "seat_guid": "S5", "seat_number": ""}, {"category": "All", "position": {"x": 0.0, "y": 0.0}, "seat_guid": "S6", "seat_number": ""}], "position": {"x": 0.0, "y": 0.0}, "row_number": ""}], "position": {"x": 0.0, "y": 0.0}}], "categories": [{"name": "All", "color": ""}]}}', '{S0,S1,S2,S3,S4,S5,S6}', '{0,0,0,0,0,0,0}');
INSERT INTO public.plans VALUES ('fares', 'hall', '{"details": {"kinds": {"S0": "house"}, "blocked": {}, "seat_prices": {}, "ticket_types": [{"name": "Adult"}, {"name": "Youth", "category_prices": {"All": {"amount": 9000, "currency": "KRW"}}}], "category_prices": {"All": {"amount": 12000, "currency": "KRW"}}}, "seating": {"name": "Hall", "size": {"width": 0.0, "height": 0.0}, "zones": [{"name": "", "rows": [{"seats": [{"category": "All", "position": {"x": 0.0, "y": 0.0}, "seat_guid": "S0", "seat_number": ""}, {"category": "All", "position": {"x": 0.0, "y": 0.0}, "seat_guid": "S1", "seat_number": ""}, {"category": "All", "position": {"x": 0.0, "y": 0.0}, "seat_guid": "S2", "seat_number": ""}, {"category": "All", "position": {"x": 0.0, "y": 0.0}, "seat_guid": "S3", "seat_number": ""}, {"category": "All", "position": {"x": 0.0, "y": 0.0}, "seat_guid": "S4", "seat_number": ""}], "position": {"x": 0.0, "y": 0.0}, "row_number": ""}], "position": {"x": 0.0, "y": 0.0}}], "categories": [{"name": "All", "color": ""}]}}', '{S0,S1,S2,S3,S4}', '{0,0,0,0,0}');
INSERT INTO public.plans VALUES ('fares', 'larger', '{"details": {"kinds": {"S0": "house"}, "blocked": {}, "seat_prices": {}, "ticket_types": [{"name": "Adult"}, {"name": "Youth", "category_prices": {"All": {"amount": 9000, "currency": "KRW"}}}], "category_prices": {"All": {"amount": 12000, "currency": "KRW"}}}, "seating": {"name": "Hall", "size": {"width": 0.0, "height": 0.0}, "zones": [{"name": "", "rows": [{"seats": [{"category": "All", "position": {"x": 0.0, "y": 0.0}, "seat_guid": "S0", "seat_number": ""}, {"category": "All", "position": {"x": 0.0, "y": 0.0}, "seat_guid": "S1", "seat_number": ""}, {"category": "All", "position": {"x": 0.0, "y": 0.0}, "seat_guid": "S2", "seat_number": ""}, {"category": "All", "position": {"x": 0.0, "y": 0.0}, "seat_guid": "S3", "seat_number": ""}, {"category": "All", "position": {"x": 0.0, "y": 0.0}, "seat_guid": "S4", "seat_number": ""}, {"category": "All", "position": {"x": 0.0, "y": 0.0}, "seat_guid": "S5", "seat_number": ""}], "position": {"x": 0.0, "y": 0.0}, "row_number": ""}], "position": {"x": 0.0, "y": 0.0}}], "categories": [{"name": "All", "color": ""}]}}', '{S0,S1,S2,S3,S4,S5}', '{0,0,0,0,0,0}');
INSERT INTO public.plans VALUES ('channels', 'hall', '{"details": {"kinds": {}, "blocked": {}, "seat_prices": {}, "category_prices": {"All": {"amount": 12000, "currency": "KRW"}}}, "seating": {"name": "Hall", "size": {"width": 0.0, "height": 0.0}, "zones": [{"name": "", "rows": [{"seats": [{"category": "All", "position": {"x": 0.0, "y": 0.0}, "seat_guid": "S0", "seat_number": ""}, {"category": "All", "position": {"x": 0.0, "y": 0.0}, "seat_guid": "S1", "seat_number": ""}, {"category": "All", "position": {"x": 0.0, "y": 0.0}, "seat_guid": "S2", "seat_number": ""}, {"category": "All", "position": {"x": 0.0, "y": 0.0}, "seat_guid": "S3", "seat_number": ""}, {"category": "All", "position": {"x": 0.0, "y": 0.0}, "seat_guid": "S4", "seat_number": ""}], "position": {"x": 0.0, "y": 0.0}, "row_number": ""}], "position": {"x": 0.0, "y": 0.0}}], "categories": [{"name": "All", "color": ""}]}}', '{S0,S1,S2,S3,S4}', '{0,0,0,0,0}');
INSERT INTO public.plans VALUES ('lobby', 'hall', '{"details": {"kinds": {}, "blocked": {}, "seat_prices": {}, "category_prices": {}}, "seating": {"name": "Hall", "size": {"width": 0.0, "height": 0.0}, "zones": [{"name": "", "rows": [{"seats": [{"category": "All", "position": {"x": 0.0, "y": 0.0}, "seat_guid": "S0", "seat_number": ""}], "position": {"x": 0.0, "y": 0.0}, "row_number": ""}], "position": {"x": 0.0, "y": 0.0}}], "categories": [{"name": "All", "color": ""}]}}', '{S0}', '{0}');
INSERT INTO public.plans VALUES ('evening', 'hall', '{"details": {"kinds": {}, "blocked": {}, "seat_prices": {}, "category_prices": {}}, "seating": {"name": "Hall", "size": {"width": 0.0, "height": 0.0}, "zones": [{"name": "", "rows": [{"seats": [{"category": "All", "position": {"x": 0.0, "y": 0.0}, "seat_guid": "S0", "seat_number": ""}, {"category": "All", "position": {"x": 0.0, "y": 0.0}, "seat_guid": "S1", "seat_number": ""}, {"category": "All", "position": {"x": 0.0, "y": 0.0}, "seat_guid": "S2", "seat_number": ""}, {"category": "All", "position": {"x": 0.0, "y": 0.0}, "seat_guid": "S3", "seat_number": ""}, {"category": "All", "position": {"x": 0.0, "y": 0.0}, "seat_guid": "S4", "seat_number": ""}, {"category": "All", "position": {"x": 0.0, "y": 0.0}, "seat_guid": "S5", "seat_number": ""}, {"category": "All", "position": {"x": 0.0, "y": 0.0}, "seat_guid": "S6", "seat_number": ""}, {"category": "All", "position": {"x": 0.0, "y": 0.0}, "seat_guid": "S7", "seat_number": ""}, {"category": "All", "position": {"x": 0.0, "y": 0.0}, "seat_guid": "S8", "seat_number": ""}, {"category": "All", "position": {"x": 0.0, "y": 0.0}, "seat_guid": "S9", "seat_number": ""}, {"category": "All", "position": {"x": 0.0, "y": 0.0}, "seat_guid": "S10", "seat_number": ""}, {"category": "All", "position": {"x": 0.0, "y": 0.0}, "seat_guid": "S11", "seat_number": ""}, {"category": "All", "position": {"x": 0.0, "y": 0.0}, "seat_guid": "S12", "seat_number": ""}, {"category": "All", "position": {"x": 0.0, "y": 0.0}, "seat_guid": "S13", "seat_number": ""}, {"category": "All", "position": {"x": 0.0, "y": 0.0}, "seat_guid": "S14", "seat_number": ""}, {"category": "All", "position": {"x": 0.0, "y": 0.0}, "seat_guid": "S15", "seat_number": ""}, {"category": "All", "position": {"x": 0.0, "y": 0.0}, "seat_guid": "S16", "seat_number": ""}, {"category": "All", "position": {"x": 0.0, "y": 0.0}, "seat_guid": "S17", "seat_number": ""}, {"category": "All", "position": {"x": 0.0, "y": 0.0}, "seat_guid": "S18", "seat_number": ""}, {"category": "All", "position": {"x": 0.0, "y": 0.0}, "seat_guid": "S19", "seat_number": ""}], "position": {"x": 0.0, "y": 0.0}, "row_number": ""}, {"seats": [{"category": "All", "position": {"x": 0.0, "y": 0.0}, "seat_guid": "S20", "seat_number": ""}, {"category": "All", "position": {"x": 0.0, "y": 0.0}, "seat_guid": "S21", "seat_number": ""}, {"category": "All", "position": {"x": 0.0, "y": 0.0}, "seat_guid": "S22", "seat_number": ""}, {"category": "All", "position": {"x": 0.0, "y": 0.0}, "seat_guid": "S23", "seat_number": ""}, {"category": "All", "position": {"x": 0.0, "y": 0.0}, "seat_guid": "S24", "seat_number": ""}, {"category": "All", "position": {"x": 0.0, "y": 0.0}, "seat_guid": "S25", "seat_number": ""}, {"category": "All", "position": {"x": 0.0, "y": 0.0}, "seat_guid": "S26", "seat_number": ""}, {"category": "All", "position": {"x": 0.0, "y": 0.0}, "seat_guid": "S27", "seat_number": ""}, {"category": "All", "position": {"x": 0.0, "y": 0.0}, "seat_guid": "S28", "seat_number": ""}, {"category": "All", "position": {"x": 0.0, "y": 0.0}, "seat_guid": "S29", "seat_number": ""}, {"category": "All", "position": {"x": 0.0, "y": 0.0}, "seat_guid": "S30", "seat_number": ""}, {"category": "All", "position": {"x": 0.0, "y": 0.0}, "seat_guid": "S31", "seat_number": ""}, {"category": "All", "position": {"x": 0.0, "y": 0.0}, "seat_guid": "S32", "seat_number": ""}, {"category": "All", "position": {"x": 0.0, "y": 0.0}, "seat_guid": "S33", "seat_number": ""}, {"category": "All", "position": {"x": 0.0, "y": 0.0}, "seat_guid": "S34", "seat_number": ""}, {"category": "All", "position": {"x": 0.0, "y": 0.0}, "seat_guid": "S35", "seat_number": ""}, {"category": "All", "position": {"x": 0.0, "y": 0.0}, "seat_guid": "S36", "seat_number": ""}, {"category": "All", "position": {"x": 0.0, "y": 0.0}, "seat_guid": "S37", "seat_number": ""}, {"category": "All", "position": {"x": 0.0, "y": 0.0}, "seat_guid": "S38", "seat_number": ""}, {"category": "All", "position": {"x": 0.0, "y": 0.0}, "seat_guid": "S39", "seat_number": ""}], "position": {"x": 0.0, "y": 0.0}, "row_number": ""}], "position": {"x": 0.0, "y": 0.0}}], "categories": [{"name": "All", "color": ""}]}}', '{S0,S1,S10,S11,S12,S13,S14,S15,S16,S17,S18,S19,S2,S20,S21,S22,S23,S24,S25,S26,S27,S28,S29,S3,S30,S31,S32,S33,S34,S35,S36,S37,S38,S39,S4,S5,S6,S7,S8,S9}', '{0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0}');
INSERT INTO public.plans VALUES ('claims', 'hall', '{"details": {"kinds": {}, "blocked": {}, "seat_prices": {}, "category_prices": {}}, "seating": {"name": "Hall", "size": {"width": 0.0, "height": 0.0}, "zones": [{"name": "", "rows": [{"seats": [{"category": "All", "position": {"x": 0.0, "y": 0.0}, "seat_guid": "S0", "seat_number": ""}], "position": {"x": 0.0, "y": 0.0}, "row_number": ""}], "position": {"x": 0.0, "y": 0.0}}], "categories": [{"name": "All", "color": ""}]}}', '{S0}', '{0}');


--
-- Data for Name: protected_partitions; Type: TABLE DATA; Schema: public; Owner: -
--

INSERT INTO public.protected_partitions VALUES (2, 'journey-log-5f38e0a8f8c742a0b01a1e46de920bd4');
INSERT INTO public.protected_partitions VALUES (0, 'journey-log-5f38e0a8f8c742a0b01a1e46de920bd4');
INSERT INTO public.protected_partitions VALUES (1, 'journey-log-5f38e0a8f8c742a0b01a1e46de920bd4');
INSERT INTO public.protected_partitions VALUES (3, 'journey-log-5f38e0a8f8c742a0b01a1e46de920bd4');


--
-- Data for Name: queue_summaries; Type: TABLE DATA; Schema: public; Owner: -
--



--
-- Data for Name: rebuilds; Type: TABLE DATA; Schema: public; Owner: -
--

INSERT INTO public.rebuilds VALUES ('history', 0, 'e1aefdbb-5e33-4361-bef7-ebadaa0f7dba', false);
INSERT INTO public.rebuilds VALUES ('seat_events', 3, 'be91f064-3333-4868-b7bb-d0ec5ef5f8c7', false);
INSERT INTO public.rebuilds VALUES ('history', 2, '8949e368-e1cd-4094-b0ed-ebcf798688b5', false);
INSERT INTO public.rebuilds VALUES ('history', 3, '10fa2d09-0b0f-4079-8713-db9c5e19500d', false);
INSERT INTO public.rebuilds VALUES ('till', 1, '53aacf29-e8b4-404a-a639-43074663a819', false);
INSERT INTO public.rebuilds VALUES ('till', 3, 'cc978d9d-0997-41ca-9b71-0e847c28f293', false);
INSERT INTO public.rebuilds VALUES ('till', 0, 'de3652d7-c095-42a4-afc0-9cc2baa92360', false);
INSERT INTO public.rebuilds VALUES ('till', 2, '4f153cd9-e23c-481d-aa27-2037da5cf058', false);
INSERT INTO public.rebuilds VALUES ('seat_events', 2, 'd37c5ae1-71a1-427f-a92f-0e95cfbbf5bb', false);
INSERT INTO public.rebuilds VALUES ('booking', 1, 'c3aae444-4f8d-4ab1-b606-65bd1e71cd97', false);
INSERT INTO public.rebuilds VALUES ('booking', 0, 'c5daceb2-b93f-47b9-bc51-21c6c3990128', false);
INSERT INTO public.rebuilds VALUES ('analytics', 1, '621523fc-3323-4082-a1e6-f4faaa002a8a', false);
INSERT INTO public.rebuilds VALUES ('booking', 2, 'dfb65d45-db35-48a9-9e6e-cfd10d109e9d', false);
INSERT INTO public.rebuilds VALUES ('history', 1, '57dd2076-571c-4f8b-a271-cebc5965e854', false);
INSERT INTO public.rebuilds VALUES ('booking', 3, '2ac84204-c7d9-4d7c-b2fc-d20fb8b67a47', false);
INSERT INTO public.rebuilds VALUES ('analytics', 2, '113727ec-4333-44c3-8da7-1f137683f499', false);
INSERT INTO public.rebuilds VALUES ('seat_events', 1, '25d2cd11-cf7e-4074-85cf-40abe86e91ce', false);
INSERT INTO public.rebuilds VALUES ('analytics', 0, '74a48078-e1f7-4d61-8264-e53eeffbc899', false);
INSERT INTO public.rebuilds VALUES ('outcomes', 0, '96bed533-a94b-4aa6-b376-6a852a8eadda', false);
INSERT INTO public.rebuilds VALUES ('outcomes', 2, 'c208b7f8-2113-4a78-afd4-9ca4333feef8', false);
INSERT INTO public.rebuilds VALUES ('outcomes', 3, 'd3366e0b-0306-4d22-905a-87400945def0', false);
INSERT INTO public.rebuilds VALUES ('seat_events', 0, 'd2360c84-3197-490a-a109-a6f1fd660e8a', false);
INSERT INTO public.rebuilds VALUES ('analytics', 3, 'f88fd65d-4df0-4654-afd9-022f45c88d1c', false);
INSERT INTO public.rebuilds VALUES ('outcomes', 1, 'a3b3ab59-0bd6-409c-8e62-f5732ec96d21', false);


--
-- Data for Name: refunds; Type: TABLE DATA; Schema: public; Owner: -
--

INSERT INTO public.refunds VALUES ('staff', '094389c5-ad26-4bb0-971a-d96ab12ee11f', 0, 'paid for S3', NULL, '["S3"]', 1798818274381, 1798818274402, NULL, 34, false);
INSERT INTO public.refunds VALUES ('fares', '94a070ee-7da4-4a93-928b-5a7819903415', 0, 'second', 'd2a0acca-5c62-48e8-b0cc-4e6e31e2ac44', NULL, 1798818274690, NULL, '{"S1": {"price": {"amount": 10000, "currency": "KRW"}, "ticket_type": "Adult"}, "S3": {"price": {"amount": 8000, "currency": "KRW"}, "ticket_type": "Youth"}}', 52, false);
INSERT INTO public.refunds VALUES ('fares', '1b8612cb-0adc-4c85-b811-31acf38a7454', 0, 'second', '876ef341-bf5d-49be-853d-f0d0a1b6ed33', NULL, 1798818274846, NULL, '{"S3": {"price": {"amount": 10000, "currency": "KRW"}, "ticket_type": "Adult"}, "S4": {"price": {"amount": 8000, "currency": "KRW"}, "ticket_type": "Youth"}}', 63, false);
INSERT INTO public.refunds VALUES ('fares', '25885c10-eca4-4e53-8ea3-16caf70780dc', 1, 'first', NULL, '["S4"]', 1798818275034, NULL, '{"S4": {"price": {"amount": 8000, "currency": "KRW"}, "ticket_type": "Youth"}}', 80, false);


--
-- Data for Name: seat_steps; Type: TABLE DATA; Schema: public; Owner: -
--

INSERT INTO public.seat_steps VALUES ('staff', 'evening', 9, 1, '["S1"]', '{"at":1798818273990,"what":"SeatsHeld","state":"held","ticket":"eb3e30d76856c4df29a6d3b393e1d0c1c7581e6a297a072e3453de29af86a28f"}');
INSERT INTO public.seat_steps VALUES ('staff', 'evening', 12, 3, '["S1"]', '{"at":1798818274025,"what":"BookingConfirmed","state":"booked","ticket":"eb3e30d76856c4df29a6d3b393e1d0c1c7581e6a297a072e3453de29af86a28f","booking":"d0c7c8d5-3240-49c2-8290-7a6ba0f5ab36"}');
INSERT INTO public.seat_steps VALUES ('staff', 'evening', 17, 1, '["S2"]', '{"at":1798818274135,"what":"SeatsHeld","state":"held","ticket":"378e48fdddd1a4d2e9afd482bfd190a2fdcbf298151068d8ada7b7d41fde7744"}');
INSERT INTO public.seat_steps VALUES ('staff', 'evening', 20, 3, '["S2"]', '{"at":1798818274166,"what":"BookingConfirmed","state":"booked","ticket":"378e48fdddd1a4d2e9afd482bfd190a2fdcbf298151068d8ada7b7d41fde7744","booking":"2db04124-3979-4998-b300-9b6fc434faf5"}');
INSERT INTO public.seat_steps VALUES ('staff', 'evening', 25, 1, '["S3"]', '{"at":1798818274254,"what":"SeatsHeld","state":"held","ticket":"09c1413a305583873acc8dc531a9f7f18a093b10835d65097f442abc1fe9e1d0"}');
INSERT INTO public.seat_steps VALUES ('staff', 'evening', 28, 3, '["S3"]', '{"at":1798818274305,"what":"BookingConfirmed","state":"booked","ticket":"09c1413a305583873acc8dc531a9f7f18a093b10835d65097f442abc1fe9e1d0","booking":"094389c5-ad26-4bb0-971a-d96ab12ee11f"}');
INSERT INTO public.seat_steps VALUES ('staff', 'evening', 32, 3, '["S2"]', '{"at":1798818274365,"what":"BookingMoved","state":"free","ticket":"378e48fdddd1a4d2e9afd482bfd190a2fdcbf298151068d8ada7b7d41fde7744","booking":"2db04124-3979-4998-b300-9b6fc434faf5","by":"operator-1"}');
INSERT INTO public.seat_steps VALUES ('staff', 'evening', 32, 4, '["S4"]', '{"at":1798818274365,"what":"BookingMoved","state":"booked","ticket":"378e48fdddd1a4d2e9afd482bfd190a2fdcbf298151068d8ada7b7d41fde7744","booking":"2db04124-3979-4998-b300-9b6fc434faf5","by":"operator-1"}');
INSERT INTO public.seat_steps VALUES ('staff', 'evening', 33, 3, '["S3"]', '{"at":1798818274381,"what":"BookingCancelled","state":"free","ticket":"09c1413a305583873acc8dc531a9f7f18a093b10835d65097f442abc1fe9e1d0","booking":"094389c5-ad26-4bb0-971a-d96ab12ee11f","by":"operator-1"}');
INSERT INTO public.seat_steps VALUES ('fares', 'evening', 47, 1, '["S1"]', '{"at":1798818274639,"what":"SeatsHeld","state":"held","ticket":"05c051853989a50c4abe8a8846884de52b024345493cc419c0e2632eb4d6bf9b"}');
INSERT INTO public.seat_steps VALUES ('fares', 'evening', 48, 1, '[]', '{"at":1798818274649,"what":"HoldSwapped","state":"free","ticket":"05c051853989a50c4abe8a8846884de52b024345493cc419c0e2632eb4d6bf9b"}');
INSERT INTO public.seat_steps VALUES ('fares', 'evening', 48, 2, '["S1", "S3"]', '{"at":1798818274649,"what":"HoldSwapped","state":"held","ticket":"05c051853989a50c4abe8a8846884de52b024345493cc419c0e2632eb4d6bf9b"}');
INSERT INTO public.seat_steps VALUES ('fares', 'evening', 51, 3, '["S1", "S3"]', '{"at":1798818274675,"what":"BookingConfirmed","state":"booked","ticket":"05c051853989a50c4abe8a8846884de52b024345493cc419c0e2632eb4d6bf9b","booking":"8b0b14d7-479d-48cd-8bef-a330f8cbef48"}');
INSERT INTO public.seat_steps VALUES ('fares', 'evening', 53, 3, '["S3"]', '{"at":1798818274707,"what":"BookingMoved","state":"free","ticket":"05c051853989a50c4abe8a8846884de52b024345493cc419c0e2632eb4d6bf9b","booking":"8b0b14d7-479d-48cd-8bef-a330f8cbef48","by":"operator"}');
INSERT INTO public.seat_steps VALUES ('fares', 'evening', 53, 4, '["S2"]', '{"at":1798818274707,"what":"BookingMoved","state":"booked","ticket":"05c051853989a50c4abe8a8846884de52b024345493cc419c0e2632eb4d6bf9b","booking":"8b0b14d7-479d-48cd-8bef-a330f8cbef48","by":"operator"}');
INSERT INTO public.seat_steps VALUES ('fares', 'evening', 58, 1, '["S3"]', '{"at":1798818274754,"what":"SeatsHeld","state":"held","ticket":"afecc109e2fc2783945cc1d02cfefee246ee5dc651cf53b0c446c3412a414d20"}');
INSERT INTO public.seat_steps VALUES ('fares', 'evening', 59, 1, '[]', '{"at":1798818274766,"what":"HoldSwapped","state":"free","ticket":"afecc109e2fc2783945cc1d02cfefee246ee5dc651cf53b0c446c3412a414d20"}');
INSERT INTO public.seat_steps VALUES ('fares', 'evening', 59, 2, '["S3", "S4"]', '{"at":1798818274766,"what":"HoldSwapped","state":"held","ticket":"afecc109e2fc2783945cc1d02cfefee246ee5dc651cf53b0c446c3412a414d20"}');
INSERT INTO public.seat_steps VALUES ('fares', 'evening', 62, 3, '["S3", "S4"]', '{"at":1798818274836,"what":"BookingConfirmed","state":"booked","ticket":"afecc109e2fc2783945cc1d02cfefee246ee5dc651cf53b0c446c3412a414d20","booking":"25885c10-eca4-4e53-8ea3-16caf70780dc"}');
INSERT INTO public.seat_steps VALUES ('fares', 'evening', 80, 3, '["S4"]', '{"at":1798818275034,"what":"BookingCancelled","state":"free","ticket":"afecc109e2fc2783945cc1d02cfefee246ee5dc651cf53b0c446c3412a414d20","booking":"25885c10-eca4-4e53-8ea3-16caf70780dc","by":"operator"}');
INSERT INTO public.seat_steps VALUES ('fares', 'evening', 81, 0, '["S4"]', '{"at":1798818275034,"what":"SeatsBlocked","state":"blocked","reason":"returned; on sale again after a random delay"}');
INSERT INTO public.seat_steps VALUES ('channels', 'evening', 100, 1, '["S0"]', '{"at":1798818275249,"what":"SeatsHeld","state":"held","ticket":"1a4856e142532e2456c1a29e8a0dd7d35105235f956b14e88dfefde1dec04457"}');
INSERT INTO public.seat_steps VALUES ('channels', 'evening', 101, 3, '["S0"]', '{"at":1798818275256,"what":"BookingConfirmed","state":"booked","ticket":"1a4856e142532e2456c1a29e8a0dd7d35105235f956b14e88dfefde1dec04457","booking":"009f6ed8-ecef-468b-85a3-8f2a280d813b"}');
INSERT INTO public.seat_steps VALUES ('channels', 'evening', 104, 1, '["S1"]', '{"at":1798818275316,"what":"SeatsHeld","state":"held","ticket":"0001922a2c93ed40000000000000000000000000000000000000000000000000"}');
INSERT INTO public.seat_steps VALUES ('channels', 'evening', 105, 3, '["S1"]', '{"at":1798818275327,"what":"BookingConfirmed","state":"booked","ticket":"0001922a2c93ed40000000000000000000000000000000000000000000000000","booking":"f82c8b7a-ca6a-4dea-b3dc-6eab6460218d"}');
INSERT INTO public.seat_steps VALUES ('evening', 'evening', 17, 1, '["S7", "S8"]', '{"at":1798818292792,"what":"SeatsHeld","state":"held","ticket":"abca2661c927e202a9be06d68d9f56ba911688055f520df7d740e364fdb416a4"}');
INSERT INTO public.seat_steps VALUES ('evening', 'evening', 18, 3, '["S7", "S8"]', '{"at":1798818292813,"what":"BookingConfirmed","state":"booked","ticket":"abca2661c927e202a9be06d68d9f56ba911688055f520df7d740e364fdb416a4","booking":"97b18fec-6962-4d1f-8812-97cf4591a62a"}');


--
-- Data for Name: settlements; Type: TABLE DATA; Schema: public; Owner: -
--

INSERT INTO public.settlements VALUES ('staff', '666b024f-2aed-46d0-8e8c-3ae2a0fb50bf', 'paid for S1', 'd0c7c8d5-3240-49c2-8290-7a6ba0f5ab36', NULL);
INSERT INTO public.settlements VALUES ('staff', '6648f209-ad8f-4db2-92b4-4917610f53ba', 'paid for S2', '2db04124-3979-4998-b300-9b6fc434faf5', NULL);
INSERT INTO public.settlements VALUES ('staff', '28e01aa5-a67a-4d89-ad36-eddfdab3d4a5', 'paid for S3', '094389c5-ad26-4bb0-971a-d96ab12ee11f', NULL);
INSERT INTO public.settlements VALUES ('fares', 'd2a0acca-5c62-48e8-b0cc-4e6e31e2ac44', 'first', '8b0b14d7-479d-48cd-8bef-a330f8cbef48', NULL);
INSERT INTO public.settlements VALUES ('fares', 'd2a0acca-5c62-48e8-b0cc-4e6e31e2ac44', 'second', '94a070ee-7da4-4a93-928b-5a7819903415', '"already-booked"');
INSERT INTO public.settlements VALUES ('fares', '876ef341-bf5d-49be-853d-f0d0a1b6ed33', 'first', '25885c10-eca4-4e53-8ea3-16caf70780dc', NULL);
INSERT INTO public.settlements VALUES ('fares', '876ef341-bf5d-49be-853d-f0d0a1b6ed33', 'second', '1b8612cb-0adc-4c85-b811-31acf38a7454', '"already-booked"');
INSERT INTO public.settlements VALUES ('channels', '7c1df250-69fe-42f0-afe9-691ca21e0656', 'none', '009f6ed8-ecef-468b-85a3-8f2a280d813b', NULL);
INSERT INTO public.settlements VALUES ('channels', 'b7881478-4133-45a4-83f0-f184743fe8f5', 'till-1', 'f82c8b7a-ca6a-4dea-b3dc-6eab6460218d', NULL);
INSERT INTO public.settlements VALUES ('evening', '1db5b56d-7a89-409c-bd19-68f6c269b126', 'none', '97b18fec-6962-4d1f-8812-97cf4591a62a', NULL);


--
-- Data for Name: showings; Type: TABLE DATA; Schema: public; Owner: -
--

INSERT INTO public.showings OVERRIDING SYSTEM VALUE VALUES ('staff', 'evening', 1, 'Late evening', 4105195200000, 'larger', 9, 5, 0, 2, 0, 'Asia/Seoul', '{}', false, '["S0"]', NULL, NULL, NULL, '{}', NULL);
INSERT INTO public.showings OVERRIDING SYSTEM VALUE VALUES ('fares', 'evening', 2, 'Evening', 4105195200000, 'larger', 10, 2, 0, 3, 1, NULL, '{}', false, '["S0"]', 4105202400000, 'Gangnam', 'Seoul', '{"category_prices": {"All": {"amount": 14000, "currency": "KRW"}}}', 'show-1');
INSERT INTO public.showings OVERRIDING SYSTEM VALUE VALUES ('fares', 'late', 3, 'Late', 4105281600000, 'larger', 0, 6, 0, 0, 0, NULL, '{}', false, '[]', NULL, 'Jamsil', NULL, '{}', NULL);
INSERT INTO public.showings OVERRIDING SYSTEM VALUE VALUES ('channels', 'evening', 4, 'Evening', 4105195200000, 'hall', 4, 3, 0, 2, 0, NULL, '{}', false, '[]', NULL, NULL, NULL, '{}', NULL);
INSERT INTO public.showings OVERRIDING SYSTEM VALUE VALUES ('evening', 'evening', 5, 'Evening', 1893528000000, 'hall', 2, 38, 0, 2, 0, NULL, '{}', false, '[]', NULL, NULL, NULL, '{}', NULL);
INSERT INTO public.showings OVERRIDING SYSTEM VALUE VALUES ('claims', 'evening', 6, 'Evening', 4105195200000, 'hall', 0, 1, 0, 0, 0, NULL, '{}', false, '[]', NULL, NULL, NULL, '{}', NULL);
INSERT INTO public.showings OVERRIDING SYSTEM VALUE VALUES ('lobby', 'evening', 7, 'Evening', 4105195200000, 'hall', 0, 1, 0, 0, 0, NULL, '{}', false, '[]', NULL, NULL, NULL, '{}', NULL);


--
-- Data for Name: stops; Type: TABLE DATA; Schema: public; Owner: -
--



--
-- Data for Name: ticket_history; Type: TABLE DATA; Schema: public; Owner: -
--

INSERT INTO public.ticket_history VALUES ('staff', '\x0000000000000000000000000000000000000000000000000000000000000000', 4, 1798818273859, 'DrawHeld', '{}', true);
INSERT INTO public.ticket_history VALUES ('staff', '\x0000000000000000000000000000000000000000000000000000000000000000', 5, 1798818273859, 'OpeningOpened', '{}', true);
INSERT INTO public.ticket_history VALUES ('staff', '\xeb3e30d76856c4df29a6d3b393e1d0c1c7581e6a297a072e3453de29af86a28f', 6, 1798818273951, 'VisitorJoined', '{"state": "waiting", "number": 1}', false);
INSERT INTO public.ticket_history VALUES ('staff', '\xeb3e30d76856c4df29a6d3b393e1d0c1c7581e6a297a072e3453de29af86a28f', 7, 1798818273951, 'VisitorsAdmitted', '{"until": 1798818393951, "number": 1}', false);
INSERT INTO public.ticket_history VALUES ('staff', '\xeb3e30d76856c4df29a6d3b393e1d0c1c7581e6a297a072e3453de29af86a28f', 8, 1798818273971, 'VisitorEntered', '{"until": 1798818873971}', false);
INSERT INTO public.ticket_history VALUES ('staff', '\xeb3e30d76856c4df29a6d3b393e1d0c1c7581e6a297a072e3453de29af86a28f', 9, 1798818273990, 'SeatsHeld', '{"seats": [{"seats": ["S1"], "showing": "evening"}], "until": 1798818573990}', false);
INSERT INTO public.ticket_history VALUES ('staff', '\xeb3e30d76856c4df29a6d3b393e1d0c1c7581e6a297a072e3453de29af86a28f', 10, 1798818274002, 'PaymentStarted', '{}', false);
INSERT INTO public.ticket_history VALUES ('staff', '\xeb3e30d76856c4df29a6d3b393e1d0c1c7581e6a297a072e3453de29af86a28f', 11, 1798818274014, 'PaymentEnded', '{}', false);
INSERT INTO public.ticket_history VALUES ('staff', '\xeb3e30d76856c4df29a6d3b393e1d0c1c7581e6a297a072e3453de29af86a28f', 12, 1798818274025, 'BookingConfirmed', '{"seats": [{"seats": ["S1"], "showing": "evening"}], "reference": "WFY-A9TW"}', false);
INSERT INTO public.ticket_history VALUES ('staff', '\x378e48fdddd1a4d2e9afd482bfd190a2fdcbf298151068d8ada7b7d41fde7744', 14, 1798818274101, 'VisitorJoined', '{"state": "waiting", "number": 2}', false);
INSERT INTO public.ticket_history VALUES ('staff', '\x378e48fdddd1a4d2e9afd482bfd190a2fdcbf298151068d8ada7b7d41fde7744', 15, 1798818274101, 'VisitorsAdmitted', '{"until": 1798818394101, "number": 2}', false);
INSERT INTO public.ticket_history VALUES ('staff', '\x378e48fdddd1a4d2e9afd482bfd190a2fdcbf298151068d8ada7b7d41fde7744', 16, 1798818274119, 'VisitorEntered', '{"until": 1798818874119}', false);
INSERT INTO public.ticket_history VALUES ('staff', '\x378e48fdddd1a4d2e9afd482bfd190a2fdcbf298151068d8ada7b7d41fde7744', 17, 1798818274135, 'SeatsHeld', '{"seats": [{"seats": ["S2"], "showing": "evening"}], "until": 1798818574135}', false);
INSERT INTO public.ticket_history VALUES ('staff', '\x378e48fdddd1a4d2e9afd482bfd190a2fdcbf298151068d8ada7b7d41fde7744', 18, 1798818274145, 'PaymentStarted', '{}', false);
INSERT INTO public.ticket_history VALUES ('staff', '\x378e48fdddd1a4d2e9afd482bfd190a2fdcbf298151068d8ada7b7d41fde7744', 19, 1798818274153, 'PaymentEnded', '{}', false);
INSERT INTO public.ticket_history VALUES ('staff', '\x378e48fdddd1a4d2e9afd482bfd190a2fdcbf298151068d8ada7b7d41fde7744', 20, 1798818274166, 'BookingConfirmed', '{"seats": [{"seats": ["S2"], "showing": "evening"}], "reference": "RXN-AAKA"}', false);
INSERT INTO public.ticket_history VALUES ('staff', '\x09c1413a305583873acc8dc531a9f7f18a093b10835d65097f442abc1fe9e1d0', 22, 1798818274235, 'VisitorJoined', '{"state": "waiting", "number": 3}', false);
INSERT INTO public.ticket_history VALUES ('staff', '\x09c1413a305583873acc8dc531a9f7f18a093b10835d65097f442abc1fe9e1d0', 23, 1798818274235, 'VisitorsAdmitted', '{"until": 1798818394235, "number": 3}', false);
INSERT INTO public.ticket_history VALUES ('staff', '\x09c1413a305583873acc8dc531a9f7f18a093b10835d65097f442abc1fe9e1d0', 24, 1798818274246, 'VisitorEntered', '{"until": 1798818874246}', false);
INSERT INTO public.ticket_history VALUES ('staff', '\x09c1413a305583873acc8dc531a9f7f18a093b10835d65097f442abc1fe9e1d0', 25, 1798818274254, 'SeatsHeld', '{"seats": [{"seats": ["S3"], "showing": "evening"}], "until": 1798818574254}', false);
INSERT INTO public.ticket_history VALUES ('staff', '\x09c1413a305583873acc8dc531a9f7f18a093b10835d65097f442abc1fe9e1d0', 26, 1798818274270, 'PaymentStarted', '{}', false);
INSERT INTO public.ticket_history VALUES ('staff', '\x09c1413a305583873acc8dc531a9f7f18a093b10835d65097f442abc1fe9e1d0', 27, 1798818274288, 'PaymentEnded', '{}', false);
INSERT INTO public.ticket_history VALUES ('staff', '\x09c1413a305583873acc8dc531a9f7f18a093b10835d65097f442abc1fe9e1d0', 28, 1798818274305, 'BookingConfirmed', '{"seats": [{"seats": ["S3"], "showing": "evening"}], "reference": "QGE-ACCK"}', false);
INSERT INTO public.ticket_history VALUES ('staff', '\xeb3e30d76856c4df29a6d3b393e1d0c1c7581e6a297a072e3453de29af86a28f', 31, 1798818274352, 'CheckedIn', '{"door": "operator-1"}', false);
INSERT INTO public.ticket_history VALUES ('staff', '\x378e48fdddd1a4d2e9afd482bfd190a2fdcbf298151068d8ada7b7d41fde7744', 32, 1798818274365, 'BookingMoved', '{"seats": [{"seats": ["S4"], "showing": "evening"}]}', false);
INSERT INTO public.ticket_history VALUES ('staff', '\x09c1413a305583873acc8dc531a9f7f18a093b10835d65097f442abc1fe9e1d0', 33, 1798818274381, 'BookingCancelled', '{"seats": [{"seats": ["S3"], "showing": "evening"}]}', false);
INSERT INTO public.ticket_history VALUES ('staff', '\x09c1413a305583873acc8dc531a9f7f18a093b10835d65097f442abc1fe9e1d0', 34, 1798818274402, 'RefundPaid', '{}', false);
INSERT INTO public.ticket_history VALUES ('fares', '\x0000000000000000000000000000000000000000000000000000000000000000', 40, 1798818274557, 'DrawHeld', '{}', true);
INSERT INTO public.ticket_history VALUES ('fares', '\x0000000000000000000000000000000000000000000000000000000000000000', 41, 1798818274557, 'OpeningOpened', '{}', true);
INSERT INTO public.ticket_history VALUES ('fares', '\x05c051853989a50c4abe8a8846884de52b024345493cc419c0e2632eb4d6bf9b', 44, 1798818274620, 'VisitorJoined', '{"state": "waiting", "number": 1}', false);
INSERT INTO public.ticket_history VALUES ('fares', '\x05c051853989a50c4abe8a8846884de52b024345493cc419c0e2632eb4d6bf9b', 45, 1798818274620, 'VisitorsAdmitted', '{"until": 1798818394620, "number": 1}', false);
INSERT INTO public.ticket_history VALUES ('fares', '\x05c051853989a50c4abe8a8846884de52b024345493cc419c0e2632eb4d6bf9b', 46, 1798818274630, 'VisitorEntered', '{"until": 1798818874630}', false);
INSERT INTO public.ticket_history VALUES ('fares', '\x05c051853989a50c4abe8a8846884de52b024345493cc419c0e2632eb4d6bf9b', 47, 1798818274639, 'SeatsHeld', '{"seats": [{"seats": ["S1"], "showing": "evening"}], "until": 1798818574639}', false);
INSERT INTO public.ticket_history VALUES ('fares', '\x05c051853989a50c4abe8a8846884de52b024345493cc419c0e2632eb4d6bf9b', 48, 1798818274649, 'HoldSwapped', '{"seats": [{"seats": ["S1", "S3"], "showing": "evening"}], "until": 1798818574639}', false);
INSERT INTO public.ticket_history VALUES ('fares', '\x05c051853989a50c4abe8a8846884de52b024345493cc419c0e2632eb4d6bf9b', 49, 1798818274657, 'PaymentStarted', '{"until": 1798821874654}', false);
INSERT INTO public.ticket_history VALUES ('fares', '\x05c051853989a50c4abe8a8846884de52b024345493cc419c0e2632eb4d6bf9b', 50, 1798818274667, 'PaymentEnded', '{"until": 1798818574639}', false);
INSERT INTO public.ticket_history VALUES ('fares', '\x05c051853989a50c4abe8a8846884de52b024345493cc419c0e2632eb4d6bf9b', 51, 1798818274675, 'BookingConfirmed', '{"seats": [{"seats": ["S1", "S3"], "showing": "evening"}], "reference": "9WP-47MX"}', false);
INSERT INTO public.ticket_history VALUES ('fares', '\x05c051853989a50c4abe8a8846884de52b024345493cc419c0e2632eb4d6bf9b', 52, 1798818274690, 'RefundDue', '{"refund": "already-booked"}', false);
INSERT INTO public.ticket_history VALUES ('fares', '\x05c051853989a50c4abe8a8846884de52b024345493cc419c0e2632eb4d6bf9b', 53, 1798818274707, 'BookingMoved', '{"seats": [{"seats": ["S1", "S2"], "showing": "evening"}]}', false);
INSERT INTO public.ticket_history VALUES ('fares', '\xafecc109e2fc2783945cc1d02cfefee246ee5dc651cf53b0c446c3412a414d20', 55, 1798818274732, 'VisitorJoined', '{"state": "waiting", "number": 2}', false);
INSERT INTO public.ticket_history VALUES ('fares', '\xafecc109e2fc2783945cc1d02cfefee246ee5dc651cf53b0c446c3412a414d20', 56, 1798818274732, 'VisitorsAdmitted', '{"until": 1798818394732, "number": 2}', false);
INSERT INTO public.ticket_history VALUES ('fares', '\xafecc109e2fc2783945cc1d02cfefee246ee5dc651cf53b0c446c3412a414d20', 57, 1798818274744, 'VisitorEntered', '{"until": 1798818874744}', false);
INSERT INTO public.ticket_history VALUES ('fares', '\xafecc109e2fc2783945cc1d02cfefee246ee5dc651cf53b0c446c3412a414d20', 58, 1798818274754, 'SeatsHeld', '{"seats": [{"seats": ["S3"], "showing": "evening"}], "until": 1798818574754}', false);
INSERT INTO public.ticket_history VALUES ('fares', '\xafecc109e2fc2783945cc1d02cfefee246ee5dc651cf53b0c446c3412a414d20', 59, 1798818274766, 'HoldSwapped', '{"seats": [{"seats": ["S3", "S4"], "showing": "evening"}], "until": 1798818574754}', false);
INSERT INTO public.ticket_history VALUES ('fares', '\xafecc109e2fc2783945cc1d02cfefee246ee5dc651cf53b0c446c3412a414d20', 60, 1798818274787, 'PaymentStarted', '{"until": 1798821874785}', false);
INSERT INTO public.ticket_history VALUES ('fares', '\xafecc109e2fc2783945cc1d02cfefee246ee5dc651cf53b0c446c3412a414d20', 61, 1798818274810, 'PaymentEnded', '{"until": 1798818574754}', false);
INSERT INTO public.ticket_history VALUES ('fares', '\xafecc109e2fc2783945cc1d02cfefee246ee5dc651cf53b0c446c3412a414d20', 62, 1798818274836, 'BookingConfirmed', '{"seats": [{"seats": ["S3", "S4"], "showing": "evening"}], "reference": "FY4-XWYP"}', false);
INSERT INTO public.ticket_history VALUES ('fares', '\xafecc109e2fc2783945cc1d02cfefee246ee5dc651cf53b0c446c3412a414d20', 63, 1798818274846, 'RefundDue', '{"refund": "already-booked"}', false);
INSERT INTO public.ticket_history VALUES ('fares', '\x8b9fc830b62453627273aef706889396a3f8eb5061343d2e543df11bd0c54779', 65, 1798818274863, 'VisitorJoined', '{"state": "waiting", "number": 3}', false);
INSERT INTO public.ticket_history VALUES ('fares', '\x8b9fc830b62453627273aef706889396a3f8eb5061343d2e543df11bd0c54779', 66, 1798818274876, 'VisitorWaitlisted', '{}', false);
INSERT INTO public.ticket_history VALUES ('fares', '\x93e59671cdaeeee1e639dffa9240a1743d25b8606d7bdd8569a086a82a550c73', 67, 1798818274887, 'VisitorJoined', '{"state": "waiting", "number": 4}', false);
INSERT INTO public.ticket_history VALUES ('fares', '\x174748d280d442be24269967e747df42f4dc6f71beb917661389eb4b8de13e03', 68, 1798818274894, 'VisitorJoined', '{"state": "waiting", "number": 5}', false);
INSERT INTO public.ticket_history VALUES ('fares', '\x05c051853989a50c4abe8a8846884de52b024345493cc419c0e2632eb4d6bf9b', 71, 1798818274940, 'CodeReplaced', '{"reference": "M3G-TNCW"}', false);
INSERT INTO public.ticket_history VALUES ('fares', '\x93e59671cdaeeee1e639dffa9240a1743d25b8606d7bdd8569a086a82a550c73', 74, 1798818274986, 'TicketsRemoved', '{"state": "spent", "reason": "script"}', false);
INSERT INTO public.ticket_history VALUES ('fares', '\x174748d280d442be24269967e747df42f4dc6f71beb917661389eb4b8de13e03', 74, 1798818274986, 'TicketsRemoved', '{"state": "spent", "reason": "script"}', false);
INSERT INTO public.ticket_history VALUES ('fares', '\x05c051853989a50c4abe8a8846884de52b024345493cc419c0e2632eb4d6bf9b', 76, 1798818275000, 'CheckedIn', '{"door": "operator", "seats": [{"seats": ["S2"], "showing": "evening"}]}', false);
INSERT INTO public.ticket_history VALUES ('fares', '\x05c051853989a50c4abe8a8846884de52b024345493cc419c0e2632eb4d6bf9b', 77, 1798818275013, 'CheckInUndone', '{"door": "operator"}', false);
INSERT INTO public.ticket_history VALUES ('fares', '\x05c051853989a50c4abe8a8846884de52b024345493cc419c0e2632eb4d6bf9b', 79, 1798818275026, 'CheckedIn', '{"door": "operator", "seats": [{"seats": ["S1"], "showing": "evening"}]}', false);
INSERT INTO public.ticket_history VALUES ('fares', '\xafecc109e2fc2783945cc1d02cfefee246ee5dc651cf53b0c446c3412a414d20', 80, 1798818275034, 'BookingCancelled', '{"seats": [{"seats": ["S4"], "showing": "evening"}]}', false);
INSERT INTO public.ticket_history VALUES ('fares', '\x8b9fc830b62453627273aef706889396a3f8eb5061343d2e543df11bd0c54779', 83, 1798818275045, 'VisitorsAdmitted', '{"until": 1798820075045, "number": 3}', false);
INSERT INTO public.ticket_history VALUES ('fares', '\x8b9fc830b62453627273aef706889396a3f8eb5061343d2e543df11bd0c54779', 84, 1798818275054, 'VisitorEntered', '{"until": 1798818875054}', false);
INSERT INTO public.ticket_history VALUES ('evening', '\x0000000000000000000000000000000000000000000000000000000000000000', 13, 1798818292771, 'DrawHeld', '{}', true);
INSERT INTO public.ticket_history VALUES ('evening', '\x0000000000000000000000000000000000000000000000000000000000000000', 14, 1798818292771, 'OpeningOpened', '{}', true);
INSERT INTO public.ticket_history VALUES ('evening', '\xabca2661c927e202a9be06d68d9f56ba911688055f520df7d740e364fdb416a4', 15, 1798818292771, 'VisitorsAdmitted', '{"until": 1798818352771, "number": 1}', false);
INSERT INTO public.ticket_history VALUES ('channels', '\x0000000000000000000000000000000000000000000000000000000000000000', 93, 1798818275196, 'DrawHeld', '{}', true);
INSERT INTO public.ticket_history VALUES ('channels', '\x0000000000000000000000000000000000000000000000000000000000000000', 94, 1798818275196, 'OpeningOpened', '{}', true);
INSERT INTO public.ticket_history VALUES ('channels', '\x1a4856e142532e2456c1a29e8a0dd7d35105235f956b14e88dfefde1dec04457', 97, 1798818275233, 'VisitorJoined', '{"state": "waiting", "number": 1}', false);
INSERT INTO public.ticket_history VALUES ('channels', '\x1a4856e142532e2456c1a29e8a0dd7d35105235f956b14e88dfefde1dec04457', 98, 1798818275233, 'VisitorsAdmitted', '{"until": 1798818280233, "number": 1}', false);
INSERT INTO public.ticket_history VALUES ('channels', '\x1a4856e142532e2456c1a29e8a0dd7d35105235f956b14e88dfefde1dec04457', 99, 1798818275240, 'VisitorEntered', '{"until": 1798818875240}', false);
INSERT INTO public.ticket_history VALUES ('channels', '\x1a4856e142532e2456c1a29e8a0dd7d35105235f956b14e88dfefde1dec04457', 100, 1798818275249, 'SeatsHeld', '{"seats": [{"seats": ["S0"], "showing": "evening"}], "until": 1798818575249}', false);
INSERT INTO public.ticket_history VALUES ('channels', '\x1a4856e142532e2456c1a29e8a0dd7d35105235f956b14e88dfefde1dec04457', 101, 1798818275256, 'BookingConfirmed', '{"seats": [{"seats": ["S0"], "showing": "evening"}], "reference": "KTM-CHFT"}', false);
INSERT INTO public.ticket_history VALUES ('channels', '\x1a4856e142532e2456c1a29e8a0dd7d35105235f956b14e88dfefde1dec04457', 102, 1798818275263, 'BookingPaid', '{}', false);
INSERT INTO public.ticket_history VALUES ('channels', '\x0001922a2c93ed40000000000000000000000000000000000000000000000000', 104, 1798818275316, 'SeatsHeld', '{"seats": [{"seats": ["S1"], "showing": "evening"}], "until": 1798818575316}', false);
INSERT INTO public.ticket_history VALUES ('channels', '\x0001922a2c93ed40000000000000000000000000000000000000000000000000', 105, 1798818275327, 'BookingConfirmed', '{"seats": [{"seats": ["S1"], "showing": "evening"}], "reference": "87P-A36K"}', false);
INSERT INTO public.ticket_history VALUES ('channels', '\x1121e7b2415eb73ad7311502df9096162e7875ae8b9acc1a6742be3172bd22ec', 106, 1798818275334, 'VisitorJoined', '{"state": "waiting", "number": 2}', false);
INSERT INTO public.ticket_history VALUES ('channels', '\x1121e7b2415eb73ad7311502df9096162e7875ae8b9acc1a6742be3172bd22ec', 107, 1798818275335, 'VisitorsAdmitted', '{"until": 1798818280335, "number": 2}', false);
INSERT INTO public.ticket_history VALUES ('channels', '\x1121e7b2415eb73ad7311502df9096162e7875ae8b9acc1a6742be3172bd22ec', 113, 1798818280335, 'AdmissionsExpired', '{"state": "away"}', false);
INSERT INTO public.ticket_history VALUES ('evening', '\xabca2661c927e202a9be06d68d9f56ba911688055f520df7d740e364fdb416a4', 16, 1798818292773, 'VisitorEntered', '{"until": 1798818892773}', false);
INSERT INTO public.ticket_history VALUES ('channels', '\x1121e7b2415eb73ad7311502df9096162e7875ae8b9acc1a6742be3172bd22ec', 124, 1798818290549, 'TicketsAbandoned', '{"state": "spent"}', false);
INSERT INTO public.ticket_history VALUES ('channels', '\x7893d6ec9c44a77953dfc04856d64dc817407ab43e222e7a71806367f84e1621', 125, 1798818290549, 'VisitorJoined', '{"state": "waiting", "number": 3}', false);
INSERT INTO public.ticket_history VALUES ('channels', '\x7893d6ec9c44a77953dfc04856d64dc817407ab43e222e7a71806367f84e1621', 126, 1798818290549, 'VisitorsAdmitted', '{"until": 1798818295549, "number": 3}', false);
INSERT INTO public.ticket_history VALUES ('channels', '\x55988054e7bf7410b96e8962d9134d03b878d4b7dc20062e259df99c9bf86ea0', 127, 1798818290571, 'VisitorJoined', '{"state": "waiting", "number": 4}', false);
INSERT INTO public.ticket_history VALUES ('channels', '\x55988054e7bf7410b96e8962d9134d03b878d4b7dc20062e259df99c9bf86ea0', 128, 1798818290649, 'VisitorsAdmitted', '{"until": 1798818295649, "number": 4}', false);
INSERT INTO public.ticket_history VALUES ('channels', '\x55988054e7bf7410b96e8962d9134d03b878d4b7dc20062e259df99c9bf86ea0', 129, 1798818290653, 'VisitorEntered', '{"until": 1798818890653}', false);
INSERT INTO public.ticket_history VALUES ('channels', '\x55988054e7bf7410b96e8962d9134d03b878d4b7dc20062e259df99c9bf86ea0', 130, 1798818290669, 'VisitorsRequeued', '{"state": "waiting"}', false);
INSERT INTO public.ticket_history VALUES ('channels', '\x55988054e7bf7410b96e8962d9134d03b878d4b7dc20062e259df99c9bf86ea0', 133, 1798818290750, 'VisitorsAdmitted', '{"until": 1798818295750, "number": 4}', false);
INSERT INTO public.ticket_history VALUES ('evening', '\xabca2661c927e202a9be06d68d9f56ba911688055f520df7d740e364fdb416a4', 10, 1798818290815, 'VisitorJoined', '{"state": "lobby"}', false);
INSERT INTO public.ticket_history VALUES ('evening', '\xabca2661c927e202a9be06d68d9f56ba911688055f520df7d740e364fdb416a4', 17, 1798818292792, 'SeatsHeld', '{"seats": [{"seats": ["S7", "S8"], "showing": "evening"}], "until": 1798818592792}', false);
INSERT INTO public.ticket_history VALUES ('evening', '\xabca2661c927e202a9be06d68d9f56ba911688055f520df7d740e364fdb416a4', 18, 1798818292813, 'BookingConfirmed', '{"seats": [{"seats": ["S7", "S8"], "showing": "evening"}], "reference": "76T-CHWP"}', false);
INSERT INTO public.ticket_history VALUES ('claims', '\xc3dfa63e0213ebcaf96e79e7514623495a0eee56f7ca01432146f1e2b9c313ed', 4, 1798818292893, 'VisitorJoined', '{"state": "lobby"}', false);
INSERT INTO public.ticket_history VALUES ('lobby', '\xec1b63a9db8e0273a57fa21d9996e2f09a104771384c94dba528aab3f2a7a420', 3, 1798818292943, 'VisitorJoined', '{"state": "lobby"}', false);
INSERT INTO public.ticket_history VALUES ('lobby', '\x47f585d5268c9ab23b6c971a273b1ced4492061759a5afa9a10714a0d83ba871', 4, 1798818292955, 'VisitorJoined', '{"state": "lobby"}', false);
INSERT INTO public.ticket_history VALUES ('lobby', '\x3b8d3a34929e1afa6859aa4d886f1539e627cb2def41fd871595cb4dbeb16851', 5, 1798818292969, 'VisitorJoined', '{"state": "lobby"}', false);
INSERT INTO public.ticket_history VALUES ('lobby', '\xd04a7c9d79c22566f1541dbd2934fc0d60933e26be36b04ce07e0369d5d2cea2', 6, 1798818292987, 'VisitorJoined', '{"state": "lobby"}', false);
INSERT INTO public.ticket_history VALUES ('lobby', '\xc0b1955212f11c09c39913d9f274dee07d7988bf42b3cb0227db48634a4f1e70', 7, 1798818292997, 'VisitorJoined', '{"state": "lobby"}', false);


--
-- Data for Name: chunks; Type: TABLE DATA; Schema: usher_snapshots; Owner: -
--



--
-- Data for Name: heads; Type: TABLE DATA; Schema: usher_snapshots; Owner: -
--



--
-- Data for Name: keys; Type: TABLE DATA; Schema: usher_staff; Owner: -
--

INSERT INTO usher_staff.keys VALUES (true, '{"made": [{"act": {"at": "2027-01-01T15:44:34.08Z", "by": "operator"}, "kind": "door", "name": "door-1", "sha256": "222f19525ce6844fdd2ec282f107bcce072dac4527126508de90b663f88be9e2", "prefixes": []}, {"act": {"at": "2027-01-01T15:44:35.304Z", "by": "operator"}, "kind": "channel", "name": "kiosk-1", "sha256": "bc25084099803839dd0a3af4a2d92138ee190495fe6e4453a2651d3c8d38c7c5", "prefixes": []}, {"act": {"at": "2027-01-01T15:44:33.891Z", "by": "operator"}, "kind": "merchant", "name": "merchant-1", "sha256": "10569355c6fe662c28e98c55e75e407d7e51582732e9848bc32310483b1c0afc", "prefixes": []}, {"act": {"at": "2027-01-01T15:44:34.569Z", "by": "operator"}, "kind": "merchant", "name": "merchant-2", "sha256": "c831a8873fd76188ea1079b5d7ba25806c731827b0e8a685c09e91c3ec92ca3e", "prefixes": []}, {"act": {"at": "2027-01-01T15:44:33.936Z", "by": "operator"}, "kind": "operator", "name": "operator-1", "sha256": "d5ed2163e04b01e96af89453fb18f41663b2c1c5294827373aa9eb8cd7190692", "prefixes": []}], "other": [{"at": 1798818271945, "by": "usher", "action": {"published": {"id": "r", "signs": "receipts", "public_key": "-jqBrJ9x0YpStYXPG2EQFY0QFaOeTJk7-alGsk63XGY"}}}], "withdrawn": [{"act": {"at": "2027-01-01T15:44:34.473Z", "by": "operator"}, "name": "operator-1", "sha256": "d5ed2163e04b01e96af89453fb18f41663b2c1c5294827373aa9eb8cd7190692"}, {"act": {"at": "2027-01-01T15:44:34.498Z", "by": "operator"}, "name": "retired", "sha256": "c60ce955f66808ca48629673de73de986b325f77b3ae33416838e95045ad4e85"}]}');


--
-- Data for Name: keys; Type: TABLE DATA; Schema: usher_subjects; Owner: -
--

INSERT INTO usher_subjects.keys VALUES ('fares', '\xbced1445b6f1375c30eb9a0c8916b27c525a19b95bf7deeeb1f5776eb89b1566', '2027-01-01 15:44:34.608635+00', NULL);
INSERT INTO usher_subjects.keys VALUES ('channels', '\x50fc9f598fa33cb51cd5a70d0fb607af2f4ddd874d893d21c4fa7f8b75dfe477', '2027-01-01 15:44:35.231809+00', NULL);
INSERT INTO usher_subjects.keys VALUES ('claims', '\xc23c7c7141041f13bd85c4dc2aef3ce02ebb2d561401953ca3a3570756656231', '2027-01-01 15:44:52.886626+00', NULL);


--
-- Data for Name: checkpoints; Type: TABLE DATA; Schema: usher_webhooks; Owner: -
--

INSERT INTO usher_webhooks.checkpoints VALUES ('webhooks', 3, 106, -9196121406646562343, 104, true, 1, 1798818273600);
INSERT INTO usher_webhooks.checkpoints VALUES ('webhooks', 0, 19, -7514622797088072562, 17, true, 1, 1798818273611);


--
-- Data for Name: lines; Type: TABLE DATA; Schema: usher_webhooks; Owner: -
--

INSERT INTO usher_webhooks.lines VALUES ('shop', 'fares', '2027-01-01 15:45:07.469903+00', NULL, NULL, 89);
INSERT INTO usher_webhooks.lines VALUES ('shop', 'staff', '2027-01-01 15:45:08.325622+00', NULL, NULL, 37);
INSERT INTO usher_webhooks.lines VALUES ('shop', 'channels', '2027-01-01 15:45:05.752884+00', NULL, NULL, 105);
INSERT INTO usher_webhooks.lines VALUES ('shop', 'evening', '2027-01-01 15:44:54.000355+00', NULL, NULL, 18);


--
-- Data for Name: messages; Type: TABLE DATA; Schema: usher_webhooks; Owner: -
--

INSERT INTO usher_webhooks.messages VALUES ('shop', 'staff', 12, 0, 'staff-12-0-3ca67fe0', 'booking.confirmed', '{"data":{"booking":"d0c7c8d5-3240-49c2-8290-7a6ba0f5ab36","hold":"666b024f-2aed-46d0-8e8c-3ae2a0fb50bf","late":false,"opening":"staff","pay_at_venue":false,"payment_reference":"paid for S1","reference":"WFY-A9TW","seats":["S1"],"showing":"evening","ticket":"eb3e30d76856c4df29a6d3b393e1d0c1c7581e6a297a072e3453de29af86a28f"},"datacontenttype":"application/json","id":"staff-12-0-3ca67fe0","sequence":"00000000000000000012.0000","source":"/v1/openings/staff","specversion":"1.0","subject":"bookings/d0c7c8d5-3240-49c2-8290-7a6ba0f5ab36","time":"2027-01-01T15:44:34.025Z","type":"booking.confirmed"}', 1798818274025, 0, 0, NULL, NULL);
INSERT INTO usher_webhooks.messages VALUES ('shop', 'staff', 9, 0, 'staff-9-0-5f651df0', 'seats.held', '{"data":{"expires_at":"2027-01-01T15:49:33.99Z","hold":"666b024f-2aed-46d0-8e8c-3ae2a0fb50bf","opening":"staff","seats":["S1"],"showing":"evening","ticket":"eb3e30d76856c4df29a6d3b393e1d0c1c7581e6a297a072e3453de29af86a28f"},"datacontenttype":"application/json","id":"staff-9-0-5f651df0","sequence":"00000000000000000009.0000","source":"/v1/openings/staff","specversion":"1.0","subject":"holds/666b024f-2aed-46d0-8e8c-3ae2a0fb50bf","time":"2027-01-01T15:44:33.99Z","type":"seats.held"}', 1798818273990, 5, 0, 'answered 503 Service Unavailable', NULL);
INSERT INTO usher_webhooks.messages VALUES ('shop', 'staff', 17, 0, 'staff-17-0-de5e2252', 'seats.held', '{"data":{"expires_at":"2027-01-01T15:49:34.135Z","hold":"6648f209-ad8f-4db2-92b4-4917610f53ba","opening":"staff","seats":["S2"],"showing":"evening","ticket":"378e48fdddd1a4d2e9afd482bfd190a2fdcbf298151068d8ada7b7d41fde7744"},"datacontenttype":"application/json","id":"staff-17-0-de5e2252","sequence":"00000000000000000017.0000","source":"/v1/openings/staff","specversion":"1.0","subject":"holds/6648f209-ad8f-4db2-92b4-4917610f53ba","time":"2027-01-01T15:44:34.135Z","type":"seats.held"}', 1798818274135, 0, 0, NULL, NULL);
INSERT INTO usher_webhooks.messages VALUES ('shop', 'staff', 20, 0, 'staff-20-0-0aa382ec', 'booking.confirmed', '{"data":{"booking":"2db04124-3979-4998-b300-9b6fc434faf5","hold":"6648f209-ad8f-4db2-92b4-4917610f53ba","late":false,"opening":"staff","pay_at_venue":false,"payment_reference":"paid for S2","reference":"RXN-AAKA","seats":["S2"],"showing":"evening","ticket":"378e48fdddd1a4d2e9afd482bfd190a2fdcbf298151068d8ada7b7d41fde7744"},"datacontenttype":"application/json","id":"staff-20-0-0aa382ec","sequence":"00000000000000000020.0000","source":"/v1/openings/staff","specversion":"1.0","subject":"bookings/2db04124-3979-4998-b300-9b6fc434faf5","time":"2027-01-01T15:44:34.166Z","type":"booking.confirmed"}', 1798818274166, 0, 0, NULL, NULL);
INSERT INTO usher_webhooks.messages VALUES ('shop', 'staff', 25, 0, 'staff-25-0-e4511474', 'seats.held', '{"data":{"expires_at":"2027-01-01T15:49:34.254Z","hold":"28e01aa5-a67a-4d89-ad36-eddfdab3d4a5","opening":"staff","seats":["S3"],"showing":"evening","ticket":"09c1413a305583873acc8dc531a9f7f18a093b10835d65097f442abc1fe9e1d0"},"datacontenttype":"application/json","id":"staff-25-0-e4511474","sequence":"00000000000000000025.0000","source":"/v1/openings/staff","specversion":"1.0","subject":"holds/28e01aa5-a67a-4d89-ad36-eddfdab3d4a5","time":"2027-01-01T15:44:34.254Z","type":"seats.held"}', 1798818274254, 0, 0, NULL, NULL);
INSERT INTO usher_webhooks.messages VALUES ('shop', 'staff', 28, 0, 'staff-28-0-7220397f', 'booking.confirmed', '{"data":{"booking":"094389c5-ad26-4bb0-971a-d96ab12ee11f","hold":"28e01aa5-a67a-4d89-ad36-eddfdab3d4a5","late":false,"opening":"staff","pay_at_venue":false,"payment_reference":"paid for S3","reference":"QGE-ACCK","seats":["S3"],"showing":"evening","ticket":"09c1413a305583873acc8dc531a9f7f18a093b10835d65097f442abc1fe9e1d0"},"datacontenttype":"application/json","id":"staff-28-0-7220397f","sequence":"00000000000000000028.0000","source":"/v1/openings/staff","specversion":"1.0","subject":"bookings/094389c5-ad26-4bb0-971a-d96ab12ee11f","time":"2027-01-01T15:44:34.305Z","type":"booking.confirmed"}', 1798818274305, 0, 0, NULL, NULL);
INSERT INTO usher_webhooks.messages VALUES ('shop', 'staff', 32, 0, 'staff-32-0-eaeea6e1', 'booking.moved', '{"data":{"booking":"2db04124-3979-4998-b300-9b6fc434faf5","left":["S2"],"opening":"staff","payment_reference":"paid for S2","seats":["S4"],"showing":"evening","taken":["S4"],"ticket":"378e48fdddd1a4d2e9afd482bfd190a2fdcbf298151068d8ada7b7d41fde7744"},"datacontenttype":"application/json","id":"staff-32-0-eaeea6e1","sequence":"00000000000000000032.0000","source":"/v1/openings/staff","specversion":"1.0","subject":"bookings/2db04124-3979-4998-b300-9b6fc434faf5","time":"2027-01-01T15:44:34.365Z","type":"booking.moved"}', 1798818274365, 0, 0, NULL, NULL);
INSERT INTO usher_webhooks.messages VALUES ('shop', 'staff', 33, 0, 'staff-33-0-ba96cb59', 'booking.cancelled', '{"data":{"booking":"094389c5-ad26-4bb0-971a-d96ab12ee11f","freed":["S3"],"opening":"staff","payment_reference":"paid for S3","refund":"094389c5-ad26-4bb0-971a-d96ab12ee11f.0","remaining":[],"showing":"evening","ticket":"09c1413a305583873acc8dc531a9f7f18a093b10835d65097f442abc1fe9e1d0"},"datacontenttype":"application/json","id":"staff-33-0-ba96cb59","sequence":"00000000000000000033.0000","source":"/v1/openings/staff","specversion":"1.0","subject":"bookings/094389c5-ad26-4bb0-971a-d96ab12ee11f","time":"2027-01-01T15:44:34.381Z","type":"booking.cancelled"}', 1798818274381, 0, 0, NULL, NULL);
INSERT INTO usher_webhooks.messages VALUES ('shop', 'staff', 34, 0, 'staff-34-0-ac4f7abb', 'refund.paid', '{"data":{"booking":"094389c5-ad26-4bb0-971a-d96ab12ee11f","opening":"staff","payment_reference":"paid for S3","refund":"094389c5-ad26-4bb0-971a-d96ab12ee11f.0","ticket":"09c1413a305583873acc8dc531a9f7f18a093b10835d65097f442abc1fe9e1d0"},"datacontenttype":"application/json","id":"staff-34-0-ac4f7abb","sequence":"00000000000000000034.0000","source":"/v1/openings/staff","specversion":"1.0","subject":"bookings/094389c5-ad26-4bb0-971a-d96ab12ee11f","time":"2027-01-01T15:44:34.402Z","type":"refund.paid"}', 1798818274402, 0, 0, NULL, NULL);
INSERT INTO usher_webhooks.messages VALUES ('shop', 'staff', 36, 0, 'staff-36-0-3d3d9e30', 'showing.changed', '{"data":{"cancelled":false,"ends_at":null,"external_id":null,"opening":"staff","plan":"hall","prices":{},"region":null,"showing":"evening","starts_at":"2100-02-01T20:00:00Z","time_zone":"Asia/Seoul","title":"Late evening","titles":{},"venue":null},"datacontenttype":"application/json","id":"staff-36-0-3d3d9e30","sequence":"00000000000000000036.0000","source":"/v1/openings/staff","specversion":"1.0","subject":"showings/evening","time":"2027-01-01T15:44:34.445Z","type":"showing.changed"}', 1798818274445, 0, 0, NULL, NULL);
INSERT INTO usher_webhooks.messages VALUES ('shop', 'staff', 37, 0, 'staff-37-0-51598a9a', 'showing.changed', '{"data":{"cancelled":false,"ends_at":null,"external_id":null,"opening":"staff","plan":"larger","prices":{},"region":null,"showing":"evening","starts_at":"2100-02-01T20:00:00Z","time_zone":"Asia/Seoul","title":"Late evening","titles":{},"venue":null},"datacontenttype":"application/json","id":"staff-37-0-51598a9a","sequence":"00000000000000000037.0000","source":"/v1/openings/staff","specversion":"1.0","subject":"showings/evening","time":"2027-01-01T15:44:34.453Z","type":"showing.changed"}', 1798818274453, 0, 0, NULL, NULL);
INSERT INTO usher_webhooks.messages VALUES ('shop', 'fares', 48, 0, 'fares-48-0-bd16fcb9', 'seats.held', '{"data":{"expires_at":"2027-01-01T15:49:34.639Z","fares":{"S1":{"price":{"amount":13000,"currency":"KRW"},"ticket_type":"Adult"},"S3":{"price":{"amount":9000,"currency":"KRW"},"ticket_type":"Youth"}},"freed":[],"hold":"d2a0acca-5c62-48e8-b0cc-4e6e31e2ac44","opening":"fares","seats":["S1","S3"],"showing":"evening","ticket":"05c051853989a50c4abe8a8846884de52b024345493cc419c0e2632eb4d6bf9b"},"datacontenttype":"application/json","id":"fares-48-0-bd16fcb9","sequence":"00000000000000000048.0000","source":"/v1/openings/fares","specversion":"1.0","subject":"holds/d2a0acca-5c62-48e8-b0cc-4e6e31e2ac44","time":"2027-01-01T15:44:34.649Z","type":"seats.held"}', 1798818274649, 0, 0, NULL, NULL);
INSERT INTO usher_webhooks.messages VALUES ('shop', 'fares', 63, 0, 'fares-63-0-f6d1d691', 'refund.due', '{"data":{"booking":"1b8612cb-0adc-4c85-b811-31acf38a7454","fares":{"S3":{"price":{"amount":10000,"currency":"KRW"},"ticket_type":"Adult"},"S4":{"price":{"amount":8000,"currency":"KRW"},"ticket_type":"Youth"}},"hold":"876ef341-bf5d-49be-853d-f0d0a1b6ed33","opening":"fares","payment_reference":"second","reason":"already-booked","refund":"1b8612cb-0adc-4c85-b811-31acf38a7454.0","ticket":"afecc109e2fc2783945cc1d02cfefee246ee5dc651cf53b0c446c3412a414d20"},"datacontenttype":"application/json","id":"fares-63-0-f6d1d691","sequence":"00000000000000000063.0000","source":"/v1/openings/fares","specversion":"1.0","subject":"bookings/1b8612cb-0adc-4c85-b811-31acf38a7454","time":"2027-01-01T15:44:34.846Z","type":"refund.due"}', 1798818274846, 0, 0, NULL, NULL);
INSERT INTO usher_webhooks.messages VALUES ('shop', 'channels', 105, 0, 'channels-105-0-f7912b74', 'booking.confirmed', '{"data":{"booking":"f82c8b7a-ca6a-4dea-b3dc-6eab6460218d","channel":"kiosk-1","hold":"b7881478-4133-45a4-83f0-f184743fe8f5","late":false,"opening":"channels","pay_at_venue":false,"payment_reference":"till-1","reference":"87P-A36K","seats":["S1"],"showing":"evening","ticket":"0001922a2c93ed40000000000000000000000000000000000000000000000000"},"datacontenttype":"application/json","id":"channels-105-0-f7912b74","sequence":"00000000000000000105.0000","source":"/v1/openings/channels","specversion":"1.0","subject":"bookings/f82c8b7a-ca6a-4dea-b3dc-6eab6460218d","time":"2027-01-01T15:44:35.327Z","type":"booking.confirmed"}', 1798818275327, 0, 0, NULL, NULL);
INSERT INTO usher_webhooks.messages VALUES ('shop', 'fares', 47, 0, 'fares-47-0-5e9c0a66', 'seats.held', '{"data":{"expires_at":"2027-01-01T15:49:34.639Z","fares":{"S1":{"price":{"amount":13000,"currency":"KRW"},"ticket_type":"Adult"}},"hold":"d2a0acca-5c62-48e8-b0cc-4e6e31e2ac44","opening":"fares","seats":["S1"],"showing":"evening","ticket":"05c051853989a50c4abe8a8846884de52b024345493cc419c0e2632eb4d6bf9b"},"datacontenttype":"application/json","id":"fares-47-0-5e9c0a66","sequence":"00000000000000000047.0000","source":"/v1/openings/fares","specversion":"1.0","subject":"holds/d2a0acca-5c62-48e8-b0cc-4e6e31e2ac44","time":"2027-01-01T15:44:34.639Z","type":"seats.held"}', 1798818274639, 5, 0, 'answered 503 Service Unavailable', NULL);
INSERT INTO usher_webhooks.messages VALUES ('shop', 'fares', 49, 0, 'fares-49-0-a33fe5d5', 'hold.extended', '{"data":{"expires_at":"2027-01-01T16:44:34.654Z","hold":"d2a0acca-5c62-48e8-b0cc-4e6e31e2ac44","opening":"fares","ticket":"05c051853989a50c4abe8a8846884de52b024345493cc419c0e2632eb4d6bf9b"},"datacontenttype":"application/json","id":"fares-49-0-a33fe5d5","sequence":"00000000000000000049.0000","source":"/v1/openings/fares","specversion":"1.0","subject":"holds/d2a0acca-5c62-48e8-b0cc-4e6e31e2ac44","time":"2027-01-01T15:44:34.657Z","type":"hold.extended"}', 1798818274657, 0, 0, NULL, NULL);
INSERT INTO usher_webhooks.messages VALUES ('shop', 'fares', 89, 0, 'fares-89-0-083aa2a4', 'showing.changed', '{"data":{"cancelled":false,"ends_at":"2100-02-01T22:00:00Z","external_id":"show-1","opening":"fares","plan":"larger","prices":{"category_prices":{"All":{"amount":14000,"currency":"KRW"}}},"region":"Seoul","showing":"evening","starts_at":"2100-02-01T20:00:00Z","time_zone":null,"title":"Evening","titles":{},"venue":"Gangnam"},"datacontenttype":"application/json","id":"fares-89-0-083aa2a4","sequence":"00000000000000000089.0000","source":"/v1/openings/fares","specversion":"1.0","subject":"showings/evening","time":"2027-01-01T15:44:35.11Z","type":"showing.changed"}', 1798818275110, 0, 0, NULL, NULL);
INSERT INTO usher_webhooks.messages VALUES ('shop', 'fares', 50, 0, 'fares-50-0-2788be4d', 'hold.extended', '{"data":{"expires_at":"2027-01-01T15:49:34.639Z","hold":"d2a0acca-5c62-48e8-b0cc-4e6e31e2ac44","opening":"fares","ticket":"05c051853989a50c4abe8a8846884de52b024345493cc419c0e2632eb4d6bf9b"},"datacontenttype":"application/json","id":"fares-50-0-2788be4d","sequence":"00000000000000000050.0000","source":"/v1/openings/fares","specversion":"1.0","subject":"holds/d2a0acca-5c62-48e8-b0cc-4e6e31e2ac44","time":"2027-01-01T15:44:34.667Z","type":"hold.extended"}', 1798818274667, 0, 0, NULL, NULL);
INSERT INTO usher_webhooks.messages VALUES ('shop', 'channels', 101, 0, 'channels-101-0-b72f84e2', 'booking.confirmed', '{"data":{"booking":"009f6ed8-ecef-468b-85a3-8f2a280d813b","hold":"7c1df250-69fe-42f0-afe9-691ca21e0656","late":false,"opening":"channels","pay_at_venue":true,"payment_reference":"none","reference":"KTM-CHFT","seats":["S0"],"showing":"evening","ticket":"1a4856e142532e2456c1a29e8a0dd7d35105235f956b14e88dfefde1dec04457"},"datacontenttype":"application/json","id":"channels-101-0-b72f84e2","sequence":"00000000000000000101.0000","source":"/v1/openings/channels","specversion":"1.0","subject":"bookings/009f6ed8-ecef-468b-85a3-8f2a280d813b","time":"2027-01-01T15:44:35.256Z","type":"booking.confirmed"}', 1798818275256, 0, 0, NULL, NULL);
INSERT INTO usher_webhooks.messages VALUES ('shop', 'channels', 100, 0, 'channels-100-0-8d1d0848', 'seats.held', '{"data":{"expires_at":"2027-01-01T15:49:35.249Z","hold":"7c1df250-69fe-42f0-afe9-691ca21e0656","opening":"channels","seats":["S0"],"showing":"evening","ticket":"1a4856e142532e2456c1a29e8a0dd7d35105235f956b14e88dfefde1dec04457"},"datacontenttype":"application/json","id":"channels-100-0-8d1d0848","sequence":"00000000000000000100.0000","source":"/v1/openings/channels","specversion":"1.0","subject":"holds/7c1df250-69fe-42f0-afe9-691ca21e0656","time":"2027-01-01T15:44:35.249Z","type":"seats.held"}', 1798818275249, 5, 0, 'answered 503 Service Unavailable', NULL);
INSERT INTO usher_webhooks.messages VALUES ('shop', 'evening', 17, 0, 'evening-17-0-69875868', 'seats.held', '{"data":{"expires_at":"2027-01-01T15:49:52.792Z","hold":"1db5b56d-7a89-409c-bd19-68f6c269b126","opening":"evening","seats":["S7","S8"],"showing":"evening","ticket":"abca2661c927e202a9be06d68d9f56ba911688055f520df7d740e364fdb416a4"},"datacontenttype":"application/json","id":"evening-17-0-69875868","sequence":"00000000000000000017.0000","source":"/v1/openings/evening","specversion":"1.0","subject":"holds/1db5b56d-7a89-409c-bd19-68f6c269b126","time":"2027-01-01T15:44:52.792Z","type":"seats.held"}', 1798818292792, 1, 0, 'answered 503 Service Unavailable', NULL);
INSERT INTO usher_webhooks.messages VALUES ('shop', 'fares', 51, 0, 'fares-51-0-58fad195', 'booking.confirmed', '{"data":{"booking":"8b0b14d7-479d-48cd-8bef-a330f8cbef48","fares":{"S1":{"price":{"amount":10000,"currency":"KRW"},"ticket_type":"Adult"},"S3":{"price":{"amount":8000,"currency":"KRW"},"ticket_type":"Youth"}},"hold":"d2a0acca-5c62-48e8-b0cc-4e6e31e2ac44","late":false,"opening":"fares","pay_at_venue":false,"payment_reference":"first","reference":"9WP-47MX","seats":["S1","S3"],"showing":"evening","ticket":"05c051853989a50c4abe8a8846884de52b024345493cc419c0e2632eb4d6bf9b"},"datacontenttype":"application/json","id":"fares-51-0-58fad195","sequence":"00000000000000000051.0000","source":"/v1/openings/fares","specversion":"1.0","subject":"bookings/8b0b14d7-479d-48cd-8bef-a330f8cbef48","time":"2027-01-01T15:44:34.675Z","type":"booking.confirmed"}', 1798818274675, 0, 0, NULL, NULL);
INSERT INTO usher_webhooks.messages VALUES ('shop', 'channels', 102, 0, 'channels-102-0-f586e5bc', 'booking.paid', '{"data":{"amount":{"amount":12000,"currency":"KRW"},"booking":"009f6ed8-ecef-468b-85a3-8f2a280d813b","opening":"channels","payment_reference":"none","showing":"evening","ticket":"1a4856e142532e2456c1a29e8a0dd7d35105235f956b14e88dfefde1dec04457"},"datacontenttype":"application/json","id":"channels-102-0-f586e5bc","sequence":"00000000000000000102.0000","source":"/v1/openings/channels","specversion":"1.0","subject":"bookings/009f6ed8-ecef-468b-85a3-8f2a280d813b","time":"2027-01-01T15:44:35.263Z","type":"booking.paid"}', 1798818275263, 0, 0, NULL, NULL);
INSERT INTO usher_webhooks.messages VALUES ('shop', 'fares', 52, 0, 'fares-52-0-a7cf78a4', 'refund.due', '{"data":{"booking":"94a070ee-7da4-4a93-928b-5a7819903415","fares":{"S1":{"price":{"amount":10000,"currency":"KRW"},"ticket_type":"Adult"},"S3":{"price":{"amount":8000,"currency":"KRW"},"ticket_type":"Youth"}},"hold":"d2a0acca-5c62-48e8-b0cc-4e6e31e2ac44","opening":"fares","payment_reference":"second","reason":"already-booked","refund":"94a070ee-7da4-4a93-928b-5a7819903415.0","ticket":"05c051853989a50c4abe8a8846884de52b024345493cc419c0e2632eb4d6bf9b"},"datacontenttype":"application/json","id":"fares-52-0-a7cf78a4","sequence":"00000000000000000052.0000","source":"/v1/openings/fares","specversion":"1.0","subject":"bookings/94a070ee-7da4-4a93-928b-5a7819903415","time":"2027-01-01T15:44:34.69Z","type":"refund.due"}', 1798818274690, 0, 0, NULL, NULL);
INSERT INTO usher_webhooks.messages VALUES ('shop', 'fares', 59, 0, 'fares-59-0-ba3bab29', 'seats.held', '{"data":{"expires_at":"2027-01-01T15:49:34.754Z","fares":{"S3":{"price":{"amount":13000,"currency":"KRW"},"ticket_type":"Adult"},"S4":{"price":{"amount":9000,"currency":"KRW"},"ticket_type":"Youth"}},"freed":[],"hold":"876ef341-bf5d-49be-853d-f0d0a1b6ed33","opening":"fares","seats":["S3","S4"],"showing":"evening","ticket":"afecc109e2fc2783945cc1d02cfefee246ee5dc651cf53b0c446c3412a414d20"},"datacontenttype":"application/json","id":"fares-59-0-ba3bab29","sequence":"00000000000000000059.0000","source":"/v1/openings/fares","specversion":"1.0","subject":"holds/876ef341-bf5d-49be-853d-f0d0a1b6ed33","time":"2027-01-01T15:44:34.766Z","type":"seats.held"}', 1798818274766, 0, 0, NULL, NULL);
INSERT INTO usher_webhooks.messages VALUES ('shop', 'fares', 83, 0, 'fares-83-0-545a5049', 'visitor.admitted', '{"data":{"enter_by":"2027-01-01T16:14:35.045Z","number":3,"opening":"fares","ticket":"8b9fc830b62453627273aef706889396a3f8eb5061343d2e543df11bd0c54779"},"datacontenttype":"application/json","id":"fares-83-0-545a5049","sequence":"00000000000000000083.0000","source":"/v1/openings/fares","specversion":"1.0","subject":"tickets/8b9fc830b62453627273aef706889396a3f8eb5061343d2e543df11bd0c54779","time":"2027-01-01T15:44:35.045Z","type":"visitor.admitted"}', 1798818275045, 0, 0, NULL, NULL);
INSERT INTO usher_webhooks.messages VALUES ('shop', 'fares', 53, 0, 'fares-53-0-51a66194', 'booking.moved', '{"data":{"booking":"8b0b14d7-479d-48cd-8bef-a330f8cbef48","fares":{"S1":{"price":{"amount":10000,"currency":"KRW"},"ticket_type":"Adult"},"S2":{"price":{"amount":8000,"currency":"KRW"},"ticket_type":"Youth"},"S3":{"price":{"amount":8000,"currency":"KRW"},"ticket_type":"Youth"}},"left":["S3"],"opening":"fares","payment_reference":"first","seats":["S1","S2"],"showing":"evening","taken":["S2"],"ticket":"05c051853989a50c4abe8a8846884de52b024345493cc419c0e2632eb4d6bf9b"},"datacontenttype":"application/json","id":"fares-53-0-51a66194","sequence":"00000000000000000053.0000","source":"/v1/openings/fares","specversion":"1.0","subject":"bookings/8b0b14d7-479d-48cd-8bef-a330f8cbef48","time":"2027-01-01T15:44:34.707Z","type":"booking.moved"}', 1798818274707, 0, 0, NULL, NULL);
INSERT INTO usher_webhooks.messages VALUES ('shop', 'fares', 58, 0, 'fares-58-0-edde7972', 'seats.held', '{"data":{"expires_at":"2027-01-01T15:49:34.754Z","fares":{"S3":{"price":{"amount":13000,"currency":"KRW"},"ticket_type":"Adult"}},"hold":"876ef341-bf5d-49be-853d-f0d0a1b6ed33","opening":"fares","seats":["S3"],"showing":"evening","ticket":"afecc109e2fc2783945cc1d02cfefee246ee5dc651cf53b0c446c3412a414d20"},"datacontenttype":"application/json","id":"fares-58-0-edde7972","sequence":"00000000000000000058.0000","source":"/v1/openings/fares","specversion":"1.0","subject":"holds/876ef341-bf5d-49be-853d-f0d0a1b6ed33","time":"2027-01-01T15:44:34.754Z","type":"seats.held"}', 1798818274754, 0, 0, NULL, NULL);
INSERT INTO usher_webhooks.messages VALUES ('shop', 'fares', 61, 0, 'fares-61-0-f3f8dd6c', 'hold.extended', '{"data":{"expires_at":"2027-01-01T15:49:34.754Z","hold":"876ef341-bf5d-49be-853d-f0d0a1b6ed33","opening":"fares","ticket":"afecc109e2fc2783945cc1d02cfefee246ee5dc651cf53b0c446c3412a414d20"},"datacontenttype":"application/json","id":"fares-61-0-f3f8dd6c","sequence":"00000000000000000061.0000","source":"/v1/openings/fares","specversion":"1.0","subject":"holds/876ef341-bf5d-49be-853d-f0d0a1b6ed33","time":"2027-01-01T15:44:34.81Z","type":"hold.extended"}', 1798818274810, 0, 0, NULL, NULL);
INSERT INTO usher_webhooks.messages VALUES ('shop', 'fares', 71, 0, 'fares-71-0-7e10390e', 'booking.code_replaced', '{"data":{"booking":"8b0b14d7-479d-48cd-8bef-a330f8cbef48","opening":"fares","payment_reference":"first","reference":"M3G-TNCW","showing":"evening","ticket":"05c051853989a50c4abe8a8846884de52b024345493cc419c0e2632eb4d6bf9b"},"datacontenttype":"application/json","id":"fares-71-0-7e10390e","sequence":"00000000000000000071.0000","source":"/v1/openings/fares","specversion":"1.0","subject":"bookings/8b0b14d7-479d-48cd-8bef-a330f8cbef48","time":"2027-01-01T15:44:34.94Z","type":"booking.code_replaced"}', 1798818274940, 0, 0, NULL, NULL);
INSERT INTO usher_webhooks.messages VALUES ('shop', 'fares', 80, 0, 'fares-80-0-d18910c8', 'booking.cancelled', '{"data":{"booking":"25885c10-eca4-4e53-8ea3-16caf70780dc","fares":{"S3":{"price":{"amount":10000,"currency":"KRW"},"ticket_type":"Adult"},"S4":{"price":{"amount":8000,"currency":"KRW"},"ticket_type":"Youth"}},"freed":["S4"],"opening":"fares","payment_reference":"first","refund":"25885c10-eca4-4e53-8ea3-16caf70780dc.1","remaining":["S3"],"showing":"evening","ticket":"afecc109e2fc2783945cc1d02cfefee246ee5dc651cf53b0c446c3412a414d20"},"datacontenttype":"application/json","id":"fares-80-0-d18910c8","sequence":"00000000000000000080.0000","source":"/v1/openings/fares","specversion":"1.0","subject":"bookings/25885c10-eca4-4e53-8ea3-16caf70780dc","time":"2027-01-01T15:44:35.034Z","type":"booking.cancelled"}', 1798818275034, 0, 0, NULL, NULL);
INSERT INTO usher_webhooks.messages VALUES ('shop', 'evening', 18, 0, 'evening-18-0-c1419bc1', 'booking.confirmed', '{"data":{"booking":"97b18fec-6962-4d1f-8812-97cf4591a62a","hold":"1db5b56d-7a89-409c-bd19-68f6c269b126","late":false,"opening":"evening","pay_at_venue":true,"payment_reference":"none","reference":"76T-CHWP","seats":["S7","S8"],"showing":"evening","ticket":"abca2661c927e202a9be06d68d9f56ba911688055f520df7d740e364fdb416a4"},"datacontenttype":"application/json","id":"evening-18-0-c1419bc1","sequence":"00000000000000000018.0000","source":"/v1/openings/evening","specversion":"1.0","subject":"bookings/97b18fec-6962-4d1f-8812-97cf4591a62a","time":"2027-01-01T15:44:52.813Z","type":"booking.confirmed"}', 1798818292813, 0, 0, NULL, NULL);
INSERT INTO usher_webhooks.messages VALUES ('shop', 'fares', 60, 0, 'fares-60-0-13cebd2c', 'hold.extended', '{"data":{"expires_at":"2027-01-01T16:44:34.785Z","hold":"876ef341-bf5d-49be-853d-f0d0a1b6ed33","opening":"fares","ticket":"afecc109e2fc2783945cc1d02cfefee246ee5dc651cf53b0c446c3412a414d20"},"datacontenttype":"application/json","id":"fares-60-0-13cebd2c","sequence":"00000000000000000060.0000","source":"/v1/openings/fares","specversion":"1.0","subject":"holds/876ef341-bf5d-49be-853d-f0d0a1b6ed33","time":"2027-01-01T15:44:34.787Z","type":"hold.extended"}', 1798818274787, 0, 0, NULL, NULL);
INSERT INTO usher_webhooks.messages VALUES ('shop', 'channels', 104, 0, 'channels-104-0-4551d63b', 'seats.held', '{"data":{"channel":"kiosk-1","expires_at":"2027-01-01T15:49:35.316Z","hold":"b7881478-4133-45a4-83f0-f184743fe8f5","opening":"channels","seats":["S1"],"showing":"evening","ticket":"0001922a2c93ed40000000000000000000000000000000000000000000000000"},"datacontenttype":"application/json","id":"channels-104-0-4551d63b","sequence":"00000000000000000104.0000","source":"/v1/openings/channels","specversion":"1.0","subject":"holds/b7881478-4133-45a4-83f0-f184743fe8f5","time":"2027-01-01T15:44:35.316Z","type":"seats.held"}', 1798818275316, 0, 0, NULL, NULL);
INSERT INTO usher_webhooks.messages VALUES ('shop', 'fares', 62, 0, 'fares-62-0-124366fb', 'booking.confirmed', '{"data":{"booking":"25885c10-eca4-4e53-8ea3-16caf70780dc","fares":{"S3":{"price":{"amount":10000,"currency":"KRW"},"ticket_type":"Adult"},"S4":{"price":{"amount":8000,"currency":"KRW"},"ticket_type":"Youth"}},"hold":"876ef341-bf5d-49be-853d-f0d0a1b6ed33","late":false,"opening":"fares","pay_at_venue":false,"payment_reference":"first","reference":"FY4-XWYP","seats":["S3","S4"],"showing":"evening","ticket":"afecc109e2fc2783945cc1d02cfefee246ee5dc651cf53b0c446c3412a414d20"},"datacontenttype":"application/json","id":"fares-62-0-124366fb","sequence":"00000000000000000062.0000","source":"/v1/openings/fares","specversion":"1.0","subject":"bookings/25885c10-eca4-4e53-8ea3-16caf70780dc","time":"2027-01-01T15:44:34.836Z","type":"booking.confirmed"}', 1798818274836, 0, 0, NULL, NULL);
INSERT INTO usher_webhooks.messages VALUES ('shop', 'fares', 88, 0, 'fares-88-0-7d9e19e6', 'showing.changed', '{"data":{"cancelled":false,"ends_at":"2100-02-01T22:00:00Z","external_id":"show-1","opening":"fares","plan":"larger","prices":{"category_prices":{"All":{"amount":13000,"currency":"KRW"}}},"region":"Seoul","showing":"evening","starts_at":"2100-02-01T20:00:00Z","time_zone":null,"title":"Evening","titles":{},"venue":"Gangnam"},"datacontenttype":"application/json","id":"fares-88-0-7d9e19e6","sequence":"00000000000000000088.0000","source":"/v1/openings/fares","specversion":"1.0","subject":"showings/evening","time":"2027-01-01T15:44:35.1Z","type":"showing.changed"}', 1798818275100, 0, 0, NULL, NULL);


--
-- Data for Name: receivers; Type: TABLE DATA; Schema: usher_webhooks; Owner: -
--

INSERT INTO usher_webhooks.receivers VALUES ('shop', 1798818271786);


--
-- Name: acts_id_seq; Type: SEQUENCE SET; Schema: public; Owner: -
--

SELECT pg_catalog.setval('public.acts_id_seq', 1, false);


--
-- Name: showings_rank_seq; Type: SEQUENCE SET; Schema: public; Owner: -
--

SELECT pg_catalog.setval('public.showings_rank_seq', 7, true);


--
-- Name: changes changes_pkey; Type: CONSTRAINT; Schema: analytics; Owner: -
--

ALTER TABLE ONLY analytics.changes
    ADD CONSTRAINT changes_pkey PRIMARY KEY (opening, at_offset, nth);


--
-- Name: check_ins check_ins_pkey; Type: CONSTRAINT; Schema: analytics; Owner: -
--

ALTER TABLE ONLY analytics.check_ins
    ADD CONSTRAINT check_ins_pkey PRIMARY KEY (opening, booking, at_offset);


--
-- Name: conflicts conflicts_pkey; Type: CONSTRAINT; Schema: analytics; Owner: -
--

ALTER TABLE ONLY analytics.conflicts
    ADD CONSTRAINT conflicts_pkey PRIMARY KEY (opening, at_offset, showing, seat);


--
-- Name: films films_opening_film_key_at_offset_nth_key; Type: CONSTRAINT; Schema: analytics; Owner: -
--

ALTER TABLE ONLY analytics.films
    ADD CONSTRAINT films_opening_film_key_at_offset_nth_key UNIQUE (opening, film_key, at_offset, nth);


--
-- Name: films films_pkey; Type: CONSTRAINT; Schema: analytics; Owner: -
--

ALTER TABLE ONLY analytics.films
    ADD CONSTRAINT films_pkey PRIMARY KEY (opening, showing);


--
-- Name: halls halls_pkey; Type: CONSTRAINT; Schema: analytics; Owner: -
--

ALTER TABLE ONLY analytics.halls
    ADD CONSTRAINT halls_pkey PRIMARY KEY (opening, showing, at_offset);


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
-- Name: outcome_marks outcome_marks_pkey; Type: CONSTRAINT; Schema: analytics; Owner: -
--

ALTER TABLE ONLY analytics.outcome_marks
    ADD CONSTRAINT outcome_marks_pkey PRIMARY KEY (partition);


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
-- Name: refunds refunds_pkey; Type: CONSTRAINT; Schema: analytics; Owner: -
--

ALTER TABLE ONLY analytics.refunds
    ADD CONSTRAINT refunds_pkey PRIMARY KEY (opening, booking, seats_left);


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
-- Name: statuses statuses_pkey; Type: CONSTRAINT; Schema: analytics; Owner: -
--

ALTER TABLE ONLY analytics.statuses
    ADD CONSTRAINT statuses_pkey PRIMARY KEY (opening, ticket);


--
-- Name: till_facts till_facts_pkey; Type: CONSTRAINT; Schema: analytics; Owner: -
--

ALTER TABLE ONLY analytics.till_facts
    ADD CONSTRAINT till_facts_pkey PRIMARY KEY (opening, key);


--
-- Name: till till_pkey; Type: CONSTRAINT; Schema: analytics; Owner: -
--

ALTER TABLE ONLY analytics.till
    ADD CONSTRAINT till_pkey PRIMARY KEY (opening, day, venue, payment_place, currency);


--
-- Name: unpaid_bookings unpaid_bookings_pkey; Type: CONSTRAINT; Schema: analytics; Owner: -
--

ALTER TABLE ONLY analytics.unpaid_bookings
    ADD CONSTRAINT unpaid_bookings_pkey PRIMARY KEY (opening, booking);


--
-- Name: venue_payments venue_payments_pkey; Type: CONSTRAINT; Schema: analytics; Owner: -
--

ALTER TABLE ONLY analytics.venue_payments
    ADD CONSTRAINT venue_payments_pkey PRIMARY KEY (opening, booking);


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
-- Name: withheld withheld_pkey; Type: CONSTRAINT; Schema: analytics; Owner: -
--

ALTER TABLE ONLY analytics.withheld
    ADD CONSTRAINT withheld_pkey PRIMARY KEY (opening, showing, seat, at_offset);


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
-- Name: archived_queues archived_queues_pkey; Type: CONSTRAINT; Schema: public; Owner: -
--

ALTER TABLE ONLY public.archived_queues
    ADD CONSTRAINT archived_queues_pkey PRIMARY KEY (opening);


--
-- Name: archived_tickets archived_tickets_pkey; Type: CONSTRAINT; Schema: public; Owner: -
--

ALTER TABLE ONLY public.archived_tickets
    ADD CONSTRAINT archived_tickets_pkey PRIMARY KEY (opening, ticket);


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
-- Name: protected_partitions protected_partitions_pkey; Type: CONSTRAINT; Schema: public; Owner: -
--

ALTER TABLE ONLY public.protected_partitions
    ADD CONSTRAINT protected_partitions_pkey PRIMARY KEY (partition);


--
-- Name: queue_summaries queue_summaries_pkey; Type: CONSTRAINT; Schema: public; Owner: -
--

ALTER TABLE ONLY public.queue_summaries
    ADD CONSTRAINT queue_summaries_pkey PRIMARY KEY (partition);


--
-- Name: rebuilds rebuilds_pkey; Type: CONSTRAINT; Schema: public; Owner: -
--

ALTER TABLE ONLY public.rebuilds
    ADD CONSTRAINT rebuilds_pkey PRIMARY KEY (projection, partition);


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
-- Name: chunks chunks_pkey; Type: CONSTRAINT; Schema: usher_snapshots; Owner: -
--

ALTER TABLE ONLY usher_snapshots.chunks
    ADD CONSTRAINT chunks_pkey PRIMARY KEY (version, partition, part, n);


--
-- Name: heads heads_pkey; Type: CONSTRAINT; Schema: usher_snapshots; Owner: -
--

ALTER TABLE ONLY usher_snapshots.heads
    ADD CONSTRAINT heads_pkey PRIMARY KEY (version, partition);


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
-- Name: checkpoints checkpoints_pkey; Type: CONSTRAINT; Schema: usher_webhooks; Owner: -
--

ALTER TABLE ONLY usher_webhooks.checkpoints
    ADD CONSTRAINT checkpoints_pkey PRIMARY KEY (projection, partition);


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
-- Name: changes_by_showing; Type: INDEX; Schema: analytics; Owner: -
--

CREATE INDEX changes_by_showing ON analytics.changes USING btree (opening, ((body ->> 'showing'::text)), at_offset);


--
-- Name: seat_events_by_booking; Type: INDEX; Schema: analytics; Owner: -
--

CREATE INDEX seat_events_by_booking ON analytics.seat_events USING btree (opening, booking) WHERE (booking IS NOT NULL);


--
-- Name: seat_events_by_hold; Type: INDEX; Schema: analytics; Owner: -
--

CREATE INDEX seat_events_by_hold ON analytics.seat_events USING btree (opening, hold) WHERE (what = ANY (ARRAY['held'::text, 'swapped'::text]));


--
-- Name: archived_tickets_waiting; Type: INDEX; Schema: public; Owner: -
--

CREATE INDEX archived_tickets_waiting ON public.archived_tickets USING btree (opening, ahead) WHERE (state = 'W'::"char");


--
-- Name: bookings_reference; Type: INDEX; Schema: public; Owner: -
--

CREATE UNIQUE INDEX bookings_reference ON public.bookings USING btree (opening, reference);


--
-- Name: bookings_with_fares; Type: INDEX; Schema: public; Owner: -
--

CREATE INDEX bookings_with_fares ON public.bookings USING btree (opening, showing) WHERE (fares IS NOT NULL);


--
-- Name: messages_waiting; Type: INDEX; Schema: usher_webhooks; Owner: -
--

CREATE INDEX messages_waiting ON usher_webhooks.messages USING btree (receiver, opening, at_offset, part) WHERE (died_at IS NULL);


--
-- Name: archived_tickets archived_tickets_opening_fkey; Type: FK CONSTRAINT; Schema: public; Owner: -
--

ALTER TABLE ONLY public.archived_tickets
    ADD CONSTRAINT archived_tickets_opening_fkey FOREIGN KEY (opening) REFERENCES public.archived_queues(opening) ON DELETE CASCADE;


--
-- Name: chunks chunks_version_partition_fkey; Type: FK CONSTRAINT; Schema: usher_snapshots; Owner: -
--

ALTER TABLE ONLY usher_snapshots.chunks
    ADD CONSTRAINT chunks_version_partition_fkey FOREIGN KEY (version, partition) REFERENCES usher_snapshots.heads(version, partition) ON DELETE CASCADE;


--
-- PostgreSQL database dump complete
--

\unrestrict akbT6sqlYVHmPx80HiUIwBtJG28S750DgRhTOtVclpyBtTUKvUagQ5aCZGgF4V1

