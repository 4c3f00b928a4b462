variable "name" {
  description = "The prefix of resource names, e.g. usher-prod."
  type        = string
}

variable "regions" {
  description = "The primary and the standby region."
  type        = list(string)
}

variable "percentiles" {
  description = "Whether to enable latency percentiles and their monitor."
  type        = bool
}

variable "slack" {
  description = "The Slack workspace, as named in Datadog's integration, and the channel that monitors notify."
  type        = object({ account = string, channel = string })
}

variable "on_call" {
  description = "The Datadog handles that urgent monitors also notify, such as pagerduty-usher or an email address."
  type        = list(string)
  default     = []
}

variable "site" {
  description = "Datadog's site, e.g. datadoghq.eu."
  type        = string
  validation {
    condition     = contains(keys(local.datadog_accounts), var.site)
    error_message = "Datadog's AWS account is known only for these sites: ${join(", ", keys(local.datadog_accounts))}."
  }
}
