-- A table of its own: a new column in `places` would break the prepared
-- statements of instances that run during the upgrade.
CREATE TABLE rebuilds (
    projection text    NOT NULL,
    partition  integer NOT NULL,
    generation uuid,
    rebuilding boolean NOT NULL DEFAULT false,
    PRIMARY KEY (projection, partition)
);
COMMENT ON COLUMN rebuilds.generation IS 'Changes whenever the view starts from an empty state. Query instances then drop their caches.';
COMMENT ON COLUMN rebuilds.rebuilding IS 'The view was built from another log and has not caught up with this one. Queries answer 503.';

CREATE TABLE IF NOT EXISTS usher_webhooks.checkpoints (LIKE places, PRIMARY KEY (projection, partition));
COMMENT ON TABLE usher_webhooks.checkpoints IS 'The outbox''s rows of `places` as of its newest message. They identify its log even after the views were dropped.';
INSERT INTO usher_webhooks.checkpoints SELECT * FROM places WHERE projection = 'webhooks' ON CONFLICT DO NOTHING;
