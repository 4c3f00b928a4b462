-- Calls `command` on `key` with the list's members, which belong together in
-- twos or fours, as many at a time as fit on Lua's stack.
local function call_in_chunks(command, key, list)
  for first = 1, #list, 4000 do
    redis.call(command, key, unpack(list, first, math.min(first + 3999, #list)))
  end
end
