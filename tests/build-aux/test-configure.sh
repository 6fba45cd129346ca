#!/bin/sh
# SPDX-License-Identifier: LGPL-2.1-or-later
#
# What start and check do before they build brings every build folder into order.
# A small project stands in for the sources; $1 is common.sh.
#
# A claim is a line for eval.
# shellcheck disable=SC2016,SC2034
set -u

common=$1
folder=$(mktemp -d)
trap 'rm -rf "$folder"' EXIT
# A test is run by ninja or meson; their wishes are not for the meson inside.
unset MESONINTROSPECT DESTDIR

make_project ()
{
  mkdir -p "$1"
  echo "project ('small', meson_version: '>= 1.0')" > "$1/meson.build"
  echo "option ('desktop', type: 'feature', value: 'auto')
option ('colour', type: 'string', value: 'grey')" > "$1/meson_options.txt"
}

# Configures the project $1 as start would, and builds.
prepare ()
{
  (
    source=$1
    # shellcheck source=build-aux/common.sh
    . "$common"
    configure "$source/_build" -Ddesktop=enabled -Dcolour=red
    compile "$source/_build"
  ) > "$folder/log" 2>&1
}

# The value of the option $2 in the project's build folder.
option ()
{
  meson introspect --buildoptions "$1/_build" \
    | tr '{' '\n' | sed -n "s/.*\"name\": \"$2\", \"value\": \"\([a-z]*\)\".*/\1/p"
}

number=0
claim ()
{
  number=$((number + 1))
  if eval "$2"; then
    echo "ok $number /build-aux/configure/$1"
  else
    sed 's/^/# /' "$folder/log"
    echo "not ok $number /build-aux/configure/$1"
  fi
}

echo '1..7'
a=$folder/a
make_project "$a"

echo "error ('not today')" >> "$a/meson.build"
claim 'a-configuration-that-fails-is-told' '! prepare "$a"'
make_project "$a"
claim 'the-one-after-a-failed-one-succeeds' 'prepare "$a"'

meson configure -Dcolour=blue "$a/_build" > /dev/null
claim 'a-folder-that-works-keeps-its-options' \
  'prepare "$a" && test "$(option "$a" colour)" = blue'
claim 'a-folder-without-the-window-gets-it' \
  'meson configure -Ddesktop=disabled "$a/_build" > /dev/null && prepare "$a" \
   && test "$(option "$a" desktop)$(option "$a" colour)" = enabledblue'

cp -r "$a" "$folder/copy"
before=$(find "$a/_build" -type f -exec ls -l --time-style=full-iso {} + | cksum)
claim 'a-copied-checkout-leaves-the-original-alone' \
  'prepare "$folder/copy" && test "$before" = \
   "$(find "$a/_build" -type f -exec ls -l --time-style=full-iso {} + | cksum)" \
   && grep -q "$folder/copy" "$folder/copy/_build/meson-info/meson-info.json"'

mv "$a" "$folder/moved"
claim 'a-moved-checkout-is-configured-anew' 'prepare "$folder/moved"'

rm "$folder/moved/_build/meson-private/coredata.dat"
echo "message ('changed')" >> "$folder/moved/meson.build"
claim 'a-damaged-folder-is-made-anew' 'prepare "$folder/moved"'
