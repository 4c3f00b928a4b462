-- Concurrent indexes: unless the database is new, `usher migrate` builds each of these without blocking writes.
--
-- They let a request read only the rows that it returns, however many bookings its opening has.

-- Guest lists, and a seat's booking or hold. The ids are left out, so that Postgres stores each showing's name once.
CREATE INDEX IF NOT EXISTS bookings_by_showing ON bookings (opening, showing);
CREATE INDEX IF NOT EXISTS holds_by_showing ON holds (opening, showing);

-- Find, and a visitor's own tickets.
CREATE INDEX IF NOT EXISTS bookings_by_ticket ON bookings (ticket);
CREATE INDEX IF NOT EXISTS holds_by_ticket ON holds (ticket);
CREATE INDEX IF NOT EXISTS bookings_by_payment ON bookings (payment_reference);
CREATE INDEX IF NOT EXISTS refunds_by_payment ON refunds (payment_reference);

-- `changed_after`, and the showings whose sales must be counted again.
CREATE INDEX IF NOT EXISTS bookings_by_change ON bookings (opening, changed);
CREATE INDEX IF NOT EXISTS holds_by_change ON holds (opening, changed);
CREATE INDEX IF NOT EXISTS refunds_by_change ON refunds (opening, changed);

-- The seats that staff blocked or released. The query in `booking/postgres/hall_history.rs` has the same condition.
CREATE INDEX IF NOT EXISTS seat_steps_by_staff ON seat_steps (opening) WHERE step LIKE '%"by":%';

-- The openings that moved money in a period.
CREATE INDEX IF NOT EXISTS till_by_day ON analytics.till (partition, day);

-- The analytics views start from the openings, and then read one showing at a time.
CREATE INDEX IF NOT EXISTS changes_scheduled ON analytics.changes (opening) WHERE what = 'OpeningScheduled';
CREATE INDEX IF NOT EXISTS seat_events_by_showing ON analytics.seat_events (opening, showing, what);
CREATE INDEX IF NOT EXISTS sales_by_showing ON analytics.sales (opening, showing);
