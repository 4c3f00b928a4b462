variable "region" {
  description = "The AWS region of dev and prod."
  type        = string
}

variable "second_region" {
  description = "The standby AWS region, to which images are replicated. Null: none."
  type        = string
  default     = null
}

variable "source_repository" {
  description = "The Git repository that the pipeline builds, as GROUP/PROJECT or OWNER/REPOSITORY. Null: no pipeline."
  type        = string
  default     = null
}

variable "gitlab" {
  description = "A self-managed GitLab's URL, and the network from which the pipeline reaches it (see modules/pipeline). Null: GitHub."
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
  description = "The account's monthly budget in US dollars, for cost alerts."
  type        = string
}

variable "budget_mail" {
  description = "Email addresses that receive budget alerts."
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
  description = "The name of the production ECS cluster that the pipeline releases to. It changes after a failback."
  type        = string
  default     = "usher-prod"
}
