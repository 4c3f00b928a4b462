# Fails the plan if the zones or the account's quota would make the apply or a release fail halfway.

locals {
  # https://docs.aws.amazon.com/AmazonCloudFront/latest/DeveloperGuide/private-content-vpc-origins.html
  without_vpc_origins = ["apne1-az3", "apne2-az1", "cac1-az3", "use1-az3", "usw1-az2"]
  # Each account maps zone names to zone ids differently.
  usable_zones = [
    for name, id in zipmap(data.aws_availability_zones.all.names, data.aws_availability_zones.all.zone_ids) :
    name if !contains(local.without_vpc_origins, id)
  ]

  # The total is doubled because a release runs old and new instances side by side. It also runs `migrate`, whose count is 0.
  release_vcpus = var.other_vcpus + 2 * sum([for size in var.sizes : size.cpu * max(size.count, 1)]) / 1024
  peak_vcpus = var.other_vcpus + 2 * sum([
    for role, size in var.sizes : size.cpu * lookup(var.most_instances, role, max(size.count, 1))
  ]) / 1024
  quota = data.aws_servicequotas_service_quota.fargate.value
  raise = "aws service-quotas request-service-quota-increase --service-code fargate --quota-code L-3032A538 --desired-value ${ceil(local.peak_vcpus)}"
}

data "aws_availability_zones" "all" {
  filter {
    name   = "zone-type"
    values = ["availability-zone"]
  }
}

data "aws_servicequotas_service_quota" "fargate" {
  service_code = "fargate"
  quota_code   = "L-3032A538"
}

resource "terraform_data" "requirements" {
  lifecycle {
    precondition {
      condition     = length(setsubtract(var.zones, local.usable_zones)) == 0
      error_message = "CloudFront cannot reach a load balancer in ${join(", ", setsubtract(var.zones, local.usable_zones))}. Choose three of: ${join(", ", local.usable_zones)}."
    }
    precondition {
      condition     = local.quota >= local.release_vcpus
      error_message = "The Fargate quota is ${local.quota} vCPUs, and a release needs ${local.release_vcpus}. Run: ${local.raise}"
    }
  }
}

check "quota_allows_scaling" {
  assert {
    condition     = local.quota >= local.peak_vcpus
    error_message = "The Fargate quota is ${local.quota} vCPUs, and a release at full scale needs ${local.peak_vcpus}. Run: ${local.raise}"
  }
}
