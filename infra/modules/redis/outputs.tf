output "host" {
  description = "The hostname of Redis's primary endpoint."
  value       = aws_elasticache_replication_group.this.primary_endpoint_address
}

output "user_arns" {
  description = "The ARNs of the ElastiCache users of usher's roles."
  value       = [for user in aws_elasticache_user.role : user.arn]
  # A user cannot be changed while its group is being attached.
  depends_on = [aws_elasticache_replication_group.this]
}

output "log_group" {
  description = "The name of the CloudWatch log group with Redis's engine log."
  value       = aws_cloudwatch_log_group.engine.name
}
