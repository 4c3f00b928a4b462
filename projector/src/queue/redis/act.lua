-- Resumes a halted projection, and records the operator's action.
-- KEYS: the partition's checkpoint, the list of operator actions.
-- ARGV: the offset at which it halted, the action. To skip the record, also the expected log position, the new position
--   and the new checkpoint.
-- Returns OK, or REFUSED if the halt offset or the position does not match.
local fields = redis.call('HMGET', KEYS[1], 'stopped_at', 'position')
if fields[1] ~= ARGV[1] then return 'REFUSED' end
if ARGV[3] then
  if (fields[2] or '0') ~= ARGV[3] then return 'REFUSED' end
  redis.call('HSET', KEYS[1], 'position', ARGV[4], 'place', ARGV[5])
end
redis.call('HDEL', KEYS[1], 'stopped_at', 'stop')
redis.call('LPUSH', KEYS[2], ARGV[2])
return 'OK'
