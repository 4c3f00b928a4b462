# IAM roles for the pipeline and each of its steps.

data "aws_caller_identity" "this" {}

locals {
  account = data.aws_caller_identity.this.account_id

  every_step = [
    { Action = ["logs:CreateLogStream", "logs:PutLogEvents"], Resource = "${aws_cloudwatch_log_group.build.arn}:*" },
    # No step has an output artifact. One that could write here could replace the source that prod's stage runs.
    { Action = ["s3:GetObject", "s3:GetObjectVersion"], Resource = "${aws_s3_bucket.artifacts.arn}/*" },
    { Action = ["kms:Decrypt"], Resource = var.key_arn },
    { Action = ["codeconnections:UseConnection", "codestar-connections:UseConnection"], Resource = aws_codeconnections_connection.source.arn },
  ]

  # By environment: the names of its clusters. Production includes the standby, in any region, and its successor after a failback.
  release = { for environment, names in { dev = ["usher-dev"], prod = ["usher-prod*", "usher-dr*"] } : environment => [
    { Action = ["ecs:DescribeClusters"], Resource = formatlist("arn:aws:ecs:*:${local.account}:cluster/%s", names) },
    { Action = ["ecs:DescribeServices", "ecs:UpdateService"], Resource = formatlist("arn:aws:ecs:*:${local.account}:service/%s/*", names) },
    { Action = ["ecs:DescribeTasks"], Resource = formatlist("arn:aws:ecs:*:${local.account}:task/%s/*", names) },
    {
      Action    = ["ecs:RunTask"]
      Resource  = flatten([for role in ["migrate", "command"] : formatlist("arn:aws:ecs:*:${local.account}:task-definition/%s-${role}:*", names)])
      Condition = { ArnLike = { "ecs:cluster" = formatlist("arn:aws:ecs:*:${local.account}:cluster/%s", names) } }
    },
    # A release copies a family's latest revision, so dev must not be able to add one to prod's families.
    { Action = ["ecs:RegisterTaskDefinition"], Resource = formatlist("arn:aws:ecs:*:${local.account}:task-definition/%s-*", names) },
    # This action does not support resource-level permissions.
    { Action = ["ecs:DescribeTaskDefinition"], Resource = "*" },
    # For the label with an image's event format.
    { Action = ["ecr:BatchGetImage", "ecr:GetDownloadUrlForLayer"], Resource = var.repository.arn },
    {
      Action    = ["iam:PassRole"]
      Resource  = formatlist("arn:aws:iam::${local.account}:role/%s-*", names)
      Condition = { StringEquals = { "iam:PassedToService" = "ecs-tasks.amazonaws.com" } }
    },
  ] }

  of_step = {
    check = []
    image = [
      # These actions do not support resource-level permissions.
      { Action = ["ecr:GetAuthorizationToken", "ecr-public:GetAuthorizationToken", "sts:GetServiceBearerToken"], Resource = "*" },
      {
        Action   = ["ecr:BatchCheckLayerAvailability", "ecr:CompleteLayerUpload", "ecr:InitiateLayerUpload", "ecr:PutImage", "ecr:UploadLayerPart", "ecr:DescribeImages"]
        Resource = var.repository.arn
      },
    ]
    dev-release = concat(local.release.dev, [
      { Action = ["lambda:InvokeFunction"], Resource = "arn:aws:lambda:${var.region}:${local.account}:function:usher-dev-sleep" },
    ])
    release = local.release.prod
  }
}

resource "aws_iam_role" "build" {
  for_each = local.steps
  name     = "usher-pipeline-${each.key}"
  assume_role_policy = jsonencode({
    Version   = "2012-10-17"
    Statement = [{ Effect = "Allow", Action = "sts:AssumeRole", Principal = { Service = "codebuild.amazonaws.com" } }]
  })
}

resource "aws_iam_role_policy" "build" {
  for_each = local.steps
  name     = "what-${each.key}-does"
  role     = aws_iam_role.build[each.key].id
  policy = jsonencode({
    Version   = "2012-10-17"
    Statement = [for rule in concat(local.every_step, local.of_step[each.key]) : merge({ Effect = "Allow" }, rule)]
  })
}

resource "aws_iam_role" "pipeline" {
  name = "usher-pipeline"
  assume_role_policy = jsonencode({
    Version   = "2012-10-17"
    Statement = [{ Effect = "Allow", Action = "sts:AssumeRole", Principal = { Service = "codepipeline.amazonaws.com" } }]
  })
}

resource "aws_iam_role_policy" "pipeline" {
  name = "run-steps"
  role = aws_iam_role.pipeline.id
  policy = jsonencode({
    Version = "2012-10-17"
    Statement = [
      for rule in [
        { Action = ["s3:GetObject", "s3:GetObjectVersion", "s3:PutObject"], Resource = "${aws_s3_bucket.artifacts.arn}/*" },
        { Action = ["s3:GetBucketVersioning"], Resource = aws_s3_bucket.artifacts.arn },
        { Action = ["kms:Decrypt", "kms:GenerateDataKey"], Resource = var.key_arn },
        { Action = ["codeconnections:UseConnection", "codestar-connections:UseConnection"], Resource = aws_codeconnections_connection.source.arn },
        { Action = ["codebuild:StartBuild", "codebuild:BatchGetBuilds"], Resource = [for project in aws_codebuild_project.step : project.arn] },
      ] : merge({ Effect = "Allow" }, rule)
    ]
  })
}
