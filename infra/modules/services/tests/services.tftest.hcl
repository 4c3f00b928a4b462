mock_provider "aws" {
  source = "../../mocks"
}

variables {
  name            = "usher-test"
  region          = "eu-central-1"
  image           = "usher@sha256:0000000000000000000000000000000000000000000000000000000000000000"
  repository_arn  = "arn:aws:ecr:eu-central-1:123456789012:repository/usher"
  architecture    = "X86_64"
  domain          = "tickets.example.com"
  settings        = {}
  cidr            = "10.40.0.0/16"
  api_keys        = []
  servers         = { kafka = "kafka", redis = "redis", postgres = "postgres" }
  kafka_arn       = "arn:aws:kafka:eu-central-1:123456789012:cluster/usher/1"
  subnets         = ["subnet-1"]
  security_groups = { command = "sg-1", query = "sg-2", projector = "sg-3", watch = "sg-5", migrate = "sg-4" }
  target_groups   = {}
  rollback_alarms = []
  keep_logs_days  = 30
  key_arn         = "arn:aws:kms:eu-central-1:123456789012:key/11111111-2222-3333-4444-555555555555"
  sizes = {
    command   = { cpu = 256, memory = 512, count = 1 }
    query     = { cpu = 256, memory = 512, count = 1 }
    projector = { cpu = 256, memory = 512, count = 1 }
  }
  secrets = {
    command   = { postgres = "command/postgres", draw = "command/draw", pass = "command/pass" }
    query     = { postgres = "query/postgres", redis = "query/redis" }
    projector = { postgres = "projector/postgres", redis = "projector/redis", webhooks = "projector/webhooks" }
    migrate   = { postgres = "migrate/postgres" }
  }
}

run "query_role_has_no_access_to_kafka_or_signing_keys" {
  assert {
    condition     = !strcontains(aws_ecs_task_definition.role["query"].container_definitions, "KAFKA") && !strcontains(aws_iam_role_policy.task["query"].policy, "kafka")
    error_message = "A query instance has no way to the log."
  }
  assert {
    condition     = !strcontains(aws_iam_role_policy.task["query"].policy, "command/")
    error_message = "A query instance reads none of the writer's secrets."
  }
}

run "watch_role_has_no_write_access_and_no_secrets" {
  assert {
    condition     = !strcontains(aws_iam_role_policy.task["watch"].policy, "Write") && !strcontains(aws_iam_role_policy.task["watch"].policy, "secretsmanager")
    error_message = "It writes nothing, and needs no secret."
  }
}

run "no_role_may_use_transactions_without_an_events_topic" {
  assert {
    condition     = alltrue([for policy in aws_iam_role_policy.task : !strcontains(policy.policy, "TransactionalId")])
    error_message = "Publishing is off by default."
  }
}

run "an_events_topic_is_created_by_migrate_and_written_only_by_the_projector" {
  variables {
    settings = { USHER_KAFKA__EVENTS_TOPIC = "public-events" }
  }
  assert {
    condition = alltrue([
      for role, needed in {
        projector = ["ReadData", "WriteData", "DescribeTopicDynamicConfiguration", "DescribeTransactionalId", "AlterTransactionalId"]
        migrate   = ["CreateTopic", "DescribeTopic"]
        } : length(setsubtract(formatlist("kafka-cluster:%s", needed), flatten([
          for statement in jsondecode(aws_iam_role_policy.task[role].policy).Statement :
          statement.Action if strcontains(jsonencode(statement.Resource), "/public-events")
      ]))) == 0
    ])
    error_message = "A role lacks a permission that publishing needs."
  }
  assert {
    condition     = alltrue([for role in ["command", "query", "watch"] : !strcontains(aws_iam_role_policy.task[role].policy, "public-events")])
    error_message = "No other role has access to the topic."
  }
}

run "rejects_an_image_without_a_digest_and_an_unhashed_api_key" {
  command = plan
  variables {
    image    = "usher:latest"
    api_keys = [{ name = "operator-1", kind = "operator", sha256 = "usher_op_a-key", prefixes = [], scopes = [] }]
  }
  expect_failures = [var.image, var.api_keys]
}
