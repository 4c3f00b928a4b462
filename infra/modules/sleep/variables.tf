variable "name" {
  description = "What all parts are called, e.g. usher-dev."
  type        = string
}

variable "cluster" {
  description = "The cluster's name."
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
  description = "By role, how many instances are awake."
  type        = map(number)
}

variable "database" {
  description = "The database."
  type        = object({ identifier = string, arn = string })
}

variable "sleeps_at" {
  description = "When it goes to sleep."
  type        = string
  default     = "cron(0 20 ? * MON-FRI *)"
}

variable "wakes_at" {
  description = "When it wakes. A database needs some minutes, so half an hour before people come."
  type        = string
  default     = "cron(30 7 ? * MON-FRI *)"
}

variable "time_zone" {
  description = "The time zone of both, e.g. Europe/Berlin."
  type        = string
}

variable "key_arn" {
  description = "The key that the function's settings are encrypted with."
  type        = string
}

variable "database_hours" {
  description = "The hours since Monday 00:00 UTC in which the database runs even though the services are stopped."
  type        = list(number)
  default     = []
}
