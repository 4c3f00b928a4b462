variable "name" {
  description = "The prefix of resource names, e.g. usher-prod."
  type        = string
}

variable "domain" {
  description = "usher's public hostname, e.g. tickets.example.com."
  type        = string
}

variable "zone_id" {
  description = "The id of the Route 53 hosted zone that contains usher's hostname."
  type        = string
}

variable "answers_for_domain" {
  description = "Whether this deployment's CloudFront distribution serves the public hostname. Only one can at a time."
  type        = bool
}

variable "price_class" {
  description = "CloudFront's edge locations. PriceClass_100 has only Europe and North America."
  type        = string
  default     = "PriceClass_All"
  validation {
    condition     = contains(["PriceClass_100", "PriceClass_200", "PriceClass_All"], var.price_class)
    error_message = "There are PriceClass_100, PriceClass_200 and PriceClass_All."
  }
}

variable "requests_per_address" {
  description = <<-TEXT
    The firewall's limit of requests per IP address in five minutes. 2,000 visitors behind one address send about
    130,000 with server-sent events, and 700,000 if their proxy blocks those and they all poll. 190 venues behind one
    address, each with four consoles and a shared entrance, send up to 1,400,000.
  TEXT
  type        = number
  default     = 2000000
  nullable    = false
  validation {
    condition     = var.requests_per_address >= 700000
    error_message = "A school behind one address sends up to 700,000 requests in five minutes. Less would lock it out."
  }
}

variable "load_balancer_arn" {
  description = "The ARN of the load balancer that CloudFront forwards requests to."
  type        = string
}

variable "load_balancer_host" {
  description = "The load balancer's internal DNS name."
  type        = string
}

variable "owns_dns" {
  description = "Whether this module manages the hostname's DNS records. A standby must not, or it would overwrite and delete prod's."
  type        = bool
  default     = true
}
