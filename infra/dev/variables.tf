variable "region" {
  description = "The AWS region of the deployment."
  type        = string
}

variable "zones" {
  description = "Three availability zones of the region."
  type        = list(string)
}

variable "zone" {
  description = "The name of the Route 53 hosted zone that contains usher's hostname, e.g. example.com."
  type        = string
}

variable "domain" {
  description = "usher's public hostname, e.g. dev.tickets.example.com."
  type        = string
}

variable "image" {
  description = "usher's container image by digest, for the first start. `infra/release` deploys later images."
  type        = string
}

variable "api_keys" {
  description = "The hashed API keys of operators and merchants. `usher key operator` generates one."
  type = list(object({
    name     = string
    kind     = string
    sha256   = string
    prefixes = optional(list(string), [])
    scopes   = optional(list(string), [])
  }))
}

variable "settings" {
  description = "Additional usher settings, by environment variable name. Do not include secrets."
  type        = map(string)
  default     = {}
}

variable "time_zone" {
  description = "The time zone in which dev shuts down for the night, e.g. Europe/Berlin."
  type        = string
}

variable "maintenance" {
  description = "When the four weekly hours of maintenance begin, in UTC: { day = \"tue\", hour = 1 }. By default on Tuesday, at night in the region."
  type        = object({ day = optional(string), hour = optional(number) })
  default     = {}
  nullable    = false
}
