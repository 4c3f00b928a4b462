-- Concurrent indexes: unless the database is new, `usher migrate` builds each of these without blocking writes.

-- One for each branch of `dated_changes`.
CREATE INDEX IF NOT EXISTS changes_by_utc_day ON analytics.changes (opening, analytics.utc_day(body));
CREATE INDEX IF NOT EXISTS changes_by_previous_day ON analytics.changes (opening, (analytics.utc_day(body) - 1));
CREATE INDEX IF NOT EXISTS changes_by_next_day ON analytics.changes (opening, (analytics.utc_day(body) + 1));

DROP INDEX IF EXISTS analytics.changes_by_day;
