#!/usr/bin/env python3
# SPDX-License-Identifier: LGPL-2.1-or-later
"""Builds the HTML pages that F1 opens from the Markdown pages listed in README.md.

Each page embeds its style and images, because a sandboxed browser receives only one file.
The output has no folders, so every page needs a name of its own.

Arguments: the output folder and, if available, cmark-gfm.
"""

import base64
import html
import json
import re
import subprocess
import sys
from collections import Counter
from pathlib import Path

from markup import slug

SOURCE = Path(__file__).resolve().parent
MEDIA_TYPES = {'.gif': 'image/gif', '.png': 'image/png', '.svg': 'image/svg+xml'}
PAGE = """<!DOCTYPE html>
<html lang="en">
<head>
<meta charset="utf-8">
<meta name="viewport" content="width=device-width, initial-scale=1">
<link rel="icon" href="data:,">
<title>{title} – Quorate</title>
<style>
{style}</style>
</head>
<body>
<main>
{text}</main>
<nav aria-label="Contents">
<form action="search.html" role="search">
<input type="search" name="q" placeholder="Search the manual" aria-label="Search the manual">
</form>
{contents}
</nav>
</body>
</html>
"""


def read(name: str) -> str:
    return (SOURCE / name).read_text(encoding='utf-8')


def output_name(page: str) -> str:
    return 'index.html' if page == 'README' else Path(page).name + '.html'


def plain_text(markup: str) -> str:
    return ' '.join(html.unescape(re.sub(r'<[^>]*>', '', markup.replace('<br>', ' '))).split())


def title_of(page: str, text: str) -> str:
    match = re.search(r'<h1[^>]*>(.*?)</h1>', text)
    if match is None:
        sys.exit(f'{SOURCE / page}.md: the page has no title')
    return plain_text(match[1])


def link(path: Path, anchor: str, label: str) -> str:
    """The rest of the repository is not installed, so links to it become plain text."""
    if path.suffix != '.md' or SOURCE not in path.resolve().parents:
        return label
    return f'<a href="{output_name(path.stem)}{anchor}">{label}</a>'


def embed(path: Path) -> str:
    data = base64.b64encode(path.read_bytes()).decode()
    return f' src="data:{MEDIA_TYPES[path.suffix]};base64,{data}"'


def add_heading_ids(text: str) -> str:
    """Gives each heading the anchor that a forge gives it."""
    seen: Counter[str] = Counter()

    def with_id(match: re.Match[str]) -> str:
        name = slug(plain_text(match[2]))
        anchor = f'{name}-{seen[name]}' if seen[name] else name
        seen[name] += 1
        return f'<{match[1]} id="{anchor}">{match[2]}</{match[1]}>'

    return re.sub(r'<(h\d)>(.*?)</\1>', with_id, text)


def convert(cmark: str, page: str) -> str:
    text = subprocess.run([cmark, '--unsafe', '-e', 'table', '--full-info-string'],
                          input=read(page + '.md'), stdout=subprocess.PIPE, encoding='utf-8',
                          check=True).stdout
    folder = (SOURCE / page).parent
    text = re.sub(r'<a href="([^":#]+)(#[^"]*|)">(.*?)</a>',
                  lambda match: link(folder / match[1], match[2], match[3]), text, flags=re.DOTALL)
    return re.sub(r' src="(\.\./[^"]+)"', lambda match: embed(folder / match[1]),
                  add_heading_ids(text))


def unformatted(page: str, title: str) -> str:
    """Shows the Markdown source, for systems without cmark-gfm."""
    return add_heading_ids(
        f'<h1>{html.escape(title)}</h1>\n<pre>{html.escape(read(page + ".md"))}</pre>\n')


def search_page(texts: dict[str, str]) -> str:
    sections = [{'page': title_of(page, text), 'heading': plain_text(heading),
                 'href': f'{output_name(page)}#{anchor}', 'text': plain_text(body)}
                for page, text in texts.items()
                for anchor, heading, body
                in re.findall(r'<h\d id="(.*?)">(.*?)</h\d>(.*?)(?=<h\d|\Z)', text, re.DOTALL)]
    index = json.dumps(sections).replace('<', r'\u003c')
    return ('<h1>Search</h1>\n<noscript>Searching requires JavaScript.</noscript>\n'
            f'<script>\nconst sections = {index};\n{read("search.js")}</script>\n')


def contents_line(heading: str, title: str, page: str, current: str) -> str:
    if heading:
        return f'<h2>{html.escape(heading)}</h2>'
    mark = ' aria-current="page"' if page == current else ''
    return f'<a href="{output_name(page)}"{mark}>{html.escape(title)}</a>'


def main() -> None:
    folder, *cmark = sys.argv[1:]
    entries = [('', 'Contents', 'README'),
               *re.findall(r'^## (.*)|^- \[(.*?)\]\(([\w/-]+)\.md\)', read('README.md'), re.M)]
    texts = {page: convert(cmark[0], page) if cmark else unformatted(page, title)
             for _, title, page in entries if page}
    texts['search'] = search_page(texts)
    for current, text in texts.items():
        contents = '\n'.join(contents_line(heading, title, page, current)
                             for heading, title, page in entries)
        Path(folder, output_name(current)).write_text(
            PAGE.format(title=html.escape(title_of(current, text)), style=read('manual.css'),
                        text=text, contents=contents), encoding='utf-8')
    rule = [f'{folder}/index.html:', *map(str, sorted(SOURCE.parent.glob('screenshots/*')))]
    Path(folder, 'pictures.d').write_text(
        ' '.join(word.replace(' ', r'\ ') for word in rule) + '\n', encoding='utf-8')


if __name__ == '__main__':
    main()
