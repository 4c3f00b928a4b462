# The standby region. It follows the primary's log and keeps its database backups. `infra/failover` turns it into a
# full deployment (docs/operate/aws/standby.md).

locals {
  name = "usher-${var.environment}"
  # A secret's replica has the same ARN, except for the region.
  datadog = var.datadog == null ? null : {
    site           = var.datadog.site
    key_secret_arn = replace(var.datadog.key_secret_arn, "/:secretsmanager:[^:]+:/", ":secretsmanager:${var.region}:")
  }
  prod_database = one([for it in var.prod_log.database[*] : {
    host       = it.host
    secret_arn = replace(it.secret_arn, "/:secretsmanager:[^:]+:/", ":secretsmanager:${var.region}:")
  }])
  # Once this region is production, the primary's network may be deleted, and no apply could peer with it again.
  peer = var.answers_for_domain ? null : var.prod_log
}

module "sizes" {
  source = "../modules/production-sizes"
  sizes  = var.sizes
}

# Checked on standby too: during a failover it is too late to ask for a quota.
module "preflight" {
  source         = "../modules/preflight"
  zones          = var.zones
  sizes          = module.sizes.tasks
  most_instances = module.sizes.most_instances
}

data "aws_ecr_repository" "usher" {
  name = "usher"
}

data "aws_route53_zone" "this" {
  name = var.zone
}

module "key" {
  source = "../modules/key"
  name   = "${local.name}-backups"
  region = var.region
}

module "network" {
  source = "../modules/network"
  name   = local.name
  region = var.region
  cidr   = var.cidr
  zones  = var.zones
  # On standby, losing a zone is not urgent, so one NAT gateway is enough.
  exit_in_each_zone = var.awake || var.drill
  key_arn           = module.key.arn
}

module "log_copy" {
  source         = "../modules/log-copy"
  name           = "${local.name}-log"
  region         = var.region
  from           = merge(var.prod_log, { database = local.prod_database })
  peer           = local.peer
  follow         = !var.answers_for_domain
  to             = one(concat(module.usher[*].restore_target, module.drill[*].restore_target))
  network        = { id = module.network.id, subnets = module.network.private_subnets, route_tables = module.network.private_route_tables }
  image          = var.image
  repository_arn = data.aws_ecr_repository.usher.arn
  settings       = var.settings
  alarm_mail     = var.alarm_mail
  key_arn        = module.key.arn
}

module "usher" {
  source               = "../modules/region"
  count                = var.awake ? 1 : 0
  environment          = var.environment
  protected            = true
  deletion_protection  = var.deletion_protection
  restore_from         = { backups_arn = local.backups_arn }
  price_class          = var.price_class
  requests_per_address = var.requests_per_address
  datadog              = local.datadog
  second_region        = var.second_region
  followed_by          = var.followed_by
  region               = var.region
  zones                = var.zones
  cidr                 = var.cidr
  network              = module.network
  domain               = var.domain
  zone_id              = data.aws_route53_zone.this.zone_id
  answers_for_domain   = var.answers_for_domain
  image                = var.image
  repository_arn       = data.aws_ecr_repository.usher.arn
  settings             = var.settings
  api_keys             = var.api_keys
  alarm_mail           = var.alarm_mail

  kafka                    = module.sizes.kafka
  redis                    = module.sizes.redis
  postgres                 = module.sizes.postgres
  sizes                    = module.sizes.tasks
  most_instances           = module.sizes.most_instances
  expected_visitors        = var.expected_visitors
  cloudfront_request_quota = var.cloudfront_request_quota
  maintenance              = var.maintenance
  max_reserved_lcus        = var.max_reserved_lcus
}

module "guard" {
  source   = "../modules/guard"
  for_each = toset(var.deletion_protection ? ["copies"] : [])
  ids      = [module.log_copy.file_system, module.key.arn]
}

# In older states, the guard also covers the replication of backups, and so refuses to start or end it. A guard's ids
# cannot change, but at an address without configuration it can be deleted.
moved {
  from = module.guard[0]
  to   = module.replaced_guard
}

check "primary_is_not_us_east_1" {
  assert {
    condition     = var.prod_log.region != "us-east-1"
    error_message = "A failover changes CloudFront, Route 53 and IAM, whose APIs are in us-east-1. It cannot run if that region is lost."
  }
}

check "primary_can_hand_over" {
  assert {
    condition     = var.prod_log.database != null
    error_message = "prod_log has no database, so a planned failover and a drill will refuse to run. See Upgrading from 0.3.0 in CHANGELOG.md."
  }
}
