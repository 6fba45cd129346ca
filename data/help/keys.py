# SPDX-License-Identifier: LGPL-2.1-or-later
"""The table of a scenario's keys, made of its JSON Schema and the manual's examples."""

import json
import os
import re
from collections.abc import Iterator
from pathlib import Path

from markup import code, escape, slug

HEADING_OR_BLOCK = re.compile(r'^#+ ([^\n]*)|^```([^\n]*)\n(.*?)^```', re.DOTALL | re.MULTILINE)


def exact_case(form):
    """Removes the patterns by which a schema object accepts any letter case."""
    form.pop('patternProperties', None)
    if form.get('type') == 'string' and 'anyOf' in form:
        form.update(form.pop('anyOf')[0])
    for rule in form.get('allOf', []):
        if 'propertyNames' in rule.get('if', {}):
            form.setdefault('required', []).extend(rule['then']['required'])
    return form


def alternatives(form):
    """The forms that a value may have. Protocols' own actions follow "initial"."""
    yield form
    for other in form.get('anyOf', []):
        yield from alternatives(other)
        if other.get('title') == 'initial':
            return


def member(form):
    """The form of an array's items or of a map's values."""
    return form.get('items') or form.get('additionalProperties') or None


def identity(name, form):
    """A key that is declared alike in several places is one key."""
    return name, json.dumps(form)


def fits(form, value):
    properties = form['properties']
    return (all(name in value for name in form.get('required', []))
            and all(key.get('const', value.get(name)) == value.get(name)
                    for name, key in properties.items()))


def keys_of(form, prefix=''):
    """The path, name and form of each key, and whether it is required."""
    for name, key in form.get('properties', {}).items():
        yield prefix + name, name, key, name in form.get('required', [])
        # "with" takes the scenario's own keys once more.
        for inner in alternatives(key) if name != 'with' else []:
            yield from keys_of(inner, f'{prefix}{name}.')
    if isinstance(member(form), dict):
        yield from keys_of(member(form), prefix)


class Keys:
    def __init__(self, schema: object) -> None:
        schema = json.loads(json.dumps(schema), object_hook=exact_case)
        self.parts = {'scenario': schema, **dict(sorted(schema['$defs'].items()))}
        self.examples = {}

    def note(self, form, value, link):
        """Remembers the keys of a value that have no example yet."""
        for one in alternatives(form):
            if '$ref' in one:
                self.note(self.parts[one['$ref'].split('/')[-1]], value, link)
            elif 'properties' in one and isinstance(value, dict) and fits(one, value):
                for name, key in one['properties'].items():
                    if name in value:
                        self.examples.setdefault(identity(name, key), link)
                        self.note(key, value[name], link)
            elif isinstance(member(one), dict) and isinstance(value, (list, dict)):
                for item in value.values() if isinstance(value, dict) else value:
                    self.note(member(one), item, link)

    def read_page(self, page: str, text: str) -> None:
        """Records the keys that a page's examples use."""
        link = page
        for heading, info, example in HEADING_OR_BLOCK.findall(text):
            if heading:
                link = f'{page}#{slug(heading)}'
            elif re.fullmatch(r'json (scenario|file=\S+\.quorate\.json)', info):
                self.read_scenario(link, example)

    def read_scenario(self, link: str, text: str) -> None:
        """Records the keys that one example uses."""
        try:
            self.note(self.parts['scenario'], json.loads(text), link)
        except ValueError as error:
            raise SystemExit(f'{link}: {error}') from None

    def sections(self, part):
        return [form for form in alternatives(self.parts[part]) if any(keys_of(form))]

    def row(self, path, name, key, is_required):
        notes = [escape(key.get('description', ''))]
        if 'const' in key:
            notes.append(code(key['const']))
        if 'enum' in key:
            notes.append('Values: ' + ', '.join(map(code, key['enum'])))
        inner = member(key) if isinstance(member(key), dict) else key
        if (part := inner.get('$ref', '').split('/')[-1]) and self.sections(part):
            notes.append(f'See [{part}](#{part})')
        link = self.examples.get(identity(name, key))
        if link and link.endswith('.json'):
            # The built manual links only to pages, so the row names the file.
            notes.append(f'Example: [{Path(link).name}]({link})')
            link = None
        label = (f'[{code(path)}]({link})' if link else code(path)) + ' (required)' * is_required
        text = '. '.join(note.rstrip('.') for note in notes if note)
        return f'- {label}: {text}' if text else f'- {label}'

    def merged(self, forms: list[dict[str, object]], tag: str) -> Iterator[str]:
        """Lists each key once, for variants that share most of them."""
        yield f'{code(tag)} is one of {", ".join(code(str(form["title"])) for form in forms)}.'
        yield '\n'.join({name: self.row(path, name, key, False) for form in forms
                         for path, name, key, _ in keys_of(form) if name != tag}.values())

    def tables(self) -> Iterator[str]:
        for part in filter(self.sections, self.parts):
            yield f'## {part}'
            forms = self.sections(part)
            if part == 'touch-up':
                yield from self.merged(forms, 'mark')
                continue
            rows = [[self.row(*key) for key in keys_of(form)] for form in forms]
            # "initial" is the only action that is not scheduled.
            peers = [own for form, own in zip(forms, rows) if form.get('title') != 'initial']
            common = [row for row in rows[0] if all(row in own for own in peers)]
            if common and len(forms) > 1:
                yield ('These keys apply to every variant below'
                       + ', except `initial`' * (peers != rows) + '.')
            if common:
                yield '\n'.join(common)
            for form, own in zip(forms, rows):
                if 'title' in form and 'description' in form:
                    yield f'### {part}: {form["title"]}'
                    yield escape(form['description'])
                if rest := [row for row in own if row not in common or own not in peers]:
                    yield '\n'.join(rest)


def key_tables(schema: Path, manual: Path, folder: Path) -> list[str]:
    """Returns the Markdown blocks of a page in the folder, preferring the examples on scenarios."""
    keys = Keys(json.loads(schema.read_bytes()))
    for page in sorted(manual.rglob('*.md'),
                       key=lambda path: ('scenario' not in path.stem, path.stem)):
        keys.read_page(Path(os.path.relpath(page, folder)).as_posix(),
                       page.read_text(encoding='utf-8'))
    for file in sorted(manual.glob('examples/*.quorate.json')):
        keys.read_scenario(Path(os.path.relpath(file, folder)).as_posix(),
                           file.read_text(encoding='utf-8'))
    return list(keys.tables())
