output "arn" {
  description = "The ARN of the MSK cluster that stores the event log."
  value       = aws_msk_cluster.this.arn
}

output "brokers" {
  description = "Kafka's bootstrap brokers, for clients that authenticate with IAM."
  value       = aws_msk_cluster.this.bootstrap_brokers_sasl_iam
}

output "log_group" {
  description = "The brokers' CloudWatch log group."
  value       = aws_cloudwatch_log_group.brokers.name
}
