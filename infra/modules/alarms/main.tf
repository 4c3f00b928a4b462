# CloudWatch alarms, which work without Datadog. They notify by email or Slack, and roll back a bad release.

resource "aws_sns_topic" "this" {
  name              = "${var.name}-alarms"
  kms_master_key_id = var.key_arn
}

resource "aws_sns_topic_subscription" "mail" {
  for_each  = toset(var.mail)
  topic_arn = aws_sns_topic.this.arn
  protocol  = "email"
  endpoint  = each.key
}

# This alarm rolls a release back. It ignores event streams, which have their own target group.
resource "aws_cloudwatch_metric_alarm" "failed_requests" {
  alarm_name          = "${var.name}-failed-requests"
  alarm_description   = "usher answers more than 1% of requests with a 5xx status."
  comparison_operator = "GreaterThanThreshold"
  threshold           = 1
  evaluation_periods  = 3
  datapoints_to_alarm = 2
  treat_missing_data  = "notBreaching"
  alarm_actions       = [aws_sns_topic.this.arn]
  ok_actions          = [aws_sns_topic.this.arn]

  metric_query {
    id          = "percent"
    label       = "failed requests, in percent"
    expression  = "IF(asked > 100, 100 * failed / asked, 0)"
    return_data = true
  }

  dynamic "metric_query" {
    for_each = local.counts
    content {
      id         = metric_query.key
      expression = join(" + ", [for role in local.serving : "FILL(${metric_query.key}_${role}, 0)"])
    }
  }

  dynamic "metric_query" {
    for_each = setproduct(keys(local.counts), local.serving)
    content {
      id = join("_", metric_query.value)
      metric {
        namespace   = "AWS/ApplicationELB"
        metric_name = local.counts[metric_query.value[0]]
        dimensions  = { LoadBalancer = var.load_balancer, TargetGroup = var.target_groups[metric_query.value[1]] }
        period      = 60
        stat        = "Sum"
      }
    }
  }
}

locals {
  counts  = { failed = "HTTPCode_Target_5XX_Count", asked = "RequestCount" }
  serving = ["command", "query"]

  alarms = merge(
    {
      load-balancer-errors = {
        text       = "The load balancer answers with 5xx itself: no instance is registered, or instances do not respond."
        metric     = ["AWS/ApplicationELB", "HTTPCode_ELB_5XX_Count", "Sum"]
        dimensions = { LoadBalancer = var.load_balancer }
        when       = ["GreaterThanThreshold", 10]
        missing    = "notBreaching"
      }
    },
    # A target group without targets reports nothing, so missing data is an outage.
    { for role, group in var.target_groups : "${role}-down" => {
      text       = "No instance of ${role} is healthy."
      metric     = ["AWS/ApplicationELB", "HealthyHostCount", "Maximum"]
      dimensions = { LoadBalancer = var.load_balancer, TargetGroup = group }
      when       = ["LessThanThreshold", 1]
      missing    = "breaching"
    } },
    { for role, group in var.target_groups : "${role}-unhealthy" => {
      text       = "An instance of ${role} fails its health check. Its log gives the cause."
      metric     = ["AWS/ApplicationELB", "UnHealthyHostCount", "Minimum"]
      dimensions = { LoadBalancer = var.load_balancer, TargetGroup = group }
      when       = ["GreaterThanThreshold", 0]
      missing    = "notBreaching"
    } },
    { for index in range(1, var.redis_nodes + 1) : "redis-memory-${index}" => {
      text       = "Redis is over 80% full. At 100% the queues' views stop. Choose a larger node_type."
      metric     = ["AWS/ElastiCache", "DatabaseMemoryUsagePercentage", "Maximum"]
      dimensions = { CacheClusterId = format("%s-%03d", var.name, index) }
      when       = ["GreaterThanThreshold", 80]
      missing    = "notBreaching"
    } },
    # A service without running tasks reports nothing.
    { for role in ["command", "query", "projector", "watch"] : "${role}-cpu" => {
      text       = "${role} uses more than 80% of its CPU, or is not running."
      metric     = ["AWS/ECS", "CPUUtilization", "Average"]
      dimensions = { ClusterName = var.name, ServiceName = role }
      when       = ["GreaterThanThreshold", 80]
      missing    = "breaching"
    } },
    # The maximum, because the owner of a large opening needs more than the other instances.
    { for role in ["command", "query", "projector", "watch"] : "${role}-memory" => {
      text       = "An instance of ${role} uses more than 85% of its memory, and is killed at 100%. Raise tasks.${role}.memory in `sizes`."
      metric     = ["AWS/ECS", "MemoryUtilization", "Maximum"]
      dimensions = { ClusterName = var.name, ServiceName = role }
      when       = ["GreaterThanThreshold", 85]
      missing    = "notBreaching"
    } },
    local.postgres_alarms,
    local.kafka_alarms,
  )
}

resource "aws_cloudwatch_metric_alarm" "this" {
  for_each            = local.alarms
  alarm_name          = "${var.name}-${each.key}"
  alarm_description   = each.value.text
  namespace           = each.value.metric[0]
  metric_name         = each.value.metric[1]
  statistic           = each.value.metric[2]
  dimensions          = each.value.dimensions
  comparison_operator = each.value.when[0]
  threshold           = each.value.when[1]
  period              = 60
  evaluation_periods  = 3
  treat_missing_data  = each.value.missing
  alarm_actions       = [aws_sns_topic.this.arn]
  ok_actions          = [aws_sns_topic.this.arn]
}
