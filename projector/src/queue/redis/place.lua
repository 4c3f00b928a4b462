-- Advances a partition's checkpoint, which may lag behind its openings' checkpoints.
-- KEYS: the checkpoint, the log positions of the partition's openings, the set of current (running or upcoming)
--   openings.
-- ARGV: the expected log position, the new position, the new checkpoint, then for each opening its id, its position,
--   and '+' (add to the set), '-' (remove) or '' (no change).
-- Returns OK, or the stored position if it is not the expected one.
local checkpoint, positions, current = unpack(KEYS)
local stored_position = redis.call('HGET', checkpoint, 'position') or '0'
if stored_position ~= ARGV[1] then return stored_position end
redis.call('HSET', checkpoint, 'position', ARGV[2], 'place', ARGV[3])
-- An empty string in the set of current openings means that the set is complete: maintained since the log's start.
if stored_position == '0' then redis.call('SADD', current, '') end
for i = 4, #ARGV, 3 do
  local opening, change = ARGV[i], ARGV[i + 2]
  redis.call('HSET', positions, opening, ARGV[i + 1])
  if change == '+' then redis.call('SADD', current, opening) end
  if change == '-' then redis.call('SREM', current, opening) end
end
return 'OK'
