# The ARNs of the topics and groups that usher uses with the given settings, for IAM policies.

variable "cluster_arn" {
  description = "The ARN of the MSK cluster that stores the event log."
  type        = string
}

variable "settings" {
  description = "usher's settings, by environment variable name."
  type        = map(string)
}

locals {
  prefix = { for kind in ["topic", "group", "transactional-id"] : kind => replace(var.cluster_arn, ":cluster/", ":${kind}/") }
  logs   = distinct(["usher-log", lookup(var.settings, "USHER_KAFKA__TOPIC", "usher-log")])
  group  = lookup(var.settings, "USHER_KAFKA__GROUP", "usher-owners")
  events = compact([lookup(var.settings, "USHER_KAFKA__EVENTS_TOPIC", "")])
}

output "log" {
  description = <<-TEXT
    The log's topics. The runbooks copy the log to a topic with a suffix, such as usher-log-moved, so the old and the new
    one are both allowed.
  TEXT
  value       = flatten([for name in local.logs : ["${local.prefix.topic}/${name}", "${local.prefix.topic}/${name}-*"]])
}

output "dead_letters" {
  description = "The topic of records that a projection could not apply."
  value       = "${local.prefix.topic}/${lookup(var.settings, "USHER_KAFKA__DEAD_LETTER_TOPIC", "usher-dead-letters")}"
}

output "events" {
  description = "The topic of public events and its publisher's transactional id, which has the same name. Empty: none."
  value = [for name in local.events : {
    topic            = "${local.prefix.topic}/${name}"
    transactional_id = "${local.prefix.transactional-id}/${name}"
  }]
}

output "groups" {
  description = "The Kafka consumer groups of `command` and of the projectors, and the one that every reader looks up."
  value = {
    owners     = "${local.prefix.group}/${local.group}"
    projectors = "${local.prefix.group}/${local.group}-projectors-*"
    reader     = "${local.prefix.group}/usher-reader"
  }
}
