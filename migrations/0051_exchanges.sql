-- Adds exchanges, and the payment methods of single bookings and refunds.
--
-- An older projector stops at an exchange's event, so no exchange can be missing. The rows that it writes have no method
-- until the projection `booking` is rebuilt.

SET LOCAL lock_timeout = '5s';

CREATE TABLE IF NOT EXISTS analytics.exchanges (
    opening       text    NOT NULL,
    partition     integer NOT NULL,
    booking       uuid    NOT NULL,
    side          text    NOT NULL,
    showing       text    NOT NULL,
    at            bigint  NOT NULL,
    other_opening text    NOT NULL,
    other_booking uuid    NOT NULL,
    other_showing text    NOT NULL,
    credit        bigint,
    difference    bigint,
    currency      text,
    PRIMARY KEY (opening, booking, side)
);

-- These are in the order in which the projector writes them, so that the two cannot deadlock.
ALTER TABLE bookings
    ADD COLUMN IF NOT EXISTS method text,
    ADD COLUMN IF NOT EXISTS exchanged_from jsonb,
    ADD COLUMN IF NOT EXISTS exchanged_for jsonb,
    ADD COLUMN IF NOT EXISTS unfinished_exchange jsonb;
COMMENT ON COLUMN bookings.method IS 'How staff took the payment, or settled the difference of the exchange that made the booking.';

ALTER TABLE refunds
    ADD COLUMN IF NOT EXISTS method text,
    ADD COLUMN IF NOT EXISTS payment_method text,
    ADD COLUMN IF NOT EXISTS taken_over boolean NOT NULL DEFAULT false;
COMMENT ON COLUMN refunds.method IS 'How staff paid the refund.';
COMMENT ON COLUMN refunds.payment_method IS 'How staff took a payment that booked nothing. A cancellation has the method of its booking.';
