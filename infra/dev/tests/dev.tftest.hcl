mock_provider "aws" {
  source = "../mocks"
}

variables {
  region    = "eu-central-1"
  zones     = ["eu-central-1a", "eu-central-1b", "eu-central-1c"]
  zone      = "example.com"
  domain    = "tickets.example.com"
  image     = "123456789012.dkr.ecr.eu-central-1.amazonaws.com/usher@sha256:0000000000000000000000000000000000000000000000000000000000000000"
  api_keys  = [{ name = "box-office", kind = "operator", sha256 = "dbf21ec8d91894c9fe14612b344c2a9530c24c2020f678218d10b03d94971ad4" }]
  time_zone = "Europe/Berlin"
  # Unusual values, which prod's test leaves at their defaults. This maintenance crosses the end of the week.
  maintenance = { day = "sun", hour = 22 }
  settings = {
    USHER_KAFKA__TOPIC             = "sales"
    USHER_KAFKA__DEAD_LETTER_TOPIC = "rejected"
    USHER_KAFKA__EVENTS_TOPIC      = "public-events"
    USHER_KAFKA__GROUP             = "writers"
  }
}

run "dev_serves_at_the_public_domain" {
  assert {
    condition     = output.address == "https://tickets.example.com/"
    error_message = "Visitors go to the public name."
  }
}
