output "rights" {
  description = "The IAM statements that changing the scaling limits requires."
  value       = local.rights
}
