-- Applies one step of an opening, all or nothing.
-- KEYS: the opening's status, tickets, absent (the numbers that nobody waits
-- with), lobby (who came without a number), lobby-states (a byte for each of
-- them), numbers (4 bytes for each of them), moved-from, moved-to, inflow,
-- outflow, halls (showings by when their seats changed).
-- ARGV: the position that the step follows, the position after it, the place
-- after it, whether the opening begins (0 or 1), the packed changes of
-- tickets, then the changes of the status, each with its letter first:
--   S field value
--   C field count                           (so many more)
--   J bucket count window_ms                (joins)
--   A bucket count window_ms serving_number (admissions)
--   D                                       (the draw is held: show its numbers)
--   H showing position                      (its seats changed; '': the list of showings did)
-- Answers OK, or the stored position when it is another, or POISON and why.
local status, tickets, absent, lobby, lobby_states, numbers_drawn = unpack(KEYS)
local moved_from, moved_to, inflow, outflow, halls = unpack(KEYS, 7)
local head = redis.call('HMGET', status, 'position', 'drawn', 'cohort_count', 'archived')
local stored = head[1] or '0'
if stored ~= ARGV[1] then return stored end
if head[1] and ARGV[4] == '1' then return 'POISON the opening was scheduled before' end
if not head[1] and ARGV[4] ~= '1' then return 'POISON the opening was never scheduled' end
if head[4] and ARGV[5] ~= '' then
  -- It was archived too early, by a wrong clock. As a lost opening it is read from the log again.
  redis.call('UNLINK', unpack(KEYS))
  return '0'
end
local drawn, lobby_is_open = head[2], not head[3]
local next_place = redis.call('STRLEN', lobby) / 32
local NONE = '\0\0\0\0'
local sub, byte = string.sub, string.byte

local function number(bytes)
  local a, b, c, d = byte(bytes, 1, 4)
  return ((a * 256 + b) * 256 + c) * 256 + d
end

-- Who has no number yet waits in the lobby, and who has one in line.
local function at_rest(state, bytes)
  local numbered = bytes ~= NONE and not place_of(bytes, 1)
  if state == 'W' and not numbered then return 'L' end
  if state == 'L' and numbered then return 'W' end
  return state
end

-- The changes: kind, ticket, state, number, and what the kind adds.
local kinds, names, states, numbers, extras, unique, entries = {}, {}, {}, {}, {}, {}, {}
local packed, at, n = ARGV[5], 1, 0
local extra_bytes = { n = 0, o = 0, d = 16, m = 32 }
while at <= #packed do
  n = n + 1
  local kind, name = sub(packed, at, at), sub(packed, at + 1, at + 32)
  kinds[n], names[n] = kind, name
  states[n], numbers[n] = sub(packed, at + 33, at + 33), sub(packed, at + 34, at + 37)
  local extra = extra_bytes[kind]
  if extra > 0 then extras[n] = sub(packed, at + 38, at + 37 + extra) end
  at = at + 38 + extra
  if entries[name] == nil then
    entries[name] = false
    unique[#unique + 1] = name
  end
end
for first = 1, #unique, 2000 do
  local last = math.min(first + 1999, #unique)
  local found = redis.call('HMGET', tickets, unpack(unique, first, last))
  for i, drawn_number in pairs(drawn and drawn_numbers(found, numbers_drawn) or {}) do
    found[i] = sub(found[i], 1, 2) .. struct.pack('>I4', drawn_number) .. sub(found[i], 7)
  end
  for i = first, last do entries[unique[i]] = found[i - first + 1] end
end

-- All is computed first, as nothing may be written before nothing can fail.
local counts, line, came, from_pairs, to_pairs, to_gone = {}, {}, {}, {}, {}, {}
for i = 1, n do
  local kind, name, state, bytes = kinds[i], names[i], states[i], numbers[i]
  local old = entries[name]
  local marks, deadline = '0', ''
  if old then
    local old_bytes = sub(old, 3, 6)
    local old_state = at_rest(sub(old, 1, 1), old_bytes)
    counts[old_state] = (counts[old_state] or 0) - 1
    if old_state == 'W' then line[old_bytes] = false end
    if bytes == NONE then bytes = old_bytes end
    marks, deadline = sub(old, 2, 2), sub(old, 7)
  elseif kind == 'o' or kind == 'd' then
    return 'POISON there is no such ticket'
  elseif bytes == NONE and lobby_is_open then
    bytes = at_place(next_place + #came)
    came[#came + 1] = name
  end
  if kind == 'd' then
    deadline = extras[i]
  elseif kind == 'm' then
    local from = extras[i]
    local entry = entries[from]
    if not entry then return 'POISON a place was taken over that is not there' end
    deadline = sub(entry, 7)
    local from_bytes = sub(entry, 3, 6)
    local place = not lobby_is_open and place_of(from_bytes, 1)
    if place then
      -- The cohort is listed: its number is for who has the place then, and for who is listed with it.
      bytes = from_bytes
      if redis.call('GETRANGE', lobby, 32 * place, 32 * place + 31) ~= from then from_bytes = NONE end
    end
    entries[from] = sub(entry, 1, 1) .. (byte(entry, 2) % 2 == 1 and '3' or '2') .. from_bytes .. deadline
    marks = '1'
    from_pairs[#from_pairs + 1] = name
    from_pairs[#from_pairs + 1] = from
    to_pairs[from], to_pairs[name] = name, nil
    to_gone[#to_gone + 1] = name
  end
  state = at_rest(state, bytes)
  counts[state] = (counts[state] or 0) + 1
  if state == 'W' then line[bytes] = true end
  entries[name] = state .. marks .. bytes .. deadline
end

local written, here, gone, taken_over, in_lobby = {}, {}, {}, {}, {}
for i = 1, #unique do
  local name, entry = unique[i], entries[unique[i]]
  written[2 * i - 1], written[2 * i] = name, entry
  local place, n = place_of(entry, 3), #in_lobby
  -- A place that was taken over since is in the state of who has it.
  if place and (lobby_is_open or byte(entry, 2) < 50) then
    in_lobby[n + 1], in_lobby[n + 2], in_lobby[n + 3], in_lobby[n + 4] = 'SET', 'u8', '#' .. place, byte(entry)
  end
end
for bytes, waits in pairs(line) do
  if waits then
    here[#here + 1] = bytes
  else
    gone[#gone + 1] = number(bytes)
    gone[#gone + 1] = bytes
  end
end
for from, to in pairs(to_pairs) do
  taken_over[#taken_over + 1] = from
  taken_over[#taken_over + 1] = to
end
in_parts('HSET', tickets, written)
if #came > 0 then redis.call('APPEND', lobby, table.concat(came)) end
in_parts('BITFIELD', lobby_states, in_lobby)
in_parts('ZREM', absent, here)
in_parts('ZADD', absent, gone)
in_parts('HSET', moved_from, from_pairs)
in_parts('HDEL', moved_to, to_gone)
in_parts('HSET', moved_to, taken_over)
for state, change in pairs(counts) do
  if change ~= 0 then redis.call('HINCRBY', status, 'n:' .. state, change) end
end

local i = 6
while i <= #ARGV do
  if ARGV[i] == 'S' then
    redis.call('HSET', status, ARGV[i + 1], ARGV[i + 2])
    i = i + 3
  elseif ARGV[i] == 'C' then
    redis.call('HINCRBY', status, ARGV[i + 1], ARGV[i + 2])
    i = i + 3
  elseif ARGV[i] == 'J' then
    redis.call('HINCRBY', status, 'joined', ARGV[i + 2])
    flow(inflow, ARGV[i + 1], ARGV[i + 2], ARGV[i + 3])
    i = i + 4
  elseif ARGV[i] == 'A' then
    redis.call('HINCRBY', status, 'admitted', ARGV[i + 2])
    redis.call('HSET', status, 'serving_number', ARGV[i + 4])
    flow(outflow, ARGV[i + 1], ARGV[i + 2], ARGV[i + 3])
    i = i + 5
  elseif ARGV[i] == 'H' then
    redis.call('ZADD', halls, ARGV[i + 2], ARGV[i + 1])
    i = i + 3
  else
    redis.call('UNLINK', lobby, lobby_states)
    local drawn_now = redis.call('HGET', status, 'n:L') or '0'
    redis.call('HINCRBY', status, 'n:W', drawn_now)
    redis.call('HSET', status, 'drawn', '1', 'n:L', '0')
    i = i + 1
  end
end
-- A view that is older than these notes gets them from here on: until here anything may have changed.
redis.call('ZADD', halls, 'NX', ARGV[2], '')
redis.call('HSET', status, 'position', ARGV[2], 'place', ARGV[3])
return 'OK'
