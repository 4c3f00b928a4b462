# Tables and topics first, then one service after the other. Fails if ECS had to take it back.
version: 0.2
phases:
  install:
    commands:
      - pip install --quiet boto3
  build:
    commands:
      - infra/release "$CLUSTER" --image "$IMAGE" $OPTIONS
