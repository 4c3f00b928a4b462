# An alarm on the rule violations that `usher audit watch` logs. With Datadog, the logs go there, and a monitor pages.

locals {
  audit_logs = var.agents == null ? { rule-broken = var.audit_log_group } : {}
}

resource "aws_cloudwatch_log_metric_filter" "audit" {
  for_each       = local.audit_logs
  name           = "${var.name}-${each.key}"
  log_group_name = each.value
  pattern        = "\"A RULE WAS BROKEN\""
  metric_transformation {
    name      = "${var.name}-${each.key}"
    namespace = "usher"
    value     = "1"
  }
}

resource "aws_cloudwatch_metric_alarm" "audit" {
  for_each            = aws_cloudwatch_log_metric_filter.audit
  alarm_name          = each.value.name
  alarm_description   = "The audit found a rule violation. The log group ${each.value.log_group_name} names it, and `usher audit report` shows who was affected. Pause the opening if violations continue."
  namespace           = each.value.metric_transformation[0].namespace
  metric_name         = each.value.metric_transformation[0].name
  statistic           = "Sum"
  period              = 300
  evaluation_periods  = 1
  comparison_operator = "GreaterThanThreshold"
  threshold           = 0
  treat_missing_data  = "notBreaching"
  alarm_actions       = var.alarm_topics
  ok_actions          = var.alarm_topics
}
