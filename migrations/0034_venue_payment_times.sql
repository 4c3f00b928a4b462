-- Records when staff collected a booking's payment. The next migration fills in earlier payments.

SET LOCAL lock_timeout = '5s';

CREATE TABLE IF NOT EXISTS analytics.venue_payments (
    opening   text    NOT NULL,
    partition integer NOT NULL,
    booking   uuid    NOT NULL,
    at        bigint,
    PRIMARY KEY (opening, booking)
);
COMMENT ON TABLE analytics.venue_payments IS 'Bookings that were paid at the venue, unless they are in unpaid_bookings.';
COMMENT ON COLUMN analytics.venue_payments.at IS 'When staff recorded the payment; null if an older release projected it.';
