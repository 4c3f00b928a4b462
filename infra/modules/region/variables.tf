variable "environment" {
  description = "The environment's name: dev, prod or dr."
  type        = string
  validation {
    condition     = can(regex("^[a-z][a-z0-9]{1,11}$", var.environment))
    error_message = "An environment is 2 to 12 of a-z and 0-9, and begins with a letter."
  }
}

variable "region" {
  description = "The AWS region of the deployment."
  type        = string
}

variable "zones" {
  description = "Three availability zones of the region."
  type        = list(string)
}

variable "cidr" {
  description = "The VPC's address range, a /16."
  type        = string
}

variable "network" {
  description = "An existing VPC to deploy into, as the outputs of modules/network. Null: a new one is created."
  type = object({
    id                   = string
    private_subnets      = list(string)
    data_subnets         = list(string)
    data_route_table     = string
    private_route_tables = list(string)
    exit_addresses       = list(string)
  })
  default = null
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
  default     = true
}

variable "protected" {
  description = "Whether the deployment is protected against deletion, and survives the loss of an availability zone automatically."
  type        = bool
}

variable "image" {
  description = "usher's container image by digest, for the first start. `infra/release` deploys later images."
  type        = string
}

variable "repository_arn" {
  description = "The ARN of the ECR repository with usher's images."
  type        = string
}

variable "architecture" {
  description = "The CPU architecture of usher's image: X86_64 or ARM64."
  type        = string
  default     = "X86_64"
}

variable "kafka" {
  description = "The Kafka brokers' instance type, and their initial and maximum storage."
  type        = object({ instance_type = string, storage_gb = number, storage_max_gb = number })
}

variable "redis" {
  description = "Redis's node type and number of nodes."
  type        = object({ node_type = string, copies = number })
}

variable "postgres" {
  description = "The database's instance class and storage, whether it has a standby, and its backup retention in days."
  type        = object({ instance_class = string, storage_gb = number, standby = bool, backup_days = number })
}

variable "sizes" {
  description = "By role: CPU units (1,024 per core), memory in MiB and the minimum instance count."
  type = object({
    command   = object({ cpu = number, memory = number, count = number })
    query     = object({ cpu = number, memory = number, count = number })
    projector = object({ cpu = number, memory = number, count = number })
    watch     = optional(object({ cpu = number, memory = number, count = number }), { cpu = 256, memory = 1024, count = 1 })
    migrate   = optional(object({ cpu = number, memory = number, count = number }), { cpu = 256, memory = 512, count = 0 })
  })
}

variable "most_instances" {
  description = "By role: the maximum instance count for autoscaling, which caps the cost."
  type        = object({ command = number, query = number })
}

variable "expected_visitors" {
  description = "The expected number of visitors by opening id, with `default` for all others."
  type        = map(number)
}

variable "api_keys" {
  description = "The hashed API keys of operators and merchants, as in usher's setting auth.keys."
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
  description = "Email addresses that receive alarms."
  type        = list(string)
}

variable "datadog" {
  description = "Datadog's site, and the secret with its API key. Null: no Datadog."
  type        = object({ site = string, key_secret_arn = string })
  default     = null
}

variable "second_region" {
  description = "The standby region, to which key rings and webhook receivers are replicated. Null: none."
  type        = string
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

variable "followed_by" {
  description = "The standby region that follows the log: its output `follows`. Null: none."
  type        = object({ peering = string, cidr = string, follower = optional(string) })
  default     = null
}

variable "restore_from" {
  description = "For a standby: the primary's replicated database backups."
  type        = object({ backups_arn = string })
  default     = null
}

variable "max_reserved_lcus" {
  description = "The most load balancer capacity units to reserve for a large opening. 0: leave the reservation alone."
  type        = number
  default     = 0
}

variable "analyst_replica" {
  description = "Whether Postgres has a read replica for analysts."
  type        = bool
  default     = false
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
