output "repository" {
  description = "The URL of the ECR repository that usher's images are pushed to."
  value       = module.images.url
}

output "connection" {
  description = "The ARN of the pipeline's connection to GitHub or GitLab. A person must approve it once."
  value       = one(module.pipeline[*].connection_arn)
}

output "client_vpn" {
  description = "The Client VPN endpoint's id."
  value       = one(module.gitlab_network[*].client_vpn)
}
