output "function" {
  description = "The name of the Lambda function that stops and starts the environment. Invoke it with {\"act\": \"wake\"} to work at night."
  value       = module.sleep.name
}
