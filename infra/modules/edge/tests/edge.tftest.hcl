mock_provider "aws" {
  source = "../../mocks"
}

variables {
  name               = "usher-test"
  domain             = "tickets.example.com"
  zone_id            = "Z1"
  answers_for_domain = true
  load_balancer_arn  = "arn:aws:elasticloadbalancing:eu-central-1:123456789012:loadbalancer/app/made-up/0123456789abcdef"
  load_balancer_host = "internal-usher.eu-central-1.elb.amazonaws.com"
}

run "error_responses_are_not_cached" {
  assert {
    condition     = alltrue([for error in aws_cloudfront_distribution.this.custom_error_response : error.error_caching_min_ttl == 0])
    error_message = "CloudFront would answer 503 for ten seconds more."
  }
}

run "rejects_a_rate_limit_too_low_for_a_shared_address" {
  command = plan
  variables {
    requests_per_address = 2000
  }
  expect_failures = [var.requests_per_address]
}
