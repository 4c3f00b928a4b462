variable "network" {
  description = "The settings of the network that is peered with GitLab's VPC: the variable `gitlab_network` of infra/account."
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
}

variable "key_arn" {
  description = "The ARN of the KMS key that encrypts the VPN's connection log."
  type        = string
}
