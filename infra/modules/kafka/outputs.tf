output "arn" {
  description = "The cluster."
  value       = aws_msk_cluster.this.arn
}

output "brokers" {
  description = "Where the brokers are, for clients that sign in by IAM."
  value       = aws_msk_cluster.this.bootstrap_brokers_sasl_iam
}

output "log_group" {
  description = "The brokers' CloudWatch log group."
  value       = aws_cloudwatch_log_group.brokers.name
}
