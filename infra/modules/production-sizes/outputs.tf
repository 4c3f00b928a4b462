# The sizes of prod, which a standby region must match.

output "kafka" {
  description = "The brokers."
  value       = { instance_type = "kafka.m7g.large", storage_gb = 100, storage_max_gb = 2000 }
}

output "redis" {
  description = "Valkey."
  value       = { node_type = "cache.t4g.medium", copies = 2 }
}

output "postgres" {
  description = "The database."
  value       = { instance_class = "db.t4g.large", storage_gb = 100, standby = true, backup_days = 14 }
}

output "tasks" {
  description = "By role: CPU units, memory in MiB and the minimum instance count."
  value = {
    command   = { cpu = 1024, memory = 4096, count = 2 }
    query     = { cpu = 512, memory = 2048, count = 2 }
    projector = { cpu = 1024, memory = 2048, count = 2 }
  }
}

output "most_instances" {
  description = "The upper limit for autoscaling, and so for the cost."
  value       = { command = 8, query = 40 }
}
