# Derives every maintenance window from one start, so that the jobs that need the database never overlap. All times are
# in UTC, because RDS, ElastiCache and Secrets Manager know no time zones.

variable "region" {
  description = "The AWS region, whose local night is the default time for maintenance."
  type        = string
}

variable "start" {
  description = "The day and hour in UTC at which maintenance begins. Null fields have defaults."
  type        = object({ day = optional(string), hour = optional(number) })
  validation {
    condition     = contains(["mon", "tue", "wed", "thu", "fri", "sat", "sun"], lower(coalesce(var.start.day, "tue"))) && contains(range(24), coalesce(var.start.hour, 0))
    error_message = "In `maintenance`, `day` is one of mon, tue, wed, thu, fri, sat and sun, and `hour` a whole number from 0 to 23."
  }
}

locals {
  days = ["mon", "tue", "wed", "thu", "fri", "sat", "sun"]
  # By the region's prefix: an hour at which the night has begun there.
  night = { us = 7, ca = 7, mx = 7, sa = 4, eu = 0, af = 0, il = 23, me = 22, ap = 16 }
  # In hours since Monday 00:00.
  start = 24 * index(local.days, lower(coalesce(var.start.day, "tue"))) + coalesce(var.start.hour, lookup(local.night, split("-", var.region)[0], 0))
  # The four hours of maintenance, and their end.
  at = [for offset in range(5) : {
    day  = local.days[floor((local.start + offset) / 24) % 7]
    hour = (local.start + offset) % 24
    time = format("%02d:00", (local.start + offset) % 24)
  }]
}

output "rotation" {
  description = "Secrets Manager's schedules: the weekly one for the database's admin password, then usher's monthly one, which uses it."
  value = {
    admin = "cron(0 ${local.at[0].hour} ? * ${upper(local.at[0].day)} *)"
    usher = "cron(0 ${local.at[1].hour} ? * ${upper(local.at[1].day)}#1 *)"
  }
}

output "postgres" {
  description = "RDS's daily backup window, and its weekly maintenance window."
  value = {
    # Half an hour, so that it does not touch the maintenance window, which could count as an overlap.
    backup      = format("%02d:00-%02[1]d:30", local.at[2].hour)
    maintenance = "${local.at[3].day}:${local.at[3].time}-${local.at[4].day}:${local.at[4].time}"
  }
}

output "redis" {
  description = "ElastiCache's weekly maintenance window."
  value       = "${local.at[2].day}:${local.at[2].time}-${local.at[3].day}:${local.at[3].time}"
}

output "database_hours" {
  description = "The hours since Monday 00:00 in which the database must run: those of its windows, and the hour before, to start."
  value = distinct([for hour in concat(
    range(local.start - 1, local.start + 4),
    flatten([for day in range(7) : [local.start + 1 + 24 * day, local.start + 2 + 24 * day]]),
  ) : (hour + 168) % 168])
}
