output "cluster" {
  description = "The name of the ECS cluster that runs usher's services."
  value       = aws_ecs_cluster.this.name
}

output "cluster_arn" {
  description = "The ARN of the ECS cluster that runs usher's services."
  value       = aws_ecs_cluster.this.arn
}

output "services" {
  description = "The names of the ECS services, by role."
  value       = { for role, service in aws_ecs_service.role : role => service.name }
}

output "log_groups" {
  description = "The names of the log groups, by role. With Datadog, they have only the sidecars' logs."
  value       = { for role, group in aws_cloudwatch_log_group.role : role => group.name }
}

output "task_roles" {
  description = "The ARNs of the tasks' IAM roles, by usher role. `start` is the ECS execution role."
  value       = merge({ for role, it in aws_iam_role.task : role => it.arn }, { start = aws_iam_role.execution.arn })
}

output "counts" {
  description = "By role: the minimum instance count."
  value       = { for role, it in local.roles : role => it.size.count }
}
