# An ACM certificate, which renews automatically as long as its DNS validation record exists.

resource "aws_acm_certificate" "this" {
  region            = var.region
  domain_name       = var.domain
  validation_method = "DNS"

  lifecycle {
    create_before_destroy = true
  }
}

# Within an account, all certificates for one domain share the same validation record.
resource "aws_route53_record" "proof" {
  count           = var.owns_dns ? 1 : 0
  zone_id         = var.zone_id
  name            = one(aws_acm_certificate.this.domain_validation_options).resource_record_name
  type            = one(aws_acm_certificate.this.domain_validation_options).resource_record_type
  records         = [one(aws_acm_certificate.this.domain_validation_options).resource_record_value]
  ttl             = 300
  allow_overwrite = true
}

resource "aws_acm_certificate_validation" "this" {
  region                  = var.region
  certificate_arn         = aws_acm_certificate.this.arn
  validation_record_fqdns = var.owns_dns ? aws_route53_record.proof[*].fqdn : null
}

moved {
  from = aws_route53_record.proof
  to   = aws_route53_record.proof[0]
}
