-- Finds the showings whose seats changed after a log position.
-- KEYS: the opening's status, halls (showings scored by the position of their last change).
-- ARGV: the log position.
-- Returns the opening's position and checkpoint, the position at which its list of showings last changed (false if not
-- recorded), and each changed showing with the position of its last change.
local fields = redis.call('HMGET', KEYS[1], 'position', 'place')
local showings_changed_at = redis.call('ZSCORE', KEYS[2], '')
local changed_showings = redis.call('ZRANGEBYSCORE', KEYS[2], '(' .. ARGV[1], '+inf', 'WITHSCORES')
return { fields[1] or '0', fields[2], showings_changed_at, changed_showings }
