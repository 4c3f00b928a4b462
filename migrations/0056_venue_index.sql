-- Concurrent indexes: unless the database is new, `usher migrate` builds each of these without blocking writes.

-- The key of a venue's spelling, by which the analytics views find its name.
CREATE INDEX IF NOT EXISTS directory_showings_by_venue ON directory_showings (venue, venue_key);
