output "dashboards" {
  description = "The URLs of the Datadog dashboards, by name."
  value       = { for name, it in datadog_dashboard_json.this : name => it.url }
}
