-- Concurrent indexes: unless the database is new, `usher migrate` builds each of these without blocking writes.

-- Whether staff have given a text as the reason for a block, in any opening. The query in
-- `booking/postgres/hall_history.rs` has the same expressions. An action's `detail` has the reason in parentheses, so this
-- indexes the pieces between them, shortened to fit an index key.
CREATE INDEX IF NOT EXISTS operated_by_block_reason ON operated USING gin (regexp_split_to_array(regexp_replace(detail, '([^()]{40})[^()]+', '\1', 'g'), '[()]')) WITH (fastupdate = off) WHERE what IN ('SeatsBlocked', 'BookingCancelled', 'BookingMoved');
CREATE INDEX IF NOT EXISTS hall_facts_by_reason ON hall_facts USING gin ((facts -> 'out_of_service') jsonb_path_ops) WITH (fastupdate = off);
