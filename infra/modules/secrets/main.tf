# Each secret belongs to one role. A Lambda function generates and rotates the values, so that they never appear in a
# file, in Terraform's state or on a screen.

locals {
  # Each role's secrets: `postgres` and `redis` are passwords; `draw`, `pass` and `receipt` are key rings. Operators
  # edit the webhook receivers and their signing secrets by hand (docs/operate/aws/integrations.md).
  kinds = merge({
    command   = ["postgres", "draw", "pass", "receipt"]
    query     = ["postgres", "redis"]
    projector = ["postgres", "redis", "webhooks"]
    migrate   = ["postgres"]
  }, { for _ in var.second_region[*] : "handover" => ["postgres"] })
  secrets = merge([for role, kinds in local.kinds : { for kind in kinds : "${role}/${kind}" => { role = role, kind = kind } }]...)
}

resource "aws_secretsmanager_secret" "this" {
  for_each                = local.secrets
  name                    = "${var.name}/${each.key}"
  description             = "Read by ${each.value.role} alone, and written by the function that rotates it"
  kms_key_id              = var.key_arn
  recovery_window_in_days = var.protected ? 30 : 0

  # A failover needs the key rings and the webhook receivers. Passwords stay in this region, except the one with
  # which the standby reads this region's database.
  dynamic "replica" {
    for_each = contains(["postgres", "redis"], each.value.kind) && each.value.role != "handover" ? [] : var.second_region[*]
    content {
      region = replica.value
    }
  }
}

module "rotation" {
  source       = "../function"
  name         = "${var.name}-rotation"
  description  = "Rotates usher's passwords and keys, and updates them on the servers"
  file         = "rotation"
  timeout_s    = 900
  key_arn      = var.key_arn
  alarm_topics = var.alarm_topics
  network      = var.network
  environment = {
    NAME            = var.name
    POSTGRES_HOST   = var.postgres.host
    POSTGRES_ADMIN  = var.postgres.admin_secret_arn
    POSTGRES_CA_URL = "https://truststore.pki.rds.amazonaws.com/${var.region}/${var.region}-bundle.pem"
  }
  rights = jsonencode([
    {
      Action   = ["secretsmanager:DescribeSecret", "secretsmanager:GetSecretValue", "secretsmanager:PutSecretValue", "secretsmanager:UpdateSecretVersionStage"]
      Resource = [for secret in aws_secretsmanager_secret.this : secret.arn]
    },
    { Action = ["secretsmanager:GetSecretValue"], Resource = [var.postgres.admin_secret_arn] },
    {
      Action    = ["kms:Decrypt", "kms:GenerateDataKey"]
      Resource  = var.key_arn
      Condition = { StringEquals = { "kms:ViaService" = "secretsmanager.${var.region}.amazonaws.com" } }
    },
    { Action = ["elasticache:ModifyUser", "elasticache:DescribeUsers"], Resource = var.redis_user_arns },
  ])
}

data "aws_caller_identity" "this" {}

resource "aws_lambda_permission" "rotation" {
  function_name  = module.rotation.name
  action         = "lambda:InvokeFunction"
  principal      = "secretsmanager.amazonaws.com"
  source_account = data.aws_caller_identity.this.account_id
}

# Generates each secret's first value. The function returns only the name, so the value stays out of the state.
resource "aws_lambda_invocation" "first" {
  for_each        = local.secrets
  function_name   = module.rotation.name
  input           = jsonencode({ begin = aws_secretsmanager_secret.this[each.key].arn })
  lifecycle_scope = "CREATE_ONLY"
}

resource "aws_secretsmanager_secret_rotation" "this" {
  for_each            = { for name, it in local.secrets : name => it if it.kind != "webhooks" }
  secret_id           = aws_secretsmanager_secret.this[each.key].id
  rotation_lambda_arn = module.rotation.arn
  rotate_immediately  = false
  rotation_rules {
    schedule_expression = var.schedule
    duration            = "1h"
  }
  depends_on = [aws_lambda_permission.rotation, aws_lambda_invocation.first]
}

# RDS rotates the admin password itself, and without a schedule at any hour, also while dev's database is stopped.
resource "aws_secretsmanager_secret_rotation" "admin" {
  secret_id          = var.postgres.admin_secret_arn
  rotate_immediately = false
  rotation_rules {
    schedule_expression = var.admin_schedule
    duration            = "1h"
  }
}
