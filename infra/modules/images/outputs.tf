output "url" {
  description = "The URL of the ECR repository that usher's images are pushed to."
  value       = aws_ecr_repository.usher.repository_url
}

output "arn" {
  description = "The ARN of the ECR repository with usher's images."
  value       = aws_ecr_repository.usher.arn
}
