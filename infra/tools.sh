# shellcheck shell=bash
# Installs the tools of infra/'s checks into the user's cache, and puts them on PATH. .ci/step.sh also uses it.

HERE=$(cd "$(dirname "${BASH_SOURCE[0]}")" && pwd)
CACHE=${XDG_CACHE_HOME:-$HOME/.cache}/usher-infra
TERRAFORM_VERSION=1.15.5
AWS_PROVIDER_VERSION=6.46.0
# Installed only where the machine lacks them. Python's must be a release of the version in .python-version.
PYTHON_RELEASE=3.14.8
NODE_RELEASE=26.10.0
export AWS_EC2_METADATA_DISABLED=true CHECKPOINT_DISABLE=1

# cached NAME INSTALLER ARGUMENT...: runs `INSTALLER DIRECTORY ARGUMENT...` once for these arguments. Sets TOOL.
cached() {
  TOOL=$CACHE/$1-$(sha256sum <<<"${*:2}" | cut -c 1-12)
  mkdir -p "$CACHE"
  exec 6>"$CACHE/lock"
  flock 6
  if [[ ! -f $TOOL/complete ]]; then
    echo "installing $1 into $TOOL" >&2
    rm -rf "$TOOL"
    "$2" "$TOOL" "${@:3}"
    touch "$TOOL/complete"
  fi
  exec 6>&-
}

from_pypi() {
  python3 -m venv "$1"
  "$1/bin/pip" install --quiet --disable-pip-version-check --no-compile --requirement <(echo "$2")
}

# Unpacked instead of installed: no service starts, and root is not needed.
from_debian() {
  mkdir "$1"
  (cd "$1" && apt-get download --quiet "${@:2}" >/dev/null)
  local package
  for package in "$1"/*.deb; do dpkg --extract "$package" "$1"; done
}

# conda_package NAME VERSION: installs a package that conda-checksums.txt lists. Sets TOOL.
conda_package() {
  local checksum
  checksum=$(awk -v package="$1 $2" '$1 " " $2 == package { print $3 }' "$HERE/conda-checksums.txt")
  [[ -n $checksum ]] || {
    echo "$1 $2 has no checksum: add it to infra/conda-checksums.txt" >&2
    return 1
  }

  cached rattler from_pypi py-rattler==0.30.2
  local conda_python=$TOOL/bin/python
  cached "$1" from_conda "$1" "$2" "$checksum"
}

# Isolated, so that the modules beside the script cannot shadow a library's.
from_conda() { "$conda_python" -I "$HERE/conda-install" "$@"; }

# use_programs PROGRAM...: puts these programs of TOOL first on PATH. The others, such as the `openssl` that comes with a
# conda package, must not hide the machine's.
use_programs() {
  local program
  mkdir -p "$TOOL/selected"
  for program; do
    [[ -L $TOOL/selected/$program ]] || ln --symbolic --force "../bin/$program" "$TOOL/selected/$program"
  done
  PATH=$TOOL/selected:$PATH
}

# A newer Python will not do, because a library may have no build for it.
use_python() {
  [[ $(python3 --version) != "Python ${PYTHON_RELEASE%.*}."* ]] || return 0
  conda_package python "$PYTHON_RELEASE"
  use_programs python3
}

use_node() {
  if [[ $(node --version 2>/dev/null) =~ ^v([0-9]+) ]] && ((BASH_REMATCH[1] >= ${NODE_RELEASE%%.*})); then
    command -v npm >/dev/null && return
  fi
  conda_package nodejs "$NODE_RELEASE"
  use_programs node npm npx
}

# The checks run the tested release, whichever one the machine has.
use_terraform() {
  conda_package terraform "$TERRAFORM_VERSION"
  PATH=$TOOL/bin:$PATH
}

use_usher() {
  export USHER_BINARY=${USHER_BINARY:-$(realpath "$HERE/..")/target/debug/usher}
  [[ -x $USHER_BINARY ]] || {
    echo "the tests need $USHER_BINARY: run 'cargo build' first" >&2
    exit 1
  }

  local packages=(prometheus prometheus-redis-exporter prometheus-postgres-exporter)
  # Before Debian 13, promtool is part of prometheus.
  [[ -z $(apt-cache madison promtool) ]] || packages+=(promtool)
  cached prometheus from_debian "${packages[@]}"
  PATH=$TOOL/usr/bin:$PATH
}

use_checkov() {
  cached checkov from_pypi "$(<"$HERE/requirements-checkov.txt")"
  export USHER_CHECKOV=$TOOL/bin/checkov
}

# What an operator runs the manual's commands with.
use_operator_tools() {
  local program
  for program in jq pgrep zsh; do
    command -v "$program" >/dev/null || {
      echo "$program is missing. On Debian, run: sudo apt-get install jq procps zsh" >&2
      exit 1
    }
  done
  command -v aws >/dev/null && return
  cached aws-cli from_pypi awscli==1.46.3
  PATH=$PATH:$TOOL/bin
}

use_tools() {
  use_python
  use_terraform
  cached python from_pypi "$(<"$HERE/requirements.txt")"
  PATH=$TOOL/bin:$PATH
  "$HERE/functions/build"

  conda_package terraform-provider-aws "$AWS_PROVIDER_VERSION"
  USHER_AWS_PROVIDER=$(find "$TOOL/plugins" -type f -name 'terraform-provider-aws*')
  export USHER_AWS_PROVIDER
}
