-- Notes drawn numbers that nobody waits with, which nobody sees before the
-- draw's step. Writing them twice is writing them once.
-- KEYS: the opening's status, absent.
-- ARGV: the position that the draw follows, the numbers in 4 bytes each.
-- Answers OK, or the stored position when it is another.
local stored_position = redis.call('HGET', KEYS[1], 'position') or '0'
if stored_position ~= ARGV[1] then return stored_position end
local packed, scored_members = ARGV[2], {}
for first = 1, #packed, 4 do
  scored_members[#scored_members + 1] = (struct.unpack('>I4', packed, first))
  scored_members[#scored_members + 1] = string.sub(packed, first, first + 3)
end
call_in_chunks('ZADD', KEYS[2], scored_members)
return 'OK'
