# IAM roles: `follow` and `handover` may only read the source's log, and `restore` may only write the target's.

module "kafka" {
  source      = "../kafka-resources"
  for_each    = local.tasks
  cluster_arn = each.value.log.arn
  settings    = var.settings
}

locals {
  read = ["kafka-cluster:DescribeTopic", "kafka-cluster:DescribeTopicDynamicConfiguration", "kafka-cluster:ReadData"]
  # `restore` also needs read access, to verify what it wrote.
  write = concat(local.read, ["kafka-cluster:CreateTopic", "kafka-cluster:AlterTopicDynamicConfiguration", "kafka-cluster:WriteData"])
}

resource "aws_iam_role" "task" {
  for_each = local.tasks
  name     = "${var.name}-${each.key}"
  assume_role_policy = jsonencode({
    Version   = "2012-10-17"
    Statement = [{ Effect = "Allow", Action = "sts:AssumeRole", Principal = { Service = "ecs-tasks.amazonaws.com" } }]
  })
}

resource "aws_iam_role_policy" "task" {
  for_each = local.tasks
  name     = "what-${each.key}-does"
  role     = aws_iam_role.task[each.key].id
  policy = jsonencode({
    Version = "2012-10-17"
    Statement = concat([
      {
        Effect   = "Allow"
        Action   = concat(["kafka-cluster:Connect", "kafka-cluster:DescribeCluster"], each.key == "restore" ? ["kafka-cluster:WriteDataIdempotently"] : [])
        Resource = each.value.log.arn
      },
      {
        Effect   = "Allow"
        Action   = each.key == "restore" ? local.write : local.read
        Resource = concat(module.kafka[each.key].log, each.key == "restore" ? [module.kafka[each.key].dead_letters] : [])
      },
      { Effect = "Allow", Action = ["kafka-cluster:DescribeGroup"], Resource = module.kafka[each.key].groups.reader },
      {
        Effect   = "Allow"
        Action   = ["elasticfilesystem:ClientMount", "elasticfilesystem:ClientWrite"]
        Resource = aws_efs_file_system.this.arn
      },
      ],
      [for database in each.value.database[*] : { Effect = "Allow", Action = ["secretsmanager:GetSecretValue"], Resource = database.secret_arn }],
      # Only `restore` needs `kms:Decrypt`, for the target database's secret. The source database's secret is a replica,
      # encrypted with the AWS managed key, which needs no permission.
      [for database in each.key == "restore" ? var.to.database[*] : [] : {
        Effect    = "Allow"
        Action    = ["kms:Decrypt"]
        Resource  = database.key_arn
        Condition = { StringEquals = { "kms:ViaService" = "secretsmanager.${var.region}.amazonaws.com" } }
      }],
    )
  })
}

# The ECS task execution role, which pulls the image and writes logs.
resource "aws_iam_role" "execution" {
  name = "${var.name}-start"
  assume_role_policy = jsonencode({
    Version   = "2012-10-17"
    Statement = [{ Effect = "Allow", Action = "sts:AssumeRole", Principal = { Service = "ecs-tasks.amazonaws.com" } }]
  })
}

resource "aws_iam_role_policy" "execution" {
  name = "start-tasks"
  role = aws_iam_role.execution.id
  policy = jsonencode({
    Version = "2012-10-17"
    Statement = [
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
        Resource = [for group in aws_cloudwatch_log_group.task : "${group.arn}:*"]
      },
    ]
  })
}
