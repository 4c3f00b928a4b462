-- Adds what staff state about halls, and marks where `GET .../halls` stops inferring it.

SET LOCAL lock_timeout = '5s';

CREATE TABLE IF NOT EXISTS hall_facts (
    opening   text   NOT NULL,
    at_offset bigint NOT NULL,
    at        bigint NOT NULL,
    facts     jsonb  NOT NULL,
    PRIMARY KEY (opening, at_offset)
);
COMMENT ON TABLE hall_facts IS 'Statements about halls: places, seats out of service, standard prices and names.';

CREATE TABLE IF NOT EXISTS hall_upgrades (
    opening   text   PRIMARY KEY,
    at_offset bigint NOT NULL,
    at        bigint NOT NULL,
    showings  jsonb  NOT NULL
);
COMMENT ON TABLE hall_upgrades IS 'The first change to showings or blocks under 0.10.0 or later, and the showings before it.';

-- It holds the tenure and not a flag, because the projector of 0.9.0 moves a checkpoint without updating this column.
ALTER TABLE places ADD COLUMN IF NOT EXISTS tenure_since_0_10 bigint;
COMMENT ON COLUMN places.tenure_since_0_10 IS 'Equal to tenure if its writer is of release 0.10.0 or later.';
