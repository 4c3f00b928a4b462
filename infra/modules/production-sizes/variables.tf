variable "sizes" {
  description = "Changes to the default server and task sizes in main.tf, as nested objects: { tasks = { watch = { memory = 2048 } } }."
  # An object type would drop unknown fields silently.
  type = any
}
