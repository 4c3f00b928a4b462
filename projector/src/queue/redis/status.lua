-- Returns an opening's status hash, and its joins (inflow) and admissions (outflow) per time bucket.
-- KEYS: the opening's status, inflow, outflow.
return { redis.call('HGETALL', KEYS[1]), redis.call('HGETALL', KEYS[2]), redis.call('HGETALL', KEYS[3]) }
