-- Lets staff see which refunds only they can pay.

SET LOCAL lock_timeout = '5s';

ALTER TABLE refunds ADD COLUMN IF NOT EXISTS failed boolean NOT NULL DEFAULT false;
COMMENT ON COLUMN refunds.failed IS 'Whether the shop or channel has reported that its refund failed.';
