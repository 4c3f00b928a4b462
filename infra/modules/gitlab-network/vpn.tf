# An optional Client VPN with certificate authentication. It carries only traffic for GitLab, and DNS.

locals {
  vpn        = var.network.client_vpn
  vpn_zones  = local.vpn == null ? {} : local.zones
  resolver   = cidrhost(var.network.cidr, 2)
  vpn_access = local.vpn == null ? {} : { gitlab = data.aws_vpc.gitlab.cidr_block, dns = "${local.resolver}/32" }
}

resource "aws_cloudwatch_log_group" "vpn" {
  count             = local.vpn == null ? 0 : 1
  name              = "/usher-gitlab/vpn"
  retention_in_days = 90
  kms_key_id        = var.key_arn
}

resource "aws_ec2_client_vpn_endpoint" "this" {
  count                  = local.vpn == null ? 0 : 1
  description            = "Access to GitLab"
  vpc_id                 = aws_vpc.this.id
  security_group_ids     = [aws_security_group.client.id]
  client_cidr_block      = local.vpn.client_cidr
  server_certificate_arn = local.vpn.server_certificate_arn
  dns_servers            = [local.resolver]
  split_tunnel           = true

  authentication_options {
    type                       = "certificate-authentication"
    root_certificate_chain_arn = local.vpn.client_ca_arn
  }

  connection_log_options {
    enabled              = true
    cloudwatch_log_group = aws_cloudwatch_log_group.vpn[0].name
  }
}

resource "aws_ec2_client_vpn_network_association" "this" {
  for_each               = local.vpn_zones
  client_vpn_endpoint_id = aws_ec2_client_vpn_endpoint.this[0].id
  subnet_id              = aws_subnet.this[each.key].id
}

resource "aws_ec2_client_vpn_route" "gitlab" {
  for_each               = aws_ec2_client_vpn_network_association.this
  client_vpn_endpoint_id = each.value.client_vpn_endpoint_id
  target_vpc_subnet_id   = each.value.subnet_id
  destination_cidr_block = data.aws_vpc.gitlab.cidr_block
}

resource "aws_ec2_client_vpn_authorization_rule" "this" {
  for_each               = local.vpn_access
  client_vpn_endpoint_id = aws_ec2_client_vpn_endpoint.this[0].id
  target_network_cidr    = each.value
  authorize_all_groups   = true
}

resource "aws_vpc_security_group_egress_rule" "dns" {
  for_each          = toset(local.vpn == null ? [] : ["tcp", "udp"])
  security_group_id = aws_security_group.client.id
  description       = "to the DNS resolver"
  ip_protocol       = each.key
  from_port         = 53
  to_port           = 53
  cidr_ipv4         = "${local.resolver}/32"
}
