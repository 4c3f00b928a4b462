--
-- PostgreSQL database dump
--

\restrict sDHGrd7XgbXg2f4tZUMBHr7ukS2JqR67ohWeGycgo3MfK7YxmOP2fcpDNcXfRra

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
    RETURN (at AT TIME ZONE (':' || analytics.current_zone_name(coalesce(time_zone, 'UTC'))) - interval '5 hours')::date;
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
-- Name: current_zone_name(text); Type: FUNCTION; Schema: analytics; Owner: -
--

CREATE FUNCTION analytics.current_zone_name(time_zone text) RETURNS text
    LANGUAGE sql IMMUTABLE PARALLEL SAFE
    AS $$
    SELECT coalesce('{
        "africa/asmera": "Africa/Asmara", "america/argentina/comodrivadavia": "America/Argentina/Catamarca",
        "america/buenos_aires": "America/Argentina/Buenos_Aires", "america/catamarca": "America/Argentina/Catamarca",
        "america/cordoba": "America/Argentina/Cordoba", "america/fort_wayne": "America/Indiana/Indianapolis",
        "america/godthab": "America/Nuuk", "america/indianapolis": "America/Indiana/Indianapolis",
        "america/jujuy": "America/Argentina/Jujuy", "america/knox_in": "America/Indiana/Knox",
        "america/louisville": "America/Kentucky/Louisville", "america/mendoza": "America/Argentina/Mendoza",
        "america/rosario": "America/Argentina/Cordoba", "antarctica/south_pole": "Antarctica/McMurdo",
        "asia/ashkhabad": "Asia/Ashgabat", "asia/calcutta": "Asia/Kolkata", "asia/choibalsan": "Asia/Ulaanbaatar",
        "asia/chungking": "Asia/Shanghai", "asia/dacca": "Asia/Dhaka", "asia/katmandu": "Asia/Kathmandu",
        "asia/macao": "Asia/Macau", "asia/rangoon": "Asia/Yangon", "asia/saigon": "Asia/Ho_Chi_Minh",
        "asia/thimbu": "Asia/Thimphu", "asia/ujung_pandang": "Asia/Makassar", "asia/ulan_bator": "Asia/Ulaanbaatar",
        "atlantic/faeroe": "Atlantic/Faroe", "australia/act": "Australia/Sydney",
        "australia/lhi": "Australia/Lord_Howe", "australia/north": "Australia/Darwin",
        "australia/nsw": "Australia/Sydney", "australia/queensland": "Australia/Brisbane",
        "australia/south": "Australia/Adelaide", "australia/tasmania": "Australia/Hobart",
        "australia/victoria": "Australia/Melbourne", "australia/west": "Australia/Perth",
        "brazil/acre": "America/Rio_Branco", "brazil/denoronha": "America/Noronha", "brazil/east": "America/Sao_Paulo",
        "brazil/west": "America/Manaus", "canada/atlantic": "America/Halifax", "canada/central": "America/Winnipeg",
        "canada/eastern": "America/Toronto", "canada/mountain": "America/Edmonton",
        "canada/newfoundland": "America/St_Johns", "canada/pacific": "America/Vancouver",
        "canada/saskatchewan": "America/Regina", "canada/yukon": "America/Whitehorse", "cet": "Europe/Brussels",
        "chile/continental": "America/Santiago", "chile/easterisland": "Pacific/Easter", "cst6cdt": "America/Chicago",
        "cuba": "America/Havana", "eet": "Europe/Athens", "egypt": "Africa/Cairo", "eire": "Europe/Dublin",
        "est": "America/Panama", "est5edt": "America/New_York", "europe/kiev": "Europe/Kyiv",
        "europe/uzhgorod": "Europe/Kyiv", "europe/zaporozhye": "Europe/Kyiv", "gb": "Europe/London",
        "gb-eire": "Europe/London", "gmt+0": "Etc/GMT", "gmt-0": "Etc/GMT", "gmt0": "Etc/GMT", "greenwich": "Etc/GMT",
        "hongkong": "Asia/Hong_Kong", "hst": "Pacific/Honolulu", "iceland": "Atlantic/Reykjavik", "iran": "Asia/Tehran",
        "israel": "Asia/Jerusalem", "jamaica": "America/Jamaica", "japan": "Asia/Tokyo",
        "kwajalein": "Pacific/Kwajalein", "libya": "Africa/Tripoli", "met": "Europe/Brussels",
        "mexico/bajanorte": "America/Tijuana", "mexico/bajasur": "America/Mazatlan",
        "mexico/general": "America/Mexico_City", "mst": "America/Phoenix", "mst7mdt": "America/Denver",
        "navajo": "America/Denver", "nz": "Pacific/Auckland", "nz-chat": "Pacific/Chatham",
        "pacific/enderbury": "Pacific/Kanton", "pacific/ponape": "Pacific/Pohnpei", "pacific/truk": "Pacific/Chuuk",
        "poland": "Europe/Warsaw", "portugal": "Europe/Lisbon", "prc": "Asia/Shanghai",
        "pst8pdt": "America/Los_Angeles", "roc": "Asia/Taipei", "rok": "Asia/Seoul", "singapore": "Asia/Singapore",
        "turkey": "Europe/Istanbul", "uct": "Etc/UTC", "universal": "Etc/UTC", "us/alaska": "America/Anchorage",
        "us/aleutian": "America/Adak", "us/arizona": "America/Phoenix", "us/central": "America/Chicago",
        "us/east-indiana": "America/Indiana/Indianapolis", "us/eastern": "America/New_York",
        "us/hawaii": "Pacific/Honolulu", "us/indiana-starke": "America/Indiana/Knox", "us/michigan": "America/Detroit",
        "us/mountain": "America/Denver", "us/pacific": "America/Los_Angeles", "us/samoa": "Pacific/Pago_Pago",
        "w-su": "Europe/Moscow", "wet": "Europe/Lisbon", "zulu": "Etc/UTC"
    }'::jsonb ->> lower(time_zone COLLATE "C"), time_zone)
$$;


--
-- Name: FUNCTION current_zone_name(time_zone text); Type: COMMENT; Schema: analytics; Owner: -
--

COMMENT ON FUNCTION analytics.current_zone_name(time_zone text) IS 'The current IANA name for an old one, and any other name unchanged.';


--
-- Name: moment(bigint); Type: FUNCTION; Schema: analytics; Owner: -
--

CREATE FUNCTION analytics.moment(millis bigint) RETURNS timestamp with time zone
    LANGUAGE sql IMMUTABLE PARALLEL SAFE
    AS $$ SELECT CASE WHEN millis >= -62135596800000 THEN to_timestamp(millis::float8 / 1000) END $$;


--
-- Name: FUNCTION moment(millis bigint); Type: COMMENT; Schema: analytics; Owner: -
--

COMMENT ON FUNCTION analytics.moment(millis bigint) IS 'Milliseconds since the epoch as a time.';


--
-- Name: rebuilding(); Type: FUNCTION; Schema: analytics; Owner: -
--

CREATE FUNCTION analytics.rebuilding() RETURNS SETOF text
    LANGUAGE sql STABLE SECURITY DEFINER
    SET search_path TO 'pg_catalog', 'pg_temp'
    AS $$SELECT DISTINCT projection FROM public.rebuilds WHERE rebuilding ORDER BY 1$$;


--
-- Name: FUNCTION rebuilding(); Type: COMMENT; Schema: analytics; Owner: -
--

COMMENT ON FUNCTION analytics.rebuilding() IS 'The projections that are being rebuilt. Views may lack rows until it returns none.';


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

COMMENT ON VIEW analytics.freshness_v1 IS 'How current visitors_v1, bookings_v1, refunds_v2, check_ins_v1 and showings_v2 are. They combine three projections, so their rows may be incomplete until behind is 0.';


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
    fresh.as_of,
    fresh.behind
   FROM (((analytics.openings_v1 openings
     CROSS JOIN LATERAL ( SELECT ((openings.rules ->> 'sold_until_s'::text))::bigint AS sold_until_s
         OFFSET 0) policy)
     CROSS JOIN LATERAL ( SELECT freshness_v1.as_of,
            freshness_v1.behind
           FROM analytics.freshness_v1
          WHERE (freshness_v1.opening = openings.opening)
         OFFSET 0) fresh)
     CROSS JOIN LATERAL ( SELECT booked.showing,
            (shown.body ->> 'title'::text) AS title,
            analytics.moment(((shown.body ->> 'starts_at'::text))::bigint) AS starts_at,
            analytics.showing_end(shown.body, policy.sold_until_s) AS ends_at,
            analytics.business_day(analytics.moment(((shown.body ->> 'starts_at'::text))::bigint), (shown.body ->> 'time_zone'::text)) AS business_day,
            (shown.body ->> 'venue'::text) AS venue,
            COALESCE(( SELECT plans.hall_name
                   FROM analytics.plans
                  WHERE ((plans.opening = booked.opening) AND (plans.plan = (shown.body ->> 'plan'::text)) AND (plans.hall_name ~ '\S'::text))), (shown.body ->> 'plan'::text)) AS hall,
            seats.seat,
            seats.zone,
            seats."row",
            seats.number,
            seats.category,
            seats.ticket_type,
                CASE
                    WHEN (booked.ticket = decode(repeat('00'::text, 32), 'hex'::text)) THEN 'staff'::text
                    WHEN (analytics.channel(booked.ticket) IS NULL) THEN 'queue'::text
                    ELSE 'channel'::text
                END AS sold_by,
            analytics.channel(booked.ticket) AS channel,
            NULLIF(encode(booked.ticket, 'hex'::text), repeat('0'::text, 64)) AS ticket,
            booked.booking,
            analytics.moment(booked.at) AS booked_at,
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
            seats.checked_in_at
           FROM (((analytics.changes shown
             JOIN analytics.seat_events booked ON (((booked.opening = shown.opening) AND (booked.showing = (shown.body ->> 'showing'::text)))))
             CROSS JOIN LATERAL ( SELECT steps.seat,
                    place.zone,
                    place."row",
                    place.number,
                    place.category,
                    (steps.fare ->> 'ticket_type'::text) AS ticket_type,
                        CASE
                            WHEN (steps.what = 'cancelled'::text) THEN analytics.moment(steps.at)
                            ELSE NULL::timestamp with time zone
                        END AS cancelled_at,
                    price.currency,
                    (price.amount * (((steps.what <> 'cancelled'::text) OR (refund.at IS NOT NULL)))::integer) AS paid,
                    (price.amount * (((steps.what <> 'cancelled'::text) AND ( SELECT (count(*) > 0)
                           FROM analytics.unpaid_bookings
                          WHERE ((unpaid_bookings.opening = booked.opening) AND (unpaid_bookings.booking = booked.booking)))))::integer) AS due,
                    (price.amount * ((refund.at IS NOT NULL))::integer) AS refunded,
                    analytics.moment(refund.paid_at) AS refund_paid_at,
                        CASE
                            WHEN (steps.what <> 'cancelled'::text) THEN analytics.moment(( SELECT min(check_ins.entered_at) AS min
                               FROM analytics.check_ins
                              WHERE ((check_ins.opening = booked.opening) AND (check_ins.booking = booked.booking) AND (check_ins.undone_at IS NULL) AND ((cardinality(check_ins.seats) = 0) OR (steps.seat = ANY (check_ins.seats))))))
                            ELSE NULL::timestamp with time zone
                        END AS checked_in_at
                   FROM (((( SELECT seat.value AS seat,
                            events.what,
                            events.at,
                            events.at_offset,
                            (events.fares -> seat.value) AS fare,
                            (row_number() OVER (PARTITION BY seat.value ORDER BY events.at_offset DESC, events.nth DESC) = 1) AS is_latest
                           FROM analytics.seat_events events,
                            LATERAL jsonb_array_elements_text(events.seats) seat(value)
                          WHERE ((events.opening = booked.opening) AND (events.booking = booked.booking) AND (events.what <> 'refund'::text))) steps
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
                          WHERE ((plan_seats.opening = booked.opening) AND (plan_seats.plan = (shown.body ->> 'plan'::text)) AND (plan_seats.seat = steps.seat))
                         LIMIT 1) place ON (true))
                     LEFT JOIN LATERAL ( SELECT refunds.at,
                            refunds.paid_at
                           FROM analytics.refunds
                          WHERE ((steps.what = 'cancelled'::text) AND (refunds.opening = booked.opening) AND (refunds.booking = booked.booking) AND (refunds.at_offset = steps.at_offset))
                         LIMIT 1) refund ON (true))
                     CROSS JOIN LATERAL ( SELECT
                                CASE
                                    WHEN (steps.fare IS NULL) THEN place.currency
                                    ELSE (steps.fare #>> '{price,currency}'::text[])
                                END AS currency,
                                CASE
                                    WHEN (steps.fare IS NULL) THEN place.amount
                                    ELSE ((steps.fare #>> '{price,amount}'::text[]))::bigint
                                END AS amount) price)
                  WHERE ((steps.what = 'cancelled'::text) OR (steps.is_latest AND (steps.what <> 'moved_from'::text)))
                  ORDER BY booked.opening) seats)
             CROSS JOIN LATERAL ( SELECT ((booked.ticket = decode(repeat('00'::text, 32), 'hex'::text)) OR (count(*) > 0)) AS at_venue,
                    analytics.moment(
                        CASE
                            WHEN (booked.ticket = decode(repeat('00'::text, 32), 'hex'::text)) THEN booked.at
                            ELSE min(venue_payments.at)
                        END) AS at
                   FROM analytics.venue_payments
                  WHERE ((venue_payments.opening = booked.opening) AND (venue_payments.booking = booked.booking))) payment)
          WHERE ((shown.opening = openings.opening) AND (booked.what = ANY (ARRAY['booked'::text, 'booked_late'::text])) AND (shown.at_offset = ( SELECT max(changes.at_offset) AS max
                   FROM analytics.changes
                  WHERE ((changes.opening = shown.opening) AND ((changes.body ->> 'showing'::text) = (shown.body ->> 'showing'::text))))))
          ORDER BY shown.opening) sold);


--
-- Name: VIEW booked_seats_v2; Type: COMMENT; Schema: analytics; Owner: -
--

COMMENT ON VIEW analytics.booked_seats_v2 IS 'Superseded by booked_seats_v3, which has the same rows and adds the film.';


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
-- Name: booked_seats_v1; Type: VIEW; Schema: analytics; Owner: -
--

CREATE VIEW analytics.booked_seats_v1 AS
 SELECT booked_seats_v2.opening,
    booked_seats_v2.rehearsal,
    booked_seats_v2.showing,
    booked_seats_v2.title,
    booked_seats_v2.starts_at,
    booked_seats_v2.venue,
    booked_seats_v2.hall,
    booked_seats_v2.seat,
    booked_seats_v2.zone,
    booked_seats_v2."row",
    booked_seats_v2.number,
    booked_seats_v2.category,
    booked_seats_v2.ticket_type,
    booked_seats_v2.sold_by,
    booked_seats_v2.channel,
    booked_seats_v2.ticket,
    booked_seats_v2.booking,
    booked_seats_v2.booked_at,
    booked_seats_v2.cancelled_at,
    booked_seats_v2.currency,
    booked_seats_v2.paid,
    booked_seats_v2.due,
    booked_seats_v2.refunded,
    booked_seats_v2.refund_paid_at,
    booked_seats_v2.checked_in_at,
    booked_seats_v2.as_of,
    booked_seats_v2.behind
   FROM analytics.booked_seats_v2;


--
-- Name: VIEW booked_seats_v1; Type: COMMENT; Schema: analytics; Owner: -
--

COMMENT ON VIEW analytics.booked_seats_v1 IS 'Superseded by booked_seats_v3. Every seat that was booked, including cancelled ones. A moved booking has only its new seats. sum(paid - refunded) includes amounts that were never collected.';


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

COMMENT ON VIEW analytics.booked_seats_v3 IS 'Every seat that was booked, by any seller including the box office. Take revenue from this view: it is paid_online + collected + due of the seats without cancelled_at, but due counts only until ends_at. After that, it was never collected.';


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

COMMENT ON VIEW analytics.bookings_v1 IS 'Every booking, including cancelled ones and those of the box office, with its current seats and how many of its guests came. Its amounts are not revenue, because they include what was never collected.';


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

COMMENT ON COLUMN analytics.bookings_v1.amount IS 'The price of its current seats, paid or not, in the currency''s smallest unit. For revenue, use booked_seats_v3.';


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

COMMENT ON VIEW analytics.sales_v1 IS 'Superseded by booked_seats_v3. Seats sold, by showing and category of its latest plan. It leaves out the box office, and its revenue includes amounts that were never collected.';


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

COMMENT ON COLUMN analytics.sales_v1.revenue IS 'Not the whole revenue: it leaves out box office sales, and includes amounts that were never collected. Use booked_seats_v3. In the currency''s smallest unit.';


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

COMMENT ON VIEW analytics.evenings_v1 IS 'Superseded by showings_v2 for seats, and by funnel_v1 and visitors_v1 for the queue. One row per opening. It leaves out the box office, whose sales count as unsold seats.';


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

COMMENT ON VIEW analytics.funnel_v1 IS 'How many visitors of each opening reached each stage. A visitor counts once in every stage that they reached, also after changing devices. It leaves out the box office and sales channels.';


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

COMMENT ON VIEW analytics.holds_v1 IS 'Superseded by holds_v2, except for the counts of swaps and extensions. Every hold, how it ended and how long it lasted.';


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

COMMENT ON VIEW analytics.holds_v2 IS 'Every hold, including those of the box office, with its seats, its outcome, and later cancellations and refunds.';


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
-- Name: key_till; Type: TABLE; Schema: analytics; Owner: -
--

CREATE TABLE analytics.key_till (
    opening text NOT NULL,
    partition integer NOT NULL,
    day date NOT NULL,
    venue text NOT NULL,
    payment_place text NOT NULL,
    currency text NOT NULL,
    taken bigint NOT NULL,
    paid_out bigint NOT NULL,
    key_name text NOT NULL
);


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

COMMENT ON VIEW analytics.refunds_v1 IS 'Superseded by refunds_v2, which has the same rows and adds where the payment was made.';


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

COMMENT ON VIEW analytics.refunds_v2 IS 'Every refund: for cancelled seats that were paid for, or for a payment that booked nothing. Those without paid_at are still owed.';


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

COMMENT ON VIEW analytics.sell_through_v1 IS 'Each showing''s sales over time, including the box office, with a row for each minute that had a change.';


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

COMMENT ON VIEW analytics.sell_through_v2 IS 'Superseded by booked_seats_v3 for categories, and by sell_through_v1 for whole showings. Sales by category, with a row for each minute that had a booking or cancellation. It leaves out the box office.';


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
    fresh.as_of,
    fresh.behind
   FROM (((analytics.openings_v1 openings
     CROSS JOIN LATERAL ( SELECT ((openings.rules ->> 'sold_until_s'::text))::bigint AS sold_until_s
         OFFSET 0) policy)
     CROSS JOIN LATERAL ( SELECT freshness_v1.as_of,
            freshness_v1.behind
           FROM analytics.freshness_v1
          WHERE (freshness_v1.opening = openings.opening)
         OFFSET 0) fresh)
     CROSS JOIN LATERAL ( SELECT (shown.body ->> 'showing'::text) AS showing,
            (shown.body ->> 'title'::text) AS title,
            analytics.moment(((shown.body ->> 'starts_at'::text))::bigint) AS starts_at,
            analytics.showing_end(shown.body, policy.sold_until_s) AS ends_at,
            analytics.business_day(analytics.moment(((shown.body ->> 'starts_at'::text))::bigint), (shown.body ->> 'time_zone'::text)) AS business_day,
            (shown.body ->> 'time_zone'::text) AS time_zone,
            (shown.body ->> 'venue'::text) AS venue,
            COALESCE(( SELECT plans.hall_name
                   FROM analytics.plans
                  WHERE ((plans.opening = shown.opening) AND (plans.plan = (shown.body ->> 'plan'::text)) AND (plans.hall_name ~ '\S'::text))), (shown.body ->> 'plan'::text)) AS hall,
            (shown.body ->> 'region'::text) AS region,
            (shown.body ->> 'external_id'::text) AS external_id,
            (shown.body ? 'cancelled'::text) AS cancelled,
                CASE
                    WHEN (shown.body ? 'cancelled'::text) THEN (0)::bigint
                    ELSE (hall.seats - ((hall.blocked + changed.off_sale) - changed.withheld))
                END AS capacity,
            hall.seats AS total_seats,
            ((hall.blocked + changed.off_sale) - changed.withheld) AS blocked,
            changed.withheld,
            ((((hall.seats - hall.blocked) - changed.off_sale) - holds.held) - guests.booked) AS free,
            holds.held,
            (guests.booked - guests.house_booked) AS sold,
            guests.house_booked,
            guests.checked_in,
                CASE
                    WHEN (guests.checked_in > 0) THEN (guests.booked - guests.checked_in)
                    ELSE NULL::bigint
                END AS no_shows
           FROM ((((analytics.changes shown
             CROSS JOIN LATERAL ( SELECT COALESCE(((counts.counts ->> 0))::bigint, (0)::bigint) AS seats,
                    COALESCE(((counts.counts ->> 1))::bigint, (0)::bigint) AS blocked
                   FROM jsonb_extract_path(( SELECT jsonb_object_agg(plans.plan, plans.counts) AS jsonb_object_agg
                           FROM ( SELECT plan_seats.plan,
                                    jsonb_build_array(count(*), count(*) FILTER (WHERE plan_seats.blocked)) AS counts
                                   FROM analytics.plan_seats
                                  WHERE (plan_seats.opening = openings.opening)
                                  GROUP BY plan_seats.plan) plans), VARIADIC ARRAY[(shown.body ->> 'plan'::text)]) counts(counts)) hall)
             CROSS JOIN LATERAL ( SELECT COALESCE(sum((((latest.state <> 'unblocked'::text))::integer - (planned.blocked)::integer)), (0)::bigint) AS off_sale,
                    count(*) FILTER (WHERE (latest.state = 'withheld'::text)) AS withheld
                   FROM ( SELECT states.seat,
                            (array_agg(states.state ORDER BY states.at_offset DESC, (states.state = 'withheld'::text) DESC))[1] AS state
                           FROM ( SELECT jsonb_array_elements_text(seat_events.seats) AS seat,
                                    seat_events.at_offset,
                                    seat_events.what AS state
                                   FROM analytics.seat_events
                                  WHERE ((seat_events.opening = shown.opening) AND (seat_events.showing = (shown.body ->> 'showing'::text)) AND (seat_events.what = ANY (ARRAY['blocked'::text, 'unblocked'::text])))
                                UNION ALL
                                 SELECT withheld.seat,
                                    withheld.at_offset,
CASE
 WHEN withheld.withheld THEN 'withheld'::text
 ELSE 'blocked'::text
END AS "case"
                                   FROM analytics.withheld
                                  WHERE ((withheld.opening = shown.opening) AND (withheld.showing = (shown.body ->> 'showing'::text)) AND (withheld.at_offset >= ( SELECT max(halls.at_offset) AS max
   FROM analytics.halls
  WHERE ((halls.opening = shown.opening) AND (halls.showing = (shown.body ->> 'showing'::text)) AND halls.fresh))))) states
                          GROUP BY states.seat) latest,
                    LATERAL ( SELECT plan_seats.blocked
                           FROM analytics.plan_seats
                          WHERE ((plan_seats.opening = shown.opening) AND (plan_seats.plan = (shown.body ->> 'plan'::text)) AND (plan_seats.seat = latest.seat))
                         LIMIT 1) planned) changed)
             CROSS JOIN LATERAL ( SELECT COALESCE(sum(jsonb_array_length(latest.seats)) FILTER (WHERE (latest.what = ANY (ARRAY['held'::text, 'swapped'::text]))), (0)::bigint) AS held
                   FROM ( SELECT DISTINCT ON (seat_events.hold) seat_events.what,
                            seat_events.seats
                           FROM analytics.seat_events
                          WHERE ((seat_events.opening = shown.opening) AND (seat_events.showing = (shown.body ->> 'showing'::text)) AND (seat_events.what = ANY (ARRAY['held'::text, 'swapped'::text, 'released'::text, 'expired'::text, 'booked'::text, 'booked_late'::text])))
                          ORDER BY seat_events.hold, seat_events.at_offset DESC) latest) holds)
             CROSS JOIN LATERAL ( SELECT (COALESCE(sum(bookings_v1.booked), (0)::numeric))::bigint AS booked,
                    (COALESCE(sum(bookings_v1.checked_in), (0)::numeric))::bigint AS checked_in,
                    (COALESCE(sum(bookings_v1.booked) FILTER (WHERE (bookings_v1.ticket IS NULL)), (0)::numeric))::bigint AS house_booked
                   FROM analytics.bookings_v1
                  WHERE ((bookings_v1.opening = shown.opening) AND (bookings_v1.showing = (shown.body ->> 'showing'::text)))) guests)
          WHERE ((shown.opening = openings.opening) AND (shown.at_offset = ( SELECT max(changes.at_offset) AS max
                   FROM analytics.changes
                  WHERE ((changes.opening = shown.opening) AND ((changes.body ->> 'showing'::text) = (shown.body ->> 'showing'::text))))))
          ORDER BY shown.opening) listed);


--
-- Name: VIEW showings_v2; Type: COMMENT; Schema: analytics; Owner: -
--

COMMENT ON VIEW analytics.showings_v2 IS 'Every showing as it is now, with its hall, capacity and attendance. Each seat is in exactly one of blocked, withheld, free, held, sold and house_booked. The column sold leaves out the box office: add house_booked.';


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

COMMENT ON COLUMN analytics.showings_v2.house_booked IS 'Seats that the box office has booked.';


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
-- Name: showings_v1; Type: VIEW; Schema: analytics; Owner: -
--

CREATE VIEW analytics.showings_v1 AS
 SELECT showings_v2.opening,
    showings_v2.rehearsal,
    showings_v2.showing,
    showings_v2.title,
    showings_v2.starts_at,
    showings_v2.time_zone,
    showings_v2.venue,
    showings_v2.region,
    showings_v2.external_id,
    showings_v2.cancelled,
    showings_v2.total_seats,
    showings_v2.blocked,
    showings_v2.withheld,
    showings_v2.free,
    showings_v2.held,
    showings_v2.sold,
    showings_v2.house_booked,
    showings_v2.checked_in,
    showings_v2.no_shows,
    showings_v2.as_of,
    showings_v2.behind
   FROM analytics.showings_v2;


--
-- Name: VIEW showings_v1; Type: COMMENT; Schema: analytics; Owner: -
--

COMMENT ON VIEW analytics.showings_v1 IS 'Superseded by showings_v2, which has the same rows and more columns. The column sold leaves out the box office: add house_booked.';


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

COMMENT ON COLUMN analytics.showings_v1.house_booked IS 'Seats that the box office has booked.';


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
-- Name: till_by_key_v1; Type: VIEW; Schema: analytics; Owner: -
--

CREATE VIEW analytics.till_by_key_v1 AS
 SELECT openings.opening,
    openings.rehearsal,
    days.key_name,
    days.business_day,
    days.venue,
    days.payment_place,
    days.currency,
    days.taken,
    days.paid_out,
    ((reached.partition || '.'::text) || slowest."position") AS as_of,
    ((openings.behind + reached."position") - slowest."position") AS behind
   FROM (((analytics.freshness_v1 openings
     CROSS JOIN LATERAL ( SELECT (split_part(openings.as_of, '.'::text, 1))::integer AS partition,
            (split_part(openings.as_of, '.'::text, 2))::bigint AS "position") reached)
     CROSS JOIN LATERAL ( SELECT LEAST(reached."position", COALESCE(max(places."position"), (0)::bigint)) AS "position"
           FROM public.places
          WHERE ((places.projection = 'directory'::text) AND (places.partition = reached.partition))) slowest)
     CROSS JOIN LATERAL ( SELECT key_till.key_name,
            key_till.day AS business_day,
            NULLIF(key_till.venue, ''::text) AS venue,
            key_till.payment_place,
            key_till.currency,
            key_till.taken,
            key_till.paid_out
           FROM analytics.key_till
          WHERE (key_till.opening = openings.opening)
          ORDER BY key_till.opening) days);


--
-- Name: VIEW till_by_key_v1; Type: COMMENT; Schema: analytics; Owner: -
--

COMMENT ON VIEW analytics.till_by_key_v1 IS 'The part of till_v1 that each staff key took and paid out.';


--
-- Name: COLUMN till_by_key_v1.opening; Type: COMMENT; Schema: analytics; Owner: -
--

COMMENT ON COLUMN analytics.till_by_key_v1.opening IS 'The opening''s id.';


--
-- Name: COLUMN till_by_key_v1.rehearsal; Type: COMMENT; Schema: analytics; Owner: -
--

COMMENT ON COLUMN analytics.till_by_key_v1.rehearsal IS 'Whether the opening is a rehearsal with simulated visitors.';


--
-- Name: COLUMN till_by_key_v1.key_name; Type: COMMENT; Schema: analytics; Owner: -
--

COMMENT ON COLUMN analytics.till_by_key_v1.key_name IS 'The staff key that recorded the payments and refunds.';


--
-- Name: COLUMN till_by_key_v1.business_day; Type: COMMENT; Schema: analytics; Owner: -
--

COMMENT ON COLUMN analytics.till_by_key_v1.business_day IS 'From 05:00 to 05:00 in the time zone that the showing had when the money moved, or in UTC without one.';


--
-- Name: COLUMN till_by_key_v1.venue; Type: COMMENT; Schema: analytics; Owner: -
--

COMMENT ON COLUMN analytics.till_by_key_v1.venue IS 'The showing''s venue when the money moved; null: it had none.';


--
-- Name: COLUMN till_by_key_v1.payment_place; Type: COMMENT; Schema: analytics; Owner: -
--

COMMENT ON COLUMN analytics.till_by_key_v1.payment_place IS 'venue (the box office and the doors) or online (the shop and sales channels).';


--
-- Name: COLUMN till_by_key_v1.currency; Type: COMMENT; Schema: analytics; Owner: -
--

COMMENT ON COLUMN analytics.till_by_key_v1.currency IS 'ISO 4217.';


--
-- Name: COLUMN till_by_key_v1.taken; Type: COMMENT; Schema: analytics; Owner: -
--

COMMENT ON COLUMN analytics.till_by_key_v1.taken IS 'The day''s payments, including those that were refunded later or booked nothing, in the currency''s smallest unit.';


--
-- Name: COLUMN till_by_key_v1.paid_out; Type: COMMENT; Schema: analytics; Owner: -
--

COMMENT ON COLUMN analytics.till_by_key_v1.paid_out IS 'The refunds that were marked as paid on that day.';


--
-- Name: COLUMN till_by_key_v1.as_of; Type: COMMENT; Schema: analytics; Owner: -
--

COMMENT ON COLUMN analytics.till_by_key_v1.as_of IS 'The partition and log position that the row reflects, as in the HTTP API.';


--
-- Name: COLUMN till_by_key_v1.behind; Type: COMMENT; Schema: analytics; Owner: -
--

COMMENT ON COLUMN analytics.till_by_key_v1.behind IS 'How many records of the log are not applied yet.';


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

COMMENT ON VIEW analytics.till_v1 IS 'The money taken and paid out on each business day, including the box office. A day that is over never changes. It is not revenue, because it includes refunds that are still owed, and lacks payments that are still due.';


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

COMMENT ON VIEW analytics.visitors_v1 IS 'Every visitor: how far they got, and what became of them. A visitor who changed devices counts once. It leaves out the box office and sales channels.';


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

COMMENT ON VIEW analytics.wanted_v1 IS 'Demand for each seat: how often it was held and refused, and how soon it was taken. The column holds leaves out the box office.';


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
-- Name: directory_facts; Type: TABLE; Schema: public; Owner: -
--

CREATE TABLE public.directory_facts (
    opening text NOT NULL,
    partition integer NOT NULL,
    key text NOT NULL,
    value jsonb NOT NULL
);


--
-- Name: directory_halls; Type: TABLE; Schema: public; Owner: -
--

CREATE TABLE public.directory_halls (
    opening text NOT NULL,
    partition integer NOT NULL,
    plan text NOT NULL,
    hall text NOT NULL,
    hall_key text NOT NULL
);


--
-- Name: directory_openings; Type: TABLE; Schema: public; Owner: -
--

CREATE TABLE public.directory_openings (
    opening text NOT NULL,
    partition integer NOT NULL,
    current_until bigint NOT NULL,
    venue_keys text[] NOT NULL,
    entry jsonb NOT NULL
);


--
-- Name: directory_payments; Type: TABLE; Schema: public; Owner: -
--

CREATE TABLE public.directory_payments (
    opening text NOT NULL,
    partition integer NOT NULL,
    payment_reference text NOT NULL
);


--
-- Name: directory_showings; Type: TABLE; Schema: public; Owner: -
--

CREATE TABLE public.directory_showings (
    opening text NOT NULL,
    partition integer NOT NULL,
    showing text NOT NULL,
    title text NOT NULL,
    plan text NOT NULL,
    venue text,
    venue_key text NOT NULL,
    region text,
    time_zone text,
    starts_at bigint NOT NULL,
    ends_at bigint,
    cancelled boolean NOT NULL,
    external_id text
);


--
-- Name: hall_steps; Type: TABLE; Schema: public; Owner: -
--

CREATE TABLE public.hall_steps (
    opening text NOT NULL,
    at_offset bigint NOT NULL,
    step jsonb NOT NULL
);


--
-- Name: TABLE hall_steps; Type: COMMENT; Schema: public; Owner: -
--

COMMENT ON TABLE public.hall_steps IS 'Showings that were added, cancelled or repriced after publishing, and changes of standard prices.';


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

COMMENT ON COLUMN public.rebuilds.generation IS 'Changes whenever the view starts from an empty state. Query instances then drop their caches. All zeros: `usher projector rebuild` has yet to clear the view.';


--
-- Name: COLUMN rebuilds.rebuilding; Type: COMMENT; Schema: public; Owner: -
--

COMMENT ON COLUMN public.rebuilds.rebuilding IS 'The view is being rebuilt and has not caught up with the log. Queries answer 503.';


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

COMMENT ON TABLE public.seat_steps IS 'What happened to seats, and by whom, as JSON.';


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

INSERT INTO analytics.changes VALUES ('staff', 3, 2, 0, 1799090342112, 'OpeningScheduled', '{"title": "Staff at work", "policy": {"misses": 1, "payment": "merchant", "capacity": 200, "max_seats": 4, "hold_for_s": 300, "stay_for_s": 600, "max_tickets": 2000000, "away_after_s": 600, "enter_within_s": 120, "max_extensions": 1, "booking_names_seats": true, "late_payment_grace_s": 600, "admissions_per_minute": null}, "opens_at": 1799090342109, "closes_at": 4102603200000, "drains_at": null}');
INSERT INTO analytics.changes VALUES ('staff', 3, 5, 0, 1799090342113, 'OpeningOpened', '{}');
INSERT INTO analytics.changes VALUES ('staff', 3, 36, 0, 1799090342894, 'ShowingChanged', '{"plan": "hall", "title": "Late evening", "showing": "evening", "released": ["S0"], "starts_at": 4105195200000, "time_zone": "Asia/Seoul"}');
INSERT INTO analytics.changes VALUES ('staff', 3, 37, 0, 1799090342913, 'HallChanged', '{"plan": "larger", "title": "Late evening", "showing": "evening", "released": ["S0"], "starts_at": 4105195200000, "time_zone": "Asia/Seoul"}');
INSERT INTO analytics.changes VALUES ('staff', 3, 2, 1, 1799090342112, 'Showing', '{"plan": "larger", "title": "Evening", "showing": "evening", "starts_at": 4105195200000, "time_zone": "Asia/Seoul"}');
INSERT INTO analytics.changes VALUES ('fares', 3, 38, 0, 1799090343099, 'OpeningScheduled', '{"title": "Fares", "policy": {"misses": 1, "phases": [{"join": "claim", "groups": ["fan-club"], "max_seats": null, "starts_at": "2099-01-01T00:00:00Z"}], "rejoin": true, "payment": "merchant", "capacity": 200, "max_seats": 4, "hold_for_s": 300, "stay_for_s": 600, "max_tickets": 2000000, "away_after_s": 600, "max_payment_s": 86400, "enter_within_s": 120, "max_extensions": 1, "max_per_source": 10, "return_within_s": 600, "late_payment_grace_s": 600, "admissions_per_minute": null, "only_while_seats_last": true, "waitlist_enter_within_s": 1800, "max_per_source_after_draw": 100}, "opens_at": 1799090343096, "closes_at": 4102603200000, "drains_at": null}');
INSERT INTO analytics.changes VALUES ('fares', 3, 41, 0, 1799090343100, 'OpeningOpened', '{}');
INSERT INTO analytics.changes VALUES ('fares', 3, 85, 0, 1799090343841, 'OpeningRescheduled', '{"at": 1799090343841, "title": "Fares", "poster": "https://example.com/new.png", "opens_at": 1799090343096, "closes_at": 4102603200000, "drains_at": null}');
INSERT INTO analytics.changes VALUES ('fares', 3, 86, 0, 1799090343851, 'PolicyChanged', '{"at": 1799090343851, "policy": {"misses": 1, "phases": [{"join": "claim", "groups": ["fan-club"], "max_seats": null, "starts_at": "2099-01-01T00:00:00Z"}], "rejoin": true, "payment": "merchant", "capacity": 200, "max_seats": 4, "hold_for_s": 300, "stay_for_s": 600, "max_tickets": 2000000, "away_after_s": 600, "max_payment_s": 86400, "enter_within_s": 120, "max_extensions": 1, "max_per_source": 5, "return_within_s": 600, "late_payment_grace_s": 600, "admissions_per_minute": null, "only_while_seats_last": true, "waitlist_enter_within_s": 1800, "max_per_source_after_draw": 100}, "changed": ["max_per_source"]}');
INSERT INTO analytics.changes VALUES ('fares', 3, 88, 0, 1799090343894, 'HallChanged', '{"plan": "larger", "title": "Evening", "venue": "Gangnam", "prices": {"category_prices": {"All": {"amount": 13000, "currency": "KRW"}}}, "region": "Seoul", "ends_at": 4105202400000, "showing": "evening", "released": ["S0"], "starts_at": 4105195200000, "external_id": "show-1"}');
INSERT INTO analytics.changes VALUES ('fares', 3, 89, 0, 1799090343913, 'ShowingChanged', '{"plan": "larger", "title": "Evening", "venue": "Gangnam", "prices": {"category_prices": {"All": {"amount": 14000, "currency": "KRW"}}}, "region": "Seoul", "ends_at": 4105202400000, "showing": "evening", "released": ["S0"], "starts_at": 4105195200000, "external_id": "show-1"}');
INSERT INTO analytics.changes VALUES ('fares', 3, 90, 0, 1799090343924, 'Showing', '{"plan": "larger", "title": "Late", "venue": "Jamsil", "showing": "late", "starts_at": 4105281600000}');
INSERT INTO analytics.changes VALUES ('fares', 3, 38, 1, 1799090343099, 'Showing', '{"plan": "larger", "title": "Evening", "venue": "Gangnam", "prices": {"category_prices": {"All": {"amount": 13000, "currency": "KRW"}}}, "region": "Seoul", "ends_at": 4105202400000, "showing": "evening", "starts_at": 4105195200000, "external_id": "show-1"}');
INSERT INTO analytics.changes VALUES ('channels', 3, 91, 0, 1799090343988, 'OpeningScheduled', '{"title": "Channels", "policy": {"misses": 1, "payment": "none", "capacity": 200, "max_seats": 4, "hold_for_s": 300, "stay_for_s": 600, "max_tickets": 3000000, "away_after_s": 10, "enter_within_s": 5, "max_extensions": 1, "max_per_source": 1, "late_payment_grace_s": 600, "admissions_per_minute": null, "only_while_seats_last": true, "max_per_source_after_draw": 1}, "opens_at": 1799090343983, "closes_at": 4102603200000, "drains_at": null}');
INSERT INTO analytics.changes VALUES ('channels', 3, 91, 1, 1799090343988, 'Showing', '{"plan": "hall", "title": "Evening", "showing": "evening", "starts_at": 4105195200000}');
INSERT INTO analytics.changes VALUES ('channels', 3, 94, 0, 1799090343989, 'OpeningOpened', '{}');
INSERT INTO analytics.changes VALUES ('channels', 3, 131, 0, 1799090359598, 'GateChanged', '{"at": 1799090359598, "bypass": true, "rollover": false}');
INSERT INTO analytics.changes VALUES ('channels', 3, 132, 0, 1799090359606, 'PolicyChanged', '{"at": 1799090359606, "policy": {"misses": 1, "payment": "none", "capacity": 200, "max_seats": 4, "hold_for_s": 300, "stay_for_s": 600, "max_tickets": 4000000, "away_after_s": 10, "enter_within_s": 5, "max_extensions": 1, "max_per_source": 1, "late_payment_grace_s": 600, "admissions_per_minute": null, "only_while_seats_last": true, "max_per_source_after_draw": 1}, "changed": ["max_tickets"]}');
INSERT INTO analytics.changes VALUES ('halls', 3, 134, 0, 1799090359712, 'OpeningScheduled', '{"title": "Halls", "policy": {"misses": 1, "payment": "merchant", "capacity": 200, "max_seats": 4, "hold_for_s": 300, "stay_for_s": 600, "max_tickets": 2000000, "away_after_s": 600, "enter_within_s": 120, "max_extensions": 1, "late_payment_grace_s": 600, "admissions_per_minute": null}, "opens_at": 4102516800000, "closes_at": 4102603200000, "drains_at": null}');
INSERT INTO analytics.changes VALUES ('halls', 3, 134, 1, 1799090359712, 'Showing', '{"plan": "main", "title": "Paper Moons", "venue": "Star", "ends_at": 4105166400000, "showing": "main-0201-1900", "starts_at": 4105159200000, "time_zone": "Asia/Seoul"}');
INSERT INTO analytics.changes VALUES ('halls', 3, 134, 2, 1799090359712, 'Showing', '{"plan": "main", "title": "Paper Moons", "venue": "Star", "prices": {"category_prices": {"Standard": {"amount": 13579, "currency": "KRW"}}}, "ends_at": 4105252800000, "showing": "main-0202-1900", "starts_at": 4105245600000, "time_zone": "Asia/Seoul"}');
INSERT INTO analytics.changes VALUES ('evening', 0, 9, 0, 1799090359805, 'OpeningScheduled', '{"title": "A journey", "policy": {"misses": 1, "payment": "none", "capacity": 10, "max_seats": 4, "hold_for_s": 300, "stay_for_s": 600, "max_tickets": 2000000, "away_after_s": 600, "enter_within_s": 60, "max_extensions": 1, "late_payment_grace_s": 600, "admissions_per_minute": null}, "opens_at": 1799090361777, "closes_at": 1799093959777, "drains_at": null}');
INSERT INTO analytics.changes VALUES ('evening', 0, 9, 1, 1799090359805, 'Showing', '{"plan": "hall", "title": "Evening", "showing": "evening", "starts_at": 1893528000000}');
INSERT INTO analytics.changes VALUES ('evening', 0, 14, 0, 1799090361778, 'OpeningOpened', '{}');
INSERT INTO analytics.changes VALUES ('claims', 1, 2, 0, 1799090361814, 'OpeningScheduled', '{"title": "For years", "policy": {"join": "claim", "misses": 1, "payment": "merchant", "capacity": 10, "max_seats": 4, "hold_for_s": 300, "stay_for_s": 600, "max_tickets": 2000000, "away_after_s": 600, "enter_within_s": 120, "max_extensions": 1, "late_payment_grace_s": 600, "admissions_per_minute": null}, "opens_at": 4102516800000, "closes_at": 4102603200000, "drains_at": null}');
INSERT INTO analytics.changes VALUES ('claims', 1, 2, 1, 1799090361814, 'Showing', '{"plan": "hall", "title": "Evening", "showing": "evening", "starts_at": 4105195200000}');
INSERT INTO analytics.changes VALUES ('lobby', 2, 2, 0, 1799090361864, 'OpeningScheduled', '{"title": "For years", "policy": {"misses": 1, "payment": "merchant", "capacity": 10, "max_seats": 4, "hold_for_s": 300, "stay_for_s": 600, "max_tickets": 2000000, "away_after_s": 600, "enter_within_s": 120, "max_extensions": 1, "late_payment_grace_s": 600, "admissions_per_minute": null}, "opens_at": 4102516800000, "closes_at": 4102603200000, "drains_at": null}');
INSERT INTO analytics.changes VALUES ('lobby', 2, 2, 1, 1799090361864, 'Showing', '{"plan": "hall", "title": "Evening", "showing": "evening", "starts_at": 4105195200000}');


--
-- Data for Name: check_ins; Type: TABLE DATA; Schema: analytics; Owner: -
--

INSERT INTO analytics.check_ins VALUES ('staff', 3, '99b05a1d-a80d-45b9-a64a-28e3ead99718', 31, 1799090342809, 'f2564cb2-64f1-4e21-a1ea-f5f9e02109cc', '99b6333569c2e999985f7a44f7e3b1fa295062a2d0aff5a1cbdc1a59ed3b324a', '{}', 1799090342809, NULL);
INSERT INTO analytics.check_ins VALUES ('fares', 3, '07ea6078-034d-4545-86c0-2ef87c7d4a51', 79, 1799090343783, 'a8bddc3d-1c29-4fab-a030-dbdff08eac1e', '06e55b633481f7bb072957eabcf110c972e86691c3cfedabe088024bffe42f23', '{S1}', 1799090343783, NULL);
INSERT INTO analytics.check_ins VALUES ('fares', 3, '07ea6078-034d-4545-86c0-2ef87c7d4a51', 76, 1799090343747, 'cef6d693-c9c6-4aa8-af9c-01ca18b655c9', '06e55b633481f7bb072957eabcf110c972e86691c3cfedabe088024bffe42f23', '{S2}', 1799090343747, 1799090343758);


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
INSERT INTO analytics.films VALUES ('halls', 3, 'main-0201-1900', 134, 0, 'papermoons', 'Paper Moons');
INSERT INTO analytics.films VALUES ('halls', 3, 'main-0202-1900', 134, 1, 'papermoons', 'Paper Moons');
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
INSERT INTO analytics.halls VALUES ('halls', 3, 'main-0201-1900', 134, 'main', true);
INSERT INTO analytics.halls VALUES ('halls', 3, 'main-0202-1900', 134, 'main', true);
INSERT INTO analytics.halls VALUES ('evening', 0, 'evening', 9, 'hall', true);
INSERT INTO analytics.halls VALUES ('claims', 1, 'evening', 2, 'hall', true);
INSERT INTO analytics.halls VALUES ('lobby', 2, 'evening', 2, 'hall', true);


--
-- Data for Name: holds; Type: TABLE DATA; Schema: analytics; Owner: -
--

INSERT INTO analytics.holds VALUES ('staff', 3, 'a02bae21-5809-488d-a127-fccf7a239138', '\x10050d7172e9124536079e30ff7e10e30b095fb918987f02686c0685b4886350', 'evening', 1, 0, 0, 3, 1799090342262, 1799090342330);
INSERT INTO analytics.holds VALUES ('staff', 3, '9ff78033-7cd6-40af-b3e8-36c43d0bcfc0', '\x5c018784c8ba11cc67c3dc2042f91eb48a4377d3d9b3eb5b27e9fa21268f7437', 'evening', 1, 0, 0, 3, 1799090342477, 1799090342548);
INSERT INTO analytics.holds VALUES ('staff', 3, 'b4a83d5c-16ce-42be-a976-15bacae86cbd', '\x61dc8c6cbf2ab231954737b135035b3c6bf692b10615d12e1a5ee8899bc924e6', 'evening', 1, 0, 0, 3, 1799090342713, 1799090342757);
INSERT INTO analytics.holds VALUES ('fares', 3, '0501e3cc-2186-443b-b27b-2b0f892a5a62', '\xc7f1ffc0f19fad0071ca55cf2768d19b028739147095d1ac66166208efe4abc8', 'evening', 2, 1, 0, 3, 1799090343215, 1799090343315);
INSERT INTO analytics.holds VALUES ('fares', 3, 'ea70895a-4b6e-430b-96ae-35473a072998', '\x4fcb9d3d278012987f2db86edee43d945848606493a69c3466e1da84c2a7695c', 'evening', 2, 1, 0, 3, 1799090343425, 1799090343508);
INSERT INTO analytics.holds VALUES ('channels', 3, '33448fc7-0f9d-4edb-88b9-b0b9aff1911b', '\x7d3a78b48bfed8002de451ae93220760525adf86fe8877bb0b50d226de567d9e', 'evening', 1, 0, 0, 3, 1799090344049, 1799090344060);
INSERT INTO analytics.holds VALUES ('channels', 3, '4ed2aaab-c81f-492c-b8a1-c4ebf7d9174a', '\x0001922a2c93ed40000000000000000000000000000000000000000000000000', 'evening', 1, 0, 0, 3, 1799090344194, 1799090344206);
INSERT INTO analytics.holds VALUES ('evening', 0, '4f32f985-b603-4ede-a87a-28d1e3ec7845', '\x4c5a42a0b11dae7329b8df89c4d09273017b083b9d73e4e40d38cddf2ee8f72b', 'evening', 2, 0, 0, 3, 1799090361792, 1799090361802);


--
-- Data for Name: key_till; Type: TABLE DATA; Schema: analytics; Owner: -
--

INSERT INTO analytics.key_till VALUES ('channels', 3, '2027-01-04', '', 'venue', 'KRW', 12000, 0, 'operator');


--
-- Data for Name: marks; Type: TABLE DATA; Schema: analytics; Owner: -
--

INSERT INTO analytics.marks VALUES (0, 20, 20);
INSERT INTO analytics.marks VALUES (1, 5, 5);
INSERT INTO analytics.marks VALUES (2, 8, 8);
INSERT INTO analytics.marks VALUES (3, 136, 136);


--
-- Data for Name: openings; Type: TABLE DATA; Schema: analytics; Owner: -
--

INSERT INTO analytics.openings VALUES ('staff', 3, 'Staff at work', 1799090342109);
INSERT INTO analytics.openings VALUES ('fares', 3, 'Fares', 1799090343096);
INSERT INTO analytics.openings VALUES ('channels', 3, 'Channels', 1799090343983);
INSERT INTO analytics.openings VALUES ('halls', 3, 'Halls', 4102516800000);
INSERT INTO analytics.openings VALUES ('evening', 0, 'A journey', 1799090361777);
INSERT INTO analytics.openings VALUES ('claims', 1, 'For years', 4102516800000);
INSERT INTO analytics.openings VALUES ('lobby', 2, 'For years', 4102516800000);


--
-- Data for Name: outcome_marks; Type: TABLE DATA; Schema: analytics; Owner: -
--

INSERT INTO analytics.outcome_marks VALUES (1, 5);
INSERT INTO analytics.outcome_marks VALUES (2, 8);
INSERT INTO analytics.outcome_marks VALUES (0, 20);
INSERT INTO analytics.outcome_marks VALUES (3, 136);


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
INSERT INTO analytics.plan_seats VALUES ('halls', 3, 'main', 'A1', 'Standard', false, 10000, 'KRW', '', 'A', '1', false);
INSERT INTO analytics.plan_seats VALUES ('halls', 3, 'main', 'A2', 'Standard', false, 10000, 'KRW', '', 'A', '2', false);
INSERT INTO analytics.plan_seats VALUES ('halls', 3, 'usher-hall-d216d80de76afa20-1', '-', '', false, NULL, NULL, '{"hall":"Main","plan":"main","region":null,"time_zone":"Asia/Seoul","venue":"Star"}', '', '', false);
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
INSERT INTO analytics.plans VALUES ('halls', 3, 'main', 2, 0, '{A1,A2}', '{A1,A2}', 'Main');
INSERT INTO analytics.plans VALUES ('halls', 3, 'usher-hall-d216d80de76afa20-1', 1, 0, '{-}', '{-}', 'Record of Star · Main');
INSERT INTO analytics.plans VALUES ('evening', 0, 'hall', 40, 0, '{S0,S1,S2,S3,S4,S5,S6,S7,S8,S9,S10,S11,S12,S13,S14,S15,S16,S17,S18,S19,S20,S21,S22,S23,S24,S25,S26,S27,S28,S29,S30,S31,S32,S33,S34,S35,S36,S37,S38,S39}', '{S0,S1,S2,S3,S4,S5,S6,S7,S8,S9,S10,S11,S12,S13,S14,S15,S16,S17,S18,S19,S20,S21,S22,S23,S24,S25,S26,S27,S28,S29,S30,S31,S32,S33,S34,S35,S36,S37,S38,S39}', 'Hall');
INSERT INTO analytics.plans VALUES ('claims', 1, 'hall', 1, 0, '{S0}', '{S0}', 'Hall');
INSERT INTO analytics.plans VALUES ('lobby', 2, 'hall', 1, 0, '{S0}', '{S0}', 'Hall');


--
-- Data for Name: refunds; Type: TABLE DATA; Schema: analytics; Owner: -
--

INSERT INTO analytics.refunds VALUES ('staff', 3, '5b7682bb-863b-4b58-a5b2-5693c63aadd4', 0, 33, 1799090342843, NULL, NULL, '["S3"]', '{}', 1799090342862);
INSERT INTO analytics.refunds VALUES ('fares', 3, '5af94557-a488-4583-9a9a-f51859aba7ce', 0, 52, 1799090343324, '0501e3cc-2186-443b-b27b-2b0f892a5a62', 'already-booked', '[]', '{"S1": {"price": {"amount": 10000, "currency": "KRW"}, "ticket_type": "Adult"}, "S3": {"price": {"amount": 8000, "currency": "KRW"}, "ticket_type": "Youth"}}', NULL);
INSERT INTO analytics.refunds VALUES ('fares', 3, 'c00b818c-5889-48c7-824c-4f4975c5196d', 0, 63, 1799090343529, 'ea70895a-4b6e-430b-96ae-35473a072998', 'already-booked', '[]', '{"S3": {"price": {"amount": 10000, "currency": "KRW"}, "ticket_type": "Adult"}, "S4": {"price": {"amount": 8000, "currency": "KRW"}, "ticket_type": "Youth"}}', NULL);
INSERT INTO analytics.refunds VALUES ('fares', 3, '0ff49337-b9fa-401b-9dc9-4c568d9bf873', 1, 80, 1799090343793, NULL, NULL, '["S4"]', '{"S3": {"price": {"amount": 10000, "currency": "KRW"}, "ticket_type": "Adult"}, "S4": {"price": {"amount": 8000, "currency": "KRW"}, "ticket_type": "Youth"}}', NULL);


--
-- Data for Name: refusals; Type: TABLE DATA; Schema: analytics; Owner: -
--

INSERT INTO analytics.refusals VALUES ('evening', 0, 19, 1799090359884, 1799090362001, 'not-your-turn', 34);
INSERT INTO analytics.refusals VALUES ('channels', 3, 135, 1799090344238, 1799090362001, 'not-your-turn', 2);
INSERT INTO analytics.refusals VALUES ('channels', 3, 135, 1799090344238, 1799090362001, 'source-limit', 15);


--
-- Data for Name: sales; Type: TABLE DATA; Schema: analytics; Owner: -
--

INSERT INTO analytics.sales VALUES ('staff', 3, 2, 'evening', 1799090342112, 0, 0, 0);
INSERT INTO analytics.sales VALUES ('staff', 3, 12, 'evening', 1799090342330, 1, 0, 0);
INSERT INTO analytics.sales VALUES ('staff', 3, 20, 'evening', 1799090342548, 1, 0, 0);
INSERT INTO analytics.sales VALUES ('staff', 3, 28, 'evening', 1799090342757, 1, 0, 0);
INSERT INTO analytics.sales VALUES ('staff', 3, 33, 'evening', 1799090342843, 0, 1, 0);
INSERT INTO analytics.sales VALUES ('staff', 3, 37, 'evening', 1799090342913, 0, 0, -1);
INSERT INTO analytics.sales VALUES ('fares', 3, 38, 'evening', 1799090343099, 0, 0, 0);
INSERT INTO analytics.sales VALUES ('fares', 3, 51, 'evening', 1799090343315, 2, 0, 0);
INSERT INTO analytics.sales VALUES ('fares', 3, 62, 'evening', 1799090343508, 2, 0, 0);
INSERT INTO analytics.sales VALUES ('fares', 3, 80, 'evening', 1799090343793, 0, 1, 0);
INSERT INTO analytics.sales VALUES ('fares', 3, 81, 'evening', 1799090343793, 0, 0, 1);
INSERT INTO analytics.sales VALUES ('fares', 3, 88, 'evening', 1799090343894, 0, 0, -1);
INSERT INTO analytics.sales VALUES ('fares', 3, 90, 'late', 1799090343924, 0, 0, 0);
INSERT INTO analytics.sales VALUES ('channels', 3, 91, 'evening', 1799090343988, 0, 0, 0);
INSERT INTO analytics.sales VALUES ('channels', 3, 101, 'evening', 1799090344060, 1, 0, 0);
INSERT INTO analytics.sales VALUES ('channels', 3, 105, 'evening', 1799090344206, 1, 0, 0);
INSERT INTO analytics.sales VALUES ('halls', 3, 134, 'main-0201-1900', 1799090359712, 0, 0, 0);
INSERT INTO analytics.sales VALUES ('halls', 3, 134, 'main-0202-1900', 1799090359712, 0, 0, 0);
INSERT INTO analytics.sales VALUES ('evening', 0, 9, 'evening', 1799090359805, 0, 0, 0);
INSERT INTO analytics.sales VALUES ('claims', 1, 2, 'evening', 1799090361814, 0, 0, 0);
INSERT INTO analytics.sales VALUES ('evening', 0, 18, 'evening', 1799090361802, 2, 0, 0);
INSERT INTO analytics.sales VALUES ('lobby', 2, 2, 'evening', 1799090361864, 0, 0, 0);


--
-- Data for Name: seat_events; Type: TABLE DATA; Schema: analytics; Owner: -
--

INSERT INTO analytics.seat_events VALUES ('staff', 3, 9, 0, 1799090342262, 'held', 'a02bae21-5809-488d-a127-fccf7a239138', NULL, '\x10050d7172e9124536079e30ff7e10e30b095fb918987f02686c0685b4886350', 'evening', '["S1"]', NULL, 1, NULL);
INSERT INTO analytics.seat_events VALUES ('staff', 3, 10, 0, 1799090342285, 'paying', 'a02bae21-5809-488d-a127-fccf7a239138', NULL, '\x10050d7172e9124536079e30ff7e10e30b095fb918987f02686c0685b4886350', '', '[]', NULL, 1, NULL);
INSERT INTO analytics.seat_events VALUES ('staff', 3, 12, 0, 1799090342330, 'booked', 'a02bae21-5809-488d-a127-fccf7a239138', '99b05a1d-a80d-45b9-a64a-28e3ead99718', '\x10050d7172e9124536079e30ff7e10e30b095fb918987f02686c0685b4886350', 'evening', '["S1"]', NULL, 1, NULL);
INSERT INTO analytics.seat_events VALUES ('staff', 3, 17, 0, 1799090342477, 'held', '9ff78033-7cd6-40af-b3e8-36c43d0bcfc0', NULL, '\x5c018784c8ba11cc67c3dc2042f91eb48a4377d3d9b3eb5b27e9fa21268f7437', 'evening', '["S2"]', NULL, 1, NULL);
INSERT INTO analytics.seat_events VALUES ('staff', 3, 18, 0, 1799090342499, 'paying', '9ff78033-7cd6-40af-b3e8-36c43d0bcfc0', NULL, '\x5c018784c8ba11cc67c3dc2042f91eb48a4377d3d9b3eb5b27e9fa21268f7437', '', '[]', NULL, 1, NULL);
INSERT INTO analytics.seat_events VALUES ('staff', 3, 20, 0, 1799090342548, 'booked', '9ff78033-7cd6-40af-b3e8-36c43d0bcfc0', 'a80d6d28-4d57-4b34-860e-74447fb85599', '\x5c018784c8ba11cc67c3dc2042f91eb48a4377d3d9b3eb5b27e9fa21268f7437', 'evening', '["S2"]', NULL, 1, NULL);
INSERT INTO analytics.seat_events VALUES ('staff', 3, 25, 0, 1799090342713, 'held', 'b4a83d5c-16ce-42be-a976-15bacae86cbd', NULL, '\x61dc8c6cbf2ab231954737b135035b3c6bf692b10615d12e1a5ee8899bc924e6', 'evening', '["S3"]', NULL, 1, NULL);
INSERT INTO analytics.seat_events VALUES ('staff', 3, 26, 0, 1799090342734, 'paying', 'b4a83d5c-16ce-42be-a976-15bacae86cbd', NULL, '\x61dc8c6cbf2ab231954737b135035b3c6bf692b10615d12e1a5ee8899bc924e6', '', '[]', NULL, 1, NULL);
INSERT INTO analytics.seat_events VALUES ('staff', 3, 28, 0, 1799090342757, 'booked', 'b4a83d5c-16ce-42be-a976-15bacae86cbd', '5b7682bb-863b-4b58-a5b2-5693c63aadd4', '\x61dc8c6cbf2ab231954737b135035b3c6bf692b10615d12e1a5ee8899bc924e6', 'evening', '["S3"]', NULL, 1, NULL);
INSERT INTO analytics.seat_events VALUES ('staff', 3, 32, 0, 1799090342819, 'moved_from', NULL, 'a80d6d28-4d57-4b34-860e-74447fb85599', '\x5c018784c8ba11cc67c3dc2042f91eb48a4377d3d9b3eb5b27e9fa21268f7437', 'evening', '["S2"]', NULL, 1, NULL);
INSERT INTO analytics.seat_events VALUES ('staff', 3, 32, 1, 1799090342819, 'moved_to', NULL, 'a80d6d28-4d57-4b34-860e-74447fb85599', '\x5c018784c8ba11cc67c3dc2042f91eb48a4377d3d9b3eb5b27e9fa21268f7437', 'evening', '["S4"]', NULL, 1, NULL);
INSERT INTO analytics.seat_events VALUES ('staff', 3, 33, 0, 1799090342843, 'cancelled', NULL, '5b7682bb-863b-4b58-a5b2-5693c63aadd4', '\x61dc8c6cbf2ab231954737b135035b3c6bf692b10615d12e1a5ee8899bc924e6', 'evening', '["S3"]', NULL, 1, NULL);
INSERT INTO analytics.seat_events VALUES ('fares', 3, 47, 0, 1799090343215, 'held', '0501e3cc-2186-443b-b27b-2b0f892a5a62', NULL, '\xc7f1ffc0f19fad0071ca55cf2768d19b028739147095d1ac66166208efe4abc8', 'evening', '["S1"]', NULL, 1, '{"S1": {"price": {"amount": 13000, "currency": "KRW"}, "ticket_type": "Adult"}}');
INSERT INTO analytics.seat_events VALUES ('fares', 3, 48, 0, 1799090343225, 'swapped', '0501e3cc-2186-443b-b27b-2b0f892a5a62', NULL, '\xc7f1ffc0f19fad0071ca55cf2768d19b028739147095d1ac66166208efe4abc8', 'evening', '["S1", "S3"]', NULL, 1, '{"S1": {"price": {"amount": 13000, "currency": "KRW"}, "ticket_type": "Adult"}, "S3": {"price": {"amount": 9000, "currency": "KRW"}, "ticket_type": "Youth"}}');
INSERT INTO analytics.seat_events VALUES ('fares', 3, 49, 0, 1799090343261, 'paying', '0501e3cc-2186-443b-b27b-2b0f892a5a62', NULL, '\xc7f1ffc0f19fad0071ca55cf2768d19b028739147095d1ac66166208efe4abc8', '', '[]', NULL, 1, NULL);
INSERT INTO analytics.seat_events VALUES ('fares', 3, 51, 0, 1799090343315, 'booked', '0501e3cc-2186-443b-b27b-2b0f892a5a62', '07ea6078-034d-4545-86c0-2ef87c7d4a51', '\xc7f1ffc0f19fad0071ca55cf2768d19b028739147095d1ac66166208efe4abc8', 'evening', '["S1", "S3"]', NULL, 1, '{"S1": {"price": {"amount": 10000, "currency": "KRW"}, "ticket_type": "Adult"}, "S3": {"price": {"amount": 8000, "currency": "KRW"}, "ticket_type": "Youth"}}');
INSERT INTO analytics.seat_events VALUES ('fares', 3, 52, 0, 1799090343324, 'refund', '0501e3cc-2186-443b-b27b-2b0f892a5a62', '5af94557-a488-4583-9a9a-f51859aba7ce', '\xc7f1ffc0f19fad0071ca55cf2768d19b028739147095d1ac66166208efe4abc8', '', '[]', 'already-booked', 1, NULL);
INSERT INTO analytics.seat_events VALUES ('fares', 3, 53, 0, 1799090343355, 'moved_from', NULL, '07ea6078-034d-4545-86c0-2ef87c7d4a51', '\xc7f1ffc0f19fad0071ca55cf2768d19b028739147095d1ac66166208efe4abc8', 'evening', '["S3"]', NULL, 1, '{"S3": {"price": {"amount": 8000, "currency": "KRW"}, "ticket_type": "Youth"}}');
INSERT INTO analytics.seat_events VALUES ('fares', 3, 53, 1, 1799090343355, 'moved_to', NULL, '07ea6078-034d-4545-86c0-2ef87c7d4a51', '\xc7f1ffc0f19fad0071ca55cf2768d19b028739147095d1ac66166208efe4abc8', 'evening', '["S2"]', NULL, 1, '{"S2": {"price": {"amount": 8000, "currency": "KRW"}, "ticket_type": "Youth"}}');
INSERT INTO analytics.seat_events VALUES ('fares', 3, 58, 0, 1799090343425, 'held', 'ea70895a-4b6e-430b-96ae-35473a072998', NULL, '\x4fcb9d3d278012987f2db86edee43d945848606493a69c3466e1da84c2a7695c', 'evening', '["S3"]', NULL, 1, '{"S3": {"price": {"amount": 13000, "currency": "KRW"}, "ticket_type": "Adult"}}');
INSERT INTO analytics.seat_events VALUES ('fares', 3, 59, 0, 1799090343441, 'swapped', 'ea70895a-4b6e-430b-96ae-35473a072998', NULL, '\x4fcb9d3d278012987f2db86edee43d945848606493a69c3466e1da84c2a7695c', 'evening', '["S3", "S4"]', NULL, 1, '{"S3": {"price": {"amount": 13000, "currency": "KRW"}, "ticket_type": "Adult"}, "S4": {"price": {"amount": 9000, "currency": "KRW"}, "ticket_type": "Youth"}}');
INSERT INTO analytics.seat_events VALUES ('fares', 3, 60, 0, 1799090343458, 'paying', 'ea70895a-4b6e-430b-96ae-35473a072998', NULL, '\x4fcb9d3d278012987f2db86edee43d945848606493a69c3466e1da84c2a7695c', '', '[]', NULL, 1, NULL);
INSERT INTO analytics.seat_events VALUES ('fares', 3, 62, 0, 1799090343508, 'booked', 'ea70895a-4b6e-430b-96ae-35473a072998', '0ff49337-b9fa-401b-9dc9-4c568d9bf873', '\x4fcb9d3d278012987f2db86edee43d945848606493a69c3466e1da84c2a7695c', 'evening', '["S3", "S4"]', NULL, 1, '{"S3": {"price": {"amount": 10000, "currency": "KRW"}, "ticket_type": "Adult"}, "S4": {"price": {"amount": 8000, "currency": "KRW"}, "ticket_type": "Youth"}}');
INSERT INTO analytics.seat_events VALUES ('fares', 3, 63, 0, 1799090343529, 'refund', 'ea70895a-4b6e-430b-96ae-35473a072998', 'c00b818c-5889-48c7-824c-4f4975c5196d', '\x4fcb9d3d278012987f2db86edee43d945848606493a69c3466e1da84c2a7695c', '', '[]', 'already-booked', 1, NULL);
INSERT INTO analytics.seat_events VALUES ('fares', 3, 80, 0, 1799090343793, 'cancelled', NULL, '0ff49337-b9fa-401b-9dc9-4c568d9bf873', '\x4fcb9d3d278012987f2db86edee43d945848606493a69c3466e1da84c2a7695c', 'evening', '["S4"]', NULL, 1, '{"S4": {"price": {"amount": 8000, "currency": "KRW"}, "ticket_type": "Youth"}}');
INSERT INTO analytics.seat_events VALUES ('fares', 3, 81, 0, 1799090343793, 'blocked', NULL, NULL, NULL, 'evening', '["S4"]', NULL, 1, NULL);
INSERT INTO analytics.seat_events VALUES ('channels', 3, 100, 0, 1799090344049, 'held', '33448fc7-0f9d-4edb-88b9-b0b9aff1911b', NULL, '\x7d3a78b48bfed8002de451ae93220760525adf86fe8877bb0b50d226de567d9e', 'evening', '["S0"]', NULL, 1, NULL);
INSERT INTO analytics.seat_events VALUES ('channels', 3, 101, 0, 1799090344060, 'booked', '33448fc7-0f9d-4edb-88b9-b0b9aff1911b', 'dff8f003-c04c-4770-bb91-f5f01ae7559e', '\x7d3a78b48bfed8002de451ae93220760525adf86fe8877bb0b50d226de567d9e', 'evening', '["S0"]', NULL, 1, NULL);
INSERT INTO analytics.seat_events VALUES ('channels', 3, 104, 0, 1799090344194, 'held', '4ed2aaab-c81f-492c-b8a1-c4ebf7d9174a', NULL, '\x0001922a2c93ed40000000000000000000000000000000000000000000000000', 'evening', '["S1"]', NULL, 1, NULL);
INSERT INTO analytics.seat_events VALUES ('channels', 3, 105, 0, 1799090344206, 'booked', '4ed2aaab-c81f-492c-b8a1-c4ebf7d9174a', 'ee508771-6316-4d84-bc2c-5fb746f1b04e', '\x0001922a2c93ed40000000000000000000000000000000000000000000000000', 'evening', '["S1"]', NULL, 1, NULL);
INSERT INTO analytics.seat_events VALUES ('evening', 0, 17, 0, 1799090361792, 'held', '4f32f985-b603-4ede-a87a-28d1e3ec7845', NULL, '\x4c5a42a0b11dae7329b8df89c4d09273017b083b9d73e4e40d38cddf2ee8f72b', 'evening', '["S7", "S8"]', NULL, 1, NULL);
INSERT INTO analytics.seat_events VALUES ('evening', 0, 18, 0, 1799090361802, 'booked', '4f32f985-b603-4ede-a87a-28d1e3ec7845', 'a288c399-eaa7-4620-b0cd-6435d057a552', '\x4c5a42a0b11dae7329b8df89c4d09273017b083b9d73e4e40d38cddf2ee8f72b', 'evening', '["S7", "S8"]', NULL, 1, NULL);


--
-- Data for Name: showings; Type: TABLE DATA; Schema: analytics; Owner: -
--

INSERT INTO analytics.showings VALUES ('staff', 3, 'evening', 'Late evening', 4105195200000, 6, 'larger');
INSERT INTO analytics.showings VALUES ('fares', 3, 'evening', 'Evening', 4105195200000, 5, 'larger');
INSERT INTO analytics.showings VALUES ('fares', 3, 'late', 'Late', 4105281600000, 6, 'larger');
INSERT INTO analytics.showings VALUES ('channels', 3, 'evening', 'Evening', 4105195200000, 5, 'hall');
INSERT INTO analytics.showings VALUES ('halls', 3, 'main-0201-1900', 'Paper Moons', 4105159200000, 2, 'main');
INSERT INTO analytics.showings VALUES ('halls', 3, 'main-0202-1900', 'Paper Moons', 4105245600000, 2, 'main');
INSERT INTO analytics.showings VALUES ('evening', 0, 'evening', 'Evening', 1893528000000, 40, 'hall');
INSERT INTO analytics.showings VALUES ('claims', 1, 'evening', 'Evening', 4105195200000, 1, 'hall');
INSERT INTO analytics.showings VALUES ('lobby', 2, 'evening', 'Evening', 4105195200000, 1, 'hall');


--
-- Data for Name: statuses; Type: TABLE DATA; Schema: analytics; Owner: -
--

INSERT INTO analytics.statuses VALUES ('staff', 3, '\x10050d7172e9124536079e30ff7e10e30b095fb918987f02686c0685b4886350', 'finished', 1799090342330);
INSERT INTO analytics.statuses VALUES ('staff', 3, '\x5c018784c8ba11cc67c3dc2042f91eb48a4377d3d9b3eb5b27e9fa21268f7437', 'finished', 1799090342548);
INSERT INTO analytics.statuses VALUES ('staff', 3, '\x61dc8c6cbf2ab231954737b135035b3c6bf692b10615d12e1a5ee8899bc924e6', 'finished', 1799090342757);
INSERT INTO analytics.statuses VALUES ('fares', 3, '\xc7f1ffc0f19fad0071ca55cf2768d19b028739147095d1ac66166208efe4abc8', 'finished', 1799090343315);
INSERT INTO analytics.statuses VALUES ('fares', 3, '\x4fcb9d3d278012987f2db86edee43d945848606493a69c3466e1da84c2a7695c', 'finished', 1799090343508);
INSERT INTO analytics.statuses VALUES ('fares', 3, '\x8f18d19ac25efce2029d1f007499a74fd0b350a73a62fe2b26c233a189cacafb', 'removed', 1799090343726);
INSERT INTO analytics.statuses VALUES ('fares', 3, '\xa8097c65a6f970df04dc69941a881621afcaf9d114bdcabb494e85563e75bb73', 'removed', 1799090343726);
INSERT INTO analytics.statuses VALUES ('fares', 3, '\x65167941bc41ef4f77b8fffa4ff1e58b2cfeee62490d113f7ff8455e5cb1ce42', 'inside', 1799090343828);
INSERT INTO analytics.statuses VALUES ('channels', 3, '\x7d3a78b48bfed8002de451ae93220760525adf86fe8877bb0b50d226de567d9e', 'finished', 1799090344060);
INSERT INTO analytics.statuses VALUES ('channels', 3, '\xf8d0c2d5547fc8be5810be056eb77a52f0fdd7dc082ac871b132ee9f6cc03007', 'away', 1799090359442);
INSERT INTO analytics.statuses VALUES ('channels', 3, '\x086f7da7503168ae32f680d85864b23e64fa2f9676306792a9636124cc521943', 'admitted', 1799090359443);
INSERT INTO analytics.statuses VALUES ('channels', 3, '\xd609d7479164bb5a2aeea5109a297f9ec64afc16a43d6ed6237e270684990947', 'admitted', 1799090359646);
INSERT INTO analytics.statuses VALUES ('evening', 0, '\x4c5a42a0b11dae7329b8df89c4d09273017b083b9d73e4e40d38cddf2ee8f72b', 'finished', 1799090361802);


--
-- Data for Name: till; Type: TABLE DATA; Schema: analytics; Owner: -
--

INSERT INTO analytics.till VALUES ('fares', 3, '2027-01-04', 'Gangnam', 'online', 'KRW', 72000, 0);
INSERT INTO analytics.till VALUES ('channels', 3, '2027-01-04', '', 'venue', 'KRW', 12000, 0);
INSERT INTO analytics.till VALUES ('channels', 3, '2027-01-04', '', 'online', 'KRW', 12000, 0);


--
-- Data for Name: till_facts; Type: TABLE DATA; Schema: analytics; Owner: -
--

INSERT INTO analytics.till_facts VALUES ('staff', 3, 'hold/a02bae21-5809-488d-a127-fccf7a239138', '{"plan": "hall", "seats": ["S1"], "showing": "evening"}');
INSERT INTO analytics.till_facts VALUES ('staff', 3, 'hold/9ff78033-7cd6-40af-b3e8-36c43d0bcfc0', '{"plan": "hall", "seats": ["S2"], "showing": "evening"}');
INSERT INTO analytics.till_facts VALUES ('staff', 3, 'hold/b4a83d5c-16ce-42be-a976-15bacae86cbd', '{"plan": "hall", "seats": ["S3"], "showing": "evening"}');
INSERT INTO analytics.till_facts VALUES ('staff', 3, 'refund/5b7682bb-863b-4b58-a5b2-5693c63aadd4.0', '{"place": "online", "amount": null, "showing": "evening"}');
INSERT INTO analytics.till_facts VALUES ('staff', 3, 'showing/evening', '{"plan": "larger", "venue": {"name": null, "time_zone": "Asia/Seoul"}}');
INSERT INTO analytics.till_facts VALUES ('fares', 3, 'price/hall/S1', '{"amount": 12000, "currency": "KRW"}');
INSERT INTO analytics.till_facts VALUES ('fares', 3, 'price/hall/S3', '{"amount": 12000, "currency": "KRW"}');
INSERT INTO analytics.till_facts VALUES ('fares', 3, 'price/hall/S4', '{"amount": 12000, "currency": "KRW"}');
INSERT INTO analytics.till_facts VALUES ('fares', 3, 'price/hall/S0', '{"amount": 12000, "currency": "KRW"}');
INSERT INTO analytics.till_facts VALUES ('fares', 3, 'price/hall/S2', '{"amount": 12000, "currency": "KRW"}');
INSERT INTO analytics.till_facts VALUES ('fares', 3, 'hold/0501e3cc-2186-443b-b27b-2b0f892a5a62', '{"plan": "hall", "seats": ["S1", "S3"], "showing": "evening"}');
INSERT INTO analytics.till_facts VALUES ('fares', 3, 'refund/5af94557-a488-4583-9a9a-f51859aba7ce.0', '{"place": "online", "amount": {"amount": 18000, "currency": "KRW"}, "showing": "evening"}');
INSERT INTO analytics.till_facts VALUES ('fares', 3, 'hold/ea70895a-4b6e-430b-96ae-35473a072998', '{"plan": "hall", "seats": ["S3", "S4"], "showing": "evening"}');
INSERT INTO analytics.till_facts VALUES ('fares', 3, 'refund/c00b818c-5889-48c7-824c-4f4975c5196d.0', '{"place": "online", "amount": {"amount": 18000, "currency": "KRW"}, "showing": "evening"}');
INSERT INTO analytics.till_facts VALUES ('fares', 3, 'refund/0ff49337-b9fa-401b-9dc9-4c568d9bf873.1', '{"place": "online", "amount": {"amount": 8000, "currency": "KRW"}, "showing": "evening"}');
INSERT INTO analytics.till_facts VALUES ('fares', 3, 'showing/evening', '{"plan": "larger", "venue": {"name": "Gangnam", "time_zone": null}}');
INSERT INTO analytics.till_facts VALUES ('fares', 3, 'price/larger/S0', '{"amount": 12000, "currency": "KRW"}');
INSERT INTO analytics.till_facts VALUES ('fares', 3, 'price/larger/S3', '{"amount": 12000, "currency": "KRW"}');
INSERT INTO analytics.till_facts VALUES ('fares', 3, 'price/larger/S1', '{"amount": 12000, "currency": "KRW"}');
INSERT INTO analytics.till_facts VALUES ('fares', 3, 'price/larger/S5', '{"amount": 12000, "currency": "KRW"}');
INSERT INTO analytics.till_facts VALUES ('fares', 3, 'price/larger/S4', '{"amount": 12000, "currency": "KRW"}');
INSERT INTO analytics.till_facts VALUES ('fares', 3, 'showing/late', '{"plan": "larger", "venue": {"name": "Jamsil", "time_zone": null}}');
INSERT INTO analytics.till_facts VALUES ('fares', 3, 'price/larger/S2', '{"amount": 12000, "currency": "KRW"}');
INSERT INTO analytics.till_facts VALUES ('channels', 3, 'price/hall/S1', '{"amount": 12000, "currency": "KRW"}');
INSERT INTO analytics.till_facts VALUES ('channels', 3, 'price/hall/S4', '{"amount": 12000, "currency": "KRW"}');
INSERT INTO analytics.till_facts VALUES ('channels', 3, 'showing/evening', '{"plan": "hall", "venue": {"name": null, "time_zone": null}}');
INSERT INTO analytics.till_facts VALUES ('channels', 3, 'hold/33448fc7-0f9d-4edb-88b9-b0b9aff1911b', '{"plan": "hall", "seats": ["S0"], "showing": "evening"}');
INSERT INTO analytics.till_facts VALUES ('channels', 3, 'price/hall/S3', '{"amount": 12000, "currency": "KRW"}');
INSERT INTO analytics.till_facts VALUES ('channels', 3, 'price/hall/S0', '{"amount": 12000, "currency": "KRW"}');
INSERT INTO analytics.till_facts VALUES ('channels', 3, 'price/hall/S2', '{"amount": 12000, "currency": "KRW"}');
INSERT INTO analytics.till_facts VALUES ('channels', 3, 'by-visitor/dff8f003-c04c-4770-bb91-f5f01ae7559e', 'true');
INSERT INTO analytics.till_facts VALUES ('channels', 3, 'hold/4ed2aaab-c81f-492c-b8a1-c4ebf7d9174a', '{"plan": "hall", "seats": ["S1"], "showing": "evening"}');
INSERT INTO analytics.till_facts VALUES ('halls', 3, 'price/main/A1', '{"amount": 10000, "currency": "KRW"}');
INSERT INTO analytics.till_facts VALUES ('halls', 3, 'price/main/A2', '{"amount": 10000, "currency": "KRW"}');
INSERT INTO analytics.till_facts VALUES ('halls', 3, 'showing/main-0202-1900', '{"plan": "main", "venue": {"name": "Star", "time_zone": "Asia/Seoul"}}');
INSERT INTO analytics.till_facts VALUES ('halls', 3, 'showing/main-0201-1900', '{"plan": "main", "venue": {"name": "Star", "time_zone": "Asia/Seoul"}}');
INSERT INTO analytics.till_facts VALUES ('evening', 0, 'showing/evening', '{"plan": "hall", "venue": {"name": null, "time_zone": null}}');
INSERT INTO analytics.till_facts VALUES ('evening', 0, 'hold/4f32f985-b603-4ede-a87a-28d1e3ec7845', '{"plan": "hall", "seats": ["S7", "S8"], "showing": "evening"}');
INSERT INTO analytics.till_facts VALUES ('claims', 1, 'showing/evening', '{"plan": "hall", "venue": {"name": null, "time_zone": null}}');
INSERT INTO analytics.till_facts VALUES ('lobby', 2, 'showing/evening', '{"plan": "hall", "venue": {"name": null, "time_zone": null}}');
INSERT INTO analytics.till_facts VALUES ('evening', 0, 'by-visitor/a288c399-eaa7-4620-b0cd-6435d057a552', 'true');


--
-- Data for Name: unpaid_bookings; Type: TABLE DATA; Schema: analytics; Owner: -
--

INSERT INTO analytics.unpaid_bookings VALUES ('evening', 0, 'a288c399-eaa7-4620-b0cd-6435d057a552');


--
-- Data for Name: venue_payments; Type: TABLE DATA; Schema: analytics; Owner: -
--

INSERT INTO analytics.venue_payments VALUES ('channels', 3, 'dff8f003-c04c-4770-bb91-f5f01ae7559e', 1799090344085);


--
-- Data for Name: visitors; Type: TABLE DATA; Schema: analytics; Owner: -
--

INSERT INTO analytics.visitors VALUES ('staff', 3, '\x10050d7172e9124536079e30ff7e10e30b095fb918987f02686c0685b4886350', 1799090342214, 1799090342214, 1799090342234, 1799090342262, 1799090342330);
INSERT INTO analytics.visitors VALUES ('staff', 3, '\x5c018784c8ba11cc67c3dc2042f91eb48a4377d3d9b3eb5b27e9fa21268f7437', 1799090342418, 1799090342418, 1799090342436, 1799090342477, 1799090342548);
INSERT INTO analytics.visitors VALUES ('staff', 3, '\x61dc8c6cbf2ab231954737b135035b3c6bf692b10615d12e1a5ee8899bc924e6', 1799090342609, 1799090342610, 1799090342705, 1799090342713, 1799090342757);
INSERT INTO analytics.visitors VALUES ('fares', 3, '\xc7f1ffc0f19fad0071ca55cf2768d19b028739147095d1ac66166208efe4abc8', 1799090343188, 1799090343188, 1799090343195, 1799090343215, 1799090343315);
INSERT INTO analytics.visitors VALUES ('fares', 3, '\x4fcb9d3d278012987f2db86edee43d945848606493a69c3466e1da84c2a7695c', 1799090343384, 1799090343384, 1799090343410, 1799090343425, 1799090343508);
INSERT INTO analytics.visitors VALUES ('fares', 3, '\x8f18d19ac25efce2029d1f007499a74fd0b350a73a62fe2b26c233a189cacafb', 1799090343626, NULL, NULL, NULL, NULL);
INSERT INTO analytics.visitors VALUES ('fares', 3, '\xa8097c65a6f970df04dc69941a881621afcaf9d114bdcabb494e85563e75bb73', 1799090343607, NULL, NULL, NULL, NULL);
INSERT INTO analytics.visitors VALUES ('fares', 3, '\x65167941bc41ef4f77b8fffa4ff1e58b2cfeee62490d113f7ff8455e5cb1ce42', 1799090343559, 1799090343803, 1799090343828, NULL, NULL);
INSERT INTO analytics.visitors VALUES ('channels', 3, '\x7d3a78b48bfed8002de451ae93220760525adf86fe8877bb0b50d226de567d9e', 1799090344025, 1799090344025, 1799090344038, 1799090344049, 1799090344060);
INSERT INTO analytics.visitors VALUES ('channels', 3, '\xf8d0c2d5547fc8be5810be056eb77a52f0fdd7dc082ac871b132ee9f6cc03007', 1799090344223, 1799090344223, NULL, NULL, NULL);
INSERT INTO analytics.visitors VALUES ('channels', 3, '\x086f7da7503168ae32f680d85864b23e64fa2f9676306792a9636124cc521943', 1799090359442, 1799090359443, NULL, NULL, NULL);
INSERT INTO analytics.visitors VALUES ('channels', 3, '\xd609d7479164bb5a2aeea5109a297f9ec64afc16a43d6ed6237e270684990947', 1799090359451, 1799090359546, 1799090359579, NULL, NULL);
INSERT INTO analytics.visitors VALUES ('evening', 0, '\x4c5a42a0b11dae7329b8df89c4d09273017b083b9d73e4e40d38cddf2ee8f72b', 1799090359858, 1799090361778, 1799090361778, 1799090361792, 1799090361802);
INSERT INTO analytics.visitors VALUES ('lobby', 2, '\x60599564937e43ffccf2dbf6fa6f9efd2a5da03bd984deac4d425c5e27c7a2e0', 1799090361880, NULL, NULL, NULL, NULL);
INSERT INTO analytics.visitors VALUES ('claims', 1, '\xce8fdf3cd69219572ad707e32e24dfca291acab517bd4aa6070f0ca8e11ca6a3', 1799090361854, NULL, NULL, NULL, NULL);
INSERT INTO analytics.visitors VALUES ('lobby', 2, '\x22f11cd5e257a96c754524b1dbd85e063709e214e3cf8c1e0a8eff5b2db1e338', 1799090361907, NULL, NULL, NULL, NULL);
INSERT INTO analytics.visitors VALUES ('lobby', 2, '\x4352eb72417a79319e0ae998252397362c3c489b12a9e97e93fdbb125c71a064', 1799090361891, NULL, NULL, NULL, NULL);
INSERT INTO analytics.visitors VALUES ('lobby', 2, '\x1b5ab5bd757cb60eac3731afefaa6164d80cbb75e7254a5f95e1f8c6a93ca8ba', 1799090361898, NULL, NULL, NULL, NULL);
INSERT INTO analytics.visitors VALUES ('lobby', 2, '\x6246321a959dd5bbb16b19f2dcd0fe8b4015476855038badd9dc7f8ef2a3b59c', 1799090361918, NULL, NULL, NULL, NULL);


--
-- Data for Name: watermarks; Type: TABLE DATA; Schema: analytics; Owner: -
--

INSERT INTO analytics.watermarks VALUES (1, 5, 1799090361854);
INSERT INTO analytics.watermarks VALUES (2, 8, 1799090361918);
INSERT INTO analytics.watermarks VALUES (0, 20, 1799090362001);
INSERT INTO analytics.watermarks VALUES (3, 136, 1799090362001);


--
-- Data for Name: withheld; Type: TABLE DATA; Schema: analytics; Owner: -
--

INSERT INTO analytics.withheld VALUES ('fares', 3, 'evening', 'S4', 81, true);


--
-- Data for Name: _sqlx_migrations; Type: TABLE DATA; Schema: public; Owner: -
--

INSERT INTO public._sqlx_migrations VALUES (1, 'views', '2027-01-04 19:18:58.447947+00', true, '\x7c7bc77c7fd7dcd0b5faf2d860aaf03c3bf13e26122bcd95fb7623085437584b55af5309e983c8eceed399d43a2e94ca', 28119228);
INSERT INTO public._sqlx_migrations VALUES (2, 'operated', '2027-01-04 19:18:58.47786+00', true, '\xf16b3679bc8a0cb8aa5b416394de30f9c4a8ad7363778ff4519888ddb35e9c71b6d948f7724e3cb77472e9e85f7d5060', 14522252);
INSERT INTO public._sqlx_migrations VALUES (3, 'subject keys', '2027-01-04 19:18:58.492675+00', true, '\x4ee55346964cd4010e2a47298e576ec9a45c87fd2e55b68fa19fc93ebb15774b618f0ae090f9617fbb3e32c9a7309d6c', 2130757);
INSERT INTO public._sqlx_migrations VALUES (4, 'analytics', '2027-01-04 19:18:58.495986+00', true, '\x3a2fb1f019276254a510a0be708eca0a400955d5f837140e7475b4c33f4d62e6929d9f8aee2c04a4b382a0762acdd966', 20344484);
INSERT INTO public._sqlx_migrations VALUES (5, 'references', '2027-01-04 19:18:58.516889+00', true, '\x157c799ff4ff852cb46e87e81b99f89d959c68d90dc9e82f3ba99e09ea25afbc2e4b2303f86561aa2a8fa45c51b6c808', 2867759);
INSERT INTO public._sqlx_migrations VALUES (6, 'webhooks', '2027-01-04 19:18:58.519898+00', true, '\x70dd76763a5a1335a08cafaa1c4d1fb01a99ecbf0828af91394840e2d50a4e05369fb10ff68caec7ce99ec768ca3158d', 4980483);
INSERT INTO public._sqlx_migrations VALUES (7, 'log ends', '2027-01-04 19:18:58.525118+00', true, '\xfb600cc008b3de83958c1d7ab8275162aef64b0d0ca79e8c66e25fc8b191c016a70d48f7f76ea45e39ddee5288e35be3', 1433800);
INSERT INTO public._sqlx_migrations VALUES (8, 'changed seats', '2027-01-04 19:18:58.527826+00', true, '\x54d0d47c1310a88b1c1d1ec77bc8c3ad10455ce1d0fff6700782edd0473fa95f720ee71d5cbb9cedaebe9dae263c17cc', 6242450);
INSERT INTO public._sqlx_migrations VALUES (9, 'seat events', '2027-01-04 19:18:58.534279+00', true, '\x275107ffad017dda9a19688958cb31472734627b4d79de2392c083dac9a82023fa7dfaf4eb80db84bad88574f780e1aa', 19327436);
INSERT INTO public._sqlx_migrations VALUES (10, 'evenings', '2027-01-04 19:18:58.5549+00', true, '\xa3a311c3824e5ac9b188b57e1b2cf9baaa51091079c6e752db359bedcca24315737edfa17e2b7644a2f842ef82040849', 9430120);
INSERT INTO public._sqlx_migrations VALUES (11, 'history details', '2027-01-04 19:18:58.564627+00', true, '\x333a1ea142318537dff87a4474d2b51f835137795f94def11babb8e108643beca1fb15446c0f73a1d992f957ea0909ce', 851257);
INSERT INTO public._sqlx_migrations VALUES (12, 'seat names', '2027-01-04 19:18:58.565819+00', true, '\x32dbf05e3f0032faccf67b18a26f42a090922f27d7642a04287d16a1121b9b9cac25a78018ff7d86e09fdcc44dd2cace', 1949357);
INSERT INTO public._sqlx_migrations VALUES (13, 'changed showings', '2027-01-04 19:18:58.567844+00', true, '\x81ec72f187b1e9b9a867c7cd9305c6cb1d8b5480b7f1fa0c53b8767a4b7a653dcf5348276c8282353c7ed13727f2ef1a', 810159);
INSERT INTO public._sqlx_migrations VALUES (14, 'staff lists', '2027-01-04 19:18:58.568777+00', true, '\x6139f7b18c08d7126ebc30aca426f4187b7840fe220eec68fe953757b654b0f8dfe0a450939d4757cbd0e333e0318a60', 5403877);
INSERT INTO public._sqlx_migrations VALUES (15, 'changed halls', '2027-01-04 19:18:58.574392+00', true, '\x084438001e4a91dba5698ea89f14f327afb4025b351b38917e13b2ac0dcc385b99c8f34076d34dea3c5414f4f6f20f76', 1235989);
INSERT INTO public._sqlx_migrations VALUES (16, 'moved bookings', '2027-01-04 19:18:58.575746+00', true, '\x973d7985b27d9c0f21292f3d90b7e6be94e8f68c2b349e566301720a84dc20d2908f099028adc7e2b1e78bfb0cca6976', 3715539);
INSERT INTO public._sqlx_migrations VALUES (17, 'staff keys', '2027-01-04 19:18:58.579675+00', true, '\x693c3a0309b6183599304f2e6e501845a6e7e95bb5e20c93a1491efc15ec64cb6cf4cc40370a0435771a8c5ad96b7f5e', 1840152);
INSERT INTO public._sqlx_migrations VALUES (19, 'rebuilds', '2027-01-04 19:18:58.58184+00', true, '\x380fae8ad6ca757a4700ec33b41fea80ae1be228d2b3180c4c084b859cd9fafc79b449ce5348cf59c64dda86a78ee17c', 3014695);
INSERT INTO public._sqlx_migrations VALUES (20, 'archived queues', '2027-01-04 19:18:58.584914+00', true, '\x02f5fde45f8ce03ab99d02abdac38c80bb2c36de25a000d56d5f7e12c1b1a11ea1d7d1e5b735fe32aa3820f57637b74a', 4002378);
INSERT INTO public._sqlx_migrations VALUES (21, 'fares', '2027-01-04 19:18:58.58908+00', true, '\x4be59d409778f1a2ec234a8951ffdf0ed4dd1f4d3159ca0f9a07d313adf4343e48b107f325d20bd8ec1f8d4e43a23418', 8676045);
INSERT INTO public._sqlx_migrations VALUES (22, 'external ids', '2027-01-04 19:18:58.597975+00', true, '\x5c1d26f0620cebc1fddbb8e3039baf10bf892ec1392f6fbf33ca3efeac987eb96ec9f3c6a56b2dec81d2b51dc4e75149', 500318);
INSERT INTO public._sqlx_migrations VALUES (23, 'outcomes', '2027-01-04 19:18:58.598615+00', true, '\xe3444dcf5f9855eb285127bed33acf3bb83a1a48e8aba950097d0a05556b163186616f6b9dfce469ea0fb2bf7c06e2ab', 23514860);
INSERT INTO public._sqlx_migrations VALUES (24, 'showing totals', '2027-01-04 19:18:58.622507+00', true, '\x77cc3c97d11be8c19c23d0c20603705870dae5f6d0d1055233a6f97a69bdb81989fa4742ec81fbbcd5c5d5eb37185c67', 4318671);
INSERT INTO public._sqlx_migrations VALUES (25, 'snapshots', '2027-01-04 19:18:58.627093+00', true, '\xea43dff09d99d74227d3f2a04ddd91e99a0f56c6ad0353e6668e0868a71d4e1de3addd44ec15ead9c0ceb643b9730c96', 4016585);
INSERT INTO public._sqlx_migrations VALUES (26, 'deferred views', '2027-01-04 19:18:58.631521+00', true, '\x54382b87b5800a55155927539a2f327c41885de1655d07e3febb417b8bc948ad885a7ea5edd68e0d9a6c77abea32dbb3', 5248977);
INSERT INTO public._sqlx_migrations VALUES (27, 'direct sales', '2027-01-04 19:18:58.636925+00', true, '\x1f44575ce794f352719e7dbf36239aeee71cba49751df5dd1f1b08ef71c333bbab88283af44bc64cba9c163ccca91caa', 3728384);
INSERT INTO public._sqlx_migrations VALUES (28, 'filtered views', '2027-01-04 19:18:58.640802+00', true, '\xe916806a1cb0bab06d8753ab2570a0ee7ebcc8280a3d1b2110be36f1d308b6e536fa1ea2ec2c5d5fe7cba10479d8c610', 31339228);
INSERT INTO public._sqlx_migrations VALUES (29, 'filtered bookings', '2027-01-04 19:18:58.672572+00', true, '\x3c9859e4500fdc972230b25a3850a9bea2ddb981b610d4f4dfff348631f68432a0b436e499de4e7b4918df76429dd4dc', 12302297);
INSERT INTO public._sqlx_migrations VALUES (30, 'venue payments', '2027-01-04 19:18:58.685221+00', true, '\x28c47553022c72d5baf00c2cc3011cfda9f25ce72700df5a2252ddca338dda01697d27d2fe6c0ff2a158ff6d32d94e17', 2975342);
INSERT INTO public._sqlx_migrations VALUES (31, 'booked seats', '2027-01-04 19:18:58.688379+00', true, '\xa957fde63448b38cc3348f83186390bff8d57f5f0d7b870b13b89fca4b52caaf2f46c7c002620edb7265e3ea699cb469', 11555146);
INSERT INTO public._sqlx_migrations VALUES (32, 'recovery', '2027-01-04 19:18:58.700116+00', true, '\xc40415b926ce7e55d9e5065156213f2c37db06b491ea626ac91f759d8769ad2a2096369e97723ab62c6957e27c318518', 5294131);
INSERT INTO public._sqlx_migrations VALUES (33, 'draw indexes', '2027-01-04 19:18:58.705777+00', true, '\xe1e73e053930fb8b20277bc665ae36820621408a7cd2e5bbee9020e7b463ea83d7bdf79f68cb84eab39a9d5f73fb8fff', 763583);
INSERT INTO public._sqlx_migrations VALUES (34, 'venue payment times', '2027-01-04 19:18:58.706524+00', true, '\x69b7d6ba7ee168de243571e894f88bac660b2d8544f8b22aff5e906c7fc6e89c279442f7b40fbebc76247bcff5866ddb', 1431325);
INSERT INTO public._sqlx_migrations VALUES (35, 'takings', '2027-01-04 19:18:58.708099+00', true, '\xa284ab390290d8950e3562103a9ed44c1ffa35d5bbced426dd6f56143152234b5bed4b41b41179a5cfde4ad407e863fe', 9457641);
INSERT INTO public._sqlx_migrations VALUES (36, 'view comments', '2027-01-04 19:18:58.717737+00', true, '\xce96f2af1a9615bf5603df997a6194046ec370ed3b82e4df32569826aaee9f789074ca56a8f6ff88b78ac7a8bf9dc9c8', 8755003);
INSERT INTO public._sqlx_migrations VALUES (37, 'till', '2027-01-04 19:18:58.726644+00', true, '\xc2678f645ec39409314366fe0af288c6e4892f9f38309fbf9e64370282f63bd8789aa66697a8f182104ca34cd077ecb7', 9530789);
INSERT INTO public._sqlx_migrations VALUES (38, 'old zone names', '2027-01-04 19:18:58.736422+00', true, '\x389fc67d7332055a320de70b6d6cb5456849a17799441bda669550cf283f2321045d441566b7dd9242dd817fa0b51023', 989657);
INSERT INTO public._sqlx_migrations VALUES (39, 'hall steps', '2027-01-04 19:18:58.737545+00', true, '\xac613c5a13ea73f2eb327cce2197605098ad84855a9628859819e0a337ae975e234966a1d546c2073c3d3525be5b92b0', 2441069);
INSERT INTO public._sqlx_migrations VALUES (40, 'directory', '2027-01-04 19:18:58.740126+00', true, '\x8f0bcb805e67b6ec4a3075cee15840925de51ffa041c223d9f592593b72609749fbdad4b5e5a2baefc5b28357783bbf6', 27799358);
INSERT INTO public._sqlx_migrations VALUES (41, 'current views', '2027-01-04 19:18:58.769713+00', true, '\x8a614d4cea3bd296cceb489fb7b3e8196c6486f9dac657df6d2088f06f47bf4463dcfb5c8e9894386b16a6146936321a', 4251144);
INSERT INTO public._sqlx_migrations VALUES (42, 'incomplete views', '2027-01-04 19:18:58.774196+00', true, '\xbaacb121388c7961ac588342c2dd602ef901a486a6b4316e7234721269df19d4075fad274f87aa1bc15f5f16f667ab28', 1858105);
INSERT INTO public._sqlx_migrations VALUES (43, 'indexes', '2027-01-04 19:18:58.776187+00', true, '\x8a6f3116d6d458118b18a850841ebd82bf5512cd836c3f4aa5b4b7eebfc747b9941cf1878d583407db16c0dbed7b44d4', 9639011);
INSERT INTO public._sqlx_migrations VALUES (44, 'filtered showings', '2027-01-04 19:18:58.787027+00', true, '\xbadfe9f52531be82c4ec902695a69ae06a507dbb3eb175ffee97d06112f1d4faaf80bda17318eaa9418332e089c746f2', 14454955);
INSERT INTO public._sqlx_migrations VALUES (45, 'search indexes', '2027-01-04 19:18:58.800735+00', true, '\xd3dffabc2de7d5b23331b2185d314a960bd9dc4a8a9d6add9d46f8df53d7cde3f3d47bbf26affb362c44deaeab8aafc1', 2107474);
INSERT INTO public._sqlx_migrations VALUES (46, 'inline moment', '2027-01-04 19:18:58.802972+00', true, '\xaa1b7ce990107a0e3a86ed2bb83c0310c894f0d87379f35a922e1b873db96cd6a0b6d25ed79cd83ab7c0d1b306b4bdc5', 555892);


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

INSERT INTO public.bookings VALUES ('staff', '99b05a1d-a80d-45b9-a64a-28e3ead99718', '\x10050d7172e9124536079e30ff7e10e30b095fb918987f02686c0685b4886350', 'a02bae21-5809-488d-a127-fccf7a239138', 'evening', '["S1"]', false, 'paid for S1', false, 'WFY-A9TW', 1799090342330, '[{"at": 1799090342809, "door": "operator-1", "seats": [], "check_in": "f2564cb2-64f1-4e21-a1ea-f5f9e02109cc"}]', NULL, NULL, NULL, NULL, 31, false, NULL);
INSERT INTO public.bookings VALUES ('staff', 'a80d6d28-4d57-4b34-860e-74447fb85599', '\x5c018784c8ba11cc67c3dc2042f91eb48a4377d3d9b3eb5b27e9fa21268f7437', '9ff78033-7cd6-40af-b3e8-36c43d0bcfc0', 'evening', '["S4"]', false, 'paid for S2', false, 'RXN-AAKA', 1799090342548, '[]', NULL, NULL, NULL, NULL, 32, false, NULL);
INSERT INTO public.bookings VALUES ('staff', '5b7682bb-863b-4b58-a5b2-5693c63aadd4', '\x61dc8c6cbf2ab231954737b135035b3c6bf692b10615d12e1a5ee8899bc924e6', 'b4a83d5c-16ce-42be-a976-15bacae86cbd', 'evening', '[]', true, 'paid for S3', false, 'QGE-ACCK', 1799090342757, '[]', NULL, NULL, NULL, NULL, 33, false, NULL);
INSERT INTO public.bookings VALUES ('fares', '07ea6078-034d-4545-86c0-2ef87c7d4a51', '\xc7f1ffc0f19fad0071ca55cf2768d19b028739147095d1ac66166208efe4abc8', '0501e3cc-2186-443b-b27b-2b0f892a5a62', 'evening', '["S1", "S2"]', false, 'first', false, 'M3G-TNCW', 1799090343315, '[{"at": 1799090343783, "door": "operator", "seats": ["S1"], "check_in": "a8bddc3d-1c29-4fab-a030-dbdff08eac1e"}]', '{"S1": {"price": {"amount": 10000, "currency": "KRW"}, "ticket_type": "Adult"}, "S2": {"price": {"amount": 8000, "currency": "KRW"}, "ticket_type": "Youth"}}', '["9WP-47MX"]', 1, 1, 79, false, NULL);
INSERT INTO public.bookings VALUES ('fares', '0ff49337-b9fa-401b-9dc9-4c568d9bf873', '\x4fcb9d3d278012987f2db86edee43d945848606493a69c3466e1da84c2a7695c', 'ea70895a-4b6e-430b-96ae-35473a072998', 'evening', '["S3"]', false, 'first', false, 'FY4-XWYP', 1799090343508, '[]', '{"S3": {"price": {"amount": 10000, "currency": "KRW"}, "ticket_type": "Adult"}}', NULL, NULL, NULL, 80, false, NULL);
INSERT INTO public.bookings VALUES ('channels', 'dff8f003-c04c-4770-bb91-f5f01ae7559e', '\x7d3a78b48bfed8002de451ae93220760525adf86fe8877bb0b50d226de567d9e', '33448fc7-0f9d-4edb-88b9-b0b9aff1911b', 'evening', '["S0"]', false, 'none', false, 'KTM-CHFT', 1799090344060, '[]', NULL, NULL, NULL, NULL, 102, true, 1799090344085);
INSERT INTO public.bookings VALUES ('channels', 'ee508771-6316-4d84-bc2c-5fb746f1b04e', '\x0001922a2c93ed40000000000000000000000000000000000000000000000000', '4ed2aaab-c81f-492c-b8a1-c4ebf7d9174a', 'evening', '["S1"]', false, 'till-1', false, '87P-A36K', 1799090344206, '[]', NULL, NULL, NULL, NULL, 105, false, NULL);
INSERT INTO public.bookings VALUES ('evening', 'a288c399-eaa7-4620-b0cd-6435d057a552', '\x4c5a42a0b11dae7329b8df89c4d09273017b083b9d73e4e40d38cddf2ee8f72b', '4f32f985-b603-4ede-a87a-28d1e3ec7845', 'evening', '["S7", "S8"]', false, 'none', false, '76T-CHWP', 1799090361802, '[]', NULL, NULL, NULL, NULL, 18, true, NULL);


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
INSERT INTO public.changed_seats VALUES ('channels', 'evening', 'S0', 1, 2, 2);
INSERT INTO public.changed_seats VALUES ('channels', 'evening', 'S1', 1, 2, 4);
INSERT INTO public.changed_seats VALUES ('evening', 'evening', 'S8', 1, 2, 2);
INSERT INTO public.changed_seats VALUES ('evening', 'evening', 'S7', 1, 2, 2);


--
-- Data for Name: directory_facts; Type: TABLE DATA; Schema: public; Owner: -
--

INSERT INTO public.directory_facts VALUES ('staff', 3, 'hold/a02bae21-5809-488d-a127-fccf7a239138', '{"plan": "hall", "seats": ["S1"], "showing": "evening"}');
INSERT INTO public.directory_facts VALUES ('staff', 3, 'hold/9ff78033-7cd6-40af-b3e8-36c43d0bcfc0', '{"plan": "hall", "seats": ["S2"], "showing": "evening"}');
INSERT INTO public.directory_facts VALUES ('staff', 3, 'hold/b4a83d5c-16ce-42be-a976-15bacae86cbd', '{"plan": "hall", "seats": ["S3"], "showing": "evening"}');
INSERT INTO public.directory_facts VALUES ('staff', 3, 'refund/5b7682bb-863b-4b58-a5b2-5693c63aadd4.0', '{"place": "online", "amount": null, "showing": "evening"}');
INSERT INTO public.directory_facts VALUES ('staff', 3, 'showing/evening', '{"plan": "larger", "venue": {"name": null, "time_zone": "Asia/Seoul"}}');
INSERT INTO public.directory_facts VALUES ('fares', 3, 'usual-price/hall', '{"amount": 12000, "currency": "KRW"}');
INSERT INTO public.directory_facts VALUES ('fares', 3, 'hold/0501e3cc-2186-443b-b27b-2b0f892a5a62', '{"plan": "hall", "seats": ["S1", "S3"], "showing": "evening"}');
INSERT INTO public.directory_facts VALUES ('fares', 3, 'refund/5af94557-a488-4583-9a9a-f51859aba7ce.0', '{"place": "online", "amount": {"amount": 18000, "currency": "KRW"}, "showing": "evening"}');
INSERT INTO public.directory_facts VALUES ('fares', 3, 'hold/ea70895a-4b6e-430b-96ae-35473a072998', '{"plan": "hall", "seats": ["S3", "S4"], "showing": "evening"}');
INSERT INTO public.directory_facts VALUES ('fares', 3, 'refund/c00b818c-5889-48c7-824c-4f4975c5196d.0', '{"place": "online", "amount": {"amount": 18000, "currency": "KRW"}, "showing": "evening"}');
INSERT INTO public.directory_facts VALUES ('fares', 3, 'refund/0ff49337-b9fa-401b-9dc9-4c568d9bf873.1', '{"place": "online", "amount": {"amount": 8000, "currency": "KRW"}, "showing": "evening"}');
INSERT INTO public.directory_facts VALUES ('fares', 3, 'usual-price/larger', '{"amount": 12000, "currency": "KRW"}');
INSERT INTO public.directory_facts VALUES ('fares', 3, 'showing/evening', '{"plan": "larger", "venue": {"name": "Gangnam", "time_zone": null}}');
INSERT INTO public.directory_facts VALUES ('fares', 3, 'showing/late', '{"plan": "larger", "venue": {"name": "Jamsil", "time_zone": null}}');
INSERT INTO public.directory_facts VALUES ('channels', 3, 'hold/33448fc7-0f9d-4edb-88b9-b0b9aff1911b', '{"plan": "hall", "seats": ["S0"], "showing": "evening"}');
INSERT INTO public.directory_facts VALUES ('channels', 3, 'usual-price/hall', '{"amount": 12000, "currency": "KRW"}');
INSERT INTO public.directory_facts VALUES ('channels', 3, 'showing/evening', '{"plan": "hall", "venue": {"name": null, "time_zone": null}}');
INSERT INTO public.directory_facts VALUES ('channels', 3, 'by-visitor/dff8f003-c04c-4770-bb91-f5f01ae7559e', 'true');
INSERT INTO public.directory_facts VALUES ('channels', 3, 'hold/4ed2aaab-c81f-492c-b8a1-c4ebf7d9174a', '{"plan": "hall", "seats": ["S1"], "showing": "evening"}');
INSERT INTO public.directory_facts VALUES ('halls', 3, 'usual-price/main', '{"amount": 10000, "currency": "KRW"}');
INSERT INTO public.directory_facts VALUES ('halls', 3, 'showing/main-0202-1900', '{"plan": "main", "venue": {"name": "Star", "time_zone": "Asia/Seoul"}}');
INSERT INTO public.directory_facts VALUES ('halls', 3, 'showing/main-0201-1900', '{"plan": "main", "venue": {"name": "Star", "time_zone": "Asia/Seoul"}}');
INSERT INTO public.directory_facts VALUES ('evening', 0, 'showing/evening', '{"plan": "hall", "venue": {"name": null, "time_zone": null}}');
INSERT INTO public.directory_facts VALUES ('evening', 0, 'hold/4f32f985-b603-4ede-a87a-28d1e3ec7845', '{"plan": "hall", "seats": ["S7", "S8"], "showing": "evening"}');
INSERT INTO public.directory_facts VALUES ('claims', 1, 'showing/evening', '{"plan": "hall", "venue": {"name": null, "time_zone": null}}');
INSERT INTO public.directory_facts VALUES ('evening', 0, 'by-visitor/a288c399-eaa7-4620-b0cd-6435d057a552', 'true');
INSERT INTO public.directory_facts VALUES ('lobby', 2, 'showing/evening', '{"plan": "hall", "venue": {"name": null, "time_zone": null}}');


--
-- Data for Name: directory_halls; Type: TABLE DATA; Schema: public; Owner: -
--

INSERT INTO public.directory_halls VALUES ('staff', 3, 'hall', 'Hall', 'hall');
INSERT INTO public.directory_halls VALUES ('staff', 3, 'larger', 'Hall', 'hall');
INSERT INTO public.directory_halls VALUES ('fares', 3, 'hall', 'Hall', 'hall');
INSERT INTO public.directory_halls VALUES ('fares', 3, 'larger', 'Hall', 'hall');
INSERT INTO public.directory_halls VALUES ('channels', 3, 'hall', 'Hall', 'hall');
INSERT INTO public.directory_halls VALUES ('halls', 3, 'main', 'Main', 'main');
INSERT INTO public.directory_halls VALUES ('halls', 3, 'usher-hall-d216d80de76afa20-1', 'Record of Star · Main', 'recordofstarmain');
INSERT INTO public.directory_halls VALUES ('evening', 0, 'hall', 'Hall', 'hall');
INSERT INTO public.directory_halls VALUES ('claims', 1, 'hall', 'Hall', 'hall');
INSERT INTO public.directory_halls VALUES ('lobby', 2, 'hall', 'Hall', 'hall');


--
-- Data for Name: directory_openings; Type: TABLE DATA; Schema: public; Owner: -
--

INSERT INTO public.directory_openings VALUES ('staff', 3, 9223372036854775807, '{""}', '{"venues": {"": {"name": "", "region": null}}, "closes_at": 4102603200000, "is_closed": false, "is_rehearsal": false, "seats_changed": 37, "last_showing_at": 4105195200000, "showings_changed": 37}');
INSERT INTO public.directory_openings VALUES ('fares', 3, 9223372036854775807, '{gangnam,jamsil}', '{"venues": {"jamsil": {"name": "Jamsil", "region": null}, "gangnam": {"name": "Gangnam", "region": "Seoul"}}, "closes_at": 4102603200000, "is_closed": false, "is_rehearsal": false, "seats_changed": 90, "last_showing_at": 4105281600000, "showings_changed": 90}');
INSERT INTO public.directory_openings VALUES ('channels', 3, 9223372036854775807, '{""}', '{"venues": {"": {"name": "", "region": null}}, "closes_at": 4102603200000, "is_closed": false, "is_rehearsal": false, "seats_changed": 91, "last_showing_at": 4105195200000, "showings_changed": 91}');
INSERT INTO public.directory_openings VALUES ('halls', 3, 9223372036854775807, '{star}', '{"venues": {"star": {"name": "Star", "region": null}}, "closes_at": 4102603200000, "is_closed": false, "is_rehearsal": false, "seats_changed": 134, "last_showing_at": 4105245600000, "showings_changed": 134}');
INSERT INTO public.directory_openings VALUES ('evening', 0, 9223372036854775807, '{""}', '{"venues": {"": {"name": "", "region": null}}, "closes_at": 1799093959777, "is_closed": false, "is_rehearsal": false, "seats_changed": 9, "last_showing_at": 1893528000000, "showings_changed": 9}');
INSERT INTO public.directory_openings VALUES ('claims', 1, 9223372036854775807, '{""}', '{"venues": {"": {"name": "", "region": null}}, "closes_at": 4102603200000, "is_closed": false, "is_rehearsal": false, "seats_changed": 2, "last_showing_at": 4105195200000, "showings_changed": 2}');
INSERT INTO public.directory_openings VALUES ('lobby', 2, 9223372036854775807, '{""}', '{"venues": {"": {"name": "", "region": null}}, "closes_at": 4102603200000, "is_closed": false, "is_rehearsal": false, "seats_changed": 2, "last_showing_at": 4105195200000, "showings_changed": 2}');


--
-- Data for Name: directory_payments; Type: TABLE DATA; Schema: public; Owner: -
--

INSERT INTO public.directory_payments VALUES ('staff', 3, 'paid for S1');
INSERT INTO public.directory_payments VALUES ('staff', 3, 'paid for S2');
INSERT INTO public.directory_payments VALUES ('staff', 3, 'paid for S3');
INSERT INTO public.directory_payments VALUES ('fares', 3, 'first');
INSERT INTO public.directory_payments VALUES ('fares', 3, 'second');
INSERT INTO public.directory_payments VALUES ('channels', 3, 'none');
INSERT INTO public.directory_payments VALUES ('channels', 3, 'till-1');
INSERT INTO public.directory_payments VALUES ('evening', 0, 'none');


--
-- Data for Name: directory_showings; Type: TABLE DATA; Schema: public; Owner: -
--

INSERT INTO public.directory_showings VALUES ('staff', 3, 'evening', 'Late evening', 'larger', NULL, '', NULL, 'Asia/Seoul', 4105195200000, NULL, false, NULL);
INSERT INTO public.directory_showings VALUES ('fares', 3, 'evening', 'Evening', 'larger', 'Gangnam', 'gangnam', 'Seoul', NULL, 4105195200000, 4105202400000, false, 'show-1');
INSERT INTO public.directory_showings VALUES ('fares', 3, 'late', 'Late', 'larger', 'Jamsil', 'jamsil', NULL, NULL, 4105281600000, NULL, false, NULL);
INSERT INTO public.directory_showings VALUES ('channels', 3, 'evening', 'Evening', 'hall', NULL, '', NULL, NULL, 4105195200000, NULL, false, NULL);
INSERT INTO public.directory_showings VALUES ('halls', 3, 'main-0201-1900', 'Paper Moons', 'main', 'Star', 'star', NULL, 'Asia/Seoul', 4105159200000, 4105166400000, false, NULL);
INSERT INTO public.directory_showings VALUES ('halls', 3, 'main-0202-1900', 'Paper Moons', 'main', 'Star', 'star', NULL, 'Asia/Seoul', 4105245600000, 4105252800000, false, NULL);
INSERT INTO public.directory_showings VALUES ('evening', 0, 'evening', 'Evening', 'hall', NULL, '', NULL, NULL, 1893528000000, NULL, false, NULL);
INSERT INTO public.directory_showings VALUES ('claims', 1, 'evening', 'Evening', 'hall', NULL, '', NULL, NULL, 4105195200000, NULL, false, NULL);
INSERT INTO public.directory_showings VALUES ('lobby', 2, 'evening', 'Evening', 'hall', NULL, '', NULL, NULL, 4105195200000, NULL, false, NULL);


--
-- Data for Name: hall_steps; Type: TABLE DATA; Schema: public; Owner: -
--

INSERT INTO public.hall_steps VALUES ('staff', 37, '{"added": {"at": 1799090342913, "showing": "evening"}}');
INSERT INTO public.hall_steps VALUES ('fares', 88, '{"added": {"at": 1799090343894, "showing": "evening"}}');
INSERT INTO public.hall_steps VALUES ('fares', 89, '{"repriced": {"at": 1799090343913, "after": {"category_prices": {"All": {"amount": 14000, "currency": "KRW"}}}, "before": {"category_prices": {"All": {"amount": 13000, "currency": "KRW"}}}, "showing": "evening"}}');
INSERT INTO public.hall_steps VALUES ('fares', 90, '{"added": {"at": 1799090343924, "showing": "late"}}');


--
-- Data for Name: holds; Type: TABLE DATA; Schema: public; Owner: -
--

INSERT INTO public.holds VALUES ('staff', 'a02bae21-5809-488d-a127-fccf7a239138', '\x10050d7172e9124536079e30ff7e10e30b095fb918987f02686c0685b4886350', 'evening', '["S1"]', 3, 1799090642262, 9, NULL, NULL, false, 12);
INSERT INTO public.holds VALUES ('staff', '9ff78033-7cd6-40af-b3e8-36c43d0bcfc0', '\x5c018784c8ba11cc67c3dc2042f91eb48a4377d3d9b3eb5b27e9fa21268f7437', 'evening', '["S2"]', 3, 1799090642477, 17, NULL, NULL, false, 20);
INSERT INTO public.holds VALUES ('staff', 'b4a83d5c-16ce-42be-a976-15bacae86cbd', '\x61dc8c6cbf2ab231954737b135035b3c6bf692b10615d12e1a5ee8899bc924e6', 'evening', '["S3"]', 3, 1799090642713, 25, NULL, NULL, false, 28);
INSERT INTO public.holds VALUES ('fares', '0501e3cc-2186-443b-b27b-2b0f892a5a62', '\xc7f1ffc0f19fad0071ca55cf2768d19b028739147095d1ac66166208efe4abc8', 'evening', '["S1", "S3"]', 3, 1799090643215, 50, NULL, '{"S1": {"price": {"amount": 13000, "currency": "KRW"}, "ticket_type": "Adult"}, "S3": {"price": {"amount": 9000, "currency": "KRW"}, "ticket_type": "Youth"}}', false, 51);
INSERT INTO public.holds VALUES ('fares', 'ea70895a-4b6e-430b-96ae-35473a072998', '\x4fcb9d3d278012987f2db86edee43d945848606493a69c3466e1da84c2a7695c', 'evening', '["S3", "S4"]', 3, 1799090643425, 61, NULL, '{"S3": {"price": {"amount": 13000, "currency": "KRW"}, "ticket_type": "Adult"}, "S4": {"price": {"amount": 9000, "currency": "KRW"}, "ticket_type": "Youth"}}', false, 62);
INSERT INTO public.holds VALUES ('channels', '33448fc7-0f9d-4edb-88b9-b0b9aff1911b', '\x7d3a78b48bfed8002de451ae93220760525adf86fe8877bb0b50d226de567d9e', 'evening', '["S0"]', 3, 1799090644049, 100, NULL, NULL, false, 101);
INSERT INTO public.holds VALUES ('channels', '4ed2aaab-c81f-492c-b8a1-c4ebf7d9174a', '\x0001922a2c93ed40000000000000000000000000000000000000000000000000', 'evening', '["S1"]', 3, 1799090644194, 104, NULL, NULL, false, 105);
INSERT INTO public.holds VALUES ('evening', '4f32f985-b603-4ede-a87a-28d1e3ec7845', '\x4c5a42a0b11dae7329b8df89c4d09273017b083b9d73e4e40d38cddf2ee8f72b', 'evening', '["S7", "S8"]', 3, 1799090661792, 17, NULL, NULL, false, 18);


--
-- Data for Name: log_ends; Type: TABLE DATA; Schema: public; Owner: -
--

INSERT INTO public.log_ends VALUES ('till', 2, 8, 1799090362229, NULL);
INSERT INTO public.log_ends VALUES ('till', 3, 136, 1799090362229, NULL);
INSERT INTO public.log_ends VALUES ('history', 0, 20, 1799090362229, NULL);
INSERT INTO public.log_ends VALUES ('history', 1, 5, 1799090362229, NULL);
INSERT INTO public.log_ends VALUES ('history', 2, 8, 1799090362229, NULL);
INSERT INTO public.log_ends VALUES ('history', 3, 136, 1799090362229, NULL);
INSERT INTO public.log_ends VALUES ('analytics', 0, 20, 1799090362229, NULL);
INSERT INTO public.log_ends VALUES ('analytics', 1, 5, 1799090362229, NULL);
INSERT INTO public.log_ends VALUES ('analytics', 2, 8, 1799090362229, NULL);
INSERT INTO public.log_ends VALUES ('analytics', 3, 136, 1799090362229, NULL);
INSERT INTO public.log_ends VALUES ('seat_events', 0, 20, 1799090362229, NULL);
INSERT INTO public.log_ends VALUES ('seat_events', 1, 5, 1799090362229, NULL);
INSERT INTO public.log_ends VALUES ('seat_events', 2, 8, 1799090362229, NULL);
INSERT INTO public.log_ends VALUES ('seat_events', 3, 136, 1799090362229, NULL);
INSERT INTO public.log_ends VALUES ('outcomes', 0, 20, 1799090362229, NULL);
INSERT INTO public.log_ends VALUES ('outcomes', 1, 5, 1799090362229, NULL);
INSERT INTO public.log_ends VALUES ('outcomes', 2, 8, 1799090362229, NULL);
INSERT INTO public.log_ends VALUES ('outcomes', 3, 136, 1799090362229, NULL);
INSERT INTO public.log_ends VALUES ('booking', 0, 20, 1799090362229, NULL);
INSERT INTO public.log_ends VALUES ('booking', 1, 5, 1799090362229, NULL);
INSERT INTO public.log_ends VALUES ('booking', 2, 8, 1799090362229, NULL);
INSERT INTO public.log_ends VALUES ('booking', 3, 136, 1799090362229, NULL);
INSERT INTO public.log_ends VALUES ('till', 0, 20, 1799090362229, NULL);
INSERT INTO public.log_ends VALUES ('directory', 0, 20, 1799090362229, NULL);
INSERT INTO public.log_ends VALUES ('directory', 1, 5, 1799090362229, NULL);
INSERT INTO public.log_ends VALUES ('directory', 2, 8, 1799090362229, NULL);
INSERT INTO public.log_ends VALUES ('directory', 3, 136, 1799090362229, NULL);
INSERT INTO public.log_ends VALUES ('till', 1, 5, 1799090362229, NULL);


--
-- Data for Name: operated; Type: TABLE DATA; Schema: public; Owner: -
--

INSERT INTO public.operated VALUES ('staff', 2, 1799090342112, 'retired', 'OpeningScheduled', '');
INSERT INTO public.operated VALUES ('staff', 32, 1799090342819, 'operator-1', 'BookingMoved', 'evening: S2 → S4');
INSERT INTO public.operated VALUES ('staff', 33, 1799090342843, 'operator-1', 'BookingCancelled', '5b7682bb-863b-4b58-a5b2-5693c63aadd4');
INSERT INTO public.operated VALUES ('staff', 34, 1799090342862, 'operator-1', 'RefundPaid', 'paid for S3');
INSERT INTO public.operated VALUES ('staff', 35, 1799090342878, 'operator-1', 'HouseSeatsReleased', 'evening: S0');
INSERT INTO public.operated VALUES ('staff', 36, 1799090342894, 'operator-1', 'ShowingChanged', 'evening: Late evening, 2100-02-01T20:00:00Z');
INSERT INTO public.operated VALUES ('staff', 37, 1799090342913, 'operator-1', 'HallChanged', 'evening: larger');
INSERT INTO public.operated VALUES ('fares', 38, 1799090343099, 'operator', 'OpeningScheduled', '');
INSERT INTO public.operated VALUES ('fares', 49, 1799090343261, 'operator', 'PaymentStarted', '');
INSERT INTO public.operated VALUES ('fares', 50, 1799090343296, 'operator', 'PaymentEnded', '');
INSERT INTO public.operated VALUES ('fares', 53, 1799090343355, 'operator', 'BookingMoved', 'evening: S3 → S2');
INSERT INTO public.operated VALUES ('fares', 60, 1799090343458, 'operator', 'PaymentStarted', '');
INSERT INTO public.operated VALUES ('fares', 61, 1799090343480, 'operator', 'PaymentEnded', '');
INSERT INTO public.operated VALUES ('fares', 71, 1799090343689, 'operator', 'CodeReplaced', '07ea6078-034d-4545-86c0-2ef87c7d4a51');
INSERT INTO public.operated VALUES ('fares', 73, 1799090343723, 'operator', 'SourceRuled', 'c65235d194c690cc blocked: script');
INSERT INTO public.operated VALUES ('fares', 74, 1799090343726, 'operator', 'TicketsRemoved', 'c65235d194c690cc × 2: script');
INSERT INTO public.operated VALUES ('fares', 77, 1799090343758, 'operator', 'CheckInUndone', '07ea6078-034d-4545-86c0-2ef87c7d4a51');
INSERT INTO public.operated VALUES ('fares', 80, 1799090343793, 'operator', 'BookingCancelled', '0ff49337-b9fa-401b-9dc9-4c568d9bf873');
INSERT INTO public.operated VALUES ('fares', 82, 1799090343803, 'operator', 'HouseSeatsReleased', 'evening: S0');
INSERT INTO public.operated VALUES ('fares', 85, 1799090343841, 'operator', 'OpeningRescheduled', 'Fares, opens 2027-01-04T19:19:03.096Z, closes 2100-01-02T20:00:00Z');
INSERT INTO public.operated VALUES ('fares', 86, 1799090343851, 'operator', 'PolicyChanged', 'max_per_source 5');
INSERT INTO public.operated VALUES ('fares', 87, 1799090343866, 'operator', 'PlanAdded', 'larger');
INSERT INTO public.operated VALUES ('fares', 88, 1799090343894, 'operator', 'HallChanged', 'evening: larger');
INSERT INTO public.operated VALUES ('fares', 89, 1799090343913, 'operator', 'ShowingChanged', 'evening: Evening, 2100-02-01T20:00:00Z, All 14000 KRW');
INSERT INTO public.operated VALUES ('fares', 90, 1799090343924, 'operator', 'ShowingAdded', 'late');
INSERT INTO public.operated VALUES ('channels', 91, 1799090343988, 'operator', 'OpeningScheduled', '');
INSERT INTO public.operated VALUES ('channels', 102, 1799090344085, 'operator', 'BookingPaid', 'dff8f003-c04c-4770-bb91-f5f01ae7559e, 12000 KRW');
INSERT INTO public.operated VALUES ('channels', 131, 1799090359598, 'operator', 'GateChanged', 'bypass');
INSERT INTO public.operated VALUES ('channels', 132, 1799090359606, 'operator', 'PolicyChanged', 'max_tickets 4000000');
INSERT INTO public.operated VALUES ('halls', 134, 1799090359712, 'operator', 'OpeningScheduled', '');
INSERT INTO public.operated VALUES ('evening', 9, 1799090359805, 'operator', 'OpeningScheduled', '');
INSERT INTO public.operated VALUES ('claims', 2, 1799090361814, 'operator', 'OpeningScheduled', '');
INSERT INTO public.operated VALUES ('lobby', 2, 1799090361864, 'operator', 'OpeningScheduled', '');


--
-- Data for Name: places; Type: TABLE DATA; Schema: public; Owner: -
--

INSERT INTO public.places VALUES ('seat_events', 0, 20, 3871811336431777464, 18, true, 1, 1799090341913);
INSERT INTO public.places VALUES ('till', 3, 136, -8809628449030560217, 134, true, 1, 1799090341883);
INSERT INTO public.places VALUES ('till', 0, 20, 3871811336431777464, 18, true, 1, 1799090341913);
INSERT INTO public.places VALUES ('seat_events', 3, 136, -8809628449030560217, 134, true, 1, 1799090341883);
INSERT INTO public.places VALUES ('outcomes', 3, 136, -8809628449030560217, 134, true, 1, 1799090341883);
INSERT INTO public.places VALUES ('history', 3, 136, -8809628449030560217, 134, true, 1, 1799090341883);
INSERT INTO public.places VALUES ('directory', 0, 20, 3871811336431777464, 18, true, 1, 1799090341913);
INSERT INTO public.places VALUES ('history', 1, 5, 111719937542037192, 3, true, 1, 1799090341883);
INSERT INTO public.places VALUES ('seat_events', 1, 5, 111719937542037192, 3, true, 1, 1799090341883);
INSERT INTO public.places VALUES ('till', 1, 5, 111719937542037192, 3, true, 1, 1799090341883);
INSERT INTO public.places VALUES ('webhooks', 2, 8, -1822685226396886166, 6, true, 1, 1799090341884);
INSERT INTO public.places VALUES ('booking', 2, 8, -1822685226396886166, 6, true, 1, 1799090341884);
INSERT INTO public.places VALUES ('analytics', 1, 5, 111719937542037192, 3, true, 1, 1799090341883);
INSERT INTO public.places VALUES ('directory', 1, 5, 111719937542037192, 3, true, 1, 1799090341883);
INSERT INTO public.places VALUES ('outcomes', 1, 5, 111719937542037192, 3, true, 1, 1799090341883);
INSERT INTO public.places VALUES ('analytics', 2, 8, -1822685226396886166, 6, true, 1, 1799090341884);
INSERT INTO public.places VALUES ('history', 2, 8, -1822685226396886166, 6, true, 1, 1799090341884);
INSERT INTO public.places VALUES ('till', 2, 8, -1822685226396886166, 6, true, 1, 1799090341884);
INSERT INTO public.places VALUES ('outcomes', 2, 8, -1822685226396886166, 6, true, 1, 1799090341884);
INSERT INTO public.places VALUES ('seat_events', 2, 8, -1822685226396886166, 6, true, 1, 1799090341884);
INSERT INTO public.places VALUES ('booking', 1, 5, 111719937542037192, 3, true, 1, 1799090341883);
INSERT INTO public.places VALUES ('webhooks', 1, 5, 111719937542037192, 3, true, 1, 1799090341883);
INSERT INTO public.places VALUES ('directory', 2, 8, -1822685226396886166, 6, true, 1, 1799090341884);
INSERT INTO public.places VALUES ('outcomes', 0, 20, 3871811336431777464, 18, true, 1, 1799090341913);
INSERT INTO public.places VALUES ('analytics', 0, 20, 3871811336431777464, 18, true, 1, 1799090341913);
INSERT INTO public.places VALUES ('webhooks', 3, 136, -8809628449030560217, 134, true, 1, 1799090341883);
INSERT INTO public.places VALUES ('directory', 3, 136, -8809628449030560217, 134, true, 1, 1799090341883);
INSERT INTO public.places VALUES ('history', 0, 20, 3871811336431777464, 18, true, 1, 1799090341913);
INSERT INTO public.places VALUES ('webhooks', 0, 20, 3871811336431777464, 18, true, 1, 1799090341913);
INSERT INTO public.places VALUES ('booking', 0, 20, 3871811336431777464, 18, true, 1, 1799090341913);
INSERT INTO public.places VALUES ('analytics', 3, 136, -8809628449030560217, 134, true, 1, 1799090341883);
INSERT INTO public.places VALUES ('booking', 3, 136, -8809628449030560217, 134, true, 1, 1799090341883);


--
-- Data for Name: plans; Type: TABLE DATA; Schema: public; Owner: -
--

INSERT INTO public.plans VALUES ('staff', 'hall', '{"details": {"kinds": {"S0": "house"}, "blocked": {}, "seat_prices": {}, "category_prices": {}}, "seating": {"name": "Hall", "size": {"width": 0.0, "height": 0.0}, "zones": [{"name": "", "rows": [{"seats": [{"category": "All", "position": {"x": 0.0, "y": 0.0}, "seat_guid": "S0", "seat_number": ""}, {"category": "All", "position": {"x": 0.0, "y": 0.0}, "seat_guid": "S1", "seat_number": ""}, {"category": "All", "position": {"x": 0.0, "y": 0.0}, "seat_guid": "S2", "seat_number": ""}, {"category": "All", "position": {"x": 0.0, "y": 0.0}, "seat_guid": "S3", "seat_number": ""}, {"category": "All", "position": {"x": 0.0, "y": 0.0}, "seat_guid": "S4", "seat_number": ""}, {"category": "All", "position": {"x": 0.0, "y": 0.0}, "seat_guid": "S5", "seat_number": ""}], "position": {"x": 0.0, "y": 0.0}, "row_number": ""}], "position": {"x": 0.0, "y": 0.0}}], "categories": [{"name": "All", "color": ""}]}}', '{S0,S1,S2,S3,S4,S5}', '{0,0,0,0,0,0}');
INSERT INTO public.plans VALUES ('staff', 'larger', '{"details": {"kinds": {"S0": "house"}, "blocked": {}, "seat_prices": {}, "category_prices": {}}, "seating": {"name": "Hall", "size": {"width": 0.0, "height": 0.0}, "zones": [{"name": "", "rows": [{"seats": [{"category": "All", "position": {"x": 0.0, "y": 0.0}, "seat_guid": "S0", "seat_number": ""}, {"category": "All", "position": {"x": 0.0, "y": 0.0}, "seat_guid": "S1", "seat_number": ""}, {"category": "All", "position": {"x": 0.0, "y": 0.0}, "seat_guid": "S2", "seat_number": ""}, {"category": "All", "position": {"x": 0.0, "y": 0.0}, "seat_guid": "S3", "seat_number": ""}, {"category": "All", "position": {"x": 0.0, "y": 0.0}, "seat_guid": "S4", "seat_number": ""}, {"category": "All", "position": {"x": 0.0, "y": 0.0}, "seat_guid": "S5", "seat_number": ""}, {"category": "All", "position": {"x": 0.0, "y": 0.0}, "seat_guid": "S6", "seat_number": ""}], "position": {"x": 0.0, "y": 0.0}, "row_number": ""}], "position": {"x": 0.0, "y": 0.0}}], "categories": [{"name": "All", "color": ""}]}}', '{S0,S1,S2,S3,S4,S5,S6}', '{0,0,0,0,0,0,0}');
INSERT INTO public.plans VALUES ('fares', 'hall', '{"details": {"kinds": {"S0": "house"}, "blocked": {}, "seat_prices": {}, "ticket_types": [{"name": "Adult"}, {"name": "Youth", "category_prices": {"All": {"amount": 9000, "currency": "KRW"}}}], "category_prices": {"All": {"amount": 12000, "currency": "KRW"}}}, "seating": {"name": "Hall", "size": {"width": 0.0, "height": 0.0}, "zones": [{"name": "", "rows": [{"seats": [{"category": "All", "position": {"x": 0.0, "y": 0.0}, "seat_guid": "S0", "seat_number": ""}, {"category": "All", "position": {"x": 0.0, "y": 0.0}, "seat_guid": "S1", "seat_number": ""}, {"category": "All", "position": {"x": 0.0, "y": 0.0}, "seat_guid": "S2", "seat_number": ""}, {"category": "All", "position": {"x": 0.0, "y": 0.0}, "seat_guid": "S3", "seat_number": ""}, {"category": "All", "position": {"x": 0.0, "y": 0.0}, "seat_guid": "S4", "seat_number": ""}], "position": {"x": 0.0, "y": 0.0}, "row_number": ""}], "position": {"x": 0.0, "y": 0.0}}], "categories": [{"name": "All", "color": ""}]}}', '{S0,S1,S2,S3,S4}', '{0,0,0,0,0}');
INSERT INTO public.plans VALUES ('fares', 'larger', '{"details": {"kinds": {"S0": "house"}, "blocked": {}, "seat_prices": {}, "ticket_types": [{"name": "Adult"}, {"name": "Youth", "category_prices": {"All": {"amount": 9000, "currency": "KRW"}}}], "category_prices": {"All": {"amount": 12000, "currency": "KRW"}}}, "seating": {"name": "Hall", "size": {"width": 0.0, "height": 0.0}, "zones": [{"name": "", "rows": [{"seats": [{"category": "All", "position": {"x": 0.0, "y": 0.0}, "seat_guid": "S0", "seat_number": ""}, {"category": "All", "position": {"x": 0.0, "y": 0.0}, "seat_guid": "S1", "seat_number": ""}, {"category": "All", "position": {"x": 0.0, "y": 0.0}, "seat_guid": "S2", "seat_number": ""}, {"category": "All", "position": {"x": 0.0, "y": 0.0}, "seat_guid": "S3", "seat_number": ""}, {"category": "All", "position": {"x": 0.0, "y": 0.0}, "seat_guid": "S4", "seat_number": ""}, {"category": "All", "position": {"x": 0.0, "y": 0.0}, "seat_guid": "S5", "seat_number": ""}], "position": {"x": 0.0, "y": 0.0}, "row_number": ""}], "position": {"x": 0.0, "y": 0.0}}], "categories": [{"name": "All", "color": ""}]}}', '{S0,S1,S2,S3,S4,S5}', '{0,0,0,0,0,0}');
INSERT INTO public.plans VALUES ('channels', 'hall', '{"details": {"kinds": {}, "blocked": {}, "seat_prices": {}, "category_prices": {"All": {"amount": 12000, "currency": "KRW"}}}, "seating": {"name": "Hall", "size": {"width": 0.0, "height": 0.0}, "zones": [{"name": "", "rows": [{"seats": [{"category": "All", "position": {"x": 0.0, "y": 0.0}, "seat_guid": "S0", "seat_number": ""}, {"category": "All", "position": {"x": 0.0, "y": 0.0}, "seat_guid": "S1", "seat_number": ""}, {"category": "All", "position": {"x": 0.0, "y": 0.0}, "seat_guid": "S2", "seat_number": ""}, {"category": "All", "position": {"x": 0.0, "y": 0.0}, "seat_guid": "S3", "seat_number": ""}, {"category": "All", "position": {"x": 0.0, "y": 0.0}, "seat_guid": "S4", "seat_number": ""}], "position": {"x": 0.0, "y": 0.0}, "row_number": ""}], "position": {"x": 0.0, "y": 0.0}}], "categories": [{"name": "All", "color": ""}]}}', '{S0,S1,S2,S3,S4}', '{0,0,0,0,0}');
INSERT INTO public.plans VALUES ('halls', 'main', '{"details": {"front": "top", "kinds": {}, "blocked": {}, "seat_prices": {}, "category_prices": {"Standard": {"amount": 10000, "currency": "KRW"}}}, "seating": {"name": "Main", "size": {"width": 0.0, "height": 0.0}, "zones": [{"name": "", "rows": [{"seats": [{"category": "Standard", "position": {"x": 0.0, "y": 0.0}, "seat_guid": "A1", "seat_number": "1"}, {"category": "Standard", "position": {"x": 30.0, "y": 0.0}, "seat_guid": "A2", "seat_number": "2"}], "position": {"x": 0.0, "y": 0.0}, "row_number": "A"}], "position": {"x": 0.0, "y": 0.0}}], "categories": [{"name": "Standard", "color": ""}]}}', '{A1,A2}', '{0,0}');
INSERT INTO public.plans VALUES ('halls', 'usher-hall-d216d80de76afa20-1', '{"details": {"kinds": {}, "blocked": {}, "seat_prices": {}, "category_prices": {"Standard": {"amount": 13579, "currency": "KRW"}}}, "seating": {"name": "Record of Star · Main", "size": {"width": 0.0, "height": 0.0}, "zones": [{"name": "{\"hall\":\"Main\",\"plan\":\"main\",\"region\":null,\"time_zone\":\"Asia/Seoul\",\"venue\":\"Star\"}", "rows": [{"seats": [{"category": "", "position": {"x": 0.0, "y": 0.0}, "seat_guid": "-", "seat_number": ""}], "position": {"x": 0.0, "y": 0.0}, "row_number": ""}], "position": {"x": 0.0, "y": 0.0}}], "categories": [{"name": "Standard", "color": ""}]}}', '{-}', '{0}');
INSERT INTO public.plans VALUES ('evening', 'hall', '{"details": {"kinds": {}, "blocked": {}, "seat_prices": {}, "category_prices": {}}, "seating": {"name": "Hall", "size": {"width": 0.0, "height": 0.0}, "zones": [{"name": "", "rows": [{"seats": [{"category": "All", "position": {"x": 0.0, "y": 0.0}, "seat_guid": "S0", "seat_number": ""}, {"category": "All", "position": {"x": 0.0, "y": 0.0}, "seat_guid": "S1", "seat_number": ""}, {"category": "All", "position": {"x": 0.0, "y": 0.0}, "seat_guid": "S2", "seat_number": ""}, {"category": "All", "position": {"x": 0.0, "y": 0.0}, "seat_guid": "S3", "seat_number": ""}, {"category": "All", "position": {"x": 0.0, "y": 0.0}, "seat_guid": "S4", "seat_number": ""}, {"category": "All", "position": {"x": 0.0, "y": 0.0}, "seat_guid": "S5", "seat_number": ""}, {"category": "All", "position": {"x": 0.0, "y": 0.0}, "seat_guid": "S6", "seat_number": ""}, {"category": "All", "position": {"x": 0.0, "y": 0.0}, "seat_guid": "S7", "seat_number": ""}, {"category": "All", "position": {"x": 0.0, "y": 0.0}, "seat_guid": "S8", "seat_number": ""}, {"category": "All", "position": {"x": 0.0, "y": 0.0}, "seat_guid": "S9", "seat_number": ""}, {"category": "All", "position": {"x": 0.0, "y": 0.0}, "seat_guid": "S10", "seat_number": ""}, {"category": "All", "position": {"x": 0.0, "y": 0.0}, "seat_guid": "S11", "seat_number": ""}, {"category": "All", "position": {"x": 0.0, "y": 0.0}, "seat_guid": "S12", "seat_number": ""}, {"category": "All", "position": {"x": 0.0, "y": 0.0}, "seat_guid": "S13", "seat_number": ""}, {"category": "All", "position": {"x": 0.0, "y": 0.0}, "seat_guid": "S14", "seat_number": ""}, {"category": "All", "position": {"x": 0.0, "y": 0.0}, "seat_guid": "S15", "seat_number": ""}, {"category": "All", "position": {"x": 0.0, "y": 0.0}, "seat_guid": "S16", "seat_number": ""}, {"category": "All", "position": {"x": 0.0, "y": 0.0}, "seat_guid": "S17", "seat_number": ""}, {"category": "All", "position": {"x": 0.0, "y": 0.0}, "seat_guid": "S18", "seat_number": ""}, {"category": "All", "position": {"x": 0.0, "y": 0.0}, "seat_guid": "S19", "seat_number": ""}], "position": {"x": 0.0, "y": 0.0}, "row_number": ""}, {"seats": [{"category": "All", "position": {"x": 0.0, "y": 0.0}, "seat_guid": "S20", "seat_number": ""}, {"category": "All", "position": {"x": 0.0, "y": 0.0}, "seat_guid": "S21", "seat_number": ""}, {"category": "All", "position": {"x": 0.0, "y": 0.0}, "seat_guid": "S22", "seat_number": ""}, {"category": "All", "position": {"x": 0.0, "y": 0.0}, "seat_guid": "S23", "seat_number": ""}, {"category": "All", "position": {"x": 0.0, "y": 0.0}, "seat_guid": "S24", "seat_number": ""}, {"category": "All", "position": {"x": 0.0, "y": 0.0}, "seat_guid": "S25", "seat_number": ""}, {"category": "All", "position": {"x": 0.0, "y": 0.0}, "seat_guid": "S26", "seat_number": ""}, {"category": "All", "position": {"x": 0.0, "y": 0.0}, "seat_guid": "S27", "seat_number": ""}, {"category": "All", "position": {"x": 0.0, "y": 0.0}, "seat_guid": "S28", "seat_number": ""}, {"category": "All", "position": {"x": 0.0, "y": 0.0}, "seat_guid": "S29", "seat_number": ""}, {"category": "All", "position": {"x": 0.0, "y": 0.0}, "seat_guid": "S30", "seat_number": ""}, {"category": "All", "position": {"x": 0.0, "y": 0.0}, "seat_guid": "S31", "seat_number": ""}, {"category": "All", "position": {"x": 0.0, "y": 0.0}, "seat_guid": "S32", "seat_number": ""}, {"category": "All", "position": {"x": 0.0, "y": 0.0}, "seat_guid": "S33", "seat_number": ""}, {"category": "All", "position": {"x": 0.0, "y": 0.0}, "seat_guid": "S34", "seat_number": ""}, {"category": "All", "position": {"x": 0.0, "y": 0.0}, "seat_guid": "S35", "seat_number": ""}, {"category": "All", "position": {"x": 0.0, "y": 0.0}, "seat_guid": "S36", "seat_number": ""}, {"category": "All", "position": {"x": 0.0, "y": 0.0}, "seat_guid": "S37", "seat_number": ""}, {"category": "All", "position": {"x": 0.0, "y": 0.0}, "seat_guid": "S38", "seat_number": ""}, {"category": "All", "position": {"x": 0.0, "y": 0.0}, "seat_guid": "S39", "seat_number": ""}], "position": {"x": 0.0, "y": 0.0}, "row_number": ""}], "position": {"x": 0.0, "y": 0.0}}], "categories": [{"name": "All", "color": ""}]}}', '{S0,S1,S10,S11,S12,S13,S14,S15,S16,S17,S18,S19,S2,S20,S21,S22,S23,S24,S25,S26,S27,S28,S29,S3,S30,S31,S32,S33,S34,S35,S36,S37,S38,S39,S4,S5,S6,S7,S8,S9}', '{0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0}');
INSERT INTO public.plans VALUES ('claims', 'hall', '{"details": {"kinds": {}, "blocked": {}, "seat_prices": {}, "category_prices": {}}, "seating": {"name": "Hall", "size": {"width": 0.0, "height": 0.0}, "zones": [{"name": "", "rows": [{"seats": [{"category": "All", "position": {"x": 0.0, "y": 0.0}, "seat_guid": "S0", "seat_number": ""}], "position": {"x": 0.0, "y": 0.0}, "row_number": ""}], "position": {"x": 0.0, "y": 0.0}}], "categories": [{"name": "All", "color": ""}]}}', '{S0}', '{0}');
INSERT INTO public.plans VALUES ('lobby', 'hall', '{"details": {"kinds": {}, "blocked": {}, "seat_prices": {}, "category_prices": {}}, "seating": {"name": "Hall", "size": {"width": 0.0, "height": 0.0}, "zones": [{"name": "", "rows": [{"seats": [{"category": "All", "position": {"x": 0.0, "y": 0.0}, "seat_guid": "S0", "seat_number": ""}], "position": {"x": 0.0, "y": 0.0}, "row_number": ""}], "position": {"x": 0.0, "y": 0.0}}], "categories": [{"name": "All", "color": ""}]}}', '{S0}', '{0}');


--
-- Data for Name: protected_partitions; Type: TABLE DATA; Schema: public; Owner: -
--

INSERT INTO public.protected_partitions VALUES (0, 'journey-log-dd50e7fd04ec46f4b0720b76992b1592');
INSERT INTO public.protected_partitions VALUES (2, 'journey-log-dd50e7fd04ec46f4b0720b76992b1592');
INSERT INTO public.protected_partitions VALUES (3, 'journey-log-dd50e7fd04ec46f4b0720b76992b1592');
INSERT INTO public.protected_partitions VALUES (1, 'journey-log-dd50e7fd04ec46f4b0720b76992b1592');


--
-- Data for Name: queue_summaries; Type: TABLE DATA; Schema: public; Owner: -
--



--
-- Data for Name: rebuilds; Type: TABLE DATA; Schema: public; Owner: -
--

INSERT INTO public.rebuilds VALUES ('analytics', 2, '24b982cc-3359-4900-9173-8c39de45c836', false);
INSERT INTO public.rebuilds VALUES ('booking', 0, '5900578c-c595-4d6f-9e46-0186b8711765', false);
INSERT INTO public.rebuilds VALUES ('history', 2, '6f87ddd6-edad-4015-a4f3-4fbdfc34f9a3', false);
INSERT INTO public.rebuilds VALUES ('analytics', 1, 'fc330caa-0063-4062-b99d-f43cde6a473a', false);
INSERT INTO public.rebuilds VALUES ('booking', 2, '8d53c4fb-bcd5-48f3-a709-206ebb85ff1f', false);
INSERT INTO public.rebuilds VALUES ('till', 2, '1d8b565a-68e3-44ab-a617-ae2250f93466', false);
INSERT INTO public.rebuilds VALUES ('till', 1, 'aa36a3a0-e4fa-495a-b81a-831a0c7be956', false);
INSERT INTO public.rebuilds VALUES ('seat_events', 3, '37679c83-ec2e-437c-ad40-61bcf54ec916', false);
INSERT INTO public.rebuilds VALUES ('till', 3, '357bb5e8-e877-49fa-975b-a6c09fa4def6', false);
INSERT INTO public.rebuilds VALUES ('seat_events', 1, '5b51233c-39da-40ad-bf22-dcaabe0d6ee0', false);
INSERT INTO public.rebuilds VALUES ('seat_events', 2, 'd79b3370-7ba1-4d4b-9fe0-2fa1034fbbe7', false);
INSERT INTO public.rebuilds VALUES ('directory', 0, '663f9888-bc22-45da-a2e4-fdcf0a8bbe85', false);
INSERT INTO public.rebuilds VALUES ('till', 0, 'd9e6c392-c9a2-4a9f-a617-efcc5a446b62', false);
INSERT INTO public.rebuilds VALUES ('directory', 1, 'fced9af9-c77e-4040-ab38-c7735bb9d050', false);
INSERT INTO public.rebuilds VALUES ('directory', 2, '051b8006-b329-42c6-b4cd-ad6d39955402', false);
INSERT INTO public.rebuilds VALUES ('history', 0, 'ae487031-df30-4d20-9680-0bb4b6d189f1', false);
INSERT INTO public.rebuilds VALUES ('history', 1, '7ac7818b-a503-4255-ae00-283892f9fdd3', false);
INSERT INTO public.rebuilds VALUES ('history', 3, 'cd350f31-21ef-47f8-99e8-b2c6addca870', false);
INSERT INTO public.rebuilds VALUES ('analytics', 3, '56b29192-8837-4aa2-820d-71ce175c9ab6', false);
INSERT INTO public.rebuilds VALUES ('directory', 3, '6e652805-4336-46ec-a89f-a2824884d320', false);
INSERT INTO public.rebuilds VALUES ('booking', 3, 'd33fb045-fd10-4fda-9f14-df6f3f801fa5', false);
INSERT INTO public.rebuilds VALUES ('booking', 1, '9a143408-76e5-4728-a03d-59a7f3235351', false);
INSERT INTO public.rebuilds VALUES ('analytics', 0, '4bdfe3e9-2196-4730-ab32-e084fd12d856', false);
INSERT INTO public.rebuilds VALUES ('seat_events', 0, 'ee6d035b-d25d-4bb5-81bb-53d45c20d7a7', false);
INSERT INTO public.rebuilds VALUES ('outcomes', 0, 'b293c752-8c87-499e-9bff-f6d82c6d41f9', false);
INSERT INTO public.rebuilds VALUES ('outcomes', 1, '58268633-71bd-4595-9b7f-cfbbe5e130f6', false);
INSERT INTO public.rebuilds VALUES ('outcomes', 3, '08e08cc3-48f8-4445-aa2c-687892c84576', false);
INSERT INTO public.rebuilds VALUES ('outcomes', 2, '4966e699-91c2-44fd-b024-567c9fa12f99', false);


--
-- Data for Name: refunds; Type: TABLE DATA; Schema: public; Owner: -
--

INSERT INTO public.refunds VALUES ('staff', '5b7682bb-863b-4b58-a5b2-5693c63aadd4', 0, 'paid for S3', NULL, '["S3"]', 1799090342843, 1799090342862, NULL, 34, false);
INSERT INTO public.refunds VALUES ('fares', '5af94557-a488-4583-9a9a-f51859aba7ce', 0, 'second', '0501e3cc-2186-443b-b27b-2b0f892a5a62', NULL, 1799090343324, NULL, '{"S1": {"price": {"amount": 10000, "currency": "KRW"}, "ticket_type": "Adult"}, "S3": {"price": {"amount": 8000, "currency": "KRW"}, "ticket_type": "Youth"}}', 52, false);
INSERT INTO public.refunds VALUES ('fares', 'c00b818c-5889-48c7-824c-4f4975c5196d', 0, 'second', 'ea70895a-4b6e-430b-96ae-35473a072998', NULL, 1799090343529, NULL, '{"S3": {"price": {"amount": 10000, "currency": "KRW"}, "ticket_type": "Adult"}, "S4": {"price": {"amount": 8000, "currency": "KRW"}, "ticket_type": "Youth"}}', 63, false);
INSERT INTO public.refunds VALUES ('fares', '0ff49337-b9fa-401b-9dc9-4c568d9bf873', 1, 'first', NULL, '["S4"]', 1799090343793, NULL, '{"S4": {"price": {"amount": 8000, "currency": "KRW"}, "ticket_type": "Youth"}}', 80, false);


--
-- Data for Name: seat_steps; Type: TABLE DATA; Schema: public; Owner: -
--

INSERT INTO public.seat_steps VALUES ('staff', 'evening', 9, 1, '["S1"]', '{"at":1799090342262,"what":"SeatsHeld","state":"held","ticket":"10050d7172e9124536079e30ff7e10e30b095fb918987f02686c0685b4886350"}');
INSERT INTO public.seat_steps VALUES ('staff', 'evening', 12, 3, '["S1"]', '{"at":1799090342330,"what":"BookingConfirmed","state":"booked","ticket":"10050d7172e9124536079e30ff7e10e30b095fb918987f02686c0685b4886350","booking":"99b05a1d-a80d-45b9-a64a-28e3ead99718"}');
INSERT INTO public.seat_steps VALUES ('staff', 'evening', 17, 1, '["S2"]', '{"at":1799090342477,"what":"SeatsHeld","state":"held","ticket":"5c018784c8ba11cc67c3dc2042f91eb48a4377d3d9b3eb5b27e9fa21268f7437"}');
INSERT INTO public.seat_steps VALUES ('staff', 'evening', 20, 3, '["S2"]', '{"at":1799090342548,"what":"BookingConfirmed","state":"booked","ticket":"5c018784c8ba11cc67c3dc2042f91eb48a4377d3d9b3eb5b27e9fa21268f7437","booking":"a80d6d28-4d57-4b34-860e-74447fb85599"}');
INSERT INTO public.seat_steps VALUES ('staff', 'evening', 25, 1, '["S3"]', '{"at":1799090342713,"what":"SeatsHeld","state":"held","ticket":"61dc8c6cbf2ab231954737b135035b3c6bf692b10615d12e1a5ee8899bc924e6"}');
INSERT INTO public.seat_steps VALUES ('staff', 'evening', 28, 3, '["S3"]', '{"at":1799090342757,"what":"BookingConfirmed","state":"booked","ticket":"61dc8c6cbf2ab231954737b135035b3c6bf692b10615d12e1a5ee8899bc924e6","booking":"5b7682bb-863b-4b58-a5b2-5693c63aadd4"}');
INSERT INTO public.seat_steps VALUES ('staff', 'evening', 32, 3, '["S2"]', '{"at":1799090342819,"what":"BookingMoved","state":"free","ticket":"5c018784c8ba11cc67c3dc2042f91eb48a4377d3d9b3eb5b27e9fa21268f7437","booking":"a80d6d28-4d57-4b34-860e-74447fb85599","by":"operator-1"}');
INSERT INTO public.seat_steps VALUES ('staff', 'evening', 32, 4, '["S4"]', '{"at":1799090342819,"what":"BookingMoved","state":"booked","ticket":"5c018784c8ba11cc67c3dc2042f91eb48a4377d3d9b3eb5b27e9fa21268f7437","booking":"a80d6d28-4d57-4b34-860e-74447fb85599","by":"operator-1"}');
INSERT INTO public.seat_steps VALUES ('staff', 'evening', 33, 3, '["S3"]', '{"at":1799090342843,"what":"BookingCancelled","state":"free","ticket":"61dc8c6cbf2ab231954737b135035b3c6bf692b10615d12e1a5ee8899bc924e6","booking":"5b7682bb-863b-4b58-a5b2-5693c63aadd4","by":"operator-1"}');
INSERT INTO public.seat_steps VALUES ('fares', 'evening', 47, 1, '["S1"]', '{"at":1799090343215,"what":"SeatsHeld","state":"held","ticket":"c7f1ffc0f19fad0071ca55cf2768d19b028739147095d1ac66166208efe4abc8"}');
INSERT INTO public.seat_steps VALUES ('fares', 'evening', 48, 1, '[]', '{"at":1799090343225,"what":"HoldSwapped","state":"free","ticket":"c7f1ffc0f19fad0071ca55cf2768d19b028739147095d1ac66166208efe4abc8"}');
INSERT INTO public.seat_steps VALUES ('fares', 'evening', 48, 2, '["S1", "S3"]', '{"at":1799090343225,"what":"HoldSwapped","state":"held","ticket":"c7f1ffc0f19fad0071ca55cf2768d19b028739147095d1ac66166208efe4abc8"}');
INSERT INTO public.seat_steps VALUES ('fares', 'evening', 51, 3, '["S1", "S3"]', '{"at":1799090343315,"what":"BookingConfirmed","state":"booked","ticket":"c7f1ffc0f19fad0071ca55cf2768d19b028739147095d1ac66166208efe4abc8","booking":"07ea6078-034d-4545-86c0-2ef87c7d4a51"}');
INSERT INTO public.seat_steps VALUES ('fares', 'evening', 53, 3, '["S3"]', '{"at":1799090343355,"what":"BookingMoved","state":"free","ticket":"c7f1ffc0f19fad0071ca55cf2768d19b028739147095d1ac66166208efe4abc8","booking":"07ea6078-034d-4545-86c0-2ef87c7d4a51","by":"operator"}');
INSERT INTO public.seat_steps VALUES ('fares', 'evening', 53, 4, '["S2"]', '{"at":1799090343355,"what":"BookingMoved","state":"booked","ticket":"c7f1ffc0f19fad0071ca55cf2768d19b028739147095d1ac66166208efe4abc8","booking":"07ea6078-034d-4545-86c0-2ef87c7d4a51","by":"operator"}');
INSERT INTO public.seat_steps VALUES ('fares', 'evening', 58, 1, '["S3"]', '{"at":1799090343425,"what":"SeatsHeld","state":"held","ticket":"4fcb9d3d278012987f2db86edee43d945848606493a69c3466e1da84c2a7695c"}');
INSERT INTO public.seat_steps VALUES ('fares', 'evening', 59, 1, '[]', '{"at":1799090343441,"what":"HoldSwapped","state":"free","ticket":"4fcb9d3d278012987f2db86edee43d945848606493a69c3466e1da84c2a7695c"}');
INSERT INTO public.seat_steps VALUES ('fares', 'evening', 59, 2, '["S3", "S4"]', '{"at":1799090343441,"what":"HoldSwapped","state":"held","ticket":"4fcb9d3d278012987f2db86edee43d945848606493a69c3466e1da84c2a7695c"}');
INSERT INTO public.seat_steps VALUES ('fares', 'evening', 62, 3, '["S3", "S4"]', '{"at":1799090343508,"what":"BookingConfirmed","state":"booked","ticket":"4fcb9d3d278012987f2db86edee43d945848606493a69c3466e1da84c2a7695c","booking":"0ff49337-b9fa-401b-9dc9-4c568d9bf873"}');
INSERT INTO public.seat_steps VALUES ('fares', 'evening', 80, 3, '["S4"]', '{"at":1799090343793,"what":"BookingCancelled","state":"free","ticket":"4fcb9d3d278012987f2db86edee43d945848606493a69c3466e1da84c2a7695c","booking":"0ff49337-b9fa-401b-9dc9-4c568d9bf873","by":"operator"}');
INSERT INTO public.seat_steps VALUES ('fares', 'evening', 81, 0, '["S4"]', '{"at":1799090343793,"what":"SeatsBlocked","state":"blocked","reason":"returned; on sale again after a random delay"}');
INSERT INTO public.seat_steps VALUES ('channels', 'evening', 100, 1, '["S0"]', '{"at":1799090344049,"what":"SeatsHeld","state":"held","ticket":"7d3a78b48bfed8002de451ae93220760525adf86fe8877bb0b50d226de567d9e"}');
INSERT INTO public.seat_steps VALUES ('channels', 'evening', 101, 3, '["S0"]', '{"at":1799090344060,"what":"BookingConfirmed","state":"booked","ticket":"7d3a78b48bfed8002de451ae93220760525adf86fe8877bb0b50d226de567d9e","booking":"dff8f003-c04c-4770-bb91-f5f01ae7559e"}');
INSERT INTO public.seat_steps VALUES ('channels', 'evening', 104, 1, '["S1"]', '{"at":1799090344194,"what":"SeatsHeld","state":"held","ticket":"0001922a2c93ed40000000000000000000000000000000000000000000000000"}');
INSERT INTO public.seat_steps VALUES ('channels', 'evening', 105, 3, '["S1"]', '{"at":1799090344206,"what":"BookingConfirmed","state":"booked","ticket":"0001922a2c93ed40000000000000000000000000000000000000000000000000","booking":"ee508771-6316-4d84-bc2c-5fb746f1b04e"}');
INSERT INTO public.seat_steps VALUES ('evening', 'evening', 17, 1, '["S7", "S8"]', '{"at":1799090361792,"what":"SeatsHeld","state":"held","ticket":"4c5a42a0b11dae7329b8df89c4d09273017b083b9d73e4e40d38cddf2ee8f72b"}');
INSERT INTO public.seat_steps VALUES ('evening', 'evening', 18, 3, '["S7", "S8"]', '{"at":1799090361802,"what":"BookingConfirmed","state":"booked","ticket":"4c5a42a0b11dae7329b8df89c4d09273017b083b9d73e4e40d38cddf2ee8f72b","booking":"a288c399-eaa7-4620-b0cd-6435d057a552"}');


--
-- Data for Name: settlements; Type: TABLE DATA; Schema: public; Owner: -
--

INSERT INTO public.settlements VALUES ('staff', 'a02bae21-5809-488d-a127-fccf7a239138', 'paid for S1', '99b05a1d-a80d-45b9-a64a-28e3ead99718', NULL);
INSERT INTO public.settlements VALUES ('staff', '9ff78033-7cd6-40af-b3e8-36c43d0bcfc0', 'paid for S2', 'a80d6d28-4d57-4b34-860e-74447fb85599', NULL);
INSERT INTO public.settlements VALUES ('staff', 'b4a83d5c-16ce-42be-a976-15bacae86cbd', 'paid for S3', '5b7682bb-863b-4b58-a5b2-5693c63aadd4', NULL);
INSERT INTO public.settlements VALUES ('fares', '0501e3cc-2186-443b-b27b-2b0f892a5a62', 'first', '07ea6078-034d-4545-86c0-2ef87c7d4a51', NULL);
INSERT INTO public.settlements VALUES ('fares', '0501e3cc-2186-443b-b27b-2b0f892a5a62', 'second', '5af94557-a488-4583-9a9a-f51859aba7ce', '"already-booked"');
INSERT INTO public.settlements VALUES ('fares', 'ea70895a-4b6e-430b-96ae-35473a072998', 'first', '0ff49337-b9fa-401b-9dc9-4c568d9bf873', NULL);
INSERT INTO public.settlements VALUES ('fares', 'ea70895a-4b6e-430b-96ae-35473a072998', 'second', 'c00b818c-5889-48c7-824c-4f4975c5196d', '"already-booked"');
INSERT INTO public.settlements VALUES ('channels', '33448fc7-0f9d-4edb-88b9-b0b9aff1911b', 'none', 'dff8f003-c04c-4770-bb91-f5f01ae7559e', NULL);
INSERT INTO public.settlements VALUES ('channels', '4ed2aaab-c81f-492c-b8a1-c4ebf7d9174a', 'till-1', 'ee508771-6316-4d84-bc2c-5fb746f1b04e', NULL);
INSERT INTO public.settlements VALUES ('evening', '4f32f985-b603-4ede-a87a-28d1e3ec7845', 'none', 'a288c399-eaa7-4620-b0cd-6435d057a552', NULL);


--
-- Data for Name: showings; Type: TABLE DATA; Schema: public; Owner: -
--

INSERT INTO public.showings OVERRIDING SYSTEM VALUE VALUES ('evening', 'evening', 7, 'Evening', 1893528000000, 'hall', 2, 38, 0, 2, 0, NULL, '{}', false, '[]', NULL, NULL, NULL, '{}', NULL);
INSERT INTO public.showings OVERRIDING SYSTEM VALUE VALUES ('lobby', 'evening', 9, 'Evening', 4105195200000, 'hall', 0, 1, 0, 0, 0, NULL, '{}', false, '[]', NULL, NULL, NULL, '{}', NULL);
INSERT INTO public.showings OVERRIDING SYSTEM VALUE VALUES ('staff', 'evening', 1, 'Late evening', 4105195200000, 'larger', 9, 5, 0, 2, 0, 'Asia/Seoul', '{}', false, '["S0"]', NULL, NULL, NULL, '{}', NULL);
INSERT INTO public.showings OVERRIDING SYSTEM VALUE VALUES ('fares', 'evening', 2, 'Evening', 4105195200000, 'larger', 10, 2, 0, 3, 1, NULL, '{}', false, '["S0"]', 4105202400000, 'Gangnam', 'Seoul', '{"category_prices": {"All": {"amount": 14000, "currency": "KRW"}}}', 'show-1');
INSERT INTO public.showings OVERRIDING SYSTEM VALUE VALUES ('fares', 'late', 3, 'Late', 4105281600000, 'larger', 0, 6, 0, 0, 0, NULL, '{}', false, '[]', NULL, 'Jamsil', NULL, '{}', NULL);
INSERT INTO public.showings OVERRIDING SYSTEM VALUE VALUES ('channels', 'evening', 4, 'Evening', 4105195200000, 'hall', 4, 3, 0, 2, 0, NULL, '{}', false, '[]', NULL, NULL, NULL, '{}', NULL);
INSERT INTO public.showings OVERRIDING SYSTEM VALUE VALUES ('halls', 'main-0201-1900', 5, 'Paper Moons', 4105159200000, 'main', 0, 2, 0, 0, 0, 'Asia/Seoul', '{}', false, '[]', 4105166400000, 'Star', NULL, '{}', NULL);
INSERT INTO public.showings OVERRIDING SYSTEM VALUE VALUES ('halls', 'main-0202-1900', 6, 'Paper Moons', 4105245600000, 'main', 0, 2, 0, 0, 0, 'Asia/Seoul', '{}', false, '[]', 4105252800000, 'Star', NULL, '{"category_prices": {"Standard": {"amount": 13579, "currency": "KRW"}}}', NULL);
INSERT INTO public.showings OVERRIDING SYSTEM VALUE VALUES ('claims', 'evening', 8, 'Evening', 4105195200000, 'hall', 0, 1, 0, 0, 0, NULL, '{}', false, '[]', NULL, NULL, NULL, '{}', NULL);


--
-- Data for Name: stops; Type: TABLE DATA; Schema: public; Owner: -
--



--
-- Data for Name: ticket_history; Type: TABLE DATA; Schema: public; Owner: -
--

INSERT INTO public.ticket_history VALUES ('staff', '\x0000000000000000000000000000000000000000000000000000000000000000', 4, 1799090342113, 'DrawHeld', '{}', true);
INSERT INTO public.ticket_history VALUES ('staff', '\x0000000000000000000000000000000000000000000000000000000000000000', 5, 1799090342113, 'OpeningOpened', '{}', true);
INSERT INTO public.ticket_history VALUES ('staff', '\x10050d7172e9124536079e30ff7e10e30b095fb918987f02686c0685b4886350', 6, 1799090342214, 'VisitorJoined', '{"state": "waiting", "number": 1}', false);
INSERT INTO public.ticket_history VALUES ('staff', '\x10050d7172e9124536079e30ff7e10e30b095fb918987f02686c0685b4886350', 7, 1799090342214, 'VisitorsAdmitted', '{"until": 1799090462214, "number": 1}', false);
INSERT INTO public.ticket_history VALUES ('staff', '\x10050d7172e9124536079e30ff7e10e30b095fb918987f02686c0685b4886350', 8, 1799090342234, 'VisitorEntered', '{"until": 1799090942234}', false);
INSERT INTO public.ticket_history VALUES ('staff', '\x10050d7172e9124536079e30ff7e10e30b095fb918987f02686c0685b4886350', 9, 1799090342262, 'SeatsHeld', '{"seats": [{"seats": ["S1"], "showing": "evening"}], "until": 1799090642262}', false);
INSERT INTO public.ticket_history VALUES ('staff', '\x10050d7172e9124536079e30ff7e10e30b095fb918987f02686c0685b4886350', 10, 1799090342285, 'PaymentStarted', '{}', false);
INSERT INTO public.ticket_history VALUES ('staff', '\x10050d7172e9124536079e30ff7e10e30b095fb918987f02686c0685b4886350', 11, 1799090342306, 'PaymentEnded', '{}', false);
INSERT INTO public.ticket_history VALUES ('staff', '\x10050d7172e9124536079e30ff7e10e30b095fb918987f02686c0685b4886350', 12, 1799090342330, 'BookingConfirmed', '{"seats": [{"seats": ["S1"], "showing": "evening"}], "reference": "WFY-A9TW"}', false);
INSERT INTO public.ticket_history VALUES ('staff', '\x5c018784c8ba11cc67c3dc2042f91eb48a4377d3d9b3eb5b27e9fa21268f7437', 14, 1799090342418, 'VisitorJoined', '{"state": "waiting", "number": 2}', false);
INSERT INTO public.ticket_history VALUES ('staff', '\x5c018784c8ba11cc67c3dc2042f91eb48a4377d3d9b3eb5b27e9fa21268f7437', 15, 1799090342418, 'VisitorsAdmitted', '{"until": 1799090462418, "number": 2}', false);
INSERT INTO public.ticket_history VALUES ('staff', '\x5c018784c8ba11cc67c3dc2042f91eb48a4377d3d9b3eb5b27e9fa21268f7437', 16, 1799090342436, 'VisitorEntered', '{"until": 1799090942436}', false);
INSERT INTO public.ticket_history VALUES ('staff', '\x5c018784c8ba11cc67c3dc2042f91eb48a4377d3d9b3eb5b27e9fa21268f7437', 17, 1799090342477, 'SeatsHeld', '{"seats": [{"seats": ["S2"], "showing": "evening"}], "until": 1799090642477}', false);
INSERT INTO public.ticket_history VALUES ('staff', '\x5c018784c8ba11cc67c3dc2042f91eb48a4377d3d9b3eb5b27e9fa21268f7437', 18, 1799090342499, 'PaymentStarted', '{}', false);
INSERT INTO public.ticket_history VALUES ('staff', '\x5c018784c8ba11cc67c3dc2042f91eb48a4377d3d9b3eb5b27e9fa21268f7437', 19, 1799090342527, 'PaymentEnded', '{}', false);
INSERT INTO public.ticket_history VALUES ('staff', '\x5c018784c8ba11cc67c3dc2042f91eb48a4377d3d9b3eb5b27e9fa21268f7437', 20, 1799090342548, 'BookingConfirmed', '{"seats": [{"seats": ["S2"], "showing": "evening"}], "reference": "RXN-AAKA"}', false);
INSERT INTO public.ticket_history VALUES ('staff', '\x61dc8c6cbf2ab231954737b135035b3c6bf692b10615d12e1a5ee8899bc924e6', 22, 1799090342609, 'VisitorJoined', '{"state": "waiting", "number": 3}', false);
INSERT INTO public.ticket_history VALUES ('staff', '\x61dc8c6cbf2ab231954737b135035b3c6bf692b10615d12e1a5ee8899bc924e6', 23, 1799090342610, 'VisitorsAdmitted', '{"until": 1799090462610, "number": 3}', false);
INSERT INTO public.ticket_history VALUES ('staff', '\x61dc8c6cbf2ab231954737b135035b3c6bf692b10615d12e1a5ee8899bc924e6', 24, 1799090342705, 'VisitorEntered', '{"until": 1799090942705}', false);
INSERT INTO public.ticket_history VALUES ('staff', '\x61dc8c6cbf2ab231954737b135035b3c6bf692b10615d12e1a5ee8899bc924e6', 25, 1799090342713, 'SeatsHeld', '{"seats": [{"seats": ["S3"], "showing": "evening"}], "until": 1799090642713}', false);
INSERT INTO public.ticket_history VALUES ('staff', '\x61dc8c6cbf2ab231954737b135035b3c6bf692b10615d12e1a5ee8899bc924e6', 26, 1799090342734, 'PaymentStarted', '{}', false);
INSERT INTO public.ticket_history VALUES ('staff', '\x61dc8c6cbf2ab231954737b135035b3c6bf692b10615d12e1a5ee8899bc924e6', 27, 1799090342746, 'PaymentEnded', '{}', false);
INSERT INTO public.ticket_history VALUES ('staff', '\x61dc8c6cbf2ab231954737b135035b3c6bf692b10615d12e1a5ee8899bc924e6', 28, 1799090342757, 'BookingConfirmed', '{"seats": [{"seats": ["S3"], "showing": "evening"}], "reference": "QGE-ACCK"}', false);
INSERT INTO public.ticket_history VALUES ('staff', '\x10050d7172e9124536079e30ff7e10e30b095fb918987f02686c0685b4886350', 31, 1799090342809, 'CheckedIn', '{"door": "operator-1"}', false);
INSERT INTO public.ticket_history VALUES ('staff', '\x5c018784c8ba11cc67c3dc2042f91eb48a4377d3d9b3eb5b27e9fa21268f7437', 32, 1799090342819, 'BookingMoved', '{"seats": [{"seats": ["S4"], "showing": "evening"}]}', false);
INSERT INTO public.ticket_history VALUES ('staff', '\x61dc8c6cbf2ab231954737b135035b3c6bf692b10615d12e1a5ee8899bc924e6', 33, 1799090342843, 'BookingCancelled', '{"seats": [{"seats": ["S3"], "showing": "evening"}]}', false);
INSERT INTO public.ticket_history VALUES ('staff', '\x61dc8c6cbf2ab231954737b135035b3c6bf692b10615d12e1a5ee8899bc924e6', 34, 1799090342862, 'RefundPaid', '{}', false);
INSERT INTO public.ticket_history VALUES ('fares', '\x0000000000000000000000000000000000000000000000000000000000000000', 40, 1799090343100, 'DrawHeld', '{}', true);
INSERT INTO public.ticket_history VALUES ('fares', '\x0000000000000000000000000000000000000000000000000000000000000000', 41, 1799090343100, 'OpeningOpened', '{}', true);
INSERT INTO public.ticket_history VALUES ('fares', '\xc7f1ffc0f19fad0071ca55cf2768d19b028739147095d1ac66166208efe4abc8', 44, 1799090343188, 'VisitorJoined', '{"state": "waiting", "number": 1}', false);
INSERT INTO public.ticket_history VALUES ('fares', '\xc7f1ffc0f19fad0071ca55cf2768d19b028739147095d1ac66166208efe4abc8', 45, 1799090343188, 'VisitorsAdmitted', '{"until": 1799090463188, "number": 1}', false);
INSERT INTO public.ticket_history VALUES ('fares', '\xc7f1ffc0f19fad0071ca55cf2768d19b028739147095d1ac66166208efe4abc8', 46, 1799090343195, 'VisitorEntered', '{"until": 1799090943195}', false);
INSERT INTO public.ticket_history VALUES ('fares', '\xc7f1ffc0f19fad0071ca55cf2768d19b028739147095d1ac66166208efe4abc8', 47, 1799090343215, 'SeatsHeld', '{"seats": [{"seats": ["S1"], "showing": "evening"}], "until": 1799090643215}', false);
INSERT INTO public.ticket_history VALUES ('fares', '\xc7f1ffc0f19fad0071ca55cf2768d19b028739147095d1ac66166208efe4abc8', 48, 1799090343225, 'HoldSwapped', '{"seats": [{"seats": ["S1", "S3"], "showing": "evening"}], "until": 1799090643215}', false);
INSERT INTO public.ticket_history VALUES ('fares', '\xc7f1ffc0f19fad0071ca55cf2768d19b028739147095d1ac66166208efe4abc8', 49, 1799090343261, 'PaymentStarted', '{"until": 1799093943252}', false);
INSERT INTO public.ticket_history VALUES ('fares', '\xc7f1ffc0f19fad0071ca55cf2768d19b028739147095d1ac66166208efe4abc8', 50, 1799090343296, 'PaymentEnded', '{"until": 1799090643215}', false);
INSERT INTO public.ticket_history VALUES ('fares', '\xc7f1ffc0f19fad0071ca55cf2768d19b028739147095d1ac66166208efe4abc8', 51, 1799090343315, 'BookingConfirmed', '{"seats": [{"seats": ["S1", "S3"], "showing": "evening"}], "reference": "9WP-47MX"}', false);
INSERT INTO public.ticket_history VALUES ('fares', '\xc7f1ffc0f19fad0071ca55cf2768d19b028739147095d1ac66166208efe4abc8', 52, 1799090343324, 'RefundDue', '{"refund": "already-booked"}', false);
INSERT INTO public.ticket_history VALUES ('fares', '\xc7f1ffc0f19fad0071ca55cf2768d19b028739147095d1ac66166208efe4abc8', 53, 1799090343355, 'BookingMoved', '{"seats": [{"seats": ["S1", "S2"], "showing": "evening"}]}', false);
INSERT INTO public.ticket_history VALUES ('fares', '\x4fcb9d3d278012987f2db86edee43d945848606493a69c3466e1da84c2a7695c', 55, 1799090343384, 'VisitorJoined', '{"state": "waiting", "number": 2}', false);
INSERT INTO public.ticket_history VALUES ('fares', '\x4fcb9d3d278012987f2db86edee43d945848606493a69c3466e1da84c2a7695c', 56, 1799090343384, 'VisitorsAdmitted', '{"until": 1799090463384, "number": 2}', false);
INSERT INTO public.ticket_history VALUES ('fares', '\x4fcb9d3d278012987f2db86edee43d945848606493a69c3466e1da84c2a7695c', 57, 1799090343410, 'VisitorEntered', '{"until": 1799090943410}', false);
INSERT INTO public.ticket_history VALUES ('fares', '\x4fcb9d3d278012987f2db86edee43d945848606493a69c3466e1da84c2a7695c', 58, 1799090343425, 'SeatsHeld', '{"seats": [{"seats": ["S3"], "showing": "evening"}], "until": 1799090643425}', false);
INSERT INTO public.ticket_history VALUES ('fares', '\x4fcb9d3d278012987f2db86edee43d945848606493a69c3466e1da84c2a7695c', 59, 1799090343441, 'HoldSwapped', '{"seats": [{"seats": ["S3", "S4"], "showing": "evening"}], "until": 1799090643425}', false);
INSERT INTO public.ticket_history VALUES ('fares', '\x4fcb9d3d278012987f2db86edee43d945848606493a69c3466e1da84c2a7695c', 60, 1799090343458, 'PaymentStarted', '{"until": 1799093943454}', false);
INSERT INTO public.ticket_history VALUES ('fares', '\x4fcb9d3d278012987f2db86edee43d945848606493a69c3466e1da84c2a7695c', 61, 1799090343480, 'PaymentEnded', '{"until": 1799090643425}', false);
INSERT INTO public.ticket_history VALUES ('fares', '\x4fcb9d3d278012987f2db86edee43d945848606493a69c3466e1da84c2a7695c', 62, 1799090343508, 'BookingConfirmed', '{"seats": [{"seats": ["S3", "S4"], "showing": "evening"}], "reference": "FY4-XWYP"}', false);
INSERT INTO public.ticket_history VALUES ('fares', '\x4fcb9d3d278012987f2db86edee43d945848606493a69c3466e1da84c2a7695c', 63, 1799090343529, 'RefundDue', '{"refund": "already-booked"}', false);
INSERT INTO public.ticket_history VALUES ('fares', '\x65167941bc41ef4f77b8fffa4ff1e58b2cfeee62490d113f7ff8455e5cb1ce42', 65, 1799090343559, 'VisitorJoined', '{"state": "waiting", "number": 3}', false);
INSERT INTO public.ticket_history VALUES ('fares', '\x65167941bc41ef4f77b8fffa4ff1e58b2cfeee62490d113f7ff8455e5cb1ce42', 66, 1799090343584, 'VisitorWaitlisted', '{}', false);
INSERT INTO public.ticket_history VALUES ('fares', '\xa8097c65a6f970df04dc69941a881621afcaf9d114bdcabb494e85563e75bb73', 67, 1799090343607, 'VisitorJoined', '{"state": "waiting", "number": 4}', false);
INSERT INTO public.ticket_history VALUES ('fares', '\x8f18d19ac25efce2029d1f007499a74fd0b350a73a62fe2b26c233a189cacafb', 68, 1799090343626, 'VisitorJoined', '{"state": "waiting", "number": 5}', false);
INSERT INTO public.ticket_history VALUES ('fares', '\xc7f1ffc0f19fad0071ca55cf2768d19b028739147095d1ac66166208efe4abc8', 71, 1799090343689, 'CodeReplaced', '{"reference": "M3G-TNCW"}', false);
INSERT INTO public.ticket_history VALUES ('fares', '\xa8097c65a6f970df04dc69941a881621afcaf9d114bdcabb494e85563e75bb73', 74, 1799090343726, 'TicketsRemoved', '{"state": "spent", "reason": "script"}', false);
INSERT INTO public.ticket_history VALUES ('fares', '\x8f18d19ac25efce2029d1f007499a74fd0b350a73a62fe2b26c233a189cacafb', 74, 1799090343726, 'TicketsRemoved', '{"state": "spent", "reason": "script"}', false);
INSERT INTO public.ticket_history VALUES ('fares', '\xc7f1ffc0f19fad0071ca55cf2768d19b028739147095d1ac66166208efe4abc8', 76, 1799090343747, 'CheckedIn', '{"door": "operator", "seats": [{"seats": ["S2"], "showing": "evening"}]}', false);
INSERT INTO public.ticket_history VALUES ('fares', '\xc7f1ffc0f19fad0071ca55cf2768d19b028739147095d1ac66166208efe4abc8', 77, 1799090343758, 'CheckInUndone', '{"door": "operator"}', false);
INSERT INTO public.ticket_history VALUES ('channels', '\xd609d7479164bb5a2aeea5109a297f9ec64afc16a43d6ed6237e270684990947', 127, 1799090359451, 'VisitorJoined', '{"state": "waiting", "number": 4}', false);
INSERT INTO public.ticket_history VALUES ('fares', '\xc7f1ffc0f19fad0071ca55cf2768d19b028739147095d1ac66166208efe4abc8', 79, 1799090343783, 'CheckedIn', '{"door": "operator", "seats": [{"seats": ["S1"], "showing": "evening"}]}', false);
INSERT INTO public.ticket_history VALUES ('fares', '\x4fcb9d3d278012987f2db86edee43d945848606493a69c3466e1da84c2a7695c', 80, 1799090343793, 'BookingCancelled', '{"seats": [{"seats": ["S4"], "showing": "evening"}]}', false);
INSERT INTO public.ticket_history VALUES ('fares', '\x65167941bc41ef4f77b8fffa4ff1e58b2cfeee62490d113f7ff8455e5cb1ce42', 83, 1799090343803, 'VisitorsAdmitted', '{"until": 1799092143803, "number": 3}', false);
INSERT INTO public.ticket_history VALUES ('fares', '\x65167941bc41ef4f77b8fffa4ff1e58b2cfeee62490d113f7ff8455e5cb1ce42', 84, 1799090343828, 'VisitorEntered', '{"until": 1799090943828}', false);
INSERT INTO public.ticket_history VALUES ('channels', '\x0000000000000000000000000000000000000000000000000000000000000000', 93, 1799090343989, 'DrawHeld', '{}', true);
INSERT INTO public.ticket_history VALUES ('channels', '\x0000000000000000000000000000000000000000000000000000000000000000', 94, 1799090343989, 'OpeningOpened', '{}', true);
INSERT INTO public.ticket_history VALUES ('channels', '\x7d3a78b48bfed8002de451ae93220760525adf86fe8877bb0b50d226de567d9e', 97, 1799090344025, 'VisitorJoined', '{"state": "waiting", "number": 1}', false);
INSERT INTO public.ticket_history VALUES ('channels', '\x7d3a78b48bfed8002de451ae93220760525adf86fe8877bb0b50d226de567d9e', 98, 1799090344025, 'VisitorsAdmitted', '{"until": 1799090349025, "number": 1}', false);
INSERT INTO public.ticket_history VALUES ('channels', '\x7d3a78b48bfed8002de451ae93220760525adf86fe8877bb0b50d226de567d9e', 99, 1799090344038, 'VisitorEntered', '{"until": 1799090944038}', false);
INSERT INTO public.ticket_history VALUES ('channels', '\x7d3a78b48bfed8002de451ae93220760525adf86fe8877bb0b50d226de567d9e', 100, 1799090344049, 'SeatsHeld', '{"seats": [{"seats": ["S0"], "showing": "evening"}], "until": 1799090644049}', false);
INSERT INTO public.ticket_history VALUES ('channels', '\x7d3a78b48bfed8002de451ae93220760525adf86fe8877bb0b50d226de567d9e', 101, 1799090344060, 'BookingConfirmed', '{"seats": [{"seats": ["S0"], "showing": "evening"}], "reference": "KTM-CHFT"}', false);
INSERT INTO public.ticket_history VALUES ('channels', '\x7d3a78b48bfed8002de451ae93220760525adf86fe8877bb0b50d226de567d9e', 102, 1799090344085, 'BookingPaid', '{}', false);
INSERT INTO public.ticket_history VALUES ('channels', '\xf8d0c2d5547fc8be5810be056eb77a52f0fdd7dc082ac871b132ee9f6cc03007', 124, 1799090359442, 'TicketsAbandoned', '{"state": "spent"}', false);
INSERT INTO public.ticket_history VALUES ('channels', '\x086f7da7503168ae32f680d85864b23e64fa2f9676306792a9636124cc521943', 125, 1799090359442, 'VisitorJoined', '{"state": "waiting", "number": 3}', false);
INSERT INTO public.ticket_history VALUES ('channels', '\x086f7da7503168ae32f680d85864b23e64fa2f9676306792a9636124cc521943', 126, 1799090359443, 'VisitorsAdmitted', '{"until": 1799090364443, "number": 3}', false);
INSERT INTO public.ticket_history VALUES ('channels', '\x0001922a2c93ed40000000000000000000000000000000000000000000000000', 104, 1799090344194, 'SeatsHeld', '{"seats": [{"seats": ["S1"], "showing": "evening"}], "until": 1799090644194}', false);
INSERT INTO public.ticket_history VALUES ('channels', '\x0001922a2c93ed40000000000000000000000000000000000000000000000000', 105, 1799090344206, 'BookingConfirmed', '{"seats": [{"seats": ["S1"], "showing": "evening"}], "reference": "87P-A36K"}', false);
INSERT INTO public.ticket_history VALUES ('channels', '\xf8d0c2d5547fc8be5810be056eb77a52f0fdd7dc082ac871b132ee9f6cc03007', 106, 1799090344223, 'VisitorJoined', '{"state": "waiting", "number": 2}', false);
INSERT INTO public.ticket_history VALUES ('channels', '\xf8d0c2d5547fc8be5810be056eb77a52f0fdd7dc082ac871b132ee9f6cc03007', 107, 1799090344223, 'VisitorsAdmitted', '{"until": 1799090349223, "number": 2}', false);
INSERT INTO public.ticket_history VALUES ('lobby', '\x4352eb72417a79319e0ae998252397362c3c489b12a9e97e93fdbb125c71a064', 4, 1799090361891, 'VisitorJoined', '{"state": "lobby"}', false);
INSERT INTO public.ticket_history VALUES ('lobby', '\x1b5ab5bd757cb60eac3731afefaa6164d80cbb75e7254a5f95e1f8c6a93ca8ba', 5, 1799090361898, 'VisitorJoined', '{"state": "lobby"}', false);
INSERT INTO public.ticket_history VALUES ('lobby', '\x22f11cd5e257a96c754524b1dbd85e063709e214e3cf8c1e0a8eff5b2db1e338', 6, 1799090361907, 'VisitorJoined', '{"state": "lobby"}', false);
INSERT INTO public.ticket_history VALUES ('lobby', '\x6246321a959dd5bbb16b19f2dcd0fe8b4015476855038badd9dc7f8ef2a3b59c', 7, 1799090361918, 'VisitorJoined', '{"state": "lobby"}', false);
INSERT INTO public.ticket_history VALUES ('channels', '\xf8d0c2d5547fc8be5810be056eb77a52f0fdd7dc082ac871b132ee9f6cc03007', 113, 1799090349223, 'AdmissionsExpired', '{"state": "away"}', false);
INSERT INTO public.ticket_history VALUES ('evening', '\x4c5a42a0b11dae7329b8df89c4d09273017b083b9d73e4e40d38cddf2ee8f72b', 18, 1799090361802, 'BookingConfirmed', '{"seats": [{"seats": ["S7", "S8"], "showing": "evening"}], "reference": "76T-CHWP"}', false);
INSERT INTO public.ticket_history VALUES ('channels', '\xd609d7479164bb5a2aeea5109a297f9ec64afc16a43d6ed6237e270684990947', 128, 1799090359546, 'VisitorsAdmitted', '{"until": 1799090364546, "number": 4}', false);
INSERT INTO public.ticket_history VALUES ('channels', '\xd609d7479164bb5a2aeea5109a297f9ec64afc16a43d6ed6237e270684990947', 129, 1799090359579, 'VisitorEntered', '{"until": 1799090959579}', false);
INSERT INTO public.ticket_history VALUES ('channels', '\xd609d7479164bb5a2aeea5109a297f9ec64afc16a43d6ed6237e270684990947', 130, 1799090359590, 'VisitorsRequeued', '{"state": "waiting"}', false);
INSERT INTO public.ticket_history VALUES ('channels', '\xd609d7479164bb5a2aeea5109a297f9ec64afc16a43d6ed6237e270684990947', 133, 1799090359646, 'VisitorsAdmitted', '{"until": 1799090364646, "number": 4}', false);
INSERT INTO public.ticket_history VALUES ('evening', '\x4c5a42a0b11dae7329b8df89c4d09273017b083b9d73e4e40d38cddf2ee8f72b', 17, 1799090361792, 'SeatsHeld', '{"seats": [{"seats": ["S7", "S8"], "showing": "evening"}], "until": 1799090661792}', false);
INSERT INTO public.ticket_history VALUES ('lobby', '\x60599564937e43ffccf2dbf6fa6f9efd2a5da03bd984deac4d425c5e27c7a2e0', 3, 1799090361880, 'VisitorJoined', '{"state": "lobby"}', false);
INSERT INTO public.ticket_history VALUES ('evening', '\x4c5a42a0b11dae7329b8df89c4d09273017b083b9d73e4e40d38cddf2ee8f72b', 10, 1799090359858, 'VisitorJoined', '{"state": "lobby"}', false);
INSERT INTO public.ticket_history VALUES ('evening', '\x0000000000000000000000000000000000000000000000000000000000000000', 13, 1799090361778, 'DrawHeld', '{}', true);
INSERT INTO public.ticket_history VALUES ('evening', '\x0000000000000000000000000000000000000000000000000000000000000000', 14, 1799090361778, 'OpeningOpened', '{}', true);
INSERT INTO public.ticket_history VALUES ('evening', '\x4c5a42a0b11dae7329b8df89c4d09273017b083b9d73e4e40d38cddf2ee8f72b', 15, 1799090361778, 'VisitorsAdmitted', '{"until": 1799090421778, "number": 1}', false);
INSERT INTO public.ticket_history VALUES ('evening', '\x4c5a42a0b11dae7329b8df89c4d09273017b083b9d73e4e40d38cddf2ee8f72b', 16, 1799090361778, 'VisitorEntered', '{"until": 1799090961778}', false);
INSERT INTO public.ticket_history VALUES ('claims', '\xce8fdf3cd69219572ad707e32e24dfca291acab517bd4aa6070f0ca8e11ca6a3', 4, 1799090361854, 'VisitorJoined', '{"state": "lobby"}', false);


--
-- Data for Name: chunks; Type: TABLE DATA; Schema: usher_snapshots; Owner: -
--



--
-- Data for Name: heads; Type: TABLE DATA; Schema: usher_snapshots; Owner: -
--



--
-- Data for Name: keys; Type: TABLE DATA; Schema: usher_staff; Owner: -
--

INSERT INTO usher_staff.keys VALUES (true, '{"made": [{"act": {"at": "2027-01-04T19:19:02.407Z", "by": "operator"}, "kind": "door", "name": "door-1", "sha256": "dd3936cf67692f53773aee1bfdaaf09d92d6cdd3e8ab9185896dc0e1f66165e7", "prefixes": []}, {"act": {"at": "2027-01-04T19:19:04.164Z", "by": "operator"}, "kind": "channel", "name": "kiosk-1", "sha256": "cdba16aa31dcceafe2353162f75765438120a4a32409944ec35ee84b497e573f", "prefixes": []}, {"act": {"at": "2027-01-04T19:19:02.128Z", "by": "operator"}, "kind": "merchant", "name": "merchant-1", "sha256": "79e4925c03fdb10fdc1faa1266cf004a68ce958eeca25655516f516658040a60", "prefixes": []}, {"act": {"at": "2027-01-04T19:19:03.12Z", "by": "operator"}, "kind": "merchant", "name": "merchant-2", "sha256": "89f5065c9b26370fd127218c4e5bc684948c254c5387f007c0ec4e3388463e80", "prefixes": []}, {"act": {"at": "2027-01-04T19:19:02.193Z", "by": "operator"}, "kind": "operator", "name": "operator-1", "sha256": "b577c97e617aa34edf1b2aa23e7284c66c6fd46493989e8c39c376c67bc3c5b7", "prefixes": []}], "other": [{"at": 1799090339553, "by": "usher", "action": {"published": {"id": "r", "signs": "receipts", "public_key": "-jqBrJ9x0YpStYXPG2EQFY0QFaOeTJk7-alGsk63XGY"}}}], "withdrawn": [{"act": {"at": "2027-01-04T19:19:02.939Z", "by": "operator"}, "name": "operator-1", "sha256": "b577c97e617aa34edf1b2aa23e7284c66c6fd46493989e8c39c376c67bc3c5b7"}, {"act": {"at": "2027-01-04T19:19:02.965Z", "by": "operator"}, "name": "retired", "sha256": "c60ce955f66808ca48629673de73de986b325f77b3ae33416838e95045ad4e85"}]}');


--
-- Data for Name: keys; Type: TABLE DATA; Schema: usher_subjects; Owner: -
--

INSERT INTO usher_subjects.keys VALUES ('fares', '\x0df65f01fbb43936e2ec1236f36aeab0a1fb65327dd8f82b64591485c8a24efc', '2027-01-04 19:19:03.171094+00', NULL);
INSERT INTO usher_subjects.keys VALUES ('channels', '\xd15bc3fe9590f336319cdff00075d90673eb0aa679323ee0bbdfedaaa8b4879a', '2027-01-04 19:19:04.020515+00', NULL);
INSERT INTO usher_subjects.keys VALUES ('claims', '\x255704ae8a4cbcb1da11c544ddd4326a155c99727e8d0e37398489417dd0adc5', '2027-01-04 19:19:21.848969+00', NULL);


--
-- Data for Name: checkpoints; Type: TABLE DATA; Schema: usher_webhooks; Owner: -
--

INSERT INTO usher_webhooks.checkpoints VALUES ('webhooks', 3, 106, -8809628449030560217, 104, true, 1, 1799090341883);
INSERT INTO usher_webhooks.checkpoints VALUES ('webhooks', 0, 19, 3871811336431777464, 17, true, 1, 1799090341913);


--
-- Data for Name: lines; Type: TABLE DATA; Schema: usher_webhooks; Owner: -
--

INSERT INTO usher_webhooks.lines VALUES ('shop', 'fares', '2027-01-04 19:19:36.463662+00', NULL, NULL, 89);
INSERT INTO usher_webhooks.lines VALUES ('shop', 'channels', '2027-01-04 19:19:34.690275+00', NULL, NULL, 105);
INSERT INTO usher_webhooks.lines VALUES ('shop', 'staff', '2027-01-04 19:19:38.432761+00', NULL, NULL, 37);
INSERT INTO usher_webhooks.lines VALUES ('shop', 'evening', '2027-01-04 19:19:22.720615+00', NULL, NULL, 18);


--
-- Data for Name: messages; Type: TABLE DATA; Schema: usher_webhooks; Owner: -
--

INSERT INTO usher_webhooks.messages VALUES ('shop', 'staff', 12, 0, 'staff-12-0-e3d475a6', 'booking.confirmed', '{"data":{"booking":"99b05a1d-a80d-45b9-a64a-28e3ead99718","hold":"a02bae21-5809-488d-a127-fccf7a239138","late":false,"opening":"staff","pay_at_venue":false,"payment_reference":"paid for S1","reference":"WFY-A9TW","seats":["S1"],"showing":"evening","ticket":"10050d7172e9124536079e30ff7e10e30b095fb918987f02686c0685b4886350"},"datacontenttype":"application/json","id":"staff-12-0-e3d475a6","sequence":"00000000000000000012.0000","source":"/v1/openings/staff","specversion":"1.0","subject":"bookings/99b05a1d-a80d-45b9-a64a-28e3ead99718","time":"2027-01-04T19:19:02.33Z","type":"booking.confirmed"}', 1799090342330, 0, 0, NULL, NULL);
INSERT INTO usher_webhooks.messages VALUES ('shop', 'staff', 17, 0, 'staff-17-0-85b37990', 'seats.held', '{"data":{"expires_at":"2027-01-04T19:24:02.477Z","hold":"9ff78033-7cd6-40af-b3e8-36c43d0bcfc0","opening":"staff","seats":["S2"],"showing":"evening","ticket":"5c018784c8ba11cc67c3dc2042f91eb48a4377d3d9b3eb5b27e9fa21268f7437"},"datacontenttype":"application/json","id":"staff-17-0-85b37990","sequence":"00000000000000000017.0000","source":"/v1/openings/staff","specversion":"1.0","subject":"holds/9ff78033-7cd6-40af-b3e8-36c43d0bcfc0","time":"2027-01-04T19:19:02.477Z","type":"seats.held"}', 1799090342477, 0, 0, NULL, NULL);
INSERT INTO usher_webhooks.messages VALUES ('shop', 'staff', 9, 0, 'staff-9-0-fdc3c165', 'seats.held', '{"data":{"expires_at":"2027-01-04T19:24:02.262Z","hold":"a02bae21-5809-488d-a127-fccf7a239138","opening":"staff","seats":["S1"],"showing":"evening","ticket":"10050d7172e9124536079e30ff7e10e30b095fb918987f02686c0685b4886350"},"datacontenttype":"application/json","id":"staff-9-0-fdc3c165","sequence":"00000000000000000009.0000","source":"/v1/openings/staff","specversion":"1.0","subject":"holds/a02bae21-5809-488d-a127-fccf7a239138","time":"2027-01-04T19:19:02.262Z","type":"seats.held"}', 1799090342262, 5, 0, 'answered 503 Service Unavailable', NULL);
INSERT INTO usher_webhooks.messages VALUES ('shop', 'staff', 20, 0, 'staff-20-0-f64602ad', 'booking.confirmed', '{"data":{"booking":"a80d6d28-4d57-4b34-860e-74447fb85599","hold":"9ff78033-7cd6-40af-b3e8-36c43d0bcfc0","late":false,"opening":"staff","pay_at_venue":false,"payment_reference":"paid for S2","reference":"RXN-AAKA","seats":["S2"],"showing":"evening","ticket":"5c018784c8ba11cc67c3dc2042f91eb48a4377d3d9b3eb5b27e9fa21268f7437"},"datacontenttype":"application/json","id":"staff-20-0-f64602ad","sequence":"00000000000000000020.0000","source":"/v1/openings/staff","specversion":"1.0","subject":"bookings/a80d6d28-4d57-4b34-860e-74447fb85599","time":"2027-01-04T19:19:02.548Z","type":"booking.confirmed"}', 1799090342548, 0, 0, NULL, NULL);
INSERT INTO usher_webhooks.messages VALUES ('shop', 'staff', 25, 0, 'staff-25-0-d7ff097d', 'seats.held', '{"data":{"expires_at":"2027-01-04T19:24:02.713Z","hold":"b4a83d5c-16ce-42be-a976-15bacae86cbd","opening":"staff","seats":["S3"],"showing":"evening","ticket":"61dc8c6cbf2ab231954737b135035b3c6bf692b10615d12e1a5ee8899bc924e6"},"datacontenttype":"application/json","id":"staff-25-0-d7ff097d","sequence":"00000000000000000025.0000","source":"/v1/openings/staff","specversion":"1.0","subject":"holds/b4a83d5c-16ce-42be-a976-15bacae86cbd","time":"2027-01-04T19:19:02.713Z","type":"seats.held"}', 1799090342713, 0, 0, NULL, NULL);
INSERT INTO usher_webhooks.messages VALUES ('shop', 'staff', 28, 0, 'staff-28-0-eb736707', 'booking.confirmed', '{"data":{"booking":"5b7682bb-863b-4b58-a5b2-5693c63aadd4","hold":"b4a83d5c-16ce-42be-a976-15bacae86cbd","late":false,"opening":"staff","pay_at_venue":false,"payment_reference":"paid for S3","reference":"QGE-ACCK","seats":["S3"],"showing":"evening","ticket":"61dc8c6cbf2ab231954737b135035b3c6bf692b10615d12e1a5ee8899bc924e6"},"datacontenttype":"application/json","id":"staff-28-0-eb736707","sequence":"00000000000000000028.0000","source":"/v1/openings/staff","specversion":"1.0","subject":"bookings/5b7682bb-863b-4b58-a5b2-5693c63aadd4","time":"2027-01-04T19:19:02.757Z","type":"booking.confirmed"}', 1799090342757, 0, 0, NULL, NULL);
INSERT INTO usher_webhooks.messages VALUES ('shop', 'staff', 32, 0, 'staff-32-0-b1cdd971', 'booking.moved', '{"data":{"booking":"a80d6d28-4d57-4b34-860e-74447fb85599","left":["S2"],"opening":"staff","payment_reference":"paid for S2","seats":["S4"],"showing":"evening","taken":["S4"],"ticket":"5c018784c8ba11cc67c3dc2042f91eb48a4377d3d9b3eb5b27e9fa21268f7437"},"datacontenttype":"application/json","id":"staff-32-0-b1cdd971","sequence":"00000000000000000032.0000","source":"/v1/openings/staff","specversion":"1.0","subject":"bookings/a80d6d28-4d57-4b34-860e-74447fb85599","time":"2027-01-04T19:19:02.819Z","type":"booking.moved"}', 1799090342819, 0, 0, NULL, NULL);
INSERT INTO usher_webhooks.messages VALUES ('shop', 'staff', 33, 0, 'staff-33-0-91dad9b8', 'booking.cancelled', '{"data":{"booking":"5b7682bb-863b-4b58-a5b2-5693c63aadd4","freed":["S3"],"opening":"staff","payment_reference":"paid for S3","refund":"5b7682bb-863b-4b58-a5b2-5693c63aadd4.0","remaining":[],"showing":"evening","ticket":"61dc8c6cbf2ab231954737b135035b3c6bf692b10615d12e1a5ee8899bc924e6"},"datacontenttype":"application/json","id":"staff-33-0-91dad9b8","sequence":"00000000000000000033.0000","source":"/v1/openings/staff","specversion":"1.0","subject":"bookings/5b7682bb-863b-4b58-a5b2-5693c63aadd4","time":"2027-01-04T19:19:02.843Z","type":"booking.cancelled"}', 1799090342843, 0, 0, NULL, NULL);
INSERT INTO usher_webhooks.messages VALUES ('shop', 'staff', 34, 0, 'staff-34-0-818ff57d', 'refund.paid', '{"data":{"booking":"5b7682bb-863b-4b58-a5b2-5693c63aadd4","opening":"staff","payment_reference":"paid for S3","refund":"5b7682bb-863b-4b58-a5b2-5693c63aadd4.0","ticket":"61dc8c6cbf2ab231954737b135035b3c6bf692b10615d12e1a5ee8899bc924e6"},"datacontenttype":"application/json","id":"staff-34-0-818ff57d","sequence":"00000000000000000034.0000","source":"/v1/openings/staff","specversion":"1.0","subject":"bookings/5b7682bb-863b-4b58-a5b2-5693c63aadd4","time":"2027-01-04T19:19:02.862Z","type":"refund.paid"}', 1799090342862, 0, 0, NULL, NULL);
INSERT INTO usher_webhooks.messages VALUES ('shop', 'staff', 36, 0, 'staff-36-0-f9663815', 'showing.changed', '{"data":{"cancelled":false,"ends_at":null,"external_id":null,"opening":"staff","plan":"hall","prices":{},"region":null,"showing":"evening","starts_at":"2100-02-01T20:00:00Z","time_zone":"Asia/Seoul","title":"Late evening","titles":{},"venue":null},"datacontenttype":"application/json","id":"staff-36-0-f9663815","sequence":"00000000000000000036.0000","source":"/v1/openings/staff","specversion":"1.0","subject":"showings/evening","time":"2027-01-04T19:19:02.894Z","type":"showing.changed"}', 1799090342894, 0, 0, NULL, NULL);
INSERT INTO usher_webhooks.messages VALUES ('shop', 'staff', 37, 0, 'staff-37-0-974fad3d', 'showing.changed', '{"data":{"cancelled":false,"ends_at":null,"external_id":null,"opening":"staff","plan":"larger","prices":{},"region":null,"showing":"evening","starts_at":"2100-02-01T20:00:00Z","time_zone":"Asia/Seoul","title":"Late evening","titles":{},"venue":null},"datacontenttype":"application/json","id":"staff-37-0-974fad3d","sequence":"00000000000000000037.0000","source":"/v1/openings/staff","specversion":"1.0","subject":"showings/evening","time":"2027-01-04T19:19:02.913Z","type":"showing.changed"}', 1799090342913, 0, 0, NULL, NULL);
INSERT INTO usher_webhooks.messages VALUES ('shop', 'fares', 61, 0, 'fares-61-0-9636eeda', 'hold.extended', '{"data":{"expires_at":"2027-01-04T19:24:03.425Z","hold":"ea70895a-4b6e-430b-96ae-35473a072998","opening":"fares","ticket":"4fcb9d3d278012987f2db86edee43d945848606493a69c3466e1da84c2a7695c"},"datacontenttype":"application/json","id":"fares-61-0-9636eeda","sequence":"00000000000000000061.0000","source":"/v1/openings/fares","specversion":"1.0","subject":"holds/ea70895a-4b6e-430b-96ae-35473a072998","time":"2027-01-04T19:19:03.48Z","type":"hold.extended"}', 1799090343480, 0, 0, NULL, NULL);
INSERT INTO usher_webhooks.messages VALUES ('shop', 'fares', 88, 0, 'fares-88-0-bc5bfa70', 'showing.changed', '{"data":{"cancelled":false,"ends_at":"2100-02-01T22:00:00Z","external_id":"show-1","opening":"fares","plan":"larger","prices":{"category_prices":{"All":{"amount":13000,"currency":"KRW"}}},"region":"Seoul","showing":"evening","starts_at":"2100-02-01T20:00:00Z","time_zone":null,"title":"Evening","titles":{},"venue":"Gangnam"},"datacontenttype":"application/json","id":"fares-88-0-bc5bfa70","sequence":"00000000000000000088.0000","source":"/v1/openings/fares","specversion":"1.0","subject":"showings/evening","time":"2027-01-04T19:19:03.894Z","type":"showing.changed"}', 1799090343894, 0, 0, NULL, NULL);
INSERT INTO usher_webhooks.messages VALUES ('shop', 'fares', 47, 0, 'fares-47-0-da5d310f', 'seats.held', '{"data":{"expires_at":"2027-01-04T19:24:03.215Z","fares":{"S1":{"price":{"amount":13000,"currency":"KRW"},"ticket_type":"Adult"}},"hold":"0501e3cc-2186-443b-b27b-2b0f892a5a62","opening":"fares","seats":["S1"],"showing":"evening","ticket":"c7f1ffc0f19fad0071ca55cf2768d19b028739147095d1ac66166208efe4abc8"},"datacontenttype":"application/json","id":"fares-47-0-da5d310f","sequence":"00000000000000000047.0000","source":"/v1/openings/fares","specversion":"1.0","subject":"holds/0501e3cc-2186-443b-b27b-2b0f892a5a62","time":"2027-01-04T19:19:03.215Z","type":"seats.held"}', 1799090343215, 5, 0, 'answered 503 Service Unavailable', NULL);
INSERT INTO usher_webhooks.messages VALUES ('shop', 'fares', 48, 0, 'fares-48-0-a395a068', 'seats.held', '{"data":{"expires_at":"2027-01-04T19:24:03.215Z","fares":{"S1":{"price":{"amount":13000,"currency":"KRW"},"ticket_type":"Adult"},"S3":{"price":{"amount":9000,"currency":"KRW"},"ticket_type":"Youth"}},"freed":[],"hold":"0501e3cc-2186-443b-b27b-2b0f892a5a62","opening":"fares","seats":["S1","S3"],"showing":"evening","ticket":"c7f1ffc0f19fad0071ca55cf2768d19b028739147095d1ac66166208efe4abc8"},"datacontenttype":"application/json","id":"fares-48-0-a395a068","sequence":"00000000000000000048.0000","source":"/v1/openings/fares","specversion":"1.0","subject":"holds/0501e3cc-2186-443b-b27b-2b0f892a5a62","time":"2027-01-04T19:19:03.225Z","type":"seats.held"}', 1799090343225, 0, 0, NULL, NULL);
INSERT INTO usher_webhooks.messages VALUES ('shop', 'fares', 62, 0, 'fares-62-0-aae9cf01', 'booking.confirmed', '{"data":{"booking":"0ff49337-b9fa-401b-9dc9-4c568d9bf873","fares":{"S3":{"price":{"amount":10000,"currency":"KRW"},"ticket_type":"Adult"},"S4":{"price":{"amount":8000,"currency":"KRW"},"ticket_type":"Youth"}},"hold":"ea70895a-4b6e-430b-96ae-35473a072998","late":false,"opening":"fares","pay_at_venue":false,"payment_reference":"first","reference":"FY4-XWYP","seats":["S3","S4"],"showing":"evening","ticket":"4fcb9d3d278012987f2db86edee43d945848606493a69c3466e1da84c2a7695c"},"datacontenttype":"application/json","id":"fares-62-0-aae9cf01","sequence":"00000000000000000062.0000","source":"/v1/openings/fares","specversion":"1.0","subject":"bookings/0ff49337-b9fa-401b-9dc9-4c568d9bf873","time":"2027-01-04T19:19:03.508Z","type":"booking.confirmed"}', 1799090343508, 0, 0, NULL, NULL);
INSERT INTO usher_webhooks.messages VALUES ('shop', 'fares', 71, 0, 'fares-71-0-cfdb9317', 'booking.code_replaced', '{"data":{"booking":"07ea6078-034d-4545-86c0-2ef87c7d4a51","opening":"fares","payment_reference":"first","reference":"M3G-TNCW","showing":"evening","ticket":"c7f1ffc0f19fad0071ca55cf2768d19b028739147095d1ac66166208efe4abc8"},"datacontenttype":"application/json","id":"fares-71-0-cfdb9317","sequence":"00000000000000000071.0000","source":"/v1/openings/fares","specversion":"1.0","subject":"bookings/07ea6078-034d-4545-86c0-2ef87c7d4a51","time":"2027-01-04T19:19:03.689Z","type":"booking.code_replaced"}', 1799090343689, 0, 0, NULL, NULL);
INSERT INTO usher_webhooks.messages VALUES ('shop', 'fares', 80, 0, 'fares-80-0-1c61d7be', 'booking.cancelled', '{"data":{"booking":"0ff49337-b9fa-401b-9dc9-4c568d9bf873","fares":{"S3":{"price":{"amount":10000,"currency":"KRW"},"ticket_type":"Adult"},"S4":{"price":{"amount":8000,"currency":"KRW"},"ticket_type":"Youth"}},"freed":["S4"],"opening":"fares","payment_reference":"first","refund":"0ff49337-b9fa-401b-9dc9-4c568d9bf873.1","remaining":["S3"],"showing":"evening","ticket":"4fcb9d3d278012987f2db86edee43d945848606493a69c3466e1da84c2a7695c"},"datacontenttype":"application/json","id":"fares-80-0-1c61d7be","sequence":"00000000000000000080.0000","source":"/v1/openings/fares","specversion":"1.0","subject":"bookings/0ff49337-b9fa-401b-9dc9-4c568d9bf873","time":"2027-01-04T19:19:03.793Z","type":"booking.cancelled"}', 1799090343793, 0, 0, NULL, NULL);
INSERT INTO usher_webhooks.messages VALUES ('shop', 'fares', 89, 0, 'fares-89-0-2ac475e8', 'showing.changed', '{"data":{"cancelled":false,"ends_at":"2100-02-01T22:00:00Z","external_id":"show-1","opening":"fares","plan":"larger","prices":{"category_prices":{"All":{"amount":14000,"currency":"KRW"}}},"region":"Seoul","showing":"evening","starts_at":"2100-02-01T20:00:00Z","time_zone":null,"title":"Evening","titles":{},"venue":"Gangnam"},"datacontenttype":"application/json","id":"fares-89-0-2ac475e8","sequence":"00000000000000000089.0000","source":"/v1/openings/fares","specversion":"1.0","subject":"showings/evening","time":"2027-01-04T19:19:03.913Z","type":"showing.changed"}', 1799090343913, 0, 0, NULL, NULL);
INSERT INTO usher_webhooks.messages VALUES ('shop', 'fares', 49, 0, 'fares-49-0-3050c100', 'hold.extended', '{"data":{"expires_at":"2027-01-04T20:19:03.252Z","hold":"0501e3cc-2186-443b-b27b-2b0f892a5a62","opening":"fares","ticket":"c7f1ffc0f19fad0071ca55cf2768d19b028739147095d1ac66166208efe4abc8"},"datacontenttype":"application/json","id":"fares-49-0-3050c100","sequence":"00000000000000000049.0000","source":"/v1/openings/fares","specversion":"1.0","subject":"holds/0501e3cc-2186-443b-b27b-2b0f892a5a62","time":"2027-01-04T19:19:03.261Z","type":"hold.extended"}', 1799090343261, 0, 0, NULL, NULL);
INSERT INTO usher_webhooks.messages VALUES ('shop', 'fares', 63, 0, 'fares-63-0-269b2fa8', 'refund.due', '{"data":{"booking":"c00b818c-5889-48c7-824c-4f4975c5196d","fares":{"S3":{"price":{"amount":10000,"currency":"KRW"},"ticket_type":"Adult"},"S4":{"price":{"amount":8000,"currency":"KRW"},"ticket_type":"Youth"}},"hold":"ea70895a-4b6e-430b-96ae-35473a072998","opening":"fares","payment_reference":"second","reason":"already-booked","refund":"c00b818c-5889-48c7-824c-4f4975c5196d.0","ticket":"4fcb9d3d278012987f2db86edee43d945848606493a69c3466e1da84c2a7695c"},"datacontenttype":"application/json","id":"fares-63-0-269b2fa8","sequence":"00000000000000000063.0000","source":"/v1/openings/fares","specversion":"1.0","subject":"bookings/c00b818c-5889-48c7-824c-4f4975c5196d","time":"2027-01-04T19:19:03.529Z","type":"refund.due"}', 1799090343529, 0, 0, NULL, NULL);
INSERT INTO usher_webhooks.messages VALUES ('shop', 'evening', 17, 0, 'evening-17-0-b2e7b819', 'seats.held', '{"data":{"expires_at":"2027-01-04T19:24:21.792Z","hold":"4f32f985-b603-4ede-a87a-28d1e3ec7845","opening":"evening","seats":["S7","S8"],"showing":"evening","ticket":"4c5a42a0b11dae7329b8df89c4d09273017b083b9d73e4e40d38cddf2ee8f72b"},"datacontenttype":"application/json","id":"evening-17-0-b2e7b819","sequence":"00000000000000000017.0000","source":"/v1/openings/evening","specversion":"1.0","subject":"holds/4f32f985-b603-4ede-a87a-28d1e3ec7845","time":"2027-01-04T19:19:21.792Z","type":"seats.held"}', 1799090361792, 1, 0, 'answered 503 Service Unavailable', NULL);
INSERT INTO usher_webhooks.messages VALUES ('shop', 'fares', 50, 0, 'fares-50-0-f3c64b6b', 'hold.extended', '{"data":{"expires_at":"2027-01-04T19:24:03.215Z","hold":"0501e3cc-2186-443b-b27b-2b0f892a5a62","opening":"fares","ticket":"c7f1ffc0f19fad0071ca55cf2768d19b028739147095d1ac66166208efe4abc8"},"datacontenttype":"application/json","id":"fares-50-0-f3c64b6b","sequence":"00000000000000000050.0000","source":"/v1/openings/fares","specversion":"1.0","subject":"holds/0501e3cc-2186-443b-b27b-2b0f892a5a62","time":"2027-01-04T19:19:03.296Z","type":"hold.extended"}', 1799090343296, 0, 0, NULL, NULL);
INSERT INTO usher_webhooks.messages VALUES ('shop', 'fares', 83, 0, 'fares-83-0-bafa0f69', 'visitor.admitted', '{"data":{"enter_by":"2027-01-04T19:49:03.803Z","number":3,"opening":"fares","ticket":"65167941bc41ef4f77b8fffa4ff1e58b2cfeee62490d113f7ff8455e5cb1ce42"},"datacontenttype":"application/json","id":"fares-83-0-bafa0f69","sequence":"00000000000000000083.0000","source":"/v1/openings/fares","specversion":"1.0","subject":"tickets/65167941bc41ef4f77b8fffa4ff1e58b2cfeee62490d113f7ff8455e5cb1ce42","time":"2027-01-04T19:19:03.803Z","type":"visitor.admitted"}', 1799090343803, 0, 0, NULL, NULL);
INSERT INTO usher_webhooks.messages VALUES ('shop', 'channels', 100, 0, 'channels-100-0-dc8d4de7', 'seats.held', '{"data":{"expires_at":"2027-01-04T19:24:04.049Z","hold":"33448fc7-0f9d-4edb-88b9-b0b9aff1911b","opening":"channels","seats":["S0"],"showing":"evening","ticket":"7d3a78b48bfed8002de451ae93220760525adf86fe8877bb0b50d226de567d9e"},"datacontenttype":"application/json","id":"channels-100-0-dc8d4de7","sequence":"00000000000000000100.0000","source":"/v1/openings/channels","specversion":"1.0","subject":"holds/33448fc7-0f9d-4edb-88b9-b0b9aff1911b","time":"2027-01-04T19:19:04.049Z","type":"seats.held"}', 1799090344049, 5, 0, 'answered 503 Service Unavailable', NULL);
INSERT INTO usher_webhooks.messages VALUES ('shop', 'evening', 18, 0, 'evening-18-0-a8ce600c', 'booking.confirmed', '{"data":{"booking":"a288c399-eaa7-4620-b0cd-6435d057a552","hold":"4f32f985-b603-4ede-a87a-28d1e3ec7845","late":false,"opening":"evening","pay_at_venue":true,"payment_reference":"none","reference":"76T-CHWP","seats":["S7","S8"],"showing":"evening","ticket":"4c5a42a0b11dae7329b8df89c4d09273017b083b9d73e4e40d38cddf2ee8f72b"},"datacontenttype":"application/json","id":"evening-18-0-a8ce600c","sequence":"00000000000000000018.0000","source":"/v1/openings/evening","specversion":"1.0","subject":"bookings/a288c399-eaa7-4620-b0cd-6435d057a552","time":"2027-01-04T19:19:21.802Z","type":"booking.confirmed"}', 1799090361802, 0, 0, NULL, NULL);
INSERT INTO usher_webhooks.messages VALUES ('shop', 'fares', 51, 0, 'fares-51-0-e020725e', 'booking.confirmed', '{"data":{"booking":"07ea6078-034d-4545-86c0-2ef87c7d4a51","fares":{"S1":{"price":{"amount":10000,"currency":"KRW"},"ticket_type":"Adult"},"S3":{"price":{"amount":8000,"currency":"KRW"},"ticket_type":"Youth"}},"hold":"0501e3cc-2186-443b-b27b-2b0f892a5a62","late":false,"opening":"fares","pay_at_venue":false,"payment_reference":"first","reference":"9WP-47MX","seats":["S1","S3"],"showing":"evening","ticket":"c7f1ffc0f19fad0071ca55cf2768d19b028739147095d1ac66166208efe4abc8"},"datacontenttype":"application/json","id":"fares-51-0-e020725e","sequence":"00000000000000000051.0000","source":"/v1/openings/fares","specversion":"1.0","subject":"bookings/07ea6078-034d-4545-86c0-2ef87c7d4a51","time":"2027-01-04T19:19:03.315Z","type":"booking.confirmed"}', 1799090343315, 0, 0, NULL, NULL);
INSERT INTO usher_webhooks.messages VALUES ('shop', 'fares', 58, 0, 'fares-58-0-e1ac77cc', 'seats.held', '{"data":{"expires_at":"2027-01-04T19:24:03.425Z","fares":{"S3":{"price":{"amount":13000,"currency":"KRW"},"ticket_type":"Adult"}},"hold":"ea70895a-4b6e-430b-96ae-35473a072998","opening":"fares","seats":["S3"],"showing":"evening","ticket":"4fcb9d3d278012987f2db86edee43d945848606493a69c3466e1da84c2a7695c"},"datacontenttype":"application/json","id":"fares-58-0-e1ac77cc","sequence":"00000000000000000058.0000","source":"/v1/openings/fares","specversion":"1.0","subject":"holds/ea70895a-4b6e-430b-96ae-35473a072998","time":"2027-01-04T19:19:03.425Z","type":"seats.held"}', 1799090343425, 0, 0, NULL, NULL);
INSERT INTO usher_webhooks.messages VALUES ('shop', 'channels', 102, 0, 'channels-102-0-82272609', 'booking.paid', '{"data":{"amount":{"amount":12000,"currency":"KRW"},"booking":"dff8f003-c04c-4770-bb91-f5f01ae7559e","opening":"channels","payment_reference":"none","showing":"evening","ticket":"7d3a78b48bfed8002de451ae93220760525adf86fe8877bb0b50d226de567d9e"},"datacontenttype":"application/json","id":"channels-102-0-82272609","sequence":"00000000000000000102.0000","source":"/v1/openings/channels","specversion":"1.0","subject":"bookings/dff8f003-c04c-4770-bb91-f5f01ae7559e","time":"2027-01-04T19:19:04.085Z","type":"booking.paid"}', 1799090344085, 0, 0, NULL, NULL);
INSERT INTO usher_webhooks.messages VALUES ('shop', 'fares', 52, 0, 'fares-52-0-0403ee95', 'refund.due', '{"data":{"booking":"5af94557-a488-4583-9a9a-f51859aba7ce","fares":{"S1":{"price":{"amount":10000,"currency":"KRW"},"ticket_type":"Adult"},"S3":{"price":{"amount":8000,"currency":"KRW"},"ticket_type":"Youth"}},"hold":"0501e3cc-2186-443b-b27b-2b0f892a5a62","opening":"fares","payment_reference":"second","reason":"already-booked","refund":"5af94557-a488-4583-9a9a-f51859aba7ce.0","ticket":"c7f1ffc0f19fad0071ca55cf2768d19b028739147095d1ac66166208efe4abc8"},"datacontenttype":"application/json","id":"fares-52-0-0403ee95","sequence":"00000000000000000052.0000","source":"/v1/openings/fares","specversion":"1.0","subject":"bookings/5af94557-a488-4583-9a9a-f51859aba7ce","time":"2027-01-04T19:19:03.324Z","type":"refund.due"}', 1799090343324, 0, 0, NULL, NULL);
INSERT INTO usher_webhooks.messages VALUES ('shop', 'fares', 53, 0, 'fares-53-0-4cceda79', 'booking.moved', '{"data":{"booking":"07ea6078-034d-4545-86c0-2ef87c7d4a51","fares":{"S1":{"price":{"amount":10000,"currency":"KRW"},"ticket_type":"Adult"},"S2":{"price":{"amount":8000,"currency":"KRW"},"ticket_type":"Youth"},"S3":{"price":{"amount":8000,"currency":"KRW"},"ticket_type":"Youth"}},"left":["S3"],"opening":"fares","payment_reference":"first","seats":["S1","S2"],"showing":"evening","taken":["S2"],"ticket":"c7f1ffc0f19fad0071ca55cf2768d19b028739147095d1ac66166208efe4abc8"},"datacontenttype":"application/json","id":"fares-53-0-4cceda79","sequence":"00000000000000000053.0000","source":"/v1/openings/fares","specversion":"1.0","subject":"bookings/07ea6078-034d-4545-86c0-2ef87c7d4a51","time":"2027-01-04T19:19:03.355Z","type":"booking.moved"}', 1799090343355, 0, 0, NULL, NULL);
INSERT INTO usher_webhooks.messages VALUES ('shop', 'fares', 59, 0, 'fares-59-0-1b7d1236', 'seats.held', '{"data":{"expires_at":"2027-01-04T19:24:03.425Z","fares":{"S3":{"price":{"amount":13000,"currency":"KRW"},"ticket_type":"Adult"},"S4":{"price":{"amount":9000,"currency":"KRW"},"ticket_type":"Youth"}},"freed":[],"hold":"ea70895a-4b6e-430b-96ae-35473a072998","opening":"fares","seats":["S3","S4"],"showing":"evening","ticket":"4fcb9d3d278012987f2db86edee43d945848606493a69c3466e1da84c2a7695c"},"datacontenttype":"application/json","id":"fares-59-0-1b7d1236","sequence":"00000000000000000059.0000","source":"/v1/openings/fares","specversion":"1.0","subject":"holds/ea70895a-4b6e-430b-96ae-35473a072998","time":"2027-01-04T19:19:03.441Z","type":"seats.held"}', 1799090343441, 0, 0, NULL, NULL);
INSERT INTO usher_webhooks.messages VALUES ('shop', 'channels', 101, 0, 'channels-101-0-3273d09a', 'booking.confirmed', '{"data":{"booking":"dff8f003-c04c-4770-bb91-f5f01ae7559e","hold":"33448fc7-0f9d-4edb-88b9-b0b9aff1911b","late":false,"opening":"channels","pay_at_venue":true,"payment_reference":"none","reference":"KTM-CHFT","seats":["S0"],"showing":"evening","ticket":"7d3a78b48bfed8002de451ae93220760525adf86fe8877bb0b50d226de567d9e"},"datacontenttype":"application/json","id":"channels-101-0-3273d09a","sequence":"00000000000000000101.0000","source":"/v1/openings/channels","specversion":"1.0","subject":"bookings/dff8f003-c04c-4770-bb91-f5f01ae7559e","time":"2027-01-04T19:19:04.06Z","type":"booking.confirmed"}', 1799090344060, 0, 0, NULL, NULL);
INSERT INTO usher_webhooks.messages VALUES ('shop', 'channels', 104, 0, 'channels-104-0-03c0ff56', 'seats.held', '{"data":{"channel":"kiosk-1","expires_at":"2027-01-04T19:24:04.194Z","hold":"4ed2aaab-c81f-492c-b8a1-c4ebf7d9174a","opening":"channels","seats":["S1"],"showing":"evening","ticket":"0001922a2c93ed40000000000000000000000000000000000000000000000000"},"datacontenttype":"application/json","id":"channels-104-0-03c0ff56","sequence":"00000000000000000104.0000","source":"/v1/openings/channels","specversion":"1.0","subject":"holds/4ed2aaab-c81f-492c-b8a1-c4ebf7d9174a","time":"2027-01-04T19:19:04.194Z","type":"seats.held"}', 1799090344194, 0, 0, NULL, NULL);
INSERT INTO usher_webhooks.messages VALUES ('shop', 'channels', 105, 0, 'channels-105-0-c9f74479', 'booking.confirmed', '{"data":{"booking":"ee508771-6316-4d84-bc2c-5fb746f1b04e","channel":"kiosk-1","hold":"4ed2aaab-c81f-492c-b8a1-c4ebf7d9174a","late":false,"opening":"channels","pay_at_venue":false,"payment_reference":"till-1","reference":"87P-A36K","seats":["S1"],"showing":"evening","ticket":"0001922a2c93ed40000000000000000000000000000000000000000000000000"},"datacontenttype":"application/json","id":"channels-105-0-c9f74479","sequence":"00000000000000000105.0000","source":"/v1/openings/channels","specversion":"1.0","subject":"bookings/ee508771-6316-4d84-bc2c-5fb746f1b04e","time":"2027-01-04T19:19:04.206Z","type":"booking.confirmed"}', 1799090344206, 0, 0, NULL, NULL);
INSERT INTO usher_webhooks.messages VALUES ('shop', 'fares', 60, 0, 'fares-60-0-a477cd07', 'hold.extended', '{"data":{"expires_at":"2027-01-04T20:19:03.454Z","hold":"ea70895a-4b6e-430b-96ae-35473a072998","opening":"fares","ticket":"4fcb9d3d278012987f2db86edee43d945848606493a69c3466e1da84c2a7695c"},"datacontenttype":"application/json","id":"fares-60-0-a477cd07","sequence":"00000000000000000060.0000","source":"/v1/openings/fares","specversion":"1.0","subject":"holds/ea70895a-4b6e-430b-96ae-35473a072998","time":"2027-01-04T19:19:03.458Z","type":"hold.extended"}', 1799090343458, 0, 0, NULL, NULL);


--
-- Data for Name: receivers; Type: TABLE DATA; Schema: usher_webhooks; Owner: -
--

INSERT INTO usher_webhooks.receivers VALUES ('shop', 1799090339216);


--
-- Name: acts_id_seq; Type: SEQUENCE SET; Schema: public; Owner: -
--

SELECT pg_catalog.setval('public.acts_id_seq', 1, false);


--
-- Name: showings_rank_seq; Type: SEQUENCE SET; Schema: public; Owner: -
--

SELECT pg_catalog.setval('public.showings_rank_seq', 9, true);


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
-- Name: key_till key_till_pkey; Type: CONSTRAINT; Schema: analytics; Owner: -
--

ALTER TABLE ONLY analytics.key_till
    ADD CONSTRAINT key_till_pkey PRIMARY KEY (opening, day, venue, payment_place, currency, key_name);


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
-- Name: directory_facts directory_facts_pkey; Type: CONSTRAINT; Schema: public; Owner: -
--

ALTER TABLE ONLY public.directory_facts
    ADD CONSTRAINT directory_facts_pkey PRIMARY KEY (opening, key);


--
-- Name: directory_halls directory_halls_pkey; Type: CONSTRAINT; Schema: public; Owner: -
--

ALTER TABLE ONLY public.directory_halls
    ADD CONSTRAINT directory_halls_pkey PRIMARY KEY (opening, plan);


--
-- Name: directory_openings directory_openings_pkey; Type: CONSTRAINT; Schema: public; Owner: -
--

ALTER TABLE ONLY public.directory_openings
    ADD CONSTRAINT directory_openings_pkey PRIMARY KEY (opening);


--
-- Name: directory_payments directory_payments_pkey; Type: CONSTRAINT; Schema: public; Owner: -
--

ALTER TABLE ONLY public.directory_payments
    ADD CONSTRAINT directory_payments_pkey PRIMARY KEY (opening, payment_reference);


--
-- Name: directory_showings directory_showings_pkey; Type: CONSTRAINT; Schema: public; Owner: -
--

ALTER TABLE ONLY public.directory_showings
    ADD CONSTRAINT directory_showings_pkey PRIMARY KEY (opening, showing);


--
-- Name: hall_steps hall_steps_pkey; Type: CONSTRAINT; Schema: public; Owner: -
--

ALTER TABLE ONLY public.hall_steps
    ADD CONSTRAINT hall_steps_pkey PRIMARY KEY (opening, at_offset);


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
-- Name: changes_scheduled; Type: INDEX; Schema: analytics; Owner: -
--

CREATE INDEX changes_scheduled ON analytics.changes USING btree (opening) WHERE (what = 'OpeningScheduled'::text);


--
-- Name: sales_by_showing; Type: INDEX; Schema: analytics; Owner: -
--

CREATE INDEX sales_by_showing ON analytics.sales USING btree (opening, showing);


--
-- Name: seat_events_by_booking; Type: INDEX; Schema: analytics; Owner: -
--

CREATE INDEX seat_events_by_booking ON analytics.seat_events USING btree (opening, booking) WHERE (booking IS NOT NULL);


--
-- Name: seat_events_by_hold; Type: INDEX; Schema: analytics; Owner: -
--

CREATE INDEX seat_events_by_hold ON analytics.seat_events USING btree (opening, hold) WHERE (what = ANY (ARRAY['held'::text, 'swapped'::text]));


--
-- Name: seat_events_by_showing; Type: INDEX; Schema: analytics; Owner: -
--

CREATE INDEX seat_events_by_showing ON analytics.seat_events USING btree (opening, showing, what);


--
-- Name: till_by_day; Type: INDEX; Schema: analytics; Owner: -
--

CREATE INDEX till_by_day ON analytics.till USING btree (partition, day);


--
-- Name: archived_tickets_waiting; Type: INDEX; Schema: public; Owner: -
--

CREATE INDEX archived_tickets_waiting ON public.archived_tickets USING btree (opening, ahead) WHERE (state = 'W'::"char");


--
-- Name: bookings_by_change; Type: INDEX; Schema: public; Owner: -
--

CREATE INDEX bookings_by_change ON public.bookings USING btree (opening, changed);


--
-- Name: bookings_by_id; Type: INDEX; Schema: public; Owner: -
--

CREATE INDEX bookings_by_id ON public.bookings USING btree (booking);


--
-- Name: bookings_by_payment; Type: INDEX; Schema: public; Owner: -
--

CREATE INDEX bookings_by_payment ON public.bookings USING btree (payment_reference);


--
-- Name: bookings_by_reference; Type: INDEX; Schema: public; Owner: -
--

CREATE INDEX bookings_by_reference ON public.bookings USING btree (reference);


--
-- Name: bookings_by_showing; Type: INDEX; Schema: public; Owner: -
--

CREATE INDEX bookings_by_showing ON public.bookings USING btree (opening, showing);


--
-- Name: bookings_by_ticket; Type: INDEX; Schema: public; Owner: -
--

CREATE INDEX bookings_by_ticket ON public.bookings USING btree (ticket);


--
-- Name: bookings_reference; Type: INDEX; Schema: public; Owner: -
--

CREATE UNIQUE INDEX bookings_reference ON public.bookings USING btree (opening, reference);


--
-- Name: bookings_with_fares; Type: INDEX; Schema: public; Owner: -
--

CREATE INDEX bookings_with_fares ON public.bookings USING btree (opening, showing) WHERE (fares IS NOT NULL);


--
-- Name: directory_openings_by_venue; Type: INDEX; Schema: public; Owner: -
--

CREATE INDEX directory_openings_by_venue ON public.directory_openings USING gin (venue_keys);


--
-- Name: directory_openings_current; Type: INDEX; Schema: public; Owner: -
--

CREATE INDEX directory_openings_current ON public.directory_openings USING btree (current_until);


--
-- Name: directory_showings_by_external_id; Type: INDEX; Schema: public; Owner: -
--

CREATE INDEX directory_showings_by_external_id ON public.directory_showings USING hash (external_id);


--
-- Name: holds_by_change; Type: INDEX; Schema: public; Owner: -
--

CREATE INDEX holds_by_change ON public.holds USING btree (opening, changed);


--
-- Name: holds_by_showing; Type: INDEX; Schema: public; Owner: -
--

CREATE INDEX holds_by_showing ON public.holds USING btree (opening, showing);


--
-- Name: holds_by_ticket; Type: INDEX; Schema: public; Owner: -
--

CREATE INDEX holds_by_ticket ON public.holds USING btree (ticket);


--
-- Name: refunds_by_change; Type: INDEX; Schema: public; Owner: -
--

CREATE INDEX refunds_by_change ON public.refunds USING btree (opening, changed);


--
-- Name: refunds_by_payment; Type: INDEX; Schema: public; Owner: -
--

CREATE INDEX refunds_by_payment ON public.refunds USING btree (payment_reference);


--
-- Name: seat_steps_by_seat; Type: INDEX; Schema: public; Owner: -
--

CREATE INDEX seat_steps_by_seat ON public.seat_steps USING gin (jsonb_set('{}'::jsonb, ARRAY[((opening || ' '::text) || showing)], seats) jsonb_path_ops) WITH (fastupdate=off);


--
-- Name: seat_steps_by_staff; Type: INDEX; Schema: public; Owner: -
--

CREATE INDEX seat_steps_by_staff ON public.seat_steps USING btree (opening) WHERE (step ~~ '%"by":%'::text);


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

\unrestrict sDHGrd7XgbXg2f4tZUMBHr7ukS2JqR67ohWeGycgo3MfK7YxmOP2fcpDNcXfRra

