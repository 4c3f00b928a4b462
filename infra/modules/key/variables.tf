variable "name" {
  description = "The prefix of resource names, e.g. usher-prod."
  type        = string
}

variable "region" {
  description = "The AWS region of the KMS key."
  type        = string
}
