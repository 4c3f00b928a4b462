# Runs `.ci/run` on a self-hosted GitLab. A runner needs two cores, 8 GB of memory, and Docker.
workflow:
  rules:
    - if: $CI_PIPELINE_SOURCE == "merge_request_event"
    - if: $CI_COMMIT_BRANCH == $CI_DEFAULT_BRANCH

check:
  # Debian's Python and Node are too old for the checks, so `.ci/run` installs newer ones from conda-forge.
  image: public.ecr.aws/docker/library/rust:1.100.1-trixie
  timeout: 90 minutes
  variables:
    CARGO_HOME: $CI_PROJECT_DIR/.cargo-home
    # The checks list files with `git ls-files`, so they need a clone.
    GIT_STRATEGY: clone
    # Fail if a check cannot run.
    CI_STRICT: "1"
  cache:
    key: cargo-$CI_COMMIT_REF_SLUG
    fallback_keys: [cargo-$CI_DEFAULT_BRANCH]
    paths: [.cargo-home/registry, target]
  before_script:
    - rustup component add clippy rustfmt
  script:
    - .ci/run
