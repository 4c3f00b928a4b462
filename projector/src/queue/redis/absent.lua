-- Adds drawn numbers that have no waiting visitor to the `absent` set. Readers ignore them until step.lua applies the
-- draw. Idempotent.
-- KEYS: the opening's status, absent.
-- ARGV: the expected log position (before the draw), the numbers (4 bytes each).
-- Returns OK, or the stored position if it is not the expected one.
local stored_position = redis.call('HGET', KEYS[1], 'position') or '0'
if stored_position ~= ARGV[1] then return stored_position end
local packed, scored_members = ARGV[2], {}
for first = 1, #packed, 4 do
  scored_members[#scored_members + 1] = (struct.unpack('>I4', packed, first))
  scored_members[#scored_members + 1] = string.sub(packed, first, first + 3)
end
call_in_chunks('ZADD', KEYS[2], scored_members)
return 'OK'
