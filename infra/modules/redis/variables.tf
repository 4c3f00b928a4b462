variable "name" {
  description = "The prefix of resource names, e.g. usher-prod."
  type        = string
  validation {
    condition     = can(regex("^[a-z][a-z0-9-]{0,30}$", var.name))
    error_message = "A name has at most 31 of a-z, 0-9 and -, and begins with a letter."
  }
}

variable "node_type" {
  description = "Redis's node type. A visitor in the queue needs about 300 bytes."
  type        = string
}

variable "copies" {
  description = "The number of Redis nodes, including the primary. Two or more enable automatic failover."
  type        = number
  validation {
    condition     = var.copies >= 1 && var.copies <= 6
    error_message = "There are one to six copies."
  }
}

variable "users" {
  description = "By role: the permissions of its Redis user, as an ACL string."
  type        = map(string)
}

variable "subnets" {
  description = "The ids of the Redis nodes' subnets, one in each availability zone."
  type        = list(string)
}

variable "security_group" {
  description = "The id of the Redis nodes' security group."
  type        = string
}

variable "key_arn" {
  description = "The ARN of the KMS key that encrypts Redis's data."
  type        = string
}

variable "maintenance_window" {
  description = "The weekly maintenance window, in UTC. Null: ElastiCache chooses."
  type        = string
  default     = null
}
