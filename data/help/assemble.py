#!/usr/bin/env python3
# SPDX-License-Identifier: LGPL-2.1-or-later
"""Makes the pages of the manual from the texts in this folder.

Each page holds its style and its pictures, because a browser in a sandbox is handed
one file only.

Arguments: the folder to write to, the scenario's schema, then the contents.
"""

import base64
import json
import re
import sys
from pathlib import Path

sys.dont_write_bytecode = True
from keys import Keys

SOURCE = Path(__file__).parent
MEDIA_TYPES = {'.png': 'image/png', '.svg': 'image/svg+xml'}
PAGE = """<!DOCTYPE html>
<html lang="en">
<head>
<meta charset="utf-8">
<meta name="viewport" content="width=device-width, initial-scale=1">
<title>{title} – Quorate manual</title>
<style>
{style}</style>
</head>
<body>
<main>
{text}</main>
<nav aria-label="Contents">
{contents}
</nav>
</body>
</html>
"""


def read(name):
    return (SOURCE / name).read_text(encoding='utf-8')


def title_of(name, text):
    match = re.search(r'<h1>(.*?)</h1>', text)
    if match is None:
        sys.exit(f'{SOURCE / name}.html: the page has no <h1>')
    return match[1]


def embed(match):
    path = SOURCE / match[1]
    data = base64.b64encode(path.read_bytes()).decode()
    return f' src="data:{MEDIA_TYPES[path.suffix]};base64,{data}"'


def contents_line(entry, titles, current):
    if entry not in titles:
        return f'<h2>{entry[:-1]}</h2>'
    mark = ' aria-current="page"' if entry == current else ''
    return f'<a href="{entry}.html"{mark}>{titles[entry]}</a>'


def main():
    folder, schema, *contents = sys.argv[1:]
    keys = Keys(json.loads(Path(schema).read_bytes()))
    texts = {name: keys.read_page(name, read(name + '.html'))
             for name in contents if not name.endswith(':')}
    texts['scenario-keys'] += keys.tables()
    titles = {name: title_of(name, text) for name, text in texts.items()}
    for name, text in texts.items():
        page = PAGE.format(
            title=titles[name], style=read('manual.css'),
            text=re.sub(r' src="(\.\./[^"]+)"', embed, text),
            contents='\n'.join(contents_line(entry, titles, name) for entry in contents))
        Path(folder, name + '.html').write_text(page, encoding='utf-8')


if __name__ == '__main__':
    main()
