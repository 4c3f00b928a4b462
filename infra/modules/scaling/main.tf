# Autoscaling by CPU usage, with a minimum instance count that follows the current and the expected crowd.

resource "aws_appautoscaling_target" "role" {
  for_each           = var.limits
  service_namespace  = "ecs"
  resource_id        = "service/${var.cluster}/${var.services[each.key]}"
  scalable_dimension = "ecs:service:DesiredCount"
  min_capacity       = each.value.least
  max_capacity       = each.value.most

  lifecycle {
    # The `ahead` function changes these at run time, and so does dev's nightly shutdown.
    ignore_changes = [min_capacity, suspended_state]
  }
}

resource "aws_appautoscaling_policy" "processor" {
  for_each           = aws_appautoscaling_target.role
  name               = "${var.name}-${each.key}-processor"
  policy_type        = "TargetTrackingScaling"
  service_namespace  = each.value.service_namespace
  resource_id        = each.value.resource_id
  scalable_dimension = each.value.scalable_dimension

  target_tracking_scaling_policy_configuration {
    target_value       = 50
    scale_out_cooldown = 30
    # Scale in slowly, because stopping an instance closes its event streams and hands over its partitions.
    scale_in_cooldown = 600
    predefined_metric_specification {
      predefined_metric_type = "ECSServiceAverageCPUUtilization"
    }
  }
}

locals {
  # RegisterScalableTarget checks that its caller has the ECS and CloudWatch permissions that scaling uses.
  rights = [
    { Action = ["application-autoscaling:RegisterScalableTarget"], Resource = [for target in aws_appautoscaling_target.role : target.arn] },
    { Action = ["ecs:DescribeServices", "ecs:UpdateService"], Resource = ["${replace(var.cluster_arn, ":cluster/", ":service/")}/*"] },
    # That permission check uses alarm names that AWS chooses, so the resource must be `*`.
    { Action = ["application-autoscaling:DescribeScalableTargets", "cloudwatch:DeleteAlarms", "cloudwatch:DescribeAlarms", "cloudwatch:PutMetricAlarm"], Resource = ["*"] },
  ]
}

module "ahead" {
  source       = "../function"
  name         = "${var.name}-ahead"
  description  = "Scales usher up before an opening starts, and for as long as visitors wait"
  file         = "ahead"
  key_arn      = var.key_arn
  alarm_topics = var.alarm_topics
  datadog      = var.datadog
  schedules    = { each-minute = { at = "rate(1 minute)", input = {} } }
  environment = {
    OPENINGS          = "https://${var.domain}/v1/openings"
    CLUSTER           = var.cluster
    LIMITS            = jsonencode(var.limits)
    EXPECTED          = jsonencode(var.expected)
    NAME              = var.name
    LOAD_BALANCER     = var.load_balancer_arn
    MAX_RESERVED_LCUS = var.max_reserved_lcus
  }
  rights = jsonencode(concat(local.rights, [
    { Action = ["ssm:GetParameters", "ssm:PutParameter"], Resource = [aws_ssm_parameter.hold_until.arn] },
    { Action = ["elasticloadbalancing:ModifyCapacityReservation"], Resource = [var.load_balancer_arn] },
    # This action does not support resource-level permissions.
    { Action = ["elasticloadbalancing:DescribeCapacityReservation"], Resource = ["*"] },
  ]))
}

# The time until which services must not scale in, so that they keep their capacity for the crowd of a new phase.
resource "aws_ssm_parameter" "hold_until" {
  name           = "/${var.name}/scaling/hold-until"
  type           = "String"
  insecure_value = "1970-01-01T00:00:00+00:00"

  lifecycle {
    # The `ahead` function updates the value at run time.
    ignore_changes = [insecure_value]
  }
}

locals {
  # The most load balancer capacity units (LCUs) that an opening reserves, computed as in functions/reservation.py.
  peak_lcus = min(ceil(max(values(var.expected)...) / 1000), var.max_reserved_lcus)
}

data "aws_servicequotas_service_quota" "reserved_lcus" {
  count        = local.peak_lcus >= 100 ? 1 : 0
  service_code = "elasticloadbalancing"
  quota_code   = "L-8A66D0E6"
}

check "quota_allows_the_reservation" {
  assert {
    condition     = alltrue([for quota in data.aws_servicequotas_service_quota.reserved_lcus : quota.value >= local.peak_lcus])
    error_message = "The largest opening reserves ${local.peak_lcus} load balancer capacity units, which exceeds the quota. Run: aws service-quotas request-service-quota-increase --service-code elasticloadbalancing --quota-code L-8A66D0E6 --desired-value ${local.peak_lcus}"
  }
}

# Every minute, the `ahead` function reports how many open queues have waiting visitors but admit nobody.
resource "aws_cloudwatch_metric_alarm" "line_stands_still" {
  alarm_name          = "${var.name}-line-stands-still"
  alarm_description   = "Visitors are waiting but nobody was admitted for five minutes, a draw is overdue, or the public address does not answer."
  namespace           = "usher"
  metric_name         = "LinesThatStandStill"
  dimensions          = { Environment = var.name }
  statistic           = "Maximum"
  period              = 60
  evaluation_periods  = 3
  comparison_operator = "GreaterThanThreshold"
  threshold           = 0
  treat_missing_data  = "breaching"
  alarm_actions       = var.alarm_topics
  ok_actions          = var.alarm_topics
}
