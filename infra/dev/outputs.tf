output "address" {
  description = "The deployment's public URL."
  value       = module.usher.address
}

output "exit_addresses" {
  description = "The public IP addresses of usher's outbound requests, for a shop's allowlist."
  value       = module.usher.exit_addresses
}
