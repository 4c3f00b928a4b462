# Sends the CloudWatch logs of the managed servers to Datadog.

data "aws_caller_identity" "this" {}

module "function" {
  source       = "../function"
  name         = "${var.name}-server-logs"
  description  = "Sends the logs of Kafka, Valkey and Postgres to Datadog"
  file         = "server_logs"
  key_arn      = var.key_arn
  environment  = { NAME = var.name }
  datadog      = var.datadog
  rights       = "[]"
  alarm_topics = var.alarm_topics
}

resource "aws_lambda_permission" "logs" {
  function_name  = module.function.name
  action         = "lambda:InvokeFunction"
  principal      = "logs.amazonaws.com"
  source_account = data.aws_caller_identity.this.account_id
}

resource "aws_cloudwatch_log_subscription_filter" "this" {
  for_each        = var.log_groups
  name            = each.key
  log_group_name  = each.value
  filter_pattern  = ""
  destination_arn = module.function.arn
  depends_on      = [aws_lambda_permission.logs]
}
