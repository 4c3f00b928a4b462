-- Concurrent indexes: unless the database is new, `usher migrate` builds each of these without blocking writes.

-- Find searches all current openings at once, so these do not begin with the opening.
CREATE INDEX IF NOT EXISTS bookings_by_id ON bookings (booking);
CREATE INDEX IF NOT EXISTS bookings_by_reference ON bookings (reference);

-- One seat's history. `jsonb_path_ops` hashes each seat together with its path, which names the opening and the showing.
-- The query in `booking/postgres/read.rs` has the same expression. Every search would have to read a pending list.
CREATE INDEX IF NOT EXISTS seat_steps_by_seat ON seat_steps USING gin (jsonb_set('{}', ARRAY[opening || ' ' || showing], seats) jsonb_path_ops) WITH (fastupdate = off);
