"""moto's server, with one more action that the AWS provider calls after it creates a scaling target."""

from moto.applicationautoscaling.responses import ApplicationAutoScalingResponse
from moto.server import main

if __name__ == "__main__":
    ApplicationAutoScalingResponse.list_tags_for_resource = lambda _: '{"Tags": {}}'  # type: ignore[attr-defined]
    main()
