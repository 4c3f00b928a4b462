# Makes Terraform refuse every plan that would delete or replace the given resources. MSK, EFS and KMS have no deletion
# protection of their own, and `prevent_destroy` cannot depend on a variable.

variable "ids" {
  description = "The ids or ARNs of the resources to protect."
  type        = list(string)
}

resource "terraform_data" "guard" {
  triggers_replace = var.ids

  lifecycle {
    prevent_destroy = true
  }
}
