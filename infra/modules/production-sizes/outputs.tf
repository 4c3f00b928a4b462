output "kafka" {
  description = "The Kafka brokers' instance type and storage. Their disks grow automatically, so the initial size is fixed."
  value       = { instance_type = local.size["kafka.instance_type"], storage_gb = 100, storage_max_gb = tonumber(local.size["kafka.storage_max_gb"]) }
}

output "redis" {
  description = "Redis's node type and number of nodes."
  value       = { node_type = local.size.redis_node_type, copies = 2 }
}

output "postgres" {
  description = "The database's instance class and storage, whether it has a standby, and its backup retention in days."
  value       = { instance_class = local.size["postgres.instance_class"], storage_gb = tonumber(local.size["postgres.storage_gb"]), standby = true, backup_days = 14 }
}

output "tasks" {
  description = "By role: CPU units, memory in MiB and the minimum instance count."
  value       = local.tasks

  precondition {
    condition     = length(local.unknown) == 0
    error_message = "`sizes` has no field ${join(", ", local.unknown)}. Its fields are: ${join(", ", keys(local.defaults))}."
  }
  precondition {
    condition     = length(local.unavailable) == 0
    error_message = "Fargate cannot run ${join(" Nor can it run ", local.unavailable)}"
  }
  precondition {
    condition     = alltrue([for role, it in local.tasks : it.count >= 1 if role != "migrate"])
    error_message = "Each `count` in `sizes` must be at least 1."
  }
}

output "most_instances" {
  description = "By role: the maximum instance count for autoscaling, which caps the cost."
  value       = { for role in ["command", "query"] : role => tonumber(local.size["most_instances.${role}"]) }
}
