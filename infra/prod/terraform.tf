terraform {
  # No upper limit, so that a failover works with whichever Terraform is at hand. The providers are the tested ones.
  required_version = ">= 1.11"
  required_providers {
    aws     = { source = "hashicorp/aws", version = "6.46.0" }
    datadog = { source = "datadog/datadog", version = "3.82.0" }
  }
  # Pass the state bucket and its region to `terraform init` (docs/operate/aws/README.md).
  backend "s3" {
    key          = "usher/prod.tfstate"
    encrypt      = true
    use_lockfile = true
  }
}

provider "aws" {
  region = var.region
  default_tags {
    tags = { project = "usher", environment = "prod" }
  }
}
