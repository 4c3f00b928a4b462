-- Adds the seats that are set aside for called visitors, and marks the archived visitors who waited for a venue.

SET LOCAL lock_timeout = '5s';

ALTER TABLE showings ADD COLUMN IF NOT EXISTS set_aside bigint NOT NULL DEFAULT 0;
COMMENT ON COLUMN showings.set_aside IS 'How many of the free seats are set aside for called visitors.';

ALTER TABLE archived_tickets ADD COLUMN IF NOT EXISTS waits_for_venue boolean NOT NULL DEFAULT false;
COMMENT ON COLUMN archived_tickets.waits_for_venue IS 'Whether the visitor waited for a venue. The state is then A, away.';
