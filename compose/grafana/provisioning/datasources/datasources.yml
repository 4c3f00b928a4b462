apiVersion: 1
datasources:
  - name: Prometheus
    uid: prometheus
    type: prometheus
    url: http://prometheus:9090
    isDefault: true
  # Reads the analytics views (docs/audit/postgres.md). compose/observe.yaml sets this password.
  - name: Postgres
    uid: postgres
    type: grafana-postgresql-datasource
    url: postgres:5432
    user: usher_analyst
    secureJsonData: { password: analyst }
    # usher_analyst is limited to ten connections. Leave some for analysts' own sessions.
    jsonData: { database: usher, sslmode: disable, maxOpenConns: 5 }
