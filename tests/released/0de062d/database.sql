--
-- PostgreSQL database dump
--

\restrict PUTtQhJNPMf5kkgRTYyxpcYCti8KjsjOrhL2FbSKthOM5f8ARU4eAjKKBOlqhmY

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

COMMENT ON COLUMN analytics.freshness_v1.rehearsal IS 'Whether it was a rehearsal, and no sale.';


--
-- Name: COLUMN freshness_v1.as_of; Type: COMMENT; Schema: analytics; Owner: -
--

COMMENT ON COLUMN analytics.freshness_v1.as_of IS 'The partition, and the log position that the slowest of the projections has reached.';


--
-- Name: COLUMN freshness_v1.behind; Type: COMMENT; Schema: analytics; Owner: -
--

COMMENT ON COLUMN analytics.freshness_v1.behind IS 'How many records that projection has not applied yet.';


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

COMMENT ON VIEW analytics.booked_seats_v1 IS 'Every seat that was booked, including cancelled ones. A moved booking has only its new seats. Revenue is sum(paid - refunded); sales_v1 leaves out what staff sold.';


--
-- Name: COLUMN booked_seats_v1.opening; Type: COMMENT; Schema: analytics; Owner: -
--

COMMENT ON COLUMN analytics.booked_seats_v1.opening IS 'The opening''s id.';


--
-- Name: COLUMN booked_seats_v1.rehearsal; Type: COMMENT; Schema: analytics; Owner: -
--

COMMENT ON COLUMN analytics.booked_seats_v1.rehearsal IS 'Whether it was a rehearsal, and no sale.';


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

COMMENT ON COLUMN analytics.booked_seats_v1.zone IS 'As in seats_v1.';


--
-- Name: COLUMN booked_seats_v1."row"; Type: COMMENT; Schema: analytics; Owner: -
--

COMMENT ON COLUMN analytics.booked_seats_v1."row" IS 'As in seats_v1.';


--
-- Name: COLUMN booked_seats_v1.number; Type: COMMENT; Schema: analytics; Owner: -
--

COMMENT ON COLUMN analytics.booked_seats_v1.number IS 'As in seats_v1.';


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

COMMENT ON COLUMN analytics.booked_seats_v1.as_of IS 'As in freshness_v1.';


--
-- Name: COLUMN booked_seats_v1.behind; Type: COMMENT; Schema: analytics; Owner: -
--

COMMENT ON COLUMN analytics.booked_seats_v1.behind IS 'As in freshness_v1.';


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

COMMENT ON COLUMN analytics.bookings_v1.rehearsal IS 'Whether it was a rehearsal, and no sale.';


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

COMMENT ON COLUMN analytics.bookings_v1.amount IS 'What was paid for its current seats, in the currency''s smallest unit; null: it has no seats, or no price is known.';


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

COMMENT ON COLUMN analytics.bookings_v1.as_of IS 'As in freshness_v1.';


--
-- Name: COLUMN bookings_v1.behind; Type: COMMENT; Schema: analytics; Owner: -
--

COMMENT ON COLUMN analytics.bookings_v1.behind IS 'As in freshness_v1.';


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

COMMENT ON COLUMN analytics.channels_v1.rehearsal IS 'Whether it was a rehearsal, and no sale.';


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

COMMENT ON COLUMN analytics.channels_v1.as_of IS 'As in freshness_v1.';


--
-- Name: COLUMN channels_v1.behind; Type: COMMENT; Schema: analytics; Owner: -
--

COMMENT ON COLUMN analytics.channels_v1.behind IS 'As in freshness_v1.';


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

COMMENT ON COLUMN analytics.check_ins_v1.rehearsal IS 'Whether it was a rehearsal, and no sale.';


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

COMMENT ON COLUMN analytics.check_ins_v1.as_of IS 'As in freshness_v1.';


--
-- Name: COLUMN check_ins_v1.behind; Type: COMMENT; Schema: analytics; Owner: -
--

COMMENT ON COLUMN analytics.check_ins_v1.behind IS 'As in freshness_v1.';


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

COMMENT ON COLUMN analytics.estimates_v1.as_of IS 'As in freshness_v1.';


--
-- Name: COLUMN estimates_v1.behind; Type: COMMENT; Schema: analytics; Owner: -
--

COMMENT ON COLUMN analytics.estimates_v1.behind IS 'As in freshness_v1.';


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

COMMENT ON VIEW analytics.sales_v1 IS 'What is sold of each showing, by category.';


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

COMMENT ON COLUMN analytics.sales_v1.seats IS 'Seats that are not blocked; 0 for a cancelled showing.';


--
-- Name: COLUMN sales_v1.sold; Type: COMMENT; Schema: analytics; Owner: -
--

COMMENT ON COLUMN analytics.sales_v1.sold IS 'Seats that are booked, less cancelled ones, without the house''s.';


--
-- Name: COLUMN sales_v1.revenue; Type: COMMENT; Schema: analytics; Owner: -
--

COMMENT ON COLUMN analytics.sales_v1.revenue IS 'The amounts that the shop stated, or else the prices when the seats were held, in the currency''s smallest unit.';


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

COMMENT ON COLUMN analytics.evenings_v1.seats IS 'Seats that are not blocked, of all showings that are not cancelled.';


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

COMMENT ON COLUMN analytics.evenings_v1.as_of IS 'As in freshness_v1.';


--
-- Name: COLUMN evenings_v1.behind; Type: COMMENT; Schema: analytics; Owner: -
--

COMMENT ON COLUMN analytics.evenings_v1.behind IS 'As in freshness_v1.';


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

COMMENT ON COLUMN analytics.refunds_v1.rehearsal IS 'Whether it was a rehearsal, and no sale.';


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

COMMENT ON COLUMN analytics.refunds_v1.as_of IS 'As in freshness_v1.';


--
-- Name: COLUMN refunds_v1.behind; Type: COMMENT; Schema: analytics; Owner: -
--

COMMENT ON COLUMN analytics.refunds_v1.behind IS 'As in freshness_v1.';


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

COMMENT ON COLUMN analytics.seats_v1.amount IS 'Its current standard price, in the currency''s smallest unit; null: none is known.';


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

COMMENT ON COLUMN analytics.sell_through_v1.for_sale IS 'Seats of the hall at the minute''s end, without the blocked ones; 0 if the showing was cancelled by then.';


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

COMMENT ON COLUMN analytics.showings_v1.rehearsal IS 'Whether it was a rehearsal, and no sale.';


--
-- Name: COLUMN showings_v1.showing; Type: COMMENT; Schema: analytics; Owner: -
--

COMMENT ON COLUMN analytics.showings_v1.showing IS 'The showing''s id.';


--
-- Name: COLUMN showings_v1.title; Type: COMMENT; Schema: analytics; Owner: -
--

COMMENT ON COLUMN analytics.showings_v1.title IS 'What is shown.';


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

COMMENT ON COLUMN analytics.showings_v1.sold IS 'Seats that visitors and sales channels have booked and not cancelled.';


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

COMMENT ON COLUMN analytics.showings_v1.as_of IS 'As in freshness_v1.';


--
-- Name: COLUMN showings_v1.behind; Type: COMMENT; Schema: analytics; Owner: -
--

COMMENT ON COLUMN analytics.showings_v1.behind IS 'As in freshness_v1.';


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

COMMENT ON COLUMN analytics.visitors_v1.rehearsal IS 'Whether it was a rehearsal, and no sale.';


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

COMMENT ON COLUMN analytics.visitors_v1.as_of IS 'As in freshness_v1.';


--
-- Name: COLUMN visitors_v1.behind; Type: COMMENT; Schema: analytics; Owner: -
--

COMMENT ON COLUMN analytics.visitors_v1.behind IS 'As in freshness_v1.';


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

INSERT INTO analytics.changes VALUES ('staff', 3, 1, 0, 1798597040686, 'OpeningScheduled', '{"title": "Staff at work", "policy": {"misses": 1, "payment": "merchant", "capacity": 200, "max_seats": 4, "hold_for_s": 300, "stay_for_s": 600, "max_tickets": 2000000, "away_after_s": 600, "enter_within_s": 120, "max_extensions": 1, "booking_names_seats": true, "late_payment_grace_s": 600, "admissions_per_minute": null}, "opens_at": 1798597040672, "closes_at": 4102603200000, "drains_at": null}');
INSERT INTO analytics.changes VALUES ('staff', 3, 4, 0, 1798597040687, 'OpeningOpened', '{}');
INSERT INTO analytics.changes VALUES ('staff', 3, 38, 0, 1798597045517, 'ShowingChanged', '{"plan": "hall", "title": "Late evening", "showing": "evening", "released": ["S0"], "starts_at": 4105195200000, "time_zone": "Asia/Seoul"}');
INSERT INTO analytics.changes VALUES ('staff', 3, 39, 0, 1798597045555, 'HallChanged', '{"plan": "larger", "title": "Late evening", "showing": "evening", "released": ["S0"], "starts_at": 4105195200000, "time_zone": "Asia/Seoul"}');
INSERT INTO analytics.changes VALUES ('staff', 3, 1, 1, 1798597040686, 'Showing', '{"plan": "larger", "title": "Evening", "showing": "evening", "starts_at": 4105195200000, "time_zone": "Asia/Seoul"}');
INSERT INTO analytics.changes VALUES ('fares', 3, 40, 0, 1798597047620, 'OpeningScheduled', '{"title": "Fares", "policy": {"misses": 1, "phases": [{"join": "claim", "groups": ["fan-club"], "max_seats": null, "starts_at": "2099-01-01T00:00:00Z"}], "rejoin": true, "payment": "merchant", "capacity": 200, "max_seats": 4, "hold_for_s": 300, "stay_for_s": 600, "max_tickets": 2000000, "away_after_s": 600, "max_payment_s": 86400, "enter_within_s": 120, "max_extensions": 1, "max_per_source": 10, "return_within_s": 600, "late_payment_grace_s": 600, "admissions_per_minute": null, "only_while_seats_last": true, "waitlist_enter_within_s": 1800, "max_per_source_after_draw": 100}, "opens_at": 1798597047577, "closes_at": 4102603200000, "drains_at": null}');
INSERT INTO analytics.changes VALUES ('fares', 3, 43, 0, 1798597047623, 'OpeningOpened', '{}');
INSERT INTO analytics.changes VALUES ('fares', 3, 84, 0, 1798597050709, 'OpeningRescheduled', '{"at": 1798597050709, "title": "Fares", "poster": "https://example.com/new.png", "opens_at": 1798597047577, "closes_at": 4102603200000, "drains_at": null}');
INSERT INTO analytics.changes VALUES ('fares', 3, 85, 0, 1798597050746, 'PolicyChanged', '{"at": 1798597050746, "policy": {"misses": 1, "phases": [{"join": "claim", "groups": ["fan-club"], "max_seats": null, "starts_at": "2099-01-01T00:00:00Z"}], "rejoin": true, "payment": "merchant", "capacity": 200, "max_seats": 4, "hold_for_s": 300, "stay_for_s": 600, "max_tickets": 2000000, "away_after_s": 600, "max_payment_s": 86400, "enter_within_s": 120, "max_extensions": 1, "max_per_source": 5, "return_within_s": 600, "late_payment_grace_s": 600, "admissions_per_minute": null, "only_while_seats_last": true, "waitlist_enter_within_s": 1800, "max_per_source_after_draw": 100}, "changed": ["max_per_source"]}');
INSERT INTO analytics.changes VALUES ('fares', 3, 87, 0, 1798597050814, 'HallChanged', '{"plan": "larger", "title": "Evening", "venue": "Gangnam", "prices": {"category_prices": {"All": {"amount": 13000, "currency": "KRW"}}}, "region": "Seoul", "ends_at": 4105202400000, "showing": "evening", "released": ["S0"], "starts_at": 4105195200000, "external_id": "show-1"}');
INSERT INTO analytics.changes VALUES ('fares', 3, 40, 1, 1798597047620, 'Showing', '{"plan": "larger", "title": "Evening", "venue": "Gangnam", "prices": {"category_prices": {"All": {"amount": 13000, "currency": "KRW"}}}, "region": "Seoul", "ends_at": 4105202400000, "showing": "evening", "starts_at": 4105195200000, "external_id": "show-1"}');
INSERT INTO analytics.changes VALUES ('fares', 3, 88, 0, 1798597050849, 'ShowingChanged', '{"plan": "larger", "title": "Evening", "venue": "Gangnam", "prices": {"category_prices": {"All": {"amount": 14000, "currency": "KRW"}}}, "region": "Seoul", "ends_at": 4105202400000, "showing": "evening", "released": ["S0"], "starts_at": 4105195200000, "external_id": "show-1"}');
INSERT INTO analytics.changes VALUES ('fares', 3, 89, 0, 1798597050879, 'Showing', '{"plan": "larger", "title": "Late", "venue": "Jamsil", "showing": "late", "starts_at": 4105281600000}');
INSERT INTO analytics.changes VALUES ('channels', 3, 91, 0, 1798597051719, 'OpeningScheduled', '{"title": "Channels", "policy": {"misses": 1, "payment": "none", "capacity": 200, "max_seats": 4, "hold_for_s": 300, "stay_for_s": 600, "max_tickets": 3000000, "away_after_s": 10, "enter_within_s": 5, "max_extensions": 1, "max_per_source": 1, "late_payment_grace_s": 600, "admissions_per_minute": null, "only_while_seats_last": true, "max_per_source_after_draw": 1}, "opens_at": 1798597051712, "closes_at": 4102603200000, "drains_at": null}');
INSERT INTO analytics.changes VALUES ('channels', 3, 91, 1, 1798597051719, 'Showing', '{"plan": "hall", "title": "Evening", "showing": "evening", "starts_at": 4105195200000}');
INSERT INTO analytics.changes VALUES ('channels', 3, 94, 0, 1798597051719, 'OpeningOpened', '{}');
INSERT INTO analytics.changes VALUES ('channels', 3, 128, 0, 1798597068492, 'GateChanged', '{"at": 1798597068492, "bypass": true, "rollover": false}');
INSERT INTO analytics.changes VALUES ('channels', 3, 129, 0, 1798597068583, 'PolicyChanged', '{"at": 1798597068583, "policy": {"misses": 1, "payment": "none", "capacity": 200, "max_seats": 4, "hold_for_s": 300, "stay_for_s": 600, "max_tickets": 4000000, "away_after_s": 10, "enter_within_s": 5, "max_extensions": 1, "max_per_source": 1, "late_payment_grace_s": 600, "admissions_per_minute": null, "only_while_seats_last": true, "max_per_source_after_draw": 1}, "changed": ["max_tickets"]}');
INSERT INTO analytics.changes VALUES ('evening', 0, 8, 0, 1798597069052, 'OpeningScheduled', '{"title": "A journey", "policy": {"misses": 1, "payment": "none", "capacity": 10, "max_seats": 4, "hold_for_s": 300, "stay_for_s": 600, "max_tickets": 2000000, "away_after_s": 600, "enter_within_s": 60, "max_extensions": 1, "late_payment_grace_s": 600, "admissions_per_minute": null}, "opens_at": 1798597071041, "closes_at": 1798600669041, "drains_at": null}');
INSERT INTO analytics.changes VALUES ('evening', 0, 8, 1, 1798597069052, 'Showing', '{"plan": "hall", "title": "Evening", "showing": "evening", "starts_at": 1893528000000}');
INSERT INTO analytics.changes VALUES ('evening', 0, 13, 0, 1798597071041, 'OpeningOpened', '{}');
INSERT INTO analytics.changes VALUES ('claims', 1, 1, 0, 1798597071236, 'OpeningScheduled', '{"title": "For years", "policy": {"join": "claim", "misses": 1, "payment": "merchant", "capacity": 10, "max_seats": 4, "hold_for_s": 300, "stay_for_s": 600, "max_tickets": 2000000, "away_after_s": 600, "enter_within_s": 120, "max_extensions": 1, "late_payment_grace_s": 600, "admissions_per_minute": null}, "opens_at": 4102516800000, "closes_at": 4102603200000, "drains_at": null}');
INSERT INTO analytics.changes VALUES ('claims', 1, 1, 1, 1798597071236, 'Showing', '{"plan": "hall", "title": "Evening", "showing": "evening", "starts_at": 4105195200000}');
INSERT INTO analytics.changes VALUES ('lobby', 2, 1, 0, 1798597071296, 'OpeningScheduled', '{"title": "For years", "policy": {"misses": 1, "payment": "merchant", "capacity": 10, "max_seats": 4, "hold_for_s": 300, "stay_for_s": 600, "max_tickets": 2000000, "away_after_s": 600, "enter_within_s": 120, "max_extensions": 1, "late_payment_grace_s": 600, "admissions_per_minute": null}, "opens_at": 4102516800000, "closes_at": 4102603200000, "drains_at": null}');
INSERT INTO analytics.changes VALUES ('lobby', 2, 1, 1, 1798597071296, 'Showing', '{"plan": "hall", "title": "Evening", "showing": "evening", "starts_at": 4105195200000}');


--
-- Data for Name: check_ins; Type: TABLE DATA; Schema: analytics; Owner: -
--

INSERT INTO analytics.check_ins VALUES ('staff', 3, '423e8c6b-642e-4937-8c0a-d0e22038106d', 33, 1798597045167, '43704eb7-faa7-407e-90ad-922433a59285', '99b6333569c2e999985f7a44f7e3b1fa295062a2d0aff5a1cbdc1a59ed3b324a', '{}', 1798597045167, NULL);
INSERT INTO analytics.check_ins VALUES ('fares', 3, '3085563d-a072-4f7d-90a2-b47f3cc47315', 75, 1798597050428, '62387618-429b-488c-8b95-d3922f622a55', '06e55b633481f7bb072957eabcf110c972e86691c3cfedabe088024bffe42f23', '{S2}', 1798597050428, 1798597050471);
INSERT INTO analytics.check_ins VALUES ('fares', 3, '3085563d-a072-4f7d-90a2-b47f3cc47315', 78, 1798597050536, '60b21389-7f95-4386-99ab-8e2ebab1e41e', '06e55b633481f7bb072957eabcf110c972e86691c3cfedabe088024bffe42f23', '{S1}', 1798597050536, NULL);


--
-- Data for Name: conflicts; Type: TABLE DATA; Schema: analytics; Owner: -
--



--
-- Data for Name: halls; Type: TABLE DATA; Schema: analytics; Owner: -
--

INSERT INTO analytics.halls VALUES ('staff', 3, 'evening', 1, 'hall', true);
INSERT INTO analytics.halls VALUES ('staff', 3, 'evening', 39, 'larger', false);
INSERT INTO analytics.halls VALUES ('fares', 3, 'evening', 40, 'hall', true);
INSERT INTO analytics.halls VALUES ('fares', 3, 'evening', 87, 'larger', false);
INSERT INTO analytics.halls VALUES ('fares', 3, 'late', 89, 'larger', true);
INSERT INTO analytics.halls VALUES ('channels', 3, 'evening', 91, 'hall', true);
INSERT INTO analytics.halls VALUES ('evening', 0, 'evening', 8, 'hall', true);
INSERT INTO analytics.halls VALUES ('claims', 1, 'evening', 1, 'hall', true);
INSERT INTO analytics.halls VALUES ('lobby', 2, 'evening', 1, 'hall', true);


--
-- Data for Name: holds; Type: TABLE DATA; Schema: analytics; Owner: -
--

INSERT INTO analytics.holds VALUES ('staff', 3, '9ef23ad0-ddb7-494a-8626-ec8ddb2f8acc', '\x2e4abae76300f6dcc385b59952422629ec79a1fe3184665aa1105d22c5eab304', 'evening', 1, 0, 0, 3, 1798597040987, 1798597041192);
INSERT INTO analytics.holds VALUES ('staff', 3, 'af2a9554-105b-481a-89a6-f2f8cce59cb6', '\x9838cf8fa828ea9793cd893fc35e4128c04cc27ce66afc8224c915a454cc7d78', 'evening', 1, 0, 0, 3, 1798597042280, 1798597042433);
INSERT INTO analytics.holds VALUES ('staff', 3, '81c7ef33-2391-4266-b883-33ed0accbea8', '\x6fc84a51045faa7b08e3aa805008684e9712e3c4d69289e4f9b76a23271e85ef', 'evening', 1, 0, 0, 3, 1798597043479, 1798597043721);
INSERT INTO analytics.holds VALUES ('fares', 3, '03247101-d306-45b7-9b92-09eb6141c6e3', '\xdde7907781e185f48122b632b1a58ed8188eaa77fa349005e81c0b15cdd92d55', 'evening', 2, 1, 0, 3, 1798597047905, 1798597048077);
INSERT INTO analytics.holds VALUES ('fares', 3, '8dc999eb-b462-4cb5-a3bf-10fd40e6aeef', '\xefdbe3a3787c6235143327b3a9c9e897059268c5d4f8f099bab500cc9499acb6', 'evening', 2, 1, 0, 3, 1798597048330, 1798597048506);
INSERT INTO analytics.holds VALUES ('channels', 3, '2ac9d49b-68df-4c1b-8923-518859197907', '\x1911f32ea7f8aecc1e57966548f5d0adc27a97b0240886e4c0068619a4e30a71', 'evening', 1, 0, 0, 3, 1798597051960, 1798597051990);
INSERT INTO analytics.holds VALUES ('channels', 3, 'f2299836-e4dd-41ac-8915-8dfa73c34eaf', '\x0001922a2c93ed40000000000000000000000000000000000000000000000000', 'evening', 1, 0, 0, 3, 1798597052663, 1798597052700);
INSERT INTO analytics.holds VALUES ('evening', 0, 'a1d6b0ad-7121-4b14-9b33-6cf5ef618888', '\x2f06f8685d615f2f8881dfc28103f880a8c79bca9d241b245c219573ea27442d', 'evening', 2, 0, 0, 3, 1798597071124, 1798597071158);


--
-- Data for Name: marks; Type: TABLE DATA; Schema: analytics; Owner: -
--

INSERT INTO analytics.marks VALUES (0, 19, 19);
INSERT INTO analytics.marks VALUES (1, 4, 4);
INSERT INTO analytics.marks VALUES (2, 7, 7);
INSERT INTO analytics.marks VALUES (3, 132, 132);


--
-- Data for Name: openings; Type: TABLE DATA; Schema: analytics; Owner: -
--

INSERT INTO analytics.openings VALUES ('staff', 3, 'Staff at work', 1798597040672);
INSERT INTO analytics.openings VALUES ('fares', 3, 'Fares', 1798597047577);
INSERT INTO analytics.openings VALUES ('channels', 3, 'Channels', 1798597051712);
INSERT INTO analytics.openings VALUES ('evening', 0, 'A journey', 1798597071041);
INSERT INTO analytics.openings VALUES ('lobby', 2, 'For years', 4102516800000);
INSERT INTO analytics.openings VALUES ('claims', 1, 'For years', 4102516800000);


--
-- Data for Name: outcome_marks; Type: TABLE DATA; Schema: analytics; Owner: -
--

INSERT INTO analytics.outcome_marks VALUES (1, 4);
INSERT INTO analytics.outcome_marks VALUES (2, 7);
INSERT INTO analytics.outcome_marks VALUES (0, 19);
INSERT INTO analytics.outcome_marks VALUES (3, 132);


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
INSERT INTO analytics.plans VALUES ('lobby', 2, 'hall', 1, 0, '{S0}', '{S0}', 'Hall');
INSERT INTO analytics.plans VALUES ('claims', 1, 'hall', 1, 0, '{S0}', '{S0}', 'Hall');


--
-- Data for Name: refunds; Type: TABLE DATA; Schema: analytics; Owner: -
--

INSERT INTO analytics.refunds VALUES ('staff', 3, '9a2d5a28-8cf5-45a8-a5ca-3a0b76c7e1f9', 0, 35, 1798597045314, NULL, NULL, '["S3"]', '{}', 1798597045368);
INSERT INTO analytics.refunds VALUES ('fares', 3, '91c73206-d551-4dfa-9b6c-f28487b92b5e', 0, 53, 1798597048134, '03247101-d306-45b7-9b92-09eb6141c6e3', 'already-booked', '[]', '{"S1": {"price": {"amount": 10000, "currency": "KRW"}, "ticket_type": "Adult"}, "S3": {"price": {"amount": 8000, "currency": "KRW"}, "ticket_type": "Youth"}}', NULL);
INSERT INTO analytics.refunds VALUES ('fares', 3, '0af036ce-f38d-4cb4-a63e-22d52dc9b434', 0, 63, 1798597048576, '8dc999eb-b462-4cb5-a3bf-10fd40e6aeef', 'already-booked', '[]', '{"S3": {"price": {"amount": 10000, "currency": "KRW"}, "ticket_type": "Adult"}, "S4": {"price": {"amount": 8000, "currency": "KRW"}, "ticket_type": "Youth"}}', NULL);
INSERT INTO analytics.refunds VALUES ('fares', 3, 'bd4e77c5-eb06-478b-acf7-2b2be5a110e7', 1, 79, 1798597050579, NULL, NULL, '["S4"]', '{"S3": {"price": {"amount": 10000, "currency": "KRW"}, "ticket_type": "Adult"}, "S4": {"price": {"amount": 8000, "currency": "KRW"}, "ticket_type": "Youth"}}', NULL);


--
-- Data for Name: refusals; Type: TABLE DATA; Schema: analytics; Owner: -
--

INSERT INTO analytics.refusals VALUES ('evening', 0, 18, 1798597069154, 1798597072910, 'not-your-turn', 27);
INSERT INTO analytics.refusals VALUES ('channels', 3, 131, 1798597052748, 1798597072922, 'source-limit', 15);


--
-- Data for Name: sales; Type: TABLE DATA; Schema: analytics; Owner: -
--

INSERT INTO analytics.sales VALUES ('staff', 3, 1, 'evening', 1798597040686, 0, 0, 0);
INSERT INTO analytics.sales VALUES ('staff', 3, 11, 'evening', 1798597041192, 1, 0, 0);
INSERT INTO analytics.sales VALUES ('staff', 3, 20, 'evening', 1798597042433, 1, 0, 0);
INSERT INTO analytics.sales VALUES ('staff', 3, 29, 'evening', 1798597043721, 1, 0, 0);
INSERT INTO analytics.sales VALUES ('staff', 3, 35, 'evening', 1798597045314, 0, 1, 0);
INSERT INTO analytics.sales VALUES ('staff', 3, 39, 'evening', 1798597045555, 0, 0, -1);
INSERT INTO analytics.sales VALUES ('fares', 3, 40, 'evening', 1798597047620, 0, 0, 0);
INSERT INTO analytics.sales VALUES ('fares', 3, 52, 'evening', 1798597048077, 2, 0, 0);
INSERT INTO analytics.sales VALUES ('fares', 3, 62, 'evening', 1798597048506, 2, 0, 0);
INSERT INTO analytics.sales VALUES ('fares', 3, 79, 'evening', 1798597050579, 0, 1, 0);
INSERT INTO analytics.sales VALUES ('fares', 3, 80, 'evening', 1798597050579, 0, 0, 1);
INSERT INTO analytics.sales VALUES ('fares', 3, 87, 'evening', 1798597050814, 0, 0, -1);
INSERT INTO analytics.sales VALUES ('fares', 3, 89, 'late', 1798597050879, 0, 0, 0);
INSERT INTO analytics.sales VALUES ('channels', 3, 91, 'evening', 1798597051719, 0, 0, 0);
INSERT INTO analytics.sales VALUES ('channels', 3, 100, 'evening', 1798597051990, 1, 0, 0);
INSERT INTO analytics.sales VALUES ('channels', 3, 104, 'evening', 1798597052700, 1, 0, 0);
INSERT INTO analytics.sales VALUES ('evening', 0, 8, 'evening', 1798597069052, 0, 0, 0);
INSERT INTO analytics.sales VALUES ('lobby', 2, 1, 'evening', 1798597071296, 0, 0, 0);
INSERT INTO analytics.sales VALUES ('evening', 0, 17, 'evening', 1798597071158, 2, 0, 0);
INSERT INTO analytics.sales VALUES ('claims', 1, 1, 'evening', 1798597071236, 0, 0, 0);


--
-- Data for Name: seat_events; Type: TABLE DATA; Schema: analytics; Owner: -
--

INSERT INTO analytics.seat_events VALUES ('staff', 3, 8, 0, 1798597040987, 'held', '9ef23ad0-ddb7-494a-8626-ec8ddb2f8acc', NULL, '\x2e4abae76300f6dcc385b59952422629ec79a1fe3184665aa1105d22c5eab304', 'evening', '["S1"]', NULL, 1, NULL);
INSERT INTO analytics.seat_events VALUES ('staff', 3, 9, 0, 1798597041054, 'paying', '9ef23ad0-ddb7-494a-8626-ec8ddb2f8acc', NULL, '\x2e4abae76300f6dcc385b59952422629ec79a1fe3184665aa1105d22c5eab304', '', '[]', NULL, 1, NULL);
INSERT INTO analytics.seat_events VALUES ('staff', 3, 11, 0, 1798597041192, 'booked', '9ef23ad0-ddb7-494a-8626-ec8ddb2f8acc', '423e8c6b-642e-4937-8c0a-d0e22038106d', '\x2e4abae76300f6dcc385b59952422629ec79a1fe3184665aa1105d22c5eab304', 'evening', '["S1"]', NULL, 1, NULL);
INSERT INTO analytics.seat_events VALUES ('staff', 3, 17, 0, 1798597042280, 'held', 'af2a9554-105b-481a-89a6-f2f8cce59cb6', NULL, '\x9838cf8fa828ea9793cd893fc35e4128c04cc27ce66afc8224c915a454cc7d78', 'evening', '["S2"]', NULL, 1, NULL);
INSERT INTO analytics.seat_events VALUES ('staff', 3, 18, 0, 1798597042302, 'paying', 'af2a9554-105b-481a-89a6-f2f8cce59cb6', NULL, '\x9838cf8fa828ea9793cd893fc35e4128c04cc27ce66afc8224c915a454cc7d78', '', '[]', NULL, 1, NULL);
INSERT INTO analytics.seat_events VALUES ('staff', 3, 20, 0, 1798597042433, 'booked', 'af2a9554-105b-481a-89a6-f2f8cce59cb6', '2c5a8629-a7da-435a-964a-f037a6babd4c', '\x9838cf8fa828ea9793cd893fc35e4128c04cc27ce66afc8224c915a454cc7d78', 'evening', '["S2"]', NULL, 1, NULL);
INSERT INTO analytics.seat_events VALUES ('staff', 3, 26, 0, 1798597043479, 'held', '81c7ef33-2391-4266-b883-33ed0accbea8', NULL, '\x6fc84a51045faa7b08e3aa805008684e9712e3c4d69289e4f9b76a23271e85ef', 'evening', '["S3"]', NULL, 1, NULL);
INSERT INTO analytics.seat_events VALUES ('staff', 3, 27, 0, 1798597043531, 'paying', '81c7ef33-2391-4266-b883-33ed0accbea8', NULL, '\x6fc84a51045faa7b08e3aa805008684e9712e3c4d69289e4f9b76a23271e85ef', '', '[]', NULL, 1, NULL);
INSERT INTO analytics.seat_events VALUES ('staff', 3, 29, 0, 1798597043721, 'booked', '81c7ef33-2391-4266-b883-33ed0accbea8', '9a2d5a28-8cf5-45a8-a5ca-3a0b76c7e1f9', '\x6fc84a51045faa7b08e3aa805008684e9712e3c4d69289e4f9b76a23271e85ef', 'evening', '["S3"]', NULL, 1, NULL);
INSERT INTO analytics.seat_events VALUES ('staff', 3, 34, 0, 1798597045232, 'moved_from', NULL, '2c5a8629-a7da-435a-964a-f037a6babd4c', '\x9838cf8fa828ea9793cd893fc35e4128c04cc27ce66afc8224c915a454cc7d78', 'evening', '["S2"]', NULL, 1, NULL);
INSERT INTO analytics.seat_events VALUES ('staff', 3, 34, 1, 1798597045232, 'moved_to', NULL, '2c5a8629-a7da-435a-964a-f037a6babd4c', '\x9838cf8fa828ea9793cd893fc35e4128c04cc27ce66afc8224c915a454cc7d78', 'evening', '["S4"]', NULL, 1, NULL);
INSERT INTO analytics.seat_events VALUES ('staff', 3, 35, 0, 1798597045314, 'cancelled', NULL, '9a2d5a28-8cf5-45a8-a5ca-3a0b76c7e1f9', '\x6fc84a51045faa7b08e3aa805008684e9712e3c4d69289e4f9b76a23271e85ef', 'evening', '["S3"]', NULL, 1, NULL);
INSERT INTO analytics.seat_events VALUES ('fares', 3, 48, 0, 1798597047905, 'held', '03247101-d306-45b7-9b92-09eb6141c6e3', NULL, '\xdde7907781e185f48122b632b1a58ed8188eaa77fa349005e81c0b15cdd92d55', 'evening', '["S1"]', NULL, 1, '{"S1": {"price": {"amount": 13000, "currency": "KRW"}, "ticket_type": "Adult"}}');
INSERT INTO analytics.seat_events VALUES ('fares', 3, 49, 0, 1798597047946, 'swapped', '03247101-d306-45b7-9b92-09eb6141c6e3', NULL, '\xdde7907781e185f48122b632b1a58ed8188eaa77fa349005e81c0b15cdd92d55', 'evening', '["S1", "S3"]', NULL, 1, '{"S1": {"price": {"amount": 13000, "currency": "KRW"}, "ticket_type": "Adult"}, "S3": {"price": {"amount": 9000, "currency": "KRW"}, "ticket_type": "Youth"}}');
INSERT INTO analytics.seat_events VALUES ('fares', 3, 50, 0, 1798597047991, 'paying', '03247101-d306-45b7-9b92-09eb6141c6e3', NULL, '\xdde7907781e185f48122b632b1a58ed8188eaa77fa349005e81c0b15cdd92d55', '', '[]', NULL, 1, NULL);
INSERT INTO analytics.seat_events VALUES ('fares', 3, 52, 0, 1798597048077, 'booked', '03247101-d306-45b7-9b92-09eb6141c6e3', '3085563d-a072-4f7d-90a2-b47f3cc47315', '\xdde7907781e185f48122b632b1a58ed8188eaa77fa349005e81c0b15cdd92d55', 'evening', '["S1", "S3"]', NULL, 1, '{"S1": {"price": {"amount": 10000, "currency": "KRW"}, "ticket_type": "Adult"}, "S3": {"price": {"amount": 8000, "currency": "KRW"}, "ticket_type": "Youth"}}');
INSERT INTO analytics.seat_events VALUES ('fares', 3, 53, 0, 1798597048134, 'refund', '03247101-d306-45b7-9b92-09eb6141c6e3', '91c73206-d551-4dfa-9b6c-f28487b92b5e', '\xdde7907781e185f48122b632b1a58ed8188eaa77fa349005e81c0b15cdd92d55', '', '[]', 'already-booked', 1, NULL);
INSERT INTO analytics.seat_events VALUES ('fares', 3, 54, 0, 1798597048216, 'moved_from', NULL, '3085563d-a072-4f7d-90a2-b47f3cc47315', '\xdde7907781e185f48122b632b1a58ed8188eaa77fa349005e81c0b15cdd92d55', 'evening', '["S3"]', NULL, 1, '{"S3": {"price": {"amount": 8000, "currency": "KRW"}, "ticket_type": "Youth"}}');
INSERT INTO analytics.seat_events VALUES ('fares', 3, 54, 1, 1798597048216, 'moved_to', NULL, '3085563d-a072-4f7d-90a2-b47f3cc47315', '\xdde7907781e185f48122b632b1a58ed8188eaa77fa349005e81c0b15cdd92d55', 'evening', '["S2"]', NULL, 1, '{"S2": {"price": {"amount": 8000, "currency": "KRW"}, "ticket_type": "Youth"}}');
INSERT INTO analytics.seat_events VALUES ('fares', 3, 58, 0, 1798597048330, 'held', '8dc999eb-b462-4cb5-a3bf-10fd40e6aeef', NULL, '\xefdbe3a3787c6235143327b3a9c9e897059268c5d4f8f099bab500cc9499acb6', 'evening', '["S3"]', NULL, 1, '{"S3": {"price": {"amount": 13000, "currency": "KRW"}, "ticket_type": "Adult"}}');
INSERT INTO analytics.seat_events VALUES ('fares', 3, 59, 0, 1798597048358, 'swapped', '8dc999eb-b462-4cb5-a3bf-10fd40e6aeef', NULL, '\xefdbe3a3787c6235143327b3a9c9e897059268c5d4f8f099bab500cc9499acb6', 'evening', '["S3", "S4"]', NULL, 1, '{"S3": {"price": {"amount": 13000, "currency": "KRW"}, "ticket_type": "Adult"}, "S4": {"price": {"amount": 9000, "currency": "KRW"}, "ticket_type": "Youth"}}');
INSERT INTO analytics.seat_events VALUES ('fares', 3, 60, 0, 1798597048396, 'paying', '8dc999eb-b462-4cb5-a3bf-10fd40e6aeef', NULL, '\xefdbe3a3787c6235143327b3a9c9e897059268c5d4f8f099bab500cc9499acb6', '', '[]', NULL, 1, NULL);
INSERT INTO analytics.seat_events VALUES ('fares', 3, 62, 0, 1798597048506, 'booked', '8dc999eb-b462-4cb5-a3bf-10fd40e6aeef', 'bd4e77c5-eb06-478b-acf7-2b2be5a110e7', '\xefdbe3a3787c6235143327b3a9c9e897059268c5d4f8f099bab500cc9499acb6', 'evening', '["S3", "S4"]', NULL, 1, '{"S3": {"price": {"amount": 10000, "currency": "KRW"}, "ticket_type": "Adult"}, "S4": {"price": {"amount": 8000, "currency": "KRW"}, "ticket_type": "Youth"}}');
INSERT INTO analytics.seat_events VALUES ('fares', 3, 63, 0, 1798597048576, 'refund', '8dc999eb-b462-4cb5-a3bf-10fd40e6aeef', '0af036ce-f38d-4cb4-a63e-22d52dc9b434', '\xefdbe3a3787c6235143327b3a9c9e897059268c5d4f8f099bab500cc9499acb6', '', '[]', 'already-booked', 1, NULL);
INSERT INTO analytics.seat_events VALUES ('fares', 3, 79, 0, 1798597050579, 'cancelled', NULL, 'bd4e77c5-eb06-478b-acf7-2b2be5a110e7', '\xefdbe3a3787c6235143327b3a9c9e897059268c5d4f8f099bab500cc9499acb6', 'evening', '["S4"]', NULL, 1, '{"S4": {"price": {"amount": 8000, "currency": "KRW"}, "ticket_type": "Youth"}}');
INSERT INTO analytics.seat_events VALUES ('fares', 3, 80, 0, 1798597050579, 'blocked', NULL, NULL, NULL, 'evening', '["S4"]', NULL, 1, NULL);
INSERT INTO analytics.seat_events VALUES ('channels', 3, 99, 0, 1798597051960, 'held', '2ac9d49b-68df-4c1b-8923-518859197907', NULL, '\x1911f32ea7f8aecc1e57966548f5d0adc27a97b0240886e4c0068619a4e30a71', 'evening', '["S0"]', NULL, 1, NULL);
INSERT INTO analytics.seat_events VALUES ('channels', 3, 100, 0, 1798597051990, 'booked', '2ac9d49b-68df-4c1b-8923-518859197907', '414e23a3-1d8d-4681-a5a9-21058337ce93', '\x1911f32ea7f8aecc1e57966548f5d0adc27a97b0240886e4c0068619a4e30a71', 'evening', '["S0"]', NULL, 1, NULL);
INSERT INTO analytics.seat_events VALUES ('channels', 3, 103, 0, 1798597052663, 'held', 'f2299836-e4dd-41ac-8915-8dfa73c34eaf', NULL, '\x0001922a2c93ed40000000000000000000000000000000000000000000000000', 'evening', '["S1"]', NULL, 1, NULL);
INSERT INTO analytics.seat_events VALUES ('channels', 3, 104, 0, 1798597052700, 'booked', 'f2299836-e4dd-41ac-8915-8dfa73c34eaf', 'a5e87955-3068-4277-bd9f-05e87eb4771b', '\x0001922a2c93ed40000000000000000000000000000000000000000000000000', 'evening', '["S1"]', NULL, 1, NULL);
INSERT INTO analytics.seat_events VALUES ('evening', 0, 16, 0, 1798597071124, 'held', 'a1d6b0ad-7121-4b14-9b33-6cf5ef618888', NULL, '\x2f06f8685d615f2f8881dfc28103f880a8c79bca9d241b245c219573ea27442d', 'evening', '["S7", "S8"]', NULL, 1, NULL);
INSERT INTO analytics.seat_events VALUES ('evening', 0, 17, 0, 1798597071158, 'booked', 'a1d6b0ad-7121-4b14-9b33-6cf5ef618888', '57fffee6-6273-4a6d-9221-bf053b885325', '\x2f06f8685d615f2f8881dfc28103f880a8c79bca9d241b245c219573ea27442d', 'evening', '["S7", "S8"]', NULL, 1, NULL);


--
-- Data for Name: showings; Type: TABLE DATA; Schema: analytics; Owner: -
--

INSERT INTO analytics.showings VALUES ('staff', 3, 'evening', 'Late evening', 4105195200000, 6, 'larger');
INSERT INTO analytics.showings VALUES ('fares', 3, 'evening', 'Evening', 4105195200000, 5, 'larger');
INSERT INTO analytics.showings VALUES ('fares', 3, 'late', 'Late', 4105281600000, 6, 'larger');
INSERT INTO analytics.showings VALUES ('channels', 3, 'evening', 'Evening', 4105195200000, 5, 'hall');
INSERT INTO analytics.showings VALUES ('evening', 0, 'evening', 'Evening', 1893528000000, 40, 'hall');
INSERT INTO analytics.showings VALUES ('lobby', 2, 'evening', 'Evening', 4105195200000, 1, 'hall');
INSERT INTO analytics.showings VALUES ('claims', 1, 'evening', 'Evening', 4105195200000, 1, 'hall');


--
-- Data for Name: statuses; Type: TABLE DATA; Schema: analytics; Owner: -
--

INSERT INTO analytics.statuses VALUES ('staff', 3, '\x2e4abae76300f6dcc385b59952422629ec79a1fe3184665aa1105d22c5eab304', 'finished', 1798597041192);
INSERT INTO analytics.statuses VALUES ('staff', 3, '\x9838cf8fa828ea9793cd893fc35e4128c04cc27ce66afc8224c915a454cc7d78', 'finished', 1798597042433);
INSERT INTO analytics.statuses VALUES ('staff', 3, '\x6fc84a51045faa7b08e3aa805008684e9712e3c4d69289e4f9b76a23271e85ef', 'finished', 1798597043721);
INSERT INTO analytics.statuses VALUES ('fares', 3, '\xdde7907781e185f48122b632b1a58ed8188eaa77fa349005e81c0b15cdd92d55', 'finished', 1798597048077);
INSERT INTO analytics.statuses VALUES ('fares', 3, '\xefdbe3a3787c6235143327b3a9c9e897059268c5d4f8f099bab500cc9499acb6', 'finished', 1798597048506);
INSERT INTO analytics.statuses VALUES ('fares', 3, '\x5df411923f8058a8c998558604517e0d2df36f550be2f51567bf2203cadea257', 'removed', 1798597050378);
INSERT INTO analytics.statuses VALUES ('fares', 3, '\x4b12ecaeaf9dcd05ed0efe4afb88b3e6973bdea42dabe33891d8bcc5400376c5', 'removed', 1798597050378);
INSERT INTO analytics.statuses VALUES ('fares', 3, '\x8ffa200fe8bc8e47fe0bbd972dae6d7d647d683fedf4e3e13efb92c3b390f40b', 'inside', 1798597050653);
INSERT INTO analytics.statuses VALUES ('channels', 3, '\x1911f32ea7f8aecc1e57966548f5d0adc27a97b0240886e4c0068619a4e30a71', 'finished', 1798597051990);
INSERT INTO analytics.statuses VALUES ('channels', 3, '\xabdaa8c9c64894bed1e69c018d5dcf94d9c00dd9da870e2593d42655809cf7a4', 'admitted', 1798597068203);
INSERT INTO analytics.statuses VALUES ('channels', 3, '\x4263caf66ea67ee4db80594aeda6743195ad0c11a9e65fc09230fc09f073b3e8', 'away', 1798597068203);
INSERT INTO analytics.statuses VALUES ('channels', 3, '\xe0a11444ab2c5f453340c6219f84600fa03e5bd250fc953c5cb207c5c241efc7', 'admitted', 1798597068583);
INSERT INTO analytics.statuses VALUES ('evening', 0, '\x2f06f8685d615f2f8881dfc28103f880a8c79bca9d241b245c219573ea27442d', 'finished', 1798597071158);


--
-- Data for Name: unpaid_bookings; Type: TABLE DATA; Schema: analytics; Owner: -
--

INSERT INTO analytics.unpaid_bookings VALUES ('evening', 0, '57fffee6-6273-4a6d-9221-bf053b885325');


--
-- Data for Name: visitors; Type: TABLE DATA; Schema: analytics; Owner: -
--

INSERT INTO analytics.visitors VALUES ('staff', 3, '\x2e4abae76300f6dcc385b59952422629ec79a1fe3184665aa1105d22c5eab304', 1798597040897, 1798597040897, 1798597040930, 1798597040987, 1798597041192);
INSERT INTO analytics.visitors VALUES ('staff', 3, '\x9838cf8fa828ea9793cd893fc35e4128c04cc27ce66afc8224c915a454cc7d78', 1798597042149, 1798597042149, 1798597042194, 1798597042280, 1798597042433);
INSERT INTO analytics.visitors VALUES ('staff', 3, '\x6fc84a51045faa7b08e3aa805008684e9712e3c4d69289e4f9b76a23271e85ef', 1798597043329, 1798597043329, 1798597043394, 1798597043479, 1798597043721);
INSERT INTO analytics.visitors VALUES ('fares', 3, '\xdde7907781e185f48122b632b1a58ed8188eaa77fa349005e81c0b15cdd92d55', 1798597047833, 1798597047833, 1798597047858, 1798597047905, 1798597048077);
INSERT INTO analytics.visitors VALUES ('fares', 3, '\x4b12ecaeaf9dcd05ed0efe4afb88b3e6973bdea42dabe33891d8bcc5400376c5', 1798597048733, NULL, NULL, NULL, NULL);
INSERT INTO analytics.visitors VALUES ('fares', 3, '\x5df411923f8058a8c998558604517e0d2df36f550be2f51567bf2203cadea257', 1798597048700, NULL, NULL, NULL, NULL);
INSERT INTO analytics.visitors VALUES ('fares', 3, '\xefdbe3a3787c6235143327b3a9c9e897059268c5d4f8f099bab500cc9499acb6', 1798597048271, 1798597048271, 1798597048298, 1798597048330, 1798597048506);
INSERT INTO analytics.visitors VALUES ('fares', 3, '\x8ffa200fe8bc8e47fe0bbd972dae6d7d647d683fedf4e3e13efb92c3b390f40b', 1798597048623, 1798597050621, 1798597050653, NULL, NULL);
INSERT INTO analytics.visitors VALUES ('channels', 3, '\x1911f32ea7f8aecc1e57966548f5d0adc27a97b0240886e4c0068619a4e30a71', 1798597051848, 1798597051848, 1798597051900, 1798597051960, 1798597051990);
INSERT INTO analytics.visitors VALUES ('channels', 3, '\x4263caf66ea67ee4db80594aeda6743195ad0c11a9e65fc09230fc09f073b3e8', 1798597052737, 1798597052737, NULL, NULL, NULL);
INSERT INTO analytics.visitors VALUES ('channels', 3, '\xabdaa8c9c64894bed1e69c018d5dcf94d9c00dd9da870e2593d42655809cf7a4', 1798597068203, 1798597068203, NULL, NULL, NULL);
INSERT INTO analytics.visitors VALUES ('channels', 3, '\xe0a11444ab2c5f453340c6219f84600fa03e5bd250fc953c5cb207c5c241efc7', 1798597068298, 1798597068305, 1798597068330, NULL, NULL);
INSERT INTO analytics.visitors VALUES ('lobby', 2, '\x56ff77d146bd11fa928c96f3e2a4548354d274249e81862530cbcaf1cd74bcc9', 1798597071321, NULL, NULL, NULL, NULL);
INSERT INTO analytics.visitors VALUES ('evening', 0, '\x2f06f8685d615f2f8881dfc28103f880a8c79bca9d241b245c219573ea27442d', 1798597069102, 1798597071041, 1798597071083, 1798597071124, 1798597071158);
INSERT INTO analytics.visitors VALUES ('lobby', 2, '\xf16142cddf9853266f946e320f6a748e9cd9384db3f657d8a34630592c140f3c', 1798597071395, NULL, NULL, NULL, NULL);
INSERT INTO analytics.visitors VALUES ('lobby', 2, '\xfd11488f1fa769fd515f060c8882f825a372aeaac43124402e3e7a0a91193bed', 1798597071379, NULL, NULL, NULL, NULL);
INSERT INTO analytics.visitors VALUES ('lobby', 2, '\xbae57f68a68527f9c433a3c3f68ac3265af062e97affa275a93a53cf36d19b60', 1798597071409, NULL, NULL, NULL, NULL);
INSERT INTO analytics.visitors VALUES ('lobby', 2, '\xa963581875d108e084b649c19bf04b73fa9eefcd10e85ec57ed94344777ddb87', 1798597071348, NULL, NULL, NULL, NULL);
INSERT INTO analytics.visitors VALUES ('claims', 1, '\x09b38d142a250a95a28f7fd83c7bfcba7a435fee33eda4570d75aa2dd1c9f166', 1798597071277, NULL, NULL, NULL, NULL);


--
-- Data for Name: watermarks; Type: TABLE DATA; Schema: analytics; Owner: -
--

INSERT INTO analytics.watermarks VALUES (2, 7, 1798597071409);
INSERT INTO analytics.watermarks VALUES (1, 4, 1798597071277);
INSERT INTO analytics.watermarks VALUES (0, 19, 1798597072910);
INSERT INTO analytics.watermarks VALUES (3, 132, 1798597072922);


--
-- Data for Name: withheld; Type: TABLE DATA; Schema: analytics; Owner: -
--

INSERT INTO analytics.withheld VALUES ('fares', 3, 'evening', 'S4', 80, true);


--
-- Data for Name: _sqlx_migrations; Type: TABLE DATA; Schema: public; Owner: -
--

INSERT INTO public._sqlx_migrations VALUES (1, 'views', '2026-12-30 02:17:15.385926+00', true, '\x7c7bc77c7fd7dcd0b5faf2d860aaf03c3bf13e26122bcd95fb7623085437584b55af5309e983c8eceed399d43a2e94ca', 59420233);
INSERT INTO public._sqlx_migrations VALUES (2, 'operated', '2026-12-30 02:17:15.449496+00', true, '\xf16b3679bc8a0cb8aa5b416394de30f9c4a8ad7363778ff4519888ddb35e9c71b6d948f7724e3cb77472e9e85f7d5060', 21830060);
INSERT INTO public._sqlx_migrations VALUES (3, 'subject keys', '2026-12-30 02:17:15.477725+00', true, '\x4ee55346964cd4010e2a47298e576ec9a45c87fd2e55b68fa19fc93ebb15774b618f0ae090f9617fbb3e32c9a7309d6c', 13230387);
INSERT INTO public._sqlx_migrations VALUES (4, 'analytics', '2026-12-30 02:17:15.49157+00', true, '\x3a2fb1f019276254a510a0be708eca0a400955d5f837140e7475b4c33f4d62e6929d9f8aee2c04a4b382a0762acdd966', 49708267);
INSERT INTO public._sqlx_migrations VALUES (5, 'references', '2026-12-30 02:17:15.541952+00', true, '\x157c799ff4ff852cb46e87e81b99f89d959c68d90dc9e82f3ba99e09ea25afbc2e4b2303f86561aa2a8fa45c51b6c808', 1900238);
INSERT INTO public._sqlx_migrations VALUES (6, 'webhooks', '2026-12-30 02:17:15.54421+00', true, '\x70dd76763a5a1335a08cafaa1c4d1fb01a99ecbf0828af91394840e2d50a4e05369fb10ff68caec7ce99ec768ca3158d', 8895378);
INSERT INTO public._sqlx_migrations VALUES (7, 'log ends', '2026-12-30 02:17:15.555521+00', true, '\xfb600cc008b3de83958c1d7ab8275162aef64b0d0ca79e8c66e25fc8b191c016a70d48f7f76ea45e39ddee5288e35be3', 4265868);
INSERT INTO public._sqlx_migrations VALUES (8, 'changed seats', '2026-12-30 02:17:15.560053+00', true, '\x54d0d47c1310a88b1c1d1ec77bc8c3ad10455ce1d0fff6700782edd0473fa95f720ee71d5cbb9cedaebe9dae263c17cc', 15397344);
INSERT INTO public._sqlx_migrations VALUES (9, 'seat events', '2026-12-30 02:17:15.577971+00', true, '\x275107ffad017dda9a19688958cb31472734627b4d79de2392c083dac9a82023fa7dfaf4eb80db84bad88574f780e1aa', 36963811);
INSERT INTO public._sqlx_migrations VALUES (10, 'evenings', '2026-12-30 02:17:15.615396+00', true, '\xa3a311c3824e5ac9b188b57e1b2cf9baaa51091079c6e752db359bedcca24315737edfa17e2b7644a2f842ef82040849', 19524322);
INSERT INTO public._sqlx_migrations VALUES (11, 'history details', '2026-12-30 02:17:15.635287+00', true, '\x333a1ea142318537dff87a4474d2b51f835137795f94def11babb8e108643beca1fb15446c0f73a1d992f957ea0909ce', 3834350);
INSERT INTO public._sqlx_migrations VALUES (12, 'seat names', '2026-12-30 02:17:15.639331+00', true, '\x32dbf05e3f0032faccf67b18a26f42a090922f27d7642a04287d16a1121b9b9cac25a78018ff7d86e09fdcc44dd2cace', 6309927);
INSERT INTO public._sqlx_migrations VALUES (13, 'changed showings', '2026-12-30 02:17:15.645888+00', true, '\x81ec72f187b1e9b9a867c7cd9305c6cb1d8b5480b7f1fa0c53b8767a4b7a653dcf5348276c8282353c7ed13727f2ef1a', 1209555);
INSERT INTO public._sqlx_migrations VALUES (14, 'staff lists', '2026-12-30 02:17:15.647308+00', true, '\x6139f7b18c08d7126ebc30aca426f4187b7840fe220eec68fe953757b654b0f8dfe0a450939d4757cbd0e333e0318a60', 15869669);
INSERT INTO public._sqlx_migrations VALUES (15, 'changed halls', '2026-12-30 02:17:15.663618+00', true, '\x084438001e4a91dba5698ea89f14f327afb4025b351b38917e13b2ac0dcc385b99c8f34076d34dea3c5414f4f6f20f76', 3494414);
INSERT INTO public._sqlx_migrations VALUES (16, 'moved bookings', '2026-12-30 02:17:15.66739+00', true, '\x973d7985b27d9c0f21292f3d90b7e6be94e8f68c2b349e566301720a84dc20d2908f099028adc7e2b1e78bfb0cca6976', 10599219);
INSERT INTO public._sqlx_migrations VALUES (17, 'staff keys', '2026-12-30 02:17:15.678422+00', true, '\x693c3a0309b6183599304f2e6e501845a6e7e95bb5e20c93a1491efc15ec64cb6cf4cc40370a0435771a8c5ad96b7f5e', 4833912);
INSERT INTO public._sqlx_migrations VALUES (19, 'rebuilds', '2026-12-30 02:17:15.684161+00', true, '\x380fae8ad6ca757a4700ec33b41fea80ae1be228d2b3180c4c084b859cd9fafc79b449ce5348cf59c64dda86a78ee17c', 8284213);
INSERT INTO public._sqlx_migrations VALUES (20, 'archived queues', '2026-12-30 02:17:15.693741+00', true, '\x02f5fde45f8ce03ab99d02abdac38c80bb2c36de25a000d56d5f7e12c1b1a11ea1d7d1e5b735fe32aa3820f57637b74a', 11419084);
INSERT INTO public._sqlx_migrations VALUES (21, 'fares', '2026-12-30 02:17:15.705683+00', true, '\x4be59d409778f1a2ec234a8951ffdf0ed4dd1f4d3159ca0f9a07d313adf4343e48b107f325d20bd8ec1f8d4e43a23418', 28020112);
INSERT INTO public._sqlx_migrations VALUES (22, 'external ids', '2026-12-30 02:17:15.73526+00', true, '\x5c1d26f0620cebc1fddbb8e3039baf10bf892ec1392f6fbf33ca3efeac987eb96ec9f3c6a56b2dec81d2b51dc4e75149', 2023099);
INSERT INTO public._sqlx_migrations VALUES (23, 'outcomes', '2026-12-30 02:17:15.737789+00', true, '\xe3444dcf5f9855eb285127bed33acf3bb83a1a48e8aba950097d0a05556b163186616f6b9dfce469ea0fb2bf7c06e2ab', 88547710);
INSERT INTO public._sqlx_migrations VALUES (24, 'showing totals', '2026-12-30 02:17:15.827682+00', true, '\x77cc3c97d11be8c19c23d0c20603705870dae5f6d0d1055233a6f97a69bdb81989fa4742ec81fbbcd5c5d5eb37185c67', 40759048);
INSERT INTO public._sqlx_migrations VALUES (25, 'snapshots', '2026-12-30 02:17:15.868532+00', true, '\xea43dff09d99d74227d3f2a04ddd91e99a0f56c6ad0353e6668e0868a71d4e1de3addd44ec15ead9c0ceb643b9730c96', 24985870);
INSERT INTO public._sqlx_migrations VALUES (26, 'deferred views', '2026-12-30 02:17:15.894287+00', true, '\x54382b87b5800a55155927539a2f327c41885de1655d07e3febb417b8bc948ad885a7ea5edd68e0d9a6c77abea32dbb3', 20224183);
INSERT INTO public._sqlx_migrations VALUES (27, 'direct sales', '2026-12-30 02:17:15.91572+00', true, '\x1f44575ce794f352719e7dbf36239aeee71cba49751df5dd1f1b08ef71c333bbab88283af44bc64cba9c163ccca91caa', 22439922);
INSERT INTO public._sqlx_migrations VALUES (28, 'filtered views', '2026-12-30 02:17:15.940149+00', true, '\xe916806a1cb0bab06d8753ab2570a0ee7ebcc8280a3d1b2110be36f1d308b6e536fa1ea2ec2c5d5fe7cba10479d8c610', 65375627);
INSERT INTO public._sqlx_migrations VALUES (29, 'filtered bookings', '2026-12-30 02:17:16.00645+00', true, '\x3c9859e4500fdc972230b25a3850a9bea2ddb981b610d4f4dfff348631f68432a0b436e499de4e7b4918df76429dd4dc', 52780069);
INSERT INTO public._sqlx_migrations VALUES (30, 'venue payments', '2026-12-30 02:17:16.060273+00', true, '\x28c47553022c72d5baf00c2cc3011cfda9f25ce72700df5a2252ddca338dda01697d27d2fe6c0ff2a158ff6d32d94e17', 10211693);
INSERT INTO public._sqlx_migrations VALUES (31, 'booked seats', '2026-12-30 02:17:16.070785+00', true, '\xa957fde63448b38cc3348f83186390bff8d57f5f0d7b870b13b89fca4b52caaf2f46c7c002620edb7265e3ea699cb469', 15261340);
INSERT INTO public._sqlx_migrations VALUES (32, 'recovery', '2026-12-30 02:17:16.086389+00', true, '\xc40415b926ce7e55d9e5065156213f2c37db06b491ea626ac91f759d8769ad2a2096369e97723ab62c6957e27c318518', 17719472);
INSERT INTO public._sqlx_migrations VALUES (33, 'draw indexes', '2026-12-30 02:17:16.10601+00', true, '\xe1e73e053930fb8b20277bc665ae36820621408a7cd2e5bbee9020e7b463ea83d7bdf79f68cb84eab39a9d5f73fb8fff', 3834340);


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

INSERT INTO public.bookings VALUES ('staff', '423e8c6b-642e-4937-8c0a-d0e22038106d', '\x2e4abae76300f6dcc385b59952422629ec79a1fe3184665aa1105d22c5eab304', '9ef23ad0-ddb7-494a-8626-ec8ddb2f8acc', 'evening', '["S1"]', false, 'paid for S1', false, 'WFY-A9TW', 1798597041192, '[{"at": 1798597045167, "door": "operator-1", "seats": [], "check_in": "43704eb7-faa7-407e-90ad-922433a59285"}]', NULL, NULL, NULL, NULL, 33, false, NULL);
INSERT INTO public.bookings VALUES ('staff', '2c5a8629-a7da-435a-964a-f037a6babd4c', '\x9838cf8fa828ea9793cd893fc35e4128c04cc27ce66afc8224c915a454cc7d78', 'af2a9554-105b-481a-89a6-f2f8cce59cb6', 'evening', '["S4"]', false, 'paid for S2', false, 'RXN-AAKA', 1798597042433, '[]', NULL, NULL, NULL, NULL, 34, false, NULL);
INSERT INTO public.bookings VALUES ('staff', '9a2d5a28-8cf5-45a8-a5ca-3a0b76c7e1f9', '\x6fc84a51045faa7b08e3aa805008684e9712e3c4d69289e4f9b76a23271e85ef', '81c7ef33-2391-4266-b883-33ed0accbea8', 'evening', '[]', true, 'paid for S3', false, 'QGE-ACCK', 1798597043721, '[]', NULL, NULL, NULL, NULL, 35, false, NULL);
INSERT INTO public.bookings VALUES ('fares', 'bd4e77c5-eb06-478b-acf7-2b2be5a110e7', '\xefdbe3a3787c6235143327b3a9c9e897059268c5d4f8f099bab500cc9499acb6', '8dc999eb-b462-4cb5-a3bf-10fd40e6aeef', 'evening', '["S3"]', false, 'first', false, 'FY4-XWYP', 1798597048506, '[]', '{"S3": {"price": {"amount": 10000, "currency": "KRW"}, "ticket_type": "Adult"}}', NULL, NULL, NULL, 79, false, NULL);
INSERT INTO public.bookings VALUES ('fares', '3085563d-a072-4f7d-90a2-b47f3cc47315', '\xdde7907781e185f48122b632b1a58ed8188eaa77fa349005e81c0b15cdd92d55', '03247101-d306-45b7-9b92-09eb6141c6e3', 'evening', '["S1", "S2"]', false, 'first', false, 'M3G-TNCW', 1798597048077, '[{"at": 1798597050536, "door": "operator", "seats": ["S1"], "check_in": "60b21389-7f95-4386-99ab-8e2ebab1e41e"}]', '{"S1": {"price": {"amount": 10000, "currency": "KRW"}, "ticket_type": "Adult"}, "S2": {"price": {"amount": 8000, "currency": "KRW"}, "ticket_type": "Youth"}}', '["9WP-47MX"]', 1, 1, 78, false, NULL);
INSERT INTO public.bookings VALUES ('channels', '414e23a3-1d8d-4681-a5a9-21058337ce93', '\x1911f32ea7f8aecc1e57966548f5d0adc27a97b0240886e4c0068619a4e30a71', '2ac9d49b-68df-4c1b-8923-518859197907', 'evening', '["S0"]', false, 'none', false, 'KTM-CHFT', 1798597051990, '[]', NULL, NULL, NULL, NULL, 101, true, 1798597052007);
INSERT INTO public.bookings VALUES ('channels', 'a5e87955-3068-4277-bd9f-05e87eb4771b', '\x0001922a2c93ed40000000000000000000000000000000000000000000000000', 'f2299836-e4dd-41ac-8915-8dfa73c34eaf', 'evening', '["S1"]', false, 'till-1', false, '87P-A36K', 1798597052700, '[]', NULL, NULL, NULL, NULL, 104, false, NULL);
INSERT INTO public.bookings VALUES ('evening', '57fffee6-6273-4a6d-9221-bf053b885325', '\x2f06f8685d615f2f8881dfc28103f880a8c79bca9d241b245c219573ea27442d', 'a1d6b0ad-7121-4b14-9b33-6cf5ef618888', 'evening', '["S7", "S8"]', false, 'none', false, '76T-CHWP', 1798597071158, '[]', NULL, NULL, NULL, NULL, 17, true, NULL);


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
INSERT INTO public.changed_seats VALUES ('evening', 'evening', 'S7', 1, 2, 2);
INSERT INTO public.changed_seats VALUES ('evening', 'evening', 'S8', 1, 2, 2);


--
-- Data for Name: holds; Type: TABLE DATA; Schema: public; Owner: -
--

INSERT INTO public.holds VALUES ('staff', '9ef23ad0-ddb7-494a-8626-ec8ddb2f8acc', '\x2e4abae76300f6dcc385b59952422629ec79a1fe3184665aa1105d22c5eab304', 'evening', '["S1"]', 3, 1798597340987, 8, NULL, NULL, false, 11);
INSERT INTO public.holds VALUES ('staff', 'af2a9554-105b-481a-89a6-f2f8cce59cb6', '\x9838cf8fa828ea9793cd893fc35e4128c04cc27ce66afc8224c915a454cc7d78', 'evening', '["S2"]', 3, 1798597342280, 17, NULL, NULL, false, 20);
INSERT INTO public.holds VALUES ('staff', '81c7ef33-2391-4266-b883-33ed0accbea8', '\x6fc84a51045faa7b08e3aa805008684e9712e3c4d69289e4f9b76a23271e85ef', 'evening', '["S3"]', 3, 1798597343479, 26, NULL, NULL, false, 29);
INSERT INTO public.holds VALUES ('fares', '03247101-d306-45b7-9b92-09eb6141c6e3', '\xdde7907781e185f48122b632b1a58ed8188eaa77fa349005e81c0b15cdd92d55', 'evening', '["S1", "S3"]', 3, 1798597347905, 51, NULL, '{"S1": {"price": {"amount": 13000, "currency": "KRW"}, "ticket_type": "Adult"}, "S3": {"price": {"amount": 9000, "currency": "KRW"}, "ticket_type": "Youth"}}', false, 52);
INSERT INTO public.holds VALUES ('fares', '8dc999eb-b462-4cb5-a3bf-10fd40e6aeef', '\xefdbe3a3787c6235143327b3a9c9e897059268c5d4f8f099bab500cc9499acb6', 'evening', '["S3", "S4"]', 3, 1798597348330, 61, NULL, '{"S3": {"price": {"amount": 13000, "currency": "KRW"}, "ticket_type": "Adult"}, "S4": {"price": {"amount": 9000, "currency": "KRW"}, "ticket_type": "Youth"}}', false, 62);
INSERT INTO public.holds VALUES ('channels', '2ac9d49b-68df-4c1b-8923-518859197907', '\x1911f32ea7f8aecc1e57966548f5d0adc27a97b0240886e4c0068619a4e30a71', 'evening', '["S0"]', 3, 1798597351960, 99, NULL, NULL, false, 100);
INSERT INTO public.holds VALUES ('channels', 'f2299836-e4dd-41ac-8915-8dfa73c34eaf', '\x0001922a2c93ed40000000000000000000000000000000000000000000000000', 'evening', '["S1"]', 3, 1798597352663, 103, NULL, NULL, false, 104);
INSERT INTO public.holds VALUES ('evening', 'a1d6b0ad-7121-4b14-9b33-6cf5ef618888', '\x2f06f8685d615f2f8881dfc28103f880a8c79bca9d241b245c219573ea27442d', 'evening', '["S7", "S8"]', 3, 1798597371124, 16, NULL, NULL, false, 17);


--
-- Data for Name: log_ends; Type: TABLE DATA; Schema: public; Owner: -
--

INSERT INTO public.log_ends VALUES ('seat_events', 0, 19, 1798597073258, NULL);
INSERT INTO public.log_ends VALUES ('seat_events', 1, 4, 1798597073258, NULL);
INSERT INTO public.log_ends VALUES ('seat_events', 2, 7, 1798597073258, NULL);
INSERT INTO public.log_ends VALUES ('seat_events', 3, 132, 1798597073258, NULL);
INSERT INTO public.log_ends VALUES ('booking', 0, 19, 1798597073258, NULL);
INSERT INTO public.log_ends VALUES ('booking', 1, 4, 1798597073258, NULL);
INSERT INTO public.log_ends VALUES ('booking', 2, 7, 1798597073258, NULL);
INSERT INTO public.log_ends VALUES ('booking', 3, 132, 1798597073258, NULL);
INSERT INTO public.log_ends VALUES ('outcomes', 2, 7, 1798597073258, NULL);
INSERT INTO public.log_ends VALUES ('outcomes', 3, 132, 1798597073258, NULL);
INSERT INTO public.log_ends VALUES ('history', 0, 19, 1798597073258, NULL);
INSERT INTO public.log_ends VALUES ('history', 1, 4, 1798597073258, NULL);
INSERT INTO public.log_ends VALUES ('history', 2, 7, 1798597073258, NULL);
INSERT INTO public.log_ends VALUES ('history', 3, 132, 1798597073258, NULL);
INSERT INTO public.log_ends VALUES ('analytics', 0, 19, 1798597073258, NULL);
INSERT INTO public.log_ends VALUES ('analytics', 1, 4, 1798597073258, NULL);
INSERT INTO public.log_ends VALUES ('analytics', 2, 7, 1798597073258, NULL);
INSERT INTO public.log_ends VALUES ('analytics', 3, 132, 1798597073258, NULL);
INSERT INTO public.log_ends VALUES ('outcomes', 0, 19, 1798597073258, NULL);
INSERT INTO public.log_ends VALUES ('outcomes', 1, 4, 1798597073258, NULL);


--
-- Data for Name: operated; Type: TABLE DATA; Schema: public; Owner: -
--

INSERT INTO public.operated VALUES ('staff', 1, 1798597040686, 'retired', 'OpeningScheduled', '');
INSERT INTO public.operated VALUES ('staff', 34, 1798597045232, 'operator-1', 'BookingMoved', 'evening: S2 → S4');
INSERT INTO public.operated VALUES ('staff', 35, 1798597045314, 'operator-1', 'BookingCancelled', '9a2d5a28-8cf5-45a8-a5ca-3a0b76c7e1f9');
INSERT INTO public.operated VALUES ('staff', 36, 1798597045368, 'operator-1', 'RefundPaid', 'paid for S3');
INSERT INTO public.operated VALUES ('staff', 37, 1798597045460, 'operator-1', 'HouseSeatsReleased', 'evening: S0');
INSERT INTO public.operated VALUES ('staff', 38, 1798597045517, 'operator-1', 'ShowingChanged', 'evening: Late evening, 2100-02-01T20:00:00Z');
INSERT INTO public.operated VALUES ('staff', 39, 1798597045555, 'operator-1', 'HallChanged', 'evening: larger');
INSERT INTO public.operated VALUES ('fares', 40, 1798597047620, 'operator', 'OpeningScheduled', '');
INSERT INTO public.operated VALUES ('fares', 50, 1798597047991, 'operator', 'PaymentStarted', '');
INSERT INTO public.operated VALUES ('fares', 51, 1798597048021, 'operator', 'PaymentEnded', '');
INSERT INTO public.operated VALUES ('fares', 54, 1798597048216, 'operator', 'BookingMoved', 'evening: S3 → S2');
INSERT INTO public.operated VALUES ('fares', 60, 1798597048396, 'operator', 'PaymentStarted', '');
INSERT INTO public.operated VALUES ('fares', 61, 1798597048434, 'operator', 'PaymentEnded', '');
INSERT INTO public.operated VALUES ('fares', 70, 1798597049425, 'operator', 'CodeReplaced', '3085563d-a072-4f7d-90a2-b47f3cc47315');
INSERT INTO public.operated VALUES ('fares', 72, 1798597050342, 'operator', 'SourceRuled', '45de11e0ccc0925e blocked: script');
INSERT INTO public.operated VALUES ('fares', 73, 1798597050378, 'operator', 'TicketsRemoved', '45de11e0ccc0925e × 2: script');
INSERT INTO public.operated VALUES ('fares', 76, 1798597050471, 'operator', 'CheckInUndone', '3085563d-a072-4f7d-90a2-b47f3cc47315');
INSERT INTO public.operated VALUES ('fares', 79, 1798597050579, 'operator', 'BookingCancelled', 'bd4e77c5-eb06-478b-acf7-2b2be5a110e7');
INSERT INTO public.operated VALUES ('fares', 81, 1798597050620, 'operator', 'HouseSeatsReleased', 'evening: S0');
INSERT INTO public.operated VALUES ('fares', 84, 1798597050709, 'operator', 'OpeningRescheduled', 'Fares, opens 2026-12-30T02:17:27.577Z, closes 2100-01-02T20:00:00Z');
INSERT INTO public.operated VALUES ('fares', 85, 1798597050746, 'operator', 'PolicyChanged', 'max_per_source 5');
INSERT INTO public.operated VALUES ('fares', 86, 1798597050779, 'operator', 'PlanAdded', 'larger');
INSERT INTO public.operated VALUES ('fares', 87, 1798597050814, 'operator', 'HallChanged', 'evening: larger');
INSERT INTO public.operated VALUES ('fares', 88, 1798597050849, 'operator', 'ShowingChanged', 'evening: Evening, 2100-02-01T20:00:00Z, All 14000 KRW');
INSERT INTO public.operated VALUES ('fares', 89, 1798597050879, 'operator', 'ShowingAdded', 'late');
INSERT INTO public.operated VALUES ('channels', 91, 1798597051719, 'operator', 'OpeningScheduled', '');
INSERT INTO public.operated VALUES ('channels', 101, 1798597052007, 'operator', 'BookingPaid', '414e23a3-1d8d-4681-a5a9-21058337ce93, 12000 KRW');
INSERT INTO public.operated VALUES ('channels', 128, 1798597068492, 'operator', 'GateChanged', 'bypass');
INSERT INTO public.operated VALUES ('channels', 129, 1798597068583, 'operator', 'PolicyChanged', 'max_tickets 4000000');
INSERT INTO public.operated VALUES ('evening', 8, 1798597069052, 'operator', 'OpeningScheduled', '');
INSERT INTO public.operated VALUES ('claims', 1, 1798597071236, 'operator', 'OpeningScheduled', '');
INSERT INTO public.operated VALUES ('lobby', 1, 1798597071296, 'operator', 'OpeningScheduled', '');


--
-- Data for Name: places; Type: TABLE DATA; Schema: public; Owner: -
--

INSERT INTO public.places VALUES ('webhooks', 1, 4, 788642039225631999, 3, true, 0, 1798597038607);
INSERT INTO public.places VALUES ('booking', 1, 4, 788642039225631999, 3, true, 0, 1798597038607);
INSERT INTO public.places VALUES ('history', 1, 4, 788642039225631999, 3, true, 0, 1798597038607);
INSERT INTO public.places VALUES ('history', 2, 7, -4271995958843244194, 6, true, 0, 1798597038608);
INSERT INTO public.places VALUES ('seat_events', 2, 7, -4271995958843244194, 6, true, 0, 1798597038608);
INSERT INTO public.places VALUES ('seat_events', 1, 4, 788642039225631999, 3, true, 0, 1798597038607);
INSERT INTO public.places VALUES ('analytics', 2, 7, -4271995958843244194, 6, true, 0, 1798597038608);
INSERT INTO public.places VALUES ('outcomes', 1, 4, 788642039225631999, 3, true, 0, 1798597038607);
INSERT INTO public.places VALUES ('webhooks', 2, 7, -4271995958843244194, 6, true, 0, 1798597038608);
INSERT INTO public.places VALUES ('booking', 2, 7, -4271995958843244194, 6, true, 0, 1798597038608);
INSERT INTO public.places VALUES ('outcomes', 2, 7, -4271995958843244194, 6, true, 0, 1798597038608);
INSERT INTO public.places VALUES ('analytics', 1, 4, 788642039225631999, 3, true, 0, 1798597038607);
INSERT INTO public.places VALUES ('outcomes', 0, 19, -5010592410898862423, 18, true, 0, 1798597038608);
INSERT INTO public.places VALUES ('history', 0, 19, -5010592410898862423, 18, true, 0, 1798597038608);
INSERT INTO public.places VALUES ('outcomes', 3, 132, 1346113151405279183, 131, true, 0, 1798597038607);
INSERT INTO public.places VALUES ('history', 3, 132, 1346113151405279183, 131, true, 0, 1798597038607);
INSERT INTO public.places VALUES ('seat_events', 3, 132, 1346113151405279183, 131, true, 0, 1798597038607);
INSERT INTO public.places VALUES ('booking', 3, 132, 1346113151405279183, 131, true, 0, 1798597038607);
INSERT INTO public.places VALUES ('analytics', 3, 132, 1346113151405279183, 131, true, 0, 1798597038607);
INSERT INTO public.places VALUES ('webhooks', 3, 132, 1346113151405279183, 131, true, 0, 1798597038607);
INSERT INTO public.places VALUES ('webhooks', 0, 19, -5010592410898862423, 18, true, 0, 1798597038608);
INSERT INTO public.places VALUES ('analytics', 0, 19, -5010592410898862423, 18, true, 0, 1798597038608);
INSERT INTO public.places VALUES ('booking', 0, 19, -5010592410898862423, 18, true, 0, 1798597038608);
INSERT INTO public.places VALUES ('seat_events', 0, 19, -5010592410898862423, 18, true, 0, 1798597038608);


--
-- Data for Name: plans; Type: TABLE DATA; Schema: public; Owner: -
--

INSERT INTO public.plans VALUES ('staff', 'hall', '{"details": {"kinds": {"S0": "house"}, "blocked": {}, "seat_prices": {}, "category_prices": {}}, "seating": {"name": "Hall", "size": {"width": 0.0, "height": 0.0}, "zones": [{"name": "", "rows": [{"seats": [{"category": "All", "position": {"x": 0.0, "y": 0.0}, "seat_guid": "S0", "seat_number": ""}, {"category": "All", "position": {"x": 0.0, "y": 0.0}, "seat_guid": "S1", "seat_number": ""}, {"category": "All", "position": {"x": 0.0, "y": 0.0}, "seat_guid": "S2", "seat_number": ""}, {"category": "All", "position": {"x": 0.0, "y": 0.0}, "seat_guid": "S3", "seat_number": ""}, {"category": "All", "position": {"x": 0.0, "y": 0.0}, "seat_guid": "S4", "seat_number": ""}, {"category": "All", "position": {"x": 0.0, "y": 0.0}, "seat_guid": "S5", "seat_number": ""}], "position": {"x": 0.0, "y": 0.0}, "row_number": ""}], "position": {"x": 0.0, "y": 0.0}}], "categories": [{"name": "All", "color": ""}]}}', '{S0,S1,S2,S3,S4,S5}', '{0,0,0,0,0,0}');
INSERT INTO public.plans VALUES ('staff', 'larger', '{"details": {"kinds": {"S0": "house"}, "blocked": {}, "seat_prices": {}, "category_prices": {}}, "seating": {"name": "Hall", "size": {"width": 0.0, "height": 0.0}, "zones": [{"name": "", "rows": [{"seats": [{"category": "All", "position": {"x": 0.0, "y": 0.0}, "seat_guid": "S0", "seat_number": ""}, {"category": "All", "position": {"x": 0.0, "y": 0.0}, "seat_guid": "S1", "seat_number": ""}, {"category": "All", "position": {"x": 0.0, "y": 0.0}, "seat_guid": "S2", "seat_number": ""}, {"category": "All", "position": {"x": 0.0, "y": 0.0}, "seat_guid": "S3", "seat_number": ""}, {"category": "All", "position": {"x": 0.0, "y": 0.0}, "seat_guid": "S4", "seat_number": ""}, {"category": "All", "position": {"x": 0.0, "y": 0.0}, "seat_guid": "S5", "seat_number": ""}, {"category": "All", "position": {"x": 0.0, "y": 0.0}, "seat_guid": "S6", "seat_number": ""}], "position": {"x": 0.0, "y": 0.0}, "row_number": ""}], "position": {"x": 0.0, "y": 0.0}}], "categories": [{"name": "All", "color": ""}]}}', '{S0,S1,S2,S3,S4,S5,S6}', '{0,0,0,0,0,0,0}');
INSERT INTO public.plans VALUES ('fares', 'hall', '{"details": {"kinds": {"S0": "house"}, "blocked": {}, "seat_prices": {}, "ticket_types": [{"name": "Adult"}, {"name": "Youth", "category_prices": {"All": {"amount": 9000, "currency": "KRW"}}}], "category_prices": {"All": {"amount": 12000, "currency": "KRW"}}}, "seating": {"name": "Hall", "size": {"width": 0.0, "height": 0.0}, "zones": [{"name": "", "rows": [{"seats": [{"category": "All", "position": {"x": 0.0, "y": 0.0}, "seat_guid": "S0", "seat_number": ""}, {"category": "All", "position": {"x": 0.0, "y": 0.0}, "seat_guid": "S1", "seat_number": ""}, {"category": "All", "position": {"x": 0.0, "y": 0.0}, "seat_guid": "S2", "seat_number": ""}, {"category": "All", "position": {"x": 0.0, "y": 0.0}, "seat_guid": "S3", "seat_number": ""}, {"category": "All", "position": {"x": 0.0, "y": 0.0}, "seat_guid": "S4", "seat_number": ""}], "position": {"x": 0.0, "y": 0.0}, "row_number": ""}], "position": {"x": 0.0, "y": 0.0}}], "categories": [{"name": "All", "color": ""}]}}', '{S0,S1,S2,S3,S4}', '{0,0,0,0,0}');
INSERT INTO public.plans VALUES ('fares', 'larger', '{"details": {"kinds": {"S0": "house"}, "blocked": {}, "seat_prices": {}, "ticket_types": [{"name": "Adult"}, {"name": "Youth", "category_prices": {"All": {"amount": 9000, "currency": "KRW"}}}], "category_prices": {"All": {"amount": 12000, "currency": "KRW"}}}, "seating": {"name": "Hall", "size": {"width": 0.0, "height": 0.0}, "zones": [{"name": "", "rows": [{"seats": [{"category": "All", "position": {"x": 0.0, "y": 0.0}, "seat_guid": "S0", "seat_number": ""}, {"category": "All", "position": {"x": 0.0, "y": 0.0}, "seat_guid": "S1", "seat_number": ""}, {"category": "All", "position": {"x": 0.0, "y": 0.0}, "seat_guid": "S2", "seat_number": ""}, {"category": "All", "position": {"x": 0.0, "y": 0.0}, "seat_guid": "S3", "seat_number": ""}, {"category": "All", "position": {"x": 0.0, "y": 0.0}, "seat_guid": "S4", "seat_number": ""}, {"category": "All", "position": {"x": 0.0, "y": 0.0}, "seat_guid": "S5", "seat_number": ""}], "position": {"x": 0.0, "y": 0.0}, "row_number": ""}], "position": {"x": 0.0, "y": 0.0}}], "categories": [{"name": "All", "color": ""}]}}', '{S0,S1,S2,S3,S4,S5}', '{0,0,0,0,0,0}');
INSERT INTO public.plans VALUES ('channels', 'hall', '{"details": {"kinds": {}, "blocked": {}, "seat_prices": {}, "category_prices": {"All": {"amount": 12000, "currency": "KRW"}}}, "seating": {"name": "Hall", "size": {"width": 0.0, "height": 0.0}, "zones": [{"name": "", "rows": [{"seats": [{"category": "All", "position": {"x": 0.0, "y": 0.0}, "seat_guid": "S0", "seat_number": ""}, {"category": "All", "position": {"x": 0.0, "y": 0.0}, "seat_guid": "S1", "seat_number": ""}, {"category": "All", "position": {"x": 0.0, "y": 0.0}, "seat_guid": "S2", "seat_number": ""}, {"category": "All", "position": {"x": 0.0, "y": 0.0}, "seat_guid": "S3", "seat_number": ""}, {"category": "All", "position": {"x": 0.0, "y": 0.0}, "seat_guid": "S4", "seat_number": ""}], "position": {"x": 0.0, "y": 0.0}, "row_number": ""}], "position": {"x": 0.0, "y": 0.0}}], "categories": [{"name": "All", "color": ""}]}}', '{S0,S1,S2,S3,S4}', '{0,0,0,0,0}');
INSERT INTO public.plans VALUES ('evening', 'hall', '{"details": {"kinds": {}, "blocked": {}, "seat_prices": {}, "category_prices": {}}, "seating": {"name": "Hall", "size": {"width": 0.0, "height": 0.0}, "zones": [{"name": "", "rows": [{"seats": [{"category": "All", "position": {"x": 0.0, "y": 0.0}, "seat_guid": "S0", "seat_number": ""}, {"category": "All", "position": {"x": 0.0, "y": 0.0}, "seat_guid": "S1", "seat_number": ""}, {"category": "All", "position": {"x": 0.0, "y": 0.0}, "seat_guid": "S2", "seat_number": ""}, {"category": "All", "position": {"x": 0.0, "y": 0.0}, "seat_guid": "S3", "seat_number": ""}, {"category": "All", "position": {"x": 0.0, "y": 0.0}, "seat_guid": "S4", "seat_number": ""}, {"category": "All", "position": {"x": 0.0, "y": 0.0}, "seat_guid": "S5", "seat_number": ""}, {"category": "All", "position": {"x": 0.0, "y": 0.0}, "seat_guid": "S6", "seat_number": ""}, {"category": "All", "position": {"x": 0.0, "y": 0.0}, "seat_guid": "S7", "seat_number": ""}, {"category": "All", "position": {"x": 0.0, "y": 0.0}, "seat_guid": "S8", "seat_number": ""}, {"category": "All", "position": {"x": 0.0, "y": 0.0}, "seat_guid": "S9", "seat_number": ""}, {"category": "All", "position": {"x": 0.0, "y": 0.0}, "seat_guid": "S10", "seat_number": ""}, {"category": "All", "position": {"x": 0.0, "y": 0.0}, "seat_guid": "S11", "seat_number": ""}, {"category": "All", "position": {"x": 0.0, "y": 0.0}, "seat_guid": "S12", "seat_number": ""}, {"category": "All", "position": {"x": 0.0, "y": 0.0}, "seat_guid": "S13", "seat_number": ""}, {"category": "All", "position": {"x": 0.0, "y": 0.0}, "seat_guid": "S14", "seat_number": ""}, {"category": "All", "position": {"x": 0.0, "y": 0.0}, "seat_guid": "S15", "seat_number": ""}, {"category": "All", "position": {"x": 0.0, "y": 0.0}, "seat_guid": "S16", "seat_number": ""}, {"category": "All", "position": {"x": 0.0, "y": 0.0}, "seat_guid": "S17", "seat_number": ""}, {"category": "All", "position": {"x": 0.0, "y": 0.0}, "seat_guid": "S18", "seat_number": ""}, {"category": "All", "position": {"x": 0.0, "y": 0.0}, "seat_guid": "S19", "seat_number": ""}], "position": {"x": 0.0, "y": 0.0}, "row_number": ""}, {"seats": [{"category": "All", "position": {"x": 0.0, "y": 0.0}, "seat_guid": "S20", "seat_number": ""}, {"category": "All", "position": {"x": 0.0, "y": 0.0}, "seat_guid": "S21", "seat_number": ""}, {"category": "All", "position": {"x": 0.0, "y": 0.0}, "seat_guid": "S22", "seat_number": ""}, {"category": "All", "position": {"x": 0.0, "y": 0.0}, "seat_guid": "S23", "seat_number": ""}, {"category": "All", "position": {"x": 0.0, "y": 0.0}, "seat_guid": "S24", "seat_number": ""}, {"category": "All", "position": {"x": 0.0, "y": 0.0}, "seat_guid": "S25", "seat_number": ""}, {"category": "All", "position": {"x": 0.0, "y": 0.0}, "seat_guid": "S26", "seat_number": ""}, {"category": "All", "position": {"x": 0.0, "y": 0.0}, "seat_guid": "S27", "seat_number": ""}, {"category": "All", "position": {"x": 0.0, "y": 0.0}, "seat_guid": "S28", "seat_number": ""}, {"category": "All", "position": {"x": 0.0, "y": 0.0}, "seat_guid": "S29", "seat_number": ""}, {"category": "All", "position": {"x": 0.0, "y": 0.0}, "seat_guid": "S30", "seat_number": ""}, {"category": "All", "position": {"x": 0.0, "y": 0.0}, "seat_guid": "S31", "seat_number": ""}, {"category": "All", "position": {"x": 0.0, "y": 0.0}, "seat_guid": "S32", "seat_number": ""}, {"category": "All", "position": {"x": 0.0, "y": 0.0}, "seat_guid": "S33", "seat_number": ""}, {"category": "All", "position": {"x": 0.0, "y": 0.0}, "seat_guid": "S34", "seat_number": ""}, {"category": "All", "position": {"x": 0.0, "y": 0.0}, "seat_guid": "S35", "seat_number": ""}, {"category": "All", "position": {"x": 0.0, "y": 0.0}, "seat_guid": "S36", "seat_number": ""}, {"category": "All", "position": {"x": 0.0, "y": 0.0}, "seat_guid": "S37", "seat_number": ""}, {"category": "All", "position": {"x": 0.0, "y": 0.0}, "seat_guid": "S38", "seat_number": ""}, {"category": "All", "position": {"x": 0.0, "y": 0.0}, "seat_guid": "S39", "seat_number": ""}], "position": {"x": 0.0, "y": 0.0}, "row_number": ""}], "position": {"x": 0.0, "y": 0.0}}], "categories": [{"name": "All", "color": ""}]}}', '{S0,S1,S10,S11,S12,S13,S14,S15,S16,S17,S18,S19,S2,S20,S21,S22,S23,S24,S25,S26,S27,S28,S29,S3,S30,S31,S32,S33,S34,S35,S36,S37,S38,S39,S4,S5,S6,S7,S8,S9}', '{0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0}');
INSERT INTO public.plans VALUES ('claims', 'hall', '{"details": {"kinds": {}, "blocked": {}, "seat_prices": {}, "category_prices": {}}, "seating": {"name": "Hall", "size": {"width": 0.0, "height": 0.0}, "zones": [{"name": "", "rows": [{"seats": [{"category": "All", "position": {"x": 0.0, "y": 0.0}, "seat_guid": "S0", "seat_number": ""}], "position": {"x": 0.0, "y": 0.0}, "row_number": ""}], "position": {"x": 0.0, "y": 0.0}}], "categories": [{"name": "All", "color": ""}]}}', '{S0}', '{0}');
INSERT INTO public.plans VALUES ('lobby', 'hall', '{"details": {"kinds": {}, "blocked": {}, "seat_prices": {}, "category_prices": {}}, "seating": {"name": "Hall", "size": {"width": 0.0, "height": 0.0}, "zones": [{"name": "", "rows": [{"seats": [{"category": "All", "position": {"x": 0.0, "y": 0.0}, "seat_guid": "S0", "seat_number": ""}], "position": {"x": 0.0, "y": 0.0}, "row_number": ""}], "position": {"x": 0.0, "y": 0.0}}], "categories": [{"name": "All", "color": ""}]}}', '{S0}', '{0}');


--
-- Data for Name: protected_partitions; Type: TABLE DATA; Schema: public; Owner: -
--

INSERT INTO public.protected_partitions VALUES (1, 'journey-log-3e0cd207f52240aeab2bac3d1eb58a58');
INSERT INTO public.protected_partitions VALUES (0, 'journey-log-3e0cd207f52240aeab2bac3d1eb58a58');
INSERT INTO public.protected_partitions VALUES (2, 'journey-log-3e0cd207f52240aeab2bac3d1eb58a58');
INSERT INTO public.protected_partitions VALUES (3, 'journey-log-3e0cd207f52240aeab2bac3d1eb58a58');


--
-- Data for Name: queue_summaries; Type: TABLE DATA; Schema: public; Owner: -
--



--
-- Data for Name: rebuilds; Type: TABLE DATA; Schema: public; Owner: -
--

INSERT INTO public.rebuilds VALUES ('history', 1, 'c9045eb7-7d06-4314-b112-daaa98d5a625', false);
INSERT INTO public.rebuilds VALUES ('history', 2, 'a341a713-5266-4465-b2d3-a3fa429f1d5d', false);
INSERT INTO public.rebuilds VALUES ('seat_events', 0, '30db1b5d-1738-491d-a392-fff17cb56d91', false);
INSERT INTO public.rebuilds VALUES ('outcomes', 3, '4e622a41-78d9-47b1-a6c6-ba63aaf7d07a', false);
INSERT INTO public.rebuilds VALUES ('booking', 1, 'cd51e0dc-c7d1-42d0-bb55-52e500962477', false);
INSERT INTO public.rebuilds VALUES ('analytics', 2, '9bbbebe7-ddf3-4858-91f8-1c9000fb35a2', false);
INSERT INTO public.rebuilds VALUES ('seat_events', 2, 'ea26889e-f92b-4714-82a1-e9528f1020ee', false);
INSERT INTO public.rebuilds VALUES ('analytics', 1, 'dff6e2bb-a149-4b4e-b35f-a77306a7cdcc', false);
INSERT INTO public.rebuilds VALUES ('seat_events', 1, '7560719d-7976-43c2-b736-aba409063118', false);
INSERT INTO public.rebuilds VALUES ('history', 0, '7dac0614-ac21-434f-b86c-0bea954ba0a3', false);
INSERT INTO public.rebuilds VALUES ('booking', 0, '7ffc46c4-c0ea-47ba-a321-779dd61875c5', false);
INSERT INTO public.rebuilds VALUES ('history', 3, 'b7aff8e9-9f04-4074-8d1f-0a328c7f74b6', false);
INSERT INTO public.rebuilds VALUES ('booking', 2, '3e260687-4f35-46a7-a4fe-958cbb0f96cc', false);
INSERT INTO public.rebuilds VALUES ('analytics', 0, 'c2bd3ebd-f20d-4ad6-851d-a3b22ae82774', false);
INSERT INTO public.rebuilds VALUES ('outcomes', 2, '91130de5-b1ba-4520-882c-d27bb74173c4', false);
INSERT INTO public.rebuilds VALUES ('seat_events', 3, '65c865e8-a51a-4157-96b7-03102b6b528d', false);
INSERT INTO public.rebuilds VALUES ('analytics', 3, 'e5c42d72-d4d7-4e9f-a6f5-f9648be75fd1', false);
INSERT INTO public.rebuilds VALUES ('outcomes', 0, '6d7e05f7-1ae9-4cd8-ab2b-d3ff82833814', false);
INSERT INTO public.rebuilds VALUES ('booking', 3, '7e200e15-5157-486f-a993-6cd122d6b343', false);
INSERT INTO public.rebuilds VALUES ('outcomes', 1, '75e4fa18-915e-4fdd-b9b0-b36a42de1fad', false);


--
-- Data for Name: refunds; Type: TABLE DATA; Schema: public; Owner: -
--

INSERT INTO public.refunds VALUES ('staff', '9a2d5a28-8cf5-45a8-a5ca-3a0b76c7e1f9', 0, 'paid for S3', NULL, '["S3"]', 1798597045314, 1798597045368, NULL, 36, false);
INSERT INTO public.refunds VALUES ('fares', '91c73206-d551-4dfa-9b6c-f28487b92b5e', 0, 'second', '03247101-d306-45b7-9b92-09eb6141c6e3', NULL, 1798597048134, NULL, '{"S1": {"price": {"amount": 10000, "currency": "KRW"}, "ticket_type": "Adult"}, "S3": {"price": {"amount": 8000, "currency": "KRW"}, "ticket_type": "Youth"}}', 53, false);
INSERT INTO public.refunds VALUES ('fares', '0af036ce-f38d-4cb4-a63e-22d52dc9b434', 0, 'second', '8dc999eb-b462-4cb5-a3bf-10fd40e6aeef', NULL, 1798597048576, NULL, '{"S3": {"price": {"amount": 10000, "currency": "KRW"}, "ticket_type": "Adult"}, "S4": {"price": {"amount": 8000, "currency": "KRW"}, "ticket_type": "Youth"}}', 63, false);
INSERT INTO public.refunds VALUES ('fares', 'bd4e77c5-eb06-478b-acf7-2b2be5a110e7', 1, 'first', NULL, '["S4"]', 1798597050579, NULL, '{"S4": {"price": {"amount": 8000, "currency": "KRW"}, "ticket_type": "Youth"}}', 79, false);


--
-- Data for Name: seat_steps; Type: TABLE DATA; Schema: public; Owner: -
--

INSERT INTO public.seat_steps VALUES ('staff', 'evening', 8, 1, '["S1"]', '{"at":1798597040987,"what":"SeatsHeld","state":"held","ticket":"2e4abae76300f6dcc385b59952422629ec79a1fe3184665aa1105d22c5eab304"}');
INSERT INTO public.seat_steps VALUES ('staff', 'evening', 11, 3, '["S1"]', '{"at":1798597041192,"what":"BookingConfirmed","state":"booked","ticket":"2e4abae76300f6dcc385b59952422629ec79a1fe3184665aa1105d22c5eab304","booking":"423e8c6b-642e-4937-8c0a-d0e22038106d"}');
INSERT INTO public.seat_steps VALUES ('staff', 'evening', 17, 1, '["S2"]', '{"at":1798597042280,"what":"SeatsHeld","state":"held","ticket":"9838cf8fa828ea9793cd893fc35e4128c04cc27ce66afc8224c915a454cc7d78"}');
INSERT INTO public.seat_steps VALUES ('staff', 'evening', 20, 3, '["S2"]', '{"at":1798597042433,"what":"BookingConfirmed","state":"booked","ticket":"9838cf8fa828ea9793cd893fc35e4128c04cc27ce66afc8224c915a454cc7d78","booking":"2c5a8629-a7da-435a-964a-f037a6babd4c"}');
INSERT INTO public.seat_steps VALUES ('staff', 'evening', 26, 1, '["S3"]', '{"at":1798597043479,"what":"SeatsHeld","state":"held","ticket":"6fc84a51045faa7b08e3aa805008684e9712e3c4d69289e4f9b76a23271e85ef"}');
INSERT INTO public.seat_steps VALUES ('staff', 'evening', 29, 3, '["S3"]', '{"at":1798597043721,"what":"BookingConfirmed","state":"booked","ticket":"6fc84a51045faa7b08e3aa805008684e9712e3c4d69289e4f9b76a23271e85ef","booking":"9a2d5a28-8cf5-45a8-a5ca-3a0b76c7e1f9"}');
INSERT INTO public.seat_steps VALUES ('staff', 'evening', 34, 3, '["S2"]', '{"at":1798597045232,"what":"BookingMoved","state":"free","ticket":"9838cf8fa828ea9793cd893fc35e4128c04cc27ce66afc8224c915a454cc7d78","booking":"2c5a8629-a7da-435a-964a-f037a6babd4c","by":"operator-1"}');
INSERT INTO public.seat_steps VALUES ('staff', 'evening', 34, 4, '["S4"]', '{"at":1798597045232,"what":"BookingMoved","state":"booked","ticket":"9838cf8fa828ea9793cd893fc35e4128c04cc27ce66afc8224c915a454cc7d78","booking":"2c5a8629-a7da-435a-964a-f037a6babd4c","by":"operator-1"}');
INSERT INTO public.seat_steps VALUES ('staff', 'evening', 35, 3, '["S3"]', '{"at":1798597045314,"what":"BookingCancelled","state":"free","ticket":"6fc84a51045faa7b08e3aa805008684e9712e3c4d69289e4f9b76a23271e85ef","booking":"9a2d5a28-8cf5-45a8-a5ca-3a0b76c7e1f9","by":"operator-1"}');
INSERT INTO public.seat_steps VALUES ('fares', 'evening', 48, 1, '["S1"]', '{"at":1798597047905,"what":"SeatsHeld","state":"held","ticket":"dde7907781e185f48122b632b1a58ed8188eaa77fa349005e81c0b15cdd92d55"}');
INSERT INTO public.seat_steps VALUES ('fares', 'evening', 49, 1, '[]', '{"at":1798597047946,"what":"HoldSwapped","state":"free","ticket":"dde7907781e185f48122b632b1a58ed8188eaa77fa349005e81c0b15cdd92d55"}');
INSERT INTO public.seat_steps VALUES ('fares', 'evening', 49, 2, '["S1", "S3"]', '{"at":1798597047946,"what":"HoldSwapped","state":"held","ticket":"dde7907781e185f48122b632b1a58ed8188eaa77fa349005e81c0b15cdd92d55"}');
INSERT INTO public.seat_steps VALUES ('fares', 'evening', 52, 3, '["S1", "S3"]', '{"at":1798597048077,"what":"BookingConfirmed","state":"booked","ticket":"dde7907781e185f48122b632b1a58ed8188eaa77fa349005e81c0b15cdd92d55","booking":"3085563d-a072-4f7d-90a2-b47f3cc47315"}');
INSERT INTO public.seat_steps VALUES ('fares', 'evening', 54, 3, '["S3"]', '{"at":1798597048216,"what":"BookingMoved","state":"free","ticket":"dde7907781e185f48122b632b1a58ed8188eaa77fa349005e81c0b15cdd92d55","booking":"3085563d-a072-4f7d-90a2-b47f3cc47315","by":"operator"}');
INSERT INTO public.seat_steps VALUES ('fares', 'evening', 54, 4, '["S2"]', '{"at":1798597048216,"what":"BookingMoved","state":"booked","ticket":"dde7907781e185f48122b632b1a58ed8188eaa77fa349005e81c0b15cdd92d55","booking":"3085563d-a072-4f7d-90a2-b47f3cc47315","by":"operator"}');
INSERT INTO public.seat_steps VALUES ('fares', 'evening', 58, 1, '["S3"]', '{"at":1798597048330,"what":"SeatsHeld","state":"held","ticket":"efdbe3a3787c6235143327b3a9c9e897059268c5d4f8f099bab500cc9499acb6"}');
INSERT INTO public.seat_steps VALUES ('fares', 'evening', 59, 1, '[]', '{"at":1798597048358,"what":"HoldSwapped","state":"free","ticket":"efdbe3a3787c6235143327b3a9c9e897059268c5d4f8f099bab500cc9499acb6"}');
INSERT INTO public.seat_steps VALUES ('fares', 'evening', 59, 2, '["S3", "S4"]', '{"at":1798597048358,"what":"HoldSwapped","state":"held","ticket":"efdbe3a3787c6235143327b3a9c9e897059268c5d4f8f099bab500cc9499acb6"}');
INSERT INTO public.seat_steps VALUES ('fares', 'evening', 62, 3, '["S3", "S4"]', '{"at":1798597048506,"what":"BookingConfirmed","state":"booked","ticket":"efdbe3a3787c6235143327b3a9c9e897059268c5d4f8f099bab500cc9499acb6","booking":"bd4e77c5-eb06-478b-acf7-2b2be5a110e7"}');
INSERT INTO public.seat_steps VALUES ('fares', 'evening', 79, 3, '["S4"]', '{"at":1798597050579,"what":"BookingCancelled","state":"free","ticket":"efdbe3a3787c6235143327b3a9c9e897059268c5d4f8f099bab500cc9499acb6","booking":"bd4e77c5-eb06-478b-acf7-2b2be5a110e7","by":"operator"}');
INSERT INTO public.seat_steps VALUES ('fares', 'evening', 80, 0, '["S4"]', '{"at":1798597050579,"what":"SeatsBlocked","state":"blocked","reason":"returned; on sale again after a random delay"}');
INSERT INTO public.seat_steps VALUES ('channels', 'evening', 99, 1, '["S0"]', '{"at":1798597051960,"what":"SeatsHeld","state":"held","ticket":"1911f32ea7f8aecc1e57966548f5d0adc27a97b0240886e4c0068619a4e30a71"}');
INSERT INTO public.seat_steps VALUES ('channels', 'evening', 100, 3, '["S0"]', '{"at":1798597051990,"what":"BookingConfirmed","state":"booked","ticket":"1911f32ea7f8aecc1e57966548f5d0adc27a97b0240886e4c0068619a4e30a71","booking":"414e23a3-1d8d-4681-a5a9-21058337ce93"}');
INSERT INTO public.seat_steps VALUES ('channels', 'evening', 103, 1, '["S1"]', '{"at":1798597052663,"what":"SeatsHeld","state":"held","ticket":"0001922a2c93ed40000000000000000000000000000000000000000000000000"}');
INSERT INTO public.seat_steps VALUES ('channels', 'evening', 104, 3, '["S1"]', '{"at":1798597052700,"what":"BookingConfirmed","state":"booked","ticket":"0001922a2c93ed40000000000000000000000000000000000000000000000000","booking":"a5e87955-3068-4277-bd9f-05e87eb4771b"}');
INSERT INTO public.seat_steps VALUES ('evening', 'evening', 16, 1, '["S7", "S8"]', '{"at":1798597071124,"what":"SeatsHeld","state":"held","ticket":"2f06f8685d615f2f8881dfc28103f880a8c79bca9d241b245c219573ea27442d"}');
INSERT INTO public.seat_steps VALUES ('evening', 'evening', 17, 3, '["S7", "S8"]', '{"at":1798597071158,"what":"BookingConfirmed","state":"booked","ticket":"2f06f8685d615f2f8881dfc28103f880a8c79bca9d241b245c219573ea27442d","booking":"57fffee6-6273-4a6d-9221-bf053b885325"}');


--
-- Data for Name: settlements; Type: TABLE DATA; Schema: public; Owner: -
--

INSERT INTO public.settlements VALUES ('staff', '9ef23ad0-ddb7-494a-8626-ec8ddb2f8acc', 'paid for S1', '423e8c6b-642e-4937-8c0a-d0e22038106d', NULL);
INSERT INTO public.settlements VALUES ('staff', 'af2a9554-105b-481a-89a6-f2f8cce59cb6', 'paid for S2', '2c5a8629-a7da-435a-964a-f037a6babd4c', NULL);
INSERT INTO public.settlements VALUES ('staff', '81c7ef33-2391-4266-b883-33ed0accbea8', 'paid for S3', '9a2d5a28-8cf5-45a8-a5ca-3a0b76c7e1f9', NULL);
INSERT INTO public.settlements VALUES ('fares', '03247101-d306-45b7-9b92-09eb6141c6e3', 'first', '3085563d-a072-4f7d-90a2-b47f3cc47315', NULL);
INSERT INTO public.settlements VALUES ('fares', '03247101-d306-45b7-9b92-09eb6141c6e3', 'second', '91c73206-d551-4dfa-9b6c-f28487b92b5e', '"already-booked"');
INSERT INTO public.settlements VALUES ('fares', '8dc999eb-b462-4cb5-a3bf-10fd40e6aeef', 'first', 'bd4e77c5-eb06-478b-acf7-2b2be5a110e7', NULL);
INSERT INTO public.settlements VALUES ('fares', '8dc999eb-b462-4cb5-a3bf-10fd40e6aeef', 'second', '0af036ce-f38d-4cb4-a63e-22d52dc9b434', '"already-booked"');
INSERT INTO public.settlements VALUES ('channels', '2ac9d49b-68df-4c1b-8923-518859197907', 'none', '414e23a3-1d8d-4681-a5a9-21058337ce93', NULL);
INSERT INTO public.settlements VALUES ('channels', 'f2299836-e4dd-41ac-8915-8dfa73c34eaf', 'till-1', 'a5e87955-3068-4277-bd9f-05e87eb4771b', NULL);
INSERT INTO public.settlements VALUES ('evening', 'a1d6b0ad-7121-4b14-9b33-6cf5ef618888', 'none', '57fffee6-6273-4a6d-9221-bf053b885325', NULL);


--
-- Data for Name: showings; Type: TABLE DATA; Schema: public; Owner: -
--

INSERT INTO public.showings OVERRIDING SYSTEM VALUE VALUES ('staff', 'evening', 1, 'Late evening', 4105195200000, 'larger', 9, 5, 0, 2, 0, 'Asia/Seoul', '{}', false, '["S0"]', NULL, NULL, NULL, '{}', NULL);
INSERT INTO public.showings OVERRIDING SYSTEM VALUE VALUES ('fares', 'evening', 2, 'Evening', 4105195200000, 'larger', 10, 2, 0, 3, 1, NULL, '{}', false, '["S0"]', 4105202400000, 'Gangnam', 'Seoul', '{"category_prices": {"All": {"amount": 14000, "currency": "KRW"}}}', 'show-1');
INSERT INTO public.showings OVERRIDING SYSTEM VALUE VALUES ('fares', 'late', 3, 'Late', 4105281600000, 'larger', 0, 6, 0, 0, 0, NULL, '{}', false, '[]', NULL, 'Jamsil', NULL, '{}', NULL);
INSERT INTO public.showings OVERRIDING SYSTEM VALUE VALUES ('channels', 'evening', 4, 'Evening', 4105195200000, 'hall', 4, 3, 0, 2, 0, NULL, '{}', false, '[]', NULL, NULL, NULL, '{}', NULL);
INSERT INTO public.showings OVERRIDING SYSTEM VALUE VALUES ('claims', 'evening', 6, 'Evening', 4105195200000, 'hall', 0, 1, 0, 0, 0, NULL, '{}', false, '[]', NULL, NULL, NULL, '{}', NULL);
INSERT INTO public.showings OVERRIDING SYSTEM VALUE VALUES ('lobby', 'evening', 7, 'Evening', 4105195200000, 'hall', 0, 1, 0, 0, 0, NULL, '{}', false, '[]', NULL, NULL, NULL, '{}', NULL);
INSERT INTO public.showings OVERRIDING SYSTEM VALUE VALUES ('evening', 'evening', 5, 'Evening', 1893528000000, 'hall', 2, 38, 0, 2, 0, NULL, '{}', false, '[]', NULL, NULL, NULL, '{}', NULL);


--
-- Data for Name: stops; Type: TABLE DATA; Schema: public; Owner: -
--



--
-- Data for Name: ticket_history; Type: TABLE DATA; Schema: public; Owner: -
--

INSERT INTO public.ticket_history VALUES ('staff', '\x0000000000000000000000000000000000000000000000000000000000000000', 3, 1798597040687, 'DrawHeld', '{}', true);
INSERT INTO public.ticket_history VALUES ('staff', '\x0000000000000000000000000000000000000000000000000000000000000000', 4, 1798597040687, 'OpeningOpened', '{}', true);
INSERT INTO public.ticket_history VALUES ('staff', '\x2e4abae76300f6dcc385b59952422629ec79a1fe3184665aa1105d22c5eab304', 5, 1798597040897, 'VisitorJoined', '{"state": "waiting", "number": 1}', false);
INSERT INTO public.ticket_history VALUES ('staff', '\x2e4abae76300f6dcc385b59952422629ec79a1fe3184665aa1105d22c5eab304', 6, 1798597040897, 'VisitorsAdmitted', '{"until": 1798597160897, "number": 1}', false);
INSERT INTO public.ticket_history VALUES ('staff', '\x2e4abae76300f6dcc385b59952422629ec79a1fe3184665aa1105d22c5eab304', 7, 1798597040930, 'VisitorEntered', '{"until": 1798597640930}', false);
INSERT INTO public.ticket_history VALUES ('staff', '\x2e4abae76300f6dcc385b59952422629ec79a1fe3184665aa1105d22c5eab304', 8, 1798597040987, 'SeatsHeld', '{"seats": [{"seats": ["S1"], "showing": "evening"}], "until": 1798597340987}', false);
INSERT INTO public.ticket_history VALUES ('staff', '\x2e4abae76300f6dcc385b59952422629ec79a1fe3184665aa1105d22c5eab304', 9, 1798597041054, 'PaymentStarted', '{}', false);
INSERT INTO public.ticket_history VALUES ('staff', '\x2e4abae76300f6dcc385b59952422629ec79a1fe3184665aa1105d22c5eab304', 10, 1798597041135, 'PaymentEnded', '{}', false);
INSERT INTO public.ticket_history VALUES ('staff', '\x2e4abae76300f6dcc385b59952422629ec79a1fe3184665aa1105d22c5eab304', 11, 1798597041192, 'BookingConfirmed', '{"seats": [{"seats": ["S1"], "showing": "evening"}], "reference": "WFY-A9TW"}', false);
INSERT INTO public.ticket_history VALUES ('staff', '\x9838cf8fa828ea9793cd893fc35e4128c04cc27ce66afc8224c915a454cc7d78', 14, 1798597042149, 'VisitorJoined', '{"state": "waiting", "number": 2}', false);
INSERT INTO public.ticket_history VALUES ('staff', '\x9838cf8fa828ea9793cd893fc35e4128c04cc27ce66afc8224c915a454cc7d78', 15, 1798597042149, 'VisitorsAdmitted', '{"until": 1798597162149, "number": 2}', false);
INSERT INTO public.ticket_history VALUES ('staff', '\x9838cf8fa828ea9793cd893fc35e4128c04cc27ce66afc8224c915a454cc7d78', 16, 1798597042194, 'VisitorEntered', '{"until": 1798597642194}', false);
INSERT INTO public.ticket_history VALUES ('staff', '\x9838cf8fa828ea9793cd893fc35e4128c04cc27ce66afc8224c915a454cc7d78', 17, 1798597042280, 'SeatsHeld', '{"seats": [{"seats": ["S2"], "showing": "evening"}], "until": 1798597342280}', false);
INSERT INTO public.ticket_history VALUES ('staff', '\x9838cf8fa828ea9793cd893fc35e4128c04cc27ce66afc8224c915a454cc7d78', 18, 1798597042302, 'PaymentStarted', '{}', false);
INSERT INTO public.ticket_history VALUES ('staff', '\x9838cf8fa828ea9793cd893fc35e4128c04cc27ce66afc8224c915a454cc7d78', 19, 1798597042410, 'PaymentEnded', '{}', false);
INSERT INTO public.ticket_history VALUES ('staff', '\x9838cf8fa828ea9793cd893fc35e4128c04cc27ce66afc8224c915a454cc7d78', 20, 1798597042433, 'BookingConfirmed', '{"seats": [{"seats": ["S2"], "showing": "evening"}], "reference": "RXN-AAKA"}', false);
INSERT INTO public.ticket_history VALUES ('staff', '\x6fc84a51045faa7b08e3aa805008684e9712e3c4d69289e4f9b76a23271e85ef', 23, 1798597043329, 'VisitorJoined', '{"state": "waiting", "number": 3}', false);
INSERT INTO public.ticket_history VALUES ('staff', '\x6fc84a51045faa7b08e3aa805008684e9712e3c4d69289e4f9b76a23271e85ef', 24, 1798597043329, 'VisitorsAdmitted', '{"until": 1798597163329, "number": 3}', false);
INSERT INTO public.ticket_history VALUES ('staff', '\x6fc84a51045faa7b08e3aa805008684e9712e3c4d69289e4f9b76a23271e85ef', 25, 1798597043394, 'VisitorEntered', '{"until": 1798597643394}', false);
INSERT INTO public.ticket_history VALUES ('staff', '\x6fc84a51045faa7b08e3aa805008684e9712e3c4d69289e4f9b76a23271e85ef', 26, 1798597043479, 'SeatsHeld', '{"seats": [{"seats": ["S3"], "showing": "evening"}], "until": 1798597343479}', false);
INSERT INTO public.ticket_history VALUES ('staff', '\x6fc84a51045faa7b08e3aa805008684e9712e3c4d69289e4f9b76a23271e85ef', 27, 1798597043531, 'PaymentStarted', '{}', false);
INSERT INTO public.ticket_history VALUES ('staff', '\x6fc84a51045faa7b08e3aa805008684e9712e3c4d69289e4f9b76a23271e85ef', 28, 1798597043615, 'PaymentEnded', '{}', false);
INSERT INTO public.ticket_history VALUES ('staff', '\x6fc84a51045faa7b08e3aa805008684e9712e3c4d69289e4f9b76a23271e85ef', 29, 1798597043721, 'BookingConfirmed', '{"seats": [{"seats": ["S3"], "showing": "evening"}], "reference": "QGE-ACCK"}', false);
INSERT INTO public.ticket_history VALUES ('staff', '\x2e4abae76300f6dcc385b59952422629ec79a1fe3184665aa1105d22c5eab304', 33, 1798597045167, 'CheckedIn', '{"door": "operator-1"}', false);
INSERT INTO public.ticket_history VALUES ('staff', '\x9838cf8fa828ea9793cd893fc35e4128c04cc27ce66afc8224c915a454cc7d78', 34, 1798597045232, 'BookingMoved', '{"seats": [{"seats": ["S4"], "showing": "evening"}]}', false);
INSERT INTO public.ticket_history VALUES ('staff', '\x6fc84a51045faa7b08e3aa805008684e9712e3c4d69289e4f9b76a23271e85ef', 35, 1798597045314, 'BookingCancelled', '{"seats": [{"seats": ["S3"], "showing": "evening"}]}', false);
INSERT INTO public.ticket_history VALUES ('staff', '\x6fc84a51045faa7b08e3aa805008684e9712e3c4d69289e4f9b76a23271e85ef', 36, 1798597045368, 'RefundPaid', '{}', false);
INSERT INTO public.ticket_history VALUES ('fares', '\x0000000000000000000000000000000000000000000000000000000000000000', 42, 1798597047623, 'DrawHeld', '{}', true);
INSERT INTO public.ticket_history VALUES ('fares', '\x0000000000000000000000000000000000000000000000000000000000000000', 43, 1798597047623, 'OpeningOpened', '{}', true);
INSERT INTO public.ticket_history VALUES ('fares', '\xdde7907781e185f48122b632b1a58ed8188eaa77fa349005e81c0b15cdd92d55', 45, 1798597047833, 'VisitorJoined', '{"state": "waiting", "number": 1}', false);
INSERT INTO public.ticket_history VALUES ('fares', '\xdde7907781e185f48122b632b1a58ed8188eaa77fa349005e81c0b15cdd92d55', 46, 1798597047833, 'VisitorsAdmitted', '{"until": 1798597167833, "number": 1}', false);
INSERT INTO public.ticket_history VALUES ('fares', '\xdde7907781e185f48122b632b1a58ed8188eaa77fa349005e81c0b15cdd92d55', 47, 1798597047858, 'VisitorEntered', '{"until": 1798597647858}', false);
INSERT INTO public.ticket_history VALUES ('fares', '\xdde7907781e185f48122b632b1a58ed8188eaa77fa349005e81c0b15cdd92d55', 48, 1798597047905, 'SeatsHeld', '{"seats": [{"seats": ["S1"], "showing": "evening"}], "until": 1798597347905}', false);
INSERT INTO public.ticket_history VALUES ('fares', '\xdde7907781e185f48122b632b1a58ed8188eaa77fa349005e81c0b15cdd92d55', 49, 1798597047946, 'HoldSwapped', '{"seats": [{"seats": ["S1", "S3"], "showing": "evening"}], "until": 1798597347905}', false);
INSERT INTO public.ticket_history VALUES ('fares', '\xdde7907781e185f48122b632b1a58ed8188eaa77fa349005e81c0b15cdd92d55', 50, 1798597047991, 'PaymentStarted', '{"until": 1798600647969}', false);
INSERT INTO public.ticket_history VALUES ('fares', '\xdde7907781e185f48122b632b1a58ed8188eaa77fa349005e81c0b15cdd92d55', 51, 1798597048021, 'PaymentEnded', '{"until": 1798597347905}', false);
INSERT INTO public.ticket_history VALUES ('fares', '\xdde7907781e185f48122b632b1a58ed8188eaa77fa349005e81c0b15cdd92d55', 52, 1798597048077, 'BookingConfirmed', '{"seats": [{"seats": ["S1", "S3"], "showing": "evening"}], "reference": "9WP-47MX"}', false);
INSERT INTO public.ticket_history VALUES ('fares', '\xdde7907781e185f48122b632b1a58ed8188eaa77fa349005e81c0b15cdd92d55', 53, 1798597048134, 'RefundDue', '{"refund": "already-booked"}', false);
INSERT INTO public.ticket_history VALUES ('fares', '\xdde7907781e185f48122b632b1a58ed8188eaa77fa349005e81c0b15cdd92d55', 54, 1798597048216, 'BookingMoved', '{"seats": [{"seats": ["S1", "S2"], "showing": "evening"}]}', false);
INSERT INTO public.ticket_history VALUES ('fares', '\xefdbe3a3787c6235143327b3a9c9e897059268c5d4f8f099bab500cc9499acb6', 55, 1798597048271, 'VisitorJoined', '{"state": "waiting", "number": 2}', false);
INSERT INTO public.ticket_history VALUES ('fares', '\xefdbe3a3787c6235143327b3a9c9e897059268c5d4f8f099bab500cc9499acb6', 56, 1798597048271, 'VisitorsAdmitted', '{"until": 1798597168271, "number": 2}', false);
INSERT INTO public.ticket_history VALUES ('fares', '\xefdbe3a3787c6235143327b3a9c9e897059268c5d4f8f099bab500cc9499acb6', 57, 1798597048298, 'VisitorEntered', '{"until": 1798597648298}', false);
INSERT INTO public.ticket_history VALUES ('fares', '\xefdbe3a3787c6235143327b3a9c9e897059268c5d4f8f099bab500cc9499acb6', 58, 1798597048330, 'SeatsHeld', '{"seats": [{"seats": ["S3"], "showing": "evening"}], "until": 1798597348330}', false);
INSERT INTO public.ticket_history VALUES ('fares', '\xefdbe3a3787c6235143327b3a9c9e897059268c5d4f8f099bab500cc9499acb6', 59, 1798597048358, 'HoldSwapped', '{"seats": [{"seats": ["S3", "S4"], "showing": "evening"}], "until": 1798597348330}', false);
INSERT INTO public.ticket_history VALUES ('fares', '\xefdbe3a3787c6235143327b3a9c9e897059268c5d4f8f099bab500cc9499acb6', 60, 1798597048396, 'PaymentStarted', '{"until": 1798600648379}', false);
INSERT INTO public.ticket_history VALUES ('fares', '\xefdbe3a3787c6235143327b3a9c9e897059268c5d4f8f099bab500cc9499acb6', 61, 1798597048434, 'PaymentEnded', '{"until": 1798597348330}', false);
INSERT INTO public.ticket_history VALUES ('fares', '\xefdbe3a3787c6235143327b3a9c9e897059268c5d4f8f099bab500cc9499acb6', 62, 1798597048506, 'BookingConfirmed', '{"seats": [{"seats": ["S3", "S4"], "showing": "evening"}], "reference": "FY4-XWYP"}', false);
INSERT INTO public.ticket_history VALUES ('fares', '\xefdbe3a3787c6235143327b3a9c9e897059268c5d4f8f099bab500cc9499acb6', 63, 1798597048576, 'RefundDue', '{"refund": "already-booked"}', false);
INSERT INTO public.ticket_history VALUES ('fares', '\x8ffa200fe8bc8e47fe0bbd972dae6d7d647d683fedf4e3e13efb92c3b390f40b', 64, 1798597048623, 'VisitorJoined', '{"state": "waiting", "number": 3}', false);
INSERT INTO public.ticket_history VALUES ('fares', '\x8ffa200fe8bc8e47fe0bbd972dae6d7d647d683fedf4e3e13efb92c3b390f40b', 65, 1798597048663, 'VisitorWaitlisted', '{}', false);
INSERT INTO public.ticket_history VALUES ('fares', '\x5df411923f8058a8c998558604517e0d2df36f550be2f51567bf2203cadea257', 66, 1798597048700, 'VisitorJoined', '{"state": "waiting", "number": 4}', false);
INSERT INTO public.ticket_history VALUES ('fares', '\x4b12ecaeaf9dcd05ed0efe4afb88b3e6973bdea42dabe33891d8bcc5400376c5', 67, 1798597048733, 'VisitorJoined', '{"state": "waiting", "number": 5}', false);
INSERT INTO public.ticket_history VALUES ('fares', '\xdde7907781e185f48122b632b1a58ed8188eaa77fa349005e81c0b15cdd92d55', 70, 1798597049425, 'CodeReplaced', '{"reference": "M3G-TNCW"}', false);
INSERT INTO public.ticket_history VALUES ('fares', '\x5df411923f8058a8c998558604517e0d2df36f550be2f51567bf2203cadea257', 73, 1798597050378, 'TicketsRemoved', '{"state": "spent", "reason": "script"}', false);
INSERT INTO public.ticket_history VALUES ('fares', '\x4b12ecaeaf9dcd05ed0efe4afb88b3e6973bdea42dabe33891d8bcc5400376c5', 73, 1798597050378, 'TicketsRemoved', '{"state": "spent", "reason": "script"}', false);
INSERT INTO public.ticket_history VALUES ('fares', '\xdde7907781e185f48122b632b1a58ed8188eaa77fa349005e81c0b15cdd92d55', 75, 1798597050428, 'CheckedIn', '{"door": "operator", "seats": [{"seats": ["S2"], "showing": "evening"}]}', false);
INSERT INTO public.ticket_history VALUES ('fares', '\xdde7907781e185f48122b632b1a58ed8188eaa77fa349005e81c0b15cdd92d55', 76, 1798597050471, 'CheckInUndone', '{"door": "operator"}', false);
INSERT INTO public.ticket_history VALUES ('fares', '\x8ffa200fe8bc8e47fe0bbd972dae6d7d647d683fedf4e3e13efb92c3b390f40b', 83, 1798597050653, 'VisitorEntered', '{"until": 1798597650653}', false);
INSERT INTO public.ticket_history VALUES ('channels', '\x1911f32ea7f8aecc1e57966548f5d0adc27a97b0240886e4c0068619a4e30a71', 99, 1798597051960, 'SeatsHeld', '{"seats": [{"seats": ["S0"], "showing": "evening"}], "until": 1798597351960}', false);
INSERT INTO public.ticket_history VALUES ('channels', '\x1911f32ea7f8aecc1e57966548f5d0adc27a97b0240886e4c0068619a4e30a71', 100, 1798597051990, 'BookingConfirmed', '{"seats": [{"seats": ["S0"], "showing": "evening"}], "reference": "KTM-CHFT"}', false);
INSERT INTO public.ticket_history VALUES ('channels', '\x1911f32ea7f8aecc1e57966548f5d0adc27a97b0240886e4c0068619a4e30a71', 101, 1798597052007, 'BookingPaid', '{}', false);
INSERT INTO public.ticket_history VALUES ('lobby', '\xa963581875d108e084b649c19bf04b73fa9eefcd10e85ec57ed94344777ddb87', 3, 1798597071348, 'VisitorJoined', '{"state": "lobby"}', false);
INSERT INTO public.ticket_history VALUES ('lobby', '\xfd11488f1fa769fd515f060c8882f825a372aeaac43124402e3e7a0a91193bed', 4, 1798597071379, 'VisitorJoined', '{"state": "lobby"}', false);
INSERT INTO public.ticket_history VALUES ('lobby', '\xf16142cddf9853266f946e320f6a748e9cd9384db3f657d8a34630592c140f3c', 5, 1798597071395, 'VisitorJoined', '{"state": "lobby"}', false);
INSERT INTO public.ticket_history VALUES ('lobby', '\xbae57f68a68527f9c433a3c3f68ac3265af062e97affa275a93a53cf36d19b60', 6, 1798597071409, 'VisitorJoined', '{"state": "lobby"}', false);
INSERT INTO public.ticket_history VALUES ('fares', '\xdde7907781e185f48122b632b1a58ed8188eaa77fa349005e81c0b15cdd92d55', 78, 1798597050536, 'CheckedIn', '{"door": "operator", "seats": [{"seats": ["S1"], "showing": "evening"}]}', false);
INSERT INTO public.ticket_history VALUES ('fares', '\xefdbe3a3787c6235143327b3a9c9e897059268c5d4f8f099bab500cc9499acb6', 79, 1798597050579, 'BookingCancelled', '{"seats": [{"seats": ["S4"], "showing": "evening"}]}', false);
INSERT INTO public.ticket_history VALUES ('fares', '\x8ffa200fe8bc8e47fe0bbd972dae6d7d647d683fedf4e3e13efb92c3b390f40b', 82, 1798597050621, 'VisitorsAdmitted', '{"until": 1798598850621, "number": 3}', false);
INSERT INTO public.ticket_history VALUES ('channels', '\x1911f32ea7f8aecc1e57966548f5d0adc27a97b0240886e4c0068619a4e30a71', 98, 1798597051900, 'VisitorEntered', '{"until": 1798597651900}', false);
INSERT INTO public.ticket_history VALUES ('channels', '\x0000000000000000000000000000000000000000000000000000000000000000', 93, 1798597051719, 'DrawHeld', '{}', true);
INSERT INTO public.ticket_history VALUES ('channels', '\x0000000000000000000000000000000000000000000000000000000000000000', 94, 1798597051719, 'OpeningOpened', '{}', true);
INSERT INTO public.ticket_history VALUES ('channels', '\x4263caf66ea67ee4db80594aeda6743195ad0c11a9e65fc09230fc09f073b3e8', 105, 1798597052737, 'VisitorJoined', '{"state": "waiting", "number": 2}', false);
INSERT INTO public.ticket_history VALUES ('channels', '\x4263caf66ea67ee4db80594aeda6743195ad0c11a9e65fc09230fc09f073b3e8', 106, 1798597052737, 'VisitorsAdmitted', '{"until": 1798597057737, "number": 2}', false);
INSERT INTO public.ticket_history VALUES ('channels', '\x1911f32ea7f8aecc1e57966548f5d0adc27a97b0240886e4c0068619a4e30a71', 96, 1798597051848, 'VisitorJoined', '{"state": "waiting", "number": 1}', false);
INSERT INTO public.ticket_history VALUES ('channels', '\x1911f32ea7f8aecc1e57966548f5d0adc27a97b0240886e4c0068619a4e30a71', 97, 1798597051848, 'VisitorsAdmitted', '{"until": 1798597056848, "number": 1}', false);
INSERT INTO public.ticket_history VALUES ('channels', '\x0001922a2c93ed40000000000000000000000000000000000000000000000000', 103, 1798597052663, 'SeatsHeld', '{"seats": [{"seats": ["S1"], "showing": "evening"}], "until": 1798597352663}', false);
INSERT INTO public.ticket_history VALUES ('channels', '\xe0a11444ab2c5f453340c6219f84600fa03e5bd250fc953c5cb207c5c241efc7', 125, 1798597068305, 'VisitorsAdmitted', '{"until": 1798597073305, "number": 4}', false);
INSERT INTO public.ticket_history VALUES ('evening', '\x2f06f8685d615f2f8881dfc28103f880a8c79bca9d241b245c219573ea27442d', 9, 1798597069102, 'VisitorJoined', '{"state": "lobby"}', false);
INSERT INTO public.ticket_history VALUES ('channels', '\x0001922a2c93ed40000000000000000000000000000000000000000000000000', 104, 1798597052700, 'BookingConfirmed', '{"seats": [{"seats": ["S1"], "showing": "evening"}], "reference": "87P-A36K"}', false);
INSERT INTO public.ticket_history VALUES ('channels', '\x4263caf66ea67ee4db80594aeda6743195ad0c11a9e65fc09230fc09f073b3e8', 121, 1798597068203, 'TicketsAbandoned', '{"state": "spent"}', false);
INSERT INTO public.ticket_history VALUES ('channels', '\xabdaa8c9c64894bed1e69c018d5dcf94d9c00dd9da870e2593d42655809cf7a4', 122, 1798597068203, 'VisitorJoined', '{"state": "waiting", "number": 3}', false);
INSERT INTO public.ticket_history VALUES ('channels', '\xabdaa8c9c64894bed1e69c018d5dcf94d9c00dd9da870e2593d42655809cf7a4', 123, 1798597068203, 'VisitorsAdmitted', '{"until": 1798597073203, "number": 3}', false);
INSERT INTO public.ticket_history VALUES ('channels', '\x4263caf66ea67ee4db80594aeda6743195ad0c11a9e65fc09230fc09f073b3e8', 111, 1798597057741, 'AdmissionsExpired', '{"state": "away"}', false);
INSERT INTO public.ticket_history VALUES ('channels', '\xe0a11444ab2c5f453340c6219f84600fa03e5bd250fc953c5cb207c5c241efc7', 124, 1798597068298, 'VisitorJoined', '{"state": "waiting", "number": 4}', false);
INSERT INTO public.ticket_history VALUES ('channels', '\xe0a11444ab2c5f453340c6219f84600fa03e5bd250fc953c5cb207c5c241efc7', 126, 1798597068330, 'VisitorEntered', '{"until": 1798597668330}', false);
INSERT INTO public.ticket_history VALUES ('channels', '\xe0a11444ab2c5f453340c6219f84600fa03e5bd250fc953c5cb207c5c241efc7', 127, 1798597068400, 'VisitorsRequeued', '{"state": "waiting"}', false);
INSERT INTO public.ticket_history VALUES ('channels', '\xe0a11444ab2c5f453340c6219f84600fa03e5bd250fc953c5cb207c5c241efc7', 130, 1798597068583, 'VisitorsAdmitted', '{"until": 1798597073583, "number": 4}', false);
INSERT INTO public.ticket_history VALUES ('evening', '\x0000000000000000000000000000000000000000000000000000000000000000', 12, 1798597071041, 'DrawHeld', '{}', true);
INSERT INTO public.ticket_history VALUES ('evening', '\x0000000000000000000000000000000000000000000000000000000000000000', 13, 1798597071041, 'OpeningOpened', '{}', true);
INSERT INTO public.ticket_history VALUES ('evening', '\x2f06f8685d615f2f8881dfc28103f880a8c79bca9d241b245c219573ea27442d', 14, 1798597071041, 'VisitorsAdmitted', '{"until": 1798597131041, "number": 1}', false);
INSERT INTO public.ticket_history VALUES ('evening', '\x2f06f8685d615f2f8881dfc28103f880a8c79bca9d241b245c219573ea27442d', 15, 1798597071083, 'VisitorEntered', '{"until": 1798597671083}', false);
INSERT INTO public.ticket_history VALUES ('lobby', '\x56ff77d146bd11fa928c96f3e2a4548354d274249e81862530cbcaf1cd74bcc9', 2, 1798597071321, 'VisitorJoined', '{"state": "lobby"}', false);
INSERT INTO public.ticket_history VALUES ('evening', '\x2f06f8685d615f2f8881dfc28103f880a8c79bca9d241b245c219573ea27442d', 16, 1798597071124, 'SeatsHeld', '{"seats": [{"seats": ["S7", "S8"], "showing": "evening"}], "until": 1798597371124}', false);
INSERT INTO public.ticket_history VALUES ('evening', '\x2f06f8685d615f2f8881dfc28103f880a8c79bca9d241b245c219573ea27442d', 17, 1798597071158, 'BookingConfirmed', '{"seats": [{"seats": ["S7", "S8"], "showing": "evening"}], "reference": "76T-CHWP"}', false);
INSERT INTO public.ticket_history VALUES ('claims', '\x09b38d142a250a95a28f7fd83c7bfcba7a435fee33eda4570d75aa2dd1c9f166', 3, 1798597071277, 'VisitorJoined', '{"state": "lobby"}', false);


--
-- Data for Name: chunks; Type: TABLE DATA; Schema: usher_snapshots; Owner: -
--



--
-- Data for Name: heads; Type: TABLE DATA; Schema: usher_snapshots; Owner: -
--



--
-- Data for Name: keys; Type: TABLE DATA; Schema: usher_staff; Owner: -
--

INSERT INTO usher_staff.keys VALUES (true, '{"made": [{"act": {"at": "2026-12-30T02:17:22.086Z", "by": "operator"}, "kind": "door", "name": "door-1", "sha256": "2331edff2fb738c0b718268c1103de11deabf70cb25e9995f8b95fb0496865a6", "prefixes": []}, {"act": {"at": "2026-12-30T02:17:32.583Z", "by": "operator"}, "kind": "channel", "name": "kiosk-1", "sha256": "2d44135fcd1e474965fec6d7cdaa02c99bb771bd240047f68a31a081d194af94", "prefixes": []}, {"act": {"at": "2026-12-30T02:17:20.762Z", "by": "operator"}, "kind": "merchant", "name": "merchant-1", "sha256": "61a6a28bcb13deeeaf98056459f6e82a290844e4c01418d37a7ccbf1c35304f2", "prefixes": []}, {"act": {"at": "2026-12-30T02:17:27.684Z", "by": "operator"}, "kind": "merchant", "name": "merchant-2", "sha256": "1fa0ef0224331cf8a12f704e805bdd435166d6d8d6e6fe78275bf743a4bcb1a1", "prefixes": []}, {"act": {"at": "2026-12-30T02:17:20.824Z", "by": "operator"}, "kind": "operator", "name": "operator-1", "sha256": "bd45992497ee9ea89f4167628f99e680bc4ccbffbce98815051241d5e42198df", "prefixes": []}], "other": [{"at": 1798597037068, "by": "usher", "action": {"published": {"id": "r", "signs": "receipts", "public_key": "-jqBrJ9x0YpStYXPG2EQFY0QFaOeTJk7-alGsk63XGY"}}}], "withdrawn": [{"act": {"at": "2026-12-30T02:17:25.597Z", "by": "operator"}, "name": "operator-1", "sha256": "bd45992497ee9ea89f4167628f99e680bc4ccbffbce98815051241d5e42198df"}, {"act": {"at": "2026-12-30T02:17:25.651Z", "by": "operator"}, "name": "retired", "sha256": "c60ce955f66808ca48629673de73de986b325f77b3ae33416838e95045ad4e85"}]}');


--
-- Data for Name: keys; Type: TABLE DATA; Schema: usher_subjects; Owner: -
--

INSERT INTO usher_subjects.keys VALUES ('fares', '\x31bb8ccf932b79df90b68b372b43bbefd026088997c90e4c7e94d03370f2bb18', '2026-12-30 02:17:27.823036+00', NULL);
INSERT INTO usher_subjects.keys VALUES ('channels', '\xaa4ca193dd095ba8ff2852d05e9b93fcbf85d4581f38d134eb7bae923618d2c7', '2026-12-30 02:17:31.826849+00', NULL);
INSERT INTO usher_subjects.keys VALUES ('claims', '\x89e1a1017f3c3f18fa0dc57389936968665fb95d6bd83f0db3f8455a8c38b052', '2026-12-30 02:17:51.268012+00', NULL);


--
-- Data for Name: checkpoints; Type: TABLE DATA; Schema: usher_webhooks; Owner: -
--

INSERT INTO usher_webhooks.checkpoints VALUES ('webhooks', 3, 105, 1346113151405279183, 104, true, 0, 1798597038607);
INSERT INTO usher_webhooks.checkpoints VALUES ('webhooks', 0, 18, -5010592410898862423, 17, true, 0, 1798597038608);


--
-- Data for Name: lines; Type: TABLE DATA; Schema: usher_webhooks; Owner: -
--

INSERT INTO usher_webhooks.lines VALUES ('shop', 'staff', '2026-12-30 02:17:55.641311+00', NULL, NULL, 39);
INSERT INTO usher_webhooks.lines VALUES ('shop', 'fares', '2026-12-30 02:17:57.687293+00', NULL, NULL, 88);
INSERT INTO usher_webhooks.lines VALUES ('shop', 'channels', '2026-12-30 02:18:06.566491+00', NULL, NULL, 104);
INSERT INTO usher_webhooks.lines VALUES ('shop', 'evening', '2026-12-30 02:17:54.595691+00', NULL, NULL, 17);


--
-- Data for Name: messages; Type: TABLE DATA; Schema: usher_webhooks; Owner: -
--

INSERT INTO usher_webhooks.messages VALUES ('shop', 'staff', 11, 0, 'staff-11-0-5c7e4195', 'booking.confirmed', '{"data":{"booking":"423e8c6b-642e-4937-8c0a-d0e22038106d","hold":"9ef23ad0-ddb7-494a-8626-ec8ddb2f8acc","late":false,"opening":"staff","payment_reference":"paid for S1","reference":"WFY-A9TW","seats":["S1"],"showing":"evening","ticket":"2e4abae76300f6dcc385b59952422629ec79a1fe3184665aa1105d22c5eab304"},"datacontenttype":"application/json","id":"staff-11-0-5c7e4195","sequence":"00000000000000000011.0000","source":"/v1/openings/staff","specversion":"1.0","subject":"bookings/423e8c6b-642e-4937-8c0a-d0e22038106d","time":"2026-12-30T02:17:21.192Z","type":"booking.confirmed"}', 1798597041192, 0, 0, NULL, NULL);
INSERT INTO usher_webhooks.messages VALUES ('shop', 'fares', 51, 0, 'fares-51-0-9cf7b009', 'hold.extended', '{"data":{"expires_at":"2026-12-30T02:22:27.905Z","hold":"03247101-d306-45b7-9b92-09eb6141c6e3","opening":"fares","ticket":"dde7907781e185f48122b632b1a58ed8188eaa77fa349005e81c0b15cdd92d55"},"datacontenttype":"application/json","id":"fares-51-0-9cf7b009","sequence":"00000000000000000051.0000","source":"/v1/openings/fares","specversion":"1.0","subject":"holds/03247101-d306-45b7-9b92-09eb6141c6e3","time":"2026-12-30T02:17:28.021Z","type":"hold.extended"}', 1798597048021, 0, 0, NULL, NULL);
INSERT INTO usher_webhooks.messages VALUES ('shop', 'staff', 17, 0, 'staff-17-0-1dfc50fa', 'seats.held', '{"data":{"expires_at":"2026-12-30T02:22:22.28Z","hold":"af2a9554-105b-481a-89a6-f2f8cce59cb6","opening":"staff","seats":["S2"],"showing":"evening","ticket":"9838cf8fa828ea9793cd893fc35e4128c04cc27ce66afc8224c915a454cc7d78"},"datacontenttype":"application/json","id":"staff-17-0-1dfc50fa","sequence":"00000000000000000017.0000","source":"/v1/openings/staff","specversion":"1.0","subject":"holds/af2a9554-105b-481a-89a6-f2f8cce59cb6","time":"2026-12-30T02:17:22.28Z","type":"seats.held"}', 1798597042280, 0, 0, NULL, NULL);
INSERT INTO usher_webhooks.messages VALUES ('shop', 'staff', 20, 0, 'staff-20-0-3dbebbe2', 'booking.confirmed', '{"data":{"booking":"2c5a8629-a7da-435a-964a-f037a6babd4c","hold":"af2a9554-105b-481a-89a6-f2f8cce59cb6","late":false,"opening":"staff","payment_reference":"paid for S2","reference":"RXN-AAKA","seats":["S2"],"showing":"evening","ticket":"9838cf8fa828ea9793cd893fc35e4128c04cc27ce66afc8224c915a454cc7d78"},"datacontenttype":"application/json","id":"staff-20-0-3dbebbe2","sequence":"00000000000000000020.0000","source":"/v1/openings/staff","specversion":"1.0","subject":"bookings/2c5a8629-a7da-435a-964a-f037a6babd4c","time":"2026-12-30T02:17:22.433Z","type":"booking.confirmed"}', 1798597042433, 0, 0, NULL, NULL);
INSERT INTO usher_webhooks.messages VALUES ('shop', 'staff', 26, 0, 'staff-26-0-719c4334', 'seats.held', '{"data":{"expires_at":"2026-12-30T02:22:23.479Z","hold":"81c7ef33-2391-4266-b883-33ed0accbea8","opening":"staff","seats":["S3"],"showing":"evening","ticket":"6fc84a51045faa7b08e3aa805008684e9712e3c4d69289e4f9b76a23271e85ef"},"datacontenttype":"application/json","id":"staff-26-0-719c4334","sequence":"00000000000000000026.0000","source":"/v1/openings/staff","specversion":"1.0","subject":"holds/81c7ef33-2391-4266-b883-33ed0accbea8","time":"2026-12-30T02:17:23.479Z","type":"seats.held"}', 1798597043479, 0, 0, NULL, NULL);
INSERT INTO usher_webhooks.messages VALUES ('shop', 'fares', 62, 0, 'fares-62-0-1c3c0a36', 'booking.confirmed', '{"data":{"booking":"bd4e77c5-eb06-478b-acf7-2b2be5a110e7","fares":{"S3":{"price":{"amount":10000,"currency":"KRW"},"ticket_type":"Adult"},"S4":{"price":{"amount":8000,"currency":"KRW"},"ticket_type":"Youth"}},"hold":"8dc999eb-b462-4cb5-a3bf-10fd40e6aeef","late":false,"opening":"fares","payment_reference":"first","reference":"FY4-XWYP","seats":["S3","S4"],"showing":"evening","ticket":"efdbe3a3787c6235143327b3a9c9e897059268c5d4f8f099bab500cc9499acb6"},"datacontenttype":"application/json","id":"fares-62-0-1c3c0a36","sequence":"00000000000000000062.0000","source":"/v1/openings/fares","specversion":"1.0","subject":"bookings/bd4e77c5-eb06-478b-acf7-2b2be5a110e7","time":"2026-12-30T02:17:28.506Z","type":"booking.confirmed"}', 1798597048506, 0, 0, NULL, NULL);
INSERT INTO usher_webhooks.messages VALUES ('shop', 'staff', 29, 0, 'staff-29-0-4db2ad94', 'booking.confirmed', '{"data":{"booking":"9a2d5a28-8cf5-45a8-a5ca-3a0b76c7e1f9","hold":"81c7ef33-2391-4266-b883-33ed0accbea8","late":false,"opening":"staff","payment_reference":"paid for S3","reference":"QGE-ACCK","seats":["S3"],"showing":"evening","ticket":"6fc84a51045faa7b08e3aa805008684e9712e3c4d69289e4f9b76a23271e85ef"},"datacontenttype":"application/json","id":"staff-29-0-4db2ad94","sequence":"00000000000000000029.0000","source":"/v1/openings/staff","specversion":"1.0","subject":"bookings/9a2d5a28-8cf5-45a8-a5ca-3a0b76c7e1f9","time":"2026-12-30T02:17:23.721Z","type":"booking.confirmed"}', 1798597043721, 0, 0, NULL, NULL);
INSERT INTO usher_webhooks.messages VALUES ('shop', 'staff', 34, 0, 'staff-34-0-66150331', 'booking.moved', '{"data":{"booking":"2c5a8629-a7da-435a-964a-f037a6babd4c","left":["S2"],"opening":"staff","payment_reference":"paid for S2","seats":["S4"],"showing":"evening","taken":["S4"],"ticket":"9838cf8fa828ea9793cd893fc35e4128c04cc27ce66afc8224c915a454cc7d78"},"datacontenttype":"application/json","id":"staff-34-0-66150331","sequence":"00000000000000000034.0000","source":"/v1/openings/staff","specversion":"1.0","subject":"bookings/2c5a8629-a7da-435a-964a-f037a6babd4c","time":"2026-12-30T02:17:25.232Z","type":"booking.moved"}', 1798597045232, 0, 0, NULL, NULL);
INSERT INTO usher_webhooks.messages VALUES ('shop', 'staff', 39, 0, 'staff-39-0-7331689f', 'showing.changed', '{"data":{"cancelled":false,"ends_at":null,"external_id":null,"opening":"staff","plan":"larger","prices":{},"region":null,"showing":"evening","starts_at":"2100-02-01T20:00:00Z","time_zone":"Asia/Seoul","title":"Late evening","titles":{},"venue":null},"datacontenttype":"application/json","id":"staff-39-0-7331689f","sequence":"00000000000000000039.0000","source":"/v1/openings/staff","specversion":"1.0","subject":"showings/evening","time":"2026-12-30T02:17:25.555Z","type":"showing.changed"}', 1798597045555, 0, 0, NULL, NULL);
INSERT INTO usher_webhooks.messages VALUES ('shop', 'staff', 38, 0, 'staff-38-0-44202261', 'showing.changed', '{"data":{"cancelled":false,"ends_at":null,"external_id":null,"opening":"staff","plan":"hall","prices":{},"region":null,"showing":"evening","starts_at":"2100-02-01T20:00:00Z","time_zone":"Asia/Seoul","title":"Late evening","titles":{},"venue":null},"datacontenttype":"application/json","id":"staff-38-0-44202261","sequence":"00000000000000000038.0000","source":"/v1/openings/staff","specversion":"1.0","subject":"showings/evening","time":"2026-12-30T02:17:25.517Z","type":"showing.changed"}', 1798597045517, 0, 0, NULL, NULL);
INSERT INTO usher_webhooks.messages VALUES ('shop', 'staff', 36, 0, 'staff-36-0-9a1970db', 'refund.paid', '{"data":{"booking":"9a2d5a28-8cf5-45a8-a5ca-3a0b76c7e1f9","opening":"staff","payment_reference":"paid for S3","refund":"9a2d5a28-8cf5-45a8-a5ca-3a0b76c7e1f9.0","ticket":"6fc84a51045faa7b08e3aa805008684e9712e3c4d69289e4f9b76a23271e85ef"},"datacontenttype":"application/json","id":"staff-36-0-9a1970db","sequence":"00000000000000000036.0000","source":"/v1/openings/staff","specversion":"1.0","subject":"bookings/9a2d5a28-8cf5-45a8-a5ca-3a0b76c7e1f9","time":"2026-12-30T02:17:25.368Z","type":"refund.paid"}', 1798597045368, 0, 0, NULL, NULL);
INSERT INTO usher_webhooks.messages VALUES ('shop', 'staff', 35, 0, 'staff-35-0-e388e951', 'booking.cancelled', '{"data":{"booking":"9a2d5a28-8cf5-45a8-a5ca-3a0b76c7e1f9","freed":["S3"],"opening":"staff","payment_reference":"paid for S3","refund":"9a2d5a28-8cf5-45a8-a5ca-3a0b76c7e1f9.0","remaining":[],"showing":"evening","ticket":"6fc84a51045faa7b08e3aa805008684e9712e3c4d69289e4f9b76a23271e85ef"},"datacontenttype":"application/json","id":"staff-35-0-e388e951","sequence":"00000000000000000035.0000","source":"/v1/openings/staff","specversion":"1.0","subject":"bookings/9a2d5a28-8cf5-45a8-a5ca-3a0b76c7e1f9","time":"2026-12-30T02:17:25.314Z","type":"booking.cancelled"}', 1798597045314, 0, 0, NULL, NULL);
INSERT INTO usher_webhooks.messages VALUES ('shop', 'fares', 50, 0, 'fares-50-0-d110c5d7', 'hold.extended', '{"data":{"expires_at":"2026-12-30T03:17:27.969Z","hold":"03247101-d306-45b7-9b92-09eb6141c6e3","opening":"fares","ticket":"dde7907781e185f48122b632b1a58ed8188eaa77fa349005e81c0b15cdd92d55"},"datacontenttype":"application/json","id":"fares-50-0-d110c5d7","sequence":"00000000000000000050.0000","source":"/v1/openings/fares","specversion":"1.0","subject":"holds/03247101-d306-45b7-9b92-09eb6141c6e3","time":"2026-12-30T02:17:27.991Z","type":"hold.extended"}', 1798597047991, 0, 0, NULL, NULL);
INSERT INTO usher_webhooks.messages VALUES ('shop', 'fares', 49, 0, 'fares-49-0-21ec388e', 'seats.held', '{"data":{"expires_at":"2026-12-30T02:22:27.905Z","fares":{"S1":{"price":{"amount":13000,"currency":"KRW"},"ticket_type":"Adult"},"S3":{"price":{"amount":9000,"currency":"KRW"},"ticket_type":"Youth"}},"freed":[],"hold":"03247101-d306-45b7-9b92-09eb6141c6e3","opening":"fares","seats":["S1","S3"],"showing":"evening","ticket":"dde7907781e185f48122b632b1a58ed8188eaa77fa349005e81c0b15cdd92d55"},"datacontenttype":"application/json","id":"fares-49-0-21ec388e","sequence":"00000000000000000049.0000","source":"/v1/openings/fares","specversion":"1.0","subject":"holds/03247101-d306-45b7-9b92-09eb6141c6e3","time":"2026-12-30T02:17:27.946Z","type":"seats.held"}', 1798597047946, 0, 0, NULL, NULL);
INSERT INTO usher_webhooks.messages VALUES ('shop', 'fares', 61, 0, 'fares-61-0-46e84978', 'hold.extended', '{"data":{"expires_at":"2026-12-30T02:22:28.33Z","hold":"8dc999eb-b462-4cb5-a3bf-10fd40e6aeef","opening":"fares","ticket":"efdbe3a3787c6235143327b3a9c9e897059268c5d4f8f099bab500cc9499acb6"},"datacontenttype":"application/json","id":"fares-61-0-46e84978","sequence":"00000000000000000061.0000","source":"/v1/openings/fares","specversion":"1.0","subject":"holds/8dc999eb-b462-4cb5-a3bf-10fd40e6aeef","time":"2026-12-30T02:17:28.434Z","type":"hold.extended"}', 1798597048434, 0, 0, NULL, NULL);
INSERT INTO usher_webhooks.messages VALUES ('shop', 'fares', 60, 0, 'fares-60-0-c9502a26', 'hold.extended', '{"data":{"expires_at":"2026-12-30T03:17:28.379Z","hold":"8dc999eb-b462-4cb5-a3bf-10fd40e6aeef","opening":"fares","ticket":"efdbe3a3787c6235143327b3a9c9e897059268c5d4f8f099bab500cc9499acb6"},"datacontenttype":"application/json","id":"fares-60-0-c9502a26","sequence":"00000000000000000060.0000","source":"/v1/openings/fares","specversion":"1.0","subject":"holds/8dc999eb-b462-4cb5-a3bf-10fd40e6aeef","time":"2026-12-30T02:17:28.396Z","type":"hold.extended"}', 1798597048396, 0, 0, NULL, NULL);
INSERT INTO usher_webhooks.messages VALUES ('shop', 'fares', 59, 0, 'fares-59-0-6c26af1d', 'seats.held', '{"data":{"expires_at":"2026-12-30T02:22:28.33Z","fares":{"S3":{"price":{"amount":13000,"currency":"KRW"},"ticket_type":"Adult"},"S4":{"price":{"amount":9000,"currency":"KRW"},"ticket_type":"Youth"}},"freed":[],"hold":"8dc999eb-b462-4cb5-a3bf-10fd40e6aeef","opening":"fares","seats":["S3","S4"],"showing":"evening","ticket":"efdbe3a3787c6235143327b3a9c9e897059268c5d4f8f099bab500cc9499acb6"},"datacontenttype":"application/json","id":"fares-59-0-6c26af1d","sequence":"00000000000000000059.0000","source":"/v1/openings/fares","specversion":"1.0","subject":"holds/8dc999eb-b462-4cb5-a3bf-10fd40e6aeef","time":"2026-12-30T02:17:28.358Z","type":"seats.held"}', 1798597048358, 0, 0, NULL, NULL);
INSERT INTO usher_webhooks.messages VALUES ('shop', 'fares', 58, 0, 'fares-58-0-47f9058d', 'seats.held', '{"data":{"expires_at":"2026-12-30T02:22:28.33Z","fares":{"S3":{"price":{"amount":13000,"currency":"KRW"},"ticket_type":"Adult"}},"hold":"8dc999eb-b462-4cb5-a3bf-10fd40e6aeef","opening":"fares","seats":["S3"],"showing":"evening","ticket":"efdbe3a3787c6235143327b3a9c9e897059268c5d4f8f099bab500cc9499acb6"},"datacontenttype":"application/json","id":"fares-58-0-47f9058d","sequence":"00000000000000000058.0000","source":"/v1/openings/fares","specversion":"1.0","subject":"holds/8dc999eb-b462-4cb5-a3bf-10fd40e6aeef","time":"2026-12-30T02:17:28.33Z","type":"seats.held"}', 1798597048330, 0, 0, NULL, NULL);
INSERT INTO usher_webhooks.messages VALUES ('shop', 'staff', 8, 0, 'staff-8-0-698bbd28', 'seats.held', '{"data":{"expires_at":"2026-12-30T02:22:20.987Z","hold":"9ef23ad0-ddb7-494a-8626-ec8ddb2f8acc","opening":"staff","seats":["S1"],"showing":"evening","ticket":"2e4abae76300f6dcc385b59952422629ec79a1fe3184665aa1105d22c5eab304"},"datacontenttype":"application/json","id":"staff-8-0-698bbd28","sequence":"00000000000000000008.0000","source":"/v1/openings/staff","specversion":"1.0","subject":"holds/9ef23ad0-ddb7-494a-8626-ec8ddb2f8acc","time":"2026-12-30T02:17:20.987Z","type":"seats.held"}', 1798597040987, 5, 0, 'answered 503 Service Unavailable', NULL);
INSERT INTO usher_webhooks.messages VALUES ('shop', 'fares', 48, 0, 'fares-48-0-77e563e5', 'seats.held', '{"data":{"expires_at":"2026-12-30T02:22:27.905Z","fares":{"S1":{"price":{"amount":13000,"currency":"KRW"},"ticket_type":"Adult"}},"hold":"03247101-d306-45b7-9b92-09eb6141c6e3","opening":"fares","seats":["S1"],"showing":"evening","ticket":"dde7907781e185f48122b632b1a58ed8188eaa77fa349005e81c0b15cdd92d55"},"datacontenttype":"application/json","id":"fares-48-0-77e563e5","sequence":"00000000000000000048.0000","source":"/v1/openings/fares","specversion":"1.0","subject":"holds/03247101-d306-45b7-9b92-09eb6141c6e3","time":"2026-12-30T02:17:27.905Z","type":"seats.held"}', 1798597047905, 5, 0, 'answered 503 Service Unavailable', NULL);
INSERT INTO usher_webhooks.messages VALUES ('shop', 'fares', 52, 0, 'fares-52-0-ec42798b', 'booking.confirmed', '{"data":{"booking":"3085563d-a072-4f7d-90a2-b47f3cc47315","fares":{"S1":{"price":{"amount":10000,"currency":"KRW"},"ticket_type":"Adult"},"S3":{"price":{"amount":8000,"currency":"KRW"},"ticket_type":"Youth"}},"hold":"03247101-d306-45b7-9b92-09eb6141c6e3","late":false,"opening":"fares","payment_reference":"first","reference":"9WP-47MX","seats":["S1","S3"],"showing":"evening","ticket":"dde7907781e185f48122b632b1a58ed8188eaa77fa349005e81c0b15cdd92d55"},"datacontenttype":"application/json","id":"fares-52-0-ec42798b","sequence":"00000000000000000052.0000","source":"/v1/openings/fares","specversion":"1.0","subject":"bookings/3085563d-a072-4f7d-90a2-b47f3cc47315","time":"2026-12-30T02:17:28.077Z","type":"booking.confirmed"}', 1798597048077, 0, 0, NULL, NULL);
INSERT INTO usher_webhooks.messages VALUES ('shop', 'fares', 53, 0, 'fares-53-0-e8ac8def', 'refund.due', '{"data":{"booking":"91c73206-d551-4dfa-9b6c-f28487b92b5e","fares":{"S1":{"price":{"amount":10000,"currency":"KRW"},"ticket_type":"Adult"},"S3":{"price":{"amount":8000,"currency":"KRW"},"ticket_type":"Youth"}},"hold":"03247101-d306-45b7-9b92-09eb6141c6e3","opening":"fares","payment_reference":"second","reason":"already-booked","refund":"91c73206-d551-4dfa-9b6c-f28487b92b5e.0","ticket":"dde7907781e185f48122b632b1a58ed8188eaa77fa349005e81c0b15cdd92d55"},"datacontenttype":"application/json","id":"fares-53-0-e8ac8def","sequence":"00000000000000000053.0000","source":"/v1/openings/fares","specversion":"1.0","subject":"bookings/91c73206-d551-4dfa-9b6c-f28487b92b5e","time":"2026-12-30T02:17:28.134Z","type":"refund.due"}', 1798597048134, 0, 0, NULL, NULL);
INSERT INTO usher_webhooks.messages VALUES ('shop', 'fares', 54, 0, 'fares-54-0-dc6d880c', 'booking.moved', '{"data":{"booking":"3085563d-a072-4f7d-90a2-b47f3cc47315","fares":{"S1":{"price":{"amount":10000,"currency":"KRW"},"ticket_type":"Adult"},"S2":{"price":{"amount":8000,"currency":"KRW"},"ticket_type":"Youth"},"S3":{"price":{"amount":8000,"currency":"KRW"},"ticket_type":"Youth"}},"left":["S3"],"opening":"fares","payment_reference":"first","seats":["S1","S2"],"showing":"evening","taken":["S2"],"ticket":"dde7907781e185f48122b632b1a58ed8188eaa77fa349005e81c0b15cdd92d55"},"datacontenttype":"application/json","id":"fares-54-0-dc6d880c","sequence":"00000000000000000054.0000","source":"/v1/openings/fares","specversion":"1.0","subject":"bookings/3085563d-a072-4f7d-90a2-b47f3cc47315","time":"2026-12-30T02:17:28.216Z","type":"booking.moved"}', 1798597048216, 0, 0, NULL, NULL);
INSERT INTO usher_webhooks.messages VALUES ('shop', 'fares', 70, 0, 'fares-70-0-538c9528', 'booking.code_replaced', '{"data":{"booking":"3085563d-a072-4f7d-90a2-b47f3cc47315","opening":"fares","payment_reference":"first","reference":"M3G-TNCW","showing":"evening","ticket":"dde7907781e185f48122b632b1a58ed8188eaa77fa349005e81c0b15cdd92d55"},"datacontenttype":"application/json","id":"fares-70-0-538c9528","sequence":"00000000000000000070.0000","source":"/v1/openings/fares","specversion":"1.0","subject":"bookings/3085563d-a072-4f7d-90a2-b47f3cc47315","time":"2026-12-30T02:17:29.425Z","type":"booking.code_replaced"}', 1798597049425, 0, 0, NULL, NULL);
INSERT INTO usher_webhooks.messages VALUES ('shop', 'channels', 101, 0, 'channels-101-0-08d88671', 'booking.paid', '{"data":{"amount":{"amount":12000,"currency":"KRW"},"booking":"414e23a3-1d8d-4681-a5a9-21058337ce93","opening":"channels","payment_reference":"none","showing":"evening","ticket":"1911f32ea7f8aecc1e57966548f5d0adc27a97b0240886e4c0068619a4e30a71"},"datacontenttype":"application/json","id":"channels-101-0-08d88671","sequence":"00000000000000000101.0000","source":"/v1/openings/channels","specversion":"1.0","subject":"bookings/414e23a3-1d8d-4681-a5a9-21058337ce93","time":"2026-12-30T02:17:32.007Z","type":"booking.paid"}', 1798597052007, 0, 0, NULL, NULL);
INSERT INTO usher_webhooks.messages VALUES ('shop', 'channels', 100, 0, 'channels-100-0-f8534787', 'booking.confirmed', '{"data":{"booking":"414e23a3-1d8d-4681-a5a9-21058337ce93","hold":"2ac9d49b-68df-4c1b-8923-518859197907","late":false,"opening":"channels","payment_reference":"none","reference":"KTM-CHFT","seats":["S0"],"showing":"evening","ticket":"1911f32ea7f8aecc1e57966548f5d0adc27a97b0240886e4c0068619a4e30a71"},"datacontenttype":"application/json","id":"channels-100-0-f8534787","sequence":"00000000000000000100.0000","source":"/v1/openings/channels","specversion":"1.0","subject":"bookings/414e23a3-1d8d-4681-a5a9-21058337ce93","time":"2026-12-30T02:17:31.99Z","type":"booking.confirmed"}', 1798597051990, 0, 0, NULL, NULL);
INSERT INTO usher_webhooks.messages VALUES ('shop', 'channels', 103, 0, 'channels-103-0-98bb453c', 'seats.held', '{"data":{"channel":"kiosk-1","expires_at":"2026-12-30T02:22:32.663Z","hold":"f2299836-e4dd-41ac-8915-8dfa73c34eaf","opening":"channels","seats":["S1"],"showing":"evening","ticket":"0001922a2c93ed40000000000000000000000000000000000000000000000000"},"datacontenttype":"application/json","id":"channels-103-0-98bb453c","sequence":"00000000000000000103.0000","source":"/v1/openings/channels","specversion":"1.0","subject":"holds/f2299836-e4dd-41ac-8915-8dfa73c34eaf","time":"2026-12-30T02:17:32.663Z","type":"seats.held"}', 1798597052663, 0, 0, NULL, NULL);
INSERT INTO usher_webhooks.messages VALUES ('shop', 'channels', 99, 0, 'channels-99-0-0f921f5f', 'seats.held', '{"data":{"expires_at":"2026-12-30T02:22:31.96Z","hold":"2ac9d49b-68df-4c1b-8923-518859197907","opening":"channels","seats":["S0"],"showing":"evening","ticket":"1911f32ea7f8aecc1e57966548f5d0adc27a97b0240886e4c0068619a4e30a71"},"datacontenttype":"application/json","id":"channels-99-0-0f921f5f","sequence":"00000000000000000099.0000","source":"/v1/openings/channels","specversion":"1.0","subject":"holds/2ac9d49b-68df-4c1b-8923-518859197907","time":"2026-12-30T02:17:31.96Z","type":"seats.held"}', 1798597051960, 5, 0, 'answered 503 Service Unavailable', NULL);
INSERT INTO usher_webhooks.messages VALUES ('shop', 'fares', 63, 0, 'fares-63-0-0d1272ec', 'refund.due', '{"data":{"booking":"0af036ce-f38d-4cb4-a63e-22d52dc9b434","fares":{"S3":{"price":{"amount":10000,"currency":"KRW"},"ticket_type":"Adult"},"S4":{"price":{"amount":8000,"currency":"KRW"},"ticket_type":"Youth"}},"hold":"8dc999eb-b462-4cb5-a3bf-10fd40e6aeef","opening":"fares","payment_reference":"second","reason":"already-booked","refund":"0af036ce-f38d-4cb4-a63e-22d52dc9b434.0","ticket":"efdbe3a3787c6235143327b3a9c9e897059268c5d4f8f099bab500cc9499acb6"},"datacontenttype":"application/json","id":"fares-63-0-0d1272ec","sequence":"00000000000000000063.0000","source":"/v1/openings/fares","specversion":"1.0","subject":"bookings/0af036ce-f38d-4cb4-a63e-22d52dc9b434","time":"2026-12-30T02:17:28.576Z","type":"refund.due"}', 1798597048576, 0, 0, NULL, NULL);
INSERT INTO usher_webhooks.messages VALUES ('shop', 'fares', 79, 0, 'fares-79-0-84c90574', 'booking.cancelled', '{"data":{"booking":"bd4e77c5-eb06-478b-acf7-2b2be5a110e7","fares":{"S3":{"price":{"amount":10000,"currency":"KRW"},"ticket_type":"Adult"},"S4":{"price":{"amount":8000,"currency":"KRW"},"ticket_type":"Youth"}},"freed":["S4"],"opening":"fares","payment_reference":"first","refund":"bd4e77c5-eb06-478b-acf7-2b2be5a110e7.1","remaining":["S3"],"showing":"evening","ticket":"efdbe3a3787c6235143327b3a9c9e897059268c5d4f8f099bab500cc9499acb6"},"datacontenttype":"application/json","id":"fares-79-0-84c90574","sequence":"00000000000000000079.0000","source":"/v1/openings/fares","specversion":"1.0","subject":"bookings/bd4e77c5-eb06-478b-acf7-2b2be5a110e7","time":"2026-12-30T02:17:30.579Z","type":"booking.cancelled"}', 1798597050579, 0, 0, NULL, NULL);
INSERT INTO usher_webhooks.messages VALUES ('shop', 'fares', 82, 0, 'fares-82-0-3b0a187f', 'visitor.admitted', '{"data":{"enter_by":"2026-12-30T02:47:30.621Z","number":3,"opening":"fares","ticket":"8ffa200fe8bc8e47fe0bbd972dae6d7d647d683fedf4e3e13efb92c3b390f40b"},"datacontenttype":"application/json","id":"fares-82-0-3b0a187f","sequence":"00000000000000000082.0000","source":"/v1/openings/fares","specversion":"1.0","subject":"tickets/8ffa200fe8bc8e47fe0bbd972dae6d7d647d683fedf4e3e13efb92c3b390f40b","time":"2026-12-30T02:17:30.621Z","type":"visitor.admitted"}', 1798597050621, 0, 0, NULL, NULL);
INSERT INTO usher_webhooks.messages VALUES ('shop', 'channels', 104, 0, 'channels-104-0-d1e5ecc5', 'booking.confirmed', '{"data":{"booking":"a5e87955-3068-4277-bd9f-05e87eb4771b","channel":"kiosk-1","hold":"f2299836-e4dd-41ac-8915-8dfa73c34eaf","late":false,"opening":"channels","payment_reference":"till-1","reference":"87P-A36K","seats":["S1"],"showing":"evening","ticket":"0001922a2c93ed40000000000000000000000000000000000000000000000000"},"datacontenttype":"application/json","id":"channels-104-0-d1e5ecc5","sequence":"00000000000000000104.0000","source":"/v1/openings/channels","specversion":"1.0","subject":"bookings/a5e87955-3068-4277-bd9f-05e87eb4771b","time":"2026-12-30T02:17:32.7Z","type":"booking.confirmed"}', 1798597052700, 0, 0, NULL, NULL);
INSERT INTO usher_webhooks.messages VALUES ('shop', 'fares', 87, 0, 'fares-87-0-f6de2311', 'showing.changed', '{"data":{"cancelled":false,"ends_at":"2100-02-01T22:00:00Z","external_id":"show-1","opening":"fares","plan":"larger","prices":{"category_prices":{"All":{"amount":13000,"currency":"KRW"}}},"region":"Seoul","showing":"evening","starts_at":"2100-02-01T20:00:00Z","time_zone":null,"title":"Evening","titles":{},"venue":"Gangnam"},"datacontenttype":"application/json","id":"fares-87-0-f6de2311","sequence":"00000000000000000087.0000","source":"/v1/openings/fares","specversion":"1.0","subject":"showings/evening","time":"2026-12-30T02:17:30.814Z","type":"showing.changed"}', 1798597050814, 0, 0, NULL, NULL);
INSERT INTO usher_webhooks.messages VALUES ('shop', 'fares', 88, 0, 'fares-88-0-a3a042f1', 'showing.changed', '{"data":{"cancelled":false,"ends_at":"2100-02-01T22:00:00Z","external_id":"show-1","opening":"fares","plan":"larger","prices":{"category_prices":{"All":{"amount":14000,"currency":"KRW"}}},"region":"Seoul","showing":"evening","starts_at":"2100-02-01T20:00:00Z","time_zone":null,"title":"Evening","titles":{},"venue":"Gangnam"},"datacontenttype":"application/json","id":"fares-88-0-a3a042f1","sequence":"00000000000000000088.0000","source":"/v1/openings/fares","specversion":"1.0","subject":"showings/evening","time":"2026-12-30T02:17:30.849Z","type":"showing.changed"}', 1798597050849, 0, 0, NULL, NULL);
INSERT INTO usher_webhooks.messages VALUES ('shop', 'evening', 17, 0, 'evening-17-0-f09441b2', 'booking.confirmed', '{"data":{"booking":"57fffee6-6273-4a6d-9221-bf053b885325","hold":"a1d6b0ad-7121-4b14-9b33-6cf5ef618888","late":false,"opening":"evening","payment_reference":"none","reference":"76T-CHWP","seats":["S7","S8"],"showing":"evening","ticket":"2f06f8685d615f2f8881dfc28103f880a8c79bca9d241b245c219573ea27442d"},"datacontenttype":"application/json","id":"evening-17-0-f09441b2","sequence":"00000000000000000017.0000","source":"/v1/openings/evening","specversion":"1.0","subject":"bookings/57fffee6-6273-4a6d-9221-bf053b885325","time":"2026-12-30T02:17:51.158Z","type":"booking.confirmed"}', 1798597071158, 0, 0, NULL, NULL);
INSERT INTO usher_webhooks.messages VALUES ('shop', 'evening', 16, 0, 'evening-16-0-1532d1b1', 'seats.held', '{"data":{"expires_at":"2026-12-30T02:22:51.124Z","hold":"a1d6b0ad-7121-4b14-9b33-6cf5ef618888","opening":"evening","seats":["S7","S8"],"showing":"evening","ticket":"2f06f8685d615f2f8881dfc28103f880a8c79bca9d241b245c219573ea27442d"},"datacontenttype":"application/json","id":"evening-16-0-1532d1b1","sequence":"00000000000000000016.0000","source":"/v1/openings/evening","specversion":"1.0","subject":"holds/a1d6b0ad-7121-4b14-9b33-6cf5ef618888","time":"2026-12-30T02:17:51.124Z","type":"seats.held"}', 1798597071124, 2, 0, 'answered 503 Service Unavailable', NULL);


--
-- Data for Name: receivers; Type: TABLE DATA; Schema: usher_webhooks; Owner: -
--

INSERT INTO usher_webhooks.receivers VALUES ('shop', 1798597038051);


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
-- Name: unpaid_bookings unpaid_bookings_pkey; Type: CONSTRAINT; Schema: analytics; Owner: -
--

ALTER TABLE ONLY analytics.unpaid_bookings
    ADD CONSTRAINT unpaid_bookings_pkey PRIMARY KEY (opening, booking);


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

\unrestrict PUTtQhJNPMf5kkgRTYyxpcYCti8KjsjOrhL2FbSKthOM5f8ARU4eAjKKBOlqhmY

