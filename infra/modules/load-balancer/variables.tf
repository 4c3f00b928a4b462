variable "name" {
  description = "The prefix of resource names, e.g. usher-prod."
  type        = string
  validation {
    condition     = length(var.name) <= 22
    error_message = "A load balancer's targets have names of at most 32 characters: usher-prod fits."
  }
}

variable "network_id" {
  description = "The id of the load balancer's VPC."
  type        = string
}

variable "subnets" {
  description = "The ids of the load balancer's private subnets, one in each availability zone."
  type        = list(string)
}

variable "security_group" {
  description = "The id of the load balancer's security group."
  type        = string
}

variable "certificate_arn" {
  description = "The ARN of the public hostname's certificate, in the load balancer's region."
  type        = string
}

variable "protected" {
  description = "Whether the load balancer has deletion protection."
  type        = bool
}
