output "arn" {
  description = "The RDS instance's ARN."
  value       = aws_db_instance.this.arn
}

output "host" {
  description = "The RDS instance's hostname."
  value       = aws_db_instance.this.address
}

output "identifier" {
  description = "The RDS instance's identifier."
  value       = aws_db_instance.this.identifier
}

output "resource_id" {
  description = "The RDS instance's resource id, for IAM authentication policies."
  value       = aws_db_instance.this.resource_id
}

output "admin_secret_arn" {
  description = "The ARN of the secret with the database's admin password, which RDS rotates."
  value       = one(aws_db_instance.this.master_user_secret[*].secret_arn)

  precondition {
    condition     = length(aws_db_instance.this.master_user_secret) == 1
    error_message = "${var.name} has no admin secret, as after a restore. Run: aws rds modify-db-instance --db-instance-identifier ${var.name} --apply-immediately --manage-master-user-password"
  }
}

output "log_group" {
  description = "The CloudWatch log group that RDS creates."
  value       = "/aws/rds/instance/${aws_db_instance.this.identifier}/postgresql"
}
