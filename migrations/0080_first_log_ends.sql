-- Lets readers tell a projection that fills an empty database from one that merely lags.

SET LOCAL lock_timeout = '5s';

ALTER TABLE log_ends ADD COLUMN IF NOT EXISTS first_log_end bigint NOT NULL DEFAULT 0;
COMMENT ON COLUMN log_ends.first_log_end IS 'The lowest log_end so far, or 0 if an earlier release added the row. The view is incomplete until its position reaches it.';
