-- Fast path for a batch that contains only joins of new tickets. Joins make up most of an opening's log, and so most of
-- a rebuild.
-- KEYS: the opening's status, tickets, lobby, inflow (joins per time bucket).
-- ARGV: the expected log position, the new position, the new checkpoint, the ticket ids (32 bytes each; at most 3,000,
--   to fit on Lua's stack), their entries (6 bytes each; empty if they join the lobby), the inflow window, then pairs
--   of inflow bucket and count.
-- Returns OK, the stored position if it is not the expected one, or MIXED if the batch needs step.lua. Writes nothing
-- unless it returns OK.
local status, tickets, lobby, inflow = unpack(KEYS)
local fields = redis.call('HMGET', status, 'position', 'cohort_count')
local stored_position = fields[1] or '0'
if stored_position ~= ARGV[1] then return stored_position end
local packed, entries = ARGV[4], ARGV[5]
local count, in_lobby = #packed / 32, entries == ''
if not fields[1] or (in_lobby and fields[2]) then return 'MIXED' end

local sub, ticket_ids, field_values = string.sub, {}, {}
local first_index = redis.call('STRLEN', lobby) / 32
for i = 0, count - 1 do
  local ticket_id = sub(packed, 32 * i + 1, 32 * i + 32)
  ticket_ids[i + 1] = ticket_id
  field_values[2 * i + 1] = ticket_id
  field_values[2 * i + 2] = in_lobby and 'L0' .. pack_lobby_index(first_index + i) or sub(entries, 6 * i + 1, 6 * i + 6)
end
for _, existing in ipairs(redis.call('HMGET', tickets, unpack(ticket_ids))) do
  if existing then return 'MIXED' end
end

redis.call('HSET', tickets, unpack(field_values))
if in_lobby then redis.call('APPEND', lobby, packed) end
redis.call('HINCRBY', status, in_lobby and 'n:L' or 'n:W', count)
redis.call('HINCRBY', status, 'joined', count)
for i = 7, #ARGV, 2 do add_to_bucket(inflow, ARGV[i], ARGV[i + 1], ARGV[6]) end
redis.call('HSET', status, 'position', ARGV[2], 'place', ARGV[3])
return 'OK'
