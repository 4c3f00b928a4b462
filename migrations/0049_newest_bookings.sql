-- Concurrent indexes: unless the database is new, `usher migrate` builds each of these without blocking writes.

-- The list of bookings, newest first. The query in `booking/postgres/lists.rs` has the same expression.
CREATE INDEX IF NOT EXISTS bookings_newest_first ON bookings (opening, (-coalesce(booked_at, 0)));
