terraform {
  required_version = ">= 1.11"
  required_providers {
    aws = { source = "hashicorp/aws", version = "~> 6.0" }
  }
  # `terraform init` is told the bucket and its region (docs/aws.md).
  backend "s3" {
    key          = "usher/dr.tfstate"
    encrypt      = true
    use_lockfile = true
  }
}

provider "aws" {
  region = var.region
  default_tags {
    tags = { project = "usher", environment = var.environment }
  }
}
