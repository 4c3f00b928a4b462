output "groups" {
  description = "The names of the IAM groups for people."
  value       = [for group in aws_iam_group.this : group.name]
}
