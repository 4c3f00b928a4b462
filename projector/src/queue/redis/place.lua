-- Moves a partition's place. It may lag behind its openings'.
-- KEYS: the place, the positions of the partition's openings, those of them
-- that are on or to come.
-- ARGV: the position that the step follows, the position after it, the new
-- place, then openings, each with its position and '+' (it is on or to come
-- now), '-' (it is over) or ''.
-- Answers OK, or the stored position when it is another.
local checkpoint, positions, current = unpack(KEYS)
local stored_position = redis.call('HGET', checkpoint, 'position') or '0'
if stored_position ~= ARGV[1] then return stored_position end
redis.call('HSET', checkpoint, 'position', ARGV[2], 'place', ARGV[3])
-- The empty name says that the list is whole: one that begins with the log is.
if stored_position == '0' then redis.call('SADD', current, '') end
for i = 4, #ARGV, 3 do
  local opening, change = ARGV[i], ARGV[i + 2]
  redis.call('HSET', positions, opening, ARGV[i + 1])
  if change == '+' then redis.call('SADD', current, opening) end
  if change == '-' then redis.call('SREM', current, opening) end
end
return 'OK'
