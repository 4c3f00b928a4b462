# IAM permissions of each role: reading its own secrets, and the Kafka access that it needs.

module "kafka" {
  source      = "../kafka-resources"
  cluster_arn = var.kafka_arn
  settings    = var.settings
}

locals {
  read_topic  = ["kafka-cluster:DescribeTopic", "kafka-cluster:DescribeTopicDynamicConfiguration", "kafka-cluster:ReadData"]
  write_topic = concat(local.read_topic, ["kafka-cluster:WriteData"])

  # Each role's permissions on the Kafka cluster, topics and consumer groups.
  kafka = {
    command = [
      { Action = ["kafka-cluster:Connect", "kafka-cluster:DescribeCluster", "kafka-cluster:WriteDataIdempotently"], Resource = var.kafka_arn },
      { Action = local.write_topic, Resource = module.kafka.log },
      { Action = ["kafka-cluster:DescribeGroup", "kafka-cluster:AlterGroup"], Resource = module.kafka.groups.owners },
      { Action = ["kafka-cluster:DescribeGroup"], Resource = module.kafka.groups.reader },
    ]
    projector = concat([
      { Action = ["kafka-cluster:Connect", "kafka-cluster:DescribeCluster", "kafka-cluster:WriteDataIdempotently"], Resource = var.kafka_arn },
      { Action = local.read_topic, Resource = module.kafka.log },
      { Action = local.write_topic, Resource = module.kafka.dead_letters },
      { Action = ["kafka-cluster:DescribeGroup", "kafka-cluster:AlterGroup"], Resource = module.kafka.groups.projectors },
      { Action = ["kafka-cluster:DescribeGroup"], Resource = module.kafka.groups.reader },
      ], flatten([for events in module.kafka.events : [
        { Action = local.write_topic, Resource = events.topic },
        {
          Action   = ["kafka-cluster:DescribeTransactionalId", "kafka-cluster:AlterTransactionalId"]
          Resource = events.transactional_id
        },
    ]]))
    migrate = [
      { Action = ["kafka-cluster:Connect", "kafka-cluster:DescribeCluster"], Resource = var.kafka_arn },
      {
        Action   = ["kafka-cluster:CreateTopic", "kafka-cluster:DescribeTopic", "kafka-cluster:DescribeTopicDynamicConfiguration", "kafka-cluster:AlterTopicDynamicConfiguration"]
        Resource = concat(module.kafka.log, [module.kafka.dead_letters], module.kafka.events[*].topic)
      },
      # A new database gets the key revocations from the log.
      { Action = local.read_topic, Resource = module.kafka.log },
      { Action = ["kafka-cluster:DescribeGroup"], Resource = module.kafka.groups.reader },
    ]
    # `watch` reads the log and audits it continuously.
    watch = [
      { Action = ["kafka-cluster:Connect", "kafka-cluster:DescribeCluster"], Resource = var.kafka_arn },
      { Action = local.read_topic, Resource = module.kafka.log },
      { Action = ["kafka-cluster:DescribeGroup"], Resource = module.kafka.groups.reader },
    ]
    query = []
  }
}

resource "aws_iam_role" "task" {
  for_each = local.roles
  name     = "${var.name}-${each.key}"
  assume_role_policy = jsonencode({
    Version = "2012-10-17"
    Statement = [{
      Effect    = "Allow"
      Action    = "sts:AssumeRole"
      Principal = { Service = "ecs-tasks.amazonaws.com" }
    }]
  })
}

resource "aws_iam_role_policy" "task" {
  for_each = local.roles
  name     = "what-${each.key}-does"
  role     = aws_iam_role.task[each.key].id
  policy = jsonencode({
    Version = "2012-10-17"
    Statement = concat(
      [for rule in local.kafka[each.key] : merge({ Effect = "Allow" }, rule)],
      flatten([for secrets in [lookup(var.secrets, each.key, {})] : [
        { Effect = "Allow", Action = ["secretsmanager:GetSecretValue"], Resource = values(secrets) },
        {
          Effect    = "Allow"
          Action    = ["kms:Decrypt"]
          Resource  = var.key_arn
          Condition = { StringEquals = { "kms:ViaService" = "secretsmanager.${var.region}.amazonaws.com" } }
        },
      ] if length(secrets) > 0]),
    )
  })
}

# The ECS task execution role, which pulls the image, writes logs and reads the Datadog agent's API key. usher itself
# never runs with this role.
resource "aws_iam_role" "execution" {
  name = "${var.name}-start"
  assume_role_policy = jsonencode({
    Version = "2012-10-17"
    Statement = [{
      Effect    = "Allow"
      Action    = "sts:AssumeRole"
      Principal = { Service = "ecs-tasks.amazonaws.com" }
    }]
  })
}

resource "aws_iam_role_policy" "execution" {
  name = "start-tasks"
  role = aws_iam_role.execution.id
  policy = jsonencode({
    Version = "2012-10-17"
    Statement = concat(
      [
        # This action does not support resource-level permissions.
        { Effect = "Allow", Action = ["ecr:GetAuthorizationToken"], Resource = "*" },
        {
          Effect   = "Allow"
          Action   = ["ecr:BatchCheckLayerAvailability", "ecr:BatchGetImage", "ecr:GetDownloadUrlForLayer"]
          Resource = var.repository_arn
        },
        {
          Effect   = "Allow"
          Action   = ["logs:CreateLogStream", "logs:PutLogEvents"]
          Resource = [for group in aws_cloudwatch_log_group.role : "${group.arn}:*"]
        },
      ],
      flatten([for datadog in var.datadog[*] : [
        { Effect = "Allow", Action = ["secretsmanager:GetSecretValue"], Resource = [datadog.key_secret_arn] },
        {
          Effect    = "Allow"
          Action    = ["kms:Decrypt"]
          Resource  = var.key_arn
          Condition = { StringEquals = { "kms:ViaService" = "secretsmanager.${var.region}.amazonaws.com" } }
        },
      ]]),
    )
  })
}
