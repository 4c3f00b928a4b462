variable "name" {
  description = "The prefix of resource names, e.g. usher-prod."
  type        = string
}

variable "region" {
  description = "The AWS region of the VPC."
  type        = string
}

variable "cidr" {
  description = "The VPC's address range: a /16 that no peered network uses."
  type        = string
  validation {
    condition     = can(cidrnetmask(var.cidr)) && endswith(var.cidr, "/16")
    error_message = "A network is a /16, like 10.40.0.0/16."
  }
}

variable "zones" {
  description = "Three availability zones of the region: the log has a copy in each."
  type        = list(string)
  validation {
    condition     = length(distinct(var.zones)) == 3
    error_message = "Three different zones are needed: of three copies of the log, two must survive a lost zone."
  }
}

variable "exit_in_each_zone" {
  description = "Whether each availability zone has its own NAT gateway. A shared one costs a third."
  type        = bool
}

variable "key_arn" {
  description = "The ARN of the KMS key that encrypts the flow log of rejected traffic."
  type        = string
}
