variable "name" {
  description = "The prefix of resource names, e.g. usher-prod."
  type        = string
}

variable "domain" {
  description = "usher's public hostname, from which the scaling function reads the openings."
  type        = string
}

variable "cluster" {
  description = "The name of the ECS cluster that runs usher's services."
  type        = string
}

variable "limits" {
  description = "By role: the minimum and maximum instance counts, and the number of visitors per instance."
  type        = map(object({ least = number, most = number, visitors_each = number }))
  validation {
    condition     = alltrue([for limit in values(var.limits) : limit.least >= 1 && limit.least <= limit.most && limit.visitors_each > 0])
    error_message = "The fewest instances are at least one and at most the most."
  }
}

variable "expected" {
  description = "The expected number of visitors by opening id, with `default` for all others."
  type        = map(number)
  validation {
    condition     = contains(keys(var.expected), "default")
    error_message = "Say with `default` how many visitors an opening has that is not named."
  }
}

variable "alarm_topics" {
  description = "SNS topics that are notified when the scaling function fails."
  type        = list(string)
}

variable "key_arn" {
  description = "The ARN of the KMS key that encrypts the Lambda function's settings and logs."
  type        = string
}

variable "cluster_arn" {
  description = "The ARN of the ECS cluster that runs usher's services."
  type        = string
}

variable "services" {
  description = "The ECS services' names by role. A scaling target needs its service to exist."
  type        = map(string)
}

variable "datadog" {
  description = "Datadog's site and API key. Null: no Datadog."
  type        = object({ site = string, key_secret_arn = string })
  default     = null
}

variable "load_balancer_arn" {
  description = "The load balancer whose capacity is reserved."
  type        = string
}

variable "max_reserved_lcus" {
  description = "The most load balancer capacity units to reserve for a large opening. 0: leave the reservation alone."
  type        = number
  validation {
    condition     = var.max_reserved_lcus == 0 || var.max_reserved_lcus >= 100
    error_message = "AWS reserves at least 100 capacity units. Set 0 to reserve none."
  }
}
