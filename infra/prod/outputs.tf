output "address" {
  description = "The deployment's public URL."
  value       = module.usher.address
}

output "exit_addresses" {
  description = "The public IP addresses of usher's outbound requests, for a shop's allowlist."
  value       = module.usher.exit_addresses
}

output "edge" {
  description = "The CloudFront distribution's id and hostname."
  value       = module.usher.edge
}

output "database_arn" {
  description = "The database's ARN, for the standby's variable `prod_database_arn`."
  value       = module.usher.database.arn
}

output "log" {
  description = "The connection details of the event log, for the standby's variable `prod_log`."
  value       = module.usher.log
}
