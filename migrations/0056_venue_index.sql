-- Concurrent indexes: unless the database is new, `usher migrate` builds each of these without blocking writes.

-- Finds the key of a venue's spelling, by which the analytics views find its name. A name may be too long for a B-tree.
CREATE INDEX IF NOT EXISTS directory_showings_by_venue ON directory_showings USING hash (venue);
