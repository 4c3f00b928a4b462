# Divides the database's connections among the roles, and warns if the sizes or CloudFront's quota do not fit the
# expected visitors. docs/operate/aws/scaling.md explains the numbers.

locals {
  # A class such as db.m7g.2xlarge has its family's memory for `large`, times its size.
  class        = regex("^db\\.(?P<family>[a-z])[^.]*\\.(?P<multiple>\\d*)(?P<size>[a-z]+)", var.database_class)
  large_gib    = lookup({ c = 4, t = 8, m = 8, r = 16, z = 16, x = 32 }, local.class.family, 8)
  size_factor  = lookup({ micro = 0.125, small = 0.25, medium = 0.5, large = 1 }, local.class.size, 2) * try(tonumber(local.class.multiple), 1)
  database_gib = local.large_gib * local.size_factor
  # RDS's default for max_connections. It counts only the memory that the system leaves, for which a tenth is deducted.
  max_connections = min(5000, floor(0.9 * local.database_gib * pow(2, 30) / 9531392))

  # Every role has a main pool. `command` adds one for snapshots and one for subject keys, and `projector` one for
  # webhooks. tests/plan/test_sizes.py counts them in the source code.
  pools_per_instance = { command = 3, projector = 2, query = 1 }
  most_instances     = merge(var.most_instances, { projector = var.sizes.projector.count })
  # The pools that can be open during a release at full scale, when old and new instances run side by side.
  pools = { for role, each in local.pools_per_instance : role => 2 * each * local.most_instances[role] }
  # For one-off tasks, the checks on a rebuild's sessions, the rotation function, analysts and RDS itself.
  reserved_connections = 40
  # `command` reads little from Postgres, and transfers at most four snapshots at once. `query` gets what is left.
  fixed_pool_sizes = { command = 4, projector = 16 }
  left_for_query   = local.max_connections - local.reserved_connections - sum([for role, size in local.fixed_pool_sizes : size * local.pools[role]])
  pool_sizes       = merge(local.fixed_pool_sizes, { query = max(4, min(16, floor(local.left_for_query / local.pools.query))) })
  peak_connections = local.reserved_connections + sum([
    for role, size in local.pool_sizes : local.pools[role] * tonumber(lookup(var.settings, "USHER_POSTGRES__MAX_CONNECTIONS", size))
  ])

  visitors = max(values(var.expected_visitors)...)
  # MiB per million visitors (docs/operate/sizing.md, docs/audit/check.md). Another 512 are for the process and
  # Datadog's sidecars.
  memory_needed = { for role, mib in { command = 210, projector = 70, watch = 240 } : role => ceil(512 + mib * local.visitors / 1e6) }
  short_of_memory = [
    for role, mib in local.memory_needed : "tasks.${role}.memory to at least ${mib}" if var.sizes[role].memory < mib
  ]
  # The cost model's peak for a crowd that arrives within ten minutes: the last arrivals, plus the polls of everyone else.
  edge_requests_per_second = ceil(0.08 * local.visitors)
}

check "database_has_enough_connections" {
  assert {
    condition     = local.peak_connections <= local.max_connections
    error_message = "A release at full scale can open ${local.peak_connections} Postgres connections, but ${var.database_class} allows about ${local.max_connections}. Raise postgres.instance_class or lower most_instances in `sizes`, or lower USHER_POSTGRES__MAX_CONNECTIONS if `settings` has it."
  }
}

check "tasks_have_enough_memory" {
  assert {
    condition     = length(local.short_of_memory) == 0
    error_message = "For ${local.visitors} visitors, raise ${join(" and ", local.short_of_memory)} in `sizes`."
  }
}

check "redis_is_not_burstable" {
  assert {
    condition     = local.visitors <= 2e6 || !startswith(var.redis_node_type, "cache.t")
    error_message = "${var.redis_node_type} is too small for ${local.visitors} visitors. Set redis_node_type in `sizes` to cache.m7g.large or larger."
  }
}

check "cloudfront_quota_allows_the_crowd" {
  assert {
    condition     = local.edge_requests_per_second <= var.cloudfront_request_quota
    error_message = "${local.visitors} visitors send up to ${local.edge_requests_per_second} requests a second, but CloudFront's quota is ${var.cloudfront_request_quota}. Ask AWS to raise \"Requests per second per distribution\", then set cloudfront_request_quota."
  }
}
