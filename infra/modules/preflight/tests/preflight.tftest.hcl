mock_provider "aws" {
  mock_data "aws_availability_zones" {
    defaults = {
      names    = ["ap-northeast-2a", "ap-northeast-2b", "ap-northeast-2c", "ap-northeast-2d"]
      zone_ids = ["apne2-az1", "apne2-az2", "apne2-az3", "apne2-az4"]
    }
  }
  mock_data "aws_servicequotas_service_quota" {
    defaults = { value = 6 }
  }
}

variables {
  zones          = ["ap-northeast-2b", "ap-northeast-2c", "ap-northeast-2d"]
  sizes          = { command = { cpu = 1024, count = 2 } }
  most_instances = {}
}

run "refuses_a_zone_without_vpc_origins" {
  command = plan
  variables {
    zones = ["ap-northeast-2a", "ap-northeast-2b", "ap-northeast-2c"]
  }
  expect_failures = [terraform_data.requirements]
}

run "refuses_a_quota_that_dev_has_used_up" {
  command = plan
  variables {
    other_vcpus = 3
  }
  expect_failures = [terraform_data.requirements, check.quota_allows_scaling]
}

run "only_warns_if_the_quota_limits_scaling" {
  command = plan
  variables {
    most_instances = { command = 8 }
  }
  expect_failures = [check.quota_allows_scaling]
}
