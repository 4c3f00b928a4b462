output "arn" {
  description = "The KMS key's ARN."
  value       = aws_kms_key.this.arn
}
