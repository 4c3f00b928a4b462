variable "name" {
  description = "The prefix of resource names, e.g. usher-prod."
  type        = string
}

variable "instance_class" {
  description = "The database's instance class, e.g. db.t4g.large."
  type        = string
  validation {
    condition     = startswith(var.instance_class, "db.")
    error_message = "A class begins with db., like db.t4g.medium."
  }
}

variable "storage_gb" {
  description = "The database's initial storage in GiB. It grows automatically to ten times that."
  type        = number
}

variable "standby" {
  description = "Whether the database has a standby in another availability zone, with automatic failover."
  type        = bool
}

variable "backup_days" {
  description = "The number of days for which the database can be restored to any point in time."
  type        = number
  validation {
    condition     = var.backup_days >= 1 && var.backup_days <= 35
    error_message = "Backups are kept for 1 to 35 days. Some are needed: no log restores usher_subjects and usher_webhooks."
  }
}

variable "protected" {
  description = "Whether a final snapshot and the automated backups remain after the database is deleted."
  type        = bool
}

variable "restore_from" {
  description = "Replicated automated backups to create the database from. Null: an empty database."
  type        = object({ backups_arn = string })
  default     = null
}

variable "subnets" {
  description = "The ids of the database's subnets, one in each availability zone."
  type        = list(string)
}

variable "security_group" {
  description = "The id of the database's security group."
  type        = string
}

variable "key_arn" {
  description = "The ARN of the KMS key that encrypts the database."
  type        = string
}

variable "deletion_protection" {
  description = "Whether RDS refuses to delete the database."
  type        = bool
}

variable "analyst_replica" {
  description = "Whether the database has a read replica for analysts."
  type        = bool
}

variable "windows" {
  description = "The daily backup window and the weekly maintenance window, in UTC. Null: RDS chooses."
  type        = object({ backup = optional(string), maintenance = optional(string) })
  default     = {}
}
