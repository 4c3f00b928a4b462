output "by_role" {
  description = "By role and purpose: the ARNs of the secrets that the role reads. Available once they have values."
  value = {
    for role, kinds in local.kinds : role => { for kind in kinds : kind => aws_secretsmanager_secret.this["${role}/${kind}"].arn }
  }
  depends_on = [aws_lambda_invocation.first]
}

output "rotation_role" {
  description = "The ARN of the IAM role of the function that rotates the secrets."
  value       = module.rotation.role
}
