# WAF rules against known attacks and request floods. Per-address join limits are left to usher, which can allow for
# shared addresses such as a school's.
#
# Sampling is off everywhere, because a sample keeps the `Authorization` header. Redaction applies only to the log.

locals {
  # AWS managed rule groups. Rules in `only_counted` count instead of block, because legitimate requests match them.
  managed = {
    AWSManagedRulesAmazonIpReputationList = { priority = 10, only_counted = [] }
    AWSManagedRulesKnownBadInputsRuleSet  = { priority = 20, only_counted = [] }
    AWSManagedRulesCommonRuleSet = {
      priority = 30
      only_counted = [
        # usher enforces its own size limits, which are higher. Operators upload seating plans of up to 15 MiB, pages
        # name up to 100 showings in a query string, and the gate passes on another site's URLs and cookies.
        "SizeRestrictions_BODY", "SizeRestrictions_QUERYSTRING", "SizeRestrictions_URIPATH", "SizeRestrictions_Cookie_HEADER",
        # Shops' API clients may send no User-Agent.
        "NoUserAgent_HEADER",
      ]
    }
  }
}

resource "aws_wafv2_web_acl" "this" {
  region = local.global
  name   = var.name
  scope  = "CLOUDFRONT"

  default_action {
    allow {}
  }

  rule {
    name     = "floods"
    priority = 0
    action {
      block {
        custom_response {
          response_code = 429
        }
      }
    }
    statement {
      rate_based_statement {
        limit                 = var.requests_per_address
        evaluation_window_sec = 300
        aggregate_key_type    = "IP"
      }
    }
    visibility_config {
      cloudwatch_metrics_enabled = true
      metric_name                = "floods"
      sampled_requests_enabled   = false
    }
  }

  dynamic "rule" {
    for_each = local.managed
    content {
      name     = rule.key
      priority = rule.value.priority
      override_action {
        none {}
      }
      statement {
        managed_rule_group_statement {
          vendor_name = "AWS"
          name        = rule.key
          dynamic "rule_action_override" {
            for_each = rule.value.only_counted
            content {
              name = rule_action_override.value
              action_to_use {
                count {}
              }
            }
          }
        }
      }
      visibility_config {
        cloudwatch_metrics_enabled = true
        metric_name                = rule.key
        sampled_requests_enabled   = false
      }
    }
  }

  visibility_config {
    cloudwatch_metrics_enabled = true
    metric_name                = var.name
    sampled_requests_enabled   = false
  }
}

# WAF requires the log group's name to start with `aws-waf-logs-`.
resource "aws_cloudwatch_log_group" "blocked" {
  region            = local.global
  name              = "aws-waf-logs-${var.name}"
  retention_in_days = 30
}

# Logs only blocked requests. Each entry has the client's address, so it must have no credential, and nothing that can
# name a queue ticket, a hold or a booking.
resource "aws_wafv2_web_acl_logging_configuration" "blocked" {
  region                  = local.global
  resource_arn            = aws_wafv2_web_acl.this.arn
  log_destination_configs = [aws_cloudwatch_log_group.blocked.arn]

  redacted_fields {
    uri_path {}
  }

  redacted_fields {
    query_string {}
  }

  dynamic "redacted_fields" {
    for_each = ["authorization", "cookie", "referer", "x-forwarded-uri"]
    content {
      single_header {
        name = redacted_fields.value
      }
    }
  }

  logging_filter {
    default_behavior = "DROP"
    filter {
      behavior    = "KEEP"
      requirement = "MEETS_ANY"
      condition {
        action_condition {
          action = "BLOCK"
        }
      }
    }
  }
}
