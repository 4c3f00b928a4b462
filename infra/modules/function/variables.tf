variable "name" {
  description = "The Lambda function's name, e.g. usher-prod-rotation."
  type        = string
}

variable "description" {
  description = "The Lambda function's purpose, as shown in the AWS console."
  type        = string
}

variable "file" {
  description = "The name of the function's source file in infra/functions, without .py."
  type        = string
}

variable "timeout_s" {
  description = "The function's timeout in seconds."
  type        = number
  default     = 60
}

variable "environment" {
  description = "The function's environment variables. Do not include secrets."
  type        = map(string)
  default     = {}
}

variable "rights" {
  description = "The function's IAM permissions besides logging: a JSON list of statements with Action, Resource and optionally Condition."
  type        = string
}

variable "network" {
  description = "The subnets and security group of a function that calls servers in the VPC. Null: it runs outside the VPC."
  type        = object({ subnets = list(string), security_group = string })
  default     = null
}

variable "schedules" {
  description = "The function's scheduled invocations by name, each with a schedule expression and an input."
  type        = map(object({ at = string, input = map(string) }))
  default     = {}
}

variable "time_zone" {
  description = "The time zone of the function's schedule expressions."
  type        = string
  default     = "UTC"
}

variable "key_arn" {
  description = "The ARN of the KMS key that encrypts the Lambda function's settings and logs."
  type        = string
}

variable "alarm_topics" {
  description = "SNS topics that are notified when the function fails."
  type        = list(string)
}

variable "datadog" {
  description = "Datadog's site and API key, for a function that sends data there."
  type        = object({ site = string, key_secret_arn = string })
  default     = null
}
