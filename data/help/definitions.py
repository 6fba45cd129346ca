# SPDX-License-Identifier: LGPL-2.1-or-later
"""The tables of warnings, assumptions and protocol limits.

The code that reports one of them defines it in a comment such as /* Warning "after-end": TEXT */.
The first word is Warning, Assumption or Limit, and the text is Markdown.
"""

import functools
import re
import subprocess
import sys
from collections.abc import Iterator
from pathlib import Path

from markup import code, escape, table

ROOT = Path(__file__).resolve().parents[2]
STRING = r'"[^"]*"'
# The calls that report an id, up to that argument.
REPORTS = {'Warning': r'(?:quo_reader_warn \(|quo_warnings_add \([^,;]+,)[^,;]+,',
           'Assumption': r'(?:quo_history_assume|quo_assumptions_add|quo_events_note) \([^,;]+,'}


@functools.cache
def sources(*folders: str) -> str:
    return ''.join(path.read_text(encoding='utf-8')
                   for folder in folders for path in sorted((ROOT / folder).rglob('*.[ch]')))


def comments(kind: str, source: str) -> dict[str, str]:
    return {name: re.sub(r'\n +\* ', ' ', text) for name, text
            in re.findall(rf'/\* {kind} "([\w-]+)":(.*?) \*/', source, re.DOTALL)}


def expand(source: str) -> str:
    """Replaces the macros that stand for ids with their strings."""
    macros = dict(re.findall(r'#define (QUO_\w+) +("[\w-]+")', sources('core')))
    return re.sub(r'QUO_\w+', lambda name: macros.get(name[0], name[0]), source)


def definitions(kind: str) -> dict[str, str]:
    """Fails if the comments and the code around them name different ids."""
    source = sources('core', 'app/cli')
    defined = comments(kind, source)
    statements = expand(re.sub(r'/\*.*?\*/', '', source, flags=re.DOTALL))
    # An assumption without a text is never shown.
    reported = re.findall(REPORTS[kind] + r'\s+"([\w-]+)",(?! ""\))', statements)
    for name in reported:
        if name not in defined:
            sys.exit(f'Add the comment /* {kind} "{name}": TEXT */ where that id is reported')
    for name in defined:
        if f'"{name}"' not in statements:
            sys.exit(f'The comment /* {kind} "{name}" */ defines an id that no code has')
    return {name: text.strip() for name, text in sorted(defined.items())}


def sentence(clause: str) -> str:
    return escape(clause[0].upper() + clause[1:])


def warning_tables() -> Iterator[str]:
    warnings = definitions('Warning')
    misses = re.findall(rf'{{ "([\w-]+)",\s+N_ \(((?:{STRING}\s*)+)\)',
                        (ROOT / 'core/sim/results/misses.c').read_text(encoding='utf-8'))
    # The run reports the reason "not-reached" as "after-end".
    reasons = {name: re.sub(r'"\s*', '', text) for name, text in misses
               if name not in ('not-reached', *warnings)}
    yield '## Warnings'
    yield 'These are the ids of the [warnings about a scenario](../scenario.md#warnings).'
    yield table(['Id', 'Meaning'], ([code(name), text] for name, text in warnings.items()))
    yield 'If an action did not take effect or was not completed, the id gives the reason.'
    yield table(['Id', 'Reason'],
                ([code(name), sentence(text)] for name, text in sorted(reasons.items())))


def assumption_table() -> Iterator[str]:
    source = (ROOT / 'core/history/assumptions.c').read_text(encoding='utf-8')
    [defects] = re.findall(r'^quo_assumption_is_warning .*?};', expand(source), re.M | re.DOTALL)
    yield '## Assumptions'
    yield ('A verdict lists its '
           '[assumptions](../verdicts-reference.md#coverage-bounds-and-assumptions) by these ids. '
           'A defect of the file is printed as a warning, and `validate` reports it too.')
    yield table(['Id', 'Assumption', 'Defect'], (
        [code(name), text, 'Yes' if f'"{name}"' in defects else '']
        for name, text in definitions('Assumption').items()))


def limit_row(protocol: str, name: str, value: str, effect: str, *undecided: str) -> list[str]:
    # The commit protocols share a limit.
    counted = comments('Limit', sources('core/protocol/atomic-commit', f'core/protocol/{protocol}'))
    if name not in counted:
        sys.exit(f'Add the comment /* Limit "{name}": WHAT IS COUNTED */ to the caps of {protocol}')
    consequence = f'. These invariants become undecided: {", ".join(map(code, undecided))}'
    return [protocol, code(name), f'{int(value):,}', counted[name].strip(),
            sentence(effect) + (consequence if undecided else '')]


def limit_table(print_caps: str) -> Iterator[str]:
    lines = subprocess.check_output([print_caps], encoding='utf-8').splitlines()
    yield table(['Protocol', 'Id', 'Limit', 'What is counted', 'What the warning reports'],
                sorted(limit_row(*line.split('\t')) for line in lines))
