output "repository" {
  description = "Where to push images."
  value       = module.images.url
}

output "connection" {
  description = "The connection with the source, which a person has to agree to once."
  value       = one(module.pipeline[*].connection_arn)
}

output "client_vpn" {
  description = "The Client VPN endpoint's id."
  value       = one(module.gitlab_network[*].client_vpn)
}
