# The production environment. It has deletion protection, and survives the loss of a zone automatically.

data "aws_ecr_repository" "usher" {
  name = "usher"
}

data "aws_route53_zone" "this" {
  name = var.zone
}

module "sizes" {
  source = "../modules/production-sizes"
  sizes  = var.sizes
}

module "preflight" {
  source         = "../modules/preflight"
  zones          = var.zones
  sizes          = module.sizes.tasks
  most_instances = module.sizes.most_instances
  # The vCPUs of the account's quota that dev uses during a release.
  other_vcpus = 3
}

module "usher" {
  source               = "../modules/region"
  environment          = "prod"
  protected            = true
  deletion_protection  = var.deletion_protection
  price_class          = var.price_class
  requests_per_address = var.requests_per_address
  followed_by          = var.followed_by
  region               = var.region
  zones                = var.zones
  cidr                 = "10.40.0.0/16"
  domain               = var.domain
  zone_id              = data.aws_route53_zone.this.zone_id
  image                = var.image
  repository_arn       = data.aws_ecr_repository.usher.arn
  settings             = var.settings
  api_keys             = var.api_keys
  alarm_mail           = var.alarm_mail
  second_region        = var.second_region
  datadog              = var.datadog == null ? null : { site = var.datadog.site, key_secret_arn = var.datadog.key_secret_arn }

  kafka                    = module.sizes.kafka
  redis                    = module.sizes.redis
  postgres                 = module.sizes.postgres
  sizes                    = module.sizes.tasks
  most_instances           = module.sizes.most_instances
  expected_visitors        = var.expected_visitors
  cloudfront_request_quota = var.cloudfront_request_quota
  maintenance              = var.maintenance
  max_reserved_lcus        = var.max_reserved_lcus
  analyst_replica          = var.analyst_replica
}

check "releases_reach_the_standby" {
  assert {
    condition     = try(var.followed_by.follower != null, true)
    error_message = "followed_by has no follower, so releases do not update the standby. See Upgrading from 0.2.0 in CHANGELOG.md."
  }
}
