-- Finds the number of the waiting visitor who has exactly N waiting visitors ahead, by binary search.
-- KEYS: the opening's status, absent (numbers without a waiting visitor).
-- ARGV: N.
-- Returns the number, or 0 if too few visitors are waiting or the draw has not happened.
local fields = redis.call('HMGET', KEYS[1], 'drawn', 'n:W', 'joined')
local visitors_ahead = tonumber(ARGV[1])
if not fields[1] or visitors_ahead >= tonumber(fields[2] or '0') then return 0 end
-- The total number of joins is an upper bound on queue numbers.
local low, high = 1, tonumber(fields[3])
while low < high do
  local middle = math.floor((low + high) / 2)
  if middle - redis.call('ZCOUNT', KEYS[2], '-inf', middle) > visitors_ahead then
    high = middle
  else
    low = middle + 1
  end
end
return low
