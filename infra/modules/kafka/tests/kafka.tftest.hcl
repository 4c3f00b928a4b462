mock_provider "aws" {
  source = "../../mocks"
}

variables {
  name           = "usher-test"
  instance_type  = "kafka.m7g.large"
  storage_gb     = 100
  storage_max_gb = 1000
  subnets        = ["subnet-1", "subnet-2", "subnet-3"]
  security_group = "sg-1"
  key_arn        = "arn:aws:kms:eu-central-1:123456789012:key/11111111-2222-3333-4444-555555555555"
}

run "replication_settings_survive_the_loss_of_one_broker" {
  assert {
    condition     = strcontains(aws_msk_configuration.this.server_properties, "min.insync.replicas=2")
    error_message = "Two brokers must have a record before it is confirmed."
  }
  assert {
    condition     = aws_msk_cluster.this.number_of_broker_nodes == 3
    error_message = "Of three brokers two are left."
  }
}

run "refuses_express_brokers_and_two_zones" {
  command = plan
  variables {
    instance_type = "express.m7g.large"
    subnets       = ["subnet-1", "subnet-2"]
  }
  expect_failures = [var.instance_type, var.subnets]
}
