mock_provider "aws" {
  source = "../mocks"
}

# The same overrides as in infra/mocks, repeated with this root module's resource addresses.
override_resource {
  target = module.usher[0].module.load_balancer.aws_lb_target_group.role["command"]
  values = { arn = "arn:aws:elasticloadbalancing:eu-west-1:123456789012:targetgroup/command/0123456789abcdef" }
}

override_resource {
  target = module.usher[0].module.load_balancer.aws_lb_target_group.role["query"]
  values = { arn = "arn:aws:elasticloadbalancing:eu-west-1:123456789012:targetgroup/query/0123456789abcdef" }
}

override_resource {
  target = module.usher[0].module.load_balancer.aws_lb_target_group.role["updates"]
  values = { arn = "arn:aws:elasticloadbalancing:eu-west-1:123456789012:targetgroup/updates/0123456789abcdef" }
}

override_resource {
  target = module.usher[0].module.load_balancer.aws_lb_target_group.role["projector"]
  values = { arn = "arn:aws:elasticloadbalancing:eu-west-1:123456789012:targetgroup/projector/0123456789abcdef" }
}

override_resource {
  target = module.usher[0].module.load_balancer.aws_lb_target_group.role["watch"]
  values = { arn = "arn:aws:elasticloadbalancing:eu-west-1:123456789012:targetgroup/watch/0123456789abcdef" }
}

override_resource {
  target = module.usher[0].module.services.aws_iam_role.execution
  values = { arn = "arn:aws:iam::123456789012:role/start" }
}

override_resource {
  target = module.usher[0].module.backup[0].aws_iam_role.execution
  values = { arn = "arn:aws:iam::123456789012:role/start" }
}

variables {
  region            = "eu-west-1"
  zones             = ["eu-west-1a", "eu-west-1b", "eu-west-1c"]
  zone              = "example.com"
  domain            = "tickets.example.com"
  image             = "123456789012.dkr.ecr.eu-west-1.amazonaws.com/usher@sha256:0000000000000000000000000000000000000000000000000000000000000000"
  api_keys          = [{ name = "box-office", kind = "operator", sha256 = "dbf21ec8d91894c9fe14612b344c2a9530c24c2020f678218d10b03d94971ad4" }]
  sizes             = { tasks = { migrate = { memory = 1024 } } }
  alarm_mail        = ["on-call@example.com"]
  prod_database_arn = "arn:aws:rds:eu-central-1:123456789012:db:usher-prod"
  datadog           = { site = "datadoghq.eu", key_secret_arn = "arn:aws:secretsmanager:eu-central-1:123456789012:secret:datadog" }
  prod_log = {
    region     = "eu-central-1"
    network_id = "vpc-1"
    cidr       = "10.40.0.0/16"
    arn        = "arn:aws:kafka:eu-central-1:123456789012:cluster/usher-prod/11111111-2222-3333-4444-555555555555-1"
    brokers    = "b-1.usher.example:9098"
    database   = { host = "usher-prod.example", secret_arn = "arn:aws:secretsmanager:eu-central-1:123456789012:secret:usher-prod/handover/postgres-AbCdEf" }
  }
}

run "standby_has_no_cloudfront" {
  assert {
    condition     = output.edge == null
    error_message = "A standby has no CloudFront distribution."
  }
}

run "applies_for_a_drill" {
  variables {
    drill = true
  }
}

# This run also deletes the drill's deployment, as a real failover would if it began during a drill.
run "applies_when_activated" {
  variables {
    awake = true
  }
}

run "applies_when_serving_the_domain" {
  variables {
    awake              = true
    answers_for_domain = true
  }
}
