-- Stores the index of one of a draw's lists, unless the opening was archived or rebuilt from another log meanwhile.
-- KEYS: the opening's status, the index. ARGV: the list's Merkle root in hexadecimal, the index.
local draw, archived = unpack(redis.call('HMGET', KEYS[1], 'draw', 'archived'))
if draw and not archived and string.find(draw, ARGV[1], 1, true) then redis.call('SET', KEYS[2], ARGV[2]) end
