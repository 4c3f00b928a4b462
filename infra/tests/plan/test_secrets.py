"""Who reads each secret, and how it is rotated."""

import re

import pytest

from applied import ENVIRONMENTS, root
from iam import who_may

each_environment = pytest.mark.parametrize("name", ENVIRONMENTS)


@each_environment
def test_each_secret_is_used_and_read_only_by_its_role(name: str) -> None:
    settings = dict(root(name).within("module.services").settings())
    for secret, values in root(name).by("name", "aws_secretsmanager_secret").items():
        environment, role, kind = secret.split("/")
        # The `handover` secret has no IAM role of that name. Only the standby region uses it, through a replica.
        readers = {f"{environment}-{it}" for it in (role, "rotation") if it != "handover"}
        readers |= {"usher-dr-log-restore"} if (name, role) == ("dr", "migrate") else set()
        assert who_may(root(name), "secretsmanager:GetSecretValue", values["arn"]) == readers
        if role != "handover":
            users = [key for key, value in settings[role].items() if values["arn"] in value]
            assert users and all(key.startswith(f"USHER_{kind.upper()}__") for key in users), secret
    admin = root(name).database()["master_user_secret"][0]["secret_arn"]
    assert who_may(root(name), "secretsmanager:GetSecretValue", admin) == {f"usher-{name}-rotation"}


@each_environment
def test_secrets_are_generated_and_rotated_monthly_by_the_function(name: str) -> None:
    tf_state = root(name)
    rotations = tf_state.by("secret_id", "aws_secretsmanager_secret_rotation")
    first_values = " ".join(it.values["input"] for it in tf_state.all("aws_lambda_invocation"))
    for secret, values in tf_state.by("name", "aws_secretsmanager_secret").items():
        assert values["arn"] in first_values and (values["id"] in rotations) != secret.endswith("/webhooks"), secret
    for secret, rotation in rotations.items():
        is_admin = secret == tf_state.database()["master_user_secret"][0]["secret_arn"]
        assert is_admin or re.fullmatch(
            r"cron\(0 \d+ \? \* \w+#1 \*\)", rotation["rotation_rules"][0]["schedule_expression"]
        )
        assert rotation["rotate_immediately"] is False, "an immediate rotation would use a key that no instance knows"
    assert tf_state.within("module.secrets").one("aws_lambda_permission")["function_name"] == f"usher-{name}-rotation"
    assert not [it.address for it in tf_state.resources if it.type == "aws_secretsmanager_secret_version"]
    assert tf_state.database()["manage_master_user_password"] and not tf_state.database()["password"]
    for role, settings in tf_state.settings():
        for key, value in settings.items():
            if re.search(r"(PASSWORD|RECEIVERS|(PASS|DRAW|RECEIPT)__KEYS)$", key):
                assert value.startswith("{aws_secret = "), f"{key} of {role} must refer to a secret"


def test_the_rotation_function_gets_the_ca_bundle_of_its_own_region() -> None:
    for name, region in (("prod", "eu-central-1"), ("dr", "eu-west-1")):
        settings = root(name).function_settings("rotation")
        assert settings["POSTGRES_CA_URL"] == f"https://truststore.pki.rds.amazonaws.com/{region}/{region}-bundle.pem"
        assert settings["POSTGRES_HOST"] == root(name).database()["address"]
        assert root(name).database()["ca_cert_identifier"].endswith("-g1"), "CAs older than the -g1 series have expired"
