# SPDX-License-Identifier: LGPL-2.1-or-later
# shellcheck shell=sh
#
# The conda-forge environments of start and bundle. Source this file after common.sh.
: "${source:?}"

conda_cache=${XDG_CACHE_HOME:-${HOME-}/.cache}/quorate-build
conda_pins=$source/build-aux/conda-pins.txt

# Prints the unpinned packages of the environment $1. The last two environments only supply files,
# so they are installed without dependencies.
conda_packages ()
{
  case $1 in
    conda)
      echo cmark-gfm expat gcc gettext giflib glib gtk4 gtksourceview json-glib \
        liblzma-devel libpng libxml2-devel meson ninja patchelf pkg-config zlib
      ;;
    # The DejaVu package of conda-forge lacks the bold and monospace faces.
    conda-fonts) echo matplotlib-base ;;
    # The usual build of libxml2 would add 35 MB of ICU to the archive. This one conflicts with
    # the packages of the first environment.
    conda-xml) echo 'libxml2-16=*=hbdfff7e_*' ;;
  esac
}

find_conda ()
{
  # A login shell may define them as functions, and export only these variables.
  for name in micromamba "${MAMBA_EXE:-mamba}" "${CONDA_EXE:-conda}"; do
    command -v "$name" && return
  done
  return 1
}

can_use_pins ()
{
  [ "$(uname -sm)" = 'Linux x86_64' ] \
    && is_at_least "$(getconf GNU_LIBC_VERSION | tr -d 'a-z ')" 2.34
}

# conda_create ENVIRONMENT PACKAGE...: replaces the environment.
conda_create ()
{
  conda=$(find_conda) || die "micromamba or conda is required; install one, then try again"
  prefix=$conda_cache/$1
  case $prefix in
    *' '*) die "conda's tools do not work in \"$prefix\"; set XDG_CACHE_HOME to a path without spaces" ;;
  esac
  [ "$1" = conda ] || set -- "$@" --no-deps
  shift
  say "Installing conda-forge packages in $prefix"
  rm -rf "$prefix"
  "$conda" create --yes --prefix "$prefix" --override-channels --channel conda-forge "$@" \
    < /dev/null >&2 || die "could not create the environment $prefix"
}

# Prints the packages that are installed in the environment $1, in the format of conda-pins.txt.
conda_list ()
{
  for record in "$conda_cache/$1"/conda-meta/*.json; do
    # The records of single files have checksums too, but are indented further.
    echo "$1 $(basename "$record" .json | sed -E 's/-([^-]+)-([^-]+)$/=\1=\2/')" \
      "$(sed -nE 's/^ {1,4}"sha256": "([0-9a-f]+)".*/\1/p' "$record")"
  done | LC_ALL=C sort
}

# Creates the environment $1, unless it is complete and up to date.
conda_provide ()
{
  pins=
  packages=$(conda_packages "$1")
  if can_use_pins; then
    pins=$(grep "^$1 " "$conda_pins")
    packages=$(echo "$pins" | cut -d ' ' -f 2)
  fi
  stamp=$conda_cache/$1/quorate-packages
  [ "$(cat "$stamp" 2> /dev/null)" != "${pins:-$packages}" ] || return 0

  # shellcheck disable=SC2086
  conda_create "$1" $packages
  if [ -n "$pins" ] && conda_list "$1" | grep -vxF "$pins" >&2; then
    die "the packages above do not match the checksums in $conda_pins"
  fi
  echo "${pins:-$packages}" > "$stamp"
}

# Builds Quorate in the directory $1. The subshell keeps the environment's tools out of the PATH
# of the programs that Quorate starts.
conda_build ()
(
  conda_provide conda
  conda_provide conda-fonts
  mkdir -p "$conda_cache/conda/share/fonts"
  find "$conda_cache/conda-fonts" -name 'DejaVuSans*.ttf' ! -name '*Display*' \
    -exec ln -sf {} "$conda_cache/conda/share/fonts" \;

  PATH=$conda_cache/conda/bin:$PATH
  unset CC CFLAGS CONDA_PREFIX CPPFLAGS LDFLAGS LD_LIBRARY_PATH PKG_CONFIG_LIBDIR PKG_CONFIG_PATH PREFIX
  toolchain=$(echo "$conda_cache" && cat "$conda_cache/conda/quorate-packages")
  [ "$(cat "$1/conda-packages" 2> /dev/null)" = "$toolchain" ] || forget_build "$1"
  configure "$1" -Ddesktop=enabled -Doptimization=2 -Ddebug=false -Dtests=false \
    -Dauto_features=disabled -Dgif=enabled -Dsourceview=enabled
  echo "$toolchain" > "$1/conda-packages"
  compile "$1"
)
