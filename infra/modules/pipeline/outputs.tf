output "connection_arn" {
  description = "The ARN of the pipeline's connection to GitHub or GitLab. A person must approve it once."
  value       = aws_codeconnections_connection.source.arn
}
