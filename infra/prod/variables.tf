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
  description = "usher's public hostname, e.g. tickets.example.com."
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

variable "expected_visitors" {
  description = "The expected number of visitors by opening id, with `default` for all others."
  type        = map(number)
  default     = { default = 20000 }
}

variable "alarm_mail" {
  description = "Email addresses that receive alarms. Each must confirm its subscription first."
  type        = list(string)
}

variable "datadog" {
  description = <<-TEXT
    Datadog's site (e.g. datadoghq.eu), the secret with its API key, the Slack workspace and channel, and the
    on-call handles for urgent alerts. Set `percentiles` once usher has sent its first metrics. Null: no Datadog.
  TEXT
  type = object({
    site           = string
    key_secret_arn = string
    slack          = object({ account = string, channel = string })
    on_call        = optional(list(string), [])
    percentiles    = optional(bool, false)
  })
  default = null
}

variable "second_region" {
  description = "The standby region, to which key rings and webhook receivers are replicated. Null: none."
  type        = string
  default     = null
}

variable "followed_by" {
  description = "The standby region that follows the log: its output `follows`. Null: none."
  type        = object({ peering = string, cidr = string, follower = optional(string) })
  default     = null
}

variable "deletion_protection" {
  description = "Whether deleting the log, its backups and the keys is refused. See Teardown in docs/operate/aws/README.md."
  type        = bool
  default     = true
}

variable "requests_per_address" {
  description = "The firewall's limit of requests per IP address in five minutes. Null: 2,000,000. See docs/operate/aws/security.md."
  type        = number
  default     = null
}

variable "price_class" {
  description = "CloudFront's edge locations: PriceClass_All, PriceClass_200, or PriceClass_100 for Europe and North America only."
  type        = string
  default     = "PriceClass_All"
}

variable "max_reserved_lcus" {
  description = "The most load balancer capacity units to reserve for a large opening. 0: leave the reservation alone."
  type        = number
  default     = 2000
}

variable "analyst_replica" {
  description = "Whether Postgres has a read replica for analysts. Creating it takes extra steps: see docs/operate/aws/integrations.md."
  type        = bool
  default     = false
}

variable "sizes" {
  description = "Changes to the sizes of the servers and tasks, and to the instance caps. modules/production-sizes/main.tf has the fields."
  type        = any
  default     = {}
}

variable "cloudfront_request_quota" {
  description = "The requests per second that AWS allows the distribution. Change it after AWS has raised the quota."
  type        = number
  default     = 250000
}

variable "maintenance" {
  description = "When the four weekly hours of maintenance begin, in UTC: { day = \"tue\", hour = 1 }. By default on Tuesday, at night in the region."
  type        = object({ day = optional(string), hour = optional(number) })
  default     = {}
  nullable    = false
}
