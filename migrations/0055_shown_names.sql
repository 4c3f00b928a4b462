-- Stores the new names of venues and halls, and whether a showing shares its hall or has ended its sale.
--
-- Only events of format 5 state these, and no older projector reads that format. So no row needs a rebuild.

SET LOCAL lock_timeout = '5s';

ALTER TABLE showings
    ADD COLUMN IF NOT EXISTS shares_hall boolean NOT NULL DEFAULT false,
    ADD COLUMN IF NOT EXISTS sale_ended boolean NOT NULL DEFAULT false,
    ADD COLUMN IF NOT EXISTS hall_version bigint NOT NULL DEFAULT 0;
COMMENT ON COLUMN showings.hall_version IS 'The version in which it changed its hall. Seats without a row in changed_seats have this version.';

ALTER TABLE directory_showings
    ADD COLUMN IF NOT EXISTS shares_hall boolean NOT NULL DEFAULT false,
    ADD COLUMN IF NOT EXISTS sale_ended boolean NOT NULL DEFAULT false;

CREATE TABLE IF NOT EXISTS shown_names (
    opening   text    NOT NULL,
    at_offset bigint  NOT NULL,
    nth       integer NOT NULL,
    at        bigint  NOT NULL,
    venue     text,
    hall      text,
    name      text    NOT NULL,
    venue_key text    NOT NULL,
    hall_key  text    NOT NULL,
    PRIMARY KEY (opening, at_offset, nth),
    UNIQUE (venue_key, hall_key, at, opening, at_offset, nth)
);
COMMENT ON TABLE shown_names IS 'Every name that an opening stated or inherited. It belongs to the booking view.';
COMMENT ON COLUMN shown_names.hall_key IS '''-'' if the venue itself is renamed. No real key contains punctuation.';
