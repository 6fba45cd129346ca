#!/usr/bin/env python3
# SPDX-License-Identifier: LGPL-2.1-or-later
"""Draws the window's icons, and compiles them into a GResource source file.

GTK uses them when the icon theme lacks an icon. They are PNG files, because older versions of
GTK need an external loader for SVG.

Arguments: glib-compile-resources and the C file to write.
"""

import math
import shutil
import struct
import subprocess
import sys
import tempfile
import zlib
from pathlib import Path
from typing import Callable

# A shape gives a point's distance from its edge, negative inside, on a grid of 16 by 16 units.
Shape = Callable[[complex], float]


def points(coordinates: tuple[float, ...]) -> list[complex]:
    return [complex(x, y) for x, y in zip(coordinates[::2], coordinates[1::2])]


def line(*coordinates: float, width: float = 2) -> Shape:
    """A polyline with round ends."""
    corners = points(coordinates)
    return lambda p: min(abs(p - a - (b - a) * min(1, max(0, ((p - a) / (b - a)).real)))
                         for a, b in zip(corners, corners[1:])) - width / 2


def polygon(*coordinates: float) -> Shape:
    """A convex polygon, with its corners in clockwise order."""
    corners = points(coordinates)
    return lambda p: max(-((p - a) / (b - a)).imag * abs(b - a)
                         for a, b in zip(corners, corners[1:] + corners))


def disc(x: float, y: float, radius: float) -> Shape:
    return lambda p: abs(p - complex(x, y)) - radius


def ring(x: float, y: float, radius: float, width: float = 2) -> Shape:
    return lambda p: abs(abs(p - complex(x, y)) - radius) - width / 2


def arc(x: float, y: float, radius: float, start: int, end: int) -> Shape:
    """The angles are in degrees, clockwise from the right."""
    angles = [math.radians(start + (end - start) * i / 12) for i in range(13)]
    return line(*(c for a in angles for c in (x + radius * math.cos(a), y + radius * math.sin(a))))


def union(*shapes: Shape) -> Shape:
    return lambda p: min(shape(p) for shape in shapes)


def subtract(shape: Shape, *holes: Shape) -> Shape:
    return lambda p: max(shape(p), *(-hole(p) for hole in holes))


def mirror(shape: Shape) -> Shape:
    return lambda p: shape(16 - p.conjugate())


def rotate(shape: Shape, degrees: int) -> Shape:
    return lambda p: shape((p - (8 + 8j)) / 1j ** (degrees / 90) + (8 + 8j))


NEXT = line(5.5, 2.5, 11, 8, 5.5, 13.5)
PAN = line(6, 4, 10, 8, 6, 12)
UNDO = union(line(5, 2, 2, 5, 5, 8), line(2, 5, 10, 5), arc(10, 9, 4, -90, 90), line(10, 13, 7, 13))
SKIP = union(polygon(2, 2, 12, 8, 2, 14), line(13, 3, 13, 13))
MORE = union(*(disc(8, y, 1.7) for y in (3, 8, 13)))
BLADE = union(ring(4, 12.5, 2.2, 1.6), line(5.5, 10.5, 12, 1.5, width=1.8))

ICONS = {
    'dialog-error': subtract(disc(8, 8, 7), line(4.5, 8, 11.5, 8)),
    'dialog-question': union(arc(8, 5, 3, 180, 420), line(9.5, 7.6, 8, 9, 8, 10), disc(8, 14, 1.3)),
    'dialog-warning': subtract(polygon(8, 0, 16, 15, 0, 15), line(8, 6, 8, 9), disc(8, 12.5, 1.2)),
    'document-edit': union(polygon(1, 15, 2, 11, 9, 4, 12, 7, 5, 14),
                           polygon(10, 3, 12, 1, 15, 4, 13, 6)),
    'document-open': union(line(2, 3, 6, 3, 8, 5, 14, 5, 14, 13, 2, 13, 2, 3), line(2, 6, 14, 6)),
    'document-open-recent': union(ring(8, 8, 6.5), line(8, 4.5, 8, 8, 10.5, 10, width=1.5)),
    'edit-copy': union(line(6, 6, 14, 6, 14, 14, 6, 14, 6, 6), line(2, 10, 2, 2, 10, 2)),
    'edit-cut': union(BLADE, mirror(BLADE)),
    'edit-find': union(ring(6.5, 6.5, 4.5), line(10, 10, 14, 14)),
    'edit-redo': mirror(UNDO),
    'edit-undo': UNDO,
    'emblem-system': union(ring(8, 8, 4, 3), *(rotate(line(8, 1.7, 8, 3, width=2.4), degrees)
                                               for degrees in range(0, 360, 45))),
    'go-down': rotate(NEXT, 90),
    'go-next': NEXT,
    'go-previous': mirror(NEXT),
    'go-up': rotate(NEXT, -90),
    'list-add': union(line(8, 2, 8, 14), line(2, 8, 14, 8)),
    'list-drag-handle': union(*(disc(x, y, 1.4) for x in (5.5, 10.5) for y in (3, 8, 13))),
    'list-remove': line(2, 8, 14, 8),
    'media-playback-pause': union(*(polygon(x, 2, x + 4, 2, x + 4, 14, x, 14) for x in (3, 9))),
    'media-playback-start': polygon(3, 1.5, 14.5, 8, 3, 14.5),
    'media-skip-backward': mirror(SKIP),
    'media-skip-forward': SKIP,
    'object-select': line(2, 9, 6, 13, 14, 4),
    'open-menu': union(*(line(2, y, 14, y) for y in (3, 8, 13))),
    'pan-down': rotate(PAN, 90),
    'pan-end': PAN,
    'sidebar-show-right': union(line(2, 3, 14, 3, 14, 13, 2, 13, 2, 3),
                                polygon(10, 3, 14, 3, 14, 13, 10, 13)),
    'system-shutdown': union(arc(8, 8.5, 6, -50, 230), line(8, 1, 8, 7)),
    'user-trash': union(line(2, 4, 14, 4), line(6, 2, 10, 2), line(4, 7, 4, 14, 12, 14, 12, 7),
                        line(8, 7, 8, 11)),
    'view-list': union(*(union(disc(2.5, y, 1.5), line(7, y, 14, y)) for y in (3, 8, 13))),
    'view-more': MORE,
    'view-more-horizontal': rotate(MORE, 90),
    'view-refresh': union(arc(8, 8, 6, 30, 320), polygon(15, 1, 15, 7, 9, 7)),
    'window-close': union(line(4.5, 4.5, 11.5, 11.5), line(11.5, 4.5, 4.5, 11.5)),
}
# These are mirrored in languages that are written from right to left.
DIRECTIONAL = ['edit-redo', 'edit-undo', 'go-next', 'go-previous', 'media-skip-backward',
               'media-skip-forward', 'pan-end', 'sidebar-show-right', 'view-list']


def chunk(kind: bytes, data: bytes) -> bytes:
    return struct.pack('>I', len(data)) + kind + data + struct.pack('>I', zlib.crc32(kind + data))


def render(shape: Shape, size: int) -> bytes:
    """GTK replaces black with the foreground colour in a .symbolic.png file."""
    scale = size / 16
    rows = bytearray()
    for y in range(size):
        rows.append(0)
        for x in range(size):
            coverage = 0.5 - shape(complex(x + 0.5, y + 0.5) / scale) * scale
            rows.extend([0, 0, 0, round(255 * min(1, max(0, coverage)))])
    return (b'\x89PNG\r\n\x1a\n' + chunk(b'IHDR', struct.pack('>II5B', size, size, 8, 6, 0, 0, 0))
            + chunk(b'IDAT', zlib.compress(rows)) + chunk(b'IEND', b''))


def main(compiler: str, output: str) -> None:
    shapes = {f'{name}-symbolic': shape for name, shape in ICONS.items()}
    shapes |= {f'{name}-symbolic-rtl': mirror(ICONS[name]) for name in DIRECTIONAL}
    with tempfile.TemporaryDirectory() as directory:
        root = Path(directory)
        shutil.copytree(Path(__file__).parent / 'hicolor/scalable/apps', root / 'scalable/apps')
        for size in 16, 32:
            actions = root / f'{size}x{size}/actions'
            actions.mkdir(parents=True)
            for name, shape in shapes.items():
                (actions / f'{name}.symbolic.png').write_bytes(render(shape, size))
        files = ''.join(f'<file>{path.relative_to(root).as_posix()}</file>'
                        for path in sorted(root.glob('*/*/*')))
        (root / 'icons.xml').write_text(
            '<gresources><gresource prefix="/io/github/quorate/Quorate/icons">'
            f'{files}</gresource></gresources>')
        subprocess.run([compiler, '--generate-source', '--c-name=quo_icons', f'--sourcedir={root}',
                        f'--target={output}', root / 'icons.xml'], check=True)


if __name__ == '__main__':
    main(*sys.argv[1:])
