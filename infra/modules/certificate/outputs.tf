output "arn" {
  description = "The ARN of the ACM certificate, available once it is validated."
  value       = aws_acm_certificate_validation.this.certificate_arn
}
