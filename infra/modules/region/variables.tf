variable "environment" {
  description = "What this usher is for: dev, prod or dr."
  type        = string
  validation {
    condition     = can(regex("^[a-z][a-z0-9]{1,11}$", var.environment))
    error_message = "An environment is 2 to 12 of a-z and 0-9, and begins with a letter."
  }
}

variable "region" {
  description = "The region that it runs in."
  type        = string
}

variable "zones" {
  description = "Three availability zones of the region."
  type        = list(string)
}

variable "cidr" {
  description = "The network's addresses, a /16."
  type        = string
}

variable "network" {
  description = "The network that it runs in, as modules/network has it. Null: one of its own."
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
  description = "The public name, e.g. tickets.example."
  type        = string
}

variable "zone_id" {
  description = "The Route 53 zone that the name is in."
  type        = string
}

variable "answers_for_domain" {
  description = "Whether visitors who ask for the name come here."
  type        = bool
  default     = true
}

variable "protected" {
  description = "Whether it refuses to be deleted, and survives the loss of a zone without anybody's help."
  type        = bool
}

variable "image" {
  description = "usher's image by its digest, for the first start. Later `infra/release` says what runs."
  type        = string
}

variable "repository_arn" {
  description = "The repository that images are in."
  type        = string
}

variable "architecture" {
  description = "What images are built for: X86_64 or ARM64."
  type        = string
  default     = "X86_64"
}

variable "kafka" {
  description = "The brokers' size."
  type        = object({ instance_type = string, storage_gb = number, storage_max_gb = number })
}

variable "redis" {
  description = "Redis's size, and how many copies there are."
  type        = object({ node_type = string, copies = number })
}

variable "postgres" {
  description = "The database's size, whether it has a standby, and for how many days it can be taken back."
  type        = object({ instance_class = string, storage_gb = number, standby = bool, backup_days = number })
}

variable "sizes" {
  description = "By role: processor (1,024 is a core), memory in MiB, and the fewest instances."
  type = object({
    command   = object({ cpu = number, memory = number, count = number })
    query     = object({ cpu = number, memory = number, count = number })
    projector = object({ cpu = number, memory = number, count = number })
    watch     = optional(object({ cpu = number, memory = number, count = number }), { cpu = 256, memory = 1024, count = 1 })
    migrate   = optional(object({ cpu = number, memory = number, count = number }), { cpu = 256, memory = 512, count = 0 })
  })
}

variable "most_instances" {
  description = "The most instances there may be of those that scale: what a crowd can cost at most."
  type        = object({ command = number, query = number })
}

variable "expected_visitors" {
  description = "How many visitors are expected, by the opening's id, and `default` for all others."
  type        = map(number)
}

variable "api_keys" {
  description = "The keys of operators and merchants, by their hashes, as usher's setting auth.keys has them."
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

variable "alarm_mail" {
  description = "Addresses that alarms are sent to."
  type        = list(string)
}

variable "datadog" {
  description = "Datadog's site, and where its API key is kept. Null: no Datadog."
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
