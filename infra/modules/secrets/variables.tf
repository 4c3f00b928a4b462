variable "name" {
  description = "What all parts are called, e.g. usher-prod."
  type        = string
}

variable "region" {
  description = "The region that the secrets are in."
  type        = string
}

variable "schedule" {
  description = "When secrets get new values, in UTC: a quiet hour, though nothing stops for it."
  type        = string
  default     = "cron(0 4 1 * ? *)"
}

variable "admin_schedule" {
  description = "When RDS rotates the database's admin password, in UTC. It must not overlap `schedule`."
  type        = string
  default     = "cron(0 3 ? * TUE *)"
}

variable "postgres" {
  description = "The database, and where its administrator's password is."
  type        = object({ host = string, admin_secret_arn = string })
}

variable "redis_user_arns" {
  description = "The users of Redis that get passwords."
  type        = list(string)
}

variable "network" {
  description = "Where the function runs that changes passwords."
  type        = object({ subnets = list(string), security_group = string })
}

variable "protected" {
  description = "Whether a deleted secret can be had back for a month."
  type        = bool
}

variable "key_arn" {
  description = "The key that secrets are encrypted with."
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
