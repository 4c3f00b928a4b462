"""IAM: each role and group can do its job, and nothing else."""

import json
import re
from fnmatch import fnmatchcase
from itertools import takewhile

import pytest

from applied import ENVIRONMENTS, Root, root
from iam import allows, principals, who_may

ACCOUNT = "123456789012"
READ_ONLY = re.compile(r":(Describe|List|Get|BatchGet|BatchCheck|Lookup|Filter)\w*\*?$")
# Read actions that return data or credentials, and so do not count as harmless.
SENSITIVE = ["secretsmanager:GetSecretValue", "s3:GetObject", "ssm:GetParameters", "sts:GetServiceBearerToken"]
LOGS = "logs:CreateLogStream logs:PutLogEvents"
VPC = "ec2:CreateNetworkInterface ec2:DeleteNetworkInterface ec2:*ssignPrivateIpAddresses"
SCALING = (
    "application-autoscaling:RegisterScalableTarget ecs:UpdateService cloudwatch:PutMetricAlarm cloudwatch:DeleteAlarms"
)
SECRETS = "secretsmanager:GetSecretValue kms:Decrypt"
READ_LOG = "kafka-cluster:Connect kafka-cluster:ReadData"
WRITE_LOG = f"{READ_LOG} kafka-cluster:WriteData kafka-cluster:WriteDataIdempotently"
TOPICS = "kafka-cluster:CreateTopic kafka-cluster:AlterTopicDynamicConfiguration"
FILES = "elasticfilesystem:ClientMount elasticfilesystem:ClientWrite"
ARTIFACTS = "s3:GetObject kms:Decrypt code*connections:UseConnection"
MFA = "iam:ChangePassword iam:CreateVirtualMFADevice iam:EnableMFADevice iam:ResyncMFADevice"
PERSON = f"{MFA} logs:StartQuery logs:StopQuery"
TASKS = "ecs:UpdateService ecs:RunTask ecs:RegisterTaskDefinition iam:PassRole"
# The actions that each role or group needs besides harmless reads, keyed by the suffix of its name.
DUTIES = {
    "command": f"{SECRETS} {WRITE_LOG} kafka-cluster:AlterGroup",
    "projector": f"{SECRETS} {WRITE_LOG} kafka-cluster:AlterGroup",
    "query": SECRETS,
    "watch": READ_LOG,
    "migrate": f"{SECRETS} {READ_LOG} {TOPICS}",
    "follow": f"{READ_LOG} {FILES}",
    "handover": f"{READ_LOG} {FILES} secretsmanager:GetSecretValue",
    "restore": f"{WRITE_LOG} {TOPICS} {FILES}",
    "start": LOGS,
    "flow-log": LOGS,
    "schedule": "lambda:InvokeFunction kms:Decrypt",
    "ahead": f"{LOGS} {SCALING} ssm:GetParameters ssm:PutParameter elasticloadbalancing:ModifyCapacityReservation",
    "monitor": f"{LOGS} {VPC}",
    "sleep": f"{LOGS} {SCALING} rds:StartDBInstance rds:StopDBInstance",
    "server-logs": f"{LOGS} secretsmanager:GetSecretValue",
    "rotation": f"{LOGS} {VPC} {SECRETS} kms:GenerateDataKey elasticache:ModifyUser secretsmanager:PutSecretValue "
    "secretsmanager:UpdateSecretVersionStage",
    "datadog": "",
    "pipeline": f"{ARTIFACTS} s3:PutObject kms:GenerateDataKey codebuild:StartBuild",
    "check": f"{LOGS} {ARTIFACTS}",
    "image": f"{LOGS} {ARTIFACTS} ecr:PutImage ecr:*LayerUpload ecr:UploadLayerPart sts:GetServiceBearerToken",
    "dev-release": f"{LOGS} {ARTIFACTS} {TASKS} lambda:InvokeFunction",
    "pipeline-release": f"{LOGS} {ARTIFACTS} {TASKS}",
    "developer": f"{PERSON} {TASKS} ecs:StopTask lambda:InvokeFunction",
    "operator": f"{PERSON} ecs:UpdateService ecs:StopTask",
    "releaser": f"{PERSON} {TASKS} ecs:StopTask",
    "auditor": PERSON,
    "analyst": f"{MFA} rds-db:connect cloudshell:* ec2:*NetworkInterface* ec2:CreateTags",
}
# These roles may also read a secret: Datadog's API key, or the restored database's password.
MAY_READ_A_SECRET = ("start", "ahead", "restore")
# Write actions that AWS accepts only with the resource `*`.
WITHOUT_RESOURCES = f"{VPC} cloudwatch:*Alarm* sts:GetServiceBearerToken cloudshell:*".split()
TRUSTED = {"module.services": "ecs-tasks", ".schedule": "scheduler", "flow_log": "vpc-flow-logs", ".build": "codebuild"}
TRUSTED |= {
    "log_copy": "ecs-tasks",
    "module.backup": "ecs-tasks",
    "role.pipeline": "codepipeline",
    "role.this": "lambda",
}
each_root = pytest.mark.parametrize("name", [*ENVIRONMENTS, "account"])


def state(name: str) -> Root:
    return root(name, "applies_with_github" if name == "account" else None)


def is_harmless(action: str) -> bool:
    return bool(READ_ONLY.search(action)) and not any(fnmatchcase(it, action) for it in SENSITIVE)


def matches(action: str, patterns: list[str]) -> bool:
    return any(fnmatchcase(action, pattern) for pattern in patterns)


@each_root
def test_each_principal_has_the_actions_of_its_duty_and_no_others(name: str) -> None:
    for principal, statements in principals(state(name)).items():
        [duty] = [duty for duty in DUTIES if principal.endswith(f"-{duty}")]
        actions = {action for it in statements for action in it["Action"] if not is_harmless(action)}
        permitted = DUTIES[duty].split() + (SECRETS.split() if duty in MAY_READ_A_SECRET else [])
        # Only dev's Terraform test publishes events.
        permitted += ["kafka-cluster:AlterTransactionalId"] if principal == "usher-dev-projector" else []
        assert not {it for it in actions if "*" in it or not matches(it, permitted)}, (
            f"{principal} has excess permissions"
        )
        assert not {it for it in DUTIES[duty].split() if not any(matches(one, [it]) for one in actions)}, principal
    assert not [
        it.address for it in state(name).resources if re.match("aws_iam_(.*attachment|user|access_key)", it.type)
    ]


@each_root
def test_actions_are_limited_to_named_resources_where_aws_supports_that(name: str) -> None:
    for principal, statements in principals(state(name)).items():
        for statement in statements:
            # A resource's name may end in a wildcard, but must not be only a wildcard. The exceptions are MFA devices
            # and pipeline artifacts, whose names are not known in advance.
            unnamed = [it for it in statement["Resource"] if re.fullmatch(r"(arn(:[^:]*){4}:([\w-]+[:/])?)?\*", it)]
            unnamed = [it for it in unnamed if not it.endswith(":mfa/*") and not it.startswith("arn:aws:s3:::made-up")]
            if unnamed and "cloudshell.amazonaws.com" not in json.dumps(statement.get("Condition")):
                assert all(is_harmless(it) or matches(it, WITHOUT_RESOURCES) for it in statement["Action"]), principal
            if "iam:PassRole" in statement["Action"]:
                assert statement["Condition"]["StringEquals"] == {"iam:PassedToService": "ecs-tasks.amazonaws.com"}
            if "kms:Decrypt" in statement["Action"] and name != "account" and not principal.endswith("-schedule"):
                assert statement["Condition"]["StringEquals"]["kms:ViaService"].startswith("secretsmanager."), principal


@each_root
def test_only_the_service_that_uses_a_role_or_function_may_assume_or_call_it(name: str) -> None:
    for it in state(name).all("aws_iam_role"):
        [statement] = json.loads(it.values["assume_role_policy"])["Statement"]
        if "module.datadog" not in it.address:
            service = next(service for part, service in TRUSTED.items() if part in it.address)
            assert statement["Principal"] == {"Service": f"{service}.amazonaws.com"}, it.address
    for it in state(name).resources:
        if it.type == "aws_lambda_permission":
            service = "secretsmanager" if "module.secrets" in it.address else "logs"
            assert (it.values["principal"], it.values["source_account"]) == (f"{service}.amazonaws.com", ACCOUNT)


def test_each_task_has_its_own_iam_role_and_an_execution_role_that_can_pull_images() -> None:
    tf_state = root("prod")
    for family, definition in tf_state.within("module.services").by("family", "aws_ecs_task_definition").items():
        role = tf_state.by("name", "aws_iam_role")[family]
        assert (definition["task_role_arn"], definition["execution_role_arn"].rpartition("/")[2]) == (
            role["arn"],
            "start",
        )
    for starter in ("usher-prod-start", "usher-prod-backup-start"):
        for action in ("GetAuthorizationToken", "BatchGetImage", "GetDownloadUrlForLayer"):
            assert allows(principals(tf_state)[starter], f"ecr:{action}")
    datadog_key = f"arn:aws:secretsmanager:eu-central-1:{ACCOUNT}:secret:datadog"
    readers = who_may(tf_state, "secretsmanager:GetSecretValue", datadog_key)
    assert readers == {f"usher-prod-{it}" for it in ("start", "ahead", "server-logs")}


@pytest.mark.parametrize(
    ("action", "resource", "roles"),
    [
        ("WriteData", "topic/usher-log", "command backup-restore"),
        ("ReadData", "topic/usher-log", "command projector watch migrate backup-follow backup-restore"),
        ("DescribeTopic", "topic/usher-log", "command projector watch migrate backup-follow backup-restore"),
        (
            "DescribeTopicDynamicConfiguration",
            "topic/usher-log",
            "command projector watch migrate backup-follow backup-restore",
        ),
        ("CreateTopic", "topic/usher-log", "migrate backup-restore"),
        ("CreateTopic", "topic/usher-dead-letters", "migrate backup-restore"),
        ("WriteData", "topic/usher-dead-letters", "projector backup-restore"),
        ("CreateTopic", "topic/usher-log-moved", "migrate backup-restore"),
        ("WriteData", "topic/usher-log-restored", "command backup-restore"),
        ("ReadData", "topic/usher-log-moved-restored", "command projector watch migrate backup-follow backup-restore"),
        ("ReadData", "topic/another", ""),
        ("AlterTransactionalId", "transactional-id/usher-events", ""),
        ("AlterGroup", "group/usher-owners", "command"),
        ("AlterGroup", "group/usher-owners-projectors-1", "projector"),
        ("DescribeGroup", "group/usher-reader", "command projector watch migrate backup-follow backup-restore"),
    ],
)
def test_kafka_permissions(action: str, resource: str, roles: str) -> None:
    kind, name = resource.split("/")
    arn = root("prod").one("aws_msk_cluster")["arn"].replace(":cluster/", f":{kind}/") + f"/{name}"
    assert who_may(root("prod"), f"kafka-cluster:{action}", arn) == {f"usher-prod-{role}" for role in roles.split()}


# The actions of each use, from "Common use cases for client authorization policy" in MSK's developer guide.
CONSUME, PRODUCE = "DescribeTopic ReadData", "DescribeTopic WriteData"
JOIN, TRANSACT = "DescribeGroup AlterGroup", "DescribeTransactionalId AlterTransactionalId"


@pytest.mark.parametrize(
    ("actions", "resource", "roles"),
    [
        (TRANSACT, "transactional-id/public-events", "projector"),
        (f"{PRODUCE} {CONSUME} DescribeTopicDynamicConfiguration", "topic/public-events", "projector"),
        ("CreateTopic DescribeTopic", "topic/public-events", "migrate"),
        (PRODUCE, "topic/sales", "command"),
        (PRODUCE, "topic/sales-moved", "command"),
        (CONSUME, "topic/sales", "command projector watch migrate"),
        ("CreateTopic", "topic/sales", "migrate"),
        (PRODUCE, "topic/rejected", "projector"),
        ("CreateTopic", "topic/rejected", "migrate"),
        (JOIN, "group/writers", "command"),
        (JOIN, "group/writers-projectors-1", "projector"),
        ("WriteDataIdempotently", "cluster/", "command projector"),
        ("Connect", "cluster/", "command projector watch migrate"),
    ],
)
def test_kafka_permissions_follow_the_names_in_the_settings(actions: str, resource: str, roles: str) -> None:
    """dev's Terraform test renames every topic and group."""
    kind, name = resource.split("/")
    arn = f"{root('dev').one('aws_msk_cluster')['arn'].replace(':cluster/', f':{kind}/')}/{name}".removesuffix("/")
    allowed = set.intersection(*(who_may(root("dev"), f"kafka-cluster:{it}", arn) for it in actions.split()))
    assert allowed == {f"usher-dev-{role}" for role in roles.split()}


def test_steps_before_the_approval_can_change_nothing_of_prod_or_of_its_release() -> None:
    tf_state, policies = state("account"), principals(state("account"))
    actions = [stage["action"][0] for stage in tf_state.one("aws_codepipeline")["stage"]]
    projects = [
        it["configuration"]["ProjectName"] for it in takewhile(lambda it: it["provider"] != "Manual", actions[1:])
    ]
    roles = tf_state.within("aws_iam_role.build").by("arn", "aws_iam_role")
    assert len(projects) == 3
    for project in projects:
        role = roles[tf_state.by("name", "aws_codebuild_project")[project]["service_role"]]["name"]
        for statement in policies[role]:
            for action in (it for it in statement["Action"] if not is_harmless(it)):
                assert not action.startswith(("s3:Put", "codebuild:", "codepipeline:")), role
                if action.startswith(("ecs:", "iam:", "lambda:")):
                    assert all(re.search(r"[/:]usher-dev[-/]", it) for it in statement["Resource"]), (role, action)
            if "ecs:RunTask" in statement["Action"]:
                assert statement["Condition"] == {
                    "ArnLike": {"ecs:cluster": [f"arn:aws:ecs:*:{ACCOUNT}:cluster/usher-dev"]}
                }


def test_redis_users_are_confined_to_ushers_keys_and_only_the_projector_writes() -> None:
    for user, values in root("prod").by("user_name", "aws_elasticache_user").items():
        rights = set(values["access_string"].split())
        assert {it for it in rights if it[0] in "~&"} == {"~usher:*", "&usher:*"} and "-@all" in rights
        categories = {"+@read", "+@connection"} | ({"+@write"} if user.endswith("projector") else set())
        assert {it for it in rights if it.startswith(("+@", "all", "nopass"))} == categories


def test_without_mfa_people_can_only_set_up_their_own_device() -> None:
    for group in state("account").by("name", "aws_iam_group"):
        for statement in principals(state("account"))[group]:
            if statement.get("Condition", {}).get("Bool") != {"aws:MultiFactorAuthPresent": "true"}:
                assert set(statement["Action"]) <= {*MFA.split(), "iam:ListMFADevices", "iam:GetUser"}, group
                assert all(it.endswith(("user/${aws:username}", "mfa/*")) for it in statement["Resource"]), group


@pytest.mark.parametrize(
    ("action", "resource", "groups"),
    [
        ("logs:FilterLogEvents", "log-group:/usher-dev/command", "developer"),
        ("logs:FilterLogEvents", "log-group:/usher-prod/command", "operator releaser auditor"),
        ("ecs:UpdateService", "service/usher-dev/query", "developer pipeline-dev-release"),
        ("ecs:UpdateService", "service/usher-prod/query", "operator releaser pipeline-release"),
        ("ecs:UpdateService", "service/usher-prod-backup/follow", "operator releaser pipeline-release"),
        ("ecs:RunTask", "task-definition/usher-dev-migrate:1", "developer pipeline-dev-release"),
        ("ecs:RunTask", "task-definition/usher-prod-command:1", "releaser pipeline-release"),
        ("ecs:RunTask", "task-definition/usher-prod-backup-restore:1", "releaser"),
        ("ecs:DescribeClusters", "cluster/usher-prod", "developer operator releaser auditor pipeline-release"),
        ("ecs:DescribeClusters", "cluster/usher-dev", "developer operator releaser auditor pipeline-dev-release"),
        ("ecs:RegisterTaskDefinition", "task-definition/usher-dev-query:2", "developer pipeline-dev-release"),
        ("ecs:RegisterTaskDefinition", "task-definition/usher-prod-query:2", "releaser pipeline-release"),
        ("ecs:RegisterTaskDefinition", "task-definition/usher-dr-log-follow:2", "releaser pipeline-release"),
        ("ecr:BatchGetImage", "repository/usher", "developer releaser pipeline-release pipeline-dev-release"),
        ("ecr:GetDownloadUrlForLayer", "repository/usher", "developer releaser pipeline-release pipeline-dev-release"),
        ("iam:PassRole", "role/usher-dev-command", "developer pipeline-dev-release"),
        ("iam:PassRole", "role/usher-prod-command", "releaser pipeline-release"),
        ("iam:PassRole", "role/usher-prod-backup-follow", "releaser pipeline-release"),
        ("iam:PassRole", "role/usher-dr-log-follow", "releaser pipeline-release"),
        ("iam:PassRole", "role/usher-pipeline-release", ""),
        ("lambda:InvokeFunction", "function:usher-dev-sleep", "developer pipeline-dev-release"),
        ("lambda:InvokeFunction", "function:usher-prod-rotation", ""),
        ("ecr:PutImage", "repository/usher", "pipeline-image"),
        ("cloudtrail:LookupEvents", "", "auditor"),
        ("rds:DescribeDBInstances", "db:usher-prod-analysts", "developer operator releaser auditor analyst"),
        ("rds-db:connect", "dbuser:db-1/usher_analyst_iam", "analyst"),
        ("rds-db:connect", "dbuser:db-1/postgres", ""),
    ],
)
def test_each_action_is_allowed_only_to_the_listed_groups(action: str, resource: str, groups: str) -> None:
    service = action.partition(":")[0]
    arn = f"arn:aws:{service}:{'' if service == 'iam' else 'eu-central-1'}:{ACCOUNT}:{resource}"
    assert who_may(state("account"), action, arn) == {f"usher-{group}" for group in groups.split()}
