variable "name" {
  description = "What all parts are called, e.g. usher-prod."
  type        = string
  validation {
    condition     = can(regex("^[a-z][a-z0-9-]{0,30}$", var.name))
    error_message = "A name has at most 31 of a-z, 0-9 and -, and begins with a letter."
  }
}

variable "node_type" {
  description = "What each copy runs on. A visitor in line needs some 300 bytes."
  type        = string
}

variable "copies" {
  description = "How many copies there are, with the first one. With two or more another takes over when one is lost."
  type        = number
  validation {
    condition     = var.copies >= 1 && var.copies <= 6
    error_message = "There are one to six copies."
  }
}

variable "users" {
  description = "Who signs in, by role, with what each may do, as Redis writes it."
  type        = map(string)
}

variable "subnets" {
  description = "One subnet in each zone."
  type        = list(string)
}

variable "security_group" {
  description = "Who may talk to it."
  type        = string
}

variable "key_arn" {
  description = "The key that it is encrypted with."
  type        = string
}

variable "maintenance_window" {
  description = "The weekly maintenance window, in UTC. Null: ElastiCache chooses."
  type        = string
  default     = null
}
