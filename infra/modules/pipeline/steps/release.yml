# Migrates tables and topics, then updates the services one at a time. Fails if ECS rolls a service back.
version: 0.2
phases:
  install:
    commands:
      - pip install --quiet boto3
  build:
    commands:
      - infra/release "$CLUSTER" --image "$IMAGE" $OPTIONS
