-- Concurrent indexes: unless the database is new, `usher migrate` builds each of these without blocking writes.

-- Find ignores the case of a payment reference. The queries in `booking/postgres/lists.rs` and `directory/postgres/read.rs`
-- have the same expression. With the collation C, only ASCII letters are folded, whatever the database's locale.
CREATE INDEX IF NOT EXISTS bookings_by_folded_payment ON bookings (lower(payment_reference COLLATE "C"));
CREATE INDEX IF NOT EXISTS refunds_by_folded_payment ON refunds (lower(payment_reference COLLATE "C"));

-- The references of reissued tickets. Few bookings have any, so a sale does not write to this index.
CREATE INDEX IF NOT EXISTS bookings_by_former_reference ON bookings USING gin (former_references) WITH (fastupdate = off) WHERE former_references IS NOT NULL;
