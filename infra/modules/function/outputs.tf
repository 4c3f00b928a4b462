output "arn" {
  description = "The Lambda function's ARN."
  value       = aws_lambda_function.this.arn
}

output "name" {
  description = "The Lambda function's name."
  value       = aws_lambda_function.this.function_name
}

output "role" {
  description = "The ARN of the Lambda function's IAM role."
  value       = aws_iam_role.this.arn
}
