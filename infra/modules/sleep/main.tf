# Stops the services and the database at night and at weekends. Kafka and Redis cannot be stopped.
# The database also runs during its maintenance, whose hours are in UTC and so fall into the night of some time zone.

module "sleep" {
  source      = "../function"
  name        = "${var.name}-sleep"
  description = "Stops the services and the database at night, and starts them in the morning"
  file        = "sleep"
  key_arn     = var.key_arn
  time_zone   = var.time_zone
  schedules = {
    sleep     = { at = var.sleeps_at, input = { act = "sleep" } }
    wake      = { at = var.wakes_at, input = { act = "wake" } }
    reconcile = { at = "rate(5 minutes)", input = { act = "reconcile" } }
  }
  environment = {
    CLUSTER        = var.cluster
    COUNTS         = jsonencode(var.counts)
    DATABASE       = var.database.identifier
    DATABASE_HOURS = jsonencode(var.database_hours)
  }
  rights = jsonencode(concat(var.scaling_rights, [
    { Action = ["rds:StartDBInstance", "rds:StopDBInstance", "rds:DescribeDBInstances"], Resource = [var.database.arn] },
  ]))
  alarm_topics = var.alarm_topics
}
