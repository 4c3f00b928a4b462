# Lets Datadog read the managed servers' CloudWatch metrics and send alerts to Slack. usher's own metrics come from the
# Datadog sidecar in each task (modules/services).

terraform {
  required_providers {
    datadog = { source = "datadog/datadog" }
  }
}

data "aws_caller_identity" "this" {}

locals {
  # The integration names a channel with its `#`, and a monitor's message without.
  slack_channel = trimprefix(var.slack.channel, "#")

  # The AWS account from which each site reads metrics. Datadog lists them in its manual setup guide for AWS.
  datadog_accounts = {
    "datadoghq.com"     = "464622532012"
    "us3.datadoghq.com" = "464622532012"
    "us5.datadoghq.com" = "464622532012"
    "datadoghq.eu"      = "464622532012"
    "ap1.datadoghq.com" = "417141415827"
    "ap2.datadoghq.com" = "412381753143"
    "uk1.datadoghq.com" = "117348461845"
    "ddog-gov.com"      = "392588925713"
  }
}

# Creating it fails if Datadog already lists the channel. docs/operate/aws/alerts.md says how to import it.
resource "datadog_integration_slack_channel" "alarms" {
  account_name = var.slack.account
  channel_name = "#${local.slack_channel}"
  display {
    message  = true
    notified = true
    snapshot = true
    tags     = true
  }
}

resource "datadog_integration_aws_account" "this" {
  aws_account_id = data.aws_caller_identity.this.account_id
  aws_partition  = "aws"
  auth_config {
    aws_auth_config_role {
      role_name = "usher-datadog"
    }
  }
  aws_regions {
    include_only = distinct(concat(var.regions, ["us-east-1"]))
  }
  metrics_config {
    enabled                   = true
    automute_enabled          = false
    collect_cloudwatch_alarms = true
    collect_custom_metrics    = false
    namespace_filters {
      include_only = ["AWS/ApplicationELB", "AWS/CertificateManager", "AWS/CloudFront", "AWS/ECS", "AWS/ElastiCache", "AWS/Kafka", "AWS/Lambda", "AWS/RDS", "AWS/WAFV2"]
    }
  }
  resources_config {
    cloud_security_posture_management_collection = false
    extended_collection                          = false
  }
  logs_config {
    lambda_forwarder {}
  }
  traces_config {
    xray_services {}
  }
}

# The role with which Datadog's AWS account reads metrics. Assuming it requires our external id.
resource "aws_iam_role" "datadog" {
  name = "usher-datadog"
  assume_role_policy = jsonencode({
    Version = "2012-10-17"
    Statement = [{
      Effect    = "Allow"
      Action    = "sts:AssumeRole"
      Principal = { AWS = "arn:aws:iam::${local.datadog_accounts[var.site]}:root" }
      Condition = { StringEquals = { "sts:ExternalId" = datadog_integration_aws_account.this.auth_config.aws_auth_config_role.external_id } }
    }]
  })
}

resource "aws_iam_role_policy" "datadog" {
  name = "read-metrics"
  role = aws_iam_role.datadog.id
  policy = jsonencode({
    Version = "2012-10-17"
    Statement = [{
      Effect = "Allow"
      # These actions list resources, or do not support resource-level permissions.
      Action = [
        "cloudwatch:Describe*", "cloudwatch:GetMetricData", "cloudwatch:GetMetricStatistics", "cloudwatch:ListMetrics", "tag:GetResources",
        # Datadog gets the task counts, and tags that the monitors filter by, from the services' own APIs.
        "ecs:DescribeClusters", "ecs:DescribeServices", "ecs:ListClusters", "ecs:ListServices",
        "elasticache:DescribeCacheClusters", "elasticache:ListTagsForResource",
        "elasticloadbalancing:DescribeLoadBalancers", "elasticloadbalancing:DescribeTags",
        "rds:DescribeDBInstances", "rds:ListTagsForResource",
      ]
      Resource = "*"
    }]
  })
}

# Percentiles are off by default. They are a setting of the metric, so usher has to send it first.
resource "datadog_metric_tag_configuration" "latency" {
  count               = var.percentiles ? 1 : 0
  metric_name         = "usher.http_request_seconds"
  metric_type         = "distribution"
  tags                = ["env", "method", "role", "route", "status"]
  include_percentiles = true
}
