# shellcheck shell=bash
# Shared by the scripts in .ci/: changes to the repository root, times steps and installs tools.
set -euo pipefail
cd "$(dirname "${BASH_SOURCE[0]}")/.."

export CI_TOOLS=${XDG_CACHE_HOME:-$HOME/.cache}/usher-ci

step() {
  local TIMEFORMAT='==> done after %0R s (CPU: %0U s user, %0S s system)'
  printf '\n==> %s\n' "$*"
  time "$@"
}

# Reports a check that needs an unreachable service. `.ci/run` repeats these at the end. With CI_STRICT set, it fails.
skipped() {
  echo "==> NOT CHECKED: $*" | tee -a "${CI_SKIPPED:-/dev/null}" >&2
  [[ -z ${CI_STRICT:-} ]]
}

# use_prebuilt NAME VERSION: puts a program on PATH, installing it from conda-forge if it is missing.
use_prebuilt() {
  command -v "$1" >/dev/null && return

  local prefix
  # A shell of its own stops at the first error even if the caller tests this function's status.
  prefix=$(bash -ec '. infra/tools.sh; conda_package "$@"; echo "$TOOL"' - "$@") && PATH=$PATH:$prefix/bin
}

# use_runtime python|node: puts the project's version on PATH, installing it from conda-forge if the machine lacks it.
use_runtime() {
  local path
  path=$(bash -ec '. infra/tools.sh; "use_$1"; echo "$PATH"' - "$1") || return
  PATH=$path
}

# with_terraform COMMAND...: runs a command with Terraform on PATH. Datadog's provider comes from the Terraform registry,
# or from an offline wrapper if there is one.
with_terraform() {
  local offline=../shared/terraform/offline
  local path
  path=$(bash -ec '. infra/tools.sh; use_terraform; echo "$PATH"') || return
  PATH=$path
  if [[ -x $offline ]]; then "$offline" "$@"; else "$@"; fi
}
