output "id" {
  description = "The VPC's id."
  value       = aws_vpc.this.id
}

output "private_subnets" {
  description = "The ids of the ECS tasks' private subnets, one in each availability zone."
  value       = [for zone in var.zones : aws_subnet.private[zone].id]
}

output "data_subnets" {
  description = "The ids of the subnets of Kafka, Redis and Postgres, one in each availability zone."
  value       = [for zone in var.zones : aws_subnet.data[zone].id]
}

output "data_route_table" {
  description = "The id of the route table for the subnets of Kafka, Redis and Postgres."
  value       = aws_route_table.data.id
}

output "private_route_tables" {
  description = "The ids of the private subnets' route tables, one for each availability zone."
  value       = [for zone in var.zones : aws_route_table.private[zone].id]
}

output "exit_addresses" {
  description = "The public IP addresses of usher's outbound requests, for a shop's allowlist."
  value       = [for exit in aws_eip.exit : exit.public_ip]
}
