variable "domain" {
  description = "The name that is certified."
  type        = string
}

variable "zone_id" {
  description = "The Route 53 zone that the name is in."
  type        = string
}

variable "region" {
  description = "Where it is used. CloudFront takes it from us-east-1."
  type        = string
}

variable "owns_dns" {
  description = "Whether it manages the domain's DNS records. A standby must not, or it would overwrite and delete prod's."
  type        = bool
  default     = true
}
