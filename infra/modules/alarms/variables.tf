variable "name" {
  description = "What all parts are called, e.g. usher-prod."
  type        = string
}

variable "mail" {
  description = "Addresses that alarms are sent to. Each gets a message to confirm first."
  type        = list(string)
}

variable "load_balancer" {
  description = "What metrics call the load balancer."
  type        = string
}

variable "key_arn" {
  description = "The key that messages are encrypted with."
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
