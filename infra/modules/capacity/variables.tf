variable "database_class" {
  description = "The database's instance class, e.g. db.t4g.large."
  type        = string
  validation {
    condition     = can(regex("^db\\.[a-z][^.]*\\.\\d*[a-z]+", var.database_class))
    error_message = "An instance class looks like db.m7g.2xlarge."
  }
}

variable "redis_node_type" {
  description = "Redis's node type."
  type        = string
}

variable "sizes" {
  description = "By role: memory in MiB and the minimum instance count."
  type        = map(object({ memory = number, count = number }))
}

variable "most_instances" {
  description = "The maximum instance counts of the roles that autoscale."
  type        = object({ command = number, query = number })
}

variable "expected_visitors" {
  description = "The expected number of visitors by opening id, with `default` for all others."
  type        = map(number)
}

variable "settings" {
  description = "usher's settings, which may override the pool sizes."
  type        = map(string)
}

variable "cloudfront_request_quota" {
  description = "The requests per second that AWS allows the distribution."
  type        = number
}
