output "groups" {
  description = "The id of each component's security group, by its name in flows.json."
  value       = { for part, group in aws_security_group.part : part => group.id }
}
