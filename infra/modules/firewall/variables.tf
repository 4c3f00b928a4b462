variable "name" {
  description = "The prefix of resource names, e.g. usher-prod."
  type        = string
}

variable "network_id" {
  description = "The id of the VPC that contains the security groups."
  type        = string
}
