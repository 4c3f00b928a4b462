-- Removes an opening's per-visitor keys, which the archive in Postgres replaces.
-- KEYS: the opening's status, then those keys.
-- ARGV: the opening's checkpoint that the archive was made from.
-- Returns 1, or 0 if the opening has changed since.
if redis.call('HGET', KEYS[1], 'place') ~= ARGV[1] then return 0 end
redis.call('HSET', KEYS[1], 'archived', ARGV[1])
redis.call('UNLINK', unpack(KEYS, 2))
return 1
