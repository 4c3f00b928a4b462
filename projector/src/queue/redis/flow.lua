-- Adds `count` to a time bucket in the hash `key`. Creating a bucket deletes those that are at least `window` older
-- than the newest one.
local function add_to_bucket(key, bucket, count, window)
  if redis.call('HINCRBY', key, bucket, count) > tonumber(count) then return end
  local buckets, newest = redis.call('HKEYS', key), -math.huge
  for _, existing in ipairs(buckets) do newest = math.max(newest, tonumber(existing)) end
  for _, existing in ipairs(buckets) do
    if tonumber(existing) <= newest - tonumber(window) then redis.call('HDEL', key, existing) end
  end
end
