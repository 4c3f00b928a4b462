apiVersion: 1
datasources:
  - name: Prometheus
    uid: prometheus
    type: prometheus
    url: http://prometheus:9090
    isDefault: true
  # Reads the analytics views (docs/analytics.md). In production, sign in as usher_analyst.
  - name: Postgres
    uid: postgres
    type: grafana-postgresql-datasource
    url: postgres:5432
    user: usher
    secureJsonData: { password: usher }
    jsonData: { database: usher, sslmode: disable }
