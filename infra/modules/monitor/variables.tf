variable "name" {
  description = "The environment's name, e.g. usher-prod."
  type        = string
}

variable "target_group" {
  description = "The ARN of the target group that lists the projectors."
  type        = string
}

variable "audit_log_group" {
  description = "The name of the log group of `usher audit watch`."
  type        = string
}

variable "agents" {
  description = "The name and ARN of the ECS cluster whose tasks run Datadog's agent. Null: no Datadog."
  type        = object({ cluster = string, cluster_arn = string })
  default     = null
}

variable "network" {
  description = "The subnets and security group of the monitoring function."
  type        = object({ subnets = list(string), security_group = string })
}

variable "alarm_topics" {
  description = "SNS topics that the alarms notify."
  type        = list(string)
}

variable "key_arn" {
  description = "The ARN of the KMS key that encrypts the Lambda function's settings and logs."
  type        = string
}
