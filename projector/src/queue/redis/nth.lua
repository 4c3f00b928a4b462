-- The smallest number in line that so many others precede who wait.
-- KEYS: the opening's status, absent.
-- ARGV: how many.
-- Answers the number, or 0 when fewer wait, or nobody is in line yet.
local fields = redis.call('HMGET', KEYS[1], 'drawn', 'n:W', 'joined')
local skip = tonumber(ARGV[1])
if not fields[1] or skip >= tonumber(fields[2] or '0') then return 0 end
-- Nobody has a greater number than how many ever joined.
local low, high = 1, tonumber(fields[3])
while low < high do
  local middle = math.floor((low + high) / 2)
  if middle - redis.call('ZCOUNT', KEYS[2], '-inf', middle) > skip then
    high = middle
  else
    low = middle + 1
  end
end
return low
