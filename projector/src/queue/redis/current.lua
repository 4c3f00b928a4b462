-- Replaces a partition's set of current (running or upcoming) openings.
-- KEYS: the partition's checkpoint, the set.
-- ARGV: the log position at which the set was computed, then the openings.
-- Returns OK, or the stored position if it differs. In that case, the projector that advanced the checkpoint maintains
-- or rebuilds the set.
local stored_position = redis.call('HGET', KEYS[1], 'position') or '0'
if stored_position ~= ARGV[1] then return stored_position end
redis.call('DEL', KEYS[2])
local openings = { '' }
for i = 2, #ARGV do openings[i] = ARGV[i] end
call_in_chunks('SADD', KEYS[2], openings)
return 'OK'
