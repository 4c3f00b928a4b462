# Least-privilege IAM groups for people, all of which require MFA. usher's own API keys (operators, merchants) are
# separate: see docs/operate/keys.md.

data "aws_caller_identity" "this" {}

locals {
  account = data.aws_caller_identity.this.account_id
  prefix  = "${var.region}:${local.account}"
  # Resource ARNs by environment. Production includes the standby, and its successor after a failback.
  of = {
    for key, names in { dev = ["dev"], prod = ["prod*", "dr*"] } : key => {
      services              = [for name in names : "arn:aws:ecs:*:${local.account}:service/usher-${name}/*"]
      tasks                 = [for name in names : "arn:aws:ecs:*:${local.account}:task/usher-${name}/*"]
      clusters              = [for name in names : "arn:aws:ecs:*:${local.account}:cluster/usher-${name}"]
      definitions           = [for name in names : "arn:aws:ecs:*:${local.account}:task-definition/usher-${name}-*"]
      logs                  = [for name in names : "arn:aws:logs:*:${local.account}:log-group:/usher-${name}/*"]
      roles                 = [for name in names : "arn:aws:iam::${local.account}:role/usher-${name}-*"]
    }
  }

  # Read-only status actions. They list resources, or do not support resource-level permissions.
  look = { Action = ["ecs:Describe*", "ecs:List*", "cloudwatch:Describe*", "cloudwatch:Get*", "cloudwatch:List*", "logs:DescribeLogGroups", "kafka:Describe*", "kafka:List*", "elasticache:Describe*", "rds:Describe*", "elasticloadbalancing:Describe*"], Resource = "*" }
  read = { for name, it in local.of : name => { Action = ["logs:DescribeLogStreams", "logs:FilterLogEvents", "logs:GetLogEvents", "logs:StartQuery", "logs:GetQueryResults", "logs:StopQuery"], Resource = it.logs } }
  restart = {
    for name, it in local.of : name => [
      { Action = ["ecs:UpdateService"], Resource = it.services },
      { Action = ["ecs:StopTask"], Resource = it.tasks },
    ]
  }
  # Whoever starts a task chooses its image, command and environment, and so can read the secrets of its role.
  release = {
    for name, it in local.of : name => concat(local.restart[name], [
      { Action = ["ecs:RunTask"], Resource = it.definitions, Condition = { ArnLike = { "ecs:cluster" = it.clusters } } },
      # A release copies a family's latest revision, so a developer must not be able to add one to prod's families.
      { Action = ["ecs:RegisterTaskDefinition"], Resource = it.definitions },
      # For the label with an image's event format.
      { Action = ["ecr:BatchGetImage", "ecr:GetDownloadUrlForLayer"], Resource = "arn:aws:ecr:*:${local.account}:repository/usher" },
      { Action = ["iam:PassRole"], Resource = it.roles, Condition = { StringEquals = { "iam:PassedToService" = "ecs-tasks.amazonaws.com" } } },
    ])
  }

  groups = {
    # Can read dev's logs, release to dev, and start it during its nightly shutdown.
    developer = concat([local.look, local.read.dev, { Action = ["lambda:InvokeFunction"], Resource = "arn:aws:lambda:${local.prefix}:function:usher-dev-sleep" }], local.release.dev)
    # Reads prod's logs, and restarts and scales its services. Cannot delete anything or read secrets.
    operator = concat([local.look, local.read.prod], local.restart.prod)
    # Has an operator's access. Also runs `infra/release` and `infra/run` in prod, and so can read prod's secrets.
    releaser = concat([local.look, local.read.prod], local.release.prod)
    # Read-only access to the configuration and the audit trail.
    auditor = [local.look, local.read.prod, { Action = ["cloudtrail:LookupEvents", "iam:Get*", "iam:List*", "ec2:Describe*", "wafv2:Get*", "wafv2:List*", "kms:Describe*", "kms:List*", "secretsmanager:ListSecrets", "config:Describe*"], Resource = "*" }]
    # Queries the database from CloudShell in the VPC, as usher_analyst_iam, which can read only the analytics views.
    analyst = [
      { Action = ["rds-db:connect"], Resource = "arn:aws:rds-db:*:${local.account}:dbuser:*/usher_analyst_iam" },
      { Action = ["rds:DescribeDBInstances"], Resource = "arn:aws:rds:*:${local.account}:db:usher-*" },
      # These actions do not support resource-level permissions. The next statement applies only via CloudShell.
      { Action = ["cloudshell:CreateEnvironment", "cloudshell:CreateSession", "cloudshell:DeleteEnvironment", "cloudshell:DescribeEnvironments", "cloudshell:GetEnvironmentStatus", "cloudshell:PutCredentials", "cloudshell:StartEnvironment", "ec2:DescribeVpcs", "ec2:DescribeSubnets", "ec2:DescribeSecurityGroups"], Resource = "*" },
      {
        Action    = ["ec2:CreateNetworkInterface", "ec2:CreateNetworkInterfacePermission", "ec2:CreateTags", "ec2:DeleteNetworkInterface", "ec2:DescribeDhcpOptions", "ec2:DescribeNetworkInterfaces"]
        Resource  = "*"
        Condition = { "ForAnyValue:StringEquals" = { "aws:CalledVia" = "cloudshell.amazonaws.com" } }
      },
    ]
  }
}

resource "aws_iam_group" "this" {
  for_each = local.groups
  name     = "usher-${each.key}"
}

resource "aws_iam_group_policy" "this" {
  for_each = local.groups
  name     = "work"
  group    = aws_iam_group.this[each.key].name
  policy = jsonencode({
    Version = "2012-10-17"
    Statement = [
      for rule in each.value : merge({ Effect = "Allow" }, rule, {
        Condition                             = merge(try(rule.Condition, {}), { Bool = { "aws:MultiFactorAuthPresent" = "true" } })
      })
    ]
  })
}

# Lets users enrol their own MFA device, which every other permission requires.
resource "aws_iam_group_policy" "own_factor" {
  for_each = local.groups
  name     = "own-second-factor"
  group    = aws_iam_group.this[each.key].name
  policy = jsonencode({
    Version = "2012-10-17"
    Statement = [{
      Effect   = "Allow"
      Action   = ["iam:ChangePassword", "iam:CreateVirtualMFADevice", "iam:EnableMFADevice", "iam:ListMFADevices", "iam:ResyncMFADevice", "iam:GetUser"]
      Resource = ["arn:aws:iam::${local.account}:user/$${aws:username}", "arn:aws:iam::${local.account}:mfa/*"]
    }]
  })
}
