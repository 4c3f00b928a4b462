variable "name" {
  description = "What all parts are called, e.g. usher-prod."
  type        = string
}

variable "domain" {
  description = "The public name, e.g. tickets.example."
  type        = string
}

variable "zone_id" {
  description = "The Route 53 zone that the name is in."
  type        = string
}

variable "answers_for_domain" {
  description = "Whether visitors who ask for the name come here. One distribution at a time has it."
  type        = bool
}

variable "price_class" {
  description = "The edge locations to use. PriceClass_100 has only Europe and North America."
  type        = string
  default     = "PriceClass_All"
  validation {
    condition     = contains(["PriceClass_100", "PriceClass_200", "PriceClass_All"], var.price_class)
    error_message = "There are PriceClass_100, PriceClass_200 and PriceClass_All."
  }
}

variable "requests_per_address" {
  description = <<-TEXT
    Requests that one address may send in five minutes. A school of 2,000 who all wait behind one address sends some
    130,000 with server-sent events, and 700,000 where a proxy lets none through and all poll.
  TEXT
  type        = number
  default     = 1000000
  validation {
    condition     = var.requests_per_address >= 700000
    error_message = "A school behind one address sends up to 700,000 requests in five minutes. Less would lock it out."
  }
}

variable "load_balancer_arn" {
  description = "Where requests go."
  type        = string
}

variable "load_balancer_host" {
  description = "Its name inside the network."
  type        = string
}

variable "owns_dns" {
  description = "Whether it manages the domain's DNS records. A standby must not, or it would overwrite and delete prod's."
  type        = bool
  default     = true
}
