output "host" {
  description = "The CloudFront distribution's own hostname."
  value       = aws_cloudfront_distribution.this.domain_name
}

output "distribution_id" {
  description = "The CloudFront distribution's id."
  value       = aws_cloudfront_distribution.this.id
}
