-- Queue views of archived openings, which have left Redis. The projector
-- writes them from the log, and again whenever they are missing.

CREATE TABLE archived_queues (
    opening text  PRIMARY KEY,
    source  text  NOT NULL,
    cohort  bytea NOT NULL,
    drawn   bytea NOT NULL
);
COMMENT ON COLUMN archived_queues.source IS 'The checkpoint after the last event included, as the opening''s status in Redis names it.';
COMMENT ON COLUMN archived_queues.cohort IS 'Tickets of 32 bytes each in ascending order; `drawn` has them in drawn order.';

CREATE TABLE archived_tickets (
    opening        text     NOT NULL REFERENCES archived_queues ON DELETE CASCADE,
    ticket         bytea    NOT NULL,
    state          "char"   NOT NULL,
    number         integer,
    ahead          integer,
    deadline_at    bigint,
    deadline_given bigint,
    moved_from     bytea,
    moved_to       bytea,
    PRIMARY KEY (opening, ticket)
);
COMMENT ON COLUMN archived_tickets.state IS 'The same letter as in Redis; W is waiting.';
CREATE INDEX archived_tickets_waiting ON archived_tickets (opening, ahead) WHERE state = 'W';
