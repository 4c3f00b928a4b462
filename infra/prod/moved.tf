moved {
  from = aws_vpc_peering_connection_accepter.dr[0]
  to   = module.usher.module.followed[0].aws_vpc_peering_connection_accepter.this
}

moved {
  from = aws_route.dr[0]
  to   = module.usher.module.followed[0].aws_route.this
}

moved {
  from = aws_vpc_security_group_ingress_rule.dr[0]
  to   = module.usher.module.followed[0].aws_vpc_security_group_ingress_rule.this
}
