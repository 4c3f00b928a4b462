output "host" {
  description = "Where the copy is that may be written to."
  value       = aws_elasticache_replication_group.this.primary_endpoint_address
}

output "user_arns" {
  description = "Who signs in."
  value       = [for user in aws_elasticache_user.role : user.arn]
  # A user cannot be changed while its group is being attached.
  depends_on = [aws_elasticache_replication_group.this]
}

output "log_group" {
  description = "The engine's CloudWatch log group."
  value       = aws_cloudwatch_log_group.engine.name
}
