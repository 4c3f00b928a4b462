output "pool_sizes" {
  description = "By role: the size of its Postgres connection pools."
  value       = local.pool_sizes
}

output "database" {
  description = "The database's memory in GiB, and about how many connections it allows."
  value       = { memory_gib = local.database_gib, max_connections = local.max_connections }
}
