variable "name" {
  description = "The prefix of resource names, e.g. usher-prod."
  type        = string
}

variable "region" {
  description = "The AWS region of the ECS services."
  type        = string
}

variable "image" {
  description = "usher's container image, by digest, because a tag can be moved."
  type        = string
  validation {
    condition     = can(regex("@sha256:[0-9a-f]{64}$", var.image))
    error_message = "Name the image by its digest: REPOSITORY@sha256:..., as `docker push` prints it."
  }
}

variable "repository_arn" {
  description = "The ARN of the ECR repository with usher's images."
  type        = string
}

variable "architecture" {
  description = "The CPU architecture of usher's image: X86_64, or ARM64, which costs a fifth less."
  type        = string
  validation {
    condition     = contains(["X86_64", "ARM64"], var.architecture)
    error_message = "An image is for X86_64 or ARM64."
  }
}

variable "sizes" {
  description = "By role: CPU units (1,024 per core), memory in MiB and the initial instance count."
  type = object({
    command   = object({ cpu = number, memory = number, count = number })
    query     = object({ cpu = number, memory = number, count = number })
    projector = object({ cpu = number, memory = number, count = number })
    watch     = optional(object({ cpu = number, memory = number, count = number }), { cpu = 256, memory = 1024, count = 1 })
    migrate   = optional(object({ cpu = number, memory = number, count = number }), { cpu = 256, memory = 512, count = 0 })
  })
}

variable "api_keys" {
  description = "The hashed API keys of operators and merchants, as in usher's setting auth.keys."
  type        = list(object({ name = string, kind = string, sha256 = string, prefixes = list(string), scopes = list(string) }))
  validation {
    condition     = alltrue([for key in var.api_keys : contains(["operator", "box-office", "door", "reader", "merchant", "channel"], key.kind) && can(regex("^[0-9a-f]{64}$", key.sha256))])
    error_message = "A key's kind is operator, box-office, door, reader, merchant or channel, and it is given by its hash: `usher key operator` prints it."
  }
}

variable "settings" {
  description = "Settings of usher for all roles. No secrets: those are in `secrets`."
  type        = map(string)
  validation {
    condition     = alltrue([for key in keys(var.settings) : startswith(key, "USHER_")])
    error_message = "Settings of usher begin with USHER_."
  }
}

variable "secrets" {
  description = "By role and purpose: the ARNs of the secrets that the role reads."
  type        = map(map(string))
}

variable "servers" {
  description = "The addresses of Kafka's brokers, Redis and Postgres."
  type        = object({ kafka = string, redis = string, postgres = string })
}

variable "domain" {
  description = "usher's public hostname, which every pass contains."
  type        = string
}

variable "kafka_arn" {
  description = "The ARN of the MSK cluster that stores the event log."
  type        = string
}

variable "subnets" {
  description = "The ids of the ECS tasks' private subnets, one in each availability zone."
  type        = list(string)
}

variable "security_groups" {
  description = "By role: the id of its security group."
  type        = map(string)
}

variable "target_groups" {
  description = "By role: the load balancer target groups that its tasks register with."
  type        = map(list(string))
}

variable "rollback_alarms" {
  description = "The names of the CloudWatch alarms that roll back a release in progress."
  type        = list(string)
}

variable "keep_logs_days" {
  description = "The number of days for which CloudWatch keeps the services' logs."
  type        = number
}

variable "key_arn" {
  description = "The ARN of the KMS key that encrypts the services' secrets and logs."
  type        = string
}

variable "datadog" {
  description = "Datadog's site, the secret with its API key, and the images of its agent and the log router. Null: no Datadog."
  type = object({
    site           = string
    key_secret_arn = string
    agent_image    = optional(string, "public.ecr.aws/datadog/agent:7")
    logs_image     = optional(string, "public.ecr.aws/aws-observability/aws-for-fluent-bit:3")
  })
  default = null
}

variable "cidr" {
  description = "The network's address range."
  type        = string
}

variable "start" {
  description = "Whether the services start when they are created."
  type        = bool
  default     = true
}

variable "standby" {
  description = "The standby's log follower, as REGION/CLUSTER. Null: none."
  type        = string
  default     = null
}

variable "backup" {
  description = "The ECS cluster that backs up the log in this region. Null: none."
  type        = string
  default     = null
}

variable "pool_sizes" {
  description = "By role: the size of its Postgres connection pools. Other roles have usher's default."
  type        = map(string)
  default     = {}
}
