-- Concurrent indexes: unless the database is new, `usher migrate` builds each of these without blocking writes.

-- The till of some venues or staff keys on some days, across all openings.
CREATE INDEX IF NOT EXISTS till_by_venue ON analytics.till (venue, day);
CREATE INDEX IF NOT EXISTS key_till_by_venue ON analytics.key_till (venue, day);
CREATE INDEX IF NOT EXISTS key_till_by_key ON analytics.key_till (key_name, day);
