# usher's environment variables; `usher settings` explains each. Secrets appear only as references, which usher resolves
# with its task role, and again after each rotation.

locals {
  # Each role's references to its secrets' fields, in the syntax of usher's settings.
  secret = {
    for role, it in local.roles : role => merge([
      for kind, arn in lookup(var.secrets, role, {}) : {
        for part in ["username", "password", "keys", "receivers"] : "${kind}.${part}" => "{aws_secret = \"${arn}\", key = \"${part}\"}"
      }
    ]...)
  }

  api_keys = join(", ", [
    for key in var.api_keys : format(
      "{name = %q, kind = %q, sha256 = %q, prefixes = %s, scopes = %s}",
      key.name, key.kind, key.sha256, jsonencode(key.prefixes), jsonencode(key.scopes),
    )
  ])

  # Each role's settings. Null values are omitted, because that role does not use them.
  settings = {
    for role, it in local.roles : role => merge(
      {
        for key, value in {
          USHER_TRACE__FORMAT = "json"
          USHER_DATA__DIR     = "/data"
          # Traces go to the Datadog agent in the same task.
          USHER_TRACE__OTLP_ENDPOINT = var.datadog == null || it.port == null ? null : "http://127.0.0.1:4318"
          USHER_HTTP__LISTEN         = it.port == null ? null : "0.0.0.0:${it.port}"
          # Trusts the whole VPC, which contains the load balancer and the other `command` instances.
          USHER_LIMITS__TRUSTED_PROXIES = role == "command" ? jsonencode([var.cidr]) : null
          # Keep serving after SIGTERM, because the load balancer may notice the shutdown late.
          USHER_HTTP__SHUTDOWN_DELAY_S = it.serves_visitors ? "10" : null
          USHER_AUTH__KEYS             = contains(["watch", "migrate"], role) ? null : "[${local.api_keys}]"

          USHER_KAFKA__BROKERS   = role == "query" ? null : var.servers.kafka
          USHER_KAFKA__SECURITY  = role == "query" ? null : "tls"
          USHER_KAFKA__MECHANISM = role == "query" ? null : "AWS_MSK_IAM"
          USHER_KAFKA__REGION    = role == "query" ? null : var.region
          # MSK fails a partition leader over after Kafka's default of 9 seconds, so wait longer
          # (docs/operate/kafka.md).
          USHER_KAFKA__MESSAGE_TIMEOUT_MS = role == "query" ? null : "12000"
          USHER_WRITER__PATIENCE_MS       = role == "command" ? "14000" : null
          # Sales resume this soon after a crash. modules/kafka lowers the brokers' minimum to allow it.
          USHER_KAFKA__SESSION_TIMEOUT_MS = role == "command" ? "1500" : null

          # infra/Dockerfile installs the RDS certificate authorities at the `sslrootcert` path.
          USHER_POSTGRES__URL             = role == "watch" ? null : "postgres://${var.servers.postgres}/usher?sslmode=verify-full&sslrootcert=/etc/ssl/certs/rds.pem"
          USHER_POSTGRES__MAX_CONNECTIONS = lookup(var.pool_sizes, role, null)
          USHER_POSTGRES__USERNAME        = lookup(local.secret[role], "postgres.username", null)
          USHER_POSTGRES__PASSWORD        = lookup(local.secret[role], "postgres.password", null)

          USHER_REDIS__URL      = can(var.secrets[role]["redis"]) ? "rediss://${var.servers.redis}:6379/0" : null
          USHER_REDIS__USERNAME = lookup(local.secret[role], "redis.username", null)
          USHER_REDIS__PASSWORD = lookup(local.secret[role], "redis.password", null)

          USHER_PASS__ISSUER        = role == "command" ? var.domain : null
          USHER_PASS__KEYS          = lookup(local.secret[role], "pass.keys", null)
          USHER_RECEIPT__KEYS       = lookup(local.secret[role], "receipt.keys", null)
          USHER_DRAW__KEYS          = lookup(local.secret[role], "draw.keys", null)
          USHER_WEBHOOKS__RECEIVERS = lookup(local.secret[role], "webhooks.receivers", null)
        } : key => value if value != null
      },
      var.settings,
    )
  }
}
