# The deployment that `infra/failover --drill` creates and deletes. It is a separate module instance with its own name,
# so that a real failover cannot inherit its log or database, and it has no deletion protection.

module "drill" {
  source               = "../modules/region"
  count                = var.drill ? 1 : 0
  environment          = "drill"
  protected            = false
  restore_from         = { backups_arn = local.backups_arn }
  price_class          = var.price_class
  requests_per_address = var.requests_per_address
  region               = var.region
  zones                = var.zones
  cidr                 = var.cidr
  network              = module.network
  domain               = var.domain
  zone_id              = data.aws_route53_zone.this.zone_id
  answers_for_domain   = false
  image                = var.image
  repository_arn       = data.aws_ecr_repository.usher.arn
  settings             = var.settings
  api_keys             = var.api_keys
  alarm_mail           = []

  kafka                    = module.sizes.kafka
  redis                    = module.sizes.redis
  postgres                 = module.sizes.postgres
  sizes                    = module.sizes.tasks
  most_instances           = module.sizes.most_instances
  expected_visitors        = var.expected_visitors
  cloudfront_request_quota = var.cloudfront_request_quota
  maintenance              = var.maintenance
}
