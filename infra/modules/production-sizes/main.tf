# The sizes of prod, which a standby region must match.

locals {
  # Every field of `sizes`. The defaults are for two million visitors at most.
  defaults = {
    "redis_node_type"         = "cache.t4g.medium"
    "postgres.instance_class" = "db.t4g.large"
    "postgres.storage_gb"     = 100
    "kafka.instance_type"     = "kafka.m7g.large"
    "kafka.storage_max_gb"    = 2000
    "most_instances.command"  = 8
    "most_instances.query"    = 40
    "tasks.command.cpu"       = 1024
    "tasks.command.memory"    = 4096
    "tasks.command.count"     = 2
    "tasks.query.cpu"         = 512
    "tasks.query.memory"      = 2048
    "tasks.query.count"       = 2
    "tasks.projector.cpu"     = 1024
    "tasks.projector.memory"  = 2048
    "tasks.projector.count"   = 2
    "tasks.watch.cpu"         = 256
    "tasks.watch.memory"      = 1024
    "tasks.watch.count"       = 1
    "tasks.migrate.cpu"       = 256
    "tasks.migrate.memory"    = 512
  }

  # Each step replaces one level of nesting with dotted names. Null means the default.
  one_level = merge([
    for name, value in merge(var.sizes, {}) : try({ for field in keys(value) : "${name}.${field}" => value[field] }, { (name) = value })
  ]...)
  two_levels = merge([
    for name, value in local.one_level : try({ for field in keys(value) : "${name}.${field}" => value[field] }, { (name) = value })
  ]...)
  given   = { for name, value in local.two_levels : name => value if value != null }
  unknown = setsubtract(keys(local.given), keys(local.defaults))
  size    = merge(local.defaults, local.given)

  tasks = { for role in ["command", "query", "projector", "watch", "migrate"] : role => {
    for field in ["cpu", "memory", "count"] : field => tonumber(lookup(local.size, "tasks.${role}.${field}", 0))
  } }

  # The memory in MiB that Fargate offers for each number of CPU units.
  fargate = {
    256   = [512, 1024, 2048]
    512   = range(1024, 4097, 1024)
    1024  = range(2048, 8193, 1024)
    2048  = range(4096, 16385, 1024)
    4096  = range(8192, 30721, 1024)
    8192  = range(16384, 61441, 4096)
    16384 = range(32768, 122881, 8192)
  }
  unavailable = [
    for role, it in local.tasks :
    "${role} with cpu = ${it.cpu} and memory = ${it.memory}. ${try("Its memory can be ${join(", ", local.fargate[it.cpu])}", "cpu can be ${join(", ", [for power in range(8, 15) : pow(2, power)])}")}."
    if !try(contains(local.fargate[it.cpu], it.memory), false)
  ]
}
