variable "region" {
  description = "The region that dev and prod are in."
  type        = string
}

variable "second_region" {
  description = "The region that takes over when the first one is lost. It has the images, too. Null: none."
  type        = string
  default     = null
}

variable "source_repository" {
  description = "Where the source is, as GROUP/PROJECT or OWNER/REPOSITORY. Null: no pipeline."
  type        = string
  default     = null
}

variable "gitlab" {
  description = "A GitLab of your own, and the network that it is reached from (modules/pipeline). Null: GitHub."
  type = object({
    url            = string
    network_id     = optional(string)
    subnets        = optional(list(string))
    security_group = optional(string)
    certificate    = optional(string)
  })
  default = null
  validation {
    condition     = var.gitlab == null || var.gitlab_network != null || can(length(var.gitlab.subnets))
    error_message = "Set `gitlab_network`, or give `gitlab` the network_id, subnets and security_group of a VPC that reaches it."
  }
}

variable "budget_usd" {
  description = "What all of the account may cost a month before somebody is told."
  type        = string
}

variable "budget_mail" {
  description = "Who is told."
  type        = list(string)
}

variable "gitlab_network" {
  description = "Creates a network that is peered with GitLab's VPC, optionally with a Client VPN (docs/operate/aws/pipeline.md)."
  type = object({
    cidr  = optional(string, "10.39.0.0/24")
    zones = list(string)
    peer = object({
      vpc_id          = string
      route_tables    = list(string)
      security_group  = string
      private_zone_id = optional(string)
    })
    client_vpn = optional(object({
      server_certificate_arn = string
      client_ca_arn          = string
      client_cidr            = optional(string, "10.38.0.0/22")
    }))
  })
  default = null
}

variable "production" {
  description = "The cluster that the pipeline releases to. It changes after a failback."
  type        = string
  default     = "usher-prod"
}
