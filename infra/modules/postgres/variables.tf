variable "name" {
  description = "What all parts are called, e.g. usher-prod."
  type        = string
}

variable "instance_class" {
  description = "What it runs on."
  type        = string
  validation {
    condition     = startswith(var.instance_class, "db.")
    error_message = "A class begins with db., like db.t4g.medium."
  }
}

variable "storage_gb" {
  description = "What it begins with; it grows by itself to ten times that."
  type        = number
}

variable "standby" {
  description = "Whether another zone has a standby that takes over by itself."
  type        = bool
}

variable "backup_days" {
  description = "For how many days it can be taken back to any second."
  type        = number
  validation {
    condition     = var.backup_days >= 1 && var.backup_days <= 35
    error_message = "Backups are kept for 1 to 35 days. Some are needed: no log restores usher_subjects and usher_webhooks."
  }
}

variable "protected" {
  description = "Whether a final snapshot and the automated backups outlive it."
  type        = bool
}

variable "restore_from" {
  description = "Replicated automated backups to create the database from. Null: an empty database."
  type        = object({ backups_arn = string })
  default     = null
}

variable "subnets" {
  description = "One subnet in each zone."
  type        = list(string)
}

variable "security_group" {
  description = "Who may talk to it."
  type        = string
}

variable "key_arn" {
  description = "The key that it is encrypted with."
  type        = string
}

variable "deletion_protection" {
  description = "Whether RDS refuses to delete it."
  type        = bool
}

variable "analyst_replica" {
  description = "Whether it has a read replica for analysts."
  type        = bool
}

variable "windows" {
  description = "The daily backup window and the weekly maintenance window, in UTC. Null: RDS chooses."
  type        = object({ backup = optional(string), maintenance = optional(string) })
  default     = {}
}
