# The environment for developers and QA: a smaller prod that shuts down at night.

data "aws_ecr_repository" "usher" {
  name = "usher"
}

data "aws_route53_zone" "this" {
  name = var.zone
}

locals {
  sizes = {
    command   = { cpu = 512, memory = 1024, count = 1 }
    query     = { cpu = 256, memory = 1024, count = 1 }
    projector = { cpu = 256, memory = 1024, count = 1 }
    watch     = { cpu = 256, memory = 1024, count = 1 }
    migrate   = { cpu = 256, memory = 512, count = 0 }
  }
  most_instances = { command = 2, query = 4 }
}

module "preflight" {
  source         = "../modules/preflight"
  zones          = var.zones
  sizes          = local.sizes
  most_instances = local.most_instances
}

module "usher" {
  source         = "../modules/region"
  environment    = "dev"
  protected      = false
  region         = var.region
  zones          = var.zones
  cidr           = "10.41.0.0/16"
  domain         = var.domain
  zone_id        = data.aws_route53_zone.this.zone_id
  image          = var.image
  repository_arn = data.aws_ecr_repository.usher.arn
  settings       = var.settings
  api_keys       = var.api_keys
  alarm_mail     = []
  maintenance    = var.maintenance

  kafka             = { instance_type = "kafka.t3.small", storage_gb = 20, storage_max_gb = 100 }
  redis             = { node_type = "cache.t4g.micro", copies = 1 }
  postgres          = { instance_class = "db.t4g.small", storage_gb = 20, standby = false, backup_days = 1 }
  sizes             = local.sizes
  most_instances    = local.most_instances
  expected_visitors = { default = 1000 }
}

module "sleep" {
  source         = "../modules/sleep"
  name           = "usher-dev"
  cluster        = module.usher.cluster.name
  scaling_rights = module.usher.scaling_rights
  alarm_topics   = [module.usher.alarm_topic]
  counts         = { command = 1, query = 1, projector = 1, watch = 1 }
  database       = module.usher.database
  database_hours = module.usher.database_maintenance_hours
  time_zone      = var.time_zone
  key_arn        = module.usher.key_arn
}
