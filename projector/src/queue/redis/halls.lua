-- What changed in an opening's halls.
-- KEYS: the opening's status, halls.
-- ARGV: after which position.
-- Answers the opening's position and place, the position after the newest
-- showing came (false: nobody noted it), and the showings whose seats changed
-- since, each with the position after its newest change.
local fields = redis.call('HMGET', KEYS[1], 'position', 'place')
local showings_changed_at = redis.call('ZSCORE', KEYS[2], '')
local seats = redis.call('ZRANGEBYSCORE', KEYS[2], '(' .. ARGV[1], '+inf', 'WITHSCORES')
return { fields[1] or '0', fields[2], showings_changed_at, seats }
