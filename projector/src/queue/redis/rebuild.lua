-- Runs one step of a view rebuild, named by ARGV[1]: 'tag', 'delete', 'fence', 'mark' or 'reset'.
-- Returns 1, or 0 if the step's precondition fails and nothing was written.
local step, hash = ARGV[1], KEYS[1]
allow_writes_when_full(hash)

-- 'tag' labels an existing opening with this rebuild attempt's id; 'delete' removes the opening if it has that label.
-- KEYS: all keys of an opening, its status first. ARGV[2]: the attempt's id.
if step == 'tag' then
  if redis.call('EXISTS', hash) == 0 then return 0 end
  redis.call('HSET', hash, ARGV[2], 1)
  return 1
elseif step == 'delete' then
  if redis.call('HEXISTS', hash, ARGV[2]) == 0 then return 0 end
  redis.call('UNLINK', unpack(KEYS))
  return 1
end

-- 'fence' stops projectors from moving a partition's checkpoint until 'reset': they expect the position in `place`.
-- KEYS: the partition's checkpoint. ARGV[2]: the generation id of a requested rebuild, which the partition must have.
if step == 'fence' then
  if redis.call('HGET', hash, 'generation') ~= ARGV[2] then return 0 end
  redis.call('HSET', hash, 'position', 0)
  return 1
end

-- 'mark' records whether a partition is being rebuilt; 'reset' clears its progress and gives it a new generation id.
-- KEYS: the partition's checkpoint, its openings' log positions, its set of current openings.
-- ARGV[2]: the expected checkpoint ('': none). ARGV[3]: the `rebuilding` flag ('mark') or the generation id ('reset').
-- ARGV[4]: the generation id of a requested rebuild.
if (redis.call('HGET', hash, 'place') or '') ~= ARGV[2] then return 0 end
if step == 'mark' then
  redis.call('HSET', hash, 'rebuilding', ARGV[3])
else
  if ARGV[2] ~= '' then redis.call('HDEL', hash, 'position', 'place', 'stopped_at', 'stop') end
  redis.call('HDEL', hash, 'restored')
  redis.call('UNLINK', KEYS[2], KEYS[3])
  if redis.call('HGET', hash, 'generation') == ARGV[4] then redis.call('HSET', hash, 'rebuilding', 1) end
  redis.call('HSET', hash, 'generation', ARGV[3])
end
return 1
