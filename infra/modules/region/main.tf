# A complete deployment in one region, from the VPC to the public domain. dev, prod and dr use it with different sizes.

locals {
  name = "usher-${var.environment}"
  # A standby is created stopped, and `infra/failover` starts it after the restore.
  is_standby = var.restore_from != null
  # The standby passes in its existing network, which it needs for the log copy before a failover.
  network = one(concat(var.network[*], module.network[*]))
  brokers = { region = var.region, arn = module.kafka.arn, brokers = module.kafka.brokers, security_group = module.firewall.groups["kafka"] }

  # Redis ACLs for the queue views. `query` reads them, and only the projector writes.
  redis_users = {
    query     = "on ~usher:* &usher:* -@all +@read +@connection +eval +evalsha +script|load +subscribe +unsubscribe +info"
    projector = "on ~usher:* &usher:* -@all +@read +@write +@connection +eval +evalsha +script|load +publish +info"
  }
}

# `infra/failover` leaves a parameter here when it stops this environment.
data "aws_ssm_parameters_by_path" "superseded" {
  path            = "/${local.name}/superseded"
  with_decryption = false

  lifecycle {
    postcondition {
      condition     = length(self.names) == 0
      error_message = "${local.name} was stopped by a failover. An apply would restart it on an outdated log and sell seats twice. See Failback in docs/operate/aws/failover.md."
    }
  }
}

module "capacity" {
  source                   = "../capacity"
  database_class           = var.postgres.instance_class
  redis_node_type          = var.redis.node_type
  sizes                    = var.sizes
  most_instances           = var.most_instances
  expected_visitors        = var.expected_visitors
  settings                 = var.settings
  cloudfront_request_quota = var.cloudfront_request_quota
}

module "maintenance" {
  source = "../maintenance"
  region = var.region
  start  = var.maintenance
}

module "key" {
  source = "../key"
  name   = local.name
  region = var.region
}

module "network" {
  source            = "../network"
  count             = var.network == null ? 1 : 0
  name              = local.name
  region            = var.region
  cidr              = var.cidr
  zones             = var.zones
  exit_in_each_zone = var.protected
  key_arn           = module.key.arn
}

module "firewall" {
  source     = "../firewall"
  name       = local.name
  network_id = local.network.id
}

module "kafka" {
  source         = "../kafka"
  name           = local.name
  instance_type  = var.kafka.instance_type
  storage_gb     = var.kafka.storage_gb
  storage_max_gb = var.kafka.storage_max_gb
  subnets        = local.network.data_subnets
  security_group = module.firewall.groups["kafka"]
  key_arn        = module.key.arn
}

module "redis" {
  source             = "../redis"
  name               = local.name
  node_type          = var.redis.node_type
  copies             = var.redis.copies
  users              = local.redis_users
  maintenance_window = module.maintenance.redis
  subnets            = local.network.data_subnets
  security_group     = module.firewall.groups["redis"]
  key_arn            = module.key.arn
}

module "postgres" {
  source              = "../postgres"
  name                = local.name
  instance_class      = var.postgres.instance_class
  storage_gb          = var.postgres.storage_gb
  standby             = var.postgres.standby
  restore_from        = var.restore_from
  analyst_replica     = var.analyst_replica
  backup_days         = var.postgres.backup_days
  windows             = module.maintenance.postgres
  protected           = var.protected
  deletion_protection = var.protected && var.deletion_protection
  subnets             = local.network.data_subnets
  security_group      = module.firewall.groups["postgres"]
  key_arn             = module.key.arn
}

module "secrets" {
  source          = "../secrets"
  name            = local.name
  region          = var.region
  postgres        = { host = module.postgres.host, admin_secret_arn = module.postgres.admin_secret_arn }
  schedule        = module.maintenance.rotation.usher
  admin_schedule  = module.maintenance.rotation.admin
  redis_user_arns = module.redis.user_arns
  second_region   = var.second_region
  alarm_topics    = [module.alarms.topic]
  network         = { subnets = local.network.private_subnets, security_group = module.firewall.groups["rotation"] }
  protected       = var.protected
  key_arn         = module.key.arn
}

module "certificate" {
  source   = "../certificate"
  domain   = var.domain
  zone_id  = var.zone_id
  region   = var.region
  owns_dns = !local.is_standby
}

module "load_balancer" {
  source          = "../load-balancer"
  name            = local.name
  network_id      = local.network.id
  subnets         = local.network.private_subnets
  security_group  = module.firewall.groups["load-balancer"]
  certificate_arn = module.certificate.arn
  protected       = var.protected && var.deletion_protection
}

module "edge" {
  source               = "../edge"
  name                 = local.name
  domain               = var.domain
  zone_id              = var.zone_id
  answers_for_domain   = var.answers_for_domain
  owns_dns             = !local.is_standby
  price_class          = var.price_class
  requests_per_address = var.requests_per_address
  load_balancer_arn    = module.load_balancer.arn
  load_balancer_host   = module.load_balancer.host
}

module "alarms" {
  source        = "../alarms"
  name          = local.name
  mail          = var.alarm_mail
  load_balancer = module.load_balancer.arn_suffix
  target_groups = module.load_balancer.target_group_suffixes
  redis_nodes   = var.redis.copies
  database      = merge(module.capacity.database, { storage_gb = var.postgres.storage_gb })
  key_arn       = module.key.arn
}

module "monitor" {
  source       = "../monitor"
  name         = local.name
  target_group = one(module.load_balancer.target_groups.projector)
  network      = { subnets = local.network.private_subnets, security_group = module.firewall.groups["monitor"] }
  agents       = var.datadog == null ? null : { cluster = module.services.cluster, cluster_arn = module.services.cluster_arn }
  alarm_topics = [module.alarms.topic]
  key_arn      = module.key.arn

  audit_log_group = module.services.log_groups.watch
}

module "services" {
  source          = "../services"
  name            = local.name
  region          = var.region
  image           = var.image
  repository_arn  = var.repository_arn
  architecture    = var.architecture
  sizes           = var.sizes
  pool_sizes      = module.capacity.pool_sizes
  start           = !local.is_standby
  standby         = try(var.followed_by.follower, null)
  backup          = one(module.backup[*].cluster)
  cidr            = var.cidr
  domain          = var.domain
  settings        = var.settings
  api_keys        = var.api_keys
  secrets         = module.secrets.by_role
  servers         = { kafka = module.kafka.brokers, redis = module.redis.host, postgres = module.postgres.host }
  kafka_arn       = module.kafka.arn
  subnets         = local.network.private_subnets
  security_groups = module.firewall.groups
  target_groups   = module.load_balancer.target_groups
  rollback_alarms = module.alarms.rollback
  keep_logs_days  = var.protected ? 365 : 30
  key_arn         = module.key.arn
  datadog         = var.datadog
}

# Scaling would start a standby's services before its log is restored.
module "scaling" {
  source            = "../scaling"
  count             = var.answers_for_domain ? 1 : 0
  name              = local.name
  domain            = var.domain
  cluster           = module.services.cluster
  cluster_arn       = module.services.cluster_arn
  services          = module.services.services
  datadog           = var.datadog
  expected          = var.expected_visitors
  load_balancer_arn = module.load_balancer.arn
  max_reserved_lcus = var.max_reserved_lcus
  alarm_topics      = [module.alarms.topic]
  key_arn           = module.key.arn
  limits = {
    # An opening has one writer. More instances batch its joins and heartbeats, and sign its receipts
    # (docs/operate/aws/scaling.md).
    command = { least = var.sizes.command.count, most = var.most_instances.command, visitors_each = 250000 }
    # Each instance holds 10,000 event streams. Other visitors poll, and CloudFront's cache serves most polls.
    query = { least = var.sizes.query.count, most = var.most_instances.query, visitors_each = 50000 }
  }
}

moved {
  from = module.scaling
  to   = module.scaling[0]
}

module "server_logs" {
  source       = "../server-logs"
  count        = var.datadog == null ? 0 : 1
  name         = local.name
  log_groups   = { kafka = module.kafka.log_group, redis = module.redis.log_group, postgresql = module.postgres.log_group }
  datadog      = var.datadog
  alarm_topics = [module.alarms.topic]
  key_arn      = module.key.arn
}

# MSK has no backups. This copy of the log survives the loss of the brokers, with or without a standby region.
module "backup" {
  source         = "../log-copy"
  count          = var.protected ? 1 : 0
  name           = "${local.name}-backup"
  region         = var.region
  from           = local.brokers
  to             = local.brokers
  follow         = var.answers_for_domain
  network        = { id = local.network.id, subnets = local.network.private_subnets, route_tables = local.network.private_route_tables }
  image          = var.image
  repository_arn = var.repository_arn
  architecture   = var.architecture
  settings       = var.settings
  alarm_mail     = var.alarm_mail
  key_arn        = module.key.arn
}

module "followed" {
  source                  = "../followed"
  count                   = var.followed_by == null ? 0 : 1
  by                      = var.followed_by
  brokers                 = { route_table = local.network.data_route_table, security_group = module.firewall.groups["kafka"] }
  database_security_group = module.firewall.groups["postgres"]
}

module "guard" {
  source = "../guard"
  count  = var.protected && var.deletion_protection ? 1 : 0
  ids = concat(
    [module.kafka.arn, module.postgres.arn, module.key.arn],
    [for ring in ["draw", "pass", "receipt"] : module.secrets.by_role.command[ring]],
  )
}

# Protects the log's backup from deletion. It is separate from the module `guard`, so that it stays in force when that
# one is removed to replace lost brokers.
module "backup_guard" {
  source = "../guard"
  count  = var.protected && var.deletion_protection ? 1 : 0
  ids    = module.backup[*].file_system
}
