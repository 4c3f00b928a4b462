output "address" {
  description = "The deployment's public URL."
  value       = "https://${var.domain}/"
}

output "edge" {
  description = "The CloudFront distribution's id and hostname."
  value       = { distribution_id = module.edge.distribution_id, host = module.edge.host }
}

output "exit_addresses" {
  description = "The public IP addresses of usher's outbound requests, for a shop's allowlist."
  value       = local.network.exit_addresses
}

output "cluster" {
  description = "The name and ARN of the ECS cluster that runs usher's services."
  value       = { name = module.services.cluster, arn = module.services.cluster_arn }
}

output "database" {
  description = "The RDS instance's ARN and identifier."
  value       = { arn = module.postgres.arn, identifier = module.postgres.identifier }
}

output "restore_target" {
  description = "The brokers and the database that a failover restores to, as modules/log-copy needs them."
  value = merge(local.brokers, {
    database = { host = module.postgres.host, security_group = module.firewall.groups["postgres"], secret_arn = module.secrets.by_role.migrate.postgres, key_arn = module.key.arn }
  })
}

output "secrets" {
  description = "By role and purpose: the ARNs of the secrets that the role reads."
  value       = module.secrets.by_role
}

output "key_arn" {
  description = "The ARN of the KMS key that encrypts the deployment's data."
  value       = module.key.arn
}

output "counts" {
  description = "By role: the minimum instance count."
  value       = module.services.counts
}

output "scaling_rights" {
  description = "The IAM statements for scaling the services."
  value       = one(module.scaling[*].rights)
}

output "alarm_topic" {
  description = "The ARN of the SNS topic that alarms notify."
  value       = module.alarms.topic
}

output "log" {
  description = "The connection details of the event log, for a standby region to copy it."
  value = {
    name       = local.name
    region     = var.region
    network_id = local.network.id
    cidr       = var.cidr
    arn        = module.kafka.arn
    brokers    = module.kafka.brokers
    database   = one([for _ in var.second_region[*] : { host = module.postgres.host, secret_arn = module.secrets.by_role["handover"].postgres }])
  }
}

output "database_maintenance_hours" {
  description = "The hours since Monday 00:00 UTC in which the database must run for its maintenance."
  value       = module.maintenance.database_hours
}
