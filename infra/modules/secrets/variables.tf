variable "name" {
  description = "The prefix of resource names, e.g. usher-prod."
  type        = string
}

variable "region" {
  description = "The AWS region of the secrets."
  type        = string
}

variable "schedule" {
  description = "The secrets' rotation schedule, in UTC. Choose a quiet hour, although rotation causes no downtime."
  type        = string
  default     = "cron(0 4 1 * ? *)"
}

variable "admin_schedule" {
  description = "When RDS rotates the database's admin password, in UTC. It must not overlap `schedule`."
  type        = string
  default     = "cron(0 3 ? * TUE *)"
}

variable "postgres" {
  description = "The database whose passwords are rotated, and the secret with its admin password."
  type        = object({ host = string, admin_secret_arn = string })
}

variable "redis_user_arns" {
  description = "The ARNs of the ElastiCache users whose passwords are rotated."
  type        = list(string)
}

variable "network" {
  description = "The subnets and security group of the rotation function."
  type        = object({ subnets = list(string), security_group = string })
}

variable "protected" {
  description = "Whether a deleted secret can be recovered for a month."
  type        = bool
}

variable "key_arn" {
  description = "The ARN of the KMS key that encrypts the secrets."
  type        = string
}

variable "second_region" {
  description = "The standby region, to which key rings and webhook receivers are replicated. Null: none."
  type        = string
  default     = null
}

variable "alarm_topics" {
  description = "SNS topics that are notified when a rotation fails."
  type        = list(string)
}
