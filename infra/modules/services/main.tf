# usher's roles as ECS services on Fargate. The `migrate` service has no running tasks: each release runs its task once.

resource "aws_ecs_cluster" "this" {
  name = var.name
  # `infra/release` reads these tags.
  tags = merge(
    # The log followers that it must update to the same image as this cluster.
    { for tag, follower in { standby = var.standby, backup = var.backup } : tag => follower if follower != null },
    # The counts of the services that do not autoscale. Terraform sets a count only when it creates the service.
    { for role in ["projector", "watch"] : "${role}-count" => var.sizes[role].count },
  )
  setting {
    name  = "containerInsights"
    value = "disabled"
  }
}

resource "aws_cloudwatch_log_group" "role" {
  for_each          = local.roles
  name              = "/${var.name}/${each.key}"
  retention_in_days = var.keep_logs_days
  kms_key_id        = var.key_arn
}

resource "aws_ecs_task_definition" "role" {
  for_each                 = local.roles
  family                   = "${var.name}-${each.key}"
  requires_compatibilities = ["FARGATE"]
  network_mode             = "awsvpc"
  cpu                      = each.value.size.cpu
  memory                   = each.value.size.memory
  task_role_arn            = aws_iam_role.task[each.key].arn
  execution_role_arn       = aws_iam_role.execution.arn
  container_definitions    = jsonencode(concat([local.containers[each.key]], local.sidecars[each.key]))

  runtime_platform {
    operating_system_family = "LINUX"
    cpu_architecture        = var.architecture
  }

  # A chain of venues has about 15 GB of snapshots, and up to three copies are on disk: the downloaded one, the last
  # written one, and the one being written.
  dynamic "ephemeral_storage" {
    for_each = each.key == "command" ? [50] : []
    content {
      size_in_gib = ephemeral_storage.value
    }
  }

  # Holds snapshots, which can be rebuilt from the log. The volume is deleted with the task.
  volume {
    name = "data"
  }
}

resource "aws_ecs_service" "role" {
  for_each        = local.roles
  name            = each.key
  cluster         = aws_ecs_cluster.this.id
  task_definition = aws_ecs_task_definition.role[each.key].arn
  desired_count   = var.start ? each.value.size.count : 0
  launch_type     = "FARGATE"
  propagate_tags  = "SERVICE"

  # New instances are ready before old ones end.
  deployment_minimum_healthy_percent = 100
  deployment_maximum_percent         = 200
  # Allow a slow start: a `command` instance that cannot use the shared snapshots replays the whole log, and a
  # `projector` is ready only when its views have caught up.
  health_check_grace_period_seconds = length(each.value.target_groups) == 0 ? null : 900

  deployment_circuit_breaker {
    enable   = true
    rollback = true
  }

  dynamic "alarms" {
    for_each = each.value.serves_visitors ? [var.rollback_alarms] : []
    content {
      alarm_names = alarms.value
      enable      = true
      rollback    = true
    }
  }

  network_configuration {
    subnets          = var.subnets
    security_groups  = [var.security_groups[each.key]]
    assign_public_ip = false
  }

  dynamic "load_balancer" {
    for_each = each.value.target_groups
    content {
      target_group_arn = load_balancer.value
      container_name   = "usher"
      container_port   = each.value.port
    }
  }

  lifecycle {
    # `infra/release` sets the task definition, and turns rollback off while it raises the event format. Autoscaling
    # sets the count.
    ignore_changes = [task_definition, desired_count, deployment_circuit_breaker[0].rollback, alarms[0].rollback]
  }
}
