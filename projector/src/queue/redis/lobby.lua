-- From its third byte on an entry has a number in 4 bytes (0: none). With the
-- highest bit set it is a place in the lobby instead: where the ticket stands
-- in the list of who came, and its drawn number in the list of numbers.
local LOBBY_INDEX_FLAG = 2147483648

local function pack_lobby_index(lobby_index) return struct.pack('>I4', LOBBY_INDEX_FLAG + lobby_index) end

-- The place, from 0, in the 4 bytes that begin at `first`; nil: a number.
local function lobby_index_of(bytes, first)
  if string.byte(bytes, first) > 127 then return struct.unpack('>I4', bytes, first) - LOBBY_INDEX_FLAG end
end

-- Once the draw is held: the drawn numbers of the entries that have a place, by
-- their index.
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
