-- Writes one chunk of a list stored as a byte string. Readers ignore the list until step.lua applies the event that
-- refers to it. Idempotent.
-- KEYS: the opening's status, the list.
-- ARGV: the expected log position, the chunk's byte offset, the chunk, the list's length in bytes.
-- Returns OK, or the stored position if it is not the expected one.
local stored_position = redis.call('HGET', KEYS[1], 'position') or '0'
if stored_position ~= ARGV[1] then return stored_position end
-- Allocate the whole list once. Redis would otherwise copy it again and again as it grows.
local length = tonumber(ARGV[4])
if redis.call('STRLEN', KEYS[2]) < length then redis.call('SETRANGE', KEYS[2], length - 1, '\0') end
redis.call('SETRANGE', KEYS[2], ARGV[2], ARGV[3])
return 'OK'
