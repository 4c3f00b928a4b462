output "edge" {
  description = "The CloudFront distribution's id and hostname. Null until a failover creates it."
  value       = one(module.usher[*].edge)
}

output "follows" {
  description = "The standby's peering connection, address range and log follower, for prod's variable `followed_by`."
  value       = { peering = module.log_copy.peering, cidr = var.cidr, follower = "${var.region}/${module.log_copy.cluster}" }
}

output "failover" {
  description = "The configuration and state of the standby, which `infra/failover` reads."
  value = {
    name               = local.name
    region             = var.region
    primary            = { name = var.prod_log.name, region = var.prod_log.region }
    domain             = var.domain
    zone_id            = data.aws_route53_zone.this.zone_id
    answers_for_domain = var.answers_for_domain
    awake              = var.awake
    can_hand_over      = var.prod_log.database != null
    brokers            = one(concat(module.usher[*].log.arn, module.drill[*].log.arn))
    counts             = one(concat(module.usher[*].counts, module.drill[*].counts))
  }
}

output "exit_addresses" {
  description = "The public IP addresses of usher's outbound requests, for a shop's allowlist."
  value       = module.network.exit_addresses
}

output "log" {
  description = "For failback: the connection details of this region's event log, for the next standby's variable `prod_log`."
  value       = one(module.usher[*].log)
}

output "database_arn" {
  description = "For failback: the ARN of the database whose backups the next standby keeps."
  value       = one(module.usher[*].database.arn)
}
