-- Byte 2 of a ticket's entry is a digit, the sum of these flags. See `TicketChange::is_for_venue` for the last.
local MOVED_FROM, MOVED_TO, FOR_VENUE = 1, 2, 4

-- Returns `flag` if the entry has it, and otherwise 0.
local function flag_of(entry, flag) return bit.band(string.byte(entry, 2), flag) end

-- Bytes 3 to 6 of a ticket's entry hold its queue number (0: none). If the highest bit is set, they hold a lobby index
-- instead: the ticket's index in the list of lobby joins, and in the list of drawn numbers.
local LOBBY_INDEX_FLAG = 2147483648

local function pack_lobby_index(lobby_index) return struct.pack('>I4', LOBBY_INDEX_FLAG + lobby_index) end

-- Decodes the zero-based lobby index in the 4 bytes at `first`. Returns nil if they hold a queue number.
local function lobby_index_of(bytes, first)
  if string.byte(bytes, first) > 127 then return struct.unpack('>I4', bytes, first) - LOBBY_INDEX_FLAG end
end

-- Looks up the drawn numbers of the entries that hold a lobby index, keyed by their index in `entries`. Valid only
-- after the draw.
local function drawn_numbers(entries, numbers)
  local gets, entry_indexes, drawn = {}, {}, {}
  for i, entry in ipairs(entries) do
    local lobby_index = entry and lobby_index_of(entry, 3)
    if lobby_index then
      local n = #gets
      gets[n + 1], gets[n + 2], gets[n + 3] = 'GET', 'u32', 32 * lobby_index
      entry_indexes[#entry_indexes + 1] = i
    end
  end
  if #entry_indexes == 0 then return drawn end
  for n, number in ipairs(redis.call('BITFIELD_RO', numbers, unpack(gets))) do drawn[entry_indexes[n]] = number end
  return drawn
end
