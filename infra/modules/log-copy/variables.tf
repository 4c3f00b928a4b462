variable "name" {
  description = "The prefix of resource names, e.g. usher-dr-log."
  type        = string
}

variable "region" {
  description = "The AWS region of the log's copy."
  type        = string
}

variable "from" {
  description = "The source of the copy: the event log, and the database that hands over its keys, with a secret in this region."
  type = object({
    region   = string
    arn      = string
    brokers  = string
    database = optional(object({ host = string, secret_arn = string }))
  })
}

variable "peer" {
  description = "The source log's VPC, to peer with. Null: the source is in the tasks' VPC, and is also the target of a restore."
  type        = object({ network_id = string, cidr = string })
  default     = null
}

variable "to" {
  description = "The brokers that `restore` writes to, and the database that gets the copy's keys. Null: none yet."
  type = object({
    region         = string
    arn            = string
    brokers        = string
    security_group = string
    database       = optional(object({ host = string, security_group = string, secret_arn = string, key_arn = string }))
  })
  default = null
}

variable "follow" {
  description = "Whether the task that continuously copies the log runs."
  type        = bool
}

variable "network" {
  description = "The VPC, subnets and route tables of the tasks that copy the log."
  type        = object({ id = string, subnets = list(string), route_tables = list(string) })
}

variable "image" {
  description = "usher's container image, by digest."
  type        = string
}

variable "repository_arn" {
  description = "The ARN of the ECR repository with usher's images."
  type        = string
}

variable "architecture" {
  description = "The CPU architecture of usher's image: X86_64 or ARM64."
  type        = string
  default     = "X86_64"
}

variable "settings" {
  description = "Additional usher settings, the same as in the source's region. Do not include secrets."
  type        = map(string)
}

variable "alarm_mail" {
  description = "Email addresses that receive alarms."
  type        = list(string)
}

variable "key_arn" {
  description = "The ARN of the KMS key that encrypts the log's copy and the tasks' logs."
  type        = string
}
