# Valkey holds the queue views. They can be rebuilt from the log, so there are no backups.

resource "aws_elasticache_subnet_group" "this" {
  name       = var.name
  subnet_ids = var.subnets
}

resource "aws_elasticache_parameter_group" "this" {
  name        = var.name
  family      = "valkey8"
  description = "Keeps what it is given"

  parameter {
    name  = "maxmemory-policy"
    value = "noeviction"
  }
}

resource "aws_elasticache_replication_group" "this" {
  replication_group_id = var.name
  description          = "The queue views of ${var.name}"
  engine               = "valkey"
  engine_version       = "8.0"
  node_type            = var.node_type
  # A single shard, because the projector changes several of an opening's keys atomically.
  num_cache_clusters         = var.copies
  automatic_failover_enabled = var.copies > 1
  multi_az_enabled           = var.copies > 1
  parameter_group_name       = aws_elasticache_parameter_group.this.name
  subnet_group_name          = aws_elasticache_subnet_group.this.name
  security_group_ids         = [var.security_group]
  user_group_ids             = [aws_elasticache_user_group.this.user_group_id]
  at_rest_encryption_enabled = true
  kms_key_id                 = var.key_arn
  transit_encryption_enabled = true
  transit_encryption_mode    = "required"
  maintenance_window         = var.maintenance_window
  apply_immediately          = true

  log_delivery_configuration {
    destination      = aws_cloudwatch_log_group.engine.name
    destination_type = "cloudwatch-logs"
    log_format       = "json"
    log_type         = "engine-log"
  }
}

resource "aws_cloudwatch_log_group" "engine" {
  name              = "/${var.name}/redis"
  retention_in_days = 30
  kms_key_id        = var.key_arn
}

# Each role has its own least-privilege user. Users are created with IAM authentication, which usher does not use; the
# rotation function then gives them passwords.
resource "aws_elasticache_user" "role" {
  for_each      = var.users
  user_id       = "${var.name}-${each.key}"
  user_name     = "${var.name}-${each.key}"
  engine        = "valkey"
  access_string = each.value
  authentication_mode {
    type = "iam"
  }

  timeouts {
    create = "15m"
    update = "15m"
    delete = "15m"
  }

  lifecycle {
    ignore_changes = [authentication_mode]
  }
}

resource "aws_elasticache_user_group" "this" {
  user_group_id = var.name
  engine        = "valkey"
  user_ids      = [for user in aws_elasticache_user.role : user.user_id]
}
