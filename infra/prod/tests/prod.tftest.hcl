mock_provider "aws" {
  source = "../mocks"
}

mock_provider "datadog" {}

variables {
  region               = "eu-central-1"
  zones                = ["eu-central-1a", "eu-central-1b", "eu-central-1c"]
  zone                 = "example.com"
  domain               = "tickets.example.com"
  image                = "123456789012.dkr.ecr.eu-central-1.amazonaws.com/usher@sha256:0000000000000000000000000000000000000000000000000000000000000000"
  sizes                = { tasks = { migrate = { memory = 1024 } } }
  alarm_mail           = ["on-call@example.com"]
  analyst_replica      = true
  expected_visitors    = { default = 20000, premiere = 400000 }
  second_region        = "eu-west-1"
  followed_by          = { peering = "pcx-0123456789abcdef0", cidr = "10.42.0.0/16", follower = "eu-west-1/usher-dr-log" }
  api_keys             = [{ name = "box-office", kind = "operator", sha256 = "dbf21ec8d91894c9fe14612b344c2a9530c24c2020f678218d10b03d94971ad4" }]
  requests_per_address = 1500000
  datadog = {
    site           = "ap1.datadoghq.com"
    key_secret_arn = "arn:aws:secretsmanager:eu-central-1:123456789012:secret:datadog"
    slack          = { account = "example", channel = "tickets" }
    on_call        = ["pagerduty-usher"]
    percentiles    = true
  }
}

run "prod_serves_at_the_public_domain" {
  assert {
    condition     = output.address == "https://tickets.example.com/"
    error_message = "Visitors go to the public name."
  }
}
