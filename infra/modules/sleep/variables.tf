variable "name" {
  description = "The prefix of resource names, e.g. usher-dev."
  type        = string
}

variable "cluster" {
  description = "The name of the ECS cluster that runs usher's services."
  type        = string
}

variable "scaling_rights" {
  description = "The IAM statements for scaling the cluster's services."
  type        = list(object({ Action = list(string), Resource = list(string) }))
}

variable "alarm_topics" {
  description = "SNS topics that are notified when the function fails."
  type        = list(string)
}

variable "counts" {
  description = "By role: the instance count while the environment is running."
  type        = map(number)
}

variable "database" {
  description = "The RDS instance's ARN and identifier."
  type        = object({ identifier = string, arn = string })
}

variable "sleeps_at" {
  description = "The schedule expression for stopping the environment."
  type        = string
  default     = "cron(0 20 ? * MON-FRI *)"
}

variable "wakes_at" {
  description = "The schedule expression for starting the environment. The database takes minutes, so allow half an hour before work."
  type        = string
  default     = "cron(30 7 ? * MON-FRI *)"
}

variable "time_zone" {
  description = "The time zone of the stop and start schedules, e.g. Europe/Berlin."
  type        = string
}

variable "key_arn" {
  description = "The ARN of the KMS key that encrypts the Lambda function's settings and logs."
  type        = string
}

variable "database_hours" {
  description = "The hours since Monday 00:00 UTC in which the database runs even though the services are stopped."
  type        = list(number)
  default     = []
}
