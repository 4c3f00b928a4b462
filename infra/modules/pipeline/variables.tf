variable "region" {
  description = "The AWS region of dev and prod."
  type        = string
}

variable "source_repository" {
  description = "The Git repository that the pipeline builds, as GROUP/PROJECT or OWNER/REPOSITORY."
  type        = string
}

variable "branch" {
  description = "The Git branch that the pipeline releases."
  type        = string
  default     = "main"
}

variable "gitlab" {
  description = <<-TEXT
    A self-managed GitLab's URL, and the VPC, subnets and security group from which the pipeline reaches it.
    `certificate` is its private CA's certificate in PEM, if it has one. Null: GitHub.
  TEXT
  type = object({
    url            = string
    network_id     = string
    subnets        = list(string)
    security_group = string
    certificate    = optional(string)
  })
  default = null
}

variable "repository" {
  description = "The URL and ARN of the ECR repository that the pipeline pushes images to."
  type        = object({ url = string, arn = string })
}

variable "key_arn" {
  description = "The ARN of the KMS key that encrypts the pipeline's artifacts and logs."
  type        = string
}

variable "production" {
  description = "The name of the ECS cluster that the pipeline's last stage releases to."
  type        = string
}

variable "gitlab_vpc" {
  description = "GitLab's own VPC, if it is peered with the one in `gitlab`."
  type        = string
  default     = null
}
