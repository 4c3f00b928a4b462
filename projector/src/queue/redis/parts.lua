-- Calls `command` on `key` with the elements of `list`, in chunks that fit on Lua's stack. The chunk size is a multiple
-- of four, so that argument groups of two or four are never split.
local function call_in_chunks(command, key, list)
  for first = 1, #list, 4000 do
    redis.call(command, key, unpack(list, first, math.min(first + 3999, #list)))
  end
end
