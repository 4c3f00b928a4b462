-- Concurrent indexes: unless the database is new, `usher migrate` builds each of these without blocking writes.

-- An opening's showings on one business day. The views have the same expression.
CREATE INDEX IF NOT EXISTS changes_by_day ON analytics.changes (opening, analytics.business_day(analytics.moment((body ->> 'starts_at')::bigint), body ->> 'time_zone'));
-- An opening's latest policy.
CREATE INDEX IF NOT EXISTS changes_with_policy ON analytics.changes (opening, at_offset) WHERE body ? 'policy';
-- Whether a booking has changed since it was made.
CREATE INDEX IF NOT EXISTS seat_events_of_changed_bookings ON analytics.seat_events (booking) WHERE what IN ('cancelled', 'moved_from', 'moved_to');
