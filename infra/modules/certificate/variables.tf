variable "domain" {
  description = "The hostname that the certificate is issued for."
  type        = string
}

variable "zone_id" {
  description = "The id of the Route 53 hosted zone that contains usher's hostname."
  type        = string
}

variable "region" {
  description = "The AWS region of the certificate. CloudFront requires us-east-1."
  type        = string
}

variable "owns_dns" {
  description = "Whether this module manages the hostname's DNS records. A standby must not, or it would overwrite and delete prod's."
  type        = bool
  default     = true
}
