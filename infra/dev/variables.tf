variable "region" {
  description = "The region that it runs in."
  type        = string
}

variable "zones" {
  description = "Three availability zones of the region."
  type        = list(string)
}

variable "zone" {
  description = "The Route 53 zone that the public name is in, e.g. example.com."
  type        = string
}

variable "domain" {
  description = "The public name, e.g. dev.tickets.example.com."
  type        = string
}

variable "image" {
  description = "usher's image by its digest, for the first start. Later `infra/release` says what runs."
  type        = string
}

variable "api_keys" {
  description = "The keys of operators and merchants by their hashes; `usher key operator` prints one."
  type = list(object({
    name     = string
    kind     = string
    sha256   = string
    prefixes = optional(list(string), [])
    scopes   = optional(list(string), [])
  }))
}

variable "settings" {
  description = "More settings of usher, by their names in the environment. No secrets."
  type        = map(string)
  default     = {}
}

variable "time_zone" {
  description = "The time zone of those who work with it, e.g. Europe/Berlin."
  type        = string
}

variable "maintenance" {
  description = "When the four weekly hours of maintenance begin, in UTC: { day = \"tue\", hour = 1 }. By default on Tuesday, at night in the region."
  type        = object({ day = optional(string), hour = optional(number) })
  default     = {}
  nullable    = false
}
