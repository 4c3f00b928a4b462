-- Reads the current state of queue tickets.
-- KEYS: the opening's status, tickets, absent, numbers, moved-from, moved-to, departures.
-- ARGV: the ticket ids.
-- Returns { log position, checkpoint, checkpoint at archiving (false if not archived), results }.
-- There is one result per ticket: false if it is unknown, or { state, number, ahead, deadline, from, to, venue }.
--   number: 0 if it has none.
--   ahead: the count of present visitors ahead, or -1 if it is not in the drawn queue.
--   from, to: the tickets that its place was moved from and to; each is '' if there is none.
--   venue: above 0 if it has the flag FOR_VENUE.
-- For an archived opening, a result is the ticket's final state if it left or was removed after archiving, or false.
local status, tickets, absent, numbers, moved_from, moved_to, departures = unpack(KEYS)
local fields = redis.call('HMGET', status, 'position', 'place', 'drawn', 'archived')
if fields[4] then return { fields[1], fields[2], fields[4], redis.call('HMGET', departures, unpack(ARGV)) } end
local drawn = fields[3]
local sub, byte = string.sub, string.byte

local function describe_ticket(ticket, entry, number)
  if not entry then return false end
  local state = sub(entry, 1, 1)
  if lobby_index_of(entry, 3) then
    number = number or 0
  else
    local a, b, c, d = byte(entry, 3, 6)
    number = ((a * 256 + b) * 256 + c) * 256 + d
  end
  if state == 'L' and number > 0 then state = 'W' end
  local ahead = -1
  if drawn and number > 0 and (state == 'W' or state == 'A') then
    ahead = number - 1 - redis.call('ZCOUNT', absent, '-inf', '(' .. number)
  end
  local from, to = '', ''
  if flag_of(entry, MOVED_FROM) > 0 then from = redis.call('HGET', moved_from, ticket) or '' end
  if flag_of(entry, MOVED_TO) > 0 then to = redis.call('HGET', moved_to, ticket) or '' end
  return { state, number, ahead, sub(entry, 7), from, to, flag_of(entry, FOR_VENUE) }
end

local found = redis.call('HMGET', tickets, unpack(ARGV))
local lobby_numbers = drawn and drawn_numbers(found, numbers) or {}
for i, entry in ipairs(found) do found[i] = describe_ticket(ARGV[i], entry, lobby_numbers[i]) end
return { fields[1] or '0', fields[2] or '', false, found }
