output "arn" {
  description = "The load balancer's ARN."
  value       = aws_lb.this.arn
}

output "arn_suffix" {
  description = "The load balancer's ARN suffix, which identifies it in CloudWatch metrics."
  value       = aws_lb.this.arn_suffix
}

output "host" {
  description = "The load balancer's internal DNS name."
  value       = aws_lb.this.dns_name
}

output "target_groups" {
  description = "By role: the ARNs of its target groups. Available once the listeners exist, as ECS requires."
  value = {
    command   = [aws_lb_target_group.role["command"].arn]
    query     = [aws_lb_target_group.role["query"].arn, aws_lb_target_group.role["updates"].arn]
    projector = [aws_lb_target_group.role["projector"].arn]
    watch     = [aws_lb_target_group.role["watch"].arn]
  }
  depends_on = [aws_lb_listener.https, aws_lb_listener_rule.queries, aws_lb_listener_rule.updates, aws_lb_listener_rule.health_check_only]
}

output "target_group_suffixes" {
  description = "By role: the name of its main target group in metrics."
  value       = { for role in ["command", "query", "projector", "watch"] : role => aws_lb_target_group.role[role].arn_suffix }
}
