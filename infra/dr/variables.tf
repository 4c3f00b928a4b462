variable "region" {
  description = "The AWS region of the standby."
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

variable "alarm_mail" {
  description = "Email addresses that receive alarms. Each must confirm its subscription first."
  type        = list(string)
}

variable "prod_database_arn" {
  description = "The ARN of the database whose backups are replicated to the standby: prod's output `database_arn`."
  type        = string
}

variable "prod_log" {
  description = "The connection details of the event log that the standby copies: prod's output `log`."
  type = object({
    name       = optional(string, "usher-prod")
    region     = string
    network_id = string
    cidr       = string
    arn        = string
    brokers    = string
    database   = optional(object({ host = string, secret_arn = string }))
  })
}

variable "awake" {
  description = "Whether the standby region runs a full deployment. `infra/failover` sets it."
  type        = bool
  default     = false
}

variable "drill" {
  description = "Whether the drill's deployment exists. `infra/failover --drill` sets it."
  type        = bool
  default     = false
  validation {
    condition     = !(var.drill && var.awake)
    error_message = "A drill cannot run during or after a failover."
  }
}

variable "answers_for_domain" {
  description = "Whether the public hostname has been moved to the standby. `infra/failover` sets it."
  type        = bool
  default     = false
}

variable "backups_arn" {
  description = "The database backups to restore if their replication has stopped. `infra/failover` sets it."
  type        = string
  default     = null
}

variable "environment" {
  description = "The environment's name, which follows `usher-` in resource names. A second standby, for failback, needs another."
  type        = string
  default     = "dr"
}

variable "cidr" {
  description = "The network's address range, a /16 that the primary does not use."
  type        = string
  default     = "10.42.0.0/16"
}

variable "expected_visitors" {
  description = "The expected number of visitors by opening id, with `default` for all others. Use prod's value."
  type        = map(number)
  default     = { default = 20000 }
}

variable "datadog" {
  description = "Datadog's site and the secret with its API key, which needs a replica in the standby region. Null: no Datadog."
  type        = object({ site = string, key_secret_arn = string })
  default     = null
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

variable "deletion_protection" {
  description = "Whether deleting the log, its backups and the keys is refused. See Teardown in docs/operate/aws/README.md."
  type        = bool
  default     = true
}

variable "second_region" {
  description = "For failback: the region to which key rings and webhook receivers are replicated."
  type        = string
  default     = null
}

variable "followed_by" {
  description = "The standby region that follows the log: its output `follows`. Null: none."
  type        = object({ peering = string, cidr = string, follower = optional(string) })
  default     = null
}

variable "max_reserved_lcus" {
  description = "The most load balancer capacity units to reserve for a large opening. 0: leave the reservation alone."
  type        = number
  default     = 2000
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
