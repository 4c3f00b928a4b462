variable "name" {
  description = "The prefix of resource names, e.g. usher-prod."
  type        = string
}

variable "instance_type" {
  description = "The instance type of each of the three Kafka brokers."
  type        = string
  validation {
    condition     = startswith(var.instance_type, "kafka.")
    error_message = "A standard broker's type begins with kafka., like kafka.m7g.large. The settings of express brokers do not fit."
  }
}

variable "storage_gb" {
  description = "Each broker's initial storage in GiB."
  type        = number
}

variable "storage_max_gb" {
  description = "The size in GiB up to which each broker's storage grows automatically."
  type        = number
}

variable "subnets" {
  description = "The ids of the brokers' subnets, one in each of three availability zones."
  type        = list(string)
  validation {
    condition     = length(var.subnets) == 3
    error_message = "Three brokers in three zones need three subnets."
  }
}

variable "security_group" {
  description = "The id of the brokers' security group."
  type        = string
}

variable "key_arn" {
  description = "The ARN of the KMS key that encrypts the brokers' storage."
  type        = string
}
