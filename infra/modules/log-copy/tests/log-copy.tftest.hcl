mock_provider "aws" {
  source = "../../mocks"
}

variables {
  name    = "usher-dr-log"
  region  = "eu-west-1"
  network = { id = "vpc-2", subnets = ["subnet-1", "subnet-2", "subnet-3"], route_tables = ["rtb-1", "rtb-2", "rtb-3"] }
  from = {
    region     = "eu-central-1"
    network_id = "vpc-1"
    cidr       = "10.40.0.0/16"
    arn        = "arn:aws:kafka:eu-central-1:123456789012:cluster/usher-prod/11111111-2222-3333-4444-555555555555-1"
    brokers    = "b-1.usher.example:9098"
  }
  image          = "123456789012.dkr.ecr.eu-west-1.amazonaws.com/usher@sha256:0000000000000000000000000000000000000000000000000000000000000000"
  repository_arn = "arn:aws:ecr:eu-west-1:123456789012:repository/usher"
  settings       = {}
  alarm_mail     = ["on-call@example.com"]
  key_arn        = "arn:aws:kms:eu-west-1:123456789012:key/11111111-2222-3333-4444-555555555555"
}

run "without_target_brokers_one_task_follows_the_log" {
  assert {
    condition     = { for task, service in aws_ecs_service.task : task => service.desired_count } == { follow = 1 }
    error_message = "One task follows the log, and there is nothing to restore to."
  }
  assert {
    condition     = aws_ecs_service.task["follow"].deployment_maximum_percent == 100
    error_message = "Two tasks never write to one copy."
  }
  assert {
    condition = alltrue([
      for statement in jsondecode(aws_iam_role_policy.task["follow"].policy).Statement :
      !contains(statement.Action, "kafka-cluster:WriteData")
    ])
    error_message = "Who follows the log cannot write to it."
  }
  assert {
    condition     = alltrue([for alarm in aws_cloudwatch_metric_alarm.copy : alarm.actions_enabled])
    error_message = "A copy that stops is told of."
  }
}

run "with_target_brokers_following_stops_and_restore_is_manual" {
  variables {
    to = {
      region         = "eu-west-1"
      arn            = "arn:aws:kafka:eu-west-1:123456789012:cluster/usher-dr/11111111-2222-3333-4444-555555555555-1"
      brokers        = "b-1.other.example:9098"
      security_group = "sg-1"
    }
  }
  assert {
    condition     = { for task, service in aws_ecs_service.task : task => service.desired_count } == { follow = 0, restore = 0 }
    error_message = "As soon as there are new brokers nobody follows the old ones, and a person restores."
  }
  assert {
    condition = alltrue([
      for statement in jsondecode(aws_iam_role_policy.task["restore"].policy).Statement :
      !strcontains(jsonencode(statement.Resource), "usher-prod")
    ])
    error_message = "What restores does nothing to the lost region's log."
  }
}
