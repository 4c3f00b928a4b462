-- Lists a partition's openings that are on or to come anew.
-- KEYS: the partition's place, the list.
-- ARGV: the position that this is true of, the openings.
-- Answers OK, or the stored position when it is another; then whoever moved
-- the place keeps the list, or lists it anew.
local stored_position = redis.call('HGET', KEYS[1], 'position') or '0'
if stored_position ~= ARGV[1] then return stored_position end
redis.call('DEL', KEYS[2])
local openings = { '' }
for i = 2, #ARGV do openings[i] = ARGV[i] end
call_in_chunks('SADD', KEYS[2], openings)
return 'OK'
