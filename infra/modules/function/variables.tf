variable "name" {
  description = "What the function is called, e.g. usher-prod-rotation."
  type        = string
}

variable "description" {
  description = "What it does."
  type        = string
}

variable "file" {
  description = "The file of infra/functions that it is in, without .py."
  type        = string
}

variable "timeout_s" {
  description = "How long it may take."
  type        = number
  default     = 60
}

variable "environment" {
  description = "Its settings. No secrets."
  type        = map(string)
  default     = {}
}

variable "rights" {
  description = "What it may do beside writing its log: a JSON list of statements, each with Action, Resource and perhaps Condition."
  type        = string
}

variable "network" {
  description = "Where it runs if it talks to servers inside the network."
  type        = object({ subnets = list(string), security_group = string })
  default     = null
}

variable "schedules" {
  description = "When it is called by itself, by a name, and with which input."
  type        = map(object({ at = string, input = map(string) }))
  default     = {}
}

variable "time_zone" {
  description = "The time zone that schedules mean."
  type        = string
  default     = "UTC"
}

variable "key_arn" {
  description = "The key that its settings and logs are encrypted with."
  type        = string
}

variable "alarm_topics" {
  description = "SNS topics that are notified when the function fails."
  type        = list(string)
}

variable "datadog" {
  description = "Datadog's site and API key, for a function that sends data there."
  type        = object({ site = string, key_secret_arn = string })
  default     = null
}
