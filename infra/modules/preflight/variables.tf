variable "zones" {
  description = "The deployment's availability zones."
  type        = list(string)
}

variable "sizes" {
  description = "By role: CPU units and the minimum instance count."
  type        = map(object({ cpu = number, count = number }))
}

variable "most_instances" {
  description = "By role: the maximum instance count."
  type        = map(number)
}

variable "other_vcpus" {
  description = "Fargate vCPUs that other environments use in the same region."
  type        = number
  default     = 0
}
