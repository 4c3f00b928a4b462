-- Stores each webhook receiver's filters, so that a projector also queues messages for receivers that only other
-- projectors are configured with.

SET LOCAL lock_timeout = '5s';

ALTER TABLE usher_webhooks.receivers
    ADD COLUMN IF NOT EXISTS prefixes text[] NOT NULL DEFAULT '{}',
    ADD COLUMN IF NOT EXISTS types text[] NOT NULL DEFAULT '{}',
    ADD COLUMN IF NOT EXISTS configured_at timestamptz;

COMMENT ON COLUMN usher_webhooks.receivers.configured_at IS 'When a projector last reported that it has this receiver; null: none has it any more.';
