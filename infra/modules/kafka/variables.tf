variable "name" {
  description = "What all parts are called, e.g. usher-prod."
  type        = string
}

variable "instance_type" {
  description = "What each of the three brokers runs on."
  type        = string
  validation {
    condition     = startswith(var.instance_type, "kafka.")
    error_message = "A standard broker's type begins with kafka., like kafka.m7g.large. The settings of express brokers do not fit."
  }
}

variable "storage_gb" {
  description = "What each broker begins with."
  type        = number
}

variable "storage_max_gb" {
  description = "What each broker may grow to."
  type        = number
}

variable "subnets" {
  description = "One subnet in each of three zones."
  type        = list(string)
  validation {
    condition     = length(var.subnets) == 3
    error_message = "Three brokers in three zones need three subnets."
  }
}

variable "security_group" {
  description = "Who may talk to the brokers."
  type        = string
}

variable "key_arn" {
  description = "The key that the log is encrypted with."
  type        = string
}
