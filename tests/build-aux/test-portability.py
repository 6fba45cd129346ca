#!/usr/bin/env python3
# SPDX-License-Identifier: LGPL-2.1-or-later
"""Keeps system-dependent code in the files that build-aux/check-windows compiles."""

import os
import random
import re
import shlex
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
    r'|gif_lib|gmodule|pango/pango(cairo)?|png|gdk/gdk|gtk/gtk|gtksourceview/gtksource)\.h')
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


def read_as_cmd(line):
    """Removes carets as cmd does, and fails where it would split the line."""
    kept, is_quoted, characters = '', False, iter(line)
    for character in characters:
        if character == '^' and not is_quoted:
            character = next(characters)
        elif character == '"':
            is_quoted = not is_quoted
        else:
            assert is_quoted or character not in '&|<>', line
        kept += character
    assert not is_quoted, line
    return kept


def read_as_program(line):
    """Follows Microsoft's “Parsing C command-line arguments”."""
    words, is_quoted = [''], False
    for backslashes, character in re.findall(r'(\\*)(.|$)', line):
        is_delimiter = character == '"' and len(backslashes) % 2 == 0
        words[-1] += backslashes[:len(backslashes) // 2] if character == '"' else backslashes
        if is_delimiter:
            is_quoted = not is_quoted
        elif character == ' ' and not is_quoted:
            words.append('')
        else:
            words[-1] += character
    return words


def suggested_commands_survive_cmd():
    Path('quote.c').write_text(
        '#include <glib.h>\n#define G_OS_WIN32\n#include "cli/output/shell.c"\n'
        'int main (int n, char **lines)\n'
        '{ while (*++lines) g_print ("%s\\n", quo_cli_shell_words (*lines)); return 0; }\n')
    tap.call('cc', '-o', 'quote', 'quote.c', f'-I{SOURCE}/app',
             *tap.call('pkg-config', '--cflags', '--libs', 'glib-2.0').split())
    chance = random.Random(1)
    commands = [['--set', 'script.0.value="tea & cake"'], ['--set', 'nodes=["A","B"]'],
                *([''.join(chance.choices('ab "\\&|<>^(', k=chance.randrange(8))) for _ in range(3)]
                  for _ in range(300))]
    lines = tap.call('./quote', *map(shlex.join, commands)).splitlines()
    tap.same([read_as_program(read_as_cmd(line)) for line in lines], commands)
    tap.same(lines[1], r'--set "nodes=[\"A\",\"B\"]"')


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
        suggested_commands_survive_cmd, forwarded_headers_follow_edits,
        recipes_pin_the_same_commit,
        *((mingw_rejects, mistake) for mistake in tap.sample(MISTAKES, 4)),
    ]))
