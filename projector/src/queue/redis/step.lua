-- Applies a batch of changes to an opening's queue view, atomically.
-- KEYS: the opening's status, tickets, absent (numbers without a waiting visitor), lobby (tickets that joined without a
--   number), lobby-states (1 byte per lobby ticket), numbers (4 bytes per lobby ticket), moved-from, moved-to
--   (transfers of places between tickets), inflow, outflow, halls (showings by the position of their last seat change),
--   departures, departed-numbers, unsettled (see archive/departures.rs).
-- ARGV: the expected log position, the new position, the new checkpoint, whether the batch creates the opening (0 or
--   1), the packed ticket changes, then the status changes, each starting with a letter:
--   S field value                           (set a field)
--   C field count                           (increment a field)
--   J bucket count window_ms                (count joins)
--   A bucket count window_ms serving_number (count admissions)
--   D                                       (publish the draw's numbers)
--   H showing position                      (its seats changed; '': the list of showings changed)
-- Returns one of:
--   OK             the batch was applied
--   UNSETTLED      the batch was applied, but the counts do not yet reflect tickets that left an archived queue
--   a position     the view is at this log position instead of the expected one; the batch was not applied
--   POISON reason  the batch is invalid
local status, tickets, absent, lobby, lobby_states, numbers_drawn = unpack(KEYS)
local moved_from, moved_to, inflow, outflow, halls, departures, departed_numbers, unsettled = unpack(KEYS, 7)
local fields = redis.call('HMGET', status, 'position', 'drawn', 'cohort_count', 'archived', 'archiving')
local stored_position = fields[1] or '0'
if stored_position ~= ARGV[1] then return stored_position end
if fields[1] and ARGV[4] == '1' then return 'POISON the opening was scheduled before' end
if not fields[1] and ARGV[4] ~= '1' then return 'POISON the opening was never scheduled' end
local is_archived, is_being_archived = fields[4], fields[5]
local departed = (is_archived or is_being_archived) and departures_in(ARGV[5], departures)
if is_archived and not departed then
  -- After archiving, tickets should only leave or be removed. For any other change, delete the opening's keys, so that
  -- the projector treats the opening as lost and replays it from the log.
  redis.call('UNLINK', unpack(KEYS))
  return '0'
end
local drawn, lobby_is_open = fields[2], not fields[3]
local next_lobby_index = redis.call('STRLEN', lobby) / 32
local NO_NUMBER = '\0\0\0\0'
local sub, byte = string.sub, string.byte

local function digit(number) return string.char(48 + number) end

local function decode_number(bytes)
  local a, b, c, d = byte(bytes, 1, 4)
  return ((a * 256 + b) * 256 + c) * 256 + d
end

-- A queued ticket's state is L (lobby) if it has no number yet, and W (waiting) if it has one.
local function normalise_state(state, bytes)
  local numbered = bytes ~= NO_NUMBER and not lobby_index_of(bytes, 1)
  if state == 'W' and not numbered then return 'L' end
  if state == 'L' and numbered then return 'W' end
  return state
end

-- Unpack the ticket changes. Each has a kind, a ticket id, a state, a number and kind-specific extra bytes.
-- A state in lower case sets the flag FOR_VENUE.
local kinds, ticket_ids, states, numbers, extras, unique_ids, entries = {}, {}, {}, {}, {}, {}, {}
local packed, cursor, n = is_archived and '' or ARGV[5], 1, 0
local extra_bytes = { n = 0, o = 0, d = 16, m = 32 }
while cursor <= #packed do
  n = n + 1
  local kind, ticket_id = sub(packed, cursor, cursor), sub(packed, cursor + 1, cursor + 32)
  kinds[n], ticket_ids[n] = kind, ticket_id
  states[n], numbers[n] = sub(packed, cursor + 33, cursor + 33), sub(packed, cursor + 34, cursor + 37)
  local extra = extra_bytes[kind]
  if extra > 0 then extras[n] = sub(packed, cursor + 38, cursor + 37 + extra) end
  cursor = cursor + 38 + extra
  if entries[ticket_id] == nil then
    entries[ticket_id] = false
    unique_ids[#unique_ids + 1] = ticket_id
  end
end
for first = 1, #unique_ids, 2000 do
  local last = math.min(first + 1999, #unique_ids)
  local found = redis.call('HMGET', tickets, unpack(unique_ids, first, last))
  for i, drawn_number in pairs(drawn and drawn_numbers(found, numbers_drawn) or {}) do
    found[i] = sub(found[i], 1, 2) .. struct.pack('>I4', drawn_number) .. sub(found[i], 7)
  end
  for i = first, last do entries[unique_ids[i]] = found[i - first + 1] end
end

-- Validate and compute everything before the first write, because Redis does not roll back a failed script.
local count_changes, is_waiting, lobby_joins, from_pairs, to_pairs, moved_to_deletions = {}, {}, {}, {}, {}, {}
local called_change = 0
for i = 1, n do
  local kind, ticket_id, state, bytes = kinds[i], ticket_ids[i], string.upper(states[i]), numbers[i]
  local old = entries[ticket_id]
  local move_flags, deadline = 0, ''
  local venue_flag = state == states[i] and 0 or FOR_VENUE
  if old then
    local old_bytes = sub(old, 3, 6)
    local old_state = normalise_state(sub(old, 1, 1), old_bytes)
    count_changes[old_state] = (count_changes[old_state] or 0) - 1
    if old_state == 'W' then is_waiting[old_bytes] = false end
    if bytes == NO_NUMBER then bytes = old_bytes end
    if old_state == 'N' and flag_of(old, FOR_VENUE) > 0 then called_change = called_change - 1 end
    if state == 'G' then venue_flag = flag_of(old, FOR_VENUE) end
    move_flags, deadline = flag_of(old, MOVED_FROM + MOVED_TO), sub(old, 7)
  elseif kind == 'o' or kind == 'd' then
    return 'POISON there is no such ticket'
  elseif bytes == NO_NUMBER and lobby_is_open then
    bytes = pack_lobby_index(next_lobby_index + #lobby_joins)
    lobby_joins[#lobby_joins + 1] = ticket_id
  end
  if kind == 'd' then
    deadline = extras[i]
  elseif kind == 'm' then
    local from = extras[i]
    local entry = entries[from]
    if not entry then return 'POISON a place was taken over that is not there' end
    deadline = sub(entry, 7)
    local from_bytes = sub(entry, 3, 6)
    local lobby_index = not lobby_is_open and lobby_index_of(from_bytes, 1)
    if lobby_index then
      -- The lobby is closed, so the new ticket inherits the lobby index and its drawn number. The old ticket keeps the
      -- index too, but only if the lobby list names that ticket.
      bytes = from_bytes
      if redis.call('GETRANGE', lobby, 32 * lobby_index, 32 * lobby_index + 31) ~= from then from_bytes = NO_NUMBER end
    end
    if state == 'N' then venue_flag = flag_of(entry, FOR_VENUE) end
    entries[from] = sub(entry, 1, 1) .. digit(flag_of(entry, MOVED_FROM) + MOVED_TO) .. from_bytes .. deadline
    move_flags = MOVED_FROM
    from_pairs[#from_pairs + 1] = ticket_id
    from_pairs[#from_pairs + 1] = from
    to_pairs[from], to_pairs[ticket_id] = ticket_id, nil
    moved_to_deletions[#moved_to_deletions + 1] = ticket_id
  end
  state = normalise_state(state, bytes)
  count_changes[state] = (count_changes[state] or 0) + 1
  if state == 'W' then is_waiting[bytes] = true end
  if state == 'N' and venue_flag > 0 then called_change = called_change + 1 end
  entries[ticket_id] = state .. digit(move_flags + venue_flag) .. bytes .. deadline
end

local field_values, absent_removals, absent_additions, moved_to_values, state_ops = {}, {}, {}, {}, {}
for i = 1, #unique_ids do
  local ticket_id, entry = unique_ids[i], entries[unique_ids[i]]
  field_values[2 * i - 1], field_values[2 * i] = ticket_id, entry
  local lobby_index, n = lobby_index_of(entry, 3), #state_ops
  -- After the lobby closes, a transferred place shows the state of its new ticket, so skip the old one.
  if lobby_index and (lobby_is_open or flag_of(entry, MOVED_TO) == 0) then
    state_ops[n + 1], state_ops[n + 2], state_ops[n + 3], state_ops[n + 4] =
      'SET', 'u8', '#' .. lobby_index, byte(entry)
  end
end
for bytes, waits in pairs(is_waiting) do
  if waits then
    absent_removals[#absent_removals + 1] = bytes
  else
    absent_additions[#absent_additions + 1] = decode_number(bytes)
    absent_additions[#absent_additions + 1] = bytes
  end
end
for from, to in pairs(to_pairs) do
  moved_to_values[#moved_to_values + 1] = from
  moved_to_values[#moved_to_values + 1] = to
end
call_in_chunks('HSET', tickets, field_values)
if #lobby_joins > 0 then redis.call('APPEND', lobby, table.concat(lobby_joins)) end
call_in_chunks('BITFIELD', lobby_states, state_ops)
call_in_chunks('ZREM', absent, absent_removals)
call_in_chunks('ZADD', absent, absent_additions)
call_in_chunks('HSET', moved_from, from_pairs)
call_in_chunks('HDEL', moved_to, moved_to_deletions)
call_in_chunks('HSET', moved_to, moved_to_values)
for state, change in pairs(count_changes) do
  if change ~= 0 then redis.call('HINCRBY', status, 'n:' .. state, change) end
end
if called_change ~= 0 then redis.call('HINCRBY', status, 'called', called_change) end
local has_unsettled = is_archived and #departed > 0
if departed then
  call_in_chunks('HSET', departures, departed)
  call_in_chunks('ZADD', departed_numbers, absent_additions)
elseif is_being_archived then
  redis.call('HDEL', status, 'archiving')
  redis.call('UNLINK', departures, departed_numbers)
end
if has_unsettled then
  for i = 1, #departed, 2 do redis.call('SADD', unsettled, departed[i]) end
  redis.call('HSET', status, 'unsettled', 1)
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
    add_to_bucket(inflow, ARGV[i + 1], ARGV[i + 2], ARGV[i + 3])
    i = i + 4
  elseif ARGV[i] == 'A' then
    redis.call('HINCRBY', status, 'admitted', ARGV[i + 2])
    redis.call('HSET', status, 'serving_number', ARGV[i + 4])
    add_to_bucket(outflow, ARGV[i + 1], ARGV[i + 2], ARGV[i + 3])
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
-- Start tracking changes to showings if the view has not done so yet. Earlier changes are unknown, so readers must
-- assume that every showing changed before this position.
redis.call('ZADD', halls, 'NX', ARGV[2], '')
redis.call('HSET', status, 'position', ARGV[2], 'place', ARGV[3])
return has_unsettled and 'UNSETTLED' or 'OK'
