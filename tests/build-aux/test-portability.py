#!/usr/bin/env python3
# SPDX-License-Identifier: LGPL-2.1-or-later
"""Keeps system-dependent code in the files that build-aux/check-windows compiles."""

import os
import re
import shutil
import sys
import tempfile
from pathlib import Path

import tap

SOURCE = Path(__file__).resolve().parents[2]
LISTED = tuple(re.findall(r'^\w\S*', (SOURCE / 'build-aux/system-files.txt').read_text(), re.M))
CODE = {str(path.relative_to(SOURCE)): path.read_text('utf-8')
        for top in ('app', 'core', 'ui') for path in (SOURCE / top).rglob('*.[ch]')}
PORTABLE_HEADER = re.compile(
    r'(ctype|errno|float|inttypes|limits|math|std(arg|atomic|bool|def|int|io|lib)|string'
    r'|cairo(-pdf|-svg)?|glib(-object|/gi18n|/gi18n-lib|/gstdio)?|gio/gio|json-glib/json-glib'
    r'|gif_lib|gmodule|pango/pango(cairo)?|gdk/gdk|gtk/gtk|gtksourceview/gtksource)\.h')
SYSTEM_MACRO = re.compile(r'\b(?:G_OS_\w+|G_PLATFORM_\w+|GDK_WINDOWING_\w+|_WIN\d\d|_\w+_SOURCE'
                          r'|__(?:APPLE|GLIBC|MINGW\d\d|linux|unix)__|GDK_CONTROL_MASK)\b')
MISTAKES = {
    'function': ('#include <locale.h>\nint main (void) { return !uselocale (0); }', 'uselocale'),
    'header': ('#include <sys/resource.h>', 'sys/resource.h'),
    'long': ('#include <glib.h>\nglong a; guint b; int main (void) { return a > b; }',
             'sign-compare'),
    'branch': ('#include <glib.h>\n#ifdef G_OS_WIN32\n#error in the branch\n#endif',
               'in the branch'),
}


def dependencies(code):
    return SYSTEM_MACRO.findall(code) + [name for name in re.findall(r'# *include *<(.*?)>', code)
                                         if not PORTABLE_HEADER.fullmatch(name)]


def only_listed_files_depend_on_the_system():
    found = {name: uses for name, code in CODE.items() if (uses := dependencies(code))}
    tap.same({name: uses for name, uses in found.items() if not name.startswith(LISTED)}, {})
    tap.same([entry for entry in LISTED if not any(name.startswith(entry) for name in found)], [])


def need_mingw():
    if not shutil.which('x86_64-w64-mingw32-gcc'):
        raise tap.Skip('there is no MinGW')


def mingw_rejects(mistake):
    need_mingw()
    code, complaint = MISTAKES[mistake]
    for name in ('meson.build', 'build-aux/check-windows', 'ui/window/identity.h.in',
                 'app/windows.rc', 'app/windows.ico', 'app/windows.manifest'):
        Path(name).parent.mkdir(parents=True, exist_ok=True)
        shutil.copy(SOURCE / name, name)
    # A missing function is found even in a file that is not listed.
    Path('build-aux/system-files.txt').write_text('' if mistake == 'function' else 'app/a.c\n')
    Path('app/a.c').write_text(code + '\n')
    Path('app/portable.c').write_text('for (;;) while (isnan (x)) if (sizeof (x)) puts (y);\n')
    output = tap.call('build-aux/check-windows', status=1)
    assert complaint in output and 'compiled: 2, failed: 1' in output, output


def windows_programs_have_an_icon_and_a_version():
    need_mingw()
    text = tap.call('x86_64-w64-mingw32-windres', '-DMAJOR=4', '-DMINOR=15', '-DMICRO=6',
                    SOURCE / 'app/windows.rc')
    for part in 'FILEVERSION 4, 15, 6, 0', '"ProductVersion", "4.15.6"', 'RT_GROUP_ICON':
        assert part in text, part


def forwarded_headers_follow_edits():
    header = Path('a source/part/a.h')
    header.parent.mkdir(parents=True)
    header.write_text('old\n')
    tap.call(SOURCE / 'build-aux/forward-headers', 'a source', 'include/layer')
    header.write_text('new\n')
    Path('link').symlink_to('a source')
    tap.call(SOURCE / 'build-aux/forward-headers', 'a source', 'link')
    tap.same(tap.call('cc', '-E', '-P', '-Iinclude', '-', input='#include "layer/part/a.h"\n')
             .strip(), 'new')


def recipes_pin_the_same_commit():
    flatpak, msys2 = (re.findall(r'commit(?:: |=)([0-9a-f]{40})\b',
                                 (SOURCE / 'build-aux/package' / name).read_text())
                      for name in ('flatpak/quorate.yml', 'msys2/PKGBUILD'))
    assert flatpak and flatpak == msys2, (flatpak, msys2)


with tempfile.TemporaryDirectory() as scratch:
    os.chdir(scratch)
    sys.exit(tap.run('/build-aux/portability', [
        only_listed_files_depend_on_the_system, windows_programs_have_an_icon_and_a_version,
        forwarded_headers_follow_edits, recipes_pin_the_same_commit,
        *((mingw_rejects, mistake) for mistake in tap.sample(MISTAKES, 4)),
    ]))
