variable "name" {
  description = "The environment's name, e.g. usher-prod."
  type        = string
}

variable "log_groups" {
  description = "CloudWatch log groups, by Datadog's name for their source."
  type        = map(string)
}

variable "datadog" {
  description = "Datadog's site and API key."
  type        = object({ site = string, key_secret_arn = string })
}

variable "alarm_topics" {
  description = "SNS topics that are notified when sending fails."
  type        = list(string)
}

variable "key_arn" {
  description = "The ARN of the KMS key that encrypts the Lambda function's settings and logs."
  type        = string
}
