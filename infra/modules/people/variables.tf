variable "region" {
  description = "The AWS region of dev and prod."
  type        = string
}
