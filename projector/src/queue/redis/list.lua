-- Writes one chunk of a list stored as a byte string. Readers ignore the list until step.lua applies the event that
-- refers to it. Idempotent.
-- KEYS: the opening's status, the list.
-- ARGV: the expected log position, the chunk's byte offset, the chunk.
-- Returns OK, or the stored position if it is not the expected one.
local stored_position = redis.call('HGET', KEYS[1], 'position') or '0'
if stored_position ~= ARGV[1] then return stored_position end
redis.call('SETRANGE', KEYS[2], ARGV[2], ARGV[3])
return 'OK'
