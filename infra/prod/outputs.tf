output "address" {
  description = "Where visitors go."
  value       = module.usher.address
}

output "exit_addresses" {
  description = "The addresses that usher calls shops from."
  value       = module.usher.exit_addresses
}

output "edge" {
  description = "What CloudFront calls it, and its own name for it."
  value       = module.usher.edge
}

output "database_arn" {
  description = "What `dr` keeps backups of."
  value       = module.usher.database.arn
}

output "log" {
  description = "What `dr` follows."
  value       = module.usher.log
}
