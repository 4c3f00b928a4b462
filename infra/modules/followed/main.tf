# Lets a standby region read the log and, in a planned failover, the database. This is the only access from another VPC.

variable "by" {
  description = "The standby's peering connection and address range."
  type        = object({ peering = string, cidr = string })
}

variable "brokers" {
  description = "The brokers' route table and security group."
  type        = object({ route_table = string, security_group = string })
}

variable "database_security_group" {
  description = "The database's security group. Its subnets use the brokers' route table."
  type        = string
}

resource "aws_vpc_peering_connection_accepter" "this" {
  vpc_peering_connection_id = var.by.peering
  auto_accept               = true
  tags                      = { Name = "usher-dr" }
}

resource "aws_route" "this" {
  route_table_id            = var.brokers.route_table
  destination_cidr_block    = var.by.cidr
  vpc_peering_connection_id = aws_vpc_peering_connection_accepter.this.id
}

resource "aws_vpc_security_group_ingress_rule" "this" {
  security_group_id = var.brokers.security_group
  description       = "from the standby region: replication of the event log"
  ip_protocol       = "tcp"
  from_port         = 9098
  to_port           = 9098
  cidr_ipv4         = var.by.cidr
}

resource "aws_vpc_security_group_ingress_rule" "database" {
  security_group_id = var.database_security_group
  description       = "from the second region: keys and webhooks in a planned failover"
  ip_protocol       = "tcp"
  from_port         = 5432
  to_port           = 5432
  cidr_ipv4         = var.by.cidr
}
