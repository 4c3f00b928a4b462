-- Lets the rest of the script write although Redis has reached `maxmemory`. Only scripts that free memory may call this.
-- Redis refuses a script only if its first write can use memory, so this deletes a field that never exists.
local function allow_writes_when_full(hash)
  redis.call('HDEL', hash, '')
end

