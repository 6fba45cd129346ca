# SPDX-License-Identifier: LGPL-2.1-or-later
# shellcheck shell=sh
#
# Decides whether the system's packages can build Quorate. Source this file after common.sh.

# The requirements of meson.build: name, version, and the package for apt and dnf.
minimum_versions ()
{
  cat << 'VERSIONS'
gtk4           4.8   libgtk-4-dev      gtk4-devel
glib-2.0       2.72  libglib2.0-dev    glib2-devel
json-glib-1.0  1.6   libjson-glib-dev  json-glib-devel
meson          1.0   meson             meson
VERSIONS
}

# is_at_least VERSION MINIMUM: compares the major and minor numbers.
is_at_least ()
{
  printf '%s\n' "$2" "$1" | sort -c -t . -k 1,1n -k 2,2n 2> /dev/null
}

installed_version ()
{
  if [ "$1" = meson ]; then
    meson --version
  else
    pkg-config --modversion "$1" || pkgconf --modversion "$1"
  fi 2> /dev/null
}

# available_version APT_PACKAGE DNF_PACKAGE: prints "none" if there is no such package, and nothing
# if that is unknown, as when apt has no package lists. Arch always has a recent version.
available_version ()
{
  case $(package_manager) in
    apt-get)
      LC_ALL=C apt-cache policy "$1" | sed -nE 's/^ *Candidate: ([0-9]+:)?([0-9.]+).*/\2/p' | grep . \
        || { apt-cache policy | grep -q ' Packages$' && echo none; }
      ;;
    dnf) dnf -q repoquery --latest-limit 1 --queryformat '%{version}\n' "$2" | sed -n 1p ;;
  esac 2> /dev/null
}

# Prints a line for each requirement whose installed version, or else available version, is too old.
version_problems ()
{
  minimum_versions | while read -r subject minimum apt dnf; do
    version=$(installed_version "$subject" || available_version "$apt" "$dnf" < /dev/null || :)
    [ -z "$version" ] || is_at_least "$version" "$minimum" \
      || echo "Quorate needs $subject $minimum or later, but this system has $version."
  done
}

can_become_root ()
{
  [ "$(id -u)" -eq 0 ] || { command -v sudo > /dev/null && sudo true; }
}

is_macos_or_windows ()
{
  case $(uname -s) in
    Darwin | MINGW* | MSYS* | UCRT* | CLANG*) return 0 ;;
  esac
  return 1
}

# On macOS and MSYS2, exits with the command that installs the packages, unless they are present.
require_manual_packages ()
{
  [ "${MSYSTEM-}" != MSYS ] || die "run this script in the UCRT64 shell of MSYS2"
  problems=$(version_problems)
  missing=$(build_needs | grep -v cmark-gfm | missing_packages '')
  [ -n "$problems$missing" ] || return 0

  if [ "$(uname -s)" = Darwin ]; then
    install='brew install cmark-gfm gettext'
    prefix=
  else
    prefix=${MINGW_PACKAGE_PREFIX:-mingw-w64-ucrt-x86_64}-
    install="pacman -S --needed ${prefix}cc ${prefix}gettext-tools"
  fi
  for package in giflib gtk4 gtksourceview5 json-glib libpng meson ninja pkgconf python; do
    install="$install $prefix$package"
  done
  die "${problems:-these are missing: ${missing% }.} Run this, then try again:
  $install"
}

explain_conda ()
{
  say "To build without system packages, install micromamba or conda in your home directory, add it"
  say "to PATH, and run this script again. The Linux archive needs no build at all: see"
  say "data/help/start/installing.md."
}

# Sets $toolchain to "system" or "conda", or exits with instructions. Installs nothing.
# shellcheck disable=SC2034
choose_toolchain ()
{
  manager=$(package_manager)
  missing=$({ build_needs; window_needs; } | missing_packages "$manager")
  obstacle=
  if [ -z "$missing" ]; then
    :
  elif [ -z "$manager" ]; then
    obstacle="apt-get, dnf and pacman are not available; install these manually: $missing"
  elif ! { say "Missing packages: $missing" && can_become_root; }; then
    obstacle="installing the missing packages requires root"
  elif [ "$manager" = apt-get ]; then
    # A new system has no package lists to take the versions from.
    update_package_lists
  fi
  problems=$(version_problems)

  if [ -z "$problems$obstacle" ]; then
    toolchain=system
  elif find_conda > /dev/null; then
    say "${problems:-The missing packages cannot be installed.} Using conda-forge instead."
    toolchain=conda
  else
    explain_conda
    [ -z "$problems" ] || die "$problems"
    [ -n "$manager" ] || die "$obstacle"
    install_failed "$obstacle" "$manager" "$missing"
  fi
}
