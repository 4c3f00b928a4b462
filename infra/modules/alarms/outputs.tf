output "topic" {
  description = "The ARN of the SNS topic that alarms notify."
  value       = aws_sns_topic.this.arn
}

output "rollback" {
  description = "The names of the CloudWatch alarms that roll back a release in progress."
  value       = [aws_cloudwatch_metric_alarm.failed_requests.alarm_name]
}
