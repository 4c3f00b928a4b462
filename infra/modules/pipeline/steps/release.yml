# Migrates tables and topics, then updates the services one at a time. Fails if a service does not come up.
version: 0.2
phases:
  install:
    runtime-versions:
      python: 3.14
    commands:
      - pip install --quiet "$(grep '^boto3==' infra/requirements.txt)"
  build:
    commands:
      - infra/release "$CLUSTER" --image "$IMAGE" $OPTIONS
