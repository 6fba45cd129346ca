# SPDX-License-Identifier: LGPL-2.1-or-later
# shellcheck shell=sh
#
# The Debian 13 systems in which Quorate is compiled for other platforms. Source this file after
# common.sh, define usage, and call run_in_chroot.
: "${source:?}"

# inside COMMAND [ARGUMENT]...: whatever the command starts and mounts ends with it.
inside ()
{
  # The variables are those of the inner shell.
  # shellcheck disable=SC2016
  unshare --mount --pid --fork --kill-child sh -ec '
    root=$1
    mount -t proc proc "$root/proc"
    mount --rbind /dev "$root/dev"
    mount -t tmpfs tmpfs "$root/dev/shm"
    mount -t tmpfs tmpfs "$root/tmp"
    mount --bind "$2" "$root/source"
    shift 2
    exec chroot "$root" env -i -C /source HOME=/root LANG=C.UTF-8 PYTHONDONTWRITEBYTECODE=1 \
      PATH=/usr/sbin:/usr/bin DEBIAN_FRONTEND=noninteractive "$@"' sh "$root" "$source" "$@"
}

bootstrap ()
{
  bare_needs | install_missing
  rm -rf --one-file-system "$root.new"
  mkdir -p "$root.new/source"
  unshare --mount debootstrap --variant=minbase trixie "$root.new" \
    ${QUORATE_MIRROR:+"$QUORATE_MIRROR"} < /dev/null >&2 || die "could not bootstrap Debian"
  sed -n 's/^deb /deb-src /p' "$root.new/etc/apt/sources.list" \
    > "$root.new/etc/apt/sources.list.d/source.list"
  echo force-unsafe-io > "$root.new/etc/dpkg/dpkg.cfg.d/unsafe-io"
  mv "$root.new" "$root"
}

# run_in_chroot NAME PACKAGES COMMAND [ARGUMENT]...: creates the chroot NAME first, if it is missing.
run_in_chroot ()
{
  root=${XDG_CACHE_HOME:-$HOME/.cache}/quorate-build/$1
  packages=$2
  shift 2
  case ${1--} in
    -h | --help)
      usage
      exit 0
      ;;
    -*)
      usage >&2
      exit 2
      ;;
  esac
  if [ "$(id -u)" -ne 0 ]; then
    command -v sudo > /dev/null || die "this script must run as root"
    exec sudo -H env QUORATE_MIRROR="${QUORATE_MIRROR-}" "$0" "$@"
  fi
  PATH=$PATH:/usr/sbin:/sbin

  [ -d "$root" ] || bootstrap
  if [ "$(cat "$root/packages" 2> /dev/null)" != "$packages" ]; then
    # The packages are words on purpose.
    # shellcheck disable=SC2086
    { inside apt-get update -q && inside apt-get install -q -y --no-install-recommends $packages; } \
      < /dev/null >&2 || die "could not install the packages of the chroot"
    printf '%s' "$packages" > "$root/packages"
  fi
  inside "$@"
}
