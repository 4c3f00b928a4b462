# The MSK cluster that stores the log. It cannot be stopped, and deleting it deletes the log.

locals {
  # T3 brokers run only with ZooKeeper. 4.1 has eligible leader replicas (docs/operate/kafka.md).
  kafka_version = startswith(var.instance_type, "kafka.t3.") ? "3.9.x" : "4.1.x.kraft"
  # Fits a 16 MiB record plus its batch overhead, key and headers (docs/operate/kafka.md).
  message_max_bytes = 17 * 1024 * 1024
  properties = {
    "auto.create.topics.enable"      = false
    "default.replication.factor"     = 3
    "min.insync.replicas"            = 2
    "unclean.leader.election.enable" = false
    "message.max.bytes"              = local.message_max_bytes
    "replica.fetch.max.bytes"        = local.message_max_bytes
    # Allows a shorter session timeout for `command` (modules/services/settings.tf). Kafka's default is 6000.
    "group.min.session.timeout.ms" = 1000
  }
}

resource "aws_msk_configuration" "this" {
  name              = var.name
  description       = "What a log needs whose records must not be lost"
  server_properties = join("\n", [for key, value in local.properties : "${key}=${value}"])
}

resource "aws_msk_cluster" "this" {
  cluster_name           = var.name
  kafka_version          = local.kafka_version
  number_of_broker_nodes = 3
  enhanced_monitoring    = "PER_TOPIC_PER_BROKER"

  configuration_info {
    arn      = aws_msk_configuration.this.arn
    revision = aws_msk_configuration.this.latest_revision
  }

  broker_node_group_info {
    instance_type   = var.instance_type
    client_subnets  = var.subnets
    security_groups = [var.security_group]
    storage_info {
      ebs_storage_info {
        volume_size = var.storage_gb
      }
    }
    connectivity_info {
      public_access {
        type = "DISABLED"
      }
    }
  }

  client_authentication {
    unauthenticated = false
    sasl {
      iam = true
    }
  }

  encryption_info {
    encryption_at_rest_kms_key_arn = var.key_arn
    encryption_in_transit {
      client_broker = "TLS"
      in_cluster    = true
    }
  }

  logging_info {
    broker_logs {
      cloudwatch_logs {
        enabled   = true
        log_group = aws_cloudwatch_log_group.brokers.name
      }
    }
  }

  lifecycle {
    ignore_changes = [
      # Autoscaling grows the volumes, and they cannot shrink.
      broker_node_group_info[0].storage_info[0].ebs_storage_info[0].volume_size,
      # To downgrade Kafka, the provider would replace the cluster and so delete the log.
      kafka_version,
    ]
  }
}

resource "aws_cloudwatch_log_group" "brokers" {
  name              = "/${var.name}/kafka"
  retention_in_days = 30
  kms_key_id        = var.key_arn
}

# The log is retained forever, so broker storage must grow automatically.
resource "aws_appautoscaling_target" "storage" {
  service_namespace  = "kafka"
  resource_id        = aws_msk_cluster.this.arn
  scalable_dimension = "kafka:broker-storage:VolumeSize"
  min_capacity       = 1
  max_capacity       = var.storage_max_gb
}

resource "aws_appautoscaling_policy" "storage" {
  name               = "${var.name}-log-storage"
  service_namespace  = aws_appautoscaling_target.storage.service_namespace
  resource_id        = aws_appautoscaling_target.storage.resource_id
  scalable_dimension = aws_appautoscaling_target.storage.scalable_dimension
  policy_type        = "TargetTrackingScaling"
  target_tracking_scaling_policy_configuration {
    target_value     = 60
    disable_scale_in = true
    predefined_metric_specification {
      predefined_metric_type = "KafkaBrokerStorageUtilization"
    }
  }
}
