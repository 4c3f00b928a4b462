variable "name" {
  description = "The prefix of resource names, e.g. usher-prod."
  type        = string
}

variable "mail" {
  description = "Email addresses that receive alarms. Each must confirm its subscription first."
  type        = list(string)
}

variable "load_balancer" {
  description = "The load balancer's ARN suffix, which identifies it in CloudWatch metrics."
  type        = string
}

variable "key_arn" {
  description = "The ARN of the KMS key that encrypts alarm notifications."
  type        = string
}

variable "target_groups" {
  description = "By role: the name of its target group in metrics."
  type        = map(string)
}

variable "redis_nodes" {
  description = "The number of Redis nodes. Each reports its own memory usage."
  type        = number
}

variable "database" {
  description = "The database's memory, connection limit and initial storage, from which its thresholds follow."
  type        = object({ memory_gib = number, max_connections = number, storage_gb = number })
}
