# VPC peering and security groups for reaching the primary region's brokers. The primary must accept the peering: see
# `followed_by` in infra/prod.

resource "aws_vpc_peering_connection" "from" {
  vpc_id      = var.network.id
  peer_vpc_id = var.from.network_id
  peer_region = var.from.region
  auto_accept = false
  tags        = { Name = var.name }
}

resource "aws_route" "from" {
  count                     = length(var.network.route_tables)
  route_table_id            = var.network.route_tables[count.index]
  destination_cidr_block    = var.from.cidr
  vpc_peering_connection_id = aws_vpc_peering_connection.from.id
}

resource "aws_security_group" "part" {
  for_each    = { task = "What copies the log", files = "Where the copy is" }
  name        = "${var.name}-${each.key}"
  description = each.value
  vpc_id      = var.network.id
  tags        = { Name = "${var.name}-${each.key}" }
}

resource "aws_vpc_security_group_ingress_rule" "files" {
  security_group_id            = aws_security_group.part["files"].id
  description                  = "from the task: the copy"
  ip_protocol                  = "tcp"
  from_port                    = 2049
  to_port                      = 2049
  referenced_security_group_id = aws_security_group.part["task"].id
}

resource "aws_vpc_security_group_egress_rule" "files" {
  security_group_id            = aws_security_group.part["task"].id
  description                  = "to the files: the copy"
  ip_protocol                  = "tcp"
  from_port                    = 2049
  to_port                      = 2049
  referenced_security_group_id = aws_security_group.part["files"].id
}

resource "aws_vpc_security_group_egress_rule" "elsewhere" {
  for_each = {
    "the log that is followed" = { port = 9098, cidr = var.from.cidr }
    "AWS"                      = { port = 443, cidr = "0.0.0.0/0" }
  }
  security_group_id = aws_security_group.part["task"].id
  description       = "to ${each.key}"
  ip_protocol       = "tcp"
  from_port         = each.value.port
  to_port           = each.value.port
  cidr_ipv4         = each.value.cidr
}

resource "aws_vpc_security_group_egress_rule" "to" {
  count                        = var.to == null ? 0 : 1
  security_group_id            = aws_security_group.part["task"].id
  description                  = "to the brokers that have the log from now on"
  ip_protocol                  = "tcp"
  from_port                    = 9098
  to_port                      = 9098
  referenced_security_group_id = var.to.security_group
}

resource "aws_vpc_security_group_ingress_rule" "to" {
  count                        = var.to == null ? 0 : 1
  security_group_id            = var.to.security_group
  description                  = "from the copy of the log"
  ip_protocol                  = "tcp"
  from_port                    = 9098
  to_port                      = 9098
  referenced_security_group_id = aws_security_group.part["task"].id
}
