-- Runs one step of moving a closed opening's queue to Postgres, named by ARGV[1]. KEYS[1] is the opening's status.
local step, status = ARGV[1], KEYS[1]
allow_writes_when_full(status)

-- 'begin' records the checkpoint from which the archive is built. step.lua records later departures separately.
-- ARGV[2]: the stored form of the closed state.
-- Returns the checkpoint, or nil unless the opening is closed, not archived yet, and nobody is admitted or inside.
if step == 'begin' then
  -- Another projector may have finished since this one listed the opening. A second archive from a later checkpoint
  -- would include the recorded departures, which queries would then subtract again.
  if redis.call('HEXISTS', status, 'archived') == 1 then return false end
  local state, place, admitted, inside = unpack(redis.call('HMGET', status, 'state', 'place', 'n:N', 'n:I'))
  if state ~= ARGV[2] or (admitted or '0') ~= '0' or (inside or '0') ~= '0' then return false end
  redis.call('HSETNX', status, 'archiving', place)
  return redis.call('HGET', status, 'archiving')
end

-- 'evict' deletes the keys whose data is now in the archive. That includes the record of which showings changed when,
-- so readers then treat every showing as just changed.
-- KEYS: status, halls, then the per-visitor keys. ARGV[2]: the archive's checkpoint.
-- Returns 1, or 0 if that is no longer the checkpoint to archive.
if step == 'evict' then
  if redis.call('HGET', status, 'archiving') ~= ARGV[2] then return 0 end
  redis.call('HSET', status, 'archived', ARGV[2])
  redis.call('HDEL', status, 'archiving')
  redis.call('UNLINK', unpack(KEYS, 2))
  redis.call('ZADD', KEYS[2], redis.call('HGET', status, 'position'), '')
  return 1
end

-- 'settle' updates the counts for departed tickets, whose former states only the archive has.
-- KEYS: status, departures, departed-numbers, unsettled. ARGV[2]: the archive's checkpoint. Then for each ticket its
--   id, its former state ('': unknown ticket) and its number.
-- Returns 1 if departures remain to be settled, otherwise 0.
local departures, departed_numbers, unsettled = unpack(KEYS, 2)
if redis.call('HGET', status, 'archived') ~= ARGV[2] then return 0 end
for i = 3, #ARGV, 3 do
  local ticket_id, former_state, number = ARGV[i], ARGV[i + 1], tonumber(ARGV[i + 2])
  if redis.call('SREM', unsettled, ticket_id) == 1 and former_state ~= '' then
    redis.call('HINCRBY', status, 'n:' .. former_state, -1)
    redis.call('HINCRBY', status, 'n:' .. redis.call('HGET', departures, ticket_id), 1)
    if former_state == 'W' then redis.call('ZADD', departed_numbers, number, struct.pack('>I4', number)) end
  end
end
if redis.call('EXISTS', unsettled) == 1 then return 1 end
redis.call('HDEL', status, 'unsettled')
return 0
