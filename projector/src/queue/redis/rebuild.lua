-- The steps of a rebuild; ARGV[1] names one. Returns 1, or 0 if its condition does not hold.
local step, hash = ARGV[1], KEYS[1]

-- KEYS: all keys of an opening, its status first. ARGV[2]: this attempt's tag.
if step == 'tag' then
  if redis.call('EXISTS', hash) == 0 then return 0 end
  redis.call('HSET', hash, ARGV[2], 1)
  return 1
elseif step == 'delete' then
  if redis.call('HEXISTS', hash, ARGV[2]) == 0 then return 0 end
  redis.call('UNLINK', unpack(KEYS))
  return 1
end

-- KEYS: a partition's checkpoint, positions and current openings.
-- ARGV[2]: the expected checkpoint ('': none). ARGV[3]: the mark, or the new generation.
if (redis.call('HGET', hash, 'place') or '') ~= ARGV[2] then return 0 end
if step == 'mark' then
  redis.call('HSET', hash, 'rebuilding', ARGV[3])
else
  if ARGV[2] ~= '' then redis.call('HDEL', hash, 'position', 'place', 'stopped_at', 'stop') end
  redis.call('UNLINK', KEYS[2], KEYS[3])
  redis.call('HSET', hash, 'generation', ARGV[3])
end
return 1
