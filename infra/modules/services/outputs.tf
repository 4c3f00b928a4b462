output "cluster" {
  description = "The cluster's name."
  value       = aws_ecs_cluster.this.name
}

output "cluster_arn" {
  description = "The cluster."
  value       = aws_ecs_cluster.this.arn
}

output "services" {
  description = "The services, by role."
  value       = { for role, service in aws_ecs_service.role : role => service.name }
}

output "task_roles" {
  description = "What tasks are in AWS, by role; `start` is what starts them."
  value       = merge({ for role, it in aws_iam_role.task : role => it.arn }, { start = aws_iam_role.execution.arn })
}

output "counts" {
  description = "By role: the minimum instance count."
  value       = { for role, it in local.roles : role => it.size.count }
}
