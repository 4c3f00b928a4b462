# The release pipeline: run the checks, build the image, release to dev, wait for manual approval, release to prod.

locals {
  standard_image = "aws/codebuild/amazonlinux-x86_64-standard:5.0"
  release_step   = { script = "release", image = local.standard_image, size = "BUILD_GENERAL1_SMALL", minutes = 180, docker = false }
  steps = {
    check = { script = "check", image = "public.ecr.aws/docker/library/rust:1.100.1-trixie", size = "BUILD_GENERAL1_LARGE", minutes = 90, docker = false }
    image = { script = "image", image = local.standard_image, size = "BUILD_GENERAL1_LARGE", minutes = 120, docker = true }
    # dev has its own project and role, because it runs a commit's script before anyone has approved it.
    dev-release = local.release_step
    release     = local.release_step
  }

  # The stages after the source stage, in order. A stage without a CodeBuild project is a manual approval.
  stages = [
    { name = "check", project = "check", environment = {} },
    { name = "image", project = "image", environment = { REPOSITORY = var.repository.url } },
    { name = "dev", project = "dev-release", environment = { CLUSTER = "usher-dev", OPTIONS = "--wake", IMAGE = "#{image.IMAGE}" } },
    { name = "approval", project = null, environment = {} },
    { name = "prod", project = "release", environment = { CLUSTER = var.production, IMAGE = "#{image.IMAGE}" } },
  ]
}

# A private GitLab is reached from a VPC that is connected to it by VPN or peering.
resource "aws_codeconnections_host" "gitlab" {
  count             = var.gitlab == null ? 0 : 1
  name              = "usher-gitlab"
  provider_type     = "GitLabSelfManaged"
  provider_endpoint = var.gitlab.url
  vpc_configuration {
    vpc_id             = var.gitlab.network_id
    subnet_ids         = var.gitlab.subnets
    security_group_ids = [var.gitlab.security_group]
    tls_certificate    = var.gitlab.certificate
  }
}

# The connection stays pending until someone authorises it once in the AWS console (docs/operate/aws/pipeline.md).
resource "aws_codeconnections_connection" "source" {
  name          = "usher-source"
  provider_type = var.gitlab == null ? "GitHub" : null
  host_arn      = one(aws_codeconnections_host.gitlab[*].arn)
}

resource "aws_codebuild_project" "step" {
  for_each       = local.steps
  name           = "usher-${each.key}"
  service_role   = aws_iam_role.build[each.key].arn
  build_timeout  = each.value.minutes
  encryption_key = var.key_arn

  source {
    type      = "CODEPIPELINE"
    buildspec = file("${path.module}/steps/${each.value.script}.yml")
  }
  artifacts {
    type = "CODEPIPELINE"
  }
  environment {
    type         = "LINUX_CONTAINER"
    image        = each.value.image
    compute_type = each.value.size
    # Only the image build step needs privileged mode, for Docker.
    privileged_mode             = each.value.docker
    image_pull_credentials_type = startswith(each.value.image, "aws/") ? "CODEBUILD" : "SERVICE_ROLE"
  }
  logs_config {
    cloudwatch_logs {
      group_name = aws_cloudwatch_log_group.build.name
    }
  }
}

resource "aws_cloudwatch_log_group" "build" {
  name              = "/usher-pipeline/build"
  retention_in_days = 90
  kms_key_id        = var.key_arn
}

resource "aws_codepipeline" "this" {
  name           = "usher"
  role_arn       = aws_iam_role.pipeline.arn
  pipeline_type  = "V2"
  execution_mode = "QUEUED"

  artifact_store {
    type     = "S3"
    location = aws_s3_bucket.artifacts.bucket
    encryption_key {
      id   = var.key_arn
      type = "KMS"
    }
  }

  stage {
    name = "source"
    action {
      name             = "source"
      category         = "Source"
      owner            = "AWS"
      provider         = "CodeStarSourceConnection"
      version          = "1"
      output_artifacts = ["source"]
      configuration = {
        ConnectionArn    = aws_codeconnections_connection.source.arn
        FullRepositoryId = var.source_repository
        BranchName       = var.branch
        # A full clone, because the checks list files with git.
        OutputArtifactFormat = "CODEBUILD_CLONE_REF"
      }
    }
  }

  dynamic "stage" {
    for_each = local.stages
    content {
      name = stage.value.name
      action {
        name            = stage.value.name
        namespace       = stage.value.name
        category        = stage.value.project == null ? "Approval" : "Build"
        owner           = "AWS"
        provider        = stage.value.project == null ? "Manual" : "CodeBuild"
        version         = "1"
        input_artifacts = stage.value.project == null ? [] : ["source"]
        configuration = stage.value.project == null ? { CustomData = "It runs in dev. To prod?" } : {
          ProjectName          = aws_codebuild_project.step[stage.value.project].name
          EnvironmentVariables = jsonencode([for name, value in stage.value.environment : { name = name, value = value, type = "PLAINTEXT" }])
        }
      }
      # A failed release stage rolls back to its last successful execution, which runs `infra/release` with the
      # previous image. That refuses, and changes nothing, if the failed release has raised the event format.
      dynamic "on_failure" {
        for_each = contains(["dev", "prod"], stage.value.name) ? ["ROLLBACK"] : []
        content {
          result = on_failure.value
        }
      }
    }
  }
}
