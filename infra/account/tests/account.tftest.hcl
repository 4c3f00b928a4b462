mock_provider "aws" {
  source = "../mocks"
}

# Distinct ARNs, so that tests can tell which role a project runs with.
override_resource {
  target = module.pipeline[0].aws_iam_role.build["check"]
  values = { arn = "arn:aws:iam::123456789012:role/check" }
}

override_resource {
  target = module.pipeline[0].aws_iam_role.build["image"]
  values = { arn = "arn:aws:iam::123456789012:role/image" }
}

override_resource {
  target = module.pipeline[0].aws_iam_role.build["dev-release"]
  values = { arn = "arn:aws:iam::123456789012:role/dev-release" }
}

override_resource {
  target = module.pipeline[0].aws_iam_role.build["release"]
  values = { arn = "arn:aws:iam::123456789012:role/release" }
}

variables {
  region            = "eu-central-1"
  second_region     = "eu-west-1"
  source_repository = "tickets/usher"
  budget_usd        = "1500"
  budget_mail       = ["platform@example.com"]
  gitlab = {
    url            = "https://gitlab.example.com"
    network_id     = "vpc-0123456789abcdef0"
    subnets        = ["subnet-0123456789abcdef0"]
    security_group = "sg-0123456789abcdef0"
  }
}

run "applies_with_a_peered_gitlab" {
  override_resource {
    target = module.gitlab_network.aws_subnet.this
    values = { id = "subnet-0123456789abcdef0" }
  }
  override_resource {
    target = module.gitlab_network.aws_security_group.client
    values = { id = "sg-0123456789abcdef0" }
  }
  variables {
    gitlab = { url = "https://gitlab.example.com" }
    gitlab_network = {
      zones = ["eu-central-1a", "eu-central-1b"]
      peer  = { vpc_id = "vpc-1", route_tables = ["rtb-1"], security_group = "sg-1", private_zone_id = "Z1" }
      client_vpn = {
        server_certificate_arn = "arn:aws:acm:eu-central-1:123456789012:certificate/server"
        client_ca_arn          = "arn:aws:acm:eu-central-1:123456789012:certificate/clients"
      }
    }
  }
}

run "self_hosted_gitlab_creates_a_connection" {
  assert {
    condition     = output.connection != null
    error_message = "There is a connection to agree to."
  }
}

run "applies_with_github" {
  variables {
    gitlab = null
  }
}

run "no_source_repository_creates_no_connection" {
  variables {
    source_repository = null
  }
  assert {
    condition     = output.connection == null
    error_message = "Whoever has no pipeline has no connection either."
  }
}
