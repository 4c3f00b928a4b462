# Security groups. flows.json lists every allowed connection; both these rules and the diagram in
# docs/operate/aws/security.md are generated from it.

locals {
  flows     = { for flow in jsondecode(file("${path.module}/flows.json")) : "${flow.from} to ${flow.to}" => flow }
  elsewhere = ["edge", "internet"]
  parts     = setsubtract(distinct(flatten([for flow in local.flows : [flow.from, flow.to]])), local.elsewhere)
}

# CloudFront's origin-facing addresses, from which its VPC origin reaches the internal load balancer.
data "aws_ec2_managed_prefix_list" "edge" {
  name = "com.amazonaws.global.cloudfront.origin-facing"
}

resource "aws_security_group" "part" {
  for_each    = local.parts
  name        = "${var.name}-${each.key}"
  description = "What ${each.key} talks to, and who to it"
  vpc_id      = var.network_id
  tags        = { Name = "${var.name}-${each.key}" }
}

resource "aws_vpc_security_group_ingress_rule" "flow" {
  for_each                     = { for name, flow in local.flows : name => flow if flow.to != "internet" }
  security_group_id            = aws_security_group.part[each.value.to].id
  description                  = "from ${each.value.from}: ${each.value.why}"
  ip_protocol                  = "tcp"
  from_port                    = each.value.port
  to_port                      = each.value.port
  prefix_list_id               = each.value.from == "edge" ? data.aws_ec2_managed_prefix_list.edge.id : null
  referenced_security_group_id = each.value.from == "edge" ? null : aws_security_group.part[each.value.from].id
}

resource "aws_vpc_security_group_egress_rule" "flow" {
  for_each                     = { for name, flow in local.flows : name => flow if flow.from != "edge" }
  security_group_id            = aws_security_group.part[each.value.from].id
  description                  = "to ${each.value.to}: ${each.value.why}"
  ip_protocol                  = "tcp"
  from_port                    = each.value.port
  to_port                      = each.value.port
  cidr_ipv4                    = each.value.to == "internet" ? "0.0.0.0/0" : null
  referenced_security_group_id = each.value.to == "internet" ? null : aws_security_group.part[each.value.to].id
}
