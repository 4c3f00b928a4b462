variable "name" {
  description = "The ECR repository's name."
  type        = string
  default     = "usher"
}

variable "copied_to" {
  description = "The AWS region to which every image is replicated. Null: none."
  type        = string
  default     = null
}
