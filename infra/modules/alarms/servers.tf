# The alarms on RDS and MSK, in the form of `local.alarms`.

locals {
  gib = pow(2, 30)

  # Missing data raises none of them, because dev's database is stopped at night.
  postgres_alarms = { for name, it in {
    cpu = {
      text   = "Postgres uses more than 80% of its CPU. Raise postgres.instance_class in `sizes`."
      metric = ["AWS/RDS", "CPUUtilization", "Average"]
      when   = ["GreaterThanThreshold", 80]
    }
    connections = {
      text   = "Postgres uses more than 80% of its ${var.database.max_connections} connections. At 100% new instances cannot start. Raise postgres.instance_class in `sizes`."
      metric = ["AWS/RDS", "DatabaseConnections", "Maximum"]
      when   = ["GreaterThanThreshold", floor(0.8 * var.database.max_connections)]
    }
    memory = {
      text   = "Postgres has less than 5% of its memory left. Raise postgres.instance_class in `sizes`."
      metric = ["AWS/RDS", "FreeableMemory", "Minimum"]
      when   = ["LessThanThreshold", floor(0.05 * var.database.memory_gib * local.gib)]
    }
    # Storage autoscaling begins at 10%, so less means that it has reached its limit or cannot keep up.
    disk = {
      text   = "Postgres has less than 5% of its initial storage free. Raise postgres.storage_gb in `sizes`."
      metric = ["AWS/RDS", "FreeStorageSpace", "Minimum"]
      when   = ["LessThanThreshold", floor(0.05 * var.database.storage_gb * local.gib)]
    }
  } : "postgres-${name}" => merge(it, { dimensions = { DBInstanceIdentifier = var.name }, missing = "notBreaching" }) }

  broker_alarms = {
    cpu = {
      text   = "A Kafka broker uses more than 60% of its CPU, so the others could not take over its load. Raise kafka.instance_type in `sizes`."
      metric = ["AWS/Kafka", "CpuUser", "Average"]
      when   = ["GreaterThanThreshold", 60]
    }
    disk = {
      text   = "A Kafka broker's disk is more than 80% full. Check whether it has reached kafka.storage_max_gb in `sizes`."
      metric = ["AWS/Kafka", "KafkaDataLogsDiskUsed", "Maximum"]
      when   = ["GreaterThanThreshold", 80]
    }
    # Merely under-replicated partitions are normal while MSK patches one broker after the other.
    replicas = {
      text   = "A Kafka partition has fewer than two replicas in sync, so its sales have stopped. Check the brokers in the MSK console."
      metric = ["AWS/Kafka", "UnderMinIsrPartitionCount", "Maximum"]
      when   = ["GreaterThanThreshold", 0]
    }
  }

  # The names of MSK's dimensions contain spaces.
  kafka_alarms = merge(
    {
      kafka-offline = {
        text       = "A Kafka partition has no leader, so its sales have stopped. Check the brokers in the MSK console."
        metric     = ["AWS/Kafka", "OfflinePartitionsCount", "Maximum"]
        dimensions = { "Cluster Name" = var.name }
        when       = ["GreaterThanThreshold", 0]
        missing    = "notBreaching"
      }
    },
    [for broker in ["1", "2", "3"] : { for name, it in local.broker_alarms : "kafka-${name}-${broker}" => merge(it, {
      dimensions = { "Cluster Name" = var.name, "Broker ID" = broker }
      missing    = "notBreaching"
    }) }]...
  )
}
