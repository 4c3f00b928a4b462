output "access" {
  description = "The VPC, subnets and security group from which the pipeline reaches GitLab."
  value = {
    network_id     = aws_vpc.this.id
    subnets        = [for subnet in aws_subnet.this : subnet.id]
    security_group = aws_security_group.client.id
  }
  depends_on = [aws_route.to_gitlab, aws_route.from_gitlab, aws_route53_zone_association.gitlab]
}

output "client_vpn" {
  description = "The Client VPN endpoint's id."
  value       = one(aws_ec2_client_vpn_endpoint.this[*].id)
}
