-- A showing's id in the operator's own system.
ALTER TABLE showings ADD COLUMN external_id text;
